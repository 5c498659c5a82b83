//! Reads `raft.jsonl`: finds the lines of the format, and divides them into runs.

mod calls;

mod cues;

mod events;

mod extras;

pub(crate) mod fields;

mod groups;

mod growing;

mod habits;

mod header;

mod indexes;

mod joined;

mod lives;

mod logs;

pub(crate) mod marks;

mod messages;

pub(crate) mod object;

pub(crate) mod paths;

mod recap;

mod roles;

pub(crate) mod situations;

mod strands;

mod tails;

mod tally;

mod weave;

pub(crate) use growing::GrowingTrace;
pub(crate) use joined::{join, place_of};
pub(crate) use messages::MESSAGE_WORDS;

use super::error::{self, ReadError};
use crate::run::file::Evidence;
use events::OpenRun;
use kvraft_sim::sniff::{bare, is_event};
use object::Object;

/// A trace while it is read.
#[derive(Debug, Default)]
pub(crate) struct Trace {
    evidence: Evidence,
    /// None until the first line of the format.
    open: Option<OpenRun>,
    /// The error of a line that ends too early. It is none if no line of its run follows.
    cut_off: Option<ReadError>,
    has_run_line: bool,
    /// Whether more lines may follow the last one.
    is_open: bool,
    /// The last `run` or `test` line.
    border: u32,
    /// The last `source` line.
    source: u32,
}

impl Trace {
    pub(crate) fn line(&mut self, number: u32, text: &str) -> Result<(), ReadError> {
        let text = bare(text);
        if text.is_empty() {
            return Ok(());
        }
        let mut is_known = false;
        match text.starts_with('{').then(|| Object::parse(text.trim_end_matches(','))) {
            Some(Ok(line)) if let Some(kind) = line.kind() => {
                if let Some(error) = self.cut_off.take().filter(|_| kind != "run" && kind != "test")
                {
                    return Err(error);
                }
                is_known =
                    self.event(number, &kind, &line).map_err(|error| error.in_line(number))?;
            }
            Some(Err(wrong)) if is_event(text) => {
                let error = ReadError::new(error::SYNTAX).with("column", &wrong.column());
                if !wrong.is_eof() {
                    return Err(error.in_line(number));
                }
                self.cut_off.get_or_insert(error.in_line(number));
            }
            // An object over several lines, or a list of all on one line.
            None if self.open.is_none()
                && (text.starts_with("\"e\"") || text.strip_prefix('[').is_some_and(is_event)) =>
            {
                return Err(ReadError::new(error::SYNTAX).with("column", &1).in_line(number));
            }
            Some(_) | None => self.open.iter_mut().for_each(|open| open.text(number)),
        }
        let reading = &mut self.evidence.reading;
        reading.lines += 1;
        reading.understood += u32::from(is_known);
        reading.first_unread = reading.first_unread.or((!is_known).then_some(number));
        Ok(())
    }

    fn event(&mut self, number: u32, kind: &str, line: &Object<'_>) -> Result<bool, ReadError> {
        let files = &mut self.evidence.entries.asides.shelf;
        if kind == "source"
            && let Some(file) = paths::source(line)
        {
            files.add(number, file, self.border);
            self.source = number;
            return Ok(true);
        }
        files.end = number;
        if kind == "run" || kind == "test" {
            self.border = number;
        }
        if kind == "run" {
            self.has_run_line = true;
            let mut run = OpenRun::new(number, line)?;
            if let Some(prelude) = self.open.take_if(|open| run.is_hunt() && open.is_prelude()) {
                run.begin_with(prelude);
            }
            self.close();
            self.open = Some(run);
            return Ok(true);
        }
        if kind == "test" && self.open.as_ref().is_some_and(OpenRun::has_result) {
            self.close();
        }
        self.open.get_or_insert_default().event((number, kind), line, &mut self.evidence.entries)
    }

    /// Whether the lines so far are beyond doubt those of a trace. A log may have a line or two that
    /// happen to look so.
    pub(crate) fn is_evident(&self) -> bool {
        self.has_run_line || self.evidence.reading.understood > 2
    }

    /// Whether the line that was read last has this number, and is a source file.
    pub(crate) fn is_source(&self, number: u32) -> bool {
        self.source == number
    }

    /// Whether any line so far was one of a run.
    pub(crate) fn has_begun(&self) -> bool {
        self.open.is_some()
    }

    pub(crate) fn is_in_hunt(&self) -> bool {
        self.open.as_ref().is_some_and(OpenRun::is_hunt)
    }

    fn close(&mut self) {
        let run = self.open.take().map(|open| open.close(&mut self.evidence.entries, self.is_open));
        self.evidence.runs.extend(run);
    }

    /// The runs, without the text of their lines; none if no line was one of a trace.
    pub(crate) fn end(mut self) -> Result<Option<Evidence>, ReadError> {
        if self.open.is_none() && self.source == 0 {
            return self.cut_off.map_or(Ok(None), Err);
        }
        self.open.get_or_insert_default();
        self.close();
        self.evidence.reading.style = "trace";
        Ok(Some(self.evidence))
    }
}
