//! `kvraft-lab explain`: prints the debugger's catalogue of findings, or a finding that a hunt has kept.

use super::own::kept::{self, FOLDER};
use super::{USAGE, check, complain, say, say_lines};
use kvraft_sim::check::Property;
use serde_json::Value;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

/// Explain a finding by its code or its number, or list all codes.
///
/// Exits with 0; 64 for an unknown code or number, 65 for a file that cannot be read.
#[derive(clap::Args)]
#[command(after_help = "Examples:\n  kvraft-lab explain voted-twice\n  \
    kvraft-lab explain 2    finding 2 of the hunt in this folder\n  kvraft-lab explain")]
pub struct Arguments {
    /// The word in a finding's brackets, any other code in a report, or the number of a hunt's finding.
    code: Option<String>,
    /// For a number: the folder that `hunt --out` was given.
    #[arg(long, value_name = "FOLDER", default_value = FOLDER)]
    out: PathBuf,
}

/// The family of some entries, their title in the list, and what they have in common.
const SECTIONS: [(&str, &str, &str); 7] = [
    ("class", "Classes", "The class of a finding stands before its brackets."),
    ("property", "Properties", "A property must hold in every run of Raft."),
    (
        "violation",
        "Violated properties",
        "If a trace leaves a doubt, a violation is reported as a note.",
    ),
    (
        "step",
        "Deviations from the paper",
        "Such a step deviates from Figure 2 or 13 of https://raft.github.io/raft.pdf. The checks for notes are heuristic.",
    ),
    (
        "note",
        "Stalls and notes",
        "Such a finding reports no violated property, but often explains a failed test.",
    ),
    (
        "hunted",
        "Findings of the hunt",
        "The hunt checks for this by itself. A visible failure has reached a service or a client.",
    ),
    ("advice", "Advice for a failed test", "Advice is a guess, based on what the run shows."),
];

/// Each class with its name for `check --only`, then its name in JSON if that differs.
const CLASSES: [(&[&str], &str); 5] = [
    (
        &["violated-property", "broken-promise"],
        "The run violates a property that must hold in every run of Raft.",
    ),
    (&["stall"], "The run cannot go on: a deadlock, an endless loop or a panic."),
    (
        &["deviation", "wrong-step"],
        "A server has not done what Figure 2 or 13 demands, even if no failure follows.",
    ),
    (&["note"], "No property is known to be violated, but this often explains a failed test."),
    (
        &["failed-test"],
        "A test has failed. The brackets have the name of the test, which is no code.",
    ),
];

const CAPITALS: &str = "A word in capitals stands for a value of your run.";

struct Entry<'a> {
    family: &'a str,
    class: String,
    /// Its own code, then those of its sentences, which lead to it too.
    codes: Vec<&'a str>,
    headline: String,
    details: Vec<String>,
    /// The code to look at.
    looks: Vec<String>,
}

struct Catalogue(Value);

fn list(value: &Value) -> impl Iterator<Item = &Value> {
    value.as_array().into_iter().flatten()
}

fn name(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

impl Catalogue {
    /// The sentence with this code, with the names of its facts in capitals. Of two sentences with
    /// one code, the first is that of a finding.
    fn text(&self, code: &str) -> Option<String> {
        let sentence = list(&self.0["sentences"]).find(|it| it[0] == code)?;
        let parts = name(&sentence[1]).split(['{', '}']).zip([false, true].into_iter().cycle());
        Some(
            parts
                .map(|(it, is_fact)| if is_fact { it.to_uppercase() } else { it.into() })
                .collect(),
        )
    }

    fn detail(&self, label: &str, code: &Value) -> Option<String> {
        Some(format!("{label}: {}", self.text(name(code))?))
    }

    /// Of several messages, it has the one whose code is `asked`, or else the first.
    fn kind<'a>(&self, kind: &'a Value, asked: &str) -> Entry<'a> {
        let sentences = [&kind["title"]].into_iter().chain(list(&kind["sentences"]));
        let sentences: Vec<_> = sentences.filter(|code| code.is_string()).collect();
        let example = sentences.iter().skip(1).find(|code| **code == asked).or(sentences.get(1));
        let mut details = Vec::from_iter(example.and_then(|code| self.detail("for example", code)));
        details.extend(self.detail("rule", &kind["rule"]));
        let family = name(&kind["family"]);
        let label = if matches!(family, "step" | "note") { "endangers" } else { "property" };
        let property = Property::ALL.into_iter().find(|it| kind["promise"] == it.id());
        details.extend(property.map(|it| format!("{label} [{it}]: {}", it.meaning())));
        if family == "hunted" {
            let answer = match (kind["damage"] == true, kind["unmet"] == true) {
                (true, _) => "yes",
                (false, true) => "unknown, because the hunt ends such a run early",
                (false, false) => "no",
            };
            details.push(format!("visible failure: {answer}"));
        }
        let headline = self.text(name(sentences[0])).unwrap_or_default();
        let codes = [&kind["code"]].into_iter().chain(sentences).chain(list(&kind["failures"]));
        let class = self.text(name(&kind["class"])).unwrap_or_default();
        Entry {
            family,
            class,
            codes: codes.map(name).collect(),
            headline,
            details,
            looks: self.looks(kind),
        }
    }

    fn looks(&self, kind: &Value) -> Vec<String> {
        list(&kind["looks"]).filter_map(|code| self.detail("help", code)).collect()
    }

    fn entries(&self, asked: &str) -> Vec<Entry<'_>> {
        let entry = |family: &'static str, codes, headline: &str, details| Entry {
            family,
            class: family.into(),
            codes,
            headline: headline.into(),
            details,
            looks: Vec::new(),
        };
        let kinds = || list(&self.0["kinds"]);
        let classes = CLASSES.map(|(codes, text)| entry("class", codes.into(), text, Vec::new()));
        let properties = Property::ALL.map(|property| {
            let own = || {
                kinds().filter(|it| it["family"] == "violation" && it["promise"] == property.id())
            };
            let details = own().filter_map(|it| {
                self.detail(&format!("violation [{}]", name(&it["code"])), &it["code"])
            });
            let looks = own().next().map_or_default(|it| self.looks(it));
            Entry {
                looks,
                ..entry("property", vec![property.id()], property.meaning(), details.collect())
            }
        });
        let advice = list(&self.0["advice"]).map(|it| {
            let codes = vec![name(&it["code"]), name(&it["headline"])];
            let headline = self.text(codes[1]).unwrap_or_default();
            entry(
                "advice",
                codes,
                &headline,
                Vec::from_iter(self.detail("what to try", &it["code"])),
            )
        });
        let kinds = kinds().map(|it| self.kind(it, asked));
        classes.into_iter().chain(properties).chain(kinds).chain(advice).collect()
    }
}

impl Entry<'_> {
    fn print(&self) {
        let heading = format!("{} [{}]", self.class, self.codes[0]);
        say(&format!("{heading}: {}", self.headline));
        say_lines(self.details.iter().chain(&self.looks).map(|detail| format!("  {detail}")));
        let section = SECTIONS.iter().filter(|(family, ..)| *family == self.family);
        say_lines(section.map(|(.., about)| format!("  {about}")).chain([String::new()]));
    }
}

fn print_list(entries: &[Entry<'_>]) {
    let width = entries.iter().map(|entry| entry.codes[0].len()).max().unwrap_or(0);
    for (family, title, _) in SECTIONS {
        say(&format!("{title}:"));
        let rows = entries.iter().filter(|entry| entry.family == family);
        say_lines(rows.map(|entry| format!("  {:width$}  {}", entry.codes[0], entry.headline)));
        say("");
    }
    say(&format!("{CAPITALS} `kvraft-lab explain CODE` says more about one code."));
}

/// The message for an unknown code, with up to five codes that are like it or contain it.
fn unknown(code: &str, entries: &[Entry<'_>]) -> String {
    let likeness = |known: &str| strsim::normalized_damerau_levenshtein(code, known);
    let mut near: Vec<_> = entries.iter().map(|entry| entry.codes[0]).collect();
    near.retain(|known| likeness(known) >= 0.6 || code.len() > 2 && known.contains(code));
    near.sort_by(|one, other| likeness(other).total_cmp(&likeness(one)).then(one.cmp(other)));
    near.dedup();
    near.truncate(5);
    let tip = if near.is_empty() {
        String::new()
    } else {
        format!(" Did you mean `{}`?", near.join("`, `"))
    };
    format!("Unknown code `{code}`.{tip} `kvraft-lab explain` lists all codes.")
}

pub fn run(arguments: &Arguments) -> ExitCode {
    let catalogue = Catalogue(kvraft_debugger::catalogue());
    let Some(given) = &arguments.code else {
        print_list(&catalogue.entries(""));
        return ExitCode::SUCCESS;
    };
    ExitCode::from(match given.trim_end_matches('.').parse() {
        Ok(number) => explain_finding(&catalogue, number, &arguments.out),
        Err(_) => explain_code(&catalogue, given),
    })
}

/// Prints the finding with all its steps, and then what its kind means. Returns the exit code.
fn explain_finding(catalogue: &Catalogue, number: u64, folder: &Path) -> u8 {
    let all = match kept::findings_in(folder) {
        Ok(all) => all,
        Err(words) => {
            complain(&format!(
                "{words} Run `explain {number}` where you hunted, or add `--out FOLDER`."
            ));
            return check::UNREADABLE;
        }
    };
    let meant: Vec<_> = all.iter().filter(|it| it.number == number).collect();
    if meant.is_empty() {
        let known: Vec<_> = all.iter().map(|it| it.trace.display().to_string()).collect();
        complain(&format!(
            "{} has no finding {number}. It has: {}.",
            folder.display(),
            known.join(", ")
        ));
        return USAGE;
    }
    for finding in meant {
        say(&format!("Finding {number}, from {}. {}", finding.trace.display(), kept::AS_IT_WAS));
        if check::print_kind(&finding.trace, &finding.name) == check::UNREADABLE {
            return check::UNREADABLE;
        }
        say("");
        // The run says better where to look than the kind does.
        for entry in catalogue.entries("").into_iter().filter(|it| it.codes[0] == finding.name) {
            Entry { looks: Vec::new(), ..entry }.print();
        }
    }
    say(CAPITALS);
    0
}

/// Returns the exit code.
fn explain_code(catalogue: &Catalogue, given: &str) -> u8 {
    let code = match given.trim_matches(['[', ']', '`', ':', ' ']) {
        test if test.starts_with("Test") => "failed-test".to_owned(),
        code => code.to_lowercase().replace(['_', ' '], "-"),
    };
    let entries = catalogue.entries(&code);
    let found: Vec<_> = entries.iter().filter(|entry| entry.codes.contains(&&*code)).collect();
    if !found.is_empty() {
        found.into_iter().for_each(Entry::print);
    } else if let Some(text) = catalogue.text(&code) {
        say_lines([&format!("message [{code}]: {text}"), ""]);
    } else {
        complain(&unknown(&code, &entries));
        return USAGE;
    }
    say(CAPITALS);
    0
}
