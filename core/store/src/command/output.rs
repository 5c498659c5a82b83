//! What the commands print. A failure to write the standard output is an error, so that a full disk does not
//! leave a cut file in silence.

use super::exit::Exit;
use kvraft_engine::printable::printable;
use std::io::{self, Write};
use std::process::ExitCode;
use std::sync::atomic::{AtomicBool, Ordering};

static HAS_FAILED: AtomicBool = AtomicBool::new(false);

/// The error of a write. A reader that has closed the output, as `head` does, is no error.
pub fn error_of(written: io::Result<()>) -> Option<io::Error> {
    written.err().filter(|error| error.kind() != io::ErrorKind::BrokenPipe)
}

/// Takes the result of each write, and reports the first failure.
pub fn note(written: io::Result<()>) {
    if let Some(error) = error_of(written)
        && !HAS_FAILED.swap(true, Ordering::Relaxed)
    {
        say_aside(&format!("error: The output cannot be written: {error}"));
    }
}

/// Prints a text as it is, and ends its line.
pub fn print(text: &str) {
    note(writeln!(io::stdout(), "{text}"));
}

/// Prints one line.
pub fn say(line: &str) {
    print(&printable(line));
}

/// Prints several lines.
pub fn say_lines(lines: impl IntoIterator<Item = impl AsRef<str>>) {
    lines.into_iter().for_each(|line| say(line.as_ref()));
}

/// Prints one line to the standard error.
pub fn say_aside(line: &str) {
    let _ = writeln!(io::stderr(), "{}", printable(line));
}

/// Whether some output was lost.
pub fn has_failed() -> bool {
    HAS_FAILED.load(Ordering::Relaxed)
}

/// The exit code of a command that has ended with `code`. A lost output is graver than any result.
pub fn finish(code: ExitCode) -> ExitCode {
    note(io::stdout().flush());
    if has_failed() { ExitCode::from(Exit::Unreadable.code()) } else { code }
}
