//! Moves through a recorded run in both directions.

use super::exchange::Exchanges;
use super::moment::{Phase, Picture};
use crate::evidence::entries::Entries;
use crate::evidence::record::Role;
use crate::evidence::run::TestRun;
use crate::types::NodeId;

/// The maximum number of pictures that are kept to seek from, besides the first.
const KEYFRAMES: usize = 32;

/// A record that changes the phase of a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PhaseChange {
    /// The position of the record.
    pub record: usize,
    /// The server.
    pub server: NodeId,
    /// Its phase before the record.
    pub before: Phase,
    /// Its phase after it. Never equal to `before`.
    pub after: Phase,
}

impl PhaseChange {
    /// Whether the server takes this role, or takes it again in another term.
    pub fn becomes(&self, role: Role) -> bool {
        let Self { before, after, .. } = self;
        after.role == Some(role) && (before.role, before.term) != (after.role, after.term)
    }
}

/// The index of one run, with its current picture.
#[derive(Clone, Debug)]
pub struct Replay {
    exchanges: Exchanges,
    changes: Vec<PhaseChange>,
    /// The pictures after 0, `apart`, 2 × `apart` … records. Never empty.
    keyframes: Vec<Picture>,
    apart: usize,
    picture: Picture,
}

impl Replay {
    /// Reads a run once. The picture is that of its end.
    pub fn new(run: &TestRun, entries: &Entries) -> Self {
        let exchanges = Exchanges::new(run);
        let apart = run.records.len() / KEYFRAMES + 1;
        let mut picture = Picture::new(run);
        let mut keyframes = vec![picture.clone()];
        let mut phases = vec![Phase::default(); picture.servers.len()];
        let mut changes = Vec::new();
        for record in 0..run.records.len() {
            if let Some(server) = picture.advance(run, entries, exchanges.of(record)) {
                let after = picture.phase(run, server);
                let before = std::mem::replace(&mut phases[(server.0 - run.first) as usize], after);
                if before != after {
                    changes.push(PhaseChange { record, server, before, after });
                }
            }
            if picture.records.is_multiple_of(apart) {
                keyframes.push(picture.clone());
            }
        }
        Self { exchanges, changes, keyframes, apart, picture }
    }

    /// Goes to the moment after a number of records, or to the end. `run` and `entries` must be
    /// those given to [`Replay::new`].
    pub fn seek(&mut self, run: &TestRun, entries: &Entries, records: usize) -> &Picture {
        let records = records.min(run.records.len());
        let keyframe = &self.keyframes[records / self.apart];
        if !(keyframe.records..=records).contains(&self.picture.records) {
            self.picture.clone_from(keyframe);
        }
        for record in self.picture.records..records {
            self.picture.advance(run, entries, self.exchanges.of(record));
        }
        &self.picture
    }

    /// The current picture.
    pub fn picture(&self) -> &Picture {
        &self.picture
    }

    /// The requests of the run, with their responses.
    pub fn exchanges(&self) -> &Exchanges {
        &self.exchanges
    }

    /// The changes of all servers, in the order of the records.
    pub fn changes(&self) -> &[PhaseChange] {
        &self.changes
    }

    /// The change that a record makes.
    pub fn change_at(&self, record: usize) -> Option<&PhaseChange> {
        let found = self.changes.binary_search_by_key(&record, |change| change.record);
        self.changes.get(found.ok()?)
    }
}
