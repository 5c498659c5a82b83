//! Numbers that differ between servers and between starts.

use std::io;

/// A number from the system's generator.
pub fn number() -> io::Result<u64> {
    getrandom::u64().map_err(|error| io::Error::other(format!("no random numbers: {error}")))
}
