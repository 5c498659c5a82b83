//! What each line does to a live cluster, and why others are refused.

use super::Desk;
use crate::service::services;
use kvraft_core::live::Live;
use kvraft_sim::console::VERBS;
use serde_json::{Value, json};

fn is_about(number: u64) -> impl Fn(&Value) -> bool {
    move |line| line["m"] == number
}

#[test]
fn a_command_survives_the_crash_of_its_leader() {
    let mut desk = Desk::settled(1);
    let old = desk.leader();
    desk.act("put x \"a b\"");
    desk.wait(300);
    desk.act("crash leader");
    assert_eq!(desk.live.actions()[1].line(), format!("crash {old}"));
    assert_eq!(desk.refusal("get x"), Some("live-no-leader"));
    desk.wait(2000);
    desk.act(&format!("restart S{old}"));
    desk.wait(1000);
    assert_ne!(desk.leader(), old);
    let applied = desk.lines("apply").into_iter().filter(|line| line["text"] == "put x=\"a b\"");
    assert_eq!(applied.count(), 6, "each server once, and the restarted one again");
    assert_eq!(desk.run.review().violations, []);
}

#[test]
fn a_minute_in_a_partition_is_no_finding() {
    let mut desk = Desk::settled(2);
    desk.act("partition 0 1 | 2 3");
    assert_eq!(desk.run.now().cuts.len(), 16);
    desk.wait(60_000);
    for (line, cuts) in
        [("bridge 0 1 2 | 2 3 4", 8), ("oneway 0 > 1 2", 2), ("isolate 4", 8), ("heal", 0)]
    {
        desk.act(line);
        assert_eq!(desk.run.now().cuts.len(), cuts, "{line}");
    }
    assert_eq!(desk.run.examine().explanations, []);
}

#[test]
fn a_message_is_held_copied_delivered_and_dropped() {
    let mut desk = Desk::settled(3);
    let number = desk.send("put x 1");
    let left =
        desk.lines("send").pop().expect("it was sent")["due"].as_u64().expect("it is told") - 2000;
    desk.act(&format!("hold m{number}"));
    assert_eq!(desk.refusal(&format!("hold m{number}")), Some("live-held"));
    desk.wait(200);
    assert!(!desk.lines("receive").iter().any(is_about(number)));
    desk.act(&format!("copy m{number}"));
    let copy = desk.lines("send").pop().expect("it was sent");
    assert_eq!(copy["copy"], number);
    desk.act(&format!("deliver m{}", copy["m"]));
    assert_eq!(desk.refusal(&format!("copy m{}", copy["m"])), Some("live-no-copy"));
    desk.act(&format!("drop m{}", copy["m"]));
    assert_eq!(desk.lines("lost"), [json!({ "t": 2200, "e": "lost", "m": copy["m"] })]);
    desk.act("calm");
    desk.wait(100);
    let arrival = desk.lines("receive").into_iter().find(is_about(number));
    assert_eq!(arrival.expect("it was released")["t"], 2200 + left);
    assert_eq!(desk.refusal(&format!("drop m{number}")), Some("live-no-message"));
}

#[test]
fn a_frozen_server_gets_its_messages_when_it_wakes() {
    let mut desk = Desk::settled(4);
    let follower = (desk.leader() + 1) % 5;
    desk.act(&format!("pause {follower}"));
    desk.act("put x 1");
    desk.wait(200);
    let saves =
        |desk: &Desk| desk.lines("persist").iter().filter(|line| line["s"] == follower).count();
    let before = saves(&desk);
    desk.wait(50);
    desk.act(&format!("resume {follower}"));
    assert!(saves(&desk) > before);
    assert!(
        desk.lines("state").iter().all(|line| line["s"] != follower
            || !(2001..2250).contains(&line["t"].as_u64().unwrap_or(0)))
    );
    assert_eq!(desk.lines("lost"), [] as [Value; 0]);
}

#[test]
fn one_direction_gets_its_own_delay_and_loss() {
    let mut desk = Desk::settled(5);
    let leader = desk.leader();
    let [slow, deaf] = [1, 2].map(|offset| (leader + offset) % 5);
    desk.act(&format!("delay 80 80 on leader {slow}"));
    desk.act(&format!("loss 100 on leader {deaf}"));
    desk.act("put x 1");
    desk.wait(90);
    let sent = desk.lines("send");
    let to = |server: u64| {
        sent.iter().rfind(|line| line["t"] == 2000 && line["to"] == server).expect("it was sent")
    };
    assert_eq!(to(slow)["due"], 2080);
    assert!(desk.lines("lost").iter().any(|line| line["m"] == to(deaf)["m"]));
}

#[test]
fn calls_go_through_the_service_of_the_nodes() {
    let mut desk = Desk::new(Live::new(1, 3, 1).expect("it is valid"), services(None));
    desk.act("put x a");
    assert_eq!(desk.refusal("get x"), Some("live-busy"));
    assert_eq!(desk.refusal("c2 get x @1"), Some("live-first"));
    assert_eq!(desk.refusal("compact 1"), Some("live-compact"));
    assert!(!desk.live.offered().contains(&"compact"));
    desk.wait(3000);
    desk.act("c2 get x");
    desk.wait(1000);
    assert_eq!(desk.lines("call")[1]["answer"], json!({ "value": "a" }));
}

#[test]
fn each_verb_is_offered_or_refused_with_its_reason() {
    let mut desk = Desk::settled(6);
    let refused = [
        ("timeout 1; heartbeat leader", "live-timers"),
        ("transfer 1; members 1 2; add 1; remove 1", "live-members"),
        ("wipe 1; disk 1 2; lie 1 on; disorder 1 on; full 1 on", "live-disks"),
        ("clock 1 50", "live-clocks"),
        ("option 1 pre_vote on; sessions 1 5; timers 500", "live-options"),
        ("duplicate 5; late 5; reorder 5; order fifo; bandwidth 5", "live-network"),
        ("detach 1; attach 1", "live-client-links"),
        ("work 1 2; rest; patience 5; retry 5; again; request 1 101 7; propose 1 x", "live-clerks"),
        ("delete x; cas x 1 2", "live-operation"),
    ];
    let mut verbs = desk.live.offered();
    verbs.extend(
        refused
            .iter()
            .flat_map(|(lines, _)| lines.split("; "))
            .filter_map(|line| line.split(' ').next()),
    );
    assert_eq!(verbs.len(), VERBS.len());
    assert!(VERBS.iter().all(|(verb, _)| verbs.contains(verb)));
    let long = format!("put x {}", "a".repeat(1001));
    for (lines, code) in refused.into_iter().chain([
        ("crash 1 after 2", "live-steps"),
        ("cut c1 2; loss 5 on 2 c1", "live-client-links"),
        ("get x via lease; put x 1 at 0", "live-operation"),
        ("compact auto", "live-auto"),
        ("crash 5; partition 0 | 9", "live-no-server"),
        ("cut 1 1; partition 0 1 | 1", "live-same-server"),
        ("c9 get x", "live-no-client"),
        ("delay 0 5; delay 9 5; delay 1 60001", "live-bad-delay"),
        ("loss 101", "live-bad-loss"),
        (&long, "live-long-text"),
        ("kill 1", "unknown-command"),
        ("restart 1", "live-up"),
        ("resume 1", "live-not-paused"),
    ]) {
        lines.split("; ").for_each(|line| assert_eq!(desk.refusal(line), Some(code), "{line}"));
    }
    assert!(!desk.live.file().contains("\"do\""), "a refused action is not saved");
    assert_eq!(desk.live.complete("crash "), ["0", "1", "2", "3", "4", "leader"]);
    assert_eq!(desk.live.complete("he"), ["heal"]);
}
