//! The command that repeats a run, as far as its trace tells how it was made.

use super::Reported;
use kvraft_debugger::node::Test;
use std::env;

/// The variable in which the tap says how it was started.
const TAP_COMMAND: &str = "KVRAFT_TAP_COMMAND";

/// Whether a text from a file may be part of a command that somebody pastes into a shell.
pub fn is_plain(word: &str) -> bool {
    word.starts_with(char::is_alphabetic)
        && word.chars().all(|c| c.is_alphanumeric() || "_.,-".contains(c))
}

impl Reported<'_> {
    /// None if the run is of no test that is known here.
    pub(super) fn again(&self) -> Option<String> {
        let (name, seed) = (&self.run.name, self.run.seed);
        if let Some(ticket) = self.evidence.name_in_module(self.run).filter(|it| is_plain(it)) {
            return Some(format!("kvraft-lab wasm raft.test.wasm --replay {ticket}"));
        }
        if self.evidence.is_of_nodes(self.run) {
            let task = match Test::ALL.iter().find(|test| test.name == name) {
                Some(test) => format!("--test {}", test.name),
                None => self.run.is_hunt().then(|| "--hunt".to_owned())?,
            };
            let seeds = format!("{}..{}", seed?, seed?.saturating_add(1));
            return Some(format!("kvraft-lab node {task} --seeds {seeds} -- PROGRAM"));
        }
        let tap = env::var(TAP_COMMAND).unwrap_or_else(|_| "go run kvraft-tap.go".to_owned());
        if self.run.is_hunt() {
            // A hunt first plays the runs that it has kept, which are those with a finding.
            let only_kept = if self.story.is_some() { " -seeds 1 -shrink=false" } else { "" };
            return Some(format!("{tap} -hunt{only_kept}"));
        }
        (name.starts_with("Test") && is_plain(name)).then(|| match seed {
            // Go's scheduler is not seeded, so one run may not be enough.
            Some(seed) => format!("{tap} -run '^{name}$' -virtual -seed {seed} -seeds 100"),
            None if self.run.has_all_messages => format!("{tap} -run '^{name}$'"),
            None => format!("go test -run '^{name}$'"),
        })
    }
}
