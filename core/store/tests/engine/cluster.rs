//! Servers in the test's own process, with real folders and ports.

use kvraft_engine::kv::{Answer, Command};
use kvraft_engine::types::NodeId;
use kvraft_store::{Call, Caller, Change, Done, Handle, Member, Options, Status, Stop, Trouble};
use std::collections::BTreeMap;
use std::fmt::Debug;
use std::net::TcpListener;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};
use std::{fs, io};

/// Only a machine that hangs needs more time.
const PATIENCE: Duration = Duration::from_mins(2);

/// Repeats an attempt until it succeeds.
pub async fn eventually<T, E: Debug>(mut attempt: impl AsyncFnMut() -> Result<T, E>) -> T {
    let began = Instant::now();
    loop {
        match attempt().await {
            Ok(value) => return value,
            Err(error) => assert!(began.elapsed() < PATIENCE, "waited in vain: {error:?}"),
        }
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
}

pub fn append(key: &str, value: &str) -> Call {
    Call::new(Command::Append { key: key.into(), value: value.into() })
}

pub struct Cluster {
    folder: PathBuf,
    /// The port of each id from 1. It stays bound while its server is down.
    ports: Vec<TcpListener>,
    pub servers: BTreeMap<u32, Handle>,
    last_number: u64,
}

impl Drop for Cluster {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.folder);
    }
}

impl Cluster {
    pub fn new(name: &str) -> Self {
        let name = format!("engine-{name}-{}", std::process::id());
        let port = |_| TcpListener::bind("127.0.0.1:0").expect("a free port");
        let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
        Self { folder, ports: (0..6).map(port).collect(), servers: BTreeMap::new(), last_number: 0 }
    }

    /// Three servers that have all heard a leader.
    pub async fn of_three(name: &str) -> Self {
        let mut cluster = Self::new(name);
        (1..=3).for_each(|id| cluster.start(id, &[1, 2, 3]));
        cluster.agree().await;
        cluster
    }

    pub fn folder(&self, id: u32) -> PathBuf {
        self.folder.join(id.to_string())
    }

    pub fn member(&self, id: u32) -> Member {
        let port = self.ports[id as usize - 1].local_addr().expect("it is bound").port();
        Member::new(NodeId(id), format!("localhost:{port}"), "")
    }

    pub fn options(&self, id: u32, listed: &[u32]) -> Options {
        let members = listed.iter().map(|&id| self.member(id)).collect();
        let mut options = Options::new(NodeId(id), members, self.folder(id));
        options.heartbeat = Duration::from_millis(20);
        options.election_timeout = Duration::from_millis(200);
        options.call_timeout = Duration::from_secs(1);
        options.snapshot_bytes = 1000;
        options.secret = Some(b"sesame".into());
        options
    }

    pub fn start_with(&mut self, options: Options) -> io::Result<()> {
        let id = options.id.0;
        let port = self.ports[id as usize - 1].try_clone()?;
        self.servers.insert(id, kvraft_store::start(options, port, Vec::new())?);
        Ok(())
    }

    pub fn start(&mut self, id: u32, listed: &[u32]) {
        self.start_with(self.options(id, listed)).expect("it starts");
    }

    pub async fn stop(&mut self, id: u32) {
        self.servers[&id].stop();
        assert_eq!(self.stopped(id).await, Stop::Asked);
    }

    pub async fn stopped(&mut self, id: u32) -> Stop {
        let server = self.servers.remove(&id).expect("it was started");
        tokio::time::timeout(PATIENCE, server.stopped()).await.expect("it stops")
    }

    pub async fn status(&self, id: u32) -> Status {
        self.servers[&id].status().await.expect("it runs")
    }

    /// Waits until all servers that run have applied the leader's whole log. Returns the leader.
    pub async fn agree(&self) -> u32 {
        eventually(async || {
            let mut all = Vec::new();
            for &id in self.servers.keys() {
                all.push(self.status(id).await);
            }
            let leader = all.iter().find(|one| one.role == "leader");
            let leader = leader.filter(|it| all.iter().all(|one| one.applied == it.last.index));
            leader.map(|leader| leader.id.0).ok_or_else(|| format!("{all:?}"))
        })
        .await
    }

    pub async fn call(&self, id: u32, call: &Call) -> Done {
        eventually(async || self.servers[&id].call(call.clone()).await).await
    }

    /// Appends once, and returns the call.
    pub async fn append(&mut self, id: u32, key: &str, value: &str) -> Call {
        self.last_number += 1;
        let call = append(key, value).by(Some(Caller { client: 7, number: self.last_number }));
        assert_eq!(self.call(id, &call).await.answer, Answer::Ok);
        call
    }

    pub async fn get(&self, id: u32, key: &str) -> Option<String> {
        let answer = self.call(id, &Call::new(Command::get(key))).await.answer;
        if let Answer::Value(value) = answer { Some(value.to_string()) } else { None }
    }

    pub async fn change(&self, id: u32, change: Change) {
        eventually(async || self.servers[&id].change(change.clone()).await).await;
    }

    /// Waits until a change is refused with these words.
    pub async fn refuses(&self, id: u32, change: Change, words: &str) {
        eventually(async || match self.servers[&id].change(change.clone()).await {
            Ok(()) => panic!("{change:?} was made"),
            Err(Trouble::Invalid(why)) if why.contains(words) => Ok(()),
            Err(trouble) => Err(trouble),
        })
        .await;
    }

    /// Makes sure that a server finds no leader within the time of a call.
    pub async fn has_no_leader(&self, id: u32) {
        let get = Call::new(Command::get("x"));
        assert_eq!(self.servers[&id].call(get).await, Err(Trouble::NoLeader));
    }
}
