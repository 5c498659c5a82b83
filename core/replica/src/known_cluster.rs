//! What a remote handle knows of its cluster: the first one that it has reached.

use crate::identity::Identity;
use crate::wire::Cluster;
use std::collections::BTreeSet;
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
    reaches_learned: bool,
    /// How often all listed addresses have failed.
    rounds: usize,
    /// The address to try first.
    pub current: Option<Arc<str>>,
}

impl KnownCluster {
    pub fn new(mut listed: Vec<Arc<str>>) -> Self {
        let mut seen = BTreeSet::new();
        listed.retain(|address| seen.insert(address.clone()));
        Self {
            identity: None,
            current: listed.first().cloned(),
            listed,
            learned: Vec::new(),
            reaches_learned: false,
            rounds: 0,
        }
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
        let members = addresses.iter().filter(|it| !it.is_empty());
        self.learned.splice(..0, members.map(|it| it.as_str().into()));
        let mut seen: BTreeSet<_> = self.listed.iter().cloned().collect();
        self.learned.retain(|address| seen.insert(address.clone()));
        self.learned.truncate(LEARNED_MAX);
        Ok(())
    }

    /// A server of the cluster has been reached at this address.
    pub fn confirm(&mut self, address: &Arc<str>) {
        self.reaches_learned |= !self.listed.contains(address);
    }

    /// Goes on to the next server after one has failed. Until a learned address has worked, each round
    /// tries only one: behind a proxy, they would take all the time of a call.
    pub fn after(&mut self, failed: &Arc<str>) -> Option<Arc<str>> {
        let (listed, learned) = (&self.listed, &self.learned);
        let later = if self.reaches_learned { learned.as_slice() } else { &[] };
        let mut next = listed.iter().chain(later).skip_while(|it| *it != failed).nth(1);
        if next.is_none() && listed.contains(failed) {
            next = learned.get(self.rounds % learned.len().max(1));
            self.rounds += 1;
        }
        self.current = next.or(listed.first()).cloned();
        self.current.clone()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn learned_addresses_take_turns_until_one_has_worked() {
        let mut known = KnownCluster::new(["A", "B", "A"].map(Arc::from).into());
        known.learned = ["x", "y"].map(Arc::from).into();
        let order = |known: &mut KnownCluster| {
            let all = std::iter::successors(Some("A".into()), |failed| known.after(failed));
            all.take(6).collect::<Vec<_>>().concat()
        };
        assert_eq!(order(&mut known), "ABxABy");
        known.confirm(&"y".into());
        assert_eq!(order(&mut known), "ABxyAB");
    }
}
