//! Linearizability (Herlihy and Wing 1990): every call seems to take effect at one moment between
//! its call and its return. A history is judged from the outside, without knowing anything about
//! Raft.
//!
//! Keys do not influence each other, so each key is judged alone (`history`). If all values written
//! to a key are different, its operations form `blocks`, which are ordered by their times.
//! Otherwise an order is searched for (`search`) over states that only distinguish what some
//! operation observed (`state`). The search has a limit and says if it reached it. Keys take turns
//! with growing limits, so that a difficult key cannot hide a bad one.
//!
//! A *no* comes with a `counterexample`, a *yes* with a moment for each operation (`witness`).
//! During a run, the `live` judge follows the history, and judges a key from scratch only where the
//! order in which commands were applied does not explain an answer. A `ledger` judges a growing
//! history for display.

mod alternatives;

mod blocks;

mod budget;

// Public for the tests of the lab, which compare the same texts.
#[doc(hidden)]
pub mod prefix;

mod counterexample;

mod culprits;

mod each_key;

mod existence;

mod history;

mod ledger;

mod live;

mod missing;

mod ring;

mod search;

mod segments;

mod semantics;

mod shorten;

mod state;

mod replies;

mod table;

mod turns;

mod values;

mod witness;

mod zone;

#[doc(hidden)]
pub use budget::Budget;
pub use counterexample::{ANSWERS_MAX, Counterexample, Culprit};
pub(crate) use each_key::judge_keys_within;
pub use each_key::{JudgedKey, judge_keys, judge_keys_as};
pub use history::{Call, Outcome};
pub use ledger::{Ledger, Ruling};
pub(super) use live::Live;
pub use live::Standing;
pub use missing::MissingKey;
#[doc(hidden)]
pub use replies::Replies;
pub(crate) use replies::possible_replies;
pub use semantics::Semantics;
pub use shorten::check_shortened;
pub use witness::{Flaw, Point};

use crate::sim::Operation;
use history::{Key, View, by_key};
use kvraft_engine::kv::Text;
use kvraft_engine::sorted::sort_by_number;
use search::{Found, order};

/// The result of a judgement.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// An order exists that explains every answer.
    Linearizable,
    /// No such order exists. Holds a key whose operations cannot be ordered.
    Illegal {
        /// The key.
        key: Text,
    },
    /// The search was stopped after the given number of steps.
    Unknown {
        /// The key that was being searched.
        key: Text,
        /// The number of steps made.
        steps: u64,
    },
}

/// The result of a judgement with its reasons.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Judgement {
    /// An order exists that explains every answer. Holds the moments at which the operations take
    /// effect, in time order. Operations without an answer are missing if they need not take
    /// effect.
    Linearizable(Vec<Point>),
    /// No such order exists.
    Illegal(Box<Counterexample>),
    /// The search was stopped after the given number of steps.
    Unknown {
        /// The key that was being searched.
        key: Text,
        /// The number of steps made.
        steps: u64,
    },
}

/// A judgement with the assumption it needed.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Judged {
    /// The judgement.
    pub judgement: Judgement,
    /// Whether some answers "" were assumed to mean a missing key.
    pub missing_reads_empty: bool,
}

/// Operations in the order in which they were called: a world's history, a vector, a slice.
pub trait History<'a>:
    IntoIterator<Item = &'a Operation, IntoIter: ExactSizeIterator + Clone>
{
}

impl<'a, T> History<'a> for T where
    T: IntoIterator<Item = &'a Operation, IntoIter: ExactSizeIterator + Clone>
{
}

/// Judges a history. Operations without an answer may have taken effect at any time after their
/// call, or never. `steps` limits the number of operations that are examined.
pub fn check<'a>(history: impl History<'a>, steps: u64) -> Verdict {
    let operations = history.into_iter();
    check_views(operations.len(), &operations.map(View::from), steps)
}

/// Like [`check`], for calls from any source whose answers follow the rules of this store.
pub fn check_calls(history: &[Call], steps: u64) -> Verdict {
    check_views(history.len(), &history.iter().map(View::from), steps)
}

/// Judges a history and gives reasons. `steps` limits the judgement, and again the search for
/// reasons.
pub fn judge<'a>(history: impl History<'a>, steps: u64) -> Judgement {
    let operations = history.into_iter();
    let (length, views) = (operations.len(), operations.map(View::from));
    judge_views(length, &views, steps, MissingKey::Told, &mut Budget::new(u64::MAX)).judgement
}

/// Like [`judge`], for calls from any source whose answers follow the rules of this store.
pub fn judge_calls(history: &[Call], steps: u64) -> Judgement {
    let (length, views) = (history.len(), history.iter().map(View::from));
    judge_views(length, &views, steps, MissingKey::Told, &mut Budget::new(u64::MAX)).judgement
}

/// Like [`judge_calls`], for any store. `missing` says how it answers a Get of a missing key; its
/// Appends may return the previous value.
pub fn judge_calls_with(history: &[Call], steps: u64, missing: MissingKey) -> Judged {
    judge_calls_as(history, steps, Semantics::AnyStore(missing))
}

/// Like [`judge_calls`], for answers that mean what `semantics` says.
pub fn judge_calls_as(history: &[Call], steps: u64, semantics: Semantics) -> Judged {
    judge_calls_within(history, steps, semantics, &mut Budget::new(u64::MAX))
}

/// Like [`judge_calls_as`], and the judgement and the search for reasons also share `budget`. That
/// search uses at most half of what is left.
pub(crate) fn judge_calls_within(
    history: &[Call],
    steps: u64,
    semantics: Semantics,
    budget: &mut Budget<'_>,
) -> Judged {
    let views = semantics.views(history);
    let mut judged =
        judge_views(history.len(), &views.iter().copied(), steps, semantics.missing(), budget);
    if let Judgement::Illegal(found) = &mut judged.judgement {
        for Culprit { operation, could_have_seen } in &mut found.culprits {
            for answer in could_have_seen {
                *answer = semantics.answer(&history[*operation].command, answer.clone());
            }
        }
    }
    judged
}

/// Whether the calls are linearizable, without reasons. None if the steps ran out.
pub(crate) fn is_linearizable(
    history: &[Call],
    semantics: Semantics,
    budget: &mut Budget<'_>,
) -> Option<bool> {
    let views = semantics.views(history);
    let mut keys = by_key(history.len(), views.iter().copied());
    let may_be_empty = || semantics.missing().may_be_empty(views.iter().copied());
    settle(&mut keys, budget, may_be_empty).0.is_linearizable()
}

/// For each key but one: the positions of its operations, and whether they are linearizable. `steps`
/// gives the limit for a key with so many operations.
pub(crate) fn check_other_keys(
    history: &[Call],
    left_out: &str,
    steps: impl Fn(usize) -> u64,
    semantics: Semantics,
    budget: &mut Budget<'_>,
) -> Vec<(Vec<usize>, Option<bool>)> {
    let views = semantics.views(history);
    let may_be_empty = semantics.missing().may_be_empty(views.iter().copied());
    let check = |mut key: Key<'_>| {
        let (steps, alone) = (steps(key.views.len()), std::slice::from_mut(&mut key));
        let (settled, _) = budget.part(steps, |budget| settle(alone, budget, || may_be_empty));
        (key.places, settled.is_linearizable())
    };
    let keys = by_key(history.len(), views.iter().copied());
    keys.into_iter().filter(|key| key.name != left_out).map(check).collect()
}

/// Checks whether `order`, which lists the operations by their positions in the history, is a
/// linearization. This needs no search, so try it first if you know a likely order.
pub fn verify<'a>(history: impl History<'a>, order: &[usize]) -> Result<Vec<Point>, Flaw> {
    let views: Vec<View<'_>> = history.into_iter().map(View::from).collect();
    witness::verify(&views, order.iter().copied())
}

/// Like [`verify`], for calls from any source.
pub fn verify_calls(history: &[Call], order: &[usize]) -> Result<Vec<Point>, Flaw> {
    let views: Vec<View<'_>> = history.iter().map(View::from).collect();
    witness::verify(&views, order.iter().copied())
}

fn check_views<'a>(
    length: usize,
    views: &(impl Iterator<Item = View<'a>> + Clone),
    steps: u64,
) -> Verdict {
    let mut keys = by_key(length, views.clone());
    match settle(&mut keys, &mut Budget::new(steps), || false).0 {
        Settled::Orders(_) => Verdict::Linearizable,
        Settled::Illegal { key, .. } => Verdict::Illegal { key: keys[key].name.into() },
        Settled::Unknown { key, steps } => Verdict::Unknown { key: keys[key].name.into(), steps },
    }
}

fn judge_views<'a>(
    length: usize,
    views: &(impl Iterator<Item = View<'a>> + Clone),
    steps: u64,
    missing: MissingKey,
    budget: &mut Budget<'_>,
) -> Judged {
    let mut keys = by_key(length, views.clone());
    let (settled, soft) = budget
        .part(steps, |budget| settle(&mut keys, budget, || missing.may_be_empty(views.clone())));
    let judgement = match settled {
        Settled::Orders(orders) => Judgement::Linearizable(all_points(&keys, &orders)),
        Settled::Illegal { key, suspects } => {
            let find =
                |budget: &mut Budget<'_>| counterexample::find(&keys[key], &suspects, budget);
            let mut found = budget.part(steps.min(budget.left() / 2), find);
            if soft[key] {
                for culprit in &mut found.culprits {
                    let answers = std::mem::take(&mut culprit.could_have_seen);
                    culprit.could_have_seen =
                        answers.into_iter().map(missing::soft_answer).collect();
                    culprit.could_have_seen.dedup();
                }
            }
            Judgement::Illegal(Box::new(found))
        }
        Settled::Unknown { key, steps } => Judgement::Unknown { key: keys[key].name.into(), steps },
    };
    Judged { judgement, missing_reads_empty: soft.contains(&true) }
}

/// The moments of all keys together, in time order.
fn all_points(keys: &[Key<'_>], orders: &[Option<Vec<u32>>]) -> Vec<Point> {
    let mut all: Vec<Point> = Vec::new();
    for (key, order) in keys.iter().zip(orders) {
        let order = order.iter().flatten().map(|&at| at as usize);
        let in_history = |point: Point| Point { operation: key.places[point.operation], ..point };
        all.extend(witness::points(&key.views, order).into_iter().map(in_history));
    }
    // The sort is stable, so moments of one key at the same time stay in their order.
    sort_by_number(&mut all, |point| point.at);
    all
}

/// What is known about all keys together.
enum Settled {
    /// Each key has a linearization.
    Orders(Vec<Option<Vec<u32>>>),
    /// This key has none; see [`Found::Nothing`].
    Illegal { key: usize, suspects: Vec<u32> },
    /// This key could not be judged.
    Unknown { key: usize, steps: u64 },
}

impl Settled {
    /// None if the steps ran out.
    fn is_linearizable(&self) -> Option<bool> {
        match self {
            Self::Orders(_) => Some(true),
            Self::Illegal { .. } => Some(false),
            Self::Unknown { .. } => None,
        }
    }
}

/// Judges all keys, in rounds with a higher limit each time for the keys that are still open. If a
/// key has no order, "" may mean that it was missing. Also returns for each key whether this
/// was assumed.
fn settle(
    keys: &mut [Key<'_>],
    budget: &mut Budget<'_>,
    may_be_empty: impl Fn() -> bool,
) -> (Settled, Vec<bool>) {
    let mut soft = vec![false; keys.len()];
    let mut asked = None;
    let mut orders: Vec<Option<Vec<u32>>> = keys.iter().map(|_| None).collect();
    let mut open: Vec<usize> = (0..keys.len()).collect();
    let (steps, mut round) = (budget.left(), 0u32);
    while !open.is_empty() {
        let mut still_open = Vec::new();
        for &key in &open {
            let bound =
                (4 * keys[key].views.len() as u64 + 1024).saturating_mul(1 << (3 * round).min(48));
            let is_last = budget.left() < bound;
            let found = budget.part(bound, |budget| order(&keys[key].views, budget));
            let is_settled = matches!(found, Found::Order(_)) || soft[key];
            if !is_settled
                && *asked.get_or_insert_with(&may_be_empty)
                && missing::soften(&mut keys[key])
            {
                soft[key] = true;
                still_open.push(key);
                continue;
            }
            match found {
                Found::Order(order) => orders[key] = Some(order),
                Found::Nothing(suspects) => return (Settled::Illegal { key, suspects }, soft),
                Found::RanOut if is_last => return (Settled::Unknown { key, steps }, soft),
                Found::RanOut => still_open.push(key),
            }
        }
        open = still_open;
        round += 1;
    }
    (Settled::Orders(orders), soft)
}

#[cfg(test)]
mod random_tests;

#[cfg(test)]
mod tests;

#[cfg(all(test, feature = "json"))]
mod long_tests;
