//! A finding of the random search has a true name, is a caption at its moment, and shrinks.

use kvraft_engine::raft::{BugId, BugSet};
use kvraft_sim::check::linearizability::Standing;
use kvraft_sim::nemesis::{Finding, Kind, Nemesis, Seed, Version};
use kvraft_sim::scenario::Scenario;
use kvraft_sim::session::Session;
use kvraft_sim::shrink::Shrinker;
use std::sync::Arc;

/// Two rules about single reads, and a demand on the repaired cluster.
const CASES: [(BugId, u64, Kind); 3] = [
    (BugId::ReadUnconfirmed, 0, Kind::UnconfirmedRead),
    (BugId::ForgetNextPage, 2, Kind::NoAnswer),
    (BugId::TransferForEver, 84, Kind::NoAnswer),
];

fn seed(bug: BugId, number: u64) -> Nemesis {
    Nemesis::of(Seed::new(Version::V4, number), BugSet::of([bug]))
}

fn played(scenario: &Scenario) -> Session {
    let linked = Scenario::from_link(&scenario.to_link()).expect("it is valid");
    let mut session = Session::play(Arc::new(linked));
    session.keep_memory(0);
    session.seek(scenario.until.expect("it ends"));
    session
}

fn says(session: &Session, Finding { at, sentence, .. }: &Finding) -> bool {
    let steps = &session.scenario().expect("it has one").steps;
    let last = session.told().last().expect("it has a caption");
    last.tick == *at && steps[last.step].say["en"] == sentence.to_string()
}

#[test]
fn only_a_history_without_an_order_is_called_not_linearizable() {
    let mut findings = 0;
    for number in 0..20 {
        let mut nemesis = seed(BugId::ReadUnconfirmed, number);
        let Some(Finding { kind, .. }) = nemesis.run().finding else { continue };
        let is_linearizable = nemesis.session().linearizability() == Standing::Linearizable;
        assert!(kind != Kind::NotLinearizable || !is_linearizable, "seed {number}");
        findings += 1;
    }
    assert!(findings >= 5, "{findings}");
}

#[test]
fn the_run_of_a_finding_says_its_sentence_at_its_moment() {
    for (bug, number, kind) in CASES {
        let mut nemesis = seed(bug, number);
        let outcome = nemesis.run();
        let (finding, session) = (outcome.finding.expect("it has one"), played(&nemesis.export()));
        assert_eq!((finding.kind, session.world().trace_hash()), (kind, outcome.hash), "{bug}");
        assert!(says(&session, &finding), "{bug}");
    }
}

#[test]
fn a_finding_that_no_checker_reports_shrinks() {
    for (bug, number, kind) in CASES {
        let mut shrinker = Shrinker::of_seed(seed(bug, number)).expect("it has a finding");
        let (before, code) = (shrinker.actions(), shrinker.finding().expect("it has one").code);
        while shrinker.step() {}
        let finding = shrinker.finding().expect("it has one");
        assert_eq!((shrinker.kind(), finding.code), (kind, code), "{bug}");
        let after = shrinker.actions();
        assert!(after <= 20 && 2 * after < before, "{bug}: {after} of {before} actions");
        assert!(says(&played(&shrinker.story()), finding), "{bug}");
    }
}
