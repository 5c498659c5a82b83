//! Log replication and commitment (paper §5.3 and §5.4.2), in the order of Figure 2. How many entries
//! go into which message is in `sending.rs`.

use super::effects::{Effect, Event, Ignored, NotLeader, Sink};
use super::log::{Batch, Entries, Entry, Payload};
use super::membership::Membership;
use super::message::{Message, Mismatch};
use super::role::{Leader, StepDown, Tenure};
use super::rules;
use super::server::Server;
use super::state::State;
use crate::reason::Reason;
use crate::types::{EntryId, LogIndex, NodeId};
use std::ops::ControlFlow::{Break, Continue};

/// AppendEntries RPC, receiver implementation. Rule 1 is in `receive.rs`.
impl<C: Clone> State<C> {
    /// Handles entries or a heartbeat from the leader of the current term.
    pub(super) fn handle_append_entries(
        &mut self,
        leader: NodeId,
        prev: EntryId,
        entries: &Entries<C>,
        leader_commit: LogIndex,
        round: u64,
        effects: &mut impl Sink<C>,
    ) {
        if self.snapshot_write.is_some() && round > self.answered_round {
            self.respond_during_snapshot_write(leader, round, effects);
        }
        let Some(outcome) = self.append_entries(leader, prev, entries, leader_commit, effects)
        else {
            return;
        };
        if !(outcome.is_ok() && self.is_notice(entries, round)) {
            self.answered_round = self.answered_round.max(round);
            self.send(leader, Message::AppendEntriesResponse { outcome, round }, effects);
        }
    }

    /// Rules 2 to 5. Returns the outcome to respond with; none if the message is ignored.
    fn append_entries(
        &mut self,
        leader: NodeId,
        prev: EntryId,
        received: &Entries<C>,
        leader_commit: LogIndex,
        effects: &mut impl Sink<C>,
    ) -> Option<Result<LogIndex, Mismatch>> {
        let verified = prev.index.plus(received.len());
        let (prev, entries) = self.skip_compacted(prev, received, effects);
        // Rule 2: refuse if the log has no entry that matches `prev`.
        if !rules::prev_matches(self.bugs, &self.log, prev) {
            effects.reason(|| self.why_mismatch(prev));
            return Some(Err(self.mismatch(leader, prev, effects)));
        }
        // Beyond the paper: ignore entries that no correct leader sends, such as a change of a
        // committed entry (`impossible.rs`).
        if !self.are_possible(prev, entries) && self.ignores_impossible(leader, effects) {
            return None;
        }
        // Rules 3 and 4: remove entries that conflict, and append the new ones.
        if received.is_empty() {
            effects.reason(|| Reason::Heartbeat { index: verified });
        } else if entries.is_empty() {
            effects.reason(|| Reason::AlreadyHas { index: verified });
        } else if self.log.last_index() == prev.index && entries.len() == received.len() {
            // The usual case: the whole message continues the log, so nothing can conflict.
            self.log.adopt(received);
            self.batch.receive(prev.index, received);
            self.note_appended(prev, entries, effects);
        } else {
            self.append_missing(prev, entries, effects);
        }
        // Rule 5: commit what the leader has committed, as far as this request has verified the log.
        let last = self.log.last_index();
        let limit = rules::commit_limit(self.bugs, leader_commit, verified, last);
        if limit > self.commit_index {
            effects.reason(|| self.why_follower_commits(limit, leader_commit));
            self.commit_up_to(limit, effects);
        }
        Some(Ok(if self.bugs.acknowledges_whole_log() { verified.max(last) } else { verified }))
    }

    /// The part of a request after the base of the log. Compacted entries are committed, and the
    /// leader has all committed entries, so the logs agree up to the base.
    fn skip_compacted<'a>(
        &mut self,
        prev: EntryId,
        entries: &'a [Entry<C>],
        effects: &mut impl Sink<C>,
    ) -> (EntryId, &'a [Entry<C>]) {
        let base = self.log.base();
        if base.index <= prev.index {
            return (prev, entries);
        }
        if self.bugs.compacted_prev_conflicts() {
            self.truncate_from(self.log.first_index(), effects);
            return (prev, entries);
        }
        let known = usize::try_from(base.index.0 - prev.index.0).unwrap_or(usize::MAX);
        (base, entries.get(known..).unwrap_or_default())
    }

    /// Rules 3 and 4: skip entries that are already there, remove everything from the first
    /// conflict on, append the rest.
    fn append_missing(&mut self, prev: EntryId, entries: &[Entry<C>], effects: &mut impl Sink<C>) {
        let mut known = prev;
        for (at, entry) in entries.iter().enumerate() {
            let index = prev.index.plus(at).next();
            match self.log.term_at(index) {
                Some(own) if !rules::conflicts(self.bugs, own, entry.term) => {
                    known = EntryId::new(index, entry.term);
                }
                own => {
                    if own.is_some() {
                        self.truncate_from(index, effects);
                    }
                    self.log.extend(&entries[at..]);
                    return self.note_appended(known, &entries[at..], effects);
                }
            }
        }
        effects.reason(|| Reason::AlreadyHas { index: known.index });
    }

    /// The refusal of an AppendEntries whose term is too old, or whose `prev` this log does not
    /// hold.
    pub(super) fn mismatch(
        &self,
        leader: NodeId,
        prev: EntryId,
        effects: &mut impl Sink<C>,
    ) -> Mismatch {
        let conflict = self.log.conflict_at(prev.index);
        effects.event(Event::AppendRefused { leader, prev, conflict });
        Mismatch { prev_index: prev.index, conflict }
    }

    /// Removes all entries from `from` on, if there are any.
    pub(super) fn truncate_from(&mut self, from: LogIndex, effects: &mut impl Sink<C>) {
        debug_assert!(!self.is_sound || self.commit_index < from, "committed entries stay");
        let last = self.log.last();
        if from <= last.index {
            self.log.truncate_from(from);
            if !self.bugs.keeps_removed_membership() {
                self.memberships.truncate_from(from);
            }
            self.batch = Batch::default();
            self.supersede_writes(from.previous());
            self.log_changed(from);
            effects.event(Event::Truncated { from, last });
        }
    }

    /// Notes that the log now ends with `entries`, after `prev`.
    fn note_appended(&mut self, prev: EntryId, entries: &[Entry<C>], effects: &mut impl Sink<C>) {
        self.log_changed(prev.index.next());
        effects.event(Event::Appended { prev, last: self.log.last() });
        effects.reason(|| self.why_appended(entries.len()));
        for (at, entry) in entries.iter().enumerate() {
            if let Payload::Membership(membership) = &entry.payload {
                self.note_membership(prev.index.plus(at).next(), membership, effects);
            }
        }
    }

    /// Whether an AppendEntries only announces what is committed: it has no entries, and asks for
    /// no acknowledgement of a new round. Such a message gets no response.
    fn is_notice(&self, entries: &Entries<C>, round: u64) -> bool {
        self.config.commit_notice && entries.is_empty() && round <= self.answered_round
    }
}

/// Rules for all servers.
impl<C: Clone> State<C> {
    /// Marks the entries up to `index` as committed, and hands new ones to the state machine in
    /// order.
    pub(super) fn commit_up_to(&mut self, index: LogIndex, effects: &mut impl Sink<C>) {
        let from = self.commit_index;
        debug_assert!(!self.is_sound || from < index, "the commit index only increases");
        self.commit_index = index;
        effects.event(Event::Committed { from, to: index });
        let last =
            if self.bugs.applies_one_page() { index.min(self.last_applied.plus(3)) } else { index };
        // The log is stored in pieces, and `some_after` returns one piece at a time.
        while self.last_applied < last
            && let piece @ [_, ..] = self.log.some_after(self.last_applied)
        {
            for (index, entry) in self.last_applied.up_to(last).zip(piece) {
                self.last_applied = index;
                effects.apply(EntryId::new(index, entry.term), &entry.payload);
            }
        }
    }
}

/// Rules for followers and candidates.
impl<C: Clone> Server<C> {
    /// Follows the leader of the current term, from which a message has just arrived. The message shows
    /// that the entries up to `committed` are committed.
    pub(super) fn follow(
        &mut self,
        leader: NodeId,
        committed: LogIndex,
        effects: &mut impl Sink<C>,
    ) {
        debug_assert!(!self.is_leader(), "a leader follows nobody in its own term");
        self.become_follower(Some(leader), effects);
        self.state.ticks_since_leader_contact = Some(0);
        self.state.heard_commit = self.state.heard_commit.max(committed);
        self.state.restart_election_timer();
    }
}

/// What a leader does to its own log.
impl<C: Clone> State<C> {
    /// Appends an entry of the current term.
    pub(super) fn append_own(
        &mut self,
        payload: Payload<C>,
        effects: &mut impl Sink<C>,
    ) -> EntryId {
        let prev = self.log.last();
        let last = self.log.push(Entry { term: self.current_term, payload });
        self.log_changed(last.index);
        effects.event(Event::Appended { prev, last });
        last
    }
}

/// Rules for leaders.
impl Leader {
    /// Sends heartbeats, because their interval is over or the driver asks for them.
    pub(super) fn heartbeat<C: Clone>(&mut self, state: &mut State<C>, effects: &mut impl Sink<C>) {
        effects.reason(|| Reason::Heartbeats);
        self.send_heartbeats(state, effects);
        // If this server has become the only voter, no response will arrive to trigger this.
        self.serve_reads(state, effects);
    }

    /// Begins a new round and sends every follower an AppendEntries, with entries if it may receive
    /// any.
    pub(super) fn send_heartbeats<C: Clone>(
        &mut self,
        state: &mut State<C>,
        effects: &mut impl Sink<C>,
    ) {
        state.start_timer(state.config.heartbeat_interval.max(1));
        self.begin_round();
        for follower in &mut self.progress {
            // A heartbeat has entries only if the follower may be sent more. Its `prev` is the entry
            // before nextIndex, so a follower that has missed a message refuses it.
            let may_send = follower.may_send(state.config.in_flight_max);
            let is_busy = follower.is_busy();
            if state.start_snapshot_if_needed(follower) && !state.bugs.sends_chunks_once() {
                state.send_heartbeat_in_transfer(follower, self.round, &self.reads, effects);
            } else if state.bugs.heartbeat_names_match_index() && is_busy {
                state.send_append_after(follower.match_index, follower, self.round, 0, effects);
            } else {
                let count = if may_send { state.config.batch_max } else { 0 };
                state.send_append(follower, self.round, count, effects);
            }
        }
    }

    /// Appends a client's command to the log, and sends it to the followers.
    pub(super) fn propose<C: Clone>(
        &mut self,
        state: &mut State<C>,
        command: C,
        effects: &mut impl Sink<C>,
    ) {
        if self.accept(state, command, effects) && !self.all_await_batches(state) {
            self.replicate(state, effects);
        }
    }

    /// Appends a command to the log, or refuses it. Returns whether it was appended.
    pub(super) fn accept<C: Clone>(
        &mut self,
        state: &mut State<C>,
        command: C,
        effects: &mut impl Sink<C>,
    ) -> bool {
        // The target of a transfer might not receive a command proposed now, so the client should
        // ask that server.
        if let Some(target) = self.transfer_to() {
            effects.push(Effect::Proposed(Err(NotLeader { leader: Some(target) })));
            return false;
        }
        let id = state.append_own(Payload::Command(command), effects);
        effects.push(Effect::Proposed(Ok(id)));
        true
    }

    /// Sends each follower the entries it lacks, as far as its window allows.
    pub(super) fn replicate<C: Clone>(&mut self, state: &mut State<C>, effects: &mut impl Sink<C>) {
        for follower in &mut self.progress {
            // A snapshot continues when the follower responds to a chunk.
            if !follower.takes_snapshot() {
                state.send_new_entries(follower, self.round, effects);
            }
        }
    }

    /// A follower responds to an AppendEntries of this term.
    pub(super) fn handle_append_entries_response<C: Clone>(
        &mut self,
        state: &mut State<C>,
        from: NodeId,
        outcome: Result<LogIndex, Mismatch>,
        round: u64,
        effects: &mut impl Sink<C>,
    ) -> Tenure {
        let Some(at) = self.position(from) else {
            effects.event(Event::Ignored { from, reason: Ignored::Stranger });
            return Continue(());
        };
        // Beyond the paper: if the follower has lost its disk, `impossible.rs` sets its progress
        // back and asks it again.
        if !self.believes_response(state, at, outcome, round, effects) {
            return Continue(());
        }
        // Whether it accepted or refused, the follower considers this server the leader. A round
        // that has not begun yet can only be forged.
        let follower = &mut self.progress[at];
        follower.heard = true;
        if round <= self.round {
            follower.round = follower.round.max(round);
        }
        match outcome {
            Ok(index) if index > state.log.last_index() => {
                effects.event(Event::Ignored { from, reason: Ignored::Impossible });
                Continue(())
            }
            Ok(index) => self.handle_success(state, at, index, round, effects),
            Err(mismatch) => self.handle_mismatch(state, at, mismatch, effects),
        }
    }

    /// The follower's log matches up to `index`: update its nextIndex and matchIndex, and commit
    /// what a majority now holds.
    fn handle_success<C: Clone>(
        &mut self,
        state: &mut State<C>,
        at: usize,
        index: LogIndex,
        round: u64,
        effects: &mut impl Sink<C>,
    ) -> Tenure {
        let follower = &mut self.progress[at];
        let is_news = follower.accepted(index);
        let (from, takes_snapshot) = (follower.server, follower.takes_snapshot());
        if is_news {
            effects.reason(|| Reason::Matched { index });
            follower.match_round = self.round;
            // If a snapshot is on its way to it, go on with that one, even if a newer one appears.
            follower.catch_up.is_receiving |= takes_snapshot;
            // One more copy of an entry below the commit index changes nothing.
            if index > state.commit_index {
                self.advance_commit_index(state, effects)?;
            }
            if self.pending_change.is_some() {
                self.advance_pending_change(state, effects);
            }
        } else {
            effects.reason(|| Reason::NothingNew { index, known: follower.match_index });
            if takes_snapshot {
                follower.note_response_in_transfer(index, round);
            }
        }
        // A snapshot continues when the follower responds to its chunks.
        if !takes_snapshot {
            self.continue_with(state, from, effects)?;
        }
        self.serve_reads(state, effects);
        Continue(())
    }

    /// The follower's log lacks the `prev` of a request: decrease its nextIndex, and retry.
    fn handle_mismatch<C: Clone>(
        &mut self,
        state: &mut State<C>,
        at: usize,
        mismatch: Mismatch,
        effects: &mut impl Sink<C>,
    ) -> Tenure {
        let follower = &mut self.progress[at];
        let from = follower.server;
        let hint = state.log.resume_after(mismatch.conflict);
        let has_backed_up = if state.bugs.heeds_late_refusals() {
            follower.set_back(hint);
            true
        } else if state.bugs.distrusts_far_hints() && hint.plus(4) < mismatch.prev_index {
            false
        } else {
            // Decreases nextIndex, unless the refusal is that of an older request.
            follower.refused(mismatch, hint)
        };
        if !has_backed_up {
            effects.reason(|| Reason::LateResponse);
            effects.event(Event::Ignored { from, reason: Ignored::OldAnswer });
            return Continue(());
        }
        effects.reason(|| Reason::BacksUp { index: follower.next_index });
        self.continue_with(state, from, effects)?;
        self.serve_reads(state, effects);
        Continue(())
    }

    /// Sends a follower that has responded what it still lacks, unless it has left the cluster.
    #[inline(always)]
    fn continue_with<C: Clone>(
        &mut self,
        state: &mut State<C>,
        follower: NodeId,
        effects: &mut impl Sink<C>,
    ) -> Tenure {
        if let Some(at) = self.position(follower) {
            state.send_new_entries(&mut self.progress[at], self.round, effects);
        }
        // The target of a transfer is asked to start an election after each of its responses,
        // because the request may get lost. A response means that it has not started one yet.
        if self.transfer_to() == Some(follower)
            && self.hand_over_if_ready(state, effects)
            && state.is_removal_committed()
        {
            return Break(StepDown);
        }
        Continue(())
    }

    /// Commits the highest index that a majority holds, if the entry there is of the current term.
    pub(super) fn advance_commit_index<C: Clone>(
        &mut self,
        state: &mut State<C>,
        effects: &mut impl Sink<C>,
    ) -> Tenure {
        let Some(index) = self.new_majority_index(state) else {
            if state.commit_index < state.log.last_index() {
                effects.reason(|| self.why_no_majority(state));
            }
            return Continue(());
        };
        let counts = |term| rules::commits_by_counting(state.bugs, term, state.current_term);
        if !state.log.term_at(index).is_some_and(counts) {
            effects.reason(|| Reason::OldEntry { index, own: state.current_term });
            return Continue(());
        }
        effects.reason(|| self.why_committed(state, index));
        state.commit_up_to(index, effects);
        self.membership_committed(state, effects)?;
        self.serve_reads(state, effects);
        if state.config.commit_notice {
            self.replicate(state, effects);
        }
        Continue(())
    }

    /// The result of [`rules::majority_index`], if that is above the commit index.
    fn new_majority_index<C: Clone>(&self, state: &State<C>) -> Option<LogIndex> {
        let last = state.log.last_index();
        let mut membership = state.membership();
        let with_leader;
        if state.bugs.removed_leader_counts_itself() && !membership.is_voter(state.id) {
            with_leader = Membership::new(membership.voters().iter().copied().chain([state.id]));
            membership = &with_leader;
        }
        // Two shortcuts save its sort. First: most responses complete no new majority.
        if !membership.has_majority_beyond(state.commit_index, self.reached(state)) {
            return None;
        }
        // Second: a majority has the last entry. That is certain by now if no other is uncommitted.
        let one_is_uncommitted = last == state.commit_index.next();
        if one_is_uncommitted
            || membership.has_majority_beyond(last.previous(), self.reached(state))
        {
            return Some(last);
        }
        Some(rules::majority_index(state.bugs, membership, self.reached(state)))
    }

    /// Returns how far the log of each server is known to be durable and equal to this leader's.
    /// Fastest if servers are asked for in ascending order.
    pub(super) fn reached<C: Clone>(&self, state: &State<C>) -> impl FnMut(NodeId) -> LogIndex {
        let mut progress_of = self.progress_in_turn();
        move |server| {
            if server != state.id {
                progress_of(server).map_or(LogIndex::ZERO, |follower| follower.match_index)
            } else if state.bugs.counts_undurable_entries() {
                state.log.last_index()
            } else {
                state.durable_index
            }
        }
    }
}
