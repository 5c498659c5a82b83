//! Who may reach a server: not a web page, and only with the secret.

use crate::harness::{CALM, Ran, Servers, wait_until};
use crate::wire::ask;
use std::fs;
use std::io::{BufRead, BufReader, Write};
use std::os::unix::fs::PermissionsExt;
use std::path::Path;
use std::process::{Command, Stdio};

const SECRET: &str = "correct-horse-battery-staple";

/// A command without the secret of the tests.
fn without_secret(servers: &Servers, line: &str) -> Command {
    let mut command = servers.folder.command(&format!("{line} --config cluster.toml"));
    command.env_remove("KVRAFT_STORE_SECRET");
    command
}

#[test]
fn a_web_page_can_neither_read_nor_write() {
    let mut servers = Servers::listed("pages", 1, CALM);
    servers.start_as(1, without_secret(&servers, "serve --id 1 --insecure"));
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
fn a_store_without_a_secret_keeps_its_data_and_gets_a_private_one_at_a_restart() {
    let mut servers = Servers::listed("usual-secret", 2, CALM);
    for id in [1, 2] {
        servers.start_as(id, without_secret(&servers, &format!("serve --id {id} --insecure")));
    }
    let stranger = ["Authorization: none"];
    assert_eq!(ask(servers.port(1), "PUT /kv/x", &stranger, "1").status, 204);
    for id in [1, 2] {
        servers.kill(id);
        servers.start_as(id, without_secret(&servers, &format!("serve --id {id}")));
    }
    for line in ["GET /kv/x", "PUT /kv/x", "GET /backup"] {
        assert_eq!(ask(servers.port(1), line, &stranger, "").gist(), "401 wrong-secret");
    }
    let file = fs::metadata(servers.folder.0.join("secret")).expect("a server has made it");
    assert_eq!(file.permissions().mode() & 0o077, 0);
    let header = servers.folder.read("secret");
    assert_eq!(ask(servers.port(2), "GET /kv/x", &[header.trim()], "").gist(), "200 1");
    let mut client = without_secret(&servers, "client get x");
    assert_eq!(Ran::of(&mut client, "").ok(), "1\n");
    Ran::of(client.env("KVRAFT_SECRET", SECRET), "").fails(65, "Rename it to KVRAFT_STORE_SECRET");
    Ran::of(client.env("KVRAFT_STORE_SECRET", "short"), "").fails(65, "16 to 1024 ASCII");
}

#[test]
fn a_client_that_waits_finds_the_secret_of_a_store_that_starts_later() {
    let mut servers = Servers::listed("late-secret", 1, CALM);
    let mut client = without_secret(&servers, "client --timeout 100s");
    let mut client = client.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().expect("it runs");
    let mut input = client.stdin.take().expect("it is a pipe");
    let mut lines = BufReader::new(client.stdout.take().expect("it is a pipe")).lines();
    // Its first line shows that it has read the configuration.
    writeln!(input, "help\nput x 1").expect("it reads");
    lines.next();
    drop(input);
    servers.start_as(1, without_secret(&servers, "serve --id 1"));
    assert_eq!(lines.map_while(Result::ok).last().as_deref(), Some("OK"));
    assert!(client.wait().expect("it is ours").success());
}

/// `serve` of 0.2.0 made the secret and the folder, and was ended by `kill -9`.
#[test]
fn a_folder_of_0_2_0_opens_whole_with_its_secret() {
    let mut servers = Servers::listed("stored-secret", 1, CALM);
    let sample = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/servers/store-0.2.0");
    fs::create_dir(servers.folder.0.join("1")).expect("there is room");
    for name in ["secret", "1/identity", "1/raft.log", "1/raft.mark", "1/snapshot-4"] {
        let bytes = fs::read(sample.join(name).with_added_extension("bin")).expect("it is there");
        servers.folder.write(name, bytes);
    }
    let header = servers.folder.read("secret");
    servers.start_as(1, without_secret(&servers, "serve --id 1"));
    for number in 0..20 {
        let response = ask(servers.port(1), &format!("GET /kv/key{number}"), &[header.trim()], "");
        assert_eq!(response.body, format!("文本 {number}"));
    }
    assert_eq!(Ran::of(&mut without_secret(&servers, "client list"), "").ok().lines().count(), 20);
    assert_eq!(ask(servers.port(1), "GET /kv/key0", &[], "").gist(), "401 wrong-secret");
    assert_eq!(servers.folder.read("secret"), header);
}

#[test]
fn the_secret_admits_clients_and_peers_and_is_never_shown() {
    let mut servers = Servers::listed("secret", 3, &format!("{CALM}secret_file = 'ours'\n"));
    servers.folder.write("ours", format!("\u{feff}{SECRET}\r\n"));
    servers.folder.write("plain.toml", servers.configuration(0).replace("secret_file", "#"));
    for id in 1..=3 {
        let mut command = servers.folder.command(&format!("serve --config cluster.toml --id {id}"));
        command.env("KVRAFT_LOG", "trace");
        servers.start_as(id, command);
    }
    assert_eq!(servers.client("put x 1").ok(), "OK\n");

    let (port, bearer) = (servers.port(1), format!("Authorization: Bearer {SECRET}"));
    for header in ["Authorization: none", &bearer[..bearer.len() - 1], &format!("{bearer}s")] {
        for line in ["GET /kv/x", "PUT /kv/x", "GET /status", "GET /metrics", "DELETE /members/2"] {
            assert_eq!(ask(port, line, &[header], "").gist(), "401 wrong-secret");
        }
    }
    assert_eq!(ask(port, "GET /kv/x", &[&bearer, "Host: balancer.example"], "").gist(), "200 1");
    assert_eq!(ask(port, "GET /kv/x", &[&bearer, "Origin: null"], "").status, 403);
    for line in ["get x", "status"] {
        let mut client = servers.folder.command(&format!("client --config plain.toml {line}"));
        Ran::of(client.env_remove("KVRAFT_STORE_SECRET"), "")
            .fails(77, "The secret is missing or wrong");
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
    let told = servers.client("status");
    assert!(
        told.out.contains("runs with another secret") && !told.out.contains("down"),
        "{told:?}"
    );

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
