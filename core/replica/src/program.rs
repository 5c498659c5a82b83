//! Tells the programs of a user apart, by their executables.

use crate::service::Service;
use std::fs::File;
use std::io::{self, BufRead, BufReader};
use std::sync::LazyLock;

/// Two processes with the same known program apply commands in the same way.
#[derive(Clone, Debug)]
pub enum Program {
    /// A line of text that any change of the program changes.
    Known(String),
    /// Its executable cannot be read, for this reason. It is the same as no program, not even as itself.
    Unknown(String),
}

static EXECUTABLE: LazyLock<io::Result<String>> = LazyLock::new(hash_executable);

impl Program {
    /// The program of this process, with the type of its state machine: one executable may have several.
    /// None for the store, whose commands have the same effect in every release.
    pub fn of_process<S: Service>() -> Option<Self> {
        S::IS_OF_USER.then(|| match &*EXECUTABLE {
            Ok(hash) => Self::Known(format!("{hash} {:?}", S::default())),
            Err(error) => Self::Unknown(error.to_string()),
        })
    }
}

/// The length and the CRC-32. They must only notice a new build, and a cryptographic hash would delay
/// each start of a debug build by seconds.
fn hash_executable() -> io::Result<String> {
    // On Linux, this path leads to the running file even if a new release has taken its name.
    let path =
        if cfg!(target_os = "linux") { "/proc/self/exe".into() } else { std::env::current_exe()? };
    let mut file = BufReader::with_capacity(1 << 20, File::open(path)?);
    let (mut hash, mut length) = (crc32fast::Hasher::new(), 0);
    while let piece @ [_, ..] = file.fill_buf()? {
        hash.update(piece);
        let count = piece.len();
        length += count;
        file.consume(count);
    }
    Ok(format!("{length}-{:08x}", hash.finalize()))
}
