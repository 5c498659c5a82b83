//! A run whose trace is still being written.

use super::file::{TestView, thrown};
use super::milliseconds;
use super::report::ReportView;
use super::review::ReviewView;
use super::run::RecordedRun;
use super::scene::{HappeningView, SceneView};
use crate::convert::{list, number, to_js};
use crate::session::argument::Number;
use kvraft_debugger::evidence::{self, Record};
use serde::Serialize;
use std::cell::{RefCell, RefMut};
use std::rc::Rc;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

/// A run that grows. Past its limit of lines, it forgets the oldest two thirds.
#[wasm_bindgen]
#[derive(Debug)]
pub struct GrowingRun(Rc<RefCell<evidence::GrowingRun>>);

/// How far a run has grown.
#[derive(Debug, Serialize, Tsify)]
pub struct GrowthView {
    /// It changes whenever records that were there change or move.
    edition: u32,
    records: usize,
    servers: u32,
    /// The number of the first server.
    first: u32,
    /// The times of its first and its last record.
    begin: f64,
    end: f64,
    /// The number of lines that are forgotten.
    forgotten: f64,
    /// The number of its source files.
    sources: usize,
    /// Whether it has a result.
    is_over: bool,
}

impl GrowingRun {
    /// The run itself.
    pub fn core(&self) -> RefMut<'_, evidence::GrowingRun> {
        self.0.borrow_mut()
    }
}

#[wasm_bindgen]
impl GrowingRun {
    /// A run without lines. It keeps 300,000 unless another limit is given.
    #[wasm_bindgen(constructor)]
    pub fn new(limit: Option<Number>) -> Result<Self, JsValue> {
        let limit = limit.map(|given| given.limit("limit")).transpose()?;
        let run = limit.map_or_else(evidence::GrowingRun::new, evidence::GrowingRun::with_limit);
        Ok(Self(Rc::new(RefCell::new(run))))
    }

    /// Reads the next text, which may end anywhere. Leaves out a wrong line, reads the others, and
    /// then throws a `LabError` that names it.
    pub fn push(&self, text: &str) -> Result<(), JsValue> {
        self.core().push(text).map_err(|error| thrown(&error))
    }

    /// How far it has grown.
    pub fn growth(&self) -> Result<Ts<GrowthView>, JsValue> {
        let core = self.core();
        let run = core.run();
        let time = |record: Option<&Record>| record.map_or(0.0, |record| milliseconds(record.time));
        to_js(&GrowthView {
            edition: core.edition(),
            records: run.records.len(),
            servers: run.servers,
            first: run.first,
            begin: time(run.records.first()),
            end: time(run.records.last()),
            forgotten: number(core.forgotten()),
            sources: core.file().sources(run).files().len(),
            is_over: run.result.is_some(),
        })
    }

    /// The same run for the views. It follows this one.
    pub fn recorded(&self) -> RecordedRun {
        RecordedRun::following(Rc::clone(&self.0))
    }

    /// Its name, servers and result.
    pub fn test(&self) -> Result<Ts<TestView>, JsValue> {
        to_js(&TestView::from(self.core().run()))
    }

    /// What the judges say so far, without stories. It is cheap, except when one first objects.
    pub fn review(&self) -> Result<Ts<ReviewView>, JsValue> {
        let mut core = self.core();
        let review = core.review();
        to_js(&ReviewView::without_stories(core.file(), core.run(), &review))
    }

    /// Judges and explains all lines that are kept, which also finds wrong steps.
    pub fn examine(&self) -> Result<Ts<ReportView>, JsValue> {
        self.recorded().report()
    }

    /// The messages, pauses, stores and calls at a moment.
    pub fn scene(&self, record: &Number) -> Result<Ts<SceneView>, JsValue> {
        let record = record.item("record")?;
        to_js(&SceneView::new(&mut self.core(), record))
    }

    /// What is notable from a record on.
    pub fn happenings(&self, from: &Number) -> Result<Vec<Ts<HappeningView>>, JsValue> {
        let from = from.item("from")?;
        let core = self.core();
        list(core.happenings(from).map(|one| HappeningView::new(core.run(), one)))
    }

    /// The lines that are kept, as a trace of their own.
    pub fn trace(&self) -> String {
        self.core().text()
    }

    /// If a promise was broken in lines that are forgotten: the trace as it was before that.
    #[wasm_bindgen(js_name = forgottenProof)]
    pub fn forgotten_proof(&self) -> Option<String> {
        self.core().forgotten_proof().map(str::to_owned)
    }

    /// Goes back: drops the lines after a time.
    #[wasm_bindgen(js_name = cutAfter)]
    #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "it saturates")]
    pub fn cut_after(&self, time: &Number) -> Result<(), JsValue> {
        let time = time.signed("time")?;
        self.core().cut_after((time * 1000.0).round() as u64);
        Ok(())
    }
}
