//! Elections among servers that may have lost entries. Such a server sends its [`Loss`] with each
//! vote, and the candidate keeps doubtful votes from Raft until they are conclusive.

use super::Driver;
use crate::loss::{self, Loss};
use crate::service::{Proposal, Service};
use crate::wire::Frame;
use kvraft_engine::raft::{Envelope, Input, Message, Role};
use kvraft_engine::types::{EntryId, LogIndex, NodeId, Term};
use std::collections::BTreeMap;

/// The loss of a server that may have had any entry.
const EVERYTHING: Loss =
    Loss { last: EntryId { index: LogIndex(u64::MAX), term: Term(u64::MAX) }, is_certain: false };

#[derive(Default)]
pub struct Votes<S: Service> {
    /// This server's. It stays when the log is refilled, because a vote from before may not have
    /// left yet.
    pub loss: Option<Loss>,
    /// Whether a candidate with entries has asked.
    has_seen_entries: bool,
    /// The term of this server's last election, and its round if it was a pre-vote.
    election: (Term, Option<u64>),
    /// The votes in that election, each with the loss that makes it doubtful.
    given: BTreeMap<NodeId, Option<Loss>>,
    /// Those that Raft has not received.
    held: Vec<Envelope<Proposal<S>>>,
}

/// The election in which a message grants a vote.
pub fn election_of<P>(envelope: &Envelope<P>) -> Option<(Term, Option<u64>)> {
    if let Message::RequestPreVoteResponse { round, granted: true } = envelope.message {
        return Some((envelope.term, Some(round)));
    }
    let is_vote = matches!(envelope.message, Message::RequestVoteResponse { granted: true });
    is_vote.then_some((envelope.term, None))
}

impl<S: Service> Driver<S> {
    /// The loss that this server's log has not made up for.
    pub(super) fn open_loss(&self) -> Option<Loss> {
        self.votes.loss?.beyond(self.raft.log().last())
    }

    pub(super) fn note_loss(&mut self, loss: Loss) {
        self.votes.loss = Some(loss.and(self.votes.loss));
        self.writer.group.is_check = true;
    }

    /// Raft would elect the only voter without asking, although it has lost entries.
    pub(super) fn must_not_campaign(&self) -> bool {
        self.must_not_found()
            || (self.open_loss().is_some_and(|loss| loss.is_certain) && self.is_only_voter())
    }

    /// In a cluster with entries, a blank server may have lost its disk. A candidate that has never
    /// met it would not notice.
    fn loss_for_votes(&self) -> Option<Loss> {
        let is_suspect = self.peers.is_blank && self.votes.has_seen_entries;
        if is_suspect { Some(EVERYTHING) } else { self.votes.loss }
    }

    /// A candidate whose log ends with `last` asks for a vote or a pre-vote.
    pub(super) fn hear_candidate(&mut self, request: Envelope<S::Proposal>, last: EntryId) {
        self.votes.has_seen_entries |= last != EntryId::ZERO;
        let (id, from, loss) = (self.options.id, request.from, self.loss_for_votes());
        if loss.is_some_and(|loss| last < loss.last) {
            let line = format!("{id} may lack entries, so {from} needs more votes than usual");
            self.peers.complain(from, line);
        }
        if !self.peers.is_joining {
            self.step(Input::Receive(request));
        }
        if loss == Some(EVERYTHING) && !self.peers.is_blank {
            // Its vote does not make it trustworthy; the first entry of the next leader does.
            self.note_loss(Loss { last: EntryId::new(last.index.next(), last.term), ..EVERYTHING });
        }
    }

    pub(super) fn vote_frame(&self, vote: Envelope<S::Proposal>) -> Frame<S> {
        match self.loss_for_votes() {
            Some(loss) => Frame::Vote(vote, loss),
            None => Frame::Message(vote),
        }
    }

    pub(super) fn count_vote(&mut self, vote: Envelope<S::Proposal>, loss: Option<Loss>) {
        let (term, own) = (self.raft.current_term(), self.open_loss());
        let election = match self.raft.role() {
            Role::PreCandidate { round, .. } => Some((term, Some(*round))),
            Role::Candidate { .. } => Some((term, None)),
            Role::Follower { .. } | Role::Leader(_) => None,
        };
        let Some(election) = election.filter(|it| election_of(&vote) == Some(*it)) else {
            return self.step(Input::Receive(vote));
        };
        let (votes, loss) =
            (&mut self.votes, loss.and_then(|it| it.beyond(self.raft.log().last())));
        if std::mem::replace(&mut votes.election, election) != election {
            votes.given.clear();
            votes.held.clear();
        }
        votes.given.extend([(self.options.id, own), (vote.from, loss)]);
        votes.held.push(vote);
        // Raft counts its own vote, so a doubtful candidate must hold back all others.
        let free = if loss::are_conclusive(&votes.given, self.raft.membership()) {
            std::mem::take(&mut votes.held)
        } else {
            Vec::from_iter(votes.held.pop_if(|_| own.or(loss).is_none()))
        };
        for vote in free {
            self.step(Input::Receive(vote));
        }
    }
}
