//! Real servers under faults, with clients whose history must be linearizable.
//!
//! `KVRAFT_FAULTS=1000` makes the run long, and `KVRAFT_SEED` chooses other faults. Real time decides
//! the rest, so a seed does not repeat a run; the folder of a failed run has its logs and history.

use crate::harness::{Folder, Ran, Servers, signal, wait_until};
use crate::history::{History, pick};
use crate::proxy::Cut;
use kvraft_core::rng::Rng;
use std::sync::atomic::Ordering::SeqCst;
use std::time::{Duration, Instant};
use std::{env, thread};

#[derive(Clone, Copy, Debug)]
enum Fault {
    Kill,
    KillAll,
    Freeze,
    Isolate,
    CutLinks,
    /// The leader is cut off, and killed with the entries that only it has.
    IsolateAndKill,
    FullDisk,
    /// Adds a server to three, or removes one of five; either with four.
    Resize,
    LostDisk,
    Transfer,
}

/// Each round has every fault once, in a random order.
const ROUND: [Fault; 10] = [
    Fault::Kill,
    Fault::KillAll,
    Fault::Freeze,
    Fault::Isolate,
    Fault::CutLinks,
    Fault::IsolateAndKill,
    Fault::FullDisk,
    Fault::Resize,
    Fault::LostDisk,
    Fault::Transfer,
];

struct Nemesis<'a> {
    servers: &'a mut Servers,
    history: &'a History,
    rng: Rng,
    /// The shortest election timeout, in ms.
    timeout: u64,
    last_id: u32,
}

impl Nemesis<'_> {
    fn strike(&mut self, fault: Fault) {
        let ids = self.servers.ids();
        let leader = self.servers.leader();
        let victim = if self.rng.below(3) > 0 { leader } else { pick(&mut self.rng, &ids) };
        match fault {
            Fault::Kill => self.kill(&[victim]),
            Fault::KillAll => self.kill(&ids),
            Fault::Freeze => {
                signal(self.servers.process(victim), "STOP");
                self.let_time_pass();
                signal(self.servers.process(victim), "CONT");
            }
            Fault::Isolate => self.isolate(victim),
            Fault::CutLinks => {
                for _ in 0..ids.len() {
                    let (from, to) = (pick(&mut self.rng, &ids), pick(&mut self.rng, &ids));
                    let cut = self.cut();
                    self.servers.network.cut(from, to, cut);
                }
                self.let_time_pass();
            }
            Fault::IsolateAndKill => {
                self.isolate(leader);
                let other = pick(&mut self.rng, &ids);
                self.kill(&if other == leader { vec![leader] } else { vec![leader, other] });
            }
            Fault::FullDisk => self.fill_disk(victim),
            Fault::Resize if ids.len() == 3 || (ids.len() == 4 && self.rng.below(2) == 0) => {
                let new = self.newcomer();
                self.change(&format!("members add {new}"), victim);
            }
            Fault::Resize => {
                let other = ids.into_iter().find(|id| *id != victim).expect("there are several");
                self.change(&format!("members remove {victim}"), other);
                self.servers.discard(victim);
            }
            Fault::LostDisk => {
                self.servers.discard(victim);
                let new = self.newcomer();
                self.change(&format!("members replace {victim} {new}"), new);
            }
            Fault::Transfer => {
                let to = pick(&mut self.rng, &ids);
                self.change(&format!("transfer {to}"), victim);
            }
        }
        self.servers.network.heal();
        self.history.learn(self.servers);
        let before = self.history.writes.load(SeqCst);
        wait_until("writes succeed again", || {
            for id in self.servers.ids() {
                assert!(!self.servers.has_ended(id), "S{id}: {:?}", self.servers.end_of(id));
            }
            self.history.writes.load(SeqCst) >= before + 5
        });
    }

    /// From no time to enough for an election and some writes.
    fn let_time_pass(&mut self) {
        thread::sleep(Duration::from_millis(self.rng.below(5 * self.timeout)));
    }

    fn cut(&mut self) -> Cut {
        pick(&mut self.rng, &[Cut::Holds, Cut::Resets])
    }

    fn kill(&mut self, ids: &[u32]) {
        for id in ids {
            self.servers.kill(*id);
        }
        if ids.len() < 3 {
            self.let_time_pass();
        }
        for id in ids {
            self.servers.start(*id);
        }
    }

    fn isolate(&mut self, id: u32) {
        let cut = self.cut();
        for other in self.servers.ids() {
            self.servers.network.cut(id, other, cut);
            self.servers.network.cut(other, id, cut);
        }
        self.let_time_pass();
    }

    /// No file of the server can grow beyond a size that its log reaches before each snapshot.
    fn fill_disk(&mut self, id: u32) {
        let process = self.servers.process(id).try_into().expect("it is a process");
        let bytes = self.rng.below(2000);
        rlimit::prlimit(process, rlimit::Resource::FSIZE, Some((bytes, bytes)), None)
            .expect("the process is ours");
        let (code, words) = self.servers.end_of(id);
        assert!(code == Some(65) && words.contains("File too large"), "{code:?}: {words}");
        self.servers.start(id);
    }

    fn newcomer(&mut self) -> u32 {
        self.last_id += 1;
        self.servers.list(self.last_id);
        self.servers.start(self.last_id);
        self.last_id
    }

    /// Asks for a change until it is done. Every other time, `victim` is killed in the middle of it.
    fn change(&mut self, line: &str, victim: u32) {
        let words = format!("client --config cluster.toml {line}");
        let mut command = self.servers.folder.command(&words);
        let mut ran = thread::scope(|scope| {
            let first = scope.spawn(|| Ran::of(&mut command, ""));
            if self.rng.below(2) == 0 {
                thread::sleep(Duration::from_millis(self.rng.below(60)));
                self.kill(&[victim]);
            }
            first.join().expect("it does not panic")
        });
        wait_until(line, || {
            if ran.code != 0 {
                println!("         again, because: {}", ran.err.trim_end());
                ran = Ran::of(&mut command, "");
            }
            ran.code == 0
        });
    }
}

/// Ends the clients, also if the test fails.
struct End<'a>(&'a History);

impl Drop for End<'_> {
    fn drop(&mut self) {
        self.0.is_over.store(true, SeqCst);
    }
}

#[test]
fn clients_see_a_linearizable_store_under_every_fault() {
    let number = |name| env::var(name).ok().map(|it| it.parse::<u64>().expect("it is a number"));
    let (faults, seed) =
        (number("KVRAFT_FAULTS").unwrap_or(20), number("KVRAFT_SEED").unwrap_or(1));
    let timeout = if faults > 20 { 100 } else { 200 };
    let settings =
        format!("election_timeout_ms = {timeout}\ncall_timeout_ms = 600\nsnapshot_bytes = 4000\n");
    let mut servers = Servers::started("faults", 3, &settings);
    let history = History::new(&servers);
    thread::scope(|scope| {
        let (history, _end) = (&history, End(&history));
        for client in 0..3 {
            let (mut first, mut second) =
                (Rng::new(seed + 10 + client), Rng::new(seed + 20 + client));
            let folder = Folder::new(&format!("faults-client-{client}"));
            scope.spawn(move || history.call_by_command(&mut first, &folder));
            let verbs: &[&str] =
                if client == 0 { &["get"] } else { &["get", "get", "append", "append", "put"] };
            scope.spawn(move || history.call_by_http(&mut second, verbs));
        }
        let rng = Rng::new(seed);
        let mut nemesis = Nemesis { servers: &mut servers, history, rng, timeout, last_id: 3 };
        let (mut round, began) = (Vec::new(), Instant::now());
        for count in 1..=faults {
            if round.is_empty() {
                round = ROUND.to_vec();
                round.sort_by_cached_key(|_| nemesis.rng.below(1 << 30));
            }
            let fault = round.pop().expect("a round has faults");
            println!("{count:4} at {:.1?}: {fault:?}", began.elapsed());
            nemesis.strike(fault);
        }
    });
    history.read_all();
    servers.folder.write("history.jsonl", history.text());
    let checked = servers.folder.run("check --missing-key reported history.jsonl");
    println!("{}{:?} writes done, {:?} unknown", checked.out, history.writes, history.unknown);
    checked.ok();

    let state = |id| ["applied", "keys"].map(|name| servers.status(id)[name].as_u64());
    wait_until("all servers have applied the same", || {
        let states: Vec<_> = servers.ids().into_iter().map(state).collect();
        states.iter().all(|state| state[0].is_some() && *state == states[0])
    });
    let members = servers.status(servers.leader())["members"].take();
    let members = members.as_array().expect("it is a list").iter().filter(|it| it["voter"] == true);
    let members: Vec<String> = members.map(|member| member["id"].to_string()).collect();
    assert_eq!(members, servers.ids().iter().map(u32::to_string).collect::<Vec<String>>());
}
