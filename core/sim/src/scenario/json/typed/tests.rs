use super::read;
use crate::scenario::Scenario;
use crate::scenario::json::typed_logs::expanded_for_run;
use serde_json::json;

/// What was read, in the plainest form: `1 2(x=3) leader term 3 commit 1; 1`. Or else the error.
pub(super) fn understood(text: &str) -> String {
    let typed = match read(text, 1, None) {
        Ok(typed) => typed,
        Err(error) => return error.to_string(),
    };
    let mut rows = Vec::new();
    rows.extend(typed.first_index.filter(|it| *it > 1).map(|it| format!("index {it}")));
    for log in &typed.logs {
        let mut words = Vec::new();
        for entry in &log.entries {
            let command = entry.command.as_ref().map(|it| format!("({it})"));
            words.push(format!("{}{}", entry.term, command.unwrap_or_default()));
        }
        words.extend(log.is_leader.then(|| "leader".to_owned()));
        words.extend(log.term.map(|it| format!("term {it}")));
        words.extend(log.commit.map(|it| format!("commit {it}")));
        rows.push(words.join(" "));
    }
    rows.join("; ")
}

fn assert_understood(cases: &[(&str, &str)]) {
    let wrong = cases.iter().filter(|(text, meant)| understood(text) != *meant);
    let wrong: Vec<_> = wrong.map(|(text, _)| (text, understood(text))).collect();
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn triples_of_term_index_and_command_are_read_in_either_order() {
    assert_understood(&[
        ("S1: <1,1,inc> <2,2,dec>\nS2: <1,1,inc>", "1(inc) 2(dec); 1(inc)"),
        ("S1: <1,1,inc> <1,2,inc> <3,3,dec>\nS2: <1,1,inc>", "1(inc) 1(inc) 3(dec); 1(inc)"),
        ("S1: (1, 1, x=3) (2, 1, y=1) (3, 4, x=2)", "1(x=3) 1(y=1) 4(x=2)"),
    ]);
    assert!(understood("S1: <3,4,inc> <4,5,dec>").contains("line 1"));
}

#[test]
fn tables_and_lists_are_read() {
    let texts = [
        "A: [t1][t1][t2]\nB: [t1]",
        "T1 T1 T2\nT1",
        "T1 -> 1 1 2\nT2 -> 1",
        "Node A: 1 1 2\nNode B: 1",
        "P: 1 1 2\nQ: 1",
        "(1) 1 1 2 (down)\n(2) 1",
        "| S1 | term 1 | term 1 | term 2 |\n| S2 | term 1 |",
        "S1：任期1，任期1，任期2\nS2：任期1",
        "S1 term  1 1 2\nS2 term  1",
        "S1 term: 1, 1, 2\nS2 term: 1",
        "S1\nindex: 1 2 3\nterm: 1 1 2\nS2\nindex: 1\nterm: 1",
        "* S1: 1 1 2\n* S2: 1",
        "1. S1: 1 1 2\n2. S2: 1",
        "> *S1*: 1 1 2\n> __S2__: 1",
        "### S1\n1 1 2\n### S2\n1",
        "```text\nS₁: 1 → 1 → 2\nS₂: 1\n```",
        "\t1\t2\t3\n1\t1\t1\t2\n2\t1\t\t",
        "  1 2 3\n1 1 1 2\n2 1",
        "server;1;2;3\nS1;1;1;2\nS2;1;;",
        "server,1,2,3\n,1,1,2\n,1,,",
        "name,1,2,3\n,1,1,2\n,1,,",
        "\"Name\",1,2,3\n1,1,1,2\n2,1,,",
        "| server | 1 | 2 | 3 |\n|-|-|-|-|\n| | 1 | 1 | 2 |\n| | 1 | | |",
        "| | 1 | 1 | 2 |\n| | 1 |",
        ",1,1,2\n,1,,",
        "1 | 1 1 2\n2 | 1",
        "0 [1 1 2]\n1 [1]",
        "| 1 | 2 | 3 |\n|---|---|---|\n| 1 | 1 | 2 |\n| 1 | | |",
        "| # | 1 | 2 | 3 |\n|:-|:-:|:-:|:-:|\n| S1 | 1 | 1 | 2 |\n| S2 | 1 | — | — |",
        "Server/Index,Entry 1,Entry 2,Entry 3\n\"S1\",\"1\",\"1\",\"2\"\n\"S2\",\"1\",\"\",\"\"",
        "```csv\nserver,1.0,2.0,3.0\nS1,1,1,2\nS2,1\n```",
        "S1 1.0 1.0 2.0\nS2 1.0 NaN NaN",
        "index 0 1 2 3\nS1: 0 1 1 2\nS2: 0 1",
        "1 & 1 & 2 \\\\ 1",
        "\\begin{tabular}{l|*{3}{c}}\n$S_1$ & 1 & 1 & \\textbf{2} \\\\ \\cline{2-4}\n$S_{2}$ & 1 & & \n\\end{tabular}",
        "   ┌───┬───┬───┐\nS1 │ 1 │ 1 │ 2 │\n   ├───┼───┴───┘\nS2 │ 1 │\n   └───┘",
        "S1: |1||1||2|\nS2: |1|",
        "S1: 1.1 1.2 2.1\nS2: 1.1",
        "S1: 1.1 1.2 2.3\nS2: 1.1",
        "S1: 1@1 2@1 3@2\nS2: 1@1",
        "S1: 1 1 2 (crashed)\nS2 (cut off): 1 # slow",
        "S1：1、1、2（宕机）；S2：1",
        "S1: 1 1 2    S2: 1",
        "A: 1 1 2, B: 1",
        "peer[0] = [1 1 2] peer[1] = [1]",
        "[[1, 1, 2], [1]]",
        "[[1 1 2] [1]]",
        "{'S1': [1, 1, 2], 'S2': [1]}",
        "{\"1\": [1, 1, 2], \"2\": [1]}",
        "[{\"id\": 2, \"log\": [1]}, {\"id\": 1, \"log\": [1, 1, 2], \"leader\": false}]",
        "S0 [{Term:1} {Term:1} {Term:2}]\nS1 [{Term:1}]",
        "S0 [{Term:0} {Term:1} {Term:1} {Term:2}]\nS1 [{Term:0} {Term:1}]",
    ];
    assert_understood(&texts.map(|text| (text, "1 1 2; 1")));
}

#[test]
fn commands_are_kept_as_typed() {
    assert_understood(&[
        ("S1: 1(x=3) 2( Put y 1 )", "1(x=3) 2(Put y 1)"),
        ("S1: 1 (x←3) 2 (s := 1) (crashed)", "1(x←3) 2(s := 1)"),
        ("1:x=3 2:add", "1(x=3) 2(add)"),
        ("| S1 | 1 x<-3 | 2 y<-1 |", "1(x<-3) 2(y<-1)"),
        ("S1: (1, 'put x') (x=3, 2)", "1(put x) 2(x=3)"),
        ("S1: 1a 1b 2 (no-op)", "1(a) 1(b) 2(no-op)"),
        ("S1: [t1: x=3] [term 2: y=1]", "1(x=3) 2(y=1)"),
        ("S1: [{\"term\": 1, \"key\": \"x\", \"value\": \"3\"}]", "1(x=3)"),
        ("S1: [Entry { term: 1, index: 7, command: \"A\" }]", "index 7; 1(A)"),
        ("S0 [{0 <nil>} {1 101} {2 102}]\nS1 [{0 <nil>}]", "1(101) 2(102); "),
        ("S0 [{101 1} {102 2}]", "1(101) 2(102)"),
        ("S0 [{1 1 put x} {2 1 get}]", "1(put x) 1(get)"),
        ("S0 [{10 3 a} {11 3 b}]", "index 10; 3(a) 3(b)"),
        ("S0: {1 101} {1 102}\nS1: {1 101}", "1(101) 1(102); 1(101)"),
        ("S0 [{Term:1 Command:{Op:Put Key:x}}]", "1({Op:Put Key:x})"),
    ]);
}

#[test]
fn a_term_of_a_server_is_no_entry() {
    assert_understood(&[
        ("S1 term 3 1 1; S2 term 1 1 1", "1 1 term 3; 1 1 term 1"),
        ("S1: term 5; S2: [term 5] 1; S3: [term 5]", "term 5; 1 term 5; term 5"),
        ("S1 (term 3): term 1, term 2", "1 2 term 3"),
        ("S1: term 1, term 2, leader, term 3", "1 2 leader term 3"),
        ("S1: {term: 3, commit: 1, log: [1, 2]}", "1 2 term 3 commit 1"),
        ("A: 1\nB: 1 1\nleader: B", "1; 1 1 leader"),
        ("F1: 1; F2: 1 1; leader F1", "1 leader; 1 1"),
        ("A (leader):; B: 1", "leader; 1"),
        ("S1:\n1 1 leader\nS2:\n1", "1 1 leader; 1"),
        ("S1:\n[] term 2\nS2:\n[1]", "term 2; 1"),
        ("A 1 1 commit: 1", "1 1 commit 1"),
        ("* S1: 1\n  S2: 1", "1 leader; 1"),
        ("S1,leader,1\nS2,,1", "1 leader; 1"),
        ("S1: 1 2; S2: 1 term 4; S3: 1; term 1", "1 2; 1 term 4; 1 term 1"),
        (
            "| server | role | term | log | commit index |\n|-|-|-|-|-|\n| 1 | leader | 3 | 1, 2 | 1 |\n| 2 | | 2 | 1 | |",
            "1 2 leader term 3 commit 1; 1 term 2",
        ),
    ]);
}

#[test]
fn what_is_wrong_or_ambiguous_is_refused_at_its_line() {
    let mut wrong = Vec::new();
    for (text, line, expected) in [
        ("S1 & 1 & 2 \\\\\nS2 & 1 & & 2", 2, "without a hole"),
        ("S1,1,,2\nS2,1,2", 1, "without a hole"),
        ("S1,1,2\nS2,,2", 2, "without a hole"),
        ("S1;1;2\nS2;;2", 2, "without a hole"),
        ("server,,2\nS1,1,1", 1, "without a gap"),
        (",4,5,6\n,1,1,2\n,1,,", 1, "the word `index`"),
        ("1,2\n,2", 2, "without a hole"),
        ("1 2\n- 2", 2, "without a hole"),
        ("S1: [1][ ][2]", 1, "without a hole"),
        ("S1: [1, null, 2]", 1, "without a hole"),
        ("S1: 1\nS2: 1 2 ?", 2, "a row such as"),
        ("S1: 11\nS2: 11144", 2, "a space between"),
        ("S1: [, 2]", 1, "without a hole"),
        ("S1 _ 2", 1, "without a hole"),
        ("S1:\t1\t1\nS2:\t1\t\t2", 2, "without a hole"),
        ("S1 │ 1 │   │ 2 │", 1, "without a hole"),
        ("    10 11 12\nS1:     3  3\nS2:  3  3  3", 2, "without a hole"),
        ("S1: 1 1 2\nS2: 1   2", 2, "without a hole"),
        ("S1: 1\nS2: 1 term 2 term 3", 2, "at most one name"),
        ("S1: 1 commit 1 commit 0", 1, "at most one name"),
        ("S1: 1 term 2\nS1 term 3", 2, "at most one name"),
        ("S1: 1 commit 1\ncommit 0", 2, "at most one name"),
        ("S1, S2: 1 1", 1, "at most one name"),
        ("S1: 1 1 leader S2", 1, "at most one name"),
        ("index,S1,S2\n1,1,1", 1, "at most one name"),
        ("S1: (1,1) (2,1)", 1, "one number for each entry"),
        ("S1: 1(1) 2(1)", 1, "one number for each entry"),
        ("S1: 1:1 2:1", 1, "one number for each entry"),
        ("\nS0 [{1 5} {2 6}]\nS1 []", 2, "name their term"),
        ("S0 [{2 101} {1 102}]", 1, "name their term"),
        ("S1: 1.1 2.1 3.2", 1, "counted in each term"),
        ("* S1: 1\n* S2: 1\nS3: 1", 2, "the word `leader`"),
        ("index 1 2\nS1: 1 1\nindex 2\nS2: 1", 3, "the same index"),
        ("S0 [{Term:1 Index:1}]\nS1 [{Term:1 Index:2}]", 2, "the same index"),
        ("S0 [{Term:1 Index:1} {Term:1 Index:3}]", 1, "without a gap"),
        ("S1: 0 1 1", 1, "terms from 1"),
        ("S1: 5\nterm 4", 2, "terms from 1"),
        ("S1:\nterm 3\n1 1", 3, "a row such as"),
        ("S1: 1 leader S2: 1", 1, "a row such as"),
        ("S1: 1 1 (old leader)", 1, "a row such as"),
        ("S1: 1 1 (down for 2 terms)", 1, "a row such as"),
        ("S1: 1 1 votedFor=2", 1, "a row such as"),
        ("S1: 1 (lost) 2", 1, "a row such as"),
        ("S1: [1][x][2]", 1, "a row such as"),
        ("S1: 1 commit -1", 1, "a row such as"),
        ("S1: 1 commit=-1", 1, "a row such as"),
        ("S1: 1 1\n    x y", 2, "a row such as"),
        ("S1: 1x3", 1, "a row such as"),
        ("S1: 1 ~~2~~", 1, "a row such as"),
        ("S1 term: 3 1 1", 1, "a row such as"),
        ("S1: 1\n// S2: 1", 2, "a row such as"),
    ] {
        let error = understood(text);
        if !error.contains(expected) || !error.ends_with(&format!("in line {line}.")) {
            wrong.push((text, error));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn only_what_was_typed_is_written() {
    let file = json!({ "logs": "S1: 1 2(X=3) leader; S2: 1 term 4; S3:; commit 1" });
    let logs = json!({
        "S1": { "entries": [1, { "term": 2, "command": "X=3" }], "commit": 1, "leader": true },
        "S2": { "entries": [1], "term": 4 },
        "S3": { "entries": [] },
    });
    assert_eq!(expanded_for_run(&file), Ok(Some(json!({ "logs": logs, "servers": 3 }))));
}

#[test]
fn an_assignment_runs_as_a_put_and_any_other_command_as_a_no_op() {
    let played = |entry| {
        let file = json!({ "format": 1, "logs": { "S1": [entry] } }).to_string();
        Scenario::from_json(&file).map(|it| it.setup)
    };
    let put = played(json!({ "term": 1, "key": "x", "value": "3" })).expect("valid");
    for command in ["x=3", "x ← 3", "x<-3", "x := 3"] {
        assert_eq!(played(json!({ "term": 1, "command": command })).as_ref(), Ok(&put));
    }
    for command in ["add", "x+=3", "x-=3", "x==3", "x=", "x=1, y=2"] {
        assert_eq!(played(json!({ "term": 1, "command": command })), played(json!(1)));
    }
    assert!(played(json!({ "term": 1, "command": "x=3", "key": "y" })).is_err());
}
