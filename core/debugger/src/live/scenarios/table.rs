//! The list of scenarios.

use super::play::Stage;
use super::{figure_7, figure_8, late_snapshot, lost_reply, split_vote, words};
use crate::live::error::{LiveError, Result};
use crate::live::words::NO_SCENARIO;
use kvraft_engine::sentence::Word;

/// A situation of the paper that can be staged on any Raft.
#[derive(Debug)]
pub struct Scenario {
    /// Its name in files, links and the command, which is that of the same scenario on our Raft.
    pub id: &'static str,
    /// Its name for people.
    pub title: &'static Word,
    /// What it stages, and what it checks.
    pub summary: &'static Word,
    /// The number of its servers.
    pub servers: u32,
    stages: &'static [Stage],
    /// Its stages for a program with a key/value service; none if it uses Raft alone.
    service: Option<&'static [Stage]>,
    /// The codes of the wrong steps that it is about. They are its finding even if no promise breaks.
    pub(super) wrong_steps: &'static [&'static str],
}

impl Scenario {
    /// All of them, in the order of the labs.
    pub const ALL: &[Self] = &[
        Self::new("split-vote", [words::SPLIT_TITLE, words::SPLIT], 4, split_vote::STAGES),
        Self::new("figure-7", [words::SEVEN_TITLE, words::SEVEN], 7, figure_7::STAGES),
        Self {
            wrong_steps: &["old-term-counted"],
            ..Self::new("figure-8", [words::EIGHT_TITLE, words::EIGHT], 5, figure_8::STAGES)
        },
        Self {
            service: Some(lost_reply::OF_SERVICE),
            wrong_steps: &["cut-without-conflict", "cut-matching"],
            ..Self::new("lost-reply", [words::LOST_TITLE, words::LOST], 3, lost_reply::OF_RAFT)
        },
        Self {
            wrong_steps: &["commit-went-back", "old-snapshot-installed"],
            ..Self::new("late-snapshot", [words::LATE_TITLE, words::LATE], 3, late_snapshot::STAGES)
        },
    ];

    const fn new(
        id: &'static str,
        [title, summary]: [&'static Word; 2],
        servers: u32,
        stages: &'static [Stage],
    ) -> Self {
        Self { id, title, summary, servers, stages, service: None, wrong_steps: &[] }
    }

    /// The scenario with this id.
    pub fn named(id: &str) -> Result<&'static Self> {
        Self::ALL.iter().find(|scenario| scenario.id == id).ok_or_else(|| {
            let known: Vec<_> = Self::ALL.iter().map(|scenario| scenario.id).collect();
            let found = kvraft_sim::console::shortened(id);
            LiveError::new(NO_SCENARIO).with("found", &found).with("known", &known.join(", "))
        })
    }

    pub(in crate::live) fn uses_service(&self) -> bool {
        self.service.is_some()
    }

    pub(super) fn stages(&self, has_service: bool) -> &'static [Stage] {
        self.service.filter(|_| has_service).unwrap_or(self.stages)
    }
}
