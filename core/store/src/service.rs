//! The store as a service of `kvraft-replica`.

use crate::call::{Call, Done, Trouble};
use crate::format2;
use crate::machine::Keys;
use crate::proposal::Proposal;
use crate::status::Status;
use kvraft_engine::kv::Command;
use kvraft_engine::raft::Durable;
use kvraft_replica::service::Service;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct KeyValue {
    pub quota_bytes: u64,
}

impl Service for KeyValue {
    const NAME: &'static str = "";
    const BACKUP: &'static str = "kvraft-lab client backup FILE";
    const RESTORE: &'static str = "kvraft-lab restore";
    const ELECTION_TIMEOUT: &'static str = "election_timeout_ms";
    const JOIN: &'static str = "--join";
    const IS_SIMULATED: bool = cfg!(test);

    type Call = Call;
    type Done = Done;
    type Proposal = Proposal;
    type Data = Keys;
    type Status = Status;

    fn refusal(Call { command, .. }: &Call) -> Option<String> {
        if matches!(command, Command::PutAt { .. } | Command::OpenSession) {
            return Some("use a condition for a version, and a caller for a session".into());
        }
        command.validate().err().map(|error| error.to_string())
    }

    fn status(self, status: kvraft_replica::Status, keys: &Keys) -> Status {
        Status {
            id: status.id,
            cluster: status.cluster,
            role: status.role,
            term: status.term,
            leader: status.leader,
            last: status.last,
            commit: status.commit,
            applied: status.applied,
            snapshot: status.snapshot,
            keys: keys.len() as u64,
            members: status.members,
            metrics: status.metrics,
            bytes: keys.bytes,
            quota: self.quota_bytes,
            problem: status.problem,
            replaced_bytes: keys.upkeep.replaced_bytes,
        }
    }

    fn admit(self, keys: &Keys, call: &Call, proposed: u64) -> Result<u64, Trouble> {
        let growth = keys.growth(&call.command);
        let fits = growth == 0 || keys.bytes + proposed + growth <= self.quota_bytes;
        if fits { Ok(growth) } else { Err(Trouble::Full) }
    }

    fn bytes_max(self) -> u64 {
        self.quota_bytes
    }

    fn replay_old_log(format: u8, log: &[u8], first: usize) -> Result<Durable<Proposal>, usize> {
        format2::replay(format, log, first)
    }
}
