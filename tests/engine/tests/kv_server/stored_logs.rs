//! The log of a program with a `KvServer` opens in every later release. `logs-0.1.7.txt` has disks of
//! clusters of three servers, which the real engines of 0.1.3 to 0.1.7 wrote. Never change a line.
//!
//! | column | has |
//! | --- | --- |
//! | 1 | the workload, or the test in `tests/upgrades/src/cases.rs` of 0.1.7 that wrote the disk |
//! | 2 to 4 | the release that last ran on the disk, its constructor, and its limit of sessions |
//! | 5 | that server's store after its whole log, as `key@version=value` |
//! | 6 | `same` if 0.1.7 gives that store. Otherwise its store, or the error at which it stops |
//! | 7 | the `Durable`, as postcard's bytes in hexadecimal |
//!
//! The limit is `sessions_max`, and for `open` the option `session_rule`. Column 6 is `same` in all but
//! ten lines. In those, 0.1.3 and 0.1.4 disagree about a request, and the log does not show its writer.

use crate::trio::{Options, Trio, id};
use kvraft_engine::kv::{KvError, KvInput, KvOptions, KvServer, Op, SessionRule};
use kvraft_engine::raft::{Durable, Input};

const LOGS: &str = include_str!("logs-0.1.7.txt");

struct Stored<'a> {
    name: String,
    constructor: &'a str,
    limit: Option<u32>,
    expected: &'a str,
    disk: Durable<Op>,
}

fn stored() -> Vec<Stored<'static>> {
    let read = |(number, line): (u32, &'static str)| {
        let [name, release, constructor, limit, store, in_017, hex] =
            line.split(' ').collect::<Vec<_>>()[..]
        else {
            panic!("expected seven columns: {line}")
        };
        let byte = |at| u8::from_str_radix(&hex[at..at + 2], 16).expect("it is hexadecimal");
        let bytes: Vec<u8> = (0..hex.len()).step_by(2).map(byte).collect();
        let name = format!("line {number}: {name} {release} {constructor} {limit}");
        Stored {
            disk: postcard::from_bytes(&bytes).unwrap_or_else(|error| panic!("{name}: {error}")),
            expected: if in_017 == "same" { store } else { in_017 },
            limit: limit.parse().ok(),
            constructor,
            name,
        }
    };
    (1..).zip(LOGS.lines()).map(read).collect()
}

impl Stored<'_> {
    fn start(&self, constructor: &str, at: usize, disk: &Durable<Op>) -> Result<KvServer, KvError> {
        if constructor == "open" {
            let mut options = KvOptions::default();
            options.session_rule =
                self.limit.map(SessionRule::from_number).or(options.session_rule);
            return KvServer::open(id(at), &[0, 1, 2].map(id), disk.clone(), options);
        }
        let sessions_max = self.limit.map(|limit| limit as usize);
        Options { sessions_max, uses_new: constructor == "new", first_rule: None }.start(at, disk)
    }

    /// The store of three servers that start from this disk. They start twice, because the first
    /// start adds entries of today.
    fn store(&self, constructor: &str) -> Result<String, KvError> {
        let (mut disks, mut stores) = ([(); 3].map(|()| self.disk.clone()), Vec::new());
        for _ in 0..2 {
            let [first, second, third] =
                [0, 1, 2].map(|at| self.start(constructor, at, &disks[at]));
            let (servers, options) = ([first?, second?, third?], Options::default());
            let mut trio = Trio { options, servers, disks, mail: Vec::new(), replies: Vec::new() };
            // A server of `open` gives no vote for an election timeout after its start.
            for at in 0..3 {
                trio.step(at, KvInput::Raft(Input::Tick { elapsed: 1000 }));
            }
            trio.mail.clear();
            trio.elect(0);
            trio.settle();
            if let Some(error) = trio.errors().pop() {
                return Err(error);
            }
            for server in &trio.servers {
                let raft = server.raft();
                assert_eq!(raft.last_applied(), raft.log().last_index(), "{}", self.name);
                stores.push(printed(server));
            }
            disks = trio.disks;
        }
        stores.dedup();
        Ok(stores.join(" and "))
    }

    /// Says what is wrong if the log is opened with this constructor.
    fn fault(&self, constructor: &str) -> Option<String> {
        let found = match self.store(constructor) {
            Ok(store) => store,
            Err(KvError::AmbiguousEntry { .. }) => "ambiguous".to_owned(),
            Err(KvError::SessionsMaxChanged { .. }) => "sessions-max-changed".to_owned(),
            Err(error) => error.to_string(),
        };
        let Self { name, expected, .. } = self;
        (found != *expected).then(|| format!("{name}: expected {expected}, found {found}"))
    }
}

fn printed(server: &KvServer) -> String {
    let keys = server.store().versions();
    let mut keys: Vec<_> =
        keys.map(|(key, value, version)| format!("{key}@{version}={value}")).collect();
    keys.sort();
    if keys.is_empty() { "empty".to_owned() } else { keys.join(",") }
}

#[test]
fn each_stored_log_gives_its_store_with_the_options_of_its_writer() {
    let logs = stored();
    let faults: Vec<_> = logs.iter().filter_map(|log| log.fault(log.constructor)).collect();
    assert!(faults.is_empty(), "{faults:#?}");
    assert_eq!(logs.len(), 180);
}

#[test]
fn a_stored_log_without_a_limit_gives_the_same_store_with_open() {
    let logs = stored().into_iter().filter(|log| log.limit.is_none());
    let faults: Vec<_> = logs.filter_map(|log| log.fault("open")).collect();
    assert!(faults.is_empty(), "{faults:#?}");
}
