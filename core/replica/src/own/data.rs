//! A user's state machine as the data of a service.

use super::calls::{Call, Done, Proposal, excess};
use super::snapshot;
use crate::call::Trouble;
use crate::codec::to_bytes;
use crate::guarded::run;
use crate::lossless::{decode, encode};
use crate::reader::Reader;
use crate::sections;
use crate::service::{Data, Digester, Encoder, Extent};
use crate::sessions::Sessions;
use crate::state_machine::StateMachine;
use crate::stored::Stored;
use kvraft_engine::hash::fingerprint;
use kvraft_engine::rng::Rng;
use kvraft_engine::types::LogIndex;
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::io;

/// The last section of a snapshot: the length of the user's snapshot, and its bytes. They are decoded
/// only after the checksum, so a type that has changed is never taken for a damaged file.
const SECTION: [u8; 8] = *b"KVUSER-1";

const ADVICE: &str = "This program may be older than its data, or its types may have changed without \
                      a new version and a migration";

#[derive(Default)]
pub struct Hosted<M> {
    pub machine: M,
    /// Of the snapshot that it was read from, and of the commands since then. The bytes of a new
    /// snapshot would not do: with a `HashMap`, they differ between processes.
    fingerprint: u64,
    /// False while the state is only this server's own `Default`.
    is_settled: bool,
}

impl<M: StateMachine> Hosted<M> {
    fn restore(&mut self, bytes: &[u8]) -> io::Result<()> {
        let failed = |why| io::Error::other(format!("the snapshot cannot be restored: {why}"));
        let snapshot =
            snapshot::decode::<M>(bytes).map_err(|why| failed(format!("{why}. {ADVICE}")))?;
        self.machine = run("restore", || M::restore(snapshot)).map_err(failed)?;
        (self.fingerprint, self.is_settled) = (fingerprint(&bytes), true);
        Ok(())
    }
}

pub fn command<M: StateMachine>(bytes: &[u8]) -> Result<M::Command, String> {
    Stored::of(bytes).read(M::COMMAND_VERSION, M::migrate_command)
}

fn done(index: LogIndex, result: &(impl Serialize + DeserializeOwned)) -> Done {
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
        self.is_settled = true;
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
            let bytes = snapshot.and_then(snapshot::check::<M>).map_err(io::Error::other)?.bytes;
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
        // The encoder has already restored the bytes that a check finds.
        if extent == Extent::Nothing { Ok(()) } else { self.restore(&bytes) }
    }

    fn is_comparable() -> bool {
        snapshot::is_comparable::<M>()
    }

    fn digester(&self) -> Digester {
        let take = || run("snapshot", || self.machine.snapshot());
        let copy = snapshot::is_comparable::<M>().then(take);
        Box::new(|| snapshot::stable_digest::<M>(copy?.ok()?))
    }

    fn apply_other(
        &mut self,
        entry: &Proposal,
        _: LogIndex,
        _: &mut Sessions<Done>,
    ) -> io::Result<()> {
        if let Proposal::FirstState(Some(bytes)) = entry
            && !self.is_settled
        {
            self.restore(bytes)?;
        }
        self.is_settled = true;
        Ok(())
    }

    fn is_settled(&self) -> bool {
        self.is_settled
    }

    fn settling(&self, _: LogIndex, _: u64, _: &mut Rng) -> Proposal {
        Proposal::FirstState(snapshot::for_entry(&self.machine).map(Into::into))
    }

    fn fingerprint(&self) -> u64 {
        self.fingerprint
    }
}
