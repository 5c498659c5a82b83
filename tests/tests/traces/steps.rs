//! Each wrong step beside its innocent twin, and each freedom that a correct Raft may use.

use crate::written::{codes, jsonl, judged};
use kvraft_debugger::evidence::{Finding, Harm, Review};

/// S0 leads term 2 with the log `[1, 2]`. S1 has voted for it and has both entries; S2 is in term 1
/// and has the first.
pub const LED: &str = "run servers=3 first=0 messages=all; start s=0 t=0; start s=1; start s=2
    state s=0 term=1 vote=-1 role=follower commit=0 base=0 log=[0,1]
    state s=1 term=1 vote=-1 role=follower commit=0 base=0 log=[0,1]
    state s=2 term=1 vote=-1 role=follower commit=0 base=0 log=[0,1]
    saved s=0 term=2 vote=0 role=candidate
    vote 0-1 2 1@1; saved s=1 term=2 vote=0; yes 2; back
    state s=0 role=leader next=[2,2,2] match=[0,0,0]
    persist s=0 term=2 vote=0 last=2 lastTerm=2; state s=0 log=[0,1,2]
    append 0-1 2 1@1 entries=[2]; saved s=1 log=[0,1,2]; yes 2; back
    state s=0 next=[2,3,2] match=[0,2,0];";

/// S0 is elected again, in term 4. Its last entry is still that of term 2.
const AGAIN: &str = "saved s=0 term=4 role=candidate; vote 0-1 4 2@2; saved s=1 term=4; yes 4; back
    state s=0 role=leader match=[0,0,0];";
/// S1 is elected in term 3 by S2, and appends an entry.
const OTHER: &str =
    "saved s=1 term=3 vote=1 role=candidate; vote 1-2 3 2@2; saved s=2 term=3 vote=1
    yes 3; back; saved s=1 role=leader log=[0,1,2,3];";
/// S0 commits both entries, and replaces them by a snapshot.
const COMPACT: &str = "state s=0 commit=2; saved s=0 base=2 from=2 log=[2];";
/// S2 is a candidate of term 3, with its short log.
const SHORT: &str = "saved s=2 term=3 vote=2 role=candidate;";
/// S1 is a candidate of term 3.
const RUNS: &str = "saved s=1 term=3 vote=1 role=candidate;";

/// The code of a sentence, and lines after [`LED`] in which `<guilty|innocent>` makes the difference.
#[rustfmt::skip]
const WRONG: &[(&str, &str)] = &[
    ("term-not-adopted", "append 0-2 2 0@0; <yes 1|saved s=2 term=2; yes 2>"),
    ("term-not-adopted", "state s=2 role=<candidate|follower>; RUNS vote 1-2 3 2@2; no 1"),
    ("response-term-ignored", "SHORT append 0-2 2 2@2; no 3; back; saved s=0 role=follower <|term=3 vote=-1>; state s=0 t=90"),
    ("response-term-ignored", "SHORT append 0-2 2 1@1; no 3; back; <state s=0 next=[2,3,1] m=# response=true|>; state s=0 t=90"),
    ("old-request-accepted", "SHORT append 0-2 2 0@0; <yes 2|no 3>"),
    ("old-request-accepted", "SHORT append 0-2 2 1@1 entries=[2]; <saved s=2 log=[0,1,2]|>; no 3"),
    ("stale-candidate", "SHORT vote 2-1 3 1@1; saved s=1 term=3 <vote=2; yes|vote=-1; no> 3"),
    ("stale-candidate", "COMPACT SHORT vote 2-0 3 1@1; saved s=0 term=3 role=follower <vote=2; yes|vote=-1; no> 3"),
    ("vote-not-recorded", "RUNS vote 1-2 3 2@2; saved s=2 term=3 <|vote=1>; yes 3"),
    ("own-vote-not-recorded", "saved s=2 term=3 role=candidate <|vote=2>; vote 2-1 3 1@1"),
    ("vote-changed", "saved s=1 vote=-1 <|term=3>"),
    ("vote-changed", "saved s=0 vote=-1 <|term=3 role=follower>"),
    ("vote-refused", "RUNS vote 1-2 3 2@2; saved s=2 term=3 <; no|vote=1; yes> 3"),
    ("vote-kept", "RUNS vote 1-0 3 2@2; saved s=0 term=3 role=follower <; no|vote=1; yes> 3"),
    ("led-without-votes", "RUNS vote 1-2 3 2@2; saved s=2 term=3 vote=1; yes 3; <|back>; state s=1 role=leader"),
    ("last-entry-misstated", "RUNS vote 1-2 3 2@<3|2>"),
    ("success-without-match", "AGAIN saved s=0 log=[0,1,2,4]; append 0-2 4 1@1 entries=[2]; saved s=2 term=4 log=[0,1,2]; yes 4
        state s=0 term=5 role=follower; append 0-2 4 2@<3|2>; yes 4"),
    ("success-beyond-log", "append 0-2 2 2@2; saved s=2 term=2; <yes|no> 2"),
    ("success-without-storing", "append 0-2 2 1@1 entries=[2]; saved s=2 term=2 <|log=[0,1,2]>; yes 2"),
    ("success-without-storing", "state s=0 commit=2; append 0-1 2 2@2 commit=2; saved s=1 commit=2 base=2 from=2 log=[2]; yes 2
        saved s=0 log=[0,1,2,2]; append 0-1 2 1@1 entries=[2,2]; yes 2; back; state s=0 match=[0,<3|2>,0]"),
    ("success-with-other-entry", "start s=2; state s=2 term=1 vote=-1 log=[0,1,1]
        append 0-2 2 1@1 entries=[2]; saved s=2 term=2 <|log=[0,1,2]>; yes 2"),
    ("cut-without-conflict", "append 0-1 2 1@1; <saved s=1 log=[0,1]|>; yes 2"),
    ("cut-matching", "AGAIN append 0-1 4 1@1; <saved s=1 log=[0,1]|>; yes 4"),
    ("cut-unasked", "saved s=1 term=3 vote=1 role=candidate <log=[0,1]|>"),
    ("conflict-kept", "start s=2; state s=2 term=1 vote=-1 log=[0,1,1,null,1]
        append 0-2 2 1@1 entries=[2]; saved s=2 term=2 log=[0,1,2<,null,1|>]; yes 2"),
    ("appended-unelected", "<saved s=1 log=[0,1,2,2]; propose s=1|saved s=0 log=[0,1,2,2]; propose s=0> index=3"),
    ("prev-misstated", "append 0-2 2 1@<2|1>"),
    ("snapshot-misstated", "COMPACT snapshot 0-2 2 2@<1|2>"),
    ("commit-unchecked", "state s=0 commit=2; append 0-2 2 <0@0|1@1> commit=2; saved s=2 term=2 commit=1; yes 2"),
    ("commit-unmatched", "state s=0 commit=2; append 0-2 2 2@2 commit=2; saved s=2 term=2 <commit=1|>; no 2"),
    ("commit-untold", "state s=0 commit=2; append 0-1 2 2@2 commit=<1|2>; state s=1 commit=2; yes 2"),
    ("commit-went-back", "state s=0 commit=2; state s=0 commit=<1|2>"),
    ("commit-without-majority", "saved s=0 log=[0,1,2,2]; append 0-1 2 2@2 entries=[2]; saved s=1 log=[0,1,2,2]; yes 2; <|back>; state s=0 commit=3"),
    ("old-term-counted", "AGAIN append 0-1 4 2@2; yes 4; back; <state s=0 commit=2|>"),
    ("match-unproven", "<|append 0-2 2 1@1; saved s=2 term=2; yes 2; back>; state s=0 match=[0,2,1]"),
    ("match-not-reset", "saved s=0 term=4 role=candidate; vote 0-1 4 2@2; saved s=1 term=4; yes 4; back
        state s=0 role=leader; <|state s=0 match=[0,0,0]>; append 0-1 4 2@2; yes 4; back"),
    ("old-response-used", "send m=1 s=0 to=1 rpc=append term=2; AGAIN receive m=1; answer m=1 term=4 ok=false; back m=1
        <state s=0 next=[2,1,2] m=1 response=true|>"),
    ("answered-before-persist", "append 0-2 2 1@1 entries=[2]; persist s=2 term=2 <last=1 lastTerm=1|last=2 lastTerm=2>
        state s=2 term=2 log=[0,1,2]; yes 2"),
    ("voted-before-persist", "RUNS vote 1-2 3 2@2; persist s=2 term=3 vote=<-1|1>; state s=2 term=3 vote=1; yes 3"),
    ("acknowledged-in-unsaved-term", "append 0-2 2 0@0 entries=[1]; <state|saved> s=2 term=2; yes 2"),
    ("led-before-persist", "state s=1 term=3 vote=1 role=candidate; vote 1-2 3 2@2; saved s=2 term=3 vote=1; yes 3; back
        <state|saved> s=1 role=leader; append 1-2 3 2@2"),
    ("commit-before-persist", "<state|saved> s=0 log=[0,1,2,2]; append 0-1 2 2@2 entries=[2]; saved s=1 log=[0,1,2,2]; yes 2; back; state s=0 commit=3"),
    ("persisted-too-late", "RUNS vote 1-2 3 2@2; <state|saved> s=2 term=3 vote=1; yes 3; persist s=2"),
    ("voted-before-persist", "RUNS vote 1-2 3 2@2; persist s=2 term=3 vote=<-1|1>; state s=2 term=3 vote=1; yes 3; saved s=2 term=4 vote=2 role=candidate"),
    ("persisted-after-use", "state s=1 term=3 vote=1 role=candidate; vote 1-2 3 2@2; saved s=2 term=3 vote=1; yes 3; back
        <state|saved> s=1 role=leader; append 1-2 3 2@2; persist s=1"),
    ("snapshot-drops-suffix", "state s=0 commit=1; append 0-1 2 2@2 commit=1; state s=1 commit=1; yes 2; saved s=1 base=1 from=1 log=[1<|,2>]"),
    ("snapshot-drops-suffix", "state s=0 commit=1; snapshot 0-1 2 1@1; saved s=1 base=1 from=1 log=[1<|,2>]; yes 2"),
    ("snapshot-keeps-conflict", "start s=2; state s=2 term=1 vote=-1 commit=0 base=0 log=[0,1,1,1]
        COMPACT snapshot 0-2 2 2@2; saved s=2 term=2 commit=2 base=2 from=2 log=[2<,1|>]; yes 2"),
    ("old-snapshot-installed", "state s=0 commit=2; append 0-1 2 2@2 commit=2; state s=1 commit=2; yes 2
        snapshot 0-1 2 1@1; saved s=1 base=1 from=1 log=[1,2] <commit=1|>; yes 2"),
    ("snapshot-sent-again", "COMPACT THRICE snapshot 0-1 2 2@2; yes 2; back; END say t=<1100|900>; snapshot 0-1 2 2@2"),
    // Hints.
    ("term-hidden", "SHORT THRICE append 0-2 2 0@0; no <0|3>; END FAILS"),
    ("no-step-down", "saved s=2 term=2 vote=2 role=candidate; THRICE append 0-2 2 0@0; <|state s=2 role=follower>; yes 2; END FAILS"),
    ("leads-on", "saved s=0 term=3 vote=-1 <|role=follower>; saved s=0 term=4; saved s=0 term=5; FAILS"),
    ("refused-though-matching", "saved s=0 log=[0,1,2,2]; THRICE append 0-1 2 2@2 entries=[2]; <no|saved s=1 log=[0,1,2,2]; yes> 2; END FAILS"),
];

/// Runs without a wrong step: what a trace cannot tell, and what the paper leaves free.
#[rustfmt::skip]
const FREE: &[(&str, &str)] = &[
    ("indexes are places in the list", "saved s=0 log=[0,1,2,2]; state s=0 commit=2; saved s=0 base=2 from=2 log=[2,2] commit=0 match=[0,0,0]
        append 0-1 2 2@2 entries=[2] commit=2; saved s=1 log=[0,1,2,2] commit=2; yes 2; back; state s=0 commit=1 match=[0,1,0]"),
    ("a dead tail", "start s=2; state s=2 term=1 vote=-1 last=3 log=[0,1,1,1]
        append 0-2 2 1@1 entries=[2]; saved s=2 term=2 last=2 log=[0,1,2,1]; yes 2"),
    ("an unknown field is not false", "saved s=0 log=[0,1,2,2]; append 0-1 2 2@2 entries=[2]; saved s=1 log=[0,1,2,2]
        answer m=# term=2 Sussess=true; back; state s=0 commit=3 match=[0,3,0]"),
    ("a later state justifies a response", "send m=1 s=0 to=2 rpc=append term=2 prevLogIndex=2 prevLogTerm=2 entries=[]; receive m=1
        append 0-2 2 1@1 entries=[2]; saved s=2 term=2 log=[0,1,2]; yes 2; answer m=1 term=2 ok=true"),
    ("an earlier state justifies a response", "RUNS send m=1 s=1 to=2 rpc=vote term=3 lastLogIndex=2 lastLogTerm=2; receive m=1
        saved s=2 term=3 vote=1; saved s=2 term=4 vote=2 role=candidate; answer m=1 term=3 ok=true"),
    ("a write without facts counts for all", "RUNS vote 1-2 3 2@2; persist s=2; state s=2 term=3 vote=1; yes 3"),
    ("a lone placeholder has no index", "start s=2; state s=2 term=1 log=[0,1]
        state s=0 commit=2; snapshot 0-2 2 2@2; saved s=2 term=2 commit=2 log=[2]; yes 2; append 0-2 2 2@2; yes 2"),
    ("a placeholder keeps its index after a snapshot", "start s=2; state s=2 term=1 commit=0 from=0 log=[0]
        state s=0 commit=2; snapshot 0-2 2 2@2; saved s=2 term=2 commit=2; yes 2; append 0-2 2 2@2; yes 2"),
    ("a list keeps the last entry of its snapshot", "start s=2; state s=2 term=1 commit=1 from=0 log=[0,1,1,1]
        COMPACT snapshot 0-2 2 2@2; saved s=2 term=2 from=1 log=[0,2]; yes 2"),
    ("a heartbeat that matches is answered with no", "state s=0 commit=2; append 0-2 2 1@1 commit=2; saved s=2 term=2 commit=1; no 2"),
    ("a heartbeat is marked by an entry of term -1", "append 0-2 2 2@2 entries=[-1]; saved s=2 term=2; yes 2"),
    ("a response is ignored", "SHORT append 0-2 2 2@2; no 3; back; state s=0 t=900"),
    ("a request is ignored", "append 0-2 2 0@0; no 0"),
    ("a snapshot's response does not move nextIndex", "COMPACT snapshot 0-1 2 2@2; yes 2; back; say t=2000; snapshot 0-1 2 2@2"),
    ("a request with unknown fields may go beyond the snapshot", "COMPACT THRICE snapshot 0-1 2 2@2; yes 2; back; END
        send t=1100 m=1 s=0 to=1 rpc=append term=2 before=2; snapshot 0-1 2 2@2"),
    ("a leader resumes", "crash s=0; start s=0; state s=0 term=2 vote=0 role=follower commit=0 base=0 log=[0,1,2]; state s=0 role=leader"),
    ("matchIndex starts at the commit index", "state s=0 commit=2; AGAIN state s=0 match=[2,2,2]; append 0-1 4 2@2; yes 4; back"),
    ("all hold the old entry", "AGAIN append 0-1 4 2@2; yes 4; back; append 0-2 4 1@1 entries=[2]; saved s=2 term=4 log=[0,1,2]; yes 4; back; state s=0 commit=2"),
    ("prevLogIndex is in the snapshot", "state s=0 commit=2; append 0-1 2 2@2 commit=2; saved s=1 commit=2 base=2 from=2 log=[2]; yes 2
        append 0-1 2 1@1; yes 2; THRICE append 0-1 2 1@1; no 2; END FAILS"),
    ("a cut at a conflicting prevLogIndex", "start s=2; state s=2 term=1 vote=-1 log=[0,1,1]; append 0-2 2 2@2; saved s=2 term=2 log=[0,1]; no 2"),
    ("a cut where the leader lacks the entry", "saved s=0 log=[0,1,2,2]; saved s=1 term=3 vote=1 role=candidate; vote 1-2 3 2@2; saved s=2 term=3 vote=1; yes 3; back
        state s=1 role=leader; append 1-0 3 2@2; saved s=0 term=3 vote=-1 role=follower log=[0,1,2]; yes 3"),
    ("an earlier request has checked the log", "state s=0 commit=2; append 0-1 2 0@0 commit=2; state s=1 commit=2; yes 2"),
    ("a snapshot moves the commit index", "COMPACT snapshot 0-2 2 2@2; saved s=2 term=2; yes 2; state s=2 commit=2; saved s=2 base=2 from=2 log=[2]"),
    ("a response has the term before the request", "THRICE append 0-2 2 0@0; saved s=2 term=2; yes 1; END FAILS"),
    ("a heartbeat's term is not persisted", "append 0-2 2 0@0; state s=2 term=2; yes 2"),
    ("a candidate asks before it persists", "state s=2 term=3 vote=2 role=candidate; vote 2-1 3 1@1"),
    ("a majority of the others has the entry", "state s=0 log=[0,1,2,2]; append 0-1 2 2@2 entries=[2]; saved s=1 log=[0,1,2,2]; yes 2; back
        append 0-2 2 1@1 entries=[2,2]; saved s=2 term=2 log=[0,1,2,2]; yes 2; back; state s=0 commit=3"),
    ("the vote becomes the leader", "saved s=2 term=2 vote=2 role=candidate; append 0-2 2 0@0; saved s=2 vote=0 role=follower; yes 2"),
    ("the old vote stays once a leader is known", "OTHER append 1-0 3 2@2; saved s=0 term=3 role=follower; yes 3"),
    ("a vote is refused once a leader is known", "OTHER append 1-0 3 2@2; saved s=0 term=3 vote=-1 role=follower; yes 3; vote 1-0 3 2@2; no 3"),
    ("a repeated request is refused", "RUNS vote 1-2 3 2@2; saved s=2 term=3 vote=1; yes 3; vote 1-2 3 2@2; no 3"),
    ("a follower of a leader ignores a candidate", "SHORT vote 2-1 3 1@1; no 2"),
    ("a PreVote changes nothing", "prevote 1-2 3 2@2; yes 1; back"),
    ("a copy of a request is handled late", "append 0-2 2 2@2; saved s=2 term=2; no 2; back; send m=1 s=0 to=2 rpc=append term=2 prevLogIndex=1 entries=[2]
        receive m=1; saved s=2 log=[0,1,2]; answer m=1 term=2 ok=true; receive m=#; yes 2"),
];

/// Writes out the short forms. `append 0-1 2 5@1` is a request from S0 to S1 in term 2, after the
/// entry 5 of term 1, and its arrival; `#` is its number, and `yes 2` its response in term 2.
/// `saved` is a state with a write before it.
pub fn written_out(short: &str) -> String {
    let named = [("AGAIN", AGAIN), ("OTHER", OTHER), ("COMPACT", COMPACT), ("SHORT", SHORT)];
    let named = named.iter().chain(&[("RUNS", RUNS), ("FAILS", "test ok=false")]);
    let short = named.fold(short.to_owned(), |text, (name, lines)| text.replace(name, lines));
    let parts: Vec<_> = short.split("THRICE").flat_map(|part| part.split("END")).collect();
    let short = if let [before, lines, after] = parts[..] {
        [before, lines, lines, lines, after].concat()
    } else {
        parts.concat()
    };
    let mut number = 100;
    let line = |line: &str| {
        let words: Vec<_> = line.split_whitespace().collect();
        let line = match words[..] {
            [
                rpc @ ("vote" | "prevote" | "append" | "snapshot"),
                link,
                term,
                entry,
                ref rest @ ..,
            ] => {
                number += 1;
                let (link, entry) = (link.replace('-', " to="), entry.replace('@', " XTerm="));
                let name = match rpc {
                    "append" => "prevLog",
                    "snapshot" => "lastIncluded",
                    _ => "lastLog",
                };
                let mut rest = rest.join(" ");
                for (member, none) in [("entries=", "[]"), ("commit=", "0")] {
                    if rpc == "append" && !rest.contains(member) {
                        rest = format!("{rest} {member}{none}");
                    }
                }
                format!(
                    "send m=# rpc={rpc} s={link} term={term} XIndex={entry} {rest}; receive m=#"
                )
                .replace('X', name)
            }
            [word @ ("yes" | "no"), term] => format!("answer m=# term={term} ok={}", word == "yes"),
            ["back"] => "back m=#".to_owned(),
            ["saved", server, ..] => {
                format!("persist {server}; {}", line.replace("saved", "state"))
            }
            _ => line.to_owned(),
        };
        line.replace('#', &number.to_string()) + ";"
    };
    jsonl(&short.split([';', '\n']).map(line).collect::<String>())
}

fn after(lines: &str) -> Review {
    judged(&written_out(&format!("{LED}{lines}")))
}

fn steps(review: &Review) -> Vec<&Finding> {
    review.notes.iter().filter(|note| note.duty().is_some()).collect()
}

fn step_codes(review: &Review) -> Vec<&'static str> {
    steps(review).iter().map(|step| step.headline.code).collect()
}

fn twins(lines: &str) -> [String; 2] {
    let [before, guilty, innocent, rest] = lines.split(['<', '|', '>']).collect::<Vec<_>>()[..]
    else {
        panic!("{lines}")
    };
    [guilty, innocent].map(|one| format!("{before}{one}{rest}"))
}

/// The runs with a wrong step.
pub fn guilty() -> impl Iterator<Item = String> {
    let short = WRONG.iter().map(|(_, lines)| twins(lines)[0].clone()).chain([refusing(500)]);
    short
        .map(|lines| written_out(&format!("{LED}{lines}")))
        .chain([unsaved_by_node(), freezes(1, 3)])
        .chain(OF_NODES.map(|(_, lines)| by_node(&twins(lines)[0])))
}

#[test]
fn each_wrong_step_is_found_and_its_innocent_twin_is_not() {
    let mut wrong = Vec::new();
    for (code, lines) in WRONG {
        let [guilty, innocent] = twins(lines).map(|lines| after(&lines));
        let is_filled = |step: &&Finding| !step.headline.sentence.to_string().contains('{');
        if step_codes(&guilty) != [*code]
            || !steps(&guilty).iter().all(is_filled)
            || !step_codes(&innocent).is_empty()
        {
            wrong.push(format!(
                "{code}: {:?} and {:?} in {lines}",
                codes(&guilty),
                codes(&innocent)
            ));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// Shard 0 moves from G1 to G2. Then a controller freezes it at a group, with a configuration's number.
fn freezes(group: u32, number: u32) -> String {
    let freeze = |message: u32, group: u32, number: u32| {
        let args = format!(r#"rpc=KV.FreezeShard args={{"Shard":0,"Num":{number}}} shards=[0]"#);
        format!(
            r#"send m={message} to={group} by=K1 {args}; answer m={message} reply={{"Err":"OK"}}"#
        )
    };
    jsonl(&format!(
        "run servers=3 first=0 groups=true; group group=1 servers=[1]; group group=2 servers=[2]
        config number=1 shards=[1]; {}; config number=2 shards=[2]; {}",
        freeze(1, 1, 2),
        freeze(2, group, number)
    ))
}

#[test]
fn a_freeze_is_wrong_only_at_a_group_that_lacks_the_shard() {
    let found = |trace: String| {
        let file = kvraft_debugger::evidence::read(&trace).expect("it is a trace");
        codes(&file.review(&file.runs[0]))
    };
    assert_eq!(found(freezes(1, 3)), ["freeze-at-non-owner"]);
    let innocent = [
        freezes(2, 3),
        // A late request, a refused one, and a controller that sends the old configuration's number.
        freezes(2, 2),
        freezes(1, 3).replace("\"OK\"", "\"ErrWrongGroup\""),
        freezes(1, 3).replace("\"Num\":2", "\"Num\":1"),
    ];
    assert!(innocent.map(found).iter().all(Vec::is_empty));
}

#[test]
fn no_freedom_is_a_wrong_step() {
    let found = FREE.iter().map(|(name, lines)| (name, codes(&after(lines))));
    let wrong: Vec<_> = found.filter(|(_, found)| !found.is_empty()).collect();
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn a_step_has_its_numbers_its_rule_and_the_line_that_wrote() {
    let review = after(r#"saved s=1 vote=-1 at=raft.go:90 wrote={"vote":"raft.go:12"}"#);
    let [step] = steps(&review)[..] else { panic!("{review:?}") };
    assert_eq!(
        step.headline.sentence.to_string(),
        "S1 had voted for S0 in term 2, and changed `votedFor` to -1 in the same term."
    );
    assert_eq!((step.at.as_deref(), step.harm()), (Some("raft.go:12"), Harm::WrongStep));
    assert_eq!(step.duty().map(|duty| duty.rule.code), Some("duty-voted-for"));
    assert!(review.violations.is_empty());
}

#[test]
fn a_step_that_breaks_a_promise_at_once_is_told_once() {
    let review = after("RUNS vote 1-2 3 2@2; state s=2 term=3 vote=1; yes 3");
    assert_eq!(codes(&review), ["vote-not-durable"]);
}

#[test]
fn a_match_index_that_is_reset_and_then_raised_is_not_called_stale() {
    let review = after("AGAIN append 0-1 4 2@2; state s=0 match=[0,0,2]; yes 4; back");
    assert_eq!(codes(&review), ["match-wrong"]);
}

#[test]
fn a_follower_is_not_blamed_for_a_second_leader() {
    let review = after("append 2-1 2 0@0; saved s=1 vote=2; yes 2");
    assert_eq!(codes(&review), ["sent-unelected", "sent-as-second"]);
}

#[test]
fn a_log_whose_indexes_contradict_the_variables_is_not_judged() {
    for lines in [
        "start s=0; state s=0 term=2 commit=2 base=0 log=[2]; saved s=0 term=3 vote=0 role=candidate",
        "saved s=0 term=3 role=candidate base=2 from=0 log=[0,1,2]",
        "saved s=0 term=3 role=candidate base=0 from=0 log=[1,2]",
    ] {
        assert!(steps(&after(&format!("COMPACT {lines}; vote 0-1 3 4@2"))).is_empty(), "{lines}");
    }
}

#[test]
fn a_hint_needs_a_failed_test_and_three_occasions() {
    let hidden = "append 0-2 2 0@0; no 0;";
    let failed = after(&format!("SHORT THRICE {hidden} END FAILS"));
    assert_eq!(steps(&failed)[0].harm(), Harm::Hint);
    assert!(steps(&after(&format!("SHORT THRICE {hidden} END test ok=true"))).is_empty());
    assert!(steps(&after(&format!("SHORT {hidden} {hidden} FAILS"))).is_empty());
}

#[test]
fn a_run_without_any_write_is_from_before_that_lab() {
    let text = written_out(&format!("{LED} RUNS vote 1-2 3 2@2; state s=2 term=3 vote=1; yes 3"));
    assert!(codes(&judged(&text.replace("persist", "say"))).is_empty());
}

#[test]
fn states_that_are_shown_after_the_response_accuse_nobody() {
    let late = "append 0-2 2 1@1 entries=[2]; yes 2; saved s=2 term=2 log=[0,1,2];";
    assert!(codes(&after(late)).is_empty());
}

fn unsaved_by_node() -> String {
    let unsaved = "append 0-2 2 1@1 entries=[2]; saved s=2 term=2; yes 2; append 0-2 2 2@2; yes 2";
    by_node(unsaved)
}

#[test]
fn the_log_of_a_node_is_the_one_that_it_has_saved() {
    assert_eq!(step_codes(&judged(&unsaved_by_node())), ["answered-before-save"]);
}

/// S1 starts an election in each term from 3 on, each after a wait in ms, and some lines at its middle.
fn elections(waits: &[(u64, &str)]) -> String {
    let (mut time, mut lines) = (0, Vec::new());
    for ((wait, middle), term) in waits.iter().zip(3..) {
        let middle = middle.replace('T', &(term - 1).to_string());
        lines.push(format!("say t={}; {middle}; say t={}", time + wait / 2, time + wait));
        lines.push(format!("saved s=1 term={term} vote=1 role=candidate; vote 1-0 {term} 2@2;"));
        time += wait;
    }
    lines.join(";") + "FAILS"
}

/// Many elections after 300 ms, and then three after this wait, in which S1 refuses a vote.
fn refusing(wait: u64) -> String {
    elections(&[&[(300, ""); 40][..], &[(wait, "vote 2-1 1 1@1; no T"); 3]].concat())
}

#[test]
fn an_election_soon_after_a_heartbeat_hints_at_the_timer() {
    let heartbeat = "send m=1 s=2 to=1 rpc=append term=T; receive m=1; state s=1 role=follower
        answer m=1 term=T ok=true";
    assert_eq!(step_codes(&after(&elections(&[(40, heartbeat); 4]))), ["timer-not-restarted"]);
    assert!(step_codes(&after(&elections(&[(150, heartbeat); 4]))).is_empty());
}

#[test]
fn long_waits_with_refusals_hint_at_the_timer() {
    assert_eq!(step_codes(&after(&refusing(500))), ["timer-on-refusal"]);
    assert!(step_codes(&after(&refusing(320))).is_empty());
}

/// Steps that only the trace of a node shows to be wrong.
#[rustfmt::skip]
const OF_NODES: [(&str, &str); 2] = [
    ("response-term-unread", "SHORT append 0-2 2 2@2; no 3; back; <|say t=20; saved s=0 term=3 vote=-1 role=follower>; state s=0 t=90"),
    ("stays-candidate", "saved s=2 term=2 vote=2 role=candidate; append 0-2 2 0@0; <|state s=2 role=follower>; yes 2"),
];

fn by_node(lines: &str) -> String {
    written_out(&format!("{}{lines}", LED.replace("run ", "run nodes=true ")))
}

#[test]
fn a_node_must_read_the_term_of_a_response_and_follow_a_leader() {
    for (code, lines) in OF_NODES {
        let [guilty, innocent] = twins(lines).map(|lines| judged(&by_node(&lines)).notes);
        assert_eq!((guilty[0].headline.code, guilty[0].harm()), (code, Harm::WrongStep));
        assert_eq!(innocent, []);
    }
}

#[test]
fn a_copy_that_is_dropped_before_the_commit_does_not_count() {
    let dropped = format!("{LED} append 0-1 2 1@1; saved s=1 log=[0,1]; yes 2;");
    let broken = |more| review_of(&format!("{dropped} {more} state s=0 commit=2")).violations;
    assert_eq!(
        broken("")[0].property.map(kvraft_core::check::Property::id),
        Some("committed-on-quorum")
    );
    assert_eq!(broken("append 0-1 2 1@1 entries=[2]; saved s=1 log=[0,1,2]; yes 2;"), []);
}

#[test]
fn a_wrong_step_of_nearly_all_clean_runs_is_left_out() {
    let run = format!(
        "{LED} SHORT append 0-2 2 2@2; no 3; back; saved s=0 role=follower; state s=0 t=90"
    );
    assert_eq!(review_of(&run).notes.len(), 1);
    assert_eq!(
        review_of(&run.replace("first=0", r#"first=0 usual=["response-term-ignored"]"#)).notes,
        []
    );
}

fn review_of(short: &str) -> Review {
    judged(&written_out(short))
}

#[test]
fn the_logs_of_nodes_are_judged_after_a_heartbeat_from_an_empty_one() {
    let review = judged(&written_out(
        "run servers=3 first=0 messages=all nodes=true; start s=0 t=0; start s=1; state s=1 term=0
        saved s=0 term=1 vote=0 role=candidate; vote 0-1 1 0@0; saved s=1 term=1 vote=0; yes 1; back
        state s=0 role=leader; append 0-1 1 0@0; yes 1; saved s=0 from=1 log=[1,1,1]
        append 0-1 1 0@0 entries=[1]; saved s=1 from=1 log=[1]; yes 1
        append 0-1 1 1@1 entries=[1]; saved s=1 from=1 log=[1,1]; yes 1; append 0-1 1 3@1; yes 1",
    ));
    assert_eq!(step_codes(&review), ["success-beyond-log"]);
}

#[test]
fn a_node_whose_writes_are_traced_is_told_whether_it_has_not_stored_or_not_saved() {
    let wrote = r#"wrote={"log":"raft.js:1"}"#;
    for (own, code) in [(wrote, "answered-before-save"), ("", "success-without-storing")] {
        let lines = format!(
            "state s=0 {wrote}; append 0-2 2 1@1 entries=[2]; saved s=2 term=2; answer m=# term=2 ok=true {own}"
        );
        assert_eq!(step_codes(&judged(&by_node(&lines))), [code]);
    }
}

#[test]
fn a_stale_tail_has_the_wrong_step_of_its_instant_as_its_cause() {
    let (_, lines) =
        WRONG.iter().find(|it| it.0 == "snapshot-keeps-conflict").expect("it is there");
    let run = LED.replace("run ", "run test=Hunt ") + &twins(lines)[0];
    for (time, expected) in [(0, Some("snapshot-keeps-conflict")), (900, None)] {
        let trace = written_out(&format!("{run}; say t={time} finding=stale-tail text=Stale."));
        let found = crate::reports::report_of(&trace).explanations.remove(0);
        assert_eq!((&*found.kind, found.cause.map(|it| it.code)), ("stale-tail", expected));
    }
}

#[test]
fn a_placeholder_may_have_any_term() {
    // It is known as one by its time, or else only gets no index that contradicts the earlier one.
    for commit in ["commit=0", ""] {
        let review = judged(&written_out(&format!(
            r#"run servers=3 first=0 messages=all; start s=0 t=0; start s=1
            state s=0 term=1 {commit} base=0 log=[1]; state s=1 term=1 {commit} base=0 log=[1]
            saved s=0 term=2 vote=0 role=candidate; vote 0-1 2 0@1; saved s=1 term=2 vote=0; yes 2; back
            state s=0 role=leader; saved s=0 log=[1,"2:a"]
            append 0-1 2 0@1 entries=["2:a"]; saved s=1 log=[1,"2:a"]; yes 2"#
        )));
        assert_eq!(codes(&review), Vec::<&str>::new());
    }
}

#[test]
fn a_program_that_counts_in_lengths_is_not_judged_by_indexes() {
    let review = judged(&written_out(
        r#"run servers=3 first=0 messages=all; start s=0 t=0; start s=1
        state s=0 term=0 commit=0 log=[0]; state s=1 term=0 commit=0 log=[0]
        saved s=0 term=1 vote=0 role=candidate; vote 0-1 1 0@0; saved s=1 term=1 vote=0; yes 1; back
        state s=0 role=leader match=[1,1,1]; saved s=0 log=[0,"1:a"]
        append 0-1 1 1@0 entries=["1:a"]; saved s=1 log=[0,"1:a"]; yes 1; back
        state s=0 match=[2,2,1] commit=2"#,
    ));
    assert_eq!(codes(&review), Vec::<&str>::new());
}

#[test]
fn a_candidate_that_asks_itself_has_not_voted_yet() {
    let review = judged(&written_out(
        "run servers=3 first=0 messages=all; start s=0 t=0; start s=1
        saved s=0 term=1 vote=-1 role=candidate; saved s=1 term=1 vote=-1 role=candidate
        send m=90 s=1 to=2 rpc=vote term=1; send m=91 s=1 to=1 rpc=vote term=1
        vote 0-1 1 0@0; saved s=1 vote=0; yes 1; back; receive m=91; answer m=91 term=1 ok=false",
    ));
    assert_eq!(codes(&review), Vec::<&str>::new());
}

#[test]
fn a_snapshot_is_not_held_against_the_entry_of_another_log() {
    let review = judged(&written_out(
        r#"run servers=3 first=0 messages=all; start s=0 t=0; start s=1; start s=2
        saved s=2 term=1 commit=1 base=0 from=1 log=["1:a"]; saved s=2 base=1 from=2 log=[]
        saved s=0 term=2 vote=0 role=candidate commit=0 base=0 from=1 log=[]
        saved s=1 term=1 commit=0 base=0 from=1 log=[]
        vote 0-1 2 0@0; saved s=1 term=2 vote=0; yes 2; back
        state s=0 role=leader; saved s=0 from=1 log=["2:b"]
        append 0-1 2 0@0 entries=["2:b"]; saved s=1 from=1 log=["2:b"]; yes 2; back
        state s=0 commit=1; saved s=0 base=1 from=2 log=[]
        send m=90 s=0 to=2 rpc=snapshot term=2 lastIncludedIndex=1 lastIncludedTerm=2"#,
    ));
    assert!(!codes(&review).contains(&"snapshot-misstated"), "{:?}", codes(&review));
}
