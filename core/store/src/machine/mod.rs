//! The data that the store's servers replicate: keys, with their values and versions.

mod image;

mod keys;

mod upkeep;

mod versions;

#[cfg(test)]
mod tests;

use crate::call::{Call, Caller, Done, Trouble, checksum};
use crate::proposal::Proposal;
use image::FORMAT2_SESSIONS_MAX;
pub use keys::{Keys, Listed, place};
use kvraft_engine::kv::{Command, Request};
use kvraft_engine::rng::Rng;
use kvraft_engine::types::LogIndex;
use kvraft_replica::reader::Reader;
use kvraft_replica::service::{Data, Encoder, Extent};
use kvraft_replica::sessions::Sessions;
use std::io;

impl Data<Call, Done, Proposal> for Keys {
    fn execute(&mut self, call: &Call, index: LogIndex) -> io::Result<Done> {
        Ok(self.run(&call.command, call.condition, index))
    }

    fn read(&mut self, call: &Call, applied: LogIndex) -> Result<Done, Trouble> {
        Ok(self.run(&call.command, None, applied))
    }

    fn encoder(&self) -> Encoder {
        image::encoder(self)
    }

    fn decode(reader: &mut Reader<'_>, extent: Extent) -> io::Result<Self> {
        image::decode(reader, extent)
    }

    fn decode_later(&mut self, reader: &mut Reader<'_>, _: Extent) -> io::Result<()> {
        image::decode_versions(self, reader)
    }

    fn fingerprint(&self) -> u64 {
        self.stores.iter().fold(0, |all, store| all ^ store.digest())
    }

    fn apply_other(
        &mut self,
        entry: &Proposal,
        index: LogIndex,
        sessions: &mut Sessions<Done>,
    ) -> io::Result<()> {
        match entry {
            Proposal::Format2(request) => write_as_format2(self, request, index, sessions),
            Proposal::FirstVersion(first) => {
                self.version_offset.get_or_insert(first.saturating_sub(index.0));
            }
            Proposal::Write(_) | Proposal::Addresses(_) => {}
        }
        Ok(())
    }

    fn decode_format2(bytes: &[u8]) -> io::Result<(Self, Sessions<Done>)> {
        image::decode_format2(bytes)
    }

    fn bytes(&self) -> Option<u64> {
        Some(self.bytes)
    }

    fn count(&self) -> usize {
        self.len()
    }

    fn is_consistent(&self) -> bool {
        self.recount() == self.bytes
    }

    fn succeed(&mut self, old: &Self) {
        self.upkeep.replaced_bytes = old.upkeep.replaced_bytes + old.bytes;
    }

    fn leave_cluster(&mut self) {
        self.version_offset = None;
    }

    fn is_settled(&self) -> bool {
        self.version_offset.is_some()
    }

    fn settling(&self, commit: LogIndex, microseconds: u64, rng: &mut Rng) -> Proposal {
        Proposal::FirstVersion(versions::first(self, commit, microseconds, rng))
    }
}

/// Does what the core's `KvServer` did with this entry: a client had to open its session first,
/// and a version counted the writes of its key. No later version equals such a count, because
/// the index of a later entry is higher.
fn write_as_format2(
    keys: &mut Keys,
    request: &Request,
    index: LogIndex,
    sessions: &mut Sessions<Done>,
) {
    let Request { client, number, command } = request;
    let caller = Caller { client: client.0.into(), number: number.0 };
    let has_session = *command == Command::OpenSession || sessions.contains(caller.client);
    let mut execute = || keys.change(&command.key().into(), |it| it.execute(command));
    if !command.uses_session() {
        execute();
    } else if has_session && sessions.look_up(caller, || checksum(command)).is_none() {
        let done = Done { answer: execute(), version: 0, index };
        sessions.remember(caller, done, FORMAT2_SESSIONS_MAX);
    }
}
