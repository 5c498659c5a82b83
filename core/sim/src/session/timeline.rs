//! The branches of a session, and their marks.

use super::record::{Planned, Recorded};
use super::run::Place;
use crate::check::{Property, Violation};
use crate::scenario::Trouble;
use crate::sim::{Event, World};
use kvraft_engine::raft::{self, Membership};
use kvraft_engine::tape::{Iter, Tape};
use kvraft_engine::types::{LogIndex, NodeId, Term, Tick};
use std::collections::VecDeque;
use std::fmt;

/// The id of a branch. The first one is 0.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct BranchId(pub u32);

impl BranchId {
    pub(super) fn position(self) -> usize {
        self.0 as usize
    }
}

impl fmt::Display for BranchId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "branch {}", self.0)
    }
}

/// One branch: all actions from the start of the run on, as far as it has been seen.
#[derive(Clone, Debug)]
pub struct Branch {
    pub(super) name: Option<String>,
    /// The branch it was started from, and the place; none for the first branch.
    pub(super) origin: Option<(BranchId, Place)>,
    /// A branch shares the older part with its origin.
    pub(super) recording: Tape<Recorded>,
    /// The actions after `end`, in their order.
    pub(super) planned: VecDeque<Planned>,
    /// The tick at which its recording ends, if it was planned.
    pub(super) planned_end: Tick,
    pub(super) left_out: Vec<Trouble>,
    pub(super) end: Place,
    pub(super) end_hash: u64,
    pub(super) marks: Vec<Mark>,
    /// Events before this position have been searched for marks.
    pub(super) marked: u64,
    /// The number of violations that already have a mark.
    pub(super) violations: usize,
}

impl Branch {
    pub(super) fn new(origin: Option<(BranchId, Place)>) -> Self {
        Self {
            name: None,
            origin,
            recording: Tape::default(),
            planned: VecDeque::new(),
            planned_end: Tick(0),
            left_out: Vec::new(),
            end: Place::default(),
            end_hash: 0,
            marks: Vec::new(),
            marked: 0,
            violations: 0,
        }
    }

    /// Its name, if it has one.
    pub fn name(&self) -> Option<&str> {
        self.name.as_deref()
    }

    /// The branch it was started from, and the place; none for the first branch.
    pub fn origin(&self) -> Option<(BranchId, Place)> {
        self.origin
    }

    /// All actions from the start of the run on.
    pub fn recording(&self) -> Iter<'_, Recorded> {
        self.recording.iter()
    }

    /// Whether it has an action of a person, also one that is only planned.
    pub fn has_own_actions(&self) -> bool {
        !self.planned.is_empty() || self.recording.iter().any(Recorded::is_own)
    }

    /// The tick up to which it has been planned, if it has not been seen that far.
    pub fn planned_end(&self) -> Option<Tick> {
        (self.end.tick < self.planned_end || !self.planned.is_empty()).then_some(self.planned_end)
    }

    /// The planned lines that were impossible when their place came.
    pub fn left_out(&self) -> &[Trouble] {
        &self.left_out
    }

    pub(super) fn next_planned(&self) -> Tick {
        self.planned.front().map_or(Tick(u64::MAX), |next| next.tick)
    }

    /// The furthest place seen.
    pub fn end(&self) -> Place {
        self.end
    }

    /// The trace hash at that place.
    pub fn end_hash(&self) -> u64 {
        self.end_hash
    }

    /// Moments to show on a timeline, oldest first; at most [`MARKS_MAX`].
    pub fn marks(&self) -> &[Mark] {
        &self.marks
    }

    /// Adds marks for events, the first of which is at position `from` in the run.
    pub(super) fn mark(&mut self, world: &World, from: u64, events: &[Event]) {
        let tick = world.now();
        let news = usize::try_from(self.marked.saturating_sub(from)).unwrap_or(usize::MAX);
        for (at, event) in (from..).zip(events).skip(news) {
            if let Some(kind) = MarkKind::of(event) {
                self.add_mark(Mark { tick, event: at, kind });
            } else if let Event::Raft { server, event } = event
                && let raft::Event::MembershipEntered { index, membership } = event
                && let Some(node) = world.node(*server).filter(|node| node.raft().is_leader())
                && !membership.is_joint()
            {
                // A leader leaves a joint membership only when that is committed.
                let before = node.raft().membership_at(LogIndex(index.0 - 1));
                self.mark_members(world, at, before, membership);
            }
        }
        self.marked = self.marked.max(from + events.len() as u64);
    }

    /// Adds marks for the servers that have got a vote, and for those that are no longer members.
    #[cold]
    fn mark_members(&mut self, world: &World, event: u64, before: &Membership, after: &Membership) {
        let voters = if before.is_joint() { before.outgoing() } else { before.voters() };
        for server in (1..=world.server_count()).map(NodeId) {
            let both = [MarkKind::Added(server), MarkKind::Removed(server)];
            let kind = if after.is_voter(server) && !voters.contains(&server) {
                both[0]
            } else if before.contains(server) && !after.contains(server) {
                both[1]
            } else {
                continue;
            };
            // The next leader repeats the last entry of a change if it lacks it.
            let last = self.marks.iter().rfind(|mark| both.contains(&mark.kind));
            if last.is_none_or(|last| last.kind != kind) {
                self.add_mark(Mark { tick: world.now(), event, kind });
            }
        }
    }

    /// Adds marks for new violations, which a step reported that began at position `event`.
    pub(super) fn mark_violations(&mut self, event: u64, violations: &[Violation]) {
        for violation in violations.iter().skip(self.violations) {
            let kind = MarkKind::Violation(violation.breach.property());
            self.add_mark(Mark { tick: violation.tick, event, kind });
        }
        self.violations = self.violations.max(violations.len());
    }

    fn add_mark(&mut self, mark: Mark) {
        if self.marks.len() < MARKS_MAX {
            self.marks.push(mark);
        }
    }
}

/// Maximum number of marks of a branch.
pub const MARKS_MAX: usize = 20_000;

/// A moment to show on a timeline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Mark {
    /// When it was.
    pub tick: Tick,
    /// The position of the event in the run.
    pub event: u64,
    /// What happened.
    pub kind: MarkKind,
}

/// The kinds of moments to show on a timeline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MarkKind {
    /// A server became leader of a term.
    Leader(NodeId, Term),
    /// A server crashed.
    Crashed(NodeId),
    /// A server restarted.
    Restarted(NodeId),
    /// The network was partitioned, or a link was cut.
    Cut,
    /// All links were restored.
    Healed,
    /// A server became a voter.
    Added(NodeId),
    /// A server was removed from the members.
    Removed(NodeId),
    /// A judge reported a violation.
    Violation(Property),
}

impl MarkKind {
    fn of(event: &Event) -> Option<Self> {
        if let Event::Raft { server, event: raft::Event::BecameLeader { term } } = event {
            Some(Self::Leader(*server, *term))
        } else if let Event::Crashed { server } = event {
            Some(Self::Crashed(*server))
        } else if let Event::Restarted { server } = event {
            Some(Self::Restarted(*server))
        } else if matches!(event, Event::Partitioned { .. } | Event::Cut { .. }) {
            Some(Self::Cut)
        } else {
            matches!(event, Event::Healed).then_some(Self::Healed)
        }
    }
}

/// A branch and all branches it came from, each with the place up to which it is identical with the
/// first.
pub(super) fn lineage(branches: &[Branch], branch: BranchId) -> Vec<(BranchId, Place)> {
    let mut lineage = vec![(branch, Place::END)];
    let mut limit = Place::END;
    let mut current = branch;
    while let Some((origin, place)) = branches[current.position()].origin {
        limit = limit.min(place);
        lineage.push((origin, limit));
        current = origin;
    }
    lineage
}
