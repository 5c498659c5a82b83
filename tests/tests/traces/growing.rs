//! A run that grows is seen and judged like the file of its lines, also after it has forgotten some.

use crate::findings::twins;
use crate::witness::{random_runs, text, without};
use crate::written::{codes, jsonl, judged};
use kvraft_core::check::Property;
use kvraft_debugger::evidence::picture::{Picture, Replay};
use kvraft_debugger::evidence::{self, GrowingRun, Review, Standing};
use proptest::prelude::*;
use std::sync::LazyLock;

const SAMPLES: [&str; 6] = [
    include_str!("../../traces/clean.jsonl"),
    include_str!("../../traces/double-vote.jsonl"),
    include_str!("../../traces/kv.jsonl"),
    include_str!("../../traces/lost-entry.jsonl"),
    include_str!("../../traces/stall.jsonl"),
    include_str!("../../traces/with-source.jsonl"),
];

static CORRECT: LazyLock<Vec<String>> = LazyLock::new(|| {
    random_runs()
        .map(|(_, traced)| text(&traced.lines))
        .filter(|it| it.lines().count() > 500)
        .take(8)
        .collect()
});

pub fn grown(text: &str) -> GrowingRun {
    let mut run = GrowingRun::new();
    run.push(text).unwrap_or_else(|error| panic!("{error}"));
    run
}

pub fn standing(review: &Review, property: Property) -> Standing {
    review.standings.iter().find(|(one, _)| *one == property).expect("a promise").1
}

/// The promises that are judged while any run grows.
fn of_safety(review: &Review) -> Vec<(Property, Standing)> {
    use Property::{FollowersCatchUp, LeaderElected, Linearizability, QuietTerms};
    let others = [LeaderElected, QuietTerms, FollowersCatchUp, Linearizability];
    review.standings.iter().copied().filter(|(one, _)| !others.contains(one)).collect()
}

fn broken(review: &Review) -> Vec<Property> {
    let all = of_safety(review).into_iter();
    all.filter(|(_, standing)| matches!(standing, Standing::Broken(_))).map(|it| it.0).collect()
}

/// The lines of the first run of a trace.
fn first_run(text: &str) -> &str {
    let second = text.match_indices(r#""e":"run""#).nth(1);
    second.map_or(text, |(at, _)| &text[..=text[..at].rfind('\n').expect("a line before")])
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 12, failure_persistence: None, ..Default::default() })]

    #[test]
    fn any_pieces_give_the_findings_and_moments_of_the_whole(
        sample in 0..SAMPLES.len() + 4,
        lengths in prop::collection::vec(prop_oneof![1..40_usize, 1..4000_usize], 1..20),
        moments in prop::collection::vec(any::<prop::sample::Index>(), 12),
    ) {
        let whole = SAMPLES.get(sample).map_or_else(|| &*CORRECT[sample % 8], |it| first_run(it));
        let (mut growing, mut rest) = (GrowingRun::new(), whole);
        for length in lengths.iter().cycle() {
            let (piece, after) = rest.split_at(rest.ceil_char_boundary(*length));
            growing.push(piece).expect("it is a trace");
            growing.review();
            growing.seek(growing.run().records.len().saturating_sub(length % 50));
            rest = after;
            if rest.is_empty() {
                break;
            }
        }
        let file = evidence::read(whole).expect("it is a trace");
        let (run, review) = (&file.runs[0], judged(whole));
        prop_assert_eq!(&growing.text(), whole);
        prop_assert_eq!(&growing.run().records, &run.records);
        prop_assert_eq!(broken(&growing.review()), broken(&review));
        let mut replay = Replay::new(run, &file.entries);
        prop_assert_eq!(growing.replay().changes(), replay.changes());
        for at in moments.iter().map(|moment| moment.index(run.records.len())) {
            prop_assert_eq!(growing.seek(at).0, replay.seek(run, &file.entries, at));
            prop_assert_eq!(growing.changes(at), file.changes(run, at));
        }
        prop_assert_eq!(growing.examine().explanations, file.report(run).explanations);
        prop_assert_eq!(growing.review().violations, review.violations);
    }
}

#[test]
fn a_mistake_is_found_without_being_asked_and_its_twin_is_not() {
    let mut found = 0;
    for (code, [guilty, innocent]) in twins() {
        // The judges wait a while for the response to a request that has arrived.
        let [guilty, innocent] = [guilty, innocent].map(|it| it + &jsonl(&"say;".repeat(300)));
        let (review, whole) = (grown(&guilty).review(), judged(&guilty));
        assert_eq!(broken(&review), broken(&whole), "{code}");
        found += usize::from(!broken(&review).is_empty());
        assert_eq!(codes(&grown(&innocent).review()), [""; 0], "{code}");
    }
    assert!(found >= 25, "{found}");
}

#[test]
fn the_judges_check_as_much_of_a_growing_run_as_of_its_file() {
    for whole in &*CORRECT {
        let whole = whole.clone() + &jsonl(&"say;".repeat(300));
        assert_eq!(of_safety(&grown(&whole).review()), of_safety(&judged(&whole)));
    }
}

fn is_accused(review: &Review) -> bool {
    !review.violations.is_empty()
        || review.notes.iter().any(|note| note.duty().is_some())
        || review.standings.iter().any(|(_, standing)| match standing {
            Standing::Untold(why) => why.code == "untold-doubted",
            Standing::Holds(_) => false,
            Standing::Broken(_) => true,
        })
}

#[test]
fn no_beginning_of_a_correct_run_is_accused_with_or_without_hindsight() {
    for whole in CORRECT.iter().take(4).map(|it| &**it).chain([first_run(SAMPLES[0]), SAMPLES[2]]) {
        let mut growing = GrowingRun::new();
        for (at, line) in whole.split_inclusive('\n').enumerate() {
            growing.push(line).expect("it is a trace");
            if at < 60 || at % 499 == 0 {
                growing.examine();
            }
            let review = growing.review();
            assert!(!is_accused(&review), "{:?} after {line}", codes(&review));
        }
    }
}

/// What a picture shows, without the positions of its records.
fn facts(picture: &Picture, run: &GrowingRun) -> String {
    let server = |server: &evidence::picture::ServerPicture| {
        let numbers = [server.term, server.vote, server.commit, server.last, server.base];
        let log = server.shown_log().map(|log| {
            let entry = |(index, entry)| (index, run.file().entries.get(entry));
            log.since(0).map(entry).collect::<Vec<_>>()
        });
        let role = server.role.map(|role| role.value);
        format!("{:?}", (server.is_down, role, numbers.map(|it| it.map(|it| it.value)), log))
    };
    format!("{:?} {:?}", picture.servers.iter().map(server).collect::<Vec<_>>(), picture.cuts)
}

#[test]
fn forgetting_keeps_the_present_and_accuses_nobody() {
    let missing = ["", "from", "send receive answer back messages", "crash start life"];
    for (at, whole) in CORRECT.iter().enumerate() {
        let (whole, limit) = (without(whole, missing[at % 4]), [60, 99, 240][at % 3]);
        let (mut all, mut kept) = (GrowingRun::new(), GrowingRun::with_limit(limit));
        for (line, count) in whole.split_inclusive('\n').zip(1_u64..) {
            let forgotten = kept.forgotten();
            all.push(line).and(kept.push(line)).expect("it is a trace");
            assert!(count - kept.forgotten() <= limit.into());
            if kept.forgotten() > forgotten {
                assert_eq!(facts(kept.now(), &kept), facts(all.now(), &all), "{at}: {line}");
                assert_eq!(
                    kept.run().records.last().map(|it| it.time),
                    all.run().records.last().map(|it| it.time)
                );
                let (review, saved) = (kept.review(), judged(&kept.text()));
                assert!(!is_accused(&review), "{at}: {:?} in\n{}", codes(&review), kept.text());
                assert!(!is_accused(&saved), "{at}: {:?} in\n{}", codes(&saved), kept.text());
            }
        }
        assert!(kept.forgotten() > 0 && kept.forgotten_proof().is_none(), "{at}");
    }
}

#[test]
fn a_promise_stays_broken_when_its_lines_are_forgotten() {
    let mut run = GrowingRun::with_limit(30);
    let start = "run servers=3 first=0; state s=0 term=1 role=leader; state s=1 term=1 role=leader
        state s=0 term=2 role=follower; state s=1 term=2 role=follower;";
    run.push(&jsonl(&(start.to_owned() + &"say;".repeat(100)))).expect("it is a trace");
    let review = run.review();
    assert_eq!((broken(&review), review.violations.len()), (vec![Property::ElectionSafety], 0));
    assert_eq!(codes(&judged(run.forgotten_proof().expect("it is kept"))), ["two-leaders"]);
}

#[test]
fn a_mistake_against_a_forgotten_commit_is_found() {
    let mut run = GrowingRun::with_limit(30);
    let start = r#"run servers=3 first=0; start s=0 t=1; start s=1; start s=2
        state s=2 term=1 role=follower commit=0 log=[0]
        state s=1 term=1 role=follower commit=0 log=[0,"1:a"]
        state s=0 term=1 role=leader commit=1 log=[0,"1:a"];"#;
    run.push(&jsonl(&(start.to_owned() + &"say;".repeat(100)))).expect("it is a trace");
    assert!(run.forgotten() > 60 && codes(&run.review()).is_empty());
    run.push(&jsonl("state s=2 term=2 role=leader")).expect("it is a trace");
    assert_eq!(codes(&run.review()), ["committed-missing"]);
}

#[test]
fn a_cut_run_is_the_run_up_to_that_time() {
    let whole = first_run(SAMPLES[1]);
    let mut run = grown(whole);
    let first = run.review().violations[0].record;
    let (time, edition) = (run.run().records[first].time - 1, run.edition());
    run.cut_after(time);
    assert!(run.edition() > edition && run.review().violations.is_empty());
    assert!(run.run().records.last().is_some_and(|last| last.time <= time));
    run.push(whole.strip_prefix(&run.text()).expect("its beginning")).expect("it is a trace");
    assert_eq!(run.review().violations, judged(whole).violations);
}

#[test]
fn a_wrong_line_is_named_and_left_out() {
    let mut run = GrowingRun::new();
    let text = jsonl("run servers=3; state s=0 term=x")
        + "{\"e\":\"state\",\r\n"
        + &jsonl("state s=1 term=4");
    let error = run.push(&format!("\u{feff}{text}")).expect_err("a wrong term");
    assert_eq!((error.line, error.code()), (2, "trace-not-number"));
    assert_eq!(run.now().servers[1].term.map(|term| term.value), Some(4));
    assert_eq!(evidence::read(&run.text()).expect("it is a trace").runs[0].records.len(), 1);

    let error = run.push(&"x".repeat(17 << 20)).expect_err("a long line");
    assert_eq!((error.line, error.code()), (5, "trace-line-too-long"));
    run.push(&("x\n".to_owned() + &jsonl("state s=1 term=5"))).expect("the next line is right");
    assert_eq!(run.run().records.last().map(|last| last.line), Some(6));
}

#[test]
fn another_run_begins_anew_and_servers_may_join() {
    let mut run = grown(&jsonl("run servers=5; state s=4 term=9; run first=1; state s=1 term=1"));
    assert_eq!((run.run().records.len(), run.now().servers.len()), (1, 1));
    let edition = run.edition();
    run.push(&jsonl("state s=3 term=2")).expect("it is a trace");
    let terms: Vec<_> = run.now().servers.iter().map(|it| it.term.map(|it| it.value)).collect();
    assert_eq!((terms, run.edition() > edition), (vec![Some(1), None, Some(2)], true));
}

#[test]
fn roles_that_are_learned_late_are_named_from_the_beginning() {
    let whole = jsonl(
        "run servers=3; state t=0 s=0 term=0 vote=-1 role=7; state s=1 term=0 vote=-1 role=7
        state s=0 term=1 vote=0 role=8; state s=1 term=1 vote=0; state s=0 role=9
        send m=1 s=0 to=1 rpc=append term=1",
    );
    let (run, file) = (grown(&whole), evidence::read(&whole).expect("it is a trace"));
    assert_eq!(run.run().records, file.runs[0].records);
    assert_eq!(run.now().servers[0].role.map(|it| it.value), Some(evidence::Role::Leader));
}

#[test]
fn old_items_behind_a_replaced_entry_count_once_they_are_used() {
    let start = r#"run servers=3; state s=0 term=1 log=[0,"1:a","1:b","1:c"]
        state s=0 term=2 log=[0,"2:x","1:b","1:c"];"#;
    let after = |lines| broken(&grown(&jsonl(&format!("{start}{lines}"))).review());
    assert_eq!(after(""), []);
    assert_eq!(after(r#"state s=0 log=[0,"2:x","2:y"]"#), []);
    assert_eq!(after(r#"state s=0 keep=4 log=["2:y"]"#), [Property::LogMatching]);
}

#[test]
fn a_repeated_command_does_not_misplace_a_log_whose_snapshot_is_not_traced() {
    let mut run = grown(&jsonl(
        r#"run servers=3; state s=0 term=1 role=leader commit=0 log=["1:a","1:b","1:c"]
        send m=1 s=0 to=1 rpc=append term=1 prevLogIndex=0 entries=["1:a","1:b","1:c"]
        state s=0 commit=3; state s=0 log=[]; state s=0 log=["1:b"]; state s=0 keep=1 log=["1:d"]"#,
    ));
    run.examine();
    assert_eq!(codes(&run.review()), [""; 0]);
}

/// Reviews a run after each line, as the page does, and holds it against the file of its lines.
fn broken_line_by_line(lines: &str) -> Vec<Property> {
    let (whole, mut run) = (jsonl(lines), GrowingRun::new());
    for line in whole.split_inclusive('\n') {
        run.push(line).expect("it is a trace");
        run.review();
    }
    assert_eq!(broken(&run.review()), broken(&judged(&whole)));
    assert_eq!(run.run().records, evidence::read(&whole).expect("it is a trace").runs[0].records);
    broken(&run.review())
}

#[test]
fn logs_place_each_other_after_a_snapshot_if_no_message_tells_an_index() {
    let start = r#"run servers=3 first=0 messages=all live=true; start s=0 t=1; start s=1
        state s=0 term=1 role=leader commit=0 base=0 log=[0,"1:a","1:b"]
        state s=1 term=1 role=follower commit=0 base=0 log=[0,"1:a","1:b"]
        state s=0 commit=1; state s=0 base=1 log=[0,"1:b"]; state s=1 commit=1 base=1 log=[0,"1:b"]
        state s=0 commit=2;"#;
    assert_eq!(broken_line_by_line(start), []);
    let cut = format!("{start} state s=1 log=[0]");
    assert_eq!(broken_line_by_line(&cut), [Property::CommittedImmutable]);
}

#[test]
fn a_message_places_the_logs_that_were_shown_before_it() {
    let start = r#"run servers=3 first=0 live=true; start s=0 t=1; start s=1
        state s=0 term=1 role=leader commit=5 base=5 log=[0,"1:a"]
        send m=1 s=0 to=1 rpc=append term=1 prevLogIndex=5 entries=["1:a"];"#;
    assert_eq!(broken_line_by_line(start), []);
    let cut = format!("{start} state s=0 log=[0]");
    assert_eq!(broken_line_by_line(&cut), [Property::LeaderAppendOnly]);
}

#[test]
fn a_run_that_keeps_revising_its_logs_is_seldom_placed_again() {
    // Each list shows a command that a message has had at another index.
    let round = |n: u32| {
        let send = |prev| {
            format!(r#"send m={prev} s=0 to=1 rpc=append prevLogIndex={prev} entries=["1:c{n}"];"#)
        };
        format!(
            r#"{} state s=0 base={} log=[0,"1:c{n}"]; {}"#,
            send(2 * n),
            2 * n + 1,
            send(2 * n + 1)
        )
    };
    let start = r#"run servers=3 first=0 live=true; state s=0 t=1 term=1 base=1 log=[0,"1:a"]
        send m=1 s=0 to=1 rpc=append prevLogIndex=1 entries=["1:a"];"#;
    let run = grown(&jsonl(&(1..1000).map(round).fold(start.to_owned(), |all, one| all + &one)));
    assert!((10..100).contains(&run.edition()), "{}", run.edition());
}
