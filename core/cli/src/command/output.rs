//! All that the command prints passes through here, so that the text of a file cannot steer the
//! terminal or pose as a line of the verdict.
//!
//! A line stays one line, whatever it contains. Output of several lines is a list of lines.

use anstyle::Style;
use kvraft_store::output::{note, print};
use std::io::Write;

pub use kvraft_engine::printable::printable;
pub use kvraft_store::output::{say, say_aside, say_lines};

/// The colours, which are those of rustc.
pub mod paint {
    use annotate_snippets::renderer as rustc;
    use anstyle::{AnsiColor, Style};

    pub const GRAVE: Style = rustc::DEFAULT_ERROR_STYLE;
    pub const WARNING: Style = AnsiColor::Yellow.on_default().bold();
    pub const NOTE: Style = rustc::DEFAULT_HELP_STYLE;
    pub const GOOD: Style = AnsiColor::Green.on_default();
    pub const FRAME: Style = rustc::DEFAULT_LINE_NUM_STYLE;
    pub const STRONG: Style = Style::new().bold();
    pub const FAINT: Style = Style::new().dimmed();
}

/// A line with colours. Its text is [`printable`], so the only escapes in it are those of styles.
#[derive(Clone, Default)]
pub struct Line(String);

impl Line {
    /// The line with more text at its end.
    pub fn and(self, text: &str) -> Self {
        Self(self.0 + &printable(text))
    }

    /// The same in a style.
    pub fn with(self, style: Style, text: &str) -> Self {
        Self(format!("{}{style}{}{style:#}", self.0, printable(text)))
    }

    /// A line that a library has drawn from printable texts.
    pub fn painted(line: String) -> Self {
        Self(line)
    }
}

impl<T: AsRef<str>> From<T> for Line {
    fn from(text: T) -> Self {
        Self::default().and(text.as_ref())
    }
}

/// Prints lines, with their colours only on a terminal or if the user asks for them.
pub fn show(lines: impl IntoIterator<Item = Line>) {
    let mut stream = anstream::stdout();
    lines.into_iter().for_each(|line| note(writeln!(stream, "{}", line.0)));
}

/// The value of `--color`.
pub fn colour_choice() -> &'static str {
    match anstream::ColorChoice::global() {
        anstream::ColorChoice::Auto => "auto",
        anstream::ColorChoice::Never => "never",
        anstream::ColorChoice::Always | anstream::ColorChoice::AlwaysAnsi => "always",
    }
}

/// Prints a text that is part of the command, such as a source file, with its tabs and lines.
pub fn say_verbatim(text: &'static str) {
    print(text.trim_end());
}

/// Prints an error. It begins as those of clap do.
pub fn complain(line: &str) {
    say_aside(&format!("error: {line}"));
}

/// The number of characters of a line that are printed.
const WIDTH: usize = 200;

/// The beginning of a line of a file.
pub fn cut(text: &str) -> String {
    let text = text.trim();
    text.char_indices().nth(WIDTH).map_or(text.to_owned(), |(end, _)| format!("{}…", &text[..end]))
}
