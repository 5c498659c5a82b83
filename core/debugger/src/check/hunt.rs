//! A hunt checks some things itself, and writes its findings into the trace. This makes a finding
//! of such a line.

use super::{Review, words};
use crate::finding::Finding;
use crate::finding::catalogue::{Kind, Topic, hunted};
use crate::run::indexed::Run;
use crate::run::mark::{FindingLine, Mark};
use crate::run::record::What;
use kvraft_sim::check::Property::{ElectionSafety, StateMachineSafety};

/// The maximum number of wrong deliveries that are looked at.
const DELIVERIES_MAX: usize = 20;

impl Review {
    /// The finding of the line in a record. If a checker has found the same, it is that one, which
    /// has a proof.
    pub(crate) fn of_hunt(&self, run: &Run<'_>, record: usize, line: &FindingLine) -> Finding {
        let kind = Kind::of_hunt(&line.code);
        let is_same = |found: &&Finding| {
            let own = &run.records[found.record];
            let is_event =
                matches!(own.what, What::Applied { .. } | What::Restored { .. } | What::Stalled(_));
            let is_kind = found.topic == kind.topic
                || kind.has(hunted::CONFLICT) && found.property == Some(StateMachineSafety);
            if kind.promises.first() == Some(&ElectionSafety) {
                found.property == Some(ElectionSafety)
            } else {
                is_event && is_kind && own.time == run.records[record].time
            }
        };
        self.by_harm().into_iter().find(is_same).cloned().unwrap_or_else(|| new(run, record, line))
    }
}

/// Each thing that a hunt has seen Raft give to a service wrongly, in the order of the run: a snapshot
/// that is old or has the wrong content, or a command that is skipped, repeated or another one.
pub(crate) fn wrong_deliveries(run: &Run<'_>) -> Vec<Finding> {
    let lines = run.marks().filter_map(|(at, mark)| {
        let line =
            if let Mark::Found(line) = mark { line } else { mark.event()?.wrong.as_deref()? };
        Kind::of_hunt(&line.code).is_delivery().then_some((at, line))
    });
    lines.take(DELIVERIES_MAX).map(|(at, line)| new(run, at, line)).collect()
}

/// A hunt writes a finding about an apply right after that apply, which becomes its record.
fn new(run: &Run<'_>, record: usize, line: &FindingLine) -> Finding {
    let (kind, FindingLine { at, index, term, caller, headline, .. }) =
        (Kind::of_hunt(&line.code), line.clone());
    let found = Finding::new(record, None, headline, kind.topic);
    let found = Finding { kind, index, term, caller, at, ..found };
    let applier = |at: usize| {
        let (What::Applied { server, .. } | What::Restored { server, .. }) = run.records[at].what
        else {
            return None;
        };
        Some((at, server))
    };
    let at_once =
        (0..record).rev().take_while(|at| run.records[*at].time == run.records[record].time);
    let is_of_apply =
        matches!(kind.topic, Topic::Commit | Topic::Apply) || kind.has(hunted::BAD_SNAPSHOT);
    let Some((at, server)) = at_once.filter_map(applier).find(|_| is_of_apply) else {
        return Finding { property: kind.promises.first().copied(), ..found };
    };
    let since_start =
        (0..at).rev().take_while(|at| run.records[*at].what != What::Started { server });
    let before = since_start.filter_map(applier).find(|(_, other)| *other == server);
    let found = Finding { record: at, server: Some(server), ..found }.shown_by(at, words::AFTER);
    before.into_iter().fold(found, |found, (at, _)| found.shown_by(at, words::BEFORE))
}
