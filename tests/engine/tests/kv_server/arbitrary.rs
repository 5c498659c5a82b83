//! Clients whose request numbers follow no rule.

use crate::append;
use crate::trio::{Options, Trio, id, request};
use kvraft_engine::kv::{Command, KvInput, KvServer, OldWriter, Op, SessionRule, snapshot};
use kvraft_engine::raft::{Durable, Entry, Envelope, Input, Message, Payload};
use kvraft_engine::rng::Rng;
use kvraft_engine::types::{ClientId, EntryId, LogIndex, Term};
use std::collections::BTreeMap;

const NAMES_SESSION: u64 = 1 << 52;

/// A request for a server with this state. Many are valid, or nearly so.
fn any_request(server: &KvServer, rng: &mut Rng) -> KvInput {
    let client = *rng.pick(&[1, 2, 3, u32::MAX]).expect("there are four");
    let mut sessions = server.sessions().iter();
    let last = sessions.find(|(known, ..)| *known == ClientId(client)).map_or(0, |it| it.1.0);
    let (index, small) = (server.raft().log().last_index().0, rng.below(4));
    let number = match rng.below(20) {
        0..5 => small,
        5..12 => last + small,
        12..17 => NAMES_SESSION + (rng.below(index + 4) << 26) + small,
        17..19 => NAMES_SESSION + rng.below(NAMES_SESSION),
        _ => 2 * NAMES_SESSION + small,
    };
    let command = match rng.below(10) {
        0..2 => Command::OpenSession,
        2 => Command::get("x"),
        3 => Command::PutAt { key: "y".into(), value: "1".into(), version: small },
        _ => append(&format!("{:40},", rng.below(1000))),
    };
    request(client, number, command)
}

fn any_rule(rng: &mut Rng) -> SessionRule {
    let limit = *rng.pick(&[0, 0, 1, 2, 9]).expect("there are five");
    SessionRule::keep_at_most(limit).unwrap_or(SessionRule::KEEP_ALL)
}

fn any_options(rng: &mut Rng) -> Options {
    let sessions_max = *rng.pick(&[None, None, Some(1), Some(2), Some(9)]).expect("there are five");
    let first_rule = rng.chance(500).then(|| any_rule(rng));
    let writers = [OldWriter::Unknown, OldWriter::NewFrom015, OldWriter::StartFrom015];
    let writer = rng.pick(&writers).copied().filter(|_| rng.chance(400));
    Options { sessions_max, first_rule, writer }
}

/// The entry with which a leader sets this rule.
fn entry_of(rule: SessionRule) -> Payload<Op> {
    let trio = Trio::new(Options { first_rule: Some(rule), ..Options::default() });
    trio.disks[0].log.get(1).expect("it follows the no-op").payload.clone()
}

/// Gives a follower the entries of `log` up to `last`, as committed.
fn follow(server: &mut KvServer, disk: &mut Durable<Op>, log: &[Entry<Op>], last: usize) {
    let (prev, entries) = (EntryId::ZERO, log[..last].to_vec().into());
    let leader_commit = LogIndex(last as u64);
    let message = Message::AppendEntries { prev, entries, leader_commit, round: 0 };
    let envelope = Envelope { cluster: None, from: id(0), to: id(1), term: Term(1), message };
    give(server, disk, KvInput::Raft(Input::Receive(envelope)));
}

fn give(server: &mut KvServer, disk: &mut Durable<Op>, input: KvInput) {
    let mut effects = Vec::new();
    assert_eq!(server.try_step(input, &mut effects), Ok(()));
    for effect in effects {
        if let kvraft_engine::kv::KvEffect::Persist { write, .. } = effect {
            disk.apply(&write);
        }
    }
}

/// No leader has checked this log, so it has every kind of entry in every state. The second server
/// takes snapshots, and restarts with other options.
#[test]
fn servers_with_any_options_and_the_same_log_have_the_same_state_from_the_rule_on() {
    let mut writes = 0;
    for seed in 0..500 {
        let rng = &mut Rng::new(seed);
        let mut disks = [(); 2].map(|()| Durable::default());
        let mut servers =
            [0, 1].map(|at| any_options(rng).start(1, &disks[at]).expect("it is new"));
        let mut log = Vec::new();
        for index in 1..=80 {
            let payload = match any_request(&servers[0], rng) {
                KvInput::Request(request) if index > 1 && rng.chance(960) => {
                    Payload::Command(request)
                }
                KvInput::Request(_) | KvInput::Raft(_) | KvInput::Compact => {
                    entry_of(any_rule(rng))
                }
            };
            log.push(Entry { term: Term(1), payload });
            if rng.chance(100) {
                give(&mut servers[1], &mut disks[1], KvInput::Compact);
            }
            if rng.chance(200) {
                servers[1] =
                    any_options(rng).start(1, &disks[1]).expect("every option fits a rule");
            }
            for (server, disk) in servers.iter_mut().zip(&mut disks) {
                follow(server, disk, &log, index);
            }
            let [steady, restarted] = &servers;
            assert_eq!(steady.store(), restarted.store(), "seed {seed}, entry {index}");
            assert_eq!(steady.sessions(), restarted.sessions(), "seed {seed}, entry {index}");
        }
        writes += servers[0].store().version("x").unwrap_or(0);
    }
    assert!(writes > 2000, "only {writes} writes were executed");
}

/// Leaders change, and servers restart from their own snapshots, so each has other doubts. Half of
/// the clusters get a rule on the way, and a server that has stored it takes any options.
#[test]
fn no_request_stops_a_server_or_makes_states_differ() {
    let mut switched = 0;
    for seed in 0..1500 {
        let rng = &mut Rng::new(seed);
        let fixed = Options { first_rule: None, ..any_options(rng) };
        let (mut trio, gets_rule) = (Trio::new(fixed), rng.chance(500));
        let mut states = BTreeMap::new();
        for _ in 0..300 {
            let at = *rng.pick(&[0, 1, 2]).expect("there are three");
            let leader = trio.servers.iter().position(|it| it.raft().is_leader()).unwrap_or(at);
            match rng.below(100) {
                0..40 => trio.step(leader, any_request(&trio.servers[leader], rng)),
                40..75 => trio.deliver_oldest(),
                75..83 => trio.settle(),
                83..89 => trio.elect(at),
                89..93 => trio.step(at, KvInput::Compact),
                93..99 => {
                    let stored =
                        fixed.start(at, &trio.disks[at]).expect("the options are the same");
                    let has_rule = stored.session_rule().is_some();
                    trio.options = if has_rule { any_options(rng) } else { fixed };
                    trio.restart(at).expect("it can start");
                }
                _ if gets_rule => _ = trio.propose_rule(leader, any_rule(rng)),
                _ => {}
            }
            assert_eq!(trio.errors(), [], "seed {seed}, {fixed:?}");
            for server in &trio.servers {
                let state = snapshot::encode(server.store(), server.sessions());
                let first = states.entry(server.raft().last_applied()).or_insert(state.clone());
                assert!(*first == state, "seed {seed}, {fixed:?}: the states differ");
            }
        }
        switched += u32::from(trio.servers[0].session_rule().is_some());
    }
    assert!(switched > 300, "only {switched} clusters got a rule");
}
