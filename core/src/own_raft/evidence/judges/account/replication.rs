//! Why a follower does not get the leader's entries.

use super::hint::{Hint, MS, SECOND, mean, ms, seconds};
use super::mistakes as mistake;
use super::scene::{Link, Scene};
use super::stages::{Stage, Stretch};
use super::story::Trip;
use super::words;
use crate::evidence::Variable;
use crate::evidence::finding::Statement;
use crate::evidence::judges::docket::say;
use crate::evidence::record::Rpc;
use crate::types::NodeId;

/// The number of times that something must happen to be a habit.
const OFTEN: usize = 3;
/// The number of single steps back that show that the leader skips nothing.
const STEPS: usize = 5;
/// A wait after a response that is longer than handling it takes.
const PAUSE: u64 = 20 * MS;

/// The requests of a leader to the follower that a stretch waits for.
pub(super) struct Pair<'a> {
    pub scene: &'a Scene<'a>,
    pub focus: &'a Stretch,
    pub leader: NodeId,
    pub server: NodeId,
    pub trips: &'a [&'a Trip<'a>],
}

impl<'a> Pair<'a> {
    pub fn of(scene: &'a Scene<'a>, focus: &'a Stretch) -> Option<Self> {
        let (reign, server) = (&scene.story.reigns[focus.reign?], focus.server?);
        let trips = scene
            .links
            .get(&(reign.leader, Some(reign.term), server))
            .map_or(&[][..], Vec::as_slice);
        Some(Self { scene, focus, leader: reign.leader, server, trips })
    }

    pub fn hint(&self, mistake: &'static super::hint::Mistake, record: usize) -> Hint {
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
            Self::no_step_back,
            Self::hollow,
            Self::nothing_new,
        ];
        finders.iter().find_map(|find| find(self))
    }

    fn hung(&self) -> Option<Hint> {
        let at = self.focus.gap.hung.filter(|at| self.focus.to - self.scene.time(*at) >= SECOND)?;
        let count = self.trips.iter().filter(|trip| trip.one.received >= Some(at)).count();
        let handler = self
            .trips
            .iter()
            .find(|trip| trip.one.received >= Some(at))
            .and_then(|trip| self.scene.handler(trip));
        Some(
            self.hint(mistake::HANDLER_HANGS, at)
                .with(&[("count", &count), ("wait", &seconds(self.focus.to - self.scene.time(at)))])
                .at(handler),
        )
    }

    fn wrong_previous(&self) -> Option<Hint> {
        let differs = |trip: &Trip<'_>| {
            trip.own_term.zip(trip.one.request.index_term).is_some_and(|(own, sent)| own != sent)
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
            .at(self.scene.call(trip)),
        )
    }

    fn refused_match(&self) -> Option<Hint> {
        let at_edge = |trip: &Trip<'_>| {
            trip.one.request.index > Some(0) && trip.one.request.index == trip.before.base
        };
        let matches = |trip: &Trip<'_>| {
            let request = trip.one.request;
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
            Some(end) => {
                hint(mistake::SNAPSHOT_IGNORED).with(&[("last", &end)]).at(self.scene.handler(last))
            }
            None => hint(mistake::SNAPSHOT_AGAIN).at(self.scene.reaction(last, Variable::Next)),
        })
    }

    fn no_snapshot(&self) -> Option<Hint> {
        let base = self
            .focus
            .gap
            .leader_base
            .filter(|base| *base > 0 && self.scene.case.run.has_all_messages)?;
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

    /// The leader has sent nothing for most of the stretch.
    pub fn silent(&self) -> Option<Hint> {
        let last = self.trips.iter().rfind(|trip| self.scene.time(trip.one.sent) < self.focus.to);
        let since = last.map_or(self.focus.from, |trip| self.scene.time(trip.one.sent));
        let pause = Some(self.focus.to - since)
            .filter(|pause| *pause >= SECOND && self.scene.case.run.has_all_messages)?;
        let hint =
            self.hint(mistake::SILENT_LEADER, last.map_or(self.focus.record, |trip| trip.one.sent));
        Some(
            hint.with(&[("wait", &seconds(pause))]).at(last.and_then(|trip| self.scene.call(trip))),
        )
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
            hint(mistake::NEXT_STAYS).at(self.scene.reaction(trip, Variable::Next))
        };
        (is_lasting && !has_progress)
            .then_some(hint.with(&[("index", &trip.one.end()?), ("last", &trip.sender.last?)]))
    }

    /// No request has more than a fixed number of entries, although the follower lacks more.
    fn few_entries(&self) -> Option<Hint> {
        let most = self
            .scene
            .trips
            .iter()
            .filter_map(|trip| trip.one.request.count)
            .max()
            .filter(|most| *most > 0)?;
        let is_cut = |trip: &&&Trip<'_>| {
            trip.one.request.count == Some(most)
                && trip.one.is_granted()
                && trip.one.end() < trip.sender.last
        };
        let lack = |trip: &&Trip<'_>| Some(trip.sender.last? - trip.one.request.index?);
        let first = self.trips.iter().find(is_cut)?;
        let lacked = self.trips.iter().filter(is_cut).filter_map(lack).max()?.cast_unsigned();
        let rounds = Some(lacked.div_ceil(most.into())).filter(|rounds| *rounds >= OFTEN as u64)?;
        let hint = self.hint(
            if most == 1 { mistake::SINGLE_ENTRIES } else { mistake::FEW_ENTRIES },
            first.one.sent,
        );
        Some(
            hint.with(&[("most", &most), ("count", &lacked), ("rounds", &rounds)])
                .at(self.scene.call(first)),
        )
    }
}

/// The reasons why a follower is slow to get the entries, or never gets them.
pub(super) fn hints(scene: &Scene<'_>, focus: &Stretch) -> Vec<Hint> {
    let Some(pair) = Pair::of(scene, focus) else { return Vec::new() };
    if let Some(blockade) = pair.blockade() {
        return vec![blockade];
    }
    let own = if focus.stage == Stage::Probing { single_steps(scene) } else { pair.few_entries() };
    [own, waits(scene), late_refusals(scene)].into_iter().flatten().collect()
}

/// The refusals of a link that have a lower index than all before them.
fn descent<'a>(link: &Link<'a>) -> Link<'a> {
    let mut lows = Link::new();
    for trip in link.iter().filter(|trip| trip.is_mismatch() && trip.one.request.index.is_some()) {
        if lows.last().is_none_or(|low| trip.one.request.index < low.one.request.index) {
            lows.push(trip);
        }
    }
    lows
}

/// The number of steps back within one term of the follower's log that are short, and that are long.
fn steps(lows: &Link<'_>) -> (usize, usize) {
    let length = |pair: &[&Trip<'_>]| Some(pair[0].one.request.index? - pair[1].one.request.index?);
    let short = lows
        .windows(2)
        .filter(|pair| length(pair) <= Some(3) && pair[0].held_term == pair[1].held_term);
    (short.count(), lows.windows(2).filter(|pair| length(pair) > Some(3)).count())
}

/// The leader goes back one entry with each refusal.
pub(super) fn single_steps(scene: &Scene<'_>) -> Option<Hint> {
    let (link, lows) = scene
        .links
        .values()
        .map(|link| (link, descent(link)))
        .max_by_key(|(_, lows)| steps(lows).0)?;
    let ((short, long), first, last) = (steps(&lows), lows.first()?, lows.last()?);
    let count = link.iter().filter(|trip| trip.is_mismatch()).count();
    let hint = Hint::new(
        mistake::SINGLE_STEPS,
        last.one.shown(),
        &[("leader", &last.one.from), ("server", &last.one.to), ("count", &count)],
    );
    let hint = hint.with(&[
        ("first", &first.one.request.index?),
        ("last", &last.one.request.index?),
        ("wait", &seconds(scene.between(first.one.sent, last.one.sent))),
    ]);
    let moved = lows.iter().find(|trip| trip.next.is_some()).unwrap_or(last);
    (short >= STEPS && short > long).then(|| hint.at(scene.reaction(moved, Variable::Next)))
}

/// After a response that leaves the follower behind, the leader waits for its next heartbeat.
fn waits(scene: &Scene<'_>) -> Option<Hint> {
    let calls_for_more = |trip: &&&Trip<'_>| {
        let is_news =
            trip.is_mismatch() || trip.one.is_granted() && trip.one.end() > trip.confirmed;
        let has_moved = trip
            .next
            .map_or(is_news && trip.sender.vote.is_none(), |(before, after)| before != after);
        trip.is_awaited && has_moved && (trip.is_mismatch() || trip.one.end() < trip.sender.last)
    };
    let pauses = |link: &'_ Link<'_>| -> Vec<u64> {
        let pause = |trip: &&Trip<'_>| {
            let back = trip.one.returned?;
            let next = link.get(link.partition_point(|later| later.one.sent < back))?;
            Some(scene.between(back, next.one.sent))
        };
        link.iter().filter(calls_for_more).filter_map(pause).collect()
    };
    let (count, pause) = mean(scene.links.values().flat_map(pauses))
        .filter(|(count, pause)| *count >= OFTEN as u64 && *pause >= PAUSE)?;
    let link =
        scene.links.values().max_by_key(|link| link.iter().filter(calls_for_more).count())?;
    let trip = link.iter().rfind(calls_for_more)?;
    let hint = Hint::new(
        mistake::WAITS_TO_RESEND,
        trip.one.returned?,
        &[("leader", &trip.one.from), ("count", &count), ("wait", &ms(pause))],
    );
    Some(
        hint.with(&[("interval", &ms(scene.interval(|_| true)?))])
            .at(scene.reaction(trip, Variable::Next)),
    )
}

/// A refusal of an older request undoes the search.
fn late_refusals(scene: &Scene<'_>) -> Option<Hint> {
    let refusals = scene.trips.iter().filter(|trip| trip.is_mismatch() && trip.is_awaited);
    let forward = refusals.filter_map(|trip| {
        Some((
            trip,
            trip.next.filter(|(before, after)| {
                before < after && Some(*before) <= trip.one.request.index
            })?,
        ))
    });
    let (trip, (before, after)) =
        forward.clone().max_by_key(|(_, (before, after))| after - before)?;
    let count = Some(forward.count()).filter(|count| *count > 1)?;
    let hint = Hint::new(
        mistake::LATE_REFUSALS,
        trip.reaction?,
        &[("count", &count), ("before", &before), ("after", &after)],
    );
    Some(hint.at(scene.reaction(trip, Variable::Next)))
}

/// The usual causes of slow agreement that the scene contradicts.
pub(super) fn ruled_out(scene: &Scene<'_>, stage: Stage) -> Option<Statement> {
    let (short, long) = scene
        .links
        .values()
        .map(|link| steps(&descent(link)))
        .fold((0, 0), |sum, one| (sum.0 + one.0, sum.1 + one.1));
    let is_about_logs = (Stage::Probing..=Stage::Copying).contains(&stage);
    (is_about_logs && long >= 2 && short < STEPS.min(long))
        .then(|| say(words::NOT_SINGLE_STEPS, &[]))
}
