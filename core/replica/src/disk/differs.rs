//! The note that a server's state differs from that of a majority. Without it, a restarted server would
//! give wrong answers until the next comparison.
//!
//! Its first line is a sentence. Each further line is a place that differs, as a hexadecimal hash.
//! Releases 0.1.5 and 0.1.6 wrote only the sentence.

use super::cursor::Cursor;
use super::files;
use super::folder::Folder;
use crate::digest::Places;
use std::io;

const FILE: &str = "state-differs";

/// More than the lines of all places of a digest.
const BYTES_MAX: u64 = 64 << 10;

#[derive(Debug, PartialEq, Eq)]
pub struct Note {
    pub sentence: String,
    pub places: Places,
}

/// Replaces the note. Without a note, it removes the file.
pub fn write(folder: &dyn Folder, note: Option<&Note>) -> io::Result<()> {
    let Some(Note { sentence, places }) = note else { return remove(folder) };
    let text = places.iter().fold(sentence.clone(), |text, place| text + &format!("\n{place:x}"));
    files::replace(folder, FILE, |draft| draft.append(text.as_bytes())).map(drop)
}

/// The note lets another program apply the log again, so it must not return after a power loss.
fn remove(folder: &dyn Folder) -> io::Result<()> {
    let removed = match folder.remove(FILE) {
        Err(error) if error.kind() != io::ErrorKind::NotFound => Err(error),
        Ok(()) | Err(_) => folder.sync(),
    };
    removed.map_err(|error| files::cannot("remove", &folder.path().join(FILE), &error))
}

pub fn read(folder: &dyn Folder) -> io::Result<Option<Note>> {
    let Some(file) = files::open(folder, FILE)? else { return Ok(None) };
    let bytes = Cursor(&*file, 0).read_up_to(BYTES_MAX)?;
    let text = String::from_utf8_lossy(&bytes);
    let mut lines = text.lines();
    let sentence = lines.next().unwrap_or_default().into();
    let places = lines.filter_map(|line| u64::from_str_radix(line, 16).ok()).collect();
    Ok(Some(Note { sentence, places }))
}
