//! Two questions about a set of logs: whether Raft can produce them, and what may become of each entry.
//!
//! Both are about Figure 2 with fixed members. A message may carry any number of entries, and a
//! leader need not append a no-op.
//!
//! | module | job |
//! | --- | --- |
//! | `command` | what the command of an entry means |
//! | `flaws` | contradictions that one or two logs show |
//! | `tree` | the logs as paths in one tree |
//! | `space` | sets of those logs, and of logs that were overwritten |
//! | `search` | finds the elections that lead to a state. It has the proof that it misses none |
//! | `story` | turns what the search has found into steps, and checks each step |
//! | `arise` · `reason` | the first question · the reasons for a no |
//! | `larger` | the first question again, with further servers |
//! | `election` | who can be elected now, and by whom |
//! | `defaults` | the terms and votes that given logs leave out |
//! | `moment` | all in a run that decides the second question |
//! | `transfer` | a moment as numbers |
//! | `fates` | the second question |
//! | `witness` | a story as a scenario that the engine plays |

mod arise;
pub(crate) mod command;
mod defaults;
mod election;
mod fates;
mod flaws;
mod larger;
mod moment;
mod reason;
mod search;
mod space;
mod story;
mod transfer;
mod tree;
#[cfg(feature = "json")]
mod witness;

pub use arise::Arising;
pub use defaults::Start;
pub use election::Candidate;
pub use fates::{Entries, Fate};
pub use larger::Larger;
pub use moment::Moment;
pub use reason::Reason;
pub use story::Story;

/// The steps after which a search ends with "unknown". A step compares or makes one state.
pub const STEPS: u64 = 20_000_000;

/// The logs of all members, and what else is given about them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Logs {
    /// The number of entries before the first one. They are committed, and on every server.
    pub base: u64,
    /// S1 is the first.
    pub servers: Vec<Log>,
}

/// What is given about one server.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Log {
    /// The term of each entry.
    pub terms: Vec<u64>,
    /// The command of each entry, where it is given. It may be shorter than `terms`.
    pub commands: Vec<Option<String>>,
    /// Its currentTerm.
    pub term: Option<u64>,
    /// Its commitIndex.
    pub commit: Option<u64>,
    /// Whether it is known to be a leader.
    pub is_leader: bool,
    /// Whether it is down. It then neither votes nor wins, and it may restart.
    pub is_down: bool,
    /// What the question calls it, if that is not its name in the simulator.
    pub name: Option<String>,
}

impl Logs {
    /// Logs that begin at index 1, of which nothing else is known.
    pub fn of_terms(logs: impl IntoIterator<Item = Vec<u64>>) -> Self {
        let servers = logs.into_iter().map(|terms| Log { terms, ..Log::default() });
        Self { base: 0, servers: servers.collect() }
    }

    /// What the question calls a server, counted from 1.
    pub fn name(&self, server: u32) -> String {
        let mut named = (1..).zip(&self.servers).filter(|(id, _)| *id == server);
        named.find_map(|(_, log)| log.name.clone()).unwrap_or_else(|| format!("S{server}"))
    }

    /// The servers that are down, counted from 1.
    pub fn down(&self) -> Vec<u32> {
        (1..).zip(&self.servers).filter(|(_, log)| log.is_down).map(|(id, _)| id).collect()
    }

    fn majority(&self) -> usize {
        self.servers.len() / 2 + 1
    }

    /// The index of the last of the first `len` entries.
    fn index(&self, len: usize) -> u64 {
        self.base + len as u64
    }
}

/// How up to date a log is (§5.4.1): its last term, then its length.
type Rank = (u64, usize);

fn rank(terms: &[u64]) -> Rank {
    (terms.last().copied().unwrap_or(0), terms.len())
}

/// The positions of the bits of a set, from the lowest.
fn members(mut set: u128) -> impl Iterator<Item = usize> {
    std::iter::from_fn(move || {
        let lowest = (set != 0).then(|| set.trailing_zeros() as usize)?;
        set &= set - 1;
        Some(lowest)
    })
}
