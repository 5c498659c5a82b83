//! What a remote handle knows of its cluster: the first one that it has reached.

use crate::identity::Identity;
use crate::wire::Cluster;
use std::io;
use std::sync::Arc;

/// The maximum number of addresses that are kept besides the listed ones. The oldest make room.
const LEARNED_MAX: usize = 64;

pub struct KnownCluster {
    identity: Option<Identity>,
    /// The user's addresses stay, because the servers' own may not work from here.
    listed: Vec<Arc<str>>,
    /// The latest members come first. Earlier ones stay, because the server that told may be behind.
    learned: Vec<Arc<str>>,
    /// The address to try first.
    pub current: Option<Arc<str>>,
}

impl KnownCluster {
    pub fn new(listed: Vec<Arc<str>>) -> Self {
        Self { identity: None, current: listed.first().cloned(), listed, learned: Vec::new() }
    }

    /// Fails if the server that has told this is of another cluster.
    pub fn learn(&mut self, Cluster { identity, addresses, .. }: &Cluster) -> io::Result<()> {
        if self.identity.as_ref().is_some_and(|known| !known.is_of_same_cluster(identity)) {
            return Err(io::Error::other(
                "it belongs to another cluster than the one that this handle has used. After a \
                 restore, make a new handle",
            ));
        }
        self.identity = Some(identity.clone());
        self.learned.retain(|known| addresses.iter().all(|it| **it != **known));
        let members = addresses.iter().filter(|it| !it.is_empty());
        self.learned.splice(..0, members.map(|it| it.as_str().into()));
        self.learned.truncate(LEARNED_MAX);
        Ok(())
    }

    /// Goes on to the next server after one has failed.
    pub fn after(&mut self, failed: &str) -> Option<Arc<str>> {
        let mut all: Vec<&Arc<str>> = Vec::new();
        for address in self.listed.iter().chain(&self.learned) {
            if !all.contains(&address) {
                all.push(address);
            }
        }
        let next = all.iter().skip_while(|it| ****it != *failed).nth(1).or(all.first());
        self.current = next.copied().cloned();
        self.current.clone()
    }
}
