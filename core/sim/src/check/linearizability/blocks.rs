//! Keys whose written values differ from each other: judged exactly in O(n log n + bytes) where the
//! general search explodes (Gibbons and Korach 1997, "Testing Shared Memories", generalised to Appends
//! and Cas).
//!
//! Each observed text then tells how it came about; see `segments`. So all operations on texts with one
//! beginning (a [`Segment`]), and on those that a Cas made of them, stand next to each other in every
//! linearization, in known order: a *block*.
//!
//! ```text
//! Put a   Get a   Append b   Get ab   Cas ab c   Get c    |    Put d   Get d
//! └────────────── segment a ────────┘ └─ segment c ─┘     |    └ segment d ┘
//! └───────────────────── one block ─────────────────┘     |    └── block ──┘
//! ```
//!
//! A block A must precede B if an operation of A returns before one of B is called, that is, if A's first
//! return comes before B's last call. If this relation has a circle, the one with the latest last call
//! precedes its successor and is preceded by it, so two blocks alone are in conflict; else sorting by the
//! *zones* between first return and last call gives an order.
//!
//! Without Deletes, whatever found the key missing comes first. With Deletes, `existence` chooses
//! among the orders that the zones allow.

use super::budget::Budget;
use super::existence;
use super::history::{Saw, View};
use super::segments::{Obstacle, Segment, Segments};
use super::turns;
use super::zone::{Block, Kind};
use kvraft_engine::kv::{Answer, Command, ReadMode, VALUE_MAX};
use kvraft_engine::sorted::{sort_by_order, sort_numbers};
use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// An order of the operations of one key that explains all answers. Operations without an answer
/// may be missing from it. Such an operation may have an end, by which it takes effect if at all.
pub(super) fn order(views: &[View<'_>], budget: &mut Budget<'_>) -> Result<Vec<u32>, Obstacle> {
    if !views.iter().all(|view| is_fit(view) || is_refusal(view)) {
        return Err(Obstacle::Unfit);
    }
    let mut segments = Segments::of(views)?;
    let mut blocks = chains(views, &mut segments)?;
    let mut optional = Vec::new();
    for (at, view) in (0u32..).zip(views) {
        if let (None, Some(kind)) = (segments.segment_of[at as usize], Kind::of_single(view)) {
            let list = if kind.is_optional() { &mut optional } else { &mut blocks };
            list.push(Block::new(views, vec![at], kind));
        }
    }
    let has_deletes = blocks.iter().chain(&optional).any(|block| block.kind.deletes());
    let blocks = sort(views, blocks, has_deletes)?;
    let order = if has_deletes {
        let waits = waits(views, &blocks)?;
        existence::order(blocks, optional, &waits, budget)?
    } else {
        blocks.into_iter().flat_map(|block| block.order).collect()
    };
    let is_whole = !views.iter().any(is_refusal) && !has_long_value(views, &order);
    if is_whole { Ok(order) } else { Err(Obstacle::Unfit) }
}

/// Joins segments to blocks, and orders the operations of each.
fn chains(views: &[View<'_>], segments: &mut Segments<'_>) -> Result<Vec<Block>, Obstacle> {
    let Segments { all, segment_of, .. } = segments;
    let (mut blocks, mut visited) = (Vec::new(), vec![false; all.len()]);
    let is_sorted =
        views.is_sorted_by_key(|view| view.call) && views.iter().all(|view| view.turn.is_none());
    for first in 0..all.len() {
        let head = &views[all[first].head as usize];
        if matches!(head.command, Command::Cas { .. }) {
            continue;
        }
        let (mut chain, mut next) = (Chain::default(), Some(first));
        while let Some(at) = next {
            visited[at] = true;
            let readers = &mut all[at].readers;
            sort_numbers(readers);
            if !is_sorted && readers.len() > 1 {
                // Operations that found the same text are ordered by their calls.
                let start = |&(text, one): &(u64, u32)| {
                    (text, views[one as usize].call, views[one as usize].turn, one)
                };
                sort_by_order(readers, |a, b| start(a).cmp(&start(b)));
            }
            chain.add(views, &all[at]);
            next = all[at].exit.and_then(|exit| segment_of[exit as usize]).map(|at| at as usize);
        }
        let kind = if head.is_append() { Kind::Create } else { Kind::Write };
        let block = Block::new(views, chain.order, kind);
        if let Some(conflict) = chain.conflict {
            let [first, .., last] = block.witnesses();
            return Err(Obstacle::Conflict([conflict, [first, last]].concat()));
        }
        blocks.push(block);
    }
    // The remaining segments only follow from each other, in a circle.
    let others = all.iter().zip(visited).filter(|(_, visited)| !visited);
    let circle: Vec<u32> = others.flat_map(|(it, _)| [it.head, it.seen_by]).collect();
    if circle.is_empty() { Ok(blocks) } else { Err(Obstacle::Conflict(circle)) }
}

/// The operations of a block, in the only possible order, apart from reads of the same text.
#[derive(Default)]
struct Chain {
    order: Vec<u32>,
    /// The latest call among the operations so far.
    last_call: Option<(u64, u32)>,
    /// The first two operations that cannot be in this order.
    conflict: Option<[u32; 2]>,
}

impl Chain {
    /// Adds the operations of a segment. A Cas stands before the text it writes, and after all other
    /// operations on the previous text.
    fn add(&mut self, views: &[View<'_>], segment: &Segment<'_>) {
        let mut readers = segment.readers.iter().peekable();
        let appends = segment.appends.iter().map(|&(_, append)| append);
        for (text, writer) in (0u64..).zip([segment.head].into_iter().chain(appends)) {
            self.push(views, writer);
            while let Some(&(_, reader)) = readers.next_if(|&&(at, _)| at == text) {
                if segment.exit != Some(reader) {
                    self.push(views, reader);
                } else if text < segment.appends.len() as u64 {
                    // The text that the Cas expected was seen to grow afterwards.
                    self.conflict.get_or_insert([reader, segment.seen_by]);
                }
            }
        }
    }

    /// Notes a conflict if the operation returned before an earlier one was called.
    fn push(&mut self, views: &[View<'_>], next: u32) {
        let view = &views[next as usize];
        if let Some((_, other)) = self.last_call.filter(|&(call, _)| view.end < call) {
            self.conflict.get_or_insert([other, next]);
        }
        self.order.push(next);
        self.last_call = self.last_call.max(Some((view.call, next)));
    }
}

/// Orders the blocks by their zones. A block that can be placed at a single moment gets the first one.
fn sort(
    views: &[View<'_>],
    mut blocks: Vec<Block>,
    has_deletes: bool,
) -> Result<Vec<Block>, Obstacle> {
    // A key that nothing deletes is first missing, then created once, and then exists.
    let phase = |block: &Block| match (block.kind, has_deletes) {
        (Kind::Missing, false) => 0,
        (Kind::Create, false) => 1,
        _ => 2,
    };
    let rank = |it: &Block| (phase(it), it.first_return.0.min(it.last_call.0), it.is_forward());
    sort_by_order(&mut blocks, |a, b| rank(a).cmp(&rank(b)));
    let blocks = in_turn(views, blocks)?;
    let Some(mut latest) = blocks.first() else { return Ok(blocks) };
    for (before, block) in blocks.iter().zip(&blocks[1..]) {
        if phase(block) < phase(before) || phase(block) == 1 && phase(before) == 1 {
            return Err(before.conflict_with(block));
        }
        if block.first_return.0 < latest.last_call.0 {
            return Err(latest.conflict_with(block));
        }
        if latest.last_call.0 < block.last_call.0 {
            latest = block;
        }
    }
    Ok(blocks)
}

/// The pairs of blocks in which a client's turns put the first before the second, in ascending order.
fn waits(views: &[View<'_>], blocks: &[Block]) -> Result<Vec<(u64, u32)>, Obstacle> {
    let (pairs, mut waits) = (turns::pairs(views), Vec::new());
    if pairs.is_empty() {
        return Ok(waits);
    }
    let mut places = vec![None; views.len()];
    for (at, block) in (0u32..).zip(blocks) {
        for (position, &operation) in block.order.iter().enumerate() {
            places[operation as usize] = Some((at, position));
        }
    }
    for (first, second) in pairs {
        let Some((before, after)) = places[first as usize].zip(places[second as usize]) else {
            continue;
        };
        if before.0 != after.0 {
            waits.push((before.0.into(), after.0));
        } else if after < before {
            let [head, .., last] = blocks[after.0 as usize].witnesses();
            return Err(Obstacle::Conflict(vec![head, first, second, last]));
        }
    }
    sort_numbers(&mut waits);
    Ok(waits)
}

/// Moves each block behind those that its clients have called first. That can succeed only among
/// blocks of one moment, whose ranks leave their order open; any other move fails in [`sort`].
fn in_turn(views: &[View<'_>], blocks: Vec<Block>) -> Result<Vec<Block>, Obstacle> {
    let waits = waits(views, &blocks)?;
    if waits.is_empty() {
        return Ok(blocks);
    }
    let mut awaited = vec![0u32; blocks.len()];
    for &(_, after) in &waits {
        awaited[after as usize] += 1;
    }
    // Of the blocks that wait for none, the one with the lowest rank is next.
    let ready = (0..blocks.len()).filter(|&at| awaited[at] == 0);
    let mut ready: BinaryHeap<_> = ready.map(Reverse).collect();
    let (mut left, mut order): (Vec<_>, _) = (blocks.into_iter().map(Some).collect(), Vec::new());
    while let Some(Reverse(at)) = ready.pop() {
        order.extend(left[at].take());
        let first = waits.partition_point(|&(before, _)| before < at as u64);
        for &(_, next) in waits[first..].iter().take_while(|&&(before, _)| before == at as u64) {
            awaited[next as usize] -= 1;
            ready.extend((awaited[next as usize] == 0).then_some(Reverse(next as usize)));
        }
    }
    let circle: Vec<u32> = left.into_iter().flatten().flat_map(|block| block.order).collect();
    if circle.is_empty() { Ok(order) } else { Err(Obstacle::Conflict(circle)) }
}

/// Whether an Append in this order makes the value longer than the store allows.
fn has_long_value(views: &[View<'_>], order: &[u32]) -> bool {
    let mut length = 0;
    order.iter().map(|&at| &views[at as usize]).any(|view| {
        if view.is_append() {
            length += view.written_length();
        } else if view.written().is_some() || matches!(view.command, Command::Delete { .. }) {
            length = view.written_length();
        }
        view.is_append() && length > VALUE_MAX
    })
}

/// Whether an operation is of the kind that forms blocks.
fn is_fit(view: &View<'_>) -> bool {
    match (view.command, view.saw) {
        (Command::Get { via, .. }, Saw::Answer(Answer::Value(_) | Answer::NoKey)) => {
            *via != ReadMode::Version
        }
        (
            Command::Put { .. }
            | Command::Append { .. }
            | Command::Cas { .. }
            | Command::Delete { .. },
            Saw::Answer(Answer::Ok) | Saw::Nothing,
        )
        | (Command::Append { .. }, Saw::Held(_) | Saw::Empty)
        | (Command::Delete { .. }, Saw::Answer(Answer::NoKey))
        | (Command::Cas { .. }, Saw::Answer(Answer::NoKey | Answer::CasFailed { .. })) => true,
        _ => false,
    }
}

/// Whether an operation changed nothing, and does not tell what it found. It is in no block. So a
/// conflict among the other operations counts, but their order does not.
fn is_refusal(view: &View<'_>) -> bool {
    matches!(
        (view.command, view.saw),
        (Command::Cas { .. }, Saw::Refused)
            | (Command::Append { .. }, Saw::Answer(Answer::ValueTooLong))
    )
}
