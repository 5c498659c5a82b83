//! A stored run keeps its run. Each line of `exported-0.1.5.txt` has a name, a trace hash
//! and a link, as release 0.1.5 exported and played it. Never change a line: an improvement that
//! changes runs belongs to a new `raft::Revision`.
//!
//! 140 runs are seeds of `explore`, 20 of them with a bug of the museum. The other 60 have slow
//! disks, snapshots and changes of members.

use kvraft_core::scenario::Scenario;
use kvraft_core::session::Session;
use kvraft_core::sim::Status;
use kvraft_core::types::Tick;
use std::sync::Arc;

const EXPORTED: &str = include_str!("exported-0.1.5.txt");

fn trace_hash(link: &str) -> String {
    let scenario = Scenario::from_link(link).expect("a link opens for ever");
    let end = scenario.until.expect("an exported run has an end");
    let mut session = Session::play(Arc::new(scenario));
    session.seek(end);
    format!("{:016x}", session.world().trace_hash())
}

#[test]
fn the_runs_that_015_exported_have_their_hashes() {
    let mut changed = Vec::new();
    for line in EXPORTED.lines() {
        let [name, hash, link] = line.split(' ').collect::<Vec<_>>()[..] else {
            panic!("expected a name, a hash and a link: {line}")
        };
        if trace_hash(link) != hash {
            changed.push(name);
        }
    }
    assert_eq!(EXPORTED.lines().count(), 200);
    assert_eq!(changed, [""; 0], "{} runs have changed", changed.len());
}

#[test]
fn a_step_whose_message_has_gone_says_why_and_the_rest_plays() {
    let steps = r#"[{"at": 900, "do": ["drop m1", "hold m99999"]}, {"at": 950, "do": "crash 2"}]"#;
    let scenario = Scenario::from_json(&format!(r#"{{"format": 1, "steps": {steps}}}"#));
    let mut session = Session::play(Arc::new(scenario.expect("it is valid")));
    session.seek(Tick(1000));
    let codes: Vec<_> = session.troubles().iter().map(|trouble| trouble.code).collect();
    assert_eq!(codes, ["not-on-its-way", "no-such-message"]);
    for trouble in session.troubles() {
        assert!(trouble.reason.to_string().contains("The engine or the file may have changed"));
    }
    assert_eq!(session.world().nodes()[1].status(), Status::Crashed);
}
