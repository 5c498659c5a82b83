//! Keys that begin with a value. A history does not record that value.

use super::edn::{self, Datum};
use super::events::{History, NIL, Parsed};
use crate::check::linearizability::{Budget, Call, Outcome, Semantics};
use kvraft_engine::kv::{Answer, Command, Text};
use kvraft_engine::sorted::{SortedMap, sort_by_number, sort_by_order};

/// The maximum number of first values that are tried, and of first versions. With more, a key has no verdict.
const TRIED_MAX: usize = 64;

/// The placeholder for a first value that is in no reply.
pub(super) const UNSEEN: &str = "\0unseen";

/// How a key may have begun.
#[derive(Clone, Debug)]
pub(super) enum Beginning {
    /// With this value, at this version.
    At(Text, u64),
    /// There are too many ways to try them all.
    Untried,
}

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
        // The map is fast if its keys come in order.
        let mut calls: Vec<&Call> = self.history.calls.iter().collect();
        sort_by_order(&mut calls, |a, b| a.command.key().cmp(b.command.key()));
        let mut firsts = SortedMap::new();
        for call in calls {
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
        if self.has_registers && value.is_some_and(Text::is_empty) {
            read_missing_as_empty(&mut self.history.calls);
        }
    }

    /// A way to begin with which `own` is linearizable. These are the calls of a key that is not
    /// linearizable, or the first of them; `all` has them all. A value says nothing if it has used up
    /// the budget.
    pub(super) fn needed_beginning(
        &self,
        own: &[Call],
        all: &[Call],
        semantics: Semantics,
        budget: &mut Budget<'_>,
    ) -> Option<Beginning> {
        let key = Text::from(own.first()?.command.key());
        let is_stated = self.premises.first_values.iter().any(|it| it.key == key && it.is_stated);
        let is_given = self.is_first_value_given || is_stated;
        let mut values = if is_given {
            // Its version is still unknown.
            Vec::from_iter(self.history.first_value(&key))
        } else if self.is_page {
            // The course's tester begins with an empty store.
            Vec::new()
        } else {
            if let Some(later) = without_early_reads(own, self.has_registers) {
                let history = self.begun(later, &UNSEEN.into(), 1);
                let may_fit = |it: &mut Budget<'_>| history.is_linearizable(semantics, it);
                if budget.part(budget.left() / 2, may_fit) == Some(false) {
                    return None;
                }
            }
            let Some(values) = first_values(own, self.has_registers, budget) else {
                return Some(Beginning::Untried);
            };
            values
        };
        // In a lecture, a read of 1 before the write of 1 is the mistake to be found.
        values.retain(|value| self.bars.is_empty() || !may_write(all, value));
        // A value that a call writes as well needs the slow search, so it is tried last.
        let is_written =
            |value: &Text| own.iter().any(|it| it.command.values().last() == Some(value));
        sort_by_number(&mut values, |value| is_written(value).into());
        let mut versions = first_versions(own);
        // A given value has already failed with version 1.
        versions.retain(|&version| !is_given || version > 1);
        // A wrong value nearly always fails among the first calls.
        let first_calls = beginning(own);
        let mut fits = |value: &Text, version: u64| {
            first_calls.as_deref().into_iter().chain([own]).all(|calls| {
                let history = self.begun(calls.to_vec(), value, version);
                budget.spend(calls.len()).is_none()
                    || history.is_linearizable(semantics, budget) != Some(false)
            })
        };
        let is_cut = values.len() > TRIED_MAX || !values.is_empty() && versions.len() > TRIED_MAX;
        let mut tried = values.into_iter().take(TRIED_MAX);
        let found = tried.find_map(|value| {
            let version = *versions.iter().take(TRIED_MAX).find(|&&it| fits(&value, it))?;
            Some(Beginning::At(value, version))
        });
        found.or(is_cut.then_some(Beginning::Untried))
    }

    /// The calls of one key, and after them the write of its first value. Its `version` counts as 1.
    pub(super) fn begun(&self, mut calls: Vec<Call>, value: &Text, version: u64) -> History {
        if self.has_registers && value.is_empty() {
            read_missing_as_empty(&mut calls);
        }
        for call in &mut calls {
            count_versions_from(call, version);
        }
        let first = calls.first().map(|call| (call.process, Text::from(call.command.key())));
        let mut history = History { lines: vec![1; calls.len()], calls };
        if let Some((process, key)) = first {
            history.write_first(process, &key, value);
        }
        history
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

/// The calls, changed so that they are linearizable after any first value if they were after some
/// first value. Only a call that begins before the first Put or Delete returns can see that value.
/// None if no such write returns, or if versions tell more.
fn without_early_reads(calls: &[Call], has_nil: bool) -> Option<Vec<Call>> {
    let is_blind = |call: &&Call| {
        matches!(call.command, Command::Put { .. } | Command::Delete { .. })
            && call.outcome == Outcome::Answered(Answer::Ok)
    };
    let replaced = calls.iter().filter(is_blind).filter_map(|call| call.returned).min()?;
    let tells_more = |call: &Call| {
        matches!(call.command, Command::PutAt { .. })
            || version_seen(call).is_some()
            // If a register begins as "", later replies `nil` mean that value too.
            || has_nil && call.command.values().any(Text::is_empty)
    };
    let change = |call: &Call| {
        let mut call = call.clone();
        let (may_write, is_sure) = match call.outcome {
            Outcome::Answered(Answer::Ok | Answer::Value(_)) => (true, true),
            Outcome::Answered(Answer::Maybe) | Outcome::Unknown => (true, false),
            Outcome::Answered(_) | Outcome::Refused => (false, false),
        };
        if replaced < call.call {
            return Some(call);
        }
        if let Command::Cas { key, new, .. } = &call.command {
            call.command = Command::Put { key: key.clone(), value: new.clone() };
        }
        if is_sure {
            call.outcome = Outcome::Answered(Answer::Ok);
        }
        (may_write && !matches!(call.command, Command::Get { .. })).then_some(call)
    };
    (!calls.iter().any(tells_more)).then(|| calls.iter().filter_map(change).collect())
}

/// A long history up to the time of its 256th return. Later replies are unknown.
fn beginning(calls: &[Call]) -> Option<Vec<Call>> {
    let mut returns: Vec<u64> = calls.iter().filter_map(|call| call.returned).collect();
    sort_by_number(&mut returns, |&time| time);
    let end = *returns.get(255).filter(|_| calls.len() > 1024)?;
    let cut = |call: &Call| match call.returned {
        Some(time) if time <= end => call.clone(),
        Some(_) | None => Call { outcome: Outcome::Unknown, ..call.clone() },
    };
    Some(calls.iter().filter(|call| call.call <= end).map(cut).collect())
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
        Command::Put { value: new, .. }
        | Command::PutAt { value: new, .. }
        | Command::Cas { new, .. } => new == value,
        Command::Append { value: end, .. } => value.contains(&**end),
        Command::Get { .. } | Command::Delete { .. } | Command::OpenSession => false,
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
/// has more than can be tried. None if the steps ran out.
fn first_values(calls: &[Call], has_nil: bool, budget: &mut Budget<'_>) -> Option<Vec<Text>> {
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
            least += end.filter(|_| must).map_or(0, Text::len);
        }
        budget.spend(calls.len() / 16)?;
        for value in without_ends(seen, ends, least) {
            if values.len() > TRIED_MAX {
                break;
            }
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
    Some(values)
}

/// What can be left of a value if at least `least` bytes are taken from its end in these pieces. The
/// shortest comes first.
fn without_ends<'a>(value: &'a str, mut ends: Vec<&str>, least: usize) -> Vec<&'a str> {
    let most: usize = ends.iter().map(|end| end.len()).sum();
    sort_by_order(&mut ends, |a, b| (a.len(), a).cmp(&(b.len(), b)));
    let by_length: Vec<&[&str]> = ends.chunk_by(|a, b| a.len() == b.len()).collect();
    let mut is_reached = vec![false; value.len() + 1];
    is_reached[value.len()] = true;
    let mut values = Vec::new();
    for length in (value.len().saturating_sub(most)..=value.len()).rev() {
        if !is_reached[length] {
            continue;
        }
        let rest = &value[..length];
        values.extend((length + least <= value.len()).then_some(rest));
        for ends in &by_length {
            if let Some(start) = length.checked_sub(ends[0].len())
                && rest.get(start..).is_some_and(|end| ends.binary_search(&end).is_ok())
            {
                is_reached[start] = true;
            }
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
