//! The file `program`, which names the program that has last run on a folder.
//!
//! That program may have acknowledged any command in the log, also one that this server has not applied,
//! or does not know to be committed. So only the same program may apply the commands after the snapshot.
//! A clean stop usually leaves none. A server that stops without a majority keeps its last commands, even
//! if it leads: a later leader may have committed them.
//!
//! A folder of 0.2.0 or earlier has no such file, and any program may use it.

use super::cursor::Cursor;
use super::files::{self, refused};
use super::folder::Folder;
use crate::failure::Cause;
use crate::program::Program;
use crate::proposal::Logged;
use kvraft_engine::raft::{Durable, Payload};
use std::io;

pub const FILE: &str = "program";

/// Release 0.2.0 kept a digest of the state in this file, for the same purpose.
const EARLIER_FILE: &str = "state-digest";

/// A server calls this before it applies or stores a command.
pub fn write(folder: &dyn Folder, program: &Program) -> io::Result<()> {
    let line = match program {
        Program::Known(line) => line,
        Program::Unknown(_) => "unknown",
    };
    files::replace(folder, FILE, |draft| draft.append(line.as_bytes()))?;
    files::remove(folder, |name| name == EARLIER_FILE);
    Ok(())
}

/// Fails if `program` would apply commands of another program. `advice` says how to use the earlier one.
pub fn require_same<P: Logged>(
    folder: &dyn Folder,
    durable: &Durable<P>,
    program: &Program,
    advice: &str,
) -> io::Result<()> {
    let has_commands = (durable.log.iter())
        .any(|entry| matches!(&entry.payload, Payload::Command(it) if it.as_write().is_some()));
    let Some(file) = files::open(folder, FILE)?.filter(|_| has_commands) else { return Ok(()) };
    let whose = match program {
        Program::Known(line) => {
            let found = Cursor(&*file, 0).read_up_to(line.len() as u64 + 1);
            if found.is_ok_and(|found| found == line.as_bytes()) {
                return Ok(());
            }
            "another program has run on it".into()
        }
        Program::Unknown(why) => format!(
            "it is unknown whether the same program has run on it, because this one cannot read its \
             executable: {why}"
        ),
    };
    let why = format!(
        "has commands that are in no snapshot, as after a crash, and {whose}. Applying them again could \
         change acknowledged results. {advice}. Or, if `apply` is unchanged, set \
         `Options::is_apply_unchanged`"
    );
    Err(refused(Cause::OtherProgram, folder.path(), why))
}
