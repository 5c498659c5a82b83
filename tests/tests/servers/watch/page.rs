//! The port for the page, and watchers that do not keep up.

use crate::cluster::Cluster;
use crate::harness::{CALM, Folder, Servers, wait_until};
use crate::wire::{BEARER, ask, connect};
use kvraft_store::watch::{Told, decode};
use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::thread;

const READS: usize = 10_000;

/// A response that goes on, after its head. HTTP/1.0 has no chunks.
fn stream(port: u16, path: &str, headers: &str) -> (String, BufReader<TcpStream>) {
    let mut stream = connect(port).expect("it listens");
    let request = format!("GET {path} HTTP/1.0\r\n{headers}\r\n");
    stream.write_all(request.as_bytes()).expect("it reads");
    let (mut reader, mut head) = (BufReader::new(stream), String::new());
    while !head.ends_with("\r\n\r\n") {
        assert_ne!(reader.read_line(&mut head).expect("it responds"), 0, "{head}");
    }
    (head, reader)
}

#[test]
fn only_the_page_of_the_link_may_watch_and_call() {
    let folder = Folder::new("page");
    folder.run("cluster --page example.test").fails(64, "the address of the page");
    let cluster =
        Cluster::start(&folder, "--servers 1 --port 0 --page https://Example.test:443/lab/#x");
    let output = cluster.output();
    let link = output.split_once("/lab/#own-raft&watch=").expect("it prints a link").1;
    let (port, secret) = link.lines().next().and_then(|it| it.split_once('.')).expect("two parts");
    let (port, secret) = (port.parse().expect("a port"), format!("Authorization: Bearer {secret}"));
    let (origin, put) = ("Origin: https://example.test", r#"["put","x","1"]"#);
    let wrong = "Authorization: Bearer 00000000000000000000000000000000";
    for (headers, gist, may_read) in [
        (&[&*secret][..], "403 foreign-page", false),
        (&[&secret, "Origin: https://example.test:8443"], "403 foreign-page", false),
        (&[&secret, "Origin: null"], "403 foreign-page", false),
        (&[&secret, origin, "Host: example.test"], "403 foreign-host", false),
        (&[origin], "403 wrong-secret", true),
        (&[origin, wrong], "403 wrong-secret", true),
    ] {
        for (line, body) in [("POST /call", put), ("GET /run", "")] {
            let response = ask(port, line, headers, body);
            let is_readable = response.header("access-control-allow-origin").is_some();
            assert_eq!((&*response.gist(), is_readable), (gist, may_read), "{headers:?}");
        }
    }
    assert_eq!(ask(port, "OPTIONS /run", &["Origin: https://other.test"], "").status, 403);
    let asked = ask(port, "OPTIONS /run", &[origin], "");
    assert_eq!(asked.header("access-control-allow-origin"), Some("https://example.test"));
    let server = cluster.servers()[0].0;
    assert_eq!(ask(server, "GET /watch/1", &[origin, &secret], "").gist(), "403 foreign-page");

    let call = |words: &str| ask(port, "POST /call", &[origin, &secret], words);
    assert_eq!(call(r#"["get","x"]"#).json()["result"], "ErrNoKey");
    assert_eq!(call(r#"["get","x"]"#).json()["is_value"], false);
    for words in [r#"["members","remove","1"]"#, r#"["put","x"]"#, "[]", "put x 1"] {
        assert_eq!(call(words).gist(), "400 no-call");
    }
    let watch = || stream(port, "/run", &format!("{origin}\r\n{secret}\r\n"));
    let mut pages: Vec<_> = (0..4).map(|_| watch().1).collect();
    assert!(watch().0.contains(" 503 "));
    let mut see = |words: &str| {
        assert!(pages[0].by_ref().lines().map_while(Result::ok).any(|it| it.contains(words)));
    };
    see(r#""role":"leader""#);
    assert_eq!(call(put).json()["result"], "OK");
    see(r#""text":"put x=1""#);
    assert_eq!(call(r#"["get","x"]"#).json()["is_value"], true);
    pages.pop();
    wait_until("a closed page makes room", || watch().0.contains(" 200 "));
}

#[test]
fn a_watcher_that_reads_nothing_holds_up_no_write_and_is_told_of_the_gap() {
    let servers = Servers::started("slow-watcher", 1, &format!("{CALM}idle_timeout_ms = 600000\n"));
    let port = servers.port(1);
    assert_eq!(ask(port, "GET /watch/2", &[], "").gist(), "404 other-server");
    let (_, mut slow) = stream(port, "/watch/1", &format!("{BEARER}\r\n"));
    // Each read is a record of 1 kB. Together they are more than the sockets and the queue hold.
    let read =
        format!("GET /kv/{} HTTP/1.1\r\nHost: localhost\r\n{BEARER}\r\n\r\n", "k".repeat(1000));
    let client = connect(port).expect("it listens");
    thread::scope(|scope| {
        scope.spawn(|| (&client).write_all(read.repeat(READS).as_bytes()).expect("it reads"));
        let lines = BufReader::new(&client).lines().map_while(Result::ok);
        assert_eq!(lines.filter(|line| line.starts_with("HTTP/1.1 ")).take(READS).count(), READS);
    });
    assert_eq!(ask(port, "PUT /kv/x", &[], "1").status, 204);
    let (mut bytes, mut has_gap, mut piece) = (Vec::new(), false, vec![0; 1 << 16]);
    loop {
        let count = slow.read(&mut piece).expect("it goes on");
        assert_ne!(count, 0);
        bytes.extend_from_slice(&piece[..count]);
        for record in decode(&mut bytes).expect("they are records") {
            if has_gap && format!("{:?}", record.told).contains("put x=1") {
                return;
            }
            has_gap |= matches!(record.told, Told::Gap);
        }
    }
}
