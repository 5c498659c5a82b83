//! Three processes of either store, on loopback, with the same timeouts and syncing on. All other
//! options have their defaults.

use crate::client::{Client, Outcome, System, leads};
use bytes::Bytes;
use std::fs::{self, File};
use std::net::{SocketAddr, TcpListener};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::Duration;
use tokio::time::{sleep, timeout};

pub const HEARTBEAT_MS: u64 = 50;

/// Both draw each election timeout between this and twice as much.
pub const ELECTION_MS: u64 = 500;

/// The processes and their folder. All are removed when this is dropped.
pub struct Cluster {
    pub system: System,
    program: PathBuf,
    /// Further arguments of etcd.
    extra: Vec<String>,
    folder: PathBuf,
    peers: Vec<SocketAddr>,
    pub addresses: Vec<SocketAddr>,
    processes: Vec<Child>,
}

impl Drop for Cluster {
    fn drop(&mut self) {
        (0..self.processes.len()).for_each(|at| self.kill(at));
        let _ = fs::remove_dir_all(&self.folder);
    }
}

impl Cluster {
    pub async fn start(
        system: System,
        program: &Path,
        parent: &Path,
        extra: Vec<String>,
    ) -> Outcome<Self> {
        let folder = parent.join(format!("bench-{system:?}-{}", std::process::id()));
        fs::create_dir_all(&folder)?;
        let ports = (0..6).map(|_| TcpListener::bind("127.0.0.1:0"));
        let ports: Vec<TcpListener> = ports.collect::<Result<_, _>>()?;
        let ports = ports.into_iter().map(|port| port.local_addr());
        let mut peers: Vec<SocketAddr> = ports.collect::<Result<_, _>>()?;
        let (addresses, processes) = (peers.split_off(3), Vec::new());
        let mut cluster =
            Self { system, program: program.into(), extra, folder, peers, addresses, processes };
        let server = |at: usize| {
            let (id, raft, http) = (at + 1, cluster.peers[at], cluster.addresses[at]);
            format!(
                "[[servers]]\nid = {id}\nraft = \"{raft}\"\nhttp = \"{http}\"\ndata = \"{at}\"\n"
            )
        };
        let servers: String = (0..3).map(server).collect();
        let config =
            format!("heartbeat_ms = {HEARTBEAT_MS}\nelection_timeout_ms = {ELECTION_MS}\n");
        fs::write(cluster.folder.join("cluster.toml"), config + &servers)?;
        for at in 0..3 {
            cluster.processes.push(cluster.spawn(at)?);
        }
        cluster.settle().await?;
        Ok(cluster)
    }

    fn spawn(&self, at: usize) -> Outcome<Child> {
        let mut command = Command::new(&self.program);
        if self.system == System::Ours {
            command.env("KVRAFT_STORE_SECRET", crate::client::BEARER.trim_start_matches("Bearer "));
            command.args(["serve", "--config", "cluster.toml", "--id", &(at + 1).to_string()]);
        } else {
            let all: Vec<String> =
                (0..3).map(|at| format!("{at}=http://{}", self.peers[at])).collect();
            let (peer, client) = (self.peers[at], self.addresses[at]);
            command.args([
                format!("--name={at}"),
                format!("--data-dir={at}"),
                format!("--listen-peer-urls=http://{peer}"),
                format!("--initial-advertise-peer-urls=http://{peer}"),
                format!("--listen-client-urls=http://{client}"),
                format!("--advertise-client-urls=http://{client}"),
                format!("--initial-cluster={}", all.join(",")),
                format!("--heartbeat-interval={HEARTBEAT_MS}"),
                format!("--election-timeout={ELECTION_MS}"),
            ]);
            command.args(&self.extra);
        }
        let log = File::create(self.folder.join(format!("{at}.log")))?;
        command.current_dir(&self.folder).stdin(Stdio::null()).stdout(Stdio::null()).stderr(log);
        Ok(command.spawn()?)
    }

    /// Waits until a write succeeds at each server, and returns the position of the leader.
    pub async fn settle(&self) -> Outcome<usize> {
        let attempt = || async {
            let mut leader: Outcome<usize> = Err("no leader".into());
            for (at, &address) in self.addresses.iter().enumerate() {
                Client::connect(self.system, address).await?.put("ready", &Bytes::new()).await?;
                if leads(self.system, address).await? {
                    leader = Ok(at);
                }
            }
            leader
        };
        for _ in 0..200 {
            if let Ok(Ok(leader)) = timeout(Duration::from_millis(500), attempt()).await {
                return Ok(leader);
            }
            sleep(Duration::from_millis(50)).await;
        }
        let log = fs::read_to_string(self.folder.join("0.log"))?;
        Err(format!("{:?} has no leader. The first server says:\n{log}", self.system).into())
    }

    pub fn kill(&mut self, at: usize) {
        let _ = self.processes[at].kill();
        let _ = self.processes[at].wait();
    }

    pub fn restart(&mut self, at: usize) -> Outcome<()> {
        self.processes[at] = self.spawn(at)?;
        Ok(())
    }

    pub fn signal(&self, at: usize, signal: &str) -> Outcome<()> {
        let line = format!("kill -{signal} {}", self.processes[at].id());
        let status = Command::new("sh").args(["-c", &line]).status()?;
        if status.success() { Ok(()) } else { Err(format!("`{line}` has failed").into()) }
    }

    /// The processor time of all three processes.
    pub fn processor_time(&self) -> Outcome<Duration> {
        self.processes.iter().map(|process| processor_time(process.id())).sum()
    }

    /// A figure of `/proc/PID/status` in MiB, of the process where it is largest.
    pub fn memory(&self, name: &str) -> Outcome<f64> {
        self.processes.iter().try_fold(0.0, |most: f64, process| {
            let status = fs::read_to_string(format!("/proc/{}/status", process.id()))?;
            let line = status.lines().find(|line| line.starts_with(name));
            let kib: f64 = line.and_then(|it| it.split_whitespace().nth(1)).ok_or(name)?.parse()?;
            Ok(most.max(kib / 1024.0))
        })
    }
}

/// The time that a process has spent in user mode and in the kernel.
pub fn processor_time(id: u32) -> Outcome<Duration> {
    let stat = fs::read_to_string(format!("/proc/{id}/stat"))?;
    let fields = stat.rsplit(')').next().unwrap_or_default().split_whitespace();
    let ticks: Result<u64, _> = fields.skip(11).take(2).map(str::parse::<u64>).sum();
    Ok(Duration::from_millis(10 * ticks?))
}
