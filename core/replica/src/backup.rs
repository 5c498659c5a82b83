//! The file of a backup: `KVBACK-1`, a [`Summary`], the state as in a snapshot, and the SHA-256 of
//! all that.

use crate::codec::{invalid, to_bytes};
use crate::disk::cursor::Cursor;
use crate::disk::folder::File;
use crate::machine::{Image, Machine};
use crate::reader::Reader;
use crate::service::{Data, Extent, Purpose, Service};
use kvraft_engine::types::LogIndex;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};
use std::io::{self, Read};

const MAGIC: &[u8] = b"KVBACK-1";
const HASH_BYTES: u64 = 32;

#[derive(Serialize, Deserialize)]
pub struct Summary {
    /// The backup has the state after this entry.
    pub index: LogIndex,
    /// The number of items in the data, such as keys; 0 if the service does not count any.
    pub count: usize,
}

/// The state of one moment. The machine may change while it is encoded.
pub struct Backup<S: Service>(Summary, Image<S>);

impl<S: Service> Backup<S> {
    pub fn of(machine: &Machine<S>, index: LogIndex) -> Self {
        Self(Summary { index, count: machine.data.count() }, machine.image())
    }

    /// Its bytes, part by part.
    pub fn encode(self) -> io::Result<impl Iterator<Item = Vec<u8>> + Send + use<S>> {
        let state = self.1.encode(Purpose::Backup)?;
        let parts = [[MAGIC, &to_bytes(&self.0)].concat()].into_iter().chain(state);
        Ok(parts.map(Some).chain([None]).scan(Sha256::new(), |hash, part| {
            Some(
                part.inspect(|part| hash.update(part))
                    .unwrap_or_else(|| hash.finalize_reset().to_vec()),
            )
        }))
    }
}

/// Fails unless this program can restore the file.
pub fn check<S: Service>(file: &dyn File) -> io::Result<Summary> {
    let (summary, mut state) = open::<S>(file)?;
    Machine::<S>::decode(Vec::new(), &mut state, Extent::Nothing)?;
    Ok(summary)
}

/// Checks the checksum of a file. Returns its summary, and a reader of its state.
pub fn open<S: Service>(file: &dyn File) -> io::Result<(Summary, Reader<'_>)> {
    match &Cursor(file, 0).read_up_to(MAGIC.len() as u64)?[..] {
        MAGIC => {}
        [b'K', b'V', b'B', b'A', b'C', b'K', b'-', b'2'..=b'9'] => {
            return Err(invalid("it was written by a later version of this program: use that one"));
        }
        _ => return Err(invalid(format!("it is no backup; `{}` writes one", S::BACKUP))),
    }
    let length = file.length()?.saturating_sub(HASH_BYTES);
    let (mut content, mut hash, mut piece) =
        (Cursor(file, 0).take(length), Sha256::new(), vec![0; 1 << 16]);
    while let count @ 1.. = content.read(&mut piece)? {
        hash.update(&piece[..count]);
    }
    if Cursor(file, length).read_up_to(HASH_BYTES)? != hash.finalize()[..] {
        return Err(invalid("the backup is damaged or incomplete: its checksum is wrong"));
    }
    let mut reader = Reader::new(Cursor(file, 0).take(length));
    reader.take(MAGIC.len())?;
    Ok((reader.value()?, reader))
}
