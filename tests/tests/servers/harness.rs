//! Servers as processes, with their configuration, ports and folders.

use crate::proxy::Network;
use crate::wire::{self, PATIENCE};
use serde_json::Value;
use socket2::{Domain, Socket, Type};
use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::fs::{self, File};
use std::io::{self, Write};
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::process::{self, Child, Command, Stdio};
use std::sync::Arc;
use std::thread::{self, JoinHandle};
use std::time::{Duration, Instant};

const PROGRAM: &str = env!("CARGO_BIN_EXE_kvraft-lab");

/// With these lines, a busy machine does not turn a slow call into one without a result.
pub const CALM: &str = "election_timeout_ms = 300\ncall_timeout_ms = 60000\n";

/// Waits until `find` has found something.
pub fn wait_for<T>(what: &str, mut find: impl FnMut() -> Option<T>) -> T {
    let began = Instant::now();
    loop {
        if let Some(found) = find() {
            return found;
        }
        assert!(began.elapsed() < PATIENCE, "waited in vain: {what}");
        thread::sleep(Duration::from_millis(20));
    }
}

pub fn wait_until(what: &str, mut is_true: impl FnMut() -> bool) {
    wait_for(what, || is_true().then_some(()));
}

/// Sends a signal such as `STOP` to a process that a test has started.
pub fn signal(process: u32, name: &str) {
    let sent = Command::new("sh").args(["-c", &format!("kill -{name} {process}")]).status();
    assert!(sent.expect("there is a shell").success(), "process {process} is gone");
}

/// An empty folder. It stays only if its test fails.
pub struct Folder(pub PathBuf);

impl Folder {
    pub fn new(name: &str) -> Self {
        let path = Path::new(env!("CARGO_TARGET_TMPDIR"));
        let path = path.join(format!("servers-{name}-{}", process::id()));
        let _ = fs::remove_dir_all(&path);
        fs::create_dir_all(&path).expect("it can be created");
        Self(path)
    }

    pub fn write(&self, name: &str, content: impl AsRef<[u8]>) {
        // A server that is starting never sees half a file.
        let unfinished = self.0.join(format!("{name}.new"));
        fs::write(&unfinished, content).expect("it can be written");
        fs::rename(unfinished, self.0.join(name)).expect("it can be renamed");
    }

    pub fn read(&self, name: &str) -> String {
        fs::read_to_string(self.0.join(name)).unwrap_or_default()
    }

    pub fn edit(&self, name: &str, change: impl FnOnce(&mut Vec<u8>)) {
        let mut bytes = fs::read(self.0.join(name)).expect("it is there");
        change(&mut bytes);
        fs::write(self.0.join(name), bytes).expect("it can be written");
    }

    /// The command in this folder, with the words of `line` as its arguments.
    pub fn command(&self, line: &str) -> Command {
        let mut command = self.program(PROGRAM);
        command.args(line.split_whitespace());
        command
    }

    /// Any program in this folder, with the secret of the tests.
    pub fn program(&self, name: &str) -> Command {
        let mut command = Command::new(name);
        command.current_dir(&self.0).env_remove("KVRAFT_SECRET").env_remove("KVRAFT_LOG");
        command.env("KVRAFT_STORE_SECRET", wire::SECRET);
        command
    }

    pub fn run(&self, line: &str) -> Ran {
        Ran::of(&mut self.command(line), "")
    }
}

impl Drop for Folder {
    fn drop(&mut self) {
        if thread::panicking() {
            eprintln!("The files of this test are in {}.", self.0.display());
        } else {
            let _ = fs::remove_dir_all(&self.0);
        }
    }
}

/// A command that has ended.
#[derive(Debug)]
pub struct Ran {
    pub code: i32,
    pub out: String,
    pub err: String,
}

impl Ran {
    pub fn of(command: &mut Command, input: impl AsRef<[u8]>) -> Self {
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        let mut child = command.spawn().expect("it was built");
        let _ = child.stdin.take().expect("it is a pipe").write_all(input.as_ref());
        let output = child.wait_with_output().expect("it ends");
        let text = |bytes| String::from_utf8(bytes).expect("it prints text");
        let code = output.status.code().expect("it was not killed");
        Self { code, out: text(output.stdout), err: text(output.stderr) }
    }

    /// The output of a command that must succeed.
    #[track_caller]
    pub fn ok(self) -> String {
        assert_eq!(self.code, 0, "{self:?}");
        self.out
    }

    #[track_caller]
    pub fn fails(&self, code: i32, words: &str) {
        assert!(self.code == code && self.err.contains(words), "not {code}, {words}: {self:?}");
    }
}

/// A port that the system has given. It stays bound without listening, so that no other program
/// gets it while its server is down.
pub struct Port {
    pub number: u16,
    _held: Socket,
}

impl Port {
    pub fn new() -> Self {
        let held = Socket::new(Domain::IPV4, Type::STREAM, None).expect("there are sockets");
        held.set_reuse_address(true).expect("it is a socket");
        held.bind(&SocketAddr::from(([127, 0, 0, 1], 0)).into()).expect("a port is free");
        let address = held.local_addr().ok().and_then(|address| address.as_socket());
        Self { number: address.expect("it is bound").port(), _held: held }
    }
}

struct Server {
    raft: Port,
    /// The port at which the others reach it.
    proxy: u16,
    http: Port,
    /// With the thread that copies its log, which a limit of the process must not cut off.
    process: Option<(Child, JoinHandle<()>)>,
}

/// The servers of `cluster.toml` in a folder. All are killed when this is dropped.
pub struct Servers {
    by_id: BTreeMap<u32, Server>,
    /// The lines of the configuration that are for all servers.
    settings: String,
    pub network: Arc<Network>,
    pub folder: Folder,
}

impl Servers {
    /// Servers with the ids from 1, which have not been started.
    pub fn listed(name: &str, count: u32, settings: &str) -> Self {
        let (folder, network) = (Folder::new(name), Arc::default());
        let settings = settings.to_owned();
        let mut servers = Self { by_id: BTreeMap::new(), settings, network, folder };
        (1..=count).for_each(|id| servers.list(id));
        servers
    }

    /// Servers that have all committed their first entry.
    pub fn started(name: &str, count: u32, settings: &str) -> Self {
        let mut servers = Self::listed(name, count, settings);
        (1..=count).for_each(|id| servers.start(id));
        (1..=count).for_each(|id| servers.wait_for_commit(id));
        servers
    }

    pub fn ids(&self) -> Vec<u32> {
        self.by_id.keys().copied().collect()
    }

    /// The port for clients.
    pub fn port(&self, id: u32) -> u16 {
        self.by_id[&id].http.number
    }

    /// The port for peers.
    pub fn raft_port(&self, id: u32) -> u16 {
        self.by_id[&id].raft.number
    }

    /// Adds a server to the configuration.
    pub fn list(&mut self, id: u32) {
        let raft = Port::new();
        let proxy = self.network.proxy(id, raft.number);
        self.by_id.insert(id, Server { raft, proxy, http: Port::new(), process: None });
        self.write_configuration();
    }

    /// Changes the lines for all servers, from their next start on.
    pub fn configure(&mut self, settings: &str) {
        settings.clone_into(&mut self.settings);
        self.write_configuration();
    }

    /// Kills a server, and removes its folder and its lines of the configuration.
    pub fn discard(&mut self, id: u32) {
        self.kill(id);
        let _ = fs::remove_dir_all(self.folder.0.join(id.to_string()));
        // Its proxy may still be dialled, and must not lead to a stranger.
        std::mem::forget(self.by_id.remove(&id));
        self.write_configuration();
    }

    fn write_configuration(&self) {
        self.folder.write("cluster.toml", self.configuration(0));
    }

    /// The text of the configuration, with the servers rotated by `shift` places.
    pub fn configuration(&self, shift: usize) -> String {
        let mut text = self.settings.clone();
        for (id, server) in self.by_id.iter().cycle().skip(shift).take(self.by_id.len()) {
            let (proxy, raft, http) = (server.proxy, server.raft.number, server.http.number);
            writeln!(
                text,
                "[[servers]]\nid = {id}\nraft = 'localhost:{proxy}'\n\
                 raft_listen = '127.0.0.1:{raft}'\nhttp = 'localhost:{http}'\ndata = '{id}'"
            )
            .expect("a string grows");
        }
        text
    }

    pub fn start(&mut self, id: u32) {
        self.start_as(id, self.folder.command(&format!("serve --config cluster.toml --id {id}")));
    }

    /// Starts a server with a command of the test's choice, and waits until it listens or has ended.
    pub fn start_as(&mut self, id: u32, mut command: Command) {
        let mut child = command.stderr(Stdio::piped()).spawn().expect("it was built");
        let mut lines = child.stderr.take().expect("it is a pipe");
        let log = self.folder.0.join(format!("{id}.log"));
        let mut log = File::options().create(true).append(true).open(log).expect("it opens");
        let copier = thread::spawn(move || drop(io::copy(&mut lines, &mut log)));
        self.server(id).process = Some((child, copier));
        let port = self.port(id);
        wait_until("a server listens", || {
            wire::try_ask(port, "GET /", &[], b"").is_ok() || self.has_ended(id)
        });
    }

    fn server(&mut self, id: u32) -> &mut Server {
        self.by_id.get_mut(&id).expect("it is listed")
    }

    pub fn process(&self, id: u32) -> u32 {
        self.by_id[&id].process.as_ref().expect("it was started").0.id()
    }

    /// Whether a server that was started has ended by itself.
    pub fn has_ended(&mut self, id: u32) -> bool {
        let process = self.server(id).process.as_mut();
        process.is_some_and(|(child, _)| child.try_wait().expect("it is ours").is_some())
    }

    /// Waits for a server to end, and returns its exit code and its last line.
    pub fn end_of(&mut self, id: u32) -> (Option<i32>, String) {
        wait_until("a server ends", || self.has_ended(id));
        let (mut child, copier) = self.server(id).process.take().expect("it was started");
        copier.join().expect("it does not panic");
        let last = self.log(id).lines().next_back().unwrap_or_default().to_owned();
        (child.wait().expect("it is ours").code(), last)
    }

    /// `kill -9`.
    pub fn kill(&mut self, id: u32) {
        if let Some((mut child, _)) = self.server(id).process.take() {
            let _ = (child.kill(), child.wait());
        }
    }

    pub fn log(&self, id: u32) -> String {
        self.folder.read(&format!("{id}.log"))
    }

    /// Null if the server does not reply.
    pub fn status(&self, id: u32) -> Value {
        let response = wire::try_ask(self.port(id), "GET /status", &[], b"");
        response.map_or_default(|response| response.json())
    }

    pub fn wait_for_commit(&mut self, id: u32) {
        wait_until("a server commits", || {
            assert!(!self.has_ended(id), "S{id} has ended: {}", self.log(id));
            self.status(id)["commit"].as_u64() > Some(0)
        });
    }

    /// Waits for a leader. No server may be frozen.
    pub fn leader(&self) -> u32 {
        let is_leader = |id: &u32| self.status(*id)["role"] == "leader";
        wait_for("a leader", || self.ids().into_iter().find(is_leader))
    }

    /// Runs the client with the words of `line`.
    pub fn client(&self, line: &str) -> Ran {
        self.folder.run(&format!("client --config cluster.toml --timeout 100000 {line}"))
    }
}

impl Drop for Servers {
    fn drop(&mut self) {
        self.ids().into_iter().for_each(|id| self.kill(id));
        self.network.heal();
    }
}
