//! A run with its index: its facts, with each response joined to its request.

pub(crate) use super::index::Exchange;

use super::asides::{Aside, Origin};
use super::cue::Cue;
use super::entries::{Entries, EntryNumber};
use super::index::{RunIndex, Traits};
use super::mark::{FindingLine, Mark};
use super::picture::Exchanges;
use super::record::{Content, Record, Rpc, State, What};
use super::source::{Persisted, Section, Sources, Variable, Wait};
use super::test_run::TestRun;
use kvraft_engine::types::NodeId;
use std::ops::Range;

/// A run, and all that the checkers and the diagnosis look up in it. A position such as `at` is that
/// of a record. Facts that few records have are in a side table of the run's [`Entries`], and this
/// type reads them from there.
pub(crate) struct Run<'a> {
    pub(crate) test: &'a TestRun,
    pub(crate) records: &'a [Record],
    pub(crate) entries: &'a Entries,
    pub(crate) origin: &'a Origin,
    /// The requests between servers that are no guesses.
    pub(crate) exchanges: &'a [Exchange],
    /// All requests, also those of clients. Empty while the run grows.
    pub(crate) messages: &'a Exchanges,
    /// For each record, the position in `exchanges` of its message.
    of_record: &'a [Option<usize>],
    pub(crate) traits: Traits,
}

impl<'a> Run<'a> {
    /// This costs nothing. `index` must be that of the run.
    pub(crate) fn new(test: &'a TestRun, entries: &'a Entries, index: &'a RunIndex) -> Self {
        let RunIndex { exchanges, messages, of_record, traits, .. } = index;
        let (records, origin) = (&test.records, entries.origin(test));
        Self { test, records, entries, origin, exchanges, messages, of_record, traits: *traits }
    }

    /// Whether a hunt or a live cluster has written it, and so may have added its own lines.
    pub(crate) fn has_hunt_lines(&self) -> bool {
        self.test.is_hunt() || self.origin.is_live
    }

    /// The lines that a hunt has added, with their positions.
    pub(crate) fn marks(&self) -> impl Iterator<Item = (usize, &'a Mark)> + use<'a> {
        self.entries.marks(self.test)
    }

    /// The findings among them.
    pub(crate) fn finding_lines(&self) -> impl Iterator<Item = (usize, &'a FindingLine)> + use<'a> {
        self.marks().filter_map(|(at, mark)| {
            let Mark::Found(line) = mark else { return None };
            Some((at, line))
        })
    }

    /// The records that may be judged, with their positions: no guesses, and no ended lives.
    pub(crate) fn facts(&self) -> impl Iterator<Item = (usize, &'a What)> + use<'a> {
        self.facts_in(&(0..self.records.len()))
    }

    /// Those among some records.
    pub(crate) fn facts_in(
        &self,
        records: &Range<usize>,
    ) -> impl Iterator<Item = (usize, &'a What)> + use<'a> {
        let records = records.clone().zip(&self.records[records.clone()]);
        let certain = records.filter(|(_, record)| !record.is_guess && !record.is_after_death);
        certain.map(|(at, record)| (at, &record.what))
    }

    pub(crate) fn tells(&self, fits: impl Fn(&What) -> bool) -> bool {
        self.facts().any(|(_, what)| fits(what))
    }

    pub(crate) fn shows(&self, fits: impl Fn(&State) -> bool) -> bool {
        self.tells(|what| matches!(what, What::Shown { state, .. } if fits(state)))
    }

    /// The message that a record is about.
    pub(crate) fn exchange(&self, at: usize) -> Option<&'a Exchange> {
        self.of_record[at].map(|position| &self.exchanges[position])
    }

    /// The request that leaves in a record.
    pub(crate) fn sent(&self, at: usize) -> Option<&'a Exchange> {
        self.exchange(at).filter(|exchange| exchange.sent == at)
    }

    /// The request that is first known to be handled in a record.
    pub(crate) fn handled(&self, at: usize) -> Option<&'a Exchange> {
        self.exchange(at).filter(|exchange| exchange.answered.or(exchange.returned) == Some(at))
    }

    /// Whether all requests of this kind are traced and understood.
    pub(crate) fn has_all(&self, rpc: Rpc) -> bool {
        self.test.has_all_messages && self.traits.have_terms[rpc as usize] == Some(true)
    }

    /// Whether it is a trace of states alone. That comes from the servers' locks, and shows every
    /// change.
    pub(crate) fn has_only_states(&self) -> bool {
        let is_whole = !self.origin.has_own_clocks && !self.traits.is_partial;
        !self.traits.has_exchanges && self.traits.has_lives && self.test.servers >= 3 && is_whole
    }

    /// Whether lines about an index may have come before the trace began.
    pub(crate) fn predates(&self, index: i64) -> bool {
        self.traits.joined.is_some_and(|joined| index <= joined.index)
    }

    /// The same for a term.
    pub(crate) fn predates_term(&self, term: Option<i64>) -> bool {
        self.traits.joined.is_some_and(|joined| term <= Some(joined.term))
    }

    /// All that the response of an exchange carries.
    pub(crate) fn reply(&self, exchange: &Exchange) -> Option<&'a Content> {
        let (What::Answered { reply, .. } | What::Returned { reply, .. }) =
            &self.records[exchange.response?.0].what
        else {
            return None;
        };
        reply.as_deref()
    }

    /// The time of a record, in milliseconds.
    pub(crate) fn ms(&self, at: usize) -> u64 {
        self.records[at].time / 1000
    }

    /// A variable's value as the program has it. A trace has -1 where a node has shown `null`.
    pub(crate) fn spelt(&self, value: i64) -> String {
        if self.origin.is_of_nodes && value < 0 { "null".to_owned() } else { value.to_string() }
    }

    pub(crate) fn majority(&self) -> usize {
        self.test.servers as usize / 2 + 1
    }

    /// What the line of a record tells beyond it.
    pub(crate) fn cue(&self, at: usize) -> Option<&'a Cue> {
        self.entries.asides.cue(self.records[at].line)
    }

    /// The server whose lines are missing at a record.
    pub(crate) fn gap(&self, at: usize) -> Option<NodeId> {
        let is_said = self.traits.is_partial && matches!(self.records[at].what, What::Said { .. });
        if is_said && let Some(Cue::Gap(server)) = self.cue(at) { Some(*server) } else { None }
    }

    /// Whether the test has passed; none if that is unknown.
    pub(crate) fn is_passed(&self) -> Option<bool> {
        self.test.result.as_ref().map(|result| result.is_passed)
    }

    /// The place in the source that a record names; empty if none.
    pub(crate) fn place(&self, at: usize) -> &'a str {
        let What::Shown { state, .. } = &self.records[at].what else { return "" };
        state.at.as_deref().unwrap_or_default()
    }

    /// The place in the source where a record applies a command: the one that it names, or else
    /// that of the server's last change of `lastApplied`.
    pub(crate) fn place_of_apply(&self, at: usize, server: NodeId) -> &'a str {
        if let Some(place) = self.sent_at(at) {
            return place;
        }
        let (mut applied, mut place) = (None, "");
        for (at, what) in self.facts().take_while(|(before, _)| *before < at) {
            if let What::Shown { server: shows, state } = what
                && *shows == server
                && state.applied.is_some()
            {
                let has_risen = applied.is_some() && applied < state.applied;
                (applied, place) = (state.applied, if has_risen { self.place(at) } else { place });
            }
        }
        place
    }

    /// What the lines of the run tell beyond their records.
    pub(crate) fn asides(&self) -> impl Iterator<Item = &'a Aside> + use<'a> {
        let line = |record: Option<&Record>| record.map_or(0, |record| record.line);
        self.entries.asides.between(line(self.records.first()), line(self.records.last()))
    }

    pub(crate) fn term_of(&self, entry: EntryNumber) -> Option<i64> {
        self.entries.get(entry).term
    }

    /// Whether two entries certainly differ.
    pub(crate) fn differ(&self, one: EntryNumber, other: EntryNumber) -> bool {
        let (one, other) = (self.entries.get(one), self.entries.get(other));
        one.term.zip(other.term).is_some_and(|(one, other)| one != other)
            || one.has_command() && other.has_command() && one.text != other.text
    }

    /// What the program did for a record.
    pub(crate) fn section(&self, at: usize) -> Option<Section<'a>> {
        self.entries.asides.places.section(&self.records[at])
    }

    /// The place of the last statement that assigned a variable for a record.
    pub(crate) fn written_at(&self, at: usize, variable: Variable) -> Option<&'a str> {
        self.section(at)?.written_at(variable)
    }

    /// What a record writes to disk; none if it is no write.
    pub(crate) fn persisted(&self, at: usize) -> Option<Persisted<'a>> {
        self.entries.asides.places.persisted(&self.records[at])
    }

    /// The place where a record sends, applies, proposes or persists.
    pub(crate) fn sent_at(&self, at: usize) -> Option<&'a str> {
        self.entries.asides.places.place(&self.records[at])
    }

    /// The threads that wait for each other in a stall.
    pub(crate) fn cycle(&self, at: usize) -> &'a [Wait] {
        self.entries.asides.places.cycle(&self.records[at])
    }

    /// The source. It may join a run later or in part, so no finding depends on it.
    pub(crate) fn sources(&self) -> Sources<'a> {
        self.entries.asides.shelf.until(self.test.last_line())
    }
}

/// The program's name for a variable, or that of Figure 2.
pub(crate) fn name_or<'a>(name: &'a str, usual: &'a str) -> &'a str {
    if name.is_empty() { usual } else { name }
}
