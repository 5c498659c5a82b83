//! The digest of a server's last comparison. After a crash, the next start applies the log again, perhaps
//! with another program. It must then reach a state that agrees with this digest.
//!
//! A file that is missing or damaged proves nothing.

use super::cursor::Cursor;
use super::files::{self, refused};
use super::folder::Folder;
use crate::codec::to_bytes;
use crate::digest::{Digest, METHOD, RECHECK_PAUSE};
use crate::failure::Cause;
use crate::reader::Reader;
use crate::sections;
use crate::service::{Data, Service};
use kvraft_engine::types::EntryId;
use std::io;
use std::path::PathBuf;

pub const FILE: &str = "state-digest";
const MAGIC: [u8; 8] = *b"KVDGST-1";

pub struct LastDigest {
    /// The last entry that the state had.
    pub entry: EntryId,
    digest: Digest,
    folder: PathBuf,
}

/// `seal` is that of the folder's identity.
pub fn write(folder: &dyn Folder, seal: u64, entry: EntryId, digest: &Digest) -> io::Result<()> {
    let bytes = sections::to_bytes(MAGIC, to_bytes(&(seal, METHOD, entry, digest)));
    files::replace(folder, FILE, |draft| draft.append(&bytes)).map(drop)
}

impl LastDigest {
    pub fn read(folder: &dyn Folder, seal: u64) -> Option<Self> {
        let file = files::open(folder, FILE).ok()??;
        let (found_seal, method, entry, digest): (u64, u32, _, _) =
            sections::decode(&mut Reader::new(Cursor(&*file, 0)), MAGIC, Reader::value).ok()?;
        let folder = folder.path().to_owned();
        ((found_seal, method) == (seal, METHOD)).then_some(Self { entry, digest, folder })
    }

    /// Fails if the state after the same entry differs, also after a recheck.
    pub fn require_agreement<S: Service>(&self, data: &S::Data) -> io::Result<()> {
        let Some((mut replayed, recheck)) = data.digester()() else { return Ok(()) };
        replayed.leave_out(&data.unsteady_places());
        if replayed.agrees(&self.digest) == Some(false) {
            std::thread::sleep(RECHECK_PAUSE);
            let varying = recheck().map(|later| replayed.changed_in(&later));
            replayed.leave_out(&varying.unwrap_or_default());
        }
        if replayed.agrees(&self.digest) != Some(false) {
            return Ok(());
        }
        let why = format!(
            "had another state after entry {} than this program reaches from its log, so acknowledged \
             results would change. The server was not stopped cleanly, and `apply` has changed or is not \
             deterministic. Start the program that ran before, end it with `Replica::stop`, and then \
             start this one. To accept the other state instead, delete {}",
            self.entry.index.0,
            self.folder.join(FILE).display()
        );
        Err(refused(Cause::OtherProgram, &self.folder, why))
    }
}
