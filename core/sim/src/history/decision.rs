//! The verdict on a history from a file. The command, the bindings and the page all show this record.
//!
//! The judge takes each key to begin empty. A file does not say that, so a contradiction counts only if no
//! first value of its key explains it.

use super::events::{History, Parsed};
use crate::check::linearizability::{
    Call, Judged, JudgedKey, Judgement, MissingKey, Outcome, Point, Semantics, judge_calls_as,
    judge_keys_as,
};
use kvraft_engine::kv::{Answer, Text};

/// What is known about a history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Decision {
    /// It is the verdict only without a doubt.
    pub judged: Judged,
    /// Why there is no verdict, although the judge has one.
    pub doubt: Option<Doubt>,
}

/// Why a history has no verdict.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Doubt {
    /// No call has a reply, so a store that was down would pass.
    NoReply,
    /// A first value explains each contradiction. This is the first of them.
    FirstValue(Needed),
}

/// A key that is linearizable only if it exists before the first call.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Needed {
    /// The key.
    pub key: Text,
    /// A first value that fits. None if no reply shows it.
    pub value: Option<Text>,
    /// Whether the whole history is linearizable if every key begins with that value, at version 1.
    pub fits_all_keys: bool,
}

impl Parsed {
    /// Judges the history. Each search looks at no more than `steps` operations.
    #[doc(hidden)]
    pub fn decide(&self, steps: u64, missing: MissingKey) -> Decision {
        let semantics = self.semantics(missing);
        let judged = self.history.judge(steps, semantics);
        let is_explained = |key: &Text| {
            let calls = self.history.calls.iter().enumerate();
            let own: Vec<usize> =
                calls.filter(|(_, it)| it.command.key() == &**key).map(|(at, _)| at).collect();
            self.needed_beginning(&own, steps, semantics).is_some()
        };
        match &judged.judgement {
            Judgement::Illegal(found) if is_explained(&found.key) => {}
            Judgement::Linearizable(_) if !self.has_reply() => {
                return Decision { judged, doubt: Some(Doubt::NoReply) };
            }
            Judgement::Linearizable(_) | Judgement::Illegal(_) | Judgement::Unknown { .. } => {
                return Decision { judged, doubt: None };
            }
        }
        let (keys, doubt) = self.decide_keys(steps, missing);
        let is_illegal = |it: &JudgedKey| matches!(it.judged.judgement, Judgement::Illegal(_));
        let judged = keys.into_iter().find(is_illegal).map_or(judged, |it| it.judged);
        Decision { judged, doubt }
    }

    /// The same for each key. One that has no verdict is `Unknown`. If another key is illegal, there is no doubt.
    #[doc(hidden)]
    pub fn decide_keys(&self, steps: u64, missing: MissingKey) -> (Vec<JudgedKey>, Option<Doubt>) {
        let semantics = self.semantics(missing);
        let later = self.history.after_first_values();
        let mut keys =
            judge_keys_as(later.as_ref().unwrap_or(&self.history.calls), steps, semantics);
        let (has_reply, mut first) = (self.has_reply(), None);
        for JudgedKey { key, operations, judged } in &mut keys {
            let is_illegal = matches!(judged.judgement, Judgement::Illegal(_));
            let needed = is_illegal.then(|| self.needed_beginning(operations, steps, semantics));
            if let Some(needed) = needed.flatten() {
                first.get_or_insert(needed);
            } else if has_reply {
                if later.is_some() {
                    shift_back(judged);
                }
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
                matches!(
                    other.history.judge(steps, semantics).judgement,
                    Judgement::Linearizable(_)
                )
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

    pub(super) fn judge(&self, steps: u64, semantics: Semantics) -> Judged {
        let Some(later) = self.after_first_values() else {
            return judge_calls_as(&self.calls, steps, semantics);
        };
        let mut judged = judge_calls_as(&later, steps, semantics);
        shift_back(&mut judged);
        judged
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
