//! Opens the files that the command reads.

use flate2::read::MultiGzDecoder;
use kvraft_store::text;
use std::fs::File;
use std::io::{self, Cursor, ErrorKind, Read};
use std::path::Path;

/// The first bytes of a file that is packed with gzip.
const GZIP: &[u8] = b"\x1f\x8b";

/// Whether two paths lead to one file that exists.
pub fn is_same(one: &Path, other: &Path) -> bool {
    one.canonicalize().is_ok_and(|one| other.canonicalize().is_ok_and(|other| one == other))
}

/// Opens a file, or standard input for `-`. A file that is packed with gzip is unpacked while it is
/// read, so the limits of its reader apply to the unpacked bytes.
pub fn open(path: &Path) -> io::Result<Box<dyn Read>> {
    let mut file: Box<dyn Read> =
        if path.as_os_str() == "-" { Box::new(io::stdin()) } else { Box::new(File::open(path)?) };
    let mut first = Vec::new();
    file.by_ref().take(GZIP.len() as u64).read_to_end(&mut first)?;
    let (is_packed, whole) = (first == GZIP, Box::new(Cursor::new(first).chain(file)));
    Ok(if is_packed { Box::new(Unpacked(MultiGzDecoder::new(whole))) } else { whole })
}

/// The maximum size of a scenario, a challenge, or a file of links, in bytes.
pub const DOCUMENT_MAX: usize = kvraft_sim::scenario::BYTES_MAX;

/// Reads a whole file like [`open`], and stops with an error as soon as it has more than `most`
/// bytes.
pub fn read(path: &Path, most: usize) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    open(path)?.take(most as u64 + 1).read_to_end(&mut bytes)?;
    if bytes.len() > most {
        let words = format!("The file is larger than {} MiB, the limit for its kind.", most >> 20);
        return Err(io::Error::new(ErrorKind::FileTooLarge, words));
    }
    Ok(bytes)
}

/// The same for a file that must be a valid text.
pub fn read_text(path: &Path, most: usize) -> io::Result<String> {
    let not_text = |error| io::Error::new(ErrorKind::InvalidData, error);
    text::decode(&read(path, most)?).map(String::from).map_err(not_text)
}

/// The same for a log or a source file, in which invalid bytes become U+FFFD.
pub fn read_lossy(path: &Path, most: usize) -> io::Result<String> {
    Ok(text::decode_lossy(&read(path, most)?).into_owned())
}

/// The content of a gzip file. Its errors say that the packing is at fault, not the content.
struct Unpacked(MultiGzDecoder<Box<dyn Read>>);

impl Read for Unpacked {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        self.0.read(buffer).map_err(|error| {
            if ![ErrorKind::UnexpectedEof, ErrorKind::InvalidInput].contains(&error.kind()) {
                return error;
            }
            let words = "The gzip file is corrupt or cut off; pack it again.";
            io::Error::new(ErrorKind::InvalidData, words)
        })
    }
}
