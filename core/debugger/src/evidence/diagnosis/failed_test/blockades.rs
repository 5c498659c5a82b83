//! Why a follower makes no progress at all.

use super::hint::{Hint, Mistake, SECOND, seconds};
use super::mistakes as mistake;
use super::scene::{Link, Scene};
use super::stages::Stretch;
use super::story::{Trip, is_blank};
use crate::evidence::Variable;
use crate::evidence::record::Rpc;
use kvraft_engine::types::NodeId;

/// The number of times that something must happen to be a habit.
pub(super) const OFTEN: usize = 3;
/// The number of single steps back that show that the leader skips nothing.
pub(super) const STEPS: usize = 5;

/// The requests of a leader to the follower that a stretch waits for.
pub(super) struct Pair<'a> {
    pub scene: &'a Scene<'a>,
    pub focus: &'a Stretch,
    pub leader: NodeId,
    pub server: NodeId,
    /// All of them, and those that are not blank.
    pub all: &'a [&'a Trip<'a>],
    pub trips: Link<'a>,
}

impl<'a> Pair<'a> {
    pub fn of(scene: &'a Scene<'a>, focus: &'a Stretch) -> Option<Self> {
        let (reign, server) = (&scene.story.reigns[focus.reign?], focus.server?);
        let all = scene
            .links
            .get(&(reign.leader, Some(reign.term), server))
            .map_or(&[][..], Vec::as_slice);
        let trips = all.iter().copied().filter(|trip| !is_blank(trip.one)).collect();
        Some(Self { scene, focus, leader: reign.leader, server, all, trips })
    }

    pub fn hint(&self, mistake: &'static Mistake, record: usize) -> Hint {
        Hint::new(mistake, record, &[("leader", &self.leader), ("server", &self.server)])
    }

    /// The last request that fits and their number, if a third of those that were handled do.
    pub fn habit(&self, fits: impl Fn(&Trip<'_>) -> bool) -> Option<(&'a Trip<'a>, usize)> {
        let handled = self.trips.iter().filter(|trip| trip.one.returned.is_some());
        let count = handled.clone().filter(|trip| fits(trip)).count();
        let last = handled.clone().rfind(|trip| fits(trip))?;
        (count >= OFTEN && count * 3 >= handled.count()).then_some((last, count))
    }

    /// The reason why the follower makes no progress at all.
    pub fn blockade(&self) -> Option<Hint> {
        let finders = [
            Self::hung,
            Self::wrong_previous,
            Self::refused_match,
            Self::snapshot_again,
            Self::no_snapshot,
            Self::silent,
            Self::lost,
            Self::no_step_back,
            Self::hollow,
            Self::nothing_new,
        ];
        finders.iter().find_map(|find| find(self))
    }

    fn hung(&self) -> Option<Hint> {
        hung(self.scene, self.scene.case.exchange(self.focus.gap.hung?)?.sent)
    }

    fn wrong_previous(&self) -> Option<Hint> {
        let differs = |trip: &Trip<'_>| {
            trip.own_term
                .zip(trip.one.request.index_term)
                .is_some_and(|(own, sent)| own.max(0) != sent.max(0))
        };
        let (trip, count) = self.habit(|trip| trip.is_mismatch() && differs(trip))?;
        let (index, claimed, actual) =
            (trip.one.request.index?, trip.one.request.index_term?, trip.own_term?);
        let hint = self.hint(mistake::WRONG_PREVIOUS, trip.one.sent);
        Some(
            hint.with(&[
                ("count", &count),
                ("index", &index),
                ("claimed", &claimed),
                ("actual", &actual),
            ])
            .at(self.scene.member(trip, "prevlogterm")),
        )
    }

    fn refused_match(&self) -> Option<Hint> {
        let at_edge = |trip: &Trip<'_>| {
            trip.one.request.index > Some(0) && trip.one.request.index == trip.before.base
        };
        let matches = |trip: &Trip<'_>| {
            let request = &trip.one.request;
            request.index.is_some_and(|index| index <= 0) && trip.before.base <= Some(0)
                || trip.held_term.is_some() && trip.held_term == request.index_term
        };
        let (trip, count) =
            self.habit(|trip| trip.is_mismatch() && (at_edge(trip) || matches(trip)))?;
        let hint = self.hint(
            if at_edge(trip) { mistake::SNAPSHOT_EDGE } else { mistake::REFUSES_MATCH },
            trip.one.shown(),
        );
        Some(
            hint.with(&[("count", &count), ("index", &trip.one.request.index?)])
                .at(self.scene.decision(trip)),
        )
    }

    fn snapshot_again(&self) -> Option<Hint> {
        let snapshots = self.trips.iter().filter(|trip| trip.one.is(Rpc::Snapshot));
        let last = snapshots.clone().rfind(|trip| trip.one.returned.is_some())?;
        let same = snapshots.filter(|trip| trip.one.request.index == last.one.request.index);
        let first_back = same.clone().filter_map(|trip| trip.one.returned).min()?;
        same.clone().filter(|trip| trip.one.sent > first_back).nth(OFTEN - 1)?;
        let index = last.one.request.index?;
        let hint = |mistake| {
            self.hint(mistake, last.one.shown())
                .with(&[("count", &same.clone().count()), ("index", &index)])
        };
        let is_followed =
            self.trips.iter().any(|trip| trip.one.sent > first_back && trip.is_mismatch());
        Some(match last.after.last.filter(|end| *end < index && is_followed) {
            Some(end) => hint(mistake::SNAPSHOT_IGNORED)
                .with(&[("last", &end)])
                .at(self.scene.handler(last))
                .at(self.scene.function("Raft.InstallSnapshot")),
            None => hint(mistake::SNAPSHOT_AGAIN)
                .at(self.scene.reaction(last, Variable::Next))
                .at(self.scene.call(last)),
        })
    }

    fn no_snapshot(&self) -> Option<Hint> {
        let base =
            self.focus.gap.leader_base.filter(|base| *base > 0 && self.scene.story.has_requests)?;
        let last = self.trips.iter().rfind(|trip| trip.one.returned.is_some());
        let is_silent = self
            .trips
            .last()
            .is_none_or(|trip| self.scene.time(trip.one.sent) + SECOND <= self.focus.to);
        let is_needed = match last.filter(|trip| trip.is_mismatch() && !is_silent) {
            Some(refused) => refused.one.request.index <= Some(base),
            None => self.focus.gap.last.is_some_and(|last| last < base),
        };
        let is_missing = self.trips.iter().all(|trip| !trip.one.is(Rpc::Snapshot))
            && self.focus.to - self.focus.from >= SECOND;
        let hint =
            self.hint(mistake::NO_SNAPSHOT, last.map_or(self.focus.record, |trip| trip.one.sent));
        (is_needed && is_missing).then(|| {
            hint.with(&[("index", &base)])
                .at(last.and_then(|trip| self.scene.call(trip)))
                .at(self.scene.leaders_write(Variable::Next))
        })
    }

    /// The leader has sent nothing, or only blank heartbeats, for a long time.
    fn silent(&self) -> Option<Hint> {
        let (scene, focus) = (self.scene, self.focus);
        let is_before = |trip: &&&Trip<'_>| scene.time(trip.one.sent) < focus.to;
        let last = self.trips.iter().rfind(is_before);
        let since = last.map_or(focus.from, |trip| scene.time(trip.one.sent));
        let pause =
            Some(focus.to - since).filter(|pause| *pause >= SECOND && scene.story.has_requests)?;
        let blank =
            self.all.iter().filter(is_before).filter(|trip| scene.time(trip.one.sent) > since);
        let hint = match blank.clone().next_back() {
            Some(trip) => self
                .hint(mistake::ENTRIES_UNSENT, trip.one.sent)
                .with(&[("count", &blank.count()), ("last", &focus.gap.index)]),
            None => {
                self.hint(mistake::SILENT_LEADER, last.map_or(focus.record, |trip| trip.one.sent))
            }
        };
        let call = last.or(self.all.last()).and_then(|trip| scene.call(trip));
        Some(hint.with(&[("wait", &seconds(pause))]).at(call))
    }

    /// The follower refuses an index that it has confirmed.
    fn lost(&self) -> Option<Hint> {
        let is_confirmed = |trip: &Trip<'_>| {
            trip.one.request.index.is_some() && trip.one.request.index <= trip.confirmed
        };
        let is_gone = |trip: &Trip<'_>| {
            trip.before.last.is_some() && trip.before.last < trip.one.request.index
        };
        let (trip, count) =
            self.habit(|trip| trip.is_mismatch() && is_confirmed(trip) && is_gone(trip))?;
        let hint = self.hint(mistake::CONFIRMED_LOST, trip.one.shown());
        let hint = hint.with(&[
            ("count", &count),
            ("index", &trip.confirmed?),
            ("last", &trip.before.last?),
        ]);
        Some(hint.at(self.scene.followers_write(Variable::Log)))
    }

    /// Refusals no longer take the leader below an index.
    fn no_step_back(&self) -> Option<Hint> {
        let since = self
            .trips
            .iter()
            .rposition(|trip| trip.one.is_granted() && !trip.is_heartbeat())
            .map_or(0, |at| at + 1);
        let refused = self.trips[since..]
            .iter()
            .filter(|trip| trip.is_mismatch() && trip.one.returned.is_some());
        let lowest =
            refused.clone().min_by_key(|trip| (trip.one.request.index, trip.one.returned))?;
        let in_vain =
            refused.clone().filter(|trip| Some(trip.one.sent) > lowest.one.returned).count();
        let last_back = refused.clone().filter_map(|trip| trip.one.returned).max()?;
        let is_below = |trip: &&Trip<'_>| {
            trip.one.request.index < lowest.one.request.index && !trip.is_heartbeat()
        };
        let is_stuck = in_vain >= STEPS && !self.trips[since..].iter().any(is_below);
        let hint = self
            .hint(mistake::NO_STEP_BACK, last_back)
            .with(&[("count", &refused.count()), ("index", &lowest.one.request.index?)]);
        let moved = self
            .trips
            .iter()
            .rfind(|trip| trip.is_mismatch() && trip.reaction.is_some() && trip.next.is_some());
        is_stuck.then(|| {
            hint.at(self.scene.reaction(moved.unwrap_or(lowest), Variable::Next))
                .at(self.scene.leaders_write(Variable::Next))
                .at(self.scene.call(lowest))
        })
    }

    fn hollow(&self) -> Option<Hint> {
        let (trip, count) = self.habit(|trip| trip.is_hollow && trip.one.is(Rpc::Append))?;
        Some(
            self.hint(mistake::NOT_STORED, trip.one.shown())
                .with(&[("count", &count), ("index", &trip.one.end()?)])
                .at(self.scene.decision(trip)),
        )
    }

    /// Requests are accepted, and end where the follower's log is known to end.
    fn nothing_new(&self) -> Option<Hint> {
        let is_old = |trip: &Trip<'_>| {
            trip.one.end().is_some()
                && trip.one.end() <= trip.confirmed
                && trip.confirmed < trip.sender.last
        };
        let (trip, count) = self.habit(|trip| trip.one.is_granted() && is_old(trip))?;
        let has_progress = self
            .trips
            .iter()
            .any(|later| later.one.sent > trip.one.sent && later.one.end() > trip.confirmed);
        let is_lasting =
            self.trips.iter().filter(|one| one.confirmed == trip.confirmed && is_old(one)).count()
                >= STEPS;
        let hint = |mistake| self.hint(mistake, trip.one.sent).with(&[("count", &count)]);
        let hint = if trip.is_heartbeat() {
            hint(mistake::ENTRIES_UNSENT).at(self.scene.call(trip))
        } else {
            hint(mistake::NEXT_STAYS)
                .at(self.scene.reaction(trip, Variable::Next))
                .at(self.scene.call(trip))
        };
        (is_lasting && !has_progress)
            .then_some(hint.with(&[("index", &trip.one.end()?), ("last", &trip.sender.last?)]))
    }
}

/// The handler of the request that leaves in this record has not returned while its server ran.
pub(super) fn hung(scene: &Scene<'_>, sent: usize) -> Option<Hint> {
    let trips = &scene.story.trips;
    let trip = &trips[trips.binary_search_by_key(&sent, |trip| trip.one.sent).ok()?];
    let at = trip.one.received.filter(|_| trip.is_unanswered && scene.case.run.has_all_messages)?;
    let wait = Some(scene.lives_on(trip.one.to, at)).filter(|wait| *wait >= SECOND)?;
    let facts: &[(_, &dyn std::fmt::Display)] =
        &[("server", &trip.one.to), ("sender", &trip.one.from), ("wait", &seconds(wait))];
    Some(Hint::new(mistake::HANDLER_HANGS, at, facts).at(scene.handler(trip)))
}
