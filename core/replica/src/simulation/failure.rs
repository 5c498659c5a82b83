//! What a simulation reports.

use std::fmt;

/// The kind of a [`Failure`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum FailureKind {
    /// Two copies have had the same commands, but differ in their state or in a result.
    ReplicasDiffer,
    /// A state that is restored from its snapshot differs from the original.
    SnapshotLosesState,
    /// The state differs after a query.
    QueryChangesState,
    /// Your code has panicked.
    Panic,
    /// An invariant does not hold.
    InvariantBroken,
    /// What the clients saw does not fit the order in which the commands were applied.
    NotLinearizable,
    /// A value cannot be encoded and decoded again, or is too long.
    Unencodable,
    /// The seeds are not valid, or the cluster itself has failed, which may be a bug of this library.
    Other,
    /// A command, a query, an output or an answer is decoded as another value than was encoded.
    EncodingChangesValue,
}

/// The first thing that a [`Simulation`](crate::Simulation) has found. `Debug` prints the same report
/// as `Display`, so a test can return it or unwrap it.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Failure {
    /// The seed of the run; none if the seeds are not valid.
    pub seed: Option<u64>,
    /// What has gone wrong.
    pub kind: FailureKind,
    /// The same in words, with the values.
    pub message: String,
    /// The calls that matter, in their order, each with its result.
    pub calls: Vec<String>,
}

/// The calls and the characters of a value that a report shows.
const CALLS_MAX: usize = 12;
const CHARACTERS_MAX: usize = 400;

impl Failure {
    pub(super) fn new(kind: FailureKind, message: impl Into<String>) -> Self {
        Self { seed: None, kind, message: message.into(), calls: Vec::new() }
    }

    pub(super) fn after(self, calls: Vec<String>) -> Self {
        Self { calls, ..self }
    }
}

/// A value as a report shows it.
pub fn shown(value: &impl fmt::Debug) -> String {
    let mut text = format!("{value:?}");
    if let Some((end, _)) = text.char_indices().nth(CHARACTERS_MAX) {
        text.replace_range(end.., " …");
    }
    text
}

/// Two values that differ, each in a line with its label.
pub fn contrasted(labels: [&str; 2], values: [&impl fmt::Debug; 2]) -> String {
    let texts = values.map(|value| format!("{value:?}"));
    let same =
        texts[0].chars().zip(texts[1].chars()).take_while(|(one, other)| one == other).count();
    let skipped = if same < CHARACTERS_MAX / 2 { 0 } else { same - CHARACTERS_MAX / 4 };
    let width = labels[0].len().max(labels[1].len());
    let line = |at: usize| {
        let rest: String = texts[at].chars().skip(skipped).collect();
        let start = if skipped > 0 { "… " } else { "" };
        format!("\n  {:width$}  {start}{}", labels[at], shown(&format_args!("{rest}")))
    };
    line(0) + &line(1)
}

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Some(seed) = self.seed else { return f.write_str(&self.message) };
        writeln!(f, "Seed {seed}: {}", self.message)?;
        let skipped = self.calls.len().saturating_sub(CALLS_MAX);
        match self.calls.len() {
            0 => {}
            count if skipped > 0 => writeln!(f, "The last of the {count} calls that matter:")?,
            _ => writeln!(f, "The calls that matter:")?,
        }
        for (number, call) in (1..).zip(&self.calls).skip(skipped) {
            writeln!(f, "  {number}. {call}")?;
        }
        write!(f, "Repeat this run with KVRAFT_SEEDS={seed}..{}.", seed + 1)
    }
}

impl fmt::Debug for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl std::error::Error for Failure {}
