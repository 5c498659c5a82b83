//! The reader of `raft.jsonl`: spellings, indexes, errors and limits.

use crate::written::jsonl;
use kvraft_core::rng::Rng;
use kvraft_debugger::evidence::{
    self, Clock, Limits, Log, Reader, Role, RoleMark, State, TestRun, What,
};

fn run(short: &str) -> TestRun {
    evidence::read(&jsonl(short)).expect("it is a trace").runs.remove(0)
}

fn states(short: &str) -> Vec<State> {
    let records = run(short).records.into_iter();
    records
        .filter_map(
            |one| if let What::Shown { state, .. } = one.what { Some(*state) } else { None },
        )
        .collect()
}

#[test]
fn names_have_any_spelling_and_missing_ones_are_unknown() {
    let expected = State { term: Some(3), vote: Some(-1), ..State::default() };
    for line in ["state s=1 term=3 vote=-1", "state S=1 current_term=3.0 VotedFor=null mood=fine"] {
        assert_eq!(states(line), std::slice::from_ref(&expected));
    }
}

#[test]
fn a_request_or_a_field_that_remains_unknown_is_named() {
    let named = |rpc: &str, args: &str, replies: &[&str]| {
        let exchange = |(m, reply)| {
            format!(
                "send m={m} s=0 to=1 rpc={rpc} args={{{args}}}; answer m={m} reply={{{reply}}};"
            )
        };
        let trace: String = replies.iter().enumerate().map(exchange).collect();
        let read = evidence::read(&jsonl(&trace)).expect("it is a trace");
        let facts = read.not_understood(&read.runs[0]).iter().map(|it| it.sentence.to_string());
        facts
            .map(|text| text.split('`').skip(1).step_by(2).collect::<Vec<_>>().join(" "))
            .collect::<Vec<_>>()
    };
    let (vote, yes) = (r#""Term":1,"LastLogIndex":0,"LastLogTerm":0"#, r#""Term":1,"Yes":true"#);
    assert_eq!(named("Canvass", vote, &[yes]), ["Canvass"]);
    assert_eq!(
        named("vote", &vote.replace("gIndex", "gIdnex"), &[yes]),
        ["vote lastLogIndex LastLogIdnex"]
    );
    assert_eq!(named("vote", vote, &[r#""Trem":1,"Yes":true"#]), ["vote term Trem"]);
    assert_eq!(named("vote", vote, &[r#""Term":1,"A":true,"B":true"#]), ["vote voteGranted A, B"]);
    assert_eq!(named("vote", vote, &[r#""Term":1,"Granted":1"#]), ["vote voteGranted Granted"]);
    // A trace may leave fields out: always, or when they are zero.
    assert!(named("vote", r#""Term":1,"CandidateId":0"#, &[r#""Term":1"#]).is_empty());
    assert!(named("vote", vote, &[r#""Term":1,"Hint":2"#, yes]).is_empty());
}

#[test]
fn times_are_exact_in_every_unit_and_never_go_back() {
    let times = |short| run(short).records.iter().map(|record| record.time).collect::<Vec<_>>();
    assert_eq!(times("say t=1.5; say; say t=1"), [1500; 3]);
    assert_eq!(times("run unit=s; say t=1e-6; say t=2.25"), [1, 2_250_000]);
    assert_eq!(times("run unit=ns; say t=1766000000000000000; say t=1766000000000007000"), [0, 7]);
    assert_eq!(run("say; say").clock, Clock::Lines);
}

#[test]
fn numbered_roles_are_learned() {
    let shown =
        states("state s=0 term=1 vote=0 role=2; state s=1 term=1 vote=0 role=1; state s=0 role=0");
    let roles: Vec<_> = shown.iter().filter_map(|state| state.role).collect();
    assert_eq!(roles, [Role::Candidate, Role::Follower, Role::Leader].map(RoleMark::Named));
}

#[test]
fn logs_get_their_indexes_however_a_program_counts() {
    let sent = |prev: i32| {
        format!(r#"send m=1 s=0 to=1 rpc=append prevLogIndex={prev} entries=["1:a","1:b"];"#)
    };
    for (before, line, expected) in [
        (String::new(), "state s=0 log=[0,1,1]", Some((1, 2))),
        (String::new(), "state s=0 log=[1,1] last=9", Some((8, 9))),
        (
            String::new(),
            "entries s=0 from=4 terms=[1,1]; entries s=0 from=5 terms=[2,2]",
            Some((4, 6)),
        ),
        (sent(-1), r#"state s=0 log=["1:a"]"#, Some((0, 0))),
        (sent(9), r#"state s=0 base=9 log=["1:a","1:b"]"#, Some((10, 11))),
        (sent(9), r#"state s=0 base=10 log=["1:a","1:b"]"#, Some((11, 11))),
        (sent(9), r#"state s=0 log=["1:b"]"#, Some((11, 11))),
        (String::new(), "state s=0 base=9 log=[1,1]", None),
        (String::new(), "state s=0 log=[1]; state s=0 keep=7 log=[1]", None),
    ] {
        let mut log = Log::default();
        states(&(before + line))
            .iter()
            .flat_map(|state| &state.log)
            .for_each(|change| log.apply(change));
        assert_eq!(log.first().zip(log.last()), expected, "{line}");
    }
}

#[test]
fn an_error_names_its_line_and_its_member() {
    for (short, expected) in [
        ("say; state term=1", "line 2: The field `s` is missing."),
        ("state s=0 term=two", "line 1: `term` must be a whole number, not `\"two\"`."),
        ("run servers=3 first=0; crash s=3", "line 2: `s` must be a number from 0 to 2, not `3`."),
        ("say t=-1", "line 1: `t` must be a number of at least 0, not `-1`."),
        (
            "run version=2",
            "line 1: The trace has version 2; this program reads version 1. Use a newer one.",
        ),
        ("", "line 1: The file is empty."),
    ] {
        assert_eq!(evidence::read(&jsonl(short)).expect_err(short).to_string(), expected);
    }
}

#[test]
fn only_the_last_line_may_be_cut_off() {
    let cut = jsonl("leader s=0 term=1; weather") + "{Node 1} prints\n{\"e\":\"state\",\"s";
    let reading = evidence::read(&cut).expect("a killed test leaves this").reading;
    assert_eq!((reading.lines, reading.understood, reading.first_unread), (4, 1, Some(2)));
    let error = evidence::read(&(cut + "\n" + &jsonl("say"))).expect_err("a line is damaged");
    assert_eq!((error.line, error.code()), (4, "trace-syntax"));
}

#[test]
fn limits_hold_while_reading() {
    let text = jsonl("say; say; say");
    for limits in [Limits { lines: 2, bytes: 999 }, Limits { lines: 9, bytes: 20 }] {
        assert!(Reader::new(limits).text(&text).is_err_and(|error| error.is_too_long()));
    }
    let endless = Reader::default().text(&"x".repeat(17 << 20));
    assert_eq!(endless.map_err(|error| error.code()), Err("trace-line-too-long"));
}

#[test]
fn a_text_is_read_character_by_character() {
    let text = jsonl("run test=选举; leader s=1 term=2");
    let saved = text.replace('\n', "\r\n");
    let mut reader = Reader::default();
    for piece in saved.split_inclusive(|_| true) {
        reader.text(piece).expect("it is a trace");
    }
    let read = reader.end().expect("it is whole").runs.remove(0);
    assert_eq!((&*read.name, read.records), ("选举", run("run; leader s=1 term=2").records));
}

#[test]
fn damaged_traces_never_panic_and_findings_point_into_the_run() {
    const ODD: [&str; 8] =
        ["0", "1", "2", "-1", "7", "null", "9007199254740992", "18446744073709551615"];
    let whole: Vec<&str> =
        include_str!("../../traces/lost-entry.jsonl").lines().take(400).collect();
    let mut findings = 0;
    for seed in 0..150 {
        let mut rng = Rng::new(seed);
        let mut below =
            |bound: usize| usize::try_from(rng.below(bound as u64)).expect("it is small");
        let mut lines: Vec<String> = whole.iter().map(ToString::to_string).collect();
        for _ in 0..60 {
            let at = below(lines.len());
            let mut line: serde_json::Value = serde_json::from_str(&lines[at]).expect("it is JSON");
            line[["term", "commit", "base", "from", "index", "vote", "last"][below(7)]] =
                "?".into();
            if line["e"] == "state" || line["e"] == "apply" && seed % 4 == 0 {
                lines[at] = line.to_string().replace("\"?\"", ODD[below(ODD.len())]);
            } else if seed % 2 == 0 {
                lines.swap(at, below(whole.len()));
            }
        }
        let Ok(read) = evidence::read(&lines.join("\n")) else { continue };
        for run in &read.runs {
            let review = evidence::review(run, &read.entries);
            for finding in review.violations.iter().chain(&review.notes) {
                findings += 1;
                assert!(
                    finding.proof.iter().all(|(at, _)| finding.record.max(*at) < run.records.len())
                );
            }
        }
    }
    assert!(findings > 100, "only {findings}: the damage did not reach the judges");
}
