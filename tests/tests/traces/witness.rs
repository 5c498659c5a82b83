//! Our own core as a second witness: its runs, written as traces, get the verdicts that the judges
//! of the simulation give them.

use crate::tracer::{Traced, trace};
use crate::written::judged;
use kvraft_core::nemesis::Nemesis;
use kvraft_core::raft::{Bug, BugSet};
use kvraft_core::scenario::Scenario;
use serde_json::Value;
use std::fmt::Write;

/// Runs of a correct Raft with random faults. `KVRAFT_TRACES=1000` tries more seeds.
fn random_runs() -> impl Iterator<Item = (u64, Traced)> {
    let count = std::env::var("KVRAFT_TRACES").map_or(24, |count| count.parse().expect("a number"));
    (0..count).filter_map(|seed| {
        let mut nemesis = Nemesis::new(seed, BugSet::NONE);
        nemesis.is_honest().then(|| nemesis.run_for(4000))?;
        Some((seed, trace(nemesis.export(), 2500))).filter(|(_, traced)| !traced.is_beyond_the_labs)
    })
}

fn text(lines: &[Value]) -> String {
    lines.iter().fold(String::new(), |mut text, line| {
        let _ = writeln!(text, "{line}");
        text
    })
}

/// A trace without these kinds of lines, and with these members renamed to unknown ones.
fn without(text: &str, names: &str) -> String {
    names
        .split_whitespace()
        .fold(text.to_owned(), |text, name| text.replace(&format!("\"{name}\""), "\"unknown\""))
}

#[test]
fn a_correct_run_is_never_accused_whichever_facts_are_missing() {
    const MISSING: [&str; 14] = [
        "",
        "state",
        "send receive answer back messages",
        "answer back messages",
        "receive messages",
        "persist",
        "crash start life",
        "term",
        "Term",
        "vote role",
        "log keep",
        "from",
        "from base",
        "ok count",
    ];
    let (mut runs, mut wrong) = (0, Vec::new());
    for (seed, traced) in random_runs() {
        assert!(traced.session.report().is_clean());
        runs += 1;
        let whole = text(&traced.lines);
        for missing in MISSING {
            let review = judged(&without(&whole, missing));
            if let Some(found) = review.violations.first() {
                let proof: Vec<_> =
                    found.proof.iter().map(|(at, _)| traced.lines[at + 1].clone()).collect();
                wrong.push(format!(
                    "seed {seed} without `{missing}`: {}\n{}",
                    found.headline.sentence,
                    text(&proof)
                ));
                break;
            }
        }
    }
    println!("{runs} runs");
    assert!(runs >= 8, "{runs}");
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn bugs_of_the_museum_are_found_in_their_traces() {
    let mut found = Vec::new();
    for bug in Bug::ALL {
        let path = format!(
            "{}/../core/cli/gallery/scenarios/bugs/{}.json",
            env!("CARGO_MANIFEST_DIR"),
            bug.id()
        );
        let mut scenario =
            Scenario::from_json(&std::fs::read_to_string(path).expect("it is there"))
                .expect("it is valid");
        let bitten = trace(scenario.clone(), 5000);
        scenario.setup.bugs = BugSet::NONE;
        let mended = trace(scenario, 5000);
        if bitten.is_beyond_the_labs || mended.is_beyond_the_labs {
            continue;
        }
        assert_eq!(judged(&text(&mended.lines)).violations, [], "without {bug}");
        let ours = judged(&text(&bitten.lines)).violations.first().and_then(|first| first.property);
        let theirs =
            bitten.session.report().violations().first().map(|first| first.breach.property());
        println!("{bug}: {ours:?}; in the simulation {theirs:?}");
        found.extend(ours.map(|ours| (bug.id(), Some(ours) == theirs)));
    }
    let by_same_judge = "vote-twice ignore-candidate-log commit-old-terms ignore-prev-term \
        truncate-always commit-unverified send-before-persist count-answers count-old-votes \
        forget-vote half-is-enough compare-lengths gap-in-batch unsorted-quorum \
        compacted-prev-conflicts";
    let by_another = [("missing-matches", false), ("snapshot-cuts-tail", false)];
    for expected in by_same_judge.split(' ').map(|bug| (bug, true)).chain(by_another) {
        assert!(found.contains(&expected), "{expected:?}");
    }
}
