//! One server as a process. `kvraft-store` has its files, its connections and the driver of the
//! core; this file starts it, and watches its steps.

use kvraft_core::raft::{Effect, Event, Input};
use kvraft_core::types::NodeId;
use kvraft_store::{Member, Proposal, Stop, View, Watcher};
use std::collections::BTreeMap;
use std::io;
use std::net::{SocketAddr, TcpListener};
use std::path::PathBuf;

/// The members of the cluster, with the addresses at which they listen.
pub type Peers = BTreeMap<NodeId, SocketAddr>;

/// The options of a server.
#[derive(Clone, Debug)]
pub struct Options {
    /// Its id among the peers.
    pub id: NodeId,
    /// All servers, including this one.
    pub peers: Peers,
    /// The folder of its disk.
    pub folder: PathBuf,
    /// The number of bytes by which the log grows before the server takes a snapshot.
    pub snapshot_bytes: u64,
}

/// Runs the server until Ctrl-C or SIGTERM, or until the disk or the port fails.
pub fn serve(options: &Options) -> io::Result<()> {
    let Options { id, ref peers, ref folder, snapshot_bytes } = *options;
    let address = *peers.get(&id).ok_or_else(|| io::Error::other(format!("{id} is no peer")))?;
    let listener = TcpListener::bind(address)
        .map_err(|error| io::Error::new(error.kind(), format!("{address}: {error}")))?;
    let members = peers.iter().map(|(&id, address)| Member::new(id, address.to_string(), ""));
    let mut options = kvraft_store::Options::new(id, members.collect(), folder);
    options.snapshot_bytes = snapshot_bytes;
    // This program cannot change the members, so another list is always a mistake.
    options.has_fixed_members = true;
    tokio::runtime::Builder::new_current_thread().enable_all().build()?.block_on(async {
        let handle = kvraft_store::start(options, listener, vec![Box::new(Reporter(address))])?;
        tokio::select! {
            _ = handle.stopped() => {}
            () = tokio_graceful::default_signal() => handle.stop(),
        }
        let Stop::Failed(why) = handle.stopped().await else { return Ok(()) };
        Err(io::Error::other(why))
    })
}

/// Prints what happens to the server at this address.
struct Reporter(SocketAddr);

impl Watcher for Reporter {
    fn begin(&mut self, view: View<'_>) {
        let (id, log) = (view.raft.id(), view.raft.log());
        let (base, last) = (log.base().index.0, log.last_index().0);
        println!("{id} listens on {}; {} of {last} entries are in its log", self.0, last - base);
    }

    fn step(&mut self, view: View<'_>, _: &[Input<Proposal>], effects: &[Effect<Proposal>]) {
        let id = view.raft.id();
        for effect in effects {
            let Effect::Event(event) = effect else { continue };
            if let Event::BecameLeader { term } = event {
                println!("{id} leads in {term}");
            } else if let Event::SteppedDown { term, was_leader: true } = event {
                println!("{id} follows in {term}");
            } else if let Event::SnapshotInstalled { last } = event {
                println!("{id} has a snapshot up to {last}");
            }
        }
    }
}
