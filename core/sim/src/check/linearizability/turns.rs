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

/// The pairs of operations with an answer in which only the turns put the first before the second.
/// No operation is the first of two pairs, or the second of two.
pub(super) fn pairs(views: &[View<'_>]) -> Vec<(u32, u32)> {
    let known = views.iter().zip(0u32..).filter(|(view, _)| view.is_known());
    let mut turns: Vec<(Turn, u32)> =
        known.filter_map(|(view, at)| Some((view.turn?, at))).collect();
    sort_by_order(&mut turns, Ord::cmp);
    let touch = |pair: &&[(Turn, u32)]| {
        pair[0].0.series == pair[1].0.series
            && views[pair[0].1 as usize].end == views[pair[1].1 as usize].call
    };
    turns.windows(2).filter(touch).map(|pair| (pair[0].1, pair[1].1)).collect()
}
