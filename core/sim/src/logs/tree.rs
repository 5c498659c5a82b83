//! Logs that obey Log Matching are paths in one tree, whose root is the empty log.
//!
//! A node represents a log. Only some logs get a node: the given ones, and their prefixes at which
//! a term ends. Between two such nodes all entries have one term, and no path branches off.

use super::{Rank, rank};
use kvraft_engine::sorted::sort_by_order;

pub(super) struct Tree {
    /// Sorted, so a later node is more up to date. The root is the first.
    pub ranks: Vec<Rank>,
    /// Always an earlier node, except for the root.
    pub parents: Vec<usize>,
}

impl Tree {
    pub fn new(logs: &[&[u64]]) -> Self {
        Self::with_nodes(logs, |_, _| false)
    }

    /// The same, and a node for the first entry after each node. With that entry alone, a follower
    /// is least up to date.
    pub fn with_first_entries(logs: &[&[u64]]) -> Self {
        let plain = Self::new(logs);
        Self::with_nodes(logs, |log, len| plain.ranks.binary_search(&rank(&log[..len - 1])).is_ok())
    }

    fn with_nodes(logs: &[&[u64]], is_extra: impl Fn(&[u64], usize) -> bool) -> Self {
        // Each node with the log that ends before its term.
        let mut nodes = vec![((0, 0), (0, 0))];
        for log in logs {
            let mut before = (0, 0);
            for (len, &term) in (1..).zip(*log) {
                let ends_term = log.get(len) != Some(&term);
                if ends_term || is_extra(log, len) {
                    nodes.push(((term, len), before));
                }
                if ends_term {
                    before = (term, len);
                }
            }
        }
        sort_by_order(&mut nodes, |a, b| a.0.cmp(&b.0));
        nodes.dedup_by_key(|node| node.0);
        let ranks: Vec<Rank> = nodes.iter().map(|node| node.0).collect();
        let parent = |(at, &((term, _), before)): (usize, &(Rank, Rank))| {
            if at > 0 && ranks[at - 1].0 == term {
                at - 1
            } else {
                ranks.partition_point(|it| *it < before)
            }
        };
        Self { parents: nodes.iter().enumerate().map(parent).collect(), ranks }
    }

    pub fn len(&self) -> usize {
        self.ranks.len()
    }

    /// The node of a log that the tree was made from.
    pub fn node(&self, log: &[u64]) -> usize {
        self.ranks.partition_point(|it| *it < rank(log))
    }

    /// A node and its prefixes, down to the root.
    pub fn path(&self, node: usize) -> impl Iterator<Item = usize> {
        std::iter::successors(Some(node), |&at| (at > 0).then(|| self.parents[at]))
    }

    /// The longest common prefix of two nodes.
    pub fn common(&self, mut one: usize, mut other: usize) -> usize {
        while one != other {
            if one > other {
                one = self.parents[one];
            } else {
                other = self.parents[other];
            }
        }
        one
    }

    /// The longest common prefix of the marked nodes, or the root if there are none.
    pub fn common_of(&self, mut marks: Vec<bool>) -> usize {
        let mut first = marks.iter().position(|&is_marked| is_marked).unwrap_or(0);
        let mut node = self.len() - 1;
        while first < node {
            if marks[node] {
                marks[self.parents[node]] = true;
                first = first.min(self.parents[node]);
            }
            node -= 1;
        }
        first
    }

    /// The longest common prefix of one node and each node.
    pub fn common_with_each(&self, one: usize) -> Vec<usize> {
        let mut common = vec![0; self.len()];
        for node in self.path(one) {
            common[node] = node;
        }
        for node in 1..self.len() {
            common[node] = common[node].max(common[self.parents[node]]);
        }
        common
    }

    pub fn is_prefix(&self, prefix: usize, of: usize) -> bool {
        self.common(prefix, of) == prefix
    }

    /// The terms of a node's log.
    pub fn log(&self, node: usize) -> Vec<u64> {
        let mut terms = vec![0; self.ranks[node].1];
        for at in self.path(node) {
            let (term, len) = self.ranks[at];
            terms[self.ranks[self.parents[at]].1..len].fill(term);
        }
        terms
    }
}
