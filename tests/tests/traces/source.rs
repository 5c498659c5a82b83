//! The program's side of a trace: its source, its paths, and the last write of each variable.

use crate::written::{codes, jsonl, judged};
use kvraft_core::types::NodeId;
use kvraft_debugger::evidence::{self, Evidence, Variable, What, split_place};
use kvraft_debugger::hunt::Verdict;
use serde_json::json;

pub fn read(text: &str) -> Evidence {
    evidence::read(text).unwrap_or_else(|error| panic!("{error}"))
}

pub fn source(file: &str, text: &str) -> String {
    json!({ "e": "source", "file": file, "text": text }).to_string() + "\n"
}

/// The first line of `a.go` in each run.
fn first_lines(text: &str) -> Vec<Option<String>> {
    let file = read(text);
    file.runs.iter().map(|run| file.sources(run).line("a.go", 1).map(Into::into)).collect()
}

const VOTE: &str = r#"run servers=3 first=0 names={"vote":"votedFor"}
    state s=0 term=1 vote=-1 from=1 log=[1]
    send m=4 s=1 to=0 rpc=vote args={"Term":2,"LastLogIndex":1,"Hint":"x","Peers":[1]} at=a.go:30
    receive m=4
    path n=7 in=Raft.RequestVote lock=a.go:2 ran={"a.go":[2,3,5],"键.go":[9]} wrote={"term":["a.go:3"],"vote":["a.go:3","a.go:5"],"log":"a.go:6"}
    persist s=0 at=a.go:4 term=2 vote=null length=2 last=1 lastTerm=1
    state s=0 term=2 vote=1 path=7 m=4
    path n=8 in=Raft.RequestVote wrote={"reply":["a.go:7"]}
    answer m=4 reply={"Term":2,"VoteGranted":true,"ConflictIndex":7} path=8
    back m=4
    state s=1 term=2 m=4 response=true"#;

#[test]
fn a_record_has_the_path_that_it_names_and_its_message() {
    let file = read(&jsonl(VOTE));
    let run = &file.runs[0];
    assert_eq!((run.records.len(), file.reading.first_unread), (8, None));
    assert!(file.section(run, 0).is_none() && file.section(run, 99).is_none());
    let state = file.section(run, 4).expect("it names a path");
    assert_eq!((state.function, state.lock), (Some("Raft.RequestVote"), Some("a.go:2")));
    assert_eq!(state.wrote(Variable::Vote), ["a.go:3", "a.go:5"]);
    assert_eq!(state.wrote(Variable::Log), ["a.go:6"]);
    assert_eq!(["a.go:5", "a.go:4", "键.go:9"].map(|at| state.has_run(at)), [true, false, true]);
    let messages = [4, 5, 7].map(|at| file.section(run, at).map(|it| (it.message, it.is_response)));
    assert_eq!(messages, [(Some(4), false), (Some(4), false), (Some(4), true)].map(Some));
    assert_eq!([1, 2, 3].map(|at| file.place(run, at)), [Some("a.go:30"), None, Some("a.go:4")]);
    assert_eq!(file.named_files(run), ["a.go", "键.go"]);
}

#[test]
fn the_numbers_of_paths_belong_to_their_run() {
    let file = read(&jsonl(
        "run; path n=1 in=f; state s=0 path=1
         run; state s=0 path=1; path n=1 in=g; state s=0 path=1; vote s=0 to=0 in=h; commit s=0 index=1 in=h",
    ));
    let function = |run: usize, at| file.section(&file.runs[run], at).and_then(|it| it.function);
    assert_eq!([function(0, 0), function(1, 0), function(1, 1)], [Some("f"), None, Some("g")]);
    let paths: Vec<_> = file.paths(&file.runs[1]).map(|path| path.function).collect();
    assert_eq!(paths, [Some("g"), Some("h")]);
}

#[test]
fn a_line_may_describe_its_own_path() {
    let file = read(&jsonl(
        r#"state s=0 life=1 vote=1 in=vote ran=["a.py:3","a.py:4"] wrote={"voted_for":"a.py:4"}
           stall why=lock ran=a.py:9 cycle=[{"in":"f","at":"a.py:9","holds":"mu","waits":"ch"},3]"#,
    ));
    let run = &file.runs[0];
    assert!(file.section(run, 0).is_none(), "the start that the line implies has no path");
    let section = file.section(run, 1).expect("it has one");
    assert_eq!(section.written_at(Variable::Vote), Some("a.py:4"));
    assert_eq!(section.ran, [("a.py".to_owned(), vec![3, 4])]);
    assert!(file.section(run, 2).is_some_and(|stall| stall.has_run("a.py:9")));
    let waits: Vec<_> = file.cycle(run, 2).iter().map(|wait| wait.waits.as_deref()).collect();
    assert_eq!(waits, [Some("ch")]);
}

#[test]
fn lines_and_members_of_another_shape_change_nothing() {
    let plain = "state s=0 term=1 role=leader; persist s=0; state s=1 term=1 role=leader; send m=1; stall why=spin";
    let expected = judged(&jsonl(plain));
    for value in ["-1", "1.5", "true", "[[]]", r#"{"vote":{}}"#, "18446744073709551616", "null"] {
        for name in "path response in lock ran wrote cycle length lastTerm opens".split(' ') {
            let odd =
                plain.replace(';', &format!(" {name}={value};")) + &format!(" {name}={value}");
            assert_eq!(judged(&jsonl(&odd)), expected, "{odd}");
        }
        let lines = format!("run opens={value}; source file=a.go text={value}; path n={value}");
        let file = read(&jsonl(&lines));
        let said = file.runs[0].records.iter().filter(|it| matches!(it.what, What::Said { .. }));
        assert_eq!((said.count(), file.reading.first_unread), (2, Some(2)), "{lines}");
    }
}

#[test]
fn source_is_no_line_of_the_run_and_may_be_long() {
    let text = format!("one\r\n\ttwo\r\n{}four", "--- FAIL: TestX (1.00s)\n".repeat(500));
    let functions = json!([["f", 1, 9], ["f.inner", 2, 3], ["backwards", 5, 4], "odd"]);
    let line = json!({ "e": "source", "file": "a.go", "text": text, "functions": functions });
    let file = read(&format!("{line}\n{}noise\n", jsonl("run; state s=0")));
    assert_eq!((file.runs.len(), file.runs[0].records.len(), file.lines.get(1)), (1, 2, ""));
    let sources = file.sources(&file.runs[0]);
    let lines = [0, 1, 2, 503, 504].map(|number| sources.line("a.go", number));
    assert_eq!(lines, [None, Some("one"), Some("\ttwo"), Some("four"), None]);
    let function = |at| sources.function_at(at).map(|function| &*function.name);
    assert_eq!(["a.go:2", "a.go:4", "a.go:10"].map(function), [Some("f.inner"), Some("f"), None]);
    let excerpt =
        sources.excerpt("raft/a.go:1", 1).expect("the hunt names a file with its package");
    assert_eq!(excerpt.lines, [(1, "one"), (2, "\ttwo")]);
    assert_eq!(sources.excerpt("a.go:9", u32::MAX).map(|all| all.lines.len()), Some(503));
    assert_eq!(sources.excerpt("a.go:504", 3), None);
}

#[test]
fn each_run_of_joined_traces_has_its_own_version() {
    let (header, body) = (jsonl("run"), jsonl("state s=0; test ok=true"));
    let run = format!("{header}{body}");
    let (old, new) = (source("a.go", "old"), source("a.go", "new"));
    let expected = [None, Some("old"), Some("old"), Some("new")].map(|it| it.map(String::from));
    assert_eq!(first_lines(&format!("{run}{header}{old}{body}{run}{header}{new}{body}")), expected);
    assert_eq!(first_lines(&format!("{run}{old}{run}{run}{new}{run}")), expected);
    assert_eq!(first_lines(&format!("{run}{run}{old}")), [1, 2].map(|at| expected[at].clone()));
}

#[test]
fn excerpts_join_only_those_of_their_run() {
    let file = read(&jsonl(
        "run; source file=a.go from=1 text=one; source file=a.go from=7 text=seven; state s=0
         run; source file=a.go from=9 text=nine; state s=0",
    ));
    let lines = |run: usize| {
        let source = file.sources(&file.runs[run]).file("a.go").expect("it has excerpts");
        (source.is_whole, source.lines().collect::<Vec<_>>())
    };
    assert_eq!(lines(0), (false, vec![(1, "one"), (7, "seven")]));
    let excerpt = file.sources(&file.runs[0]).excerpt("a.go:7", 9);
    assert_eq!(excerpt.map(|excerpt| excerpt.lines), Some(vec![(7, "seven")]));
    assert_eq!(lines(1), (false, vec![(9, "nine")]));
}

#[test]
fn a_hunt_with_source_can_be_cut_out() {
    let text = jsonl("run test=Hunt servers=3; path n=1 in=f")
        + &source("a.go", &"line\n".repeat(2000))
        + &jsonl("state s=0 path=1; say finding=gap damage=true at=a.go:3");
    let file = read(&(jsonl("run; state s=0") + &text));
    let (trace, skipped) = file.trace_of_hunt(&file.runs[1]).expect("it is a hunt");
    let found = Verdict::read(&trace).expect("it is a trace").findings;
    assert_eq!((&*found[0].kind, found[0].line + skipped), ("gap", 7));
    assert_eq!(file.named_files(&file.runs[1]), ["a.go"]);
    assert_eq!(codes(&judged(&trace)), codes(&judged(&text)));
}

/// The changes of a record as `NAME BEFORE AFTER PLACE`.
fn changes(short: &str, record: usize) -> Vec<String> {
    let file = read(&jsonl(short));
    let all = file.changes(&file.runs[0], record);
    all.iter()
        .map(|one| {
            let before = one.before.as_ref().map_or("?".to_owned(), ToString::to_string);
            let name = one.variable.name(&file.runs[0].names);
            format!("{name} {before} {} {}", one.after, one.at.unwrap_or("?"))
        })
        .collect()
}

#[test]
fn a_change_has_both_values_and_the_last_statement() {
    let handler = ["currentTerm 1 2 a.go:3", "votedFor -1 1 a.go:5", "log [1@1] [1@1] a.go:6"];
    assert_eq!(changes(VOTE, 4), handler);
    assert_eq!(changes(VOTE, 5), [&handler[..], &["reply ? true a.go:7"]].concat());
    assert_eq!(changes(VOTE, 6), [""; 0]);
    assert_eq!(changes("state s=0 term=3; start s=0; state s=0 term=1", 2), ["currentTerm ? 1 ?"]);
}

#[test]
fn a_log_is_shown_where_it_changes() {
    let change = |after: &str| {
        changes(&format!("state s=0 from=1 log=[1,1,1,1,1,1,1,1]; state s=0 {after}"), 1).concat()
    };
    assert_eq!(change("keep=8 log=[2]"), "log [… 8@1] [… 8@1 9@2] ?");
    assert_eq!(change("keep=2 log=[3]"), "log [… 2@1 3@1 4@1 5@1 …] [… 2@1 3@3] ?");
    assert_eq!(change("from=1 log=[]"), "log [1@1 2@1 3@1 4@1 …] [] ?");
    assert_eq!(change("from=1 log=[1,1,1,1,1,1,1,1]"), "");
}

#[test]
fn the_last_write_is_the_last_change_in_this_life() {
    let file = read(&jsonl(
        r#"start s=0; state s=0 vote=-1; state s=0 vote=2 wrote={"vote":"a.go:5"}; state s=1 vote=1
           state s=0 vote=2 term=4; crash s=0; state s=0 vote=1; start s=0"#,
    ));
    let write = |record| {
        let write = file.last_write(&file.runs[0], record, NodeId(0), Variable::Vote);
        write.map(|write| (write.record, write.at))
    };
    let voted = Some((2, Some("a.go:5")));
    assert_eq!([0, 1, 2, 6, usize::MAX].map(write), [None, Some((1, None)), voted, voted, None]);
}

#[test]
fn a_message_keeps_the_fields_of_the_program() {
    let long = format!(r#"answer m=4 reply={{"Pad":["{}"],"XLen":3}}"#, "x".repeat(3000));
    let file = read(&jsonl(&format!("{VOTE};{long}")));
    let fields = |at| file.other_fields(&file.runs[0], at);
    let field = |name: &str, value: &str| vec![(name.to_owned(), value.to_owned())];
    assert_eq!([fields(0), fields(1)], [vec![], field("Hint", "\"x\"")]);
    assert_eq!([fields(5), fields(8)], [field("ConflictIndex", "7"), field("XLen", "3")]);
}

#[test]
fn a_place_may_have_a_drive_and_a_column() {
    let places = [r"C:\a.rs:12:5", "a.rs:12", "a.rs", "a.rs:-1"].map(split_place);
    assert_eq!(places, [Some((r"C:\a.rs", 12)), Some(("a.rs", 12)), None, None]);
}

#[test]
fn the_lines_that_ran_in_a_file_with_an_endless_name_are_ignored() {
    let name = "x".repeat(301);
    for ran in [format!(r#"{{"{name}":[1],"a.go":[2]}}"#), format!(r#"["{name}:1","a.go:2"]"#)] {
        let file = read(&jsonl(&format!("run; path n=1 ran={ran}; state s=0 path=1")));
        let files: Vec<_> = file.paths(&file.runs[0]).flat_map(|path| path.ran).collect();
        assert_eq!(files, [&("a.go".to_owned(), vec![2])]);
    }
}
