//! The account of a failed test, and the overview of a run.

use crate::flawed::{Cluster, Start};
use crate::written::jsonl;
use kvraft_core::node::OnNodes;
use kvraft_core::node::{Nodes, Test, Witnesses};
use kvraft_core::raft::BugSet;
use kvraft_debugger::evidence::{self, Account, Analysis, Statement};
use serde_json::{Value, json};

fn told(trace: &str) -> Option<Account> {
    let file = evidence::read(trace).unwrap_or_else(|error| panic!("{error}"));
    let account = Analysis::new(&file, &file.runs[0]).account(&file, &file.runs[0])?;
    let advice = account.advice.iter().flat_map(|one| [&one.title, &one.evidence]);
    for text in texts(advice.chain(&account.summary).chain([&account.headline])) {
        assert!(!text.contains('{'), "a fact is missing: {text}");
    }
    if let Some(window) = &account.window {
        let sum: u64 = account.shares.iter().map(|share| share.micros).sum();
        assert_eq!(sum, window.to - window.from, "the shares divide the window");
    }
    Some(account)
}

pub fn account(trace: &str) -> Account {
    told(trace).expect("the test has failed")
}

fn texts<'a>(statements: impl IntoIterator<Item = &'a Statement>) -> Vec<String> {
    statements.into_iter().map(|statement| statement.sentence.to_string()).collect()
}

fn largest(account: &Account) -> &'static str {
    account.shares.iter().find(|share| share.is_largest).map_or("", |share| share.code)
}

/// A trace without the lines that have one of these parts.
fn without(trace: &str, parts: &[&str]) -> String {
    trace
        .split_inclusive('\n')
        .filter(|line| !parts.iter().any(|part| line.contains(part)))
        .collect()
}

/// Each mistake, how its run begins, its largest share, its headline, and the place to look at.
pub const PLANTED: [(&str, Start, &str, &str, &str); 19] = [
    ("same-timeout", Start::Equal, "no-leader", "split-votes", "ticker.go:1"),
    ("long-timeout", Start::Equal, "no-leader", "no-election", ""),
    ("vote-kept", Start::Equal, "no-leader", "vote-kept", ""),
    ("strict-log", Start::Equal, "no-leader", "vote-refused", ""),
    ("own-vote", Start::OneDown, "no-leader", "votes-uncounted", "call.go:1"),
    ("by-one", Start::Parted, "probing", "single-steps", "response.go:1"),
    ("by-one blank", Start::Parted, "probing", "single-steps", "response.go:1"),
    ("never-back", Start::Parted, "probing", "no-step-back", "response.go:1"),
    ("wrong-term", Start::Equal, "probing", "wrong-previous", "call.go:1"),
    ("few", Start::Parted, "copying", "single-entries", "call.go:1"),
    ("no-entries", Start::Equal, "copying", "entries-unsent", "call.go:1"),
    ("snapshot-again", Start::Compacted, "snapshot", "snapshot-again", "installed.go:1"),
    ("no-snapshot", Start::Compacted, "probing", "no-snapshot", "call.go:1"),
    ("no-match", Start::Equal, "uncommitted", "match-lags", "response.go:1"),
    ("never-commits blank", Start::Equal, "uncommitted", "not-committed", "response.go:1"),
    ("commit-unsent", Start::Equal, "untold", "commit-unsent", "call.go:1"),
    ("commit-ignored", Start::Equal, "untold", "commit-ignored", ""),
    ("follower-sleeps", Start::Equal, "unapplied", "not-applied", "append.go:1"),
    ("wrong-index", Start::Equal, "done", "wrong-index", "start.go:1"),
];

#[test]
fn the_headline_names_the_mistake_without_which_the_test_passes() {
    for (flaw, start, share, mistake, place) in PLANTED {
        let account = account(&Cluster::new(flaw, start).agree());
        let found = (
            largest(&account),
            account.headline.code,
            account.advice[0].at.as_deref().unwrap_or_default(),
        );
        assert_eq!(found, (share, &*format!("why-{mistake}"), place), "{flaw}");
        assert_eq!(account.complaint, "one(x) failed to reach agreement");
    }
    for start in [Start::Equal, Start::OneDown, Start::Parted, Start::Needed, Start::Compacted] {
        assert_eq!(told(&Cluster::new("", start).agree()), None, "{start:?}");
    }
}

#[test]
fn an_idle_cluster_is_told_apart_by_its_timers() {
    for (flaw, code) in [
        ("timer-runs-on", "why-timer-runs-on"),
        ("rare", "why-rare-heartbeats"),
        ("busy", "why-many-heartbeats"),
    ] {
        assert_eq!(account(&Cluster::new(flaw, Start::Equal).idle()).headline.code, code);
    }
    assert_eq!(largest(&account(&Cluster::new("rare", Start::Equal).idle())), "replaced");
    assert_eq!(told(&Cluster::new("", Start::Equal).idle()), None);
}

#[test]
fn slow_copying_has_its_numbers_and_its_curve() {
    let account = account(&Cluster::new("few", Start::Needed).agree());
    let evidence = texts(account.advice.iter().map(|one| &one.evidence));
    assert_eq!(evidence[0], "No AppendEntries carries more than one entry, and S2 lacked 151.");
    assert!(evidence[1].ends_with("the next request waited 100 ms on average."), "{evidence:?}");
    let curve = account.curve.expect("a leader has copied");
    let ends = (curve.needed.map(|first| first.value), curve.points.last().map(|last| last.value));
    assert_eq!((curve.leader.0, ends), (0, (Some(151), Some(96))));
}

#[test]
fn a_trace_without_states_or_without_messages_tells_what_it_can() {
    let trace = Cluster::new("by-one", Start::Parted).agree();
    let of_messages = account(&without(&trace, &["\"state\""]));
    assert_eq!(of_messages.headline.code, "why-single-steps");
    let of_states = account(&without(&trace.replace("\"all\"", "\"some\""), &["\"m\":"]));
    assert_eq!((of_states.headline.code, of_states.advice.len()), ("account-probing", 0));
}

#[test]
fn a_text_log_gets_no_shares() {
    let log = "=== RUN   TestBackup3B\n    config.go:594: one(7) failed to reach agreement\n--- FAIL: TestBackup3B (12.00s)\n";
    let account = account(log);
    assert_eq!((account.headline.code, account.window), ("account-unknown", None));
    assert_eq!(
        texts(&account.summary),
        ["TestBackup3B failed: “one(7) failed to reach agreement”."]
    );
    assert_eq!(account.advice[0].title.code, "try-untraced");
}

/// A trace of three servers that S0 leads, and the complaint with which it ends at a time.
pub fn led(lines: &str, end: u64, complaint: &str) -> String {
    let start = "run servers=3 first=0 messages=all test=TestLed
        state t=0 s=0 term=1 role=leader commit=0 applied=0 from=1 log=[]
        state s=1 term=1 role=follower commit=0 applied=0 from=1 log=[]
        state s=2 term=1 role=follower commit=0 applied=0 from=1 log=[]";
    jsonl(&format!("{start}\n{lines}"))
        + &json!({"t": end, "e": "test", "ok": false, "text": complaint}).to_string()
        + "\n"
}

#[test]
fn an_earlier_broken_promise_is_separate_unless_its_damage_can_last() {
    let votes = "vote s=1 to=0 term=1; vote s=1 to=2 term=1";
    let applies = "apply s=0 index=900 text=a; apply s=1 index=900 text=b";
    for (lines, flaw, is_separate) in
        [(votes, "never-back", true), (applies, "by-one", true), (applies, "never-back", false)]
    {
        let trace = Cluster::new(flaw, Start::Parted).agree();
        let (head, rest) = trace.split_once('\n').expect("it has lines");
        let (early, late) = rest.split_at(
            rest.find("\"t\":420").and_then(|at| rest[..at].rfind('\n')).map_or(0, |at| at + 1),
        );
        let healed = jsonl("cut t=400 from=1 to=2; mend from=1 to=2");
        let trace = format!("{head}\n{}{early}{}{late}", jsonl(lines), healed);
        let file = evidence::read(&trace).expect("it is valid");
        let (review, account) = (evidence::review(&file.runs[0], &file.entries), account(&trace));
        assert_eq!(
            (account.explained_by, account.is_unrelated_to(&review.violations[0])),
            (None, is_separate),
            "{lines} {flaw}"
        );
        let last = account.summary.last().map(|last| last.code);
        assert_eq!(
            last,
            Some(if is_separate { "summary-separate" } else { "summary-perhaps-broken" })
        );
    }
}

#[test]
fn damage_that_the_tester_has_seen_is_the_reason() {
    let lines = "apply t=5 s=0 index=1 text=a; apply s=1 index=1 text=b";
    for complaint in ["apply error: commit index=1 server=1 b != server=0 a", "they differ"] {
        let account = account(&led(lines, 9, complaint));
        assert_eq!((account.headline.code, account.explained_by), ("applied-other", Some(4)));
    }
    let unseen = account(&led("", 9, "history is not linearizable"));
    assert_eq!((unseen.headline.code, unseen.explained_by), ("account-unconfirmed", None));
}

#[test]
fn a_deadlock_is_a_cycle_of_functions_or_else_of_places() {
    let stall = "stall t=9 s=0 why=lock at=raft.go:313 waiting=[\"raft.go:140\"]";
    let cycle = r#"cycle=[{"in":"applier","at":"raft.go:313","holds":"mu","waits":"applyCh"},{"in":"Snapshot","waits":"mu"}]"#;
    let [new, old] =
        [format!("{stall} {cycle}"), stall.into()].map(|lines| account(&led(&lines, 9, "")));
    assert_eq!(
        texts([&new.headline, &new.advice[0].evidence, &old.advice[0].evidence]),
        [
            "A deadlock: `applier` waits for `applyCh` while it holds `mu`.",
            "Each waits for the next: `applier` → `applyCh` → `Snapshot` → `mu` → `applier`.",
            "The lock is awaited at raft.go:140.",
        ]
    );
    assert_eq!(
        (new.at(), old.at(), new.explained_by),
        (Some("raft.go:313"), Some("raft.go:313"), Some(3))
    );
}

/// Twenty operations of a client, one after the other, with these waits in ms: before the leader
/// sends the entry, applies it and replies. `first` is the `prevLogIndex` for an index.
fn operations([send, apply, reply]: [u64; 3], first: fn(u64) -> u64) -> (String, u64) {
    let step = send + apply + reply + 1;
    let operation = |index: u64| {
        let (t, m, kept, before) = (index * step, 2 * index, index - 1, first(index));
        let (leaves, count) = (t + send, index - before);
        format!(
            "send t={t} m={m} to=0 rpc=KVServer.Put key={index}; receive m={m}
             state s=0 keep={kept} from=1 log=[1]; propose s=0 index={index} term=1 text={index}
             send t={leaves} m={} s=0 to=1 rpc=append term=1 prevLogIndex={before} count={count}; receive m={0}
             state s=1 keep={kept} from=1 log=[1]; answer m={0} term=1 success=true; back m={0}; state s=0 commit={index}
             apply t={} s=0 index={index} text={index}; answer t={} m={m}; back m={m}\n",
            m + 1, leaves + apply, leaves + apply + reply,
        )
    };
    ((1..=20).map(operation).collect(), 21 * step)
}

#[test]
fn a_slow_service_is_told_where_its_commands_wait() {
    for (waits, code) in [
        ([50, 10, 0], "why-waits-to-send"),
        ([10, 50, 0], "why-applies-late"),
        ([0, 10, 50], "why-replies-late"),
    ] {
        let (lines, end) = operations(waits, |index| index - 1);
        let account =
            account(&led(&lines, end, "Operations completed too slowly 61ms/op > 33ms/op"));
        assert_eq!(account.headline.code, code);
        assert!(texts([&account.advice[0].evidence])[0].contains("50 ms"), "{account:?}");
    }
}

#[test]
fn too_many_bytes_are_entries_that_are_sent_again() {
    let (lines, end) = operations([0; 3], |_| 0);
    let account = account(&led(&lines, end, "too many RPC bytes; got 9, expected 1"));
    assert_eq!(
        texts([&account.advice[0].evidence]),
        [
            "19 of 20 requests began with an entry that their receiver had confirmed. They carried 209 entries; the last came from S0."
        ]
    );
}

#[test]
fn the_other_complaints_of_the_labs_have_their_reasons() {
    let long = format!("state s=1 commit=30 applied=30 from=1 log={}", json!(vec![1; 30]));
    let ask = "send t=5 m=1 to=0 rpc=KVServer.Get; receive m=1";
    let deposed = format!("{ask}; state s=0 term=2 role=follower; state s=1 term=2 role=leader");
    let wrong: String = (1..9)
        .map(|m| format!("send t={m}00 m={m} to=1 rpc=KVServer.Get; receive m={m}; answer m={m};"))
        .collect::<Vec<_>>()
        .concat();
    let hung = "state t=1 s=0 from=1 log=[1]; crash s=2; send m=1 s=0 to=1 rpc=append term=1 prevLogIndex=0 count=1; receive m=1";
    for (lines, complaint, code) in [
        (&*long, "Log size too large", "why-never-trims"),
        (&format!("{long} base=20"), "logs were not trimmed (9 > 8*1)", "why-log-untrimmed"),
        (ask, "The test has not ended after 10 minutes of virtual time.", "why-no-reply"),
        (&deposed, "Get did not complete", "why-waits-as-follower"),
        (&wrong, "Put did not complete", "why-wrong-server"),
        (hung, "one(1) failed to reach agreement", "why-handler-hangs"),
        ("crash s=1; crash s=2", "one(1) failed to reach agreement", "account-no-majority"),
        ("", "one(1) failed to reach agreement", "why-not-accepted"),
        (
            "propose s=1 index=1 term=1 text=a",
            "one(a) failed to reach agreement",
            "why-accepts-as-follower",
        ),
        ("told s=0 term=1 leader=false", "expected one leader, got none", "why-denies"),
        (
            "state s=0 from=1 log=[1]; propose s=0 index=2 term=1 text=a",
            "got index 2 but expected 1",
            "why-no-op",
        ),
        ("propose s=0 index=0 term=1 text=a", "got index 0 but expected 1", "why-first-index"),
        ("", "testing.go:1399: race detected during execution of test", "account-race"),
    ] {
        assert_eq!(account(&led(lines, 5000, complaint)).headline.code, code, "{complaint}");
    }
}

pub fn advises(trace: &str, mistake: &str) -> bool {
    account(trace).advice.iter().any(|one| one.title.code == format!("try-{mistake}"))
}

pub const NO_LEADER: &str = "expected one leader, got none";
pub const NO_AGREEMENT: &str = "one(a) failed to reach agreement";

/// Lines that show a mistake, and a change after which they no longer do.
fn assert_needs(mistake: &str, complaint: &str, lines: &str, (old, new): (&str, &str)) {
    assert!(advises(&led(lines, 5000, complaint), mistake), "{mistake}: {lines}");
    let changed = lines.replace(old, new);
    assert!(!advises(&led(&changed, 5000, complaint), mistake), "{mistake}: {changed}");
}

#[test]
fn a_leader_that_backs_up_is_not_said_to_refuse_commands() {
    let refusals = (1..60).map(|m| {
        format!(
            "send t={m}00 m={m} s=0 to=1 rpc=append term=3 prevLogIndex={} prevLogTerm=2 count={m}
             receive m={m}; answer m={m} term=3 success=false; back m={m};",
            80 - m
        )
    });
    let log = |term: &str| vec![term; 80].join(",");
    let lines = format!(
        "run servers=3 first=0 messages=all; state s=0 term=3 role=leader commit=0 from=1 log=[{}]
         state s=1 term=3 role=follower commit=0 from=1 log=[{1}]; state s=2 term=3 from=1 log=[{1}]
         crash s=2; {2} test t=6100 ok=false text=no_agreement",
        log("2"),
        log("1"),
        refusals.collect::<Vec<_>>().concat()
    );
    let trace = jsonl(&lines).replace("no_agreement", NO_AGREEMENT);
    assert!(advises(&trace, "single-steps") && !advises(&trace, "not-accepted"));
}

#[test]
fn a_gap_is_found_where_no_snapshot_can_fill_it() {
    let has_gap = |between: &str| {
        let lines = format!(
            "start s=0; state s=0 base=1; apply s=0 index=1 text=a; propose s=0 index=2 term=1 text=b
             {between}; apply s=0 index=3 text=c"
        );
        let file = evidence::read(&led(&lines, 100, "out of order")).expect("it is a trace");
        let review = evidence::review(&file.runs[0], &file.entries);
        review.violations.iter().any(|found| found.headline.code == "applied-gap")
    };
    assert!(has_gap("state s=0 commit=3"));
    assert!(!has_gap("state s=0 base=2"));
    assert!(!has_gap("send m=1 s=1 to=0 rpc=snapshot term=1"));
}

#[test]
fn no_advice_concludes_across_a_crash() {
    let candidate = "state t=10 s=0 term=2 role=candidate";
    let ask = |m| format!("send m={m} s=0 to={m} rpc=vote term=2");
    let (first, both) = (ask(1), format!("{}; {}", ask(1), ask(2)));
    for (mistake, lines, server) in [
        ("handler-hangs", format!("{both}; receive m=1; say"), 1),
        ("handler-hangs", format!("{both}; say; receive m=1"), 1),
        ("no-requests", "say".to_owned(), 0),
        ("no-retry", "say".to_owned(), 0),
        ("serial-votes", format!("{first}; say"), 0),
        ("votes-uncounted", format!("{both}; answer m=1 ok=true; back m=1; say"), 0),
    ] {
        let crash = format!("crash s={server}");
        assert_needs(mistake, NO_LEADER, &format!("{candidate}; {lines}"), ("say", &crash));
    }
}

#[test]
fn no_advice_concludes_from_requests_that_cannot_be_read() {
    for send in ["to=1 rpc=vote", "to=1 rpc=prevote term=2", "to=1 rpc=Ask", "rpc=vote term=2"] {
        let change = ("say", &*format!("send m=1 s=0 {send}"));
        assert_needs("no-requests", NO_LEADER, "state t=10 s=0 term=2 role=candidate; say", change);
    }
    let lines = "state t=1 s=0 from=1 log=[1]; crash s=2; say t=4900";
    assert_needs("silent-leader", NO_AGREEMENT, lines, ("say", "send m=1 s=0 to=1 rpc=append"));
}

#[test]
fn no_advice_concludes_from_lines_that_a_trace_need_not_have() {
    let asks =
        (1..9).map(|m| format!("send t={m}00 m={m} to=1 rpc=Get; receive m={m}; back m={m};"));
    let asks = asks.collect::<Vec<_>>().concat();
    assert_needs("wrong-server", "Get did not complete", &asks, ("receive", "say"));
    let lost = "state t=10 s=0 term=2 role=candidate; send m=1 s=0 to=1 rpc=vote term=2
        send m=2 s=0 to=2 rpc=vote term=2; receive m=1; lost m=1; answer m=2; lost m=2";
    assert_needs("handler-hangs", NO_LEADER, lost, ("answer", "say"));
    for change in [("false", "true"), ("told", "say"), ("s=0", "s=1")] {
        assert_needs("denies", NO_LEADER, "told s=0 term=1 leader=false", change);
    }
    assert_needs("not-accepted", NO_AGREEMENT, "say s=0 index=1 term=1", ("say", "propose"));
    let ask = led("send t=5 m=1 to=0 rpc=Get; receive m=1", 5000, "Get did not complete");
    assert!(advises(&ask, "no-reply") && !advises(&ask.replace("\"all\"", "\"some\""), "no-reply"));

    let states =
        [0, 1, 2].map(|s| format!("state s={s} commit=1 applied=1 from=1 log=[1];")).concat();
    let accepted = format!("propose s=0 index=1 term=1 text=a; {states}");
    let applies = [0, 1, 2].map(|s| format!("apply s={s} index=1 text=b;")).concat();
    assert_needs("wrong-command", NO_AGREEMENT, &format!("{accepted}{applies}"), ("text=a", ""));
    let trace = led(&accepted, 5000, NO_AGREEMENT);
    let of_tap = trace.replace(r#""e":"run""#, r#""e":"run","names":{"AppendEntries":"a.go:1"}"#);
    assert!(advises(&of_tap, "undelivered") && !advises(&trace, "undelivered"));
}

#[test]
fn a_leader_that_has_committed_before_is_told_what_differs_now() {
    let copy = |to| {
        format!(
            "send m={to} s=0 to={to} rpc=append term=3 prevLogIndex=0 count=3; state s={to} term=3 from=1 log=[1,1,3]; answer m={to} success=true; back m={to};"
        )
    };
    let start = "state t=1 s=0 commit=1 from=1 log=[1,1]; state t=2 s=0 term=3 role=candidate; state s=0 role=leader; state s=0 from=1 log=[1,1,3];";
    for (copies, code) in
        [(copy(1), "why-majority-too-large"), (copy(1) + &copy(2), "why-stops-at-old-term")]
    {
        let trace = led(&format!("{start}{copies}"), 5000, "one(1) failed to reach agreement");
        assert_eq!(account(&trace).headline.code, code);
    }
}

#[test]
fn a_hunt_is_judged_from_its_calm_on() {
    let trace = Cluster::new("never-back", Start::Parted).agree().replace("TestFlawed", "Hunt");
    let at = trace
        .find("\"t\":4020")
        .and_then(|at| trace[..at].rfind('\n'))
        .expect("a heartbeat is due")
        + 1;
    let trace = format!("{}{}{}", &trace[..at], jsonl("say t=4000 step=calm"), &trace[at..]);
    let account = account(
        &trace.replace("one(x) failed to reach agreement", "No new command was applied in 30 s."),
    );
    assert_eq!(
        (account.headline.code, account.window.map(|window| window.from)),
        ("why-no-step-back", Some(4_000_000))
    );
}

#[test]
fn a_failed_test_of_nodes_has_an_account() {
    let refuse: fn(&mut Value) = |output| {
        if output["response"].is_object() {
            output["response"]["voteGranted"] = json!(false);
        }
    };
    let sleep: fn(&mut Value) = |output| {
        if output["state"]["role"] == "follower" {
            output["apply"] = json!([]);
        }
    };
    for (test, change, share) in
        [("InitialElection3A", refuse, "no-leader"), ("BasicAgree3B", sleep, "unapplied")]
    {
        let mut inner = Witnesses::new(BugSet::NONE);
        let mut nodes = |server, line: &str| {
            let mut output =
                serde_json::from_str(&inner.exchange(server, line)?).expect("it is JSON");
            change(&mut output);
            Ok(output.to_string())
        };
        let account = account(&Test::named(test)[0].run(0, &mut nodes).trace);
        assert_eq!((largest(&account), account.advice.is_empty()), (share, false), "{account:?}");
    }
}

#[test]
fn lines_that_are_missing_repeated_or_extreme_cause_no_panic() {
    let mut accounts = 0;
    for (round, (flaw, start, ..)) in PLANTED.into_iter().enumerate() {
        let trace = Cluster::new(flaw, start).agree();
        let extreme = ["9007199254740992", "-9007199254740992", "-1"][round % 3];
        let change = |(at, line): (usize, &str)| match (at + round) % (7 + round) {
            _ if at == 0 || line.contains("\"test\"") => line.to_owned(),
            0 => String::new(),
            1 => line.repeat(2),
            2 => line
                .replace("Index\":150", &format!("Index\":{extreme}"))
                .replace("commit\":0", &format!("commit\":{extreme}")),
            _ => line.to_owned(),
        };
        let lines = trace
            .split_inclusive('\n')
            .enumerate()
            .filter(|(_, line)| !line.contains("keep\":15") || round % 2 == 0);
        let Ok(file) = evidence::read(&lines.map(change).collect::<String>()) else { continue };
        let run = &file.runs[0];
        assert!(file.overview(run).end > 0);
        accounts += usize::from(Analysis::new(&file, run).account(&file, run).is_some());
    }
    assert!(accounts >= 10, "only {accounts} traces were read");
    assert_eq!(account(&jsonl("test ok=false")).headline.code, "account-unknown");
}

#[test]
fn an_overview_has_the_terms_the_indexes_and_the_refusals() {
    let file = evidence::read(&Cluster::new("by-one", Start::Parted).agree()).expect("it is valid");
    let overview = file.overview(&file.runs[0]);
    let leads: Vec<_> =
        overview.terms.iter().map(|lead| (lead.term, lead.leader.0, lead.from, lead.to)).collect();
    assert_eq!(leads, [(3, 0, 310_000, 10_000_000)]);
    let last = |points: &[evidence::Point]| points.last().map(|point| point.value);
    let lasts = [&overview.longest_log, &overview.commit, &overview.refusals, &overview.faults]
        .map(|points| last(points));
    assert_eq!(lasts, [Some(155), Some(155), Some(97), None]);

    let commits: String =
        (1..=5000).map(|t| format!("commit t={t} s=0 index={t};")).collect::<Vec<_>>().concat();
    let file = evidence::read(&jsonl(&format!("{commits} crash s=0"))).expect("it is valid");
    let overview = file.overview(&file.runs[0]);
    assert!((400..=501).contains(&overview.commit.len()));
    assert_eq!((last(&overview.commit), last(&overview.faults)), (Some(5000), Some(1)));
}
