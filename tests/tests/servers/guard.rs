//! Who may reach a server: not a web page, and beyond loopback only with the secret.

use crate::harness::{CALM, Ran, Servers, wait_until};
use crate::wire::ask;
use std::fs;

const SECRET: &str = "correct-horse-battery-staple";

#[test]
fn a_web_page_can_neither_read_nor_write() {
    let servers = Servers::started("pages", 1, CALM);
    let port = servers.port(1);
    let page = "<html><script>alert(1)</script>";
    assert_eq!(ask(port, "PUT /kv/x.html", &["Content-Type: text/html"], page).status, 204);
    for (header, gist) in [
        ("Origin: https://foreign.example", "403 foreign-page"),
        ("Origin: null", "403 foreign-page"),
        ("Origin: http://localhost:8080", "403 foreign-page"),
        ("Referer: https://foreign.example/", "403 foreign-page"),
        ("Sec-Fetch-Site: cross-site", "403 foreign-page"),
        ("Sec-Fetch-Site: same-site", "403 foreign-page"),
        ("Host: foreign.example:7201", "403 foreign-host"),
        ("Host: localhost.foreign.example", "403 foreign-host"),
        ("Host: 127.0.0.1.foreign.example:7201", "403 foreign-host"),
        ("Kvraft-Cluster: another", "421 other-cluster"),
    ] {
        for line in ["GET /kv/x.html", "POST /kv/x.html", "OPTIONS /kv/x.html", "GET /status"] {
            let response = ask(port, line, &[header], "more");
            assert_eq!(response.gist(), gist, "{line}, {header}");
            assert_eq!(response.header("access-control-allow-origin"), None);
        }
    }
    for header in ["Sec-Fetch-Site: none", "Host: LOCALHOST:1", "Host: [::1]", "Accept: text/html"]
    {
        let response = ask(port, "GET /kv/x.html", &[header], "");
        assert_eq!(response.body, page, "{header}");
        assert_eq!(response.header("content-type"), Some("text/plain; charset=utf-8"));
        assert_eq!(response.header("x-content-type-options"), Some("nosniff"));
        assert_eq!(response.header("cross-origin-resource-policy"), Some("same-origin"));
    }
}

#[test]
fn an_address_beyond_loopback_needs_a_secret_or_the_flag() {
    let servers = Servers::listed("beyond", 1, "");
    let folder = &servers.folder;
    let serve = |flag: &str| folder.command(&format!("serve --config open.toml --id 1 {flag}"));
    // No machine has this address, so a server that may listen on it fails in another way.
    let file = servers.configuration(0);
    let for_peers = file.replace("raft_listen = '127.0.0.1", "raft_listen = '192.0.2.1");
    for open in [for_peers, format!("{file}http_listen = '192.0.2.1:7201'")] {
        folder.write("open.toml", open);
        Ran::of(&mut serve(""), "").fails(77, "is not on loopback");
        Ran::of(&mut serve("--insecure"), "").fails(69, "is not an address of this machine");
        Ran::of(serve("").env("KVRAFT_STORE_SECRET", SECRET), "")
            .fails(69, "is not an address of this");
        Ran::of(serve("").env("KVRAFT_STORE_SECRET", "short"), "").fails(65, "16 to 1024 ASCII");
        Ran::of(serve("").env("KVRAFT_SECRET", SECRET), "")
            .fails(65, "Rename it to KVRAFT_STORE_SECRET");
    }
}

#[test]
fn the_secret_admits_clients_and_peers_and_is_never_shown() {
    let mut servers = Servers::listed("secret", 3, &format!("{CALM}secret_file = 'secret'\n"));
    servers.folder.write("secret", format!("\u{feff}{SECRET}\r\n"));
    servers.folder.write("plain.toml", servers.configuration(0).replace("secret_file", "#"));
    for id in 1..=3 {
        let mut command = servers.folder.command(&format!("serve --config cluster.toml --id {id}"));
        command.env("KVRAFT_LOG", "trace");
        servers.start_as(id, command);
    }
    assert_eq!(servers.client("put x 1").ok(), "OK\n");

    let (port, bearer) = (servers.port(1), format!("Authorization: Bearer {SECRET}"));
    for header in ["Accept: */*", &bearer[..bearer.len() - 1], &format!("{bearer}s")] {
        for line in ["GET /kv/x", "PUT /kv/x", "GET /status", "GET /metrics", "DELETE /members/2"] {
            assert_eq!(ask(port, line, &[header], "").gist(), "401 wrong-secret");
        }
    }
    assert_eq!(ask(port, "GET /kv/x", &[&bearer, "Host: balancer.example"], "").gist(), "200 1");
    assert_eq!(ask(port, "GET /kv/x", &[&bearer, "Origin: null"], "").status, 403);
    for line in ["get x", "status"] {
        let mut client = servers.folder.command(&format!("client --config plain.toml {line}"));
        Ran::of(&mut client, "").fails(77, "The secret is missing or wrong");
        Ran::of(client.env("KVRAFT_STORE_SECRET", SECRET), "").ok();
        client.env("KVRAFT_STORE_SECRET", SECRET).env("KVRAFT_SECRET", "a teacher's seeds");
        Ran::of(&mut client, "").ok();
    }

    // A server with another secret is refused by its peers.
    assert_eq!(ask(servers.port(3), "GET /kv/x", &[&bearer], "").gist(), "200 1");
    servers.kill(3);
    assert_eq!(servers.client("put y 2").ok(), "OK\n");
    let mut stranger = servers.folder.command("serve --config plain.toml --id 3");
    stranger.env("KVRAFT_STORE_SECRET", "another-secret-than-theirs");
    servers.start_as(3, stranger);
    wait_until("a peer is refused", || (1..=3).any(|id| servers.log(id).contains("secret")));
    let theirs = ["Authorization: Bearer another-secret-than-theirs"];
    let status = ask(servers.port(3), "GET /status", &theirs, "").json();
    assert!(status["leader"].is_null() && status["keys"].as_u64() < Some(2), "{status}");

    for id in 1..=3 {
        let line = fs::read_to_string(format!("/proc/{}/cmdline", servers.process(id)));
        assert!(!(line.expect("it runs") + &servers.log(id)).contains(SECRET));
    }
    for line in [format!("secret = '{SECRET}'"), format!("secret_file = '{SECRET}'")] {
        servers
            .folder
            .write("wrong.toml", format!("{line}\n{}", servers.folder.read("plain.toml")));
        let ran = servers.folder.run("client --config wrong.toml status");
        assert!(ran.code == 65 && !ran.err.contains(SECRET), "{ran:?}");
    }
}
