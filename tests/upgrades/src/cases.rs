//! Single upgrades without faults: those that must work, and those at which a server must stop.

use crate::cluster::Cluster;
use crate::release::Release::{self, Today, V013, V014, V015, V016};
use crate::release::{Input, Options, OwnNumbers, opening_clerk};
use kvraft_engine::kv::{Answer, Command, KvConfig, ReadMode, Request, Text};
use kvraft_engine::types::{ClientId, NodeId, RequestNumber};

/// A number such as `Date.now() * 4096`.
const TIME: u64 = 1_798_000_000_000 * 4096;

fn cluster(release: Release, sessions_max: Option<usize>, uses_start: bool) -> Cluster {
    let kv = KvConfig { sessions_max, max_raft_state: None };
    Cluster::new(release, Options { servers: 3, kv, uses_start, ..Options::default() }, 1)
}

fn append(value: char) -> Command {
    Command::Append { key: "x".into(), value: value.to_string().into() }
}

impl Cluster {
    fn clerk(&mut self, release: Release) -> ClientId {
        self.add_client(|id, servers| release.clerk(id, servers))
    }

    fn client_from(&mut self, first: u64) -> ClientId {
        self.add_client(|id, servers| {
            Box::new(OwnNumbers { clerk: V013.clerk(id, servers), first, stride: 1 })
        })
    }

    /// Appends each letter, and returns those that were acknowledged.
    fn write(&mut self, client: ClientId, letters: &str) -> String {
        letters.chars().filter(|&it| self.call(client, append(it)) == Some(Answer::Ok)).collect()
    }

    fn upgrade(&mut self, servers: &[u32], release: Release) {
        for &id in servers {
            self.restart(NodeId(id), release);
            self.run(1000);
        }
    }

    fn compact_all(&mut self) {
        self.run(200);
        for id in self.ids() {
            self.give(id, Input::Compact);
        }
        self.run(200);
    }

    #[track_caller]
    fn assert_value(&mut self, expected: &str) {
        self.run(200);
        assert_eq!(self.error(), None);
        let values: Vec<_> = self.nodes.values().map(|node| node.server.value("x")).collect();
        assert_eq!(values, [expected; 3], "{:?}", self.options);
    }

    /// S3 stops in today's release, and the way out that its error names works.
    #[track_caller]
    fn assert_stops_until_snapshot(&mut self, options: Options, value: &str) {
        let release = self.nodes[&NodeId(3)].release;
        let before = std::mem::replace(&mut self.options, options.clone());
        self.upgrade(&[3], Today);
        assert!(self.error().expect("it stops").contains("take a snapshot"));
        self.options = before;
        self.upgrade(&[3], release);
        self.compact_all();
        self.options = options;
        self.upgrade(&[3, 2, 1], Today);
        self.assert_value(value);
    }
}

#[test]
fn writes_through_a_leader_of_013_survive() {
    for (clerk, uses_start) in
        [(V013, false), (V014, false), (Today, false), (V014, true), (Today, true)]
    {
        let mut cluster = cluster(V013, Some(100), uses_start);
        cluster.upgrade(&[3, 2], Today);
        let client = cluster.clerk(clerk);
        assert_eq!(cluster.write(client, "abc"), "abc");
        cluster.assert_value("abc");
        cluster.upgrade(&[1], Today);
        assert_eq!(cluster.write(client, "de"), "de");
        cluster.assert_value("abcde");
    }
}

#[test]
fn large_numbers_of_013_are_executed_from_the_log_and_afterwards() {
    for first in [TIME, (1 << 53) - 3, (1 << 52) + (1 << 26)] {
        for (sessions_max, uses_start) in [(None, false), (None, true), (Some(9), false)] {
            let mut cluster = cluster(V013, sessions_max, uses_start);
            let client = cluster.client_from(first);
            cluster.write(client, "ab");
            cluster.upgrade(&[3, 2, 1], Today);
            assert_eq!(cluster.write(client, "cd"), "cd");
            cluster.assert_value("abcd");
        }
    }
}

#[test]
fn what_014_has_refused_stays_refused_with_any_limit() {
    for sessions_max in [Some(1), Some(9)] {
        let mut cluster = cluster(V014, Some(1), true);
        let [old, first, second] = [V013, V014, V014].map(|release| cluster.clerk(release));
        let calls = [(old, "mn"), (first, "a"), (second, "b"), (first, "oc")];
        assert_eq!(calls.map(|(client, text)| cluster.write(client, text)).concat(), "abc");
        cluster.options.kv.sessions_max = sessions_max;
        cluster.upgrade(&[3, 2, 1], Today);
        cluster.assert_value("abc");
    }
}

#[test]
fn a_number_that_014_gives_to_refused_requests_stops_the_server() {
    let mut cluster = cluster(V013, None, true);
    let client = cluster.client_from(1 << 52);
    cluster.write(client, "ab");
    cluster.assert_stops_until_snapshot(cluster.options.clone(), "ab");
    assert_eq!(cluster.write(client, "c"), "c");
    // No client can stop a running cluster in this way.
    let another = cluster.client_from(1 << 52);
    assert_eq!(cluster.write(another, "m"), "");
    cluster.assert_value("abc");
}

#[test]
fn a_large_number_that_014_has_refused_does_not_hide_later_writes() {
    let mut cluster = cluster(V014, None, true);
    let client = cluster.clerk(V014);
    let number = RequestNumber(TIME);
    let refused = Request { client, number, command: append('m') };
    cluster.give(NodeId(1), Input::Request(refused.into()));
    assert_eq!(cluster.write(client, "ab"), "ab");
    cluster.assert_stops_until_snapshot(cluster.options.clone(), "ab");
}

#[test]
fn start_stops_at_a_log_of_new_whose_order_it_would_change() {
    for (servers, clerks) in [(V013, V013), (V013, V014), (V014, V014)] {
        let mut cluster = cluster(servers, Some(9), false);
        let [first, second] = [clerks; 2].map(|release| cluster.clerk(release));
        cluster.begin_call(first, append('a'));
        cluster.write(second, "b");
        cluster.assert_stops_until_snapshot(
            Options { uses_start: true, ..cluster.options.clone() },
            "ab",
        );
    }
}

#[test]
fn today_new_and_start_write_the_same_log() {
    let mut cluster = cluster(Today, Some(9), false);
    let [first, second] = [Today; 2].map(|release| cluster.clerk(release));
    cluster.begin_call(first, append('a'));
    cluster.write(second, "b");
    cluster.options.uses_start = true;
    cluster.upgrade(&[3, 2, 1], Today);
    cluster.assert_value("ab");
}

#[test]
fn a_session_of_013_whose_number_looks_like_a_refusal_stops_the_server() {
    for (before, uses_start) in [("a", false), ("", true)] {
        let mut cluster = cluster(V013, Some(9), uses_start);
        let client = cluster.clerk(V013);
        let request = |number, command| {
            Input::Request(Request { client, number: RequestNumber(number), command }.into())
        };
        cluster.give(NodeId(1), request(0, Command::OpenSession));
        cluster.write(client, before);
        cluster.give(NodeId(1), request((1 << 52) + 2, append('b')));
        cluster.assert_stops_until_snapshot(cluster.options.clone(), &format!("{before}b"));
    }
}

/// No server can stop at this log: any Clerk of 0.1.4 can begin with these entries, if the network
/// repeats its first request. Only the snapshot that the manual asks for tells them apart.
#[test]
fn a_snapshot_saves_writes_of_013_whose_log_equals_a_usual_one_of_014() {
    let client = ClientId(0);
    let after = |release, numbers: [u64; 3]| {
        let mut cluster = cluster(release, Some(1), true);
        cluster.clerk(release);
        let commands = [append('a'), Command::OpenSession, append('a')];
        for (number, command) in numbers.map(RequestNumber).into_iter().zip(commands) {
            cluster.give(NodeId(1), Input::Request(Request { client, number, command }.into()));
            cluster.run(200);
        }
        cluster
    };
    let mut own_numbers = after(V013, [2, 1, 2].map(|number| (1 << 52) + number));
    let mut usual = after(V014, [2, 1 << 52, 2]);
    assert_eq!(own_numbers.nodes[&NodeId(1)].disk, usual.nodes[&NodeId(1)].disk);

    own_numbers.compact_all();
    for (cluster, value) in [(&mut own_numbers, "a"), (&mut usual, "")] {
        cluster.assert_value(value);
        cluster.upgrade(&[3, 2, 1], Today);
        cluster.assert_value(value);
    }
}

/// The same log is written without `sessions_max`, where the request is acknowledged. So `start`
/// refuses both logs.
#[test]
fn a_snapshot_keeps_a_request_refused_when_new_changes_to_start() {
    let [mut refused, mut executed] = [Some(9), None].map(|sessions_max| {
        let mut cluster = cluster(V014, sessions_max, false);
        let (client, number) = (cluster.clerk(V014), RequestNumber(1));
        let request = Request { client, number, command: append('a') };
        cluster.give(NodeId(1), Input::Request(request.into()));
        cluster.run(200);
        cluster
    });
    assert_eq!(refused.nodes[&NodeId(1)].disk, executed.nodes[&NodeId(1)].disk);

    for (cluster, value) in [(&mut refused, ""), (&mut executed, "a")] {
        cluster.compact_all();
        (cluster.options.uses_start, cluster.options.kv.sessions_max) = (true, Some(9));
        cluster.upgrade(&[3, 2, 1], Today);
        cluster.assert_value(value);
    }
}

#[test]
fn a_get_whose_value_left_the_snapshot_is_unknown_only_if_server_and_clerk_are_old() {
    let (key, value) = (Text::from("x"), Text::from("a".repeat(300)));
    let get = Command::Get { key: key.clone(), via: ReadMode::Log };
    for (servers, clerk) in [(Today, V014), (V014, Today), (V013, Today), (V014, V014)] {
        let mut cluster = cluster(Today, None, true);
        let [writer, client] = [clerk; 2].map(|release| cluster.clerk(release));
        cluster.call(writer, Command::Put { key: key.clone(), value: value.clone() });
        let first_attempt = Request { client, number: RequestNumber(1), command: get.clone() };
        cluster.give(NodeId(1), Input::Request(first_attempt.into()));
        cluster.compact_all();
        cluster.upgrade(&[3, 2, 1], servers);
        let reads_again = servers == Today || clerk == Today;
        let expected = if reads_again { Answer::Value(value.clone()) } else { Answer::Maybe };
        assert_eq!(cluster.call(client, get.clone()), Some(expected), "{servers:?}, {clerk:?}");
    }
}

#[test]
fn a_clerk_of_open_writes_nothing_through_a_leader_of_013() {
    let mut cluster = cluster(V013, None, false);
    let (old, opening) = (cluster.clerk(V013), cluster.add_client(opening_clerk));
    assert_eq!([cluster.write(old, "a"), cluster.write(opening, "bc")], ["a", ""]);
    cluster.upgrade(&[1, 2, 3], Today);
    cluster.assert_value("a");
}

/// A limit that the manual states. The random test meets it in about one seed of 10,000.
#[test]
fn only_013_executes_a_write_of_a_session_that_was_removed_and_opened_again() {
    for release in [V014, V015, V016, Today] {
        let mut cluster = cluster(V013, Some(1), false);
        cluster.upgrade(&[3], release);
        let [first, second] = [(); 2].map(|()| cluster.clerk(Today));
        let opening = ((1 << 52) + 1, Command::OpenSession);
        let in_first_session = ((1 << 52) + (3 << 26) + 1, append('a'));
        let requests = [opening.clone(), opening.clone(), opening, in_first_session];
        for (client, (number, command)) in [first, second, first, first].into_iter().zip(requests) {
            let request = Request { client, number: RequestNumber(number), command };
            cluster.give(NodeId(1), Input::Request(request.into()));
            cluster.run(200);
        }
        let values: Vec<_> = cluster.nodes.values().map(|node| node.server.value("x")).collect();
        assert_eq!(values, ["a", "a", ""], "{release:?}");
    }
}

/// Why `Clerk::open` waits for the last server of 0.1.4. A former leader gets such a request if it
/// has missed the opening.
#[test]
fn only_014_logs_a_request_of_an_unknown_session_and_so_stops_an_upgraded_server() {
    for release in [V014, V015, V016, Today] {
        let mut cluster = cluster(release, None, false);
        let [known, client] = [(); 2].map(|()| cluster.add_client(opening_clerk));
        assert_eq!(cluster.write(known, "ab"), "ab");
        cluster.compact_all();
        let number = RequestNumber((1 << 52) + (3 << 26) + 1);
        let request = Request { client, number, command: append('m') };
        cluster.give(NodeId(1), Input::Request(request.into()));
        cluster.run(200);
        if release == V014 {
            cluster.assert_stops_until_snapshot(cluster.options.clone(), "ab");
        } else {
            cluster.upgrade(&[3, 2, 1], Today);
            cluster.assert_value("ab");
        }
    }
}
