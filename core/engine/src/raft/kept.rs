//! Compacted entries that a leader keeps in memory for followers that catch up.
//!
//! A follower needs the entries after the snapshot that it receives. Under load the leader compacts
//! those before the transfer ends. Without them the follower would need the next snapshot, and then
//! the next, and never reach the log. The only limit is `Limits::kept_bytes`: a follower that is
//! silent for long may just be storing its snapshot.
//!
//! ```text
//!   snapshot being sent      latest snapshot
//!   ────────────────────┤         │
//!                       │  kept   │  log
//! ```

use super::log::{Entries, Kept, Log};
use super::progress::{Pace, Progress};
use super::role::Leader;
use super::state::State;
use crate::tape::Tape;
use crate::types::{EntryId, LogIndex};

impl Leader {
    /// The log is about to be compacted up to `up_to`. Keeps the entries that followers need.
    pub(super) fn keep_entries<C: Clone>(&mut self, state: &mut State<C>, up_to: LogIndex) {
        // A follower that needs an older entry is beyond the limit: later ones are of no use to it.
        let oldest = state.kept_log().unwrap_or(&state.log).base().index;
        for one in &mut self.progress {
            let lacks = up_to.0.saturating_sub(one.match_index.0);
            let is_near = (1..=state.limits.lag_entries as u64).contains(&lacks);
            let is_far = one.catch_up.keeps_entries && one.next_index <= up_to;
            one.catch_up.keeps_entries = (is_near || is_far) && oldest < one.next_index;
        }
        if self.progress.iter().filter_map(needs_after).all(|index| index >= up_to) {
            state.kept = None;
            return;
        }
        let base = state.log.base();
        let empty = || Box::new(Kept { log: Log::after_base(base, Tape::default()), bytes: 0 });
        let kept = state.kept.get_or_insert_with(empty);
        for entry in base.index.up_to(up_to).filter_map(|index| state.log.entry(index)) {
            kept.bytes = kept.bytes.saturating_add(state.size_of.entry(entry));
            kept.log.push(entry.clone());
        }
        self.trim_kept(state);
    }

    /// Removes the kept entries that no follower needs, and the oldest ones beyond the limit.
    pub(super) fn trim_kept<C: Clone>(&self, state: &mut State<C>) {
        let Some(kept) = &mut state.kept else { return };
        let needed = self.progress.iter().filter_map(needs_after).min();
        let mut last = kept.log.base();
        while (needed.is_none_or(|needed| last.index < needed)
            || kept.bytes > state.limits.kept_bytes)
            && let Some(entry) = kept.log.entry(last.index.next())
        {
            kept.bytes = kept.bytes.saturating_sub(state.size_of.entry(entry));
            last = EntryId::new(last.index.next(), entry.term);
        }
        if last == kept.log.last() {
            state.kept = None;
        } else {
            kept.log.compact(last);
        }
    }
}

impl<C: Clone> State<C> {
    /// The compacted entries that this leader keeps for followers.
    pub(super) fn kept_log(&self) -> Option<&Log<C>> {
        self.kept.as_ref().map(|kept| &kept.log)
    }

    /// Whether the entry that this follower needs next is kept for it.
    pub(super) fn is_kept_for(&self, follower: &Progress) -> bool {
        follower.catch_up.keeps_entries
            && self.kept_log().is_some_and(|kept| kept.entry(follower.next_index).is_some())
    }

    /// The id of entry `prev` and up to `count` entries after it, if these are kept.
    pub(super) fn kept_after(&self, prev: LogIndex, count: usize) -> Option<(EntryId, Entries<C>)> {
        let kept = self.kept_log()?;
        let id = kept.id_at(prev)?;
        Some((id, kept.after(prev, self.fitting(kept, prev, count)).into()))
    }
}

/// The index after which the leader keeps the entries for this follower; none if it keeps none.
fn needs_after(follower: &Progress) -> Option<LogIndex> {
    follower.catch_up.keeps_entries.then(|| match &follower.pace {
        Pace::Snapshot { snapshot, .. } => snapshot.last.index,
        Pace::Probe { .. } | Pace::Replicate => follower.match_index,
    })
}
