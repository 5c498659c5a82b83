//! The other commands of `kvraft-lab`, as scripts and array jobs use them.

use serde_json::{Value, json};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};
use std::time::{Duration, Instant};

fn lab(arguments: &[&str]) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_kvraft-lab"));
    command.args(arguments).output().expect("it was built")
}

fn object(arguments: &[&str]) -> Value {
    let output = lab(arguments);
    let words = String::from_utf8_lossy(&output.stderr).into_owned();
    serde_json::from_slice(&output.stdout).unwrap_or_else(|error| panic!("{error}: {words}"))
}

fn path(name: &str) -> PathBuf {
    Path::new(env!("CARGO_TARGET_TMPDIR")).join(name)
}

fn text(path: &Path) -> &str {
    path.to_str().expect("the folder's name is plain")
}

#[test]
fn shards_together_are_the_whole() {
    let whole = object(&["explore", "--seeds", "0..21", "--json"]);
    let shards = ["1/3", "2/3", "3/3"].map(|shard| {
        let file = path(&format!("shard-{}.json", &shard[..1]));
        let output = lab(&["explore", "--seeds", "0..21", "--shard", shard, "--out", text(&file)]);
        assert_eq!(output.status.code(), Some(0));
        file
    });
    let files: Vec<&str> = shards.iter().map(|file| text(file)).collect();
    let merged = object(&[&["merge", "--json"], files.as_slice()].concat());
    for key in ["seeds", "virtualMs", "events", "digest", "ranges", "findings"] {
        assert_eq!(merged[key], whole[key], "{key}");
    }
    assert_eq!((&merged["missing"], &merged["twice"]), (&json!([]), &json!([])));

    let lacking = lab(&["merge", "--json", files[0], files[2]]);
    assert_eq!(lacking.status.code(), Some(1));
    let lacking: Value = serde_json::from_slice(&lacking.stdout).expect("one object");
    assert_eq!(lacking["missing"], json!([[7, 14]]));
    let double = object(&["merge", "--json", files[0], files[1], files[2], files[1]]);
    assert_eq!(double["twice"], json!([[7, 14]]));
}

/// The jobs of an array write to the same folder at the same time.
#[test]
fn shards_that_end_together_keep_their_own_results() {
    let folder = path("shards-together");
    fs::create_dir_all(&folder).expect("it can be made");
    for _ in 0..3 {
        let start = |i: u64| {
            let shard = format!("{i}/8");
            let out = folder.join(format!("r.{i}"));
            let arguments = [
                "explore",
                "--seeds",
                "0..8",
                "--jobs",
                "1",
                "--shard",
                &shard,
                "--out",
                text(&out),
            ];
            let mut command = Command::new(env!("CARGO_BIN_EXE_kvraft-lab"));
            let command = command.args(arguments).stdout(Stdio::null()).stderr(Stdio::null());
            (i, out.clone(), command.spawn().expect("it was built"))
        };
        for (i, out, mut job) in (1..=8).map(start).collect::<Vec<_>>() {
            assert!(job.wait().expect("it was started").success());
            let results = fs::read_to_string(&out).expect("each writes its own");
            let results: Value = serde_json::from_str(&results).expect("JSON");
            assert_eq!(results["ranges"], json!([[i - 1, i]]));
        }
    }
    let files = fs::read_dir(&folder).expect("it is there").count();
    assert_eq!(files, 8, "nothing else is left behind");
}

#[test]
fn an_exploration_that_cannot_write_says_so_before_it_begins() {
    let folder = path("no-such-folder/results.json");
    for out in [text(&folder), env!("CARGO_TARGET_TMPDIR")] {
        let start = Instant::now();
        let output = lab(&["explore", "--for", "40s", "--jobs", "1", "--out", out]);
        assert_eq!(output.status.code(), Some(65));
        assert!(start.elapsed() < Duration::from_secs(20), "not after the search");
        assert!(String::from_utf8_lossy(&output.stderr).starts_with(&format!("error: {out}")));
    }
}

#[test]
fn with_json_every_line_is_json() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../core/cli/gallery/scenarios");
    let story = folder.join("first-election.json");
    for arguments in
        [&["run", "--json", "--trace", text(&story)][..], &["replay", "--json", "--trace", "v4:7"]]
    {
        let output = lab(arguments);
        let lines = String::from_utf8(output.stdout).expect("text");
        let lines: Vec<Value> =
            lines.lines().map(|line| serde_json::from_str(line).expect(line)).collect();
        let (last, events) = lines.split_last().expect("it tells something");
        assert_eq!(Some(events.len() as u64), last["events"].as_u64());
        assert!(events.iter().all(|event| event["tick"].is_u64() && event["event"].is_string()));
    }
}

#[test]
fn steps_that_never_come_are_told() {
    let file = path("untaken.json");
    let steps =
        json!([{ "at": 5000, "do": "crash 1" }, { "when": { "term": 99 }, "do": "crash 2" }]);
    let told = |steps: &Value| {
        let scenario = json!({ "format": 1, "until": 3000, "steps": steps });
        fs::write(&file, scenario.to_string()).expect("it can be written");
        let output = lab(&["run", text(&file)]);
        assert_eq!(output.status.code(), Some(0), "it is no failure");
        String::from_utf8(output.stdout).expect("text")
    };
    let words = told(&steps);
    assert!(words.contains("steps[0] comes after the end"), "{words}");
    assert!(words.contains("steps[1] never came"), "{words}");
    let words = told(&json!([steps[1]]));
    assert!(words.contains("steps[0] never came"), "{words}");
    assert!(!told(&json!([{ "at": 3000, "do": "crash 1" }])).contains("steps["));
}

#[test]
fn a_seed_replays_from_its_export_and_its_link() {
    let file = path("seed-5.json");
    let seed = object(&["replay", "v4:5", "--json", "--export", text(&file)]);
    let played = object(&["run", text(&file), "--json"]);
    assert_eq!(played["hash"], seed["hash"]);
    let link = seed["link"].as_str().expect("a text");
    assert_eq!(object(&["replay", link, "--json"])["hash"], seed["hash"]);
}

#[test]
fn a_story_that_fails_is_told_and_can_be_shrunk() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../core/cli/gallery/scenarios");
    let broken = folder.join("figure-8-broken.json");
    assert_eq!(lab(&["run", text(&broken)]).status.code(), Some(0), "it is expected to break");
    let story = path("shortest.json");
    let output = lab(&["shrink", text(&broken), "--out", text(&story)]);
    assert_eq!(output.status.code(), Some(0), "{}", String::from_utf8_lossy(&output.stderr));
    assert_eq!(lab(&["run", text(&story)]).status.code(), Some(0));
    let actions = |file: &Path| {
        let file: Value =
            serde_json::from_str(&fs::read_to_string(file).expect("it is there")).expect("JSON");
        file["steps"].as_array().map_or(0, Vec::len)
    };
    assert!(actions(&story) < 25, "{} steps", actions(&story));
    let sound = folder.join("first-election.json");
    assert_eq!(lab(&["shrink", text(&sound)]).status.code(), Some(1));
    // A seed is accepted as a run, too. This one has no violation.
    assert_eq!(lab(&["shrink", "v4:7"]).status.code(), Some(1));
}

#[test]
fn errors_name_what_is_wrong() {
    let file = path("bad-scenario.json");
    fs::write(&file, r#"{"format":1,"serverz":3}"#).expect("it can be written");
    let output = lab(&["run", text(&file)]);
    assert_eq!(output.status.code(), Some(65));
    let words = String::from_utf8_lossy(&output.stderr).into_owned();
    assert!(words.contains("`serverz`") && words.contains("`servers`"), "{words}");
    for arguments in [
        &["explore", "--seeds", "9..3"][..],
        &["explore", "--seeds", "0..9", "--shard", "4/3"],
        &["explore", "--for", "3 weeks"],
        &["explore"],
        &["merge"],
        &["shrink"],
    ] {
        assert_eq!(lab(arguments).status.code(), Some(64), "{arguments:?}");
    }
    assert_eq!(lab(&["merge", "no-such-file"]).status.code(), Some(65));
    let schema = object(&["schema"]);
    assert_eq!(schema["properties"]["format"]["type"], "integer");
}

#[test]
fn the_table_of_the_lab_does_not_depend_on_the_threads() {
    let rows = |jobs| {
        let tests = ["TestSpeed3A", "TestOnePartition"];
        let output =
            lab(&[&["lab", "--json", "--seeds", "1..3", "--jobs", jobs], &tests[..]].concat());
        assert_eq!(output.status.code(), Some(0));
        let row = |line: &str| {
            let mut row: Value = serde_json::from_str(line).expect("JSON");
            row["wallMs"].take();
            row
        };
        String::from_utf8_lossy(&output.stdout).lines().map(row).collect::<Vec<_>>()
    };
    let alone = rows("1");
    assert_eq!(alone.len(), 8);
    assert_eq!(rows("5"), alone);
}

#[test]
fn the_lab_switches_on_each_of_several_bugs() {
    let row = |bugs| object(&["lab", "TestUnreliable4B", "--json", "--bug", bugs]);
    let both = row("forget-duplicates,silent-heartbeats");
    assert_eq!(both["hash"], row("silent-heartbeats,forget-duplicates")["hash"]);
    for one in ["forget-duplicates", "silent-heartbeats"] {
        assert_ne!(both["hash"], row(one)["hash"], "{one}");
    }
}

#[test]
fn a_test_of_raft_has_no_history_to_be_linearizable() {
    assert_eq!(object(&["lab", "TestBasicAgree3B", "--json"]).get("linearizable"), None);
    assert_eq!(object(&["lab", "TestUnreliable4B", "--json"])["linearizable"], true);
}

#[test]
fn explore_goes_past_a_skipped_judge_and_its_replay_does_too() {
    let search = ["explore", "--seeds", "0..14", "--bug", "vote-twice", "--json"];
    let first = object(&search)["findings"][0].clone();
    let (judge, file) = (first["kind"].as_str().expect("the bug is found"), path("skipped.json"));
    lab(&[&search[..], &["--skip-checker", judge, "--out", text(&file)]].concat());
    let merged = object(&["merge", "--json", text(&file)]);
    assert_eq!(merged["skipped"], json!([judge]));
    let findings = merged["findings"].as_array().expect("it is a list");
    assert!(findings.iter().all(|finding| finding["kind"] != judge));
    let replay = findings[0]["replay"].as_str().expect("it is a command");
    let words: Vec<&str> = replay.split(' ').skip(1).chain(["--json"]).collect();
    assert_eq!(object(&words)["finding"]["sentence"], findings[0]["sentence"]);
    let unknown = lab(&["explore", "--seeds", "0..1", "--skip-checker", "one-vote,two-votes"]);
    assert_eq!(unknown.status.code(), Some(64));
    assert!(String::from_utf8_lossy(&unknown.stderr).contains("election-safety, "));
}

#[test]
fn a_seed_of_the_latest_search_is_replayed_and_shrunk_by_its_name() {
    // Seed 3 stops within a tick. Its scenario plays the rest of that tick, and so has another hash.
    let found = object(&["explore", "--seeds", "v5:4..30", "--bug", "vote-twice", "--json"]);
    let (first, file) = (&found["findings"][0], path("v2-run.json"));
    let seed = format!("v5:{}", first["seed"]);
    assert_eq!(found["search"], 5);
    assert_eq!(first["replay"], format!("kvraft-lab replay {seed} --bug vote-twice"));
    let again =
        object(&["replay", &seed, "--bug", "vote-twice", "--json", "--export", text(&file)]);
    assert_eq!(again["finding"]["sentence"], first["sentence"]);
    assert_eq!(object(&["run", text(&file), "--json"])["hash"], again["hash"]);
    assert_eq!(lab(&["shrink", text(&file), "--trials", "20"]).status.code(), Some(0));
    let shrink = |what| lab(&["shrink", what, "--bug", "vote-twice", "--trials", "20"]).status;
    assert_eq!([&*seed, text(&file)].map(|what| shrink(what).code()), [Some(0), Some(64)]);
    assert_eq!(object(&["explore", "--for", "1s", "--json"])["search"], 5);
}

#[test]
fn results_without_a_version_are_of_the_first_search_and_do_not_merge_with_others() {
    let mut old = object(&["explore", "--seeds", "0..3", "--json"]);
    old.as_object_mut().expect("it is an object").remove("search");
    let files = [path("version-1.json"), path("version-2.json")];
    fs::write(&files[0], old.to_string()).expect("it can be written");
    lab(&["explore", "--seeds", "v3:3..6", "--out", text(&files[1])]);
    assert_eq!(object(&["merge", "--json", text(&files[0])])["search"], 1);
    let mixed = lab(&["merge", text(&files[0]), text(&files[1])]);
    assert_eq!(mixed.status.code(), Some(65));
    assert!(String::from_utf8_lossy(&mixed.stderr).contains("another version of the search"));
}

#[test]
fn explore_prints_the_table_of_situations() {
    let search = ["explore", "--seeds", "v3:0..20", "--situations"];
    let cells = object(&[&search[..], &["--json"]].concat())["situations"].take();
    let cell = &cells[2];
    assert_eq!((&cell["message"], &cell["outlived"]), (&json!("RequestVote"), &json!("term")));
    let table = String::from_utf8_lossy(&lab(&search).stdout).into_owned();
    let row: Vec<&str> = table.lines().nth(1).expect("it has rows").split_whitespace().collect();
    assert_eq!((row[0], row[3]), ("RequestVote", &*cell["count"].to_string()));
    assert_eq!(lab(&["explore", "--seeds", "v1:0..20", "--situations"]).status.code(), Some(64));
}

#[test]
fn a_story_with_typed_names_says_which_server_has_each() {
    let story = path("typed-names.txt");
    fs::write(&story, "S0: 1 1\nS1: 1\nS2: 1\ncrash S0\n> One is down.").expect("it is writable");
    let said = String::from_utf8_lossy(&lab(&["run", text(&story)]).stdout).into_owned();
    assert!(said.contains("S0 is S1, S1 is S2, S2 is S3"), "{said}");
}
