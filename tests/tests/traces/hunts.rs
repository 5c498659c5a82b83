//! `kvraft-lab check` on the traces of a hunt.

use crate::command::check;
use crate::stored::check_stored_hunt;
use crate::written::jsonl;
use kvraft_debugger::evidence::Harm;
use kvraft_debugger::hunt::Verdict;
use serde_json::{Value, json};

/// A run in which a rule is broken before a late request, and damage is done after it.
const DAMAGED: &str = r"run servers=3 first=0 test=Hunt seed=7
    decision t=400 n=1 what=crash s=1; say t=650 ends=1
    leader t=700 s=0 term=1; leader s=1 term=1
    decision t=800 n=2 what=late-request s=0 to=2 rpc=append ms=90
    say t=900 finding=left-behind damage=true text=Behind.; test ok=false text=Behind.";

#[test]
fn damage_comes_first_with_its_class_and_its_steps() {
    let (code, words) = check(jsonl(DAMAGED), &[]);
    let lines: Vec<&str> = words.lines().map(str::trim).collect();
    assert!(lines[1].starts_with("FOUND Hunt, seed 7"), "{words}");
    assert_eq!(lines[3], "violated property [left-behind]: Behind.");
    assert_eq!(lines[5], "1.  0.400 s  S1 crashes, and is down until 0.650 s.");
    let position = |part: &str| words.find(part).unwrap_or_else(|| panic!("no {part}: {words}"));
    let later = [".  0.900 s  Behind.", "This run needs a late request.", "[election-safety]"];
    assert!(later.map(position).is_sorted(), "{words}");
    assert!(code == Some(1) && !words.to_lowercase().contains("failed"), "{words}");
}

#[test]
fn each_run_of_a_file_has_its_own_story_even_after_a_long_line() {
    let long = format!("say text={}", "x".repeat(3000));
    let second = format!(
        "run servers=3 test=Hunt; {long}; decision t=5 n=9 what=crash s=2
         say t=8 finding=rollback damage=false text=Back.; test ok=true"
    );
    let (_, words) = check(jsonl(&format!("{DAMAGED}; {second}")), &["--json"]);
    let object: Value = serde_json::from_str(&words).expect("it is JSON");
    let hunt = &object["runs"][1]["hunt"];
    assert_eq!(hunt["findings"][0]["class"], "network");
    assert_eq!(
        hunt["steps"],
        json!([{ "ms": 5, "text": "S2 crashes." }, { "ms": 8, "text": "Back." }])
    );
    assert_eq!(check(jsonl(&second), &[]).0, Some(1));
}

#[test]
fn a_skipped_judge_has_no_story() {
    let trace =
        jsonl("run servers=3 test=Hunt; leader s=0 term=1; leader s=1 term=1; test ok=true");
    assert!(check(&trace, &[]).1.contains("violated property [election-safety]"));
    let (code, words) = check(&trace, &["--skip-checker", "election-safety"]);
    assert!(code != Some(1) && !words.contains("FOUND"), "{words}");
}

#[test]
fn a_decision_before_the_run_line_belongs_to_the_hunt() {
    let trace = jsonl(&format!("decision t=11 n=15 what=five-servers; {DAMAGED}"));
    let verdict = Verdict::read(&trace).expect("it is a trace");
    assert_eq!(verdict.findings[0].decisions, [15, 1, 2]);
    let (_, words) = check(&trace, &[]);
    assert!(words.contains("1.  0.000 s  The cluster has five servers."), "{words}");
    assert!(words.contains("runs: 1,"), "{words}");
}

#[test]
fn the_layer_that_a_finding_blames_is_told() {
    for (layer, advice) in [("raft", "Look at your Raft"), ("service", "Look at your service")] {
        let trace = jsonl(&format!(
            "run servers=3 test=Hunt; say finding=stale damage=true layer={layer} text=Old.; test ok=false"
        ));
        let (_, words) = check(&trace, &[]);
        assert!(words.contains(advice), "{words}");
        assert!(check(&trace, &["--json"]).1.contains(&format!(r#""layer":"{layer}""#)));
    }
}

#[test]
fn a_long_story_is_cut_unless_it_is_asked_for() {
    let crashes = (1..=40).map(|n| format!("decision t={n} n={n} what=crash s=1;"));
    let end = "say t=50 finding=gap damage=true text=Gap.; test ok=false";
    let trace = jsonl(&format!("run servers=3 test=Hunt; {} {end}", crashes.collect::<String>()));
    let (_, words) = check(&trace, &[]);
    assert!(words.matches("S1 crashes").count() <= 9 && words.contains("--only gap"), "{words}");
    assert_eq!(check(&trace, &["--only", "gap"]).1.matches("S1 crashes").count(), 40);
}

fn first_run(trace: &str) -> Value {
    serde_json::from_str::<Value>(&check(trace, &["--json"]).1).expect("it is JSON")["runs"][0]
        .take()
}

#[test]
fn the_layout_of_json_changes_nothing() {
    for (kind, code) in [("gap", "account-damage"), ("no-leader", "why-no-election")] {
        let trace = jsonl(&format!(
            "run wasm=Hunt.7.00c0ffee servers=3 first=0 messages=all test=Hunt; say t=0
             say t=2000 step=calm; say t=9000 finding={kind} damage=true text=No.; test ok=false text=No."
        ));
        let run = first_run(&trace);
        assert_eq!(run["account"]["code"], code);
        assert_eq!(run["account"]["again"], "kvraft-lab replay Hunt.7.00c0ffee raft.test.wasm");
        assert_eq!(first_run(&trace.replace("\":", "\": ").replace(",\"", ", \"")), run);
    }
}

#[test]
fn a_loop_without_a_sleep_is_no_broken_promise() {
    let trace = jsonl("run servers=3 test=Hunt; say finding=spin damage=false text=Busy.");
    assert_eq!(first_run(&trace)["explanations"][0]["class"], "stall");
}

#[test]
fn a_verdict_has_the_sentences_the_harm_and_the_summary_of_a_go_lab() {
    let trace = jsonl(
        r#"run servers=3 test=Hunt; say finding=storm code=tap-storm text=Many.
        say finding=gap damage=true code=tap-gap facts={"server":"S1","index":3,"before":"1"}
        say finding=newer damage=true code=tap-newer text=New.
        say requests=9 reached=["a"] missed=["b"] givenUp=late"#,
    );
    let Verdict { findings, summary, .. } = Verdict::read(&trace).expect("it is a trace");
    let found: Vec<_> = findings.iter().map(|one| (one.headline.code, one.harm())).collect();
    let expected =
        [("tap-gap", Harm::Damage), ("step-text", Harm::Damage), ("step-text", Harm::Danger)];
    assert_eq!(found, expected);
    assert_eq!((summary.requests, summary.given_up.as_deref()), (9, Some("late")));
    assert_eq!([summary.reached, summary.missed], [["a"], ["b"]]);
}

#[test]
fn a_report_begins_with_its_cause_and_has_its_other_symptoms_in_a_line() {
    let trace = include_str!("../../../www/public/sample-hunt.jsonl");
    let (_, words) = check(trace, &[]);
    let report = words.split("\n\n").nth(1).expect("it has a report");
    assert!(
        report.starts_with("probable cause: S2 removed") && report.lines().count() <= 30,
        "{words}"
    );
    for part in
        ["to S2 is delayed", "repeat: kvraft-lab replay ", "shows as: violated property [comm"]
    {
        assert!(report.contains(part), "{words}");
    }
    assert_eq!(first_run(trace)["explanations"][2]["report"], 0);
}

#[test]
fn the_service_is_not_blamed_after_raft_has_mixed_up_entries() {
    for (more, layer) in
        [("apply s=0 index=1 text=a; apply s=1 index=1 text=b;", "Raft"), ("", "service")]
    {
        let trace = DAMAGED.replace(
            "say t=900 finding=left-behind",
            &format!("{more} say t=900 finding=stale layer=service"),
        );
        let (_, words) = check(jsonl(&trace), &[]);
        assert!(words.contains(&format!("Look at your {layer}")), "{words}");
    }
}

#[test]
fn a_storm_is_not_called_harmless() {
    let trace = jsonl("run servers=3 test=Hunt; say finding=storm damage=false text=Many.");
    assert!(!check(trace, &[]).1.contains("has suffered"));
}

#[test]
fn only_a_failure_without_a_violated_rule_has_an_unknown_line() {
    let is_unknown = |lines: &str| {
        let run = first_run(&jsonl(&format!("run servers=3 first=0 test=Hunt; {lines}")));
        run["explanations"][0]["lineUnknown"].clone()
    };
    assert_eq!(is_unknown("apply s=0 index=1 text=a; apply s=1 index=1 text=b"), true);
    assert_eq!(is_unknown("vote s=0 to=1 term=1; vote s=0 to=2 term=1"), false);
}

#[test]
fn several_appliers_are_no_cause_if_one_thread_has_sent_all_entries() {
    for (thread, is_offered) in [("thread=1", false), ("thread=2", true), ("", true)] {
        let trace = jsonl(&format!(
            "run servers=3 first=0 messages=all; start s=0
            apply s=0 index=1 text=a thread=1; apply s=0 index=1 text=a {thread}"
        ));
        assert_eq!(check(trace, &[]).1.contains("Several goroutines"), is_offered, "{thread}");
    }
}

#[test]
fn the_code_of_a_failure_decides_and_an_old_trace_needs_only_its_text() {
    let account = |members: &str, text: &str| {
        let run = jsonl("run servers=3 first=0 messages=all; start s=0; say t=9000");
        let end = format!(r#"{{"e":"test","ok":false,"text":"{text}"{members}}}"#);
        first_run(&(run + &end))["account"]["code"].clone()
    };
    let accounts = [
        account("", "S1 became leader without a majority."),
        account(r#","code":"minority-leader","facts":{"server":"S1"}"#, "Other words."),
        account("", "Other words."),
    ];
    assert_eq!(accounts.map(|code| code == "account-unconfirmed"), [true, true, false]);
}

#[test]
fn only_selects_deviations_by_their_name_or_by_their_id() {
    let trace = include_str!("../../../www/public/sample-trace.jsonl");
    let (_, words) = check(trace, &["--only", "deviation"]);
    assert!(words.contains("deviation [vote-not-recorded]"), "{words}");
    assert_eq!(check(trace, &["--only", "wrong-step"]).1, words);
}

#[test]
fn an_old_snapshot_is_the_cause_of_a_stale_read_in_a_trace_and_in_its_folder() {
    for file in ["1-stale.jsonl", "."] {
        let words = check_stored_hunt(&[file]);
        let steps: Vec<_> =
            words.lines().filter(|it| it.contains(" s  S1 gives its service a snapshot")).collect();
        assert!(matches!(steps[..], [step] if step.ends_with("<- the cause")), "{words}");
        assert!(words.contains("snapshot.go:29") && !words.contains("cause is unknown"), "{words}");
    }
}

#[test]
fn each_wrong_delivery_is_the_cause_of_a_later_failure_of_the_service() {
    let explanation = |given: &str, code: &str, failure: &str| {
        let facts = r#"{"server":"S1","index":1,"before":2,"actual":2,"command":"c","other":"S0","first":"a"}"#;
        let run = first_run(&jsonl(&format!(
            "run servers=3 first=0 test=Hunt; apply t=1 s=1 index=1 text=a; apply s=1 index=2 text=b
             apply t=5 s=1 at=raft.go:7 {given}; say step=raft code={code} facts={facts}
             say t=9 damage=true text=Wrong. finding={failure}; test ok=false"
        )));
        run["explanations"][0].clone()
    };
    for (given, code) in [
        ("index=1 snapshot=true", "tap-rollback"),
        ("index=3 snapshot=true", "tap-bad-snapshot"),
        ("index=3 snapshot=true", "tap-foreign-snapshot"),
        ("index=4 text=d", "tap-gap"),
        ("index=1 text=a", "tap-repeat"),
        ("index=1 text=c", "tap-conflict"),
    ] {
        for failure in ["stale layer=raft", "twice layer=raft", "never-returns layer=raft"] {
            let one = explanation(given, code, failure);
            let cause =
                one["steps"].as_array().and_then(|all| all.iter().find(|it| it["cause"] == true));
            let named = (cause.map(|it| &it["line"]), &one["places"][0]["at"], &one["lineUnknown"]);
            assert_eq!(
                named,
                (Some(&json!(4)), &json!("raft.go:7"), &json!(false)),
                "{code}: {one}"
            );
        }
    }
    for failure in ["log-size", "no-leader", "bad-config layer=controller"] {
        let one = explanation("index=1 snapshot=true", "tap-rollback", failure);
        assert_eq!(one["lineUnknown"], true, "{one}");
    }
}

#[test]
fn the_advice_for_a_missing_append_names_snapshots() {
    let log = "--- FAIL: TestSnapshotRecover4B (9.00s)\n    test_test.go:1: 0 missing element x 0 1 y in Append result x 0 0 y\n";
    assert!(check(log, &[]).1.contains("a snapshot that is older than its state"));
}
