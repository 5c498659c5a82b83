//! Clients that call the store all the time, and the history of what they see.

use crate::harness::{Folder, Servers};
use crate::wire::{self, Response};
use kvraft_core::rng::Rng;
use serde_json::{Value, json};
use std::io::{BufRead, BufReader, Write};
use std::process::Stdio;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering::SeqCst};
use std::sync::{Mutex, MutexGuard};
use std::thread;
use std::time::{Duration, Instant};

/// After this many calls the clients move on to a new key, so that no key has too many calls without
/// a result for `check`.
const CALLS_PER_KEY: u64 = 100;

/// What a client has learned of a call.
enum Seen {
    Answer(Value),
    /// The history leaves it out, so `check` objects if it has had an effect.
    NotDone,
    Unknown,
}

pub struct History {
    began: Instant,
    lines: Mutex<Vec<String>>,
    /// The ports of the servers, and a configuration for each in which it comes first.
    servers: Mutex<Vec<(u16, String)>>,
    calls: AtomicU64,
    pub writes: AtomicU64,
    pub unknown: AtomicU64,
    pub is_over: AtomicBool,
}

fn locked<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().expect("no client panics")
}

pub fn pick<T: Clone>(rng: &mut Rng, among: &[T]) -> T {
    rng.pick(among).expect("there are some").clone()
}

impl History {
    pub fn new(servers: &Servers) -> Self {
        let history = Self {
            began: Instant::now(),
            lines: Mutex::default(),
            servers: Mutex::default(),
            calls: AtomicU64::new(0),
            writes: AtomicU64::new(0),
            unknown: AtomicU64::new(0),
            is_over: AtomicBool::new(false),
        };
        history.learn(servers);
        history
    }

    /// Tells the clients which servers there are now.
    pub fn learn(&self, servers: &Servers) {
        let one = |(at, id)| (servers.port(id), servers.configuration(at));
        *locked(&self.servers) = servers.ids().into_iter().enumerate().map(one).collect();
    }

    /// A client that is `kvraft-lab client` at a pipe, with its retries.
    pub fn call_by_command(&self, rng: &mut Rng, folder: &Folder) {
        let mut last_read = "none".to_owned();
        while !self.is_over.load(SeqCst) {
            folder.write("client.toml", pick(rng, &locked(&self.servers)).1);
            let mut command = folder.command("client --config client.toml --timeout 2500");
            command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::null());
            let mut child = command.spawn().expect("it was built");
            let mut input = child.stdin.take().expect("it is a pipe");
            let mut output = BufReader::new(child.stdout.take().expect("it is a pipe")).lines();
            for _ in (0..40).take_while(|_| !self.is_over.load(SeqCst)) {
                let verb = pick(rng, &["get", "get", "append", "append", "put", "cas", "delete"]);
                let mut call = self.next_call(rng, verb);
                if verb == "cas" {
                    call["expected"] = json!(last_read);
                }
                let words = ["op", "key", "expected", "value"].map(|name| call[name].as_str());
                let line = words.into_iter().flatten().collect::<Vec<&str>>().join(" ");
                self.record(call, || {
                    writeln!(input, "{line}").expect("the client reads");
                    let answer = output.next().expect("it answers").expect("it is text");
                    let found = answer.strip_prefix("ErrCasFailed(").map(|it| &it[..it.len() - 1]);
                    Seen::Answer(match (answer.as_str(), found) {
                        ("ErrMaybe", _) => return Seen::Unknown,
                        ("ErrNotDone", _) => return Seen::NotDone,
                        ("OK", _) => json!("ok"),
                        ("ErrNoKey", _) => json!("no-key"),
                        (_, Some(actual)) => json!({ "actual": actual }),
                        (value, None) => {
                            value.clone_into(&mut last_read);
                            json!({ "value": value })
                        }
                    })
                });
            }
            drop(input);
            child.wait().expect("it ends");
        }
    }

    /// A client that asks any server once, without a name, as `curl` does.
    pub fn call_by_http(&self, rng: &mut Rng, verbs: &[&str]) {
        while !self.is_over.load(SeqCst) {
            let (port, _) = pick(rng, &locked(&self.servers));
            let verb = pick(rng, verbs);
            let call = self.next_call(rng, verb);
            self.record(call.clone(), || over_http(port, &call, Duration::from_millis(700)));
        }
    }

    /// Reads every key that was used, from the servers in turn.
    pub fn read_all(&self) {
        let servers = locked(&self.servers).clone();
        let keys = 0..self.calls.load(SeqCst) / CALLS_PER_KEY + 2;
        for (key, (port, _)) in keys.zip(servers.iter().cycle()) {
            let call = json!({ "op": "get", "key": format!("k{key}") });
            self.record(call, || {
                let seen = seen_in(&wire::ask(*port, &format!("GET /kv/k{key}"), &[], ""));
                assert!(matches!(seen, Seen::Answer(_)), "k{key} cannot be read");
                seen
            });
        }
    }

    pub fn text(&self) -> String {
        locked(&self.lines).join("\n") + "\n"
    }

    /// A call of one of the two newest keys. No value is written twice.
    fn next_call(&self, rng: &mut Rng, verb: &str) -> Value {
        thread::sleep(Duration::from_millis(rng.below(20)));
        let number = self.calls.fetch_add(1, SeqCst);
        let key = format!("k{}", number / CALLS_PER_KEY + rng.below(2));
        match verb {
            "get" | "delete" => json!({ "op": verb, "key": key }),
            _ => json!({ "op": verb, "key": key, "value": format!("{number},") }),
        }
    }

    fn record(&self, mut call: Value, make: impl FnOnce() -> Seen) {
        let now = || json!(u64::try_from(self.began.elapsed().as_micros()).expect("it is recent"));
        let is_write = call["op"] != "get";
        call["call"] = now();
        match make() {
            Seen::Answer(answer) => {
                self.writes.fetch_add(u64::from(answer == "ok"), SeqCst);
                (call["return"], call["answer"]) = (now(), answer);
            }
            Seen::Unknown if is_write => drop(self.unknown.fetch_add(1, SeqCst)),
            Seen::Unknown | Seen::NotDone => return,
        }
        // A client with an open call can make no other, so each call has a client of its own.
        let mut lines = locked(&self.lines);
        call["client"] = json!(lines.len() + 1);
        lines.push(call.to_string());
    }
}

fn over_http(port: u16, call: &Value, patience: Duration) -> Seen {
    let text = |name: &str| call[name].as_str().unwrap_or_default();
    let method = match text("op") {
        "get" => "GET",
        "put" => "PUT",
        "append" => "POST",
        _ => "DELETE",
    };
    let Ok(mut stream) = wire::connect(port) else { return Seen::NotDone };
    stream.set_read_timeout(Some(patience)).expect("it is a socket");
    let line = format!("{method} /kv/{}", text("key"));
    let sent = wire::send(&mut stream, &line, &[], text("value").as_bytes());
    sent.and_then(|()| Response::read(&mut stream)).map_or(Seen::Unknown, |it| seen_in(&it))
}

fn seen_in(response: &Response) -> Seen {
    match response.status {
        200 => Seen::Answer(json!({ "value": response.body })),
        204 => Seen::Answer(json!("ok")),
        404 => Seen::Answer(json!("no-key")),
        503 => Seen::NotDone,
        504 => Seen::Unknown,
        _ => panic!("an unexpected response: {response:?}"),
    }
}
