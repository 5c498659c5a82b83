//! Stories: the text of a block. The samples are also the corpus of their fuzz target.
//! `UPDATE_GOLDENFILES=1 cargo test --test scenarios stories` adds new ones to `stories.txt`.

use kvraft_core::scenario::{Scenario, story_file};
use kvraft_core::session::Session;
use kvraft_core::types::NodeId;
use kvraft_sim::document::{Document, recognize};
use std::path::PathBuf;
use std::{env, fs};

fn path(name: &str) -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join(name)
}

fn sample(name: &str) -> String {
    fs::read_to_string(path("fuzz/corpus/story").join(name)).expect("it is a sample")
}

fn played(story: &str) -> Session {
    let file = story_file(story).unwrap_or_else(|error| panic!("{error}\n{story}"));
    let scenario = Scenario::from_json(&file).expect("its file can be read");
    let until = scenario.until.expect("a story ends");
    let mut session = Session::play(scenario.into());
    session.advance(until.0, u64::MAX);
    assert!(session.troubles().is_empty(), "{story}");
    session
}

/// For each slide: the leader, each server's last index and value of `key`, and the clients that wait.
fn slides(name: &str, key: &str) -> Vec<String> {
    let whole = played(&sample(name));
    let mut session = Session::play(whole.scenario().expect("it has one").clone());
    let picture = |told: &kvraft_core::scenario::Told| {
        session.advance(told.tick.since(session.world().now()), u64::MAX);
        let world = session.world();
        let servers = world.nodes().iter().map(|node| {
            let value = node.server().store().get(key).unwrap_or("-");
            format!("{}:{value}", node.raft().log().last_index())
        });
        let waiting = world.clients().iter().filter(|it| it.operation().is_some()).count();
        let leader = world.leader().map_or(0, |NodeId(id)| id);
        format!("S{leader} {} waiting {waiting}", servers.collect::<Vec<_>>().join(" "))
    };
    whole.told().iter().map(picture).collect()
}

#[test]
fn each_line_is_taken_when_the_one_before_has_had_its_effect() {
    let rainbow = "S1 3:rainbow 3:rainbow 3:rainbow waiting";
    assert_eq!(
        slides("lost-reply", "sky"),
        ["S1 2:rain 2:rain 2:rain waiting 0", &format!("{rainbow} 1"), &format!("{rainbow} 0")]
    );
    assert_eq!(slides("no-majority", "x")[0], "S1 2:- 1:- 1:- waiting 1");
    assert!(slides("no-majority", "x")[1].ends_with(":1 1:- waiting 0"));
    assert_eq!(
        slides("follower-behind", "y"),
        ["S1 3:2 3:2 1:- waiting 0", "S1 3:2 3:2 3:2 waiting 0"]
    );
}

#[test]
fn with_a_timeout_only_a_call_waits_for_another_election() {
    let leaders: Vec<String> =
        slides("chosen-candidate", "x").iter().map(|it| it[..2].into()).collect();
    assert_eq!(leaders, ["S0", "S0", "S2"]);
    let chosen = played("servers: 3\ncrash S1\nput x 1\n> C1 waits.\ntimeout S3");
    assert_eq!(chosen.world().leader(), Some(NodeId(3)));
    assert!(chosen.world().now().0 < 1000);
}

#[test]
fn an_effect_is_what_the_line_itself_leads_to() {
    assert_eq!(slides("new-leader", "x"), ["S2 3:1 3:1 3:1 waiting 0"]);
    assert_eq!(slides("one-cut", "x"), ["S1 2:1 2:1 1:- waiting 0", "S1 2:1 2:1 2:1 waiting 0"]);
    let slides = slides("endless-retries", "sky");
    assert!(slides[0].ends_with(" 3:rainbow waiting 1"), "{slides:?}");
    assert!(slides[1].ends_with(" 4:rainbowbow waiting 0"), "{slides:?}");
}

#[test]
fn a_client_stays_on_its_side_of_a_partition() {
    let slides = slides("client-in-minority", "x");
    assert!(slides[1].ends_with(" 3:old 4:new 4:new waiting 1"), "{slides:?}");
    assert!(slides[2].ends_with(":lost waiting 0"), "{slides:?}");
    let alone = played("servers: 3\npartition C1 | S1 S2 S3\nput x 1");
    assert!(alone.world().history()[0].answer.is_none());
    let moved = played("servers: 3\npartition 1 C1 | 2 3\nput x 1\npartition 1 | 2 3 C1");
    assert!(moved.world().history()[0].answer.is_some());
}

#[test]
fn lines_mean_the_servers_by_their_typed_names() {
    assert!(slides("typed-names", "x")[0].starts_with("S2 "));
    let file = story_file(&sample("typed-names")).expect("it is a story");
    assert!(file.contains(r#""names":["S0","S1","S2"]"#) && file.contains(r#""S2:3""#), "{file}");
    let letters = played("(a) 1 1\n(b) 1\n(c) 1\npartition a b C1 | c\ntimeout (a)");
    assert_eq!(letters.world().leader(), Some(NodeId(1)));
}

/// Release 0.1.7 played such a block, and warned of the line with `>`.
#[test]
fn logs_with_only_captions_keep_the_run_of_their_block() {
    let logs = r#"{"format":1,"revision":2,"clients":0,"logs":"S1: 1 1\nS2: 1\nS3: 1"}"#;
    let story = story_file("> Who can win?\nS1: 1 1\nS2: 1\nS3: 1").expect("it is a story");
    let setup = |file| Scenario::from_json(file).expect("it can be read").setup;
    assert_eq!(setup(&story), setup(logs));
}

#[test]
fn a_lesson_and_a_challenge_are_recognised() {
    let text = |name| fs::read_to_string(path(name)).expect("it is there");
    let lesson = text("../www/public/lessons/en/clients.md").replace('\n', "\r\n");
    assert!(matches!(recognize(&lesson), Ok(Document::Lesson(_))));
    assert!(matches!(recognize(&lesson.replace('\n', "")), Ok(Document::Lesson(_))));
    let challenge = text("../core/cli/gallery/challenges/two-leaders.json");
    assert!(matches!(recognize(&challenge), Ok(Document::Challenge(_))));
}

#[test]
fn a_wait_overrides_that() {
    let slides = slides("concurrent", "y");
    assert!(slides[0].ends_with("waiting 2") && slides[1].ends_with("waiting 0"), "{slides:?}");
}

#[test]
fn s1_leads_unless_the_story_says_otherwise() {
    assert_eq!(
        slides("first-election", "x"),
        ["S0 0:- 0:- 0:- waiting 0", "S2 1:- 1:- 1:- waiting 0"]
    );
    assert_eq!(slides("typed-logs", "x")[0], "S0 3:- 2:- 1:- waiting 0");
    for seed in 0..50 {
        let session = played(&format!("servers: 3\npreset: lab\nseed: {seed}\n> S1 leads."));
        assert_eq!(session.world().leader(), Some(NodeId(1)), "seed {seed}");
    }
}

#[test]
fn a_mistake_is_named_with_its_line() {
    for (story, line, part) in [
        ("put x 1\nputt x 2", 2, "Did you mean `put`?"),
        ("\nsevrers: 3\nput x 1", 2, "Did you mean `servers`?"),
        ("put x 1\nnetwork.lose: 10", 2, "Did you mean `loss`?"),
        ("put x 1\nservers: 99", 2, "from 1 to 31"),
        ("put x 1\nbugs: vote-twice, vote-twic", 2, "Did you mean `vote-twice`?"),
        ("servers: 3\nservers: 5\nput x 1", 2, "An earlier line"),
        ("servers: 3\nput x 1\ncrash S4", 3, "no server 4"),
        ("crash S2\n> Down.\ncrash S2", 3, "S2"),
        ("put x 1\nwait long", 2, "Expected a time"),
        ("put x 1\nshow log", 2, "below a slide"),
        ("> One.\nlabel S1 Good.\nlabel X Bad.\nlook S1", 3, "found \"X\""),
        ("> One.\nshow logz", 2, "Did you mean"),
        ("put x 1\nS1: 1 1", 2, "Logs belong above"),
        ("S0: 1\nS1: 1\ncrash S2", 3, "as in the logs"),
        ("S0: 1\nS1: 1\n> One.\nlook S2:1", 4, "No server in the logs"),
        ("leader: nobody\nput x 1", 1, "Expected a server"),
        ("servers: 3\nleader: S4\nput x 1", 2, "no server 4"),
        ("# A comment\nS1: 1 x y\n> One.", 2, "`x`"),
        ("servers: 31\nput x 1\nat 86400000: get x", 3, "five million events"),
    ] {
        let error = story_file(story).expect_err(story).to_string();
        assert!(
            error.contains(&format!("line {line}")) && error.contains(part),
            "{story}\n{error}"
        );
    }
}

#[test]
fn a_story_is_recognised_as_editors_save_it() {
    let story = sample("lost-reply");
    let indented = story.replace('\n', "  \n\t");
    let fenced = format!("```kvraft\n{story}```\n");
    for text in [
        story.replace('\n', "\r\n"),
        story.replace('\n', "\r"),
        format!("\u{feff}{story}"),
        indented,
        fenced,
    ] {
        let Ok(Document::Story(found)) = recognize(&text) else { panic!("{text:?}") };
        assert_eq!(story_file(&found), story_file(&story), "{text:?}");
    }
    for other in [
        "> Dear class,\n> put your links here.",
        "S1: 1 1\nS2: 1",
        "get well soon\nand write\nto me",
    ] {
        assert!(matches!(recognize(other), Err(error) if error.code() == "not-a-run"), "{other}");
    }
}

#[test]
fn a_condition_sees_a_request_that_is_logged_twice() {
    let twice = r#"{ "logged": "C1", "times": 2 }"#;
    let twice = kvraft_core::scenario::Condition::from_json(twice, 3, 2).expect("it is one");
    assert!(played(&sample("bug")).holds(&twice));
    assert!(!played("servers: 3\nappend x a\nappend x a\nget x").holds(&twice));
}

/// A line that is stored must never change.
#[test]
fn stored_stories_keep_their_runs() {
    let files = fs::read_dir(path("fuzz/corpus/story")).expect("it is there").flatten();
    let mut names: Vec<String> = files.map(|it| it.file_name().to_string_lossy().into()).collect();
    names.sort();
    let line = |name: &String| {
        let session = played(&sample(name));
        let ticks: Vec<u64> = session.told().iter().map(|told| told.tick.0).collect();
        format!("{name} {:016x} {ticks:?}\n", session.world().trace_hash())
    };
    let (found, stored) =
        (names.iter().map(line).collect::<String>(), path("tests/scenarios/stories.txt"));
    if env::var_os("UPDATE_GOLDENFILES").is_some() {
        fs::write(&stored, &found).expect("the folder can be written");
    }
    assert_eq!(found, fs::read_to_string(stored).expect("the runs are stored"));
}
