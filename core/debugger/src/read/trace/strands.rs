//! Divides the traces of single servers into strands, and finds those that belong to one run.

use super::header::{HOUR, unit_of};
use super::object::Object;
use std::collections::BTreeMap;

/// The steps of a message, in their order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Leg {
    Sent,
    Received,
    Answered,
    Returned,
}

#[derive(Clone, Copy)]
pub(super) struct Line<'a> {
    pub(super) file: &'a str,
    pub(super) number: u32,
    pub(super) text: &'a str,
    /// The power of ten that turns its times into microseconds.
    pub(super) unit: i32,
    /// In microseconds, by the clock of its server.
    pub(super) time: Option<u64>,
    pub(super) message: Option<(u64, Leg)>,
}

/// The lines of one run that one clock has timed.
#[derive(Default)]
pub(super) struct Strand<'a> {
    /// Its `run` line.
    pub(super) header: Option<&'a str>,
    test: String,
    /// A bit for each server that has lines in it.
    pub(super) servers: u128,
    pub(super) has_calls: bool,
    has_start: bool,
    /// Whether it begins with a `gap`, and so says that its server has had lines before.
    goes_on: bool,
    pub(super) lines: Vec<Line<'a>>,
}

impl<'a> Strand<'a> {
    /// Its first and its last time, if those are dates.
    pub(super) fn dates(&self) -> Option<(u64, u64)> {
        let mut times = self.lines.iter().filter_map(|line| line.time);
        let first = times.next().filter(|first| *first > HOUR)?;
        Some((first, times.next_back().unwrap_or(first)))
    }

    fn take(&mut self, kind: &str, object: &Object<'_>, line: Line<'a>) {
        let leg = match kind {
            "send" => Some(Leg::Sent),
            "receive" | "recv" => Some(Leg::Received),
            "answer" | "done" => Some(Leg::Answered),
            "back" | "lost" => Some(Leg::Returned),
            _ => None,
        };
        let server = object.get(&["s"]).and_then(|server| server.count().ok());
        if let Some(server) = server.filter(|_| !["say", "decision", "call"].contains(&kind)) {
            self.servers |= 1_u128.checked_shl(server).unwrap_or(0);
        }
        self.has_calls |= kind == "call";
        self.goes_on |= kind == "gap" && self.lines.is_empty();
        self.has_start |= kind == "start";
        let time = object.get(&["t"]).and_then(|time| time.scaled(line.unit).ok());
        let message = object.get(&["m"]).and_then(|id| id.id().ok()).zip(leg);
        self.lines.push(Line { time, message, ..line });
    }
}

/// The runs of a file. A line that a killed server has left unfinished is left out.
fn of_file<'a>(file: &'a str, trace: &'a str) -> Vec<Strand<'a>> {
    let (mut strands, mut unit) = (vec![Strand::default()], unit_of(&Object::default()));
    let lines = trace.split('\n').flat_map(|line| line.trim_end_matches('\r').split('\r'));
    for (number, text) in (1..).zip(lines) {
        let text = super::bare(text.trim_start_matches('\0')).trim_end_matches(',');
        let object = Object::parse(text).unwrap_or_default();
        let kind = object.kind().unwrap_or_default();
        if kind == "run" {
            let name = object.text(&["test"]).unwrap_or_default();
            unit = unit_of(&object);
            strands.push(Strand { header: Some(text), test: name, ..Strand::default() });
        } else if let Some(strand) = strands.last_mut()
            && !text.is_empty()
            && (!kind.is_empty() || !kvraft_sim::sniff::is_event(text))
        {
            strand.take(
                &kind,
                &object,
                Line { file, number, text, unit, time: None, message: None },
            );
        }
    }
    // What a program prints before its first `run` line belongs to that run.
    if let [before, first, ..] = &mut strands[..]
        && before.servers == 0
    {
        first.lines.splice(..0, before.lines.drain(..));
    }
    strands.retain(|strand| !strand.lines.is_empty());
    strands
}

/// The strands of each run of the cluster.
pub(super) fn runs<'a>(traces: &[(&'a str, &'a str)]) -> Vec<Vec<Strand<'a>>> {
    let all: Vec<_> = traces.iter().flat_map(|(file, trace)| of_file(file, trace)).collect();
    let Some(periods) = periods(&all) else { return by_position(all) };
    let mut groups = BTreeMap::<_, Vec<_>>::new();
    for (strand, period) in all.into_iter().zip(periods) {
        groups.entry(period).or_default().push(strand);
    }
    groups.into_values().flat_map(by_position).collect()
}

/// For each strand, the beginning of the time in which some server ran without a break. Only if
/// positions would mislead, because one server has more lives than another, and dates can tell.
fn periods(all: &[Strand<'_>]) -> Option<Vec<u64>> {
    let mut lives = BTreeMap::<u128, usize>::new();
    for strand in all {
        *lives.entry(strand.servers).or_default() += 1;
    }
    if lives.values().min() == lives.values().max() || !all.iter().any(|strand| strand.goes_on) {
        return None;
    }
    let spans = all.iter().map(|strand| strand.dates().filter(|_| strand.test.is_empty()));
    let mut spans: Vec<_> = spans.collect::<Option<Vec<_>>>()?.into_iter().zip(0..).collect();
    spans.sort_unstable();
    let (mut periods, mut present) = (vec![0; all.len()], BTreeMap::<u64, u128>::new());
    let (mut begin, mut end) = (0, 0);
    for ((first, last), at) in spans {
        (begin, end) = (if first > end { first } else { begin }, end.max(last));
        periods[at] = begin;
        *present.entry(begin).or_default() |= all[at].servers;
    }
    // The clock of a server that never seems to run beside another tells nothing.
    let has_company = |own: &u128| present.values().any(|all| all & own != 0 && all != own);
    lives.keys().all(has_company).then_some(periods)
}

/// The second run of a test in one file belongs to the second run of that test in the others, unless
/// it is a restart.
fn by_position<'a>(all: Vec<Strand<'a>>) -> Vec<Vec<Strand<'a>>> {
    // Servers are known by their bits, and clients by their files.
    let key = |strand: &Strand<'a>| {
        (strand.test.clone(), strand.servers, (strand.servers == 0).then(|| strand.lines[0].file))
    };
    let mut counts = BTreeMap::<_, usize>::new();
    for strand in &all {
        *counts.entry(key(strand)).or_default() += 1;
    }
    let lasting = all.iter().filter(|strand| counts[&key(strand)] == 1 && strand.test.is_empty());
    let end = lasting.filter_map(|strand| Some(strand.dates()?.1)).max();
    // Each beginning of a strand, with the latest end of those that have begun by then.
    let mut spans: Vec<_> = all.iter().filter_map(Strand::dates).collect();
    spans.sort_unstable();
    (1..spans.len()).for_each(|at| spans[at].1 = spans[at].1.max(spans[at - 1].1));
    let lasts_until =
        |time| spans[..spans.partition_point(|span| span.0 <= time)].last().map(|it| it.1);
    let (mut runs, mut of_tests) =
        (Vec::<Vec<Strand<'a>>>::new(), BTreeMap::<_, Vec<usize>>::new());
    let mut next = BTreeMap::<_, usize>::new();
    for strand in all {
        let (known, at) = (
            of_tests.entry(strand.test.clone()).or_default(),
            next.entry(key(&strand)).or_default(),
        );
        // It is a restart if another server ran before it and after it without a break.
        let is_restart = strand.test.is_empty() && strand.has_start;
        let is_bridged = |((_, ended), (began, _))| {
            let other = if strand.goes_on { lasts_until(ended) } else { end };
            ended <= began && Some(began) <= other
        };
        let earlier = at.checked_sub(1).filter(|_| is_restart).and_then(|at| {
            let is_earlier = |one: &&mut Strand<'a>| {
                one.servers == strand.servers
                    && one.dates().zip(strand.dates()).is_some_and(is_bridged)
            };
            runs[known[at]].iter_mut().find(is_earlier)
        });
        if let Some(earlier) = earlier {
            earlier.has_calls |= strand.has_calls;
            earlier.lines.extend(strand.lines);
            continue;
        }
        let overlaps = |run: &usize| runs[*run].iter().any(|one| one.servers & strand.servers != 0);
        *at += known[*at..].iter().take_while(|run| overlaps(run)).count();
        if *at == known.len() {
            known.push(runs.len());
            runs.push(Vec::new());
        }
        runs[known[*at]].push(strand);
        *at += 1;
    }
    runs
}
