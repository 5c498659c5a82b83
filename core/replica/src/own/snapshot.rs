//! A user's snapshot on its way to bytes and back.

use super::calls::BYTES_MAX;
use crate::digest::{Digest, RECHECK_PAUSE};
use crate::guarded::{encode, run};
use crate::lossless::CHANGED_VALUES;
use crate::service::Recheck;
use crate::state_machine::StateMachine;
use crate::stored::{self, Stored};
use std::any::TypeId;
use std::time::Duration;

fn has_changed() -> String {
    format!(
        "the restored state has another snapshot: {CHANGED_VALUES}. Use other types, or let `restore` \
         compute the same value"
    )
}

/// The pauses after which a clock that counts nanoseconds, milliseconds or seconds has moved.
const CLOCK_PAUSES: [Duration; 3] = [Duration::ZERO, Duration::from_millis(20), RECHECK_PAUSE];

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
    run("serialize", || Digest::of(snapshot, M::SNAPSHOT_VERSION)).ok()?
}

/// It may wait a second, so only a worker calls it.
pub fn check<M: StateMachine>(snapshot: M::Snapshot) -> Result<Checked<M>, String> {
    check_with(snapshot, &CLOCK_PAUSES)
}

fn check_with<M: StateMachine>(
    snapshot: M::Snapshot,
    pauses: &[Duration],
) -> Result<Checked<M>, String> {
    let bytes = stored::with_version(encode(&snapshot)?, M::SNAPSHOT_VERSION);
    let digest = digest_of::<M>(&snapshot);
    drop(snapshot);
    let restored = read_back(&bytes, digest.as_ref(), pauses);
    let restored = restored.map_err(|why| format!("the state cannot be read back: {why}"))?;
    Ok(Checked { bytes, restored, digest })
}

fn digest_of_machine<M: StateMachine>(machine: &M) -> Option<Digest> {
    digest_of::<M>(&run("snapshot", || machine.snapshot()).ok()?)
}

/// Restores a machine, and fails if that has lost a value of the original. Each place that decoding
/// changes must have its value again after `restore`, unless it has another value in each restored machine,
/// as a time has. The other places may differ after `restore`, as a cache does.
fn read_back<M: StateMachine>(
    bytes: &[u8],
    original: Option<&Digest>,
    pauses: &[Duration],
) -> Result<M, String> {
    let decoded = decode::<M>(bytes)?;
    let of_decoded = digest_of::<M>(&decoded);
    let mut restored = run("restore", || M::restore(decoded))?;
    if original.map(|it| it.total) == of_decoded.as_ref().map(|it| it.total) {
        return Ok(restored);
    }
    let (original, decoded) = original.zip(of_decoded).ok_or_else(has_changed)?;
    let again = digest_of_machine(&restored).ok_or_else(has_changed)?;
    let changed = original.changed_in(&decoded);
    let mut lost = &changed & &original.changed_in(&again);
    let may_be_time = |&place: &u64| {
        original.agrees_at(&again, place).is_some()
            && decoded.agrees_at(&again, place) != Some(true)
    };
    if again.total != original.total && (changed.is_empty() || !lost.iter().all(may_be_time)) {
        return Err(has_changed());
    }
    for &pause in pauses {
        if lost.is_empty() {
            break;
        }
        drop(restored);
        std::thread::sleep(pause);
        restored = decode::<M>(bytes).and_then(|it| run("restore", || M::restore(it)))?;
        lost = &lost - &again.changed_in(&digest_of_machine(&restored).ok_or_else(has_changed)?);
    }
    if lost.is_empty() { Ok(restored) } else { Err(has_changed()) }
}

/// The bytes of a state for a log entry. None if they are too many, or cannot be read back.
pub fn for_entry<M: StateMachine>(machine: &M) -> Option<Vec<u8>> {
    let snapshot = run("snapshot", || machine.snapshot()).ok()?;
    // This fails early, so that a large state does not delay the heartbeats.
    let fit = || rmp_serde::encode::write_named(&mut vec![0; BYTES_MAX].as_mut_slice(), &snapshot);
    run("serialize", fit).ok()?.ok()?;
    Some(check_with::<M>(snapshot, &CLOCK_PAUSES[..2]).ok()?.bytes)
}

/// In the user's own encoding, a new field would look like another state.
pub fn is_comparable<M: StateMachine>() -> bool {
    let encodings = [TypeId::of::<String>(), TypeId::of::<Vec<u8>>()];
    M::COMPARES_SNAPSHOTS && !encodings.contains(&TypeId::of::<M::Snapshot>())
}

/// The digest of the parts of a snapshot that are the same after a restart. A correct machine may
/// have others, such as a cache that `restore` empties.
pub fn stable_digest<M: StateMachine>(snapshot: M::Snapshot) -> Option<(Digest, Recheck)> {
    let Checked { restored, digest, .. } = check::<M>(snapshot).ok()?;
    let mut digest = digest?;
    digest.leave_out(&digest.changed_in(&digest_of_machine(&restored)?));
    Some((digest, Box::new(move || digest_of_machine(&restored))))
}
