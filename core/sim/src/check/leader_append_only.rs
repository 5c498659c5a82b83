//! Leader Append-Only (Figure 3, §5.3): a leader never overwrites or deletes entries in its log; it
//! only appends new entries.

use super::breach::Breach;
use super::property::Property;
use super::report::Report;
use kvraft_engine::canon::{Canonical, Writer};
use kvraft_engine::raft::Event;
use kvraft_engine::sorted::SortedMap;
use kvraft_engine::types::{NodeId, Term};

/// History variable: the servers that are leading, according to their own events rather than their
/// current role.
#[derive(Clone, Debug, Default)]
pub(super) struct LeaderAppendOnly {
    leading: SortedMap<NodeId, Term>,
}

impl LeaderAppendOnly {
    pub(super) fn observe(&mut self, server: NodeId, event: &Event, report: &mut Report) {
        match *event {
            Event::BecameLeader { term } => {
                self.leading.insert(server, term);
            }
            Event::SteppedDown { .. } | Event::ElectionStarted { .. } => self.crashed(server),
            Event::Appended { .. } if self.leading.contains_key(&server) => {
                report.checked(Property::LeaderAppendOnly);
            }
            Event::Truncated { from, last } => {
                report.checked(Property::LeaderAppendOnly);
                if let Some(&term) = self.leading.get(&server) {
                    let last = last.index;
                    report.breach(Breach::LeaderRemoved { leader: server, term, from, last });
                }
            }
            Event::Appended { .. }
            | Event::VoteGranted { .. }
            | Event::PreVoteStarted { .. }
            | Event::PreVoteGranted { .. }
            | Event::PreVoteRefused { .. }
            | Event::TransferStarted { .. }
            | Event::TransferAbandoned { .. }
            | Event::QuorumLost { .. }
            | Event::Compacted { .. }
            | Event::MembershipEntered { .. }
            | Event::ChangeAbandoned
            | Event::FollowerLostEntries { .. }
            | Event::SnapshotInstalled { .. }
            | Event::VoteRefused { .. }
            | Event::AppendRefused { .. }
            | Event::Committed { .. }
            | Event::Ignored { .. } => {}
        }
    }

    /// The server is no longer leader.
    pub(super) fn crashed(&mut self, server: NodeId) {
        self.leading.remove(&server);
    }
}

impl Canonical for LeaderAppendOnly {
    fn write(&self, out: &mut Writer<'_>) {
        out.set(&self.leading, |out, (leader, term)| {
            leader.write(out);
            term.write(out);
        });
    }
}
