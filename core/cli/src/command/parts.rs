//! `kvraft-lab check --join`: the files of single servers as one run, or those of single clients as one history.

use super::content::{self, Content, Failure};
use super::input;
use kvraft_debugger::evidence::{Evidence, Limits, Parts, Reader};
use kvraft_sim::history::Parsed;
use std::path::{Path, PathBuf};

/// The line for files that were judged one by one, though they belong together.
pub const HINT: &str = "Each of these runs has only one server, so no server was held against \
    another. If they are one cluster, check them with `--join`.";

/// The line for histories that have the same keys, and were judged one by one.
pub const RERUNS: &str = "Each history was checked as a separate run. If one continues another, put \
    their calls into one file.";

/// Reads the files as one. An error has the file that caused it, unless it is the whole.
pub fn read(files: &[PathBuf], mut reader: Reader) -> Result<Evidence, (Option<&Path>, Failure)> {
    let most = usize::try_from(Limits::default().bytes).unwrap_or(usize::MAX);
    let mut parts = Parts::default();
    for file in files {
        let mut add =
            || Ok(parts.add(&file.display().to_string(), &input::read_lossy(file, most)?)?);
        add().map_err(|failure| (Some(&**file), failure))?;
    }
    let read = reader.text(&parts.join()).and_then(|()| reader.end());
    read.map_err(|error| (None, error.into()))
}

/// Reads histories as one. An error has the file that caused it.
pub fn read_histories(files: &[PathBuf]) -> Result<Parsed, (&Path, Failure)> {
    let refusal = |words: &str| Failure::File(words.to_owned());
    let read = |file: &Path| match content::read(file, Reader::default())? {
        Content::History(it) if it.can_be_joined() || files.len() == 1 => Ok(*it),
        Content::History(_) => Err(refusal(
            "`--join` needs the times of a common clock, which only JSON Lines have. Put all calls \
             into one file, in the order of their times.",
        )),
        Content::Evidence(_) => {
            Err(refusal("`--join` takes either histories, or traces and logs."))
        }
    };
    let mut all = Vec::new();
    for file in files {
        all.push((file.display().to_string(), read(file).map_err(|it| (&**file, it))?));
    }
    Ok(Parsed::joined(all).expect("the command needs a file"))
}

/// Why a history that seems to be a part of another has no verdict.
pub fn why_not_alone(parsed: &Parsed) -> String {
    let how = if parsed.can_be_joined() { "add `--join`" } else { "put their calls into one file" };
    format!(
        "another of the files has calls on the same keys. If they are one history, {how}; else \
         check each alone"
    )
}
