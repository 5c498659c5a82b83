//! All that decides what may become of the entries at one moment of a run.

use super::{Log, Logs, rank};
use crate::sim::{Address, InFlight, Node, Packet, Status, World};
use kvraft_engine::raft::{Entry, Message, Role, Write};
use kvraft_engine::types::{EntryId, LogIndex, Term};

/// The most entries of a log that not every disk has.
const ENTRIES_MAX: u64 = 10_000;

/// The logs of a cluster, and the entries that are on their way.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Moment {
    /// The logs in memory, each with its server's term.
    pub logs: Logs,
    /// The logs on the disks.
    pub disks: Vec<Vec<u64>>,
    pub(super) offers: Vec<Offer>,
}

/// A log of which some servers may get a prefix without a further election.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Offer {
    pub log: Vec<u64>,
    /// The servers, as bits from 0.
    pub to: u32,
    /// The term of the leader that has this log, and may append to it. 0 for a message or a write.
    pub led: u64,
}

impl Moment {
    /// Given logs. No message is on its way, and all entries are on disk.
    pub fn of_logs(given: &Logs) -> Self {
        let mut logs = given.clone();
        for (log, start) in logs.servers.iter_mut().zip(given.starts()) {
            log.term = Some(start.term);
            // After its restart, a leader is a follower.
            log.is_leader &= !log.is_down;
        }
        let mut offers = Vec::new();
        for (at, leader) in logs.servers.iter().enumerate().filter(|(_, log)| log.is_leader) {
            // A default term must prove no fate. So a leader has its highest possible term, and each
            // other server its lowest.
            let led = given.highest_term_of(at, leader.term.unwrap_or(0));
            let may_follow = |log: &Log| log.term.unwrap_or_else(|| rank(&log.terms).0) <= led;
            let followers = (0..).zip(&given.servers).filter(|(_, log)| may_follow(log));
            let to = followers.map(|(at, _)| 1 << at).sum();
            offers.push(Offer { log: leader.terms.clone(), to, led });
        }
        Self { disks: logs.servers.iter().map(|log| log.terms.clone()).collect(), logs, offers }
    }

    /// None unless all servers are the only voters in every log, or if the logs differ for too long.
    /// `committed` gives the term of a committed entry, also after a snapshot has replaced it.
    pub(crate) fn of_world(
        world: &World,
        committed: &dyn Fn(LogIndex) -> Option<Term>,
    ) -> Option<Self> {
        let nodes = world.nodes();
        let reader = Reader { base: common_base(nodes, committed), committed };
        let mut moment = Self { logs: Logs::default(), disks: Vec::new(), offers: Vec::new() };
        moment.logs.base = reader.base;
        for (at, node) in nodes.iter().enumerate() {
            let (raft, disk) = (node.raft(), node.disk().durable());
            let log = raft.log();
            let after = log.after(log.base().index.max(LogIndex(reader.base)), usize::MAX);
            let terms = reader.log(log.base(), &mut after.iter())?;
            let snapshot = disk.snapshot.as_ref().map_or(EntryId::ZERO, |it| it.last);
            let mut written =
                reader.log(snapshot, &mut disk.log.iter().skip(reader.skipped(snapshot)))?;
            moment.disks.push(written.clone());
            for (write, _) in node.disk().queue() {
                match write {
                    Write::Log { first, entries } => {
                        reader.replace(&mut written, first.0 - 1, entries);
                    }
                    Write::Snapshot(it) if !reader.has(&written, it.last) => {
                        written = reader.up_to(it.last)?;
                    }
                    Write::Snapshot(_)
                    | Write::HardState { .. }
                    | Write::Founders(_)
                    | Write::Cluster(_) => continue,
                }
                moment.offers.push(Offer { log: written.clone(), to: 1 << at, led: 0 });
            }
            let term = raft.current_term();
            let is_leader = node.status() != Status::Crashed && may_lead(node, world);
            if is_leader {
                let to =
                    (0..).zip(nodes).filter(|(_, it)| it.disk().durable().current_term <= term);
                moment.offers.push(Offer {
                    log: terms.clone(),
                    to: to.map(|(at, _)| 1 << at).sum(),
                    led: term.0,
                });
            }
            moment.logs.servers.push(Log {
                terms,
                term: Some(term.0),
                is_leader,
                is_down: node.status() == Status::Crashed,
                ..Log::default()
            });
        }
        moment.add_messages(world, &reader)?;
        Some(moment)
    }

    /// A message may continue the entries of another one, so this repeats until none is left that fits.
    fn add_messages(&mut self, world: &World, reader: &Reader<'_>) -> Option<()> {
        let mut left: Vec<_> = world.messages().collect();
        loop {
            let mut later = Vec::new();
            for &message in &left {
                let (Packet::Raft(envelope), Address::Server(to)) = (&message.parcel, message.to)
                else {
                    continue;
                };
                if envelope.term < world.node(to)?.disk().durable().current_term {
                    continue;
                }
                let log = if let Message::AppendEntries { prev, entries, .. } = &envelope.message {
                    let Some(mut log) =
                        self.paths().find(|log| reader.has(log, *prev)).map(<[u64]>::to_vec)
                    else {
                        later.push(message);
                        continue;
                    };
                    reader.replace(&mut log, prev.index.0, entries);
                    log
                } else if let Message::InstallSnapshot { last, .. } = envelope.message {
                    reader.up_to(last)?
                } else {
                    continue;
                };
                self.offers.push(Offer { log, to: 1 << (to.0 - 1), led: 0 });
            }
            if later.len() == left.len() {
                return Some(());
            }
            left = later;
        }
    }

    /// Every log that it has.
    pub(super) fn paths(&self) -> impl Iterator<Item = &[u64]> {
        let in_memory = self.logs.servers.iter().map(|log| &log.terms);
        in_memory
            .chain(&self.disks)
            .chain(self.offers.iter().map(|offer| &offer.log))
            .map(Vec::as_slice)
    }
}

/// Whether a server leads, or has been granted the votes that it needs.
fn may_lead(node: &Node, world: &World) -> bool {
    let votes = match node.raft().role() {
        Role::Leader(_) => return true,
        Role::Candidate { votes } => votes,
        Role::Follower { .. } | Role::PreCandidate { .. } => return false,
    };
    let vote = (node.raft().current_term(), Some(node.id()));
    let has_voted = |voter: &&Node| {
        // The response to a vote waits for the disk.
        let is_written = |write: &Write<_>| matches!(*write, Write::HardState { current_term, voted_for } if (current_term, voted_for) == vote);
        let is_granted = |message: &InFlight| {
            let Packet::Raft(envelope) = &message.parcel else { return false };
            let is_grant =
                matches!(envelope.message, Message::RequestVoteResponse { granted: true });
            is_grant && envelope.from == voter.id() && (envelope.term, Some(envelope.to)) == vote
        };
        let disk = voter.disk();
        votes.contains(&voter.id())
            || (disk.durable().current_term, disk.durable().voted_for) == vote
            || disk.queue().any(|(write, _)| is_written(write))
            || world.messages().any(is_granted)
    };
    2 * world.nodes().iter().filter(has_voted).count() > world.nodes().len()
}

/// The number of committed entries that every server has in memory and on its disk.
fn common_base(nodes: &[Node], committed: &dyn Fn(LogIndex) -> Option<Term>) -> u64 {
    let compacted = nodes
        .iter()
        .map(|node| node.disk().durable().snapshot.as_ref().map_or(0, |it| it.last.index.0));
    let is_everywhere = |index: u64| {
        let id = committed(LogIndex(index)).map(|term| EntryId::new(LogIndex(index), term));
        id.is_some_and(|id| {
            nodes.iter().all(|node| node.disk().holds(id) && node.raft().log().covers(id))
        })
    };
    let (mut base, mut beyond) = (compacted.min().unwrap_or(0), nodes[0].disk().last_index().0 + 1);
    while base + 1 < beyond {
        let middle = base.midpoint(beyond);
        if is_everywhere(middle) {
            base = middle;
        } else {
            beyond = middle;
        }
    }
    base
}

/// Reads logs as the terms of their entries after `base`.
struct Reader<'a> {
    base: u64,
    committed: &'a dyn Fn(LogIndex) -> Option<Term>,
}

impl Reader<'_> {
    fn len(&self, index: u64) -> usize {
        usize::try_from(index.saturating_sub(self.base)).unwrap_or(usize::MAX)
    }

    /// The number of entries after a snapshot that are not after `base`.
    fn skipped(&self, snapshot: EntryId) -> usize {
        usize::try_from(self.base.saturating_sub(snapshot.index.0)).unwrap_or(usize::MAX)
    }

    /// The entries of a snapshot.
    fn up_to(&self, last: EntryId) -> Option<Vec<u64>> {
        if last.index.0 > self.base + ENTRIES_MAX {
            return None;
        }
        (self.base + 1..=last.index.0)
            .map(|index| Some((self.committed)(LogIndex(index))?.0))
            .collect()
    }

    fn log<C>(
        &self,
        snapshot: EntryId,
        entries: &mut dyn Iterator<Item = &Entry<C>>,
    ) -> Option<Vec<u64>> {
        let mut terms = self.up_to(snapshot)?;
        terms.extend(entries.map(|entry| entry.term.0));
        (terms.len() as u64 <= ENTRIES_MAX).then_some(terms)
    }

    fn has(&self, log: &[u64], id: EntryId) -> bool {
        if id.index.0 > self.base {
            return log.get(self.len(id.index.0) - 1) == Some(&id.term.0);
        }
        (self.committed)(id.index).is_none_or(|term| term == id.term)
    }

    /// Replaces all that follows the index `prev`. Entries that differ from the committed ones change nothing.
    fn replace<C>(&self, log: &mut Vec<u64>, prev: u64, entries: &[Entry<C>]) {
        log.truncate(self.len(prev));
        for (index, entry) in (prev + 1..).zip(entries) {
            if index > self.base {
                log.push(entry.term.0);
            } else if !self.has(log, EntryId::new(LogIndex(index), entry.term)) {
                return;
            }
        }
    }
}
