//! A queue of texts, and a cluster of it in the test's own process, with real folders and ports.

use kvraft_replica::{Error, Handle, Member, NodeId, Options, Replica, StateMachine, Status};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, VecDeque};
use std::net::TcpListener;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};
use std::{fs, io};

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Queue(VecDeque<String>);

#[derive(Serialize, Deserialize)]
pub enum Op {
    Push(String),
    Pop,
    /// Returns a text of this length.
    Repeat(usize),
    Panic,
    /// Takes this many ms.
    Sleep(u64),
}

impl StateMachine for Queue {
    const NAME: &'static str = "queue";
    type Command = Op;
    type Output = Option<String>;
    type Query = ();
    type Answer = Vec<String>;
    type Snapshot = Self;

    fn apply(&mut self, command: Op) -> Option<String> {
        match command {
            Op::Push(text) => self.0.push_back(text),
            Op::Pop => return self.0.pop_front(),
            Op::Repeat(length) => return Some("r".repeat(length)),
            Op::Sleep(ms) => std::thread::sleep(Duration::from_millis(ms)),
            Op::Panic => panic!("as asked"),
        }
        None
    }

    fn query(&self, (): ()) -> Vec<String> {
        self.0.clone().into()
    }

    fn snapshot(&self) -> Self {
        self.clone()
    }

    fn restore(snapshot: Self) -> Self {
        snapshot
    }
}

/// A machine with other types. With `IS_NAMESAKE`, it has the name of the queue.
#[derive(Debug, Default)]
pub struct Counter<const IS_NAMESAKE: bool>(u64);

impl<const IS_NAMESAKE: bool> StateMachine for Counter<IS_NAMESAKE> {
    const NAME: &'static str = if IS_NAMESAKE { Queue::NAME } else { "counter" };
    type Command = u64;
    type Output = ();
    type Query = ();
    type Answer = u64;
    type Snapshot = u64;

    fn apply(&mut self, amount: u64) {
        self.0 += amount;
    }

    fn query(&self, (): ()) -> u64 {
        self.0
    }

    fn snapshot(&self) -> u64 {
        self.0
    }

    fn restore(count: u64) -> Self {
        Self(count)
    }
}

/// Repeats a call while it is not done. Only a machine that hangs needs two minutes.
pub async fn eventually<T, F: Future<Output = Result<T, Error>>>(call: impl Fn() -> F) -> T {
    let began = Instant::now();
    loop {
        match call().await {
            Err(Error::NotDone(_)) if began.elapsed() < Duration::from_mins(2) => {
                tokio::time::sleep(Duration::from_millis(10)).await;
            }
            result => return result.expect("it succeeds"),
        }
    }
}

/// Waits until the status has something.
pub async fn status_with<M: StateMachine, T>(
    handle: &Handle<M>,
    find: impl Fn(Status) -> Option<T>,
) -> T {
    eventually(|| async { find(handle.status().await?).ok_or(Error::NotDone("not yet".into())) })
        .await
}

/// Fails instead of waiting for ever.
pub async fn in_time<T>(work: impl Future<Output = T>) -> T {
    tokio::time::timeout(Duration::from_mins(2), work).await.expect("it ends")
}

pub async fn push(handle: &Handle<Queue>, text: &str) {
    eventually(|| handle.execute(Op::Push(text.into()))).await;
}

pub async fn texts(handle: &Handle<Queue>) -> Vec<String> {
    eventually(|| handle.query(())).await
}

pub struct Cluster {
    pub folder: PathBuf,
    /// The port of each id from 1. It stays bound while its server is down.
    ports: Vec<TcpListener>,
    pub servers: BTreeMap<u32, Replica<Queue>>,
    pub call_timeout: Duration,
}

impl Drop for Cluster {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.folder);
    }
}

impl Cluster {
    pub fn new(name: &str) -> Self {
        let name = format!("replica-{name}-{}", std::process::id());
        let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
        let ports =
            (0..4).map(|_| TcpListener::bind("127.0.0.1:0").expect("a free port")).collect();
        Self { folder, ports, servers: BTreeMap::new(), call_timeout: Duration::from_mins(1) }
    }

    pub fn member(&self, id: u32) -> Member {
        let address = self.ports[id as usize - 1].local_addr().expect("it is bound");
        Member::new(NodeId(id), address.to_string(), "")
    }

    pub fn options(&self, id: u32, listed: &[u32]) -> Options {
        let members = listed.iter().map(|&id| self.member(id)).collect();
        let mut options = Options::new(NodeId(id), members, self.folder.join(id.to_string()));
        options.heartbeat = Duration::from_millis(20);
        options.election_timeout = Duration::from_millis(200);
        (options.snapshot_bytes, options.call_timeout) = (1_000, self.call_timeout);
        options
    }

    pub fn try_start<M: StateMachine>(&self, id: u32, listed: &[u32]) -> io::Result<Replica<M>> {
        self.start_with(self.options(id, listed))
    }

    pub fn start_with<M: StateMachine>(&self, options: Options) -> io::Result<Replica<M>> {
        let port = self.ports[options.id.0 as usize - 1].try_clone()?;
        Replica::start(options, port)
    }

    pub fn start(&mut self, id: u32, listed: &[u32]) -> Handle<Queue> {
        self.servers.insert(id, self.try_start(id, listed).expect("it starts"));
        self.servers[&id].handle()
    }

    pub async fn stop_all(&mut self) {
        while let Some((_, server)) = self.servers.pop_first() {
            server.stop().await;
        }
    }
}
