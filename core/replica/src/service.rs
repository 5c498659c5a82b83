//! What the driver replicates. There are two services: the key/value store, and the one that runs a
//! user's `StateMachine`. The items with defaults are needed by only one of them.

use crate::call::{Outcome, Request, Trouble};
use crate::codec::{Value, invalid};
use crate::digest::Digest;
use crate::proposal::Logged;
use crate::reader::Reader;
use crate::sessions::Sessions;
use crate::status::Status;
use kvraft_engine::raft::Durable;
use kvraft_engine::rng::Rng;
use kvraft_engine::types::LogIndex;
use std::fmt::Debug;
use std::io;

/// The types of a service. A value has one server's settings, which are not replicated.
pub trait Service: Copy + Debug + Default + Eq + Send + Sync + 'static {
    /// Folders, snapshots and peers with another name are refused. The store's is empty.
    const NAME: &'static str;
    /// How messages name the ways to write a backup and to restore a cluster.
    const BACKUP: &'static str;
    const RESTORE: &'static str;
    /// How messages name the option for the election timeout.
    const ELECTION_TIMEOUT: &'static str = "election_timeout";
    /// How messages name the option `only_joins`.
    const JOIN: &'static str;
    /// Whether chunks and records are so small that a short run has many.
    const IS_SIMULATED: bool;
    /// Whether its code is a user's, which may differ between servers and between starts. Then the
    /// servers store their first state, compare their states, and leave the commands of another program
    /// alone. Otherwise the service states that a command has the same effect in every release.
    const IS_OF_USER: bool = false;
    /// The latest [version](Request::version) of a write that this program can apply.
    const COMMAND_VERSION: u32 = 0;
    /// The stack of a thread that encodes or decodes the data.
    const STACK_BYTES: usize = 2 << 20;

    type Call: Request;
    type Done: Outcome;
    type Proposal: Logged<Call = Self::Call>;
    type Data: Data<Self::Call, Self::Done, Self::Proposal>;
    /// The status as clients receive it.
    type Status: Value;

    /// Why a call must not be executed.
    fn refusal(call: &Self::Call) -> Option<String>;

    fn status(self, status: Status, data: &Self::Data) -> Self::Status;

    /// The leader's decision on a new write, while its proposed entries may add `growth` bytes to
    /// the data. Returns what this one may add.
    fn admit(self, _data: &Self::Data, _call: &Self::Call, _growth: u64) -> Result<u64, Trouble> {
        Ok(0)
    }

    /// The bytes that the data can grow to.
    fn bytes_max(self) -> u64 {
        u64::MAX
    }

    /// Repeats the records of a log of format 1 or 2, from byte `first` on. The error is the position of damage.
    fn replay_old_log(
        _format: u8,
        _log: &[u8],
        first: usize,
    ) -> Result<Durable<Self::Proposal>, usize> {
        Err(first)
    }
}

/// For fields: with `S::Proposal` there, `derive(Default)` would demand a default proposal.
pub type Proposal<S> = <S as Service>::Proposal;

/// The data as bytes: the parts that end the first section of a snapshot, and those of the later sections.
pub type Encoded = (Box<dyn Iterator<Item = Vec<u8>> + Send>, Vec<Vec<u8>>);

/// Encodes the data of an earlier moment. It may take long, so a worker calls it.
pub type Encoder = Box<dyn FnOnce(Purpose) -> io::Result<Encoded> + Send>;

/// It returns none for a state that cannot be compared.
pub type Digester = Box<dyn FnOnce() -> Option<(Digest, Recheck)> + Send>;

/// It has a copy of the state, and makes the digest of a later snapshot of that copy.
pub type Recheck = Box<dyn FnOnce() -> Option<Digest> + Send>;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Purpose {
    Snapshot,
    Backup,
}

/// How much of a snapshot is kept while it is decoded.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Extent {
    Whole,
    /// The file is only checked, in little memory.
    Nothing,
}

/// The replicated state of a service. The default is that before the first entry.
pub trait Data<Call, Done, Proposal>: Default + Send + 'static {
    /// Executes the write of an entry. An error stops the server.
    fn execute(&mut self, call: &Call, index: LogIndex) -> io::Result<Done>;

    /// Answers a read from the state after entry `applied`.
    fn read(&mut self, call: &Call, applied: LogIndex) -> Result<Done, Trouble>;

    /// Keeps the present state, quickly.
    fn encoder(&self) -> Encoder;

    /// Takes its part of a snapshot's first section. Invalid data means that the file is damaged.
    fn decode(reader: &mut Reader<'_>, extent: Extent) -> io::Result<Self>;

    /// Takes the later sections.
    fn decode_later(&mut self, reader: &mut Reader<'_>, extent: Extent) -> io::Result<()>;

    /// The same on all servers that restore from one source, and different for other data.
    fn fingerprint(&self) -> u64;

    /// Whether this program makes digests.
    fn is_comparable() -> bool {
        false
    }

    /// Keeps the present state, quickly. A worker then makes the digest that servers compare.
    fn digester(&self) -> Digester {
        Box::new(|| None)
    }

    /// Applies an entry that is neither a write nor an address.
    fn apply_other(
        &mut self,
        entry: &Proposal,
        index: LogIndex,
        sessions: &mut Sessions<Done>,
    ) -> io::Result<()>;

    /// The snapshot of a folder of format 2.
    fn decode_format2(_bytes: &[u8]) -> io::Result<(Self, Sessions<Done>)> {
        Err(invalid("it has another format"))
    }

    /// Its size, if that is known.
    fn bytes(&self) -> Option<u64> {
        None
    }

    /// The number of its items, for the summary of a backup.
    fn count(&self) -> usize {
        0
    }

    /// Whether its running sums are right. It may look at everything.
    fn is_consistent(&self) -> bool {
        true
    }

    /// It takes the place of `old` in a running server.
    fn succeed(&mut self, _old: &Self) {}

    /// It becomes the first state of a restored cluster.
    fn leave_cluster(&mut self) {}

    /// False in a restored store, and in a new cluster of a user, until the entry of [`Data::settling`] is
    /// applied. Calls wait for that.
    fn is_settled(&self) -> bool;

    /// The entry that a leader proposes to settle the data, given its time since 1970.
    fn settling(&self, commit: LogIndex, microseconds: u64, rng: &mut Rng) -> Proposal;
}

/// How messages name the service with this name.
pub fn spell(name: &str) -> String {
    if name.is_empty() {
        "the key/value store".into()
    } else {
        format!("the state machine {name:?}")
    }
}
