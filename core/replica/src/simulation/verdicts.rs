//! The rows of the table in `driver/difference.rs`, in simulated clusters with given digests.

use super::tests::{Cluster, change, has_problem, in_cluster, shows_state};
use crate::call::Trouble;
use crate::digest::Digest;
use crate::members::Change;

/// A state with a count and a price, of which each may be missing.
#[derive(Clone, Copy)]
enum Shown {
    Both(u64, u64),
    /// `restore` changes the price, so it is left out.
    PriceLeftOut,
    NoPrice,
    /// The recheck finds another price.
    PriceMoves(u64),
    Uncompared,
}

use Shown::{Both, NoPrice, PriceLeftOut, PriceMoves, Uncompared};

const RIGHT: Shown = Both(1, 10);
const WRONG: Shown = Both(1, 20);

fn digests(shown: Shown) -> [Digest; 2] {
    let of = |count: u64, price: u64| Digest::of(&(count, price), 0).expect("they are numbers");
    let first = match shown {
        Both(count, price) => of(count, price),
        PriceMoves(price) => return [of(1, price), of(1, price + 1)],
        PriceLeftOut => {
            let mut digest = of(1, 10);
            digest.leave_out(&of(1, 10).changed_in(&of(1, 0)));
            digest
        }
        NoPrice => Digest::of(&(1,), 0).expect("it is a number"),
        Uncompared => Digest::default(),
    };
    [first.clone(), first]
}

/// Gives the first servers these digests, and returns their verdicts after several rounds.
pub fn verdicts_after(world: &mut Cluster, given: Vec<[Digest; 2]>) -> String {
    let count = given.len();
    world.sites.iter_mut().zip(given).for_each(|(site, digests)| site.digests = Some(digests));
    world.run(8_000);
    let verdict = |at| match () {
        () if has_problem(world, at, "no state has a majority") => "undecided",
        () if has_problem(world, at, "another state") => "outvoted",
        () => "fit",
    };
    (0..count).map(verdict).collect::<Vec<_>>().join(" ")
}

fn after(world: &mut Cluster, shown: &[Shown]) -> String {
    verdicts_after(world, shown.iter().copied().map(digests).collect())
}

/// The states of three servers, and their verdicts then.
type Step = ([Shown; 3], &'static str);

const FIT: &str = "fit fit fit";
const OUTVOTED: Step = ([RIGHT, RIGHT, WRONG], "fit fit outvoted");
const UNDECIDED: Step = ([RIGHT, WRONG, Both(1, 30)], "undecided undecided undecided");

#[test]
fn each_evidence_has_its_verdict() {
    let rows: [&[Step]; 15] = [
        &[([RIGHT; 3], FIT), ([RIGHT, Uncompared, Uncompared], FIT)],
        &[OUTVOTED, ([RIGHT; 3], FIT)],
        &[OUTVOTED, ([Uncompared, Uncompared, RIGHT], OUTVOTED.1)],
        &[OUTVOTED, ([PriceLeftOut; 3], OUTVOTED.1), ([RIGHT; 3], FIT)],
        &[OUTVOTED, ([PriceLeftOut, NoPrice, WRONG], OUTVOTED.1)],
        &[OUTVOTED, ([NoPrice; 3], FIT)],
        &[OUTVOTED, ([RIGHT, RIGHT, NoPrice], OUTVOTED.1)],
        // Only the rechecks of the others have seen a slow clock move.
        &[([PriceMoves(10), PriceMoves(10), Both(1, 11)], FIT)],
        // A place that differs later must be compared again too.
        &[
            ([RIGHT, RIGHT, Both(2, 10)], OUTVOTED.1),
            ([RIGHT, RIGHT, Both(2, 20)], OUTVOTED.1),
            ([PriceLeftOut; 3], OUTVOTED.1),
        ],
        &[([RIGHT, RIGHT, PriceMoves(20)], FIT)],
        &[UNDECIDED, ([RIGHT; 3], FIT)],
        &[UNDECIDED, ([PriceLeftOut; 3], UNDECIDED.1), ([RIGHT; 3], FIT)],
        &[UNDECIDED, OUTVOTED],
        &[([RIGHT, Uncompared, WRONG], "undecided fit undecided"), OUTVOTED],
        &[OUTVOTED, ([RIGHT, Uncompared, WRONG], OUTVOTED.1)],
    ];
    for (row, steps) in (0..).zip(rows) {
        in_cluster(row, 3, |world| {
            for (step, (shown, verdicts)) in steps.iter().enumerate() {
                assert_eq!(after(world, shown), *verdicts, "row {row}, step {step}");
                let (leader, _) = world.roles();
                for (at, verdict) in verdicts.split(' ').enumerate() {
                    let may_answer = verdict == "fit" || (verdict == "undecided" && at == leader);
                    assert_eq!(shows_state(world, at), may_answer, "row {row}, step {step}");
                }
            }
        });
    }
}

#[test]
fn a_restart_keeps_the_places_that_differed_until_one_changes_with_the_clock() {
    in_cluster(0, 3, |world| {
        after(world, &OUTVOTED.0);
        world.crash(2);
        assert_eq!(after(world, &[PriceLeftOut; 3]), OUTVOTED.1);
        world.crash(2);
        assert_eq!(after(world, &[RIGHT, RIGHT, PriceMoves(20)]), FIT);
    });
}

#[test]
fn an_undecided_server_is_fit_once_the_voter_that_differed_is_outvoted_or_removed() {
    in_cluster(0, 3, |world| {
        assert_eq!(after(world, &[RIGHT, Uncompared, WRONG]), "undecided fit undecided");
        world.change(Change::Remove(world.sites[2].id));
        assert_eq!(after(world, &[RIGHT, Uncompared]), "fit fit");
    });
    in_cluster(0, 5, |world| {
        let shown = [RIGHT, WRONG, Uncompared, Uncompared, Uncompared];
        assert_eq!(after(world, &shown), "undecided undecided fit fit fit");
        let shown = [Uncompared, WRONG, RIGHT, RIGHT, RIGHT];
        assert_eq!(after(world, &shown), "fit outvoted fit fit fit");
    });
}

/// Asks the leader to add a server with this state. Returns whether it gets its vote.
fn adds(world: &mut Cluster, shown: Shown) -> bool {
    let at = 3;
    if world.sites.len() == at {
        world.list_new_server();
    }
    world.sites[at].digests = Some(digests(shown));
    let (leader, new) = (world.roles().0, world.member(at));
    match change(world, leader, Change::Add(new)) {
        Ok(()) => true,
        Err(Trouble::Invalid(why)) if why.contains("remains a learner") => false,
        Err(other) => panic!("{other:?}"),
    }
}

#[test]
fn only_a_leader_with_a_majority_refuses_a_learner() {
    for (voters, learner, gets_vote) in [
        ([RIGHT; 3], RIGHT, true),
        ([RIGHT; 3], Uncompared, true),
        ([RIGHT; 3], WRONG, false),
        (UNDECIDED.0, Both(1, 40), true),
    ] {
        in_cluster(0, 3, |world| {
            after(world, &voters);
            assert_eq!(adds(world, learner), gets_vote);
        });
    }
}

#[test]
fn a_learner_gets_its_vote_if_no_round_decides() {
    in_cluster(0, 3, |world| {
        let mut voters = [Uncompared; 3];
        voters[world.roles().0] = RIGHT;
        after(world, &voters);
        let began = world.now;
        assert!(adds(world, WRONG) && world.now > began + 20_000);
    });
}

#[test]
fn an_outvoted_learner_gets_its_vote_only_when_the_places_that_differed_agree() {
    in_cluster(0, 3, |world| {
        after(world, &[RIGHT; 3]);
        assert!(!adds(world, WRONG));
        assert_eq!(after(world, &[RIGHT, RIGHT, RIGHT, WRONG]), "fit fit fit outvoted");
        after(world, &[PriceLeftOut; 4]);
        assert!(!adds(world, PriceLeftOut));
        after(world, &[RIGHT; 3]);
        assert!(adds(world, RIGHT));
    });
}

#[test]
fn an_outvoted_leader_answers_if_most_voters_are_outvoted() {
    in_cluster(0, 3, |world| {
        after(world, &OUTVOTED.0);
        // The third server keeps its verdict, because the place that differed is left out.
        let [mut other, _] = digests(Both(2, 10));
        other.leave_out(&other.changed_in(&digests(Both(2, 0))[0]));
        let given = vec![digests(PriceLeftOut), [other.clone(), other], digests(PriceLeftOut)];
        assert_eq!(verdicts_after(world, given), "fit outvoted outvoted");
        world.keep_down(0);
        world.require_writes(20);
        let leader = world.leader().expect("it has accepted writes");
        assert!(shows_state(world, leader) && !shows_state(world, 3 - leader));
        world.sites[0].down_until = 0;
    });
}
