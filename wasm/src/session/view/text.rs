//! Commands and answers as texts for display, which are cut if they are long.

use kvraft_engine::kv::{Answer, Word};
use std::fmt::{self, Display, Write};

pub(crate) const VALUE_SHOWN: usize = 200;

pub(super) const COMMAND_SHOWN: usize = 60;

/// An answer as it is displayed: values are shown without quotes or escapes.
pub fn answer(answer: &Answer) -> String {
    answer_within(answer, VALUE_SHOWN)
}

pub(super) fn answer_within(answer: &Answer, most: usize) -> String {
    match answer {
        Answer::Value(value) => value.with(|value| cut(value, most)),
        Answer::Versioned { value, version } => {
            format!("{} (version {version})", value.with(|value| cut(value, most)))
        }
        Answer::Ok
        | Answer::NoKey
        | Answer::CasFailed { .. }
        | Answer::WrongVersion { .. }
        | Answer::Maybe
        | Answer::ValueTooLong => beginning(answer, most),
    }
}

/// A command as typed. It is shortened before it is printed, because its value may be a megabyte
/// long.
pub(crate) fn command(command: &kvraft_engine::kv::Command) -> String {
    if command.values().all(|value| value.len() <= COMMAND_SHOWN) {
        return cut(&command.to_string(), COMMAND_SHOWN);
    }
    let mut text = format!("{} {}", command.verb(), Word(&cut(command.key(), COMMAND_SHOWN)));
    for value in command.values() {
        text.push(' ');
        text.push_str(&Word(&cut(value, COMMAND_SHOWN)).to_string());
    }
    cut(&text, COMMAND_SHOWN)
}

/// Like [`cut`], but stops printing there, because an event may have a value of a megabyte.
pub(crate) fn beginning(shown: &dyn Display, most: usize) -> String {
    struct Limited(String, usize);
    impl Write for Limited {
        fn write_str(&mut self, more: &str) -> fmt::Result {
            let end = more.floor_char_boundary(self.1.saturating_sub(self.0.len()));
            self.0.push_str(&more[..end]);
            if end < more.len() { Err(fmt::Error) } else { Ok(()) }
        }
    }
    // A character has at most four bytes, and one more character shows that the text is cut.
    let mut text = Limited(String::new(), most.saturating_add(1).saturating_mul(4));
    let _ = write!(text, "{shown}");
    cut(&text.0, most)
}

/// At most `most` characters, with an ellipsis if some were cut.
pub(crate) fn cut(text: &str, most: usize) -> String {
    match text.char_indices().nth(most) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}
