//! Log replication and commitment (paper §5.3 and §5.4.2), in the order of Figure 2. How many entries
//! go into which message is in `sending.rs`.

use super::effects::{Event, Ignored, Sink};
use super::log::{Batch, Entries, Entry, Payload};
use super::message::{Message, Mismatch};
use super::progress::{Pace, Proof};
use super::role::{Leader, Role};
use super::rules;
use super::server::Server;
use super::switches;
use crate::reason::Reason;
use crate::types::{EntryId, LogIndex, NodeId};

/// AppendEntries RPC, receiver implementation. Rule 1 is in `receive.rs`.
impl<C: Clone> Server<C> {
    /// Handles entries or a heartbeat from the leader of the current term.
    #[expect(clippy::inline_always, reason = "it has one caller, which runs for each message")]
    #[inline(always)]
    pub(super) fn handle_append_entries(
        &mut self,
        leader: NodeId,
        prev: EntryId,
        entries: &Entries<C>,
        leader_commit: LogIndex,
        round: u64,
        effects: &mut impl Sink<C>,
    ) {
        if !self.follow(leader, effects) {
            return;
        }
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
    #[expect(clippy::inline_always, reason = "it has one caller, which runs for each message")]
    #[inline(always)]
    fn append_entries(
        &mut self,
        leader: NodeId,
        prev: EntryId,
        received: &Entries<C>,
        leader_commit: LogIndex,
        effects: &mut impl Sink<C>,
    ) -> Option<Result<LogIndex, Mismatch>> {
        let verified = prev.index.plus(received.len());
        // Compacted entries are committed, and the leader has all committed entries, so the logs
        // agree up to the base.
        let base = self.log.base();
        let (prev, entries) = if prev.index < base.index && switches::agrees_up_to_base(self.bugs) {
            let known = usize::try_from(base.index.0 - prev.index.0).unwrap_or(usize::MAX);
            (base, received.get(known..).unwrap_or_default())
        } else {
            (prev, &received[..])
        };
        if prev.index < base.index && !switches::agrees_up_to_base(self.bugs) {
            self.truncate_from(self.log.first_index(), effects);
        }
        // Rule 2: refuse if the log has no entry that matches `prev`.
        if !rules::prev_matches(self.bugs, &self.log, prev) {
            effects.reason(|| self.why_mismatch(prev));
            return Some(Err(self.mismatch(leader, prev, effects)));
        }
        if !self.are_possible(prev, entries) && self.ignores_impossible(leader, effects) {
            return None;
        }
        // Rules 3 and 4: remove entries that conflict, and append the new ones.
        if entries.is_empty() {
            effects.reason(|| match received.len() {
                0 => Reason::Heartbeat { index: verified },
                _ => Reason::AlreadyHas { index: verified },
            });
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
            let first = self.commit_index.next();
            effects.reason(|| Reason::LearnsCommit { first, index: limit, commit: leader_commit });
            self.commit_up_to(limit, effects);
        }
        Some(Ok(switches::acknowledged(self.bugs, verified, last)))
    }

    /// AppendEntries rules 3 and 4: skip entries that are already there, remove everything from the
    /// first conflict on, append the rest.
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
}

/// Rules for all servers, and for followers and candidates.
impl<C: Clone> Server<C> {
    /// Marks the entries up to `index` as committed, and hands new ones to the state machine in
    /// order.
    pub(super) fn commit_up_to(&mut self, index: LogIndex, effects: &mut impl Sink<C>) {
        let from = self.commit_index;
        self.commit_index = index;
        effects.event(Event::Committed { from, to: index });
        let count = index.0.saturating_sub(self.last_applied.0);
        let count = usize::try_from(count).unwrap_or(usize::MAX);
        let mut entries = self.log.some_after(self.last_applied);
        for left in (0..switches::applied_at_once(self.bugs, count)).rev() {
            let Some(entry) = entries.split_off_first() else { break };
            self.last_applied = self.last_applied.next();
            effects.apply(EntryId::new(self.last_applied, entry.term), &entry.payload);
            if left > 0 && entries.is_empty() {
                entries = self.log.some_after(self.last_applied);
            }
        }
    }

    /// Follows the leader of the current term, from which a message has just arrived. Returns false
    /// if this server itself leads that term, which cannot happen without bugs.
    #[inline]
    pub(super) fn follow(&mut self, leader: NodeId, effects: &mut impl Sink<C>) -> bool {
        if self.is_leader() {
            effects.event(Event::Ignored { from: leader, reason: Ignored::RivalLeader });
            return false;
        }
        self.become_follower(Some(leader), effects);
        self.ticks_since_leader_contact = Some(0);
        self.restart_election_timer();
        true
    }
}

/// Rules for leaders.
impl<C: Clone> Server<C> {
    /// Appends an entry of the leader's own term to its log.
    pub(super) fn append_own(
        &mut self,
        payload: Payload<C>,
        effects: &mut impl Sink<C>,
    ) -> EntryId {
        let prev = self.log.last();
        let membership = match &payload {
            Payload::Membership(membership) => Some(membership.clone()),
            Payload::Noop | Payload::Command(_) => None,
        };
        let last = self.log.push(Entry { term: self.current_term, payload });
        self.log_changed(last.index);
        effects.event(Event::Appended { prev, last });
        if let Some(membership) = membership {
            self.note_membership(last.index, &membership, effects);
        }
        last
    }

    /// Sends each follower the entries it lacks, as far as its window allows.
    pub(super) fn replicate(&mut self, effects: &mut impl Sink<C>) {
        let mut at = 0;
        while let Some(progress) = self.follower(at) {
            // A snapshot continues when the follower responds to a chunk.
            if !matches!(progress.pace, Pace::Snapshot { .. }) {
                self.send_new_entries(at, effects);
            }
            at += 1;
        }
    }

    /// Begins a new round and sends every follower an AppendEntries, with entries if it may receive
    /// any.
    pub(super) fn send_heartbeats(&mut self, effects: &mut impl Sink<C>) {
        self.start_timer(self.config.heartbeat_interval.max(1));
        if let Role::Leader(leader) = &mut self.role {
            leader.begin_round();
        }
        let mut at = 0;
        while let Some(progress) = self.follower(at) {
            // A follower that has not responded may be down, or a message was lost. It is asked
            // again, without entries. `prev` is the last entry sent, so if anything before it was
            // lost, the follower refuses.
            let may_send = progress.may_send(self.config.in_flight_max);
            let (is_busy, matched) = (progress.is_busy(), progress.match_index);
            if self.gets_snapshot(at) && switches::repeats_chunks(self.bugs) {
                self.send_heartbeat_in_transfer(at, effects);
            } else if is_busy && !switches::heartbeat_asks_for_last_sent(self.bugs) {
                self.send_append_after(matched, at, 0, effects);
            } else {
                let count = if may_send { self.config.batch_max } else { 0 };
                self.send_append(at, count, effects);
            }
            at += 1;
        }
    }

    /// A follower responds to an AppendEntries of this term.
    #[expect(clippy::inline_always, reason = "it has one caller, which runs for each message")]
    #[inline(always)]
    pub(super) fn handle_append_entries_response(
        &mut self,
        follower: NodeId,
        outcome: Result<LogIndex, Mismatch>,
        round: u64,
        effects: &mut impl Sink<C>,
    ) {
        let last = self.log.last_index();
        let ignored = |reason| Event::Ignored { from: follower, reason };
        if let Err(mismatch) = outcome
            && self.handle_impossible_refusal(follower, mismatch, round, effects)
        {
            return;
        }
        let Role::Leader(leader) = &mut self.role else {
            effects.reason(|| Reason::OnlyForLeader);
            return effects.event(ignored(Ignored::OldAnswer));
        };
        let Some(at) = leader.position(follower) else {
            return effects.event(ignored(Ignored::Stranger));
        };
        let one = &mut leader.progress[at];
        match one.weigh(outcome, round) {
            Proof::Full => {}
            Proof::ToBeTried(index) => {
                one.heard = true;
                one.set_back(index.next());
                effects.reason(|| Reason::BacksUp { index: one.next_index });
                return self.try_now(at, effects);
            }
            Proof::None => {
                effects.reason(|| Reason::LateResponse);
                return effects.event(ignored(Ignored::OldAnswer));
            }
        }
        one.heard = true;
        // Whether it accepted or refused, the follower considers this server the leader. A round
        // that has not begun yet can only be forged.
        if round <= leader.round {
            one.round = one.round.max(round);
        }
        match outcome {
            Ok(index) if index > last => return effects.event(ignored(Ignored::Impossible)),
            Ok(index) => {
                let news = one.accepted(index);
                // A snapshot continues when the follower responds to its chunks.
                let takes_snapshot = matches!(one.pace, Pace::Snapshot { .. });
                if news {
                    one.match_round = leader.round;
                    effects.reason(|| Reason::Matched { index });
                    // It has installed an earlier snapshot. It must get the end of this one, too.
                    one.catch_up.is_receiving |= takes_snapshot;
                    // One more copy of an entry below the commit index changes nothing.
                    if index > self.commit_index {
                        self.advance_commit_index(effects);
                    }
                    self.advance_pending_change(effects);
                } else {
                    effects.reason(|| Reason::NothingNew { index, known: one.match_index });
                }
                if takes_snapshot {
                    self.note_response_in_transfer(at, index, round);
                    return self.serve_reads(effects);
                }
            }
            Err(mismatch) => {
                let hint = self.log.resume_after(mismatch.conflict);
                let is_trusted = switches::trusts_hint(self.bugs, hint, mismatch.prev_index);
                if switches::heeds_late_refusals(self.bugs) {
                    one.set_back(hint);
                } else if !(is_trusted && one.refused(mismatch, hint)) {
                    effects.reason(|| Reason::LateResponse);
                    return effects.event(ignored(Ignored::OldAnswer));
                }
                effects.reason(|| Reason::BacksUp { index: one.next_index });
            }
        }
        self.send_to(follower, effects);
        self.hand_over_after_answer_of(follower, effects);
        self.serve_reads(effects);
    }

    /// Commits the highest index that a majority holds, if the entry there is of the current term
    /// (Figure 2, Leaders). This server's own log counts only as far as it is durable.
    pub(super) fn advance_commit_index(&mut self, effects: &mut impl Sink<C>) {
        let Role::Leader(leader) = &self.role else { return };
        let Some(index) = self.new_majority_index(leader) else {
            if self.commit_index < self.log.last_index() {
                effects.reason(|| self.why_no_majority(leader));
            }
            return;
        };
        let counts = |term| rules::commits_by_counting(self.bugs, term, self.current_term);
        if !self.log.term_at(index).is_some_and(counts) {
            return effects.reason(|| Reason::OldEntry { index, own: self.current_term });
        }
        effects.reason(|| self.why_committed(index, leader));
        self.commit_up_to(index, effects);
        self.membership_committed(effects);
        self.serve_reads(effects);
        if self.config.commit_notice {
            self.replicate(effects);
        }
    }
}

/// What the rules above share.
impl<C: Clone> Server<C> {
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

    /// The highest index that a majority holds; none unless that is above the commit index.
    #[expect(clippy::inline_always, reason = "it has one caller, which runs for most responses")]
    #[inline(always)]
    fn new_majority_index(&self, leader: &Leader) -> Option<LogIndex> {
        let last = self.log.last_index();
        let membership = switches::counted_members(self.bugs, self.membership(), self.id);
        // Most responses do not complete a majority, and the one that does often completes it for
        // the whole log. Neither case needs a sort.
        if !membership.has_majority_beyond(self.commit_index, self.reached(leader)) {
            return None;
        }
        let is_next = last == self.commit_index.next();
        if is_next || membership.has_majority_beyond(last.previous(), self.reached(leader)) {
            return Some(last);
        }
        Some(rules::majority_index(self.bugs, &membership, self.reached(leader)))
    }

    /// Removes all entries from `from` on, if there are any.
    pub(super) fn truncate_from(&mut self, from: LogIndex, effects: &mut impl Sink<C>) {
        let last = self.log.last();
        if from <= last.index {
            self.log.truncate_from(from);
            if switches::cuts_memberships(self.bugs) {
                self.memberships.truncate_from(from);
            }
            self.batch = Batch::default();
            self.supersede_writes(from.previous());
            self.log_changed(from);
            effects.event(Event::Truncated { from, last });
        }
    }

    /// Notes that the log now ends with `entries`, after `prev`.
    #[inline]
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

    /// Returns how far the log of each server is known to be durable and equal to this leader's.
    /// Fastest if servers are asked for in ascending order.
    pub(super) fn reached(&self, leader: &Leader) -> impl FnMut(NodeId) -> LogIndex {
        let mut progress_of = leader.progress_in_turn();
        move |server| {
            if server == self.id {
                let last = self.log.last_index();
                return switches::own_reach(self.bugs, self.durable_index(), last);
            }
            progress_of(server).map_or(LogIndex::ZERO, |one| one.match_index)
        }
    }
}
