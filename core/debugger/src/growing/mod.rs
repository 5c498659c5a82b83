//! A run whose trace is still being written. Views and judges follow it line by line.
//!
//! Nothing is ever removed from what they keep. Instead, before the limit is reached, a second
//! part begins with a recap of the present state and reads the same lines. At the limit it replaces
//! the first. So forgetting takes no pause, and it bounds everything at once.

mod commands;
mod happenings;
mod part;
mod stores;
mod verdict;

pub use happenings::Happening;
pub use stores::Store;

use crate::analysis::Analysis;
use crate::check::Review;
use crate::finding::Standing;
use crate::read::error::{self, ReadError};
use crate::report::Report;
use crate::run::file::Evidence;
use crate::run::lines::LINE_MAX;
use crate::run::picture::{Picture, Replay, Stage};
use crate::run::program::Change;
use crate::run::test_run::TestRun;
use kvraft_engine::types::NodeId;
use kvraft_sim::check::Property;
use part::{Part, Views};

/// The maximum number of bytes in the lines that are kept.
const BYTES_KEPT: usize = 64 << 20;

/// A run that grows. A line costs the same however many came before it.
///
/// Past [`GrowingRun::LINES_KEPT`] lines or 64 MiB, the oldest two thirds are forgotten. The run then
/// begins later, with the state of each server at that moment, and its records have new positions.
#[derive(Debug)]
pub struct GrowingRun {
    limit: u32,
    part: Part,
    /// The part that will replace it.
    next: Option<Part>,
    /// The beginning of a line whose end has not arrived yet; none while one is too long.
    partial: Option<String>,
    edition: u32,
    forgotten: u64,
    /// The promises that were broken in forgotten lines, and the trace that shows the first.
    broken: Vec<(Property, Standing)>,
    proof: Option<String>,
}

impl Default for GrowingRun {
    fn default() -> Self {
        Self::with_limit(Self::LINES_KEPT)
    }
}

impl GrowingRun {
    /// The maximum number of lines that are kept, unless another is given.
    pub const LINES_KEPT: u32 = 300_000;

    /// A run without lines.
    pub fn new() -> Self {
        Self::default()
    }

    /// The same, which keeps at most this number of lines besides those of its recap.
    pub fn with_limit(lines: u32) -> Self {
        Self {
            limit: lines.max(3),
            part: Part::new(&[]),
            next: None,
            partial: Some(String::new()),
            edition: 0,
            forgotten: 0,
            broken: Vec::new(),
            proof: None,
        }
    }

    /// Reads the next text of the trace, divided anywhere. A line with an error is left out, and the
    /// first error is returned. A second `run` line starts a new run.
    pub fn push(&mut self, text: &str) -> Result<(), ReadError> {
        let mut result = Ok(());
        for piece in text.split_inclusive('\n') {
            let length = self.partial.as_ref().map(|partial| partial.len() + piece.len());
            if length.is_some_and(|length| length > LINE_MAX) {
                let error =
                    ReadError::new(error::LINE_TOO_LONG).in_line(self.file().lines.count() + 1);
                (self.partial, result) = (None, result.and(Err(error)));
            }
            let Some(end) = piece.strip_suffix('\n') else {
                self.partial.iter_mut().for_each(|partial| partial.push_str(piece));
                continue;
            };
            let read = match self.partial.replace(String::new()) {
                Some(partial) if partial.is_empty() => self.line(end),
                Some(partial) => self.line(&(partial + end)),
                None => self.line(""),
            };
            result = result.and(read);
        }
        result
    }

    fn line(&mut self, text: &str) -> Result<(), ReadError> {
        let (text, premises) = (text.trim_end_matches('\r'), self.part.premises);
        let read = self.part.line(text);
        if self.part.trace.is_replaced() {
            let part = Part::new(&self.part.trace.sources());
            *self = Self { part, edition: self.edition + 1, ..Self::with_limit(self.limit) };
            return self.line(text);
        }
        self.edition += u32::from(self.part.premises != premises);
        let (lines, bytes) = (self.part.lines(), self.part.bytes);
        match &mut self.next {
            Some(next) => drop(next.line(text)),
            None if lines >= self.limit / 3 * 2 || bytes >= BYTES_KEPT / 3 * 2 => {
                self.next = Some(Part::new(&self.part.recap()));
            }
            None => {}
        }
        if let Some(next) = self.next.take_if(|_| lines > self.limit || bytes > BYTES_KEPT) {
            self.forget(next);
        }
        read
    }

    fn forget(&mut self, next: Part) {
        let review = self.part.verdict.review(&mut self.part.trace, true);
        for one @ (property, standing) in review.standings {
            if matches!(standing, Standing::Broken(_))
                && self.broken.iter().all(|it| it.0 != property)
            {
                self.broken.push(one);
            }
        }
        if self.proof.is_none() && !self.broken.is_empty() {
            self.proof = Some(self.text());
        }
        self.forgotten += u64::from(self.part.lines() - next.lines());
        self.part = next;
        self.edition += 1;
    }

    /// Goes back: drops the lines after a time in microseconds. This reads the others again.
    pub fn cut_after(&mut self, micros: u64) {
        let records = &self.run().records;
        let end = records.get(records.partition_point(|record| record.time <= micros));
        let Some(end) = end.map(|record| record.line - 1) else { return };
        let recapped = self.part.recapped as usize;
        let lines = self.part.trace.lines().take(recapped.max(end as usize));
        let lines: Vec<_> = lines.map(str::to_owned).collect();
        (self.part, self.next) = (Part::new(&lines[..recapped]), None);
        (self.partial, self.edition) = (Some(String::new()), self.edition + 1);
        for line in &lines[recapped..] {
            // These lines have no errors.
            let _ = self.line(line);
        }
    }

    /// A number that changes whenever records that were there change or move.
    pub fn edition(&self) -> u32 {
        self.edition
    }

    /// The number of lines that are forgotten.
    pub fn forgotten(&self) -> u64 {
        self.forgotten
    }

    /// The lines that are kept, as a trace of their own.
    pub fn text(&self) -> String {
        self.part.trace.lines().flat_map(|line| [line, "\n"]).collect()
    }

    /// If a promise was broken in lines that are forgotten: the trace as it was before that.
    pub fn forgotten_proof(&self) -> Option<&str> {
        self.proof.as_deref()
    }

    /// The run so far. Its history is that of the last review.
    pub fn run(&self) -> &TestRun {
        self.part.trace.run()
    }

    /// Its lines, entries and source. The run is not among the `runs` there.
    pub fn file(&self) -> &Evidence {
        self.part.trace.file()
    }

    /// Its exchanges and phases, and the picture of the last seek.
    pub fn replay(&self) -> &Replay {
        &self.part.views.replay
    }

    /// The servers and links after the last record.
    pub fn now(&self) -> &Picture {
        self.replay().end()
    }

    /// The messages, pauses and calls after the last record.
    pub fn stage(&self) -> &Stage {
        self.part.views.stages.end()
    }

    /// Goes to the moment after a number of records, or to the end.
    pub fn seek(&mut self, records: usize) -> (&Picture, &Stage) {
        let (run, entries) = (self.part.trace.run(), &self.part.trace.file().entries);
        let Views { replay, stages, .. } = &mut self.part.views;
        let stage =
            stages.seek(records, |it, at| it.advance((run, entries), replay.exchanges(), at));
        (replay.seek(run, entries, records), stage)
    }

    /// The store of a server at the moment of the last seek.
    pub fn store(&self, server: NodeId) -> Store {
        let picture = self.replay().picture();
        let own = self.run().ids().zip(&picture.servers).find(|(id, _)| *id == server);
        let applied = own.and_then(|(_, own)| own.applied).map_or(-1, |applied| applied.value);
        self.part.store(applied, Some((server, picture.records.saturating_sub(1))))
    }

    /// What is notable from a record on.
    pub fn happenings(&self, from: usize) -> impl Iterator<Item = Happening> {
        let (Views { replay, stores, .. }, run) = (&self.part.views, self.run());
        let at =
            move |record| happenings::at((run, &self.file().entries), (replay, stores), record);
        (from..run.records.len()).filter_map(at)
    }

    /// The variables that a record changes or assigns, as [`Evidence::changes`] has them.
    pub fn changes(&mut self, record: usize) -> Vec<Change<'_>> {
        let (run, variables) = (self.part.trace.run(), &mut self.part.views.variables);
        self.part.trace.file().changes_from(run, record, &mut |server, records| {
            variables.extend(records, |all, at| all.advance(run, at));
            variables.seek(records, |all, at| all.advance(run, at)).of(server)
        })
    }

    /// What the judges say so far. When one first objects, and when the run ends, this reads all
    /// kept lines once. Progress is not judged. A promise that was broken in forgotten lines stays
    /// broken, without a finding.
    pub fn review(&mut self) -> Review {
        let mut review = self.part.verdict.review(&mut self.part.trace, false);
        for (property, standing) in &mut review.standings {
            let before = self.broken.iter().find(|(broken, _)| broken == property);
            if let Some((_, before)) = before.filter(|_| !matches!(standing, Standing::Broken(_))) {
                *standing = *before;
            }
        }
        review
    }

    /// Judges all kept lines with hindsight, which also finds wrong steps and other notes. Returns
    /// them as a file of at most one run, and its review. Later reviews have these findings.
    pub fn with_hindsight(&mut self) -> (Evidence, &Review) {
        let (file, analysis) = self.analyse();
        (file, analysis.review())
    }

    /// The same with the whole analysis.
    #[doc(hidden)]
    pub fn analyse(&mut self) -> (Evidence, &Analysis) {
        self.part.verdict.examine(&self.part.trace)
    }

    /// The same, explained.
    pub fn examine(&mut self) -> Report {
        let (file, analysis) = self.analyse();
        file.runs.first().map_or_default(|run| analysis.report(&file, run))
    }
}
