//! All logs that a server may have had, as the bits of a set.
//!
//! The first bits are the nodes of the tree: logs whose entries are all *shown* in the question.
//! Each further bit is a *lost* log: a node, its *anchor*, followed by entries that no given log
//! has. All lost logs with one anchor and one *era* share a bit. The era is the highest shown term
//! up to the log's last term.

use super::Rank;
use super::tree::Tree;

pub(super) type Set = u128;

pub(super) struct Space {
    pub tree: Tree,
    pub logs: Vec<Bit>,
    pub shown: Set,
}

pub(super) struct Bit {
    /// For a shown log, its own node.
    pub anchor: usize,
    /// A lost log has its era, and is longer than any shown log.
    pub rank: Rank,
    /// The log and its prefixes. For a lost log, also the lost logs of its anchor and earlier eras.
    pub prefixes: Set,
    /// The logs that a leader cannot turn into this one, because they surely begin with it.
    pub extensions: Set,
    /// The logs whose servers may vote for it.
    pub voters: Set,
}

impl Space {
    /// With the lost logs of these eras. None if a set has too few bits.
    pub fn new(tree: Tree, eras: &[u64]) -> Option<Self> {
        let mut all: Vec<(usize, Rank)> = tree.ranks.iter().copied().enumerate().collect();
        for &era in eras {
            if all.len() > Set::BITS as usize {
                break;
            }
            let anchors = (0..tree.len()).filter(|&node| tree.ranks[node].0 <= era);
            all.extend(anchors.map(|anchor| (anchor, (era, usize::MAX))));
        }
        if all.len() > Set::BITS as usize {
            return None;
        }
        let set = |test: &dyn Fn(usize, usize, Rank) -> bool| -> Set {
            let bits = all.iter().enumerate().filter(|(at, it)| test(*at, it.0, it.1));
            bits.map(|(at, _)| 1 << at).sum()
        };
        let is_shown = |at: usize| at < tree.len();
        let bit = |(own, &(anchor, rank)): (usize, &(usize, Rank))| Bit {
            anchor,
            rank,
            prefixes: set(&|at, other, theirs| {
                if is_shown(at) {
                    tree.is_prefix(other, anchor)
                } else {
                    other == anchor && theirs <= rank
                }
            }),
            extensions: set(&|_, other, _| is_shown(own) && tree.is_prefix(anchor, other)),
            voters: set(&|_, _, theirs| theirs <= rank),
        };
        let logs = all.iter().enumerate().map(bit).collect();
        let shown = set(&|at, _, _| is_shown(at));
        Some(Self { tree, logs, shown })
    }

    pub fn is_lost(&self, log: usize) -> bool {
        log >= self.tree.len()
    }

    pub fn those(&self, test: impl Fn(&Bit) -> bool) -> Set {
        self.logs.iter().enumerate().filter(|(_, bit)| test(bit)).map(|(at, _)| 1 << at).sum()
    }
}
