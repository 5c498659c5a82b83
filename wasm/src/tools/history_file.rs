//! A client history from a file, drawn like that of a run: the same columns as [`crate::session::history`].

use crate::convert::{list, number};
use crate::error::LabError;
use crate::session::argument::{Number, saturated};
use crate::session::history::what;
use crate::session::view::{self, OperationView, OutcomeName};
use kvraft_engine::kv::Answer;
use kvraft_sim::check::linearizability::{
    ANSWERS_MAX, Budget, Call, Counterexample, JudgedKey, Judgement, MissingKey, Outcome,
    Semantics, judge_keys_as,
};
use kvraft_sim::history::{Doubt, History, Limits, Needed, Parsed, Reader};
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
pub struct HistoryFile {
    calls: Vec<Call>,
    lines: Vec<u64>,
    /// All times in the file, in ascending order.
    moments: Vec<u64>,
    /// The processes in ascending order, which are the rows of the picture.
    clients: Vec<u64>,
    /// The name of each of them.
    names: Vec<String>,
    keys: Vec<JudgedKey>,
    key_of: Vec<u32>,
    points: Vec<Option<u64>>,
    semantics: Semantics,
    doubt: Option<Doubt>,
}

#[wasm_bindgen]
impl HistoryFile {
    /// Reads the bytes of a file and judges every key. Throws a `LabError` that names the line.
    #[wasm_bindgen(constructor)]
    pub fn new(bytes: &[u8]) -> Result<Self, JsValue> {
        let mut reader = Reader::new(LIMITS);
        let read = reader.bytes(bytes).and_then(|()| reader.parsed());
        let parsed = read.map_err(|error| LabError::from(&error))?;
        let (keys, doubt) =
            parsed.decide_keys(STEPS, &mut Budget::new(ALL_STEPS), MissingKey::AsShown);
        let file = Self::of(&parsed.history, keys, parsed.semantics(MissingKey::AsShown));
        Ok(Self { doubt, ..file }.named_as(&parsed))
    }

    /// The verdict, which is that of `kvraft-lab check`.
    #[wasm_bindgen(unchecked_return_type = r#""linearizable" | "illegal" | "unknown""#)]
    pub fn verdict(&self) -> String {
        let rulings = self.rulings();
        let is_unknown = self.doubt.is_some() || rulings.contains(&UNKNOWN);
        let otherwise = if is_unknown { "unknown" } else { "linearizable" };
        (if rulings.contains(&ILLEGAL) { "illegal" } else { otherwise }).to_owned()
    }

    /// Whether some call has a reply. A history without one has no verdict.
    pub fn has_reply(&self) -> bool {
        self.doubt != Some(Doubt::NoReply)
    }

    /// A key that is linearizable only if it has a first value, if that is why there is no verdict.
    pub fn needs_initial(&self) -> Option<String> {
        Some(self.needed()?.key.to_string())
    }

    /// A value with which the history is linearizable if every key begins with it, but not if all begin
    /// empty. The history then has no verdict.
    pub fn initial(&self) -> Option<String> {
        Some(self.needed().filter(|it| it.fits_all_keys)?.value.as_ref()?.to_string())
    }

    /// The number of clients. They are numbered from 1.
    pub fn clients(&self) -> u32 {
        u32::try_from(self.clients.len()).unwrap_or(u32::MAX)
    }

    /// The names of the clients from 1 on: `C` and the number that the file gives the client, or the
    /// name of its row of bars.
    pub fn client_names(&self) -> Vec<String> {
        self.names.clone()
    }

    /// The times of an operation as `kvraft-lab check` prints them: its call, and its return if it
    /// has one. They are texts, because nanoseconds since 1970 do not fit into a number.
    pub fn written_times(&self, operation: &Number) -> Result<Vec<String>, JsValue> {
        let call = self.calls.get(operation.item("operation")?);
        let times = call.into_iter().flat_map(|call| [Some(call.call), call.returned]);
        Ok(times.flatten().map(|time| time.to_string()).collect())
    }

    /// The tick of the last return or call.
    pub fn end(&self) -> f64 {
        number((self.moments.len() * APART) as u64)
    }

    /// Whether some replies "" were understood as a missing key.
    pub fn missing_reads_empty(&self) -> bool {
        self.keys.iter().any(|key| key.judged.missing_reads_empty)
    }

    /// Whether it was judged by the model of the course's tester, in which a Put that is answered
    /// `ErrMaybe` has taken effect by its return if its version fitted.
    pub fn has_course_model(&self) -> bool {
        self.semantics == Semantics::Course
    }

    /// The number of operations.
    pub fn count(&self) -> f64 {
        number(self.calls.len() as u64)
    }

    /// Like `History.calls`.
    pub fn calls(&self, from: &Number, to: &Number) -> Result<Vec<f64>, JsValue> {
        let from = from.position("from")?;
        let to = to.position("to")?;
        let range = self.range(from, to);
        let columns = range.flat_map(|at| {
            let call = &self.calls[at];
            let is_known = call.outcome != Outcome::Unknown;
            [
                f64::from(self.client(call)),
                number(self.lines[at]),
                what(&call.command),
                f64::from(self.key_of[at]),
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
            let call = &self.calls[at];
            let (result, outcome) = match &call.outcome {
                Outcome::Answered(answer) => (view::answer(answer), OutcomeName::Done),
                Outcome::Refused => ("refused".to_owned(), OutcomeName::Done),
                Outcome::Unknown => ("?".to_owned(), OutcomeName::Unknown),
            };
            OperationView {
                client: self.client(call),
                number: self.lines[at],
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
        let point = |at: usize| self.points[at].map_or(-1.0, |moment| number(self.tick(moment)));
        Ok(self.range(from, to).map(point).collect())
    }

    /// The keys.
    pub fn keys(&self) -> Vec<String> {
        self.keys.iter().map(|one| one.key.to_string()).collect()
    }

    /// Like `History.rulings`.
    pub fn rulings(&self) -> Vec<u8> {
        let code = |one: &JudgedKey| match one.judged.judgement {
            Judgement::Linearizable(_) => 1,
            Judgement::Illegal(_) => ILLEGAL,
            Judgement::Unknown { .. } => UNKNOWN,
        };
        self.keys.iter().map(code).collect()
    }

    /// Like `History.culprits`.
    pub fn culprits(&self, key: &Number) -> Result<Vec<f64>, JsValue> {
        let key = key.item("key")?;
        let Some(found) = self.found(key) else { return Ok(Vec::new()) };
        let culprits = found.culprits.iter().map(|culprit| number(culprit.operation as u64));
        let head = [number(found.stuck as u64), f64::from(u8::from(found.is_minimal))];
        Ok(head.into_iter().chain(culprits).collect())
    }

    /// Like `History.could_have_seen`.
    pub fn could_have_seen(&self, key: &Number, culprit: &Number) -> Result<Vec<String>, JsValue> {
        let key = key.item("key")?;
        let culprit = culprit.item("culprit")?;
        let culprit = self.found(key).and_then(|found| found.culprits.get(culprit));
        let answers: &[Answer] = culprit.map_or(&[], |culprit| &culprit.could_have_seen);
        Ok(answers.iter().map(view::answer).collect())
    }

    /// The answer of such a call and those that it could have had, whole, as `kvraft-lab check`
    /// prints them. Empty for a call without an answer.
    pub fn written_answers(&self, key: &Number, culprit: &Number) -> Result<Vec<String>, JsValue> {
        let key = key.item("key")?;
        let culprit = culprit.item("culprit")?;
        let Some(culprit) = self.found(key).and_then(|found| found.culprits.get(culprit)) else {
            return Ok(Vec::new());
        };
        let seen = match &self.calls[culprit.operation].outcome {
            Outcome::Answered(answer) => answer.to_string(),
            Outcome::Refused => "refused".to_owned(),
            Outcome::Unknown => return Ok(Vec::new()),
        };
        let others = culprit.could_have_seen.iter().map(ToString::to_string);
        Ok([seen].into_iter().chain(others).collect())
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
        Self::of(history, judge_keys_as(&history.calls, STEPS, semantics), semantics)
    }

    fn of(history: &History, mut keys: Vec<JudgedKey>, semantics: Semantics) -> Self {
        // The picture needs the calls in the order of their times.
        let mut order: Vec<usize> = (0..history.calls.len()).collect();
        order.sort_by_key(|&at| history.calls[at].call);
        let calls: Vec<Call> = order.iter().map(|&at| history.calls[at].clone()).collect();
        let lines = order.iter().map(|&at| history.lines[at]).collect();
        let ends = calls.iter().filter_map(|call| call.returned);
        let mut moments: Vec<u64> = calls.iter().map(|call| call.call).chain(ends).collect();
        moments.sort_unstable();
        moments.dedup();
        let mut clients: Vec<u64> = calls.iter().map(|call| call.process).collect();
        clients.sort_unstable();
        clients.dedup();
        let mut places = vec![0; order.len()];
        for (place, &at) in order.iter().enumerate() {
            places[at] = place;
        }
        for key in &mut keys {
            key.renumber(|at| places[at]);
        }
        keys.sort_by_key(|key| key.operations.iter().min().copied());
        let (mut key_of, mut points) = (vec![0; calls.len()], vec![None; calls.len()]);
        for (key, one) in (0..).zip(&keys) {
            for &at in &one.operations {
                key_of[at] = key;
            }
            let order = match &one.judged.judgement {
                Judgement::Linearizable(order) => order,
                Judgement::Illegal(found) => &found.prefix,
                Judgement::Unknown { .. } => continue,
            };
            for point in order {
                points[point.operation] = Some(point.at);
            }
        }
        let names = clients.iter().map(|process| format!("C{process}")).collect();
        let doubt = None;
        Self { calls, lines, moments, clients, names, keys, key_of, points, semantics, doubt }
    }

    fn needed(&self) -> Option<&Needed> {
        if let Some(Doubt::FirstValue(needed)) = &self.doubt { Some(needed) } else { None }
    }

    /// Takes the clients' names from the file: Porcupine's page has negative numbers, and bars have
    /// any names.
    fn named_as(mut self, parsed: &Parsed) -> Self {
        // A first value has no bar, and comes after the calls of the client that it is given to.
        for (at, call) in parsed.history.calls.iter().enumerate().rev() {
            let Ok(row) = self.clients.binary_search(&call.process) else { continue };
            self.names[row] = match parsed.bars().get(at) {
                Some(bar) if !bar.client.is_empty() => bar.client.clone(),
                Some(_) | None => format!("C{}", parsed.client(call)),
            };
        }
        self
    }

    fn found(&self, key: usize) -> Option<&Counterexample> {
        match &self.keys.get(key)?.judged.judgement {
            Judgement::Illegal(found) => Some(found),
            Judgement::Linearizable(_) | Judgement::Unknown { .. } => None,
        }
    }

    fn range(&self, from: u64, to: u64) -> std::ops::Range<usize> {
        let to = saturated(to).min(self.calls.len());
        saturated(from).min(to)..to
    }

    fn client(&self, call: &Call) -> u32 {
        let at = self.clients.binary_search(&call.process).unwrap_or_default();
        u32::try_from(at + 1).unwrap_or(u32::MAX)
    }

    /// The tick at which a time is drawn. A time between two of the file is drawn between them.
    fn tick(&self, moment: u64) -> u64 {
        let tick = match self.moments.binary_search(&moment) {
            Ok(at) => at * APART,
            Err(at) => at * APART - APART.min(at * APART) / 2,
        };
        tick as u64
    }
}
