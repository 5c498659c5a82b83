//! The other answers that an operation could have received.

use super::blocks;
use super::budget::Budget;
use super::history::{Saw, View};
use super::search::{Found, search};
use super::segments::Obstacle;
use kvraft_engine::kv::{Answer, Command, Store};

/// The maximum number of operations for which all answers are searched although blocks give an order.
const SEARCHED_MAX: usize = 100;

fn has_one_answer(view: &View<'_>) -> bool {
    matches!(view.command, Command::Put { .. } | Command::Append { .. })
}

/// For a long history of distinct values: the answers that an operation receives at its possible
/// places in one order of the others, where it changes nothing. None for any other history.
pub(super) fn in_one_order(
    views: &[View<'_>],
    at: usize,
    most: usize,
    budget: &mut Budget<'_>,
) -> Option<Vec<Answer>> {
    let (own, mut answers) = (&views[at], Vec::new());
    if views.len() <= SEARCHED_MAX {
        return None;
    }
    if has_one_answer(own) || !own.is_known() || budget.spend(views.len()).is_none() {
        return Some(answers);
    }
    let others = [&views[..at], &views[at + 1..]].concat();
    let order = match blocks::order(&others, budget) {
        Ok(order) => order,
        Err(Obstacle::Conflict(_) | Obstacle::RanOut) => return Some(answers),
        Err(Obstacle::Unfit) => return None,
    };
    let precedes = |one: &View<'_>, other: &View<'_>| {
        let turns = one.turn.zip(other.turn).filter(|_| one.is_known());
        one.end < other.call || turns.is_some_and(|(a, b)| a.series == b.series && a < b)
    };
    let order: Vec<&View<'_>> = order.iter().map(|&one| &others[one as usize]).collect();
    let first = order.iter().rposition(|view| precedes(view, own)).map_or(0, |last| last + 1);
    let mut store = Store::default();
    for place in 0..=order.len() {
        if first <= place && answers.len() < most {
            let answer = store.clone().execute(own.command);
            let is_other = answer != Answer::Ok && !own.saw.is(&answer);
            answers.extend((is_other && !answers.contains(&answer)).then_some(answer));
        }
        let Some(next) = order.get(place).filter(|next| !precedes(own, next)) else { break };
        if !matches!(next.command, Command::Get { .. }) {
            store.execute(next.command);
        }
    }
    Some(answers)
}

/// Other answers that one of the operations could have received, and whether these are all.
pub(super) fn alternatives(
    views: &[View<'_>],
    at: usize,
    most: usize,
    budget: &mut Budget<'_>,
) -> (Vec<Answer>, bool) {
    let mut answers: Vec<Answer> = Vec::new();
    if has_one_answer(&views[at]) || budget.spend(views.len() / 16).is_none() {
        return (answers, has_one_answer(&views[at]));
    }
    // An order takes at least one step for each operation that has returned.
    let needed = views.iter().filter(|view| view.is_known()).count() as u64;
    while answers.len() < most && needed <= budget.left() / 16 {
        let mut views = views.to_vec();
        views[at].saw = Saw::NoneOf(&answers);
        budget.spend(views.len());
        let found = budget.part(budget.left() / 16, |budget| search(&views, &[], budget));
        let order = match found {
            Found::Order(order) => order,
            Found::Nothing(_) => return (answers, true),
            Found::RanOut => break,
        };
        let mut store = Store::default();
        let answer = order.into_iter().find_map(|placed| {
            let answer = store.execute(views[placed as usize].command);
            (placed as usize == at).then_some(answer)
        });
        let Some(answer) = answer else { break };
        answers.push(answer);
    }
    (answers, false)
}
