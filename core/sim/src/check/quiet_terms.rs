//! Terms are quiet (diss. §9.6, §6.2; ClickHouse/NuRaft#134): in a calm cluster whose servers agree
//! on the members, elections come to an end and no leader loses its majority.

use super::breach::Breach;
use super::calm::Look;
use super::property::Property;
use super::report::Report;
use crate::sim::{Status, World};
use kvraft_engine::raft::Event;
use kvraft_engine::types::{NodeId, Tick};

/// Maximum number of elections after a disturbance, if three votes are enough.
const ELECTIONS: u32 = 30;
/// The number of election timeouts after a disturbance in which a leader may still notice that it
/// has lost its majority.
const SETTLING: u64 = 4;

/// History variables: the number of elections since the last disturbance, and when a leader last
/// lost its majority.
#[derive(Clone, Debug, Default)]
pub(super) struct QuietTerms {
    elections: u32,
    lost: Option<(NodeId, Tick)>,
}

impl QuietTerms {
    #[inline]
    pub(super) fn observe(&mut self, world: &World, server: NodeId, event: &Event) {
        if let Event::ElectionStarted { .. } = event {
            // A server that does not know of a new voter never asks it, so both may stand many times.
            self.elections += u32::from(agree_on_members(world));
        } else if let Event::QuorumLost { .. } = event {
            self.lost = Some((server, world.now()));
        }
    }

    pub(super) fn look(&mut self, world: &World, look: Look, report: &mut Report) {
        if look.is_first {
            self.elections = 0;
        }
        report.checked(Property::QuietTerms);
        if self.elections > ELECTIONS * look.split_factor && agree_on_members(world) {
            let elections = self.elections;
            report.breach(Breach::ElectionsWithoutEnd { since: look.since, elections });
            self.elections = 0;
        }
        if let Some((leader, when)) = self.lost.take()
            && when.since(look.since) > SETTLING.saturating_mul(look.timeout)
            && when > look.since
            && agree_on_members(world)
        {
            report.breach(Breach::MajorityLost { leader, when });
        }
    }

    /// The cluster need not make progress now.
    pub(super) fn forget(&mut self) {
        *self = Self::default();
    }
}

/// A removed server that does not know of its removal may ask for votes forever.
fn agree_on_members(world: &World) -> bool {
    let mut up = world.nodes().iter().filter(|node| node.status() == Status::Up);
    let Some(first) = up.next().map(|node| node.raft().membership()) else { return true };
    first.contains(world.nodes()[0].id())
        && up.all(|node| {
            let membership = node.raft().membership();
            membership == first && membership.contains(node.id())
        })
}
