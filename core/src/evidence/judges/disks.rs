//! A server persists a vote or an entry before it promises it, and has it after a restart
//! (Figure 2).
//!
//! A trace does not show what is written. So a promise is early only if the server has not written
//! at all since it was last seen without the vote or the entry.

use super::case::{Case, Exchange, name_or};
use super::docket::{self, Docket, say};
use super::logs::log_end;
use super::servers::{Servers, Step, Variables};
use super::{causes, words};
use crate::check::{Breach, Property};
use crate::evidence::finding::{Finding, Statement};
use crate::evidence::record::{Rpc, What};
use crate::sorted::SortedMap;
use crate::types::NodeId;

/// A server's disk and its promises. Each promise has the record of its response.
#[derive(Default)]
struct Disk {
    /// The record of the last write.
    written: usize,
    /// The record of a change of the vote that no write has followed.
    unsaved_vote: Option<usize>,
    /// The first index that was appended since the last write, and its record.
    unsaved_entry: Option<(i64, usize)>,
    term: Option<(i64, usize)>,
    /// The term and the candidate, as long as the server shows that vote.
    vote: Option<(i64, NodeId, usize)>,
    /// The last index that was acknowledged and is still in the log.
    entry: Option<(i64, usize)>,
    has_lived: bool,
    /// The term of a new server: 0 in most programs, 1 in some.
    initial_term: Option<i64>,
    /// The record of a restart, until the server shows what it has read.
    restart: Option<usize>,
    /// The number of a leader's requests that it is handling.
    handling: u32,
}

pub(super) fn judge(case: &Case<'_>, docket: &mut Docket) {
    let has_writes = case.has_lives && case.tells(|what| matches!(what, What::Persisted { .. }));
    let (mut servers, mut disks) = (Servers::default(), SortedMap::<NodeId, Disk>::new());
    for (at, what) in case.facts() {
        if let Some(step) = servers.step(case, at, what) {
            let disk = disks.get_or_default(step.server);
            disk.check_restart(case, &step, docket);
            disk.see(&step);
        } else if let What::Persisted { server } | What::Started { server } = what {
            let disk = disks.get_or_default(*server);
            (disk.written, disk.unsaved_vote, disk.unsaved_entry) = (at, None, None);
            if matches!(what, What::Started { .. }) {
                disk.restart = std::mem::replace(&mut disk.has_lived, true).then_some(at);
                // A handler that the crash has overtaken may have shortened the log unseen.
                let was_idle = std::mem::take(&mut disk.handling) == 0;
                disk.entry = disk.entry.filter(|_| was_idle);
            }
        } else if let Some(exchange) = case.exchange(at) {
            let disk = disks.get_or_default(exchange.to);
            let count = u32::from(exchange.is_from_leader());
            if exchange.received == Some(at) {
                disk.handling += count;
            } else if exchange.answered == Some(at) {
                disk.handling = disk.handling.saturating_sub(count);
                let now = servers.get(exchange.to).now;
                if exchange.is_granted() && now.term.is_some() && now.term == exchange.request.term
                {
                    disk.promise(exchange, now);
                    if has_writes {
                        disk.check_saved(case, exchange, docket);
                    }
                }
            }
        }
    }
}

impl Disk {
    fn see(&mut self, Step { before, now, removed, .. }: &Step) {
        if self.restart.is_some() {
            return;
        }
        if before.term.is_some() && self.written < before.at {
            if before.vote != now.vote && self.vote.is_none_or(|(term, ..)| Some(term) != now.term)
            {
                self.unsaved_vote = Some(now.at);
            }
            if let Some(last) = before.last.filter(|_| now.last > before.last) {
                self.unsaved_entry.get_or_insert((last + 1, now.at));
            }
        }
        self.vote = self.vote.filter(|(_, candidate, _)| now.vote == Some(candidate.0.into()));
        let stays = |index| now.last >= Some(index) && removed.is_none_or(|(from, _)| from > index);
        self.entry = self.entry.filter(|(index, _)| stays(*index));
    }

    fn promise(&mut self, exchange: &Exchange<'_>, now: Variables) {
        let (at, Some(term)) = (exchange.shown(), now.term) else { return };
        if exchange.is(Rpc::Vote) && now.vote == Some(exchange.from.0.into()) {
            self.vote = Some((term, exchange.from, at));
            self.term = Some((term, at));
        } else if exchange.is(Rpc::Append)
            && exchange.request.count > Some(0)
            && let Some(end) = exchange.end().filter(|end| Some(*end) <= now.last)
        {
            self.entry = self.entry.max(Some((end, at)));
            self.term = Some((term, at));
        }
    }

    fn check_saved(&mut self, case: &Case<'_>, exchange: &Exchange<'_>, docket: &mut Docket) {
        let (server, at) = (exchange.to, exchange.shown());
        docket.checked(Property::DurablePromises);
        let (headline, changed) = if let Some((term, candidate, _)) =
            self.vote.filter(|vote| vote.2 == at)
            && let Some(changed) = self.unsaved_vote.take()
        {
            (Breach::VoteNotDurable { server, term: docket::term(term), candidate }.into(), changed)
        } else if let Some((end, _)) = self.entry.filter(|entry| entry.1 == at)
            && let Some((index, changed)) = self.unsaved_entry.take_if(|(first, _)| *first <= end)
        {
            (say(words::ENTRIES_UNSAVED, &[("server", &server), ("index", &index)]), changed)
        } else {
            return;
        };
        docket.violation(Property::DurablePromises, || {
            Finding::new(at, server, headline, words::LOOK_PERSIST)
                .in_source(case.place(changed))
                .shown_by(changed, words::ITS_STATE)
                .shown_by(at, words::PROMISE)
                .caused_by(&[causes::NO_PERSIST])
        });
    }

    fn check_restart(&mut self, case: &Case<'_>, step: &Step, docket: &mut Docket) -> Option<()> {
        let Step { server, now, .. } = *step;
        // A server may show its initial values before it reads its disk.
        let initial = *self.initial_term.get_or_insert(now.term?.min(1));
        let term = now.term.filter(|term| *term > initial)?;
        let (restart, (before, promised)) = (self.restart.take()?, self.term?);
        docket.checked(Property::DurablePromises);
        let (headline, clue, promised): (_, Option<Statement>, _) = if term < before {
            self.term = None;
            (
                say(words::TERM_LOST, &[("server", &server), ("term", &term), ("before", &before)]),
                None,
                promised,
            )
        } else if let Some((_, candidate, promised)) = self.vote.filter(|vote| vote.0 == term)
            && let Some(value) = now.vote.filter(|vote| case.run.server(*vote).is_none())
        {
            let name = name_or(&case.run.names.vote, "votedFor");
            let headline = say(
                words::VOTE_LOST,
                &[("server", &server), ("candidate", &candidate), ("term", &term)],
            );
            (headline, Some(say(words::VALUE_WAS, &[("name", &name), ("value", &value)])), promised)
        } else {
            let ((index, promised), last) = (self.entry?, now.last?);
            // A leader's request may have shortened the log since the start, but never emptied it.
            let is_untouched = || {
                (restart..now.at)
                    .filter_map(|at| case.exchange(at))
                    .all(|one| one.to != server || !one.is_from_leader())
            };
            if last >= index || last > 0 && !is_untouched() {
                return None;
            }
            (
                say(words::ENTRIES_LOST, &[("server", &server), ("index", &index)]),
                log_end(case, step),
                promised,
            )
        };
        docket.violation(Property::DurablePromises, || {
            let wrote = |(at, what): (_, &What)| {
                (promised..restart).contains(&at) && *what == What::Persisted { server }
            };
            Finding::new(now.at, server, headline, words::LOOK_PERSIST)
                .with_clue(clue)
                .shown_by(promised, words::PROMISE)
                .shown_by(restart, words::RESTART)
                .shown_by(now.at, words::ITS_STATE)
                .caused_by(&[causes::NOT_RESTORED])
                .or_by(causes::NO_PERSIST, case.facts().any(wrote).then_some(words::IT_PERSISTED))
        });
        Some(())
    }
}
