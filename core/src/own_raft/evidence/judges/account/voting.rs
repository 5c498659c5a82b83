//! Why elections fail, or do not begin.

use super::hint::{Hint, MS, SECOND, median, most_frequent, ms, seconds};
use super::mistakes as mistake;
use super::scene::Scene;
use super::shares::Division;
use super::stages::Stage;
use super::story::{Campaign, Trip};
use crate::evidence::Variable;
use crate::evidence::record::Rpc;
use crate::types::NodeId;
use std::collections::{BTreeMap, BTreeSet};

/// The time within which requests that do not wait for each other leave.
const AT_ONCE: u64 = 30 * MS;
/// An election timeout below this leaves no time for the labs' heartbeats and delays.
pub(super) const HASTY: u64 = 150 * MS;
/// A time without any election that uses up much of a tester's patience.
const IDLE: u64 = 1500 * MS;

/// The elections of a scene.
struct Polls<'a> {
    scene: &'a Scene<'a>,
    requests: BTreeMap<(NodeId, i64), Vec<&'a Trip<'a>>>,
    /// The servers that have used their vote in a term, for themselves or for another.
    spent: BTreeSet<(NodeId, i64)>,
    /// For each term, the first two elections.
    rivals: BTreeMap<i64, (usize, Option<usize>)>,
}

/// The reasons for a time without a leader.
pub(super) fn hints(scene: &Scene<'_>, division: &Division) -> Vec<Hint> {
    let failed: Vec<_> =
        scene.campaigns.iter().filter(|one| one.has_majority && !one.is_won).collect();
    let polls = Polls::new(scene);
    let reasons: Vec<_> = failed.iter().filter_map(|one| polls.reason(one)).collect();
    // Rivals and outdated logs also lose in a correct Raft.
    let is_usual =
        |hint: &Hint| [mistake::SPLIT_VOTES, mistake::STALE_CANDIDATES].contains(&hint.mistake);
    let of = |usual| most_frequent(reasons.iter().filter(|hint| is_usual(hint) == usual).cloned());
    let wrong = of(false).filter(|(_, count)| count * 4 >= failed.len());
    let usual = of(true).filter(|(_, count)| *count >= 3);
    let counted = |(hint, count): (Hint, usize)| {
        hint.with(&[("count", &count), ("elections", &failed.len())])
    };
    let all = [wrong.map(counted), ignored_term(scene), idle(scene, division), usual.map(counted)];
    all.into_iter().flatten().collect()
}

impl<'a> Polls<'a> {
    fn new(scene: &'a Scene<'a>) -> Self {
        let mut polls = Self {
            scene,
            requests: BTreeMap::new(),
            spent: BTreeSet::new(),
            rivals: BTreeMap::new(),
        };
        for trip in scene.story.trips.iter().filter(|trip| trip.one.is(Rpc::Vote)) {
            let Some(term) = trip.one.request.term else { continue };
            polls.requests.entry((trip.one.from, term)).or_default().push(trip);
            polls.spent.extend(trip.one.is_granted().then_some((trip.one.to, term)));
        }
        for one in &scene.story.campaigns {
            polls.spent.insert((one.server, one.term));
            let second =
                |(_, second): &mut (_, Option<usize>)| *second = second.or(Some(one.record));
            polls.rivals.entry(one.term).and_modify(second).or_insert((one.record, None));
        }
        polls
    }

    /// Why an election has failed; none if the network is to blame, or the trace does not tell.
    fn reason(&self, campaign: &Campaign) -> Option<Hint> {
        let (scene, case) = (self.scene, self.scene.case);
        if !case.run.has_all_messages || scene.to - scene.time(campaign.record) < AT_ONCE {
            return self.split(campaign);
        }
        let about =
            |hint: Hint| hint.with(&[("server", &campaign.server), ("term", &campaign.term)]);
        let Some(requests) = self.requests.get(&(campaign.server, campaign.term)) else {
            return Some(
                about(Hint::new(mistake::NO_REQUESTS, campaign.record, &[]))
                    .at(scene.ticker(campaign)),
            );
        };
        let refusal = || requests.iter().find_map(|trip| self.wrong_refusal(trip));
        let stale = || {
            let trip = requests
                .iter()
                .find(|trip| trip.one.is_refused() && is_behind(trip) == Some(true))?;
            Some(
                Hint::new(mistake::STALE_CANDIDATES, trip.one.shown(), &[("voter", &trip.one.to)])
                    .at(scene.handler(trip)),
            )
        };
        let hint = self.uncounted(requests).or_else(refusal).or_else(|| self.serial(requests));
        hint.or_else(|| self.hasty(campaign, requests))
            .or_else(stale)
            .or_else(|| self.split(campaign))
            .map(about)
    }

    /// The votes of a majority have reached a candidate in time.
    fn uncounted(&self, requests: &[&Trip<'_>]) -> Option<Hint> {
        let granted = requests.iter().filter(|trip| trip.one.is_granted() && trip.is_awaited);
        let voters: BTreeSet<_> =
            granted.clone().map(|trip| trip.one.to).chain([requests[0].one.from]).collect();
        let last = granted
            .max_by_key(|trip| trip.ended)
            .filter(|_| voters.len() >= self.scene.case.majority())?;
        let (at, votes) = (last.ended?, voters.len());
        let is_open =
            |trip: &&Trip<'_>| trip.ended.is_none_or(|end| self.scene.between(at, end) > AT_ONCE);
        // A candidate that has won with so few votes before does count them.
        let has_won_so = self.scene.story.reigns.iter().rev().take(50).any(|reign| {
            let asked = self.requests.get(&(reign.leader, reign.term)).into_iter().flatten();
            asked.filter(|trip| trip.one.is_granted()).count() < votes
        });
        let has_won_early = self.scene.story.reigns.iter().rev().take(50).any(|reign| {
            let mut asked = self.requests.get(&(reign.leader, reign.term)).into_iter().flatten();
            asked.any(|trip| trip.ended.is_none_or(|end| end > reign.record))
        });
        let waits = requests.iter().any(is_open)
            && (has_won_so || !has_won_early && !self.scene.story.reigns.is_empty());
        let mistake = if waits { mistake::WAITS_FOR_VOTES } else { mistake::VOTES_UNCOUNTED };
        let won = self
            .scene
            .story
            .reigns
            .last()
            .and_then(|reign| self.scene.written(reign.record, Variable::Role));
        let hint =
            Hint::new(mistake, at, &[("votes", &votes), ("servers", &self.scene.case.run.servers)]);
        Some(hint.at(won).at(self.scene.call(last)))
    }

    /// A server refuses although its vote in this term is free, and the candidate's log is good enough.
    fn wrong_refusal(&self, trip: &Trip<'_>) -> Option<Hint> {
        let (one, scene) = (trip.one, self.scene);
        let term = one.request.term?;
        let is_free = !trip.is_outdated()
            && trip.before.term <= Some(term)
            && !self.spent.contains(&(one.to, term));
        let has_entries =
            || scene.story.reigns.iter().rev().take(50).any(|reign| reign.needed.is_some());
        if !one.is_refused() || !is_free || is_behind(trip).unwrap_or_else(has_entries) {
            return None;
        }
        let kept = trip
            .after
            .vote
            .and_then(|vote| scene.case.run.server(vote))
            .filter(|vote| *vote != one.from);
        let claim = one.request.index_term.zip(one.request.index);
        let own = trip.sender.last_term.zip(trip.sender.last);
        let hint = |mistake| Hint::new(mistake, one.shown(), &[("voter", &one.to)]);
        Some(if let Some(other) = kept {
            hint(mistake::VOTE_KEPT)
                .with(&[("name", &scene.name(Variable::Vote)), ("other", &other)])
                .at(scene.decision(trip))
        } else if let Some((claim, own)) =
            claim.zip(own).filter(|(claim, own)| claim < own && own.1 > 0)
        {
            let facts: &[(_, &dyn std::fmt::Display)] =
                &[("index", &claim.1), ("claimed", &claim.0), ("last", &own.1), ("actual", &own.0)];
            hint(mistake::WRONG_CLAIM).with(facts).at(scene.call(trip))
        } else {
            hint(mistake::VOTE_REFUSED).at(scene.decision(trip))
        })
    }

    /// Each request leaves only when the one before it has ended, and one of them takes long.
    fn serial(&self, requests: &[&Trip<'_>]) -> Option<Hint> {
        let scene = self.scene;
        let follows =
            requests.windows(2).all(|pair| pair[0].ended.is_some_and(|end| end < pair[1].one.sent));
        let wait = |trip: &Trip<'_>| {
            trip.ended.map_or(scene.to, |end| scene.time(end)) - scene.time(trip.one.sent)
        };
        let blocking =
            &requests[..requests.len().min(scene.case.run.servers.saturating_sub(2) as usize)];
        let slow = blocking.iter().find(|trip| follows && wait(trip) > 3 * AT_ONCE)?;
        Some(
            Hint::new(
                mistake::SERIAL_VOTES,
                slow.one.sent,
                &[("voter", &slow.one.to), ("wait", &ms(wait(slow)))],
            )
            .at(scene.call(slow)),
        )
    }

    /// The candidate has moved on before a vote could come back.
    fn hasty(&self, campaign: &Campaign, requests: &[&Trip<'_>]) -> Option<Hint> {
        let pause = campaign.pause.filter(|pause| *pause < HASTY)?;
        requests
            .iter()
            .find(|trip| trip.one.is_granted() && trip.ended.is_some() && !trip.is_awaited)?;
        Some(
            Hint::new(mistake::HASTY_CANDIDATES, campaign.record, &[("wait", &ms(pause))])
                .at(self.scene.ticker(campaign)),
        )
    }

    fn split(&self, campaign: &Campaign) -> Option<Hint> {
        let &(first, second) = self.rivals.get(&campaign.term)?;
        let apart = Some(self.scene.between(first, second?)).filter(|apart| *apart <= AT_ONCE)?;
        let recent = self.scene.campaigns.iter().rev().take(20);
        let pause = median(recent.filter_map(|one| one.pause))?;
        let hint = Hint::new(
            mistake::SPLIT_VOTES,
            campaign.record,
            &[("apart", &ms(apart)), ("wait", &ms(pause))],
        );
        Some(hint.with(&[("term", &campaign.term)]).at(self.scene.ticker(campaign)))
    }
}

/// Whether a candidate's log is less up to date than the voter's (paper §5.4.1).
fn is_behind(trip: &Trip<'_>) -> Option<bool> {
    let end = |sight: &super::story::Sight| sight.last_term.zip(sight.last);
    let claim = trip.one.request.index_term.zip(trip.one.request.index);
    Some(end(&trip.sender).or(claim)? < end(&trip.before)?)
}

/// The longest time in which there was no leader, and no server started an election.
fn idle(scene: &Scene<'_>, division: &Division) -> Option<Hint> {
    let shows_elections = scene.case.run.has_all_messages || !scene.story.campaigns.is_empty();
    let mut pauses = Vec::new();
    let mut campaigns = scene.campaigns.iter().filter(|one| one.has_majority).peekable();
    for stretch in division.of(Stage::NoLeader) {
        let mut since = (stretch.from, stretch.record);
        while let Some(next) = campaigns.next_if(|one| scene.time(one.record) <= stretch.to) {
            pauses.push((scene.time(next.record).saturating_sub(since.0), since.1));
            since = since.max((scene.time(next.record), next.record));
        }
        pauses.push((stretch.to - since.0, since.1));
    }
    let long: u64 = pauses.iter().map(|(pause, _)| *pause).filter(|pause| *pause >= IDLE).sum();
    let &(pause, at) = pauses
        .iter()
        .max()
        .filter(|_| shows_elections && long * 2 >= division.total(Stage::NoLeader).max(1))?;
    let last = scene.story.campaigns.iter().rfind(|one| one.record <= at);
    let is_candidate =
        |one: &&Campaign| !one.is_won && one.has_majority && scene.between(one.record, at) < SECOND;
    let has_retried = scene
        .story
        .campaigns
        .windows(2)
        .any(|pair| pair[0].server == pair[1].server && !pair[0].is_won);
    let is_slow = scene.story.campaigns.first().is_some_and(|first| first.pause >= Some(IDLE));
    let hint = match last.filter(is_candidate).filter(|_| !has_retried && !is_slow) {
        Some(one) => {
            Hint::new(mistake::NO_RETRY, at, &[("server", &one.server), ("term", &one.term)])
        }
        None => Hint::new(mistake::NO_ELECTION, at, &[]),
    };
    Some(
        hint.with(&[("wait", &seconds(pause))])
            .at(last.or(scene.campaigns.first()).and_then(|one| scene.ticker(one))),
    )
}

/// A leader goes on after a response with a later term.
pub(super) fn ignored_term(scene: &Scene<'_>) -> Option<Hint> {
    scene.links.values().find_map(|link| {
        let told = link.iter().find(|trip| trip.is_outdated() && trip.one.returned.is_some())?;
        let is_later = |trip: &&&Trip<'_>| {
            scene.between(told.one.shown(), trip.one.sent) > AT_ONCE
                && Some(trip.one.sent) > told.ended
        };
        let count = Some(
            link.iter()
                .filter(is_later)
                .filter(|trip| trip.sender.leads() == trip.one.request.term)
                .count(),
        )
        .filter(|count| *count >= 2)?;
        let (one, later) = (told.one, told.one.response?.1.term?);
        let hint = Hint::new(
            mistake::TERM_IGNORED,
            told.ended?,
            &[("leader", &one.from), ("server", &one.to), ("term", &later), ("count", &count)],
        );
        Some(hint.at(scene.call(told)))
    })
}

/// A leader tells the tester that it is none.
pub(super) fn denial(scene: &Scene<'_>) -> Option<Hint> {
    let denials =
        &scene.story.denials[scene.story.denials.partition_point(|(at, _)| *at < scene.start)..];
    let &(at, server) = denials.get(1)?;
    Some(Hint::new(mistake::DENIES, at, &[("server", &server), ("count", &denials.len())]))
}
