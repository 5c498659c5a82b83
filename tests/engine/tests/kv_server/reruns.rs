//! Programs that stop at any moment and run again with the same client id. Their requests arrive late
//! and twice, while leaders are cut off and servers restart.

use crate::program::{FOUNDERS, Program, at_most, with_rule};
use kvraft_engine::kv::{
    Answer, Clerk, ClerkConfig, ClerkEffect, ClerkInput, Command, Compaction, KvInput, Op,
    ReadMode, SessionRule,
};
use kvraft_engine::raft::Input;
use kvraft_engine::rng::Rng;
use kvraft_engine::types::{ClientId, NodeId};

struct Client {
    clerk: Clerk,
    /// The value that its call appends; none for a Get.
    appends: Option<String>,
    /// The number of Appends that had returned when its call began.
    done_before: usize,
}

fn client(id: usize) -> Client {
    let id = ClientId(u32::try_from(id).expect("small"));
    let clerk = Clerk::open(id, &FOUNDERS, ClerkConfig::default());
    Client { clerk, appends: None, done_before: 0 }
}

struct Run {
    rng: Rng,
    program: Program,
    clients: [Client; 3],
    /// Every request that was ever sent may arrive again, at any server.
    sent: Vec<Op>,
    /// The values of the Appends that have returned.
    done: Vec<String>,
    calls: u32,
}

impl Run {
    fn new(seed: u64) -> Self {
        let rules = [None, Some(SessionRule::KEEP_ALL), Some(at_most(2)), Some(at_most(9))];
        let mut options = with_rule(rules[(seed % 4) as usize]);
        // A leader that is cut off stays leader, and replies from its old table of sessions.
        options.raft = kvraft_engine::raft::Config::default();
        options.compaction = Compaction::AfterBytes(300);
        let (rng, program) = (Rng::new(seed), Program::new(options));
        Self { rng, program, clients: [0, 1, 2].map(client), sent: vec![], done: vec![], calls: 0 }
    }

    fn any_server(&mut self) -> NodeId {
        *self.rng.pick(&FOUNDERS).expect("there are three")
    }

    fn disturb(&mut self) {
        let (server, at) =
            (self.any_server(), *self.rng.pick(&[0, 1, 2]).expect("there are three"));
        match self.rng.below(200) {
            0 => self.program.start(server),
            1 => self.program.delays = None,
            2 => self.program.delays = Some(|it| it.from.0 == 1 || it.to.0 == 1),
            3 => self.program.delays = Some(|it| it.from.0 == 2 || it.to.0 == 2),
            4 => self.program.delays = Some(|it| it.to.0 == 3),
            5..15 => {
                self.clients[at] = client(at);
                self.clients[at].clerk.prefer(server);
                self.program.replies.retain(|(client, _)| client.0 as usize != at);
            }
            15..45 => {
                let recent = &self.sent[self.sent.len().saturating_sub(12)..];
                if let Some(request) = self.rng.pick(recent).cloned() {
                    self.program.step(server, KvInput::Request(request));
                }
            }
            45..60 => {
                if let Some(envelope) = self.rng.pick(&self.program.late).cloned() {
                    self.program.step(envelope.to, KvInput::Raft(Input::Receive(envelope)));
                }
            }
            60..80 => self.step_client(at, ClerkInput::AskAgain { server: Some(server) }),
            _ => {}
        }
    }

    fn begin_call(&mut self, at: usize) {
        self.calls += 1;
        let value = self.rng.chance(700).then(|| format!("{},", self.calls));
        let via = *self.rng.pick(&[ReadMode::Log, ReadMode::Index]).expect("there are two");
        let command = match &value {
            Some(value) => Command::Append { key: "x".into(), value: value.as_str().into() },
            None => Command::Get { key: "x".into(), via },
        };
        (self.clients[at].appends, self.clients[at].done_before) = (value, self.done.len());
        self.step_client(at, ClerkInput::Call(command));
    }

    fn step_client(&mut self, at: usize, input: ClerkInput) {
        let mut effects = Vec::new();
        self.clients[at].clerk.step(input, &mut effects);
        for effect in effects {
            match effect {
                ClerkEffect::Send { to, request } => {
                    self.sent.push(request.clone());
                    if self.rng.chance(800) {
                        self.program.step(to, KvInput::Request(request));
                    }
                }
                ClerkEffect::Return { answer, .. } => self.check_answer(at, answer),
            }
        }
    }

    fn check_answer(&mut self, at: usize, answer: Option<Answer>) {
        let Client { appends, done_before, clerk } = &self.clients[at];
        assert!(!clerk.is_id_reused());
        match (appends, answer) {
            (Some(value), Some(Answer::Ok)) => self.done.push(value.clone()),
            (Some(_), None) => {}
            (None, Some(Answer::Value(value))) => has_once(&value, &self.done[..*done_before]),
            (None, Some(Answer::NoKey)) => assert_eq!(*done_before, 0),
            (call, answer) => panic!("{call:?} has returned {answer:?}"),
        }
    }

    fn turn(&mut self) {
        self.program.pass(10);
        for at in 0..3 {
            self.step_client(at, ClerkInput::Tick { elapsed: 10 });
        }
        for (client, reply) in std::mem::take(&mut self.program.replies) {
            self.step_client(client.0 as usize, reply);
        }
    }
}

/// `value` has each of `done`, and nothing twice.
fn has_once(value: &str, done: &[String]) {
    let all: Vec<&str> = value.split_inclusive(',').collect();
    let distinct: std::collections::BTreeSet<&str> = all.iter().copied().collect();
    assert_eq!(distinct.len(), all.len(), "{value}");
    assert_eq!(done.iter().find(|it| !distinct.contains(it.as_str())), None, "{value}");
}

#[test]
fn each_answer_is_true_and_each_call_returns() {
    let mut done = 0;
    for seed in kvraft_engine_tests::seeds::first(100) {
        println!("seed {seed}");
        let mut run = Run::new(seed);
        for _ in 0..400 {
            for _ in 0..3 {
                run.disturb();
            }
            for at in 0..3 {
                if run.clients[at].clerk.request().is_none() {
                    run.begin_call(at);
                }
            }
            run.turn();
        }
        run.program.delays = None;
        for _ in 0..600 {
            run.turn();
        }
        assert!(run.clients.iter().all(|client| client.clerk.request().is_none()));
        has_once(run.program.value("x"), &run.done);
        done += run.done.len();
    }
    assert!(done > 0);
}
