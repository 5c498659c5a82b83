//! Makes one run of the records of several servers. It has no input or output of its own.
//!
//! A record gets its time before the server acts on it, and all servers read the same clock. So
//! the order of times respects every cause, and a record is written once each server has told of a
//! later time. A server that falls silent is not waited for; its records are written when they come.
//! If the beginning of a request is missing for that reason, or because its sender was killed, the
//! other lines of that request are left out: no message is ever received before it is sent.

use super::history::History;
use super::lines::{self, Lines};
use super::record::{Extent, Fact, Record, Told, Way};
use kvraft_engine::types::NodeId;
use std::collections::{BTreeMap, VecDeque};
use std::time::Duration;

/// The time after which a server counts as silent.
pub const PATIENCE: Duration = Duration::from_millis(500);
/// A silent server has caught up when it is at most this far behind, in microseconds.
const CAUGHT_UP: u64 = 100_000;
/// The time for which a gap is news, in microseconds.
const LATELY: u64 = 5_000_000;

/// The run while it is written.
#[derive(Debug)]
pub struct Merger {
    /// The time at which the run began.
    origin: u64,
    sources: BTreeMap<NodeId, Source>,
    /// The requests that wait for their responses, by their fingerprints.
    requests: BTreeMap<u64, Open>,
    /// The number of requests so far.
    sent: u64,
    /// The last entry after which a part of the store was written.
    stored: u64,
    history: History,
    out: Lines,
}

#[derive(Debug, Default)]
#[expect(clippy::struct_excessive_bools, reason = "each is learned by itself")]
struct Source {
    records: VecDeque<Record>,
    is_silent: bool,
    /// Whether the trace shows its silence as a pause.
    is_paused: bool,
    /// Whether it may run on another machine.
    is_elsewhere: bool,
    /// Its life; none before it was seen, and while it is down.
    life: Option<u64>,
    is_down: bool,
    /// Whether its last line was a gap.
    is_in_gap: bool,
    /// The time until which it counts as too fast for this watcher.
    behind_until: u64,
}

#[derive(Debug)]
struct Open {
    /// Its number in the trace.
    number: u64,
    from: NodeId,
    is_received: bool,
}

impl Merger {
    /// A run that begins at this time.
    pub fn new(origin: u64) -> Self {
        Self {
            origin,
            sources: BTreeMap::new(),
            requests: BTreeMap::new(),
            sent: 0,
            stored: 0,
            history: History::default(),
            out: Lines { text: lines::RUN.to_owned(), time: 0 },
        }
    }

    /// Takes in the next records of a server, which belongs to the run from now on.
    pub fn push(&mut self, server: NodeId, records: Vec<Record>) {
        self.sources.entry(server).or_default().records.extend(records);
    }

    /// Whether records of a server wait to be written.
    pub fn has_records(&self, server: NodeId) -> bool {
        self.sources.get(&server).is_some_and(|it| !it.records.is_empty())
    }

    /// Writes all records whose order is certain. Returns the server whose next record is needed.
    pub fn merge(&mut self) -> Option<NodeId> {
        loop {
            // A server without records comes first, because none is less than any time.
            let heads =
                self.sources.iter().filter(|(_, it)| !it.is_silent || !it.records.is_empty());
            let (_, server) =
                heads.map(|(id, it)| (it.records.front().map(|it| it.time), *id)).min()?;
            let Some(record) = self.source(server).records.pop_front() else { return Some(server) };
            self.write(server, record);
        }
    }

    /// No longer waits for a server, until it has caught up with the others.
    pub fn give_up(&mut self, server: NodeId) {
        let source = self.source(server);
        if !std::mem::replace(&mut source.is_silent, true) {
            // The thread that tells the time also runs Raft. So on this machine, a server that is
            // connected and silent does nothing; of any other, only the silence is known.
            source.is_paused = source.life.is_some() && !source.is_in_gap && !source.is_elsewhere;
            let event = if source.is_paused { "pause" } else { "say" };
            self.out.of(server, event, format_args!(r#","text":"{server} has fallen silent.""#));
        }
    }

    /// The servers that are not waited for.
    pub fn silent(&self) -> Vec<NodeId> {
        self.sources.iter().filter(|(_, it)| it.is_silent).map(|(id, _)| *id).collect()
    }

    /// The servers that have lately dropped records, because this watcher is too slow.
    pub fn behind(&self) -> Vec<NodeId> {
        let sources = self.sources.iter().filter(|(_, it)| self.out.time < it.behind_until);
        sources.map(|(id, _)| *id).collect()
    }

    /// Whether no server is known to run.
    pub fn is_quiet(&self) -> bool {
        self.sources.values().all(|it| it.is_silent || it.is_down)
    }

    /// The time up to which the run is written, in microseconds since it began.
    pub fn now(&self) -> u64 {
        self.out.time
    }

    /// Takes the lines that were written.
    pub fn take(&mut self) -> String {
        std::mem::take(&mut self.out.text)
    }

    fn source(&mut self, server: NodeId) -> &mut Source {
        self.sources.entry(server).or_default()
    }

    fn write(&mut self, server: NodeId, Record { time, told }: Record) {
        let time = time.saturating_sub(self.origin);
        self.out.time = self.out.time.max(time);
        if self.source(server).is_silent && self.out.time - time < CAUGHT_UP {
            let source = self.source(server);
            source.is_silent = false;
            let event = if std::mem::take(&mut source.is_paused) { "resume" } else { "say" };
            self.out.of(server, event, format_args!(r#","text":"{server} is no longer silent.""#));
        }
        match told {
            Told::Begin { life } => {
                if self.source(server).life != Some(life) {
                    if self.source(server).life.is_some() {
                        self.down(server);
                    }
                    let source = self.source(server);
                    (source.life, source.is_down, source.is_in_gap) = (Some(life), false, false);
                    self.out.of(server, "start", "");
                }
                self.gap(server);
            }
            Told::Tick => {}
            Told::Gap => {
                self.source(server).behind_until = self.out.time + LATELY;
                self.gap(server);
            }
            Told::Broken => self.gap(server),
            Told::End | Told::Down => self.down(server),
            Told::Removed => {
                let source = self.source(server);
                (source.life, source.is_down) = (None, true);
                self.out.removed(server);
                self.abandon(server);
            }
            Told::OtherClock => {
                self.source(server).is_elsewhere = true;
                self.history.doubt_all(&mut self.out);
            }
            Told::Fact(fact) => self.fact(server, &fact),
            Told::Message(print, way) => self.message(server, print, &way),
            Told::Called(ticket, operation) => {
                self.history.called((server, ticket), operation, time, &mut self.out);
            }
            Told::Replied(ticket, outcome) => {
                self.history.replied((server, ticket), outcome, time, &mut self.out);
            }
        }
    }

    fn gap(&mut self, server: NodeId) {
        let source = self.source(server);
        if !source.is_down && !std::mem::replace(&mut source.is_in_gap, true) {
            self.out.of(server, "gap", "");
            self.abandon(server);
        }
    }

    fn down(&mut self, server: NodeId) {
        let source = self.source(server);
        source.life = None;
        if !std::mem::replace(&mut source.is_down, true) {
            // At time 0, a crash of a server that never started would be ignored.
            self.out.time = self.out.time.max(1);
            self.out.of(server, "crash", "");
            self.abandon(server);
        }
    }

    /// Ends the requests and the calls whose ends a server will not tell.
    fn abandon(&mut self, server: NodeId) {
        for (_, open) in self.requests.extract_if(.., |_, open| open.from == server) {
            self.out.message(server, open.number, &Way::Lost);
        }
        self.history.abandon(server, &mut self.out);
    }

    fn fact(&mut self, server: NodeId, fact: &Fact) {
        if let Fact::State(..) = fact {
            self.source(server).is_in_gap = false;
        } else if let Fact::Applied(index, _, write) = fact {
            self.history.applied(*index, write.as_ref(), &mut self.out);
        } else if let Fact::Store(store) = fact {
            self.history.store(store, &mut self.out);
            // Each server tells the same changes.
            if store.extent == Extent::Changed {
                if store.index <= self.stored {
                    return;
                }
                self.stored = store.index;
            }
        }
        self.out.fact(server, fact);
    }

    fn message(&mut self, server: NodeId, print: u64, way: &Way) {
        let number = match way {
            Way::Sent(..) => {
                self.sent += 1;
                let open = Open { number: self.sent, from: server, is_received: false };
                self.requests.insert(print, open);
                Some(self.sent)
            }
            Way::Received => self.requests.get_mut(&print).and_then(|open| {
                (!std::mem::replace(&mut open.is_received, true)).then_some(open.number)
            }),
            Way::Answered(_) => {
                self.requests.get(&print).filter(|open| open.is_received).map(|open| open.number)
            }
            Way::Returned(_) | Way::Lost => self.requests.remove(&print).map(|open| open.number),
        };
        if let Some(number) = number {
            self.out.message(server, number, way);
        }
    }
}
