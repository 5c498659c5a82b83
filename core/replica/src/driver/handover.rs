//! A leader transfers leadership when it is unfit, and before it stops.

use super::Driver;
use crate::running::Halt;
use crate::service::Service;
use crate::unfit::Unfit;
use kvraft_engine::raft::Input;
use kvraft_engine::types::{LogIndex, NodeId};
use std::cmp::Reverse;

/// No sync counts as overdue before this many ticks, however short the election timeout is.
const SYNC_TICKS_MIN: u64 = 1_000;

/// The longest time that a server takes to finish its calls and transfer leadership, in ticks.
const STOP_TICKS_MAX: u64 = 3_000;

/// A server that stops. It refuses new calls, and finishes the others.
pub struct Stopping {
    earliest: u64,
    latest: u64,
    has_successor: bool,
    /// The commit index that it has last sent to all followers, and the tick of that.
    told: Option<(LogIndex, u64)>,
    /// The tick from which only its last snapshot is left to do.
    pub closed_at: Option<u64>,
}

impl<S: Service> Driver<S> {
    pub(super) fn begin_stop(&mut self) {
        let (earliest, latest) = (self.now, self.now + STOP_TICKS_MAX);
        let new = Stopping { earliest, latest, has_successor: false, told: None, closed_at: None };
        self.stopping.get_or_insert(new);
    }

    /// Tells the followers each new commit index: those that stop too need it for their last snapshots.
    /// Returns whether they know the fate of all commands, which a new term would keep from them.
    fn tell_last_commit(&mut self) -> bool {
        let (commit, now) = (self.raft.commit_index(), self.now);
        let is_settled = !self.has_commands(commit, self.raft.log().last_index());
        let pause = self.raft.config().heartbeat_interval / 4;
        let Some(stopping) = self.stopping.as_mut().filter(|_| S::IS_OF_USER) else { return true };
        let is_late = now + STOP_TICKS_MAX / 2 >= stopping.latest;
        match stopping.told {
            Some((index, at)) if index == commit => is_late || (is_settled && now >= at + pause),
            _ => {
                stopping.told = Some((commit, now));
                self.step(Input::Heartbeat);
                is_late
            }
        }
    }

    pub(super) fn is_disk_overdue(&self) -> bool {
        self.writer.busy_for(self.now) > self.raft.config().election_timeout_max.max(SYNC_TICKS_MIN)
    }

    /// The fittest of these followers, and among those the one with the longest log.
    pub(super) fn best_of(&self, followers: impl IntoIterator<Item = NodeId>) -> Option<NodeId> {
        followers.into_iter().max_by_key(|&id| (Reverse(self.unfit_of(id)), self.matched(id)))
    }

    /// The voters that work for this leader, and whether they can go on without it.
    fn working_followers(&self) -> (Vec<NodeId>, bool) {
        let mut others = self.raft.membership().other_voters(self.options.id);
        others.retain(|&id| self.raft.is_leader() && self.is_up(id));
        let is_majority = self.raft.membership().is_majority(&others);
        (others, is_majority)
    }

    /// The follower that would be a better leader than this unfit one.
    pub(super) fn fitter_successor(&self) -> Option<NodeId> {
        let unfit = self.unfit()?;
        let (followers, is_majority) = self.working_followers();
        let best = self.best_of(followers).filter(|&id| self.unfit_of(id) < Some(unfit))?;
        let helps = match unfit {
            // No state is known to be better, although a follower may not have noticed that yet.
            Unfit::Undecided => false,
            // If all disks are slow, another leader does not help.
            Unfit::Disk => is_majority && self.matched(best) > Some(self.raft.durable_index()),
            Unfit::Snapshots | Unfit::FullLog | Unfit::Outvoted => true,
        };
        helps.then_some(best)
    }

    pub(super) fn hand_over(&mut self) -> Result<(), Halt> {
        let successor = if self.stopping.is_some() {
            let (followers, is_majority) = self.working_followers();
            self.best_of(followers).filter(|_| is_majority)
        } else {
            self.fitter_successor()
        };
        let may_leave = !self.raft.is_leader() || self.tell_last_commit();
        if let Some(to) = successor.filter(|_| may_leave && self.accepts()) {
            log::info!("{} transfers leadership to {to}", self.options.id);
            self.step(Input::TransferLeadership { to });
        }
        let Some(stopping) = &mut self.stopping else { return Ok(()) };
        stopping.has_successor |= successor.is_some();
        let awaits_election = stopping.has_successor && self.raft.leader().is_none();
        let can_finish = self.raft.is_leader() || self.peers.is_any_connected();
        if successor.is_some()
            || !may_leave
            || (can_finish && (awaits_election || self.calls.len() > 0))
        {
            // Calls may still be on their way here, and the last results must leave.
            stopping.earliest = self.now + self.raft.config().heartbeat_interval;
        }
        if self.now < stopping.earliest.min(stopping.latest) {
            return Ok(());
        }
        stopping.closed_at.get_or_insert(self.now);
        let is_saving = self.awaits_last_commands() || self.owes_last_snapshot();
        if is_saving { Ok(()) } else { Err(Halt::Asked) }
    }
}
