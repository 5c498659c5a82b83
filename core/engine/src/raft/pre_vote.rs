//! PreVote (diss. §9.6): before a server starts an election, it asks whether it would win. The
//! question disturbs no server that has a leader.

use super::effects::{Event, Ignored, Sink, VoteRefusal};
use super::message::{Campaign, Message};
use super::role::Role;
use super::rules;
use super::server::Server;
use crate::reason::Reason;
use crate::types::{EntryId, NodeId, Term};

impl<C: Clone> Server<C> {
    /// Asks the other voters whether they would vote for this server.
    pub(super) fn start_pre_vote(&mut self, effects: &mut impl Sink<C>) {
        assert!(!self.is_leader(), "a leader does not stand for election");
        self.state.restart_election_timer();
        // It gives up the leader it remembers. Otherwise two servers that both remember it would
        // refuse each other forever.
        self.state.ticks_since_leader_contact = None;
        let round = self.state.next_pre_vote_round();
        let orphans = self.take_reads();
        self.role = Role::PreCandidate { round, votes: vec![self.state.id] };
        self.refuse_reads(orphans, effects);
        let state = &mut self.state;
        effects.event(Event::PreVoteStarted { term: state.current_term });
        let last = state.log.last();
        for peer in state.membership().other_voters(state.id) {
            state.send(peer, Message::RequestPreVote { last, round }, effects);
        }
        if state.membership().is_majority(&[state.id]) {
            self.win_pre_vote(effects);
        }
    }

    /// Whether this server keeps its own term although the message has a later one. A pre-vote must
    /// not disturb a server that has a leader: it will be refused, and a removed server may ask
    /// forever from a later term.
    pub(super) fn stays_for_pre_vote(&self, message: &Message<C>) -> bool {
        let stays = || self.hears_leader().is_some() || self.state.bugs.ignores_term_of_pre_vote();
        match message {
            Message::RequestPreVote { .. } => stays() || self.ignores_candidates(),
            // It belongs to an attempt that is over.
            Message::RequestPreVoteResponse { .. } => stays(),
            Message::RequestVote { .. }
            | Message::RequestVoteResponse { .. }
            | Message::TimeoutNow
            | Message::AppendEntries { .. }
            | Message::AppendEntriesResponse { .. }
            | Message::InstallSnapshot { .. }
            | Message::InstallSnapshotResponse { .. }
            | Message::ReadIndex { .. }
            | Message::ReadIndexResponse { .. } => false,
        }
    }

    /// Another server asks whether it would get this server's vote in the term after `term`.
    pub(super) fn handle_request_pre_vote(
        &mut self,
        candidate: NodeId,
        term: Term,
        last: EntryId,
        round: u64,
        effects: &mut impl Sink<C>,
    ) {
        let own = self.state.log.last();
        let refusal = if term < self.state.current_term {
            Some(VoteRefusal::OldTerm)
        } else if let Some(leader) = self.hears_leader() {
            Some(VoteRefusal::LeaderAlive(leader))
        } else if self.ignores_candidates() {
            // It would also ignore the request for a vote. It does not know which leader it
            // protects, so there is none to name in a response.
            return effects.event(Event::Ignored { from: candidate, reason: Ignored::LeaderAlive });
        } else if !rules::is_promising(self.state.bugs, last, own) {
            Some(VoteRefusal::LogBehind { own, candidates: last })
        } else {
            None
        };
        effects.event(match refusal {
            None => Event::PreVoteGranted { candidate, term },
            Some(reason) => Event::PreVoteRefused { candidate, term, reason },
        });
        if self.state.bugs.pre_vote_restarts_timer() {
            self.state.restart_election_timer();
        }
        let granted = refusal.is_none();
        self.state.send(candidate, Message::RequestPreVoteResponse { round, granted }, effects);
    }

    /// Another server says whether it would vote for this one.
    pub(super) fn handle_request_pre_vote_response(
        &mut self,
        from: NodeId,
        round: u64,
        granted: bool,
        effects: &mut impl Sink<C>,
    ) {
        let votes = if let Role::PreCandidate { round: current, votes } = &mut self.role
            && *current == round
        {
            votes
        } else {
            effects.reason(|| Reason::ElectionOver);
            return effects.event(Event::Ignored { from, reason: Ignored::OldAnswer });
        };
        if !granted {
            return effects.reason(|| Reason::VoteDenied);
        }
        if votes.contains(&from) {
            return effects.reason(|| Reason::VoteRepeated);
        }
        votes.push(from);
        effects.reason(|| self.state.why_pre_vote_counted(votes));
        if self.state.membership().is_majority(votes) {
            self.win_pre_vote(effects);
        }
    }

    /// A majority would vote for this server. It starts the election once no lease relies on it.
    fn win_pre_vote(&mut self, effects: &mut impl Sink<C>) {
        match self.state.lease_promise() {
            0 => self.start_election(Campaign::Timeout, effects),
            promised => self.state.start_timer(promised),
        }
    }
}
