//! Beyond its limits a server refuses, and goes on serving the others.

use crate::harness::{CALM, Servers, signal, wait_until};
use crate::wire::{BEARER, Response, ask, connect, send, try_ask};
use std::io::{Read, Write};
use std::net::TcpStream;
use std::os::fd::OwnedFd;
use std::os::unix::net::UnixStream;
use std::process::Stdio;
use std::thread;

fn metric(port: u16, name: &str) -> Option<u64> {
    let text = try_ask(port, "GET /metrics", &[], b"").ok()?.body;
    text.lines().find_map(|line| line.strip_prefix(name)?.trim().parse().ok())
}

#[test]
fn too_much_is_refused_with_a_response_that_arrives() {
    let servers = Servers::started("sizes", 1, CALM);
    let (port, large) = (servers.port(1), "v".repeat((1 << 20) + 1));
    assert_eq!(ask(port, "PUT /kv/x", &[], &large).gist(), "413 value-too-long");
    let chunk = format!("{:x}\r\n{large}\r\n0\r\n\r\n", large.len());
    let chunked = ask(port, "PUT /kv/x", &["Transfer-Encoding: chunked"], chunk);
    assert_eq!(chunked.gist(), "413 value-too-long");
    // The body is not waited for.
    assert_eq!(ask(port, "PUT /kv/x", &["Content-Length: 99999999999"], "").status, 413);
    assert_eq!(ask(port, "PUT /kv/x", &[&format!("Long: {}", &large[..66_000])], "").status, 431);
    assert_eq!(ask(port, "GET /kv/x", &[], "").gist(), "404 no-key");
}

#[test]
fn connections_at_both_addresses_leave_files_for_the_disk() {
    let mut servers = Servers::listed("files", 1, &format!("{CALM}snapshot_bytes = 1000\n"));
    let mut limited = servers.folder.program("sh");
    let line = "ulimit -n 256; exec \"$0\" serve --config cluster.toml --id 1";
    limited.args(["-c", line, env!("CARGO_BIN_EXE_kvraft-lab")]);
    servers.start_as(1, limited);
    servers.wait_for_commit(1);
    let mut own = connect(servers.port(1)).expect("it listens");
    let ports = [servers.port(1); 80].into_iter().chain([servers.raft_port(1); 200]);
    let held: Vec<_> = ports.map(connect).collect();
    send(&mut own, "PUT /kv/x", &[], &[b'v'; 2_000]).expect("it reads");
    wait_until("a snapshot", || {
        servers.log(1).contains("a snapshot up to") || servers.has_ended(1)
    });
    drop(held);
    assert!(!servers.has_ended(1), "{}", servers.log(1));
}

#[test]
fn a_log_that_nobody_reads_stops_neither_calls_nor_the_end() {
    let servers = Servers::listed("unread", 1, &format!("{CALM}snapshot_bytes = 1000\n"));
    // A socket shows when it is full, and then blocks as a pipe does.
    let (_unread, mut log) = UnixStream::pair().expect("there are sockets");
    log.set_nonblocking(true).expect("it is a socket");
    while log.write(&[b'x'; 64]).is_ok() {}
    log.set_nonblocking(false).expect("it is a socket");
    let mut command = servers.folder.command("serve --config cluster.toml --id 1 --supervised");
    command.stdin(Stdio::piped()).stderr(OwnedFd::from(log));
    let mut server = command.spawn().expect("it was built");
    wait_until("a snapshot", || {
        let _ = try_ask(servers.port(1), "PUT /kv/x", &[], &[b'v'; 2_000]);
        servers.status(1)["snapshot"].as_u64() > Some(0)
    });
    signal(server.id(), "TERM");
    wait_until("it ends", || server.try_wait().expect("it is ours").is_some());
    assert_eq!(server.wait().expect("it has ended").code(), Some(0));
}

#[test]
fn bodies_on_their_way_have_a_limit_together() {
    let settings = format!("{CALM}idle_timeout_ms = 600000\nmemory_bytes = 268435456\n");
    let servers = Servers::started("bodies", 1, &settings);
    let port = servers.port(1);
    let announce = |_| {
        let mut stream = connect(port).expect("it listens");
        let headers = ["Content-Length: 1048576", "Expect: 100-continue"];
        send(&mut stream, "PUT /kv/x", &headers, b"").expect("it reads");
        let mut status = [0; 12];
        stream.read_exact(&mut status).expect("it responds");
        assert_eq!(&status, b"HTTP/1.1 100");
        stream
    };
    let announced: Vec<TcpStream> = (0..16).map(announce).collect();
    let large = "v".repeat(5_000);
    assert_eq!(ask(port, "PUT /kv/x", &[], &large).gist(), "503 busy");
    // A small body needs no room, even without an announced length.
    assert_eq!(
        ask(port, "PUT /kv/z", &["Transfer-Encoding: chunked"], "1\r\nv\r\n0\r\n\r\n").status,
        204
    );
    assert_eq!(ask(port, "GET /kv/x", &[], "").gist(), "404 no-key");
    drop(announced);
    wait_until("there is room again", || ask(port, "PUT /kv/y", &[], &large).status == 204);
    assert_eq!(ask(port, "GET /kv/x", &[], "").gist(), "404 no-key");
}

#[test]
fn a_burst_at_all_servers_ends_none_that_has_little_memory() {
    let mut servers =
        Servers::listed("burst", 3, "election_timeout_ms = 3000\ncall_timeout_ms = 60000\n");
    for id in 1..=3 {
        let mut limited = servers.folder.program("sh");
        let line = format!("ulimit -d 131072; exec \"$0\" serve --config cluster.toml --id {id}");
        limited.args(["-c", &line, env!("CARGO_BIN_EXE_kvraft-lab")]);
        servers.start_as(id, limited);
    }
    (1..=3).for_each(|id| servers.wait_for_commit(id));
    let value = vec![b'v'; 1 << 20];
    thread::scope(|scope| {
        for port in (0..150).map(|client| servers.port(1 + client % 3)) {
            let value = &value;
            scope.spawn(move || try_ask(port, "PUT /kv/x", &[], value));
        }
    });
    for id in 1..=3 {
        assert!(!servers.has_ended(id), "{}", servers.log(id));
    }
    servers.client("put y 1").ok();
}

#[test]
fn connections_never_take_the_files_that_the_server_needs() {
    let settings = format!("{CALM}idle_timeout_ms = 600000\nsnapshot_bytes = 1\n");
    let mut servers = Servers::listed("connections", 1, &settings);
    let mut limited = servers.folder.program("sh");
    let line = "ulimit -n 154; exec \"$0\" serve --config cluster.toml --id 1";
    limited.args(["-c", line, env!("CARGO_BIN_EXE_kvraft-lab")]);
    servers.start_as(1, limited);
    let port = servers.port(1);
    wait_until("no connection is left", || metric(port, "kvraft_http_connections") == Some(1));
    let mut open: Vec<TcpStream> = (0..10).map(|_| connect(port).expect("it listens")).collect();
    wait_until("the next is refused", || {
        open.push(connect(port).expect("it listens"));
        try_ask(port, "GET /status", &[], b"").is_ok_and(|it| it.gist() == "503 busy")
    });
    open.extend((0..200).map(|_| connect(port).expect("it listens")));
    send(&mut open[0], "PUT /kv/x", &[], b"1").expect("it reads");
    assert_eq!(Response::read(&mut open[0]).expect("it responds").status, 204);
    drop(open);
    assert_eq!(servers.client("get x").ok(), "1\n");
    assert!(servers.log(1).contains("only 10 connections"));
}

#[test]
fn silent_and_slow_clients_are_dropped() {
    let servers = Servers::started("slow", 1, &format!("{CALM}idle_timeout_ms = 1000\n"));
    let port = servers.port(1);
    let large = "v".repeat(1 << 20);
    wait_until("a value is stored", || {
        try_ask(port, "PUT /kv/large", &[], large.as_bytes()).is_ok_and(|it| it.status == 204)
    });
    let begin = |text: &str| {
        let mut stream = connect(port).expect("it listens");
        stream.write_all(text.as_bytes()).expect("it reads");
        stream
    };
    let _silent = [begin(""), begin("GET /kv/x HT")];
    let _not_reading =
        begin(&format!("GET /kv/large HTTP/1.1\r\nHost: localhost\r\n{BEARER}\r\n\r\n").repeat(64));
    let mut slow = begin(&format!(
        "PUT /kv/x HTTP/1.1\r\nHost: localhost\r\n{BEARER}\r\nContent-Length: 5\r\n\r\nab"
    ));
    assert_eq!(Response::read(&mut slow).expect("it responds").gist(), "408 too-slow");
    wait_until("all are dropped", || metric(port, "kvraft_http_connections") == Some(1));
    assert_eq!(servers.client("get x").code, 1);
}
