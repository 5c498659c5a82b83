//! Records a run as `cluster --trace` does, for the judges of traces.

use crate::service::KeyValue;
use crate::watch::{Merger, Queue, Record, Recorder, Told, decode};
use crate::watcher::adapted;
use kvraft_debugger::evidence::{self, Finding, Review};
use kvraft_engine::rng::Rng;
use kvraft_engine::types::NodeId;
use kvraft_replica::world::Site;
use std::cell::Cell;
use std::collections::BTreeMap;

thread_local!(static CLOCK: Cell<u64> = const { Cell::new(0) });

/// Each look at the clock takes a microsecond.
fn clock() -> u64 {
    CLOCK.replace(CLOCK.get() + 1)
}

pub struct Tracer {
    pub merger: Merger,
    begins: u64,
    /// Decides when the watcher is slow or loses a connection; none if it never does.
    faults: Option<Rng>,
    /// For each server, the queue, and the time until which the watcher does not read it.
    sources: BTreeMap<NodeId, (Option<Queue>, u64)>,
}

impl Tracer {
    pub fn new(begins: u64, faults: Option<Rng>) -> Self {
        Self { merger: Merger::new(begins * 1000), begins, faults, sources: BTreeMap::new() }
    }

    pub fn trace(&mut self, now: u64, sites: &mut [Site<KeyValue>]) {
        CLOCK.set(now * 1000);
        if now < self.begins || !now.is_multiple_of(10) {
            return;
        }
        let Self { merger, faults, sources, .. } = self;
        // A copy has the id of an earlier site.
        for (_, site) in (1..).zip(sites).filter(|(id, site)| site.id.0 == *id) {
            let (queue, unread_until) = sources.entry(site.id).or_default();
            let fault = faults.as_mut().map(|rng| (rng.below(300), rng.below(500)));
            if queue.take_if(|it| it.is_abandoned() || matches!(fault, Some((0, _)))).is_some() {
                merger.push(site.id, vec![Record { time: 0, told: Told::Broken }]);
            }
            if let Some((1, time)) = fault {
                *unread_until = now + time;
            }
            *unread_until = site.frozen_until.max(*unread_until);
            let records = match &mut site.process {
                _ if now < *unread_until => Vec::new(),
                None => vec![Record { time: clock(), told: Told::Down }],
                Some(process) => {
                    let queue = queue.get_or_insert_with(|| {
                        let bytes_max = if fault.is_some() { 4_000 } else { usize::MAX };
                        let (filled, emptied) = Queue::ends_with(clock, bytes_max);
                        let life = process.origin.incarnation;
                        process.driver.add_watcher(adapted(Box::new(
                            Recorder::new(filled, life).with_calls(),
                        )));
                        emptied
                    });
                    decode(&mut queue.take()).expect("they are records")
                }
            };
            merger.push(site.id, records);
        }
        while let Some(id) = merger.merge().filter(|id| now < sources[id].1) {
            merger.give_up(id);
        }
    }
}

pub fn judged(trace: &str) -> Review {
    let read = evidence::read(trace).unwrap_or_else(|error| panic!("{error}"));
    assert_eq!((read.runs.len(), read.reading.understood), (1, read.reading.lines));
    read.review(&read.runs[0])
}

pub fn sentences<'a>(findings: impl IntoIterator<Item = &'a Finding>) -> Vec<String> {
    findings.into_iter().map(|it| format!("{}: {}", it.record, it.headline.sentence)).collect()
}
