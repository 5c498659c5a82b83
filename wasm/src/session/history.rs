//! The calls of clients, and whether some order explains them, in the form that the page draws.

use crate::convert::{list, number};
use crate::session::argument::{Number, saturated};
use crate::session::view::{self, OperationView};
use crate::session::{Session, performance};
use kvraft_engine::kv::Command;
use kvraft_sim::check::linearizability::{Counterexample, Ledger, Ruling};
use kvraft_sim::session::{BranchId, CallWindow, Place};
use kvraft_sim::sim::Operation;
use tsify::Ts;
use wasm_bindgen::prelude::*;

/// Numbers per call.
const CALL: usize = 7;

/// The maximum number of operations that the search looks at for a key, for each operation in the
/// history; see `judge`.
const STEPS_EACH: u64 = 64;

/// The number of steps that every key may take in any case.
const STEPS: u64 = 200_000;

/// The history of a session's branch, as far as it has been seen. Operations are identified by
/// their position in it, keys by the order in which they first occur. Under `compact auto` it has
/// only the calls around the current moment.
#[wasm_bindgen]
#[derive(Debug, Default)]
pub struct History {
    ledger: Ledger,
    seen: Option<(BranchId, Place)>,
    /// None unless the branch contains `compact auto`.
    window: Option<CallWindow>,
    windows: u32,
}

#[wasm_bindgen]
impl Session {
    /// A history that has read nothing yet. It belongs to this session only.
    pub fn history(&self) -> History {
        History::default()
    }
}

#[wasm_bindgen]
impl History {
    /// Reads the events since the last call. Returns the first operation that may have changed.
    pub fn follow(&mut self, session: &Session) -> f64 {
        let core = &session.core;
        if core.compacts() {
            return self.follow_window(session);
        }
        if self.window.is_some() {
            *self = Self::default();
        }
        let branch = core.current();
        let end = core.branches()[branch.0 as usize].end();
        if self.seen == Some((branch, end)) {
            return self.count();
        }
        // Another branch has another history.
        if self.seen.is_some_and(|(before, _)| before != branch) {
            self.ledger = Ledger::default();
        }
        self.seen = Some((branch, end));
        let first = self.ledger.first_open();
        self.ledger.follow(&core.history_seen());
        number(first as u64)
    }

    /// 0 while the history is whole. Otherwise a number that changes when operations and keys get
    /// other positions.
    pub fn window(&self) -> u32 {
        self.windows
    }

    /// The number of operations.
    pub fn count(&self) -> f64 {
        number(self.ledger.history().len() as u64)
    }

    /// The operations from `from` to `to`, `to` excluded, with seven numbers for each: client,
    /// number of its call, command (0 get, 1 put, 2 append, 3 delete, 4 cas, 5 put at a version),
    /// key, tick of the call, of the return (-1 none), outcome (0 under way, 1 done, 2 unknown: its
    /// Clerk gave up, or cannot know).
    pub fn calls(&self, from: &Number, to: &Number) -> Result<Vec<f64>, JsValue> {
        let from = from.position("from")?;
        let to = to.position("to")?;
        let (from, to) = self.range(from, to);
        let mut out = Vec::with_capacity((to - from) * CALL);
        for (at, operation) in (from..to).zip(self.ledger.history().range(from..to)) {
            out.extend([
                f64::from(operation.client.0),
                number(operation.number.0),
                what(&operation.command),
                number(self.ledger.key_of(at) as u64),
                number(operation.call.0),
                operation.returned.map_or(-1.0, |tick| number(tick.0)),
                outcome(operation),
            ]);
        }
        Ok(out)
    }

    /// The same as objects.
    #[wasm_bindgen(unchecked_return_type = "ExactOperation[]")]
    pub fn operations(
        &self,
        from: &Number,
        to: &Number,
    ) -> Result<Vec<Ts<OperationView>>, JsValue> {
        let from = from.position("from")?;
        let to = to.position("to")?;
        let (from, to) = self.range(from, to);
        list(self.ledger.history().range(from..to).map(view::operation))
    }

    /// Judges keys that have changed, one after another, until `milliseconds` have passed. With
    /// `part`, only those that have grown by at least one `part`-th of their length. Returns how
    /// many keys it judged.
    pub fn judge(&mut self, milliseconds: &Number, part: Option<Number>) -> Result<u32, JsValue> {
        let milliseconds = milliseconds.real("milliseconds")?;
        let part = part.map(|given| given.count("part")).transpose()?;
        let part = part.filter(|&part| part != 0).unwrap_or(usize::MAX);
        let clock = performance();
        let now = || clock.as_ref().map_or(0.0, web_sys::Performance::now);
        let end = now() + milliseconds;
        let steps = STEPS + STEPS_EACH * self.ledger.history().len() as u64;
        let mut judged = 0;
        while self.ledger.judge_next(part, steps).is_some() {
            judged += 1;
            if now() >= end {
                break;
            }
        }
        Ok(judged)
    }

    /// When each operation from `from` to `to`, `to` excluded, takes effect in the linearization
    /// found; -1 if that is not known, or if the operation need not take effect.
    pub fn points(&self, from: &Number, to: &Number) -> Result<Vec<f64>, JsValue> {
        let from = from.position("from")?;
        let to = to.position("to")?;
        let (from, to) = self.range(from, to);
        Ok((from..to).map(|at| self.ledger.point(at).map_or(-1.0, number)).collect())
    }

    /// The keys.
    pub fn keys(&self) -> Vec<String> {
        self.ledger.keys().map(|(name, _)| name.to_owned()).collect()
    }

    /// The result for each key: 0 none yet, 1 linearizable, 2 not linearizable, 3 the search was
    /// given up.
    pub fn rulings(&self) -> Vec<u8> {
        let code = |ruling: &Ruling| match ruling {
            Ruling::Open => 0,
            Ruling::Linearizable => 1,
            Ruling::Illegal(_) => 2,
            Ruling::Unknown => 3,
        };
        self.ledger.keys().map(|(_, ruling)| code(ruling)).collect()
    }

    /// Why a key is not linearizable; empty if it is. First comes the operation at whose return no
    /// order is left, then for each culprit whether the contradiction needs it, then the culprits:
    /// operations that contradict each other, in the order of their calls.
    pub fn culprits(&self, key: &Number) -> Result<Vec<f64>, JsValue> {
        let key = key.item("key")?;
        let Some(found) = self.found(key) else { return Ok(Vec::new()) };
        let culprits = found.culprits.iter().map(|culprit| number(culprit.operation as u64));
        Ok([number(found.stuck as u64), f64::from(u8::from(found.is_minimal))]
            .into_iter()
            .chain(culprits)
            .collect())
    }

    /// The answers that a culprit could have returned so that the history up to there would be
    /// linearizable.
    pub fn could_have_seen(&self, key: &Number, culprit: &Number) -> Result<Vec<String>, JsValue> {
        let key = key.item("key")?;
        let culprit = culprit.item("culprit")?;
        let culprit = self.found(key).and_then(|found| found.culprits.get(culprit));
        Ok(culprit
            .map_or_else(Vec::new, |it| it.could_have_seen.iter().map(view::answer).collect()))
    }
}

impl History {
    fn follow_window(&mut self, session: &Session) -> f64 {
        let here = (session.core.current(), session.core.place());
        if self.seen.replace(here) == Some(here) && self.window.is_some() {
            return self.count();
        }
        let window = self.window.get_or_insert_default();
        if !window.follow(&session.core) {
            self.ledger = Ledger::shortened();
            self.windows += 1;
        }
        let first = self.ledger.first_open();
        self.ledger.follow(window.calls());
        number(first as u64)
    }

    fn found(&self, key: usize) -> Option<&Counterexample> {
        match self.ledger.keys().nth(key) {
            Some((_, Ruling::Illegal(found))) => Some(found),
            _ => None,
        }
    }

    fn range(&self, from: u64, to: u64) -> (usize, usize) {
        let count = self.ledger.history().len();
        let place = |at| saturated(at).min(count);
        (place(from).min(place(to)), place(to))
    }
}

pub(crate) fn what(command: &Command) -> f64 {
    match command {
        Command::Get { .. } | Command::OpenSession => 0.0,
        Command::Put { .. } => 1.0,
        Command::Append { .. } => 2.0,
        Command::Delete { .. } => 3.0,
        Command::Cas { .. } => 4.0,
        Command::PutAt { .. } => 5.0,
    }
}

fn outcome(operation: &Operation) -> f64 {
    match (&operation.answer, operation.returned) {
        (Some(kvraft_engine::kv::Answer::Maybe), _) | (None, Some(_)) => 2.0,
        (Some(_), _) => 1.0,
        (None, None) => 0.0,
    }
}
