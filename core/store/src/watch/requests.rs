//! Gives a request the same number at both ends, and finds the request of a response.
//!
//! Messages carry no numbers, so that they cost nothing while nobody watches. The number of a
//! request is a fingerprint of its content. A response names its term, its round and its index,
//! and those of one server arrive in order: it belongs to the oldest open request that fits.

use super::commands;
use super::record::{Request, Response, Rpc};
use crate::proposal::Proposal;
use kvraft_engine::hash::fingerprint;
use kvraft_engine::raft::{Envelope, Message};
use kvraft_engine::types::{LogIndex, NodeId};
use std::collections::{BTreeMap, VecDeque};

/// The number of entries of a request that are shown.
const ENTRIES_SHOWN: usize = 4;
/// The time after which a request counts as lost, in microseconds.
const PATIENCE: u64 = 1_000_000;
/// The maximum number of open requests to one server. Beyond it, the oldest counts as lost.
const OPEN_MAX: usize = 256;

/// What tells one request from another.
#[derive(Clone, Copy, Debug, Hash)]
pub(super) struct Head {
    from: NodeId,
    to: NodeId,
    rpc: Rpc,
    term: u64,
    index: u64,
    index_term: u64,
    commit: u64,
    count: u64,
    /// Its round, or the position of its chunk in a snapshot.
    round: u64,
}

impl Head {
    /// None for a response, and for a request that traces do not know.
    pub(super) fn of(envelope: &Envelope<Proposal>) -> Option<Self> {
        let (rpc, entry, commit, count, round) = match &envelope.message {
            Message::RequestVote { last, .. } => (Rpc::Vote, last, 0, 0, 0),
            Message::RequestPreVote { last, round } => (Rpc::PreVote, last, 0, 0, *round),
            Message::AppendEntries { prev, entries, leader_commit, round } => {
                (Rpc::Append, prev, leader_commit.0, entries.len() as u64, *round)
            }
            Message::InstallSnapshot { last, offset, .. } => (Rpc::Snapshot, last, 0, 0, *offset),
            Message::RequestVoteResponse { .. }
            | Message::RequestPreVoteResponse { .. }
            | Message::AppendEntriesResponse { .. }
            | Message::InstallSnapshotResponse { .. }
            | Message::TimeoutNow
            | Message::ReadIndex { .. }
            | Message::ReadIndexResponse { .. } => return None,
        };
        let (Envelope { from, to, term, .. }, index, index_term) =
            (envelope, entry.index.0, entry.term.0);
        Some(Self {
            from: *from,
            to: *to,
            rpc,
            term: term.0,
            index,
            index_term,
            commit,
            count,
            round,
        })
    }

    /// Its number has 52 bits, so that JavaScript can hold it.
    pub(super) fn number(&self) -> u64 {
        fingerprint(self) >> 12
    }

    pub(super) fn to(&self) -> NodeId {
        self.to
    }

    pub(super) fn request(&self, message: &Message<Proposal>) -> Request {
        let all =
            if let Message::AppendEntries { entries, .. } = message { &entries[..] } else { &[] };
        let shown = all.iter().take(ENTRIES_SHOWN);
        let entries = shown.map(|entry| commands::entry(entry.term, &entry.payload)).collect();
        let Self { rpc, term, index, index_term, commit, count, .. } = *self;
        // A trace names the term of the election to come.
        let term = term + u64::from(rpc == Rpc::PreVote);
        Request { rpc, term, index, index_term, commit, count, entries }
    }

    /// What a message says about this request, if its receiver sent it in the same step. While that server
    /// writes a snapshot, it first sends a response for index 0, which acknowledges nothing.
    pub(super) fn response(&self, sent: &Envelope<Proposal>) -> Option<Response> {
        let is_empty = matches!(
            sent.message,
            Message::AppendEntriesResponse { outcome: Ok(LogIndex::ZERO), .. }
        );
        let is_granted =
            is_granted(&sent.message).filter(|_| !is_empty || self.is_answered_by(sent))?;
        Some(Response { rpc: self.rpc, term: sent.term.0, is_granted })
    }

    /// Whether a response may be the one to this request. One of a later term refuses any request.
    fn is_answered_by(&self, response: &Envelope<Proposal>) -> bool {
        let (is_same, is_later) = (self.term == response.term.0, self.term < response.term.0);
        match (self.rpc, &response.message) {
            (Rpc::Vote, Message::RequestVoteResponse { granted }) => {
                is_same || is_later && !granted
            }
            (Rpc::PreVote, Message::RequestPreVoteResponse { round, .. }) => self.round == *round,
            (Rpc::Append, Message::AppendEntriesResponse { outcome, round }) => match outcome {
                Ok(index) => is_same && (self.round, self.index + self.count) == (*round, index.0),
                Err(refusal) => {
                    self.index == refusal.prev_index.0
                        && (is_later || is_same && self.round == *round)
                }
            },
            (Rpc::Snapshot, Message::AppendEntriesResponse { outcome: Ok(index), round: 0 }) => {
                is_same && self.index == index.0
            }
            (Rpc::Snapshot, Message::InstallSnapshotResponse { last, .. }) => {
                (is_same || is_later) && self.index == last.index.0
            }
            _ => false,
        }
    }
}

/// Whether a response says yes; none for any other message.
pub(super) fn is_granted(message: &Message<Proposal>) -> Option<bool> {
    match message {
        Message::RequestVoteResponse { granted }
        | Message::RequestPreVoteResponse { granted, .. } => Some(*granted),
        Message::AppendEntriesResponse { outcome, .. } => Some(outcome.is_ok()),
        Message::InstallSnapshotResponse { .. } => Some(true),
        Message::RequestVote { .. }
        | Message::RequestPreVote { .. }
        | Message::AppendEntries { .. }
        | Message::InstallSnapshot { .. }
        | Message::TimeoutNow
        | Message::ReadIndex { .. }
        | Message::ReadIndexResponse { .. } => None,
    }
}

/// The requests of a server that wait for their responses.
#[derive(Debug, Default)]
pub(super) struct Requests(BTreeMap<NodeId, Link>);

#[derive(Debug, Default)]
struct Link {
    /// Oldest first.
    open: VecDeque<Open>,
    /// The term and the round of the last AppendEntries.
    round: (u64, u64),
}

#[derive(Debug)]
struct Open {
    head: Head,
    number: u64,
    sent: u64,
}

impl Requests {
    /// Takes in a request that leaves, and returns its number. None if it is not worth telling: it
    /// repeats an open request, or only announces the commit index, which gets no response.
    pub(super) fn open(&mut self, head: Head, time: u64) -> Option<u64> {
        let (link, number) = (self.0.entry(head.to).or_default(), head.number());
        let round = (head.term, head.round);
        if head.rpc == Rpc::Append
            && std::mem::replace(&mut link.round, round) == round
            && head.count == 0
            || link.open.iter().any(|open| open.number == number)
        {
            return None;
        }
        link.open.push_back(Open { head, number, sent: time });
        Some(number)
    }

    /// Takes in a response, and returns the number of its request. Older requests are `lost`.
    pub(super) fn close(
        &mut self,
        response: &Envelope<Proposal>,
        mut lost: impl FnMut(u64),
    ) -> Option<(u64, Response)> {
        let (is_granted, term) = (is_granted(&response.message)?, response.term.0);
        let open = &mut self.0.get_mut(&response.from)?.open;
        let fits = |open: &Open| open.head.is_answered_by(response);
        let of_term = open.iter().position(|open| open.head.term == term && fits(open));
        let at = of_term.or_else(|| open.iter().position(fits))?;
        open.drain(..at).for_each(|open| lost(open.number));
        let Open { head, number, .. } = open.pop_front()?;
        Some((number, Response { rpc: head.rpc, term, is_granted }))
    }

    /// Gives up the requests that have waited too long.
    pub(super) fn expire(&mut self, time: u64, mut lost: impl FnMut(u64)) {
        for Link { open, .. } in self.0.values_mut() {
            while let Some(oldest) = open.front()
                && (oldest.sent + PATIENCE < time || open.len() > OPEN_MAX)
            {
                lost(oldest.number);
                open.pop_front();
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use kvraft_engine::types::{EntryId, Term};

    #[test]
    fn a_follower_that_only_says_that_it_is_alive_acknowledges_no_entry() {
        let envelope = |from, to, message| Envelope {
            cluster: None,
            from: NodeId(from),
            to: NodeId(to),
            term: Term(2),
            message,
        };
        let is_granted = |prev, acknowledged| {
            let (entries, leader_commit) = (Vec::new().into(), LogIndex::ZERO);
            let request = Message::AppendEntries { prev, entries, leader_commit, round: 7 };
            let response = Message::AppendEntriesResponse { outcome: Ok(acknowledged), round: 7 };
            let head = Head::of(&envelope(1, 2, request)).expect("it is a request");
            head.response(&envelope(2, 1, response)).map(|it| it.is_granted)
        };
        let entry = EntryId::new(LogIndex(5), Term(2));
        assert_eq!(is_granted(entry, LogIndex::ZERO), None);
        assert_eq!(is_granted(entry, entry.index), Some(true));
        assert_eq!(is_granted(EntryId::ZERO, LogIndex::ZERO), Some(true));
    }
}
