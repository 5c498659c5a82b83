//! The verdict on a history from a file. The command, the bindings and the page all show this record.
//!
//! The judge takes each key to begin empty. A file does not say that, so a contradiction counts only if no
//! first value of its key explains it.

use super::contradiction::{KeyCalls, Needed};
use super::events::{History, Parsed};
use crate::check::linearizability::{
    Budget, Call, Judged, JudgedKey, Judgement, MissingKey, Outcome, Point, Semantics,
    check_other_keys, is_linearizable, judge_calls_within, judge_keys_within,
};
use kvraft_engine::kv::Answer;
use kvraft_engine::sorted::sort_by_order;

/// The steps for each operation of a key that is only counted.
const STEPS_TO_COUNT: u64 = 500;

/// What is known about a history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Decision {
    /// It is the verdict only without a doubt.
    pub judged: Judged,
    /// Why there is no verdict, although the judge has one.
    pub doubt: Option<Doubt>,
    /// If the history is not linearizable: how many keys fail.
    pub keys: Option<KeyCount>,
}

/// The keys of a history, by their verdicts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct KeyCount {
    /// All keys.
    pub all: usize,
    /// Those that are not linearizable.
    pub failing: usize,
    /// Those that need a first value, or more steps.
    pub undecided: usize,
}

/// Why a history has no verdict.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Doubt {
    /// No call has a reply, so a store that was down would pass.
    NoReply,
    /// A first value explains each contradiction. This is the first of them.
    FirstValue(Needed),
}

impl Parsed {
    /// Judges the history. All searches together use no more than `budget`.
    #[doc(hidden)]
    pub fn decide(&self, budget: &mut Budget<'_>, missing: MissingKey) -> Decision {
        let semantics = self.semantics(missing);
        let mut judged = self.history.judge(semantics, budget);
        let Judgement::Illegal(found) = &mut judged.judgement else {
            let is_legal = matches!(judged.judgement, Judgement::Linearizable(_));
            let doubt = (is_legal && !self.has_reply()).then_some(Doubt::NoReply);
            return Decision { judged, doubt, keys: None };
        };
        let calls = self.history.calls.iter().enumerate();
        let own: Vec<usize> =
            calls.filter(|(_, it)| it.command.key() == &*found.key).map(|(at, _)| at).collect();
        let Some(needed) = KeyCalls::new(self, &own, semantics).reconsider(found, budget) else {
            let mut keys = KeyCount { all: 1, failing: 1, undecided: 0 };
            if own.len() < self.history.calls.len() {
                self.count_other_keys(&found.key, &mut keys, semantics, budget);
            }
            return Decision { judged, doubt: None, keys: Some(keys) };
        };
        if budget.left() == 0 {
            let judgement = Judgement::Unknown { key: needed.key, steps: budget.spent() };
            return Decision { judged: Judged { judgement, ..judged }, doubt: None, keys: None };
        }
        let (keys, doubt) = self.decide_other_keys(u64::MAX, budget, missing, Some(needed));
        let is_illegal = |it: &JudgedKey| matches!(it.judged.judgement, Judgement::Illegal(_));
        let is_unknown = |it: &&JudgedKey| matches!(it.judged.judgement, Judgement::Unknown { .. });
        let count = KeyCount {
            all: keys.len(),
            failing: keys.iter().filter(|it| is_illegal(it)).count(),
            undecided: keys.iter().filter(is_unknown).count(),
        };
        let judged = keys.into_iter().find(is_illegal).map_or(judged, |it| it.judged);
        Decision { judged, doubt, keys: (count.failing > 0).then_some(count) }
    }

    /// Counts the keys beside one that fails. The verdict is known, so a difficult key gets few steps.
    fn count_other_keys(
        &self,
        failing: &str,
        count: &mut KeyCount,
        semantics: Semantics,
        budget: &mut Budget<'_>,
    ) {
        let later = self.history.after_first_values();
        let calls = later.as_ref().unwrap_or(&self.history.calls);
        let mut keys: Vec<_> = calls.iter().map(|it| it.command.key()).collect();
        sort_by_order(&mut keys, Ord::cmp);
        keys.dedup();
        count.all = keys.len();
        let steps = |operations: usize| STEPS_TO_COUNT * (operations as u64 + 100);
        for (operations, verdict) in check_other_keys(calls, failing, steps, semantics, budget) {
            let may_be_explained = |budget: &mut Budget<'_>| {
                KeyCalls::new(self, &operations, semantics).may_be_explained(budget)
            };
            match verdict {
                Some(true) => {}
                Some(false) if !budget.part(steps(operations.len()), may_be_explained) => {
                    count.failing += 1;
                }
                Some(false) | None => count.undecided += 1,
            }
        }
    }

    /// The same for each key, with at most `steps` for its verdict. One that has no verdict is `Unknown`.
    /// If another key is illegal, there is no doubt.
    #[doc(hidden)]
    pub fn decide_keys(
        &self,
        steps: u64,
        budget: &mut Budget<'_>,
        missing: MissingKey,
    ) -> (Vec<JudgedKey>, Option<Doubt>) {
        self.decide_other_keys(steps, budget, missing, None)
    }

    /// `known` is a key that is already known to need a first value.
    fn decide_other_keys(
        &self,
        steps: u64,
        budget: &mut Budget<'_>,
        missing: MissingKey,
        mut known: Option<Needed>,
    ) -> (Vec<JudgedKey>, Option<Doubt>) {
        let semantics = self.semantics(missing);
        let later = self.history.after_first_values();
        let calls = later.as_ref().unwrap_or(&self.history.calls);
        let judge = |budget: &mut Budget<'_>| judge_keys_within(calls, steps, semantics, budget);
        let mut keys = budget.part(budget.left() / 2, judge);
        let (has_reply, mut first) = (self.has_reply(), None);
        for JudgedKey { key, operations, judged } in &mut keys {
            if later.is_some() {
                shift_back(judged);
            }
            if let Some(needed) = known.take_if(|it| it.key == *key) {
                first.get_or_insert(needed);
            } else if let Judgement::Illegal(found) = &mut judged.judgement
                && let Some(needed) =
                    KeyCalls::new(self, operations, semantics).reconsider(found, budget)
            {
                first = first.or((budget.left() > 0).then_some(needed));
            } else if has_reply {
                continue;
            }
            judged.judgement = Judgement::Unknown { key: key.clone(), steps: 0 };
        }
        if keys.iter().any(|it| matches!(it.judged.judgement, Judgement::Illegal(_))) {
            return (keys, None);
        }
        let doubt = first.map(|needed: Needed| {
            let fits_all_keys = needed.value.as_ref().is_some_and(|value| {
                let mut other = self.clone();
                other.begin_keys_with(Some(value));
                other.history.is_linearizable(semantics, budget) == Some(true)
            });
            Doubt::FirstValue(Needed { fits_all_keys, ..needed })
        });
        (keys, doubt.or((!has_reply).then_some(Doubt::NoReply)))
    }

    /// A bar that has ended counts, also one that asks for its replies. So does the course's `ErrMaybe`.
    fn has_reply(&self) -> bool {
        let is_reply = |call: &Call| match call.outcome {
            Outcome::Unknown => !self.bars.is_empty() && call.returned.is_some(),
            Outcome::Answered(Answer::Maybe) => self.is_of_course,
            Outcome::Answered(_) | Outcome::Refused => true,
        };
        self.history.in_file().any(is_reply)
    }
}

impl History {
    /// The calls without the writes of first values.
    pub fn in_file(&self) -> impl Iterator<Item = &Call> + Clone {
        self.calls.iter().zip(&self.lines).filter(|(_, line)| **line > 0).map(|(call, _)| call)
    }

    pub(super) fn judge(&self, semantics: Semantics, budget: &mut Budget<'_>) -> Judged {
        let Some(later) = self.after_first_values() else {
            return judge_calls_within(&self.calls, u64::MAX, semantics, budget);
        };
        let mut judged = judge_calls_within(&later, u64::MAX, semantics, budget);
        shift_back(&mut judged);
        judged
    }

    /// None if the steps ran out.
    pub(super) fn is_linearizable(
        &self,
        semantics: Semantics,
        budget: &mut Budget<'_>,
    ) -> Option<bool> {
        is_linearizable(
            self.after_first_values().as_ref().unwrap_or(&self.calls),
            semantics,
            budget,
        )
    }

    /// First values are written at time 0. If a call begins then too: the calls, with those of the file one unit later.
    fn after_first_values(&self) -> Option<Vec<Call>> {
        let is_needed = self.lines.last() == Some(&0) && self.in_file().any(|it| it.call == 0);
        let later = |(call, &line): (&Call, &u64)| {
            let shift = |time: u64| time.saturating_add((line > 0).into());
            Call { call: shift(call.call), returned: call.returned.map(shift), ..call.clone() }
        };
        is_needed.then(|| self.calls.iter().zip(&self.lines).map(later).collect())
    }
}

fn shift_back(judged: &mut Judged) {
    let points: &mut [Point] = match &mut judged.judgement {
        Judgement::Linearizable(points) => points,
        Judgement::Illegal(found) => &mut found.prefix,
        Judgement::Unknown { .. } => &mut [],
    };
    for point in points {
        point.at = point.at.saturating_sub(1);
    }
}
