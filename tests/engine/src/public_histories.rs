//! Finds the public histories of Jepsen and Porcupine, which are not part of the repository. The
//! guide on testing says where to get them.

use std::io::Write;
use std::path::{Path, PathBuf};

/// The variable that names their folder.
pub const VARIABLE: &str = "KVRAFT_HISTORIES";

/// The folder that [`VARIABLE`] names, which must exist. Without one, says that they are skipped.
pub fn folder(checkout: &Path) -> Option<PathBuf> {
    let Some(named) = std::env::var_os(VARIABLE).filter(|named| !named.is_empty()) else {
        // Unlike `eprintln!`, this is also shown for a test that passes.
        let _ = writeln!(std::io::stderr(), "skipped the public histories: {VARIABLE} is not set");
        return None;
    };
    let folder = checkout.join(named);
    assert!(folder.is_dir(), "{VARIABLE} names {}, which is no folder", folder.display());
    Some(folder)
}

/// The texts in one of its folders, sorted by name.
pub fn texts(folder: &Path) -> Vec<String> {
    let entries = std::fs::read_dir(folder).expect("the histories have this folder");
    let mut paths: Vec<PathBuf> = entries.flatten().map(|entry| entry.path()).collect();
    paths.sort();
    paths.iter().map(|path| std::fs::read_to_string(path).expect("they are text")).collect()
}
