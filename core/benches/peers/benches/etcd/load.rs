//! The load: connections to the leader, each with one call at a time.

use crate::client::{Client, Outcome};
use crate::cluster::{Cluster, processor_time};
use bytes::Bytes;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};
use tokio::task::JoinSet;
use tokio::time::timeout;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verb {
    Put,
    Get,
    List,
}

#[derive(Clone)]
pub struct Load {
    pub verb: Verb,
    pub connections: usize,
    /// The calls go round this many keys of 8 bytes.
    pub keys: u64,
    /// The keys that count as one Put.
    pub batch: u64,
    pub value: Bytes,
    /// How long it lasts; none: until each key has had one call.
    pub time: Option<Duration>,
}

/// What a load has measured.
pub struct Figures {
    pub per_second: f64,
    /// The 99th percentile of a call, in milliseconds.
    pub slow: f64,
    /// The processor time of all three servers for one call, in microseconds.
    pub servers: f64,
    /// The same of this program.
    pub load: f64,
    /// The attempts that failed. Each was retried, and its time counts.
    pub failed: usize,
}

impl Load {
    pub async fn run(&self, cluster: &Cluster) -> Outcome<Figures> {
        let address = cluster.addresses[cluster.settle().await?];
        let mut clients = Vec::new();
        for _ in 0..self.connections {
            clients.push(Client::connect(cluster.system, address).await?);
        }
        let clocks =
            || Outcome::Ok([cluster.processor_time()?, processor_time(std::process::id())?]);
        let (before, began, next) = (clocks()?, Instant::now(), Arc::<AtomicU64>::default());
        let mut working = JoinSet::new();
        for client in clients {
            working.spawn(self.clone().work(client, began, next.clone()));
        }
        let (mut times, mut failed) = (Vec::new(), 0);
        for outcome in working.join_all().await {
            let (more, failures) = outcome?;
            times.extend(more);
            failed += failures;
        }
        let (took, after) = (began.elapsed(), clocks()?);
        times.sort_unstable();
        let calls = f64::from(u32::try_from(times.len())?);
        let each = |at: usize| after[at].saturating_sub(before[at]).as_secs_f64() * 1e6 / calls;
        let slow = times.get(times.len() * 99 / 100).ok_or("no call was made")?.as_secs_f64() * 1e3;
        let per_second = calls / took.as_secs_f64();
        Ok(Figures { per_second, slow, servers: each(0), load: each(1), failed })
    }

    /// Returns the time of each call, and the number of attempts that failed.
    async fn work(
        self,
        mut client: Client,
        began: Instant,
        next: Arc<AtomicU64>,
    ) -> Outcome<(Vec<Duration>, usize)> {
        let (mut times, mut failed) = (Vec::new(), 0);
        loop {
            let (number, called) = (next.fetch_add(self.batch, Ordering::Relaxed), Instant::now());
            if self.time.map_or(number >= self.keys, |time| called - began >= time) {
                return Ok((times, failed));
            }
            // Multiplying by an odd number scatters the keys, and makes no two equal.
            let key = |number: u64| {
                format!("{:08x}", (number % self.keys).wrapping_mul(0x9E37_79B1) % (1 << 32))
            };
            let keys: Vec<String> = (number..number + self.batch).map(key).collect();
            while let Err(error) = match self.verb {
                Verb::Put => client.put_all(&keys, &self.value).await,
                Verb::List => client.list(&keys[0]).await,
                Verb::Get => client.get(&keys[0], &self.value).await,
            } {
                failed += 1;
                if failed > 100 {
                    return Err(error);
                }
            }
            times.push(called.elapsed());
        }
    }
}

/// The milliseconds from the end of the leader to the first write that succeeds at another server.
/// A new write begins every 10 ms, so that no timeout of a client counts.
pub async fn failover(cluster: &mut Cluster, is_killed: bool) -> Outcome<f64> {
    let leader = cluster.settle().await?;
    let (system, address) = (cluster.system, cluster.addresses[(leader + 1) % 3]);
    if is_killed {
        cluster.kill(leader);
    } else {
        cluster.signal(leader, "STOP")?;
    }
    let (began, mut attempts) = (Instant::now(), JoinSet::new());
    while began.elapsed() < Duration::from_secs(20) {
        attempts.spawn(async move {
            Client::connect(system, address).await?.put("x", &Bytes::new()).await
        });
        let success = async {
            while let Some(outcome) = attempts.join_next().await {
                if matches!(outcome, Ok(Ok(()))) {
                    return;
                }
            }
            std::future::pending::<()>().await;
        };
        if timeout(Duration::from_millis(10), success).await.is_ok() {
            let took = began.elapsed();
            if is_killed {
                cluster.restart(leader)?;
            } else {
                cluster.signal(leader, "CONT")?;
            }
            return Ok(took.as_secs_f64() * 1e3);
        }
    }
    Err(format!("{system:?} has found no new leader").into())
}
