//! A leader of another cluster. New servers that start with a longer list of founders form a cluster of
//! their own, and send their log to the real founders, which must not take it.
//!
//! A message does not name its cluster, and a server must follow a leader whose addition it has missed
//! (paper §6). But such a leader's log has a change of members before the leader's first own entry.

use super::effects::{Event, Ignored, Sink};
use super::log::{Entry, Payload};
use super::message::Message;
use super::server::Server;
use crate::types::{LogIndex, NodeId, Term};

impl<C: Clone> Server<C> {
    /// Whether the server ignores this message of a leader, because that leads another cluster.
    pub(super) fn ignores_other_cluster(
        &mut self,
        leader: NodeId,
        term: Term,
        message: &Message<C>,
        effects: &mut impl Sink<C>,
    ) -> bool {
        if !self.state.leaders.may_be_foreign || self.membership().contains(leader) {
            self.state.leaders.member = Some(leader);
            return false;
        }
        if !self.state.leaders.foreign.contains(&leader) {
            if !self.cannot_have_been_added(leader, term, message) {
                return false;
            }
            self.state.leaders.foreign.push(leader);
        }
        if self.leader() == Some(leader) {
            self.become_follower(None, effects);
        }
        effects.event(Event::Ignored { from: leader, reason: Ignored::Impossible });
        true
    }

    /// Whether no change of members can have made this server, which is no member, the leader of `term`.
    fn cannot_have_been_added(&self, leader: NodeId, term: Term, message: &Message<C>) -> bool {
        let ((changed_at, members), base) =
            (self.state.memberships.latest(), self.state.log.base());
        // A server that was removed before the snapshot may still lead (diss. §4.2.2).
        let may_be_removed = base.index > LogIndex::ZERO
            && (term < base.term || self.state.voted_for == Some(leader));
        let knows_members = changed_at <= base.index && members.is_voter(self.state.id);
        if !knows_members || may_be_removed || self.state.log.last_index() == LogIndex::ZERO {
            return false;
        }
        // Without a majority of the others, this server would have each change in its log.
        if !members.is_majority(&members.other_voters(self.state.id)) {
            return true;
        }
        let Message::AppendEntries { prev, entries, .. } = message else { return false };
        let continues =
            prev.index <= base.index || self.state.log.term_at(prev.index) == Some(prev.term);
        let keeps_members = |entry: &&Entry<C>| !matches!(entry.payload, Payload::Membership(_));
        let mut before_change = entries.iter().take_while(keeps_members);
        continues && (prev.term == term || before_change.any(|entry| entry.term == term))
    }
}
