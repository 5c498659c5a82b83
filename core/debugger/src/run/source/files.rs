//! The source files that a trace carries. Traces can be joined end to end, so a file may come in
//! several versions, and each run has its own.

use super::{Item, split_place};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// The maximum number of lines of source that are kept, in all files and versions.
const LINES_MAX: usize = 1_000_000;

/// The maximum number of files that are kept. Their versions are not counted.
const FILES_MAX: usize = 1000;

/// The maximum number of functions that are kept of a file.
pub(crate) const FUNCTIONS_MAX: usize = 10_000;

/// A source file, or excerpts of it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct SourceFile {
    /// Its name, as in places.
    pub name: String,
    /// Its functions, as far as they are known.
    pub functions: Vec<Function>,
    /// Whether it has all of its lines.
    pub is_whole: bool,
    lines: BTreeMap<u32, Box<str>>,
    /// Empty if the trace does not have it.
    pub(crate) flow: Vec<Item>,
}

/// A function in a source file.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Function {
    /// Such as `Raft.AppendEntries`.
    pub name: String,
    /// The name of its file.
    pub file: String,
    /// Its first line.
    pub first: u32,
    /// Its last line.
    pub last: u32,
}

impl Function {
    /// The innermost of some functions around a line.
    pub(crate) fn around(functions: &[Self], line: u32) -> Option<&Self> {
        let around = functions.iter().filter(|one| (one.first..=one.last).contains(&line));
        around.min_by_key(|one| one.last - one.first)
    }
}

/// The lines around a place.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Excerpt<'a> {
    /// The name of the file.
    pub file: &'a str,
    /// The line of the place. It is among `lines`.
    pub marked: u32,
    /// The lines, with their numbers. They follow each other.
    pub lines: Vec<(u32, &'a str)>,
}

impl SourceFile {
    /// The maximum number of bytes in the name of a file that has functions or lines that ran, or
    /// joins a run.
    pub(crate) const NAME_MAX: usize = 300;

    /// A whole file, or with `from` an excerpt that begins at that line.
    pub(crate) fn new(name: &str, text: &str, from: Option<u32>) -> Self {
        let lines = text.lines().map(Box::from);
        let lines = (from.unwrap_or(1)..=u32::MAX).zip(lines).take(LINES_MAX + 1).collect();
        Self { name: name.to_owned(), is_whole: from.is_none(), lines, ..Self::default() }
    }

    /// Takes the lines of another excerpt.
    pub(crate) fn add_lines(&mut self, other: Self) {
        self.lines.extend(other.lines);
    }

    /// The text of a line, counted from 1, without its line break.
    pub fn line(&self, number: u32) -> Option<&str> {
        self.lines.get(&number).map(|line| &**line)
    }

    /// The lines that it has, with their numbers.
    pub fn lines(&self) -> impl Iterator<Item = (u32, &str)> {
        self.lines.iter().map(|(number, line)| (*number, &**line))
    }
}

#[derive(Clone, Debug)]
struct Version {
    /// Its line in the trace.
    line: u32,
    file: SourceFile,
}

/// All source of a trace.
#[derive(Clone, Debug, Default)]
pub(crate) struct Shelf {
    /// The versions of each file, in the order of the trace. No list is empty.
    files: BTreeMap<String, Vec<Version>>,
    /// The number of lines in all of them.
    lines: usize,
    /// The files that have joined each run later, by the run's last line.
    joined: BTreeMap<u32, BTreeMap<String, Arc<SourceFile>>>,
    /// The last line of the trace that is an event.
    pub end: u32,
}

impl Shelf {
    /// Keeps the file in a line of the trace. An excerpt joins those since the line `joins`.
    pub fn add(&mut self, line: u32, mut file: SourceFile, joins: u32) {
        if self.files.len() >= FILES_MAX && !self.files.contains_key(&file.name) {
            return;
        }
        let versions = self.files.entry(file.name.clone()).or_default();
        if versions.last().is_some_and(|last| last.file.is_whole && last.file == file) {
            return;
        }
        // Even without its lines, a version ends the one before it.
        if self.lines + file.lines.len() > LINES_MAX {
            file = SourceFile { name: file.name, ..SourceFile::default() };
        }
        self.lines += file.lines.len();
        match versions.last_mut() {
            Some(last) if !last.file.is_whole && !file.is_whole && joins <= last.line => {
                last.file.lines.extend(file.lines);
                last.file.functions.extend(file.functions);
                last.file.functions.truncate(FUNCTIONS_MAX);
            }
            Some(_) | None => versions.push(Version { line, file }),
        }
    }

    /// Gives a file to the run that ends at this line. If the trace has the whole of it, that one stays.
    pub fn join(&mut self, until: u32, file: Arc<SourceFile>) {
        if !self.until(until).own(&file.name).is_some_and(|own| own.is_whole) {
            self.joined.entry(until).or_default().insert(file.name.clone(), file);
        }
    }

    /// The names of the trace's own files.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.files.keys().map(String::as_str)
    }

    /// The source of the run that ends at this line of the trace.
    pub fn until(&self, until: u32) -> Sources<'_> {
        Sources { shelf: self, until }
    }
}

/// The source of one run.
#[derive(Clone, Copy, Debug)]
pub struct Sources<'a> {
    shelf: &'a Shelf,
    /// The last line of the run.
    until: u32,
}

impl<'a> Sources<'a> {
    /// A file of the trace itself: its last version before the end of the run, or else one after all
    /// runs. A place may name the package of a file that the trace has without it.
    pub(crate) fn own(&self, name: &str) -> Option<&'a SourceFile> {
        let files = &self.shelf.files;
        let versions = files.get(name).or_else(|| files.get(name.rsplit_once('/')?.1))?;
        let before = &versions[..versions.partition_point(|version| version.line <= self.until)];
        let after_all = versions.last().filter(|last| self.shelf.end < last.line);
        before.last().or(after_all).map(|version| &version.file)
    }

    /// Its files, by name.
    pub fn files(&self) -> Vec<&'a SourceFile> {
        let joined = self.shelf.joined.get(&self.until).into_iter().flat_map(BTreeMap::keys);
        let names: BTreeSet<_> = self.shelf.files.keys().chain(joined).collect();
        names.into_iter().filter_map(|name| self.file(name)).collect()
    }

    /// The file with this name.
    pub fn file(&self, name: &str) -> Option<&'a SourceFile> {
        let joined = self.shelf.joined.get(&self.until).and_then(|files| files.get(name));
        joined.map(|file| &**file).or_else(|| self.own(name))
    }

    /// The text of a line, counted from 1.
    pub fn line(&self, file: &str, number: u32) -> Option<&'a str> {
        self.file(file)?.line(number)
    }

    /// The line of a place, with up to `around` lines before it and after it.
    pub fn excerpt(&self, place: &str, around: u32) -> Option<Excerpt<'a>> {
        let (name, marked) = split_place(place)?;
        let file = self.file(name).filter(|file| file.line(marked).is_some())?;
        let numbered = |number| Some((number, file.line(number)?));
        let before = (marked.saturating_sub(around)..marked).rev().map_while(numbered);
        let first = before.last().map_or(marked, |(number, _)| number);
        let lines = (first..=marked.saturating_add(around)).map_while(numbered).collect();
        Some(Excerpt { file: &file.name, marked, lines })
    }

    /// The innermost function around a place.
    pub fn function_at(&self, place: &str) -> Option<&'a Function> {
        let (name, line) = split_place(place)?;
        Function::around(&self.file(name)?.functions, line)
    }

    /// The first function with this name.
    pub fn function_named(&self, name: &str) -> Option<&'a Function> {
        let mut functions = self.files().into_iter().flat_map(|file| &file.functions);
        functions.find(|function| function.name == name)
    }
}
