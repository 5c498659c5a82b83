//! A server persists its term, its vote and its log before others rely on them (Figure 2, state).
//!
//! A write comes before the `state` line of its section. It counts for all that this line shows,
//! unless it tells that the variables still had their old values.

use super::commits::reach;
use super::found::{Found, WrongStep};
use super::handlers::Handled;
use super::scene::{Change, Event, Scene};
use crate::check::servers::Step;
use crate::check::words as label;
use crate::finding::catalogue::steps as words;
use crate::run::indexed::Exchange;
use crate::run::record::{Rpc, What};
use crate::run::source::Variable;
use kvraft_engine::sentence::Word;
use kvraft_engine::sorted::SortedMap;
use kvraft_engine::types::NodeId;

/// The number of records after a step in which its late write is looked for.
const LATE_WITHIN: usize = 200;

/// The changes that no write has followed, each by its record.
#[derive(Default)]
struct Disk {
    term: Option<usize>,
    vote: Option<usize>,
    /// With the first index that is new.
    log: Option<(i64, usize)>,
    /// The last write since the last `state` line.
    written: Option<usize>,
}

#[derive(Default)]
pub(super) struct Disks {
    disks: SortedMap<NodeId, Disk>,
    /// Whether writes are known to count the last index as the logs do.
    tells_last: bool,
}

impl Disks {
    pub(super) fn see(&mut self, scene: &Scene<'_>, event: &Event<'_>, found: &mut Found) {
        match event {
            _ if !scene.trust.disks => {}
            Event::Started(server) => drop(self.disks.remove(server)),
            Event::Persisted(server) => {
                self.disks.insert(*server, Disk { written: Some(scene.at), ..Disk::default() });
            }
            Event::Changed(change) => {
                self.see_change(scene, change);
                let step = self.disks.get_or_default(change.step.server).commits(scene, change);
                found.add(step.map(|step| or_late(scene, step, words::WRITE_AFTER_USE)));
            }
            Event::Sent(exchange) if exchange.is_from_leader() => {
                let step = self.disks.get_or_default(exchange.from).leads(scene, exchange);
                found.add(step.map(|step| or_late(scene, step, words::WRITE_AFTER_USE)));
            }
            Event::Handled(handled) if handled.is_granted() => {
                let step = self.disks.get_or_default(handled.exchange.to).answers(scene, handled);
                found.add(step.map(|step| or_late(scene, step, words::WRITE_AFTER_RESPONSE)));
            }
            Event::Sent(_) | Event::Received(_) | Event::Handled(_) | Event::Returned(..) => {}
        }
    }

    fn see_change(&mut self, scene: &Scene<'_>, change: &Change<'_>) {
        let Step { server, before, now, removed, .. } = change.step;
        let disk = self.disks.get_or_default(server);
        let write = disk.written.take().map(|at| scene.run.persisted(at));
        if change.is_restored {
            // The write for its next change may have come before the trace began.
            disk.written = scene.run.predates_term(now.term).then_some(now.at);
            return;
        }
        let (is_unwritten, write) = (write.is_none(), write.flatten());
        let has_old_term = write.is_some_and(|one| one.term.is_some() && one.term < now.term);
        if before.term != now.term && (is_unwritten || has_old_term) {
            disk.term = Some(now.at);
        }
        let has_old_vote = write.is_some_and(|one| one.vote.is_some() && one.vote != now.vote);
        if (before.term, before.vote) != (now.term, now.vote)
            && (is_unwritten || has_old_term || has_old_vote)
        {
            disk.vote = Some(now.at);
        }
        let appended = before.last.filter(|_| before.last < now.last).map(|last| last + 1);
        let new = removed.map(|(index, _)| index).or(appended);
        let Some(new) = new.filter(|new| before.first == now.first && Some(*new) <= now.last)
        else {
            return;
        };
        let end = write.and_then(|one| Some((one.last_term.unwrap_or(0), one.last?)));
        self.tells_last |= end.is_some() && end == scene.end(server);
        let is_early = |(term, last)| Some((term, last)) == change.old_end || last == new - 1;
        let has_old_log = self.tells_last && end != scene.end(server) && end.is_some_and(is_early);
        if is_unwritten || has_old_log {
            disk.log = disk.log.into_iter().chain([(new, now.at)]).min();
        }
    }
}

impl Disk {
    /// A new term alone need not be on disk before the response to a heartbeat.
    fn answers(&mut self, scene: &Scene<'_>, handled: &Handled<'_>) -> Option<WrongStep> {
        let Handled { exchange, term, last, .. } = handled;
        let server = (last.now.term == Some(*term)).then_some(exchange.to)?;
        let found = if exchange.is(Rpc::Vote) {
            let at = self.vote.take_if(|_| last.now.vote == Some(exchange.from.0.into()))?;
            let facts = &[("candidate", &exchange.from as _), ("term", term as _)];
            WrongStep::new((at, server), words::VOTE_UNSAVED, facts).about(Variable::Vote)
        } else if !exchange.is(Rpc::Append) {
            return None;
        } else if let Some((index, at)) = self.log.take_if(|(new, _)| Some(*new) <= exchange.end())
        {
            WrongStep::new((at, server), words::ENTRY_UNSAVED, &[("index", &index)]).at_index(index)
        } else {
            let at = self.term.take_if(|_| exchange.request.count > Some(0))?;
            WrongStep::new((at, server), words::TERM_UNSAVED, &[("term", term)])
                .about(Variable::Term)
        };
        Some(found.of(scene.run, exchange).shown_by(scene.at, label::PROMISE))
    }

    /// A candidate may ask for votes before it has persisted its own.
    fn leads(&mut self, scene: &Scene<'_>, exchange: &Exchange) -> Option<WrongStep> {
        let term =
            scene.leads(exchange.from).filter(|term| exchange.request.term == Some(*term))?;
        let at = self.term.take()?;
        let found = WrongStep::new((at, exchange.from), words::LED_UNSAVED, &[("term", &term)]);
        Some(found.of(scene.run, exchange))
    }

    /// A leader may send an entry before it persists it, and need not if a majority of the others
    /// has it (diss. §10.2.1).
    fn commits(&mut self, scene: &Scene<'_>, change: &Change<'_>) -> Option<WrongStep> {
        let Step { server, now, .. } = change.step;
        let commit =
            now.commit.filter(|commit| *commit > change.committed && scene.trust.commits)?;
        self.log.filter(|(new, _)| *new <= commit)?;
        let reach = reach(scene, server, scene.leads(server)?)?;
        let count = reach.iter().filter(|reach| **reach >= commit).count();
        let (index, at) = self.log.take_if(|_| count == scene.run.majority())?;
        let found = WrongStep::new((at, server), words::COMMIT_UNSAVED, &[("index", &index)]);
        Some(found.in_term(now.term).at_index(index).shown_by(now.at, label::COMMITS))
    }
}

/// A change that is not on disk yet becomes a late write if the server's next write belongs to no
/// other step. That happens with `go rf.persist()`.
fn or_late(scene: &Scene<'_>, step: WrongStep, word: &'static Word) -> WrongStep {
    let (Some(write), Some(variable)) = (lone_write(scene, step.server), step.variable) else {
        return step;
    };
    let name = variable.name(&scene.run.test.names);
    let WrongStep { kind, statement, .. } =
        WrongStep::new((step.record, step.server), word, &[("name", &name)]);
    WrongStep { kind, statement, ..step }.shown_by(write, label::LATE_WRITE)
}

/// The next write of a server in this life, unless it is within a handler, or a new state follows it
/// at once.
fn lone_write(scene: &Scene<'_>, server: NodeId) -> Option<usize> {
    let (run, mut open) = (scene.run, scene.open(server).count());
    let mut later = run.facts_in(&(scene.at + 1..run.records.len().min(scene.at + LATE_WITHIN)));
    let (write, _) = later.by_ref().find(|(at, what)| {
        if let Some(request) = run.exchange(*at).filter(|one| one.to == server) {
            open += usize::from(request.received == Some(*at));
            open = open.saturating_sub(usize::from(request.answered == Some(*at)));
        }
        matches!(**what, What::Persisted { server: own } | What::Started { server: own } if own == server)
    })?;
    let mut at_once = later.take_while(|(at, _)| {
        run.records[*at].time == run.records[write].time
            && run.exchange(*at).is_none_or(|one| one.sent == *at)
    });
    let has_state =
        at_once.any(|(_, what)| matches!(what, What::Shown { server: own, .. } if *own == server));
    (run.records[write].what == What::Persisted { server } && open == 0 && !has_state)
        .then_some(write)
}
