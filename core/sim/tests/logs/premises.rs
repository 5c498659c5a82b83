//! What an answer about typed logs assumes, and the text that it has not used.

use super::typed;
use kvraft_sim::logs::{Larger, Moment, STEPS};
use kvraft_sim::premises::Premises;
use kvraft_sim::scenario::{Scenario, logs_with_premises};
use kvraft_sim::session::Session;
use serde_json::{Value, json};
use std::sync::Arc;

const ROWS: &str = "S1: 1 1 2\nS2: 1";

fn premises(text: &str) -> Premises {
    logs_with_premises(text).unwrap_or_else(|error| panic!("{text}\n{error}")).1
}

fn unused(text: &str) -> Vec<(u64, String)> {
    premises(text).unused.into_iter().map(|it| (it.line, it.text)).collect()
}

#[test]
fn a_server_that_is_down_neither_votes_nor_wins() {
    let logs = typed("S1: 1 1 2\nS2: 1 1\nS3: 1 (crashed)");
    let voters: Vec<_> = logs.candidates().into_iter().map(|it| it.voters).collect();
    assert_eq!((logs.electable(), voters), (vec![1], vec![vec![1, 2], vec![2]]));
    assert_eq!(typed("S1: 1 1 2\nS2: 1 1 宕机\nS3: 1 宕机").electable(), [0; 0]);
}

#[test]
fn each_way_to_mark_a_server_as_down_counts() {
    for text in [
        "S1: 1; S2: 1 down",
        "S1: 1\nS2 (crashed): 1",
        "S1: 1\nS2: 1\nS2 is down",
        "crashed: S2\nS1: 1\nS2: 1",
        "S1\n1\nS2\n1 offline",
        "S1,,1\nS2,dead,1",
        r#"{"format": 1, "logs": {"S2": {"entries": [1], "down": true}}}"#,
    ] {
        assert_eq!((premises(text).down, unused(text)), (vec![2], vec![]), "{text}");
    }
}

#[test]
fn a_remark_that_is_no_certain_crash_is_named() {
    for remark in
        ["(not crashed)", "# crashed", "crashed, restarted", "isolated", "(was down earlier)"]
    {
        let text = format!("S1: 1\nS2: 1 {remark}");
        assert!(premises(&text).down.is_empty() && unused(&text)[0].0 == 2, "{text}");
    }
    assert_eq!(unused("S1: 1 crashed S2: 1"), [(1, "crashed".to_owned())]);
}

#[test]
fn a_leader_that_is_down_appends_nothing() {
    let fate = |text| {
        let fates = Moment::of_logs(&typed(text)).fates(STEPS).expect("they obey Log Matching");
        fates.into_iter().find(|it| it.term == 2).map(|it| it.fate.word())
    };
    let logs = |mark| format!("S1: 1 leader term 3 {mark}; S2: 1 2; S3: 1 2");
    let (up, down) = (logs(""), logs("crashed"));
    assert_eq!([fate(&up), fate(&down)], [Some("open"), Some("safe")]);
}

#[test]
fn a_stated_size_counts() {
    for line in
        ["3 servers", "servers: 3", "n = 3", "A cluster of 3 nodes.", "共 3 台服务器", "# 3 peers"]
    {
        for text in [format!("{ROWS}\n{line}"), format!("{line}\n{ROWS}")] {
            let expected = Premises {
                servers: 3,
                is_size_stated: true,
                omitted: vec![3],
                ..Premises::default()
            };
            assert_eq!((premises(&text), typed(&text).base), (expected, 0), "{text}");
        }
    }
    assert_eq!(typed("S0: 1; S1: 1; 3 servers").name(3), "S2");
    assert_eq!(unused("S1: 1; S2: 1; S3: 1; 2 servers"), [(1, "2 servers".to_owned())]);
    let file = json!({ "format": 1, "servers": 5, "logs": "S1: 1\nS3: 1\n3 servers" }).to_string();
    assert_eq!((premises(&file).omitted, unused(&file).len()), (vec![2, 4, 5], 1));
}

#[test]
fn logs_that_cannot_arise_may_be_a_part_of_a_larger_cluster() {
    assert_eq!(typed("S1: 2 3 3; S2: 2 4 4").in_larger_cluster(), Larger::Yes(3));
    assert_eq!(typed("S1: 1 3; S2: 2 3").in_larger_cluster(), Larger::No);
    assert_eq!(typed("S1: 1 2 commit 2; S2: 1 3").in_larger_cluster(), Larger::Unknown);
}

#[test]
fn a_title_or_a_question_around_the_rows_is_named() {
    for line in [
        "Question 3",
        "## Question 3",
        "**Problem 2 (10 points)**",
        "Q3.",
        "Figure 7: the logs",
        "6.824 Quiz 1, 2019",
        "3. Consider these logs:",
        "(a) Which entries are committed?",
        "Can S1 become leader in term 5?",
        "S1 wins the election. What happens next?",
        "第 3 题：谁能当选？",
        "S1 和 S2 谁能当选？",
        "Exported: 2025-09-27 10:30",
        "# Exported: 2025-09-27",
        "Total,4,4,5",
        "2 servers crashed",
        "Какие записи зафиксированы?",
    ] {
        for (text, at) in [(format!("{line}\n{ROWS}"), 1), (format!("{ROWS}\n\n{line}\n"), 4)] {
            assert_eq!(logs_with_premises(&text).map(|it| it.0), Ok(typed(ROWS)), "{text}");
            assert!(matches!(&unused(&text)[..], [(line, _)] if *line == at), "{text}");
        }
    }
}

#[test]
fn a_line_that_may_be_a_mistyped_row_is_refused() {
    for line in [
        "Sever3: 1 1 2",
        "Sever 3: 1",
        "SS3 1 2",
        "Bob: 1",
        "Bob 1",
        "Bob,1,,",
        "Bob: 1(add)",
        "张三：1 1",
        "S3: one",
        "S3: 1 l 2 oops",
        "S3 has crashed",
        "- Carol: [1, 2]",
        "Who wins if S3: 1 2 joins?",
        "Question 3 S3: 1",
        "x y",
    ] {
        for (text, at) in [(format!("{line}\n{ROWS}"), 1), (format!("{ROWS}\n{line}"), 3)] {
            let error = logs_with_premises(&text).expect_err(&text).to_string();
            assert!(error.ends_with(&format!("in line {at}.")), "{text}\n{error}");
        }
    }
    assert!(logs_with_premises("S1: 1\nQuestion 3\nS2: 1").is_err());
}

#[test]
fn a_spreadsheet_is_read_with_its_empty_columns_and_its_separator() {
    for (text, columns, lines) in [
        ("sep=;\r\nserver;1;2;3\r\nS1;1;1;2\r\nS2;1;;\r\n", &[][..], 1),
        ("Report: logs;;;\n;;;\nS1;1;1;2\nS2;1;;", &[], 1),
        ("server,1,,2,3\nS1,1,,1,2\nS2,1,,,", &[3], 0),
        ("S1,,1,1,2\nS2,,1,,", &[2], 0),
        ("| S1 | 1 | | 1 | 2 |\n| S2 | 1 | | | |", &[3], 0),
        (",1,2,3\n,1,1,2\n,1,,", &[], 1),
    ] {
        let found = premises(text);
        assert_eq!((&found.empty_columns[..], found.unused.len()), (columns, lines), "{text}");
        assert_eq!(typed(text), typed(ROWS), "{text}");
    }
}

fn played(file: &Value) -> Session {
    let scenario = Scenario::from_json(&file.to_string()).expect("it is valid");
    let copy = Scenario::from_link(&scenario.to_link()).expect("it is valid");
    assert_eq!(copy.setup, scenario.setup);
    let mut session = Session::play(Arc::new(scenario));
    session.advance(0, u64::MAX);
    session
}

#[test]
fn a_new_run_begins_with_the_stated_size_and_the_marked_server_down() {
    let logs = "S1: 1 1 leader (crashed)\nS2: 1\n3 servers";
    let session = played(&json!({ "format": 1, "revision": 2, "logs": logs }));
    let logs = session.moment().expect("the run is plain").logs;
    assert_eq!((logs.servers.len(), logs.down(), logs.electable()), (3, vec![1], vec![2]));
    assert_eq!(session.world().messages().count(), 0);
}

#[test]
fn a_run_without_a_revision_obeys_such_words() {
    let session = played(&json!({ "format": 1, "logs": "S1: 1 1; S2: 1 (crashed); 5 servers" }));
    let logs = session.moment().expect("the run is plain").logs;
    assert_eq!((logs.servers.len(), logs.down()), (5, vec![2]));
}

#[test]
fn a_run_that_states_revision_1_ignores_such_words() {
    let setup = |logs: &str| {
        played(&json!({ "format": 1, "revision": 1, "logs": logs })).world().setup().clone()
    };
    assert_eq!(setup("S1: 1 1; S2: 1 (crashed); 3 servers"), setup("index 3; S1: 1 1; S2: 1"));
}
