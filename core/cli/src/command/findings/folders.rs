//! Finds the file of a place on this machine, so that an editor can follow its path.

use std::path::{Component, Path, PathBuf};
use std::{env, fs};

/// The variable in which the tap names the folder of the tests.
const TAP_FOLDER: &str = "KVRAFT_TAP_FOLDER";

/// The places of the course's packages, from a folder near them.
const NEIGHBOURS: [&str; 7] =
    ["..", "../raft", "../raft1", "raft", "raft1", "src/raft", "src/raft1"];

/// The maximum size of a file that is compared with a trace, in bytes.
const SIZE_MAX: u64 = 4 << 20;

/// The folders in which the source may be, the most likely first.
pub struct Folders(Vec<PathBuf>);

/// A source file on this machine.
pub struct Found {
    /// From the current folder.
    pub path: PathBuf,
    /// Whether its line differs from that in the trace.
    pub has_changed: bool,
}

impl Folders {
    /// The current folder, those of some files, and their parents: a hunt keeps its traces in a
    /// folder beside the source.
    pub fn around<'a>(files: impl IntoIterator<Item = &'a Path>) -> Self {
        let mut folders: Vec<_> = env::var_os(TAP_FOLDER).map(PathBuf::from).into_iter().collect();
        folders.push(".".into());
        for folder in files.into_iter().filter_map(Path::parent) {
            folders.extend([folder.to_owned(), folder.join("..")]);
        }
        Self(folders)
    }

    /// The file that has this text in this line, or else the first with this name. Nothing of it is
    /// printed, because a trace may come from somebody else.
    pub(super) fn find(&self, name: &str, number: u32, text: Option<&str>) -> Option<Found> {
        Path::new(name).is_relative().then_some(())?;
        let is_file =
            |path: &PathBuf| path.metadata().is_ok_and(|it| it.is_file() && it.len() <= SIZE_MAX);
        let fits = |path: &PathBuf| {
            let has_line = |text: &str| {
                let source = fs::read_to_string(path).unwrap_or_default();
                let line = source.lines().nth(number.saturating_sub(1) as usize);
                line.is_some_and(|line| line.trim_start_matches('\u{feff}') == text)
            };
            is_file(path) && text.is_some_and(has_line)
        };
        let mut direct = self.0.iter().map(|folder| folder.join(name));
        let near = self.0.iter().flat_map(|it| NEIGHBOURS.map(|near| it.join(near).join(name)));
        let (path, has_changed) = match direct.clone().chain(near).find(fits) {
            Some(path) => (path, false),
            None => (direct.find(is_file)?, text.is_some()),
        };
        Some(Found { path: from_here(&path).unwrap_or(path), has_changed })
    }
}

/// The shortest way to a file from the current folder, unless that is far away.
fn from_here(path: &Path) -> Option<PathBuf> {
    let (path, here) = (path.canonicalize().ok()?, env::current_dir().ok()?.canonicalize().ok()?);
    let relative = here.ancestors().take(3).enumerate().find_map(|(steps, folder)| {
        let up: PathBuf = std::iter::repeat_n(Component::ParentDir, steps).collect();
        Some(up.join(path.strip_prefix(folder).ok()?))
    });
    Some(relative.unwrap_or(path))
}
