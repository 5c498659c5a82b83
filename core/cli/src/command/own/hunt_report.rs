//! The result of a hunt in words.

use super::hunting::Hunted;
use crate::command::findings::{Detail, Setting};
use crate::command::target::Trial;
use crate::command::{say, say_lines, show};
use kvraft_debugger::hunt::search::{Conclusion, Part, Summary};
use kvraft_debugger::hunt::{Class, Fault};
use std::path::PathBuf;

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

/// `saved` has an item for each finding, and `places` says where the traces with notes are.
pub fn print(hunted: &Hunted, saved: &[Saved], places: &[String]) {
    let (summary, tally) = (&hunted.summary, hunted.search.tally());
    for (((group, trial), (number, is_kept)), saved) in
        hunted.findings().zip(&summary.numbers).zip(saved)
    {
        say_lines([
            "",
            &format!("Finding {number}.{}", if *is_kept { " It is still there." } else { "" }),
        ]);
        let seen = match (group.runs(), group.first.as_secs_f64()) {
            (0, _) => "in a kept run".to_owned(),
            (runs, first) => format!("in {}, first after {first:.1} s", counted(runs, "run")),
        };
        print_finding(trial, seen);
        say_lines(trial.shrunk.iter().flat_map(|shrunk| shrunk.in_words("Decisions")));
        saved.print();
    }
    for gone in &summary.gone {
        say_lines(["", &format!("Finding {} was not seen: {}", gone.number, gone.text)]);
        say(&format!("  {}", gone.statement.sentence));
    }
    let notes = hunted.sums.notes.in_words();
    show(if notes.is_empty() { vec!["".into()] } else { notes });
    say_lines(places);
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
    match summary.conclusion {
        Conclusion::Damage | Conclusion::Rule => {
            say(&format!("{runs}, and {}.", counted(saved.len() as u64, "finding")));
        }
        Conclusion::None => return say(&format!("No verdict after {runs}.")),
        Conclusion::Incomplete => {
            say(&format!(
                "{runs}, and no finding. Required, but not written: {}.",
                names(&summary.missing)
            ));
        }
        Conclusion::Clean => {
            say(&format!("{runs}, and no finding. That is no proof. They reached:"));
            for (situation, runs) in &tally.situations {
                let count = if *runs == 0 { "never".to_owned() } else { counted(*runs, "run") };
                say(&format!("{count:>14}  {situation}"));
            }
        }
    }
    say_lines(left_out(summary));
}

fn print_finding(trial: &Trial, seen: String) {
    match trial.reported().first().filter(|it| !it.report.explanations.is_empty()) {
        Some(reported) => {
            show(reported.block(0, Detail::Whole, &Setting::of_own_run()).lines([seen]));
        }
        None => say_lines(trial.found.iter().map(|found| found.headline.sentence.to_string())),
    }
    say_lines(trial.played.details());
}

fn names(parts: &[Part]) -> String {
    parts.iter().map(|part| part.name()).collect::<Vec<_>>().join(", ")
}

fn left_out(Summary { unwritten, left_out, faults, .. }: &Summary) -> Option<String> {
    let is_harsh = |fault: Fault| fault.class() != Class::Network;
    let is_short = left_out.iter().any(is_harsh) && !faults.iter().any(is_harsh);
    let advice = if is_short { " Seeds up to 200 have only the course's faults." } else { "" };
    let faults: Vec<_> = left_out.iter().map(Fault::name).collect();
    let lists = [
        (!unwritten.is_empty()).then(|| format!("{} (not written yet)", names(unwritten))),
        (!faults.is_empty()).then(|| format!("the faults {}", faults.join(", "))),
    ];
    let lists: Vec<_> = lists.into_iter().flatten().collect();
    (!lists.is_empty()).then(|| format!("Left out: {}.{advice}", lists.join("; ")))
}
