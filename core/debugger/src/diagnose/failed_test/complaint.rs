//! Finds the complaint with which a run has failed.

use super::words;
use crate::finding::catalogue::{Complaint, Effect, Kind};
use crate::read::old_failures;
use crate::read::text::messages;
use crate::run::file::Evidence;
use crate::run::mark::FindingLine;
use crate::run::test_run::TestRun;
use kvraft_engine::sentence::Word;

/// The maximum number of characters of a complaint that are quoted.
const QUOTED: usize = 100;

impl Complaint {
    /// The headline as long as no reason is known.
    pub(super) fn headline(self) -> &'static Word {
        if self == Self::Race {
            words::RACE
        } else if matches!(self, Self::Damage(_)) {
            words::UNCONFIRMED
        } else {
            words::UNKNOWN
        }
    }
}

/// A run's complaint, and the line of it to quote. `damage` is what a hunt has ended it with.
pub(super) fn of(
    file: &Evidence,
    run: &TestRun,
    damage: Option<&FindingLine>,
) -> (Complaint, String) {
    let text = run.result.as_ref().map_or("", |result| result.text.as_str());
    let first = text.lines().next().unwrap_or_default();
    let of_hunt = damage.map(|damage| match Kind::of_hunt(&damage.code).effect {
        Effect::Unmet(complaint) => complaint,
        Effect::Wrong | Effect::Halt => Complaint::Unknown,
    });
    let code = file.coded_complaint(run).map(|it| it.code).or_else(|| old_failures::code_of(text));
    if code.is_some() || of_hunt.is_some() {
        let complaint = code.and_then(Complaint::of_ours).or(of_hunt);
        return (complaint.unwrap_or(Complaint::Unknown), quoted(first));
    }
    let all = messages(text);
    let known = |(earlier, lines): (usize, &Vec<&str>)| {
        let mut found =
            (0..lines.len()).rev().filter_map(|at| Some((Complaint::of_lab(lines[at])?, at)));
        // `t.Log` may speak of a missing leader in any test, but not of damage.
        let (complaint, at) =
            found.find(|(it, _)| earlier == 0 || matches!(it, Complaint::Damage(_)))?;
        Some((complaint, earlier, at))
    };
    let (complaint, message, at) =
        all.iter().enumerate().find_map(known).unwrap_or((Complaint::Unknown, 0, 0));
    let lines = all.get(message).map_or(&[][..], |lines| lines);
    let line = lines.get(at).copied().unwrap_or_default();
    (complaint, if line.ends_with(':') { quoted(&lines[at..].join(" ")) } else { quoted(line) })
}

/// A line without the tester's own place, and without the tables that some testers add.
fn quoted(line: &str) -> String {
    let line = line.trim().trim_start_matches("Fatal: ");
    let is_place = |word: &str| word.contains(".go:") && !word.contains(' ');
    let line =
        line.split_once(": ").filter(|(first, _)| is_place(first)).map_or(line, |(_, rest)| rest);
    let line = line.split(" [map[").next().unwrap_or(line).trim_end_matches('.');
    line.char_indices()
        .nth(QUOTED)
        .map_or_else(|| line.to_owned(), |(end, _)| format!("{}…", &line[..end]))
}
