//! Finds out why a key's operations cannot be ordered, as briefly as possible: how far they can be
//! ordered, the smallest set that cannot, and which answers would have been possible instead.

use super::alternatives::{alternatives, in_one_order};
use super::budget::Budget;
use super::culprits;
use super::history::{Key, View};
use super::search::{Found, order};
use super::witness::{Point, points};
use kvraft_engine::kv::{Answer, Text};
use kvraft_engine::sorted::{sort_by_number, sort_by_order};

/// The operations of a key that cannot be ordered.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Counterexample {
    /// The key.
    pub key: Text,
    /// The operation at whose return the history of this key stops being linearizable.
    pub stuck: usize,
    /// A linearization of everything before that return. Empty if the steps ran out before one was
    /// found.
    pub prefix: Vec<Point>,
    /// Operations that contradict each other, in the order of their calls. The contradiction
    /// remains even if all other operations called before that return could take effect at any time
    /// and any number of times, or never.
    ///
    /// That could take very many operations: a wrong `NoKey` would need every Delete. So in a long
    /// history of distinct values, the contradiction may rely on the times of the other operations.
    /// It then remains whether or not they take effect, and whatever their answers are.
    pub culprits: Vec<Culprit>,
    /// Whether every culprit is needed for the contradiction, and `stuck` is the first return that
    /// cannot be explained. False if the steps ran out before that was known.
    pub is_minimal: bool,
}

/// An operation that contradicts others.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Culprit {
    /// Its position in the history.
    pub operation: usize,
    /// Other answers with which the history would be linearizable up to `stuck`, at most
    /// [`ANSWERS_MAX`]. Empty for an operation that always has the same answer. In a long history
    /// of distinct values, these are the answers that fit one order of the other operations.
    pub could_have_seen: Vec<Answer>,
}

/// Maximum number of alternative answers.
pub const ANSWERS_MAX: usize = 8;

/// Finds the reasons for a key whose operations cannot be ordered. `suspects` may be empty.
pub(super) fn find(key: &Key<'_>, suspects: &[u32], budget: &mut Budget<'_>) -> Counterexample {
    let (cut, is_first) = first_stuck(&key.views, suspects, budget);
    let Cut { stuck, prefix, .. } = &cut;
    let (set, is_least) = culprits::find(&cut.views, &cut.suspects, budget);
    let is_minimal = is_first && is_least;
    let culprit = |&at: &u32| {
        let at = at as usize;
        let could_have_seen = in_one_order(&cut.views, at, ANSWERS_MAX, budget)
            .unwrap_or_else(|| alternatives(&cut.views, at, ANSWERS_MAX, budget).0);
        Culprit { operation: key.places[cut.origin[at]], could_have_seen }
    };
    let mut culprits: Vec<Culprit> = set.iter().map(culprit).collect();
    let place = |operation: &usize| key.places.binary_search(operation).unwrap_or_default();
    let call = |one: &Culprit| (key.views[place(&one.operation)].call, one.operation);
    sort_by_order(&mut culprits, |a, b| call(a).cmp(&call(b)));
    let in_history = |point: &Point| Point { operation: key.places[point.operation], ..*point };
    Counterexample {
        key: key.name.into(),
        stuck: key.places[*stuck],
        prefix: prefix.iter().map(in_history).collect(),
        culprits,
        is_minimal,
    }
}

/// A history up to a return.
struct Cut<'a> {
    /// The operations called by then. If one had not returned yet, its outcome is unknown.
    views: Vec<View<'a>>,
    /// The position of each in the whole history.
    origin: Vec<usize>,
    /// The operation that returns last.
    stuck: usize,
    /// A linearization of everything before that return.
    prefix: Vec<Point>,
    /// The positions in `views` of operations that probably contradict each other.
    suspects: Vec<u32>,
}

/// Cuts a history at the last of the first `count` returns. `ends` lists the operations in the
/// order of their returns.
fn cut<'a>(views: &[View<'a>], ends: &[usize], count: usize) -> (Vec<View<'a>>, Vec<usize>) {
    let Some(last) = count.checked_sub(1).and_then(|last| ends.get(last)) else {
        return Default::default();
    };
    let last = (views[*last].end, *last);
    let called = views.iter().enumerate().filter(|(_, view)| view.call <= last.0);
    let known = called
        .map(|(at, view)| (if (view.end, at) <= last { *view } else { view.forgotten() }, at));
    known.filter(|(view, _)| !view.says_nothing()).unzip()
}

/// Finds the first return up to which no order exists: if a history is linearizable, so is every
/// beginning of it. Begins at the last return of the suspects, goes on in growing strides, and ends
/// by bisection. Also returns whether the result is certain.
fn first_stuck<'a>(
    views: &[View<'a>],
    suspects: &[u32],
    budget: &mut Budget<'_>,
) -> (Cut<'a>, bool) {
    let mut ends: Vec<usize> = (0..views.len()).filter(|&at| views[at].is_known()).collect();
    sort_by_number(&mut ends, |&at| views[at].end);
    let known = suspects.iter().map(|&at| at as usize).filter(|&at| views[at].is_known());
    let last = known.max_by_key(|&at| (views[at].end, at));
    let mut guess = ends.iter().position(|&at| Some(at) == last).unwrap_or(0);
    let mut stride = if last.is_some() { 1 } else { ends.len() };
    // An order exists up to `low` returns, as far as known, and none up to `high`.
    let (mut low, mut high, mut is_certain) = (0, ends.len(), true);
    let (mut prefix, mut suspects) = (Vec::new(), suspects.to_vec());
    while low + 1 < high {
        let middle = if low < guess && guess < high { guess } else { low + (high - low) / 2 };
        let (some, origin) = cut(views, &ends, middle);
        match budget.part(budget.left() / 4, |budget| order(&some, budget)) {
            Found::Order(order) => {
                let all = points(&some, order.into_iter().map(|at| at as usize));
                let of_all = |point: Point| Point { operation: origin[point.operation], ..point };
                prefix = all.into_iter().map(of_all).collect();
                low = middle;
            }
            Found::Nothing(found) => (high, suspects) = (middle, found),
            Found::RanOut => {
                prefix.clear();
                (low, is_certain) = (middle, false);
            }
        }
        guess = if low == middle { middle + stride } else { middle.saturating_sub(stride) };
        stride = ends.len().min(4 * stride);
    }
    let (some, origin) = cut(views, &ends, high);
    let stuck = ends.get(high.saturating_sub(1)).copied().unwrap_or_default();
    if some.len() < views.len() && high == ends.len() {
        // The cut has left out calls without an answer.
        let place = |&at: &u32| u32::try_from(origin.binary_search(&(at as usize)).ok()?).ok();
        suspects = suspects.iter().filter_map(place).collect();
    }
    (Cut { views: some, origin, stuck, prefix, suspects }, is_certain)
}
