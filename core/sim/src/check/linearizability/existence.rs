//! Orders the blocks of a key that is deleted, so that each finds the key existing or missing as its
//! answers say.
//!
//! The key alternates between missing and existing. Each such *change* is made by one block. The
//! blocks are numbered by their deadlines, and taken in that order. At each deadline, all
//! configurations so far are continued, except those that another one dominates. So no work is
//! repeated, and the number of configurations depends only on how many operations overlap.
//!
//! These rules lose no order:
//! - A change is made as late as possible: at the deadline of its block, or of a block that needs it.
//! - Of the blocks of one kind, the one with the earliest deadline is used first.
//! - A block that changes nothing fits at any moment at which the key is as the block leaves it.

use super::budget::Budget;
use super::history::NEVER;
use super::segments::Obstacle;
use super::zone::{Block, Kind};
use kvraft_engine::sorted::{sort_by_order, sort_numbers};

/// The order of all operations. `blocks` are in an order that their zones allow, and `waits` are
/// the pairs of them that turns put in order.
pub(super) fn order(
    mut blocks: Vec<Block>,
    optional: Vec<Block>,
    waits: &[(u64, u32)],
    budget: &mut Budget<'_>,
) -> Result<Vec<u32>, Obstacle> {
    blocks.extend(optional);
    // With turns, deadlines at the same time are tried in only one of their orders. So a conflict
    // counts only if it remains without the turns.
    match Sweep::new(&blocks, waits).run(budget) {
        Err(Obstacle::Conflict(_)) if !waits.is_empty() => {
            Sweep::new(&blocks, &[]).run(budget).and(Err(Obstacle::Unfit))
        }
        result => result,
    }
}

/// Whether the key exists after a block of this kind.
fn leaves(kind: Kind) -> bool {
    matches!(kind, Kind::Create | Kind::Write | Kind::MayWrite)
}

/// Whether it must make a change.
fn must_change(kind: Kind) -> bool {
    matches!(kind, Kind::Create | Kind::Delete)
}

/// Whether it must be placed, but need not make a change.
fn must_fit(kind: Kind) -> bool {
    matches!(kind, Kind::Missing | Kind::Write)
}

/// The blocks that can make the same change, and either must or may, share a pool.
fn pool(exists: bool, must: bool) -> usize {
    2 * usize::from(must) + usize::from(exists)
}

struct Sweep<'a> {
    /// In the order of their deadlines. A block is named by its position here.
    blocks: Vec<&'a Block>,
    /// For each block, the first deadline before which it can be placed. In descending order.
    openings: Vec<(u64, u32)>,
    /// The open blocks that can make a change, in descending order.
    pools: [Vec<u32>; 4],
    /// The open blocks without a deadline: those that may delete the key, and those that may create it.
    spares: [Vec<u32>; 2],
    changes: Vec<Change>,
}

struct Change {
    block: u32,
    /// It is made just before the deadline of this block.
    deadline: u32,
    previous: Option<usize>,
}

/// What the changes so far mean for the future.
#[derive(Clone, Default)]
struct Configuration {
    exists: bool,
    /// The first open block that waits for the next change, to fit.
    waiting: Option<u32>,
    /// The blocks of the pools that have made their change, in ascending order, each with its pool.
    used: Vec<(u32, usize)>,
    /// The number of used blocks in each pool, and of used spares.
    counts: [usize; 4],
    spares: [usize; 2],
    last_change: Option<usize>,
}

impl Configuration {
    /// Whether each continuation of `other` is also possible here: as many blocks must still make a
    /// change, and those that are left have no earlier deadlines. Counts the comparisons.
    fn dominates(&self, other: &Self, work: &mut usize) -> bool {
        *work += 1;
        let is_possible = (self.exists, &self.counts[2..]) == (other.exists, &other.counts[2..])
            && self.waiting.unwrap_or(u32::MAX) >= other.waiting.unwrap_or(u32::MAX)
            && self.spares[0] <= other.spares[0]
            && self.spares[1] <= other.spares[1];
        let (mut theirs, mut more) = (other.used.iter().rev().peekable(), [0; 4]);
        is_possible
            && self.used.iter().rev().all(|&(block, pool)| {
                *work += 1;
                while let Some(&(_, pool)) = theirs.next_if(|used| used.0 >= block) {
                    more[pool] += 1;
                }
                more[pool] -= 1;
                more[pool] >= 0
            })
    }
}

impl<'a> Sweep<'a> {
    fn new(all: &'a [Block], waits: &[(u64, u32)]) -> Self {
        // What returns within a forward zone precedes its block, so that block is due at the zone's
        // end. At one time, the blocks that others wait for come first, and among them those that
        // need least from others.
        let deadline = |it: &Block| {
            (it.first_return.0.max(it.last_call.0), if it.is_forward() { 0 } else { 4 })
        };
        let mut deadlines: Vec<(u64, u8)> = all.iter().map(deadline).collect();
        let waits = waits.iter().map(|&(before, after)| (index(before), after as usize));
        for (before, after) in waits.clone().rev() {
            let kind = all[before].kind;
            let rank = 1 + u8::from(kind != Kind::Write) + u8::from(must_change(kind));
            deadlines[before] =
                deadlines[before].min((deadlines[before].0, rank)).min(deadlines[after]);
        }
        let mut order: Vec<usize> = (0..all.len()).collect();
        sort_by_order(&mut order, |&a, &b| deadlines[b].cmp(&deadlines[a]).then(b.cmp(&a)));
        // An optional block within a forward zone cannot take effect.
        let mut zone = NEVER;
        order.retain(|&at| {
            zone = if all[at].is_forward() { all[at].first_return.0 } else { zone };
            !all[at].kind.is_optional() || all[at].last_call.0 <= zone
        });
        order.reverse();

        // The blocks so far that return before all later ones, each with the next position.
        let mut earliest: Vec<(u64, u64)> = Vec::new();
        let mut openings = vec![(0, 0); all.len()];
        for (position, &at) in (0u32..).zip(&order) {
            let Block { first_return, last_call, .. } = all[at];
            let before = earliest.partition_point(|&(time, _)| time < last_call.0);
            openings[at] = (earliest[..before].last().map_or(0, |&(_, next)| next), position);
            earliest.truncate(earliest.partition_point(|&(time, _)| time < first_return.0));
            earliest.push((first_return.0, u64::from(position) + 1));
        }
        for (before, after) in waits {
            openings[after].0 = openings[after].0.max(u64::from(openings[before].1) + 1);
        }
        let mut openings: Vec<_> = order.iter().map(|&at| openings[at]).collect();
        sort_numbers(&mut openings);
        openings.reverse();
        let blocks = order.iter().map(|&at| &all[at]).collect();
        let (pools, spares) = Default::default();
        Self { blocks, openings, pools, spares, changes: Vec::new() }
    }

    fn run(mut self, budget: &mut Budget<'_>) -> Result<Vec<u32>, Obstacle> {
        let (mut all, mut next) = (vec![Configuration::default()], Vec::new());
        let mut openings = self.openings.clone();
        let due = self.blocks.partition_point(|block| block.first_return.0 != NEVER);
        // In sixteenths of a step.
        let mut work = 0;
        for now in (0u32..).take(due) {
            while let Some((_, block)) = openings.pop_if(|opening| opening.0 <= now.into()) {
                work += self.open(block, &mut all);
            }
            let changes = self.changes.len();
            for one in all.drain(..) {
                self.pass(now, one, &mut next);
            }
            work += 16 * (self.changes.len() - changes);
            for one in next.drain(..) {
                if !all.iter().any(|other| other.dominates(&one, &mut work)) {
                    all.retain(|other| !one.dominates(other, &mut work));
                    all.push(one);
                }
                budget.spend(work / 16).ok_or(Obstacle::RanOut)?;
                work %= 16;
            }
            if all.is_empty() {
                return Err(Obstacle::Conflict(self.blocks[now as usize].witnesses().to_vec()));
            }
            for pool in &mut self.pools {
                pool.pop_if(|block| *block == now);
            }
        }
        Ok(self.operations(all[0].last_change))
    }

    /// From now on, the block can be placed. Returns the work that this took.
    fn open(&mut self, block: u32, all: &mut [Configuration]) -> usize {
        let Block { kind, first_return, .. } = *self.blocks[block as usize];
        for one in all.iter_mut().filter(|one| must_fit(kind) && one.exists != leaves(kind)) {
            one.waiting = Some(one.waiting.map_or(block, |other| other.min(block)));
        }
        let pool = &mut self.pools[pool(leaves(kind), must_change(kind))];
        if first_return.0 == NEVER {
            self.spares[usize::from(leaves(kind))].push(block);
        } else if kind != Kind::Missing {
            pool.insert(pool.partition_point(|&other| other > block), block);
        }
        pool.len() / 256
    }

    /// Adds the configurations in which `one` can pass the deadline of the block `now`.
    fn pass(&mut self, now: u32, one: Configuration, next: &mut Vec<Configuration>) {
        let (kind, first) = (self.blocks[now as usize].kind, next.len());
        if one.waiting == Some(now) {
            self.change(now, &one, next);
        } else if kind == Kind::Missing || one.used.first().is_some_and(|used| used.0 == now) {
            next.push(one);
        } else {
            // This is the last moment at which the block can make its change.
            if one.exists == leaves(kind) {
                self.change(now, &one, next);
            } else {
                next.push(one.clone());
            }
            for before in &mut next[first..] {
                self.change_by(now, now, before);
            }
            if !must_change(kind) {
                next.push(one);
            }
        }
        for one in &mut next[first..] {
            if one.used.first().is_some_and(|used| used.0 == now) {
                one.counts[one.used.remove(0).1] -= 1;
            }
        }
    }

    /// Adds the configurations after one change, which any open block makes.
    fn change(&mut self, now: u32, one: &Configuration, next: &mut Vec<Configuration>) {
        let [may, must] = [false, true].map(|must| {
            let pool = pool(!one.exists, must);
            let is_unused = |&block: &u32| one.used.binary_search(&(block, pool)).is_err();
            self.pools[pool].iter().rev().copied().find(is_unused)
        });
        let side = usize::from(!one.exists);
        let may = may.or(self.spares[side].get(one.spares[side]).copied());
        // A block that may make the change is only worth using if its deadline comes first.
        let may = may.filter(|&may| must.is_none_or(|must| may < must));
        for block in [must, may].into_iter().flatten() {
            self.change_by(now, block, next.push_mut(one.clone()));
        }
    }

    fn change_by(&mut self, deadline: u32, block: u32, one: &mut Configuration) {
        let Block { kind, first_return, .. } = *self.blocks[block as usize];
        if first_return.0 == NEVER {
            one.spares[usize::from(leaves(kind))] += 1;
        } else {
            let used = (block, pool(leaves(kind), must_change(kind)));
            one.used.insert(one.used.partition_point(|&other| other < used), used);
            one.counts[used.1] += 1;
        }
        let previous = one.last_change.replace(self.changes.len());
        self.changes.push(Change { block, deadline, previous });
        (one.exists, one.waiting) = (!one.exists, None);
    }

    /// The order with the changes up to `last`. Each other block is placed as soon as it fits.
    fn operations(mut self, last: Option<usize>) -> Vec<u32> {
        let changes = std::iter::successors(last, |&at| self.changes[at].previous);
        let mut changes: Vec<&Change> = changes.map(|at| &self.changes[at]).collect();
        let mut fits: Vec<bool> = self.blocks.iter().map(|block| must_fit(block.kind)).collect();
        for change in &changes {
            fits[change.block as usize] = false;
        }
        let (mut order, mut waiting, mut exists) = (Vec::new(), Vec::new(), false);
        for now in (0u32..).take(self.blocks.len()) {
            while let Some((_, at)) = self.openings.pop_if(|opening| opening.0 <= now.into()) {
                let block = self.blocks[at as usize];
                if fits[at as usize] {
                    let place =
                        if leaves(block.kind) == exists { &mut order } else { &mut waiting };
                    place.extend(&block.order);
                }
            }
            while let Some(change) = changes.pop_if(|change| change.deadline == now) {
                order.extend(&self.blocks[change.block as usize].order);
                order.append(&mut waiting);
                exists = !exists;
            }
        }
        order
    }
}

fn index(block: u64) -> usize {
    usize::try_from(block).expect("fewer than 2^32 operations")
}
