//! One state machine for `kvraft-replica` of the last release, and of today.

use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

#[derive(Clone, Default, Serialize, Deserialize)]
pub struct Jobs(BTreeMap<u64, Job>);

#[derive(Clone, Serialize, Deserialize)]
struct Job {
    payload: String,
    writes: u64,
    worker: Option<u32>,
}

macro_rules! release {
    ($module:ident, $replica:ident) => {
        pub mod $module {
            use super::{Job, Jobs};
            use std::net::TcpListener;
            use std::path::Path;
            pub use $replica::*;

            impl StateMachine for Jobs {
                const NAME: &'static str = "jobs";
                type Command = (u64, String);
                /// How often that job was written.
                type Output = u64;
                type Query = u64;
                type Answer = u64;
                type Snapshot = Self;

                fn apply(&mut self, (id, payload): (u64, String)) -> u64 {
                    let writes = self.query(id) + 1;
                    self.0.insert(id, Job { payload, writes, worker: None });
                    writes
                }

                fn query(&self, id: u64) -> u64 {
                    self.0.get(&id).map_or(0, |job| job.writes)
                }

                fn snapshot(&self) -> Self {
                    self.clone()
                }

                fn restore(snapshot: Self) -> Self {
                    snapshot
                }
            }

            /// Starts the server of one of the ports. The first has id 1.
            pub fn start(
                at: usize,
                ports: &[TcpListener],
                folder: &Path,
                snapshot_bytes: u64,
            ) -> Replica<Jobs> {
                let addresses = (1..).zip(ports.iter().map(super::address));
                let all: Vec<_> =
                    addresses.map(|(id, at)| Member::new(NodeId(id), at, "")).collect();
                let mut options = Options::new(all[at].id, all, folder.join(at.to_string()));
                options.snapshot_bytes = snapshot_bytes;
                // Elsewhere, a server cannot tell a peer without a secret from another user.
                options.is_insecure = !cfg!(target_os = "linux");
                let port = ports[at].try_clone().expect("it is open");
                Replica::start(options, port).expect("it starts")
            }
        }
    };
}

release!(old, last_replica);
release!(new, kvraft_replica);

pub fn port() -> std::net::TcpListener {
    std::net::TcpListener::bind("127.0.0.1:0").expect("a port is free")
}

pub fn address(port: &std::net::TcpListener) -> String {
    port.local_addr().expect("it is bound").to_string()
}
