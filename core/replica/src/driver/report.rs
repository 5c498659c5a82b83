//! What a server tells about itself: lines of its log, its news, and its status.

use super::Driver;
use crate::identity::Card;
use crate::loss::Loss;
use crate::members::spell;
use crate::news::announce;
use crate::service::Service;
use crate::status::{Metrics, Seat, Status};
use crate::wire::Cluster;
use kvraft_engine::raft::{Event, Ignored, Role};
use kvraft_engine::types::NodeId;
use std::fmt;

/// Why a running server is of less use to its cluster than it seems.
#[derive(Clone, PartialEq, Eq)]
pub enum Problem {
    /// The text says why, and what to do.
    Unfit(String),
    /// The server needs a snapshot, and this leader is outvoted.
    UnfitLeader(NodeId),
    Loss(Loss),
    /// This peer was restored, and the server was not. The text names the way to do that.
    Unrestored(NodeId, &'static str),
    /// Without these members it has no majority. The reason is that for the first.
    Refused(Vec<NodeId>, String),
    /// The server is blank, and these founders have not answered.
    Unfounded(Vec<NodeId>),
}

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Unfit(why) => f.write_str(why),
            Self::UnfitLeader(leader) => write!(
                f,
                "needs a snapshot, and waits for a fit server: {leader} leads, but has another \
                 state than a majority. Start the other servers. If there are none, follow the advice \
                 of {leader}"
            ),
            Self::Loss(Loss { last, .. }) => write!(
                f,
                "may have lost entries up to {}, and waits until a leader refills it",
                last.index.0
            ),
            Self::Unrestored(peer, restore) => write!(
                f,
                "has an empty folder, but {peer} was restored. Stop it, and run `{restore}` \
                 for it with the same source"
            ),
            Self::Refused(peers, why) => write!(
                f,
                "has no majority without {}, and refuses {}: {why}",
                spell(peers),
                peers[0]
            ),
            Self::Unfounded(peers) => write!(
                f,
                "has no data, and waits for {}. A new cluster begins only when all listed servers \
                 have answered, and none has data",
                spell(peers)
            ),
        }
    }
}

impl<S: Service> Driver<S> {
    pub(super) fn report_problem(&mut self) {
        let (id, unfit) = (self.options.id, self.why_unfit());
        announce(&self.news.unfit, unfit.as_ref().map(|why| format!("{id} {why}")));
        let unrestored = self.peers.restored.filter(|_| self.peers.is_joining);
        let unrestored = unrestored.map(|peer| Problem::Unrestored(peer, S::RESTORE));
        let awaited = self.awaited_founders();
        // A server that its cluster does not accept cannot become fit either, so that comes first.
        let problem = unrestored
            .or_else(|| self.refusal())
            .or((!awaited.is_empty()).then_some(Problem::Unfounded(awaited)))
            .or(unfit.map(Problem::Unfit))
            .or_else(|| self.unfit_leader())
            .or(self.open_loss().map(Problem::Loss));
        match (&self.problem, &problem) {
            (before, _) if *before == problem => {}
            (_, Some(usual @ Problem::Unfounded(_))) => log::info!("{id} {usual}"),
            (_, Some(new)) => log::warn!("{id} {new}"),
            (Some(Problem::Unfit(_)), None) => log::info!("{id} is fit again"),
            (Some(Problem::Loss(_)), None) => log::info!("{id} is refilled"),
            _ => {}
        }
        self.problem = problem;
    }

    /// Whether the server needs a snapshot, and takes none from its outvoted leader.
    pub(crate) fn has_unfit_leader(&self) -> bool {
        matches!(self.problem, Some(Problem::UnfitLeader(_)))
    }

    fn unfit_leader(&self) -> Option<Problem> {
        let leader = self.download.as_ref().and(self.raft.leader())?;
        (self.is_outvoted(leader) && !self.are_most_outvoted())
            .then_some(Problem::UnfitLeader(leader))
    }

    fn refusal(&self) -> Option<Problem> {
        let (refused, membership) = (&self.peers.refused, self.raft.membership());
        let why = refused.values().next().filter(|_| self.raft.leader().is_none())?;
        let mut others = membership.members();
        others.retain(|id| !refused.contains_key(id));
        (!membership.is_majority(&others))
            .then(|| Problem::Refused(refused.keys().copied().collect(), why.clone()))
    }

    pub(super) fn report(&mut self, event: &Event) {
        let id = self.options.id;
        if let Event::ElectionStarted { term } = event {
            self.metrics.elections += 1;
            log::info!("{id} starts an election in term {}", term.0);
        } else if let Event::QuorumLost { .. } = event {
            log::warn!("{id} steps down, because it does not hear a majority");
        } else if let Event::FollowerLostEntries { follower, acknowledged } = *event {
            self.tell_loss(follower, acknowledged);
        } else if let Event::Ignored { from, reason: Ignored::Impossible } = *event {
            self.peers.complain(from, format!("a message of {from} contradicts the log of {id}"));
        } else if let Event::MembershipEntered { membership, .. } = event {
            log::info!("the members are {membership}");
        } else if let Event::Compacted { last } | Event::SnapshotInstalled { last } = event {
            self.metrics.snapshots += 1;
            log::info!("{id} has a snapshot up to entry {}", last.index.0);
        }
    }

    pub(super) fn announce(&mut self) {
        announce(&self.news.state, self.state_changes);
        announce(&self.news.leader, self.raft.leader().map(|id| (id, self.raft.current_term())));
        if std::mem::take(&mut self.peers.has_news) {
            let Card { identity, is_blank, members, .. } = self.card();
            let addresses = members.into_iter().map(|id| self.member(id).raft).collect();
            announce(&self.news.cluster, Some(Cluster { identity, is_blank, addresses }.into()));
        }
    }

    pub fn status(&self) -> Status {
        let (raft, id) = (&self.raft, self.options.id);
        let membership = raft.membership();
        let role = match raft.role() {
            Role::Leader(_) => "leader",
            _ if self.peers.is_joining || !membership.contains(id) => "joining",
            Role::Follower { .. } if !membership.is_voter(id) => "learner",
            Role::Follower { .. } => "follower",
            Role::PreCandidate { .. } => "pre-candidate",
            Role::Candidate { .. } => "candidate",
        };
        let seat = |id| Seat {
            member: self.member(id),
            is_voter: membership.is_voter(id),
            matched: self.matched(id),
        };
        Status {
            id,
            cluster: self.options.cluster.clone(),
            role: role.into(),
            term: raft.current_term(),
            leader: raft.leader(),
            last: raft.log().last(),
            commit: raft.commit_index(),
            applied: self.applying.last,
            snapshot: raft.log().base().index,
            members: membership.members().into_iter().map(seat).collect(),
            problem: self.problem.as_ref().map(|problem| format!("{id} {problem}")),
            metrics: Metrics {
                waiting: self.calls.len() as u64,
                snapshot_bytes: self.snapshots.bytes(),
                sessions: self.machine.sessions.count() as u64,
                ..self.metrics.clone()
            },
        }
    }
}
