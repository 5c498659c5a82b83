//! Registers of Jepsen that begin with a value instead of nil. A history does not record that value.

use super::edn::{self, Datum};
use super::events::{History, NIL, Parsed};
use crate::check::linearizability::{Call, Outcome, Verdict, check_calls};
use kvraft_engine::kv::{Answer, Command, Text};
use kvraft_engine::sorted::SortedMap;

/// The maximum number of first values that are tried. Jepsen's tests usually write five values.
const TRIED_MAX: usize = 8;

impl Parsed {
    /// Whether the file has the events of Jepsen or typed bars, whose registers may begin with a value.
    #[doc(hidden)]
    pub fn has_registers(&self) -> bool {
        self.has_registers
    }

    /// Lets every register begin with a value, given as plain text or in EDN: `0`, `a`, `"a b"`.
    /// The value is a write on line 0. `nil` changes nothing.
    #[doc(hidden)]
    pub fn begin_with(&mut self, value: &str) {
        match edn::value(value) {
            Ok((Datum::Nil, "")) => {}
            Ok((datum, "")) => self.history.begin_with(&datum.to_string().into()),
            Ok(_) | Err(_) => self.history.begin_with(&value.into()),
        }
        for first in &mut self.premises.first_values {
            (first.value, first.is_stated) = (self.history.first_value(&first.key), true);
        }
    }

    /// For a history that is not linearizable at `key`: a first value of all registers with which it
    /// is linearizable, and the history that begins with that value. `steps` limits each attempt.
    #[doc(hidden)]
    pub fn with_other_beginning(&self, key: &str, steps: u64) -> Option<(Text, Self)> {
        if !self.has_registers {
            return None;
        }
        let mut values = self.history.first_values(key);
        // In a lecture, a read of 1 before the write of 1 is the mistake to be found.
        values.retain(|value| self.bars.is_empty() || !self.history.may_write(key, value));
        values.into_iter().find_map(|value| {
            let mut other = self.clone();
            other.history.begin_with(value);
            let fits = check_calls(&other.history.calls, steps) == Verdict::Linearizable;
            fits.then(|| (value.clone(), other))
        })
    }
}

impl History {
    /// The value of a key's write on line 0.
    pub(super) fn first_value(&self, key: &str) -> Option<Text> {
        let mut first = self.calls.iter().zip(&self.lines).filter(|(_, line)| **line == 0);
        first.find(|(call, _)| call.command.key() == key)?.0.command.values().next().cloned()
    }

    fn begin_with(&mut self, value: &Text) {
        // The writes of nil on line 0 are the last calls.
        self.lines.retain(|&line| line > 0);
        self.calls.truncate(self.lines.len());
        let mut first_callers = SortedMap::new();
        for call in &mut self.calls {
            first_callers.get_or_insert(Text::from(call.command.key()), call.process);
            // The reader takes "" for a missing key.
            if value.is_empty() && call.outcome == Outcome::Answered(Answer::NoKey) {
                call.outcome = Outcome::Answered(Answer::Value(value.clone()));
            }
        }
        for (key, &process) in &first_callers {
            self.write_first(process, key, value);
        }
    }

    /// Whether a call may give `key` this value.
    fn may_write(&self, key: &str, value: &Text) -> bool {
        let mut commands = self.calls.iter().map(|call| &call.command).filter(|it| it.key() == key);
        commands.any(|command| match command {
            Command::Put { value: new, .. } | Command::Cas { new, .. } => new == value,
            Command::Append { value: end, .. } => value.contains(&**end),
            Command::PutAt { .. }
            | Command::Get { .. }
            | Command::Delete { .. }
            | Command::OpenSession => false,
        })
    }

    /// The values that `key` may have begun with: those that a read has returned, or a Cas has
    /// expected, in a call before the first write returned. After `cas [0 1]`, `read 1` it is only 0.
    fn first_values(&self, key: &str) -> Vec<&Text> {
        let in_file = self.calls.iter().zip(&self.lines).filter(|(_, line)| **line > 0);
        let calls = in_file.map(|(call, _)| call).filter(|call| call.command.key() == key);
        let writes = calls.clone().filter(|call| call.outcome == Outcome::Answered(Answer::Ok));
        let written = writes.filter_map(|call| call.returned).min().unwrap_or(u64::MAX);
        let early = calls.filter(|call| call.call < written);
        let (answered, open): (Vec<&Call>, _) = early.partition(|call| call.returned.is_some());
        let mut values = Vec::new();
        for call in answered.into_iter().chain(open) {
            if let (_, Outcome::Answered(Answer::Value(value)))
            | (Command::Cas { expected: value, .. }, Outcome::Answered(_) | Outcome::Unknown) =
                (&call.command, &call.outcome)
                && **value != *NIL
                && values.len() < TRIED_MAX
                && !values.contains(&value)
            {
                values.push(value);
            }
        }
        values
    }
}
