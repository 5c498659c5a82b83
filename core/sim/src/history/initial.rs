//! Keys that begin with a value. A history does not record that value.

use super::decision::Needed;
use super::edn::{self, Datum};
use super::events::{History, NIL, Parsed};
use crate::check::linearizability::{Call, Judgement, Outcome, Semantics};
use kvraft_engine::kv::{Answer, Command, Text};
use kvraft_engine::sorted::SortedMap;

/// The maximum number of first values that are tried, and of first versions. Jepsen's tests usually write
/// five values.
const TRIED_MAX: usize = 8;

/// The placeholder for a first value that is in no reply.
const UNSEEN: &str = "\0unseen";

impl Parsed {
    /// Whether the file has the events of Jepsen, whose keys are called registers.
    #[doc(hidden)]
    pub fn has_registers(&self) -> bool {
        self.has_registers
    }

    /// Lets every key begin with a value, given as plain text or in EDN: `0`, `a`, `"a b"`. The value is
    /// a write on line 0. With `nil`, every key begins empty. A value that the file states stays.
    #[doc(hidden)]
    pub fn begin_with(&mut self, value: &str) {
        // Only in EDN is `:a` the same as `a`, and `+1` as `1`.
        let value = match edn::value(value) {
            Ok((Datum::Nil, "")) => None,
            Ok((Datum::Text(text), "")) if value.starts_with('"') => Some(text.into()),
            Ok((datum, "")) if self.has_registers => Some(datum.to_string().into()),
            Ok(_) | Err(_) => Some(value.into()),
        };
        if value.is_some() || !self.has_registers {
            self.begin_keys_with(value.as_ref());
        }
        for first in &mut self.premises.first_values {
            (first.value, first.is_stated) = (self.history.first_value(&first.key), true);
        }
        self.is_first_value_given = true;
    }

    pub(super) fn begin_keys_with(&mut self, value: Option<&Text>) {
        let mut firsts = SortedMap::new();
        for call in &self.history.calls {
            firsts.get_or_insert(Text::from(call.command.key()), (call.process, value.cloned()));
        }
        for stated in self.premises.first_values.iter().filter(|it| it.is_stated) {
            firsts.insert(stated.key.clone(), (1, stated.value.clone()));
        }
        self.history.remove_first_values();
        for (key, (process, value)) in &firsts {
            if let Some(value) = value {
                self.history.write_first(*process, key, value);
            }
        }
        if self.has_registers && value.is_some_and(|it| it.is_empty()) {
            read_missing_as_empty(&mut self.history.calls);
        }
    }

    /// For the operations of a key that is not linearizable: a first value with which it may be.
    pub(super) fn needed_beginning(
        &self,
        operations: &[usize],
        steps: u64,
        semantics: Semantics,
    ) -> Option<Needed> {
        let History { calls, lines } = &self.history;
        let in_file = operations.iter().filter(|&&at| lines[at] > 0);
        let own: Vec<Call> = in_file.map(|&at| calls[at].clone()).collect();
        let key = Text::from(own.first()?.command.key());
        let is_stated = self.premises.first_values.iter().any(|it| it.key == key && it.is_stated);
        let mut values = if self.is_first_value_given || is_stated {
            // Its version is still unknown.
            Vec::from_iter(self.history.first_value(&key))
        } else if self.is_page {
            // The course's tester begins with an empty store.
            Vec::new()
        } else {
            first_values(&own, self.has_registers)
        };
        // In a lecture, a read of 1 before the write of 1 is the mistake to be found.
        values.retain(|value| self.bars.is_empty() || !may_write(&own, value));
        let versions = first_versions(&own);
        let fits = |value: &Text, version: u64| {
            let mut history = History { calls: own.clone(), lines: vec![1; own.len()] };
            if self.has_registers && value.is_empty() {
                read_missing_as_empty(&mut history.calls);
            }
            history.calls.iter_mut().for_each(|call| count_versions_from(call, version));
            history.write_first(own[0].process, &key, value);
            !matches!(history.judge(steps, semantics).judgement, Judgement::Illegal(_))
        };
        let value = values.into_iter().find(|value| versions.iter().any(|&it| fits(value, it)))?;
        let value = Some(value).filter(|it| **it != *UNSEEN);
        Some(Needed { key, value, fits_all_keys: false })
    }
}

impl History {
    /// The value of a key's write on line 0.
    #[doc(hidden)]
    pub fn first_value(&self, key: &str) -> Option<Text> {
        let mut first =
            self.calls.iter().zip(&self.lines).rev().take_while(|(_, line)| **line == 0);
        first.find(|(call, _)| call.command.key() == key)?.0.command.values().next().cloned()
    }

    /// The writes on line 0 are the last calls.
    fn remove_first_values(&mut self) {
        self.lines.retain(|&line| line > 0);
        self.calls.truncate(self.lines.len());
    }
}

/// The reader of Jepsen's events takes "" for a missing key.
fn read_missing_as_empty(calls: &mut [Call]) {
    for call in calls.iter_mut().filter(|it| it.outcome == Outcome::Answered(Answer::NoKey)) {
        call.outcome = Outcome::Answered(Answer::Value("".into()));
    }
}

/// Whether a call may give its key this value.
fn may_write(calls: &[Call], value: &Text) -> bool {
    calls.iter().any(|call| match &call.command {
        Command::Put { value: new, .. } | Command::Cas { new, .. } => new == value,
        Command::Append { value: end, .. } => value.contains(&**end),
        Command::PutAt { .. }
        | Command::Get { .. }
        | Command::Delete { .. }
        | Command::OpenSession => false,
    })
}

/// The value that a reply shows, or that a Cas expects.
fn value_seen(call: &Call) -> Option<&Text> {
    match (&call.command, &call.outcome) {
        (
            _,
            Outcome::Answered(
                Answer::Value(value)
                | Answer::Versioned { value, .. }
                | Answer::CasFailed { actual: value },
            ),
        )
        | (Command::Cas { expected: value, .. }, Outcome::Answered(_) | Outcome::Unknown) => {
            Some(value)
        }
        _ => None,
    }
}

/// The values that a key may have begun with: those that calls have seen before the first write
/// returned, also without what was appended. After `cas [0 1]`, `read 1` it is only 0.
fn first_values(calls: &[Call], has_nil: bool) -> Vec<Text> {
    let is_append = |call: &Call| matches!(call.command, Command::Append { .. });
    let writes = calls.iter().filter(|it| it.outcome == Outcome::Answered(Answer::Ok));
    let written = writes.filter(|it| !is_append(it)).filter_map(|it| it.returned).min();
    let early = calls.iter().filter(|call| written.is_none_or(|time| call.call <= time));
    let mut early: Vec<(&Call, &Text)> =
        early.filter_map(|it| Some((it, value_seen(it)?))).collect();
    early.sort_by_key(|(call, _)| call.returned.unwrap_or(u64::MAX));
    let mut values: Vec<Text> = Vec::new();
    for (at, (call, seen)) in early.into_iter().enumerate() {
        let appended = calls.iter().filter(|it| is_append(it) && call.returned >= Some(it.call));
        let appended = appended.filter(|it| !std::ptr::eq(*it, call));
        let ends = appended.flat_map(|it| it.command.values()).map(|it| &**it);
        let mut ends: Vec<&str> = if at < TRIED_MAX { ends.collect() } else { Vec::new() };
        for value in without_ends(seen, &mut ends).into_iter().rev() {
            if !(has_nil && value == NIL)
                && values.len() < TRIED_MAX
                && !values.iter().any(|it| **it == *value)
            {
                values.push(value.into());
            }
        }
    }
    values.push(UNSEEN.into());
    values
}

/// A value, and what is left of it as these texts are taken from its end, each once.
fn without_ends<'a>(mut value: &'a str, ends: &mut Vec<&str>) -> Vec<&'a str> {
    ends.retain(|end| !end.is_empty());
    let mut values = vec![value];
    while let Some(at) = ends.iter().rposition(|end| value.ends_with(end)) {
        value = &value[..value.len() - ends.remove(at).len()];
        values.push(value);
    }
    values
}

/// The version that a reply shows.
fn version_seen(call: &Call) -> Option<u64> {
    match (&call.command, &call.outcome) {
        (
            _,
            &Outcome::Answered(
                Answer::Versioned { version, .. } | Answer::WrongVersion { actual: version },
            ),
        )
        | (&Command::PutAt { version, .. }, Outcome::Answered(Answer::Ok)) => Some(version),
        _ => None,
    }
}

/// The versions that a key may have begun with: 1, or the lowest that was seen, less the writes before.
fn first_versions(calls: &[Call]) -> Vec<u64> {
    let lowest = calls.iter().filter_map(version_seen).min().unwrap_or(0);
    std::iter::once(1).chain((2..=lowest).rev().take(TRIED_MAX)).collect()
}

/// Renumbers the versions of a call, so that `first` becomes 1.
fn count_versions_from(call: &mut Call, first: u64) {
    let renumber = |version: &mut u64| match *version {
        0 => {}
        // The key never has an earlier version.
        earlier if earlier < first => *version = u64::MAX,
        later => *version = later - first + 1,
    };
    if let Command::PutAt { version, .. } = &mut call.command {
        renumber(version);
    }
    if let Outcome::Answered(
        Answer::Versioned { version, .. } | Answer::WrongVersion { actual: version },
    ) = &mut call.outcome
    {
        renumber(version);
    }
}
