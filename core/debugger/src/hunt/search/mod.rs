//! The search of a hunt, for nodes, modules and the page: it plays the kept findings, tries seeds,
//! groups what they find, and shrinks one run for each group. The tap does the same in Go.
//!
//! It has no threads and no clock. Its host asks for the [`Search::next`] order, plays that, and
//! gives the outcome back. All times count from the beginning of the search.

mod order;

mod scope;

mod tally;

mod group;

mod kept;

mod evidence;

mod causes;

mod summary;

pub(crate) use evidence::GONE_WORDS;
pub use evidence::{CERTAIN, Gone, Strength, UnseenBug};
pub use group::{Example, Group};
pub use kept::{Kept, KeptRun};
pub use order::{Coverage, Next, Order, Outcome, Run, Sighting};
pub use scope::{Part, Scope};
pub use summary::{Conclusion, Summary};
pub use tally::Tally;

use super::faults::{Faults, GENTLE_SEEDS, is_harsh, with_bulk};
use crate::evidence::CauseKeys;
use order::Purpose;
use std::ops::Range;
use std::time::Duration;

/// The time of a search for which neither a time nor seeds are given.
pub const USUAL_TIME: Duration = Duration::from_secs(30);
/// The runs for shrinking one finding.
pub const USUAL_TRIES: u32 = 1200;

/// Shrinking gets as much time as the search, and at least this.
const SHRINK_TIME_MIN: Duration = Duration::from_secs(10);
/// The time for shrinking after a search without a time limit.
const SHRINK_TIME_AFTER_SEEDS: Duration = Duration::from_secs(20);
/// The time that runs get to end after the limit of their phase.
const GRACE: Duration = Duration::from_secs(2);

/// What a person asks of a hunt.
#[derive(Default)]
pub struct Plan {
    pub faults: Faults,
    /// Without them, the search begins at `first_seed`, and goes on until its time is over.
    pub seeds: Option<Range<u64>>,
    pub first_seed: u64,
    /// Whether the search chooses its seeds: they count from where the last hunt has stopped.
    pub continues: bool,
    /// A fingerprint of the program, if all of it is known. The runs of hunts that continue on it add up.
    pub code: Option<String>,
    pub time: Option<Duration>,
    /// With these and with seeds but no time, the result does not depend on the machine.
    pub tries: Option<u32>,
    /// The decisions that stay on in each run; none for all.
    pub only: Option<Vec<u64>>,
    pub stops_at_damage: bool,
    /// Whether one player shrinks while the others search, because somebody is watching.
    pub shrinks_early: bool,
    /// A keyed hash, which turns the number of a run into a seed that nobody can guess.
    pub secret: Option<Box<dyn Fn(u64) -> u64 + Send>>,
}

impl Plan {
    /// The limit of the search; none if it plays all of its seeds.
    pub fn time_limit(&self) -> Option<Duration> {
        self.time.or(self.seeds.is_none().then_some(USUAL_TIME))
    }

    fn shrink_time(&self) -> Option<Duration> {
        let usual = self.tries.is_none().then_some(SHRINK_TIME_AFTER_SEEDS);
        self.time_limit().map(|time| time.max(SHRINK_TIME_MIN)).or(usual)
    }

    /// A secret seed has the same classes of faults as its number, and is exact in JavaScript.
    fn seed(&self, number: u64) -> u64 {
        let Some(hash) = &self.secret else {
            return if self.continues { with_bulk(number) } else { number };
        };
        with_bulk(GENTLE_SEEDS + 2 * (hash(number) >> 17) + u64::from(is_harsh(number)))
    }
}

/// `T` is what the host keeps of a run, such as its trace.
pub struct Search<T> {
    plan: Plan,
    kept: Kept,
    /// The kept runs that are still to be played, the next one last, each with its finding.
    unplayed: Vec<(usize, Run)>,
    /// The numbers of the runs to come.
    numbers: Range<u64>,
    /// The number of kept runs and seeds that are being played.
    under_way: usize,
    /// The time at which the last of them had ended.
    ended: Option<Duration>,
    is_interrupted: bool,
    tally: Tally,
    /// In the order of their discovery.
    groups: Vec<Group<T>>,
    /// The causes of the deviations that its host has seen.
    deviations: Vec<CauseKeys>,
}

impl<T> Search<T> {
    pub fn new(plan: Plan, kept: Kept) -> Self {
        let first = if plan.continues { kept.next_seed } else { 0 };
        let seeds = plan.seeds.as_ref().map(|it| it.start + first..it.end.saturating_add(first));
        Self {
            unplayed: kept.runs().into_iter().rev().collect(),
            numbers: seeds.unwrap_or(plan.first_seed.max(first)..u64::MAX),
            plan,
            kept,
            under_way: 0,
            ended: None,
            is_interrupted: false,
            tally: Tally::default(),
            groups: Vec::new(),
            deviations: Vec::new(),
        }
    }

    pub fn tally(&self) -> &Tally {
        &self.tally
    }

    /// The worst first.
    pub fn groups(&self) -> Vec<&Group<T>> {
        let mut groups: Vec<_> = self.groups.iter().collect();
        groups.sort_by_key(|group| group.best.found.rank());
        groups
    }

    /// Where another search would go on.
    pub fn next_seed(&self) -> u64 {
        self.numbers.start
    }

    /// Whether only shrinking is left.
    pub fn has_searched(&self) -> bool {
        self.ended.is_some()
    }

    /// Begins no more runs. What was found so far stays.
    pub fn interrupt(&mut self) {
        self.is_interrupted = true;
    }

    /// What an idle player does next.
    pub fn next(&mut self, now: Duration) -> Next {
        if self.is_interrupted {
            return Next::Done;
        }
        let is_shrinking = self.groups.iter().any(Group::is_busy);
        let shrinks_now = self.plan.shrinks_early && self.under_way > 0 && !is_shrinking;
        let early = shrinks_now.then(|| self.shrink(now)).flatten();
        if let Some(order) = early.or_else(|| self.search(now)) {
            return Next::Play(order);
        }
        if self.under_way > 0 {
            return Next::Wait;
        }
        self.ended.get_or_insert(now);
        self.shrink(now).map_or(Next::Done, Next::Play)
    }

    fn search(&mut self, now: Duration) -> Option<Order> {
        let (plan, limit) = (&self.plan, self.plan.time_limit());
        let has_damage = self.groups.iter().any(|group| group.best.found.is_damage);
        if limit.is_some_and(|limit| now >= limit) || (plan.stops_at_damage && has_damage) {
            return None;
        }
        let is_half_over = limit.is_some_and(|limit| now >= limit / 2);
        // A slow program would never come to the seeds with all faults.
        if is_half_over && plan.seeds.is_none() && self.numbers.start < GENTLE_SEEDS {
            self.numbers.start = GENTLE_SEEDS + 1;
        }
        let (purpose, run) = if let Some((at, run)) = self.unplayed.pop_if(|_| !is_half_over) {
            (Purpose::Kept(at), run)
        } else {
            let seed = plan.seed(self.numbers.next()?);
            (Purpose::Seed, Run { seed, only: plan.only.clone(), faults: plan.faults })
        };
        self.under_way += 1;
        let deadline = limit.map(|limit| limit.saturating_add(GRACE));
        Some(Order { run, deadline, bytes_max: None, is_final: false, purpose, began: now })
    }

    /// The group that has had the least time comes first, so that none takes that of the others.
    fn shrink(&mut self, now: Duration) -> Option<Order> {
        let began = self.ended.into_iter().chain(self.plan.time_limit()).min().unwrap_or(now);
        let limit = self.plan.shrink_time().map(|time| began.saturating_add(time));
        let deadline = limit.map(|limit| limit.saturating_add(GRACE));
        if deadline.is_some_and(|deadline| now >= deadline) {
            return None;
        }
        let has_time = limit.is_none_or(|limit| now < limit);
        let mut groups: Vec<_> = self.groups.iter_mut().enumerate().collect();
        groups.sort_by_key(|(_, group)| group.spent);
        let order = groups.into_iter().find_map(|(at, group)| group.next(at, now, has_time))?;
        Some(Order { deadline, ..order })
    }

    /// Takes the outcome of an order.
    pub fn take(&mut self, order: Order, mut outcome: Outcome, payload: T, now: Duration)
    where
        T: Clone,
    {
        // A run that has only begun too late means nothing, but one that hangs must be reported.
        let had_time = self.plan.time_limit().is_some_and(|limit| order.began < limit / 2);
        if matches!(outcome, Outcome::Abandoned) && had_time && !self.is_interrupted {
            outcome = Outcome::GivenUp("it did not end within the time of the hunt".to_owned());
        }
        match order.purpose {
            Purpose::Group(at) => return self.groups[at].take(order, &outcome, payload, now),
            Purpose::Kept(at) => self.kept.findings[at].note(&order.run, &outcome),
            Purpose::Seed => self.tally.add(order.run.seed, &outcome, now),
        }
        self.under_way -= 1;
        let Outcome::Ended { findings, .. } = outcome else { return };
        // The later findings of a run are mostly consequences of its worst. But that must not hide
        // the failure for which the run was kept.
        let own = match order.purpose {
            Purpose::Kept(at) => findings.iter().position(|it| self.kept.findings[at].fails_as(it)),
            Purpose::Seed | Purpose::Group(_) => None,
        };
        if let Some(at) = own.filter(|at| *at > 0) {
            let example = Example::new(order.run.clone(), findings[at].clone());
            self.add(example, false, payload.clone(), now);
        }
        if let Some(worst) = findings.into_iter().next() {
            let is_hit = order.is_search();
            self.add(Example::new(order.run, worst), is_hit, payload, now);
        }
    }

    /// Adds a run to the group of its finding, or begins that group.
    fn add(&mut self, example: Example, is_hit: bool, payload: T, now: Duration) {
        let known = self.groups.iter_mut().find(|group| group.best.found.is_like(&example.found));
        if let Some(group) = known {
            return group.add(example, is_hit, payload);
        }
        let tries = self.plan.tries.unwrap_or(USUAL_TRIES);
        self.groups.push(Group::new(example, is_hit, payload, tries, now));
    }
}
