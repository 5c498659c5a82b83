//! A user's snapshot on its way to bytes and back.

use super::calls::BYTES_MAX;
use crate::digest::Digest;
use crate::guarded::run;
use crate::state_machine::StateMachine;
use crate::stored::{self, Stored};
use std::any::TypeId;

const CHANGED: &str = "it is decoded as another value, as `Some(None)` and some untagged enums are. If that \
                       is intended, turn off `COMPARES_SNAPSHOTS`";

/// A snapshot that was encoded, decoded and restored.
pub struct Checked<M> {
    pub bytes: Vec<u8>,
    restored: M,
    digest: Option<Digest>,
}

pub fn decode<M: StateMachine>(bytes: &[u8]) -> Result<M::Snapshot, String> {
    Stored::of(bytes).read(M::SNAPSHOT_VERSION, M::migrate_snapshot)
}

fn digest_of<M: StateMachine>(snapshot: &M::Snapshot) -> Option<Digest> {
    let digest = || run("serialize", || Digest::of(snapshot, M::SNAPSHOT_VERSION)).ok()?;
    M::COMPARES_SNAPSHOTS.then(digest)?
}

pub fn check<M: StateMachine>(snapshot: M::Snapshot) -> Result<Checked<M>, String> {
    let (bytes, digest) =
        (stored::encode(&snapshot, M::SNAPSHOT_VERSION)?, digest_of::<M>(&snapshot));
    drop(snapshot);
    let restored = decode::<M>(&bytes).and_then(|decoded| {
        if digest_of::<M>(&decoded).map(|it| it.total) != digest.as_ref().map(|it| it.total) {
            return Err(CHANGED.into());
        }
        run("restore", || M::restore(decoded))
    });
    let restored = restored.map_err(|why| format!("the state cannot be read back: {why}"))?;
    Ok(Checked { bytes, restored, digest })
}

/// The bytes of a state for a log entry. None if they are too many, or cannot be read back.
pub fn for_entry<M: StateMachine>(machine: &M) -> Option<Vec<u8>> {
    let snapshot = run("snapshot", || machine.snapshot()).ok()?;
    // This fails early, so that a large state does not delay the heartbeats.
    let fit = || rmp_serde::encode::write_named(&mut &mut vec![0; BYTES_MAX][..], &snapshot);
    run("serialize", fit).ok()?.ok()?;
    Some(check::<M>(snapshot).ok()?.bytes)
}

/// In the user's own encoding, a new field would look like another state.
pub fn is_comparable<M: StateMachine>() -> bool {
    let encodings = [TypeId::of::<String>(), TypeId::of::<Vec<u8>>()];
    M::COMPARES_SNAPSHOTS && !encodings.contains(&TypeId::of::<M::Snapshot>())
}

/// The digest of the parts of a snapshot that are the same after a restart. A correct machine may
/// have others, such as a cache that `restore` empties.
pub fn stable_digest<M: StateMachine>(snapshot: M::Snapshot) -> Option<Digest> {
    let Checked { restored, digest, .. } = check::<M>(snapshot).ok()?;
    let of_restored = || digest_of::<M>(&run("snapshot", || restored.snapshot()).ok()?);
    let (mut digest, again) = (digest?, of_restored()?);
    // If each snapshot differs, it may have the time, whose seconds only seem to be stable.
    if digest.total != again.total && again.total != of_restored()?.total {
        return None;
    }
    digest.keep_common(&again);
    Some(digest)
}
