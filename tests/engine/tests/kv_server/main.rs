//! A KV server and its Clerks, driven by hand: sessions that are removed, and snapshots that cannot be
//! decoded.

mod arbitrary;
mod before_rule;
mod clusters;
mod defaults;
mod entrance;
mod program;
mod reruns;
mod rule;
mod stored_logs;
mod trio;

use kvraft_engine::kv::{
    Answer, Clerk, ClerkConfig, ClerkEffect, ClerkInput, Command, KvEffect, KvError, KvInput,
    KvOptions, KvServer, Op, Reply, Request, SessionRule,
};
use kvraft_engine::raft::{
    Config, Durable, Envelope, Input, Membership, Message, Revision, Server, Snapshot,
};
use kvraft_engine::rng::Rng;
use kvraft_engine::types::{ClientId, NodeId, RequestNumber, Term};
use kvraft_engine_tests::hand::id;
use std::collections::VecDeque;
use trio::simulated;

fn raft(servers: u32, disk: &Durable<Op>) -> Server<Op> {
    let members = Membership::new((1..=servers).map(NodeId));
    Server::start(NodeId(1), members, Config::default(), disk.clone(), 1).expect("it is valid")
}

/// A cluster of one server, with its disk.
struct Single {
    server: KvServer,
    disk: Durable<Op>,
}

impl Single {
    fn start(disk: Durable<Op>, sessions_max: Option<usize>) -> Self {
        Self::lead(simulated(raft(1, &disk), sessions_max, None).expect("it can start"), disk)
    }

    fn lead(server: KvServer, disk: Durable<Op>) -> Self {
        let mut single = Self { server, disk };
        single.step(KvInput::Raft(Input::ElectionTimeout));
        single
    }

    /// Returns the replies, as inputs of a Clerk.
    fn step(&mut self, input: KvInput) -> Vec<ClerkInput> {
        let (mut inputs, mut replies) = (VecDeque::from([input]), Vec::new());
        while let Some(input) = inputs.pop_front() {
            let mut effects = Vec::new();
            self.server.step(input, &mut effects);
            for effect in effects {
                if let KvEffect::Persist { id, write } = effect {
                    self.disk.apply(&write);
                    inputs.push_back(KvInput::Raft(Input::Persisted(id)));
                } else if let KvEffect::Reply { number, reply, .. } = effect {
                    replies.push(ClerkInput::Reply { from: NodeId(1), number, reply });
                }
            }
        }
        replies
    }

    /// Proposes a session rule, and commits it unless it is refused.
    fn propose_rule(&mut self, rule: SessionRule) {
        let mut effects = Vec::new();
        _ = self.server.propose_session_rule(rule, &mut effects);
        for effect in effects {
            if let KvEffect::Persist { id, write } = effect {
                self.disk.apply(&write);
                self.step(KvInput::Raft(Input::Persisted(id)));
            }
        }
    }

    /// Makes a call over a perfect network.
    fn call(&mut self, clerk: &mut Clerk, command: Command) -> Option<Answer> {
        let mut input = ClerkInput::Call(command);
        loop {
            match step(clerk, input).remove(0) {
                ClerkEffect::Send { request, .. } => {
                    input = self.step(KvInput::Request(request)).remove(0);
                }
                ClerkEffect::Return { answer, .. } => return answer,
            }
        }
    }

    fn value(&self) -> &str {
        self.server.store().get("x").map_or("", |value| value)
    }
}

/// A Clerk of the simulator, which opens a session only if the cluster demands one.
fn clerk(client: u32) -> Clerk {
    Clerk::open(ClientId(client), &[NodeId(1)], ClerkConfig::default()).simulated(Revision::LATEST)
}

fn step(clerk: &mut Clerk, input: ClerkInput) -> Vec<ClerkEffect> {
    let mut effects = Vec::new();
    clerk.step(input, &mut effects);
    effects
}

fn append(value: &str) -> Command {
    Command::Append { key: "x".into(), value: value.into() }
}

/// Every message that was ever sent may arrive again, at any time. Two of three clusters get a session
/// rule on the way, which then changes.
#[test]
fn a_write_takes_effect_at_most_once_whatever_is_replayed() {
    let (mut acknowledged, mut unknown) = (0, 0);
    for seed in 0..600 {
        let (sessions_max, changes) = [(Some(2), 0), (Some(2), 10), (None, 10)][seed % 3];
        let mut rng = Rng::new(seed as u64);
        let mut single = Single::start(Durable::default(), sessions_max);
        let (mut clerks, mut requests) = ([1, 2, 3].map(clerk), Vec::<Op>::new());
        let (mut replies, mut done) = ([const { Vec::new() }; 3], Vec::new());
        for _ in 0..600 {
            if rng.chance(changes) {
                let limit = *rng.pick(&[0, 1, 2]).expect("there are three");
                single.propose_rule(
                    SessionRule::keep_at_most(limit).unwrap_or(SessionRule::KEEP_ALL),
                );
            }
            let at = usize::try_from(rng.below(3)).expect("small");
            let name = |number: u64| format!("{at}.{number},");
            let recent = if rng.chance(700) { requests.len().saturating_sub(3) } else { 0 };
            if let Some(request) = rng.pick(&requests[recent..]) {
                let of = request.client.0 as usize - 1;
                replies[of].extend(single.step(KvInput::Request(request.clone())));
            }
            let recent = if rng.chance(700) { replies[at].len().saturating_sub(1) } else { 0 };
            let input = match (clerks[at].request(), rng.pick(&replies[at][recent..])) {
                (None, _) => ClerkInput::Call(append(&name(clerks[at].last_number().0 + 1))),
                (Some(_), Some(reply)) if rng.chance(800) => reply.clone(),
                (Some(_), _) => ClerkInput::AskAgain { server: None },
            };
            for effect in step(&mut clerks[at], input) {
                match effect {
                    ClerkEffect::Send { request, .. } => requests.push(request),
                    ClerkEffect::Return { number, answer: Some(_) } => done.push(name(number.0)),
                    ClerkEffect::Return { answer: None, .. } => unknown += 1,
                }
            }
        }
        let all: Vec<&str> = single.value().split_inclusive(',').collect();
        let count = |name: &str| all.iter().filter(|other| **other == name).count();
        assert!(all.iter().all(|name| count(name) == 1), "seed {seed}: {all:?}");
        assert!(done.iter().all(|name| count(name) == 1), "seed {seed}: {all:?} {done:?}");
        assert!(requests.iter().all(|request| request.number.0 < 1 << 53));
        acknowledged += done.len();
    }
    assert!(acknowledged > 1000 && unknown > 1000, "{acknowledged} and {unknown}");
}

#[test]
fn another_command_with_a_used_number_is_not_told_that_it_was_executed() {
    let mut single = Single::start(Durable::default(), None);
    let replies = ["a", "a", "b"].map(|value| {
        let request =
            Request { client: ClientId(1), number: RequestNumber(1), command: append(value) };
        let input = single.step(KvInput::Request(request.into())).remove(0);
        let ClerkInput::Reply { reply, .. } = input else { panic!() };
        reply
    });
    let ok = Reply::Executed(Answer::Ok);
    assert_eq!((replies, single.value()), ([ok.clone(), ok, Reply::Outdated], "a"));
}

/// A disk whose snapshot lacks its last byte.
fn damaged_disk() -> Durable<Op> {
    let mut single = Single::start(Durable::default(), None);
    single.call(&mut clerk(1), append("a"));
    single.step(KvInput::Compact);
    let whole = single.disk.snapshot.take().expect("it has compacted");
    let data = whole.data[..whole.data.len() - 1].into();
    Durable { snapshot: Some(Snapshot { data, ..Snapshot::clone(&whole) }.into()), ..single.disk }
}

#[test]
fn a_server_does_not_start_from_a_snapshot_that_it_cannot_decode() {
    let disk = damaged_disk();
    let started = KvServer::open(NodeId(1), &[NodeId(1)], disk, KvOptions::default());
    let error = started.expect_err("it is damaged");
    assert!(error.to_string().starts_with("the snapshot up to entry 2 cannot be decoded"));
}

#[test]
fn a_follower_stops_at_a_snapshot_that_it_cannot_decode_and_neither_writes_nor_acknowledges_it() {
    let disk = Durable { current_term: Term(1), ..Durable::default() };
    let server = KvServer::open(NodeId(1), &[1, 2].map(NodeId), disk, KvOptions::default());
    let mut server = server.expect("it can start");
    server.step(KvInput::Raft(Input::Tick { elapsed: 1 }), &mut Vec::new());
    let Snapshot { last, membership, data } =
        Snapshot::clone(&damaged_disk().snapshot.expect("one"));
    let message = Message::InstallSnapshot { last, membership, offset: 0, chunk: data, done: true };
    let envelope =
        Envelope { cluster: None, from: NodeId(2), to: NodeId(1), term: Term(1), message };
    let mut effects = Vec::new();
    let outcome = server.try_step(KvInput::Raft(Input::Receive(envelope)), &mut effects);
    assert!(matches!(outcome, Err(KvError::BadSnapshot { last, .. }) if last == id(2, 1)));
    assert_eq!(server.try_step(KvInput::Raft(Input::ElectionTimeout), &mut effects), outcome);
    assert_eq!((effects, server.raft().commit_index().0), (Vec::new(), 0));
}

/// S1 is silent, S2 names S1 as the leader, and only S5 leads.
#[test]
fn a_clerk_with_any_time_limit_finds_the_leader() {
    for give_up_after in [30, 100, 150, 200, 500] {
        let config = ClerkConfig { give_up_after: Some(give_up_after), ..ClerkConfig::default() };
        let mut clerk = Clerk::open(ClientId(1), &[1, 2, 3, 4, 5].map(NodeId), config);
        let mut input = ClerkInput::Call(append("a"));
        loop {
            input = match step(&mut clerk, input).pop() {
                Some(ClerkEffect::Send { to: NodeId(5), .. }) => break,
                Some(ClerkEffect::Send { to: from @ NodeId(2), request }) => {
                    let reply = Reply::WrongLeader { hint: Some(NodeId(1)) };
                    ClerkInput::Reply { from, number: request.number, reply }
                }
                Some(ClerkEffect::Return { .. }) => ClerkInput::Call(append("a")),
                Some(ClerkEffect::Send { .. }) | None => ClerkInput::Tick { elapsed: 10 },
            };
            assert!(clerk.last_number().0 <= 10, "with a limit of {give_up_after}");
        }
    }
}

/// S3 has lost its majority and is silent, and S4 still follows it. The others follow S1.
#[test]
fn a_clerk_leaves_a_minority_that_names_its_own_leader() {
    let config = ClerkConfig::default();
    let (retry_after, mut retries) = (config.retry_after, 0);
    let mut clerk = Clerk::open(ClientId(1), &[1, 2, 3, 4, 5].map(NodeId), config);
    clerk.prefer(NodeId(3));
    let mut input = ClerkInput::Call(append("a"));
    loop {
        input = match step(&mut clerk, input).pop() {
            Some(ClerkEffect::Send { to: NodeId(1), .. }) => break,
            Some(ClerkEffect::Send { to: from @ NodeId(2 | 4 | 5), request }) => {
                let hint = Some(NodeId(if from.0 == 4 { 3 } else { 1 }));
                ClerkInput::Reply {
                    from,
                    number: request.number,
                    reply: Reply::WrongLeader { hint },
                }
            }
            _ => {
                retries += 1;
                ClerkInput::Tick { elapsed: retry_after }
            }
        };
        assert!(retries <= 6);
    }
}

#[test]
fn the_first_write_of_a_clerk_is_in_the_log_once() {
    let mut single = Single::start(Durable::default(), Some(9));
    assert_eq!(single.call(&mut clerk(1), append("a")), Some(Answer::Ok));
    // The no-op, the opening and the write.
    assert_eq!(single.disk.log.len(), 3);
}

#[test]
fn readers_add_no_values_to_a_snapshot_and_their_retries_read_again() {
    let (mut single, long) = (Single::start(Durable::default(), None), "v".repeat(20_000));
    single.call(&mut clerk(0), append(&long));
    for reader in 1..=100 {
        single.call(&mut clerk(reader), Command::get("x"));
    }
    single.step(KvInput::Compact);
    assert!(single.disk.snapshot.as_ref().is_some_and(|it| it.data.len() < 25_000));

    let mut restarted = Single::start(single.disk, None);
    let mut retry = |command| {
        let request = Request { client: ClientId(7), number: RequestNumber(1), command };
        let input = restarted.step(KvInput::Request(request.into())).remove(0);
        let ClerkInput::Reply { reply, .. } = input else { panic!() };
        reply
    };
    assert_eq!(retry(append("a")), Reply::Outdated);
    assert_eq!(retry(Command::get("x")), Reply::Executed(Answer::Value(long.into())));
}

#[test]
fn a_get_whose_session_was_removed_reads_again() {
    let (mut single, mut reader) = (Single::start(Durable::default(), Some(1)), clerk(1));
    single.call(&mut reader, append("a"));
    single.call(&mut clerk(2), append("b"));
    assert_eq!(single.call(&mut reader, Command::get("x")), Some(Answer::Value("ab".into())));
    assert_eq!(single.call(&mut reader, append("c")), Some(Answer::Ok));
}
