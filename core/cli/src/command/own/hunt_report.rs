//! The result of a hunt in words.

use super::hunting::Hunted;
use super::kept::FOLDER;
use super::subject::quoted;
use crate::command::findings::{Detail, HINT, Setting, same_cause};
use crate::command::program::Trial;
use crate::command::{Line, say, say_lines, show};
use kvraft_debugger::hunt::search::{
    Conclusion, Gone, KeptRun, Part, Strength, Summary, UnseenBug,
};
use kvraft_debugger::hunt::{Class, Fault};
use std::path::{Path, PathBuf};

/// Where the trace of a run is, and what plays it again.
pub struct Saved {
    pub trace: Option<PathBuf>,
    pub again: String,
}

impl Saved {
    pub fn print(&self) {
        say_lines(
            self.trace
                .iter()
                .map(|it| format!("Its trace is in {}: drop it on the page.", it.display())),
        );
        say(&format!("To run it again: {}", self.again));
    }
}

fn counted(count: u64, noun: &str) -> String {
    format!("{count} {noun}{}", if count == 1 { "" } else { "s" })
}

/// `saved` has an item for each finding, and `places` says where the traces with notes are. `folder` keeps
/// the findings; the older spellings of the hunt have none.
pub fn print(hunted: &Hunted, saved: &[Saved], places: &[String], folder: Option<&Path>) {
    let (summary, tally) = (&hunted.summary, hunted.search.tally());
    let mut causes = Vec::new();
    let findings: Vec<_> = hunted.findings().collect();
    for &at in &summary.bugs {
        let (group, trial) = findings[at];
        let (number, is_old) = summary.numbers[at];
        let mut all = summary.numbers.iter().zip(&summary.reports);
        let again = match all.find(|((_, is_old), report)| *is_old && **report == at) {
            _ if is_old => " It is still there.".to_owned(),
            Some(((old, _), _)) => {
                format!(" Finding {old} is still there, probably with this cause.")
            }
            None => String::new(),
        };
        causes.push(&group.cause);
        say_lines(["", &format!("Finding {number}.{again}")]);
        let seen = match (group.runs(), group.first.as_secs_f64()) {
            (0, _) => "in a kept run".to_owned(),
            (runs, first) => format!("in {}, first after {first:.1} s", counted(runs, "run")),
        };
        print_finding(trial, seen, &saved[at]);
        show(same_cause(symptoms(hunted, number)));
        for other in (0..findings.len()).filter(|it| *it != at && summary.reports[*it] == at) {
            let (number, text) = (summary.numbers[other].0, &findings[other].0.best.found.text);
            let trace = saved[other].trace.as_ref().map(|it| format!(" Trace: {}", it.display()));
            say(&format!("    finding {number}: {text}{}", trace.unwrap_or_default()));
        }
        say_lines(trial.shrunk.iter().flat_map(|shrunk| shrunk.in_words("Decisions")));
        saved[at].print();
        show(next_step(trial, number, &saved[at], folder));
    }
    summary.unseen_bugs().for_each(|bug| print_unseen(&bug));
    if summary.unseen_bugs().next().is_some() && !summary.bugs.is_empty() {
        let all = summary.bugs.iter().map(|at| format!("finding {}", summary.numbers[*at].0));
        say_lines(["", &format!("What still fails: {}.", all.collect::<Vec<_>>().join(", "))]);
    }
    let notes = hunted.sums.notes.beside(&causes);
    show(if notes.is_empty() { vec!["".into()] } else { notes });
    say_lines(places);
    let deviations = deviations(hunted);
    say_lines((saved.len() + deviations > 0).then_some(HINT));
    say_lines(hunted.sums.not_understood.in_words());
    say_lines(
        tally
            .given_up
            .iter()
            .map(|(why, runs)| format!("No result in {}: {why}.", counted(*runs, "run"))),
    );
    if !summary.untried.is_empty() {
        say(&format!("Required, but no run has tried: {}.", names(&summary.untried)));
    }
    say_lines(summary.is_interrupted.then_some("The hunt was interrupted."));
    let runs = format!("{} in {:.1} s", counted(tally.runs(), "run"), tally.time.as_secs_f64());
    // A deviation changes no verdict, but it is a bug.
    let without_failure = match deviations {
        0 => "no finding".to_owned(),
        1 => "1 bug; it caused no failure in them".to_owned(),
        _ => format!("{deviations} bugs; they caused no failure in them"),
    };
    match summary.conclusion {
        Conclusion::Damage | Conclusion::Rule => {
            let (bugs, found) = (summary.bugs.len() + deviations, saved.len() + deviations);
            let symptoms =
                if found > bugs { format!(" with {found} symptoms") } else { String::new() };
            let apart = match deviations {
                0 => String::new(),
                _ => format!(
                    " That includes {} without a failure.",
                    counted(deviations as u64, "deviation")
                ),
            };
            say(&format!("{runs}, and {}{symptoms}.{apart}", counted(bugs as u64, "bug")));
        }
        Conclusion::None if deviations > 0 => {
            say(&format!("{runs}, and {without_failure}. The hunt has no verdict."));
        }
        Conclusion::None => say(&format!("No verdict after {runs}.")),
        Conclusion::Incomplete => {
            say(&format!(
                "{runs}, and {without_failure}. Required, but not written: {}.",
                names(&summary.missing)
            ));
        }
        Conclusion::Clean => {
            let caution = if deviations == 0 { " That is no proof." } else { "" };
            say(&format!("{runs}, and {without_failure}.{caution} They reached:"));
            for (situation, runs) in &tally.situations {
                let count = if *runs == 0 { "never".to_owned() } else { counted(*runs, "run") };
                say(&format!("{count:>14}  {situation}"));
            }
            if summary.total_runs > tally.runs() {
                say(&format!(
                    "With the earlier hunts, this code has had {} runs.",
                    summary.total_runs
                ));
            }
        }
    }
    say_lines(left_out(summary, tally.runs()));
}

/// The number of reports that have only deviations.
pub fn deviations(hunted: &Hunted) -> usize {
    let groups = hunted.search.groups();
    let causes: Vec<_> = hunted.summary.bugs.iter().map(|at| &groups[*at].cause).collect();
    hunted.sums.notes.deviations_beside(&causes)
}

fn print_unseen(UnseenBug { symptoms, deciding }: &UnseenBug<'_>) {
    let (first, name) = (symptoms[0], |it: &Gone| format!("{} (finding {})", it.kind, it.number));
    let is_fair = matches!(deciding.strength, Strength::Fair | Strength::Strong);
    let result = match deciding.kept_run {
        _ if deciding.is_still_there => "is still there",
        _ if deciding.has_cause_left => "was not seen",
        KeptRun::Passes if is_fair => "is gone",
        KeptRun::FailsOtherwise if is_fair => "may be fixed",
        KeptRun::Passes => "may be fixed",
        KeptRun::Unknown | KeptRun::Fails | KeptRun::FailsOtherwise => "was not seen",
    };
    say_lines(["", &format!("Finding {} {result}: {}", first.number, first.text)]);
    let by =
        (deciding.number != first.number).then(|| format!("By its symptom {}: ", name(deciding)));
    say(&format!("  {}{}", by.unwrap_or_default(), deciding.statement.sentence));
    let others: Vec<_> = symptoms[1..].iter().copied().map(name).collect();
    if !others.is_empty() {
        say(&format!("  The same cause probably also showed as: {}.", others.join(", ")));
    }
}

/// The other findings and the wrong steps that are reported under a finding.
fn symptoms(hunted: &Hunted, report: u64) -> impl Iterator<Item = String> {
    let others =
        hunted.findings().zip(&hunted.summary.numbers).filter(move |(_, it)| it.0 != report);
    let findings = others.map(|((group, _), (number, _))| {
        (&group.cause, format!("{} (finding {number})", group.best.found.kind))
    });
    let steps = hunted
        .sums
        .notes
        .wrong_steps()
        .map(|(note, .., cause)| (cause, format!("{} (deviation)", note.headline.code)));
    findings
        .chain(steps)
        .filter(move |(cause, _)| hunted.report_of(cause) == Some(report))
        .map(|(_, name)| name)
}

fn print_finding(trial: &Trial, seen: String, saved: &Saved) {
    match trial.reported().first().filter(|it| !it.report.explanations.is_empty()) {
        Some(reported) => {
            let detail = if saved.trace.is_some() { Detail::Usual } else { Detail::Whole };
            show(reported.block(0, detail, &Setting::of_own_run()).lines([seen]));
        }
        None => say_lines(trial.found.iter().map(|found| found.headline.sentence.to_string())),
    }
    say_lines(trial.played.details());
}

/// The command that prints all steps of a finding.
fn next_step(trial: &Trial, number: u64, saved: &Saved, folder: Option<&Path>) -> Option<Line> {
    let Some(folder) = folder else {
        let reported = trial.reported();
        let first = reported.first().filter(|it| !it.report.explanations.is_empty())?;
        return first.all_steps(0, Detail::Usual, &quoted(saved.trace.as_ref()?));
    };
    let out = (folder != Path::new(FOLDER)).then(|| format!(" --out {}", quoted(folder)));
    Some(
        format!("For all its steps: kvraft-lab explain {number}{}", out.unwrap_or_default()).into(),
    )
}

fn names(parts: &[Part]) -> String {
    parts.iter().map(|part| part.name()).collect::<Vec<_>>().join(", ")
}

fn left_out(Summary { unwritten, left_out, faults, .. }: &Summary, runs: u64) -> Option<String> {
    let is_harsh = |fault: Fault| fault.class() != Class::Network;
    let is_short = runs > 0 && left_out.iter().any(is_harsh) && !faults.iter().any(is_harsh);
    let advice = if is_short { " Seeds up to 200 have only the course's faults." } else { "" };
    let faults: Vec<_> = left_out.iter().map(Fault::name).collect();
    let lists = [
        (!unwritten.is_empty()).then(|| format!("{} (not written yet)", names(unwritten))),
        (!faults.is_empty()).then(|| format!("the faults {}", faults.join(", "))),
    ];
    let lists: Vec<_> = lists.into_iter().flatten().collect();
    (!lists.is_empty()).then(|| format!("Left out: {}.{advice}", lists.join("; ")))
}
