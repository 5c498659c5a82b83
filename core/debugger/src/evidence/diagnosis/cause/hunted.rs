//! Damage that a hunt has seen by itself, as a finding that can be explained.

use crate::evidence::finding::{Finding, Review, Statement};
use crate::evidence::judges::words as w;
use crate::evidence::record::What;
use crate::evidence::run::TestRun;
use kvraft_engine::sentence::Word;
use kvraft_sim::check::Property::{self, ElectionSafety, FollowersCatchUp, LeaderElected};

/// The hunt's kinds of findings about Raft, with the code to look at and the promise at stake.
const KINDS: [(&str, &Word, Option<Property>); 11] = [
    ("conflict wrong-index", w::LOOK_COMMIT, None),
    ("gap repeat rollback not-replayed", w::LOOK_APPLY, None),
    ("bad-snapshot stale-tail", w::LOOK_SNAPSHOT, None),
    ("two-leaders", w::LOOK_COUNT, Some(ElectionSafety)),
    ("no-leader", w::LOOK_TIMER, Some(LeaderElected)),
    ("no-commit left-behind storm", w::LOOK_RESPONSE, Some(FollowersCatchUp)),
    ("deadlock", w::LOOK_LOCK, None),
    ("panic", w::LOOK_PANIC, None),
    ("exit", w::LOOK_EXIT, None),
    ("endless-loop endless-output spin", w::LOOK_LOOPS, None),
    ("protocol", w::LOOK_PROTOCOL, None),
];

impl Review {
    /// The finding of a judge that is the same as what a hunt says in a record.
    pub(crate) fn twin(&self, run: &TestRun, record: usize, kind: &str) -> Option<&Finding> {
        let (look, property) = row(kind);
        let is_same = |found: &&Finding| {
            let own = &run.records[found.record];
            let is_event =
                matches!(own.what, What::Applied { .. } | What::Restored { .. } | What::Stalled(_));
            let is_kind = found.look == look
                || kind == "conflict" && found.property == Some(Property::StateMachineSafety);
            if property == Some(ElectionSafety) {
                found.property == property
            } else {
                is_event && is_kind && own.time == run.records[record].time
            }
        };
        self.by_harm().into_iter().find(is_same)
    }
}

fn row(kind: &str) -> (&'static Word, Option<Property>) {
    let row = KINDS.iter().find(|(kinds, ..)| kinds.split(' ').any(|one| one == kind));
    row.map_or((w::LOOK_SERVICE, None), |(_, look, property)| (look, *property))
}

impl Finding {
    /// What a hunt says in a record. What it says of an apply, it says right after that.
    pub(crate) fn seen(run: &TestRun, record: usize, kind: &str, headline: Statement) -> Self {
        let (look, property) = row(kind);
        let applier = |at: usize| {
            let (What::Applied { server, .. } | What::Restored { server, .. }) =
                run.records[at].what
            else {
                return None;
            };
            Some((at, server))
        };
        let at_once =
            (0..record).rev().take_while(|at| run.records[*at].time == run.records[record].time);
        let is_of_apply = [w::LOOK_COMMIT, w::LOOK_APPLY].contains(&look) || kind == "bad-snapshot";
        let last = at_once.filter_map(applier).find(|_| is_of_apply);
        let Some((at, server)) = last else {
            return Self { property, ..Self::new(record, None, headline, look) };
        };
        let life = (0..at).rev().take_while(|at| run.records[*at].what != What::Started { server });
        let before = life.filter_map(applier).find(|(_, other)| *other == server);
        let found = Self::new(at, server, headline, look).shown_by(at, w::AFTER);
        before.into_iter().fold(found, |found, (at, _)| found.shown_by(at, w::BEFORE))
    }
}
