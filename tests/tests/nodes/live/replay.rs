//! Files, links, branches, and the same actions on another build.

use super::{Desk, witnesses};
use kvraft_core::live::{Live, module_of};
use kvraft_core::node::{Nodes, Witnesses};

const FILE: &str = include_str!("../../../live/by-hand.live.json");
const LINK: &str = include_str!("../../../live/by-hand.txt");

/// A run with an action of each kind of meaning.
pub fn by_hand() -> Desk {
    let mut desk = Desk::settled(7);
    let (leader, number) = (desk.leader(), desk.send("put x 1"));
    desk.act(&format!("hold m{number}"));
    desk.wait(150);
    desk.act(&format!("deliver m{number}"));
    desk.wait(150);
    desk.act("crash leader");
    desk.wait(2000);
    desk.act("append 键 \"a b\"");
    desk.act(&format!("restart {leader}"));
    desk.wait(500);
    desk
}

fn open(text: &str) -> Desk {
    Desk::new(Live::open(text, 1).expect("it can be read"), Witnesses::default())
}

#[test]
fn files_and_links_of_version_1_repeat_their_run() {
    let desk = by_hand();
    assert_eq!((&*desk.live.file(), &*desk.live.link()), (FILE, LINK.trim_end()));
    let windows = FILE.replace('\n', "\r\n");
    for text in
        [FILE, &windows, LINK, &format!("See <https://example.org/#own-raft&{}>.", LINK.trim_end())]
    {
        assert_eq!(module_of(text), Some(1));
        assert_eq!(open(text).run.text(), desk.run.text());
    }
    assert_eq!(module_of(&desk.run.text()), None);
}

#[test]
fn a_build_that_fails_early_loses_no_action() {
    let mut nodes = Witnesses::default();
    let failing = move |server: u32, line: &str| {
        if line.contains(r#""start":"#) { Ok("[".into()) } else { nodes.exchange(server, line) }
    };
    let desk = Desk::new(Live::open(FILE, 1).expect("it can be read"), failing);
    assert!(desk.live.has_ended());
    assert_eq!(desk.live.file(), FILE);
}

#[test]
fn a_branch_has_the_past_and_not_the_future() {
    let desk = by_hand();
    let mut branch = Desk::new(desk.live.branch(2200), Witnesses::default());
    assert_eq!((branch.live.now(), branch.live.actions().len()), (2200, 3));
    assert!(desk.run.text().starts_with(&branch.run.text()));
    branch.wait(3000);
    assert!(branch.lines("crash").is_empty());

    let undone = desk.live.branch(2300).undone().and_then(|live| live.undone());
    let undone = Desk::new(undone.expect("there are actions"), Witnesses::default());
    assert_eq!((undone.live.now(), undone.live.actions().len()), (2150, 2));
    assert!(Desk::settled(7).live.undone().is_none());
}

#[test]
fn an_action_during_a_replay_drops_the_later_ones() {
    let mut live = Live::open(FILE, 1).expect("it can be read");
    live.run_until(2100);
    let mut desk = Desk::new(live, Witnesses::default());
    assert_eq!(desk.live.file(), FILE);
    desk.act("loss 1");
    desk.wait(3000);
    assert_eq!(desk.live.actions().len(), 3);
}

#[test]
fn actions_keep_their_meaning_on_a_build_with_other_timers() {
    let first = by_hand();
    let mut has_other_leader = false;
    for (seed, percent) in [(7, 60), (11, 150), (9, 800)] {
        let file = first.live.file().replace("\"seed\":7", &format!("\"seed\":{seed}"));
        let desk =
            Desk::new(Live::open(&file, 2).expect("it can be read"), witnesses(&[], percent));
        assert_eq!(desk.live.made_with(), Some(1));
        assert!(desk.live.actions().iter().all(|done| done.refusal.is_none()), "{percent}");
        let (proposed, crashed) = (desk.lines("propose"), desk.lines("crash"));
        assert_eq!(
            (proposed.len(), &proposed[0]["s"]),
            (2, &crashed[0]["s"]),
            "the leader crashes"
        );
        assert_eq!(desk.lines("start")[5]["s"], crashed[0]["s"]);
        has_other_leader |= crashed[0]["s"] != first.lines("crash")[0]["s"];
        let held = &desk.lines("hold")[0]["m"];
        assert!(
            desk.lines("receive").iter().any(|line| line["m"] == *held),
            "the held one arrives"
        );
    }
    assert!(has_other_leader);
}

#[test]
fn an_action_that_no_longer_fits_is_told_and_the_others_go_on() {
    let desk = open(
        r#"{"live":1,"module":"00000002","seed":1,"servers":3,"actions":[
        {"at":0,"do":"put x 1"},
        {"at":10,"do":"drop m4","message":"snapshot 0 1"},
        {"at":20,"do":"crash leader"}]}"#,
    );
    let codes = desk.live.actions().iter().map(|done| done.refusal.as_ref().map(|why| why.code));
    assert_eq!(codes.collect::<Vec<_>>(), [None, Some("live-no-such-message"), None]);
    assert_eq!(desk.lines("crash")[0]["s"], desk.lines("propose")[0]["s"]);
}

#[test]
fn a_run_that_was_taken_over_keeps_its_beginning() {
    let live = Live::from_run(("Hunt", 3), None, Some("network".to_owned()), 1500, 1);
    let mut desk = Desk::new(live.expect("it is valid"), Witnesses::default());
    desk.act("isolate 0");
    desk.wait(500);
    assert!(!desk.lines("decision").is_empty());
    assert_eq!(open(&desk.live.link()).run.text(), desk.run.text());
    assert_eq!(Desk::new(desk.live.branch(700), Witnesses::default()).live.now(), 700);
}

#[test]
fn a_misspelt_field_is_named_and_a_run_without_an_end_outlasts_its_last_action() {
    let warning = |file: &str| kvraft_core::live::unknown_field(file).map(|it| it.to_string());
    assert_eq!([warning(FILE), warning(&open(FILE).live.link())], [None, None]);
    assert!(warning(&FILE.replace("message", "msg")).is_some_and(|it| it.contains("[1].msg`")));
    let file = FILE.replace("\"end\"", "\"until\"");
    assert!(warning(&file).is_some_and(|it| it.contains("`until`")));
    assert_eq!(open(&file).live.now(), 4300 + 3000);
}

#[test]
fn a_wrong_file_names_its_place() {
    for (wrong, expected) in [
        (FILE.replace("\"live\":1", "\"live\":2"), "has the format 2"),
        (FILE.replace("00000001", "1"), "`module` is missing or wrong"),
        (FILE.replace("\"servers\":5", "\"servers\":70"), "1 to 7 servers"),
        (FILE.replace("\"servers\":5", "\"scenario\":\"nine\""), "no scenario `nine`"),
        (FILE.replace("actions", "action"), "`actions` is missing or wrong"),
        (FILE.replace("2150", "1"), "`actions[2].at` is before the previous action"),
        (FILE.replace("put x 1", "timeout 1"), "`actions[0].do` is no action: `timeout` cannot"),
        (FILE[..FILE.len() - 3].to_owned(), "no JSON from line 7"),
        (LINK[..40].to_owned(), "link"),
        (String::new(), "neither"),
    ] {
        let error = Live::open(&wrong, 1).expect_err("it is wrong").to_string();
        assert!(error.contains(expected), "{error}");
    }
    for cut in (0..FILE.len()).filter_map(|end| FILE.get(..end)) {
        assert_eq!(Live::open(cut, 1).is_ok(), cut.trim_end() == FILE.trim_end());
    }
}
