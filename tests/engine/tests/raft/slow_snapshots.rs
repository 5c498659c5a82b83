//! Snapshots that take long to write or to send.

use kvraft_engine::raft::{
    BugSet, Change, Config, Conflict, Durable, Effect, Envelope, Event, Input, Membership, Message,
    Mismatch, ReadId, ReadKind, Server, Sink, Write, WriteId,
};
use kvraft_engine::types::{LogIndex, NodeId, Term};
use kvraft_engine_tests::hand::{Hand, Number, durable, entries, id, last_write, sent};
use std::collections::VecDeque;

/// Ten longest election timeouts.
const PATIENCE: u64 = 3000;

fn compaction(up_to: u64) -> Input<Number> {
    Input::Compact { up_to: LogIndex(up_to), data: [0; 1000].into() }
}

/// A server whose driver sends strictly in order: a message that waits holds up all later ones.
struct Machine {
    hand: Hand,
    /// The unfinished writes, each with the tick at which it ends.
    writes: VecDeque<(u64, WriteId)>,
    durable: WriteId,
    outbox: VecDeque<(WriteId, Envelope<Number>)>,
    snapshot_ticks: u64,
}

/// Messages take one tick, and only snapshots take longer to write.
struct Cluster {
    machines: Vec<Machine>,
    now: u64,
    /// The servers that are cut from S1.
    cut: Vec<NodeId>,
}

impl Cluster {
    /// S1 leads term 1, and all servers have applied its no-op.
    fn new(size: u32) -> Self {
        let machine = |id| Machine {
            hand: Hand::with(id, size, Durable::default(), Config::production(), BugSet::NONE),
            writes: VecDeque::new(),
            durable: WriteId(0),
            outbox: VecDeque::new(),
            snapshot_ticks: 0,
        };
        let mut cluster =
            Self { machines: (1..=size).map(machine).collect(), now: 0, cut: Vec::new() };
        cluster.give(1, Input::ElectionTimeout);
        cluster.run(100);
        cluster
    }

    fn server(&self, id: u32) -> &Server<Number> {
        self.machines[id as usize - 1].hand.server()
    }

    fn give(&mut self, id: u32, input: Input<Number>) {
        let machine = &mut self.machines[id as usize - 1];
        for effect in machine.hand.step_only(input) {
            if let Effect::Persist { id, write } = effect {
                let is_snapshot = matches!(write, Write::Snapshot(_));
                let ticks = if is_snapshot { machine.snapshot_ticks } else { 0 };
                let start = machine.writes.back().map_or(self.now, |(end, _)| self.now.max(*end));
                machine.writes.push_back((start.saturating_add(ticks), id));
            } else if let Effect::Send { after, envelope } = effect {
                machine.outbox.push_back((after, envelope));
            }
        }
    }

    /// The server takes a snapshot of all that it has applied, which takes `ticks` to write.
    fn compact(&mut self, id: u32, ticks: u64) {
        self.machines[id as usize - 1].snapshot_ticks = ticks;
        let applied = self.server(id).last_applied();
        assert!(applied > self.server(id).log().base().index);
        self.give(id, compaction(applied.0));
    }

    fn run(&mut self, ticks: u64) {
        for _ in 0..ticks {
            self.now += 1;
            let mut mail = Vec::new();
            for (id, at) in (1..).zip(0..self.machines.len()) {
                self.give(id, Input::Tick { elapsed: 1 });
                let now = self.now;
                while let Some((_, write)) = self.machines[at].writes.pop_front_if(|it| it.0 <= now)
                {
                    self.machines[at].durable = write;
                    self.give(id, Input::Persisted(write));
                }
                let Machine { outbox, durable, .. } = &mut self.machines[at];
                while let Some((_, envelope)) = outbox.pop_front_if(|it| it.0 <= *durable) {
                    mail.push(envelope);
                }
            }
            for envelope in mail {
                let ends = [envelope.from, envelope.to];
                if !(ends.contains(&NodeId(1)) && self.cut.iter().any(|it| ends.contains(it))) {
                    self.give(envelope.to.0, Input::Receive(envelope));
                }
            }
        }
    }

    fn assert_first_leader(&self) {
        assert!(self.server(1).is_leader(), "at tick {}", self.now);
        assert_eq!(self.server(1).current_term(), Term(1));
    }
}

#[test]
fn a_leader_steps_down_if_its_majority_needs_a_follower_whose_disk_hangs() {
    let mut cluster = Cluster::new(5);
    cluster.compact(2, u64::MAX);
    cluster.cut = vec![NodeId(4), NodeId(5)];
    cluster.give(1, Input::Propose(7));
    cluster.run(PATIENCE - 100);
    cluster.assert_first_leader();
    cluster.run(100 + 2 * 150);
    assert!(!cluster.server(1).is_leader());
    cluster.run(1500);
    let leader = (3..=5).map(|id| cluster.server(id)).find(|it| it.is_leader()).expect("a leader");
    assert_eq!(leader.commit_index(), leader.log().last_index());
}

#[test]
fn a_leader_steps_down_if_its_majority_needs_its_own_disk_that_hangs() {
    for (cut, stays) in [(vec![NodeId(5)], true), (vec![NodeId(4), NodeId(5)], false)] {
        let mut cluster = Cluster::new(5);
        cluster.compact(1, u64::MAX);
        cluster.cut = cut;
        cluster.give(1, Input::Propose(7));
        cluster.run(PATIENCE + 2 * 150);
        assert_eq!(cluster.server(1).is_leader(), stays);
        cluster.run(1500);
        let leader = (1..=5).map(|id| cluster.server(id)).find(|it| it.is_leader()).expect("one");
        assert_eq!(leader.commit_index(), leader.log().last_index());
    }
}

#[test]
fn followers_keep_their_leader_as_long_as_their_disks_finish_writes() {
    let mut cluster = Cluster::new(3);
    cluster.cut = vec![NodeId(3)];
    for command in 0..4 {
        cluster.give(1, Input::Propose(command));
    }
    cluster.run(100);
    cluster.machines[1].snapshot_ticks = PATIENCE - 500;
    for up_to in 1..=4 {
        cluster.give(2, compaction(up_to));
    }
    cluster.run(4 * PATIENCE);
    cluster.assert_first_leader();
}

#[test]
fn a_driver_that_sends_in_order_keeps_its_leader_through_slow_snapshots() {
    let mut cluster = Cluster::new(3);
    for round in 0..6 {
        for id in 1..=3 {
            cluster.compact(id, 700);
        }
        cluster.give(1, Input::Propose(round));
        cluster.run(650);
        assert_eq!(cluster.server(1).commit_index(), LogIndex(round + 1), "no disk has the entry");
        cluster.run(55);
        assert_eq!(cluster.server(1).commit_index(), LogIndex(round + 2));
        cluster.run(100);
        cluster.assert_first_leader();
    }
}

#[test]
fn no_other_message_holds_up_a_server_that_writes_a_snapshot() {
    let mut cluster = Cluster::new(3);
    cluster.cut = vec![NodeId(3)];
    for (id, other) in [(1, 2), (2, 3)] {
        cluster.compact(id, 1000);
        let message = Message::RequestPreVote { last: self::id(1, 1), round: 1 };
        let envelope =
            Envelope { cluster: None, from: NodeId(other), to: NodeId(id), term: Term(1), message };
        cluster.give(id, Input::Receive(envelope));
        cluster.give(id, Input::Read { id: ReadId(1), kind: ReadKind::Index });
    }
    cluster.run(1500);
    cluster.assert_first_leader();
}

/// An AppendEntries of S1 after entry 1, which is committed.
fn request(terms: &[u64], round: u64) -> Input<Number> {
    let (entries, leader_commit) = (entries(2, terms).into(), LogIndex(1));
    let message = Message::AppendEntries { prev: id(1, 1), entries, leader_commit, round };
    Input::Receive(Envelope {
        cluster: None,
        from: NodeId(1),
        to: NodeId(2),
        term: Term(1),
        message,
    })
}

/// S2, which has applied entry 1.
fn follower() -> Hand {
    let mut hand = Hand::restarted(2, 3, durable(1, &[1]));
    hand.step(request(&[], 1));
    hand
}

#[test]
fn a_repeated_report_of_the_same_write_is_no_progress() {
    let mut hand = follower();
    let earlier = last_write(&hand.step_only(request(&[1], 2))).expect("entry 2");
    hand.step_only(compaction(1));
    let mut last_response = 0;
    for round in 3..100 {
        hand.step_only(Input::Persisted(earlier));
        hand.step_only(Input::Tick { elapsed: 100 });
        if !sent(&hand.step_only(request(&[], round))).is_empty() {
            last_response = (round - 2) * 100;
        }
    }
    assert_eq!(last_response, PATIENCE);
}

#[test]
fn only_the_latest_messages_wait_for_a_snapshot_and_each_still_names_its_write() {
    let mut hand = follower();
    let snapshot = last_write(&hand.step_only(compaction(1))).expect("the snapshot");
    for round in 2..=5000 {
        assert!(sent(&hand.step_only(request(&[], round))).is_empty());
    }
    let entry = last_write(&hand.step_only(request(&[1], 5001))).expect("entry 2");
    let effects = hand.step_only(Input::Persisted(snapshot));
    assert_eq!(sent(&effects).len(), 1024);
    let Some(Effect::Send { after, envelope }) = effects.last() else { panic!("{effects:?}") };
    let response = Message::AppendEntriesResponse { outcome: Ok(LogIndex(2)), round: 5001 };
    assert_eq!((*after, &envelope.message), (entry, &response));
}

#[test]
fn a_disk_that_reports_a_snapshot_at_once_gets_the_response_in_the_same_step() {
    struct Instant(Vec<Effect<Number>>);
    impl Sink<Number> for Instant {
        fn push(&mut self, effect: Effect<Number>) {
            self.0.push(effect);
        }
        fn persist(&mut self, _: WriteId, _: Write<Number>) -> bool {
            true
        }
    }
    let (mut server, mut sink) = (follower().server().clone(), Instant(Vec::new()));
    let (last, membership) = (id(5, 1), Membership::new([1, 2, 3].map(NodeId)).into());
    let message =
        Message::InstallSnapshot { last, membership, offset: 0, chunk: [].into(), done: true };
    let envelope =
        Envelope { cluster: None, from: NodeId(1), to: NodeId(2), term: Term(1), message };
    server.step(Input::Receive(envelope), &mut sink);
    assert_eq!(sent(&sink.0).len(), 1);
}

/// S1 is the only voter, and has begun to add S2, which needs its snapshot of 1000 bytes. S3 is a
/// learner that needs it, too.
fn adding_leader() -> Hand {
    let config = Config { chunk_max: 10, ..Config::default() };
    let mut hand = Hand::with(1, 1, Durable::default(), config, BugSet::NONE);
    hand.elect(&[]);
    hand.step(compaction(1));
    let change = Change { voters: vec![NodeId(1)], learners: vec![NodeId(3)] };
    hand.step(Input::ChangeMembership(change));
    let change = Change { voters: vec![NodeId(1), NodeId(2)], learners: vec![NodeId(3)] };
    hand.step(Input::ChangeMembership(change));
    hand.step(compaction(3));
    let conflict = Conflict { term: None, index: LogIndex(1) };
    let outcome = Err(Mismatch { prev_index: LogIndex(3), conflict });
    hand.receive(2, 1, Message::AppendEntriesResponse { outcome, round: 1 });
    hand.step(Input::Heartbeat);
    hand
}

/// The server asks for these offsets, one in 100 ticks. Returns the ticks until the leader abandons
/// its change; none if it does not.
fn transfer(hand: &mut Hand, server: u32, offsets: impl Iterator<Item = u64>) -> Option<u64> {
    for (count, next_offset) in (1..).zip(offsets) {
        let effects = hand.step(Input::Tick { elapsed: 100 });
        if effects.contains(&Effect::Event(Event::ChangeAbandoned)) {
            return Some(count * 100);
        }
        hand.receive(server, 1, Message::InstallSnapshotResponse { last: id(3, 1), next_offset });
    }
    None
}

#[test]
fn a_new_server_becomes_a_voter_however_long_its_snapshot_takes() {
    let mut hand = adding_leader();
    assert_eq!(transfer(&mut hand, 2, (10..1000).step_by(10)), None);
    hand.step(Input::Propose(7));
    let acknowledgement =
        |index| Message::AppendEntriesResponse { outcome: Ok(LogIndex(index)), round: 0 };
    hand.receive(2, 1, acknowledgement(3));
    assert!(!hand.server().membership().is_voter(NodeId(2)), "that round was too slow");
    hand.receive(2, 1, acknowledgement(4));
    assert!(hand.server().membership().is_voter(NodeId(2)));
}

#[test]
fn a_new_server_whose_snapshot_does_not_advance_is_abandoned() {
    let stuck = (10..=500).step_by(10).chain([500; 100]);
    assert_eq!(transfer(&mut adding_leader(), 2, stuck), Some(5000 + PATIENCE + 100));
    let of_learner = (10..1000).step_by(10);
    assert_eq!(transfer(&mut adding_leader(), 3, of_learner), Some(PATIENCE + 100));
    let restarting = [10, 20, 0].into_iter().cycle().take(1000);
    assert_eq!(transfer(&mut adding_leader(), 2, restarting), Some(2900 + PATIENCE + 100));
}

#[test]
fn a_new_server_is_abandoned_only_when_its_log_no_longer_advances() {
    let mut hand = Hand::with(1, 1, Durable::default(), Config::default(), BugSet::NONE);
    hand.elect(&[]);
    for command in 0..100 {
        hand.step(Input::Propose(command));
    }
    let change = Change { voters: vec![NodeId(1), NodeId(2)], learners: Vec::new() };
    hand.step(Input::ChangeMembership(change));
    let abandoned = (1..200).find(|&count| {
        let outcome = Ok(LogIndex(count.min(50)));
        hand.receive(2, 1, Message::AppendEntriesResponse { outcome, round: 1 });
        hand.step(Input::Tick { elapsed: 100 }).contains(&Effect::Event(Event::ChangeAbandoned))
    });
    assert_eq!(abandoned, Some(50 + PATIENCE / 100));
}
