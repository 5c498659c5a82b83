//! What a server tells a watcher. Records travel in postcard's encoding, one after the other, and
//! become text only outside the server.

use kvraft_engine::types::NodeId;
use postcard::{DecodeError, DeserializerError, UnexpectedEnd};
use serde::{Deserialize, Serialize};
use std::convert::Infallible;
use std::time::SystemTime;

/// The machine's clock, in microseconds since 1970. All processes of a machine share it.
pub fn now() -> u64 {
    let since = SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default();
    u64::try_from(since.as_micros()).unwrap_or(u64::MAX)
}

/// One thing that is known of a server.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Record {
    /// Never below the time of the record before.
    pub time: u64,
    /// What is known.
    pub told: Told,
}

/// The content of a record.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum Told {
    /// The first record of each connection. Each start of a server has another `life`.
    Begin {
        /// A number that identifies the process.
        life: u64,
    },
    /// Nothing has happened up to this time.
    Tick,
    /// The watcher is too slow. Records are missing until the next state, which is whole.
    Gap,
    /// The connection has ended, perhaps before the last records. Only a watcher tells this.
    Broken,
    /// The server has stopped, and nothing is missing.
    End,
    /// The server's port refuses connections. Only a watcher tells this.
    Down,
    /// The server's times cannot be compared with those of the others.
    OtherClock,
    /// A step of its Raft.
    Fact(Fact),
    /// A step of a request, which has the same number at both ends.
    Message(u64, Way),
    /// A client makes the call with this ticket.
    Called(u64, Operation),
    /// The call with this ticket returns. None if it has no answer that a history can hold.
    Replied(u64, Option<Outcome>),
    /// Like `End`, of a follower that stops because it was removed from the cluster.
    Removed,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum Fact {
    State(Variables, Option<LogChange>),
    /// The majority that the server counts. From here on, each response that it counts is told.
    Members {
        voters: Vec<NodeId>,
        outgoing: Vec<NodeId>,
        learners: Vec<NodeId>,
    },
    Persisted,
    Proposed(u64, Entry),
    /// With the operation, if the entry is a write and calls are recorded.
    Applied(u64, Entry, Option<Operation>),
    Restored(u64),
    Compacted(u64),
    Store(Contents),
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Variables {
    pub term: u64,
    pub vote: Option<NodeId>,
    pub role: Role,
    pub commit: u64,
    pub applied: u64,
    pub base: u64,
    pub last: u64,
    /// A leader's `nextIndex` and `matchIndex` for each id from 1 on; 0 for a server that it does
    /// not know.
    pub progress: Vec<(u64, u64)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Role {
    Follower,
    Candidate,
    Leader,
}

/// The list that begins at index `from` keeps its first `keep` entries, and goes on with `entries`.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct LogChange {
    pub from: u64,
    pub keep: u64,
    pub entries: Vec<Entry>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Entry {
    pub term: u64,
    /// Its command, such as `put x=1` or `no-op`, shortened.
    pub text: String,
}

/// Keys of the store after an entry, with their values, shortened.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Contents {
    pub index: u64,
    pub values: Vec<(String, Option<String>)>,
    pub extent: Extent,
}

/// Which keys are listed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Extent {
    All,
    /// Some of many.
    Sample,
    /// Those whose new values the texts of the last entries do not tell.
    Changed,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum Way {
    Sent(NodeId, Request),
    Received,
    Answered(Response),
    Returned(Response),
    /// The sender no longer waits for a response.
    Lost,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Request {
    pub rpc: Rpc,
    pub term: u64,
    /// The entry that it names: the sender's last one, the one before its entries, or the last one
    /// of its snapshot.
    pub index: u64,
    pub index_term: u64,
    pub commit: u64,
    /// The number of its entries, and the first of them.
    pub count: u64,
    pub entries: Vec<Entry>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Rpc {
    Vote,
    PreVote,
    Append,
    Snapshot,
}

#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct Response {
    pub rpc: Rpc,
    pub term: u64,
    pub is_granted: bool,
}

/// A command, as a history names it.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Operation {
    pub verb: String,
    pub key: String,
    pub value: Option<String>,
    pub expected: Option<String>,
    /// Whether its values were left out because of their length.
    pub is_too_long: bool,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Outcome {
    /// The entry that executed a write, or the last one before a read.
    pub index: u64,
    /// The member `answer` of a history, as JSON.
    pub answer: String,
}

/// Takes the whole records from the beginning of `bytes`.
pub fn decode(
    bytes: &mut Vec<u8>,
) -> Result<Vec<Record>, DeserializerError<UnexpectedEnd, Infallible>> {
    let (mut records, mut rest) = (Vec::new(), &bytes[..]);
    loop {
        match postcard::take_from_bytes(rest) {
            Ok((record, after)) => {
                records.push(record);
                rest = after;
            }
            Err(DeserializerError::Decode(DecodeError::Pop(_))) => break,
            Err(error) => return Err(error),
        }
    }
    bytes.drain(..bytes.len() - rest.len());
    Ok(records)
}
