//! The table of the lab's tests on our servers, with each bug of the museum.
//! `UPDATE_GOLDENFILES=1 cargo test --test lab_table -- --include-ignored` writes the files in
//! `tests/lab-tests` again.

use kvraft_core::course::{Gap, Mismatch, Part, Row, Verdict};
use kvraft_core::raft::{BugId, BugSet};
use kvraft_core::session::Session;
use std::fmt::Write as _;
use std::{env, fs};

fn row(id: &str) -> &'static Row {
    Row::ALL.iter().find(|row| row.id() == id).expect("the lab has this row")
}

/// A letter for each row of a part, and the sum of the hashes of its tests.
fn table(part: Part, bug: Option<BugId>) -> (String, u64) {
    let rows: Vec<&Row> = Row::ALL.iter().filter(|row| row.part() == part).collect();
    let (mut letters, mut sum) = (String::new(), 0_u64);
    for rows in rows.chunk_by(|one, other| one.test.name == other.test.name) {
        let outcome = rows[0].run(1, BugSet::of(bug));
        for row in rows {
            sum = sum.wrapping_add(outcome.hash);
            letters.push(match row.result(&outcome).verdict() {
                Verdict::Passed => '.',
                Verdict::Violated => 'v',
                Verdict::Failed => 'F',
            });
        }
    }
    (letters, sum)
}

/// A bug that a part cannot show gets the name of the gap. `gaps_hide_their_bugs` runs those.
fn is_as_stored(part: Part) {
    let mut text = String::new();
    for bug in [None].into_iter().chain(BugId::ALL.iter().copied().map(Some)) {
        let name = bug.map_or("none", BugId::id);
        if let Some(gap) = bug.and_then(|bug| Gap::of(bug, part)) {
            writeln!(text, "{name:<30} lacks {}", gap.words().0).expect("a string takes any text");
        } else {
            let (letters, hash) = table(part, bug);
            writeln!(text, "{name:<30} {letters} {hash:016x}").expect("a string takes any text");
        }
    }
    let path = format!("{}/lab-tests/{}.txt", env!("CARGO_MANIFEST_DIR"), part.id());
    if env::var_os("UPDATE_GOLDENFILES").is_some() {
        fs::write(&path, &text).expect("the folder can be written");
    }
    let stored = fs::read_to_string(&path).expect("the table is stored");
    assert_eq!(text.lines().count(), stored.lines().count());
    text.lines().zip(stored.lines()).for_each(|(found, stored)| assert_eq!(found, stored));
}

#[test]
#[ignore = "long: it plays each test with each bug, and logs grow without a limit"]
fn the_table_without_snapshots_is_as_stored() {
    is_as_stored(Part::Service);
}

#[test]
#[ignore = "long: it plays each test with each bug"]
fn the_table_with_snapshots_is_as_stored() {
    is_as_stored(Part::Snapshots);
}

#[test]
fn the_table_of_raft_is_as_stored() {
    is_as_stored(Part::Raft);
}

/// The reliable tests of the service have thirty times as many calls, and no other faults.
#[test]
#[ignore = "long: it plays three seeds of each test with each such bug"]
fn gaps_hide_their_bugs() {
    for row in Row::ALL.iter().filter(|row| row.part() == Part::Raft || row.test.is_unreliable()) {
        for &bug in BugId::ALL.iter().filter(|&&bug| Gap::of(bug, row.part()).is_some()) {
            for seed in 1..=3 {
                let verdict = row.result(&row.run(seed, BugSet::of([bug]))).verdict();
                assert_eq!(verdict, Verdict::Passed, "{} with {bug}, seed {seed}", row.id());
            }
        }
    }
}

#[test]
fn each_test_plays_as_a_scenario_with_the_same_hash() {
    for bug in [None, Some(BugId::ForgetDuplicates), Some(BugId::TruncateAlways)] {
        for row in Row::ALL.iter().filter(|row| row.stage < 2) {
            let outcome = row.run(2, BugSet::of(bug));
            let mut session = Session::play(outcome.scenario().into());
            session.keep_events(0);
            session.advance(outcome.end.0, u64::MAX);
            assert!(session.troubles().is_empty(), "{}", row.id());
            assert_eq!(session.world().trace_hash(), outcome.hash, "{} with {bug:?}", row.id());
            assert_eq!(session.report().violations().first(), outcome.violation.as_ref());
        }
    }
}

#[test]
fn a_repeated_append_is_the_part_that_differs() {
    let outcome = row("Unreliable4B").run(1, BugSet::of([BugId::ForgetDuplicates]));
    let complaint = outcome.complaint.expect("it fails");
    let (client, _) = complaint.call.expect("it is about a Get");
    let Mismatch { before, found, expected, .. } =
        complaint.failure.call.and_then(|call| call.mismatch).expect("it has one");
    assert!(found.starts_with(&format!("{}.", client.0)), "{found}");
    assert!(before.ends_with(&found) && expected.is_empty(), "{before} {found} {expected}");
    assert!(outcome.violation.expect("a checker saw it").tick <= complaint.tick);
}

#[test]
fn each_row_of_the_partition_has_its_own_calls_and_result() {
    let rows = ["OnePartition4B", "OnePartition4B.2", "OnePartition4B.3"].map(row);
    let outcome = rows[0].run(1, BugSet::NONE);
    assert_eq!(rows.map(|row| row.result(&outcome).cost.expect("it has run").ops), [2, 5, 1]);
    // With this bug, the majority elects no leader.
    let outcome = rows[0].run(1, BugSet::of([BugId::KeepOldVote]));
    let results = rows.map(|row| row.result(&outcome));
    assert_eq!(results.map(|it| it.verdict()), [Verdict::Failed; 3]);
    assert_eq!(results.map(|it| it.cost.is_some()), [true, false, false]);
}
