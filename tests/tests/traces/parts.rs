//! One file for each server, and the logs of real systems.

use crate::command::check;
use crate::written::jsonl;
use kvraft_core::check::Property;
use kvraft_debugger::evidence::{self, Evidence, Parts, Review, Standing, What};
use serde_json::{Value, json};
use std::fs;
use std::path::Path;
use std::process::Command;

fn joined(files: &[String]) -> Evidence {
    let mut parts = Parts::default();
    for (number, file) in (1..).zip(files) {
        parts.add(&format!("m{number}"), file).expect("it is well-formed");
    }
    evidence::read(&parts.join()).expect("the joined text is well-formed")
}

fn review(files: &[String]) -> Review {
    let file = joined(files);
    assert_eq!(file.runs.len(), 1);
    file.review(&file.runs[0])
}

fn broken(files: &[String]) -> Vec<Property> {
    review(files).violations.iter().filter_map(|found| found.property).collect()
}

fn checks(review: &Review, wanted: Property) -> u64 {
    match review.standings.iter().find(|(property, _)| *property == wanted) {
        Some((_, Standing::Holds(checks))) => *checks,
        _ => 0,
    }
}

/// The exit code and the output of `check` in a folder with these files.
fn command(test: &str, files: &[(&str, &str)], flags: &[&str]) -> (Option<i32>, String) {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(test);
    fs::create_dir_all(&folder).expect("it can be made");
    for (name, text) in files {
        fs::write(folder.join(name), text).expect("it can be written");
    }
    let mut command = Command::new(env!("CARGO_BIN_EXE_kvraft-lab"));
    command.current_dir(folder).arg("check").args(flags).args(files.iter().map(|file| file.0));
    let output = command.output().expect("it was built");
    (output.status.code(), String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into())
}

#[test]
fn two_leaders_in_two_files_are_found_and_the_flag_is_named() {
    let [one, other] = [0, 1].map(|s| jsonl(&format!("run servers=3; leader t=9 s={s} term=2")));
    let files = [("a.jsonl", &*one), ("b.jsonl", &*other)];
    let (code, words) = command("parts-two", &files, &["--join"]);
    assert!(code == Some(1) && words.contains("line 2 of b.jsonl"), "{words}");
    let (code, words) = command("parts-two", &files, &[]);
    assert!(code == Some(2) && words.contains("`--join`"), "{words}");
    let both = format!("{one}{other}");
    let (code, words) = check(&both, &[]);
    assert!(code == Some(2) && words.contains("`--join`"), "{words}");
    assert_eq!(check(&both, &["--join"]).0, Some(1));
    let bad = [files[0], ("b.jsonl", &jsonl("run; say; leader s=me"))];
    let (code, words) = command("parts-two", &bad, &["--join"]);
    assert!(code == Some(65) && words.contains("b.jsonl:3:"), "{words}");
}

#[test]
fn the_command_for_all_steps_joins_the_same_files() {
    let [one, other] = [0, 1].map(|s| {
        jsonl(&format!("run servers=3; leader t=9 s={s} term=2; apply s={s} index=1 text=c{s}"))
    });
    let files = [("a.jsonl", &*one), ("b c.jsonl", &*other)];
    let (_, words) = command("parts-steps", &files, &["--join"]);
    assert!(words.contains(r#"check --join a.jsonl "b c.jsonl" --only "#), "{words}");
}

#[test]
fn finished_tests_and_whole_clusters_get_no_hint() {
    for short in [
        "run; leader s=0 term=1; test ok=true; run; leader s=1 term=1; test ok=true",
        "run; leader s=0 term=1; run; leader s=1 term=1; run; leader s=1 term=1; leader s=2 term=2",
    ] {
        assert_eq!(check(jsonl(short), &[]).0, Some(0), "{short}");
    }
}

/// A healthy cluster whose S2 voted for another server and then notes its leader in `vote`.
fn healthy(clocks: [u64; 3]) -> Vec<String> {
    let state = |server: usize, time: u64, rest: &str| {
        format!("state t={} s={server} {rest};", 1_700_000_000_000 + clocks[server] + time)
    };
    let begin = |server: usize| {
        let first = state(server, 0, "term=0 vote=-1 role=follower commit=0 from=1 log=[]");
        format!(
            "run servers=3 first=0; start t={} s={server}; {first}",
            1_700_000_000_000 + clocks[server]
        )
    };
    let lives = [
        vec![
            (10, "term=1 vote=0 role=candidate"),
            (20, "role=leader"),
            (30, "log=[1]"),
            (50, "commit=1"),
        ],
        vec![(15, "term=1 vote=0"), (40, "log=[1]"), (60, "commit=1")],
        vec![(11, "term=1 vote=2 role=candidate"), (25, "vote=0 role=follower"), (41, "log=[1]")],
    ];
    let file = |(server, life): (usize, &Vec<(u64, &str)>)| {
        let states: String = life.iter().map(|(time, rest)| state(server, *time, rest)).collect();
        jsonl(&(begin(server) + &states))
    };
    lives.iter().enumerate().map(file).collect()
}

#[test]
fn clocks_that_differ_accuse_nobody() {
    let offsets = [0, 7, 12, 30, 3_600_000];
    for number in 0..125 {
        let clocks = [1, 5, 25].map(|step| offsets[number / step % 5]);
        let review = review(&healthy(clocks));
        assert_eq!(review.violations, [], "{clocks:?}");
        assert!(checks(&review, Property::LogMatching) >= 3, "{clocks:?}");
    }
}

#[test]
fn a_file_that_ends_early_accuses_nobody() {
    let mut files = healthy([0; 3]);
    for file in &mut files[1..] {
        *file =
            file.lines().take(3).flat_map(|line| [line, "\n"]).collect::<String>() + r#"{"e":"st"#;
    }
    assert_eq!(broken(&files), []);
}

#[test]
fn a_message_arrives_after_it_was_sent_in_any_unit() {
    let sender = jsonl("run unit=s; send t=5000 m=7 s=0 to=1 rpc=vote term=1; back t=5000.5 m=7");
    let receiver = jsonl("run unit=us; receive t=4000000000 m=7 s=1; answer t=4000000200 m=7 s=1");
    let file = joined(&[receiver, sender]);
    let records = &file.runs[0].records;
    assert!(matches!(records[0].what, What::Sent { .. }), "{records:?}");
    assert_eq!(records.iter().map(|it| it.time).collect::<Vec<_>>(), [0, 0, 200, 500_000]);
}

#[test]
fn servers_that_number_their_messages_alike_are_not_confused() {
    let asks = |s| format!("run; send t=1 m=1 s={s} to=2 rpc=vote term=1");
    let voter = "run; receive t=2 m=1 s=2; answer t=3 m=1 s=2 term=1 voteGranted=true";
    let file = joined(&[asks(0), asks(1), voter.to_owned()].map(|short| jsonl(&short)));
    assert!(file.runs[0].records.iter().all(|it| matches!(it.what, What::Said { .. })));
}

#[test]
fn calls_that_several_clocks_have_timed_are_not_judged() {
    let put = jsonl("run; call client=1 op=put key=x value=a call=50 return=60 answer=ok");
    let get = jsonl(r#"run; call client=2 op=get key=x call=10 return=20 answer={"value":"a"}"#);
    let review = review(&[put, get]);
    assert!(review.violations.is_empty() && checks(&review, Property::Linearizability) == 0);
}

#[test]
fn tests_stay_apart_and_a_restart_goes_on() {
    let twice = |first: u32, second: u32| {
        move |s| {
            let role = |leader| if s == leader { "leader" } else { "follower" };
            jsonl(&format!("run; {} s={s} term=1; run; {} s={s} term=1", role(first), role(second)))
        }
    };
    let file = joined(&[0, 1].map(twice(0, 1)));
    assert_eq!(file.runs.len(), 2);
    assert!(file.runs.iter().all(|run| run.servers == 2 && file.review(run).violations.is_empty()));
    let lasting = jsonl("run unit=s; leader t=9000 s=0 term=1; commit t=9009 s=0 index=1");
    let lives = "run unit=s; start t=9000 s=1; run unit=s; start t=9005 s=1; leader s=1 term=1";
    assert_eq!(broken(&[lasting, jsonl(lives)]), [Property::ElectionSafety]);
}

#[test]
fn a_rolling_restart_is_one_run() {
    let lives = |s: u32, first: &str, second: &str| {
        let [down, up] = [9002 + 4 * s, 9003 + 4 * s];
        jsonl(&format!(
            "run unit=s; start t=9000 s={s}; {first} t={down} s={s} term=1; \
            run unit=s; gap t={up} s={s}; start s={s}; {second} t=9020 s={s} term=1"
        ))
    };
    let files = [lives(0, "leader", "follower"), lives(1, "follower", "leader")];
    assert_eq!(broken(&files), [Property::ElectionSafety]);
}

#[test]
fn a_date_beyond_all_clocks_is_none() {
    let log = |id: &str| format!("999999-1-1 12:00:00 {id} became leader at term 2");
    assert_eq!(broken(&[log(HEX[0]), log(HEX[1])]), [Property::ElectionSafety]);
}

/// What a server does in a term: it leads, or votes for the server with this position.
#[derive(Clone, Copy)]
enum Deed {
    Leads(u32),
    Votes(u32, usize),
}

/// The lines of a system for a deed of the server with a position, without their times.
type System = fn(usize, Deed) -> Vec<String>;

const HEX: [&str; 3] = ["8e9e05c52164694d", "91bc3c398fb3c14", "fd422379fda50e48"];
const LONG: [&str; 3] = ["17781260778219341078", "9653204377197442480", "412"];

fn etcd(own: usize, deed: Deed) -> Vec<String> {
    vec![match deed {
        Deed::Leads(term) => format!("{} became leader at term {term}", HEX[own]),
        Deed::Votes(term, to) => format!(
            "{} [logterm: 1, index: 3, vote: 0] cast MsgVote for {} [logterm: 1, index: 3] at term {term}",
            HEX[own], HEX[to]
        ),
    }]
}

fn raft_rs(own: usize, deed: Deed) -> Vec<String> {
    let vote = |term, to: usize, kind| {
        format!(
            "[logterm: 1, index: 3, vote: 0] cast vote for {} [logterm: 1, index: 3] at term {term}, raft_id: {}, msg type: {kind}",
            LONG[to], LONG[own]
        )
    };
    match deed {
        Deed::Leads(term) => {
            vec![format!("became leader at term {term}, raft_id: {}, term: {term}", LONG[own])]
        }
        Deed::Votes(term, to) => {
            vec![vote(term, own, "MsgRequestPreVote"), vote(term, to, "MsgRequestVote")]
        }
    }
}

fn hashicorp(own: usize, deed: Deed) -> Vec<String> {
    let node = |role| format!("\"Node at 10.0.0.{own}:8300 [{role}]\"");
    match deed {
        Deed::Leads(term) => vec![
            format!("raft: entering candidate state: node={} term={term}", node("Candidate")),
            format!("raft: pre-vote granted: from=10.0.0.2:8300 term={term} tally=2"),
            "raft: election won: tally=2".to_owned(),
            format!("raft: entering leader state: leader={}", node("Leader")),
        ],
        Deed::Votes(..) => {
            vec![format!("raft: entering follower state: follower={} leader=", node("Follower"))]
        }
    }
}

/// A log for each server. Their clocks and zones differ.
fn logs(system: System, is_json: bool, lives: [&[Deed]; 3]) -> Vec<String> {
    let log = |(own, deeds): (usize, &&[Deed])| {
        let texts = deeds.iter().flat_map(|deed| system(own, *deed)).enumerate();
        let line = |(at, text): (usize, String)| {
            let (hour, zone) = [("01", "Z"), ("09", "+0800"), ("00", "Z")][own];
            let time = format!("2026-03-01T{hour}:00:{at:02}.250{zone}");
            let object = json!({ "level": "info", "msg": text, "ts": time });
            if is_json { format!("{object}\n") } else { format!("{time} [INFO]  {text}\n") }
        };
        texts.map(line).collect()
    };
    lives.iter().enumerate().map(log).collect()
}

#[test]
fn the_logs_of_libraries_give_leaders_votes_and_ids() {
    use Deed::{Leads, Votes};
    let addresses = ["10.0.0.0:8300", "10.0.0.1:8300", "10.0.0.2:8300"];
    let systems: [(System, _, _); 3] =
        [(etcd, HEX, 3), (raft_rs, LONG, 3), (hashicorp, addresses, 0)];
    for (system, ids, votes) in systems {
        for is_json in [false, true] {
            let lives: [&[Deed]; 3] =
                [&[Leads(2)], &[Votes(2, 0), Votes(3, 2)], &[Votes(2, 0), Leads(3)]];
            let files = logs(system, is_json, lives);
            let (file, review) = (joined(&files), review(&files));
            let mut found = file.ids(&file.runs[0]).to_vec();
            found.sort_by_key(|id| ids.iter().position(|known| known == id));
            assert_eq!(found, ids, "{files:?}");
            let counts =
                [Property::ElectionSafety, Property::OneVote].map(|it| checks(&review, it));
            assert_eq!(counts, [2, votes], "{files:?}");
            let two = logs(system, is_json, [&[Leads(2), Leads(5)], &[Leads(2)], &[Leads(4)]]);
            assert_eq!(broken(&two), [Property::ElectionSafety], "{two:?}");
            if votes > 0 {
                let twice =
                    logs(system, is_json, [&[Leads(2)], &[Votes(2, 0), Votes(2, 2)], &[Leads(3)]]);
                assert_eq!(broken(&twice), [Property::OneVote], "{twice:?}");
            }
        }
    }
}

#[test]
fn zones_are_taken_into_account() {
    let file = joined(&logs(
        etcd,
        true,
        [&[Deed::Leads(2), Deed::Leads(4)], &[Deed::Leads(3)], &[Deed::Leads(1)]],
    ));
    let places: Vec<_> = (1..=4).filter_map(|line| file.place_of(line)).collect();
    assert_eq!(places, [("m3".into(), 1), ("m1".into(), 1), ("m2".into(), 1), ("m1".into(), 2)]);
}

#[test]
fn one_member_of_etcd_tells_of_its_leaders() {
    let [own, one, other] = HEX;
    let log = format!(
        "10:00:00 INFO: {own} became follower at term 2\n10:00:01 INFO: raft.node: {own} elected leader {one} at term 2\n\
        10:00:05 INFO: raft.node: {own} changed leader from {one} to {other} at term 3\n"
    );
    let (code, words) = check(&log, &[]);
    assert!(code == Some(0) && words.contains(&format!("S3 is {other}")), "{words}");
    let object: Value = serde_json::from_str(&check(&log, &["--json"]).1).expect("it is JSON");
    assert_eq!(object["runs"][0]["ids"], json!(HEX));
    assert_eq!(object["runs"][0]["promises"]["election-safety"]["holds"], 2);
}

#[test]
fn a_vote_that_a_crash_has_undone_and_other_regions_accuse_nobody() {
    let mut files = logs(etcd, false, [&[Deed::Leads(3)], &[Deed::Votes(2, 0)], &[Deed::Leads(2)]]);
    files[1] += &["newRaft ", HEX[1], " [peers: [], term: 1, commit: 3]\n"].concat();
    files[1] += &etcd(1, Deed::Votes(2, 2))[0];
    assert_eq!(broken(&files), []);
    let region = |id| format!("[\"became leader at term 6\"] [raft_id={id}] [region_id={id}]");
    assert_eq!(broken(&[region(11), region(12)]), []);
}

#[test]
fn votes_of_hashicorp_are_read_with_the_names_of_the_members() {
    let log = |own: &str, prefix: &str| {
        let lines = [
            "initial configuration: index=1 servers=\"[{Suffrage:Voter ID:a Address:a:7} {Suffrage:Voter ID:b Address:b:7} {Suffrage:Voter ID:c Address:c:7}]\"".to_owned(),
            format!("entering candidate state: node=\"Node at {own}:7 [Candidate]\" term=4"),
            "vote granted: from=c term=4 tally=2".to_owned(),
        ];
        lines
            .map(|line| format!("{prefix}2026-03-01T01:00:00.000Z [INFO]  raft: {line}\n"))
            .concat()
    };
    let files = [log("a", ""), log("b", "")];
    assert_eq!(broken(&files), [Property::OneVote]);
    let file = joined(&files);
    assert_eq!(file.ids(&file.runs[0]), ["a (a:7)", "b (b:7)", "c (c:7)"]);
    let composed = log("a", "consul-1  | ") + &log("b", "consul-2  | ");
    assert_eq!(check(composed, &["--one-cluster"]).0, Some(1));
}

#[test]
fn a_life_more_in_one_file_shifts_no_run() {
    let violations = |first: &str, second: &str| {
        let one = format!(
            "run unit=s; start t=9000 s=0; {first} \
             run unit=s; gap t=9010 s=0; start s=0; {second} t=9020 s=0 term=1"
        );
        let two = "run unit=s; start t=9010 s=1; leader t=9020 s=1 term=1";
        let file = joined(&[jsonl(&one), jsonl(two)]);
        file.runs.iter().map(|run| file.review(run).violations.len()).sum::<usize>()
    };
    assert_eq!(violations("leader t=9001 s=0 term=1;", "follower"), 0);
    assert_ne!(violations("", "leader"), 0);
}

#[test]
fn lines_in_the_compact_format_take_the_id_of_their_heading() {
    let below = |id: u32, text: &str| format!("raft_id: {id}\n Mar 01 01:00:00.100 INFO {text}\n");
    let leads = |id, term| below(id, &format!("became leader at term {term}, term: {term}"));
    let votes = |id, to| {
        let text = format!("[logterm: 0] cast vote for {to} at term 4, msg type: MsgRequestVote");
        below(id, &text)
    };
    let twice = votes(2, 1) + &votes(2, 3);
    assert_eq!(broken(&[leads(1, 4), twice.clone(), leads(3, 5)]), [Property::OneVote]);
    // Here the second vote may be that of a process that has printed its heading earlier.
    assert_eq!(broken(&[leads(3, 2) + &twice, leads(1, 4)]), []);
    assert_eq!(broken(&[leads(1, 4) + &leads(3, 4), leads(2, 5)]), [Property::ElectionSafety]);
}

#[test]
fn a_server_of_raft_rs_starts_in_its_own_term_and_not_that_of_its_last_entry() {
    let start = "INFO newRaft, peers: [], last term: 2, last index: 9, term: 5, raft_id: 1\n";
    let leads = |id, term| format!("INFO became leader at term {term}, raft_id: {id}\n");
    let file = joined(&[start.to_owned() + &leads(1, 7), leads(2, 6)]);
    let mut terms = file.runs[0]
        .records
        .iter()
        .filter_map(|record| if let What::Role { term, .. } = record.what { term } else { None });
    assert_eq!(terms.next(), Some(5));
}

#[test]
fn lines_without_an_id_take_that_of_their_file() {
    let of_hashicorp = [
        json!({ "@message": "entering candidate state", "@timestamp": "2026-03-01T01:00:00.1Z", "node": {}, "term": 4 }),
        json!({ "@message": "entering leader state", "@timestamp": "2026-03-01T01:00:00.2Z", "leader": {} }),
    ];
    let of_raft_rs = "Mar 01 01:00:00.100 INFO became leader at term 4, term: 4\n".to_owned();
    for log in [of_hashicorp.map(|line| format!("{line}\n")).concat(), of_raft_rs] {
        assert_eq!(broken(&[log.clone(), log.clone()]), [Property::ElectionSafety], "{log}");
        assert_eq!(check(log.repeat(2), &[]).0, Some(2), "{log}");
    }
}
