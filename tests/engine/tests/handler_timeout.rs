//! A request that waits too long gets `ErrTimeout`, and its write still happens once.

use kvraft_engine::kv::{
    Command, KvEffect, KvInput, KvOptions, KvServer, Reply, Request, SessionRule,
};
use kvraft_engine::raft::{Durable, Input};
use kvraft_engine::types::{ClientId, NodeId, RequestNumber};
use kvraft_sim::session::Session;
use kvraft_sim::sim::Setup;

/// A single server that leads. From then on its disk finishes no write, so it commits nothing.
fn stalled_leader(mut options: KvOptions) -> KvServer {
    options.session_rule = Some(SessionRule::KEEP_ALL);
    let mut server = KvServer::open(NodeId(1), &[NodeId(1)], Durable::default(), options)
        .expect("the options are valid");
    let mut inputs = vec![Input::Tick { elapsed: 1000 }];
    while let Some(input) = inputs.pop() {
        let mut effects = Vec::new();
        server.step(KvInput::Raft(input), &mut effects);
        for effect in effects {
            if let KvEffect::Persist { id, .. } = effect {
                inputs.insert(0, Input::Persisted(id));
            }
        }
    }
    assert!(server.raft().is_leader());
    server
}

/// The tick of the first reply to a Put, within 2000 ticks.
fn first_reply(mut server: KvServer) -> Option<(u64, Reply)> {
    let command = Command::Put { key: "sky".into(), value: "rain".into() };
    let request = Request { client: ClientId(1), number: RequestNumber(1), command };
    let (mut effects, mut now) = (Vec::new(), 0);
    server.step(KvInput::Raft(Input::Tick { elapsed: 7 }), &mut effects);
    server.step(KvInput::Request(request.into()), &mut effects);
    while now < 2000 {
        let elapsed = server.timer();
        now += elapsed;
        server.step(KvInput::Raft(Input::Tick { elapsed }), &mut effects);
        for effect in effects.drain(..) {
            if let KvEffect::Reply { reply, .. } = effect {
                assert_eq!(server.waiting().len(), 0);
                return Some((now, reply));
            }
        }
    }
    None
}

fn without_check_quorum() -> KvOptions {
    let mut options = KvOptions::default();
    options.raft = kvraft_engine::raft::Config::default();
    options
}

#[test]
fn by_default_a_request_waits_for_500_ticks() {
    assert_eq!(first_reply(stalled_leader(without_check_quorum())), Some((500, Reply::Timeout)));
}

#[test]
fn without_the_option_it_waits_as_long_as_the_server_leads() {
    let mut options = without_check_quorum();
    options.handler_timeout = None;
    assert_eq!(first_reply(stalled_leader(options)), None);
}

#[test]
fn the_clerk_retries_and_the_write_happens_once() {
    let mut setup = Setup { servers: 3, clients: 1, ..Setup::default() };
    (setup.kv.handler_timeout, setup.clerk.retry_after) = (Some(200), 60_000);
    (setup.raft.election_timeout_min, setup.raft.election_timeout_max) = (50_000, 60_000);
    let mut session = Session::new(setup);
    for (line, ticks) in [("timeout 1", 200), ("isolate 1", 0), ("append sky rain @1", 1000)] {
        session.run_line(line).expect("the action is valid");
        session.advance(ticks, u64::MAX);
    }
    assert!(session.world().nodes()[0].raft().log().last_index().0 > 2, "a retry has an entry");
    session.run_line("heal").expect("the run goes on");
    session.advance(1000, u64::MAX);
    let world = session.world();
    assert!(world.history().iter().all(|call| call.answer.is_some()));
    for node in world.nodes() {
        assert_eq!(node.server().store().get("sky"), Some("rain"));
    }
    assert!(session.report().is_clean());
}
