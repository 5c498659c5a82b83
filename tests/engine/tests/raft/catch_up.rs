//! How a follower catches up: under load, over a narrow link, and within the leader's limits.

use kvraft_engine::raft::{
    BugSet, Config, Durable, Effect, Entry, Input, Membership, Message, Payload, Write,
};
use kvraft_engine::types::{LogIndex, NodeId, Term};
use kvraft_engine_tests::hand::{Hand, append, durable, id, sent};
use kvraft_engine_tests::script::latest;
use kvraft_engine_tests::script::must;
use kvraft_sim::session::Session;
use kvraft_sim::sim::{Address, Event, Link, Node, Setup, Summary};

/// S1 leads three servers, after these lines and a restart of all.
fn cluster(clients: u32, options: &[&str]) -> Session {
    let link = Link { delay_min: 10, delay_max: 10, ..Link::default() };
    let setup = Setup { servers: 3, clients, link, raft: Config::production(), ..Setup::default() };
    let mut session = latest(setup);
    session.keep_events(usize::MAX);
    for server in 1..=3 {
        must(&mut session, &format!("crash {server}"));
        for option in options {
            must(&mut session, &format!("option {server} {option}"));
        }
        must(&mut session, &format!("restart {server}"));
    }
    play(&mut session, &["timeout 1"], 200);
    session
}

fn play(session: &mut Session, lines: &[&str], ticks: u64) {
    for line in lines {
        must(session, line);
    }
    session.advance(ticks, u64::MAX);
    assert!(session.report().is_clean(), "{:?}", session.report().violations());
}

fn node(session: &Session, server: u32) -> &Node {
    session.world().node(NodeId(server)).expect("it exists")
}

fn lag(session: &Session) -> u64 {
    node(session, 1).raft().commit_index().0 - node(session, 3).raft().last_applied().0
}

fn sent_to_3(session: &Session) -> impl Iterator<Item = Summary> {
    session.events_since(0).filter_map(|(_, happened)| {
        let Event::Sent { to, summary, .. } = happened.event else { return None };
        (to == Address::Server(NodeId(3))).then_some(summary)
    })
}

fn chunks(session: &Session) -> usize {
    sent_to_3(session).filter(|summary| matches!(summary, Summary::InstallSnapshot { .. })).count()
}

fn snapshots_installed(session: &Session) -> usize {
    session.events_since(0).filter(|(_, it)| matches!(it.event, Event::Restored { .. })).count()
}

const LOAD: &str = "all work 0 5 keys 40 gets 0 puts 100 appends 0";

#[test]
fn a_transfer_that_outlasts_many_compactions_ends_and_the_log_follows() {
    for chunk in ["chunk_max 50", "chunk_max 300"] {
        let mut session = cluster(6, &[chunk, "max_raft_state 300"]);
        play(&mut session, &["crash 3", LOAD], 3000);
        play(&mut session, &["restart 3"], 3000);
        assert_eq!(snapshots_installed(&session), 1, "{chunk}");
        assert!(lag(&session) < 12, "{chunk}: {}", lag(&session));
        assert!(node(&session, 1).raft().kept_log().is_none());
    }
}

#[test]
fn a_link_slower_than_compactions_does_not_carry_every_snapshot() {
    let mut session = cluster(6, &["max_raft_state 100"]);
    play(&mut session, &["crash 3", LOAD, "delay 60 60 on 1 3", "delay 60 60 on 3 1"], 1000);
    play(&mut session, &["restart 3"], 4000);
    // The leader compacts more than 100 times. S3 gets most of those entries from the log.
    assert!(snapshots_installed(&session) < 25, "{}", snapshots_installed(&session));
    assert!(lag(&session) < 40, "{}", lag(&session));
}

#[test]
fn a_leader_keeps_no_more_than_its_limit_and_nothing_for_a_follower_beyond_it() {
    let kept = |session: &Session| {
        let kept = node(session, 1).raft().kept_log();
        kept.map_or(0, |log| log.last_index().0 - log.base().index.0)
    };
    let mut session = cluster(6, &["chunk_max 20", "max_raft_state 300", "kept_bytes 3000"]);
    play(&mut session, &["crash 3", LOAD], 1000);
    play(&mut session, &["restart 3"], 200);
    must(&mut session, "crash 3");
    let counts = (0..200).map(|_| {
        play(&mut session, &[], 10);
        kept(&session)
    });
    let most = counts.max().unwrap_or_default();
    assert!((40..=3000 / 48).contains(&most), "{most}");
    assert_eq!(kept(&session), 0);
}

#[test]
fn a_narrow_link_carries_each_chunk_about_once() {
    // Each chunk takes longer than a heartbeat interval.
    for (chunk, bandwidth, copies_max) in [(16_000, 200, 0), (200, 3, 15)] {
        let mut session = cluster(1, &[&format!("chunk_max {chunk}")]);
        play(&mut session, &["crash 3", &format!("put x {}", "v".repeat(20 * chunk))], 200);
        play(&mut session, &["compact 1"], 200);
        let before = chunks(&session);
        play(&mut session, &[&format!("bandwidth {bandwidth} on 1 3"), "restart 3"], 5000);
        assert_eq!(lag(&session), 0, "chunks of {chunk}");
        assert!(chunks(&session) - before <= 21 + copies_max, "{}", chunks(&session) - before);
    }
}

#[test]
fn a_large_chunk_that_is_lost_is_sent_again() {
    let mut session = cluster(1, &["chunk_max 1000"]);
    play(&mut session, &["crash 3", &format!("put x {}", "v".repeat(20_000))], 200);
    play(&mut session, &["compact 1", "loss 30 on 1 3", "restart 3"], 10_000);
    assert_eq!(lag(&session), 0);
}

#[test]
fn a_lost_chunk_is_sent_again_although_responses_name_no_round() {
    let has_chunk = |effects: Vec<Effect<u64>>| {
        sent(&effects).iter().any(|it| matches!(it.message, Message::InstallSnapshot { .. }))
    };
    let acknowledgement =
        |index| Message::AppendEntriesResponse { outcome: Ok(LogIndex(index)), round: 0 };
    let mut leader = Hand::new(1, 3);
    leader.elect(&[2]);
    leader.receive(2, 1, acknowledgement(1));
    leader.step(Input::Compact { up_to: LogIndex(1), data: [0; 1000].into() });
    assert!(has_chunk(leader.step(Input::Heartbeat)));
    assert!(!has_chunk(leader.step(Input::Heartbeat)));
    leader.receive(3, 1, acknowledgement(0));
    assert!(has_chunk(leader.step(Input::Heartbeat)));
}

#[test]
fn a_follower_that_lacks_few_entries_needs_no_snapshot() {
    for (option, snapshots) in [("lag_entries 2", 1), ("lag_entries 3", 0)] {
        let mut session = cluster(1, &[option]);
        play(&mut session, &["crash 3", "put a 1", "put b 2", "put c 3"], 300);
        play(&mut session, &["compact 1", "restart 3"], 300);
        assert_eq!((snapshots_installed(&session), lag(&session)), (snapshots, 0), "{option}");
    }
}

#[test]
fn a_message_has_no_more_bytes_than_the_limit_unless_one_entry_does() {
    let mut session = cluster(1, &["message_bytes 1000"]);
    must(&mut session, "crash 3");
    for bytes in [400, 400, 400, 5000, 400, 400] {
        play(&mut session, &[&format!("put x {}", "v".repeat(bytes))], 100);
    }
    let before = sent_to_3(&session).count();
    play(&mut session, &["restart 3"], 500);
    let counts = sent_to_3(&session).skip(before).filter_map(|summary| {
        let Summary::AppendEntries { count: count @ 1.., .. } = summary else { return None };
        Some(count)
    });
    assert_eq!(counts.collect::<Vec<_>>(), [2, 1, 1, 2]);

    play(&mut session, &["crash 3", &format!("put x {}", "v".repeat(2500))], 100);
    play(&mut session, &["compact 1", "restart 3"], 500);
    let is_large = |it: Summary| matches!(it, Summary::InstallSnapshot { bytes: 1001.., .. });
    assert!(lag(&session) == 0 && chunks(&session) >= 3 && !sent_to_3(&session).any(is_large));
}

#[test]
fn a_leader_is_not_called_stuck_while_it_sends_a_long_log_of_an_earlier_term() {
    let entry = Entry { term: Term(1), payload: Payload::Noop };
    let log = vec![entry; 300].into();
    let disks = [(NodeId(1), Durable { current_term: Term(1), log, ..Durable::default() })].into();
    let raft = Config { batch_max: 1, in_flight_max: 1, ..Config::default() };
    let mut session = latest(Setup { servers: 2, disks, raft, ..Setup::default() });
    play(&mut session, &["timeout 1"], 15_000);
    assert_eq!(node(&session, 2).raft().last_applied(), LogIndex(301));
}

#[test]
fn a_new_server_takes_no_snapshot_before_it_knows_the_members() {
    let raft = Config { batch_max: 1, in_flight_max: 1, ..Config::default() };
    let mut session = latest(Setup { servers: 2, members: Some(1), raft, ..Setup::default() });
    play(&mut session, &["timeout 1", "put a 1", "put a 2", "put a 3"], 1000);
    must(&mut session, "members 1 2");
    while node(&session, 2).raft().last_applied() < LogIndex(2) {
        session.step();
    }
    play(&mut session, &["compact 2"], 1000);
    assert!(node(&session, 2).raft().snapshot().is_none());
    play(&mut session, &["compact 2"], 0);
    let snapshot = node(&session, 2).raft().snapshot().expect("it knows them now");
    assert_eq!(snapshot.membership.voters(), [NodeId(1), NodeId(2)]);
}

#[test]
fn a_snapshot_replaces_entries_that_a_leader_had_not_written_yet() {
    let config = Config { coalesce: true, ..Config::default() };
    let mut hand = Hand::with(1, 2, durable(1, &[1; 5]), config, BugSet::NONE);
    hand.elect(&[2]);
    hand.receive(2, 2, Message::AppendEntriesResponse { outcome: Ok(LogIndex(1)), round: 1 });
    hand.step(Input::Propose(7));
    let writes = |effects: Vec<Effect<u64>>| {
        let write =
            |effect| if let Effect::Persist { write, .. } = effect { Some(write) } else { None };
        effects.into_iter().filter_map(write).collect::<Vec<_>>()
    };
    assert_eq!(writes(hand.step(Input::Propose(8))), []);
    let (last, membership) = (id(3, 3), Membership::new([NodeId(1), NodeId(2)]).into());
    let chunk =
        Message::InstallSnapshot { last, membership, offset: 0, chunk: [].into(), done: true };
    let written = writes(hand.receive(2, 3, chunk));
    assert!(matches!(written[..], [Write::HardState { .. }, Write::Snapshot(_)]), "{written:?}");
}

#[test]
fn unwritten_entries_after_a_snapshot_reach_the_disk() {
    let config = Config { coalesce: true, batch_max: 4, ..Config::default() };
    let mut hand = Hand::with(1, 2, Durable::default(), config, BugSet::NONE);
    let mut effects = hand.elect(&[2]);
    let stored = Message::AppendEntriesResponse { outcome: Ok(LogIndex(1)), round: 1 };
    effects.extend(hand.receive(2, 1, stored));
    // Entries 2 to 5 are sent. Entries 6 and 7 wait, and so does the write of all six.
    effects.extend(hand.propose_all(&[2, 3, 4, 5, 6, 7]));
    let (last, membership) = (id(5, 1), Membership::new([NodeId(1), NodeId(2)]).into());
    let chunk =
        Message::InstallSnapshot { last, membership, offset: 0, chunk: [].into(), done: true };
    effects.extend(hand.receive(2, 2, chunk));

    let mut disk = Durable::default();
    for effect in &effects {
        if let Effect::Persist { write, .. } = effect {
            disk.apply(write);
        }
    }
    assert_eq!(hand.server().log().last(), id(7, 1));
    assert_eq!(Hand::restarted(1, 2, disk).server().log().last(), id(7, 1));
}

#[test]
fn a_new_server_learns_the_members_from_a_snapshot_whose_last_entry_it_has() {
    let (config, log) = (Config::default(), durable(1, &[1, 1]));
    let mut hand = Hand::with(2, 0, log, config, BugSet::NONE);
    let founders = Membership::new([NodeId(1)]);
    let (last, membership) = (id(2, 1), founders.clone().into());
    let chunk =
        Message::InstallSnapshot { last, membership, offset: 0, chunk: [].into(), done: true };
    hand.receive(1, 1, chunk);
    assert_eq!(*hand.server().membership(), founders);
}

#[test]
fn one_snapshot_is_enough_however_long_the_follower_was_down() {
    for downtime in [5000, 5200, 5400, 5600] {
        let mut session = cluster(6, &["chunk_max 100", "max_raft_state 2000"]);
        play(&mut session, &["crash 3", LOAD], downtime);
        play(&mut session, &["restart 3"], 2000);
        assert_eq!(snapshots_installed(&session), 1, "after {downtime} ms");
    }
}

#[test]
fn one_snapshot_is_enough_however_long_the_follower_stores_it() {
    for chunk in ["chunk_max 100", "chunk_max 300", "chunk_max 16000"] {
        let mut session = cluster(6, &[chunk, "max_raft_state 2000"]);
        play(&mut session, &["crash 3", LOAD], 1000);
        play(&mut session, &["disk 5000 5000 on 3", "restart 3"], 2000);
        play(&mut session, &["disk 0 0 on 3"], 6000);
        assert_eq!(snapshots_installed(&session), 1, "{chunk}");
        assert!(lag(&session) < 12, "{chunk}: {}", lag(&session));
    }
}

#[test]
fn followers_that_write_their_own_snapshots_keep_their_leader() {
    let mut session = cluster(1, &[]);
    play(&mut session, &["disk 1000 1000", "compact 2", "compact 3", "disk 0 0", "put x 1"], 900);
    assert_eq!(node(&session, 1).raft().commit_index(), LogIndex(1), "the entry is not durable");
    play(&mut session, &[], 1000);
    let leader = node(&session, 1).raft();
    assert_eq!((leader.current_term(), leader.commit_index()), (Term(1), LogIndex(2)));
}

#[test]
fn a_follower_that_stores_the_leaders_snapshot_keeps_that_leader() {
    let mut session = cluster(1, &[]);
    play(&mut session, &["crash 3", "put x 1"], 200);
    play(&mut session, &["compact 1", "disk 2000 2000 on 3", "restart 3"], 200);
    play(&mut session, &["crash 2"], 1500);
    assert!(node(&session, 1).raft().is_leader());
}

#[test]
fn a_server_without_a_vote_forgets_a_leader_that_it_no_longer_hears() {
    let mut hand = Hand::new(4, 3);
    hand.receive(1, 1, append(id(0, 0), &[], 0));
    hand.step(Input::Tick { elapsed: 149 });
    assert_eq!(hand.server().leader(), Some(NodeId(1)));
    hand.step(Input::Tick { elapsed: 151 });
    assert_eq!(hand.server().leader(), None);
}

#[test]
fn only_the_first_revision_keeps_a_leader_for_a_follower_whose_disk_hangs() {
    for (option, stays) in [("revision 1", true), ("revision 2", false)] {
        let mut session = cluster(1, &[option]);
        play(&mut session, &["crash 3", "disk 60000 60000 on 2", "compact 2", "put x 1"], 2900);
        assert!(node(&session, 1).raft().is_leader(), "{option}");
        play(&mut session, &[], 400);
        assert_eq!(node(&session, 1).raft().is_leader(), stays, "{option}");
    }
}

#[test]
fn only_the_first_revision_abandons_a_new_server_whose_snapshot_advances() {
    for (revision, is_added) in [(1, false), (2, true)] {
        let link = Link { delay_min: 10, delay_max: 10, ..Link::default() };
        let raft = Config { chunk_max: 10, ..Config::default() };
        let setup = Setup { servers: 2, members: Some(1), link, raft, ..Setup::default() };
        let mut session = latest(setup);
        play(&mut session, &["crash 1", &format!("option 1 revision {revision}"), "restart 1"], 0);
        play(&mut session, &["timeout 1", &format!("put x {}", "v".repeat(2500))], 500);
        play(&mut session, &["compact 1", "members 1 2"], 8000);
        assert_eq!(node(&session, 2).server().store().len(), 1);
        assert_eq!(node(&session, 1).raft().membership().is_voter(NodeId(2)), is_added);
    }
}
