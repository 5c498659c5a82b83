//! Programs that have misled the comparison or the reading back of snapshots, in one table. Their
//! real digests decide the verdicts of a simulated cluster.

use super::tests::in_cluster;
use super::verdicts::verdicts_after;
use crate::digest::Digest;
use crate::own::snapshot::{check, stable_digest};
use crate::service::Recheck;
use crate::state_machine::StateMachine;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use std::collections::{HashMap, HashSet};
use std::marker::PhantomData;
use std::net::IpAddr;
use std::time::{Duration, UNIX_EPOCH};

/// What a program does to its state in `snapshot` and in `restore`.
trait Habits<T>: Send + 'static {
    fn save(_: &mut T) {}
    fn restore(_: &mut T) {}
}

struct Program<T, H>(T, PhantomData<H>);

impl<T: Default, H> Default for Program<T, H> {
    fn default() -> Self {
        Self(T::default(), PhantomData)
    }
}

trait State: Clone + Default + Serialize + DeserializeOwned + Send + 'static {}
impl<T: Clone + Default + Serialize + DeserializeOwned + Send + 'static> State for T {}

impl<T: State, H: Habits<T>> StateMachine for Program<T, H> {
    const NAME: &'static str = "program";
    type Command = ();
    type Output = ();
    type Query = ();
    type Answer = ();
    type Snapshot = T;

    fn apply(&mut self, (): ()) {}

    fn query(&self, (): ()) {}

    fn snapshot(&self) -> T {
        let mut state = self.0.clone();
        H::save(&mut state);
        state
    }

    fn restore(mut state: T) -> Self {
        H::restore(&mut state);
        Self(state, PhantomData)
    }
}

/// One server's digest; none if its snapshot cannot be read back.
type Seen = Option<(Digest, Recheck)>;

fn seen<H: Habits<T>, T: State>(state: T) -> Seen {
    let snapshot = Program::<T, H>(state, PhantomData).snapshot();
    // A snapshot is read back some time after it was taken.
    std::thread::sleep(Duration::from_millis(2));
    let is_whole = check::<Program<T, H>>(snapshot.clone()).is_ok();
    let made = stable_digest::<Program<T, H>>(snapshot);
    assert_eq!(is_whole, made.is_some());
    made
}

struct Plain;
impl<T> Habits<T> for Plain {}

fn plain<T: State>(states: [T; 3]) -> [Seen; 3] {
    states.map(seen::<Plain, T>)
}

fn same<H: Habits<T>, T: State>(state: T) -> [Seen; 3] {
    [state.clone(), state.clone(), state].map(seen::<H, T>)
}

#[derive(Clone, Default, Serialize, Deserialize)]
struct Job {
    is_finished: bool,
    #[expect(clippy::option_option, reason = "MessagePack cannot keep it")]
    limit: Option<Option<u64>>,
    price: u64,
}

#[derive(Clone, Default, Serialize, Deserialize)]
struct Jobs {
    all: Vec<Job>,
    #[serde(skip_deserializing)]
    count: usize,
    cache: Vec<u64>,
}

fn open(price: u64) -> Job {
    Job { price, ..Job::default() }
}

fn finished() -> Job {
    Job { is_finished: true, ..Job::default() }
}

fn jobs<const N: usize>(jobs: [Job; N], count: usize) -> Jobs {
    Jobs { all: jobs.into(), count, cache: vec![1] }
}

struct Counts;
impl Habits<Jobs> for Counts {
    fn restore(state: &mut Jobs) {
        (state.count, state.cache) = (state.all.len(), Vec::new());
    }
}

struct DropsFinished;
impl Habits<Jobs> for DropsFinished {
    fn restore(state: &mut Jobs) {
        state.all.retain(|job| !job.is_finished);
    }
}

/// The third server runs a release that doubles prices.
fn doubled(other: &Job) -> [Seen; 3] {
    [10, 10, 20].map(|price| seen::<DropsFinished, _>(jobs([open(price), other.clone()], 0)))
}

fn now() -> Duration {
    UNIX_EPOCH.elapsed().expect("it is after 1970")
}

#[derive(Clone, Default, Serialize, Deserialize)]
struct Stamped {
    seconds: u64,
    total: u64,
}

struct Clock<const AHEAD: u64>;
impl<const AHEAD: u64> Habits<Stamped> for Clock<AHEAD> {
    fn save(state: &mut Stamped) {
        state.seconds = now().as_secs() + AHEAD;
    }
}

fn stamped(third_total: u64) -> [Seen; 3] {
    let [one, other] = [5, third_total].map(|total| Stamped { seconds: 0, total });
    [seen::<Clock<0>, _>(one.clone()), seen::<Clock<0>, _>(one), seen::<Clock<60>, _>(other)]
}

#[derive(Clone, Default, Serialize, Deserialize)]
struct Written {
    #[serde(skip_deserializing)]
    time: u128,
    total: u64,
}

/// `snapshot` writes the time, in units of so many nanoseconds.
struct SavedAt<const UNIT: u128>;
impl<const UNIT: u128> Habits<Written> for SavedAt<UNIT> {
    fn save(state: &mut Written) {
        state.time = now().as_nanos() / UNIT;
    }
}

struct StartedAt;
impl Habits<Written> for StartedAt {
    fn restore(state: &mut Written) {
        state.time = now().as_secs().into();
    }
}

#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(tag = "kind")]
enum Tagged {
    #[default]
    Idle,
    Worker {
        address: IpAddr,
    },
}

#[derive(Clone, Default, Serialize, Deserialize)]
struct Total {
    total: u64,
}

fn new_field(total: u64) -> [Seen; 3] {
    let [one, two, _] = same::<Plain, _>(Total { total: 5 });
    [one, two, seen::<Plain, _>(Stamped { seconds: 7, total })]
}

const FIT: &str = "fit fit fit";
const OUTVOTED: &str = "fit fit outvoted";
const UNREADABLE: &str = "unreadable";

/// A name, and after each change of the state: the three servers' digests, and their verdicts.
type Row = (&'static str, Vec<([Seen; 3], &'static str)>);

fn table() -> Vec<Row> {
    let tables = |()| (0..30).map(|key| (key, (0..key).collect())).collect();
    let tables: [HashMap<u32, HashSet<u32>>; 3] = [(); 3].map(tables);
    let hosts = |names: [&str; 3]| plain(names.map(|name| (name.to_owned(), 5)));
    let unlimited = Job { limit: Some(None), ..Job::default() };
    let limited = |job| Job { limit: Some(Some(5)), ..job };
    let lossy = jobs([unlimited.clone(), limited(finished()), limited(open(1))], 0);
    let worker = Tagged::Worker { address: [127, 0, 0, 1].into() };
    let once = |name, seen, verdicts| (name, vec![(seen, verdicts)]);
    vec![
        once("hash tables", plain(tables), FIT),
        once("NaN", plain([f64::NAN, f64::NAN, -f64::NAN]), FIT),
        once("another total", plain([5, 5, 6]), OUTVOTED),
        once("a new field", new_field(5), FIT),
        once("a new field and another total", new_field(6), OUTVOTED),
        once("another clock", stamped(5), FIT),
        once("another clock and another total", stamped(6), OUTVOTED),
        once("one other time zone", hosts(["UTC", "UTC", "CET"]), OUTVOTED),
        once("the host's name", hosts(["a", "b", "c"]), "undecided undecided undecided"),
        once("a computed count and a cache", same::<Counts, _>(jobs([open(1)], 1)), FIT),
        once("a count that is computed wrongly", same::<Counts, _>(jobs([open(1)], 3)), UNREADABLE),
        once("a count that is not computed", same::<Plain, _>(jobs([open(1)], 1)), UNREADABLE),
        once("written nanoseconds", same::<SavedAt<1>, _>(Written::default()), FIT),
        once("written milliseconds", same::<SavedAt<1_000_000>, _>(Written::default()), FIT),
        once("the second of the start", same::<StartedAt, _>(Written { time: 9, total: 5 }), FIT),
        once("Some(())", same::<Plain, _>(Some(())), UNREADABLE),
        once("an address in a tagged enum", same::<Plain, _>(worker), UNREADABLE),
        once("Some(None) and a cache", same::<Counts, _>(jobs([unlimited], 1)), UNREADABLE),
        once("Some(None) and a dropped job", same::<DropsFinished, _>(lossy), UNREADABLE),
        once("a dropped job", same::<DropsFinished, _>(jobs([open(1), finished()], 0)), FIT),
        (
            "other prices that leave the digest, and then the state",
            vec![
                (doubled(&open(1)), OUTVOTED),
                (doubled(&finished()), OUTVOTED),
                (same::<DropsFinished, _>(jobs([], 0)), FIT),
            ],
        ),
    ]
}

#[test]
#[ignore = "long: it simulates a cluster for each program"]
fn each_program_has_its_verdicts() {
    let table = table();
    // The pause before a recheck.
    std::thread::sleep(Duration::from_millis(1_050));
    let rechecked = |seen: Seen| seen.and_then(|(first, recheck)| Some([first, recheck()?]));
    for (seed, (name, steps)) in (0..).zip(table) {
        let steps = steps.into_iter().map(|(seen, verdicts)| (seen.map(rechecked), verdicts));
        let steps: Vec<_> = steps.collect();
        in_cluster(seed, 3, |world| {
            for (digests, expected) in &steps {
                let found = match digests.iter().cloned().collect() {
                    Some(digests) => verdicts_after(world, digests),
                    None => UNREADABLE.to_owned(),
                };
                assert_eq!(found, *expected, "{name}");
            }
        });
    }
}
