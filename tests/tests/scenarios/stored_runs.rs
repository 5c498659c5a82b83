//! A stored run keeps its run. Each line of `tests/runs/exported-0.1.5.txt` has a name, a trace hash
//! and a link, as release 0.1.5 exported and played it. Never change a line: an improvement that
//! changes runs belongs to a new `raft::Revision`.
//!
//! 140 runs are seeds of `explore`, 20 of them with a bug of the museum. The other 60 have slow
//! disks, snapshots and changes of members.

use kvraft_core::scenario::Scenario;
use kvraft_core::session::Session;
use std::sync::Arc;

const EXPORTED: &str = include_str!("../../runs/exported-0.1.5.txt");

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
