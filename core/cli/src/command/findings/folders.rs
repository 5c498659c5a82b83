//! Finds the file of a place on this machine, so that an editor can follow its path.

use kvraft_debugger::evidence::SourceFile;
use kvraft_store::text::decode_lossy;
use std::collections::BTreeSet;
use std::path::{Component, Path, PathBuf};
use std::{env, fs};

/// The variable in which the tap names the folder of the tests.
const TAP_FOLDER: &str = "KVRAFT_TAP_FOLDER";

/// The maximum number of folders that are searched below one.
const FOLDERS_MAX: usize = 200;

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

    /// The file with this name that has the most lines of the trace's source, if that is nearly all; or else
    /// the first with this name in the folders themselves. Nothing of it is printed, because a trace may come from
    /// somebody else.
    pub(super) fn find(
        &self,
        name: &str,
        number: u32,
        source: Option<&SourceFile>,
    ) -> Option<Found> {
        Path::new(name).is_relative().then_some(())?;
        let is_file =
            |path: &PathBuf| path.metadata().is_ok_and(|it| it.is_file() && it.len() <= SIZE_MAX);
        let read = |path: &Path| decode_lossy(&fs::read(path).unwrap_or_default()).into_owned();
        let likeness = |path: PathBuf, source: &SourceFile| {
            let text = read(&path);
            let lines: BTreeSet<_> = text.lines().collect();
            let missing = source.lines().filter(|(_, line)| !lines.contains(line)).count();
            (10 * missing < source.lines().count()).then_some((missing, path))
        };
        let mut direct = self.0.iter().map(|folder| folder.join(name));
        let roots = self.0.iter().flat_map(|it| [it.clone(), it.join(".."), it.join("src")]);
        let near = roots.flat_map(with_subfolders).map(|folder| folder.join(name));
        let all = direct.clone().chain(near).filter(is_file);
        let best = all.filter_map(|path| likeness(path, source?)).min_by_key(|it| it.0);
        let path = best.map(|(_, path)| path).or_else(|| direct.find(is_file))?;
        let differs =
            |line| read(&path).lines().nth(number.saturating_sub(1) as usize) != Some(line);
        let has_changed = source.and_then(|source| source.line(number)).is_some_and(differs);
        Some(Found { path: from_here(&path).unwrap_or(path), has_changed })
    }
}

/// A folder and two levels below it, such as `src/kvraft1/rsm`, the upper level first.
fn with_subfolders(root: PathBuf) -> Vec<PathBuf> {
    let below = |folder: &PathBuf| {
        let entries = fs::read_dir(folder).into_iter().flatten().flatten().take(FOLDERS_MAX);
        let entries = entries.filter(|it| it.file_type().is_ok_and(|kind| kind.is_dir()));
        entries.map(|it| it.path()).collect::<BTreeSet<_>>()
    };
    let children = below(&root);
    let all = [root].into_iter().chain(children.clone()).chain(children.iter().flat_map(below));
    all.take(FOLDERS_MAX).collect()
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
