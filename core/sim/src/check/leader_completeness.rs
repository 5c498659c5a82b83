//! Leader Completeness (Figure 3, §5.4): if a log entry is committed in a given term, then that
//! entry will be present in the logs of the leaders for all higher-numbered terms.
//!
//! By Log Matching, it is enough to look for the last entry committed in earlier terms.

use super::breach::Breach;
use super::by_term::ByTerm;
use super::property::Property;
use super::report::Report;
use crate::sim::{Node, Status, World};
use kvraft_engine::canon::{Canonical, Writer};
use kvraft_engine::meter::Meter;
use kvraft_engine::raft::Event;
use kvraft_engine::types::{EntryId, NodeId, Term};

/// History variables: the last entry committed in each term, and the highest term that had a
/// leader.
///
/// A follower may learn of a commit in a later term than the one in which the leader committed. The
/// entry then counts for the follower's term. This never causes a false report, and the leader's
/// own event counts as well.
#[derive(Clone, Debug, Default)]
pub(super) struct LeaderCompleteness {
    committed: ByTerm<EntryId>,
    highest_led: Term,
}

impl LeaderCompleteness {
    pub(super) fn measure(&self, meter: &mut Meter) {
        self.committed.all().measure(meter, 0);
    }

    pub(super) fn observe(
        &mut self,
        world: &World,
        server: NodeId,
        event: &Event,
        report: &mut Report,
    ) {
        let Some(node) = world.node(server) else { return };
        let raft = node.raft();
        match *event {
            Event::BecameLeader { term } => {
                self.highest_led = self.highest_led.max(term);
                if let Some(&(committed_in, committed)) = self.committed.last_below(term) {
                    judge(node, term, committed, committed_in, report);
                }
            }
            Event::Committed { to, .. } => {
                let committed_in = raft.current_term();
                // Usually a follower repeats what the latest leader has committed.
                if self.highest_led <= committed_in
                    && let Some(&(term, last)) = self.committed.all().last()
                    && term == committed_in
                    && to <= last.index
                {
                    return;
                }
                let Some(committed) = raft.log().id_at(to) else { return };
                let last = self.committed.get_or_insert(committed_in, committed);
                if last.index < committed.index {
                    *last = committed;
                }
                // A later leader may have been elected before this commit became known here.
                if self.highest_led > committed_in {
                    for node in world.nodes() {
                        let raft = node.raft();
                        let leads = raft.is_leader() && node.status() != Status::Crashed;
                        if leads && raft.current_term() > committed_in {
                            judge(node, raft.current_term(), committed, committed_in, report);
                        }
                    }
                }
            }
            Event::ElectionStarted { .. }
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
            | Event::SteppedDown { .. }
            | Event::Appended { .. }
            | Event::Truncated { .. }
            | Event::AppendRefused { .. }
            | Event::Ignored { .. } => {}
        }
    }
}

fn judge(node: &Node, term: Term, committed: EntryId, committed_in: Term, report: &mut Report) {
    report.checked(Property::LeaderCompleteness);
    if !node.raft().log().covers(committed) {
        let leader = node.id();
        report.breach(Breach::CommittedMissing { leader, term, committed, committed_in });
    }
}

impl Canonical for LeaderCompleteness {
    fn write(&self, out: &mut Writer<'_>) {
        out.list(self.committed.all(), |out, (term, committed)| {
            term.write(out);
            committed.write(out);
        });
        self.highest_led.write(out);
    }
}
