//! Each scenario is reached on correct servers, and catches the bug that it is about.

use super::{Desk, witnesses};
use crate::service::{Flaw, services};
use kvraft_core::live::{Ending, Live, Scenario};
use kvraft_core::node::{Nodes, Witnesses};
use kvraft_core::raft::BugId;
use kvraft_debugger::hunt::{Class, Verdict};

fn directed(id: &str, seed: u64) -> Live {
    Live::directed(Scenario::named(id).expect("it exists"), seed, 1).expect("it is valid")
}

fn stage(id: &str, seed: u64, nodes: impl Nodes + 'static) -> Desk {
    Desk::new(directed(id, seed), nodes)
}

fn outcome(desk: &Desk) -> (Ending, &'static str) {
    let outcome = desk.live.outcome().expect("it has ended");
    (outcome.ending, outcome.statement.code)
}

/// The kinds of findings in the whole trace.
fn findings(desk: &Desk) -> Vec<String> {
    let verdict = Verdict::read(&desk.run.text()).expect("it is a trace");
    verdict.findings.into_iter().map(|finding| finding.kind).collect()
}

#[test]
fn correct_servers_do_what_the_paper_says_with_any_timers_and_without_a_no_op() {
    for scenario in Scenario::ALL {
        for (seed, percent) in (0..).zip([100, 100, 100, 100, 50, 50, 300, 300]) {
            let habits = if seed % 2 == 0 { &[][..] } else { &[BugId::NoNoop] };
            let desk = stage(scenario.id, seed, witnesses(habits, percent));
            let (name, (ending, code)) = (format!("{}, seed {seed}", scenario.id), outcome(&desk));
            assert_eq!(
                (ending, findings(&desk)),
                (Ending::AsThePaperSays, vec![]),
                "{name}: {code}"
            );
            assert_eq!(desk.live.captions().len(), desk.live.stages(), "{name}");
            let texts = desk.live.captions().iter().map(|one| one.statement.sentence.to_string());
            assert!(!texts.collect::<String>().contains('{'), "{name}");
            if scenario.id == "figure-8" && !habits.is_empty() {
                assert_eq!(code, "staged-8-d-kept", "{name}");
            }
        }
    }
}

#[test]
fn each_scenario_catches_its_bug() {
    for (id, bugs, kind) in [
        ("split-vote", &[BugId::VoteTwice][..], "one-vote"),
        ("split-vote", &[BugId::HalfIsEnough], "majority-elects"),
        ("figure-7", &[BugId::IgnorePrevTerm], "log-matching"),
        ("figure-8", &[BugId::CommitOldTerms, BugId::NoNoop], "leader-completeness"),
        ("lost-reply", &[BugId::TruncateAlways], "committed-immutable"),
        ("late-snapshot", &[BugId::InstallOldSnapshot], "rollback"),
    ] {
        for seed in 0..3 {
            let desk = stage(id, seed, witnesses(bugs, 100));
            assert_eq!(outcome(&desk).0, Ending::Finding, "{bugs:?}, seed {seed}");
            assert!(
                findings(&desk).contains(&kind.into()),
                "{bugs:?}, seed {seed}: {:?}",
                findings(&desk)
            );
        }
    }
}

#[test]
fn praise_holds_with_hindsight() {
    let mut praised = 0;
    for bug in [BugId::VoteTwice, BugId::IgnorePrevTerm, BugId::TruncateAlways] {
        for scenario in Scenario::ALL {
            let mut desk = stage(scenario.id, 0, witnesses(&[bug], 100));
            if outcome(&desk).0 == Ending::AsThePaperSays {
                let said = desk.run.review();
                desk.run.examine();
                assert!(said.violations.is_empty(), "{}, {bug:?}", scenario.id);
                assert_eq!(desk.run.review(), said, "{}, {bug:?}", scenario.id);
                praised += 1;
            }
        }
    }
    assert!(praised > 0);
}

#[test]
fn a_finding_says_which_faults_by_hand_it_needs() {
    for (id, bugs, class) in [
        ("figure-7", BugId::IgnorePrevTerm, Class::Network),
        ("split-vote", BugId::VoteTwice, Class::Late),
        ("lost-reply", BugId::TruncateAlways, Class::Duplicate),
    ] {
        let trace = stage(id, 0, witnesses(&[bugs], 100)).run.text();
        // A program's own fields may have the names of faults.
        let trace = trace.replace(r#""rpc":"#, r#""own":{"e":"pause","copy":1},"rpc":"#);
        assert_eq!(Verdict::read(&trace).expect("it is a trace").findings[0].class, class, "{id}");
    }
}

#[test]
fn a_service_must_know_the_retry_after_a_lost_reply() {
    for seed in 0..3 {
        let correct = stage("lost-reply", seed, services(None));
        assert_eq!(outcome(&correct), (Ending::AsThePaperSays, "staged-lost-call-kept"));
        let flawed = stage("lost-reply", seed, services(Some(Flaw::ExecutesDuplicates)));
        assert_eq!(
            (outcome(&flawed).0, findings(&flawed)),
            (Ending::Finding, vec!["linearizability".into()])
        );
    }
}

#[test]
fn a_part_that_is_not_written_is_neither_praised_nor_accused() {
    for (input, id, code) in [
        (r#","snapshot":{"index""#, "late-snapshot", "staged-no-snapshot"),
        (r#","start":"#, "figure-8", "staged-no-apply"),
        (r#","timer":"#, "split-vote", "staged-no-split"),
    ] {
        let mut nodes = Witnesses::default();
        let ignoring = move |server: u32, line: &str| match line.split_once(input) {
            Some((head, _)) if !head.contains("init") => {
                nodes.exchange(server, &format!("{head}}}"))
            }
            Some(_) | None => nodes.exchange(server, line),
        };
        assert_eq!(outcome(&stage(id, 1, ignoring)), (Ending::NotReached, code));
    }
}

#[test]
fn a_scenario_is_the_same_at_any_speed_and_ends_when_a_person_acts() {
    let whole = stage("figure-8", 1, Witnesses::default());
    let mut live = directed("figure-8", 1);
    live.run_until(0);
    let mut slow = Desk::new(live, Witnesses::default());
    while slow.live.now() < whole.live.now() {
        slow.wait(17.min(whole.live.now() - slow.live.now()));
    }
    assert_eq!(slow.run.text(), whole.run.text());
    assert_eq!(slow.live.outcome(), whole.live.outcome());

    let mut branch =
        Desk::new(whole.live.branch(whole.live.captions()[3].at), Witnesses::default());
    branch.act("heal");
    branch.wait(1000);
    assert_eq!(outcome(&branch), (Ending::NotReached, "staged-taken-over"));
    let again =
        Desk::new(Live::open(&branch.live.file(), 1).expect("it was saved"), Witnesses::default());
    assert_eq!(again.run.text(), branch.run.text());
}

#[test]
fn a_refused_action_does_not_end_a_scenario() {
    let mut live = directed("figure-8", 1);
    live.run_until(0);
    let mut desk = Desk::new(live, Witnesses::default());
    assert!(desk.refusal("restart 0").is_some());
    desk.live.run_to_end();
    desk.pump();
    assert_eq!(outcome(&desk).0, Ending::AsThePaperSays);
    let again =
        Desk::new(Live::open(&desk.live.file(), 1).expect("it was saved"), Witnesses::default());
    assert_eq!(again.run.text(), desk.run.text());
}
