//! Keys that begin with a value. A history does not record that value.

use super::decision::Needed;
use super::edn::{self, Datum};
use super::events::{History, NIL, Parsed};
use crate::check::linearizability::{Call, Judgement, Outcome, Semantics};
use kvraft_engine::kv::{Answer, Command, Text};
use kvraft_engine::sorted::SortedMap;

/// The maximum number of first values that are tried, and of first versions. With more, a key has no verdict.
const TRIED_MAX: usize = 64;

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
        let is_cut = values.len() > TRIED_MAX || !values.is_empty() && versions.len() > TRIED_MAX;
        let mut tried = values.into_iter().take(TRIED_MAX);
        let found = tried.find(|value| versions.iter().take(TRIED_MAX).any(|&it| fits(value, it)));
        let is_needed = found.is_some() || is_cut;
        let value = found.filter(|it| **it != *UNSEEN);
        is_needed.then_some(Needed { key, value, fits_all_keys: false })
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

/// Whether a call may have changed its key before `other` took effect, and whether it must have.
fn precedes(call: &Call, other: &Call) -> (bool, bool) {
    let has_written = match (&call.command, &call.outcome) {
        (Command::Get { .. }, _) | (_, Outcome::Refused) => return (false, false),
        (Command::Append { .. }, Outcome::Answered(Answer::Value(_))) => true,
        (_, outcome) => *outcome == Outcome::Answered(Answer::Ok),
    };
    let may = !std::ptr::eq(call, other) && other.returned.is_none_or(|time| call.call <= time);
    (may, may && has_written && call.returned.is_some_and(|time| time < other.call))
}

/// The values that a key may have begun with: those that calls have seen before the first write
/// returned, without what was appended. After `cas [0 1]`, `read 1` it is only 0. The search ends when it
/// has more than can be tried.
fn first_values(calls: &[Call], has_nil: bool) -> Vec<Text> {
    let is_append = |call: &&Call| matches!(call.command, Command::Append { .. });
    let writes = || calls.iter().filter(|it| !is_append(it));
    let written = writes().filter(|it| it.outcome == Outcome::Answered(Answer::Ok));
    let written = written.filter_map(|it| it.returned).min();
    let early = calls.iter().filter(|call| written.is_none_or(|time| call.call <= time));
    let mut early: Vec<(&Call, &Text)> =
        early.filter_map(|it| Some((it, value_seen(it)?))).collect();
    early.sort_by_key(|(call, _)| call.returned.unwrap_or(u64::MAX));
    let mut values: Vec<Text> = Vec::new();
    for (call, seen) in early {
        let (mut ends, mut least) = (Vec::new(), 0);
        for append in calls.iter().filter(is_append) {
            let (end, (may, must)) = (append.command.values().next(), precedes(append, call));
            ends.extend(end.map(|it| &**it).filter(|it| may && !it.is_empty()));
            least += end.filter(|_| must).map_or(0, |it| it.len());
        }
        for value in without_ends(seen, &ends, least) {
            let is_known = (has_nil && value == NIL) || values.iter().any(|it| **it == *value);
            if !is_known {
                values.push(value.into());
            }
        }
        // If nothing can have replaced the first value, this reply begins with it.
        let is_sure =
            matches!(call.outcome, Outcome::Answered(Answer::Value(_) | Answer::Versioned { .. }))
                && !writes().any(|it| precedes(it, call).0);
        if is_sure || values.len() > TRIED_MAX {
            break;
        }
    }
    // If this one fits, the history does not say which value it was.
    values.insert(0, UNSEEN.into());
    values
}

/// What can be left of a value if at least `least` bytes are taken from its end in these pieces. The
/// shortest comes first.
fn without_ends<'a>(value: &'a str, ends: &[&str], least: usize) -> Vec<&'a str> {
    let most: usize = ends.iter().map(|end| end.len()).sum();
    let mut is_reached = vec![false; value.len() + 1];
    is_reached[value.len()] = true;
    let mut values = Vec::new();
    for length in (value.len().saturating_sub(most)..=value.len()).rev() {
        if !is_reached[length] {
            continue;
        }
        let rest = &value[..length];
        values.extend((length + least <= value.len()).then_some(rest));
        for end in ends.iter().filter(|end| rest.ends_with(**end)) {
            is_reached[length - end.len()] = true;
        }
    }
    values.reverse();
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
    let seen = calls.iter().filter_map(|call| Some((version_seen(call)?, call)));
    let Some((lowest, call)) = seen.min_by_key(|(version, _)| *version) else { return vec![1] };
    let (mut may, mut must) = (0, 0);
    for (is_possible, is_sure) in calls.iter().map(|it| precedes(it, call)) {
        (may, must) = (may + u64::from(is_possible), must + u64::from(is_sure));
    }
    let others = lowest.saturating_sub(may).max(2)..=lowest.saturating_sub(must);
    std::iter::once(1).chain(others.rev().take(TRIED_MAX)).collect()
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
