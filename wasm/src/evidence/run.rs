//! One run of a file.

use super::line::LineView;
use super::moment::{MomentView, SeenLogView};
use super::{diagram, milliseconds};
use crate::history_file::HistoryFile;
use crate::session::{list, to_js};
use kvraft_core::evidence::picture::{Picture, Replay};
use kvraft_core::evidence::{Evidence, TestRun, same_on_correct_raft};
use std::rc::Rc;
use tsify::Ts;
use wasm_bindgen::prelude::*;

/// A recorded run. A moment of it is the position of a record, and includes that record.
#[wasm_bindgen]
#[derive(Debug)]
pub struct RecordedRun {
    file: Rc<Evidence>,
    at: usize,
    replay: Replay,
}

impl RecordedRun {
    pub(super) fn new(file: Rc<Evidence>, at: usize) -> Self {
        Self { replay: Replay::new(&file.runs[at], &file.entries), file, at }
    }

    fn run(&self) -> &TestRun {
        &self.file.runs[self.at]
    }

    fn seek(&mut self, record: usize) {
        self.replay.seek(&self.file.runs[self.at], &self.file.entries, record.saturating_add(1));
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
        to_js(&MomentView::new(self.run(), &self.replay))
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
        list(servers.map(|server| SeenLogView::new(server, &self.file.entries, indexes.clone())))
    }

    /// A record with its line; undefined if there is none.
    pub fn line(&self, record: usize) -> Result<Option<Ts<LineView>>, JsValue> {
        LineView::new(&self.file, self.run(), &self.replay, record).as_ref().map(to_js).transpose()
    }

    /// The last record of each line that contains a text, in any case, and is about a server.
    pub fn find(&self, text: &str, server: Option<u32>) -> Vec<usize> {
        let (records, text) = (&self.run().records, text.to_ascii_lowercase());
        let has_text = |line| self.file.lines.get(line).to_ascii_lowercase().contains(&text);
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
        diagram::events(self.run(), &self.replay)
    }

    /// The phases of the servers, six numbers for each: its first record; the server, counted from
    /// 1; the term, 0 if unknown; 0 follower, 1 candidate, 2 leader, 3 down, 4 unknown; whether the
    /// server is isolated; whether its role is a guess.
    pub fn phases(&self) -> Vec<f64> {
        diagram::phases(self.run(), &self.replay)
    }

    /// The calls of clients, judged.
    pub fn history(&self) -> HistoryFile {
        HistoryFile::judged(&self.run().history)
    }

    /// A scenario file that does the same to a correct Raft; undefined if the run tells too little.
    pub fn scenario(&self) -> Option<String> {
        let scenario = same_on_correct_raft(self.run(), &self.file.entries, &self.replay)?;
        Some(scenario.to_json().to_string())
    }
}
