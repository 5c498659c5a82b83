//! A server takes messages from its own cluster, whatever its log has, and from no other cluster.

use crate::program::Program;
use kvraft_engine::kv::{Answer, Clerk, ClerkConfig, Command, KvInput, KvWarning};
use kvraft_engine::raft::{Change, ClusterId, Envelope, Input, Membership, Message};
use kvraft_engine::types::{ClientId, NodeId};

const S1: NodeId = NodeId(1);

fn ids(count: u32) -> Vec<NodeId> {
    (1..=count).map(NodeId).collect()
}

fn put(program: &mut Program, servers: &[NodeId], values: impl IntoIterator<Item = u32>) {
    let mut clerk = Clerk::open(ClientId(1), servers, ClerkConfig::default());
    for value in values {
        let command = Command::Put { key: "x".into(), value: value.to_string().into() };
        assert_eq!(program.call(&mut clerk, command), Some(Answer::Ok));
    }
    program.pass(100);
}

fn change(program: &mut Program, voters: Vec<NodeId>) {
    program.all(&KvInput::Raft(Input::ChangeMembership(Change { voters, learners: Vec::new() })));
    program.pass(500);
}

fn value(program: &Program, server: NodeId) -> Option<&str> {
    program.servers[&server].store().get("x")
}

fn leaders(program: &Program) -> usize {
    program.servers.values().filter(|server| server.raft().is_leader()).count()
}

/// The founders with x = 100. That takes more entries than one message has.
fn founded(founders: u32, seed: u64) -> Program {
    let mut program = Program::default();
    program.options.seed = seed;
    program.start_with(&ids(founders), &ids(founders));
    put(&mut program, &ids(founders), 1..=100);
    program
}

fn grown(founders: u32, seed: u64) -> Program {
    let mut program = founded(founders, seed);
    program.start_with(&ids(3)[founders as usize..], &[]);
    change(&mut program, ids(3));
    program
}

/// S1 restarts without its state, after another server has become leader.
fn wipe_first(program: &mut Program, founders: u32) {
    program.servers.remove(&S1);
    program.disks.remove(&S1);
    program.pass(2000);
    program.start_with(&[S1], &ids(founders));
}

/// Delivers what `delays` has kept back as a release before 0.3.0 would have sent it.
fn pass_without_ids(program: &mut Program, ticks: u64) {
    for _ in 0..ticks / 10 {
        program.pass(10);
        while !program.late.is_empty() {
            let envelope = Envelope { cluster: None, ..program.late.remove(0) };
            program.step(envelope.to, KvInput::Raft(Input::Receive(envelope)));
        }
    }
}

#[test]
fn the_id_of_a_cluster_is_the_same_in_every_release() {
    let id = |count| ClusterId::of(&Membership::new(ids(count))).map(|it| it.0.get());
    assert_eq!([0, 1, 3].map(id), [None, Some(5_387_633_496_028_479), Some(7_211_620_129_734_128)]);
}

#[test]
fn a_grown_cluster_refills_a_founder() {
    for (founders, seed) in (1..=3).flat_map(|it| (0..6).map(move |seed| (it, seed))) {
        let mut program = grown(founders, seed);
        if seed % 3 == 0 {
            program.all(&KvInput::Compact);
        }
        wipe_first(&mut program, founders);
        program.pass(3000);
        let found = (leaders(&program), value(&program, S1));
        assert_eq!(found, (1, Some("100")), "{founders} founders, seed {seed}");
        put(&mut program, &ids(3), [101]);
        assert!(ids(3).into_iter().all(|id| value(&program, id) == Some("101")));
    }
}

#[test]
fn a_sole_founder_does_not_lead_when_its_refill_is_interrupted() {
    let mut program = grown(1, 1);
    wipe_first(&mut program, 1);
    program.delays = Some(|envelope| {
        matches!(envelope.message, Message::AppendEntriesResponse { outcome: Ok(_), .. })
            && envelope.from == S1
    });
    program.pass(100);
    assert_eq!(program.servers[&S1].raft().membership().voters(), [S1]);
    program.delays = Some(|envelope| envelope.to == S1);
    program.pass(3000);
    assert_eq!(leaders(&program), 1);
    program.delays = None;
    program.pass(1000);
    assert_eq!(value(&program, S1), Some("100"));
}

#[test]
fn a_late_heartbeat_of_a_removed_leader_is_only_an_old_message() {
    let (mut program, last) = (Program::default(), NodeId(4));
    program.start_with(&ids(4), &ids(4));
    program.delays = Some(|envelope| envelope.to == NodeId(4));
    program.step(S1, KvInput::Raft(Input::ElectionTimeout));
    program.delays = None;
    put(&mut program, &ids(4), [1]);
    program.delays = Some(|envelope| envelope.to == NodeId(4));
    program.step(S1, KvInput::Raft(Input::Heartbeat));
    let heartbeat = program.late.pop().expect("it was kept back");

    // The snapshot of S4 ends with the removal, because S4 does not hear the next leader yet.
    program.delays = Some(|envelope| envelope.to == NodeId(4) && envelope.from != S1);
    let removal = Change { voters: ids(4)[1..].to_vec(), learners: Vec::new() };
    program.step(S1, KvInput::Raft(Input::ChangeMembership(removal)));
    program.step(last, KvInput::Compact);
    program.delays = None;
    program.pass(1000);
    program.step(last, KvInput::Raft(Input::Receive(heartbeat)));

    program.delays = Some(|envelope| envelope.to == NodeId(4) || envelope.from == NodeId(4));
    program.pass(1000);
    change(&mut program, ids(4));
    program.all(&KvInput::Raft(Input::TransferLeadership { to: S1 }));
    program.delays = None;
    put(&mut program, &ids(4), [2]);
    program.pass(1000);
    assert_eq!((program.leader(), value(&program, last)), (S1, Some("2")));
    assert_eq!(program.warnings, []);
}

/// The new servers of a longer list have formed a cluster, and still run when the founders return.
#[test]
fn founders_take_nothing_from_new_servers_that_got_a_longer_list() {
    let sizes = [(1, 3), (2, 5), (3, 7)];
    for ((few, many), seed) in sizes.into_iter().flat_map(|it| (0..12).map(move |n| (it, n))) {
        let (mut program, founders, longer) = (founded(few, seed), ids(few), ids(many));
        let others = &longer[founders.len()..];
        if seed % 2 == 0 {
            program.all(&KvInput::Compact);
        }
        program.servers.clear();
        for _ in 0..=seed % 3 {
            program.start_with(others, &longer);
            program.pass(1000);
        }
        if seed % 4 < 2 {
            put(&mut program, others, 1000..1200);
            program.all(&KvInput::Compact);
        }
        program.start_with(&founders, &founders);
        program.pass(3000);
        let what = format!("{few} of {many}, seed {seed}");
        assert!(founders.iter().all(|&id| value(&program, id) == Some("100")), "{what}");
        let is_told = |id| {
            let mut own = program.warnings.iter().filter(|(server, _)| *server == id);
            own.any(|(_, warning)| matches!(warning, KvWarning::OtherCluster { .. }))
        };
        assert!(founders.iter().copied().all(is_told), "{what}");
        assert!(program.warnings.len() <= (few * (many - few) * 2) as usize, "{what}");
    }
}

#[test]
fn an_added_server_stores_its_cluster_and_takes_nothing_from_another() {
    let (mut program, added) = (grown(2, 1), NodeId(3));
    let cluster = ClusterId::of(&Membership::new(ids(2)));
    assert_eq!([S1, added].map(|id| program.disks[&id].cluster), [None, cluster]);

    // Its two peers lose their states, and get the list of today's members.
    program.servers.clear();
    program.disks.retain(|&id, _| id == added);
    program.start_with(&ids(2), &ids(3));
    for _ in 0..4 {
        program.start_with(&ids(2), &ids(3));
        put(&mut program, &ids(2), 1000..1100);
    }
    let before = program.disks[&added].log.clone();
    program.start_with(&[added], &[]);
    program.pass(2000);
    assert_eq!(program.servers[&added].raft().cluster(), cluster);
    assert_eq!(program.disks[&added].log, before);
}

#[test]
fn servers_that_an_earlier_release_has_added_learn_their_cluster() {
    for has_founder in [true, false] {
        let mut program = grown(1, 1);
        program.disks.values_mut().for_each(|disk| disk.cluster = None);
        program.start_with(&ids(3)[1..], &[]);
        if !has_founder {
            wipe_first(&mut program, 1);
        }
        program.pass(2000);
        put(&mut program, &ids(3), [101]);
        let cluster = ClusterId::of(&Membership::new([S1]));
        assert!(ids(3)[1..].iter().all(|id| program.disks[id].cluster == cluster));
        assert_eq!((leaders(&program), value(&program, S1)), (1, Some("101")));
    }
}

#[test]
fn a_leader_that_names_no_cluster_refills_a_founder() {
    let mut program = grown(1, 1);
    wipe_first(&mut program, 1);
    program.delays = Some(|envelope| envelope.to == S1);
    pass_without_ids(&mut program, 2000);
    assert_eq!((leaders(&program), value(&program, S1)), (1, Some("100")));
}

#[test]
fn a_founder_takes_nothing_from_a_stranger_that_names_no_cluster() {
    let (mut program, longer) = (founded(1, 1), ids(3));
    program.servers.clear();
    for _ in 0..3 {
        program.start_with(&longer[1..], &longer);
        put(&mut program, &longer[1..], 1000..1100);
    }
    program.all(&KvInput::Compact);
    program.start_with(&[S1], &[S1]);
    program.delays = Some(|envelope| envelope.to == S1);
    pass_without_ids(&mut program, 2000);
    assert_eq!(value(&program, S1), Some("100"));
    assert!(matches!(program.warnings[..], [(S1, KvWarning::UnknownCluster { .. })]));
}
