//! For each client, its last write and the result (paper §8). Unlike the core's table, this one has
//! ids of 64 bits: real clients draw theirs at random, and two with the same id would lose writes.

use crate::call::{Caller, Outcome, Trouble};
use kvraft_engine::types::LogIndex;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// A result of at most this many bytes stays as long as its session.
const SHORT: usize = 64;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sessions<D> {
    /// By client: the number of its last write, and the result.
    last: BTreeMap<u64, (u64, D)>,
    /// The clients, by the entry of their last write.
    by_use: BTreeMap<LogIndex, u64>,
    /// By client: the checksum of its last command, unless a server of format 3 has passed it on.
    /// It decides only the reply, so servers that lack it still build the same state.
    #[serde(skip)]
    pub commands: BTreeMap<u64, u32>,
    /// The sizes of the longer results by their entries, and the sum.
    #[serde(skip)]
    long: BTreeMap<LogIndex, usize>,
    #[serde(skip)]
    long_bytes: usize,
}

impl<D> Default for Sessions<D> {
    fn default() -> Self {
        Self {
            last: BTreeMap::new(),
            by_use: BTreeMap::new(),
            commands: BTreeMap::new(),
            long: BTreeMap::new(),
            long_bytes: 0,
        }
    }
}

impl<D: Outcome> Sessions<D> {
    pub fn count(&self) -> usize {
        self.last.len()
    }

    pub fn contains(&self, client: u64) -> bool {
        self.last.contains_key(&client)
    }

    /// The result of a write that must not be executed again; none if it is new.
    pub fn look_up(
        &self,
        caller: Caller,
        checksum: impl FnOnce() -> u32,
    ) -> Option<Result<D, Trouble>> {
        let (number, done) = self.last.get(&caller.client)?;
        let is_other = || self.commands.get(&caller.client).is_some_and(|it| *it != checksum());
        match caller.number.cmp(number) {
            std::cmp::Ordering::Less => Some(Err(Trouble::Outdated)),
            std::cmp::Ordering::Equal if is_other() => Some(Err(Trouble::Invalid(format!(
                "this client has used the number {number} for another write; nothing was done"
            )))),
            std::cmp::Ordering::Equal => Some(done.for_retry()),
            std::cmp::Ordering::Greater => None,
        }
    }

    /// Stores a result, and removes the sessions that were unused for longest until at most `most`
    /// are left.
    pub fn remember(&mut self, caller: Caller, done: D, most: usize) {
        self.by_use.insert(done.index(), caller.client);
        if done.size() > SHORT {
            self.long.insert(done.index(), done.size());
            self.long_bytes += done.size();
        }
        if let Some((_, earlier)) = self.last.insert(caller.client, (caller.number, done)) {
            self.by_use.remove(&earlier.index());
            self.long_bytes -= self.long.remove(&earlier.index()).unwrap_or(0);
        }
        while self.last.len() > most
            && let Some((index, client)) = self.by_use.pop_first()
        {
            self.last.remove(&client);
            self.commands.remove(&client);
            self.long_bytes -= self.long.remove(&index).unwrap_or(0);
        }
    }

    /// Finds the long results after decoding.
    pub fn recount(&mut self) {
        let sizes = self.last.values().map(|(_, done)| (done.index(), done.size()));
        self.long = sizes.filter(|(_, size)| *size > SHORT).collect();
        self.long_bytes = self.long.values().sum();
    }

    /// Forgets the oldest long results beyond this many bytes. Their sessions stay, so this changes
    /// only replies, and each server may have its own limit.
    pub fn trim(&mut self, bytes_max: usize) {
        while self.long_bytes > bytes_max
            && let Some((index, size)) = self.long.pop_first()
        {
            self.long_bytes -= size;
            if let Some((_, done)) =
                self.by_use.get(&index).and_then(|client| self.last.get_mut(client))
            {
                done.forget();
            }
        }
    }
}
