//! Whether logs that cannot arise in their cluster could be a part of a larger one.

use super::flaws::first_flaw;
use super::{Log, Logs, STEPS};

/// The largest cluster that is tried.
const SERVERS_MAX: usize = 9;

/// The answer for a cluster with further servers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Larger {
    /// They can arise in a cluster of this size, whose further servers have empty logs.
    Yes(usize),
    /// One or two of the logs contradict Raft, whatever the other servers have.
    No,
    /// No run was found. One may need further servers that have entries.
    Unknown,
}

impl Logs {
    /// Tries one more server at a time, until the further servers alone are a majority.
    pub fn in_larger_cluster(&self) -> Larger {
        if first_flaw(self).is_some() {
            return Larger::No;
        }
        let mut larger = self.clone();
        while larger.servers.len() < SERVERS_MAX.min(2 * self.servers.len() + 1) {
            larger.servers.push(Log::default());
            if larger.any_story(&mut (STEPS / 16)).is_some() {
                return Larger::Yes(larger.servers.len());
            }
        }
        Larger::Unknown
    }
}

impl Larger {
    /// Its stable name.
    pub fn word(self) -> &'static str {
        match self {
            Self::Yes(_) => "yes",
            Self::No => "no",
            Self::Unknown => "unknown",
        }
    }

    /// The size in which the logs can arise.
    pub fn servers(self) -> Option<usize> {
        if let Self::Yes(servers) = self { Some(servers) } else { None }
    }
}
