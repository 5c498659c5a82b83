//! The members of a cluster, the arithmetic of majorities, and the membership in force, which is
//! the latest one in the log, committed or not (paper §6).

use crate::sorted::sort_few;
use crate::types::{LogIndex, NodeId};
use std::fmt;
use std::sync::Arc;

/// The members of a cluster. During a change, a decision needs a majority of the old voters and one
/// of the new voters: joint consensus, C-old,new of Figure 11. Each list is ascending and holds
/// each server once.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "serde", serde(from = "Form"))]
pub struct Membership {
    voters: Vec<NodeId>,
    /// The voters before the change; empty unless a change is under way.
    outgoing: Vec<NodeId>,
    learners: Vec<NodeId>,
}

/// A [`Membership`] as it is read. Its author may not have known that the lists are ordered.
#[cfg(feature = "serde")]
#[derive(serde::Deserialize)]
struct Form {
    voters: Vec<NodeId>,
    outgoing: Vec<NodeId>,
    learners: Vec<NodeId>,
}

#[cfg(feature = "serde")]
impl From<Form> for Membership {
    fn from(Form { voters, outgoing, learners }: Form) -> Self {
        let target = Self::new(voters).with_learners(learners);
        Self { outgoing: ascending(outgoing), ..target }
    }
}

impl Membership {
    /// A cluster of these voters, in any order; repetitions count once.
    pub fn new(voters: impl IntoIterator<Item = NodeId>) -> Self {
        Self { voters: ascending(voters), ..Self::default() }
    }

    /// The same cluster with these learners, which receive the log but have no vote (diss. §4.2.1).
    /// Voters among them remain voters.
    pub fn with_learners(mut self, learners: impl IntoIterator<Item = NodeId>) -> Self {
        self.learners = ascending(learners);
        self.learners.retain(|learner| !self.voters.contains(learner));
        self
    }

    /// The joint membership between this one and `target`.
    pub fn joint_with(&self, target: &Self) -> Self {
        Self { outgoing: self.voters.clone(), ..target.clone() }
    }

    /// The membership after a joint one: the new voters alone.
    pub fn without_outgoing(&self) -> Self {
        Self { outgoing: Vec::new(), ..self.clone() }
    }

    /// Whether this is a joint membership: a change is under way.
    pub fn is_joint(&self) -> bool {
        !self.outgoing.is_empty()
    }

    /// The voters; during a change, the new ones.
    pub fn voters(&self) -> &[NodeId] {
        &self.voters
    }

    /// The voters before the change; empty unless a change is under way.
    pub fn outgoing(&self) -> &[NodeId] {
        &self.outgoing
    }

    /// The servers that receive the log but have no vote.
    pub fn learners(&self) -> &[NodeId] {
        &self.learners
    }

    /// Whether `server` has a vote; during a change, among the old or the new voters.
    pub fn is_voter(&self, server: NodeId) -> bool {
        self.voters.contains(&server) || self.outgoing.contains(&server)
    }

    /// Whether `server` receives the log.
    pub fn contains(&self, server: NodeId) -> bool {
        self.is_voter(server) || self.learners.contains(&server)
    }

    /// All servers that receive the log, ascending.
    pub fn members(&self) -> Vec<NodeId> {
        let all = [&self.voters, &self.outgoing, &self.learners];
        ascending(all.into_iter().flatten().copied())
    }

    /// All voters except `server`, ascending. During a change, old and new ones.
    pub fn other_voters(&self, server: NodeId) -> Vec<NodeId> {
        let mut voters = ascending(self.voters.iter().chain(&self.outgoing).copied());
        voters.retain(|&voter| voter != server);
        voters
    }

    /// Whether these distinct servers form a majority; during a change, of the old and of the new
    /// voters.
    pub fn is_majority(&self, servers: &[NodeId]) -> bool {
        self.in_each_half(|half| {
            half.iter().filter(|voter| servers.contains(voter)).count() >= majority(half)
        })
    }

    /// The highest index that a majority has reached (during a change, both majorities), if
    /// `reached` tells how far each server is.
    pub fn majority_index(&self, reached: impl FnMut(NodeId) -> LogIndex) -> LogIndex {
        self.majority_value(reached)
    }

    /// The same for any value that only increases, such as a round.
    pub(super) fn majority_value<T: Copy + Default + Ord>(
        &self,
        mut reached: impl FnMut(NodeId) -> T,
    ) -> T {
        let mut of_half = |half: &[NodeId]| {
            // This runs for every commit, so clusters of common size allocate nothing.
            let mut few = [T::default(); 9];
            let mut many = Vec::new();
            let values = if let Some(few) = few.get_mut(..half.len()) {
                few
            } else {
                many.resize(half.len(), T::default());
                many.as_mut_slice()
            };
            for (value, &voter) in values.iter_mut().zip(half) {
                *value = reached(voter);
            }
            sort_few(values, |a, b| a > b);
            values.get(majority(half) - 1).copied().unwrap_or_default()
        };
        let value = of_half(&self.voters);
        if self.is_joint() { value.min(of_half(&self.outgoing)) } else { value }
    }

    /// Whether a majority (during a change, both majorities) has reached an index above `index`.
    pub fn has_majority_beyond(
        &self,
        index: LogIndex,
        mut reached: impl FnMut(NodeId) -> LogIndex,
    ) -> bool {
        self.in_each_half(|half| {
            half.iter().filter(|&&voter| reached(voter) > index).count() >= majority(half)
        })
    }

    /// Whether something holds for the voters and, during a change, also for the old ones.
    fn in_each_half(&self, mut holds: impl FnMut(&[NodeId]) -> bool) -> bool {
        holds(&self.voters) && (!self.is_joint() || holds(&self.outgoing))
    }
}

/// The size of a majority: more than half, so that any two majorities have a server in common.
fn majority(voters: &[NodeId]) -> usize {
    voters.len() / 2 + 1
}

fn ascending(servers: impl IntoIterator<Item = NodeId>) -> Vec<NodeId> {
    let mut list: Vec<NodeId> = servers.into_iter().collect();
    sort_few(&mut list, |a, b| a < b);
    list.dedup();
    list
}

impl fmt::Display for Membership {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let list = |f: &mut fmt::Formatter<'_>, servers: &[NodeId]| {
            servers.iter().enumerate().try_for_each(|(at, server)| {
                f.write_str(if at > 0 { " " } else { "" })?;
                server.fmt(f)
            })
        };
        if self.is_joint() {
            list(f, &self.outgoing)?;
            f.write_str(" → ")?;
        }
        list(f, &self.voters)?;
        if !self.learners.is_empty() {
            f.write_str(" learners ")?;
            list(f, &self.learners)?;
        }
        Ok(())
    }
}

/// All memberships in a log, oldest first, each with the index of its entry. Never empty. The first
/// one is that of the snapshot, or the one the server was started with. The last one is in force.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Memberships {
    pub(super) list: Vec<(LogIndex, Arc<Membership>)>,
}

impl Memberships {
    pub(super) fn new(first: Arc<Membership>, at: LogIndex) -> Self {
        Self { list: vec![(at, first)] }
    }

    /// The membership in force, with the index of its entry.
    pub(super) fn latest(&self) -> (LogIndex, &Arc<Membership>) {
        let (index, membership) = self.list.last().expect("the first one is never removed");
        (*index, membership)
    }

    /// The membership that was in force after entry `index`.
    pub(super) fn at(&self, index: LogIndex) -> &Arc<Membership> {
        let known = self.list.iter().rev().find(|(at, _)| *at <= index);
        &known.unwrap_or(&self.list[0]).1
    }

    /// Whether `server` has a vote in the committed membership or in a later one. A server that
    /// finds its own removal in its log must still be able to start an election until the removal
    /// is committed: it may be the only one with a complete log (diss. §4.2.2).
    pub(super) fn may_vote(&self, server: NodeId, committed: LogIndex) -> bool {
        let known = self.list.iter().rposition(|(at, _)| *at <= committed).unwrap_or(0);
        self.list[known..].iter().any(|(_, membership)| membership.is_voter(server))
    }

    pub(super) fn push(&mut self, index: LogIndex, membership: Arc<Membership>) {
        self.list.push((index, membership));
    }

    /// Removes the memberships of the entries from `from` on, because those entries were removed.
    pub(super) fn truncate_from(&mut self, from: LogIndex) {
        let keep = self.list.iter().skip(1).take_while(|(at, _)| *at < from).count();
        self.list.truncate(1 + keep);
    }

    /// Forgets the memberships of compacted entries up to `to`, except the last of them.
    pub(super) fn compact(&mut self, to: LogIndex) {
        let gone = self.list.iter().skip(1).take_while(|(at, _)| *at <= to).count();
        self.list.drain(..gone);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rng::Rng;

    fn servers(ids: &[u32]) -> Vec<NodeId> {
        ids.iter().copied().map(NodeId).collect()
    }

    fn cluster(ids: &[u32]) -> Membership {
        Membership::new(servers(ids))
    }

    #[test]
    fn a_majority_is_more_than_half() {
        for size in 1..=7u32 {
            let all: Vec<u32> = (1..=size).collect();
            let needed = usize::try_from(size / 2 + 1).expect("small");
            assert!(cluster(&all).is_majority(&servers(&all[..needed])));
            assert!(!cluster(&all).is_majority(&servers(&all[..needed - 1])));
        }
        assert!(!cluster(&[1, 2, 3]).is_majority(&servers(&[1, 9])));
    }

    #[test]
    fn a_joint_membership_needs_both_majorities() {
        let joint = cluster(&[1, 2, 3]).joint_with(&cluster(&[3, 4, 5]));
        assert!(!joint.is_majority(&servers(&[1, 2, 3])));
        assert!(!joint.is_majority(&servers(&[3, 4, 5])));
        assert!(joint.is_majority(&servers(&[1, 3, 4])));
        let reached = |server: NodeId| LogIndex(if server.0 <= 3 { 9 } else { 4 });
        assert_eq!(joint.majority_index(reached), LogIndex(4));
        assert_eq!(joint.without_outgoing(), cluster(&[3, 4, 5]));
        assert_eq!(joint.to_string(), "S1 S2 S3 → S3 S4 S5");
    }

    #[test]
    fn learners_have_no_vote_and_voters_are_no_learners() {
        let membership = cluster(&[1, 2]).with_learners(servers(&[4, 3, 2, 4]));
        assert_eq!(membership.learners(), servers(&[3, 4]));
        assert_eq!(membership.members(), servers(&[1, 2, 3, 4]));
        assert!(!membership.is_majority(&servers(&[1, 3, 4])));
        assert_eq!(membership.majority_index(|server| LogIndex(server.0.into())), LogIndex(1));
    }

    #[test]
    fn the_majority_index_equals_counting_by_hand() {
        let mut rng = Rng::new(3);
        for _ in 0..2000 {
            let pick =
                |rng: &mut Rng| -> Vec<u32> { (1..=9).filter(|_| rng.chance(500)).collect() };
            let (old, new) = (pick(&mut rng), pick(&mut rng));
            if new.is_empty() {
                continue;
            }
            let membership = cluster(&old).joint_with(&cluster(&new));
            let reached: Vec<LogIndex> = (0..10).map(|_| LogIndex(rng.below(6))).collect();
            let of = |server: NodeId| reached[usize::try_from(server.0).expect("small")];
            let have = |ids: &[u32], index| {
                ids.is_empty()
                    || 2 * ids.iter().filter(|&&id| of(NodeId(id)) >= index).count() > ids.len()
            };
            let by_hand = (0..=6)
                .rev()
                .map(LogIndex)
                .find(|&index| have(&old, index) && have(&new, index))
                .expect("0 is reached by all");
            assert_eq!(membership.majority_index(of), by_hand);
            for index in (0..=6).map(LogIndex) {
                assert_eq!(membership.has_majority_beyond(index, of), by_hand > index);
            }
        }
    }

    #[test]
    fn the_membership_in_force_follows_the_log() {
        let mut list = Memberships::new(Arc::new(cluster(&[1])), LogIndex(0));
        list.push(LogIndex(3), Arc::new(cluster(&[1, 2])));
        list.push(LogIndex(5), Arc::new(cluster(&[1, 2, 3])));
        assert_eq!(**list.at(LogIndex(4)), cluster(&[1, 2]));
        list.truncate_from(LogIndex(5));
        assert_eq!(**list.latest().1, cluster(&[1, 2]));
        list.compact(LogIndex(4));
        list.truncate_from(LogIndex(1));
        assert_eq!(**list.latest().1, cluster(&[1, 2]), "a snapshot's membership is never cut");
    }
}
