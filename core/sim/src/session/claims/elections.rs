//! The claims about terms, roles and votes.

use super::step::{Claim, Step, claim, progress, tally};
use kvraft_engine::raft::{Message, Payload, Role, counted_start};
use kvraft_engine::reason::Reason;
use kvraft_engine::types::{EntryId, NodeId};

pub(super) fn of_message(step: &Step<'_>) -> Option<Claim> {
    let ((old, new), envelope) = (step.rafts()?, step.envelope()?);
    let is_unchanged = old.log().last() == new.log().last() && old.voted_for() == new.voted_for();
    Some(match step.decision.reason {
        Reason::NewerTerm { own, term } => claim(
            new.current_term() >= term,
            (own, term) == (old.current_term(), envelope.term) && own < term,
        ),
        Reason::OldRequest { own, term } | Reason::OldMessage { own, term } => {
            claim(is_unchanged && term == envelope.term, own == old.current_term() && term < own)
        }
        Reason::LateResponse => claim(
            is_unchanged,
            matches!(
                envelope.message,
                Message::AppendEntriesResponse { .. }
                    | Message::InstallSnapshotResponse { .. }
                    | Message::ReadIndexResponse { .. }
            ),
        ),
        Reason::OnlyForLeader => claim(old.log().last() == new.log().last(), !step.leads()?),
        Reason::Stranger => claim(is_unchanged, !old.membership().contains(envelope.from)),
        Reason::RivalLeader => {
            claim(is_unchanged, old.is_leader() && envelope.term == old.current_term())
        }
        Reason::NoVote => {
            let has_voted = new.voted_for().is_some() && new.voted_for() != old.voted_for();
            claim(!has_voted, !old.membership().is_voter(old.id()))
        }
        Reason::TakesOver => claim(
            envelope.message == Message::TimeoutNow,
            matches!(step.later.first(), Some(Reason::ElectionStarted { .. }))
                || new.current_term() > envelope.term,
        ),
        _ => return None,
    })
}

pub(super) fn of_role(step: &Step<'_>) -> Option<Claim> {
    let (old, new) = step.rafts()?;
    Some(match step.decision.reason {
        // A message in the same step may come from a leader.
        Reason::TimerExpired if step.later.iter().all(|it| *it == Reason::PreVoteStarted) => {
            claim(!step.leads()?, new.leader().is_none())
        }
        Reason::PreVoteStarted => claim(
            !step.leads()?,
            new.current_term() == step.term()?
                || step.later.iter().any(|it| {
                    matches!(it, Reason::ElectionStarted { .. } | Reason::NewerTerm { .. })
                }),
        ),
        Reason::ElectionStarted { term } => claim(
            Some(term) == step.term()?.next(),
            new.current_term() > term
                || new.voted_for() == Some(new.id())
                || !is_standing(new.role()),
        ),
        Reason::BecameLeader { term } => {
            let mut votes = supporters(step);
            votes.push(old.id());
            claim(term == step.term()?, old.membership().is_majority(&votes))
        }
        Reason::NoOp { index } => {
            let entry = new.log().entry(index)?;
            claim(entry.payload == Payload::Noop && entry.term == step.term()?, step.leads()?)
        }
        Reason::SteppedDown { term } => claim(!new.is_leader(), term == step.term()?),
        Reason::QuorumLost => {
            let mut heard = old.membership().members();
            heard.retain(|&it| it == old.id() || progress(old, it).is_some_and(|one| one.heard));
            claim(old.is_leader() && !new.is_leader(), !old.membership().is_majority(&heard))
        }
        _ => return None,
    })
}

fn is_standing(role: &Role) -> bool {
    !matches!(role, Role::Follower { .. })
}

pub(super) fn of_voter(step: &Step<'_>) -> Option<Claim> {
    let ((old, new), envelope) = (step.rafts()?, step.envelope()?);
    let (Message::RequestVote { last: theirs, .. } | Message::RequestPreVote { last: theirs, .. }) =
        envelope.message
    else {
        return None;
    };
    let ours = old.log().last();
    let vote = old.voted_for().filter(|_| old.current_term() == envelope.term);
    let is_granted = new.voted_for() == Some(envelope.from);
    let is_refused = !is_granted || old.voted_for() == new.voted_for();
    Some(match step.decision.reason {
        Reason::PreVoteGranted => claim(is_refused, new.hears_leader().is_none() && theirs >= ours),
        Reason::VoteGranted { index, term, last, own } => claim(
            is_granted,
            (EntryId::new(index, term), EntryId::new(last, own)) == (theirs, ours)
                && theirs >= ours
                && vote.is_none_or(|it| it == envelope.from),
        ),
        Reason::LogBehind { index, term, last, own } => claim(
            is_refused,
            (EntryId::new(index, term), EntryId::new(last, own)) == (theirs, ours) && theirs < ours,
        ),
        Reason::AlreadyVoted { term, candidate } => {
            claim(is_refused && new.voted_for() == Some(candidate), term == new.current_term())
        }
        Reason::MayHaveVoted { term } => {
            claim(is_refused, term == new.current_term() && counted_start(vote).is_some())
        }
        Reason::ProtectsLeader => claim(is_refused, new.protects_leader()),
        _ => return None,
    })
}

/// The servers whose votes or pre-votes the server had counted before the step.
fn counted(step: &Step<'_>) -> Option<Vec<NodeId>> {
    match step.rafts()?.0.role() {
        Role::PreCandidate { votes, .. } | Role::Candidate { votes } => Some(votes.clone()),
        _ => None,
    }
}

/// The same, with the sender of the message.
fn supporters(step: &Step<'_>) -> Vec<NodeId> {
    let mut votes = counted(step).unwrap_or_default();
    votes.extend(step.peer());
    votes
}

pub(super) fn of_candidate(step: &Step<'_>) -> Option<Claim> {
    let ((old, new), envelope) = (step.rafts()?, step.envelope()?);
    let (granted, is_asked) = match (&envelope.message, old.role()) {
        (Message::RequestVoteResponse { granted }, role) => {
            (*granted, matches!(role, Role::Candidate { .. }))
        }
        (Message::RequestPreVoteResponse { granted, round }, role) => {
            (*granted, matches!(role, Role::PreCandidate { round: own, .. } if own == round))
        }
        _ => return None,
    };
    let is_open = is_asked && envelope.term == step.term()? && envelope.term == old.current_term();
    let (members, votes) = (old.membership(), supporters(step));
    let count = |voters| tally(voters, |it| votes.contains(&it));
    Some(match step.decision.reason {
        Reason::PreVoteCounted { votes } | Reason::VoteCounted { votes } => {
            claim(granted && is_asked, !members.is_joint() && votes.0 == count(members.voters()).0)
        }
        Reason::PreVoteCountedJointly { old, old_voters, new, new_voters }
        | Reason::VoteCountedJointly { old, old_voters, new, new_voters } => claim(
            granted && is_asked,
            members.is_joint()
                && (old.0, old_voters.0) == count(members.outgoing())
                && (new.0, new_voters.0) == count(members.voters()),
        ),
        Reason::VoteDenied => claim(!granted, old.role() == new.role()),
        Reason::VoteRepeated => {
            claim(old.role() == new.role(), counted(step)?.contains(&envelope.from))
        }
        Reason::ElectionOver => claim(old.is_leader() || !new.is_leader(), !is_open),
        _ => return None,
    })
}
