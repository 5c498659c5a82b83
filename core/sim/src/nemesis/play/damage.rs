//! Snapshots that are cut short or have bytes after their end. A server must refuse those.
//!
//! A run's own disks and links damage no data, so this gives a damaged copy of a snapshot to new
//! servers outside the run. Changed bytes are left out: only a driver's checksum can notice them.

use crate::nemesis::swarm::rule::{Rule, finding};
use crate::nemesis::swarm::scale::Scale;
use crate::nemesis::{Finding, Kind, Nemesis};
use kvraft_engine::kv::{KvInput, KvOptions, KvServer, Op};
use kvraft_engine::raft::{Durable, Envelope, Input, Message, Snapshot};
use kvraft_engine::rng::Rng;
use kvraft_engine::sentence::{Fact, listed};
use kvraft_engine::types::NodeId;
use std::sync::Arc;

listed!(
    pub const RULES: &[Rule];

    const ACCEPTED: Rule = (
        Kind::WrongSnapshot,
        "damaged-snapshot-accepted",
        "A server accepts {bytes} bytes as a snapshot that has {whole} bytes.",
    );
);

impl Nemesis {
    /// Damages the snapshot of a random server. Neither a start nor an InstallSnapshot may accept it.
    pub(super) fn try_damaged_snapshot(&self, rng: &mut Rng) -> Result<(), Finding> {
        let world = self.session.world();
        let Some(whole) = rng.pick(world.nodes()).and_then(|node| node.raft().snapshot()) else {
            return Ok(());
        };
        let (mut data, length) = (whole.data.to_vec(), whole.data.len());
        let change = rng.scale_size(1, length as u64);
        data.resize(if rng.chance(700) { length - change } else { length + change }, 0);
        let facts = vec![
            ("bytes", Fact::Number(data.len() as u64)),
            ("whole", Fact::Number(length as u64)),
        ];
        let damaged = Snapshot { data: data.into(), ..Snapshot::clone(whole) };
        if starts_from(damaged.clone()) || installs(damaged) {
            return Err(finding(self.seed, world, (ACCEPTED, facts)));
        }
        Ok(())
    }
}

fn start(disk: Durable<Op>) -> Option<KvServer> {
    KvServer::open(NodeId(1), &[], disk, KvOptions::default()).ok()
}

fn starts_from(snapshot: Snapshot) -> bool {
    let (current_term, snapshot) = (snapshot.last.term, Some(Arc::new(snapshot)));
    start(Durable { current_term, snapshot, ..Durable::default() }).is_some()
}

fn installs(Snapshot { last, membership, data }: Snapshot) -> bool {
    let message = Message::InstallSnapshot { last, membership, offset: 0, chunk: data, done: true };
    let envelope =
        Envelope { cluster: None, from: NodeId(2), to: NodeId(1), term: last.term, message };
    let input = KvInput::Raft(Input::Receive(envelope));
    start(Durable::default()).is_some_and(|mut it| it.try_step(input, &mut Vec::new()).is_ok())
}
