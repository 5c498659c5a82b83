//! A user's state machine as the data of a service.

use super::calls::{Call, Done, Proposal, excess};
use crate::call::Trouble;
use crate::codec::to_bytes;
use crate::digest::Digest;
use crate::guarded::{decode, encode, run};
use crate::reader::Reader;
use crate::sections;
use crate::service::{Data, Digester, Encoder, Extent};
use crate::state_machine::StateMachine;
use crate::stored::{self, Stored};
use kvraft_engine::hash::fingerprint;
use kvraft_engine::types::LogIndex;
use serde::Serialize;
use std::any::TypeId;
use std::io;

/// The last section of a snapshot: the length of the user's snapshot, and its bytes. They are decoded
/// only after the checksum, so a type that has changed is never taken for a damaged file.
const SECTION: [u8; 8] = *b"KVUSER-1";

const ADVICE: &str = "This program may be older than its data, or its types may have changed";
const ADVICE_AFTER_WRITING: &str = "Give `Snapshot` types that serde can read back";

#[derive(Default)]
pub struct Hosted<M> {
    pub machine: M,
    /// Of the snapshot that it was read from, and of the commands since then. The bytes of a new
    /// snapshot would not do: with a `HashMap`, they differ between processes.
    fingerprint: u64,
}

pub fn command<M: StateMachine>(bytes: &[u8]) -> Result<M::Command, String> {
    Stored::of(bytes).read(M::COMMAND_VERSION, M::migrate_command)
}

/// The digest of the parts of a snapshot that are the same after a restart. A correct machine may
/// have others, such as a cache that `restore` empties.
fn digest<M: StateMachine>(snapshot: M::Snapshot) -> Option<Digest> {
    let of = |snapshot: &M::Snapshot| Digest::of(snapshot, M::SNAPSHOT_VERSION);
    let (mut digest, bytes) = (of(&snapshot)?, encode(&snapshot).ok()?);
    drop(snapshot);
    let restored = M::restore(decode(&bytes).ok()?);
    drop(bytes);
    let again = of(&restored.snapshot())?;
    // If each snapshot differs, it may have the time, whose seconds only seem to be stable.
    if digest != again && again.agrees(&of(&restored.snapshot())?) == Some(false) {
        return None;
    }
    digest.keep_common(&again);
    Some(digest)
}

fn done(index: LogIndex, result: &impl Serialize) -> Done {
    let result = encode(result).and_then(|bytes| excess(&bytes).map_or(Ok(bytes.into()), Err));
    Done { index, result }
}

impl<M: StateMachine> Data<Call, Done, Proposal> for Hosted<M> {
    fn execute(&mut self, call: &Call, index: LogIndex) -> io::Result<Done> {
        let failed = |why| io::Error::other(format!("entry {} cannot be applied: {why}", index.0));
        let command =
            command::<M>(call.bytes()).map_err(|why| failed(format!("{why}. {ADVICE}")))?;
        let output = run("apply", || self.machine.apply(command)).map_err(failed)?;
        self.fingerprint = fingerprint(&(self.fingerprint, call.bytes()));
        Ok(done(index, &output))
    }

    fn read(&mut self, call: &Call, applied: LogIndex) -> Result<Done, Trouble> {
        let Call::Query(bytes) = call else { return Ok(done(applied, &())) };
        let answer = decode(bytes).and_then(|query| run("query", || self.machine.query(query)));
        answer.map(|answer| done(applied, &answer)).map_err(Trouble::Invalid)
    }

    fn encoder(&self) -> Encoder {
        let snapshot = run("snapshot", || self.machine.snapshot());
        Box::new(move |_| {
            let bytes = snapshot
                .and_then(|it| stored::encode(&it, M::SNAPSHOT_VERSION))
                .map_err(|why| io::Error::other(format!("the state has no snapshot: {why}")))?;
            let section = sections::encode(SECTION, [to_bytes(&bytes.len()), bytes]);
            Ok((Box::new(std::iter::empty()) as _, section.collect()))
        })
    }

    fn decode(_: &mut Reader<'_>, _: Extent) -> io::Result<Self> {
        Ok(Self::default())
    }

    fn decode_later(&mut self, reader: &mut Reader<'_>, extent: Extent) -> io::Result<()> {
        let bytes = sections::decode(reader, SECTION, |reader| {
            let length = reader.value()?;
            reader.take_owned(length)
        })?;
        let failed = |why| io::Error::other(format!("the snapshot cannot be restored: {why}"));
        let advice = if extent == Extent::Whole { ADVICE } else { ADVICE_AFTER_WRITING };
        self.fingerprint = fingerprint(&bytes);
        let snapshot = Stored::of(&bytes)
            .read(M::SNAPSHOT_VERSION, M::migrate_snapshot)
            .map_err(|why| failed(format!("{why}. {advice}")))?;
        drop(bytes);
        self.machine = run("restore", || M::restore(snapshot)).map_err(failed)?;
        Ok(())
    }

    fn digester(&self) -> Digester {
        // In the user's own encoding, a new field would look like another state.
        if [TypeId::of::<String>(), TypeId::of::<Vec<u8>>()].contains(&TypeId::of::<M::Snapshot>())
        {
            return Box::new(|| None);
        }
        let snapshot = run("snapshot", || self.machine.snapshot());
        Box::new(|| run("restore", || digest::<M>(snapshot.ok()?)).ok()?)
    }

    fn fingerprint(&self) -> u64 {
        self.fingerprint
    }
}
