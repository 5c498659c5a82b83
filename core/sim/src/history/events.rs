//! Combines lines to operations, and rejects sequences that no client can produce.

use super::edn::Datum;
use super::error::Wrong;
use super::spelling::{Spellings, values_of};
use crate::check::linearizability::{Call, MissingKey, Outcome, Semantics};
use crate::premises::Premises;
use kvraft_engine::kv::{Answer, Command, Text};
use kvraft_engine::sorted::{SortedMap, sort_by_number, sort_by_order};

/// A parsed history.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct History {
    /// The operations, in the order of the file.
    pub calls: Vec<Call>,
    /// For each operation, the line of its call, counted from 1. It is 0 for the write with which a
    /// key begins if it has a first value, or if Jepsen's nil is written to it.
    pub lines: Vec<u64>,
}

impl History {
    /// Adds the write with which a register begins.
    pub(super) fn write_first(&mut self, process: u64, key: &Text, value: &Text) {
        let command = Command::Put { key: key.clone(), value: value.clone() };
        let outcome = Outcome::Answered(Answer::Ok);
        self.calls.push(Call { process, command, call: 0, returned: Some(0), outcome });
        self.lines.push(0);
    }
}

/// How a call of a typed history was written.
#[doc(hidden)]
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Bar {
    /// The name before its row, such as `C1`. Empty if the row has none.
    pub client: String,
    /// The text in the bar, such as `Wx1`.
    pub label: String,
}

/// A history, with what its file says about the way to judge it.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
#[expect(clippy::struct_excessive_bools, reason = "each is a separate fact about the file")]
pub struct Parsed {
    /// The history.
    pub history: History,
    /// Whether the file is a page of the course's tester since 2025.
    pub(super) is_of_course: bool,
    /// Whether the file is Porcupine's page, where the numbers of clients have a sign.
    pub(super) is_page: bool,
    pub(super) has_registers: bool,
    /// Whether its times are those of a clock, and not lines or columns.
    pub(super) has_clock: bool,
    /// Whether the `:index` of its first event says that earlier events are missing.
    pub(super) begins_late: bool,
    /// Whether the caller has given the first value of all keys.
    pub(super) is_first_value_given: bool,
    /// If it is joined from several files: the position of each one's first call, and its name.
    pub(super) files: Vec<(usize, String)>,
    /// Whether two of those files use one number for a client.
    pub(super) shares_clients: bool,
    pub(super) bars: Vec<Bar>,
    /// Empty unless the history was typed as bars.
    pub(super) premises: Premises,
}

impl Parsed {
    /// What its answers mean. `missing` counts only where the file leaves that open.
    pub fn semantics(&self, missing: MissingKey) -> Semantics {
        if self.is_of_course {
            Semantics::Course
        } else if self.is_page || self.shares_clients {
            // Porcupine treats calls that share an instant as concurrent, even those of one client.
            Semantics::AnyStore(missing)
        } else if !self.bars.is_empty() && missing == MissingKey::AsShown {
            // In a bar, `""` and `nil` are the same.
            Semantics::InTurn(MissingKey::Empty)
        } else {
            Semantics::InTurn(missing)
        }
    }

    /// For a history that was typed as bars, the bar of each call; otherwise empty. The calls on line
    /// 0 come last and have no bar: they are the values with which keys begin.
    #[doc(hidden)]
    pub fn bars(&self) -> &[Bar] {
        &self.bars
    }

    /// What the verdict on a history that was typed as bars assumes.
    #[doc(hidden)]
    pub fn premises(&self) -> &Premises {
        &self.premises
    }

    /// The client of a call, as the file names it. On Porcupine's page, it may be negative.
    pub fn client(&self, call: &Call) -> i128 {
        if self.is_page { call.process.cast_signed().into() } else { call.process.into() }
    }
}

/// The text for Jepsen's nil where it is written to a register.
pub(super) const NIL: &str = "nil";

/// What stands for bytes of another encoding.
pub(super) const LOST: char = char::REPLACEMENT_CHARACTER;

/// The operations so far.
#[derive(Clone, Debug, Default)]
#[expect(clippy::struct_excessive_bools, reason = "each is a separate fact about the file")]
pub(super) struct Events {
    calls: Vec<Call>,
    lines: Vec<u64>,
    /// Whether invalid bytes of the file were replaced by [`LOST`].
    pub(super) is_lossy: bool,
    /// Whether a key or a value has lost bytes, so that different texts may look the same.
    pub(super) is_garbled: bool,
    /// The `:index` of the first event that has one.
    pub(super) first_index: Option<u64>,
    /// The last call of each process.
    processes: SortedMap<u64, Last>,
    /// Operations that are known not to have happened, in the order of their returns.
    undone: Vec<usize>,
    /// The time of the latest event whose time is given only by the order of the lines.
    now: u64,
    /// Whether the calls of some client are not in the order of their times.
    is_unsorted: bool,
    /// Reads of "" that mean a missing key, unless some client writes "" to that key.
    read_empty: Vec<usize>,
    /// Whether a reply that is impossible for its operation is an error. If it is, the judge also
    /// decides what "" means where that is ambiguous.
    pub(super) is_strict: bool,
    /// The kind of Porcupine's page that the operations come from, if any.
    pub(super) page: Option<Page>,
    /// Whether there is a call of Jepsen.
    pub(super) has_registers: bool,
    /// Whether the calls of a Jepsen history name keys; none before the first call.
    pub(super) has_keys: Option<bool>,
    /// The keys to which nil is written, each with a process that does so.
    pub(super) reset: SortedMap<Text, u64>,
    keys: Spellings,
    values: Spellings,
}

/// The kinds of pages that Porcupine draws for the course.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(not(feature = "json"), expect(dead_code, reason = "pages are JSON"))]
pub(super) enum Page {
    /// Its operations have no versions, as until 2024, or it has no operations.
    Plain,
    /// Its operations have versions.
    Versioned,
}

/// The last call of a process.
#[derive(Clone, Copy, Debug)]
struct Last {
    /// The position of the call.
    at: usize,
    line: u64,
    is_open: bool,
    number: Option<u64>,
}

impl Events {
    pub(super) fn len(&self) -> usize {
        self.calls.len()
    }

    /// The time of an event that has none of its own: the number of its line, or a later one if
    /// several events are on one line.
    pub(super) fn tick(&mut self, line: u64) -> u64 {
        self.now = line.max(self.now + 1);
        self.now
    }

    /// Looks at all texts of a call or an outcome, which its debug form has.
    fn note_lost(&mut self, part: &impl std::fmt::Debug) {
        self.is_garbled |= self.is_lossy && format!("{part:?}").contains(LOST);
    }

    /// Fails if an earlier key of Jepsen has the same text and another type.
    pub(super) fn note_key(&mut self, key: &Datum) -> Result<(), Wrong> {
        self.keys.note(key, self.calls.iter().map(|call| call.command.key()))
    }

    /// The same for a value.
    pub(super) fn note_value(&mut self, value: &Datum) -> Result<(), Wrong> {
        self.values.note(value, self.calls.iter().flat_map(values_of).map(|text| &**text))
    }

    /// Adds a call.
    pub(super) fn called(&mut self, line: u64, call: Call) -> Result<(), Wrong> {
        self.begin(line, call, None)
    }

    /// Adds an operation with both its call and its return.
    #[cfg(feature = "json")]
    pub(super) fn operation(
        &mut self,
        line: u64,
        call: Call,
        number: Option<u64>,
    ) -> Result<(), Wrong> {
        if call.returned.is_some_and(|returned| returned < call.call) {
            return Err(Wrong::Backwards);
        }
        let (process, returned) = (call.process, call.returned);
        self.begin(line, call, number)?;
        if let Some(last) = self.processes.get_mut(&process) {
            last.is_open = returned.is_none();
        }
        Ok(())
    }

    /// Adds an operation from a format in which a client can make several calls at a time.
    #[cfg(feature = "json")]
    pub(super) fn free_operation(&mut self, line: u64, call: Call) {
        self.note_lost(&call);
        self.calls.push(call);
        self.lines.push(line);
    }

    fn begin(&mut self, line: u64, call: Call, number: Option<u64>) -> Result<(), Wrong> {
        self.note_lost(&call);
        let process = call.process;
        if let Some(last) = self.processes.get(&process) {
            let before = &self.calls[last.at];
            if call.call < before.call {
                if number.is_some() {
                    return Err(Wrong::Syntax(format!(
                        "client {process}'s calls in the order of their times; this one was made before \
                         that of line {}",
                        last.line
                    )));
                }
                // The lines may be sorted by something else than time; see `check_order`.
                self.is_unsorted = true;
            } else if last.is_open || before.returned.is_some_and(|returned| call.call < returned) {
                return Err(Wrong::Overlap { process, since: last.line });
            }
            let expected = last.number.map_or(number, |last| Some(last.saturating_add(1)));
            if let (Some(number), Some(expected)) = (number, expected)
                && number != expected
            {
                return Err(Wrong::Gap { process, expected });
            }
        }
        let last = Last { at: self.calls.len(), line, is_open: true, number };
        self.processes.insert(process, last);
        self.calls.push(call);
        self.lines.push(line);
        Ok(())
    }

    /// The call that a process has not returned from.
    pub(super) fn open(&self, process: u64) -> Result<&Call, Wrong> {
        let last = self.processes.get(&process).filter(|last| last.is_open);
        last.map(|last| &self.calls[last.at]).ok_or(Wrong::Return { process })
    }

    /// Adds the return of a process.
    pub(super) fn returned(&mut self, line: u64, process: u64, outcome: Outcome) {
        self.note_lost(&outcome);
        let now = self.tick(line);
        if let Some(last) = self.processes.get_mut(&process).filter(|last| last.is_open) {
            last.is_open = false;
            if matches!(&outcome, Outcome::Answered(Answer::Value(text)) if text.is_empty()) {
                self.read_empty.push(last.at);
            }
            let call = &mut self.calls[last.at];
            (call.returned, call.outcome) = (Some(now), outcome);
        }
    }

    /// Adds a return which says that the operation did not happen.
    pub(super) fn failed(&mut self, line: u64, process: u64) {
        if let Some(last) = self.processes.get(&process).filter(|last| last.is_open) {
            self.undone.push(last.at);
        }
        self.returned(line, process, Outcome::Unknown);
    }

    /// Records that a process no longer waits for the reply.
    pub(super) fn gave_up(&mut self, process: u64) {
        if let Some(last) = self.processes.get_mut(&process) {
            last.is_open = false;
        }
    }

    /// Checks that each client makes one call at a time. If the lines are not in the order of their
    /// times, this is only possible at the end. Returns the line of the error.
    pub(super) fn check_order(&self) -> Result<(), (u64, Wrong)> {
        if !self.is_unsorted {
            return Ok(());
        }
        let mut order: Vec<usize> = (0..self.calls.len()).collect();
        let start = |&at: &usize| (self.calls[at].process, self.calls[at].call, at);
        sort_by_order(&mut order, |a, b| start(a).cmp(&start(b)));
        for pair in order.windows(2) {
            let [before, after] = [&self.calls[pair[0]], &self.calls[pair[1]]];
            let ends = before.returned.unwrap_or(u64::MAX);
            if before.process == after.process && after.call < ends {
                let [since, line] = [self.lines[pair[0]], self.lines[pair[1]]];
                return Err((line, Wrong::Overlap { process: before.process, since }));
            }
        }
        Ok(())
    }

    /// Where "" can only mean a missing key, replaces it by the answer for that. If a client writes
    /// "" to a key, it can mean either, and the judge decides if it is asked to.
    fn name_missing_keys(&mut self) {
        let mut written = SortedMap::new();
        for call in self.calls.iter().filter(|_| !self.read_empty.is_empty()) {
            let is_cas = matches!(call.command, Command::Cas { .. });
            if !is_cas && call.command.values().any(Text::is_empty) {
                written.insert(call.command.key().to_owned(), ());
            }
        }
        if self.is_strict && !written.is_empty() {
            return;
        }
        for &at in &self.read_empty {
            if !written.contains_key(self.calls[at].command.key()) {
                self.calls[at].outcome = Outcome::Answered(Answer::NoKey);
            }
        }
    }

    /// No command makes a key missing whether it exists or not. So where nil is written, it is a
    /// value like any other, and the register begins with a write of it.
    fn make_nil_a_value(&mut self) {
        for call in self.calls.iter_mut().filter(|call| self.reset.contains_key(call.command.key()))
        {
            if call.outcome == Outcome::Answered(Answer::NoKey) {
                call.outcome = Outcome::Answered(Answer::Value(NIL.into()));
            }
            if let Command::PutAt { key, value, version: 0 } = call.command.clone() {
                call.command = Command::Cas { key, expected: NIL.into(), new: value };
            }
        }
    }

    pub(super) fn finish(mut self) -> Parsed {
        self.name_missing_keys();
        self.make_nil_a_value();
        sort_by_number(&mut self.undone, |&at| at as u64);
        let is_done = |at: &usize| self.undone.binary_search(at).is_err();
        let kept: Vec<bool> = (0..self.calls.len()).map(|at| is_done(&at)).collect();
        let (mut calls, mut lines) = (kept.iter(), kept.iter());
        self.calls.retain(|_| calls.next().copied().unwrap_or(true));
        self.lines.retain(|_| lines.next().copied().unwrap_or(true));
        let mut history = History { calls: self.calls, lines: self.lines };
        for (key, &process) in &self.reset {
            history.write_first(process, key, &NIL.into());
        }
        Parsed {
            history,
            bars: Vec::new(),
            premises: Premises::default(),
            has_registers: self.has_registers,
            has_clock: false,
            begins_late: self.first_index.is_some_and(|index| index > 0),
            is_first_value_given: false,
            files: Vec::new(),
            shares_clients: false,
            is_of_course: self.page == Some(Page::Versioned),
            is_page: self.page.is_some(),
        }
    }
}
