//! A short run for each piece of advice that no planted flaw and no log produces.

use crate::accounts::{NO_AGREEMENT, NO_LEADER, advises, led};

const SLOW: &str = "Operations completed too slowly";
const NO_REPLY: &str = "Get did not complete";
const TERMS: &str = "term changed";
const REQUESTS: &str = "too many RPCs";
const LARGE: &str = "Log size too large";
const INDEX: &str = "got index 2 but expected 1";

/// What the capitals in a run stand for.
const PARTS: &[(&str, &str)] = &[
    ("BEHIND", "crash s=2; state s=0 from=1 log=[1,1,1,1,1,1,1,1];"),
    (
        "COMMITTED",
        "crash s=2; state s=0 commit=2 applied=2 from=1 log=[1,1]; state s=1 from=1 log=[1,1];",
    ),
    ("APPLIED", "apply s=0 index=2;"),
    ("ELECTED", "state s=0 role=follower @10 state s=0 role=leader;"),
    ("RUNS", "state s=0 term=# role=candidate;"),
    ("ASKS", "send m=1# s=0 to=2 rpc=vote term=#; send m=# s=0 to=1 rpc=vote term=#"),
    ("RIVAL", "state s=1 term=2 role=candidate; state s=1 role=leader"),
    ("GROWS", "state s=0 last=#;"),
    ("COPIED", "APPEND=0 count=#; state s=1 last=# YES"),
    ("APPEND", "send m=# s=0 to=1 rpc=append term=1 prevLogIndex"),
    ("GET", "send m=1# to=0 rpc=Get; receive m=1#;"),
    ("GOT", "answer m=1#; back m=1#;"),
    ("YES", "; receive m=#; answer m=# ok=true; back m=#;"),
    ("NO", "; receive m=#; answer m=# ok=false; back m=#;"),
    ("LONG", "log=[1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1]"),
];

/// The advice, the tester's complaint, and what happens while S0 leads term 1. The part between bars
/// happens every 100 ms, with `#` from 2 to 49. Outside it, `#` is 2. `@N` waits until N ms.
#[rustfmt::skip]
pub const RUNS: &[(&str, &str, &str)] = &[
    ("stale-candidates", NO_LEADER, "state s=1 from=1 log=[1] | RUNS ASKS NO"),
    ("wrong-claim", NO_LEADER, "state s=0 from=1 log=[1] | RUNS ASKS lastLogIndex=0 lastLogTerm=0 NO"),
    ("serial-votes", NO_LEADER, "@10 RUNS send m=1 s=0 to=1 rpc=vote term=2"),
    ("no-requests", NO_LEADER, "@10 RUNS"),
    ("no-retry", NO_LEADER, "@10 RUNS ASKS"),
    ("hasty-candidates", NO_LEADER, "| RUNS ASKS; state s=0 role=follower YES"),
    ("term-ignored", NO_LEADER, "| APPEND=0; answer m=# term=2 ok=false; back m=#"),
    ("denies", NO_LEADER, "told s=0 term=1 leader=false"),
    ("timer-runs-on", TERMS, "| APPEND=1 count=0 YES | @4910 RIVAL"),
    ("timer-on-success", TERMS, "| APPEND=1 count=0 NO | @4910 RIVAL"),
    ("short-timeout", TERMS, "| APPEND=1 count=0 YES | @4990 RIVAL"),
    ("rare-heartbeats", TERMS, "@10 APPEND=0 YES @900 RIVAL"),
    ("no-heartbeats", TERMS, "ELECTED @900 RIVAL"),
    ("serial-heartbeats", TERMS, "ELECTED send m=1 s=0 to=2 rpc=append term=1 @900 RIVAL"),
    ("leader-times-out", TERMS, "ELECTED @900 RUNS state s=0 role=leader"),

    ("refuses-match", NO_AGREEMENT, "BEHIND | APPEND=0 count=8 NO"),
    ("below-snapshot", NO_AGREEMENT, "BEHIND state s=0 commit=2; state s=1 base=2 from=3 log=[] | APPEND=0 count=8 NO"),
    ("snapshot-edge", NO_AGREEMENT, "BEHIND state s=0 commit=2; state s=1 base=2 from=3 log=[] | APPEND=2 count=6 NO"),
    ("snapshot-ignored", NO_AGREEMENT, "BEHIND | APPEND=4 NO send m=1# s=0 to=1 rpc=snapshot term=1 lastIncludedIndex=4; GOT"),
    ("silent-leader", NO_AGREEMENT, "BEHIND"),
    ("handler-hangs", NO_AGREEMENT, "BEHIND APPEND=0 count=8; receive m=#"),
    ("confirmed-lost", NO_AGREEMENT, "BEHIND COPIED state s=0 commit=2; state s=1 last=0 | APPEND=2 count=6 NO"),
    ("not-stored", NO_AGREEMENT, "BEHIND | APPEND=0 count=8 YES"),
    ("next-stays", NO_AGREEMENT, "BEHIND state s=1 last=1; state s=0 commit=1 | APPEND=0 count=1 YES"),
    ("few-entries", NO_AGREEMENT, "crash s=2; state s=0 last=99 commit=98; state s=1 last=60 | APPEND=# count=2 YES"),
    ("late-refusals", NO_AGREEMENT, "BEHIND | state s=0 next=[1,1,1]; APPEND=7 count=1 NO state s=0 next=[1,7,1] | APPEND=0 count=8"),

    ("majority-too-large", NO_AGREEMENT, "@1 state s=0 last=2 commit=1; COPIED"),
    ("stops-at-old-term", NO_AGREEMENT, "crash s=2 @1 state s=0 commit=1 from=1 log=[1,1]; RUNS state s=0 role=leader from=1 log=[1,1,2]
        send m=# s=0 to=1 rpc=append term=2 prevLogIndex=0 count=3; state s=1 last=3 YES"),
    ("short-heartbeats", NO_AGREEMENT, "COMMITTED | APPEND=1 count=0 leaderCommit=2 YES"),
    ("apply-stops", NO_AGREEMENT, "COMMITTED APPLIED state s=1 commit=2; apply s=1 index=1"),
    ("apply-skipped", NO_AGREEMENT, "COMMITTED APPLIED state s=1 commit=2 applied=2 from=1 log=[\"1:a\",\"1:b\"]"),
    ("snapshot-unapplied", NO_AGREEMENT, "COMMITTED state s=1 commit=2 base=2 from=3 log=[]"),
    ("waits-to-send", SLOW, "| GET GROWS @#90 COPIED state s=0 commit=# applied=#; GOT"),
    ("commits-late", SLOW, "| GET GROWS COPIED @#90 state s=0 commit=# applied=#; GOT"),
    ("applies-late", SLOW, "| GET GROWS COPIED state s=0 commit=# @#90 state s=0 applied=#; GOT"),
    ("tells-late", SLOW, "crash s=2 | GROWS COPIED state s=0 commit=# applied=# @#90 state s=1 commit=# applied=#"),

    ("wrong-command", NO_AGREEMENT, "COMMITTED propose s=0 index=2 term=1 text=a; APPLIED state s=1 commit=2; apply s=1 index=2 text=b"),
    ("undelivered", NO_AGREEMENT, "COMMITTED propose s=0 index=2 term=1 text=a; state s=1 commit=2 applied=2"),
    ("no-op", INDEX, "state s=0 from=1 log=[1]; propose s=0 index=2 term=1 text=a"),
    ("first-index", INDEX, "propose s=0 index=0 term=1 text=a"),
    ("accepts-as-follower", NO_AGREEMENT, "propose s=1 index=1 term=1 text=a"),
    ("not-accepted", NO_AGREEMENT, ""),
    ("waits-as-follower", NO_REPLY, "GET state s=0 term=2 role=follower; RIVAL"),
    ("no-reply", NO_REPLY, "GET"),
    ("wrong-server", NO_REPLY, "| send m=# to=1 rpc=Get NO"),
    ("asks-again", NO_REPLY, "| send m=# to=0 rpc=Get args={} NO"),
    ("forgets-leader", SLOW, "| send m=# to=1 rpc=Get NO GET GOT"),
    ("replies-late", SLOW, "| GET @#90 GOT"),
    ("clerk-sleeps", SLOW, "| GET @#10 GOT"),

    ("many-heartbeats", REQUESTS, "| APPEND=0 @#50 send m=1# s=0 to=1 rpc=append term=1 prevLogIndex=0"),
    ("many-votes", REQUESTS, "| RUNS ASKS"),
    ("sent-confirmed", REQUESTS, "| GROWS COPIED"),
    ("sent-under-way", REQUESTS, "BEHIND | APPEND=0 count=8"),
    ("never-trims", LARGE, "state s=1 commit=22 applied=22 from=1 LONG"),
    ("log-untrimmed", LARGE, "state s=1 commit=22 applied=22 base=9 from=1 LONG"),
    ("rare-snapshots", LARGE, "state s=1 commit=22 applied=22 base=1 from=2 LONG"),
    ("log-unapplied", LARGE, "state s=1 from=1 LONG"),
    ("state-large", LARGE, "BEHIND"),

    ("cycle", "", "stall why=lock cycle=[{\"in\":\"a\",\"holds\":\"mu\",\"waits\":\"ch\"},{\"in\":\"b\",\"waits\":\"mu\"}]"),
    ("waits-locked", "", "stall why=lock cycle=[{\"in\":\"a\",\"holds\":\"mu\",\"waits\":\"ch\"}]"),
    ("locked-twice", "", "stall why=lock cycle=[{\"in\":\"a\",\"holds\":\"mu\",\"waits\":\"mu\"}]"),
    ("lock-kept", "", "stall why=lock at=a.go:1 waiting=[\"a.go:2\"]"),
];

/// The trace of a row, as the tap would write it.
pub fn trace(complaint: &str, short: &str) -> String {
    let long = PARTS.iter().fold(short.to_owned(), |text, (name, part)| text.replace(name, part));
    let mut lines = Vec::new();
    for (at, part) in long.split('|').enumerate() {
        if at == 1 {
            lines.extend((2..50).map(|n| format!("@#00 {part}").replace('#', &n.to_string())));
        } else {
            lines.push(part.replace('#', "2"));
        }
    }
    let wait =
        |word: &str| word.strip_prefix('@').map_or(word.to_owned(), |ms| format!("; say t={ms};"));
    let lines: Vec<_> = lines.join(" ; ").split(' ').map(wait).collect();
    let names = r#""e":"run","names":{"AppendEntries":"a.go:1"}"#;
    led(&lines.join(" "), 5000, complaint).replace(r#""e":"run""#, names)
}

#[test]
fn each_run_gets_its_advice() {
    for (code, complaint, short) in RUNS {
        assert!(advises(&trace(complaint, short), code), "{code}");
    }
}
