//! Commands and answers as texts for display, which are cut if they are long.

use kvraft_engine::kv::{Answer, Word};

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
        | Answer::ValueTooLong => cut(&answer.to_string(), most),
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

/// At most `most` characters, with an ellipsis if some were cut.
pub(crate) fn cut(text: &str, most: usize) -> String {
    match text.char_indices().nth(most) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}
