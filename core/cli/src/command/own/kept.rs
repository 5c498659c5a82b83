//! The folder in which a hunt keeps its findings and their traces.

use crate::command::input;
use kvraft_debugger::hunt::search::Kept;
use std::fs;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

pub const FOLDER: &str = "kvraft-hunt";
pub const LIST: &str = "findings.json";

/// What a reader must know of a kept trace.
pub const AS_IT_WAS: &str =
    "A kept trace shows your code as it was then; `kvraft-lab hunt` tests your present code.";

/// A hunt of several labs has a folder for each, such as `kvraft-hunt/kvsrv1/lock`.
const DEPTH_MAX: u32 = 4;

pub struct KeptFinding {
    pub number: u64,
    /// The word in the brackets of its report.
    pub name: String,
    pub trace: PathBuf,
}

/// A module names its kinds of findings itself, so they must not lead out of the folder.
pub fn trace_in(folder: &Path, name: &str) -> PathBuf {
    let is_plain = |c: &char| c.is_ascii_alphanumeric() || *c == '-';
    folder.join(name.chars().filter(is_plain).take(100).collect::<String>() + ".jsonl")
}

/// Reads the list of a folder. It is empty if there is none.
pub fn read(folder: &Path) -> Result<Kept, String> {
    let path = folder.join(LIST);
    let kept = match input::read_text(&path, input::DOCUMENT_MAX) {
        Err(error) if error.kind() == ErrorKind::NotFound => return Ok(Kept::default()),
        Err(error) => Err(error.to_string()),
        Ok(text) => Kept::read(&text),
    };
    kept.map_err(|why| format!("{}: {}.", path.display(), why.trim_end_matches('.')))
}

/// The findings in a hunt's folder, or in the folder in which the hunt ran. It fails if there are none.
pub fn findings_in(folder: &Path) -> Result<Vec<KeptFinding>, String> {
    let inner = folder.join(FOLDER);
    let mut all = Vec::new();
    collect(if inner.is_dir() { &inner } else { folder }, DEPTH_MAX, &mut all)?;
    if all.is_empty() {
        return Err(format!("No hunt has kept a finding in {}.", folder.display()));
    }
    Ok(all)
}

fn collect(folder: &Path, depth: u32, all: &mut Vec<KeptFinding>) -> Result<(), String> {
    all.extend(read(folder)?.kinds().map(|(number, kind, name)| KeptFinding {
        number,
        name: name.to_owned(),
        trace: trace_in(folder, &format!("{number}-{kind}")),
    }));
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    let folders = entries.filter(|it| depth > 0 && it.file_type().is_ok_and(|it| it.is_dir()));
    let mut folders: Vec<_> = folders.map(|it| it.path()).collect();
    folders.sort();
    folders.iter().try_for_each(|inner| collect(inner, depth - 1, all))
}
