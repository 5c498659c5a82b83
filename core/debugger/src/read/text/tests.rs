//! The logs here are our own, in the shapes that students' logs have.

use super::{Cluster, read};
use crate::evidence::{Clock, Lines, Reading, Record, TestRun, What};
use kvraft_engine::rng::Rng;
use kvraft_sim::check::Property;
use kvraft_sim::document::{Document, recognize};
use kvraft_sim::sniff::is_log;

const TITLE: &str = "Test (3B): agreement ...\n";

fn open(text: &str) -> (Vec<TestRun>, Reading) {
    let mut lines = Lines::default();
    text.lines().for_each(|line| lines.push(line));
    let log = read(lines, Cluster::Unknown);
    (log.runs, log.reading)
}

/// A record in short, with `?` for a guess; nothing for mere text.
#[expect(clippy::wildcard_enum_match_arm, reason = "a log has no other records")]
fn short(record: &Record) -> Option<String> {
    let of = |term: &Option<i64>| term.map_or_default(|term| format!(" T{term}"));
    let text = match &record.what {
        What::Role { server, role, term } => format!("{server} {role:?}{}", of(term)),
        What::Voted { server, candidate, term } => format!("{server} for {candidate}{}", of(term)),
        What::Applied { server, index, .. } => format!("{server} applies {index}"),
        What::Committed { server, index } => format!("{server} commits {index}"),
        What::Sent { message, from, to, .. } => format!("#{message} {}>{}", (*from)?, (*to)?),
        What::Received { message, .. } => format!("#{message} arrives"),
        What::Crashed { server } => format!("{server} down"),
        What::Started { server } => format!("{server} up"),
        What::Linked { from, to, is_up } => format!("{from}>{to} {is_up}"),
        What::Stalled(stall) => format!("{} at {}", stall.text, stall.at),
        _ => return None,
    };
    Some(if record.is_guess { text + "?" } else { text })
}

fn events(text: &str) -> String {
    let (runs, _) = open(text);
    runs.iter().flat_map(|run| &run.records).filter_map(short).collect::<Vec<_>>().join(", ")
}

/// The events of one line in a test with three servers.
fn line(text: &str) -> String {
    events(&format!("{TITLE}{text}\n  ... Passed --   1.0  3"))
}

/// The promises that the judges find broken, and their notes.
fn broken(text: &str) -> Vec<&'static str> {
    let evidence = crate::read::reader::read(text).expect("any text can be read");
    let found = evidence.runs.iter().flat_map(|run| {
        let review = evidence.review(run);
        [review.violations, review.notes].concat()
    });
    found.map(|finding| finding.property.map_or("note", Property::id)).collect()
}

const STYLES: [(&str, &str, &str); 5] = [
    (
        "dslogs",
        "001200 TIMR S0 no heartbeat, starting election T1\n\
         001204 VOTE S1 Granting vote to S0 at T1\n\
         001209 LEAD S0 has a majority for T1 (2), converting to leader\n\
         001210 LOG1 S0 -> S1 sending heartbeat\n\
         001215 TIMR S1 got heartbeat in T1",
        "S0 Candidate T1?, S1 for S0 T1, S0 Leader T1, #4 S0>S1?, #4 arrives?",
    ),
    (
        "raft-course",
        "000100 T0003 VOTE S1 Follower->Candidate, For T4\n\
         000102 T0004 VOTE S0 -> S1, Vote granted\n\
         000103 T0004 VOTE S0 -> S2, Reject, Already voted to S1\n\
         000105 T0004 LEAD S1 Become Leader in T4\n\
         000150 T0004 APLY S1 Apply log for [1, 2]\n\
         000200 T0005 LOG1 S1 Lost Leader[4] to Follower[T5]",
        "S1 Candidate T4?, S0 for S1 T4, S1 Leader T4, S1 applies 2?",
    ),
    (
        "node-braces",
        "{Node 1} starts election with RequestVoteRequest &{4 1 0 0}\n\
         {Node 0}'s state is {term 3} before processing requestVoteRequest &{4 1 0 0} and reply &{4 true}\n\
         {Node 2}'s state is {term 4} before processing requestVoteRequest &{4 1 0 0} and reply &{4 false}\n\
         {Node 1} receives majority votes in term 4\n\
         {Node 1} advance commitIndex from 0 to 12 in term 4\n\
         {Node 1} applies entries 0-12 in term 4",
        "S1 Candidate T4?, S0 for S1 T4?, S1 Leader T4, S1 commits 12?, S1 applies 12?",
    ),
    (
        "etcd",
        "INFO: 91bc3c398fb3c146 became candidate at term 2\n\
         INFO: fd422379fda50e48 [logterm: 1, vote: 0] cast MsgPreVote for 91bc3c398fb3c146 at term 1\n\
         INFO: fd422379fda50e48 [logterm: 1, vote: 0] cast MsgVote for 91bc3c398fb3c146 [index: 3] at term 2\n\
         INFO: 91bc3c398fb3c146 became leader at term 2\n\
         INFO: raft.node: fd422379fda50e48 elected leader 91bc3c398fb3c146 at term 2",
        "S1 Candidate T2?, S2 for S1 T2, S1 Leader T2",
    ),
    (
        "any",
        "节点0 发起选举，任期为3\n节点1 投票给节点0，任期3\n节点1 拒绝投票给节点2，任期3\n节点0 当选，任期：3",
        "S0 Candidate T3?, S1 for S0 T3, S0 Leader T3",
    ),
];

#[test]
fn each_style_is_recognised_and_read() {
    for (style, text, expected) in STYLES {
        let (runs, reading) = open(text);
        let facts = expected.split(", ").filter(|event| !event.ends_with('?')).count();
        assert_eq!((reading.style, reading.understood as usize), (style, facts));
        assert_eq!(runs[0].records.len(), text.lines().count(), "{style}");
        assert_eq!(events(text), expected);
        assert_eq!(recognize(text), Ok(Document::Evidence), "{style}");
    }
}

#[test]
fn a_victory_is_found_in_many_spellings() {
    for text in [
        "2026/01/02 10:00:00 term 4 server 2 become leader",
        "10:00:00.123 raft.go:88: [2][T4][Candidate] -> Leader",
        "\u{1b}[1;32mPeer[2]\u{1b}[0m won the election for term=4",
        "[raft-2, term 4] state changed from candidate to leader",
        "S2 T4 wins for Leader",
        "2: is elected as the new leader in Term 4",
        "000123 LEAD 2成为了Leader,term=4",
        "2026-01-02T10:00:00Z INFO node_id=2 current_term=4 becomeLeader",
    ] {
        assert_eq!(line(text), "S2 Leader T4", "{text}");
    }
}

#[test]
fn a_line_that_denies_or_reports_is_no_event() {
    for text in [
        "S2 is not leader in T4",
        "S2 can't become leader in T4",
        "S2 tries to become leader in T4",
        "S2 sees S1 become leader in T4",
        "S2 changes leader to 1 in T4",
        "S2 T4 follower -> leader 1",
        "S2 没有成为领导者 T4",
        "S2 already voted for S1 in T4",
        "S2 requests vote for S1 in T4",
        "S2 sends vote to S1 in T4",
        "S2 vote for S1 in T4: false",
        "S2 grants pre-vote to S1 in T4",
        "S2 T4 votedFor 1, vote for -1",
        "S2 T4 apply 0, commit 3",
        "S2 T4 timeout leads to a retry",
    ] {
        assert_eq!(line(text), "", "{text}");
    }
    assert_eq!(line("S2 T4 becomes leader for T3"), "S2 Leader T4?");
    assert_eq!(line("become leader, id:2, term:4"), "S2 Leader T4?");
    assert_eq!(line("S2 T4 election won by 1"), "S2 Leader T4?");
    assert_eq!(line("S2 T4 start election success"), "S2 Candidate T4?");
    assert_eq!(line("S2 T4 thinks 1 became leader"), "S2 Leader T4?");
}

#[test]
fn a_prefix_without_labels_is_learned() {
    let others = "[4] S2 got something, term 4\n".repeat(10);
    assert_eq!(line(&format!("{others}[4] S2 becomes leader")), "S2 Leader T4");
    assert_eq!(line("[100] S2 becomes leader"), "S2 Leader?");
    let (runs, _) = open("p0(L,1) hello");
    let What::Shown { state, .. } = &runs[0].records[0].what else { panic!("{runs:?}") };
    assert_eq!((state.term, format!("{:?}", state.role)), (Some(1), "Some(Named(Leader))".into()));
}

#[test]
fn two_leaders_are_reported_only_within_one_cluster() {
    let (one, two) = ("S0 becomes leader in T1\n", "S1 becomes leader in T1\n");
    assert_eq!(broken(&[TITLE, one, two].concat()), ["election-safety"]);
    for parts in [
        &[one, two][..],
        &[TITLE, one, "  ... Passed\n", TITLE, two],
        &[TITLE, one, "  ... Passed\n", two],
        &[one, TITLE, two],
        &[TITLE, TITLE, one, two],
        &["=== RUN   TestOfMyOwn\n", one, two],
        &["Test (5A): static shards ...\n", one, two],
        &[TITLE, "[100] ", one, "[101] ", two],
        &[TITLE, one, "S2 becomes leader in T2\n", two],
    ] {
        assert!(broken(&parts.concat()).iter().all(|kind| *kind == "note"), "{parts:?}");
    }
}

#[test]
fn a_vote_that_shows_the_old_term_accuses_nobody() {
    let votes = |next| {
        format!(
            "{TITLE}S0 T1 timeout\nS2 T1 votes for S0\nS1 T1 timeout\nS2 T1 votes for S1\nS2 T{next} ticks"
        )
    };
    assert_eq!(broken(&votes(1)), ["one-vote"]);
    assert_eq!(broken(&votes(2)), [""; 0]);
}

#[test]
fn applied_entries_allow_for_restarts_snapshots_and_double_prints() {
    let log = |title: &str, applied: &[(u8, u8, u8, u8)]| {
        let lines = applied.iter().map(|(server, term, index, command)| {
            format!("S{server} T{term} applies index {index}, cmd {command}\n")
        });
        format!("{title}S0 T1 becomes leader\n{}FAIL", lines.collect::<Vec<_>>().concat())
    };
    assert_eq!(broken(&log(TITLE, &[(0, 1, 1, 7), (1, 1, 1, 8)])), ["state-machine-safety"]);
    let again = [(0, 1, 1, 7), (0, 1, 2, 8), (0, 2, 1, 7)];
    assert_eq!(broken(&log(TITLE, &again)), ["note"]);
    assert_eq!(broken(&log("Test (3C): persistence ...\n", &again)), [""; 0]);
    assert_eq!(broken(&log(TITLE, &[(0, 1, 1, 7), (0, 1, 2, 8), (0, 1, 1, 7)])), [""; 0]);
    assert_eq!(broken(&log(TITLE, &[(0, 1, 1, 7), (0, 1, 9, 8)])), [""; 0]);
}

const FRAMED: &str = "\
=== RUN   TestOne3A
Test (3A): one (reliable network)...
  ... Passed --  time  3.0s #peers 3 #RPCs 60 #Ops 0
--- PASS: TestOne3A (3.02s)
S4 is here early
Test (3A): two ...
\u{1b}[31m--- FAIL: TestTwo3A (1.00s)\u{1b}[0m
    config.go:44: no leader
Test: three (4A) ...
==================
WARNING: DATA RACE
Write at 0x00c0 by goroutine 7:
==================
  ... Passed --   1.0  5  10  2
--- FAIL: TestThree4A (1.00s)
    testing.go:13: race detected
Test (3C): four ...
hello
panic: boom

goroutine 9 [running]:
\t/go/src/runtime/panic.go:7 +0x1
\t/lab/src/raft/raft.go:125 +0x3
exit status 2
Test (3C): five ...
signal: interrupt
FAIL\tlab/raft\t1.0s";

#[test]
fn the_frame_gives_the_tests_and_their_ends() {
    let (runs, reading) = open(FRAMED);
    let tests = runs.iter().map(|run| {
        (&*run.name, run.servers, run.result.as_ref().map(|end| (end.is_passed, &*end.text)))
    });
    let expected = [
        ("TestOne3A", 3, Some((true, ""))),
        ("TestTwo3A", 5, Some((false, "config.go:44: no leader"))),
        ("TestThree4A", 5, Some((false, "WARNING: DATA RACE\ntesting.go:13: race detected"))),
        ("Test (3C): four", 0, Some((false, "panic: boom"))),
        ("Test (3C): five", 0, None),
    ];
    assert_eq!(tests.collect::<Vec<_>>(), expected);
    assert_eq!((reading.lines, reading.understood, reading.first_unread), (26, 24, Some(5)));
    let (_, reading) = open(
        "Fatal: no leader\ngoroutine 7 [running]:\nlab.check()\n\t/lab/test.go:1\n--- FAIL: TestA (1.0s)\nhello",
    );
    assert_eq!(reading.first_unread, Some(6));
    assert_eq!(events(FRAMED), "boom at raft.go:125");
}

#[test]
fn the_testers_actions_are_shown_if_their_end_is_printed_too() {
    assert_eq!(
        events("connect(0)\ndisconnect(1)\ncrash1(1)\nrestart server 1\nconnect(1)"),
        "S1>S0 false?, S0>S1 false?, S1 down?, S1 up?, S1>S0 true?, S0>S1 true?"
    );
    assert_eq!(events("S0 killed\ndisconnect(1)"), "");
}

#[test]
fn times_follow_the_clock_of_the_log() {
    for (text, clock, times) in [
        ("S0 a\nS0 b\nS0 c", Clock::Lines, [0, 1000, 2000]),
        (
            "23:59:59 S0\n23:59:59 S0\n00:00:00 S0",
            Clock::Coarse(1_000_000),
            [0, 500_000, 1_000_000],
        ),
        ("10:00:00.25 S0\n10:00:00.20 S0\n10:00:00.26 S0", Clock::Exact, [0, 0, 10_000]),
        ("000010 S0\n000020 S0\nPASS", Clock::Exact, [0, 1000, 1000]),
        ("000010 S0\n900010 S0\n... Passed -- 1.0 3", Clock::Exact, [0, 900_000, 900_000]),
    ] {
        let run = open(text).0.remove(0);
        let found: Vec<u64> = run.records.iter().map(|record| record.time).collect();
        assert_eq!((run.clock, &found[..]), (clock, &times[..]), "{text}");
    }
}

#[test]
fn other_texts_are_no_logs() {
    assert!(is_log(FRAMED) && is_log(&FRAMED.replace('\n', "\r")));
    assert!(is_log(&format!("{0:>90}\n{0:>90}", "S1 saves T2")), "in the columns of dslogs");
    for text in [
        "",
        "hello",
        "crash leader\nput x 1",
        "A leader has a term.\nIt needs votes.",
        "{\n \"term\": 1,\n \"leader\": 2\n}",
    ] {
        assert!(!is_log(text), "{text}");
    }
}

#[test]
fn scraps_of_logs_keep_the_order_of_lines_and_times() {
    let all =
        STYLES.map(|(_, text, _)| text).join("\n") + FRAMED + "\n9223372036854775807 99:99:99 é";
    let all: Vec<char> = all.chars().collect();
    let scraps: Vec<&[char]> =
        [3, 11, 20, 90].iter().flat_map(|length| all.windows(*length)).collect();
    let mut rng = Rng::new(1);
    for _ in 0..2000 {
        let text: String = (0..20).filter_map(|_| rng.pick(&scraps)).copied().flatten().collect();
        let (runs, reading) = open(&text);
        assert!(runs.iter().all(|run| run.records.is_sorted_by_key(|record| record.time)));
        let mut lines: Vec<u32> =
            runs.iter().flat_map(|run| &run.records).map(|record| record.line).collect();
        lines.dedup();
        assert!(lines.is_sorted() && lines.len() == reading.lines as usize, "{text}");
    }
}
