//! The file that says that a server's state has differed from those of the others. Without it, a
//! restarted server would give wrong answers until the next comparison.

use super::cursor::Cursor;
use super::files;
use super::folder::Folder;
use std::io;

const FILE: &str = "state-differs";

pub fn write(folder: &dyn Folder, what: &str) -> io::Result<()> {
    files::replace(folder, FILE, |draft| draft.append(what.as_bytes())).map(drop)
}

/// The sentence in the file, if there is one.
pub fn read(folder: &dyn Folder) -> io::Result<Option<String>> {
    let Some(file) = files::open(folder, FILE)? else { return Ok(None) };
    Ok(Some(String::from_utf8_lossy(&Cursor(&*file, 0).read_up_to(1 << 10)?).into()))
}

pub fn error(folder: &dyn Folder, what: &str) -> io::Error {
    io::Error::other(format!(
        "{what}. Its release may apply a command differently or need a higher `SNAPSHOT_VERSION`, or \
         `apply` may not be deterministic. Correct the program; if the states are equal, turn off \
         `COMPARES_SNAPSHOTS`. Then replace this server, or delete {} to compare again",
        folder.path().join(FILE).display()
    ))
}
