//! A stored run keeps its run. Never change a line of the samples: an improvement that changes runs
//! belongs to a new `raft::Revision`.

use kvraft_core::scenario::{Challenge, Scenario, story_file};
use kvraft_core::session::Session;
use kvraft_core::sim::Status;
use kvraft_core::types::Tick;
use serde_json::{Value, json};
use std::fs;
use std::path::Path;
use std::sync::Arc;

/// Each line has a name, a trace hash and a link, as release 0.1.5 exported and played it. 140 runs
/// are seeds of `explore`, 20 of them with a bug of the museum. The other 60 have slow disks,
/// snapshots and changes of members.
const EXPORTED_015: &str = include_str!("exported-0.1.5.txt");

/// The same for release 0.1.7. 27 runs are seeds of version 4, four of them with a bug, and two were
/// typed. They have the actions `request`, `sessions`, `option`, `compact auto` and `keys words`.
const EXPORTED_017: &str = include_str!("exported-0.1.7.txt");

/// The same for release 0.2.0. Each cluster grows, and its first founder loses its disk.
const EXPORTED_020: &str = include_str!("exported-0.2.0.txt");

/// Each line has a story, and the ticks of its slides, its end and its trace hash in release 0.2.0.
const STORIES_020: &str = include_str!("stories-0.2.0.jsonl");

/// Each line has a file of the gallery, a tick, and the trace hash at that tick in release 0.1.7.
/// URLs name these runs by their ids.
const BUILT_IN_017: &str = include_str!("built-in-0.1.7.txt");

fn columns(line: &str) -> [&str; 3] {
    let columns: Vec<_> = line.split(' ').collect();
    columns.try_into().unwrap_or_else(|_| panic!("expected three columns: {line}"))
}

fn trace_hash(scenario: Arc<Scenario>, end: Tick) -> String {
    let mut session = Session::play(scenario);
    session.seek(end);
    format!("{:016x}", session.world().trace_hash())
}

/// The names of the exported runs whose hash differs today.
fn changed(exported: &str) -> Vec<&str> {
    let name_if_changed = |line| {
        let [name, hash, link] = columns(line);
        let scenario = Scenario::from_link(link).expect("a link opens for ever");
        let end = scenario.until.expect("an exported run has an end");
        (trace_hash(Arc::new(scenario), end) != hash).then_some(name)
    };
    exported.lines().filter_map(name_if_changed).collect()
}

#[test]
fn the_runs_that_015_exported_have_their_hashes() {
    assert_eq!(EXPORTED_015.lines().count(), 200);
    assert_eq!(changed(EXPORTED_015), [""; 0]);
}

#[test]
fn the_runs_that_017_exported_have_their_hashes() {
    assert_eq!(EXPORTED_017.lines().count(), 29);
    assert_eq!(changed(EXPORTED_017), [""; 0]);
}

#[test]
fn the_runs_that_020_exported_have_their_hashes() {
    assert_eq!(EXPORTED_020.lines().count(), 24);
    assert_eq!(changed(EXPORTED_020), [""; 0]);
}

#[test]
fn the_stories_of_020_have_their_slides_and_hashes() {
    assert_eq!(STORIES_020.lines().count(), 10);
    for line in STORIES_020.lines() {
        let stored: Value = serde_json::from_str(line).expect("it is JSON");
        let story = stored["story"].as_str().expect("it is a text");
        let file = story_file(story).expect("a story opens for ever");
        let scenario = Scenario::from_json(&file).expect("its file is valid");
        let end = scenario.until.expect("a story ends");
        let mut session = Session::play(Arc::new(scenario));
        session.advance(end.0, u64::MAX);
        let slides: Vec<u64> = session.told().iter().map(|told| told.tick.0).collect();
        let hash = format!("{:016x}", session.world().trace_hash());
        assert_eq!(json!({ "story": story, "hash": hash, "end": end.0, "slides": slides }), stored);
    }
}

#[test]
fn the_built_in_scenarios_and_challenges_of_017_have_their_hashes() {
    let gallery = Path::new(env!("CARGO_MANIFEST_DIR")).join("../core/cli/gallery");
    let name_if_changed = |line| {
        let [name, end, hash] = columns(line);
        let text = fs::read_to_string(gallery.join(format!("{name}.json"))).expect("an id stays");
        let scenario = if name.starts_with("challenges/") {
            Challenge::from_json(&text).expect("it is valid").scenario()
        } else {
            Arc::new(Scenario::from_json(&text).expect("it is valid"))
        };
        (trace_hash(scenario, Tick(end.parse().expect("it is a tick"))) != hash).then_some(name)
    };
    assert_eq!(BUILT_IN_017.lines().count(), 118);
    assert_eq!(BUILT_IN_017.lines().filter_map(name_if_changed).collect::<Vec<_>>(), [""; 0]);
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
