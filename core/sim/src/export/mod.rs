//! Exports a run for other tools: as a trace for a TLA+ specification, in the vocabulary of
//! etcd-io/raft ([`etcd`]), and as a log with vector clocks for ShiViz ([`shiviz`]). Both are
//! derived from the events while the run is repeated, and do not change it.

mod on_the_way;

pub mod etcd;

pub mod shiviz;

use crate::session::{EVENTS_KEPT, Session};
use etcd::Etcd;
use shiviz::ShiViz;
use std::collections::VecDeque;

/// The formats for exporting a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Format {
    /// JSON Lines in the vocabulary of etcd-io/raft's trace validation: see [`etcd`].
    Etcd,
    /// ShiViz's log with vector clocks: see [`shiviz`].
    ShiViz,
}

impl Format {
    /// All formats.
    pub const ALL: [Self; 2] = [Self::Etcd, Self::ShiViz];

    /// The name, one word in lower case.
    pub fn word(self) -> &'static str {
        match self {
            Self::Etcd => "etcd",
            Self::ShiViz => "shiviz",
        }
    }

    /// The format with this name.
    pub fn of(word: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|format| format.word() == word)
    }
}

/// The records of a session's run, from its start (or the first moment that can still be reached,
/// see [`Session::set_workload`]) to the current moment of the session. Each record has one or two
/// lines, without the line end of the last. The run is repeated in a session of its own, only as
/// far as records are asked for.
#[derive(Debug)]
pub struct Export {
    again: Session,
    /// The number of events in the run.
    end: u64,
    writer: Writer,
    /// Records that are written but not yet asked for.
    records: VecDeque<String>,
}

impl Export {
    /// Starts with the current moment of a session.
    pub fn new(session: &Session, format: Format) -> Self {
        let end = session.event_count();
        let mut again = session.clone();
        // The copy needs only the start of its past.
        again.seek_event(0);
        again.keep_memory(0);
        again.keep_events(EVENTS_KEPT);
        let mut records = VecDeque::new();
        let writer = match format {
            Format::Etcd => Writer::Etcd(Etcd::new(again.world(), &mut records)),
            Format::ShiViz => Writer::ShiViz(ShiViz::new(session.world(), &mut records)),
        };
        Self { again, end, writer, records }
    }
}

impl Iterator for Export {
    type Item = String;

    fn next(&mut self) -> Option<String> {
        while self.records.is_empty() && self.again.event_count() < self.end {
            let (before, now) = (self.again.event_count(), self.again.world().now());
            // A long time without events is not the end. But if time does not advance either,
            // nothing is scheduled.
            if !self.again.step() && self.again.world().now() == now {
                break;
            }
            let (world, happened) = (self.again.world(), self.again.events_since(before));
            let now = world.now();
            let events: Vec<_> = happened.map(|(_, happened)| &happened.event).collect();
            match &mut self.writer {
                Writer::Etcd(writer) => writer.write(world, &events, &mut self.records),
                Writer::ShiViz(writer) => writer.write(now, &events, &mut self.records),
            }
        }
        self.records.pop_front()
    }
}

/// The state that the next records depend on.
#[derive(Debug)]
enum Writer {
    Etcd(Etcd),
    ShiViz(ShiViz),
}

#[cfg(test)]
mod tests;
