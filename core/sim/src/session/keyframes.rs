//! The keyframes of a session, from which any moment of its branches is reached quickly.

use super::run::{Place, Run};
use super::timeline::{Branch, BranchId, lineage};
use kvraft_engine::meter::Meter;
use std::collections::VecDeque;
use std::ops::RangeInclusive;

/// The number of events between two keyframes at first. Simulating as many takes some milliseconds.
const FIRST_GAP: u64 = 32_768;

/// A run of n times this size gets its keyframes n times as far apart, so that cloning takes the
/// same share of the time with a store of any size.
const USUAL_BYTES: u64 = 1 << 20;

/// The recent keyframes may use one part in this many of the memory.
const RECENT_PART: u64 = 8;

/// The number of recent keyframes that stay, however large they are. A step back from the later one
/// needs the earlier one.
const RECENT_MIN: usize = 2;

/// Within its range, the limit is large enough for this many clones of the run.
const CLONES_WANTED: u64 = 16;

/// Clones of a run at some moments of its past.
#[derive(Clone, Debug)]
pub(super) struct Keyframes {
    /// Keyframes all over the run, about `gap` events apart. The first one is the oldest moment
    /// that can be visited.
    spread: Vec<Keyframe>,
    /// Keyframes in between, where the session has been lately, about `first_gap` events apart.
    /// With them a step back takes the same time in a run of any length.
    recent: VecDeque<Keyframe>,
    /// The keyframe just before the latest step back.
    close: Option<Keyframe>,
    first_gap: u64,
    gap: u64,
    limit: RangeInclusive<u64>,
    /// The bytes that the session's own limit leaves for keyframes.
    room: u64,
    /// The bytes that a clone of the run copied at the last measurement.
    clone_bytes: u64,
}

#[derive(Clone, Debug)]
struct Keyframe {
    branch: BranchId,
    place: Place,
    run: Box<Run>,
    /// The bytes that neither the present run nor a later keyframe holds. An estimate until it is measured.
    bytes: u64,
}

impl Keyframes {
    pub fn new(limit: u64) -> Self {
        let (spread, recent, close) = Default::default();
        let (first_gap, gap, limit) = (FIRST_GAP, FIRST_GAP, limit..=limit);
        Self { spread, recent, close, first_gap, gap, limit, room: u64::MAX, clone_bytes: 0 }
    }

    pub fn set_limit(&mut self, bytes: RangeInclusive<u64>) {
        self.limit = bytes;
    }

    fn limit(&self) -> u64 {
        let wanted = self.clone_bytes.saturating_mul(CLONES_WANTED);
        wanted.clamp(*self.limit.start(), *self.limit.end()).min(self.room)
    }

    pub fn set_gap(&mut self, events: u64) {
        (self.first_gap, self.gap) = (events, events);
    }

    #[cfg(test)]
    pub fn bytes(&self) -> u64 {
        bytes_of(self.all())
    }

    pub fn len(&self) -> usize {
        self.all().count()
    }

    /// The number of events between two recent keyframes.
    pub fn spacing(&self) -> u64 {
        self.first_gap.saturating_mul(1 + self.clone_bytes / USUAL_BYTES)
    }

    /// The number of events at which the next keyframe is due, after one at `last`.
    pub fn next_after(&self, last: u64) -> u64 {
        last.saturating_add(self.spacing())
    }

    /// Keeps a clone of a run, unless there is one shortly before it. A run that `shrinks_soon` is
    /// only kept for long if no smaller one has come.
    pub fn offer(&mut self, branches: &[Branch], branch: BranchId, run: &Run, shrinks_soon: bool) {
        if self.limit() == 0 && !self.spread.is_empty() {
            return;
        }
        let place = run.place();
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
            self.spread.push(self.frame(branch, run));
        } else {
            let mut lasting = self.spread.iter().chain(&self.recent);
            if !lasting.any(|one| is_within(self.spacing().div_ceil(2), one)) {
                self.recent.push_back(self.frame(branch, run));
                self.thin_recent();
            }
        }
    }

    /// Keeps a clone of a run until the next call.
    pub fn keep_close(&mut self, branch: BranchId, run: &Run) {
        self.close = (self.limit() > 0).then(|| self.frame(branch, run));
    }

    fn frame(&self, branch: BranchId, run: &Run) -> Keyframe {
        Keyframe { branch, place: run.place(), run: Box::new(run.clone()), bytes: self.clone_bytes }
    }

    /// Removes all keyframes.
    pub fn clear(&mut self) {
        *self = Self { limit: self.limit.clone(), ..Self::new(0) };
    }

    /// Counts their memory, from the latest to the first. Returns the bytes that each has added.
    pub fn measure(&self, meter: &mut Meter) -> Vec<u64> {
        let added = |frame: &Keyframe| {
            let before = meter.total();
            frame.run.measure(meter);
            meter.total() - before
        };
        self.all().rev().map(added).collect()
    }

    /// Takes the results of a measurement, and removes keyframes until the others are within the
    /// limit and the `room`. Returns whether it has removed any.
    pub fn fit(&mut self, sizes: &[u64], clone_bytes: u64, room: u64) -> bool {
        (self.clone_bytes, self.room) = (clone_bytes, room);
        let all = self.spread.iter_mut().chain(&mut self.recent).chain(&mut self.close);
        all.rev().zip(sizes).for_each(|(frame, bytes)| frame.bytes = *bytes);
        if self.limit() == 0 || bytes_of(&self.recent) + bytes_of(&self.close) > room {
            self.close = None;
        }
        self.thin_recent();
        self.thin_spread();
        self.len() < sizes.len()
    }

    fn thin_recent(&mut self) {
        let (limit, room) = (self.limit(), self.room);
        while let bytes @ 1.. = bytes_of(&self.recent)
            && (bytes > room
                || limit == 0
                || bytes > limit / RECENT_PART && self.recent.len() > RECENT_MIN)
        {
            self.recent.pop_front();
        }
    }

    /// Whether some of `spread` must go, by the estimates.
    pub fn is_over_limit(&self) -> bool {
        let room = self.room.saturating_sub(bytes_of(&self.recent) + bytes_of(&self.close));
        let limit = (self.limit() - self.limit() / RECENT_PART).min(room);
        self.spread.len() > 1 && bytes_of(&self.spread) > limit
    }

    /// While the keyframes need too much memory, doubles the gap and removes those in between. The
    /// first one is kept, because every moment can be reached from it.
    fn thin_spread(&mut self) {
        while self.is_over_limit() {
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

    fn all(&self) -> impl DoubleEndedIterator<Item = &Keyframe> {
        self.spread.iter().chain(&self.recent).chain(&self.close)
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
