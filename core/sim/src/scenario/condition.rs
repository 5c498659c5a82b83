//! Conditions: statements that a scenario can wait for or require, about the state of a run or
//! about what has just happened in it.

use super::call_pattern::CallPattern;
use crate::check::linearizability::{self, Verdict};
use crate::check::{Property, Report};
use crate::sim::{Address, Client, Event, Node, Status, Summary, World};
use kvraft_engine::kv::{Answer, Execution};
use kvraft_engine::raft::{self, Payload, Role};
use kvraft_engine::sorted::SortedMap;
use kvraft_engine::types::{ClientId, LogIndex, NodeId, RequestNumber, Term};

/// A statement that is true or false at a moment of a run.
///
/// Statements about events (a message is sent, a call returns) are only true at that very moment.
/// All others are true as long as the state is as they say.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Condition {
    /// A running server is leader.
    Leader {
        /// The server; if none, any.
        server: Option<NodeId>,
        /// The term it leads; if none, any.
        term: Option<Term>,
    },
    /// A server is running and has this role.
    Role {
        /// The server.
        server: NodeId,
        /// The role.
        role: RoleName,
    },
    /// Several running servers have the same role at the same time, for example two leaders of
    /// different terms.
    Roles {
        /// The role.
        role: RoleName,
        /// Minimum number of servers.
        on: u32,
    },
    /// Several servers have reached this term.
    Term {
        /// The term.
        term: Term,
        /// Minimum number of servers, including crashed ones.
        on: u32,
    },
    /// Several servers have an entry at this index, durable or not. Compacted entries do not count.
    Held {
        /// The index.
        index: LogIndex,
        /// The term of the entry; if none, any.
        term: Option<Term>,
        /// Minimum number of servers, including crashed ones.
        on: u32,
    },
    /// Several servers have replaced their log up to this index by a snapshot.
    Compacted {
        /// The index.
        index: LogIndex,
        /// Minimum number of servers.
        on: u32,
    },
    /// Several servers use a membership with exactly these voters, and no change is under way.
    Members {
        /// The voters, in any order.
        voters: Vec<NodeId>,
        /// Minimum number of servers.
        on: u32,
    },
    /// Several servers know that the entry at this index is committed.
    Committed {
        /// The index.
        index: LogIndex,
        /// Minimum number of servers.
        on: u32,
    },
    /// Several servers have applied the entry at this index.
    Applied {
        /// The index.
        index: LogIndex,
        /// Minimum number of servers.
        on: u32,
    },
    /// A server is running, or is not.
    Running {
        /// The server.
        server: NodeId,
        /// Whether it should be running.
        running: bool,
    },
    /// The entries in a server's log have exactly these terms, and none is compacted.
    Log {
        /// The server.
        server: NodeId,
        /// The terms from index 1 on.
        terms: Vec<Term>,
    },
    /// A key has this value in a server's store.
    Store {
        /// The server; if none, all running servers.
        server: Option<NodeId>,
        /// The key.
        key: String,
        /// The value. None: the key does not exist.
        value: Option<String>,
    },
    /// All servers are running, have committed and applied the same entries, and have equal logs
    /// and stores.
    Converged,
    /// A message was sent.
    Sent {
        /// The kind of message, see [`MESSAGES`].
        message: &'static str,
        /// The sender; if none, any.
        from: Option<Address>,
        /// The receiver; if none, any.
        to: Option<Address>,
    },
    /// A message arrived.
    Delivered {
        /// The sender; if none, any.
        from: Option<Address>,
        /// The receiver; if none, any.
        to: Option<Address>,
    },
    /// A message was lost.
    Lost {
        /// The sender; if none, any.
        from: Option<Address>,
        /// The receiver; if none, any.
        to: Option<Address>,
    },
    /// A server removed entries from the end of its log because the leader has others there.
    Truncated(Option<NodeId>),
    /// A server installed the snapshot of its leader.
    Installed(Option<NodeId>),
    /// A client is waiting for an answer.
    Waiting {
        /// The client.
        client: ClientId,
        /// Minimum time it has been waiting, in ticks.
        ticks: u64,
    },
    /// A server's log has the same request of a client several times, as after a retry.
    Logged {
        /// The client.
        client: ClientId,
        /// Minimum number of entries with that request.
        times: u32,
    },
    /// A call has returned, now or earlier.
    Returned {
        /// Which calls count.
        call: CallPattern,
        /// The answer as it prints; `ErrTimeout` if the Clerk gave up. If none, any answer.
        answer: Option<String>,
        /// Whether only the moment of the return counts.
        is_now: bool,
    },
    /// A server executes the request of such a call. A duplicate that it skips does not count.
    Executed(CallPattern),
    /// A judge has reported a violation: this one or, if none is named, any.
    Violation(Option<Property>),
    /// The clients' history is linearizable, or is not. Neither is true while it is undecided.
    Linearizable(bool),
    /// All of these are true.
    All(Vec<Self>),
    /// At least one of these is true.
    Any(Vec<Self>),
    /// This is false.
    Not(Box<Self>),
}

/// The role of a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum RoleName {
    /// It is a follower.
    Follower,
    /// It asks whether it would win an election (PreVote).
    PreCandidate,
    /// It is a candidate.
    Candidate,
    /// It is leader.
    Leader,
}

impl RoleName {
    /// All roles.
    pub const ALL: [Self; 4] = [Self::Follower, Self::PreCandidate, Self::Candidate, Self::Leader];

    /// The word used in scenarios.
    pub fn word(self) -> &'static str {
        match self {
            Self::Follower => "follower",
            Self::PreCandidate => "pre-candidate",
            Self::Candidate => "candidate",
            Self::Leader => "leader",
        }
    }

    fn of(role: &Role) -> Self {
        match role {
            Role::Follower { .. } => Self::Follower,
            Role::PreCandidate { .. } => Self::PreCandidate,
            Role::Candidate { .. } => Self::Candidate,
            Role::Leader(_) => Self::Leader,
        }
    }
}

/// The kinds of messages, named as in the paper, the dissertation and the Clerk.
pub const MESSAGES: &[&str] = &[
    "RequestVote",
    "RequestVoteResponse",
    "RequestPreVote",
    "RequestPreVoteResponse",
    "TimeoutNow",
    "ReadIndex",
    "ReadIndexResponse",
    "InstallSnapshot",
    "InstallSnapshotResponse",
    "AppendEntries",
    "AppendEntriesResponse",
    "Request",
    "Reply",
];

fn name_of(summary: &Summary) -> &'static str {
    match summary {
        Summary::RequestVote { .. } => "RequestVote",
        Summary::RequestVoteResponse { .. } => "RequestVoteResponse",
        Summary::RequestPreVote { .. } => "RequestPreVote",
        Summary::RequestPreVoteResponse { .. } => "RequestPreVoteResponse",
        Summary::TimeoutNow { .. } => "TimeoutNow",
        Summary::ReadIndex { .. } => "ReadIndex",
        Summary::ReadIndexResponse { .. } => "ReadIndexResponse",
        Summary::InstallSnapshot { .. } => "InstallSnapshot",
        Summary::InstallSnapshotResponse { .. } => "InstallSnapshotResponse",
        Summary::AppendEntries { .. } => "AppendEntries",
        Summary::AppendEntriesResponse { .. } => "AppendEntriesResponse",
        Summary::Request { .. } => "Request",
        Summary::Reply { .. } => "Reply",
    }
}

/// A run at one moment, with the events that have just happened.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Scene<'a> {
    pub world: &'a World,
    pub report: &'a Report,
    pub events: &'a [Event],
}

/// Maximum number of steps for judging a whole history.
const SEARCH_STEPS: u64 = 2_000_000;

impl Condition {
    pub(crate) fn holds(&self, scene: Scene) -> bool {
        let nodes = scene.world.nodes();
        match self {
            Self::Leader { server, term } => nodes.iter().any(|node| {
                let raft = node.raft();
                node.status() == Status::Up
                    && raft.is_leader()
                    && server.is_none_or(|server| server == node.id())
                    && term.is_none_or(|term| term == raft.current_term())
            }),
            Self::Role { server, role } => scene.world.node(*server).is_some_and(|node| {
                node.status() == Status::Up && RoleName::of(node.raft().role()) == *role
            }),
            Self::Roles { .. }
            | Self::Held { .. }
            | Self::Compacted { .. }
            | Self::Members { .. }
            | Self::Committed { .. }
            | Self::Applied { .. } => self.is_borne_out_by(nodes),
            Self::Waiting { client, ticks } => {
                let operation = scene.world.client(*client).and_then(Client::operation);
                let call = operation.and_then(|at| scene.world.history().get(at));
                call.is_some_and(|call| scene.world.now().since(call.call) >= *ticks)
            }
            Self::Term { term, on } => {
                at_least(*on, nodes, |node| node.raft().current_term() >= *term)
            }
            Self::Running { server, running } => scene
                .world
                .node(*server)
                .is_some_and(|node| (node.status() == Status::Up) == *running),
            Self::Log { server, terms } => {
                scene.world.node(*server).is_some_and(|node| has_terms(node, terms))
            }
            Self::Store { server, key, value } => {
                let mut asked = nodes.iter().filter(|node| match server {
                    Some(server) => node.id() == *server,
                    None => node.status() != Status::Crashed,
                });
                asked.all(|node| match (node.server().store().text(key), value) {
                    (Some(found), Some(value)) => found.with(|found| found == value),
                    (found, value) => found.is_none() && value.is_none(),
                })
            }
            Self::Converged => converged(nodes),
            Self::Sent { .. }
            | Self::Delivered { .. }
            | Self::Lost { .. }
            | Self::Truncated(_)
            | Self::Installed(_)
            | Self::Executed(_) => scene.events.iter().any(|event| self.is_met_by(event)),
            Self::Returned { call, answer, is_now } => {
                returned(scene, call, answer.as_deref(), *is_now)
            }
            Self::Logged { client, times } => {
                scene.world.nodes().iter().any(|node| has_logged(node, *client, *times))
            }
            Self::Violation(None) => !scene.report.is_clean(),
            Self::Violation(Some(property)) => scene.report.breaches(*property) > 0,
            Self::Linearizable(expected) => is_linearizable(scene.world) == Some(*expected),
            Self::All(conditions) => conditions.iter().all(|condition| condition.holds(scene)),
            Self::Any(conditions) => conditions.iter().any(|condition| condition.holds(scene)),
            Self::Not(condition) => !condition.holds(scene),
        }
    }

    /// Whether at least as many servers are in the state as the condition demands. False for
    /// conditions without a number of servers.
    fn is_borne_out_by(&self, nodes: &[Node]) -> bool {
        if let Self::Roles { role, on } = self {
            return at_least(*on, nodes, |node| {
                node.status() == Status::Up && RoleName::of(node.raft().role()) == *role
            });
        }
        if let Self::Held { index, term, on } = self {
            return at_least(*on, nodes, |node| {
                let entry = node.raft().log().entry(*index);
                entry.is_some_and(|entry| term.is_none_or(|term| term == entry.term))
            });
        }
        if let Self::Compacted { index, on } = self {
            return at_least(*on, nodes, |node| node.raft().log().base().index >= *index);
        }
        if let Self::Members { voters, on } = self {
            return at_least(*on, nodes, |node| {
                let membership = node.raft().membership();
                let theirs = membership.voters();
                !membership.is_joint()
                    && theirs.len() == voters.len()
                    && voters.iter().all(|voter| theirs.contains(voter))
            });
        }
        if let Self::Committed { index, on } = self {
            return at_least(*on, nodes, |node| node.raft().commit_index() >= *index);
        }
        if let Self::Applied { index, on } = self {
            return at_least(*on, nodes, |node| node.raft().last_applied() >= *index);
        }
        false
    }

    fn is_met_by(&self, event: &Event) -> bool {
        let fits = |wanted: &Option<Address>, found: Address| wanted.is_none_or(|end| end == found);
        match (self, event) {
            (
                Self::Sent { message, from, to },
                Event::Sent { from: source, to: target, summary, .. },
            ) => name_of(summary) == *message && fits(from, *source) && fits(to, *target),
            (Self::Delivered { from, to }, Event::Delivered { from: source, to: target, .. })
            | (Self::Lost { from, to }, Event::Dropped { from: source, to: target, .. }) => {
                fits(from, *source) && fits(to, *target)
            }
            (
                Self::Truncated(wanted),
                Event::Raft { server, event: raft::Event::Truncated { .. } },
            )
            | (
                Self::Installed(wanted),
                Event::Raft { server, event: raft::Event::SnapshotInstalled { .. } },
            ) => wanted.is_none_or(|wanted| wanted == *server),
            (Self::Executed(call), Event::Applied { applied, .. }) => {
                let request =
                    applied.request.as_ref().filter(|_| applied.outcome == Execution::Executed);
                request.is_some_and(|it| call.matches(it.client, it.number, &it.command))
            }
            _ => false,
        }
    }
}

/// None while it is undecided.
fn is_linearizable(world: &World) -> Option<bool> {
    let verdict = match world.calls_removed() {
        0 => linearizability::check(world.history(), SEARCH_STEPS),
        _ => linearizability::check_shortened(world.history(), SEARCH_STEPS),
    };
    match verdict {
        Verdict::Linearizable => Some(true),
        Verdict::Illegal { .. } => Some(false),
        Verdict::Unknown { .. } => None,
    }
}

fn at_least(count: u32, nodes: &[Node], is: impl Fn(&&Node) -> bool) -> bool {
    nodes.iter().filter(is).count() >= count as usize
}

fn has_logged(node: &Node, client: ClientId, times: u32) -> bool {
    let (log, mut counts) = (node.raft().log(), SortedMap::<RequestNumber, u32>::new());
    log.base().index.up_to(log.last_index()).filter_map(|index| log.entry(index)).any(|entry| {
        let Payload::Command(request) = &entry.payload else { return false };
        request.client == client && {
            let count = counts.get_or_default(request.number);
            *count += 1;
            *count >= times
        }
    })
}

fn has_terms(node: &Node, terms: &[Term]) -> bool {
    let log = node.raft().log();
    log.base().index == LogIndex::ZERO
        && log.last_index().0 == terms.len() as u64
        && log.after(LogIndex::ZERO, terms.len()).iter().map(|entry| &entry.term).eq(terms)
}

fn converged(nodes: &[Node]) -> bool {
    let state = |node: &Node| {
        let server = node.server();
        let raft = server.raft();
        let ends = (raft.log().last(), raft.commit_index(), raft.last_applied());
        (node.status() == Status::Up, ends, server.store().digest())
    };
    let Some(first) = nodes.first().map(state) else { return true };
    let (up, (last, commit, applied), _) = first;
    up && commit == last.index && applied == commit && nodes.iter().all(|node| state(node) == first)
}

fn returned(scene: Scene, call: &CallPattern, answer: Option<&str>, is_now: bool) -> bool {
    let CallPattern { client, mut number, .. } = *call;
    if is_now {
        let of_client = |event: &Event| {
            let Event::Returned { client: own, number: its, .. } = *event else { return None };
            (own == client && number.is_none_or(|wanted| wanted == its)).then_some(its)
        };
        let Some(found) = scene.events.iter().find_map(of_client) else { return false };
        number = Some(found);
    }
    let world = scene.world;
    if world.client(client).is_none_or(|one| number > Some(one.clerk().last_number())) {
        return false;
    }
    let theirs = world.history().iter().rev().filter(|operation| operation.client == client);
    let theirs = theirs.take_while(|operation| number <= Some(operation.number));
    theirs.filter(|operation| number.is_none_or(|number| number == operation.number)).any(|it| {
        it.returned.is_some()
            && call.matches(client, it.number, &it.command)
            && answer.is_none_or(|wanted| prints_as(it.answer.as_ref(), wanted))
    })
}

fn prints_as(answer: Option<&Answer>, wanted: &str) -> bool {
    let Some(found) = answer.map(Answer::to_string) else { return wanted == "ErrTimeout" };
    // The console prints texts in quotes, and people write them in the same way.
    found == wanted || format!("\"{found}\"") == wanted
}
