//! The note that a server which would lead alone is known with another folder. Without it, a restarted
//! server would lead beside its cluster until the next peer dials.

use super::files::{self, refused};
use super::folder::Folder;
use crate::failure::Cause;
use kvraft_engine::types::NodeId;
use std::io;

/// The file's name ends with the server's id, so that a server with another id can have the folder.
pub const PREFIX: &str = "lost-folder-";

pub const ADVICE: &str = "A server that has lost its data must not return under its old id: give it a \
                          new id, and replace the old one by it";

fn name(id: NodeId) -> String {
    format!("{PREFIX}{}", id.0)
}

pub fn write(folder: &dyn Folder, id: NodeId, sentence: &str) -> io::Result<()> {
    files::replace(folder, &name(id), |draft| draft.append(sentence.as_bytes())).map(drop)
}

pub fn is_noted(folder: &dyn Folder, id: NodeId) -> io::Result<bool> {
    Ok(files::open(folder, &name(id))?.is_some())
}

pub fn require_none(folder: &dyn Folder, id: NodeId) -> io::Result<()> {
    if !is_noted(folder, id)? {
        return Ok(());
    }
    let why = format!(
        "notes that a peer knows {id} with other data. {ADVICE}. If that peer was of another cluster, \
         or you have put the right data back, delete this file"
    );
    Err(refused(Cause::FolderLost, &folder.path().join(name(id)), why))
}
