//! The keys and values, spread over many of the core's stores. A copy shares them all, and a write
//! then copies only the small one that it changes. So a snapshot can be encoded while writes go on.

use crate::call::{Condition, Done};
use kvraft_engine::kv::{Answer, Command, ReadMode, Store, Text};
use kvraft_engine::types::LogIndex;
use std::sync::Arc;

const STORES: usize = 4096;

/// Which of `count` stores has this key.
pub fn place(key: &str, count: usize) -> usize {
    crc32fast::hash(key.as_bytes()) as usize % count.max(1)
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Keys {
    /// Each key is in the store at its [`place`].
    pub stores: Vec<Arc<Store>>,
}

impl Default for Keys {
    fn default() -> Self {
        let empty = Arc::new(Store::default());
        Self { stores: vec![empty; STORES] }
    }
}

impl Keys {
    pub fn len(&self) -> usize {
        self.stores.iter().map(|store| store.len()).sum()
    }

    pub fn store_of(&mut self, key: &str) -> &mut Store {
        Arc::make_mut(&mut self.stores[place(key, STORES)])
    }

    /// The value and the version of a key.
    pub fn get(&mut self, key: &Text) -> Option<(Text, u64)> {
        let get = Command::Get { key: key.clone(), via: ReadMode::Version };
        let Answer::Versioned { value, version } = self.store_of(key).execute(&get) else {
            return None;
        };
        Some((value, version))
    }

    /// Executes a command. A key that it writes gets `index` as its version.
    pub fn execute(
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
        let store = self.store_of(key);
        if let Some(condition) = condition {
            let actual = store.version(key).unwrap_or(0);
            let holds = match condition {
                Condition::Version(expected) => actual > 0 && actual == expected,
                Condition::Exists => actual > 0,
                Condition::Missing => actual == 0,
            };
            if !holds {
                return done(Answer::WrongVersion { actual }, actual);
            }
        }
        if let Command::Put { value, .. } = command {
            store.restore(key, value.clone(), index.0);
            return done(Answer::Ok, index.0);
        }
        let answer = store.execute(command);
        if answer == Answer::Ok {
            store.set_version(key, index.0);
        }
        done(answer, store.version(key).unwrap_or(0))
    }
}
