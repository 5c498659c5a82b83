//! Joins a source file to the runs that name places in it.

use super::outline;
use super::words::{self, refusal};
use crate::run::file::Evidence;
use crate::run::record::What;
use crate::run::source::{Function, SourceFile, split_place};
use crate::run::test_run::TestRun;
use crate::statement::Statement;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// The maximum size of a source file that joins a run, in bytes.
pub const SOURCE_MAX: usize = 4 << 20;

/// The maximum number of its lines.
const LINES_MAX: usize = 100_000;

/// The maximum number of files that a sentence lists, and of names that one file can have.
const NAMES_MAX: usize = 8;

impl Evidence {
    /// The lines that the places of a run name, by file.
    pub(crate) fn named_lines<'a>(&'a self, run: &'a TestRun) -> BTreeMap<&'a str, BTreeSet<u32>> {
        let mut named = BTreeMap::<_, BTreeSet<_>>::new();
        let mut places = BTreeSet::from([&*run.names.request_vote, &*run.names.append_entries]);
        for (at, record) in run.records.iter().enumerate() {
            places.extend(self.place(run, at));
            if let What::Stalled(stall) = &record.what {
                places.extend(stall.waiting.iter().map(String::as_str));
                places.extend(self.cycle(run, at).iter().filter_map(|wait| wait.at.as_deref()));
            }
        }
        for path in self.paths(run) {
            places.extend(path.lock.into_iter().chain(path.writes().map(|(_, place)| place)));
            path.ran.iter().for_each(|(file, ran)| named.entry(&**file).or_default().extend(ran));
        }
        for (file, line) in places.into_iter().filter_map(split_place) {
            named.entry(file).or_default().insert(line);
        }
        named
    }

    /// The files in which a run names places, or whose source it has, in the order of their names.
    pub fn named_files(&self, run: &TestRun) -> Vec<String> {
        let sources = self.sources(run);
        let is_alias = |name: &&str| sources.file(name).is_some_and(|file| file.name != *name);
        let (aliases, named): (Vec<_>, Vec<_>) =
            self.named_lines(run).into_keys().partition(is_alias);
        let carried = sources.files().into_iter().map(|file| &*file.name);
        let all: BTreeSet<_> =
            aliases.into_iter().take(NAMES_MAX).chain(named).chain(carried).collect();
        all.into_iter().map(str::to_owned).collect()
    }

    /// Joins the files that were kept beside the trace, unless one is not the version that ran.
    pub(crate) fn add_whole_source(
        &mut self,
        name: &str,
        files: Vec<SourceFile>,
    ) -> Result<(), Statement> {
        let mut joined = Vec::new();
        for file in files.into_iter().map(Arc::new) {
            for run in &self.runs {
                let Some(own) = self.sources(run).own(&file.name) else { continue };
                let is_moved = |it: &&Function| !file.functions.contains(it);
                let moved = own.functions.iter().find(is_moved).map(|it| it.first);
                if let Some(line) = moved.or_else(|| first_difference(own, &file)) {
                    let name = format!("{name}: {}", file.name);
                    return Err(refusal(words::DIFFERS, &[("name", &name), ("line", &line)]));
                }
                joined.push((run.last_line(), Arc::clone(&file)));
            }
        }
        if joined.is_empty() {
            return Err(refusal(words::OTHER_TRACE, &[("name", &name)]));
        }
        for (until, file) in joined {
            self.entries.asides.shelf.join(until, file);
        }
        Ok(())
    }

    /// Joins one file of a program. Either its name or that in the trace may have more directories.
    pub(crate) fn add_source_text(&mut self, name: &str, text: &str) -> Result<(), Statement> {
        let mut files = BTreeMap::<String, Arc<SourceFile>>::new();
        let (mut joined, mut wrong) = (Vec::new(), None);
        // Runs in a row share a version, so each is compared once.
        let mut compared: BTreeMap<String, (&SourceFile, Option<u32>)> = BTreeMap::new();
        let spellings = self.names_for(name)?;
        for run in &self.runs {
            let (named, sources) = (self.named_lines(run), self.sources(run));
            for known in &spellings {
                let (last, own) =
                    (named.get(&**known).and_then(BTreeSet::last), sources.own(known));
                if last.is_none() && own.is_none() {
                    continue;
                }
                let file = files.entry(known.clone()).or_insert_with(|| outlined(known, text));
                let differs = own.and_then(|own| match compared.get(known) {
                    Some((same, line)) if std::ptr::eq(*same, own) => *line,
                    Some(_) | None => {
                        let line = first_difference(own, file);
                        compared.insert(known.clone(), (own, line));
                        line
                    }
                });
                let missing = last.copied().filter(|last| *last > 0 && file.line(*last).is_none());
                match (differs, missing) {
                    (Some(line), _) => wrong = Some((words::DIFFERS, line)),
                    (None, Some(line)) => wrong = Some((words::TOO_SHORT, line)),
                    (None, None) => joined.push((run, Arc::clone(file))),
                }
            }
        }
        if let Some((word, line)) = wrong.filter(|_| joined.is_empty()) {
            return Err(refusal(word, &[("name", &name), ("line", &line)]));
        }
        for (run, file) in joined {
            self.entries.asides.shelf.join(run.last_line(), file);
        }
        Ok(())
    }

    /// What the runs call the file with this name.
    fn names_for(&self, name: &str) -> Result<Vec<String>, Statement> {
        let mut all: BTreeSet<&str> = self.entries.asides.shelf.names().collect();
        all.extend(self.runs.iter().flat_map(|run| self.named_lines(run).into_keys()));
        all.retain(|one| one.len() <= SourceFile::NAME_MAX);
        let fitting: Vec<&str> =
            all.iter().copied().filter(|one| are_one_file(one, name)).collect();
        let refuse = |word, files: &mut dyn Iterator<Item = &&str>| {
            let mut files: Vec<_> =
                files.take(NAMES_MAX + 1).map(|one| format!("`{one}`")).collect();
            files.iter_mut().skip(NAMES_MAX).for_each(|more| "…".clone_into(more));
            Err(refusal(word, &[("name", &name), ("files", &files.join(", "))]))
        };
        let is_clear = |one: &&str| fitting.iter().all(|other| are_one_file(one, other));
        if all.is_empty() {
            Err(refusal(words::NO_PLACES, &[("name", &name)]))
        } else if fitting.is_empty() {
            refuse(words::NOT_NAMED, &mut all.iter())
        } else if fitting.len() <= NAMES_MAX && fitting.iter().all(is_clear) {
            Ok(fitting.into_iter().map(str::to_owned).collect())
        } else if all.contains(name) {
            Ok(vec![name.to_owned()])
        } else {
            refuse(words::AMBIGUOUS, &mut fitting.iter())
        }
    }
}

/// Whether one name is the end of the other.
fn are_one_file(one: &str, other: &str) -> bool {
    fn parts(name: &str) -> impl Iterator<Item = &str> {
        name.rsplit(['/', '\\']).take_while(|part| !matches!(*part, "" | "." | ".."))
    }
    let mut pairs = parts(one).zip(parts(other)).peekable();
    pairs.peek().is_some() && pairs.all(|(one, other)| one == other)
}

/// A source file with line feeds, unless it is too large or no text.
pub(crate) fn text_of(name: &str, text: &str) -> Result<String, Statement> {
    let refuse = |word| refusal(word, &[("name", &name)]);
    if text.len() > SOURCE_MAX {
        return Err(refuse(words::TOO_LARGE));
    } else if text.contains('\0') {
        return Err(refuse(words::NO_TEXT));
    }
    let text = if text.contains('\n') { text.to_owned() } else { text.replace('\r', "\n") };
    if text.lines().count() > LINES_MAX { Err(refuse(words::TOO_LARGE)) } else { Ok(text) }
}

fn outlined(name: &str, text: &str) -> Arc<SourceFile> {
    let mut file = SourceFile::new(name, text, None);
    file.functions = outline::functions(&file);
    Arc::new(file)
}

/// The first line of the trace's own source that a file does not have. Editors change spaces, and
/// encodings change what is not ASCII.
fn first_difference(own: &SourceFile, file: &SourceFile) -> Option<u32> {
    fn letters(line: &str) -> impl Iterator<Item = u8> {
        line.bytes().take_while(u8::is_ascii).filter(u8::is_ascii_graphic)
    }
    let differs = |(number, line): &(u32, &str)| {
        !letters(line).eq(letters(file.line(*number).unwrap_or_default()))
    };
    own.lines().find(differs).map(|(number, _)| number)
}
