//! The exhaustive search: small clusters whose states are all visited and counted, bugs that it
//! finds, and findings that can be replayed. All of them use the same core as every other run.

use kvraft_core::check::Property;
use kvraft_core::kv::Command;
use kvraft_core::model::{Bounds, Call, Finding, Reach, Scope, Search, reach_of};
use kvraft_core::raft::{BugId, BugSet, Change};
use kvraft_core::scenario::{Scenario, Verdict};
use kvraft_core::session::Session;
use kvraft_core::types::{ClientId, NodeId};
use std::fs;
use std::path::Path;
use std::process::{Command as Process, Output};
use std::sync::Arc;

fn append(client: u32, value: &str) -> Call {
    let command = Command::Append { key: "x".into(), value: value.into() };
    Call { client: ClientId(client), command }
}

/// Visits every state of three servers within bounds. Returns the number of states, the number of
/// transitions, and the greatest distance of a state from the first.
fn exhaust(bounds: Bounds, change: impl FnOnce(&mut Scope)) -> (usize, u64, usize) {
    let mut scope = Scope { bounds, ..Scope::new(3) };
    change(&mut scope);
    scope.check().expect("it makes sense");
    let mut search = Search::new(scope, None);
    search.run(|_| true);
    assert_eq!(search.finding(), None);
    assert!(search.is_exhausted());
    (search.states(), search.transitions(), search.depth())
}

fn bounds(term: u64, timeouts: u8) -> Bounds {
    Bounds { term, timeouts: Some(timeouts), ..Bounds::default() }
}

#[test]
fn raft_alone_is_safe_in_a_small_scope() {
    let elections = exhaust(Bounds { term: 1, crashes: 1, ..Bounds::default() }, |_| {});
    assert_eq!(elections, (2_018, 7_430, 17));
    let terms = exhaust(Bounds { crashes: 1, ..bounds(2, 2) }, |_| {});
    assert_eq!(terms, (31_452, 99_412, 21));
}

#[test]
fn clients_sessions_are_safe_in_a_small_scope() {
    let two_calls = |scope: &mut Scope| {
        (scope.answers, scope.calls) = (true, vec![append(1, "1"), append(1, "2")]);
    };
    let copies = exhaust(Bounds { copies: 1, ..bounds(1, 1) }, two_calls);
    assert_eq!(copies, (20_132, 70_901, 25));
    let repeats = exhaust(Bounds { repeats: 1, ..bounds(1, 1) }, two_calls);
    assert_eq!(repeats, (5_307, 16_945, 27));
}

#[test]
fn a_change_of_members_is_safe_in_a_small_scope() {
    let members = exhaust(Bounds { heartbeats: 1, ..bounds(1, 1) }, |scope| {
        scope.setup.members = Some(2);
        let voters = vec![NodeId(1), NodeId(2), NodeId(3)];
        scope.changes = vec![Change { voters, learners: Vec::new() }];
    });
    assert_eq!(members, (757, 2_039, 26));
}

fn scope_of(bug: BugId) -> Option<Scope> {
    match reach_of(bug) {
        Reach::Within(scope) => Some(*scope),
        Reach::Beyond(reason) => {
            assert!(!reason.is_empty());
            None
        }
    }
}

/// Bugs whose searches visit more states than a test should.
const LONG: [BugId; 10] = [
    BugId::AnswerByIndex,
    BugId::CompareLengths,
    BugId::DeduplicateWhereAsked,
    BugId::InstallOldSnapshot,
    BugId::LearnerStands,
    BugId::LeaseOverTransfer,
    BugId::ReadUnconfirmed,
    BugId::ReuseRound,
    BugId::SnapshotCutsTail,
    BugId::SnapshotKeepsTail,
];

/// Plays a finding in the same way as the page or `kvraft-lab run`.
fn plays(bug: BugId, finding: &Finding, scope: &Scope) {
    let written = finding.scenario(scope).to_json().to_string();
    let scenario = Scenario::from_json(&written).expect("it is a scenario");
    let until = scenario.until.expect("it ends");
    let mut session = Session::play(Arc::new(scenario));
    session.seek(until);
    assert!(session.troubles().is_empty(), "{bug}: {:?}", session.troubles());
    assert!(matches!(session.verdicts(), [Verdict::Met(_)]), "{bug}: {:?}", session.verdicts());
    let violations = session.report().violations();
    let same = violations.iter().find(|one| one.breach.property() == finding.property);
    assert_eq!(same.map(|one| one.breach.to_string()), Some(finding.sentence.clone()), "{bug}");
}

#[test]
fn bugs_are_found_by_the_fewest_steps_and_the_findings_replay() {
    let (mut found, mut within) = (0, 0);
    for &bug in BugId::ALL {
        let Some(scope) = scope_of(bug) else { continue };
        within += 1;
        if LONG.contains(&bug) {
            continue;
        }
        let mut search = Search::new(scope, None);
        search.run(|search| search.states() < 40_000);
        let Some(finding) = search.finding() else { panic!("nobody objects to {bug}") };
        println!("{bug}: {} after {} steps", finding.sentence, finding.steps.len());
        plays(bug, finding, search.scope());
        found += 1;
    }
    println!("bugs found: {found} of {within} within reach, the others take longer");
    assert_eq!(found + LONG.len(), within);
    assert!(within > 40);
}

#[test]
fn without_its_bug_a_scope_is_clean() {
    for bug in [BugId::VoteTwice, BugId::CommitOldTerms, BugId::TruncateAlways, BugId::JointAsOne] {
        let mut scope = scope_of(bug).expect("it is within reach");
        scope.setup.bugs = BugSet::of(scope.setup.bugs.members().filter(|one| *one != bug));
        let mut search = Search::new(scope, None);
        search.run(|search| search.states() < 50_000);
        assert_eq!(search.finding(), None, "{bug}");
    }
}

#[test]
fn equivalent_orders_are_reduced_without_changing_any_result() {
    let results = |mut search: Search, most| {
        search.run(|search| search.states() < most);
        let counts = (search.states(), search.transitions(), search.depth(), search.cuts());
        (counts, search.finding().cloned())
    };
    for &bug in BugId::ALL {
        let Some(scope) = scope_of(bug) else { continue };
        // A search for one property continues after violations of the others.
        for (wanted, most) in [(None, 2_500), (Some(Property::StateMachineSafety), 200)] {
            let most = kvraft_tests::seeds::scaled(most).try_into().expect("it is small");
            let search = || Search::new(scope.clone(), wanted);
            assert_eq!(results(search(), most), results(search().unreduced(), most), "{bug}");
        }
    }
}

#[test]
fn the_number_of_threads_changes_nothing_but_the_time() {
    for arguments in [&["--term", "2", "--states", "5000"][..], &["--bug", "forget-vote"]] {
        let [one, two, five] = ["1", "2", "5"].map(|jobs| {
            let output = lab(&[&["exhaust", "--json", "--jobs", jobs], arguments].concat());
            let mut object: serde_json::Value =
                serde_json::from_slice(&output.stdout).expect("one object");
            object["realMs"].take();
            object
        });
        assert_eq!((&two, &five), (&one, &one));
    }
}

fn lab(arguments: &[&str]) -> Output {
    let mut command = Process::new(env!("CARGO_BIN_EXE_kvraft-lab"));
    command.args(arguments).output().expect("it was built")
}

fn code(arguments: &[&str]) -> Option<i32> {
    lab(arguments).status.code()
}

#[test]
fn the_command_tells_by_its_exit_code_what_it_found() {
    let file = Path::new(env!("CARGO_TARGET_TMPDIR")).join("finding.json");
    let _ = fs::remove_file(&file);
    let path = file.to_string_lossy();
    assert_eq!(code(&["exhaust", "--term", "1"]), Some(0));
    assert_eq!(code(&["exhaust", "--term", "2", "--states", "100"]), Some(2));
    assert_eq!(code(&["exhaust", "--bug", "vote-twice", "--out", &path]), Some(1));
    let played = lab(&["run", &path, "--json"]);
    assert_eq!(played.status.code(), Some(0), "its expectation is that a judge objects");
    let played: serde_json::Value = serde_json::from_slice(&played.stdout).expect("one object");
    assert_eq!(played["violations"][0]["property"], "one-vote");
    // The file has the same servers and the same bug.
    assert_eq!(code(&["exhaust", "--setup", &path, "--timeouts", "2"]), Some(1));
    assert_eq!(code(&["exhaust", "--setup", "no such file"]), Some(65));
    assert_eq!(code(&["exhaust", "--bug", "no-such-bug"]), Some(64));
    assert_eq!(code(&["exhaust", "--bug", "lease-too-long"]), Some(64));
    assert_eq!(code(&["exhaust", "--call", "crash 1"]), Some(64));
    assert_eq!(code(&["exhaust", "--change", "members 1 7"]), Some(64));
    assert_eq!(code(&["exhaust", "--servers", "9"]), Some(64));
}

#[cfg(target_os = "linux")]
#[test]
fn a_search_without_memory_stops_with_a_result() {
    let printed = |option: &str| {
        let line =
            format!("ulimit -v 81920; exec \"$0\" exhaust --term 3 --log 2 --jobs 1 {option}");
        let output =
            Process::new("sh").args(["-c", &line, env!("CARGO_BIN_EXE_kvraft-lab")]).output();
        let output = output.expect("there is a shell");
        assert_eq!(output.status.code(), Some(2), "{output:?}");
        String::from_utf8(output.stdout).expect("a text")
    };
    assert!(printed("").contains("more than the 80 MiB"));
    let object: serde_json::Value = serde_json::from_str(&printed("--json")).expect("one object");
    assert_eq!((&object["verdict"], &object["why"]), (&"ran-out".into(), &"memory".into()));
}

#[test]
fn the_object_tells_what_was_seen() {
    let object = |arguments: &[&str]| -> serde_json::Value {
        let output = lab(&[&["exhaust", "--json"], arguments].concat());
        serde_json::from_slice(&output.stdout).expect("one object")
    };
    let whole = object(&["--term", "1", "--jobs", "3"]);
    assert_eq!((&whole["verdict"], &whole["why"]), (&"exhausted".into(), &().into()));
    assert_eq!((&whole["states"], &whole["transitions"]), (&298.into(), &1_027.into()));
    assert_eq!(whole["namings"], 6);
    let part = object(&["--term", "2", "--states", "100"]);
    assert_eq!((&part["verdict"], &part["why"]), (&"ran-out".into(), &"states".into()));
    let cut = object(&["--term", "1", "--log", "0"]);
    assert_eq!(cut["verdict"], "exhausted");
    assert!(cut["cuts"]["log"].as_u64().is_some_and(|cuts| cuts > 0));
    let bad = object(&["--bug", "ignore-candidate-log", "--checker", "leader-completeness"]);
    assert_eq!(
        (&bad["verdict"], &bad["finding"]["property"]),
        (&"violated".into(), &"leader-completeness".into())
    );
    assert_eq!(bad["finding"]["steps"].as_array().map(Vec::len), Some(8));
}

#[test]
fn the_bugs_of_a_setup_stay_beside_that_of_the_option() {
    let [setup, out] = ["extra-bug.json", "extra-bug-found.json"]
        .map(|name| Path::new(env!("CARGO_TARGET_TMPDIR")).join(name).display().to_string());
    fs::write(&setup, r#"{"format":1,"servers":3,"bugs":["keep-old-vote"]}"#).expect("written");
    assert_eq!(
        code(&["exhaust", "--setup", &setup, "--bug", "vote-twice", "--out", &out]),
        Some(1)
    );
    let found = Scenario::from_json(&fs::read_to_string(out).expect("written")).expect("it is one");
    assert_eq!(found.setup.bugs.ids().collect::<Vec<_>>(), ["vote-twice", "keep-old-vote"]);
}

#[test]
fn the_option_takes_the_whole_catalogue() {
    let refused = lab(&["exhaust", "--bug", "keep-old-vote"]);
    let reason = String::from_utf8_lossy(&refused.stderr);
    assert!(reason.contains("time stands still. Try `kvraft-lab run bugs/keep-old-vote`"));
    assert_eq!(code(&["exhaust", "--bug", "keep-old-vote", "--term", "1"]), Some(0));
}

#[test]
fn the_search_goes_past_a_skipped_judge() {
    let output = lab(&["exhaust", "--bug", "vote-twice", "--skip-checker", "one-vote", "--json"]);
    let found: serde_json::Value = serde_json::from_slice(&output.stdout).expect("one object");
    assert_eq!(found["finding"]["property"], "election-safety");
    assert_eq!(found["skipped"][0], "one-vote");
}
