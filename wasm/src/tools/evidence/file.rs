//! Reads a file piece by piece.

use super::judged::Judged;
use super::phrase::PhraseView;
use super::report::ReportView;
use super::review::ReviewView;
use super::run::RecordedRun;
use super::source::{self, SourceView};
use crate::convert::{list, to_js};
use crate::error::LabError;
use crate::session::argument::Number;
use crate::session::argument::Text;
use kvraft_debugger::evidence::{
    CauseKeys, Clock, Evidence, Explanation, ReadError, Reader, TestRun,
};
use kvraft_engine::sentence::{Fact, Sentence};
use serde::Serialize;
use std::cell::{Ref, RefCell};
use std::rc::Rc;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

/// Reads a trace or a log. Its methods throw a `LabError` that names the line.
#[wasm_bindgen]
#[derive(Default)]
pub struct EvidenceReader(Reader);

/// A trace with only the source that its findings show.
#[wasm_bindgen(js_name = withoutSource)]
pub fn without_source(trace: &str) -> String {
    kvraft_debugger::evidence::separate_source(trace, "").trace
}

#[wasm_bindgen]
impl EvidenceReader {
    /// A reader at the beginning of a file.
    #[wasm_bindgen(constructor)]
    pub fn new() -> Self {
        Self::default()
    }

    /// Says that the lines of each test in a text log come from one cluster.
    #[wasm_bindgen(js_name = expectOneCluster)]
    pub fn expect_one_cluster(&mut self) {
        self.0.expect_one_cluster();
    }

    /// Reads the next piece, which may end after any character.
    pub fn text(&mut self, text: &Text) -> Result<(), JsValue> {
        self.0.text(&text.read("text")?).map_err(|error| thrown(&error))
    }

    /// Ends the file. The reader can then read another one.
    pub fn end(&mut self) -> Result<EvidenceFile, JsValue> {
        let evidence = std::mem::take(&mut self.0).end().map_err(|error| thrown(&error))?;
        Ok(EvidenceFile(Rc::new(RefCell::new(Judged::new(evidence)))))
    }
}

pub(super) fn thrown(error: &ReadError) -> JsValue {
    let Sentence { template, mut facts } = error.sentence();
    facts.push(("line", Fact::Number(error.line.into())));
    facts.push(("problem", Fact::Other { code: error.code(), template }));
    LabError::new("trace-line", Sentence::new("Line {line}: {problem}", facts)).into()
}

/// What a file was taken for, and its runs.
#[derive(Debug, Serialize, Tsify)]
pub struct ReadingView {
    /// `trace`, or the style of a text.
    style: &'static str,
    /// The number of lines that are not empty.
    lines: u32,
    understood: u32,
    /// The number of lines of a text that gave only a guess.
    guessed: u32,
    with_term: u32,
    first_unread: Option<u32>,
    runs: Vec<TestView>,
    /// What a log calls the servers of its first run, from the first on; empty if by their numbers.
    ids: Vec<String>,
    /// Whether each run has lines of only one server, and is no finished test.
    is_of_one_server: bool,
}

/// The run of one test.
#[derive(Debug, Serialize, Tsify)]
pub struct TestView {
    name: String,
    passed: Option<bool>,
    /// Whether it is a test that has neither passed nor failed.
    lacks_result: bool,
    /// What the tester said.
    complaint: String,
    seed: Option<String>,
    servers: u32,
    /// The number of the first server.
    first: u32,
    records: usize,
    calls: usize,
    #[tsify(type = "'exact' | 'coarse' | 'lines'")]
    clock: &'static str,
}

impl From<&TestRun> for TestView {
    fn from(run: &TestRun) -> Self {
        Self {
            name: run.name.clone(),
            passed: run.result.as_ref().map(|result| result.is_passed),
            lacks_result: run.lacks_result(),
            complaint: run.result.as_ref().map_or_default(|result| result.text.clone()),
            seed: run.seed.map(|seed| seed.to_string()),
            servers: run.servers,
            first: run.first,
            records: run.records.len(),
            calls: run.history.calls.len(),
            clock: match run.clock {
                Clock::Exact => "exact",
                Clock::Coarse(_) => "coarse",
                Clock::Lines => "lines",
            },
        }
    }
}

/// A file that was read.
#[wasm_bindgen]
#[derive(Debug)]
pub struct EvidenceFile(Rc<RefCell<Judged>>);

#[wasm_bindgen]
impl EvidenceFile {
    /// What it was taken for, and its runs.
    pub fn reading(&self) -> Result<Ts<ReadingView>, JsValue> {
        let file @ Evidence { reading, runs, lines, .. } = &self.0.borrow().file;
        let is_alone = |run: &TestRun| run.result.is_none() && file.speakers(run).len() == 1;
        to_js(&ReadingView {
            style: reading.style,
            lines: reading.lines,
            understood: reading.understood,
            guessed: lines.guessed(),
            with_term: reading.with_term,
            first_unread: reading.first_unread,
            runs: runs.iter().map(TestView::from).collect(),
            ids: runs.first().map_or_default(|run| file.ids(run).to_vec()),
            is_of_one_server: !runs.is_empty() && runs.iter().all(is_alone),
        })
    }

    /// The text of a line, counted from 1; empty if there is none.
    pub fn line(&self, number: &Number) -> Result<String, JsValue> {
        let number = u32::try_from(number.item("number")?).unwrap_or(u32::MAX);
        Ok(self.0.borrow().file.lines.get(number).to_owned())
    }

    /// Judges a run, counted from 0.
    pub fn review(&self, run: &Number) -> Result<Ts<ReviewView>, JsValue> {
        let run = run.item("run")?;
        let judged = self.with_run(run)?;
        to_js(&ReviewView::new(&judged.file, &judged.file.runs[run], judged.analysis(run)))
    }

    /// Explains what is wrong in a run.
    pub fn report(&self, run: &Number) -> Result<Ts<ReportView>, JsValue> {
        let run = run.item("run")?;
        let judged = self.with_run(run)?;
        to_js(&ReportView::new(&judged.file, &judged.file.runs[run], judged.explained(run)))
    }

    /// For each explanation of these runs, in order, the position of the first with its cause.
    pub fn causes(&self, runs: &[usize]) -> Result<Vec<usize>, JsValue> {
        let mut keys = Vec::new();
        for &run in runs {
            let judged = self.with_run(run)?;
            keys.extend(
                judged.explained(run).report.explanations.iter().map(Explanation::cause_keys),
            );
        }
        Ok(CauseKeys::reports(&keys))
    }

    /// The source files that a run names or carries.
    pub fn sources(&self, run: &Number) -> Result<Vec<Ts<SourceView>>, JsValue> {
        let run = run.item("run")?;
        let file = &self.with_run(run)?.file;
        list(source::sources(file, &file.runs[run]).into_iter())
    }

    /// Joins a source file to the runs that name it, also to open ones. Returns why none takes it.
    #[wasm_bindgen(js_name = addSource)]
    pub fn add_source(&self, name: &str, text: &Text) -> Result<Option<Ts<PhraseView>>, JsValue> {
        let refusal = self.0.borrow_mut().add_source(name, &text.read("text")?).err();
        refusal.map(|why| to_js(&PhraseView::from(&why))).transpose()
    }

    /// Prepares a run for the views.
    pub fn open(&self, run: &Number) -> Result<RecordedRun, JsValue> {
        let run = run.item("run")?;
        self.with_run(run)?;
        Ok(RecordedRun::new(Rc::clone(&self.0), run))
    }

    fn with_run(&self, run: usize) -> Result<Ref<'_, Judged>, LabError> {
        let judged = Some(self.0.borrow()).filter(|judged| run < judged.file.runs.len());
        judged.ok_or_else(|| LabError::invalid("run", &"the file has fewer runs"))
    }
}
