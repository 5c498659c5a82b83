//! The memory of a session, and its limits. A session measures itself from time to time. Near its
//! limit it removes keyframes, and at its limit time stops.

use super::Session;
use super::record::{Happened, Planned};
use super::timeline::Mark;
use crate::sim::{Action, ActionError};
use kvraft_engine::kv::{Command, Text};
use kvraft_engine::meter::Meter;

/// The number of clones of the run for which there is always room, so that a step back stays fast.
const CLONES_MIN: u64 = 4;

/// The most events between two measurements.
const MEASURE_WITHIN: u64 = 1 << 19;

/// The bytes by which an ordinary event makes a run grow. Other growth is counted in this unit.
const EVENT_BYTES: u64 = 64;

/// The approximate bytes of the short texts of an action.
const ACTION_TEXTS: usize = 64;

impl Session {
    /// The approximate bytes that the session holds: the run, its keyframes, and all actions.
    pub fn memory(&self) -> u64 {
        let mut meter = self.measure_present().0;
        self.keyframes.measure(&mut meter);
        meter.total()
    }

    /// Limits the memory used to go back in time to about `bytes`. With less memory, going back
    /// takes longer, because the run is repeated from an earlier keyframe. Two recent keyframes stay
    /// even if they are larger. With 0, only the start stays.
    pub fn keep_memory(&mut self, bytes: u64) {
        self.keyframes.set_limit(bytes..=bytes);
        self.measure_if_over();
    }

    /// Prepares for a run that may last for days. It keeps 16 MiB for going back in time, or up to
    /// 64 MiB if the store is large. It does `compact auto` after 10,000 calls.
    pub fn stay_small(&mut self) {
        self.keyframes.set_limit(16 << 20..=64 << 20);
        self.keep_moments(8192);
        self.compact_after(10_000);
    }

    /// Sets the bytes that the session may need, with room for a snapshot on each server. Near the
    /// limit it removes keyframes, and at the limit it [is full](Self::is_full).
    pub fn limit_memory(&mut self, bytes: u64) {
        self.memory_max = bytes;
        self.keep_within_memory();
    }

    /// That limit; [`MEMORY_MAX`](super::MEMORY_MAX) by default.
    pub fn memory_limit(&self) -> u64 {
        self.memory_max
    }

    /// Whether the run cannot go on for lack of memory. Time then stands still, and actions are
    /// refused. Every earlier moment can still be visited, and the run can be exported.
    pub fn is_full(&self) -> bool {
        self.is_over_limit && self.branch().end <= self.run.place()
    }

    /// Fails if the session is full.
    pub fn ensure_room(&self) -> Result<(), ActionError> {
        if self.is_full() { Err(self.memory_error()) } else { Ok(()) }
    }

    pub(super) fn memory_error(&self) -> ActionError {
        ActionError::MemoryFull { tick: self.world().now(), mebibytes: self.memory_max >> 20 }
    }

    /// Notes a growth by about `events` events, and measures if that is due.
    pub(super) fn count_growth(&mut self, events: u64) {
        self.measure_in = self.measure_in.saturating_sub(events);
        if self.measure_in == 0 {
            self.keep_within_memory();
        }
    }

    /// The growth by an action, in events. Each server may copy its text.
    pub(super) fn growth_by(&self, action: &Action) -> u64 {
        let bytes: usize = texts_of(action).map(Text::len).sum();
        16 + (bytes * (1 + self.world().nodes().len())) as u64 / EVENT_BYTES
    }

    /// The growth by the current branch when it is new, in events. It has copied marks and actions.
    pub(super) fn growth_by_branch(&self) -> u64 {
        let (branch, mut meter) = (self.branch(), Meter::default());
        branch.recording.measure(&mut meter, 0);
        (meter.own() + size_of_val(branch.marks.as_slice()) as u64) / EVENT_BYTES
    }

    /// Measures if a limit may be exceeded, or may no longer be, after a jump or with a new limit.
    pub(super) fn measure_if_over(&mut self) {
        if self.is_over_limit || self.keyframes.is_over_limit() {
            self.keep_within_memory();
        }
    }

    #[cold]
    pub(super) fn keep_within_memory(&mut self) {
        loop {
            let (mut meter, clone_bytes) = self.measure_present();
            let needed = meter.total() + self.world().bytes_for_snapshots();
            let (room, least) = (self.memory_max.saturating_sub(needed), CLONES_MIN * clone_bytes);
            self.is_over_limit = room < least;
            let sizes = self.keyframes.measure(&mut meter);
            // Measuring then takes a few percent of the time, whatever the size.
            self.measure_in = (2 * meter.visits()).min(MEASURE_WITHIN);
            // What a removed keyframe has shared now counts for another one.
            if !self.keyframes.fit(&sizes, clone_bytes, room.max(least)) {
                return;
            }
        }
    }

    /// Counts all but the keyframes. Also returns the bytes that a clone of the run copies.
    fn measure_present(&self) -> (Meter, u64) {
        let mut meter = Meter::default();
        self.run.measure(&mut meter);
        let clone_bytes = meter.own();
        meter.add(self.events.capacity() * size_of::<Happened>());
        for step in &self.origin.steps {
            meter.add(
                size_of_val(step) + step.lines.iter().map(|line| line.len() + 48).sum::<usize>(),
            );
        }
        for branch in &self.branches {
            meter.add(branch.marks.capacity() * size_of::<Mark>());
            branch.recording.measure_with(&mut meter, ACTION_TEXTS, |recorded, meter| {
                texts_of(&recorded.action).for_each(|text| text.measure(meter));
            });
            for planned in &branch.planned {
                meter.add(size_of::<Planned>() + planned.line.len());
            }
        }
        (meter, clone_bytes)
    }
}

/// The values in an action.
fn texts_of(action: &Action) -> impl Iterator<Item = &Text> {
    let submitted = if let Action::Submit { command, .. } = action { Some(command) } else { None };
    let proposed = if let Action::Propose { command, .. } = action { Some(command) } else { None };
    submitted.into_iter().flat_map(Command::values).chain(proposed)
}
