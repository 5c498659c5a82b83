//! Leader election (paper §5.2 and §5.4.1).

use super::config::Config;
use super::effects::{Event, Ignored, Sink, VoteRefusal};
use super::log::Payload;
use super::membership::Membership;
use super::message::{Campaign, Message};
use super::progress::Progress;
use super::role::{Leader, Role};
use super::rules;
use super::server::Server;
use super::switches;
use crate::reason::Reason;
use crate::types::{EntryId, NodeId, Term};
use std::sync::Arc;

impl<C: Clone> Server<C> {
    /// The election timer expired: no leader was heard for an election timeout.
    pub(super) fn time_out(&mut self, effects: &mut impl Sink<C>) {
        effects.reason(|| Reason::TimerExpired);
        if !switches::may_stand(self.bugs, self.memberships.may_vote(self.id, self.commit_index)) {
            // Learners and removed servers wait until they hear a leader, however long that takes.
            // Until then they name none to clients.
            self.become_follower(None, effects);
            self.restart_election_timer();
        } else if self.config.pre_vote || !self.membership().is_voter(self.id) {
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
        let promised = self.lease_promise();
        self.vote_lockout = self.vote_lockout.max(promised);
        if promised > 0 && !self.config.pre_vote {
            self.start_timer(promised);
        } else {
            self.time_out(effects);
        }
    }

    /// The ticks for which a leader's lease may still rely on this server.
    fn lease_promise(&self) -> u64 {
        let Config { lease_drift, leader_stickiness, election_timeout_min, .. } = self.config;
        let is_alone = |(_, membership): &(_, Arc<Membership>)| membership.is_majority(&[self.id]);
        if lease_drift.is_none() || !leader_stickiness || self.memberships.list.iter().all(is_alone)
        {
            return 0;
        }
        let since = self.ticks_since_leader_contact.unwrap_or(u64::MAX);
        self.vote_lockout.max(election_timeout_min.saturating_sub(since))
    }

    /// Asks whether it would win an election, without disturbing the other servers (diss. §9.6).
    fn start_pre_vote(&mut self, effects: &mut impl Sink<C>) {
        assert!(!self.is_leader(), "a leader does not stand for election");
        self.restart_election_timer();
        let orphans = self.take_reads();
        // It gives up the leader it remembers. Otherwise two servers that both remember it would
        // refuse each other forever.
        self.ticks_since_leader_contact = None;
        let round = self.next_pre_vote_round();
        self.role = Role::PreCandidate { round, votes: vec![self.id] };
        self.refuse_reads(orphans, effects);
        effects.event(Event::PreVoteStarted { term: self.current_term });
        let last = self.log.last();
        for peer in self.membership().other_voters(self.id) {
            self.send(peer, Message::RequestPreVote { last, round }, effects);
        }
        self.stand_if_winning(effects);
    }

    /// Whether this server keeps its own term although the message has a later one. A pre-vote must
    /// not disturb a server that has a leader (diss. §9.6): it will be refused, and a removed
    /// server may ask forever from a later term.
    pub(super) fn stays_for_pre_vote(&self, message: &Message<C>) -> bool {
        match message {
            Message::RequestPreVote { .. } => {
                self.hears_leader().is_some() || self.ignores_candidates()
            }
            // It belongs to an attempt that is over.
            Message::RequestPreVoteResponse { .. } => self.hears_leader().is_some(),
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
        let own = self.log.last();
        if term >= self.current_term && self.hears_leader().is_none() && self.ignores_candidates() {
            // It would also ignore the request for a vote. It does not know which leader it
            // protects, so there is none to name in a response.
            return effects.event(Event::Ignored { from: candidate, reason: Ignored::LeaderAlive });
        }
        let refusal = if term < self.current_term {
            Some(VoteRefusal::OldTerm)
        } else if let Some(leader) = self.hears_leader() {
            Some(VoteRefusal::LeaderAlive(leader))
        } else if !rules::is_promising(self.bugs, last, own) {
            Some(VoteRefusal::LogBehind { own, candidates: last })
        } else {
            None
        };
        effects.event(match refusal {
            None => Event::PreVoteGranted { candidate, term },
            Some(reason) => Event::PreVoteRefused { candidate, term, reason },
        });
        if !switches::pre_vote_leaves_timer(self.bugs) {
            self.restart_election_timer();
        }
        let granted = refusal.is_none();
        self.send(candidate, Message::RequestPreVoteResponse { round, granted }, effects);
    }

    /// Another server says whether it would vote for this one.
    #[inline(never)]
    pub(super) fn handle_request_pre_vote_response(
        &mut self,
        voter: NodeId,
        answers: u64,
        granted: bool,
        effects: &mut impl Sink<C>,
    ) {
        match &mut self.role {
            Role::PreCandidate { round, votes } if *round == answers => {
                if granted && !votes.contains(&voter) {
                    votes.push(voter);
                    effects.reason(|| self.why_counted());
                    self.stand_if_winning(effects);
                } else {
                    effects
                        .reason(|| if granted { Reason::VoteRepeated } else { Reason::VoteDenied });
                }
            }
            Role::Follower { .. }
            | Role::PreCandidate { .. }
            | Role::Candidate { .. }
            | Role::Leader(_) => {
                effects.reason(|| Reason::ElectionOver);
                effects.event(Event::Ignored { from: voter, reason: Ignored::OldAnswer });
            }
        }
    }

    fn stand_if_winning(&mut self, effects: &mut impl Sink<C>) {
        if let Role::PreCandidate { votes, .. } = &self.role
            && self.membership().is_majority(votes)
        {
            match self.lease_promise() {
                0 => self.start_election(Campaign::Timeout, effects),
                promised => self.start_timer(promised),
            }
        }
    }

    /// The leader asks this server to take over. A server without a vote cannot do that
    /// (etcd-io/etcd#10998).
    #[inline(never)]
    pub(super) fn handle_timeout_now(&mut self, leader: NodeId, effects: &mut impl Sink<C>) {
        // Only a leader sends this message, but this server itself leads the term.
        if self.is_leader() {
            return effects.event(Event::Ignored { from: leader, reason: Ignored::RivalLeader });
        }
        if !switches::may_stand(self.bugs, self.membership().is_voter(self.id)) {
            return effects.event(Event::Ignored { from: leader, reason: Ignored::NoVote });
        }
        effects.reason(|| Reason::TakesOver);
        self.start_election(Campaign::Transfer, effects);
    }

    /// Becomes a candidate in a new term and asks for votes.
    pub(super) fn start_election(&mut self, campaign: Campaign, effects: &mut impl Sink<C>) {
        assert!(!self.is_leader(), "a leader does not stand for election");
        self.restart_election_timer();
        // There is no term after the last one, which a forged message can bring about.
        let Some(term) = self.current_term.next() else { return };
        let orphans = self.take_reads();
        self.enter_term(term);
        self.vote_for(self.id);
        self.role = Role::Candidate { votes: Vec::new() };
        self.refuse_reads(orphans, effects);
        effects.event(Event::ElectionStarted { term });
        let last = self.log.last();
        for peer in rules::electorate(self.bugs, self.membership(), self.id) {
            self.send(peer, Message::RequestVote { last, campaign }, effects);
        }
    }

    /// The candidate's vote for itself is durable, so it now counts like any other. If it counted
    /// earlier, a crash could take it back, and a cluster of one server could elect a leader twice
    /// in the same term.
    pub(super) fn count_own_vote(&mut self, effects: &mut impl Sink<C>) {
        let (_, membership) = self.memberships.latest();
        if let Role::Candidate { votes } = &mut self.role
            && !votes.contains(&self.id)
            && switches::counts_own_vote(self.bugs, membership, self.id)
        {
            votes.push(self.id);
            self.become_leader_if_elected(effects);
        }
    }

    /// A candidate asks for this server's vote.
    pub(super) fn handle_request_vote(
        &mut self,
        candidate: NodeId,
        term: Term,
        last: EntryId,
        effects: &mut impl Sink<C>,
    ) {
        let refusal = self.refusal_of(candidate, term, last);
        if switches::vote_restarts_timer(self.bugs, refusal.is_none()) {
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
        let answer = Message::RequestVoteResponse { granted: refusal.is_none() };
        self.send(candidate, answer, effects);
    }

    fn refusal_of(&self, candidate: NodeId, term: Term, last: EntryId) -> Option<VoteRefusal> {
        if term < self.current_term {
            return Some(VoteRefusal::OldTerm);
        }
        let own = self.log.last();
        let has_vote =
            rules::has_vote_for(self.bugs, self.voted_for, candidate) && !self.has_counted_start();
        match self.voted_for {
            Some(voted) if !has_vote => Some(VoteRefusal::AlreadyVoted(voted)),
            _ if !rules::is_up_to_date(self.bugs, last, own) => {
                Some(VoteRefusal::LogBehind { own, candidates: last })
            }
            _ => None,
        }
    }

    /// A voter responds.
    #[inline(never)]
    pub(super) fn handle_request_vote_response(
        &mut self,
        voter: NodeId,
        granted: bool,
        effects: &mut impl Sink<C>,
    ) {
        let Role::Candidate { votes } = &mut self.role else {
            effects.reason(|| Reason::ElectionOver);
            return effects.event(Event::Ignored { from: voter, reason: Ignored::OldAnswer });
        };
        if granted && rules::is_another_vote(self.bugs, votes, voter) {
            votes.push(voter);
            effects.reason(|| self.why_counted());
            self.become_leader_if_elected(effects);
        } else {
            effects.reason(|| if granted { Reason::VoteRepeated } else { Reason::VoteDenied });
        }
    }

    fn become_leader_if_elected(&mut self, effects: &mut impl Sink<C>) {
        if let Role::Candidate { votes } = &self.role
            && rules::has_won(self.bugs, self.membership(), votes)
        {
            self.become_leader(effects);
        }
    }

    fn become_leader(&mut self, effects: &mut impl Sink<C>) {
        effects.event(Event::BecameLeader { term: self.current_term });
        if !switches::starts_with_whole_log(self.bugs) {
            self.truncate_from(self.commit_index.next(), effects);
        }
        self.take_lead(Leader::default());
        self.append_first_entry(effects);
        self.send_heartbeats(effects);
    }

    pub(super) fn take_lead(&mut self, leader: Leader) {
        let last = self.log.last_index();
        let progress = self.peers().into_iter().map(|peer| Progress::new(peer, last)).collect();
        self.role = Role::Leader(Leader { progress, ..leader });
    }

    /// Once the no-op is committed, so is everything before it (paper §8, §5.4.2). It is also the
    /// first heartbeat.
    pub(super) fn append_first_entry(&mut self, effects: &mut impl Sink<C>) {
        if switches::begins_with_noop(self.bugs) {
            let EntryId { index, .. } = self.append_own(Payload::Noop, effects);
            effects.reason(|| Reason::NoOp { index });
        }
    }

    fn peers(&self) -> Vec<NodeId> {
        let mut peers = self.membership().members();
        peers.retain(|&peer| peer != self.id);
        peers
    }
}
