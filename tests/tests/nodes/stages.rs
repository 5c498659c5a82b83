//! The checks of the stages on our own node, and `test --stage`. `www/test/stage-checks.test.ts` has
//! the solutions in JavaScript, and their mistakes.

use crate::command::{LAB, folder, lab};
use kvraft_core::node::stages::{Check, Ending};
use kvraft_core::node::{LiveNodes, Witnesses};
use kvraft_core::raft::{BugId, BugSet};
use kvraft_debugger::evidence;
use serde_json::{Value, json};
use std::fs;
use std::path::Path;

fn with_bug(id: &str) -> Witnesses {
    Witnesses::new(BugSet::of(BugId::named(id)))
}

fn check(id: &str) -> &'static Check {
    Check::named(id).expect("it is a check")
}

#[test]
fn our_node_passes_each_check_of_raft_on_many_seeds() {
    for check in Check::ALL.iter().filter(|check| check.stage() != "hunt") {
        // A part of a search has ten runs.
        let count = u64::from(kvraft_tests::seeds::scaled(20));
        for seed in 0..if check.id.ends_with("-search") { count.div_ceil(80) } else { count } {
            let checked = check.run(seed, seed % check.parts(), &mut Witnesses::default(), "");
            let code = checked.headline.as_ref().map(|headline| headline.code);
            if code == Some("stage-no-service") {
                continue;
            }
            assert_eq!(checked.ending, Ending::Passed, "{} {seed}: {code:?}", check.id);
            assert_eq!(checked.notes, [], "{} {seed}", check.id);
            // No check makes a correct Raft look wrong.
            if seed < count.div_ceil(40) {
                let read = evidence::read(&checked.run.trace).expect("it is a trace");
                assert_eq!(
                    evidence::review(&read.runs[0], &read.entries).violations,
                    [],
                    "{}",
                    check.id
                );
            }
        }
    }
}

#[test]
fn a_failure_has_its_steps_and_is_the_same_each_time() {
    let run = || check("repair-late").run(3, 0, &mut with_bug("truncate-always"), "");
    let checked = run();
    assert_eq!(checked.run, run().run);
    let wrong = &checked.steps[checked.first];
    assert_eq!((wrong.statement.code, wrong.server), ("stage-removed", Some(2)));
    assert!(checked.steps.is_sorted_by_key(|step| step.record) && checked.steps.len() < 10);
}

#[test]
fn a_hunt_ends_with_a_shrunk_finding() {
    let (check, mut nodes) = (check("hunt-network"), with_bug("vote-twice"));
    let mut parts = (0..check.parts()).map(|part| check.run(0, part, &mut nodes, ""));
    let checked = parts.find(|checked| checked.ending == Ending::Failed).expect("it is found");
    assert!(checked.only.is_some() && checked.headline.is_some() && !checked.steps.is_empty());
}

#[test]
fn a_person_can_take_over_the_shrunk_run_of_a_search() {
    let (check, mut nodes) = (check("safe-search"), with_bug("ignore-candidate-log"));
    let mut parts = (0..check.parts()).map(|part| check.run(0, part, &mut nodes, ""));
    let checked = parts.find(|checked| checked.ending == Ending::Failed).expect("it is found");
    let only: Vec<_> = checked.only.iter().flatten().map(u64::to_string).collect();
    let from = checked.run.virtual_ms * 1000;
    let order = json!({ "do": "begin", "seed": 0, "test": check.id, "only": only, "from": from });
    let begun = LiveNodes::new(with_bug("ignore-candidate-log")).order(&order.to_string());
    let leaders = |trace: &str| {
        let lines = trace.lines().filter(|line| line.contains(r#""role":"leader""#));
        lines.map(str::to_owned).collect::<Vec<_>>()
    };
    assert!(!leaders(&begun).is_empty() && begun.contains(r#""test":"safe-search""#), "{begun}");
    assert_eq!(leaders(&begun), leaders(&checked.run.trace));
}

#[test]
fn the_checks_that_only_earlier_releases_have_still_run() {
    let (folder, ours) = (folder("stages-retired"), [LAB, "node", "--serve"]);
    for id in ["vote-disturbed", "snapshots-elections"] {
        let (code, objects) = staged(&folder, id, &ours);
        assert_eq!((code, &objects[0]["check"]), (0, &id.into()));
    }
}

#[test]
fn a_person_can_take_a_check_over() {
    let disturbed =
        r#"{"do":"begin","seed":0,"test":"lead-disturbed","only":["2","0"],"from":700000}"#;
    let begun = LiveNodes::new(Witnesses::default()).order(disturbed);
    assert!(begun.contains(r#""e":"hold""#) && begun.contains(r#""step":"live""#), "{begun}");

    let mut cluster = LiveNodes::new(Witnesses::default());
    let begun = cluster.order(r#"{"do":"begin","seed":0,"test":"repair-late","from":700000}"#);
    assert!(
        begun.contains(r#""test":"repair-late""#) && begun.contains(r#""step":"live""#),
        "{begun}"
    );
    assert!(cluster.order(r#"{"do":"run","until":3000000}"#).contains(r#""rpc":"append""#));
    assert_eq!(cluster.failure(), None);
}

/// The exit code, and the objects of `--json`.
fn staged(folder: &Path, stage: &str, program: &[&str]) -> (i32, Vec<Value>) {
    let (code, printed) =
        lab(folder, &[&["test", "--json", "--wait=600", "--stage", stage, "--"], program].concat());
    (code, printed.lines().map(|line| serde_json::from_str(line).expect(line)).collect())
}

#[test]
fn the_command_names_the_stages_that_pass_and_the_check_that_fails() {
    let (folder, ours) = (folder("stages"), [LAB, "node", "--serve"]);
    let (code, objects) = staged(&folder, "lead", &ours);
    assert_eq!((code, objects.len()), (0, 13));
    assert_eq!(objects[12]["passed"], serde_json::json!(["vote", "lead"]));

    let guilty = [&ours[..], &["--bug", "truncate-always"]].concat();
    let (code, objects) = staged(&folder, "hunt", &guilty);
    let [.., failed, summary] = &objects[..] else { panic!("{objects:?}") };
    assert_eq!(
        (code, &failed["check"], &summary["verdict"]),
        (1, &"repair-late".into(), &"failed".into())
    );
    assert_eq!(summary["passed"], serde_json::json!(["vote", "lead", "copy", "commit"]));

    let (code, printed) = lab(&folder, &[&["replay", "raft.jsonl", "--"], &guilty[..]].concat());
    assert!(code == 1 && printed.contains("acknowledged.  <- look here"), "{printed}");
    assert_eq!(lab(&folder, &[&["replay", "raft.jsonl", "--"], &ours[..]].concat()).0, 0);
}

#[test]
fn the_starters_run_as_they_are_and_our_raft_earns_no_stage() {
    let folder = folder("stage-starters");
    for starter in ["stages", "store"] {
        let text = lab(&folder, &["node", "--starter", starter]).1;
        // A print must not get into the protocol.
        let text = text.replace("onStart(saved) {", "onStart(saved) { console.log('up');");
        fs::write(folder.join(format!("{starter}.mjs")), text).expect("it is ours");
    }
    let (code, objects) = staged(&folder, "vote", &["node", "stages.mjs"]);
    assert_eq!((code, &objects[0]["code"]), (1, &"stage-no-timer".into()));

    let (code, objects) = staged(&folder, "restart", &["node", "store.mjs"]);
    let summary = objects.last().expect("it has one");
    assert_eq!(
        (code, &summary["passed"], &summary["given"][6]),
        (2, &serde_json::json!([]), &"restart".into())
    );
    let (code, objects) = staged(&folder, "store", &["node", "store.mjs"]);
    assert_eq!((code, &objects[objects.len() - 2]["code"]), (1, &"stage-no-service".into()));
}

#[test]
fn a_node_that_throws_an_error_gets_no_advice_about_go() {
    let folder = folder("stage-throws");
    let text = lab(&folder, &["node", "--starter", "stages"]).1;
    let text = text.replace("onStart(saved) {", "onStart(saved) { this.setElectionTimer(300);");
    let text = text.replace("onElectionTimeout() {", "onElectionTimeout() { null.x;");
    fs::write(folder.join("raft.mjs"), text).expect("it is ours");
    let (_, printed) = lab(&folder, &["hunt", "--seeds=1", "--wait=600", "--", "node", "raft.mjs"]);
    assert!(printed.contains("nothing catches") && !printed.contains("os.Exit"), "{printed}");
}

/// Writes our solution as `raft.mjs`, with these texts replaced.
fn write_solution(folder: &Path, edits: &[(&str, &str)]) {
    let lines = include_str!("../../../core/cli/stages/solution.txt").lines();
    let solution = lines.filter(|line| !line.contains("//-")).collect::<Vec<_>>().join("\n");
    let text = edits.iter().fold(solution, |text, (old, new)| {
        assert!(text.contains(old), "{old}");
        text.replacen(old, new, 1)
    });
    let adapter = include_str!("../../../core/cli/stages/adapter.js");
    fs::write(folder.join("raft.mjs"), text + "\n" + adapter).expect("it is ours");
}

#[test]
fn a_script_that_fails_comes_before_an_earlier_search_as_in_the_page() {
    let folder = folder("stage-order");
    let keeps_role = "const { role } = this; this.seeTerm(request.term); this.role = role;";
    let of_search = ("this.seeTerm(request.term); // of the candidate", keeps_role);
    for (accepts, first) in [("this.role === 'leader'", "lead-search"), ("true", "copy-accept")] {
        let accept = format!("if (!({accepts})) return null;");
        write_solution(
            &folder,
            &[of_search, ("if (this.role !== 'leader') return null;", &accept)],
        );
        let (code, objects) = staged(&folder, "copy", &["node", "raft.mjs"]);
        let failed: Vec<_> = objects.iter().filter(|it| it["result"] == "failed").collect();
        assert_eq!((code, failed.len(), &failed[0]["check"]), (1, 1, &first.into()));
        assert_eq!(objects[objects.len() - 1]["passed"], json!(["vote"]));
    }
}

#[test]
fn a_hunt_with_only_a_deviation_counts_it_as_a_bug() {
    let folder = folder("stage-deviation");
    write_solution(&folder, &[("this.votedFor = this.me;", "")]);
    let words = "hunt --seeds 0..3 --faults loss --wait 600 -- node raft.mjs";
    let (code, printed) = lab(&folder, &words.split(' ').collect::<Vec<_>>());
    assert!(code == 0 && printed.contains("deviation ["), "{printed}");
    assert!(printed.contains(", and 1 bug; it caused no failure in them."), "{printed}");
    assert!(!printed.contains("no finding"), "{printed}");
}

#[test]
fn a_stage_prints_its_task_without_a_program() {
    let (code, printed) = lab(&folder("stage-task"), &["test", "--stage", "repair", "--task"]);
    assert!(code == 0 && printed.contains("\n- A follower refuses a request unless"), "{printed}");
}

#[test]
fn a_thrown_error_is_the_headline_and_has_the_values_of_its_server() {
    let folder = folder("stage-error");
    let text = lab(&folder, &["node", "--starter", "stages"]).1;
    let text = text.replace("onStart(saved) {", "onStart(saved) { this.setElectionTimer(300);");
    let text = text.replace("onElectionTimeout() {", "onElectionTimeout() { this.log.length;");
    fs::write(folder.join("raft.mjs"), text).expect("it is ours");
    let (code, printed) =
        lab(&folder, &["test", "--wait=600", "--stage", "vote", "--", "node", "raft.mjs"]);
    assert_eq!(code, 1);
    assert!(printed.contains("\n\nS0 has ended: TypeError: A Log has no length"), "{printed}");
    assert!(printed.contains("S0 had last shown: role \"follower\", term 0"), "{printed}");
}

#[test]
fn a_stage_needs_its_name_and_a_node() {
    let folder = folder("stage-usage");
    let (code, printed) = lab(&folder, &["test", "--stage", "voet", "--", "true"]);
    assert!(code == 64 && printed.contains("expected one of vote, lead"), "{printed}");
    let (code, printed) = lab(&folder, &["test", "--stage", "vote"]);
    assert!(code == 64 && printed.contains("--stage does not apply"), "{printed}");
}

#[cfg(unix)]
#[test]
fn the_recipe_grades_a_folder_and_keeps_a_submission_from_other_files() {
    let folder = folder("stage-class");
    let (class, loot) = (folder.join("class"), folder.join("loot"));
    fs::create_dir_all(&class).expect("it is ours");
    let _ = fs::remove_file(&loot);
    let starter = |name| lab(&folder, &["node", "--starter", name]).1;
    let writes = format!("(await import('node:fs')).writeFileSync({loot:?}, '');");
    for (name, text) in
        [("a b.mjs", starter("stages")), ("eve.mjs", writes), ("张三.mjs", starter("store"))]
    {
        fs::write(class.join(name), text).expect("it is ours");
    }
    let tools = Path::new(LAB).parent().expect("it is in a folder").display();
    let output = std::process::Command::new("sh")
        .args([concat!(env!("CARGO_MANIFEST_DIR"), "/../core/cli/recipes/stages.sh"), "store"])
        .arg(&class)
        .env("PATH", format!("{tools}:{}", std::env::var("PATH").expect("it is set")))
        .output()
        .expect("there is a shell");
    let table = String::from_utf8_lossy(&output.stdout);
    let rows: Vec<_> = table.lines().skip(1).collect();
    assert!(output.status.success() && rows.len() == 3 && !loot.exists(), "{output:?}");
    assert!(rows[0].starts_with("failed\t0\ta b.mjs\tvote-"), "{table}");
    assert!(rows[1].contains("\t0\teve.mjs\t") && rows[1].contains("S0 has ended"), "{table}");
    assert!(rows[2].starts_with("failed\t0\t张三.mjs\ton our Raft; store-"), "{table}");
}
