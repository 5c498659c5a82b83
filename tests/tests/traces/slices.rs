//! Slices that leave their step: through a response, and along the call of a client.

use crate::reports::{LED, cause, path, places, report_of, steps};
use crate::written::{jsonl, source_of};
use kvraft_debugger::evidence::{self, Explanation};
use serde_json::{Value, json};

const RAFT: &str = "func (rf *Raft) AppendEntries(args *Args, reply *Reply) {
	if args.PrevLogIndex < rf.base { // 2: = < Args.PrevLogIndex Raft.base
		reply.Hint = 1 // 3: Reply.Hint =
		return
	}
	reply.Hint = len(rf.log) // 6: Reply.Hint = Raft.log
}
func (rf *Raft) replicate(peer int) {
	rf.mu.Lock()
	if reply.Hint > rf.matchIndex[peer] { // 10: = < Reply.Hint Raft.matchIndex
		rf.nextIndex[peer] = reply.Hint // 11: Raft.nextIndex = Reply.Hint
	}
}";

/// S2 refuses the same request again and again. The lists have the lines of both ends.
fn stall(before: &str, follower: &[u32], leader: &[u32]) -> String {
    let turn = format!(
        r#"send m=# s=0 to=2 rpc=append term=2 prevLogIndex=0 prevLogTerm=0 entries=[2]
        answer m=# reply={{"Term":2,"Success":false,"Hint":1}} {}; back m=#; ran m=# {};"#,
        path(follower, &[("reply", follower[1])]),
        path(leader, &[])
    );
    let turns: String = (10..20).map(|number| turn.replace('#', &number.to_string())).collect();
    let run = LED.replacen("run ", "run test=Hunt ", 1);
    jsonl(&format!("{run}{before};{turns} say finding=left-behind damage=true text=Behind."))
}

fn first(trace: &str, source: &str) -> Explanation {
    report_of(&format!("{trace}{source}")).explanations.remove(0)
}

#[test]
fn a_stall_is_one_turn_and_is_placed_at_the_end_that_could_move() {
    for (before, follower, leader, expected) in [
        ("state s=2 base=1 from=2 log=[]", &[2, 3, 4][..], &[10, 11][..], ("3", "why-responds")),
        ("", &[2, 6], &[10, 11], ("11", "why-writes")),
        ("", &[2, 6], &[10], ("10", "why-ran-before")),
    ] {
        let found = first(&stall(before, follower, leader), &source_of(RAFT));
        assert_eq!((cause(&found), places(&found)[0]), ("trail-repeats", expected));
        assert_eq!(steps(&found)[1..], ["S2 refuses the request of S0 (`Hint` 1).", "Behind."]);
        let lines: Vec<u32> = places(&found).iter().flat_map(|(line, _)| line.parse()).collect();
        assert!(lines.contains(&follower[1]), "{lines:?} lacks the hint");
        assert!(lines.iter().all(|line| follower.contains(line) || leader.contains(line)));
    }
}

#[test]
fn a_stall_may_go_on_through_many_terms() {
    let trace = (10..20).fold(stall("", &[2, 6], &[10, 11]), |trace, term| {
        trace.replacen(r#""Term":2"#, &format!(r#""Term":{term}"#), 1).replacen(
            &format!(r#""m":{term},"s":0,"to":2,"rpc":"append","term":2"#),
            &format!(r#""m":{term},"s":0,"to":2,"rpc":"append","term":{term}"#),
            1,
        )
    });
    let all = report_of(&(trace + &source_of(RAFT))).explanations;
    assert_eq!(all.iter().find(|it| it.kind == "left-behind").map(cause), Some("trail-repeats"));
}

#[test]
fn a_call_that_was_never_committed_is_explained_by_the_stall_of_raft() {
    let call = r#"send m=5 to=0 args={"Key":"k","Value":"a"}; receive m=5; propose s=0 index=2 text=k=a
        call client=1 call=0 op=put key=k value=a"#;
    let trace = stall(call, &[2, 6], &[10, 11]).replace(
        r#""left-behind""#,
        r#""never-returns","code":"tap-never-returns","facts":{"call":"x","client":"C1"}"#,
    );
    let found = first(&trace, &source_of(RAFT));
    assert_eq!((cause(&found), places(&found)[0].0), ("trail-repeats", "11"));
}

#[test]
fn only_damage_to_entries_is_put_before_a_finding_of_the_service() {
    for (damage, is_of_raft) in [
        ("state s=2 term=2 role=leader", false),
        ("state s=0 commit=1; state s=1 commit=1; state s=1 log=[0,1]", true),
        ("apply s=0 index=1; apply s=0 index=2; apply s=1 index=1; apply s=1 index=3", true),
    ] {
        let run = LED.replacen("run ", "run test=Hunt ", 1);
        let trace = jsonl(&format!("{run}; {damage}; say finding=twice damage=true text=Twice."));
        let all = report_of(&trace).explanations;
        assert_eq!(
            (&*all[0].kind, all[0].steps.len() > 1, all.len() > 1),
            ("twice", is_of_raft, true)
        );
    }
}

#[test]
fn a_refusal_without_a_hint_is_placed_where_it_returns() {
    let found =
        first(&stall("state s=2 base=1 from=2 log=[]", &[2, 4], &[10, 11]), &source_of(RAFT));
    assert_eq!(places(&found)[0], ("4", "why-ran-before"));
}

#[test]
fn a_trace_without_usable_facts_keeps_the_place_of_its_write() {
    let deep: Value = (0..10_000).map(|at| json!([900, "if", at, "a#1", "a#1 f()"])).collect();
    for flow in [json!(null), json!([[3, "do", 1, "", ""]]), json!([[3, "do"]]), json!("x"), deep] {
        let source = json!({ "e": "source", "file": "raft.go", "text": RAFT, "flow": flow });
        let found =
            first(&stall("state s=2 base=1 from=2 log=[]", &[2, 3], &[]), &source.to_string());
        assert_eq!(places(&found), [("3", "why-responds")]);
    }
}

#[test]
fn a_response_of_an_old_term_is_placed_at_the_lock_if_nothing_checks_the_term() {
    let trace = jsonl(&format!(
        "{LED} state s=0 next=[2,2,2]; send m=3 s=0 to=2 rpc=append term=1; back m=3
         state s=0 next=[2,2,1] m=3 response=true lock=raft.go:9 {}",
        path(&[9, 10, 11], &[("next", 11)])
    ));
    let all = report_of(&(trace + &source_of(RAFT))).explanations;
    let found = all.iter().find(|one| one.kind == "old-response-used").expect("it is found");
    assert_eq!(places(found)[..2], [("9", "why-needs-recheck"), ("10", "why-needs-check")]);
}

#[test]
fn a_joined_source_file_keeps_the_facts_of_the_trace() {
    let trace = stall("", &[2, 6], &[10]) + &source_of(RAFT);
    let mut file = evidence::read(&trace).expect("it is a trace");
    file.add_source("raft.go", RAFT).expect("it is the same file");
    let report = file.report(&file.runs[0]);
    assert_eq!(places(&report.explanations[0]), places(&first(&trace, "")));
}

/// The lines for a vote of a node for a shorter log, if these lines of a function `f` ran.
fn lines_of_vote(flow: &Value, ran: &[u32]) -> Vec<String> {
    let trace = jsonl(&format!(
        "{} send m=9 s=2 to=1 rpc=vote term=3 lastLogIndex=0 lastLogTerm=0; receive m=9
         persist s=1; state s=1 term=3 vote=2; answer m=9 term=3 ok=true {}",
        LED.replacen("run ", "run nodes=true ", 1),
        path(ran, &[])
    ));
    let source = json!({ "e": "source", "file": "raft.go", "text": RAFT, "flow": flow });
    let all = report_of(&format!("{trace}{source}")).explanations;
    let found = all.iter().find(|one| one.kind == "stale-candidate").expect("it is found");
    places(found).iter().map(|(line, _)| (*line).to_owned()).collect()
}

#[test]
fn the_only_caller_in_a_node_is_not_shown_unless_it_ran() {
    let flow = json!([
        [1, "func", 0, "f()", ""],
        [2, "do", 1, "Reply.VoteGranted", ""],
        [8, "func", 0, "main()", ""],
        [9, "do", 3, "", "f()"]
    ]);
    assert_eq!(lines_of_vote(&flow, &[2]), ["2"]);
}

#[test]
fn an_exit_in_the_line_of_its_condition_is_not_taken_if_the_function_goes_on() {
    let flow = json!([
        [1, "func", 0, "f()", ""],
        [2, "if", 1, "", ""],
        [2, "exit", 2, "Reply.VoteGranted", ""],
        [3, "exit", 1, "Reply.VoteGranted", ""]
    ]);
    assert_eq!(lines_of_vote(&flow, &[2]), ["2"]);
    assert_eq!(lines_of_vote(&flow, &[2, 3]), ["3"]);
}

#[test]
fn a_write_of_another_function_counts_only_if_it_ran_before_the_read() {
    let flow = json!([
        [1, "func", 0, "f()", ""],
        [2, "do", 1, "Reply.VoteGranted", "Raft.x"],
        [8, "func", 0, "g()", ""],
        [9, "do", 3, "Raft.x", ""]
    ]);
    assert!(lines_of_vote(&flow, &[9, 2]).contains(&"9".into()));
    assert_eq!(lines_of_vote(&flow, &[2, 9]), ["2"]);
}

#[test]
fn the_last_reply_to_a_call_that_never_returns_is_not_called_its_cause() {
    let trace = jsonl(&format!(
        r#"run servers=3 first=0 test=Hunt; send t=1 m=2 to=0 args={{"Key":"k","Value":"a"}}; receive m=2
        answer m=2 {}; back m=2; call client=1 call=0 op=put key=k value=a
        say t=9 finding=never-returns damage=true text=Never. code=tap-never-returns facts={{"call":"x","client":"C2"}}"#,
        path(&[11, 14], &[])
    ));
    let found = first(&trace, &source_of(SERVICE));
    assert_eq!(places(&found)[0].0, "14");
    assert!(found.steps.iter().all(|step| !step.is_cause), "{:?}", steps(&found));
}

const SERVICE: &str = "func (kv *KV) apply(op Op) {
	if op.Number != kv.latest[op.Client] { // 2: = == Op.Number KV.latest
		kv.data[ // 3: KV.data = Op.Key Op.Value
			op.Key, // 4: [] = Op.Key
	}
	if waiter.id == op.Id { // 6: = == waiter.id Op.Id
		waiter.done <- true // 7: <-bool = waiter.done
	}
}
func (kv *KV) Request(op Op, reply *Reply) {
	if !kv.leads { // 11: = KV.leads
		kv.rf.Start(op) // 12: = Start()
	}
	reply.Err = OK // 14: Reply.Err =
}
func (kv *KV) Put() Err {
	if reply.Err == ErrVersion && isLost { // 17: = == Reply.Err isLost#1
		return ErrMaybe
	}
	return reply.Err // 20: KV.Put() = Reply.Err
}";

#[test]
fn a_finding_of_the_service_follows_its_call() {
    let asks = |m| format!(r#"send m={m} to=0 args={{"Key":"k","Value":"a"}}; receive m={m}"#);
    let logs = |at: u32, text, lines: &[u32]| {
        let applies =
            format!("apply s=0 index={at} text={text}; ran s=0 index={at} {}", path(lines, &[]));
        format!("{}; propose s=0 index={at} text=k=a; {applies}; answer m={at};", asks(at))
    };
    let (done, back) = (&[2, 3, 6, 7], format!("back m=2; ran m=2 {}", path(&[17, 20], &[])));
    let unlogged = format!("propose s=1 text=b; {}; answer m=2 {};", asks(2), path(&[11, 14], &[]));
    for (lines, call, read, expected) in [
        (logs(2, "b", done), "op=append answer=OK", "", ("trail-displaced", "6")),
        (
            logs(1, "k=a", done) + &logs(2, "k=a", done),
            "op=append answer=OK",
            "aa",
            ("trail-executed-twice", "2"),
        ),
        (logs(2, "k=a", &[2, 6, 7]), "op=append answer=OK", "", ("trail-skipped", "2")),
        (unlogged, "op=append answer=OK", "", ("trail-unlogged", "11")),
        (
            logs(1, "k=a", done) + &logs(2, "k=a", &[2]),
            "op=put version=0 answer=ErrVersion",
            "a",
            ("trail-denied", "17"),
        ),
    ] {
        let trace = jsonl(&format!(
            r#"run servers=3 first=0 test=Hunt; say t=1; {lines} {back}
            say t=9 finding=lost damage=true text=Lost.; call client=1 call=0 return=2 key=k value=a {call}
            call client=2 call=8 return=9 op=get key=k answer={{"value":"{read}"}}"#
        ));
        let found = first(&trace, &source_of(SERVICE));
        assert_eq!((cause(&found), places(&found)[0].0), expected);
        let mut placeless = found.clone();
        placeless.places.clear();
        assert_eq!(placeless.cause_keys().0, [expected.0]);
        assert!(
            steps(&found).iter().any(|step| step.starts_with("C1 calls")),
            "{:?}",
            steps(&found)
        );
    }
}

#[test]
fn a_wrong_read_is_shown_with_the_write_that_it_contradicts_on_the_key_that_the_test_names() {
    let calls = r#"call client=1# call=0 return=1000 op=put key=k# value=a answer=OK
        call client=1# call=2000 return=3000 op=put key=k# value=b answer=OK
        call client=2# call=4000 return=5000 op=get key=k# answer={"value":"a"};"#;
    for key in ["3", "4"] {
        let both = calls.replace('#', "3") + &calls.replace('#', "4");
        let found = first(&jsonl(&format!("run; {both} test ok=false text=Get(k{key})")), "");
        let expected = "`get k#` of C2# returned `a` at 5.000 s, although `put k# b` of C1# had returned `OK` at 3.000 s, before it began.";
        assert_eq!(found.cause.map(|it| it.sentence.to_string()), Some(expected.replace('#', key)));
    }
}

#[test]
fn a_read_that_has_an_append_twice_says_so_and_shows_both_copies_in_the_log() {
    let cause = |applies: &str, other: &str, read: &str| {
        let found = first(
            &jsonl(&format!(
                r#"run servers=3 first=0; {applies} {other}
                call client=1 call=2 return=3 op=append key=k value=c1 answer=OK
                call client=2 call=4 return=5 op=get key=k answer={{"value":"{read}"}}; test ok=false"#
            )),
            "",
        );
        (found.cause.as_ref().map_or_default(|it| it.sentence.to_string()), steps(&found))
    };
    let twice = "`get k` of C2 returned `c1c1`. So `append k c1` took effect twice, although C1 called it once.";
    assert_eq!(cause("", "", "c1c1").0, twice);
    let (told, steps) =
        cause("apply s=0 index=1 text=k=c1; apply s=0 index=2 text=k=c1;", "", "c1c1");
    assert_eq!(told, format!("{twice} It is in the log at indexes 1 and 2, as after a retry."));
    assert_eq!(steps.iter().filter(|step| step.contains("applies")).count(), 2, "{steps:?}");
    // Another write may have made the second copy.
    for (value, read) in [("c1", "c1c1c1"), ("c1x", "c1c1"), ("c", "c1c1")] {
        let other =
            format!("call client=3 call=0 return=1 op=append key=k value={value} answer=OK;");
        assert!(!cause("", &other, read).0.contains("twice"), "{value}");
    }
}

#[test]
fn a_value_that_no_call_wrote_is_a_violation_in_a_hunt_of_nodes() {
    for (test, count) in [("Hunt nodes=true", 1), ("TestBasic", 0)] {
        let review = crate::written::judged(&jsonl(&format!(
            r#"run test={test}; call client=1 call=0 return=1 op=put key=k value=long answer=OK
            call client=1 call=2 return=3 op=get key=k answer={{"value":"lo"}}; test ok=true"#
        )));
        assert_eq!(review.violations.len(), count);
    }
}

#[test]
fn the_encoder_of_a_service_does_not_hide_that_of_raft() {
    let source = "func (rf *Raft) persist() {
	e.Encode(rf.log) // 2: = Encode() Raft.log
}
func (kv *KV) snapshot() {
	e.Encode(kv.data) // 5: = Encode() KV.data
}";
    let trace =
        jsonl(&format!(r#"{LED} crash s=1; start s=1; state s=1 term=2 vote=-1 log=[0,"2:a"]"#));
    assert_eq!(places(&first(&trace, &source_of(source)))[0], ("2", "why-needs-encoding"));
}
