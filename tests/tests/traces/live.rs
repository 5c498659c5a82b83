//! The lines of a live run: messages under way, pauses, calls, stores and members.

use crate::growing::{grown, standing};
use crate::written::{codes, jsonl, judged};
use kvraft_core::check::Property;
use kvraft_core::types::NodeId;
use kvraft_debugger::evidence::{self, GrowingRun, Standing};
use serde_json::json;

const LIVE: &str = "run test=Live live=true servers=3 first=0 messages=all
    start t=0 s=0; start s=1; start s=2;";

fn live(lines: &str) -> GrowingRun {
    grown(&jsonl(&format!("{LIVE}{lines}")))
}

fn apply(server: u32, index: u32, text: &str) -> String {
    json!({ "e": "apply", "s": server, "index": index, "text": text }).to_string() + "\n"
}

/// The store of a server after the last line, such as `y=2 x=1`.
fn store(run: &mut GrowingRun, server: u32) -> String {
    run.seek(usize::MAX);
    let values = run.store(NodeId(server)).values;
    values.iter().map(|(key, value)| format!("{key}={value}")).collect::<Vec<_>>().join(" ")
}

#[test]
fn a_message_is_under_way_before_its_arrival_is_traced() {
    let mut run = live(
        "send t=10 m=7 s=0 to=1 rpc=append term=1 due=22; hold t=15 m=7; say t=5000
        release t=6000 m=7 due=6007; receive t=6007 m=7; answer m=7 ok=true due=6020; lost t=6020 m=7",
    );
    let mut after = |records: usize| {
        let flight = run.seek(3 + records).1.flights().next().copied();
        flight.map(|it| (it.is_response, it.to.map(|to| to.0), it.due, it.held))
    };
    assert_eq!(after(0), None);
    assert_eq!(after(1), Some((false, Some(1), Some(22_000), None)));
    assert_eq!(after(3), Some((false, Some(1), Some(22_000), Some(15_000))));
    assert_eq!(after(4), Some((false, Some(1), Some(6_007_000), None)));
    assert_eq!(after(5), None);
    assert_eq!(after(6), Some((true, Some(0), Some(6_020_000), None)));
    assert_eq!(after(7), None);
}

#[test]
fn a_message_that_is_never_heard_of_again_is_not_under_way_for_ever() {
    let run = live("send t=10 m=1 s=0 to=1 rpc=append; send t=3000 m=2 s=0 to=1 rpc=append");
    assert_eq!(run.stage().flights().map(|it| it.message).collect::<Vec<_>>(), [2]);
}

#[test]
fn what_is_in_force_outlasts_the_forgetting_of_its_lines() {
    let mut run = GrowingRun::with_limit(30);
    let lines = "pause t=4 s=2; pause s=1; resume s=1; cut from=0 to=2; calling client=1 op=get key=x
        send m=7 s=0 to=1 rpc=append term=1 due=22; receive m=7; answer m=7 due=30; hold m=7 response=true;";
    let applied = apply(0, 1, "put x=1") + &apply(1, 1, "put x=1") + &apply(0, 2, "append x=2");
    let later = jsonl(&"say t=7200000;".repeat(100));
    run.push(&(jsonl(&format!("{LIVE}{lines}")) + &applied + &later)).expect("it is a trace");
    assert!(run.forgotten() > 60);
    assert_eq!(run.run().records[0].time, 7_200_000_000);
    assert_eq!([1, 2].map(|id| run.stage().is_paused(NodeId(id))), [false, true]);
    assert_eq!(run.now().cuts.iter().collect::<Vec<_>>(), [&(NodeId(0), NodeId(2))]);
    let held: Vec<_> =
        run.stage().flights().map(|it| (it.message, it.is_response, it.held.is_some())).collect();
    assert_eq!(held, [(7, true, true)]);
    assert_eq!(
        run.stage().calls().iter().map(|it| (it.begun, it.ended)).collect::<Vec<_>>(),
        [(4000, None)]
    );
    run.push(&apply(0, 3, "append x=3")).expect("it is a trace");
    assert_eq!([0, 1, 2].map(|server| store(&mut run, server)), ["x=123", "x=1", ""]);
    assert!(run.store(NodeId(0)).is_whole);
}

#[test]
fn a_store_follows_from_the_commands_and_from_a_snapshot() {
    let mut run = live("");
    let texts =
        ["put x=1", r#"put "a key"="a \"b\"""#, "append x=2", "get x", "put y=5", "delete y", "7"];
    let lines: String = texts.iter().zip(1..).map(|(text, index)| apply(0, index, text)).collect();
    run.push(&(lines + &jsonl("apply s=1 index=5 snapshot=true") + &apply(2, 1, "put x=9")))
        .expect("a trace");
    let stores = [0, 1, 2].map(|server| store(&mut run, server));
    assert_eq!(stores, [r#"x=12 a key=a "b""#, r#"y=5 x=12 a key=a "b""#, "x=9"]);
    run.seek(4);
    assert_eq!(run.store(NodeId(0)).values, [("x".into(), "1".into())]);
}

#[test]
fn a_service_executes_a_call_once_whatever_its_commands_look_like() {
    let mut run = live("calling client=1 op=append key=x value=a; calling client=2 op=get key=x");
    let texts = ["{x  Get 2 1}", "{81 1 x a 2}", "{81 1 x a 2}"];
    let lines: String = texts.iter().zip(1..).map(|(text, index)| apply(0, index, text)).collect();
    run.push(&lines).expect("it is a trace");
    assert_eq!(store(&mut run, 0), "x=a");
    let again = "call client=1 call=0 return=0 op=append key=x value=a answer=ok
        calling client=1 op=append key=x value=a";
    run.push(&(jsonl(again) + &apply(0, 4, "{81 2 x a 2}"))).expect("it is a trace");
    assert_eq!(store(&mut run, 0), "x=aa");
}

#[test]
fn a_call_that_has_not_returned_yet_may_have_taken_effect() {
    let read = |value| {
        format!(
            r#"calling t=1 client=1 op=put key=x value=a; calling t=2 client=2 op=get key=x
            call t=9 client=2 call=2 return=9 op=get key=x answer={{"value":"{value}"}}"#
        )
    };
    let mut innocent = live(&read("a"));
    assert_eq!(standing(&innocent.review(), Property::Linearizability), Standing::Holds(2));
    assert_eq!(codes(&judged(&innocent.text())), [""; 0]);
    let calls: Vec<_> =
        innocent.stage().calls().iter().map(|it| (it.ended, it.answer.as_deref())).collect();
    assert_eq!(calls, [(None, None), (Some(9000), Some("a"))]);
    assert_eq!(codes(&live(&read("b")).review()), ["not-linearizable"]);

    let unannounced = grown(&jsonl(&format!("run servers=3; {}", read("a")))).review();
    let answer = standing(&unannounced, Property::Linearizability);
    assert!(matches!(answer, Standing::Untold(why) if why.code == "untold-open-calls"));
}

#[test]
fn a_person_who_hinders_progress_has_found_no_bug() {
    let lines = "send m=1 s=0 to=1 rpc=vote term=1; receive m=1; answer m=1 ok=false; back m=1
        pause s=0; pause s=1; say t=60000";
    let mut run = live(lines);
    for review in [run.review(), judged(&run.text())] {
        assert_eq!(codes(&review), [""; 0]);
        let answer = standing(&review, Property::LeaderElected);
        assert!(matches!(answer, Standing::Untold(why) if why.code == "untold-open"));
    }
    assert_eq!(
        codes(&judged(&run.text().replace(r#""live":true"#, r#""live":false"#))),
        ["no-leader"]
    );
}

#[test]
fn a_joined_run_is_judged_from_its_first_new_term_and_index() {
    let joined = r#"run joined=true servers=3 first=0 messages=all
        state t=1 s=0 term=5 role=leader commit=7 base=7 from=8 log=["5:a"]
        state s=1 term=5 role=follower commit=7 base=7 from=8 log=[]
        state s=2 term=5 role=follower commit=7 base=7 from=8 log=[]
        send m=1 s=0 to=1 rpc=append term=5 prevLogIndex=7 entries=[]; state s=0 commit=8
        send m=2 s=2 to=1 rpc=vote term=6; answer m=2 ok=false;"#;
    let after = |lines| codes(&grown(&jsonl(&format!("{joined}{lines}"))).review());
    assert_eq!(after(""), [""; 0]);
    assert!(after(r#"state s=0 keep=1 log=["5:b"] commit=9"#).contains(&"committed-early"));
    assert!(after("state s=2 term=6 role=leader").contains(&"elected-by-too-few"));
}

#[test]
fn notable_records_are_told_from_any_record_on() {
    let mut run =
        live("state s=0 term=1 role=candidate; state s=0 role=leader; propose s=0 index=1 text=a");
    let known = run.run().records.len();
    let lines =
        "apply s=0 index=1 text=a; apply s=1 index=1 text=a; pause s=1; crash s=1; start s=1
        cut from=0 to=2; state s=0 term=2 role=follower; say finding=conflict text=Oh.";
    run.push(&jsonl(lines)).expect("it is a trace");
    let kinds = |from| run.happenings(from).map(|it| it.kind).collect::<Vec<_>>().join(" ");
    assert_eq!(kinds(known), "applied paused crashed restarted cut stepped-down found");
    assert_eq!(kinds(0), format!("election elected proposed {}", kinds(known)));
    assert!(!run.stage().is_paused(NodeId(1)));
}

#[test]
fn a_growing_run_has_the_report_of_its_saved_trace() {
    let mut run = live("state t=5 s=0 term=1; say s=0 finding=no-leader text=none");
    let saved = evidence::read(&run.text()).expect("it is a trace");
    let expected = saved.report(&saved.runs[0]);
    assert_eq!(run.examine().explanations, expected.explanations);
    assert_eq!(expected.explanations[0].kind, "no-leader");
}
