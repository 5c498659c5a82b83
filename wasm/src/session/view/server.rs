//! One server: its Raft state, its disk and its store.

use super::numbers::{asked, id, ids, small};
use super::text::{VALUE_SHOWN, answer, cut};
use kvraft_engine::kv::snapshot::decode;
use kvraft_engine::kv::{Op, Sessions, Store};
use kvraft_engine::raft::{self, Pace, Role, without_count};
use kvraft_engine::types::{LogIndex, NodeId, Tick};
use kvraft_sim::sim::Node;
use serde::Serialize;
use tsify::Tsify;

/// The status of a server.
#[derive(Debug, Clone, Copy, Serialize, Tsify)]
#[serde(rename_all = "lowercase")]
pub enum Status {
    /// It runs.
    Up,
    /// It is down, and only its disk is left.
    Crashed,
    /// Its process is suspended.
    Paused,
}

/// A server's role (Figure 4). A crashed server is shown as `follower`, the role in which it
/// restarts.
#[derive(Debug, Clone, Copy, Serialize, Tsify)]
#[serde(rename_all = "lowercase")]
pub enum RoleName {
    Follower,
    Candidate,
    Leader,
}

/// Everything about one server (the inspector).
#[derive(Debug, Clone, Serialize, Tsify)]
pub struct ServerView {
    pub id: u32,
    pub status: Status,
    pub role: RoleName,
    /// The "persistent state" of Figure 2, as the server believes it.
    pub current_term: u64,
    pub voted_for: Option<u32>,
    pub first_index: u64,
    pub last_index: u64,
    pub last_term: u64,
    /// The "volatile state" of Figure 2.
    pub commit_index: u64,
    pub last_applied: u64,
    /// The server that it believes to be the leader of its term.
    pub leader: Option<u32>,
    /// Ticks until its timer fires (the election timeout, or the leader's next heartbeat); none if
    /// it is down.
    pub timer: Option<u64>,
    /// The votes that a candidate has received, its own included.
    pub votes: Vec<u32>,
    /// The leader's view of each follower.
    pub peers: Vec<PeerView>,
    pub disk: DiskView,
    /// The latest snapshot, if there is one: index and term of the last entry it covers, and its bytes.
    pub snapshot: Option<[u64; 3]>,
    /// The first 200 keys of the key/value store, in order. Values longer than 200 characters are
    /// cut, with an ellipsis.
    pub store: Vec<PairView>,
    /// The number of keys in the store.
    pub store_keys: u32,
    pub sessions: Vec<SessionView>,
    pub waiting: Vec<WaitingView>,
    /// The reads that wait outside the log. Their `term` is 0, and so is `index` until it is known.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reads: Option<Vec<WaitingView>>,
}

/// The content of a snapshot, cut like that of a server.
#[derive(Debug, Clone, Serialize, Tsify)]
pub struct SnapshotView {
    pub store: Vec<PairView>,
    pub store_keys: u32,
    pub sessions: Vec<SessionView>,
}

#[derive(Debug, Clone, Serialize, Tsify)]
pub struct PeerView {
    pub server: u32,
    pub next_index: u64,
    pub match_index: u64,
    /// `probe`, `replicate` or `snapshot`.
    pub state: String,
}

/// The state that would survive a crash now.
#[derive(Debug, Clone, Serialize, Tsify)]
pub struct DiskView {
    pub current_term: u64,
    pub voted_for: Option<u32>,
    pub last_index: u64,
    /// Writes that were given to the disk but are not durable yet.
    pub pending_writes: u32,
    /// The first twenty of these writes, four numbers for each: the kind (0 term and vote, 1
    /// entries, 2 a snapshot); the term, the first index, or the last index of the snapshot; the
    /// server voted for, the last index, or the size of the snapshot in bytes; the tick at which
    /// its sync ends. 0 means none.
    pub queue: Vec<[u64; 4]>,
    /// Writes that the disk has reported as durable, but that a crash would lose.
    pub claimed: u32,
    /// The snapshot on the disk: index and term of the last entry it covers, and its bytes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub snapshot: Option<[u64; 3]>,
}

#[derive(Debug, Clone, Serialize, Tsify)]
pub struct PairView {
    pub key: String,
    pub value: String,
    /// The whole key, only if `key` is cut.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub whole_key: Option<String>,
    /// Present only if `value` is cut.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub is_cut: Option<bool>,
    /// The last 100 characters of the value, only if `value` is cut.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub end: Option<String>,
}

/// One row of the duplicate table: a client's last applied request and its cached result.
#[derive(Debug, Clone, Serialize, Tsify)]
pub struct SessionView {
    pub client: u32,
    pub number: u64,
    pub result: String,
}

/// A request waiting at (index, term).
#[derive(Debug, Clone, Serialize, Tsify)]
pub struct WaitingView {
    pub index: u64,
    pub term: u64,
    pub client: u32,
    pub number: u64,
}

const KEYS_SHOWN: usize = 200;

const END_SHOWN: usize = 100;

const WRITES_SHOWN: usize = 20;

/// Everything about one server.
pub fn server(node: &Node, now: Tick) -> ServerView {
    let server = node.server();
    let raft = server.raft();
    let durable = node.disk().durable();
    let last = raft.log().last();
    let (role, votes, peers) = match raft.role() {
        Role::Follower { .. } => (RoleName::Follower, Vec::new(), Vec::new()),
        Role::PreCandidate { votes, .. } | Role::Candidate { votes } => {
            (RoleName::Candidate, ids(votes), Vec::new())
        }
        Role::Leader(leader) => {
            (RoleName::Leader, Vec::new(), leader.progress.iter().map(peer).collect())
        }
    };
    ServerView {
        id: node.id().0,
        status: status(node.status()),
        role,
        current_term: raft.current_term().0,
        voted_for: id(without_count(raft.voted_for())),
        first_index: raft.log().first_index().0,
        last_index: last.index.0,
        last_term: last.term.0,
        commit_index: raft.commit_index().0,
        last_applied: raft.last_applied().0,
        leader: id(raft.leader()),
        timer: node.timer().map(|(_, due)| due.since(now)),
        votes,
        peers,
        disk: DiskView {
            current_term: durable.current_term.0,
            voted_for: id(without_count(durable.voted_for)),
            last_index: node.disk().last_index().0,
            pending_writes: small(node.disk().pending()),
            queue: node.disk().queue().filter_map(write).take(WRITES_SHOWN).collect(),
            claimed: small(node.disk().claimed()),
            snapshot: durable.snapshot.as_deref().map(extent),
        },
        snapshot: raft.snapshot().map(|snapshot| extent(snapshot)),
        store_keys: small(server.store().len()),
        store: pairs(server.store()),
        sessions: sessions(server.sessions()),
        reads: Some(
            server
                .reads()
                .map(|(request, index)| WaitingView {
                    index: index.map_or(0, |index| index.0),
                    term: 0,
                    client: request.client.0,
                    number: request.call().0,
                })
                .collect(),
        ),
        waiting: server
            .waiting()
            .map(|(index, waiting)| WaitingView {
                index: index.0,
                term: waiting.term.0,
                client: waiting.client.0,
                number: asked(waiting.number).unwrap_or(0),
            })
            .collect(),
    }
}

/// The snapshot on a server's disk, or the one that it would take after the entry at `last`.
pub(crate) fn snapshot(node: &Node, last: Option<LogIndex>) -> Option<SnapshotView> {
    let (store, table) = match last {
        Some(last) => node.server().applied_up_to(last),
        None => decode(&node.disk().durable().snapshot.as_ref()?.data)?,
    };
    Some(SnapshotView {
        store: pairs(&store),
        store_keys: small(store.len()),
        sessions: sessions(&table),
    })
}

fn extent(snapshot: &raft::Snapshot) -> [u64; 3] {
    [snapshot.last.index.0, snapshot.last.term.0, snapshot.data.len() as u64]
}

fn pairs(store: &Store) -> Vec<PairView> {
    let first = store.first(KEYS_SHOWN).into_iter();
    first.map(|(key, value)| value.with(|value| pair(key, value))).collect()
}

pub(crate) fn pair(key: &str, value: &str) -> PairView {
    let is_cut = value.char_indices().nth(VALUE_SHOWN).map(|_| true);
    let end = is_cut.and_then(|_| value.char_indices().nth_back(END_SHOWN - 1));
    PairView {
        key: cut(key, VALUE_SHOWN),
        value: cut(value, VALUE_SHOWN),
        whole_key: key.char_indices().nth(VALUE_SHOWN).map(|_| key.to_owned()),
        is_cut,
        end: end.map(|(start, _)| value[start..].to_owned()),
    }
}

fn sessions(table: &Sessions) -> Vec<SessionView> {
    table
        .iter()
        .map(|(client, number, result)| SessionView {
            client: client.0,
            number: asked(number).unwrap_or(0),
            result: answer(result),
        })
        .collect()
}

/// None for the founders and the cluster, which are written together with a term and a vote.
fn write((write, due): (&raft::Write<Op>, Option<Tick>)) -> Option<[u64; 4]> {
    let due = due.map_or(0, |tick| tick.0);
    Some(match write {
        raft::Write::HardState { current_term, voted_for } => {
            [0, current_term.0, without_count(*voted_for).map_or(0, |NodeId(id)| id.into()), due]
        }
        raft::Write::Log { first, entries } => {
            [1, first.0, (first.0 + entries.len() as u64).saturating_sub(1), due]
        }
        raft::Write::Snapshot(snapshot) => {
            [2, snapshot.last.index.0, snapshot.data.len() as u64, due]
        }
        raft::Write::Founders(_) | raft::Write::Cluster(_) => return None,
    })
}

fn status(status: kvraft_sim::sim::Status) -> Status {
    match status {
        kvraft_sim::sim::Status::Up => Status::Up,
        kvraft_sim::sim::Status::Crashed => Status::Crashed,
        kvraft_sim::sim::Status::Paused => Status::Paused,
    }
}

fn peer(progress: &raft::Progress) -> PeerView {
    let state = match &progress.pace {
        Pace::Probe { .. } => "probe",
        Pace::Replicate => "replicate",
        Pace::Snapshot { .. } => "snapshot",
    };
    PeerView {
        server: progress.server.0,
        next_index: progress.next_index.0,
        match_index: progress.match_index.0,
        state: state.to_owned(),
    }
}
