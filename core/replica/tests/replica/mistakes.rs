//! The simulation finds and names planted mistakes. Each command says which one the bank makes, so
//! that the simulation is compiled only once.

use kvraft_replica::{Failure, FailureKind, Rng, Simulation, StateMachine, Summary};
use serde::{Deserialize, Serialize};
use std::cell::Cell;
use std::collections::{BTreeMap, HashMap};
use std::time::UNIX_EPOCH;

#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
enum Mistake {
    HashOrder,
    Nanoseconds,
    Seconds,
    FieldNotSaved,
    QueryCounts,
    Overdraft,
    ApplyPanics,
    QueryPanics,
    /// It keeps a field that `==` does not see, and does not save it.
    HiddenField,
    /// No mistake: calls and state are large, and each snapshot has its bytes in another order.
    Bulky,
}

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
struct Bank {
    mistake: Option<Mistake>,
    /// What each account has gained. It has begun with 100.
    gains: BTreeMap<u64, i64>,
    stamp: u128,
    queries: Cell<u64>,
    notes: HashMap<u64, String>,
    #[serde(skip)]
    fees: i64,
    #[serde(skip)]
    hidden: i64,
}

impl PartialEq for Bank {
    fn eq(&self, other: &Self) -> bool {
        (&self.gains, self.stamp, &self.queries, self.fees)
            == (&other.gains, other.stamp, &other.queries, other.fees)
    }
}

#[derive(Debug, Serialize, Deserialize)]
struct Transfer(Option<Mistake>, u64, u64, i64, String);

impl StateMachine for Bank {
    const NAME: &'static str = "bank";
    type Command = Transfer;
    type Output = Option<i64>;
    type Query = u64;
    type Answer = i64;
    type Snapshot = Self;

    fn apply(&mut self, Transfer(mistake, from, mut to, amount, note): Transfer) -> Option<i64> {
        self.mistake = mistake;
        let now = UNIX_EPOCH.elapsed().expect("it is after 1970");
        match mistake {
            Some(Mistake::HashOrder) => {
                let accounts: HashMap<u64, i64> = self.gains.clone().into_iter().collect();
                to = accounts.into_keys().next().unwrap_or(to);
            }
            Some(Mistake::Nanoseconds) => self.stamp = now.as_nanos(),
            Some(Mistake::Seconds) => self.stamp = now.as_secs().into(),
            Some(Mistake::FieldNotSaved) => self.fees += amount / 50,
            Some(Mistake::Bulky) => _ = self.notes.insert(4 * from + to, note),
            Some(Mistake::HiddenField) => self.hidden += 1,
            Some(Mistake::ApplyPanics) => assert!(self.gains.len() < 3, "too many accounts"),
            Some(Mistake::QueryCounts | Mistake::Overdraft | Mistake::QueryPanics) | None => {}
        }
        let has_money = 100 + self.gains.get(&from).unwrap_or(&0) >= amount;
        (has_money || mistake == Some(Mistake::Overdraft)).then(|| {
            *self.gains.entry(from).or_default() -= amount;
            *self.gains.entry(to).or_default() += amount;
            self.hidden
        })
    }

    fn query(&self, account: u64) -> i64 {
        assert!(self.mistake != Some(Mistake::QueryPanics) || account != 2, "no such account");
        self.queries.update(|count| count + u64::from(self.mistake == Some(Mistake::QueryCounts)));
        100 + self.gains.get(&account).unwrap_or(&0)
    }

    fn snapshot(&self) -> Self {
        self.clone()
    }

    fn restore(snapshot: Self) -> Self {
        snapshot
    }
}

fn simulation(mistake: Option<Mistake>) -> Simulation<'static, Bank> {
    let transfer = move |rng: &mut Rng| {
        let note = "n".repeat(if mistake == Some(Mistake::Bulky) { 10_000 } else { 0 });
        Transfer(mistake, rng.below(4), rng.below(4), if rng.chance(500) { 10 } else { 70 }, note)
    };
    Simulation::<Bank>::new(transfer, |rng| rng.below(4))
        .invariant("the money adds up", |bank| bank.gains.values().sum::<i64>() == 0)
        .invariant("no account is overdrawn", |bank| bank.gains.values().all(|it| *it >= -100))
}

#[track_caller]
fn assert_found(mistake: Mistake, kind: FailureKind, words: &str, calls_max: usize) -> Failure {
    let failure = simulation(Some(mistake)).run().expect_err("it has a mistake");
    assert!(failure.kind == kind && failure.message.contains(words), "{failure}");
    assert!((1..=calls_max).contains(&failure.calls.len()), "{failure}");
    failure
}

#[test]
fn a_correct_machine_passes_and_a_seed_repeats_its_run() {
    let seeds = 0..crate::seeds::scaled(9).into();
    let summary = simulation(None).seeds(seeds).run().expect("it is correct");
    assert!(summary.calls > 50 * (summary.seeds.end - summary.seeds.start), "{summary}");
    let calls = || simulation(None).seeds(5..7).run().map(|Summary { calls, .. }| calls);
    assert_eq!(calls(), calls());
}

#[test]
#[ignore = "long: it simulates nine runs with large values"]
fn large_values_and_a_hash_map_that_is_only_kept_are_no_mistake() {
    simulation(Some(Mistake::Bulky)).seeds(0..9).run().expect("it is correct");
}

#[test]
fn the_order_of_a_hash_map_is_found() {
    assert_found(Mistake::HashOrder, FailureKind::ReplicasDiffer, "`HashMap`", 3);
}

#[test]
fn a_clock_is_found_even_if_it_counts_only_seconds() {
    assert_found(Mistake::Nanoseconds, FailureKind::ReplicasDiffer, "the clock", 1);
    assert_found(Mistake::Seconds, FailureKind::ReplicasDiffer, "the clock", 1);
}

#[test]
fn a_field_that_the_snapshot_lacks_is_found() {
    assert_found(Mistake::FieldNotSaved, FailureKind::SnapshotLosesState, "fees: 0", 1);
}

#[test]
fn a_query_that_changes_the_state_is_found() {
    assert_found(Mistake::QueryCounts, FailureKind::QueryChangesState, "Cell { value: 1 }", 2);
}

#[test]
fn an_overdraft_is_found_and_its_seed_repeats_the_report() {
    let failure = assert_found(Mistake::Overdraft, FailureKind::InvariantBroken, "overdrawn", 5);
    let seed = failure.seed.expect("it is of a run");
    assert_eq!(simulation(Some(Mistake::Overdraft)).seeds(seed..seed + 1).run(), Err(failure));
}

#[test]
fn a_panic_is_reported_with_its_place() {
    let failure = assert_found(Mistake::ApplyPanics, FailureKind::Panic, "too many accounts", 4);
    assert!(failure.message.contains("mistakes.rs:"), "{failure}");
    assert_found(Mistake::QueryPanics, FailureKind::Panic, "`query` panicked", 2);
}

#[test]
fn state_that_only_results_show_makes_the_history_wrong() {
    assert_found(Mistake::HiddenField, FailureKind::NotLinearizable, "a result is wrong", 1);
}

#[test]
fn no_seeds_are_no_success() {
    assert_eq!(simulation(None).seeds(3..3).run().map_err(|it| it.kind), Err(FailureKind::Other));
}
