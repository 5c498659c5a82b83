//! The keys as bytes, for snapshots and backups: for each store, its length and its encoding by the
//! core. The snapshot of a restored cluster has one more section, with the offset of its versions.

use super::keys::{Keys, STORES};
use crate::call::{Caller, Done};
use kvraft_engine::kv::{self, Store};
use kvraft_replica::codec::{invalid, put, to_bytes};
use kvraft_replica::reader::Reader;
use kvraft_replica::sections;
use kvraft_replica::service::{Encoder, Extent, Purpose};
use kvraft_replica::sessions::Sessions;
use std::io;
use std::sync::Arc;

const VERSIONS: [u8; 8] = *b"KVVERS-5";

/// The maximum number of sessions for entries of format 2.
pub const FORMAT2_SESSIONS_MAX: usize = 1_000;

/// It shares its keys and values with `keys`. Each store is released when it is encoded.
pub fn encoder(keys: &Keys) -> Encoder {
    let (mut stores, version_offset) = (keys.stores.clone().into_iter(), keys.version_offset);
    // A part ends with a store that has keys.
    let parts = std::iter::from_fn(move || {
        let mut part = Vec::new();
        for store in stores.by_ref() {
            if !store.is_empty() {
                let encoded = kv::snapshot::encode(&store, &kv::Sessions::default());
                put(&mut part, &encoded.len());
                part.extend_from_slice(&encoded);
                break;
            }
            part.push(0);
        }
        (!part.is_empty()).then_some(part)
    });
    Box::new(move |purpose| {
        // The cluster that is restored from a backup chooses its own versions.
        let has_offset = purpose == Purpose::Snapshot && version_offset != Some(0);
        let later = has_offset.then(|| sections::to_bytes(VERSIONS, to_bytes(&version_offset)));
        Ok((Box::new(parts) as _, Vec::from_iter(later)))
    })
}

pub fn decode(reader: &mut Reader<'_>, extent: Extent) -> io::Result<Keys> {
    let empty = Arc::<Store>::default();
    let store = |_| match reader.value()? {
        0 => Ok(empty.clone()),
        length => {
            let store = decode_store(reader.take(length)?)?.0;
            Ok(if extent == Extent::Whole { Arc::new(store) } else { empty.clone() })
        }
    };
    Ok(Keys::of((0..STORES).map(store).collect::<io::Result<_>>()?))
}

pub fn decode_versions(keys: &mut Keys, reader: &mut Reader<'_>) -> io::Result<()> {
    if !reader.is_at_end()? {
        keys.version_offset = sections::decode(reader, VERSIONS, Reader::value)?;
    }
    Ok(())
}

pub fn decode_format2(bytes: &[u8]) -> io::Result<(Keys, Sessions<Done>)> {
    let ((store, old), mut keys, mut sessions) =
        (decode_store(bytes)?, Keys::default(), Sessions::default());
    for (key, value, version) in store.versions() {
        keys.change(key, |store| store.restore(key, value.into(), version));
    }
    for (client, number, answer) in old.iter() {
        let caller = Caller { client: client.0.into(), number: number.0 };
        let done = Done { answer: answer.clone(), version: 0, index: old.last_used(client) };
        sessions.remember(caller, done, FORMAT2_SESSIONS_MAX);
    }
    Ok((keys, sessions))
}

fn decode_store(bytes: &[u8]) -> io::Result<(Store, kv::Sessions)> {
    kv::snapshot::decode(bytes).ok_or_else(|| invalid("its keys cannot be decoded"))
}
