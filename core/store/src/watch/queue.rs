//! The records that wait between a server and one watcher. The server never waits for the watcher:
//! when the queue is full, it tells of a gap and records nothing until the queue has been emptied.

use super::record::{Record, Told, now};
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

/// The maximum number of bytes that wait for one watcher.
const BYTES_MAX: usize = 2 << 20;

/// The interval at which a watcher empties its queue. A killed server loses the records of this time.
pub const INTERVAL: Duration = Duration::from_millis(10);

/// One of the two ends of a queue.
#[derive(Debug)]
pub struct Queue(Arc<Mutex<Waiting>>);

#[derive(Debug)]
pub(super) struct Waiting {
    bytes: Vec<u8>,
    bytes_max: usize,
    /// The time of the last record.
    time: u64,
    is_full: bool,
    clock: fn() -> u64,
    /// Whether the clock has ever gone back.
    was_set_back: bool,
}

impl Queue {
    /// The two ends of a queue whose records get their times from the machine's clock.
    pub fn ends() -> (Self, Self) {
        Self::ends_with(now, BYTES_MAX)
    }

    /// The same with another clock, in microseconds, and another limit.
    pub fn ends_with(clock: fn() -> u64, bytes_max: usize) -> (Self, Self) {
        let waiting = Waiting {
            bytes: Vec::new(),
            bytes_max,
            time: 0,
            is_full: false,
            clock,
            was_set_back: false,
        };
        let waiting = Arc::new(Mutex::new(waiting));
        (Self(waiting.clone()), Self(waiting))
    }

    /// Whether the other end was dropped.
    pub fn is_abandoned(&self) -> bool {
        Arc::strong_count(&self.0) == 1
    }

    /// Takes all records. The last one tells the time.
    pub fn take(&self) -> Vec<u8> {
        let mut waiting = self.open();
        waiting.encode(Told::Tick);
        waiting.is_full = false;
        std::mem::take(&mut waiting.bytes)
    }

    /// The queue, for records that all happen now.
    pub(super) fn open(&self) -> MutexGuard<'_, Waiting> {
        let mut waiting = kvraft_replica::locked(&self.0);
        let time = (waiting.clock)();
        if time < waiting.time && !std::mem::replace(&mut waiting.was_set_back, true) {
            waiting.encode(Told::OtherClock);
        }
        waiting.time = waiting.time.max(time);
        waiting
    }
}

impl Waiting {
    pub(super) fn time(&self) -> u64 {
        self.time
    }

    pub(super) fn is_full(&self) -> bool {
        self.is_full
    }

    /// Adds a record, unless the queue is full.
    pub(super) fn push(&mut self, told: Told) {
        if !self.is_full {
            self.encode(told);
            if self.bytes.len() > self.bytes_max {
                self.give_up();
            }
        }
    }

    /// Tells of a gap, and takes no more records until the queue has been emptied.
    pub(super) fn give_up(&mut self) {
        if !std::mem::replace(&mut self.is_full, true) {
            self.encode(Told::Gap);
        }
    }

    fn encode(&mut self, told: Told) {
        let record = Record { time: self.time, told };
        kvraft_replica::codec::put(&mut self.bytes, &record);
    }
}
