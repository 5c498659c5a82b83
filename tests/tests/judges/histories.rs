//! Histories with known verdicts: generated ones, and the public data of Jepsen and Porcupine.

use kvraft_core::check::linearizability::{Verdict, check_calls};
use kvraft_core::history;
use kvraft_tests::made_histories::{self, Kind};
use kvraft_tests::public_histories;
use std::fs;
use std::path::Path;

const STEPS: u64 = 2_000_000;

#[test]
fn every_generated_history_has_its_verdict() {
    for (seed, kind) in (0..50).flat_map(|seed| [(seed, Kind::Register), (seed, Kind::Store)]) {
        for is_spoiled in [false, true] {
            let text = made_histories::history(kind, seed, is_spoiled);
            let found = check_calls(&history::parse(&text).expect("well-formed").calls, STEPS);
            let is_known = match found {
                Verdict::Linearizable => !is_spoiled,
                Verdict::Illegal { .. } => is_spoiled,
                Verdict::Unknown { .. } => false,
            };
            assert!(is_known, "{kind:?}, seed {seed}: {found:?}");
        }
    }
}

#[test]
fn every_public_history_has_its_verdict() {
    let checkout = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let Some(folder) = public_histories::folder(&checkout) else { return };
    let expected = fs::read_to_string(folder.join("expected.txt")).expect("the folder has it");
    let mut counts = [0; 2];
    for line in expected.lines() {
        let (file, verdict) = line.split_once(' ').expect("a file and a verdict");
        let text = fs::read_to_string(folder.join(file)).expect("the folder has it");
        let history = history::parse(&text).unwrap_or_else(|error| panic!("{file}: {error}"));
        let found = check_calls(&history.calls, STEPS);
        let is_legal = verdict == "linearizable";
        match found {
            Verdict::Linearizable => assert!(is_legal, "{file}"),
            Verdict::Illegal { .. } => assert!(!is_legal, "{file}"),
            Verdict::Unknown { .. } => panic!("{file}: {found:?}"),
        }
        counts[usize::from(is_legal)] += 1;
    }
    assert!(counts.iter().all(|&count| count > 0), "expected.txt lists both verdicts");
    println!("verdicts: {} linearizable, {} not", counts[1], counts[0]);
}
