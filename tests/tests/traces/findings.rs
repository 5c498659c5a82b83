//! Each finding, beside the nearest run that must not be accused.

use crate::written::{codes, jsonl, judged};
use kvraft_core::check::Property;
use kvraft_debugger::evidence::Standing;

const STARTED: &str = "run servers=3 first=0 messages=all; start s=0 t=0; start s=1; start s=2
    state s=0 term=0 vote=-1 role=follower commit=0 log=[0]
    state s=1 term=0 vote=-1 role=follower commit=0 log=[0]
    state s=2 term=0 vote=-1 role=follower commit=0 log=[0];";

/// S0 leads term 2 with the vote of S1, which has acknowledged its entry.
const LED: &str = r#"persist s=0; state s=0 term=2 vote=0 role=candidate
    send m=1 s=0 to=1 rpc=vote term=2; receive m=1; persist s=1; state s=1 term=2 vote=0
    answer m=1 term=2 ok=true; back m=1; persist s=0; state s=0 role=leader log=[0,"2:a"] match=[0,0,0]
    send m=2 s=0 to=1 rpc=append term=2 prevLogIndex=0 entries=["2:a"]; receive m=2
    persist s=1; state s=1 log=[0,"2:a"]; answer m=2 term=2 ok=true; back m=2;"#;

/// The code of a finding, and lines after [`LED`] in which `<guilty|innocent>` makes the difference.
const CASES: &[(&str, &str)] = &[
    ("voted-twice", "send m=3 s=2 to=1 rpc=<vote|prevote> term=2; answer m=3 ok=true"),
    ("voted-twice", "send m=3 s=2 to=1 rpc=vote term=2 isPreVote=<false|true>; answer m=3 ok=true"),
    (
        "voted-twice",
        "send m=3 s=2 to=1 rpc=vote term=2; receive m=3; <|crash s=1; start s=1>; answer m=3 ok=true",
    ),
    (
        "asked-and-voted",
        "crash s=1; start s=1 life=2; send m=3 s=1 to=2 rpc=vote term=2 life=<2|1>",
    ),
    ("two-leaders", "<|test ok=true>; leader s=2 term=2"),
    ("elected-by-too-few", "state s=<2|0> term=3 role=leader"),
    ("sent-unelected", "send m=3 s=0 to=1 rpc=append term=<3|2>"),
    ("told-unelected", "told s=0 term=<3|2> leader=true"),
    ("entries-differ", r#"state s=2 term=2 log=[0,<"2:b"|2>]"#),
    ("logs-differ", r#"state s=0 keep=2 log=["2:b"]; state s=2 log=[0,<1|2>,"2:b"]"#),
    (
        "leader-removed",
        "send m=3 s=2 to=0 rpc=append; receive m=3; state s=0 <|term=3 role=follower> log=[0]",
    ),
    (
        "cut-without-conflict",
        "send m=3 s=2 to=1 rpc=append; receive m=3; state s=1 term=<2|3> log=[0]",
    ),
    ("committed-cut", "state s=0 commit=1; state s=1 <from=0 log=[0]|base=1 from=1 log=[2]>"),
    ("committed-early", r#"state s=0 keep=2 log=["2:b"] commit=<2|1>"#),
    ("committed-other", r#"state s=0 commit=1; state s=2 log=[0,"1:z"] commit=<1|0>"#),
    ("commit-beyond-log", "state s=1 commit=<2|1>"),
    (
        "committed-missing",
        "state s=0 commit=<1|0>; send m=3 s=2 to=1 rpc=vote term=3; answer m=3 ok=true; back m=3; state s=2 term=3 role=leader",
    ),
    (
        "old-term-counted",
        "state s=0 term=4 role=candidate; send m=3 s=0 to=1 rpc=vote term=4; answer m=3 ok=true; back m=3; state s=0 role=leader; <|state s=2 log=[0,2]>; state s=0 commit=1",
    ),
    (
        "stale-candidate",
        "send m=3 s=2 to=1 rpc=vote term=3 lastLogIndex=5 lastLogTerm=<1|2>; persist s=1; state s=1 term=3 vote=2; answer m=3 ok=true",
    ),
    ("match-wrong", "state s=0 match=[1,1,<1|0>]"),
    ("term-went-back", "state s=2 term=2; <|crash s=2; start s=2>; state s=2 term=1"),
    ("commit-went-back", "state s=0 commit=1; state s=0 commit=0 <|base=1 from=1 log=[2]>"),
    ("applied-other", "apply s=0 index=1 text=a; apply s=1 index=1 <text=b|>"),
    ("applied-again", "apply s=0 index=1; <|crash s=0; start s=0>; apply s=0 index=1"),
    (
        "applied-gap",
        "apply s=1 index=1; apply s=1 index=2; apply s=0 index=1; <|apply s=0 index=2 snapshot=true>; apply s=0 index=3",
    ),
    ("applied-gap", "<propose s=0 index=2|>; apply s=0 index=1; apply s=0 index=3; test ok=false"),
    ("old-snapshot", "apply s=0 index=5; apply s=0 index=<3|7> snapshot=true; test ok=false"),
    (
        "vote-not-durable",
        "send m=3 s=2 to=1 rpc=vote term=3; <|persist s=1>; state s=1 term=3 vote=2; answer m=3 ok=true",
    ),
    (
        "entries-unsaved",
        "send m=3 s=0 to=1 rpc=append term=2 prevLogIndex=1 entries=[2]; state s=1 keep=2 log=[2]; <|persist s=1>; answer m=3 ok=true",
    ),
    ("term-lost", "crash s=1; start s=1; state s=1 term=0; state s=1 term=<1|2> log=[0,2]"),
    ("vote-lost", "crash s=1; start s=1; state s=1 term=<2|3> vote=null"),
    (
        "vote-lost",
        "send m=3 s=1 to=2 rpc=vote term=1; persist s=2; state s=2 term=1 vote=1; answer m=3 ok=true; start s=2; state s=2 term=1 vote=<-1|1>",
    ),
    ("entries-lost", "crash s=1; start s=1; state s=1 term=2 log=[0<|,2>]"),
    ("no-leader", "crash s=0; <|cut from=1 to=2>; test t=5000 ok=false"),
    (
        "no-leader",
        "crash s=0; <|send t=2500 m=3 s=0 to=1 rpc=append term=2; receive m=3>; test t=5000 ok=false",
    ),
    (
        "round-differs",
        "send m=3 s=2 to=0 rpc=vote term=3 lastLogIndex=0; send m=4 s=2 to=1 rpc=vote term=3 lastLogIndex=<1|0>",
    ),
    (
        "never-replies",
        "send m=3 to=0 rpc=request; receive m=3; <|answer m=3>; test t=9000 ok=false",
    ),
    (
        "slow-start",
        "propose s=0 t=10; send t=<90|11> m=3 s=0 to=1 rpc=append term=2; test name=TestSpeed4A ok=false",
    ),
    ("stall-lock", "<stall|say> why=lock s=1"),
    (
        "not-linearizable",
        "call client=1 call=0 return=5 op=put key=x value=a answer=ok; call client=2 call=<6|4> return=9 op=get key=x answer=no-key",
    ),
];

fn found_after(lines: &str) -> Vec<&'static str> {
    codes(&judged(&jsonl(&format!("{STARTED}{LED}{lines}"))))
}

/// Each case as its code, its guilty trace and its innocent one.
pub fn twins() -> impl Iterator<Item = (&'static str, [String; 2])> {
    CASES.iter().map(|(code, lines)| {
        let [before, guilty, innocent, after] =
            lines.split(['<', '|', '>']).collect::<Vec<_>>()[..]
        else {
            panic!("{lines}")
        };
        (*code, [guilty, innocent].map(|one| jsonl(&format!("{STARTED}{LED}{before}{one}{after}"))))
    })
}

#[test]
fn each_mistake_is_found_and_its_innocent_twin_is_not() {
    let mut wrong = Vec::new();
    for ((code, traces), (_, lines)) in twins().zip(CASES) {
        let [guilty, innocent] = traces.map(|trace| codes(&judged(&trace)));
        if !guilty.contains(&code) || !innocent.is_empty() {
            wrong.push(format!("{code}: {guilty:?} and {innocent:?} in {lines}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

fn repeated(lines: &str) -> String {
    (10..70).map(|number| lines.replace('#', &number.to_string())).collect()
}

#[test]
fn a_refusal_repeats_only_if_the_leader_has_heard_the_one_before() {
    let send = "send m=# s=0 to=2 rpc=append term=2 prevLogIndex=1 entries=[2];";
    let refuse = "answer m=# term=2 ok=false; back m=#;";
    assert_eq!(found_after(&repeated(&format!("{send}{refuse}"))), ["same-refusal"]);
    assert!(found_after(&(repeated(send) + &repeated(refuse))).is_empty());
}

#[test]
fn a_killed_server_has_a_second_to_stop() {
    let sends = repeated("send m=# s=0 to=2 rpc=append term=2;");
    assert_eq!(found_after(&format!("crash s=0; say t=1500; {sends}")), ["killed-sends"]);
    assert!(found_after(&format!("crash s=0; say t=500; {sends}")).is_empty());
}

#[test]
fn a_double_vote_names_the_variable_its_place_and_the_causes_that_remain() {
    let again =
        "state s=1 vote=-1 at=raft.go:9; send m=3 s=2 to=1 rpc=vote term=2; answer m=3 ok=true";
    let named = STARTED.replace("run ", r#"run names={"vote":"myVote"} "#);
    let review = judged(&jsonl(&format!("{named}{LED}{again}")));
    let found = &review.violations[0];
    assert_eq!(
        found.headline.sentence.to_string(),
        "S1 voted twice in term 2: for S0, then for S2."
    );
    let clue = found.clue.as_ref().expect("the variable is traced").sentence.to_string();
    assert_eq!(clue, "In between, `myVote` changed from 0 to -1 in the same term.");
    assert_eq!(found.at.as_deref(), Some("raft.go:9"));
    let open = found.suspects().filter(|suspect| suspect.ruled_out.is_none());
    let open: Vec<_> = open.map(|suspect| suspect.cause.title.code).collect();
    assert_eq!(open, ["cause-vote-cleared", "cause-heartbeat-clears"]);
}

#[test]
fn a_leader_with_another_entry_is_shown_by_that_entrys_term() {
    let lines = "state s=0 commit=1; state s=2 term=3 role=leader log=[0,1]";
    let review = judged(&jsonl(&format!("{STARTED}{LED}{lines}")));
    let clue = review.violations.last().and_then(|found| found.clue.as_ref());
    assert_eq!(clue.expect("the log is traced").sentence.to_string(), "`log[1].Term` was 1.");
}

#[test]
fn traced_disks_are_not_called_missing() {
    let promises = judged(&jsonl("persist s=0")).standings;
    let disks = promises.iter().find(|(property, _)| *property == Property::DurablePromises);
    assert!(
        matches!(disks, Some((_, Standing::Untold(reason))) if reason.code == "untold-promises")
    );
}

#[test]
fn a_panic_is_named_once() {
    let review = judged(r#"{"e":"stall","why":"panic","text":"panic: no"}"#);
    assert_eq!(review.notes[0].headline.sentence.to_string(), "The program panicked: no");
}

#[test]
fn naming_the_leader_in_voted_for_is_no_vote() {
    let lines = |role| {
        let both = "state s=0 term=1 vote=0 role=candidate; state s=1 term=1 vote=1";
        jsonl(&format!("{STARTED}{both} role={role}; state s=0 vote=1 role=follower"))
    };
    assert_eq!(codes(&judged(&lines("candidate"))), ["asked-and-voted"]);
    assert!(codes(&judged(&lines("leader"))).is_empty());
}

#[test]
fn a_promise_without_facts_does_not_hold() {
    for (property, standing) in judged(&jsonl("leader s=0 term=1; leader s=1")).standings {
        if property == Property::ElectionSafety {
            assert_eq!(standing, Standing::Holds(1));
        } else {
            assert!(matches!(standing, Standing::Untold(_)), "{property}");
        }
    }
}
