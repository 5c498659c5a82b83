//! The claims of a KV server about requests and reads.

use super::step::{Claim, Step, claim, progress};
use crate::sim::{Node, Packet};
use kvraft_engine::kv::{Command, Op, Seen};
use kvraft_engine::raft::{Message, Payload, Role};
use kvraft_engine::reason::Reason;
use kvraft_engine::types::{LogIndex, RequestNumber};

/// The number of the client's last request in the session table, with its session.
fn last_number(node: &Node, request: &Op) -> Option<RequestNumber> {
    let mut sessions = node.server().sessions().iter();
    sessions.find(|(client, ..)| *client == request.client).map(|(_, number, _)| number)
}

/// A request has just arrived.
pub(super) fn of_request(step: &Step<'_>) -> Option<Claim> {
    let ((old, new), Packet::Request(request)) = (step.living()?, step.packet?) else {
        return None;
    };
    let (raft, replies) = (old.raft(), step.decision.reply.is_some());
    let has_no_entry = raft.log().last() == new.raft().log().last();
    let is_leader = raft.is_leader();
    Some(match step.decision.reason {
        Reason::NotLeader { leader } => claim(replies, !is_leader && raft.leader() == Some(leader)),
        Reason::NoLeader => claim(replies, raft.leader().is_none()),
        Reason::Transferring => {
            claim(replies, matches!(raft.role(), Role::Leader(it) if it.transfer_to().is_some()))
        }
        Reason::AlreadyWaiting => claim(
            has_no_entry && !replies,
            old.server()
                .waiting()
                .any(|(_, it)| (it.client, it.number) == (request.client, request.number)),
        ),
        Reason::Remembered => {
            let seen = old.server().sessions().look_up(request.client, request.number);
            let is_opened =
                request.command == Command::OpenSession && last_number(old, request).is_some();
            let has_result = step.decision.answer.clone().map(Seen::Answered) == Some(seen);
            claim(replies && has_no_entry, has_result || is_opened)
        }
        Reason::Outdated => claim(
            replies && has_no_entry,
            last_number(old, request).is_some_and(|last| last >= request.number),
        ),
        Reason::Started { index, term } => {
            claim(index == raft.log().last_index().next(), is_leader && term == raft.current_term())
        }
        Reason::LeaseHeld { index } => {
            let mut responded = raft.membership().members();
            responded
                .retain(|&it| it == raft.id() || progress(raft, it).is_some_and(|it| it.round > 0));
            claim(
                is_leader && raft.config().lease_drift.is_some(),
                index == raft.commit_index() && raft.membership().is_majority(&responded),
            )
        }
        Reason::NoLease | Reason::ReadWaits => claim(is_leader, has_no_entry),
        Reason::ReadForwarded { leader } => claim(raft.leader() == Some(leader), !is_leader),
        Reason::ReadAtOnce => claim(step.decision.answer.is_some(), is_leader && has_no_entry),
        _ => return None,
    })
}

/// The request in an entry, which a snapshot may have taken in this step.
fn request_at<'a>(step: &'a Step<'_>, index: LogIndex) -> Option<&'a Op> {
    let (old, new) = step.rafts()?;
    let is_kept = old.log().last() == new.log().last();
    let entry = new.log().entry(index).or(old.log().entry(index).filter(|_| is_kept))?;
    if let Payload::Command(request) = &entry.payload { Some(request) } else { None }
}

/// Whether the session table had the request of the entry at `index`, or a later one, before that entry.
fn was_in_table(step: &Step<'_>, index: LogIndex) -> Option<bool> {
    let (old, request) = (step.living()?.0, request_at(step, index)?);
    // Only then does the log before the step have all entries up to there.
    old.raft().log().contains(step.rafts()?.1.log().id_at(index)?).then_some(())?;
    let (_, sessions) = old.server().applied_up_to(index.previous());
    let seen = sessions.look_up(request.client, request.number);
    (request.command != Command::OpenSession).then_some(seen != Seen::New)
}

pub(super) fn of_entry(step: &Step<'_>) -> Option<Claim> {
    let (old, new) = step.living()?;
    let (call, replies) = (step.decision.call, step.decision.reply.is_some());
    let applied = step.latest(|reason| match reason {
        Reason::Applied { index, term } => Some((index, term)),
        _ => None,
    });
    let is_applied = |index| applied.is_some_and(|(at, _)| at == index);
    // The term in which the call has got this index.
    let waited = |index| {
        let found = old.server().waiting().find(|(at, _)| *at == index)?.1;
        (call == Some((found.client, found.number.call()))).then_some(found.term)
    };
    let waits = |index| new.server().waiting().any(|(at, _)| at == index);
    Some(match step.decision.reason {
        Reason::Applied { index, term } => claim(
            new.raft().log().term_at(index).is_none_or(|it| it == term),
            index <= step.commit()? && index <= new.raft().last_applied(),
        ),
        // The reply belongs to `Woken` or to `Displaced`.
        Reason::Executed { index } => claim(
            is_applied(index) && !new.has_skipped(index) && !replies,
            !was_in_table(step, index)?,
        ),
        Reason::ExecutedUnchecked { index } => {
            claim(is_applied(index), !request_at(step, index)?.command.uses_session())
        }
        Reason::Duplicate { index } => {
            claim(is_applied(index) && !replies, was_in_table(step, index)?)
        }
        Reason::Woken { index } => claim(
            replies && is_applied(index),
            applied == Some((index, waited(index)?)) && !waits(index),
        ),
        // Its reply follows at the end of the step.
        Reason::Displaced { index, term, own } => claim(
            replies && !waits(index),
            applied == Some((index, term)) && waited(index)? == own && own != term,
        ),
        Reason::TimedOut { index, ticks } => claim(
            replies && !waits(index),
            waited(index).is_some() && old.server().handler_timeout() == Some(ticks.0),
        ),
        Reason::Released { index, term } => claim(
            replies && !waits(index),
            waited(index)? == term && !(step.leads()? && step.term()? == term),
        ),
        _ => return None,
    })
}

pub(super) fn of_state(step: &Step<'_>) -> Option<Claim> {
    let (_, new) = step.living()?;
    let server = new.server();
    let (answer, replies) = (&step.decision.answer, step.decision.reply.is_some());
    Some(match step.decision.reason {
        Reason::Stopped => claim(server.error().is_some(), answer.is_none()),
        Reason::SnapshotTaken { index, keys, .. } if new.raft().last_applied() == index => {
            claim(keys.0 == server.store().len() as u64, new.raft().log().base().index == index)
        }
        Reason::ReadConfirmed { index } => {
            let is_confirmed = if step.leads()? {
                index <= step.commit()?
            } else {
                matches!(step.message()?, Message::ReadIndexResponse { index: it, .. } if *it == index)
            };
            claim(is_confirmed, true)
        }
        Reason::ReadAnswered { index } => {
            claim(answer.is_some(), index <= new.raft().last_applied())
        }
        Reason::ReadRefused => claim(replies, answer.is_none()),
        Reason::NoSession => claim(answer.is_none(), step.before.removes_sessions()),
        _ => return None,
    })
}
