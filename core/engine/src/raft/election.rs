//! Leader election (paper §5.2 and §5.4.1). PreVote is in `pre_vote.rs`.

use super::config::Config;
use super::effects::{Event, Ignored, Sink, VoteRefusal};
use super::log::Payload;
use super::membership::Membership;
use super::message::{Campaign, Message};
use super::progress::Progress;
use super::role::{Leader, Role};
use super::rules;
use super::server::Server;
use super::state::State;
use crate::reason::Reason;
use crate::types::{EntryId, NodeId, Term};
use std::sync::Arc;

/// RequestVote RPC, receiver implementation.
impl<C: Clone> State<C> {
    /// A candidate asks for this server's vote.
    pub(super) fn handle_request_vote(
        &mut self,
        candidate: NodeId,
        term: Term,
        last: EntryId,
        effects: &mut impl Sink<C>,
    ) {
        let refusal = self.refusal_of(candidate, term, last);
        let granted = refusal.is_none();
        if granted || self.bugs.refusal_restarts_timer() {
            self.restart_election_timer();
        }
        match refusal {
            None => {
                self.vote_for(candidate);
                effects.reason(|| self.why_vote(last));
                effects.event(Event::VoteGranted { candidate, term });
            }
            Some(reason) => effects.event(Event::VoteRefused { candidate, term, reason }),
        }
        // The response carries this server's term. A candidate of an earlier term learns from it
        // and steps down.
        self.send(candidate, Message::RequestVoteResponse { granted }, effects);
    }

    fn refusal_of(&self, candidate: NodeId, term: Term, last: EntryId) -> Option<VoteRefusal> {
        // Rule 1: refuse an earlier term.
        if term < self.current_term {
            return Some(VoteRefusal::OldTerm);
        }
        // Rule 2: vote once per term, and only for a log that is at least as up-to-date.
        if let Some(voted) = self.voted_for {
            let is_for_another = !rules::has_vote_for(self.bugs, Some(voted), candidate);
            // Beyond the paper: a restart can use up the vote of its term (`ids.rs`).
            if is_for_another || self.has_counted_start() {
                return Some(VoteRefusal::AlreadyVoted(voted));
            }
        }
        let own = self.log.last();
        if !rules::is_up_to_date(self.bugs, last, own) {
            return Some(VoteRefusal::LogBehind { own, candidates: last });
        }
        None
    }

    /// Whether the server starts an election when its timer expires.
    pub(super) fn starts_elections(&self) -> bool {
        (self.may_lead() && !self.would_lead_without_lost_entries())
            || self.bugs.learner_starts_elections()
    }

    /// Whether a bug keeps a leaving server from counting its own vote. False in a correct server.
    pub(super) fn forgets_own_vote(&self) -> bool {
        self.bugs.leaving_forgets_own_vote() && !self.membership().voters().contains(&self.id)
    }
}

/// Rules for followers and candidates.
impl<C: Clone> Server<C> {
    /// The election timer expired: no leader was heard for an election timeout.
    pub(super) fn time_out(&mut self, effects: &mut impl Sink<C>) {
        effects.reason(|| Reason::TimerExpired);
        let state = &self.state;
        if !state.starts_elections() {
            // Learners and removed servers wait until they hear a leader, however long that takes.
            // Until then they name none to clients.
            self.become_follower(None, effects);
            self.state.restart_election_timer();
        } else if state.config.pre_vote || !state.membership().is_voter(state.id) {
            // A server that is being removed always asks first. Otherwise it would make a leader
            // step down again and again although the cluster no longer needs this server (paper §6,
            // third problem).
            self.start_pre_vote(effects);
        } else {
            self.start_election(Campaign::Timeout, effects);
        }
    }

    /// The election timer was fired by hand. A leader's lease may still rely on this server to elect
    /// no other leader. If so, the server may ask for pre-votes, but votes only after that time.
    pub(super) fn time_out_early(&mut self, effects: &mut impl Sink<C>) {
        let state = &mut self.state;
        let promised = state.lease_promise();
        state.vote_lockout = state.vote_lockout.max(promised);
        if promised > 0 && !state.config.pre_vote {
            state.start_timer(promised);
        } else {
            self.time_out(effects);
        }
    }

    /// The leader asks this server to take over. A server without a vote cannot do that
    /// (etcd-io/etcd#10998).
    pub(super) fn handle_timeout_now(&mut self, leader: NodeId, effects: &mut impl Sink<C>) {
        let state = &self.state;
        if !state.membership().is_voter(state.id) && !state.bugs.learner_starts_elections() {
            return effects.event(Event::Ignored { from: leader, reason: Ignored::NoVote });
        }
        effects.reason(|| Reason::TakesOver);
        self.start_election(Campaign::Transfer, effects);
    }

    /// Becomes a candidate in a new term and asks for votes.
    pub(super) fn start_election(&mut self, campaign: Campaign, effects: &mut impl Sink<C>) {
        assert!(!self.is_leader(), "a leader does not stand for election");
        self.state.restart_election_timer();
        // There is no term after the last one, which a forged message can bring about.
        let Some(term) = self.state.current_term.next() else { return };
        let orphans = self.take_reads();
        // Its own vote counts once it is durable, in `count_own_vote`.
        self.role = Role::Candidate { votes: Vec::new() };
        self.refuse_reads(orphans, effects);
        let state = &mut self.state;
        state.enter_term(term);
        state.vote_for(state.id);
        effects.event(Event::ElectionStarted { term });
        let last = state.log.last();
        for peer in rules::electorate(state.bugs, state.membership(), state.id) {
            state.send(peer, Message::RequestVote { last, campaign }, effects);
        }
    }

    /// The candidate's vote for itself is durable, so it now counts like any other. If it counted
    /// earlier, a crash could take it back, and a cluster of one server could elect a leader twice
    /// in the same term.
    pub(super) fn count_own_vote(&mut self, effects: &mut impl Sink<C>) {
        let Self { state, role: Role::Candidate { votes } } = self else { return };
        if !votes.contains(&state.id) && !state.forgets_own_vote() {
            votes.push(state.id);
            if rules::has_won(state.bugs, state.membership(), votes) {
                self.become_leader(effects);
            }
        }
    }

    /// A voter responds.
    pub(super) fn handle_request_vote_response(
        &mut self,
        voter: NodeId,
        granted: bool,
        effects: &mut impl Sink<C>,
    ) {
        let Self { state, role: Role::Candidate { votes } } = self else {
            effects.reason(|| Reason::ElectionOver);
            return effects.event(Event::Ignored { from: voter, reason: Ignored::OldAnswer });
        };
        if !granted {
            return effects.reason(|| Reason::VoteDenied);
        }
        if !rules::is_another_vote(state.bugs, votes, voter) {
            return effects.reason(|| Reason::VoteRepeated);
        }
        votes.push(voter);
        effects.reason(|| state.why_vote_counted(votes));
        if rules::has_won(state.bugs, state.membership(), votes) {
            self.become_leader(effects);
        }
    }

    fn become_leader(&mut self, effects: &mut impl Sink<C>) {
        let state = &mut self.state;
        effects.event(Event::BecameLeader { term: state.current_term });
        if state.bugs.leader_drops_tail() {
            state.truncate_from(state.commit_index.next(), effects);
        }
        // Each nextIndex is set before the no-op is appended, so the first heartbeat carries it.
        let mut leader = state.new_leader();
        state.append_first_entry(effects);
        leader.send_heartbeats(state, effects);
        self.role = Role::Leader(leader);
    }
}

/// What the rules above share.
impl<C: Clone> State<C> {
    /// The ticks for which a leader's lease may still rely on this server.
    pub(super) fn lease_promise(&self) -> u64 {
        let Config { lease_drift, leader_stickiness, election_timeout_min, .. } = self.config;
        let is_alone = |(_, membership): &(_, Arc<Membership>)| membership.is_majority(&[self.id]);
        if lease_drift.is_none() || !leader_stickiness || self.memberships.list.iter().all(is_alone)
        {
            return 0;
        }
        let since = self.ticks_since_leader_contact.unwrap_or(u64::MAX);
        self.vote_lockout.max(election_timeout_min.saturating_sub(since))
    }

    /// The state with which this server begins to lead: nextIndex and matchIndex of each peer.
    pub(super) fn new_leader(&self) -> Leader {
        let mut peers = self.membership().members();
        peers.retain(|&peer| peer != self.id);
        let last = self.log.last_index();
        let progress = peers.into_iter().map(|peer| Progress::new(peer, last)).collect();
        Leader { progress, ..Leader::default() }
    }

    /// Once the no-op is committed, so is everything before it (paper §8, §5.4.2).
    pub(super) fn append_first_entry(&mut self, effects: &mut impl Sink<C>) {
        if !self.bugs.omits_noop() {
            let EntryId { index, .. } = self.append_own(Payload::Noop, effects);
            effects.reason(|| Reason::NoOp { index });
        }
    }
}
