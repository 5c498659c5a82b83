//! A server before release 0.1.6 does not take the session rule for something else. Later servers share it.

use crate::cluster::Cluster;
use crate::release::Release::{Today, V013, V014, V015, V016};
use crate::release::{Input, Options};
use kvraft_engine::kv::{Answer, Command, KvConfig, Request, SessionRule};
use kvraft_engine::raft::Durable;
use kvraft_engine::types::{ClientId, NodeId, RequestNumber};

const RULE: SessionRule = SessionRule::KEEP_ALL;

fn cluster() -> Cluster {
    Cluster::new(Today, Options { servers: 3, ..Options::default() }, 1)
}

fn switched_disk(cluster: &mut Cluster) -> Durable<kvraft_engine::kv::Op> {
    cluster.propose_rule(RULE);
    cluster.run(500);
    cluster.nodes[&NodeId(3)].disk.clone()
}

#[test]
fn no_release_before_016_can_decode_the_entry() {
    let disk = switched_disk(&mut cluster());
    assert_eq!((disk.log.len(), &disk.snapshot), (2, &None));
    macro_rules! decodes {
        ($engine:ident) => {{
            type Disk = $engine::raft::Durable<$engine::kv::Op>;
            let (bytes, text) = (postcard::to_stdvec(&disk), serde_json::to_string(&disk));
            let from_bytes = postcard::from_bytes::<Disk>(&bytes.unwrap());
            let from_text = serde_json::from_str::<Disk>(&text.unwrap());
            [from_bytes.is_ok(), from_text.is_ok()]
        }};
    }
    assert_eq!([decodes!(engine_3), decodes!(engine_4), decodes!(engine_5)], [[false; 2]; 3]);
    assert_eq!([decodes!(engine_6), decodes!(kvraft_engine)], [[true; 2]; 2]);
}

#[test]
fn releases_014_and_015_stop_at_the_snapshot() {
    for release in [V014, V015] {
        let mut cluster = cluster();
        let client = cluster.add_client(|id, servers| Today.clerk(id, servers));
        let put = Command::Put { key: "x".into(), value: "1".into() };
        assert_eq!(cluster.call(client, put), Some(Answer::Ok));
        assert!(switched_disk(&mut cluster).log.is_empty());
        cluster.restart(NodeId(3), release);
        assert!(cluster.error().expect("it stops").contains("cannot be decoded"));
    }
}

#[test]
fn release_016_and_today_read_the_snapshots_of_each_other() {
    for (writer, reader) in [(V016, Today), (Today, V016)] {
        let mut cluster = Cluster::new(writer, Options { servers: 3, ..Options::default() }, 1);
        let client = cluster.add_client(|id, servers| writer.clerk(id, servers));
        let append = || Command::Append { key: "x".into(), value: "1".into() };
        assert_eq!(cluster.call(client, append()), Some(Answer::Ok));
        switched_disk(&mut cluster);
        assert!(cluster.has_stored_rule(NodeId(3)));
        cluster.restart(NodeId(3), reader);
        assert_eq!(cluster.call(client, append()), Some(Answer::Ok));
        cluster.run(500);
        assert_eq!(cluster.nodes[&NodeId(3)].server.value("x"), "11");
        assert_eq!(cluster.check_stores(), Ok(()));
    }
}

#[test]
fn a_session_that_013_has_stored_under_another_number_makes_no_stores_differ() {
    let kv = KvConfig { sessions_max: Some(9), max_raft_state: None };
    let mut cluster = Cluster::new(Today, Options { servers: 3, kv, ..Options::default() }, 1);
    let ask = |cluster: &mut Cluster, number, command| {
        let request = Request { client: ClientId(0), number: RequestNumber(number), command };
        cluster.give(NodeId(1), Input::Request(request.into()));
        cluster.run(300);
    };
    cluster.add_client(|id, servers| Today.clerk(id, servers));
    cluster.restart(NodeId(3), V013);
    // Entry 2 opens session 3, which S3 keeps under the number of the opening.
    ask(&mut cluster, 1 << 52, Command::OpenSession);
    cluster.give(NodeId(3), Input::Compact);
    cluster.run(100);
    cluster.restart(NodeId(3), Today);
    cluster.propose_rule(SessionRule::keep_at_most(9).unwrap());
    cluster.run(300);
    ask(
        &mut cluster,
        (1 << 52) + (3 << 26) + 1,
        Command::Put { key: "x".into(), value: "1".into() },
    );
    assert!(cluster.has_stored_rule(NodeId(3)));
    assert_eq!(cluster.check_stores(), Ok(()));
}
