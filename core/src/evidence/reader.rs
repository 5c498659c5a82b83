//! Reads a file as its bytes arrive: a trace if it has lines of one, else a text log.

use super::error::{self, ReadError};
use super::file::Evidence;
use super::lines::Lines;
use super::trace::Trace;
use crate::encoding::{Decoder, NotUnicode};

/// The maximum length of a line in bytes.
const LINE_MAX: usize = 16 << 20;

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
#[derive(Debug, Default)]
pub struct Reader {
    limits: Limits,
    bytes: u64,
    decoder: Decoder,
    /// The beginning of a line whose end has not arrived yet.
    partial: String,
    lines: Lines,
    trace: Trace,
}

impl Reader {
    /// An empty reader.
    pub fn new(limits: Limits) -> Self {
        Self { limits, ..Self::default() }
    }

    /// Reads the next bytes of the file, divided anywhere.
    pub fn bytes(&mut self, bytes: &[u8]) -> Result<(), ReadError> {
        self.bytes += bytes.len() as u64;
        if self.bytes > self.limits.bytes {
            return Err(self.too_long());
        }
        let text = self.decoder.decode(bytes).map_err(in_encoding)?;
        self.text(&text)
    }

    fn text(&mut self, text: &str) -> Result<(), ReadError> {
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
        for line in text.trim_end_matches('\r').split('\r') {
            if self.lines.count() >= self.limits.lines {
                return Err(self.too_long());
            }
            self.lines.push(line);
            self.trace.line(self.lines.count(), line)?;
        }
        Ok(())
    }

    fn too_long(&self) -> ReadError {
        let error = ReadError::new(error::TOO_LONG).in_line(self.lines.count() + 1);
        error.with("lines", &self.limits.lines).with("bytes", &self.limits.bytes)
    }

    /// The runs, at the end of the file.
    pub fn end(mut self) -> Result<Evidence, ReadError> {
        // A killed test may leave half of a character.
        let last = std::mem::take(&mut self.decoder).finish().unwrap_or_default();
        self.text(&last)?;
        if !self.partial.is_empty() {
            self.text("\n")?;
        }
        if self.lines.iter().all(|(_, line)| line.trim().is_empty()) {
            return Err(ReadError::new(error::EMPTY).in_line(1));
        }
        let evidence = self.trace.end()?.unwrap_or_else(|| {
            let mut log = Evidence::default();
            (log.runs, log.reading) = super::text::read(&self.lines, &mut log.entries);
            log
        });
        Ok(Evidence { lines: self.lines, ..evidence })
    }
}

fn in_encoding(found: NotUnicode) -> ReadError {
    let error = match found.perhaps.name() {
        Some(name) => ReadError::new(error::CODE_PAGE).with("found", &name),
        None => ReadError::new(error::ENCODING),
    };
    error.in_line(u32::try_from(found.line).unwrap_or(u32::MAX))
}

/// Reads a whole trace or log.
pub fn read(text: &str) -> Result<Evidence, ReadError> {
    let mut reader = Reader::default();
    reader.bytes(text.as_bytes())?;
    reader.end()
}
