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
//! The limit is `sessions_max`, and for `open` the option `session_rule`.

use crate::trio::{Options, Trio, id};
use kvraft_engine::kv::{
    KvError, KvInput, KvOptions, KvServer, OldLog, OldWriter, Op, SessionRule,
};
use kvraft_engine::raft::{Durable, Input};

const LOGS: &str = include_str!("logs-0.1.7.txt");

struct Stored<'a> {
    line: u32,
    name: String,
    /// The options that tell who wrote the log.
    options: KvOptions,
    expected: &'a str,
    disk: Durable<Op>,
}

fn stored() -> Vec<Stored<'static>> {
    let read = |(number, line): (u32, &'static str)| {
        let [name, release, constructor, limit, store, _, hex] =
            line.split(' ').collect::<Vec<_>>()[..]
        else {
            panic!("expected seven columns: {line}")
        };
        let byte = |at| u8::from_str_radix(&hex[at..at + 2], 16).expect("it is hexadecimal");
        let bytes: Vec<u8> = (0..hex.len()).step_by(2).map(byte).collect();
        let name = format!("line {number}: {name} {release} {constructor} {limit}");
        Stored {
            disk: postcard::from_bytes(&bytes).unwrap_or_else(|error| panic!("{name}: {error}")),
            expected: store,
            options: options_of(release, constructor, limit.parse().ok()),
            line: number,
            name,
        }
    };
    (1..).zip(LOGS.lines()).map(read).collect()
}

fn options_of(release: &str, constructor: &str, limit: Option<u32>) -> KvOptions {
    let mut options = KvOptions::default();
    let writer = match (release, constructor) {
        (_, "open") => {
            options.session_rule = limit.map(SessionRule::from_number);
            return options;
        }
        ("0.1.3", _) => OldWriter::UpTo013,
        ("0.1.4", "new") => OldWriter::New014,
        ("0.1.4", _) => OldWriter::Start014,
        (_, "new") => OldWriter::NewFrom015,
        _ => OldWriter::StartFrom015,
    };
    options.log_before_rule = OldLog { writer, sessions_max: limit.map(|limit| limit as usize) };
    options
}

impl Stored<'_> {
    /// The store of three servers that start from this disk. They start twice, because the first
    /// start adds entries of today.
    fn store(&self, options: &KvOptions) -> Result<String, KvError> {
        let (mut disks, mut stores) = ([(); 3].map(|()| self.disk.clone()), Vec::new());
        for _ in 0..2 {
            let open = |at: usize| {
                KvServer::open(id(at), &[0, 1, 2].map(id), disks[at].clone(), options.clone())
            };
            let [first, second, third] = [0, 1, 2].map(open);
            let (servers, options) = ([first?, second?, third?], Options::default());
            let mut trio = Trio { options, servers, disks, mail: Vec::new(), replies: Vec::new() };
            // A server with leases gives no vote for an election timeout after its start.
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

    /// Says what is wrong if the log is opened with these options.
    fn fault(&self, options: &KvOptions, may_stop: bool) -> Option<String> {
        let found = match self.store(options) {
            Err(KvError::AmbiguousEntry { .. } | KvError::SessionsMaxChanged { .. })
                if may_stop =>
            {
                return None;
            }
            found => found.unwrap_or_else(|error| error.to_string()),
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

fn assert_no_faults(fault: impl Fn(&Stored<'_>) -> Option<String>) {
    let logs = stored();
    let faults: Vec<_> = logs.iter().filter_map(fault).collect();
    assert!(faults.is_empty(), "{faults:#?}");
    assert_eq!(logs.len(), 180);
}

#[test]
fn each_stored_log_gives_its_store_if_the_options_name_its_writer() {
    assert_no_faults(|log| log.fault(&log.options, false));
}

/// The two exceptions had a limit, and have the very bytes of an ordinary log without one.
#[test]
fn with_default_options_a_stored_log_gives_its_store_or_an_error() {
    assert_no_faults(|log| {
        log.fault(&KvOptions::default(), true).filter(|_| ![5, 97].contains(&log.line))
    });
}

/// In the two exceptions, a client of 0.1.3 has chosen numbers that give the very bytes of a later log.
#[test]
fn with_its_limit_alone_a_stored_log_gives_its_store_or_an_error() {
    assert_no_faults(|log| {
        let mut options = log.options.clone();
        options.log_before_rule.writer = OldWriter::Unknown;
        log.fault(&options, true).filter(|_| ![105, 136].contains(&log.line))
    });
}

#[test]
fn a_log_of_clerks_without_a_limit_needs_no_option() {
    assert_no_faults(|log| {
        let is_usual = log.name.contains(": clerks ") && log.name.ends_with(" none");
        log.fault(&KvOptions::default(), false).filter(|_| is_usual)
    });
}
