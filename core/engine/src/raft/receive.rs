//! What a server does with each message. Handlers of rare messages are never inlined, so that the
//! code for AppendEntries and its response stays in the cache.

use super::effects::{Event, Ignored, Sink};
use super::message::{Campaign, Envelope, Message};
use super::server::Server;
use super::snapshot::Part;
use super::switches;
use crate::reason::Reason;
use crate::types::{NodeId, Term};

impl<C: Clone> Server<C> {
    pub(super) fn receive(&mut self, envelope: Envelope<C>, effects: &mut impl Sink<C>) {
        let Envelope { from, to, term, message } = envelope;
        if to != self.id {
            return effects.event(Event::Ignored { from, reason: Ignored::Misdirected });
        }
        // Messages from any other server are handled, even from one that this server does not know
        // as a member. It may not have heard yet that the sender was added, and must follow it and
        // vote for it all the same (paper §6). Responses from non-members are never counted.
        if from == self.id {
            return effects.event(Event::Ignored { from, reason: Ignored::Stranger });
        }
        if matches!(message, Message::AppendEntries { .. } | Message::InstallSnapshot { .. })
            && self.leaders.member != Some(from)
            && self.ignores_other_cluster(from, term, &message, effects)
        {
            return;
        }
        // A server that hears a leader ignores candidates, even with a higher term: they would make
        // that leader step down. The leader's own successor is let through (diss. §4.2.3).
        let is_deposing =
            matches!(message, Message::RequestVote { campaign: Campaign::Timeout, .. });
        if is_deposing && self.ignores_candidates() {
            return effects.event(Event::Ignored { from, reason: Ignored::LeaderAlive });
        }
        // Terms are compared here and nowhere else (paper §5.1). A message of a later term makes
        // this server a follower in that term, whatever it was doing.
        if term > self.current_term && !self.stays_for_pre_vote(&message) {
            let is_pre_vote = matches!(
                message,
                Message::RequestPreVote { .. } | Message::RequestPreVoteResponse { .. }
            );
            if switches::teaches_term(self.bugs, is_pre_vote) {
                effects.reason(|| Reason::NewerTerm { own: self.current_term, term });
                self.enter_term(term);
                self.become_follower(None, effects);
            }
        }
        if term < self.current_term {
            return self.receive_old(from, term, &message, effects);
        }
        match message {
            // A candidate asks for a vote. This server votes for it if it has not voted for another
            // one in this term, and if the candidate's log is at least as up-to-date as its own.
            Message::RequestVote { last, .. } => {
                if !switches::votes_unasked(self.bugs, self.membership().is_voter(self.id)) {
                    return effects.event(Event::Ignored { from, reason: Ignored::NoVote });
                }
                self.handle_request_vote(from, term, last, effects);
            }
            // A voter responds to this candidate, which becomes leader once a majority has voted
            // for it.
            Message::RequestVoteResponse { granted } => {
                self.handle_request_vote_response(from, granted, effects);
            }
            // Another server asks whether it would win an election. The response promises nothing.
            Message::RequestPreVote { last, round } => {
                if !switches::answers_pre_votes(self.bugs, self.config.pre_vote) {
                    return effects.event(Event::Ignored { from, reason: Ignored::NoVote });
                }
                self.handle_request_pre_vote(from, term, last, round, effects);
            }
            // A voter says whether it would vote for this server, which starts a real election once
            // a majority would.
            Message::RequestPreVoteResponse { round, granted } => {
                self.handle_request_pre_vote_response(from, round, granted, effects);
            }
            // The leader transfers its leadership to this server, which starts an election
            // immediately.
            Message::TimeoutNow => self.handle_timeout_now(from, effects),
            // The leader sends entries, or only a heartbeat. This server follows it, appends the
            // entries if its log matches the leader's up to `prev`, and tells the leader how far
            // they now agree.
            Message::AppendEntries { prev, entries, leader_commit, round } => {
                self.handle_append_entries(from, prev, &entries, leader_commit, round, effects);
            }
            // A follower says up to which entry its log matches this leader's, or where the two
            // disagree. The leader commits what a majority now holds, and sends the follower what
            // it still lacks.
            Message::AppendEntriesResponse { outcome, round } => {
                self.handle_append_entries_response(from, outcome, round, effects);
            }
            // The leader has already compacted the entries that this server needs, and sends a
            // chunk of its snapshot instead.
            Message::InstallSnapshot { last, membership, offset, chunk, done } => {
                let part = Part { last, membership: &membership, offset, chunk: &chunk, done };
                self.handle_install_snapshot(from, &part, effects);
            }
            // A follower says which chunk of the snapshot it needs next.
            Message::InstallSnapshotResponse { last, next_offset } => {
                self.handle_install_snapshot_response(from, last, next_offset, effects);
            }
            // A follower asks up to which entry it must apply its log before it may answer a read.
            // The leader responds once a majority has confirmed that it is still leader.
            Message::ReadIndex { id } => self.handle_read_index(from, id, effects),
            // The leader names that entry for a read of this follower.
            Message::ReadIndexResponse { id, index } => {
                self.handle_read_index_response(id, index, effects);
            }
        }
    }

    /// Handles a message of an earlier term. A request still gets a response: it carries this
    /// server's term, from which a former leader or candidate learns that it must step down. A
    /// response is ignored.
    #[inline(never)]
    fn receive_old(
        &mut self,
        from: NodeId,
        term: Term,
        message: &Message<C>,
        effects: &mut impl Sink<C>,
    ) {
        let own = self.current_term;
        match *message {
            // A candidate of an earlier term: its vote is refused.
            Message::RequestVote { last, .. } => {
                effects.reason(|| Reason::OldRequest { own, term });
                self.handle_request_vote(from, term, last, effects);
            }
            // The same for a pre-vote.
            Message::RequestPreVote { last, round } => {
                effects.reason(|| Reason::OldRequest { own, term });
                self.handle_request_pre_vote(from, term, last, round, effects);
            }
            // A former leader: its entries are refused.
            Message::AppendEntries { prev, round, .. } => {
                effects.reason(|| Reason::OldRequest { own, term });
                let outcome = Err(self.mismatch(from, prev, effects));
                let round = switches::round_of_old_request(self.bugs, round);
                self.send(from, Message::AppendEntriesResponse { outcome, round }, effects);
            }
            // A former leader: its snapshot is not installed.
            Message::InstallSnapshot { last, .. } => {
                effects.reason(|| Reason::OldRequest { own, term });
                let answer = Message::InstallSnapshotResponse { last, next_offset: 0 };
                self.send(from, answer, effects);
            }
            // The senders of these do not wait for a response.
            Message::TimeoutNow | Message::ReadIndex { .. } => {
                effects.reason(|| Reason::OldMessage { own, term });
                effects.event(Event::Ignored { from, reason: Ignored::OldRequest });
            }
            // A vote of an earlier election, which does not count in this one.
            Message::RequestVoteResponse { granted } if switches::counts_old_votes(self.bugs) => {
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
