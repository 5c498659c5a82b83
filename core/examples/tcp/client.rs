//! A client as a process. It asks one server after another, and every attempt of a write has the
//! same client and number, so that it takes effect once.

use crate::server::Peers;
use kvraft_core::kv::{Answer, Command};
use kvraft_store::{Call, Caller, Done, Remote, Status, Trouble};
use std::hash::{BuildHasher, RandomState};
use std::io;
use std::net::SocketAddr;
use std::time::Duration;
use tokio::runtime::{Builder, Runtime};
use tokio::time::{sleep, timeout};

/// How long the client waits for one server.
const ATTEMPT: Duration = Duration::from_secs(2);

/// The pause before it asks the next one.
const PAUSE: Duration = Duration::from_millis(20);

/// A client of a cluster.
pub struct Client {
    runtime: Runtime,
    servers: Servers,
    patience: Duration,
    /// Its id, and the number of its last write.
    caller: Caller,
}

struct Servers {
    /// The first one is asked.
    addresses: Vec<SocketAddr>,
    connection: Option<Remote>,
}

impl Client {
    /// A client that gives up a call after `patience`.
    pub fn new(peers: Peers, patience: Duration) -> io::Result<Self> {
        let servers = Servers { addresses: peers.into_values().collect(), connection: None };
        Ok(Self { runtime: runtime()?, servers, patience, caller: new_caller() })
    }

    /// Makes a call and waits for the answer. None if there was none in time: then the command may
    /// or may not have been executed, and may still be executed later.
    pub fn call(&mut self, command: Command) -> Option<Answer> {
        let call = Call::new(command);
        self.caller.number += u64::from(!call.is_read());
        let calling = self.servers.call(call.by(Some(self.caller)));
        let outcome =
            self.runtime.block_on(async { timeout(self.patience, calling).await }).ok()?;
        if outcome == Err(Trouble::Forgotten) {
            self.caller = new_caller();
        }
        outcome.ok().map(|done| done.answer)
    }
}

/// The id must be new. Otherwise, the session of an earlier client with the same id would answer
/// for this one.
fn new_caller() -> Caller {
    Caller { client: RandomState::new().hash_one(std::process::id()), number: 0 }
}

impl Servers {
    /// Retries until the result is final.
    async fn call(&mut self, call: Call) -> Result<Done, Trouble> {
        loop {
            match timeout(ATTEMPT, self.ask(call.clone())).await {
                Ok(Ok(result @ (Ok(_) | Err(Trouble::Forgotten)))) => return result,
                _ => self.connection = None,
            }
            self.addresses.rotate_left(1);
            sleep(PAUSE).await;
        }
    }

    async fn ask(&mut self, call: Call) -> io::Result<Result<Done, Trouble>> {
        // The connection is only kept after a reply, so no late reply is taken for the next one.
        let mut remote = match self.connection.take() {
            Some(remote) => remote,
            None => Remote::connect(&self.addresses[0].to_string(), None).await?,
        };
        let result = remote.call(call).await?;
        self.connection = Some(remote);
        Ok(result)
    }
}

/// The status of a server, if it replies within a second.
pub fn status(address: SocketAddr) -> io::Result<Status> {
    let ask = async { Remote::connect(&address.to_string(), None).await?.status().await };
    runtime()?.block_on(async { timeout(Duration::from_secs(1), ask).await? })
}

fn runtime() -> io::Result<Runtime> {
    Builder::new_current_thread().enable_all().build()
}
