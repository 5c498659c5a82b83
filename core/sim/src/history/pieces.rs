//! Finds maps in a text in EDN or JSON, whatever their arrangement: one on each line, in a vector,
//! or over many lines.

use super::error::Wrong;

/// Finds the maps of a text that is read line by line.
#[derive(Clone, Debug, Default)]
pub(super) struct Pieces {
    /// The text of a map that has not ended yet, and the line where it began.
    pending: String,
    since: u64,
    /// The number of its open brackets.
    depth: usize,
    is_in_text: bool,
    /// Whether the next character is escaped.
    is_escaped: bool,
    /// The number of values outside any map that `#_` has yet to discard.
    discards: usize,
}

impl Pieces {
    /// Reads the next line. Calls `each` with every map that ends in it, and the line where that
    /// map began.
    pub(super) fn line(
        &mut self,
        text: &str,
        line: u64,
        mut each: impl FnMut(&str, u64) -> Result<(), Wrong>,
    ) -> Result<(), (u64, Wrong)> {
        let (mut start, mut is_tag, mut is_word) = (0, false, false);
        for (at, byte) in text.bytes().enumerate() {
            is_word &= !byte.is_ascii_whitespace() && !b",\"()[]{};".contains(&byte);
            if self.is_escaped {
                self.is_escaped = false;
                continue;
            }
            if self.is_in_text {
                self.is_in_text = byte != b'"';
                self.is_escaped = byte == b'\\';
                continue;
            }
            match byte {
                // A character, a string or a pattern that `#_` discards.
                b'\\' | b'"' if self.depth == 0 && self.discards > 0 && !is_word => {
                    (self.discards, is_tag, is_word) = (self.discards - 1, false, byte != b'"');
                    (self.is_in_text, self.is_escaped) = (byte == b'"', byte != b'"');
                }
                b'\\' => self.is_escaped = true,
                b';' => {
                    // The rest of the line is a comment.
                    if self.depth > 0 {
                        self.keep(&text[start..at]);
                    }
                    return Ok(());
                }
                b'{' | b'[' | b'(' if self.depth == 0 && (byte == b'{' || self.discards > 0) => {
                    (start, self.since, self.depth, is_tag) = (at, line, 1, false);
                }
                b'"' if self.depth > 0 => self.is_in_text = true,
                b'{' | b'[' | b'(' if self.depth > 0 => self.depth += 1,
                b'}' | b']' | b')' if self.depth > 1 => self.depth -= 1,
                b'}' | b']' | b')' if self.depth == 1 && self.discards > 0 => {
                    self.pending.clear();
                    (self.depth, self.discards) = (0, self.discards - 1);
                }
                b'}' if self.depth == 1 => {
                    self.depth = 0;
                    let piece = &text[start..=at];
                    let done = if self.pending.is_empty() {
                        each(piece, self.since)
                    } else {
                        let whole = std::mem::take(&mut self.pending) + piece;
                        each(&whole, self.since)
                    };
                    done.map_err(|wrong| (self.since, wrong))?;
                }
                b']' | b')' if self.depth == 1 => {
                    return Err((line, Wrong::expected("`}`")));
                }
                _ if self.depth > 0 || is_word => {}
                b'#' if self.discards > 0 && text[..at].ends_with('#') => {
                    (self.discards, is_tag, is_word) = (self.discards - 1, false, true);
                }
                b'#' => is_tag = true,
                b'_' if text[..at].ends_with('#') => {
                    (self.discards, is_tag) = (self.discards + 1, false);
                }
                b']' | b')' if self.discards > 0 => {
                    return Err((line, Wrong::expected("a value behind `#_`")));
                }
                b'[' | b'(' | b']' | b')' | b',' => {}
                _ if byte.is_ascii_whitespace() => is_tag = false,
                // The sign belongs to the name of a tag, as in `#jepsen.history.Op{…}`.
                _ if is_tag => {}
                _ if self.discards > 0 => (self.discards, is_word) = (self.discards - 1, true),
                _ => return Err((line, Wrong::expected("an operation that begins with `{`"))),
            }
        }
        if self.depth > 0 {
            self.keep(&text[start..]);
        }
        Ok(())
    }

    /// Whether the next line begins within a map.
    pub(super) fn is_in_map(&self) -> bool {
        self.depth > 0
    }

    /// Whether the next line begins within a string.
    pub(super) fn is_in_text(&self) -> bool {
        self.is_in_text
    }

    fn keep(&mut self, part: &str) {
        self.pending.push_str(part);
        self.pending.push('\n');
        self.is_escaped = false;
    }

    /// The text of a map that has not ended, and the line where it began.
    pub(super) fn unfinished(&self) -> Option<(&str, u64)> {
        (self.depth > 0).then_some((self.pending.as_str(), self.since))
    }
}
