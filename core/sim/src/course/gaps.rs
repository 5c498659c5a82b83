//! What a bug needs that the lab's tests do not have. With such a gap, no seed can show the bug.

use super::rows::Part;
use kvraft_engine::raft::BugId;

/// Something that a part of the lab lacks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Gap {
    /// Changes of the members, and learners.
    Members,
    /// PreVote.
    PreVote,
    /// Servers that ignore candidates while they hear a leader.
    Stickiness,
    /// Transfers of leadership.
    Transfer,
    /// Reads outside the log: ReadIndex and leases.
    Reads,
    /// A limit on the number of sessions.
    SessionLimit,
    /// A network that duplicates messages.
    Copies,
    /// A cluster with an even number of servers.
    EvenSize,
    /// A disk that finishes writes out of order.
    DiskOrder,
    /// Snapshots. Other parts have them.
    Snapshots,
    /// Clients of the service. Other parts have them.
    Clients,
}

impl Gap {
    /// What this part lacks to show a bug; none if a seed may show it.
    #[expect(clippy::wildcard_enum_match_arm, reason = "a seed may show any other bug")]
    pub fn of(bug: BugId, part: Part) -> Option<Self> {
        use BugId as Bug;
        Some(match bug {
            Bug::ChangeBeforeCommit
            | Bug::JointAsOne
            | Bug::CountLearners
            | Bug::LearnerStands
            | Bug::LearnerRefuses
            | Bug::OutlivedConfiguration
            | Bug::ConfigurationNotInSnapshot
            | Bug::RemovedLeaderCounts
            | Bug::RemovedLeaderStays
            | Bug::LeaveJointEarly
            | Bug::LeavingForgetsOwnVote => Self::Members,
            Bug::PreVoteWithoutLog
            | Bug::PreVoteOwnTerm
            | Bug::PreVoteUnanswered
            | Bug::PreVoteRestartsTimer => Self::PreVote,
            Bug::StickForEver => Self::Stickiness,
            Bug::TransferForEver => Self::Transfer,
            Bug::ReadBeforeNoop
            | Bug::ReadUnconfirmed
            | Bug::ReuseRound
            | Bug::EchoOldRound
            | Bug::ReuseReadIds
            | Bug::LeaseTooLong
            | Bug::LeaseOverTransfer => Self::Reads,
            Bug::ReopenSession => Self::SessionLimit,
            Bug::CountAnswers => Self::Copies,
            Bug::HalfIsEnough => Self::EvenSize,
            Bug::LastCompletionCounts => Self::DiskOrder,
            Bug::InstallOldSnapshot
            | Bug::CompactedPrevConflicts
            | Bug::SnapshotKeepsTail
            | Bug::SnapshotCutsTail
            | Bug::SessionsNotInSnapshot
            | Bug::NoSnapshotWhenEmpty
            | Bug::SnapshotSentOnce
                if part == Part::Service =>
            {
                Self::Snapshots
            }
            Bug::ForgetDuplicates
            | Bug::DeduplicateWhereAsked
            | Bug::AnswerByIndex
            | Bug::SilentDuplicate
            | Bug::EqualNumberOnly
                if part == Part::Raft =>
            {
                Self::Clients
            }
            _ => return None,
        })
    }

    /// Its stable code, and its name in English.
    pub fn words(self) -> (&'static str, &'static str) {
        match self {
            Self::Members => ("members", "changes of the members"),
            Self::PreVote => ("pre-vote", "PreVote"),
            Self::Stickiness => ("stickiness", "leader stickiness"),
            Self::Transfer => ("transfer", "transfers of leadership"),
            Self::Reads => ("reads", "reads outside the log"),
            Self::SessionLimit => ("session-limit", "limit on sessions"),
            Self::Copies => ("copies", "network that duplicates messages"),
            Self::EvenSize => ("even-size", "cluster of an even size"),
            Self::DiskOrder => ("disk-order", "disk that writes out of order"),
            Self::Snapshots => ("snapshots", "snapshots"),
            Self::Clients => ("clients", "clients"),
        }
    }
}
