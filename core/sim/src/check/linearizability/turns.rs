//! The order of one client's calls where times do not show it: a call that begins at the very time
//! at which the client's last call returned still comes after it. Calls of different clients at
//! one time stay concurrent.

use super::history::{Call, Turn, View};
use kvraft_engine::sorted::sort_by_order;
use std::num::NonZeroU32;

/// The turn of each call that is in a series. A client whose calls overlap has none.
pub(super) fn of(history: &[Call]) -> Vec<Option<Turn>> {
    let span = |at: usize| (history[at].call, history[at].returned.unwrap_or(u64::MAX));
    let mut order: Vec<usize> = (0..history.len()).collect();
    sort_by_order(&mut order, |&a, &b| {
        (history[a].process, span(a), a).cmp(&(history[b].process, span(b), b))
    });
    let (mut turns, mut series) = (vec![None; history.len()], NonZeroU32::MIN);
    for own in order.chunk_by(|&a, &b| history[a].process == history[b].process) {
        if own.windows(2).any(|pair| span(pair[1]).0 < span(pair[0]).1) {
            continue;
        }
        // Only the lines order calls with the same times, and only if they are sorted at all.
        let is_sorted = own.is_sorted();
        let touch =
            |&a: &usize, &b: &usize| span(a).1 == span(b).0 && (is_sorted || span(a) != span(b));
        for calls in own.chunk_by(touch).filter(|calls| calls.len() > 1) {
            for (&at, rank) in calls.iter().zip(0..) {
                turns[at] = Some(Turn { series, rank });
            }
            series = series.saturating_add(1);
        }
    }
    turns
}

/// The pairs of operations in which only the turns put the first before the second. The first has an
/// answer. No operation is the first of two pairs, or the second of two, so see also [`are_kept`].
pub(super) fn pairs(views: &[View<'_>]) -> Vec<(u32, u32)> {
    let mut pairs: Vec<(u32, u32)> = Vec::new();
    for (first, second) in all_pairs(views) {
        match pairs.last_mut().filter(|last| last.0 == first) {
            None => pairs.push((first, second)),
            Some(last) if views[second as usize].is_known() => last.1 = second,
            Some(_) => {}
        }
    }
    pairs
}

/// Whether an order keeps all turns. [`pairs`] lacks some if a call ends without an answer at the
/// very time at which it began.
pub(super) fn are_kept(views: &[View<'_>], order: &[u32]) -> bool {
    let mut places = vec![usize::MAX; views.len()];
    for (place, &operation) in order.iter().enumerate() {
        places[operation as usize] = place;
    }
    all_pairs(views).iter().all(|&(first, second)| places[first as usize] < places[second as usize])
}

/// Each operation with the last one before it that has an answer, if only the turns order the two.
fn all_pairs(views: &[View<'_>]) -> Vec<(u32, u32)> {
    let turns = views.iter().zip(0u32..).filter_map(|(view, at)| Some((view.turn?, at)));
    let mut turns: Vec<(Turn, u32)> = turns.collect();
    sort_by_order(&mut turns, Ord::cmp);
    let (mut pairs, mut answered) = (Vec::new(), None);
    for (turn, at) in turns {
        let view = &views[at as usize];
        if let Some((series, end, first)) = answered
            && (series, end) == (turn.series, view.call)
        {
            pairs.push((first, at));
        }
        if view.is_known() {
            answered = Some((turn.series, view.end, at));
        }
    }
    pairs
}
