//! `cluster --trace` and `serve --trace`, judged by `check`.

use super::order::assert_in_order;
use crate::cluster::Cluster;
use crate::harness::{CALM, Folder, Port, Servers, signal, wait_until};
use crate::wire::try_ask;
use kvraft_core::types::NodeId;
use kvraft_store::watch::{Merger, Record, Told};
use serde_json::Value;
use std::fs;
use std::process::Stdio;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;
use std::time::Duration;

/// The exit code of `check`, and its only run.
fn check(folder: &Folder, files: &str) -> (i32, Value) {
    let ran = folder.run(&format!("check --json {files}"));
    let mut report: Value = serde_json::from_str(&ran.out).unwrap_or_else(|_| panic!("{ran:?}"));
    assert_eq!(report["runs"].as_array().map(Vec::len), Some(1), "{report}");
    (ran.code, report["runs"][0].take())
}

#[track_caller]
fn assert_clean(folder: &Folder, files: &str, kept: &str) {
    let (code, run) = check(folder, files);
    assert_eq!((code, &run["violations"][0], &run["notes"][0]), (0, &Value::Null, &Value::Null));
    for promise in kept.split_whitespace() {
        assert!(run["promises"][promise]["holds"].is_u64(), "{promise}: {}", run["promises"]);
    }
}

const OF_RAFT: &str = "one-vote election-safety majority-elects log-matching leader-append-only \
    leader-completeness committed-on-quorum committed-immutable leader-knowledge \
    state-machine-safety state-order durable-promises";

/// Sets its flag when it is dropped, so that a failed test stops its clients.
struct Done<'a>(&'a AtomicBool);

impl Drop for Done<'_> {
    fn drop(&mut self) {
        self.0.store(true, Ordering::Relaxed);
    }
}

/// Writes and reads at a port until the test is done.
fn load(port: u16, is_done: &AtomicBool) {
    for number in (0..).take_while(|_| !is_done.load(Ordering::Relaxed)) {
        let (method, key) = (["PUT", "GET", "POST", "GET"][number % 4], number / 4 % 8);
        let value = if method == "GET" { String::new() } else { format!("{port}.{number},") };
        let _ = try_ask(port, &format!("{method} /kv/k{key}"), &[], value.as_bytes());
        thread::sleep(Duration::from_millis(2));
    }
}

#[test]
fn a_cluster_under_load_kills_snapshots_and_changes_is_one_clean_run() {
    // It holds the ports, and `cluster` starts the processes.
    let listed = Servers::listed("traced", 3, &format!("{CALM}snapshot_bytes = 2000\n"));
    let folder = &listed.folder;
    let mut cluster = Cluster::start(folder, "--data . --trace run.jsonl");
    let processes: Vec<u32> = (1..=3).map(|id| process_of(&listed, id)).collect();
    let serve = |id: u32| {
        let mut command = folder.command(&format!("serve --config cluster.toml --id {id}"));
        Cluster { child: command.stderr(Stdio::null()).spawn().expect("it was built"), folder }
    };
    // Waits for a line that is written from now on.
    let expect = |words: &str, act: &mut dyn FnMut()| {
        let before = folder.read("run.jsonl").matches(words).count();
        act();
        wait_until(words, || folder.read("run.jsonl").matches(words).count() > before);
    };
    let (is_done, mut again, (raft, http)) =
        (AtomicBool::new(false), Vec::new(), (Port::new(), Port::new()));
    thread::scope(|scope| {
        let _done = Done(&is_done);
        for port in (1..=3).map(|id| listed.port(id)) {
            let is_done = &is_done;
            scope.spawn(move || load(port, is_done));
        }
        expect(r#""e":"snapshot""#, &mut || ());
        let leader = listed.leader();
        let crash = format!(r#""e":"crash","s":{leader}"#);
        expect(&crash, &mut || signal(processes[leader as usize - 1], "KILL"));
        expect(r#""e":"snapshot""#, &mut || drop(listed.client("put a 1").ok()));
        expect(&format!(r#""e":"state","s":{leader}"#), &mut || again.push(serve(leader)));

        let other = leader % 3 + 1;
        let process = processes[other as usize - 1];
        expect(&format!("S{other} has fallen silent"), &mut || signal(process, "STOP"));
        expect(&format!("S{other} is no longer silent"), &mut || signal(process, "CONT"));

        let (raft, http) = (raft.number, http.number);
        let new = format!(
            "[[servers]]\nid = 4\nraft = 'localhost:{raft}'\nhttp = 'localhost:{http}'\ndata = '4'\n"
        );
        folder.write("cluster.toml", folder.read("cluster.toml") + &new);
        expect(r#""e":"state","s":4"#, &mut || again.push(serve(4)));
        expect(r#""snapshot":true"#, &mut || {
            drop(listed.client(&format!("members replace {other} 4")).ok());
        });
        expect(r#""role":"leader""#, &mut || drop(listed.client("transfer 4").ok()));
        expect(r#""e":"apply","s":4"#, &mut || drop(listed.client("put a 2").ok()));
    });
    assert_eq!(cluster.end("INT"), Some(0));
    assert_in_order(&folder.read("run.jsonl"));
    assert_clean(folder, "run.jsonl", OF_RAFT);
}

fn process_of(servers: &Servers, id: u32) -> u32 {
    let process = servers.status(id)["process"].as_u64().expect("it is running");
    u32::try_from(process).expect("it is a process")
}

fn start_traced(servers: &mut Servers, id: u32) {
    let line = format!("serve --config cluster.toml --id {id} --trace {id}.jsonl");
    servers.start_as(id, servers.folder.command(&line));
}

fn wait_for_line(servers: &Servers, id: u32, words: &str) {
    wait_until(words, || servers.folder.read(&format!("{id}.jsonl")).contains(words));
}

#[test]
fn the_traces_of_single_servers_are_joined_and_show_a_disk_that_lies() {
    let mut servers = Servers::listed("traced-apart", 3, CALM);
    let (all, files) = (1..=3, "--join 1.jsonl 2.jsonl 3.jsonl");
    all.clone().for_each(|id| start_traced(&mut servers, id));
    servers.client("put x 1").ok();
    let first = servers.leader();
    wait_for_line(&servers, first, r#""text":"put x=1""#);
    servers.kill(first);
    servers.client("put x 2").ok();
    start_traced(&mut servers, first);
    servers.client("put y 1").ok();
    all.for_each(|id| wait_for_line(&servers, id, r#""text":"put y=1""#));
    assert_clean(&servers.folder, files, OF_RAFT);

    // A follower's folder is put back to an earlier moment, after a write that needed its copy.
    // The leader runs through all restarts, which makes them one run.
    let (liar, leader, third) = (first, first % 3 + 1, (first + 1) % 3 + 1);
    let [data, copy] = [liar.to_string(), "copy".into()].map(|it| servers.folder.0.join(it));
    servers.kill(liar);
    fs::create_dir(&copy).expect("it can be created");
    for file in fs::read_dir(&data).expect("it is a folder").flatten() {
        fs::copy(file.path(), copy.join(file.file_name())).expect("it can be copied");
    }
    start_traced(&mut servers, liar);
    servers.client(&format!("transfer {leader}")).ok();
    servers.kill(third);
    for value in [3, 4] {
        servers.client(&format!("put x {value}")).ok();
        for id in [liar, leader] {
            wait_for_line(&servers, id, &format!(r#""text":"put x={value}""#));
        }
    }
    servers.kill(liar);
    fs::remove_dir_all(&data).and_then(|()| fs::rename(copy, data)).expect("it can be replaced");
    start_traced(&mut servers, liar);
    for id in [liar, leader] {
        signal(servers.process(id), "TERM");
        assert_eq!(servers.end_of(id).0, Some(0));
    }
    let (code, run) = check(&servers.folder, files);
    assert!(code == 1 && run["promises"]["durable-promises"]["broken"].is_u64(), "{run}");
}

#[test]
fn a_server_that_is_removed_has_not_crashed() {
    let mut servers = Servers::listed("traced-removal", 3, CALM);
    (1..=3).for_each(|id| start_traced(&mut servers, id));
    let leaving = servers.leader() % 3 + 1;
    wait_for_line(&servers, leaving, r#""text":"no-op""#);
    servers.client(&format!("members remove {leaving}")).ok();
    assert_eq!(servers.end_of(leaving).0, Some(0));
    let trace = servers.folder.read(&format!("{leaving}.jsonl"));
    assert!(trace.contains("is no longer a member") && !trace.contains("crash"), "{trace}");
    assert_clean(&servers.folder, "--join 1.jsonl 2.jsonl 3.jsonl", "state-machine-safety");

    // Nor when its connection ends, and its port refuses the next.
    let mut merger = Merger::new(0);
    let told = [Told::Begin { life: 1 }, Told::Removed, Told::Broken, Told::Down];
    merger.push(NodeId(1), told.map(|told| Record { time: 1, told }).into());
    merger.merge();
    let trace = merger.take();
    assert!(trace.contains("is no longer a member") && !trace.contains("crash"), "{trace}");
}

#[test]
fn the_log_of_the_servers_tells_check_their_leaders() {
    let mut servers = Servers::started("logged", 3, CALM);
    servers.kill(servers.leader());
    servers.client("put x 1").ok();
    let logs = || (1..=3).map(|id| servers.log(id)).collect::<String>();
    let term = servers.status(servers.leader())["term"].take();
    wait_until("the new leader is logged", || logs().contains(&format!("leads in term {term}")));
    servers.folder.write("all.log", logs());
    let (code, run) = check(&servers.folder, "all.log");
    assert!(code == 0 && run["promises"]["election-safety"]["holds"].as_u64() >= Some(2), "{run}");
}

#[test]
fn a_trace_that_cannot_be_written_is_refused_before_the_start() {
    let mut servers = Servers::listed("untraced", 1, CALM);
    for command in ["cluster --data .", "serve --config cluster.toml --id 1"] {
        servers.folder.run(&format!("{command} --trace no/run.jsonl")).fails(65, "no/run.jsonl");
    }
    servers.list(65);
    servers.folder.run("cluster --data . --trace run.jsonl").fails(64, "S65 cannot be traced");
}
