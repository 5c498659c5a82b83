//! What a server does with each message.

use super::effects::{Event, Ignored, Sink};
use super::message::{Campaign, Envelope, Message};
use super::role::Role;
use super::server::Server;
use super::snapshot::Part;
use crate::reason::Reason;
use crate::types::{NodeId, Term};

impl<C: Clone> Server<C> {
    pub(super) fn receive(&mut self, envelope: Envelope<C>, effects: &mut impl Sink<C>) {
        let Envelope { cluster, from, to, term, message } = envelope;
        if to != self.state.id {
            return effects.event(Event::Ignored { from, reason: Ignored::Misdirected });
        }
        if from == self.state.id {
            return effects.event(Event::Ignored { from, reason: Ignored::Stranger });
        }
        // Messages from any other server of its cluster are handled, even from one that this server
        // does not know as a member. It may not have heard yet that the sender was added, and must
        // follow it and vote for it all the same (paper §6). Responses from non-members are never
        // counted.
        if cluster != self.state.cluster && !self.admits(from, cluster, effects) {
            return;
        }
        // With `leader_stickiness`, a server that hears a leader ignores candidates, even with a
        // higher term: they would make that leader step down. The leader's own successor is let
        // through (diss. §4.2.3).
        let is_deposing =
            matches!(message, Message::RequestVote { campaign: Campaign::Timeout, .. });
        if is_deposing && self.ignores_candidates() {
            return effects.event(Event::Ignored { from, reason: Ignored::LeaderAlive });
        }
        // A message of a later term makes this server a follower in that term, whatever it was
        // doing (Figure 2, All servers). Only a pre-vote may leave it in its own term.
        if term > self.state.current_term && !self.stays_for_pre_vote(&message) {
            effects.reason(|| Reason::NewerTerm { own: self.state.current_term, term });
            self.state.enter_term(term);
            self.become_follower(None, effects);
        }
        if term < self.state.current_term {
            self.receive_old(from, term, &message, effects);
        } else {
            self.receive_current(from, term, message, effects);
        }
    }

    /// Handles a message of the current term, or a pre-vote of a later one.
    fn receive_current(
        &mut self,
        from: NodeId,
        term: Term,
        message: Message<C>,
        effects: &mut impl Sink<C>,
    ) {
        let Self { state, role } = self;
        let ignored = |reason| Event::Ignored { from, reason };
        match message {
            // A candidate asks for a vote. This server votes for it if it has not voted for another
            // one in this term, and if the candidate's log is at least as up-to-date as its own.
            Message::RequestVote { last, .. } => {
                if state.bugs.learner_refuses_votes() && !state.membership().is_voter(state.id) {
                    return effects.event(ignored(Ignored::NoVote));
                }
                state.handle_request_vote(from, term, last, effects);
            }
            // A voter responds to this candidate, which becomes leader once a majority has voted
            // for it.
            Message::RequestVoteResponse { granted } => {
                self.handle_request_vote_response(from, granted, effects);
            }
            // Another server asks whether it would win an election. The response promises nothing.
            Message::RequestPreVote { last, round } => {
                if state.bugs.ignores_pre_votes() && !state.config.pre_vote {
                    return effects.event(ignored(Ignored::NoVote));
                }
                self.handle_request_pre_vote(from, term, last, round, effects);
            }
            // A voter says whether it would vote for this server, which starts a real election once
            // a majority would.
            Message::RequestPreVoteResponse { round, granted } => {
                self.handle_request_pre_vote_response(from, round, granted, effects);
            }

            // Only a leader sends these, but this server itself leads the term. That takes a bug.
            Message::AppendEntries { .. }
            | Message::InstallSnapshot { .. }
            | Message::TimeoutNow
                if matches!(role, Role::Leader(_)) =>
            {
                effects.event(ignored(Ignored::RivalLeader));
            }
            // The leader sends entries, or only a heartbeat. This server follows it, appends the
            // entries if its log matches the leader's up to `prev`, and tells the leader how far
            // they now agree.
            Message::AppendEntries { prev, entries, leader_commit, round } => {
                self.follow(from, leader_commit, effects);
                let state = &mut self.state;
                state.handle_append_entries(from, prev, &entries, leader_commit, round, effects);
            }
            // The leader has already compacted the entries that this server needs, and sends a
            // chunk of its snapshot instead.
            Message::InstallSnapshot { last, membership, offset, chunk, done } => {
                self.follow(from, last.index, effects);
                let part = Part { last, membership: &membership, offset, chunk: &chunk, done };
                self.state.handle_install_snapshot(from, &part, effects);
            }
            // The leader transfers its leadership to this server, which starts an election
            // immediately.
            Message::TimeoutNow => self.handle_timeout_now(from, effects),
            // The leader says up to which entry this follower must apply its log before it may
            // answer a read.
            Message::ReadIndexResponse { id, index } => {
                state.handle_read_index_response(id, index, effects);
            }

            // A follower says up to which entry its log matches this leader's, or where the two
            // disagree. The leader commits what a majority now holds, and sends the follower what
            // it still lacks.
            Message::AppendEntriesResponse { outcome, round }
                if let Role::Leader(leader) = role =>
            {
                let tenure =
                    leader.handle_append_entries_response(state, from, outcome, round, effects);
                if tenure.is_break() {
                    self.become_follower(None, effects);
                }
            }
            // A follower says which chunk of the snapshot it needs next.
            Message::InstallSnapshotResponse { last, next_offset }
                if let Role::Leader(leader) = role =>
            {
                leader.handle_install_snapshot_response(state, from, last, next_offset, effects);
            }
            // A follower forwards a read. The leader responds once a majority has confirmed that it
            // is still leader.
            Message::ReadIndex { id } if let Role::Leader(leader) = role => {
                leader.handle_read_index(state, from, id, effects);
            }
            // These three are of no use to a server that does not lead.
            Message::AppendEntriesResponse { .. } | Message::InstallSnapshotResponse { .. } => {
                effects.reason(|| Reason::OnlyForLeader);
                effects.event(ignored(Ignored::OldAnswer));
            }
            Message::ReadIndex { .. } => effects.reason(|| Reason::OnlyForLeader),
        }
    }

    /// Handles a message of an earlier term. A former leader or candidate still gets a response, and
    /// learns from its term that it must step down. Other messages are ignored.
    fn receive_old(
        &mut self,
        from: NodeId,
        term: Term,
        message: &Message<C>,
        effects: &mut impl Sink<C>,
    ) {
        let state = &mut self.state;
        let own = state.current_term;
        match *message {
            // A candidate of an earlier term: its vote is refused.
            Message::RequestVote { last, .. } => {
                effects.reason(|| Reason::OldRequest { own, term });
                state.handle_request_vote(from, term, last, effects);
            }
            // The same for a pre-vote.
            Message::RequestPreVote { last, round } => {
                effects.reason(|| Reason::OldRequest { own, term });
                self.handle_request_pre_vote(from, term, last, round, effects);
            }
            // A former leader: its entries are refused.
            Message::AppendEntries { prev, round, .. } => {
                effects.reason(|| Reason::OldRequest { own, term });
                let outcome = Err(state.mismatch(from, prev, effects));
                let round = if state.bugs.echoes_old_round() { round } else { 0 };
                state.send(from, Message::AppendEntriesResponse { outcome, round }, effects);
            }
            // A former leader: its snapshot is not installed.
            Message::InstallSnapshot { last, .. } => {
                effects.reason(|| Reason::OldRequest { own, term });
                let answer = Message::InstallSnapshotResponse { last, next_offset: 0 };
                state.send(from, answer, effects);
            }
            // A TimeoutNow has no response, and the sender of a ReadIndex gives up at its deadline.
            Message::TimeoutNow | Message::ReadIndex { .. } => {
                effects.reason(|| Reason::OldMessage { own, term });
                effects.event(Event::Ignored { from, reason: Ignored::OldRequest });
            }
            // A vote of an earlier election, which does not count in this one.
            Message::RequestVoteResponse { granted } if state.bugs.counts_old_votes() => {
                self.handle_request_vote_response(from, granted, effects);
            }
            // Responses to requests of an earlier term.
            Message::RequestVoteResponse { .. }
            | Message::RequestPreVoteResponse { .. }
            | Message::AppendEntriesResponse { .. }
            | Message::InstallSnapshotResponse { .. }
            | Message::ReadIndexResponse { .. } => {
                effects.reason(|| Reason::OldMessage { own, term });
                effects.event(Event::Ignored { from, reason: Ignored::OldAnswer });
            }
        }
    }
}
