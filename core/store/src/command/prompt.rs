//! The input of the client: lines from a prompt with history or from a pipe, or one value.

use super::exit::{Exit, Failed};
use crate::text::{NotUtf8, Pieces};
use kvraft_engine::kv::VALUE_MAX;
use rustyline::DefaultEditor;
use rustyline::error::ReadlineError;
use std::io::{self, BufRead, Read};
use std::ops::ControlFlow;
use std::path::Path;

/// The maximum length of a line in bytes: two values, with room for their escapes.
const LINE_MAX: usize = 16 * VALUE_MAX;

/// Each of these ends a line, and so do both together.
const ENDS: [char; 2] = ['\r', '\n'];

/// Gives each typed line to `take`, until that breaks or the user presses Ctrl-D.
pub fn typed(history: &Path, mut take: impl FnMut(&str) -> ControlFlow<()>) -> Result<(), Failed> {
    let unusable = |error| Exit::Unreadable.because(format!("The terminal fails: {error}"));
    let mut editor = DefaultEditor::new().map_err(unusable)?;
    // The prompt works without its file, too.
    let _ = editor.load_history(history);
    loop {
        let lines = match editor.readline("kvraft> ") {
            Ok(lines) => lines,
            Err(ReadlineError::Interrupted) => continue,
            Err(ReadlineError::Eof) => return Ok(()),
            Err(error) => return Err(unusable(error)),
        };
        // A paste may have several lines.
        for line in lines.lines() {
            let _ = editor.add_history_entry(line);
            let _ = editor.append_history(history);
            if take(line).is_break() {
                return Ok(());
            }
        }
    }
}

/// The whole standard input as a value, byte for byte.
pub fn value() -> Result<String, Failed> {
    let unreadable = |why: String| Exit::Unreadable.because(format!("The standard input: {why}."));
    let mut bytes = Vec::new();
    let read = io::stdin().take(VALUE_MAX as u64 + 1).read_to_end(&mut bytes);
    if read.map_err(|error| unreadable(error.to_string()))? > VALUE_MAX {
        return Err(
            Exit::Usage.because(format!("Too long: a value has at most {VALUE_MAX} bytes."))
        );
    }
    String::from_utf8(bytes)
        .map_err(|error| unreadable(format!("a value must be UTF-8, but it has an {error}")))
}

/// Gives each line of the standard input to `take` as soon as it is complete, with its number.
pub fn piped(mut take: impl FnMut(u64, &str) -> ControlFlow<()>) -> Result<(), Failed> {
    let (mut input, mut pieces) = (io::stdin().lock(), Pieces::default());
    let (mut line, mut number, mut is_after_cr) = (String::new(), 1, false);
    loop {
        let bytes = input.fill_buf().map_err(|it| Exit::Unreadable.because(it.to_string()))?;
        // A line at a time, so that all lines before one that is not text are done.
        let length = bytes.iter().position(|byte| *byte == b'\n').map_or(bytes.len(), |at| at + 1);
        let (text, is_lossy) = pieces.decode(&bytes[..length]);
        if is_lossy {
            return Err(Exit::Unreadable.because(format!("line {number}: {NotUtf8}")));
        } else if length == 0 {
            let _ = take(number, &(line + &text));
            return Ok(());
        }
        input.consume(length);
        for piece in text.split_inclusive(ENDS) {
            if std::mem::replace(&mut is_after_cr, piece.ends_with('\r')) && piece == "\n" {
                continue;
            }
            line += piece;
            if line.len() > LINE_MAX {
                return Err(Exit::Usage.because(format!("line {number}: It is over 16 MiB long.")));
            }
            if piece.ends_with(ENDS) {
                if take(number, &line).is_break() {
                    return Ok(());
                }
                line.clear();
                number += 1;
            }
        }
    }
}
