//! The bugs of the catalogue that an exhaustive search finds, each with a small scope that is
//! enough to show it.

use super::scope::{Bounds, Call, Scope};
use kvraft_engine::kv::{Command, Op, ReadMode};
use kvraft_engine::raft::{BugId, BugSet, Change, Durable, Entry, Payload};
use kvraft_engine::types::{ClientId, NodeId, Term};

/// Whether a search can find a bug.
#[derive(Clone, Debug)]
pub enum Reach {
    /// It can, in this scope.
    Within(Box<Scope>),
    /// It cannot, for this reason.
    Beyond(&'static str),
}

const LIVENESS: &str = "it only stops progress, and here time stands still";
const CLOCKS: &str = "it takes clocks that run, and here time stands still";
const TOO_LONG: &str = "it takes more calls and late messages than a search of every state can try";
/// For a bug of the engine that this file lacks. A test demands that there is none.
pub(super) const UNLISTED: &str = "no scope is known for it";

/// The scope in which to search for a bug.
#[expect(clippy::too_many_lines, reason = "a line or two for each bug")]
pub fn reach_of(bug: BugId) -> Reach {
    let scope = match bug {
        BugId::VoteTwice => small(1, 2),
        BugId::ForgetVote => small(1, 2).heartbeat(),
        BugId::HalfIsEnough => small(1, 1).servers(2),
        BugId::CountAnswers => small(1, 1).servers(4).copy(),
        BugId::IgnoreCandidateLog
        | BugId::LeaderDropsTail
        | BugId::CountOldVotes
        | BugId::MissingMatches => small(2, 2),
        BugId::CompareLengths => small(3, 3).calls(1),
        BugId::PreVoteWithoutLog => small(2, 3).and(|scope| scope.setup.raft.pre_vote = true),
        BugId::CommitOldTerms => figure_8(),
        BugId::IgnorePrevTerm => small(3, 3),
        BugId::TruncateAlways => small(1, 1).calls(2),
        BugId::UnsortedQuorum => small(1, 1).calls(1),
        BugId::GapInBatch => small(1, 1).calls(2).and(|scope| scope.setup.raft.batch_max = 1),
        BugId::SendBeforePersist | BugId::CountUndurable => {
            small(1, 1).and(|scope| scope.bounds.stalls = 1)
        }
        BugId::CommitUnverified | BugId::AcknowledgeAll => small(2, 2).calls(1).heartbeat(),
        BugId::HeedLateRefusals => small(2, 2).copy(),
        BugId::SessionsNotInSnapshot => small(1, 1).calls(1).snapshot().crashes(1),
        BugId::InstallOldSnapshot | BugId::CompactedPrevConflicts | BugId::SnapshotCutsTail => {
            small(1, 1).calls(1).snapshot().heartbeat().copy()
        }
        BugId::SnapshotKeepsTail => small(2, 2).calls(1).snapshot().heartbeat(),
        BugId::ConfigurationNotInSnapshot => {
            small(1, 1).change(&[1, 2], &[3]).snapshot().heartbeat()
        }
        BugId::ChangeBeforeCommit => {
            small(1, 1).change(&[1, 2], &[]).and(|scope| scope.setup.raft.joint_consensus = false)
        }
        BugId::LeaveJointEarly => small(1, 1).change(&[1, 2], &[]).calls(1),
        BugId::OutlivedConfiguration => small(2, 2).change(&[1, 2], &[]),
        BugId::RemovedLeaderCounts | BugId::RemovedLeaderStays => {
            small(1, 1).change(&[2, 3], &[]).calls(1)
        }
        BugId::JointAsOne => small(2, 2).members(2).change(&[1, 3], &[]).heartbeat(),
        BugId::CountLearners => small(2, 2).members(2).change(&[1, 2], &[3]),
        // The other servers remember a leader until they restart.
        BugId::LearnerStands => small(2, 2).members(2).change(&[1, 2], &[3]).heartbeat().crashes(2),
        BugId::ForgetDuplicates => small(1, 1).calls(1).answers().copy(),
        BugId::DeduplicateWhereAsked => {
            small(2, 2).calls(1).answers().and(|scope| scope.bounds.repeats = 1)
        }
        BugId::AnswerByIndex => small(2, 2).calls(2).answers(),
        BugId::ReadBeforeNoop => small(2, 2).servers(2).calls(1).read(ReadMode::Index),
        BugId::ReadUnconfirmed | BugId::ReuseRound => {
            small(2, 2).calls(1).read(ReadMode::Index).few_messages()
        }
        // The same server becomes leader twice, and a request of its first term arrives during its
        // second.
        BugId::EchoOldRound => small(2, 2).crashes(1).read(ReadMode::Index).few_messages(),
        BugId::ReuseReadIds | BugId::ReopenSession | BugId::EqualNumberOnly => {
            return Reach::Beyond(TOO_LONG);
        }
        BugId::LeaseOverTransfer => {
            small(2, 1).calls(1).read(ReadMode::Lease).few_messages().and(|scope| {
                let raft = &mut scope.setup.raft;
                (raft.leader_stickiness, raft.check_quorum) = (true, true);
                raft.lease_drift = Some(100);
                scope.bounds.transfers = 1;
            })
        }
        BugId::LeaseTooLong => return Reach::Beyond(CLOCKS),
        BugId::CompareAsVectors
        | BugId::PreVoteOwnTerm
        | BugId::StickForEver
        | BugId::PreVoteUnanswered
        | BugId::PreVoteRestartsTimer
        | BugId::LearnerRefuses
        | BugId::LeavingForgetsOwnVote
        | BugId::BackUpWindow
        | BugId::HeartbeatFromMatch
        | BugId::ForgetNextPage
        | BugId::SilentHeartbeats
        | BugId::NoSnapshotWhenEmpty
        | BugId::SnapshotSentOnce
        | BugId::NoNoop
        | BugId::LastCompletionCounts
        | BugId::RefusalRestartsTimer
        | BugId::KeepOldVote
        | BugId::SilentDuplicate
        | BugId::TransferForEver => return Reach::Beyond(LIVENESS),
        _ => return Reach::Beyond(UNLISTED),
    };
    let bugs = BugSet::NONE.plus(bug);
    Reach::Within(Box::new(scope.and(|scope| scope.setup.bugs = bugs)))
}

/// Three servers, with this highest term and this number of election timeouts.
fn small(term: u64, timeouts: u8) -> Scope {
    let bounds = Bounds { term, timeouts: Some(timeouts), log: 4, ..Bounds::default() };
    Scope { bounds, ..Scope::new(3) }
}

/// A small form of Figure 8 (c): S1 has an entry of term 1 and S3 one of term 2 when all servers
/// forget who was leader. Entries are sent one at a time, because otherwise the no-op would arrive
/// together with the old entry.
fn figure_8() -> Scope {
    let durable = |terms: &[u64]| {
        let entry = |&term: &u64| Entry { term: Term(term), payload: Payload::Noop };
        let log: Vec<Entry<Op>> = terms.iter().map(entry).collect();
        Durable { current_term: Term(2), log: log.into(), ..Durable::default() }
    };
    small(4, 2).and(|scope| {
        let disks = [(1, durable(&[1])), (2, durable(&[])), (3, durable(&[2]))];
        scope.setup.disks = disks.map(|(server, disk)| (NodeId(server), disk)).into();
        scope.setup.raft.batch_max = 1;
    })
}

impl Scope {
    fn and(mut self, change: impl FnOnce(&mut Self)) -> Self {
        change(&mut self);
        self
    }

    fn servers(self, servers: u32) -> Self {
        self.and(|scope| scope.setup.servers = servers)
    }

    fn members(self, members: u32) -> Self {
        self.and(|scope| scope.setup.members = Some(members))
    }

    /// Adds this number of clients, each of which appends to the same key once.
    fn calls(self, count: u32) -> Self {
        let append = |client: u32| Call {
            client: ClientId(client),
            command: Command::Append { key: "x".into(), value: client.to_string().into() },
        };
        self.and(|scope| scope.calls.extend((1..=count).map(append)))
    }

    fn answers(self) -> Self {
        self.and(|scope| scope.answers = true)
    }

    /// Adds a client that reads that key.
    fn read(self, via: ReadMode) -> Self {
        let command = Command::Get { key: "x".into(), via };
        self.answers().and(|scope| scope.calls.push(Call { client: ClientId(2), command }))
    }

    /// Limits the messages on their way to what the run needs. Messages that are never delivered
    /// count, too.
    fn few_messages(self) -> Self {
        self.and(|scope| (scope.bounds.log, scope.bounds.messages) = (3, Some(5)))
    }

    fn heartbeat(self) -> Self {
        self.and(|scope| scope.bounds.heartbeats = 1)
    }

    fn copy(self) -> Self {
        self.and(|scope| scope.bounds.copies = 1)
    }

    fn snapshot(self) -> Self {
        self.and(|scope| scope.bounds.snapshots = 1)
    }

    fn crashes(self, count: u8) -> Self {
        self.and(|scope| scope.bounds.crashes = count)
    }

    fn change(self, voters: &[u32], learners: &[u32]) -> Self {
        let servers = |list: &[u32]| list.iter().copied().map(NodeId).collect();
        let change = Change { voters: servers(voters), learners: servers(learners) };
        self.and(|scope| scope.changes.push(change))
    }
}
