//! The table of the course's tests that `kvraft-lab lab` prints.

use kvraft_core::course::Test;
use kvraft_tests::lab::{self, Figures, Generic, ROWS, ROWS_3B, Row};

fn row(title: &str) -> Row {
    *ROWS.iter().chain(&ROWS_3B).find(|row| row.name == title).expect("the lab has this row")
}

/// The figures that do not depend on the machine.
fn figures(row: Row, seed: u64) -> [u64; 5] {
    let Figures { virtual_ms, rpcs, ops, elections, checks, .. } = row.run(seed).expect("passes");
    [virtual_ms, rpcs, ops, elections, checks]
}

#[test]
fn the_rows_are_the_tests_of_the_service_in_their_order() {
    let mut rows: Vec<Row> = ROWS.into_iter().chain(ROWS_3B).collect();
    rows.dedup_by(|one, other| {
        [one, other].iter().all(|row| matches!(row.test, lab::Test::OnePartition(_)))
    });
    let tests = Test::named("kv");
    assert_eq!(rows.len(), tests.len());
    for (row, test) in rows.into_iter().zip(tests) {
        let passed = test.simulate(test.setup(4)).expect("it passes");
        assert_eq!(figures(row, 4)[3..], [passed.elections, passed.checks], "{}", row.name);
    }
}

#[test]
fn recovery_from_snapshots_has_twenty_clients() {
    let test = row("restarts, snapshots, many clients").test;
    assert!(matches!(test, lab::Test::Generic(Generic { clients: 20, .. })));
}

#[test]
fn each_stage_of_the_partition_counts_its_own_calls() {
    let titles = ["progress in majority", "no progress in minority", "completion after heal"];
    assert_eq!(titles.map(|title| figures(row(title), 1)[2]), [2, 5, 1]);
}

#[test]
fn a_seed_decides_the_figures() {
    let row = row("unreliable net, restarts, partitions, many clients");
    assert_eq!(figures(row, 4), figures(row, 4));
    assert_ne!(figures(row, 4), figures(row, 5));
}

#[test]
fn a_line_of_the_table_fits_its_head() {
    let line = row("ops complete fast enough").run(1).expect("it passes").to_string();
    assert_eq!(line.find("linearizable"), Figures::HEAD.find("verdict"), "{line}");
    assert!(line.starts_with("ops complete fast enough ") && line.contains(" 1002 "), "{line}");
}
