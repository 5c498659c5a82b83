//! The answers about given logs, compared with a plain search and with the engine.
#![cfg(feature = "json")]

mod brute_force;
mod defaults;
mod premises;
mod questions;
mod runs;
#[path = "../../../../tests/engine/src/seeds.rs"]
pub mod seeds;
mod witnesses;

use kvraft_sim::logs::{Arising, Logs, STEPS};
use kvraft_sim::scenario::{Scenario, given_logs};
use kvraft_sim::session::Session;
use serde_json::Value;

fn typed(text: &str) -> Logs {
    given_logs(text).expect("the logs are readable")
}

/// `yes`, `unknown`, or the code of the reason.
fn verdict(logs: &Logs) -> &'static str {
    match logs.can_arise(STEPS) {
        Arising::Yes(_) => "yes",
        Arising::No(reason) => reason.sentence(logs).0,
        Arising::Unknown => "unknown",
    }
}

/// Plays a file to its end, which takes all its steps and meets its expectations without a violation.
fn played(file: &Value) -> Session {
    let scenario =
        Scenario::from_json(&file.to_string()).unwrap_or_else(|error| panic!("{error}: {file}"));
    let until = scenario.until.expect("it ends").0;
    let mut session = Session::play(scenario.into());
    session.advance(until, u64::MAX);
    assert_eq!(session.next_step(), None, "{file}");
    assert!(session.troubles().is_empty(), "{:?}: {file}", session.troubles());
    assert!(
        session.report().violations().is_empty(),
        "{:?}: {file}",
        session.report().violations()
    );
    assert!(
        session.verdicts().iter().all(|it| format!("{it:?}").starts_with("Met")),
        "{:?}: {file}",
        session.verdicts()
    );
    session
}

/// The terms of each server's entries after its snapshot.
fn logs_of(session: &Session) -> Vec<Vec<u64>> {
    let terms = |node: &kvraft_sim::sim::Node| {
        let log = node.raft().log();
        log.after(log.base().index, usize::MAX).iter().map(|entry| entry.term.0).collect()
    };
    session.world().nodes().iter().map(terms).collect()
}
