//! One run of a file, or one that grows.

use super::account::OverviewView;
use super::commits::Commits;
use super::judged::{Explained, Judged};
use super::line::LineView;
use super::moment::{MomentView, SeenLogView};
use super::report::{ReportView, opening};
use super::source::{
    self, ChangeView, ExcerptView, SectionView, SendingView, SourceView, WriteView,
};
use super::{diagram, milliseconds, signed};
use crate::convert::{list, to_js};
use crate::session::argument::Number;
use crate::tools::history_file::HistoryFile;
use kvraft_debugger::evidence::picture::{Picture, Replay};
use kvraft_debugger::evidence::{
    Change, Evidence, GrowingRun, TestRun, Variable, same_on_correct_raft,
};
use kvraft_engine::types::NodeId;
use std::cell::{Ref, RefCell};
use std::rc::Rc;
use tsify::Ts;
use wasm_bindgen::prelude::*;

/// A recorded run. A moment of it is the position of a record, and includes that record.
#[wasm_bindgen]
#[derive(Debug)]
pub struct RecordedRun {
    origin: Origin,
    commits: Commits,
}

#[derive(Debug)]
enum Origin {
    File { judged: Rc<RefCell<Judged>>, at: usize, replay: Box<RefCell<Replay>> },
    Growing(Rc<RefCell<GrowingRun>>),
}

impl RecordedRun {
    pub(super) fn new(judged: Rc<RefCell<Judged>>, at: usize) -> Self {
        let replay = Replay::new(&judged.borrow().file.runs[at], &judged.borrow().file.entries);
        let origin = Origin::File { judged, at, replay: Box::new(replay.into()) };
        Self { origin, commits: Commits::default() }
    }

    pub(super) fn following(growing: Rc<RefCell<GrowingRun>>) -> Self {
        Self { origin: Origin::Growing(growing), commits: Commits::default() }
    }

    fn file(&self) -> Ref<'_, Evidence> {
        match &self.origin {
            Origin::File { judged, .. } => Ref::map(judged.borrow(), |judged| &judged.file),
            Origin::Growing(growing) => Ref::map(growing.borrow(), GrowingRun::file),
        }
    }

    fn run(&self) -> Ref<'_, TestRun> {
        match &self.origin {
            Origin::File { at, .. } => Ref::map(self.file(), |file| &file.runs[*at]),
            Origin::Growing(growing) => Ref::map(growing.borrow(), GrowingRun::run),
        }
    }

    fn replay(&self) -> Ref<'_, Replay> {
        match &self.origin {
            Origin::File { replay, .. } => replay.borrow(),
            Origin::Growing(growing) => Ref::map(growing.borrow(), GrowingRun::replay),
        }
    }

    fn explained(&self) -> Explained {
        match &self.origin {
            Origin::File { judged, at, .. } => judged.borrow().explained(*at).clone(),
            Origin::Growing(growing) => {
                let mut growing = growing.borrow_mut();
                let (file, analysis) = growing.analyse();
                file.runs.first().map_or_default(|run| Explained::new(&file, run, analysis))
            }
        }
    }

    /// Reads the commits up to a record, if they have not been read yet.
    fn read_commits(&mut self, record: usize) {
        let mut commits = std::mem::take(&mut self.commits);
        if let Origin::Growing(growing) = &self.origin
            && growing.borrow().edition() != commits.edition
        {
            commits = Commits::new(growing.borrow().edition());
        }
        let end = self.run().records.len().min(record.saturating_add(1));
        while commits.records < end {
            self.seek(commits.records + 1);
            commits.add(self.replay().picture(), &self.file().entries);
        }
        self.commits = commits;
    }

    /// Goes to the moment after a number of records.
    fn seek(&self, records: usize) {
        match &self.origin {
            Origin::File { replay, .. } => {
                replay.borrow_mut().seek(&self.run(), &self.file().entries, records);
            }
            Origin::Growing(growing) => {
                growing.borrow_mut().seek(records);
            }
        }
    }
}

#[wasm_bindgen]
impl RecordedRun {
    /// The time of each record, or of those from one on.
    pub fn times(&self, from: Option<Number>) -> Result<Vec<f64>, JsValue> {
        let from = from.map(|given| given.item("from")).transpose()?;
        let run = self.run();
        Ok(run.records.iter().skip(from.unwrap_or(0)).map(|it| milliseconds(it.time)).collect())
    }

    /// What is known at a moment.
    pub fn moment(&mut self, record: &Number) -> Result<Ts<MomentView>, JsValue> {
        let record = record.item("record")?;
        self.seek(record.saturating_add(1));
        to_js(&MomentView::new(&self.run(), &self.replay()))
    }

    /// The logs at a moment: `count` entries of each, from an index on.
    pub fn logs(
        &mut self,
        record: &Number,
        from: &Number,
        count: &Number,
    ) -> Result<Vec<Ts<SeenLogView>>, JsValue> {
        let record = record.item("record")?;
        let from = from.integer("from")?;
        let count = u16::try_from(count.integer("count")?.max(0)).unwrap_or(u16::MAX);
        self.seek(record.saturating_add(1));
        let indexes = i64::from(from)..i64::from(from) + i64::from(count);
        let replay = self.replay();
        let servers = replay.picture().servers.iter();
        list(servers.map(|server| SeenLogView::new(server, &self.file().entries, indexes.clone())))
    }

    /// The terms of the entries at an index that any server has committed up to a moment, even if
    /// it has forgotten that. A correct run has at most one.
    pub fn committed_terms(
        &mut self,
        record: &Number,
        index: &Number,
    ) -> Result<Vec<f64>, JsValue> {
        let record = record.item("record")?;
        let index = index.integer("index")?;
        self.read_commits(record);
        Ok(self.commits.terms(index.into(), record).map(signed).collect())
    }

    /// A record with its line; undefined if there is none.
    pub fn line(&self, record: &Number) -> Result<Option<Ts<LineView>>, JsValue> {
        let record = record.item("record")?;
        LineView::new(&self.file(), &self.run(), &self.replay(), record)
            .as_ref()
            .map(to_js)
            .transpose()
    }

    /// The last record of each line that contains a text, in any case, and is about a server.
    pub fn find(&self, text: &str, server: Option<Number>) -> Result<Vec<usize>, JsValue> {
        let server = server.map(|given| given.whole("server")).transpose()?;
        let (file, run) = (self.file(), self.run());
        let (records, text) = (&run.records, text.to_ascii_lowercase());
        let has_text = |line| file.lines.get(line).to_ascii_lowercase().contains(&text);
        let is_found = |&at: &usize| {
            let place = || Picture::place_of(&records[at].what, self.replay().exchanges().of(at));
            records.get(at + 1).is_none_or(|next| next.line != records[at].line)
                && (server.is_none() || server == place().map(|id| id.0))
                && (text.is_empty() || has_text(records[at].line))
        };
        Ok((0..records.len()).filter(is_found).collect())
    }

    /// The events of the space-time diagram, like `Chronicle.read` with these differences: the first
    /// number is the position of the record; servers count from 1; the index of a message is -1 if
    /// its number of entries is unknown, and -2 in a response to a heartbeat; 1000 is added to the
    /// details of a guess. With `from`, only those from that record on.
    pub fn events(&self, from: Option<Number>) -> Result<Vec<f64>, JsValue> {
        let from = from.map(|given| given.item("from")).transpose()?;
        self.seek(from.unwrap_or(0));
        Ok(diagram::events(&self.run(), &self.replay()))
    }

    /// The phases of the servers, six numbers for each: its first record; the server, counted from
    /// 1; the term, 0 if unknown; 0 follower, 1 candidate, 2 leader, 3 down, 4 unknown; whether the
    /// server is isolated; whether its role is a guess. With `from`, only those from that record on.
    pub fn phases(&self, from: Option<Number>) -> Result<Vec<f64>, JsValue> {
        let from = from.map(|given| given.item("from")).transpose()?;
        Ok(diagram::phases(&self.run(), &self.replay(), from.unwrap_or(0)))
    }

    /// Explains what is wrong in it.
    pub fn report(&self) -> Result<Ts<ReportView>, JsValue> {
        let explained = self.explained();
        to_js(&ReportView::new(&self.file(), &self.run(), &explained))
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
    pub fn excerpt(
        &self,
        place: &str,
        around: &Number,
    ) -> Result<Option<Ts<ExcerptView>>, JsValue> {
        let around = around.limit("around")?;
        let file = self.file();
        let excerpt = file.sources(&self.run()).excerpt(place, around);
        excerpt.map(|excerpt| to_js(&ExcerptView::from(&excerpt))).transpose()
    }

    /// What the program did for a record; undefined if the trace does not tell.
    pub fn section(&self, record: &Number) -> Result<Option<Ts<SectionView>>, JsValue> {
        let record = record.item("record")?;
        let section =
            SectionView::new(&self.file(), &self.run(), self.replay().exchanges(), record);
        section.as_ref().map(to_js).transpose()
    }

    /// The variables that a record changes or assigns.
    pub fn changes(&self, record: &Number) -> Result<Vec<Ts<ChangeView>>, JsValue> {
        let record = record.item("record")?;
        let names = self.run().names.clone();
        let views = |all: Vec<Change<'_>>| list(all.iter().map(|it| ChangeView::new(&names, it)));
        match &self.origin {
            Origin::File { .. } => views(self.file().changes(&self.run(), record)),
            Origin::Growing(growing) => views(growing.borrow_mut().changes(record)),
        }
    }

    /// The last change of a server's variable up to a moment; undefined if its life has none.
    #[wasm_bindgen(js_name = lastWrite)]
    pub fn last_write(
        &self,
        record: &Number,
        server: &Number,
        #[wasm_bindgen(unchecked_param_type = "Variable")] variable: &str,
    ) -> Result<Option<Ts<WriteView>>, JsValue> {
        let record = record.item("record")?;
        let server = server.whole("server")?;
        let (file, variable) = (self.file(), Variable::named(variable));
        let write =
            variable.and_then(|it| file.last_write(&self.run(), record, NodeId(server), it));
        write.map(|write| to_js(&WriteView::from(write))).transpose()
    }

    /// A trace of this run alone that opens at an explanation of its report, or with -1 at its account.
    #[wasm_bindgen(js_name = forSending)]
    pub fn for_sending(&self, explanation: &Number) -> Result<Ts<SendingView>, JsValue> {
        let explanation = explanation.integer("explanation")?;
        let report = self.explained().report;
        let trace = self.file().to_send(&self.run(), &report, opening(explanation));
        to_js(&SendingView { why: trace.as_ref().err().map(Into::into), trace: trace.ok() })
    }

    /// The source in that trace.
    #[wasm_bindgen(js_name = excerptsToSend)]
    pub fn excerpts_to_send(&self, explanation: &Number) -> Result<Vec<Ts<ExcerptView>>, JsValue> {
        let explanation = explanation.integer("explanation")?;
        let (report, file) = (self.explained().report, self.file());
        let excerpts = file.excerpts_to_send(&self.run(), &report, opening(explanation));
        list(excerpts.iter().map(ExcerptView::from))
    }

    /// The calls of clients, judged.
    pub fn history(&self) -> HistoryFile {
        HistoryFile::judged(&self.run().history)
    }

    /// A scenario file that does the same to a correct Raft; undefined if the run tells too little.
    pub fn scenario(&self) -> Option<String> {
        let scenario = same_on_correct_raft(&self.run(), &self.file().entries, &self.replay())?;
        Some(scenario.to_json().to_string())
    }
}
