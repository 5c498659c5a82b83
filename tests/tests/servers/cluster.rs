//! `kvraft-lab cluster`.

use crate::harness::{Folder, Port, Ran, signal, wait_until};
use crate::wire::{SECRET, ask};
use socket2::{Domain, Socket, Type};
use std::fs::{self, File};
use std::io::ErrorKind;
use std::net::{SocketAddr, TcpListener};
use std::process::{Child, Command};

/// A running `cluster` that has printed how to go on.
pub struct Cluster<'a> {
    pub child: Child,
    pub folder: &'a Folder,
}

impl<'a> Cluster<'a> {
    pub fn start(folder: &'a Folder, options: &str) -> Self {
        Self::of_command(folder, folder.command(&format!("cluster {options}")))
    }

    fn of_command(folder: &'a Folder, mut command: Command) -> Self {
        let out = File::create(folder.0.join("out")).expect("it can be created");
        let child = command.stderr(out.try_clone().expect("a copy")).stdout(out).spawn();
        let mut cluster = Self { child: child.expect("it was built"), folder };
        wait_until("the cluster is ready", || {
            let ended = cluster.child.try_wait().expect("it is ours");
            assert!(ended.is_none(), "{}", cluster.output());
            cluster.output().contains("Ctrl-C stops")
        });
        cluster
    }

    pub fn output(&self) -> String {
        self.folder.read("out")
    }

    /// The port for clients and the process of each server.
    pub fn servers(&self) -> Vec<(u16, u32)> {
        let row = |line: &str| {
            let cells: Vec<&str> = line.split_whitespace().collect();
            let port = cells.get(1)?.strip_prefix("http://127.0.0.1:")?.parse().ok()?;
            Some((port, cells.get(3)?.parse().ok()?))
        };
        self.output().lines().filter_map(row).collect()
    }

    pub fn end(&mut self, name: &str) -> Option<i32> {
        signal(self.child.id(), name);
        self.child.wait().expect("it is ours").code()
    }
}

impl Drop for Cluster<'_> {
    fn drop(&mut self) {
        let _ = (self.child.kill(), self.child.wait());
    }
}

/// A process that has ended has no command line, even before it is reaped.
fn is_running(process: u32) -> bool {
    fs::read(format!("/proc/{process}/cmdline")).is_ok_and(|line| !line.is_empty())
}

/// A configuration in the folder of `cluster`, with ports that stay ours between two starts.
fn hold_ports(folder: &Folder) -> Vec<Port> {
    let mut held = Vec::new();
    let lines = folder.read("kvraft-data/cluster.toml");
    let lines = lines.lines().map(|line| match line.split_once("127.0.0.1:") {
        Some((before, _)) => {
            held.push(Port::new());
            format!("{before}127.0.0.1:{}\"\n", held[held.len() - 1].number)
        }
        None => format!("{line}\n"),
    });
    folder.write("kvraft-data/cluster.toml", lines.collect::<String>());
    held
}

#[test]
fn a_cluster_is_started_used_stopped_and_started_again() {
    let folder = Folder::new("cluster");
    let client = |line: &str| folder.run(&format!("client --timeout 100000 {line}"));
    let mut cluster = Cluster::start(&folder, "--port 0");
    let servers = cluster.servers();
    assert_eq!(servers.len(), 3, "{}", cluster.output());
    assert!(cluster.output().contains("  kvraft-lab client put x 1\n"));
    client("put x 1").ok();
    for (port, _) in &servers {
        assert_eq!(ask(*port, "GET /kv/x", &[], "").gist(), "200 1");
    }
    folder.run("cluster").fails(69, "The cluster of kvraft-data is already running.");
    assert_eq!(cluster.end("INT"), Some(0));
    assert!(!servers.iter().any(|(_, process)| is_running(*process)));
    assert!(!cluster.output().contains("has ended"), "{}", cluster.output());
    folder.run("cluster --servers 5").fails(64, "has a cluster of 3");

    let _held = hold_ports(&folder);
    let mut cluster = Cluster::start(&folder, "");
    let (port, process) = cluster.servers()[1];
    signal(process, "KILL");
    let hint = "To start it again: kvraft-lab serve --id 2\n";
    wait_until("the death is told", || cluster.output().ends_with(hint));
    assert!(cluster.output().contains(&format!("S2 (process {process}) was killed")));
    client("append x 2").ok();
    let again = folder.command("serve --id 2").stderr(std::process::Stdio::null()).spawn();
    let again = Cluster { child: again.expect("it was built"), folder: &folder };
    wait_until("S2 is back", || !client("status").out.contains("down"));
    assert_eq!(ask(port, "GET /kv/x", &[], "").gist(), "200 12");
    client("members remove 3").ok();
    let hint = "Take it out of kvraft-data/cluster.toml.\n";
    wait_until("the removal is told", || cluster.output().ends_with(hint));
    drop(again);
    assert_eq!(cluster.end("TERM"), Some(0));
}

#[test]
fn no_server_outlives_its_cluster() {
    let folder = Folder::new("orphans");
    for (name, data) in [("KILL", "a"), ("TERM", "b")] {
        let mut cluster = Cluster::start(&folder, &format!("--servers 2 --port 0 --data {data}"));
        assert!(cluster.output().contains(&format!("client --config {data}/cluster.toml status")));
        let servers = cluster.servers();
        if name == "TERM" {
            signal(servers[0].1, "STOP");
        }
        cluster.end(name);
        wait_until("the servers end", || !servers.iter().any(|(_, process)| is_running(*process)));
    }
}

#[test]
fn a_new_cluster_holds_its_ports_before_its_servers_start() {
    let folder = Folder::new("held-ports");
    // Opening a pipe without a reader blocks, so `cluster` waits just before it starts S1.
    let pipe = Command::new("mkfifo").arg(folder.0.join("1.log")).status();
    assert!(pipe.expect("it is installed").success());
    let child = folder.command("cluster --port 0 --data .").spawn().expect("it was built");
    let _cluster = Cluster { child, folder: &folder };
    wait_until("the ports are chosen", || folder.0.join("cluster.toml").exists());
    let config = folder.read("cluster.toml");
    let addresses: Vec<SocketAddr> = config.split('"').filter_map(|it| it.parse().ok()).collect();
    assert_eq!(addresses.len(), 6, "{config}");
    for address in addresses {
        let other = Socket::new(Domain::IPV4, Type::STREAM, None).expect("there are sockets");
        let bound = other.bind(&address.into()).map_err(|error| error.kind());
        assert_eq!(bound, Err(ErrorKind::AddrInUse), "{address}");
    }
}

#[test]
fn a_new_cluster_skips_a_port_in_use_and_an_old_one_names_it() {
    let folder = Folder::new("no-start");
    // Below the ports that the system gives, so that the next one is no `Port` of another test.
    let bind = |port| TcpListener::bind(("127.0.0.1", port)).ok();
    let taken = (7_410..9_800).step_by(200).find_map(bind).expect("a port is free");
    let port = taken.local_addr().expect("it is bound").port();
    Cluster::start(&folder, &format!("--servers 1 --port {port}")).end("TERM");
    assert!(!folder.read("kvraft-data/cluster.toml").contains(&format!(":{port}")));
    let held = hold_ports(&folder);
    let _other = TcpListener::bind(("127.0.0.1", held[1].number)).expect("it is held for us");
    folder.run("cluster").fails(69, &format!("127.0.0.1:{} is in use", held[1].number));
    folder.write("a-file", "");
    folder.run("cluster --data a-file").fails(65, "a-file: ");
}

#[test]
fn the_printed_curl_line_sends_the_secret_without_showing_it() {
    for is_given in [false, true] {
        let folder = Folder::new("curl");
        let as_user = |mut command: Command| {
            command.current_dir(&folder.0).env_remove("KVRAFT_STORE_SECRET");
            command.envs(is_given.then_some(("KVRAFT_STORE_SECRET", SECRET)));
            command
        };
        let command = as_user(folder.command("cluster --servers 1 --port 0"));
        let cluster = Cluster::of_command(&folder, command);
        Ran::of(&mut as_user(folder.command("client --timeout 100000 put x 1")), "").ok();
        let (output, mut shell) = (cluster.output(), as_user(Command::new("sh")));
        let line = output.lines().find(|line| line.contains("curl")).expect("it is printed");
        assert_eq!(Ran::of(shell.args(["-c", line]), "").ok(), "1", "{line}");
        let made = folder.read("kvraft-data/secret");
        assert!(!output.contains(made.split_whitespace().last().unwrap_or(SECRET)));
        let stranger = ask(cluster.servers()[0].0, "GET /kv/x", &["Authorization: none"], "");
        assert_eq!(stranger.status, 401);
    }
}
