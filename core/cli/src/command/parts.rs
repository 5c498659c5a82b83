//! `kvraft-lab check --join`: the files of single servers as one run.

use super::content::Failure;
use super::input;
use kvraft_debugger::evidence::{Evidence, Limits, Parts, Reader};
use std::path::{Path, PathBuf};

/// The line for files that were judged one by one, though they belong together.
pub const HINT: &str = "Each of these runs has only one server, so no server was held against \
    another. If they are one cluster, check them with `--join`.";

/// Reads the files as one. An error has the file that caused it, unless it is the whole.
pub fn read(files: &[PathBuf], mut reader: Reader) -> Result<Evidence, (Option<&Path>, Failure)> {
    let most = usize::try_from(Limits::default().bytes).unwrap_or(usize::MAX);
    let mut parts = Parts::default();
    for file in files {
        let mut add = || Ok(parts.add(&file.display().to_string(), &input::read(file, most)?)?);
        add().map_err(|failure| (Some(&**file), failure))?;
    }
    let read = reader.bytes(parts.join().as_bytes()).and_then(|()| reader.end());
    read.map_err(|error| (None, error.into()))
}
