//! One run of a file.

use super::account::OverviewView;
use super::judged::Judged;
use super::line::LineView;
use super::moment::{MomentView, SeenLogView};
use super::report::{ReportView, opening};
use super::source::{
    self, ChangeView, ExcerptView, SectionView, SendingView, SourceView, WriteView,
};
use super::{diagram, milliseconds};
use crate::history_file::HistoryFile;
use crate::session::{list, to_js};
use kvraft_core::evidence::picture::{Picture, Replay};
use kvraft_core::evidence::{Evidence, TestRun, Variable, same_on_correct_raft};
use kvraft_core::types::NodeId;
use std::cell::{Ref, RefCell};
use std::rc::Rc;
use tsify::Ts;
use wasm_bindgen::prelude::*;

/// A recorded run. A moment of it is the position of a record, and includes that record.
#[wasm_bindgen]
#[derive(Debug)]
pub struct RecordedRun {
    judged: Rc<RefCell<Judged>>,
    at: usize,
    replay: Replay,
}

impl RecordedRun {
    pub(super) fn new(judged: Rc<RefCell<Judged>>, at: usize) -> Self {
        let replay = Replay::new(&judged.borrow().file.runs[at], &judged.borrow().file.entries);
        Self { judged, at, replay }
    }

    fn file(&self) -> Ref<'_, Evidence> {
        Ref::map(self.judged.borrow(), |judged| &judged.file)
    }

    fn run(&self) -> Ref<'_, TestRun> {
        Ref::map(self.file(), |file| &file.runs[self.at])
    }

    fn seek(&mut self, record: usize) {
        let file = &self.judged.borrow().file;
        self.replay.seek(&file.runs[self.at], &file.entries, record.saturating_add(1));
    }
}

#[wasm_bindgen]
impl RecordedRun {
    /// The time of each record.
    pub fn times(&self) -> Vec<f64> {
        self.run().records.iter().map(|record| milliseconds(record.time)).collect()
    }

    /// What is known at a moment.
    pub fn moment(&mut self, record: usize) -> Result<Ts<MomentView>, JsValue> {
        self.seek(record);
        to_js(&MomentView::new(&self.run(), &self.replay))
    }

    /// The logs at a moment: `count` entries of each, from an index on.
    pub fn logs(
        &mut self,
        record: usize,
        from: i32,
        count: u16,
    ) -> Result<Vec<Ts<SeenLogView>>, JsValue> {
        self.seek(record);
        let indexes = i64::from(from)..i64::from(from) + i64::from(count);
        let servers = self.replay.picture().servers.iter();
        list(servers.map(|server| SeenLogView::new(server, &self.file().entries, indexes.clone())))
    }

    /// A record with its line; undefined if there is none.
    pub fn line(&self, record: usize) -> Result<Option<Ts<LineView>>, JsValue> {
        LineView::new(&self.file(), &self.run(), &self.replay, record)
            .as_ref()
            .map(to_js)
            .transpose()
    }

    /// The last record of each line that contains a text, in any case, and is about a server.
    pub fn find(&self, text: &str, server: Option<u32>) -> Vec<usize> {
        let file = self.file();
        let (records, text) = (&file.runs[self.at].records, text.to_ascii_lowercase());
        let has_text = |line| file.lines.get(line).to_ascii_lowercase().contains(&text);
        let is_found = |&at: &usize| {
            let place = || Picture::place_of(&records[at].what, self.replay.exchanges().of(at));
            records.get(at + 1).is_none_or(|next| next.line != records[at].line)
                && (server.is_none() || server == place().map(|id| id.0))
                && (text.is_empty() || has_text(records[at].line))
        };
        (0..records.len()).filter(is_found).collect()
    }

    /// The events of the space-time diagram, like `Chronicle.read` with these differences: the first
    /// number is the position of the record; servers count from 1; the index of a message is -1 if
    /// its number of entries is unknown, and -2 in a response to a heartbeat; 1000 is added to the
    /// details of a guess.
    pub fn events(&self) -> Vec<f64> {
        diagram::events(&self.run(), &self.replay)
    }

    /// The phases of the servers, six numbers for each: its first record; the server, counted from
    /// 1; the term, 0 if unknown; 0 follower, 1 candidate, 2 leader, 3 down, 4 unknown; whether the
    /// server is isolated; whether its role is a guess.
    pub fn phases(&self) -> Vec<f64> {
        diagram::phases(&self.run(), &self.replay)
    }

    /// Explains what is wrong in it.
    pub fn report(&self) -> Result<Ts<ReportView>, JsValue> {
        to_js(&ReportView::new(&self.judged.borrow(), self.at))
    }

    /// The charts of the whole run.
    pub fn overview(&self) -> Result<Ts<OverviewView>, JsValue> {
        to_js(&OverviewView::from(&self.file().overview(&self.run())))
    }

    /// The source files that it names or carries.
    pub fn sources(&self) -> Result<Vec<Ts<SourceView>>, JsValue> {
        list(source::sources(&self.file(), &self.run()).into_iter())
    }

    /// The line of a place, with up to `around` lines before and after; undefined without its source.
    pub fn excerpt(&self, place: &str, around: u32) -> Result<Option<Ts<ExcerptView>>, JsValue> {
        let file = self.file();
        let excerpt = file.sources(&self.run()).excerpt(place, around);
        excerpt.map(|excerpt| to_js(&ExcerptView::from(&excerpt))).transpose()
    }

    /// What the program did for a record; undefined if the trace does not tell.
    pub fn section(&self, record: usize) -> Result<Option<Ts<SectionView>>, JsValue> {
        let section = SectionView::new(&self.file(), &self.run(), self.replay.exchanges(), record);
        section.as_ref().map(to_js).transpose()
    }

    /// The variables that a record changes or assigns.
    pub fn changes(&self, record: usize) -> Result<Vec<Ts<ChangeView>>, JsValue> {
        let run = self.run();
        list(self.file().changes(&run, record).iter().map(|change| ChangeView::new(&run, change)))
    }

    /// The last change of a server's variable up to a moment; undefined if its life has none.
    #[wasm_bindgen(js_name = lastWrite)]
    pub fn last_write(
        &self,
        record: usize,
        server: u32,
        #[wasm_bindgen(unchecked_param_type = "Variable")] variable: &str,
    ) -> Result<Option<Ts<WriteView>>, JsValue> {
        let (file, variable) = (self.file(), Variable::named(variable));
        let write =
            variable.and_then(|it| file.last_write(&self.run(), record, NodeId(server), it));
        write.map(|write| to_js(&WriteView::from(write))).transpose()
    }

    /// A trace of this run alone that opens at an explanation of its report, or with -1 at its account.
    #[wasm_bindgen(js_name = forSending)]
    pub fn for_sending(&self, explanation: i32) -> Result<Ts<SendingView>, JsValue> {
        let judged = self.judged.borrow();
        let trace = judged.file.to_send(&self.run(), judged.report(self.at), opening(explanation));
        to_js(&SendingView { why: trace.as_ref().err().map(Into::into), trace: trace.ok() })
    }

    /// The source in that trace.
    #[wasm_bindgen(js_name = excerptsToSend)]
    pub fn excerpts_to_send(&self, explanation: i32) -> Result<Vec<Ts<ExcerptView>>, JsValue> {
        let judged = self.judged.borrow();
        let report = judged.report(self.at);
        let excerpts = judged.file.excerpts_to_send(&self.run(), report, opening(explanation));
        list(excerpts.iter().map(ExcerptView::from))
    }

    /// The calls of clients, judged.
    pub fn history(&self) -> HistoryFile {
        HistoryFile::judged(&self.run().history)
    }

    /// A scenario file that does the same to a correct Raft; undefined if the run tells too little.
    pub fn scenario(&self) -> Option<String> {
        let scenario = same_on_correct_raft(&self.run(), &self.file().entries, &self.replay)?;
        Some(scenario.to_json().to_string())
    }
}
