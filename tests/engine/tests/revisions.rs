//! A run has one revision. The gallery has the latest one wherever its old links keep their runs.

use kvraft_engine::raft::{BugSet, Revision};
use kvraft_engine::types::Tick;
use kvraft_sim::nemesis::{Nemesis, Seed, Version};
use kvraft_sim::scenario::Scenario;
use kvraft_sim::session::Session;
use std::fs;
use std::path::Path;
use std::sync::Arc;

fn scenario(fields: &str) -> Scenario {
    Scenario::from_json(&format!(r#"{{"format":1,{fields}}}"#)).expect("it is valid")
}

#[test]
fn files_and_links_keep_the_revisions_of_servers_and_clerks() {
    for (fields, of_servers, of_run) in [
        (r#""seed":1"#, Revision::R1, Some(Revision::R1)),
        (r#""revision":1"#, Revision::R1, Some(Revision::R1)),
        (r#""revision":2"#, Revision::R2, Some(Revision::R2)),
        (r#""revision":2,"logs":"S1: 1 2; S2: 1""#, Revision::R2, Some(Revision::R2)),
        (r#""clerk":{"revision":2}"#, Revision::R1, None),
        (r#""revision":2,"clerk":{"revision":1}"#, Revision::R2, None),
    ] {
        let read = scenario(fields);
        assert_eq!(read.setup.revision(), of_run, "{fields}");
        let session = Session::play(Arc::new(read.clone()));
        assert_eq!(session.world().nodes()[0].raft().limits().revision, of_servers, "{fields}");
        let linked = Scenario::from_link(&session.export().to_link()).expect("it is valid");
        assert_eq!(linked.setup.revision(), of_run, "{fields}");
        assert_eq!(linked.to_json()["revision"], read.to_json()["revision"], "{fields}");
    }
}

#[test]
fn a_revision_of_a_later_release_is_refused() {
    let error = Scenario::from_json(r#"{"format":1,"revision":5}"#).expect_err("there are four");
    assert!(error.to_string().starts_with("revision"), "{error}");
}

/// The hashes of what a link to a scenario can show: with its bugs and without, and a minute beyond its end.
fn hashes(scenario: &Scenario, revision: Revision) -> [u64; 2] {
    [scenario.setup.bugs, BugSet::NONE].map(|bugs| {
        let mut changed = scenario.clone();
        changed.setup = changed.setup.with_revision(revision);
        changed.setup.bugs = bugs;
        let mut session = Session::play(Arc::new(changed));
        session.keep_memory(0);
        session.advance(scenario.until.unwrap_or(Tick(0)).0 + 60_000, u64::MAX);
        session.world().trace_hash()
    })
}

#[test]
fn a_scenario_of_the_gallery_has_revision_1_only_if_revision_2_changes_its_run() {
    let gallery = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../core/cli/gallery/scenarios");
    let folders = [gallery.join("bugs"), gallery].map(|it| fs::read_dir(it).expect("it exists"));
    let paths = folders.into_iter().flatten().map(|entry| entry.expect("it is readable").path());
    let (mut wrong, mut count) = (Vec::new(), 0);
    for path in paths.filter(|it| it.extension().is_some_and(|it| it == "json")) {
        if path.ends_with("index.json") {
            continue;
        }
        let text = fs::read_to_string(&path).expect("it is readable");
        let scenario = Scenario::from_json(&text).expect("it is valid");
        let [first, second, third] =
            [Revision::R1, Revision::R2, Revision::R3].map(|it| hashes(&scenario, it));
        if (scenario.setup.revision() == Some(Revision::R1)) == (first == second) {
            wrong.push(format!("{} needs another revision", path.display()));
        }
        // Revision 3 differs only where a server loses what it has stored.
        if second != third && !["wipe", " lie", " disorder"].iter().any(|it| text.contains(it)) {
            wrong.push(format!("{} plays another run in revision 3", path.display()));
        }
        count += 1;
    }
    assert!(count > 100 && wrong.is_empty(), "{}", wrong.join("\n"));
}

/// So a server of revision 3 takes no message of a correct peer for impossible, or for a sign of lost entries.
#[test]
fn revision_3_plays_as_revision_2_while_all_disks_are_honest() {
    let mut compared = 0;
    for seed in kvraft_engine_tests::seeds::first(40) {
        let mut nemesis = Nemesis::of(Seed::new(Version::V4, seed), BugSet::NONE);
        let ticks = nemesis.run().ticks;
        if !nemesis.is_honest() {
            continue;
        }
        let mut scenario = nemesis.export();
        for step in &mut scenario.steps {
            step.lines.retain(|line| !line.contains("revision"));
        }
        let [second, third] = [Revision::R2, Revision::R3].map(|revision| {
            let setup = scenario.setup.clone().with_revision(revision);
            let mut session = Session::play(Arc::new(Scenario { setup, ..scenario.clone() }));
            session.keep_memory(0);
            session.advance(ticks, u64::MAX);
            session.world().trace_hash()
        });
        assert_eq!(second, third, "seed {seed}");
        compared += 1;
    }
    assert!(compared > 0);
}
