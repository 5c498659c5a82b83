//! Our own core as a second witness: its runs, written as traces, get the verdicts that the judges
//! of the simulation give them.

use crate::tracer::{Traced, trace};
use crate::written::judged;
use kvraft_core::nemesis::{Nemesis, Seed, Version};
use kvraft_core::raft::{BugId, BugSet};
use kvraft_core::scenario::Scenario;
use kvraft_core::session::Session;
use kvraft_core::sim::Status;
use kvraft_core::types::Tick;
use kvraft_debugger::evidence::picture::{Known, Replay};
use kvraft_debugger::evidence::{self, Role};
use serde_json::Value;
use std::fmt::Write;

/// Runs of a correct Raft with random faults. `KVRAFT_TRACES=1000` tries more seeds.
pub fn random_runs() -> impl Iterator<Item = (u64, Traced)> {
    let count = std::env::var("KVRAFT_TRACES").map_or(24, |count| count.parse().expect("a number"));
    (0..count).filter_map(|seed| {
        let mut nemesis = Nemesis::of(Seed::new(Version::V1, seed), BugSet::NONE);
        nemesis.is_honest().then(|| nemesis.run_for(4000))?;
        Some((seed, trace(nemesis.export(), 2500))).filter(|(_, traced)| !traced.is_beyond_the_labs)
    })
}

pub fn text(lines: &[Value]) -> String {
    lines.iter().fold(String::new(), |mut text, line| {
        let _ = writeln!(text, "{line}");
        text
    })
}

/// A trace without these kinds of lines, and with these members renamed to unknown ones.
pub fn without(text: &str, names: &str) -> String {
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
            let steps = review.notes.iter().filter(|note| note.duty().is_some());
            if let Some(found) = review.violations.iter().chain(steps).next() {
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
fn the_picture_of_a_trace_is_that_of_its_run_at_every_tick() {
    let number =
        |known: Option<Known<i64>>| known.and_then(|known| u64::try_from(known.value).ok());
    for (seed, traced) in random_runs().take(8) {
        let read = evidence::read(&text(&traced.lines)).expect("it is a trace");
        let (run, entries) = (&read.runs[0], &read.entries);
        let mut replay = Replay::new(run, entries);
        let mut session = Session::play(traced.session.scenario().expect("it was played").clone());
        for tick in 0..traced.session.world().now().0 {
            session.seek(Tick(tick));
            let records = run.records.partition_point(|record| record.time <= tick * 1000);
            let picture = replay.seek(run, entries, records);
            for (seen, node) in picture.servers.iter().zip(session.world().nodes()) {
                let (raft, log, place) = (node.raft(), node.raft().log(), (seed, tick, node.id()));
                assert_eq!(seen.is_down, node.status() == Status::Crashed, "{place:?}");
                if seen.is_down {
                    continue;
                }
                let vote = raft.voted_for().map(|vote| vote.0.into());
                let expected = [Some(raft.current_term().0), vote, Some(raft.commit_index().0)];
                assert_eq!([seen.term, seen.vote, seen.commit].map(number), expected, "{place:?}");
                assert_eq!(
                    seen.role.map(|role| role.value == Role::Leader),
                    Some(raft.is_leader()),
                    "{place:?}"
                );
                for index in log.base().index.up_to(log.last_index().next()) {
                    let term = seen
                        .entry(index.0.cast_signed(), entries)
                        .map(|entry| entry.term.cast_unsigned());
                    assert_eq!(term, log.term_at(index).map(|term| term.0), "{place:?} {index}");
                }
            }
        }
    }
}

#[test]
fn bugs_of_the_museum_are_found_in_their_traces() {
    let mut found = Vec::new();
    for bug in BugId::ALL {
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
