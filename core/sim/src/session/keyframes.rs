//! The keyframes of a session, from which any moment of its branches is reached quickly.

use super::run::{Place, Run};
use super::timeline::{Branch, BranchId, lineage};
use std::collections::VecDeque;

/// The number of events between two keyframes at first. Simulating as many takes some milliseconds.
const FIRST_GAP: u64 = 32_768;

/// A run of n times this size gets its keyframes n times as far apart, so that cloning takes the
/// same share of the time with a store of any size.
const USUAL_BYTES: u64 = 1 << 20;

/// The recent keyframes may use one part in this many of the memory.
const RECENT_PART: u64 = 8;

/// Clones of a run at some moments of its past.
#[derive(Clone, Debug)]
pub(super) struct Keyframes {
    /// Keyframes all over the run, about `gap` events apart. The first one is the oldest moment
    /// that can be visited.
    spread: Vec<Keyframe>,
    /// Keyframes in between, where the session has been lately, about `first_gap` events apart.
    /// With them a step back takes the same time in a run of any length.
    recent: VecDeque<Keyframe>,
    first_gap: u64,
    gap: u64,
    limit: u64,
    /// The size of the run that was offered last.
    last_bytes: u64,
}

#[derive(Clone, Debug)]
struct Keyframe {
    branch: BranchId,
    place: Place,
    run: Box<Run>,
    bytes: u64,
}

impl Keyframes {
    pub fn new(limit: u64) -> Self {
        let (spread, recent) = Default::default();
        Self { spread, recent, first_gap: FIRST_GAP, gap: FIRST_GAP, limit, last_bytes: 0 }
    }

    pub fn set_limit(&mut self, bytes: u64) {
        self.limit = bytes;
        self.thin();
    }

    pub fn set_gap(&mut self, events: u64) {
        (self.first_gap, self.gap) = (events, events);
    }

    pub fn bytes(&self) -> u64 {
        bytes_of(&self.spread) + bytes_of(&self.recent)
    }

    pub fn len(&self) -> usize {
        self.spread.len() + self.recent.len()
    }

    /// The number of events at which the next keyframe is due, after one at `last`.
    pub fn next_after(&self, last: u64) -> u64 {
        last.saturating_add(self.first_gap.saturating_mul(1 + self.last_bytes / USUAL_BYTES))
    }

    /// Keeps a clone of a run, unless there is one shortly before it. A run that `shrinks_soon` is
    /// only kept for long if no smaller one has come.
    pub fn offer(&mut self, branches: &[Branch], branch: BranchId, run: &Run, shrinks_soon: bool) {
        if self.limit == 0 && !self.spread.is_empty() {
            return;
        }
        let (place, bytes) = (run.place(), run.own_bytes());
        self.last_bytes = bytes;
        let frame = || Keyframe { branch, place, run: Box::new(run.clone()), bytes };
        let lineage = lineage(branches, branch);
        let is_within = |events: u64, one: &Keyframe| {
            one.place <= place
                && place.events.saturating_sub(one.place.events) < events
                && one.is_on(&lineage)
        };
        let gap = self.gap.saturating_mul(if shrinks_soon { 4 } else { 1 });
        let is_due = branches[branch.position()].end <= place
            && !self.spread.iter().rev().any(|one| is_within(gap, one));
        if is_due || self.spread.is_empty() {
            self.spread.push(frame());
        } else if bytes <= self.limit / RECENT_PART
            && !self.all().any(|one| is_within(self.first_gap.div_ceil(2), one))
        {
            self.recent.push_back(frame());
        }
        self.thin();
    }

    /// Removes all keyframes.
    pub fn clear(&mut self) {
        *self = Self::new(self.limit);
    }

    /// While the keyframes need too much memory, doubles the gap and removes those in between. The
    /// first one is kept, because every moment can be reached from it.
    fn thin(&mut self) {
        while bytes_of(&self.recent) > self.limit / RECENT_PART {
            self.recent.pop_front();
        }
        let limit = self.limit - self.limit / RECENT_PART;
        while bytes_of(&self.spread) > limit && self.spread.len() > 1 {
            if self.spread.windows(2).all(|pair| pair[0].branch != pair[1].branch) {
                // There are many branches with one keyframe each, so the oldest ones are removed.
                self.spread.remove(1);
                continue;
            }
            self.gap = self.gap.saturating_mul(2);
            let mut last: Option<(BranchId, u64)> = None;
            self.spread.retain(|frame| {
                let events = frame.place.events;
                let keep = last.is_none_or(|(branch, at)| {
                    branch != frame.branch || events.saturating_sub(at) >= self.gap
                });
                if keep {
                    last = Some((frame.branch, events));
                }
                keep
            });
        }
    }

    /// The last keyframe of `branch`, or of those it came from, for whose place `is_before` is
    /// true.
    pub fn last_before(
        &self,
        branches: &[Branch],
        branch: BranchId,
        is_before: impl Fn(Place) -> bool,
    ) -> Option<&Run> {
        self.last_of(branches, branch, &|run| is_before(run.place()))
    }

    /// The last keyframe of `branch`, or of those it came from, for which `is_wanted` is true.
    pub fn last_of(
        &self,
        branches: &[Branch],
        branch: BranchId,
        is_wanted: &dyn Fn(&Run) -> bool,
    ) -> Option<&Run> {
        let lineage = lineage(branches, branch);
        let on_the_way = self.all().filter(|frame| frame.is_on(&lineage) && is_wanted(&frame.run));
        on_the_way.max_by_key(|frame| frame.place).map(|frame| &*frame.run)
    }

    fn all(&self) -> impl Iterator<Item = &Keyframe> {
        self.spread.iter().chain(&self.recent)
    }
}

impl Keyframe {
    fn is_on(&self, lineage: &[(BranchId, Place)]) -> bool {
        lineage.iter().any(|(ancestor, limit)| *ancestor == self.branch && self.place <= *limit)
    }
}

fn bytes_of<'a>(frames: impl IntoIterator<Item = &'a Keyframe>) -> u64 {
    frames.into_iter().map(|frame| frame.bytes).sum()
}
