//! Learns at which index each shown log begins.
//!
//! Programs keep a placeholder before the first entry or do not, count from 0 or 1, and change
//! their habit after a snapshot. Their messages tell the index of each entry that they carry, so a
//! list is placed by the entries that it has in common with them. A list that contradicts the
//! program's habit stays without indexes, and no judge looks at it.

use super::tally::Tally;
use crate::run::entries::{Entries, EntryNumber};
use crate::run::log::{LogChange, signed};
use crate::run::record::{Record, Rpc, State, What};
use kvraft_engine::sorted::SortedMap;
use kvraft_engine::types::NodeId;
use std::collections::BTreeMap;

/// The number of items at the beginning of a list that are looked up.
const ANCHORS: usize = 4;

/// A server's list in its current life.
#[derive(Clone, Debug, Default)]
struct List {
    items: Vec<EntryNumber>,
    base: Option<i64>,
    commit: Option<i64>,
    /// The index of the first item, if the trace tells it.
    told: Option<i64>,
    /// The index that the first item was given last.
    from: Option<i64>,
    is_shown: bool,
}

/// What is known of the way in which a program counts.
#[derive(Clone, Debug, Default)]
#[expect(clippy::struct_excessive_bools, reason = "each habit is learned by itself")]
pub(super) struct Indexes {
    lists: SortedMap<NodeId, List>,
    /// The index of each entry with a command; none for one that occurs at several.
    of_entries: BTreeMap<EntryNumber, Option<i64>>,
    /// The same by the lists. A message may show only its first entries, and so hide that a command repeats.
    in_lists: BTreeMap<EntryNumber, Option<i64>>,
    /// Whether messages tell the indexes of entries. Otherwise the lists tell each other.
    has_messages: bool,
    /// Whether a list was placed by its entries; and whether one with a command has got no indexes
    /// for want of a message.
    has_guessed: bool,
    has_unplaced: bool,
    /// The distance from `base` to the first item: before the first snapshot, and after it.
    offsets: [Tally; 2],
    /// Whether any record tells of a snapshot, also one that is not placed yet.
    has_snapshots: bool,
    /// Whether a list that is placed so far may have lost its beginning to a snapshot.
    pub(super) has_compacted: bool,
    /// Whether the run has messages before the trace's first line or after its last.
    pub(super) is_partial: bool,
    counts_from_zero: bool,
    /// Whether a request is placed, and the lone item that a list had before that: no leader has made it.
    has_begun: bool,
    initial: Option<EntryNumber>,
    pub(super) uses_placeholder: bool,
    /// Whether messages count the placeholder as an entry, as lengths do. The first list with an entry
    /// of a message decides that. Such a program has two numbers for each entry, so no list is placed.
    counts_placeholder: Option<bool>,
}

impl Indexes {
    pub(super) fn knowing(offsets: [Option<i64>; 2]) -> Self {
        let mut new = Self::default();
        for (tally, offset) in new.offsets.iter_mut().zip(offsets) {
            if let Some(offset) = offset {
                tally.add(offset);
            }
        }
        new
    }

    /// The usual distances from `base` to the first item.
    pub(super) fn offsets(&self) -> [Option<i64>; 2] {
        let [before, after] = &self.offsets;
        [before.winner().or(self.counts_from_zero.then_some(0)), after.winner()]
    }

    /// The index of the first entry that a leader makes.
    fn first_entry(&self) -> i64 {
        i64::from(!self.counts_from_zero)
    }

    /// Whether all items of a server's list are known.
    pub(super) fn knows_list(&self, server: NodeId) -> bool {
        self.lists.get(&server).is_some_and(|list| list.is_shown)
    }

    /// Learns from a record before it is placed. Returns whether earlier lists might have been placed
    /// otherwise with that knowledge.
    pub(super) fn learn(&mut self, Record { what, .. }: &Record, entries: &Entries) -> bool {
        let (before, mut is_news) = ((self.has_messages, self.has_snapshots), false);
        self.has_snapshots |= what.tells_of_snapshot();
        if let What::Sent { content, .. } = what
            && let (Some(Rpc::Append), Some(prev), Some(list)) =
                (content.rpc, content.index, &content.entries)
        {
            self.has_messages |= list.iter().any(|entry| entries.get(*entry).has_command());
            is_news = self.learn_list(prev + 1, list, entries);
        }
        self.has_guessed && (is_news || before != (self.has_messages, self.has_snapshots))
    }

    /// Sets `from` and `has_placeholder` of a change of a log.
    pub(super) fn place(&mut self, record: &mut Record, entries: &Entries) {
        self.has_compacted |= record.what.tells_of_snapshot();
        self.has_begun |= matches!(record.what, What::Sent { from: Some(_), .. });
        if record.is_after_death {
            return;
        }
        if let What::Started { server } = &record.what {
            self.lists.remove(server);
        } else if let What::Shown { server, state } = &mut record.what {
            let mut list = std::mem::take(self.lists.get_or_default(*server));
            self.place_list(&mut list, state, entries);
            self.lists.insert(*server, list);
        }
    }

    /// Returns whether it contradicts a known index, or has a new one that an earlier list may lack.
    fn learn_list(&mut self, from: i64, list: &[EntryNumber], entries: &Entries) -> bool {
        let (count, mut contradicts) = (self.of_entries.len(), false);
        for (entry, index) in list.iter().zip(from..) {
            if entries.get(*entry).has_command() {
                let known = self.of_entries.entry(*entry).or_insert(Some(index));
                contradicts |= known.take_if(|known| *known != index).is_some();
            }
        }
        contradicts || self.has_unplaced && self.of_entries.len() > count
    }

    /// The index of the first item, if the first entries agree on it.
    fn anchor(&self, items: &[EntryNumber]) -> Option<i64> {
        // A placeholder may keep the command of any entry.
        let first = items.iter().zip(0..).skip(usize::from(self.uses_placeholder)).take(ANCHORS);
        let first = first.filter(|(item, _)| self.in_lists.get(item) != Some(&None));
        let mut found = first.filter_map(|(item, at)| Some((*self.of_entries.get(item)?)? - at));
        found.next().filter(|from| found.all(|other| other == *from))
    }

    fn place_list(&mut self, list: &mut List, state: &mut State, entries: &Entries) {
        self.counts_from_zero |= state.commit == Some(-1);
        list.commit = state.commit.or(list.commit);
        let has_moved = state.base.is_some() && state.base != list.base;
        list.base = state.base.or(list.base);
        if has_moved && list.is_shown && state.log.is_none() {
            let keep = list.items.len();
            state.log = Some(LogChange { keep, from: list.told, ..LogChange::default() });
        }
        let Some(change) = &mut state.log else { return };
        if change.keep > list.items.len() {
            (change.keep, *list) = (0, List { base: list.base, ..List::default() });
            return;
        }
        // Without `base`, a snapshot shows only as a list that loses its first entries.
        let has_new_front =
            change.keep < list.items.len().min(1 + usize::from(self.uses_placeholder));
        let drops_placeholder = self.uses_placeholder
            && change.entries.first().is_some_and(|it| list.items.get(1) == Some(it))
            && change.keep == 0;
        self.has_compacted |= has_new_front
            && (drops_placeholder || list.commit.is_none_or(|commit| commit >= self.first_entry()))
            && change.keep + change.entries.len() < list.items.len();
        let only_grows = change.keep > 0 && change.keep == list.items.len() && !has_moved;
        list.items.truncate(change.keep);
        list.items.extend_from_slice(&change.entries);
        list.is_shown = true;

        let first = list.items.first().map(|first| entries.get(*first));
        if let ([item], Some(0)) = (&list.items[..], list.commit)
            && self.has_messages
            && !self.has_begun
            && !self.is_partial
        {
            self.initial = Some(*item);
        }
        let is_initial = self.initial == list.items.first().copied();
        let is_blank = first
            .is_some_and(|first| (is_initial || first.term <= Some(0)) && !first.has_command())
            || first.is_some_and(|first| matches!(first.term, Some(..=0)));
        self.uses_placeholder |= is_blank;
        // Dead items behind `last` would move the list to lower indexes than it is known to have.
        let by_last = state.last.map(|last| {
            let stays = list.from.filter(|_| change.keep > 0 || list.base.is_some() && !has_moved);
            let known = stays.or_else(|| self.anchor(&list.items)).or(is_blank.then_some(0));
            let from = last + 1 - signed(list.items.len());
            known.filter(|known| *known <= last + 1).map_or(from, |known| known.max(from))
        });
        self.has_guessed |= change.from.is_none();
        list.told = change.from.or(by_last);
        // A list that only grows cannot have moved. If it seems to, one of two guesses is wrong.
        let fixed = list.from.filter(|_| only_grows && list.told.is_none());
        change.from =
            self.first_index(list, is_blank).filter(|from| fixed.is_none_or(|it| it == *from));
        self.has_unplaced |= change.from.is_none()
            && !self.is_adrift(list)
            && change.entries.iter().any(|entry| entries.get(*entry).has_command());
        list.from = change.from;
        change.has_placeholder = is_blank
            || list
                .base
                .map_or(self.uses_placeholder, |base| base > 0 && change.from <= Some(base));
        let Some(from) = change.from.map(|from| from + signed(change.keep)) else { return };
        if !self.has_messages {
            self.learn_list(from, &change.entries, entries);
        }
        for (entry, index) in change.entries.iter().zip(from..) {
            self.in_lists.entry(*entry).or_insert(Some(index)).take_if(|known| *known != index);
        }
    }

    /// Whether no message can place a list. One that is not in the trace may have the same command
    /// at another index.
    fn is_adrift(&self, list: &List) -> bool {
        list.base.is_none() && self.is_partial && self.has_compacted
    }

    fn first_index(&mut self, list: &List, is_blank: bool) -> Option<i64> {
        let anchor = self.anchor(&list.items);
        if let Some(told) = list.told {
            // A placeholder that carries an index may keep a stale one.
            let is_stale = list.base.is_some_and(|base| told + signed(list.items.len()) <= base);
            return (!is_stale).then_some(told);
        }
        self.has_compacted |= anchor > Some(self.first_entry());
        if list.base.is_none() && (self.has_snapshots || self.has_compacted) {
            return anchor.filter(|_| !self.is_adrift(list));
        }
        let base = list.base.unwrap_or(0).max(0);
        if is_blank && base == 0 && anchor.is_some() {
            self.counts_placeholder.get_or_insert(anchor == Some(1));
        }
        if self.counts_placeholder == Some(true) {
            return None;
        }
        let usual = (base == 0).then_some(if is_blank { 0 } else { self.first_entry() });
        let offsets = &mut self.offsets[usize::from(base > 0)];
        if let Some(anchor) = anchor {
            offsets.add(anchor - base);
        }
        let from = base + usual.filter(|_| is_blank).or(offsets.winner()).or(usual)?;
        Some(from).filter(|from| base == 0 || anchor.is_none_or(|anchor| anchor == *from))
    }
}
