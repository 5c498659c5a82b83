//! A sector that cannot be read is damage like any other, so it is read as wrong bytes.

use super::folder::File;
use std::io;

/// A disk reads or writes this many bytes at once, or none of them.
pub const SECTOR: usize = 512;

/// No checksum fits these bytes, and unlike zeros they do not look like a write that never happened.
const FILLING: u8 = 0xFF;

/// The codes of a failed medium: EIO and, from file systems with checksums, EBADMSG and EUCLEAN. On
/// Windows: ERROR_CRC, ERROR_READ_FAULT, ERROR_IO_DEVICE and ERROR_FILE_CORRUPT.
pub const CODES: &[i32] = if cfg!(windows) {
    &[23, 30, 1117, 1392]
} else if cfg!(target_os = "linux") {
    &[5, 74, 117]
} else {
    &[5]
};

/// Like [`File::read_at`], for a file that may have such sectors.
pub fn read_at(file: &dyn File, at: u64, bytes: &mut [u8]) -> io::Result<usize> {
    let is_unreadable =
        |error: &io::Error| error.raw_os_error().is_some_and(|it| CODES.contains(&it));
    match file.read_at(at, bytes) {
        Err(error) if is_unreadable(&error) => {}
        outcome => return outcome,
    }
    let left = (SECTOR as u64 - at % SECTOR as u64).min(file.length()?.saturating_sub(at));
    let count = bytes.len().min(usize::try_from(left).expect("a sector is small"));
    match file.read_at(at, &mut bytes[..count]) {
        Err(error) if is_unreadable(&error) => {
            log::debug!("the sector at byte {at} of a file cannot be read: {error}");
            bytes[..count].fill(FILLING);
            Ok(count)
        }
        outcome => outcome,
    }
}
