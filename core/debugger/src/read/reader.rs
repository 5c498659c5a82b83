//! Reads a file as its text arrives: a trace if it has lines of one, else a text log.

use super::error::{self, ReadError};
use super::text::{self, Cluster, Unwrapper};
use super::trace::Trace;
use crate::run::file::Evidence;
use crate::run::lines::{LINE_KEPT, LINE_MAX, Lines};
use kvraft_sim::sniff::{self, is_trace};

/// The limits at which a [`Reader`] stops with an error.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limits {
    /// The maximum number of lines.
    pub lines: u32,
    /// The maximum number of bytes.
    pub bytes: u64,
}

impl Default for Limits {
    /// Ten million lines, and 1 GiB.
    fn default() -> Self {
        Self { lines: 10_000_000, bytes: 1 << 30 }
    }
}

/// Reads a trace or a log. After an error, it must not be used further.
#[derive(Debug)]
pub struct Reader {
    limits: Limits,
    bytes: u64,
    /// The beginning of a line whose end has not arrived yet.
    partial: String,
    unwrapper: Unwrapper,
    lines: Lines,
    trace: Trace,
    /// The first error in a line that looks like one of a trace, while the file may still be a log.
    suspended: Option<ReadError>,
    cluster: Cluster,
}

impl Default for Reader {
    fn default() -> Self {
        Self::new(Limits::default())
    }
}

impl Reader {
    /// An empty reader.
    pub fn new(limits: Limits) -> Self {
        Self {
            limits,
            bytes: 0,
            partial: String::new(),
            unwrapper: Unwrapper::default(),
            lines: Lines::default(),
            trace: Trace::default(),
            suspended: None,
            cluster: Cluster::Unknown,
        }
    }

    /// Tells the reader that the lines of each test in a text log, or all if it has no tests, come
    /// from one cluster. Otherwise only the titles of the course's Raft tests say so.
    pub fn expect_one_cluster(&mut self) {
        self.cluster = Cluster::One;
    }

    /// Reads the next piece of the file, divided anywhere.
    pub fn text(&mut self, text: &str) -> Result<(), ReadError> {
        if self.bytes == 0 && sniff::is_binary(text) {
            return Err(ReadError::new(error::ENCODING).in_line(1));
        }
        self.bytes += text.len() as u64;
        if self.bytes > self.limits.bytes {
            return Err(self.too_long());
        }
        let mut rest = text;
        while let Some((line, after)) = rest.split_once('\n') {
            if self.partial.is_empty() {
                self.line(line)?;
            } else {
                let whole = std::mem::take(&mut self.partial) + line;
                self.line(&whole)?;
            }
            rest = after;
        }
        self.partial.push_str(rest);
        if self.partial.len() > LINE_MAX {
            return Err(ReadError::new(error::LINE_TOO_LONG).in_line(self.lines.count() + 1));
        }
        Ok(())
    }

    /// Reads a line, or several if they end with a carriage return alone.
    fn line(&mut self, text: &str) -> Result<(), ReadError> {
        // A file that was emptied while a program wrote to it has zeros before a line.
        let text = text.trim_start_matches('\0');
        if is_hidden_by_zeros(text) {
            return Err(ReadError::new(error::ENCODING).in_line(self.lines.count() + 1));
        }
        for line in text.trim_end_matches('\r').split('\r') {
            if self.lines.count() >= self.limits.lines {
                return Err(self.too_long());
            }
            let unwrapped = self.unwrapper.line(line);
            self.keep(unwrapped.as_deref().unwrap_or(line))?;
        }
        Ok(())
    }

    fn keep(&mut self, line: &str) -> Result<(), ReadError> {
        let number = self.lines.count() + 1;
        if let Err(error) = self.trace.line(number, line) {
            self.suspended.get_or_insert(error);
        }
        if self.trace.is_source(number) {
            self.lines.push("");
        } else if self.trace.is_in_hunt() {
            // `Evidence::trace_of_hunt` returns these lines.
            self.lines.push_whole(line);
        } else if line.len() > LINE_KEPT && self.trace.has_begun() && is_trace(line) {
            self.lines.push_event(line);
        } else {
            self.lines.push(line);
        }
        self.suspended.take_if(|_| self.trace.is_evident()).map_or(Ok(()), Err)
    }

    fn too_long(&self) -> ReadError {
        let error = ReadError::new(error::TOO_LONG).in_line(self.lines.count() + 1);
        error.with("lines", &self.limits.lines).with("bytes", &self.limits.bytes)
    }

    /// The runs, at the end of the file.
    pub fn end(mut self) -> Result<Evidence, ReadError> {
        // A killed test may leave half of a character.
        self.partial.truncate(self.partial.trim_end_matches(char::REPLACEMENT_CHARACTER).len());
        if !self.partial.is_empty() {
            let last = std::mem::take(&mut self.partial);
            self.line(&last)?;
        }
        let unfinished = self.unwrapper.rest();
        if !unfinished.is_empty() {
            self.keep(&unfinished)?;
        }
        let Self { lines, trace, suspended, cluster, .. } = self;
        if lines.iter().all(|(_, line)| line.trim().is_empty()) {
            return Err(ReadError::new(error::EMPTY).in_line(1));
        }
        let is_evident = trace.is_evident();
        let traced = suspended.map_or_else(|| trace.end(), Err);
        if is_evident || !matches!(traced, Ok(None)) && !is_log(&lines) {
            let mut evidence = traced?.unwrap_or_default();
            if evidence.reading.first_unread.is_some() {
                text::add_results(&lines, &mut evidence.runs);
            }
            return Ok(Evidence { lines, ..evidence });
        }
        if is_web_page(&lines) {
            return Err(ReadError::new(error::WEB_PAGE).in_line(1));
        }
        let log = text::read(lines, cluster);
        let is_unread = log.reading.understood == 0 && !is_log(&log.lines);
        let is_lossy = |line: &str| is_unread && line.contains(char::REPLACEMENT_CHARACTER);
        let lossy = log.lines.iter().find_map(|(number, line)| is_lossy(line).then_some(number));
        lossy.map_or(Ok(log), |number| Err(ReadError::new(error::ENCODING).in_line(number)))
    }
}

/// Whether an event or a line of the tester would be skipped because it has zeros in it. Other lines
/// may have them, such as one that prints a snapshot.
fn is_hidden_by_zeros(line: &str) -> bool {
    let is_read = |line: &str| is_trace(line) || sniff::is_test_output(line);
    line.contains('\0') && !is_read(line) && is_read(&line.replace('\0', ""))
}

/// Whether the lines that are not those of a trace look like a log.
fn is_log(lines: &Lines) -> bool {
    let others = || lines.iter().map(|(_, line)| line).filter(|line| !is_trace(line));
    let first: Vec<&str> = others().take(1000).collect();
    sniff::is_log(&first.join("\n")) || others().any(sniff::is_test_output)
}

/// Whether a text begins with a tag of HTML. A line of a log may begin with `<S1>`.
fn is_web_page(lines: &Lines) -> bool {
    const TAGS: [&str; 12] = [
        "!doctype", "!--", "?xml", "html", "head", "meta", "style", "body", "div", "span", "table",
        "pre",
    ];
    let first = lines.iter().map(|(_, line)| sniff::bare(line)).find(|line| !line.is_empty());
    let tag = first.and_then(|line| line.strip_prefix('<')?.split([' ', '>']).next());
    tag.is_some_and(|tag| TAGS.iter().any(|known| tag.eq_ignore_ascii_case(known)))
}

/// Reads a whole trace or log.
pub fn read(text: &str) -> Result<Evidence, ReadError> {
    let mut reader = Reader::default();
    reader.text(text)?;
    reader.end()
}
