//! The claims about entries, commits and snapshots.

use super::step::{Claim, Step, claim, progress, tally};
use kvraft_engine::raft::{Membership, Message, Pace};
use kvraft_engine::reason::Reason;
use kvraft_engine::types::{EntryId, LogIndex, NodeId};

pub(super) fn of_follower(step: &Step<'_>) -> Option<Claim> {
    let (old, new) = step.rafts()?;
    let Message::AppendEntries { prev, entries, leader_commit, .. } = step.message()? else {
        return None;
    };
    let (log, end) = (old.log(), prev.index.plus(entries.len()));
    let has = |id: EntryId| id.index < log.base().index || log.contains(id);
    let ids =
        || prev.index.up_to(end).zip(entries.iter()).map(|(at, it)| EntryId::new(at, it.term));
    let first_lacking = ids().find(|id| !has(*id)).map(|id| id.index);
    let is_unchanged = log.last() == new.log().last();
    Some(match step.decision.reason {
        Reason::Heartbeat { index } => claim(
            entries.is_empty() && new.leader() == step.peer(),
            index == prev.index && has(*prev),
        ),
        Reason::PrevMissing { index, last } => claim(
            index == prev.index && log.term_at(index).is_none(),
            last == log.last_index() && last < index,
        ),
        Reason::PrevDiffers { index, term, own } => claim(
            is_unchanged && log.term_at(index) == Some(own),
            *prev == EntryId::new(index, term) && own != term,
        ),
        Reason::Truncated { first, index } => {
            claim(first <= index && index == log.last_index(), first_lacking == Some(first))
        }
        Reason::Appended { first, index } => claim(
            first <= index && index == new.log().last_index(),
            has(*prev) && first_lacking == Some(first),
        ),
        Reason::AlreadyHas { index } => {
            claim(is_unchanged, index == end && first_lacking.is_none())
        }
        Reason::LearnsCommit { first, index, commit } => claim(
            (first, index) == (old.commit_index().next(), new.commit_index()),
            commit == *leader_commit && index == commit.min(end),
        ),
        _ => return None,
    })
}

pub(super) fn of_response(step: &Step<'_>) -> Option<Claim> {
    let ((old, new), follower) = (step.rafts()?, step.peer()?);
    let Message::AppendEntriesResponse { outcome, .. } = *step.message()? else { return None };
    let (had, has) = (progress(old, follower)?, progress(new, follower)?);
    Some(match step.decision.reason {
        Reason::Matched { index } => claim(outcome == Ok(index), has.match_index == index),
        Reason::NothingNew { index, known } => claim(
            had.match_index == known && has.match_index == known,
            outcome == Ok(index) && index <= known,
        ),
        Reason::Impossible => claim(
            had.match_index == has.match_index,
            outcome.is_ok_and(|index| index > old.log().last_index()),
        ),
        // A snapshot moves `next_index` again.
        Reason::BacksUp { index } => claim(
            has.next_index == index || matches!(has.pace, Pace::Snapshot { .. }),
            outcome != Ok(has.match_index) || has.pace != Pace::Replicate,
        ),
        _ => return None,
    })
}

/// Whether `holds` is true for the old and the new voters that have confirmed an entry, as pairs of a
/// count and a total. One step may change the members and finish writes, so each state in it is tried.
fn confirmed(
    step: &Step<'_>,
    index: LogIndex,
    holds: impl Fn((u64, u64), (u64, u64)) -> bool,
) -> Option<bool> {
    let (old, new) = step.rafts()?;
    let matched = step.latest(|reason| match reason {
        Reason::Matched { index } => Some(index),
        _ => None,
    });
    let written = step.latest(|reason| match reason {
        Reason::Persisted { index, .. } => Some(index),
        _ => None,
    });
    let has_it = |server: NodeId| {
        let reported = matched.filter(|_| step.sender == Some(server));
        reported.or(progress(old, server).map(|one| one.match_index)).is_some_and(|it| it >= index)
    };
    let holds_for = |members: &Membership| {
        let durable = [Some(old.durable_index()), written, Some(new.durable_index())];
        durable.into_iter().flatten().any(|own| {
            let counts = |server| if server == old.id() { own >= index } else { has_it(server) };
            holds(tally(members.outgoing(), counts), tally(members.voters(), counts))
        })
    };
    let appended = old.log().last_index().up_to(new.log().last_index());
    Some(holds_for(old.membership()) || appended.map(|at| new.membership_at(at)).any(holds_for))
}

fn is_majority((count, total): (u64, u64)) -> bool {
    2 * count > total
}

pub(super) fn of_leader(step: &Step<'_>) -> Option<Claim> {
    let ((_, raft), next) = (step.rafts()?, step.commit()?.next());
    let commits = |first, index| first == next && raft.commit_index() >= index;
    Some(match step.decision.reason {
        Reason::Heartbeats => claim(step.leads()?, true),
        Reason::NoMajority { index, copies, voters } => {
            let said = (copies.0, voters.0);
            let is_true = confirmed(step, index, |old, new| old.1 == 0 && new == said)?;
            claim(index == next, is_true && !is_majority(said))
        }
        Reason::Committed { first, index, copies, voters } => {
            let said = (copies.0, voters.0);
            let is_true = confirmed(step, index, |old, new| old.1 == 0 && new == said)?;
            claim(commits(first, index) || index < first, is_true && is_majority(said))
        }
        Reason::NoJointMajority { index, old, old_voters, new, new_voters } => {
            let said = ((old.0, old_voters.0), (new.0, new_voters.0));
            let is_true = confirmed(step, index, |old, new| old.1 > 0 && (old, new) == said)?;
            claim(index == next, is_true && !(is_majority(said.0) && is_majority(said.1)))
        }
        Reason::CommittedJointly { first, index, old, old_voters, new, new_voters } => {
            let said = ((old.0, old_voters.0), (new.0, new_voters.0));
            let is_true = confirmed(step, index, |old, new| (old, new) == said)?;
            claim(commits(first, index), is_true && is_majority(said.0) && is_majority(said.1))
        }
        Reason::OldEntry { index, own } => {
            let both = |old: (u64, u64), new| (old.1 == 0 || is_majority(old)) && is_majority(new);
            let is_old = own == step.term()? && raft.log().term_at(index) != Some(own);
            claim(step.leads()?, is_old && confirmed(step, index, both)?)
        }
        _ => return None,
    })
}

pub(super) fn of_snapshot(step: &Step<'_>) -> Option<Claim> {
    let (old, new) = step.rafts()?;
    let is_kept = old.log().base() == new.log().base();
    Some(match (step.decision.reason, step.message()?) {
        (Reason::SnapshotOld { index, commit }, Message::InstallSnapshot { last, .. }) => {
            claim(is_kept, index == last.index && commit == old.commit_index() && index <= commit)
        }
        (
            Reason::SnapshotPartial { bytes },
            Message::InstallSnapshot { offset, chunk, done, .. },
        ) => claim(is_kept, bytes.0 != *offset || (chunk.is_empty() && !done)),
        (Reason::SnapshotInstalled { index }, Message::InstallSnapshot { last, done, .. }) => {
            claim(*done && new.log().base() == *last, new.last_applied() == index)
        }
        (Reason::ChunkWanted { bytes }, Message::InstallSnapshotResponse { next_offset, .. }) => {
            let pace = &progress(new, step.peer()?)?.pace;
            claim(matches!(pace, Pace::Snapshot { .. }), bytes.0 == *next_offset)
        }
        _ => return None,
    })
}
