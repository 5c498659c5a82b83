//! What the followers do with the entries of one call.

use crate::sim::{Address, Decision, Node, Status, World};
use kvraft_engine::reason::Reason;
use kvraft_engine::types::{EntryId, LogIndex, NodeId};

#[derive(Default)]
pub(super) struct Copies {
    /// The entries with the call's request. A retry may add a second one.
    entries: Vec<EntryId>,
    held: Vec<Held>,
    /// The highest index at which any server has applied one of those entries.
    applied: Option<LogIndex>,
    /// Whether the entry that was applied last is one of them.
    is_applying: bool,
}

/// An entry in the log of a follower.
struct Held {
    server: NodeId,
    id: EntryId,
    is_durable: bool,
    is_confirmed: bool,
}

impl Copies {
    /// Whether a decision is a follower's station. `own` is its reason if it is a station of the
    /// call itself. `world` is as after the step.
    #[expect(clippy::wildcard_enum_match_arm, reason = "few reasons are about an entry")]
    pub fn note(&mut self, decision: &Decision, own: Option<Reason>, world: &World) -> bool {
        let Address::Server(server) = decision.party else { return false };
        let Some(node) = world.node(server) else { return false };
        match decision.reason {
            Reason::Started { index, term } if own.is_some() => {
                self.entries.push(EntryId { index, term });
                false
            }
            Reason::Appended { first, index } => {
                let known = self.held.len();
                let is_new = |id: &&EntryId| (first..=index).contains(&id.index) && has(node, **id);
                let copy = |&id| Held { server, id, is_durable: false, is_confirmed: false };
                self.held.extend(self.entries.iter().filter(is_new).map(copy));
                known < self.held.len()
            }
            Reason::Persisted { .. } => {
                self.mark(server, |copy| node.disk().holds(copy.id).then_some(&mut copy.is_durable))
            }
            Reason::Matched { index } => {
                let Some(Address::Server(follower)) = decision.peer else { return false };
                self.mark(follower, |copy| {
                    (copy.id.index <= index && has(node, copy.id)).then_some(&mut copy.is_confirmed)
                })
            }
            Reason::Applied { index, term } => {
                self.is_applying = self.entries.contains(&EntryId { index, term });
                if self.is_applying {
                    self.applied = self.applied.max(Some(index));
                }
                false
            }
            Reason::Executed { .. }
            | Reason::ExecutedUnchecked { .. }
            | Reason::Duplicate { .. } => self.is_applying,
            _ => false,
        }
    }

    /// Sets the flag that `flag_of` gives for each copy on a server. Returns whether any was not set.
    fn mark(&mut self, server: NodeId, flag_of: impl Fn(&mut Held) -> Option<&mut bool>) -> bool {
        let mut is_news = false;
        for flag in self.held.iter_mut().filter(|copy| copy.server == server).filter_map(flag_of) {
            is_news |= !*flag;
            *flag = true;
        }
        is_news
    }

    /// Whether no running server has yet to apply what another one has applied.
    pub fn are_applied(&self, world: &World) -> bool {
        let Some(index) = self.applied else { return true };
        world
            .nodes()
            .iter()
            .all(|node| node.status() != Status::Up || index <= node.raft().last_applied())
    }
}

/// A snapshot may have taken the entry in the same step.
fn has(node: &Node, id: EntryId) -> bool {
    node.raft().log().term_at(id.index).is_none_or(|term| term == id.term)
}
