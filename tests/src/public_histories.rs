//! Finds the public histories of Jepsen and Porcupine, which are not part of the repository. The
//! guide on testing says where to get them.

use std::io::Write;
use std::path::{Path, PathBuf};

/// The variable that names their folder.
pub const VARIABLE: &str = "KVRAFT_HISTORIES";

/// Their folder: the one that [`VARIABLE`] names, which must exist, or `../shared/histories` beside
/// the checkout. If there is none, says that they are skipped.
pub fn folder(checkout: &Path) -> Option<PathBuf> {
    if let Some(named) = std::env::var_os(VARIABLE).filter(|named| !named.is_empty()) {
        let folder = checkout.join(named);
        assert!(folder.is_dir(), "{VARIABLE} names {}, which is no folder", folder.display());
        return Some(folder);
    }
    let beside = checkout.join("../shared/histories");
    if !beside.is_dir() {
        // Unlike `eprintln!`, this is also shown for a test that passes.
        let _ = writeln!(
            std::io::stderr(),
            "skipped the public histories: there is no ../shared/histories, and {VARIABLE} is not set"
        );
    }
    beside.is_dir().then_some(beside)
}

/// The texts in one of its folders, sorted by name.
pub fn texts(folder: &Path) -> Vec<String> {
    let entries = std::fs::read_dir(folder).expect("the histories have this folder");
    let mut paths: Vec<PathBuf> = entries.flatten().map(|entry| entry.path()).collect();
    paths.sort();
    paths.iter().map(|path| std::fs::read_to_string(path).expect("they are text")).collect()
}
