//! The configuration file, and what `serve` says before it starts.

use crate::harness::{CALM, Folder, Port, Ran, Servers, signal};
use crate::wire::ask;
use std::net::TcpListener;

const ONE: &str = "[[servers]]\nid = 1\nraft = \"127.0.0.1:7101\"\nhttp = \"127.0.0.1:7201\"\n\
                   data = \"data/1\"\n";
const TWO: &str = "[[servers]]\nid = 2\nraft = \"127.0.0.1:7102\"\nhttp = \"127.0.0.1:7202\"\n\
                   data = \"data/2\"\n";

/// What `serve` says of a file. No file has the id, so no server starts.
fn verdict(folder: &Folder, content: impl AsRef<[u8]>) -> Ran {
    folder.write("c.toml", content);
    folder.run("serve --config c.toml --id 99")
}

#[test]
fn a_mistake_is_named_with_its_line() {
    let folder = Folder::new("mistakes");
    let both = format!("{ONE}{TWO}");
    for (right, wrong, words) in [
        (
            "http = \"127.0.0.1:7202",
            "htpp = \"127.0.0.1:7202",
            "9: Unknown key `htpp`; did you mean `http`?",
        ),
        ("[[servers]]\nid = 1", "[[server]]\nid = 1", "1: Unknown key `server`; did you mean"),
        ("[[servers]]\nid = 1", "id = 1", "1: `id` belongs to a server"),
        ("[[servers]]\nid = 2", "id = 2", "6: This is not TOML: duplicate key. Each server begins"),
        ("id = 2", "id = 1", "7: This id is already used in line 2"),
        ("127.0.0.1:7202", "localhost:7101", "9: This address is already used in line 3"),
        ("data/2", "./data/2/../1/", "10: This folder is already used in line 5"),
        ("id = 2", "id = \"2\"", "7: `id` must be a whole number from 1"),
        ("id = 2", "id = 0", "7: `id` must be a whole number from 1"),
        ("data = \"data/2\"", "", "6: This server has no `data`"),
        ("127.0.0.1:7102", "127.0.0.1", "8: `127.0.0.1` has no port"),
        ("127.0.0.1:7102", "127.0.0.1:71020", "8: `127.0.0.1:71020` has no port from 1 to 65535"),
        ("127.0.0.1:7102", "127.0.1:7102", "8: `127.0.1:7102` has no valid host"),
        ("127.0.0.1:7202", "http://127.0.0.1:7202", "9: `http://127.0.0.1:7202` is a URL"),
        ("127.0.0.1:7202", "0.0.0.0:7202", "9: Others cannot reach a server at 0.0.0.0:7202"),
        ("\"data/2\"", "“data/2”", "Use plain quotes"),
        ("data/2", "C:\\data", "Write a path with /"),
        ("data/2", "data\\two", "10: A backslash in this path"),
        ("data/2", "~/2", "10: Only a shell knows `~`"),
        ("id = 2", "id = 2\nheartbeat_ms = 5", "8: `heartbeat_ms` is for all servers"),
        ("id = 2", "id = 2\n\"\\u001b[2J\" = 5", "8: Unknown key `\\u001b[2J`"),
        (ONE, "heartbeat_ms = 400\n", "1: `heartbeat_ms` (400) must be at most half of"),
        (ONE, "secret_file = 'none'\n", "1: The file that `secret_file` names is of no use"),
        (&both, "# nothing\n", "1: The file has no server"),
    ] {
        let ran = verdict(&folder, both.replacen(right, wrong, 1));
        ran.fails(65, words);
        assert!(ran.err.starts_with("error: c.toml:") && ran.err.lines().count() == 1, "{ran:?}");
    }
    verdict(&folder, b"# \xd6\xd0\xce\xc4\n").fails(65, "c.toml: The file is not UTF-8");
    verdict(&folder, "#".repeat(2 << 20)).fails(65, "larger than 1 MiB");
    folder.run("serve --config none.toml --id 1").fails(65, "none.toml: No such file");
    folder.run("client get x").fails(64, "Start `kvraft-lab cluster` here, or add --config");
}

#[test]
fn a_file_is_read_however_it_was_saved() {
    let folder = Folder::new("saved");
    let text = format!("# 两台服务器\n{ONE}\n{TWO}");
    let utf16 = format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect();
    // Two machines may use the same path.
    let apart = text.replace("data/2", "data/1").replace("127.0.0.1:7102", "other.example:7101");
    let texts = [format!("\u{feff}{text}"), text.replace('\n', "\r\n"), apart];
    for content in texts.map(String::into_bytes).into_iter().chain([utf16]) {
        verdict(&folder, content).fails(64, "c.toml has no server with the id 99; it has 1, 2.");
    }
}

#[test]
fn the_smallest_file_starts_a_server_with_its_data_beside_the_file() {
    let mut servers = Servers::listed("smallest", 1, "");
    let (raft, http) = (Port::new(), servers.port(1));
    let file = ONE.replace("7101", &raft.number.to_string()).replace("7201", &http.to_string());
    std::fs::create_dir(servers.folder.0.join("etc")).expect("it can be created");
    servers.folder.write("etc/one.toml", file);
    servers.start_as(1, servers.folder.command("serve --config etc/one.toml --id 1"));
    assert_eq!(servers.folder.run("client --config etc/one.toml put x 1").ok(), "OK\n");
    assert!(servers.folder.0.join("etc/data/1").is_dir());
}

#[test]
fn a_server_stops_at_a_signal_and_keeps_its_data() {
    let mut servers = Servers::started("signals", 1, CALM);
    for name in ["TERM", "INT"] {
        assert_eq!(ask(servers.port(1), "POST /kv/x", &[], name).status, 204);
        signal(servers.process(1), name);
        let (code, words) = servers.end_of(1);
        assert!(code == Some(0) && words.ends_with("S1 has stopped"), "{code:?}: {words}");
        servers.start(1);
    }
    assert_eq!(servers.client("get x").ok(), "TERMINT\n");
}

#[test]
fn a_port_in_use_is_named() {
    let servers = Servers::listed("port-in-use", 1, "");
    let _other = TcpListener::bind(("127.0.0.1", servers.port(1))).expect("it is held for us");
    let ran = servers.folder.run("serve --config cluster.toml --id 1");
    ran.fails(69, &format!("localhost:{} is in use", servers.port(1)));
}
