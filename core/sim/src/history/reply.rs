//! The replies that an operation can have, in JSON Lines and in typed bars alike.

use crate::check::linearizability::Outcome;
use kvraft_engine::kv::{Answer, Command, ReadMode};

/// A reply that is one word. The lab's own words are synonyms.
pub(super) fn of_word(word: &str) -> Option<Outcome> {
    Some(Outcome::Answered(match word {
        "ok" | "OK" => Answer::Ok,
        "no-key" | "ErrNoKey" => Answer::NoKey,
        "maybe" | "ErrMaybe" => Answer::Maybe,
        "value-too-long" | "ErrValueTooLong" => Answer::ValueTooLong,
        "refused" | "ErrVersion" => return Some(Outcome::Refused),
        _ => return None,
    }))
}

/// An operation with its answer. An answer that is impossible for the operation is an error of the
/// log, not of the store. The error has the possible answers, as JSON Lines spell them.
pub(super) fn fit(command: Command, outcome: Outcome) -> Result<(Command, Outcome), &'static str> {
    use Answer::{CasFailed, Maybe, NoKey, ValueTooLong, Versioned, WrongVersion};
    use Outcome::{Answered, Refused};
    let (is_fit, expected) = match &command {
        Command::Get { .. } => (
            matches!(outcome, Answered(Answer::Value(_) | Versioned { .. } | NoKey)),
            "`no-key` or an object with `value`",
        ),
        Command::PutAt { .. } => (
            matches!(outcome, Refused | Answered(Answer::Ok | NoKey | WrongVersion { .. })),
            "`ok`, `refused`, `no-key` or `{\"actual\": VERSION}` with a `version`",
        ),
        // The lab of 2024 answers an Append with the previous value of the key.
        Command::Append { .. } => (
            matches!(outcome, Answered(Answer::Ok | Answer::Value(_) | ValueTooLong)),
            "`ok` or an object with `value`, the one before,",
        ),
        Command::Delete { .. } => {
            (matches!(outcome, Answered(Answer::Ok | NoKey)), "`ok` or `no-key`")
        }
        Command::Cas { .. } => (
            matches!(outcome, Refused | Answered(Answer::Ok | NoKey | CasFailed { .. })),
            "`ok`, `refused`, `no-key` or `{\"actual\": VALUE}`",
        ),
        Command::Put { .. } | Command::OpenSession => (outcome == Answered(Answer::Ok), "`ok`"),
    };
    if !is_fit && outcome != Answered(Maybe) {
        return Err(expected);
    }
    let Command::Get { key, via } = command else { return Ok((command, outcome)) };
    // The lab since 2025 answers every Get with a version, which is 0 for a missing key.
    let (via, outcome) = match outcome {
        Answered(Versioned { version: 0, value }) if value.is_empty() => (via, Answered(NoKey)),
        Answered(Versioned { .. }) => (ReadMode::Version, outcome),
        Answered(Answer::Value(_)) if via == ReadMode::Version => (ReadMode::Log, outcome),
        outcome @ (Answered(_) | Refused | Outcome::Unknown) => (via, outcome),
    };
    Ok((Command::Get { key, via }, outcome))
}
