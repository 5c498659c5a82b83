//! Reads outside the log are fresh (diss. §6.4; etcd-io/etcd#20418): a server that answers one has
//! applied every write that any client knew to be done before the read was called. This judge
//! reports earlier, and with more detail, than a history that is not linearizable.

use super::breach::Breach;
use super::exactly_once::ExactlyOnce;
use super::property::Property;
use super::report::Report;
use crate::sim::World;
use kvraft_engine::canon::{Canonical, Writer};
use kvraft_engine::kv::Command;
use kvraft_engine::sorted::SortedMap;
use kvraft_engine::types::{ClientId, LogIndex, NodeId, RequestNumber};

/// History variables: the last acknowledged write, and the index that each client's read must have
/// seen.
#[derive(Clone, Debug, Default)]
pub(super) struct FreshReads {
    acknowledged: LogIndex,
    reads: SortedMap<ClientId, (RequestNumber, LogIndex)>,
}

impl FreshReads {
    pub(super) fn called(&mut self, client: ClientId, number: RequestNumber, command: &Command) {
        if command.bypasses_log() {
            self.reads.insert(client, (number, self.acknowledged));
        }
    }

    /// A client received an answer.
    #[inline]
    pub(super) fn returned(
        &mut self,
        executed: &ExactlyOnce,
        client: ClientId,
        number: RequestNumber,
    ) {
        if let Some(index) = executed.index_of(client, number) {
            self.acknowledged = self.acknowledged.max(index);
        }
    }

    /// `server` replies to a client's request.
    #[inline]
    pub(super) fn replied(
        &self,
        world: &World,
        server: NodeId,
        (client, number): (ClientId, RequestNumber),
        report: &mut Report,
    ) {
        let Some(&(read, needed)) = self.reads.get(&client) else { return };
        let Some(node) = world.node(server).filter(|_| read == number) else { return };
        report.checked(Property::FreshReads);
        let applied = node.raft().last_applied();
        if applied < needed {
            report.breach(Breach::StaleRead { server, client, number, applied, needed });
        }
    }
}

impl Canonical for FreshReads {
    fn write(&self, out: &mut Writer<'_>) {
        self.acknowledged.write(out);
        out.list(&self.reads, |out, (client, (number, index))| {
            out.number(client.0.into());
            out.number(number.0);
            index.write(out);
        });
    }
}
