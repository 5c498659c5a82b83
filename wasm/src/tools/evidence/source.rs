//! The program's source, the lines of it that ran for a record, and what they wrote.

use super::phrase::PhraseView;
use kvraft_debugger::evidence::picture::{Exchanges, Picture};
use kvraft_debugger::evidence::{Change, Evidence, Excerpt, Names, SourceFile, TestRun, Write};
use serde::Serialize;
use tsify::Tsify;
use wasm_bindgen::prelude::*;

#[wasm_bindgen(typescript_custom_section)]
const VARIABLE: &str = "export type Variable = 'term' | 'vote' | 'role' | 'commit' | 'applied' | 'log' | 'base' | 'next' | 'match' | 'reply';";

/// A file that a run names or carries.
#[derive(Debug, Serialize, Tsify)]
pub struct SourceView {
    /// Its name, as in the places of the run.
    file: String,
    #[tsify(type = "'none' | 'excerpts' | 'whole'")]
    has: &'static str,
    parts: Vec<SourcePartView>,
    functions: Vec<FunctionView>,
}

/// Lines that follow each other.
#[derive(Debug, Serialize, Tsify)]
pub struct SourcePartView {
    /// The number of the first.
    from: u32,
    lines: Vec<String>,
}

/// A function, with its first and its last line.
#[derive(Debug, Serialize, Tsify)]
pub struct FunctionView {
    name: String,
    first: u32,
    last: u32,
}

/// The files of a run, by name.
pub(super) fn sources(file: &Evidence, run: &TestRun) -> Vec<SourceView> {
    let view = |name: String| {
        let source = file.sources(run).file(&name);
        let lines: Vec<_> = source.into_iter().flat_map(SourceFile::lines).collect();
        let parts = lines.chunk_by(|(one, _), (next, _)| *one == next - 1);
        let parts = parts.map(|part| SourcePartView { from: part[0].0, lines: texts(part) });
        let functions = source.iter().flat_map(|source| &source.functions).map(|function| {
            FunctionView { name: function.name.clone(), first: function.first, last: function.last }
        });
        let has = match source {
            Some(source) if source.is_whole => "whole",
            Some(_) if !lines.is_empty() => "excerpts",
            Some(_) | None => "none",
        };
        SourceView { file: name, has, parts: parts.collect(), functions: functions.collect() }
    };
    file.named_files(run).into_iter().map(view).collect()
}

fn texts(lines: &[(u32, &str)]) -> Vec<String> {
    lines.iter().map(|(_, text)| (*text).to_owned()).collect()
}

/// The lines around a place.
#[derive(Debug, Serialize, Tsify)]
pub struct ExcerptView {
    file: String,
    /// The line of the place.
    marked: u32,
    /// The number of the first line.
    from: u32,
    lines: Vec<String>,
}

impl From<&Excerpt<'_>> for ExcerptView {
    fn from(Excerpt { file, marked, lines, .. }: &Excerpt<'_>) -> Self {
        let from = lines.first().map_or(*marked, |(number, _)| *number);
        Self { file: (*file).to_owned(), marked: *marked, from, lines: texts(lines) }
    }
}

/// What the program did for a record.
#[derive(Debug, Serialize, Tsify)]
pub struct SectionView {
    server: Option<u32>,
    /// Its outermost function.
    function: Option<String>,
    /// The place where it took the lock.
    lock: Option<String>,
    ran: Vec<RanView>,
    /// In order for each variable.
    wrote: Vec<AssignmentView>,
    /// The record in which the request or the response that it handled left.
    message: Option<usize>,
    is_response: bool,
}

/// The lines of a file that ran, in order.
#[derive(Debug, Serialize, Tsify)]
pub struct RanView {
    file: String,
    lines: Vec<u32>,
}

/// A statement that assigned a variable.
#[derive(Debug, Serialize, Tsify)]
pub struct AssignmentView {
    #[tsify(type = "Variable")]
    variable: &'static str,
    at: String,
}

impl SectionView {
    pub(super) fn new(file: &Evidence, run: &TestRun, all: &Exchanges, at: usize) -> Option<Self> {
        let section = file.section(run, at)?;
        let handled = section.message.and_then(|message| all.numbered(run, message, at));
        let ran = section.ran.iter().cloned().map(|(file, lines)| RanView { file, lines });
        let wrote = section.writes();
        Some(Self {
            server: Picture::place_of(&run.records[at].what, all.of(at)).map(|id| id.0),
            function: section.function.map(str::to_owned),
            lock: section.lock.map(str::to_owned),
            ran: ran.collect(),
            wrote: wrote
                .map(|(it, at)| AssignmentView { variable: it.key(), at: at.into() })
                .collect(),
            message: handled
                .and_then(|it| if section.is_response { it.handled() } else { Some(it.sent) }),
            is_response: section.is_response,
        })
    }
}

/// A variable that a record changes or assigns. An entry of a log is written `INDEX@TERM`.
#[derive(Debug, Serialize, Tsify)]
pub struct ChangeView {
    #[tsify(type = "Variable")]
    variable: &'static str,
    /// The program's name for it.
    name: String,
    before: Option<String>,
    after: String,
    /// The place of the last statement that assigned it.
    at: Option<String>,
}

impl ChangeView {
    pub(super) fn new(names: &Names, change: &Change<'_>) -> Self {
        Self {
            variable: change.variable.key(),
            name: change.variable.name(names).to_owned(),
            before: change.before.as_ref().map(ToString::to_string),
            after: change.after.to_string(),
            at: change.at.map(str::to_owned),
        }
    }
}

/// The record that gave a variable its value, and the place of the statement.
#[derive(Debug, Serialize, Tsify)]
pub struct WriteView {
    record: usize,
    at: Option<String>,
}

impl From<Write<'_>> for WriteView {
    fn from(write: Write<'_>) -> Self {
        Self { record: write.record, at: write.at.map(str::to_owned) }
    }
}

/// One run as a trace of its own, or why there is none.
#[derive(Debug, Serialize, Tsify)]
pub struct SendingView {
    pub(super) trace: Option<String>,
    pub(super) why: Option<PhraseView>,
}
