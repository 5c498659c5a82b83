//! The reply in a label: `ErrMaybe`, `no-key`, `(a,2)`, `ErrVersion(3)`, `{"actual":"b"}`.

use super::word::{EMPTY, is_among, value};
use crate::check::linearizability::Outcome;
use crate::history::reply::of_word;
use kvraft_engine::kv::{Answer, Command};

/// Each word of JSON Lines with its spellings, in small letters and without signs. A write that gets
/// one of the lab's errors about its server may still be committed, so those mean `maybe`.
const SPELLINGS: [(&str, &str); 5] = [
    ("ok", "ok"),
    ("no-key", "nokey errnokey notfound keynotfound"),
    ("maybe", "maybe errmaybe errwrongleader errwronggroup errtimeout timeout"),
    ("value-too-long", "valuetoolong errvaluetoolong"),
    ("refused", "refused errversion errcasfailed"),
];

/// How the names of other errors end, unless they begin with `err`.
const ERROR_ENDS: &str = "error exception notfound nosuchkey timeout timedout fail failed failure \
    unavailable unknown wrongleader notleader wronggroup noreply crash crashed exceeded eof connreset \
    connrefused epipe canceled cancelled aborted disconnected 错误 失败 超时";

fn letters(word: &str) -> String {
    word.chars().filter(|it| it.is_alphanumeric()).map(|it| it.to_ascii_lowercase()).collect()
}

/// The meaning of a word such as `ErrMaybe`.
pub(super) fn status(word: &str) -> Option<Outcome> {
    let word = letters(word);
    of_word(SPELLINGS.iter().find(|(_, spellings)| is_among(&word, spellings))?.0)
}

/// Whether a word says how a call has ended, also with an error that is unknown here.
pub(super) fn is_status(word: &str) -> bool {
    let letters = letters(word);
    status(word).is_some()
        || letters.starts_with("err")
        || ERROR_ENDS.split(' ').any(|end| letters.ends_with(end))
}

/// The reply of a command. It may be impossible for that command.
pub(super) fn read(command: &Command, text: &str) -> Option<Outcome> {
    #[cfg(feature = "json")]
    if text.starts_with('{') {
        return crate::history::json::outcome(&serde_json::from_str(text).ok()?).ok();
    }
    let is_get = matches!(command, Command::Get { .. });
    let is_cas = matches!(command, Command::Cas { .. });
    let is_refusal = |word| status(word) == Some(Outcome::Refused);
    let mut words = words(text)?;
    // The lab's Clerk returns the value, the version and then the error.
    if let [_, .., last] = words[..]
        && is_get
        && is_status(last)
    {
        words.pop();
        let outcome = status(last)?;
        if outcome != Outcome::Answered(Answer::Ok) {
            return is_among(words[0], EMPTY).then_some(outcome);
        }
    }
    let held = |word| if is_among(word, EMPTY) { Some("".into()) } else { value(word) };
    Some(Outcome::Answered(match words[..] {
        [word] if !is_get && is_among(word, "true") => Answer::Ok,
        [word] if !is_get && is_among(word, "false fail failed") => return Some(Outcome::Refused),
        [word] if is_status(word) => return status(word),
        [word] if is_get && is_among(word, EMPTY) => Answer::NoKey,
        [word] => Answer::Value(held(word)?),
        [error, actual] if is_refusal(error) && is_cas => {
            Answer::CasFailed { actual: held(actual)? }
        }
        [error, actual] if is_refusal(error) => {
            Answer::WrongVersion { actual: version(&[actual])? }
        }
        // `1, 2` may be a choice of two values.
        [seen, _] if seen.parse::<i64>().is_ok() && !text.contains(['(', '@']) => return None,
        [seen, ref rest @ ..] => Answer::Versioned { value: held(seen)?, version: version(rest)? },
        [] => return None,
    }))
}

/// A version: `2`, `v2`, `version=2`, or `at 2` as `check` prints it.
pub(super) fn version(words: &[&str]) -> Option<u64> {
    let (number, name) = words.split_last()?;
    let is_named = name.len() <= 1 && name.iter().all(|it| is_among(it, "at v ver version"));
    number.trim_matches(['"', '\'']).trim_start_matches('v').parse().ok().filter(|_| is_named)
}

/// The words of a reply. A text keeps its quotes, and a dash belongs to its word.
fn words(text: &str) -> Option<Vec<&str>> {
    let is_sign = |it: char| it.is_whitespace() || "(),:=@".contains(it);
    let mut words = Vec::new();
    let mut rest = text.trim_start_matches(is_sign);
    while let Some(first) = rest.chars().next() {
        let length = match first {
            '"' | '\'' => rest[1..].find(first)? + 2,
            _ => rest.find(is_sign).unwrap_or(rest.len()),
        };
        words.push(&rest[..length]);
        rest = rest[length..].trim_start_matches(is_sign);
    }
    Some(words)
}
