//! The keys and values, spread over many of the core's stores. A copy shares them all, and a write
//! then copies only the small one that it changes. So a snapshot can be encoded while writes go on.

use super::upkeep::Upkeep;
use crate::call::{Condition, Done};
use kvraft_engine::kv::{Answer, Command, Store, Text};
use kvraft_engine::types::LogIndex;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::ops::Bound;
use std::sync::Arc;

pub const STORES: usize = 4096;

/// The bytes that a key takes in memory besides its name and its value, roughly.
const KEY_OVERHEAD: usize = 256;

/// A key in a list.
#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Listed {
    pub key: Text,
    pub version: u64,
    /// The length of its value.
    pub bytes: usize,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub value: Option<Text>,
}

/// What a key with a value of this length counts against the quota.
fn size(key: &str, length: Option<usize>) -> u64 {
    length.map_or(0, |length| (KEY_OVERHEAD + key.len() + length) as u64)
}

/// The text without its room to grow, so that it holds as many bytes as the quota counts.
fn without_room(text: Text) -> Text {
    Arc::<str>::from(text).into()
}

/// Which of `count` stores has this key.
pub fn place(key: &str, count: usize) -> usize {
    crc32fast::hash(key.as_bytes()) as usize % count.max(1)
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Keys {
    /// Each key is in the store at its [`place`].
    pub stores: Vec<Arc<Store>>,
    /// The keys of all stores, whose texts it shares.
    order: BTreeSet<Text>,
    /// The sum of their sizes.
    pub bytes: u64,
    /// A version is the index of an entry plus this. None in a restored cluster, until it is chosen.
    pub version_offset: Option<u64>,
    pub upkeep: Upkeep,
}

impl Default for Keys {
    fn default() -> Self {
        Self::of(vec![Arc::default(); STORES])
    }
}

impl Keys {
    pub fn of(stores: Vec<Arc<Store>>) -> Self {
        let mut bytes = 0;
        let pairs = stores.iter().filter(|store| !store.is_empty()).flat_map(|store| store.iter());
        let pairs = pairs.inspect(|(key, value)| bytes += size(key, Some(value.len())));
        let order = pairs.map(|(key, _)| key.clone()).collect();
        Self { stores, order, bytes, version_offset: Some(0), upkeep: Upkeep::default() }
    }

    pub fn len(&self) -> usize {
        self.order.len()
    }

    pub fn store(&self, key: &str) -> &Store {
        &self.stores[place(key, STORES)]
    }

    fn store_mut(&mut self, key: &str) -> &mut Store {
        Arc::make_mut(&mut self.stores[place(key, STORES)])
    }

    /// Lets `write` change this key in its store, and no other.
    pub fn change<T>(&mut self, key: &Text, write: impl FnOnce(&mut Store) -> T) -> T {
        let store = self.store_mut(key);
        let before = store.text(key).map(Text::len);
        let result = write(store);
        let after = store.text(key).map(Text::len);
        self.bytes = self.bytes + size(key, after) - size(key, before);
        self.upkeep.replaced_bytes += size(key, before);
        if after.is_none() {
            self.order.remove(key);
        } else if before.is_none() {
            self.order.insert(key.clone());
        }
        result
    }

    /// The bytes that a command adds at most.
    pub fn growth(&self, command: &Command) -> u64 {
        let key = command.key();
        let before = self.store(key).text(key).map(Text::len);
        let after = match command {
            Command::Put { value, .. }
            | Command::PutAt { value, .. }
            | Command::Cas { new: value, .. } => value.len(),
            Command::Append { value, .. } => before.unwrap_or(0) + value.len(),
            Command::Get { .. } | Command::Delete { .. } | Command::OpenSession => return 0,
        };
        size(key, Some(after)).saturating_sub(size(key, before))
    }

    pub fn list(&self, prefix: &str, after: Option<&str>) -> impl Iterator<Item = Listed> {
        let first =
            after.filter(|it| *it >= prefix).map_or(Bound::Included(prefix), Bound::Excluded);
        let keys = self.order.range::<str, _>((first, Bound::Unbounded));
        keys.take_while(move |key| key.starts_with(prefix)).filter_map(|key| {
            let store = self.store(key);
            Some(Listed {
                version: store.version(key)?,
                bytes: store.text(key)?.len(),
                key: key.clone(),
                value: None,
            })
        })
    }

    /// The value and the version of a key.
    pub fn get(&self, key: &Text) -> Option<(Text, u64)> {
        let store = self.store(key);
        Some((without_room(store.text(key)?.clone()), store.version(key)?))
    }

    /// The size of the data, counted anew.
    pub fn recount(&self) -> u64 {
        self.order.iter().map(|key| size(key, self.store(key).text(key).map(Text::len))).sum()
    }

    /// Lets the value of `key` keep its room to grow, and takes that from others if too many have it.
    fn trim_others(&mut self, key: &Text) {
        self.upkeep.note_growth(key, size(key, self.store(key).text(key).map(Text::len)));
        while let Some(other) = self.upkeep.next_to_trim(key, self.bytes) {
            if let Some((value, version)) = self.get(&other) {
                self.store_mut(&other).restore(&other, value, version);
            }
        }
    }

    /// Executes the command of entry `index`.
    pub fn run(
        &mut self,
        command: &Command,
        condition: Option<Condition>,
        index: LogIndex,
    ) -> Done {
        let done = |answer, version| Done { answer, version, index };
        let key = match command {
            Command::OpenSession | Command::PutAt { .. } => return done(Answer::Ok, 0),
            Command::Get { key, .. } => {
                let found = self.get(key).map(|(value, version)| (Answer::Value(value), version));
                let (answer, version) = found.unwrap_or((Answer::NoKey, 0));
                return done(answer, version);
            }
            Command::Put { key, .. }
            | Command::Append { key, .. }
            | Command::Delete { key }
            | Command::Cas { key, .. } => key,
        };
        if let Some(condition) = condition {
            let actual = self.store(key).version(key).unwrap_or(0);
            let holds = match condition {
                Condition::Version(expected) => actual > 0 && actual == expected,
                Condition::Exists => actual > 0,
                Condition::Missing => actual == 0,
            };
            if !holds {
                return done(Answer::WrongVersion { actual }, actual);
            }
        }
        let version = index.0 + self.version_offset.unwrap_or(0);
        let result = self.change(key, |store| {
            if let Command::Put { value, .. } = command {
                store.restore(key, value.clone(), version);
                return done(Answer::Ok, version);
            }
            let mut answer = store.execute(command);
            if let Answer::CasFailed { actual } = answer {
                answer = Answer::CasFailed { actual: without_room(actual) };
            }
            if answer == Answer::Ok {
                store.set_version(key, version);
            }
            done(answer, store.version(key).unwrap_or(0))
        });
        if matches!(command, Command::Append { .. }) {
            self.trim_others(key);
        }
        result
    }
}
