//! `/metrics`, in the text format of Prometheus.

use super::reply::{self, Reply};
use crate::status::Status;
use hyper::StatusCode;
use std::collections::BTreeMap;
use std::fmt::{self, Display, Write};
use std::sync::{Mutex, MutexGuard};
use std::time::Duration;

const VERBS: [&str; 4] = ["get", "put", "append", "delete"];

/// The upper bounds of the buckets of a histogram, in microseconds.
const BOUNDS: [u64; 13] = [
    250, 500, 1_000, 2_500, 5_000, 10_000, 25_000, 50_000, 100_000, 250_000, 500_000, 1_000_000,
    5_000_000,
];

/// What the HTTP server counts.
#[derive(Default)]
pub struct Counters(Mutex<Counts>);

#[derive(Default)]
struct Counts {
    responses: BTreeMap<StatusCode, u64>,
    /// In the order of `VERBS`.
    calls: [Histogram; VERBS.len()],
}

#[derive(Default)]
struct Histogram {
    /// Each duration is in one bucket only. The last one has no bound.
    buckets: [u64; BOUNDS.len() + 1],
    sum: Duration,
}

impl Counters {
    fn counts(&self) -> MutexGuard<'_, Counts> {
        kvraft_replica::locked(&self.0)
    }

    pub fn count_response(&self, status: StatusCode) {
        *self.counts().responses.entry(status).or_default() += 1;
    }

    pub fn count_call(&self, verb: &str, took: Duration) {
        let Some(at) = VERBS.iter().position(|known| *known == verb) else { return };
        let bucket = BOUNDS.partition_point(|bound| Duration::from_micros(*bound) < took);
        let histogram = &mut self.counts().calls[at];
        histogram.buckets[bucket] += 1;
        histogram.sum += took;
    }

    pub fn reply(&self, status: &Status, connections: usize) -> Reply {
        let mut text = String::new();
        let written = of_server(&mut text, status, connections as u64);
        written.and_then(|()| self.counts().write(&mut text)).expect("a string grows");
        reply::content("text/plain; version=0.0.4; charset=utf-8", text)
    }
}

impl Counts {
    fn write(&self, text: &mut String) -> fmt::Result {
        let name = "http_responses_total";
        head(text, name, "counter", "Responses by their status code.")?;
        for (status, count) in &self.responses {
            writeln!(text, "kvraft_{name}{{code=\"{}\"}} {count}", status.as_u16())?;
        }
        let name = "call_duration_seconds";
        head(text, name, "histogram", "The time from a call to its result.")?;
        for (verb, Histogram { buckets, sum }) in VERBS.iter().zip(&self.calls) {
            let bounds = BOUNDS.map(|it| Duration::from_micros(it).as_secs_f64().to_string());
            let mut count = 0;
            for (bound, more) in bounds.iter().map(String::as_str).chain(["+Inf"]).zip(buckets) {
                count += more;
                writeln!(text, "kvraft_{name}_bucket{{op=\"{verb}\",le=\"{bound}\"}} {count}")?;
            }
            writeln!(text, "kvraft_{name}_sum{{op=\"{verb}\"}} {}", sum.as_secs_f64())?;
            writeln!(text, "kvraft_{name}_count{{op=\"{verb}\"}} {count}")?;
        }
        Ok(())
    }
}

fn of_server(text: &mut String, status: &Status, connections: u64) -> fmt::Result {
    let counted = &status.metrics;
    let voters = status.members.iter().filter(|seat| seat.is_voter).count() as u64;
    for (name, help, value) in [
        ("is_leader", "1 if this server is leader.", u64::from(status.leader == Some(status.id))),
        ("has_leader", "1 if it knows a leader.", u64::from(status.leader.is_some())),
        ("term", "Its term.", status.term.0),
        ("last_index", "The index of its last entry.", status.last.index.0),
        ("commit_index", "The last entry that it knows to be committed.", status.commit.0),
        ("applied_index", "The last entry that it has applied.", status.applied.0),
        ("snapshot_index", "The last entry that its snapshot covers.", status.snapshot.0),
        ("voters", "Members with a vote.", voters),
        ("keys", "Keys in its store.", status.keys),
        ("data_bytes", "The size of its data, as the quota counts it.", status.bytes),
        ("quota_bytes", "The size beyond which it refuses growth.", status.quota),
        ("has_problem", "1 if its status has a problem.", status.problem.is_some().into()),
        ("sessions", "Sessions of clients.", counted.sessions),
        ("log_bytes", "The size of its log.", counted.log_bytes),
        ("snapshot_bytes", "The size of its snapshot.", counted.snapshot_bytes),
        ("calls_waiting", "Calls without a result yet.", counted.waiting),
        ("http_connections", "Open connections of clients.", connections),
        ("calls_forwarded_total", "Calls passed to a leader.", counted.forwarded),
        ("elections_total", "Elections that it has started.", counted.elections),
        ("leader_changes_total", "New leaders that it has learned of.", counted.leader_changes),
        ("messages_sent_total", "Messages queued for peers.", counted.messages_sent),
        ("messages_dropped_total", "Messages that no peer could take.", counted.messages_dropped),
        ("messages_received_total", "Messages from peers.", counted.messages_received),
        ("snapshots_total", "Snapshots taken or installed.", counted.snapshots),
        ("syncs_total", "Groups of writes synced.", counted.syncs),
    ] {
        single(text, name, help, value)?;
    }
    single(text, "sync_seconds_total", "The time spent on syncs.", counted.sync_time.as_secs_f64())
}

fn single(text: &mut String, name: &str, help: &str, value: impl Display) -> fmt::Result {
    head(text, name, if name.ends_with("_total") { "counter" } else { "gauge" }, help)?;
    writeln!(text, "kvraft_{name} {value}")
}

fn head(text: &mut String, name: &str, kind: &str, help: &str) -> fmt::Result {
    writeln!(text, "# HELP kvraft_{name} {help}\n# TYPE kvraft_{name} {kind}")
}
