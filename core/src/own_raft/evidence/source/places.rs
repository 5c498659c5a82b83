//! The places in the source that the lines of a trace name. A trace has millions of lines and few
//! places, so each place and each path is kept once.

use super::section::{Path, Persisted, Section, Wait};
use crate::evidence::file::Evidence;
use crate::evidence::record::{Record, What};
use crate::evidence::run::TestRun;
use std::collections::BTreeMap;

/// The message that a section handles, by the number of its request.
#[derive(Clone, Copy, Debug)]
pub(in crate::own_raft::evidence) enum Handled {
    Request(u64),
    Response(u64),
}

/// The term, the vote, the last index, its term and the length of the list in a `persist` line.
pub(in crate::own_raft::evidence) type Written = [Option<i64>; 5];

/// The places of a file. Each list of pairs is in the order of the lines of the file.
#[derive(Clone, Debug, Default)]
pub(in crate::own_raft::evidence) struct Places {
    names: Vec<Box<str>>,
    /// The position of each name.
    numbers: BTreeMap<Box<str>, usize>,
    paths: Vec<Path>,
    at: Vec<(u32, usize)>,
    taken: Vec<(u32, usize)>,
    handled: Vec<(u32, Handled)>,
    written: Vec<(u32, Written)>,
    cycles: Vec<(u32, Vec<Wait>)>,
}

fn of<'a, T>(list: &'a [(u32, T)], record: &Record) -> Option<&'a T> {
    let found = list.binary_search_by_key(&record.line, |(line, _)| *line);
    Some(&list[found.ok()?].1)
}

impl Places {
    /// Keeps a path, and returns its position.
    pub fn add_path(&mut self, path: Path) -> usize {
        self.paths.push(path);
        self.paths.len() - 1
    }

    /// The number of paths so far.
    pub fn path_count(&self) -> usize {
        self.paths.len()
    }

    pub fn add_place(&mut self, line: u32, place: &str) {
        let number = self.numbers.get(place).copied().unwrap_or_else(|| {
            self.numbers.insert(place.into(), self.names.len());
            self.names.push(place.into());
            self.names.len() - 1
        });
        self.at.push((line, number));
    }

    pub fn add_section(&mut self, line: u32, path: Option<usize>, handled: Option<Handled>) {
        self.taken.extend(path.map(|path| (line, path)));
        self.handled.extend(handled.map(|handled| (line, handled)));
    }

    pub fn add_written(&mut self, line: u32, written: Written) {
        self.written.push((line, written));
    }

    pub fn add_cycle(&mut self, line: u32, cycle: Vec<Wait>) {
        self.cycles.push((line, cycle));
    }

    /// The record, unless it is the start of a life that the same line implies.
    fn told(record: &Record) -> Option<&Record> {
        Some(record).filter(|record| !matches!(record.what, What::Started { .. }))
    }

    pub fn place<'a>(&'a self, record: &'a Record) -> Option<&'a str> {
        let place = if let What::Shown { state, .. } = &record.what {
            state.at.as_deref()?
        } else if let What::Stalled(stall) = &record.what {
            &stall.at
        } else {
            &*self.names[*of(&self.at, Self::told(record)?)?]
        };
        Some(place).filter(|place| !place.is_empty())
    }

    pub fn section(&self, record: &Record) -> Option<Section<'_>> {
        let path = of(&self.taken, Self::told(record)?).map(|path| &self.paths[*path]);
        let handled = if let What::Answered { message, .. } = record.what {
            path.and(Some(Handled::Request(message)))
        } else {
            of(&self.handled, record).copied()
        };
        (path.is_some() || handled.is_some()).then(|| Section::new(path, handled))
    }

    pub fn persisted<'a>(&'a self, record: &'a Record) -> Option<Persisted<'a>> {
        let What::Persisted { .. } = record.what else { return None };
        let [term, vote, last, last_term, length] =
            of(&self.written, record).copied().unwrap_or_default();
        Some(Persisted { at: self.place(record), term, vote, last, last_term, length })
    }

    pub fn cycle(&self, record: &Record) -> &[Wait] {
        of(&self.cycles, record).map_or(&[], Vec::as_slice)
    }
}

impl Evidence {
    /// What the program did for a record of one of its runs; none if the trace does not tell.
    pub fn section(&self, run: &TestRun, record: usize) -> Option<Section<'_>> {
        self.entries.asides.places.section(run.records.get(record)?)
    }

    /// The ways through the program that a run describes, each once, and without a message.
    pub fn paths(&self, run: &TestRun) -> impl Iterator<Item = Section<'_>> + use<'_> {
        let asides = &self.entries.asides;
        let paths = &asides.places.paths[asides.origin(run.first_line()).paths.clone()];
        paths.iter().map(|path| Section::new(Some(path), None))
    }

    /// The place that the line of a record names in `at`.
    pub fn place<'a>(&'a self, run: &'a TestRun, record: usize) -> Option<&'a str> {
        self.entries.asides.places.place(run.records.get(record)?)
    }

    /// The threads that wait for each other in a stall; empty if the trace does not tell.
    pub fn cycle(&self, run: &TestRun, record: usize) -> &[Wait] {
        run.records.get(record).map_or(&[], |record| self.entries.asides.places.cycle(record))
    }
}
