//! The trait that users implement.

use crate::stored::Stored;
use serde::Serialize;
use serde::de::DeserializeOwned;

/// The state that every server keeps a copy of. Its [`Default`] is the state of a new cluster, and
/// is stored when the cluster is founded.
///
/// [`apply`](Self::apply) must be [deterministic](crate#determinism). Its types are stored, so a later
/// release may [change them](crate#changing-the-types) only in some ways.
pub trait StateMachine: Default + Send + 'static {
    /// Folders, backups and servers with another name are refused. It must not be empty, and must
    /// never change.
    const NAME: &'static str;

    /// It is stored with each snapshot and backup. Raise it when `Snapshot` gets another shape or
    /// meaning, and convert in [`migrate_snapshot`](Self::migrate_snapshot). A later version is refused.
    const SNAPSHOT_VERSION: u32 = 0;

    /// The same for commands and [`migrate_command`](Self::migrate_command). A leader refuses a command
    /// while a connected server has an earlier version than the command.
    const COMMAND_VERSION: u32 = 0;

    /// Whether a snapshot is [compared](crate#servers-that-differ) with those of the other servers. Turn
    /// it off if equal states can have different snapshots.
    const COMPARES_SNAPSHOTS: bool = true;

    /// A request to change the state. It may have 1 MiB when it is encoded, and so may a query, an
    /// output and an answer.
    type Command: Serialize + DeserializeOwned;
    /// The result of a command. Use a `Result` for commands that the state can refuse.
    type Output: Serialize + DeserializeOwned;
    /// A question about the state.
    type Query: Serialize + DeserializeOwned;
    /// The result of a query.
    type Answer: Serialize + DeserializeOwned;
    /// All that is needed to rebuild the state. Often that is `Self`.
    type Snapshot: Serialize + DeserializeOwned + Send + 'static;

    /// Executes a committed command.
    fn apply(&mut self, command: Self::Command) -> Self::Output;

    /// Answers a query. It runs on one server only, so it must not change the state, not even in a `Cell`.
    fn query(&self, query: Self::Query) -> Self::Answer;

    /// Copies the state. Another thread encodes and writes the copy, while commands go on. For a large
    /// state, make the copy cheap: share its parts in `Arc`s, and change them with `Arc::make_mut`.
    fn snapshot(&self) -> Self::Snapshot;

    /// Rebuilds the state from a snapshot. It must do nothing else: a running server also calls it on
    /// another thread, to check its snapshots.
    fn restore(snapshot: Self::Snapshot) -> Self;

    /// Converts a snapshot of any earlier version. By default, it is decoded as today's type, which must
    /// have each field that is not `None`. To drop such fields, return `old.decode()`.
    fn migrate_snapshot(old: Stored<'_>) -> Result<Self::Snapshot, String> {
        old.decode_whole()
    }

    /// Converts a command of any earlier version, from a log or from an old client. The result must
    /// have the effect that the command had. By default, it is decoded like a snapshot.
    fn migrate_command(old: Stored<'_>) -> Result<Self::Command, String> {
        old.decode_whole()
    }
}
