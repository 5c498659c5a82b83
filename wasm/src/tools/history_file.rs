//! A client history from a file, drawn like that of a run: the same columns as [`crate::session::history`].

use super::checked_history::{Checked, Found, Ruling};
use crate::convert::{list, number};
use crate::error::LabError;
use crate::session::argument::{Number, Text, saturated};
use crate::session::history::what;
use crate::session::view::{self, OperationView, OutcomeName};
use kvraft_engine::kv::Answer;
use kvraft_sim::check::linearizability::{
    ANSWERS_MAX, Budget, MissingKey, Outcome, Semantics, judge_keys_as,
};
use kvraft_sim::history::{History, Limits, Reader};
use tsify::Ts;
use wasm_bindgen::prelude::*;

/// The limits for a history that the page can keep in memory and judge while a person waits.
const LIMITS: Limits = Limits { operations: 200_000, bytes: 256 << 20 };

/// The maximum number of operations that the search looks at for a key.
const STEPS: u64 = 2_000_000;

/// The steps for all keys of a file together.
const ALL_STEPS: u64 = 50_000_000;

/// The number of ticks between two successive times of the file. The distances in the file are not
/// used, because every tool has its own units.
const APART: usize = 10;

/// Two of the numbers of `rulings`.
const ILLEGAL: u8 = 2;
const UNKNOWN: u8 = 3;

/// A history that was read and judged.
#[wasm_bindgen]
#[derive(Debug)]
pub struct HistoryFile(Checked);

#[wasm_bindgen]
impl HistoryFile {
    /// Reads the text of a file and judges every key. Throws a `LabError` that names the line.
    /// `is_lossy` says that invalid bytes have become U+FFFD, which an operation must then not contain.
    /// Meanwhile it calls `progress` with the part of its budget that it has used, from 0 to 1.
    #[wasm_bindgen(constructor)]
    #[expect(clippy::needless_pass_by_value, reason = "an optional argument cannot be borrowed")]
    pub fn new(
        text: &Text,
        is_lossy: Option<bool>,
        progress: Option<js_sys::Function>,
    ) -> Result<Self, JsValue> {
        let mut reader = Reader::new(LIMITS);
        if is_lossy == Some(true) {
            reader.expect_lost_bytes();
        }
        let read = reader.text(&text.read("text")?).and_then(|()| reader.parsed());
        let parsed = read.map_err(|error| LabError::from(&error))?;
        let tell = |steps: u64| {
            let part = JsValue::from(number(steps) / number(ALL_STEPS));
            // A failure to show progress does not change the verdict.
            _ = progress.as_ref().map(|progress| progress.call1(&JsValue::NULL, &part));
        };
        let mut budget = Budget::with_progress(ALL_STEPS, &tell);
        let (keys, doubt) = parsed.decide_keys(STEPS, &mut budget, MissingKey::AsShown);
        let checked = Checked::new(&parsed.history, keys, parsed.semantics(MissingKey::AsShown));
        Ok(Self(checked.with_doubt(doubt).named_as(&parsed)))
    }

    /// The result as bytes, to post it from a Web Worker. They are only for `unpack` of the same release.
    pub fn pack(&self) -> Result<Vec<u8>, JsError> {
        Ok(postcard::to_vec(&self.0)?)
    }

    /// The result that `pack` has written.
    pub fn unpack(packed: &[u8]) -> Result<Self, JsError> {
        Ok(Self(postcard::from_bytes(packed)?))
    }

    /// The verdict, which is that of `kvraft-lab check`.
    #[wasm_bindgen(unchecked_return_type = r#""linearizable" | "illegal" | "unknown""#)]
    pub fn verdict(&self) -> String {
        let rulings = self.rulings();
        let is_unknown =
            self.0.lacks_reply || self.0.needs_first.is_some() || rulings.contains(&UNKNOWN);
        let otherwise = if is_unknown { "unknown" } else { "linearizable" };
        (if rulings.contains(&ILLEGAL) { "illegal" } else { otherwise }).to_owned()
    }

    /// Whether some call has a reply. A history without one has no verdict.
    pub fn has_reply(&self) -> bool {
        !self.0.lacks_reply
    }

    /// A key that is linearizable only if it has a first value, if that is why there is no verdict.
    pub fn needs_initial(&self) -> Option<String> {
        Some(self.0.needs_first.as_ref()?.0.to_string())
    }

    /// A value with which the history is linearizable if every key begins with it, but not if all begin
    /// empty. The history then has no verdict.
    pub fn initial(&self) -> Option<String> {
        Some(self.0.needs_first.as_ref()?.1.as_ref()?.to_string())
    }

    /// The number of clients. They are numbered from 1.
    pub fn clients(&self) -> u32 {
        u32::try_from(self.0.names.len()).unwrap_or(u32::MAX)
    }

    /// The names of the clients from 1 on: `C` and the number that the file gives the client, or the
    /// name of its row of bars.
    pub fn client_names(&self) -> Vec<String> {
        self.0.names.clone()
    }

    /// The times of an operation as `kvraft-lab check` prints them: its call, and its return if it
    /// has one. They are texts, because nanoseconds since 1970 do not fit into a number.
    pub fn written_times(&self, operation: &Number) -> Result<Vec<String>, JsValue> {
        let call = self.0.calls.get(operation.item("operation")?);
        let times = call.into_iter().flat_map(|call| [Some(call.call), call.returned]);
        Ok(times.flatten().map(|time| time.to_string()).collect())
    }

    /// The tick of the last return or call.
    pub fn end(&self) -> f64 {
        number((self.0.moments.len() * APART) as u64)
    }

    /// Whether some replies "" were understood as a missing key.
    pub fn missing_reads_empty(&self) -> bool {
        self.0.missing_reads_empty
    }

    /// Whether it was judged by the model of the course's tester, in which a Put that is answered
    /// `ErrMaybe` has taken effect by its return if its version fitted.
    pub fn has_course_model(&self) -> bool {
        self.0.has_course_model
    }

    /// The number of operations.
    pub fn count(&self) -> f64 {
        number(self.0.calls.len() as u64)
    }

    /// Like `History.calls`.
    pub fn calls(&self, from: &Number, to: &Number) -> Result<Vec<f64>, JsValue> {
        let from = from.position("from")?;
        let to = to.position("to")?;
        let range = self.range(from, to);
        let columns = range.flat_map(|at| {
            let call = &self.0.calls[at];
            let is_known = call.outcome != Outcome::Unknown;
            [
                f64::from(call.client),
                number(call.line),
                what(&call.command),
                f64::from(call.key),
                number(self.tick(call.call)),
                call.returned.map_or(-1.0, |returned| number(self.tick(returned))),
                if is_known { 1.0 } else { 2.0 },
            ]
        });
        Ok(columns.collect())
    }

    /// The same as objects. The number of an operation is its line in the file.
    #[wasm_bindgen(unchecked_return_type = "ExactOperation[]")]
    pub fn operations(
        &self,
        from: &Number,
        to: &Number,
    ) -> Result<Vec<Ts<OperationView>>, JsValue> {
        let from = from.position("from")?;
        let to = to.position("to")?;
        list(self.range(from, to).map(|at| {
            let call = &self.0.calls[at];
            let (result, outcome) = match &call.outcome {
                Outcome::Answered(answer) => (view::answer(answer), OutcomeName::Done),
                Outcome::Refused => ("refused".to_owned(), OutcomeName::Done),
                Outcome::Unknown => ("?".to_owned(), OutcomeName::Unknown),
            };
            OperationView {
                client: call.client,
                number: call.line,
                command: view::command(&call.command),
                call: self.tick(call.call),
                returned: call.returned.map(|returned| self.tick(returned)),
                result,
                outcome,
                request: Some((&call.command).into()),
                answer: match &call.outcome {
                    Outcome::Answered(answer) => Some(answer.into()),
                    Outcome::Refused | Outcome::Unknown => None,
                },
            }
        }))
    }

    /// Like `History.points`.
    pub fn points(&self, from: &Number, to: &Number) -> Result<Vec<f64>, JsValue> {
        let from = from.position("from")?;
        let to = to.position("to")?;
        let point =
            |at: usize| self.0.calls[at].point.map_or(-1.0, |moment| number(self.tick(moment)));
        Ok(self.range(from, to).map(point).collect())
    }

    /// The keys.
    pub fn keys(&self) -> Vec<String> {
        self.0.keys.iter().map(|one| one.name.to_string()).collect()
    }

    /// Like `History.rulings`.
    pub fn rulings(&self) -> Vec<u8> {
        let code = |ruling: &Ruling| match ruling {
            Ruling::Linearizable => 1,
            Ruling::Illegal(_) => ILLEGAL,
            Ruling::Unknown => UNKNOWN,
        };
        self.0.keys.iter().map(|key| code(&key.ruling)).collect()
    }

    /// Like `History.culprits`.
    pub fn culprits(&self, key: &Number) -> Result<Vec<f64>, JsValue> {
        let key = key.item("key")?;
        let Some(found) = self.found(key) else { return Ok(Vec::new()) };
        let culprits = found.culprits.iter().map(|(at, _)| number(*at as u64));
        let head = [number(found.stuck as u64), f64::from(u8::from(found.is_minimal))];
        Ok(head.into_iter().chain(culprits).collect())
    }

    /// Like `History.could_have_seen`.
    pub fn could_have_seen(&self, key: &Number, culprit: &Number) -> Result<Vec<String>, JsValue> {
        let key = key.item("key")?;
        let culprit = culprit.item("culprit")?;
        let culprit = self.found(key).and_then(|found| found.culprits.get(culprit));
        let answers: &[Answer] = culprit.map_or(&[], |(_, answers)| answers);
        Ok(answers.iter().map(view::answer).collect())
    }

    /// The answer of such a call and those that it could have had, whole, as `kvraft-lab check`
    /// prints them. Empty for a call without an answer.
    pub fn written_answers(&self, key: &Number, culprit: &Number) -> Result<Vec<String>, JsValue> {
        let key = key.item("key")?;
        let culprit = culprit.item("culprit")?;
        let Some((at, others)) = self.found(key).and_then(|found| found.culprits.get(culprit))
        else {
            return Ok(Vec::new());
        };
        let seen = match &self.0.calls[*at].outcome {
            Outcome::Answered(answer) => answer.to_string(),
            Outcome::Refused => "refused".to_owned(),
            Outcome::Unknown => return Ok(Vec::new()),
        };
        Ok([seen].into_iter().chain(others.iter().map(ToString::to_string)).collect())
    }

    /// The most answers that `could_have_seen` gives. With so many, there may be more.
    pub fn answers_max(&self) -> usize {
        ANSWERS_MAX
    }
}

impl HistoryFile {
    /// Judges every key of a history.
    pub(crate) fn judged(history: &History) -> Self {
        let semantics = Semantics::AnyStore(MissingKey::AsShown);
        Self(Checked::new(history, judge_keys_as(&history.calls, STEPS, semantics), semantics))
    }

    fn found(&self, key: usize) -> Option<&Found> {
        if let Ruling::Illegal(found) = &self.0.keys.get(key)?.ruling { Some(found) } else { None }
    }

    fn range(&self, from: u64, to: u64) -> std::ops::Range<usize> {
        let to = saturated(to).min(self.0.calls.len());
        saturated(from).min(to)..to
    }

    /// The tick at which a time is drawn. A time between two of the file is drawn between them.
    fn tick(&self, moment: u64) -> u64 {
        let tick = match self.0.moments.binary_search(&moment) {
            Ok(at) => at * APART,
            Err(at) => at * APART - APART.min(at * APART) / 2,
        };
        tick as u64
    }
}
