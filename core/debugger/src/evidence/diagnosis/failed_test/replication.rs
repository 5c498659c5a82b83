//! Why a follower is slow to get the leader's entries.

use super::blockades::{OFTEN, Pair, STEPS};
use super::hint::{Hint, MS, mean, ms, seconds};
use super::mistakes as mistake;
use super::scene::{Link, Scene};
use super::stages::{Stage, Stretch};
use super::story::{Trip, is_blank};
use super::words;
use crate::evidence::Variable;
use crate::evidence::finding::Statement;
use crate::evidence::judges::docket::say;

/// A wait after a response that is longer than handling it takes.
const PAUSE: u64 = 20 * MS;

/// The reasons why a follower is slow to get the entries, or never gets them.
pub(super) fn hints(scene: &Scene<'_>, focus: &Stretch) -> Vec<Hint> {
    let Some(pair) = Pair::of(scene, focus) else { return Vec::new() };
    if let Some(blockade) = pair.blockade() {
        return vec![blockade];
    }
    let own = if focus.stage == Stage::Probing { single_steps(scene) } else { few_entries(&pair) };
    [own, waits(scene), late_refusals(scene)].into_iter().flatten().collect()
}

/// No request has more than a fixed number of entries, although the follower lacks more.
fn few_entries(pair: &Pair<'_>) -> Option<Hint> {
    let most = pair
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
    let first = pair.trips.iter().find(is_cut)?;
    let lacked = pair.trips.iter().filter(is_cut).filter_map(lack).max()?.cast_unsigned();
    let rounds = Some(lacked.div_ceil(most.into())).filter(|rounds| *rounds >= OFTEN as u64)?;
    let hint = pair.hint(
        if most == 1 { mistake::SINGLE_ENTRIES } else { mistake::FEW_ENTRIES },
        first.one.sent,
    );
    Some(
        hint.with(&[("most", &most), ("count", &lacked), ("rounds", &rounds)])
            .at(pair.scene.call(first)),
    )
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
    let shows_next = scene.trips.iter().any(|trip| trip.next.is_some());
    let calls_for_more = |trip: &&&Trip<'_>| {
        let is_news =
            trip.is_mismatch() || trip.one.is_granted() && trip.one.end() > trip.confirmed;
        let has_moved = trip.next.map_or(is_news && !shows_next, |(before, after)| before != after);
        trip.is_awaited && has_moved && (trip.is_mismatch() || trip.one.end() < trip.sender.last)
    };
    let pauses = |link: &'_ Link<'_>| -> Vec<u64> {
        let pause = |trip: &&Trip<'_>| {
            let back = trip.one.returned?;
            let later = &link[link.partition_point(|later| later.one.sent < back)..];
            let next = later.iter().take(100).find(|later| !is_blank(later.one))?;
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
