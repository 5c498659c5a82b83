//! Traces of real servers: lines are missing, and the members change.

use crate::written::{codes, jsonl, judged};
use kvraft_core::types::NodeId;
use kvraft_debugger::evidence::GrowingRun;

/// S1 leads term 2 among three, with the vote of S2, which has acknowledged its entry.
const LED: &str = r#"run first=1 live=true; start s=1 t=0; gap s=1; start s=2; gap s=2
    state s=1 term=1 vote=-1 role=follower commit=0 applied=0 base=0 from=1 log=[]
    state s=2 term=1 vote=-1 role=follower commit=0 applied=0 base=0 from=1 log=[]
    members s=1 voters=[1,2,3]; state s=1 term=2 vote=1 role=candidate; persist s=1
    send m=1 s=1 to=2 rpc=vote term=2; receive m=1; state s=2 term=2 vote=1; persist s=2
    answer m=1 term=2 ok=true; back m=1; state s=1 role=leader from=1 log=["2:a"] match=[1,0,0]
    send m=2 s=1 to=2 rpc=append term=2 prevLogIndex=0 entries=["2:a"]; receive m=2
    state s=2 from=1 log=["2:a"]; persist s=2; answer m=2 term=2 ok=true; back m=2;"#;

/// S2 is a candidate in term 3, and has the vote of S1.
const ASKED: &str = r#"state s=2 term=3 vote=2 role=candidate
    send m=3 s=2 to=1 rpc=vote term=3; back m=3 reply={"term":3,"ok":true};"#;

/// The code of a finding, and lines after [`LED`] in which `<guilty|innocent>` makes the difference.
const CASES: &[(&str, &str)] = &[
    ("elected-by-too-few", "members s=2 voters=[1,2,3<,4|>]; ASKED state s=2 role=leader"),
    (
        "elected-by-too-few",
        "members s=2 voters=[1,2] outgoing=[2,3,<4|1>]; ASKED state s=2 role=leader",
    ),
    (
        "elected-by-too-few",
        "members s=2 voters=[1,2,3,4]; ASKED <|gap s=2; members s=2 voters=[1,2,3,4]>
        state s=2 term=3 role=leader",
    ),
    ("committed-unconfirmed", r#"state s=1 keep=1 log=["2:b"]; state s=1 commit=<2|1>"#),
    (
        "committed-unconfirmed",
        r#"state s=1 keep=1 log=["2:b"]; <|members s=1 voters=[1,2,3]>; state s=1 commit=2"#,
    ),
    ("match-unconfirmed", "state s=1 match=[1,<0,1|1,0>]"),
    (
        "committed-other",
        r#"state s=1 commit=1; gap s=2; state s=2 term=2 commit=1 from=1 log=[<|"2:a",>"2:b"]"#,
    ),
    (
        "entries-unsaved",
        r#"send m=3 s=1 to=2 rpc=append term=2 prevLogIndex=1 entries=["2:b"]; state s=2 commit=0
        receive m=3; state s=2 keep=1 log=["2:b"]; <|gap s=2>
        state s=2 term=2 from=1 log=["2:a","2:b"]; answer m=3 term=2 ok=true"#,
    ),
    // In its last lines, which are missing, a later leader may have cut its log.
    (
        "entries-lost",
        "gap s=2; crash s=2; start s=2; gap s=2; state s=2 term=<2|3> vote=1 from=1 log=[]",
    ),
    // A heartbeat that has not arrived is no excuse.
    (
        "entries-lost",
        r#"crash s=2; start s=2; send m=3 s=1 to=2 rpc=append term=2 prevLogIndex=1; <|gap s=2>
        state s=2 term=2 vote=1 from=1 log=["1:z"]"#,
    ),
    (
        "applied-first",
        r#"apply s=1 index=1 text=a; crash s=2; start s=2; state s=2 term=2 vote=1 applied=0 base=0 from=1 log=["2:a","2:b"]
        <|gap s=2>; apply s=2 index=2 text=b"#,
    ),
];

fn found_after(lines: &str) -> Vec<&'static str> {
    codes(&judged(&jsonl(&format!("{LED}{}", lines.replace("ASKED", ASKED)))))
}

#[test]
fn each_mistake_is_found_and_its_twin_with_a_gap_or_other_members_is_not() {
    for (code, lines) in CASES {
        let [before, guilty, innocent, after] =
            lines.split(['<', '|', '>']).collect::<Vec<_>>()[..]
        else {
            panic!("{lines}")
        };
        let [guilty, innocent] =
            [guilty, innocent].map(|one| found_after(&format!("{before}{one}{after}")));
        assert!(guilty.contains(code) && innocent.is_empty(), "{guilty:?}, {innocent:?}: {lines}");
    }
}

#[test]
fn a_store_after_unknown_commands_has_only_the_keys_that_are_told() {
    let store_after = |told: &str| {
        let mut run = GrowingRun::new();
        let lines = format!(
            "{LED} apply s=1 index=1 text=put_x=1; store index=9 {told}; state s=1 applied=9"
        );
        run.push(&jsonl(&lines).replace("put_x", "put x")).expect("it is a trace");
        run.seek(usize::MAX);
        let store = run.store(NodeId(1));
        (store.values, store.is_whole)
    };
    let y = vec![("y".to_owned(), "2".to_owned())];
    assert_eq!(store_after(r#"values={"y":"2"}"#), (y.clone(), true));
    assert_eq!(store_after(r#"values={"y":"2"} whole=false"#), (y, false));
}
