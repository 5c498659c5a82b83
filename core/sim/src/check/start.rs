//! Checks the state in which a run begins, as far as no event will show it. Passing does not prove that
//! Raft can reach that state.

use super::breach::Breach;
use super::property::Property;
use super::report::Report;
use crate::sim::{Node, World};
use kvraft_engine::types::{EntryId, LogIndex, NodeId};

/// The terms of a log never decrease, because those of a server and its leaders never do.
pub(super) fn terms(node: &Node, report: &mut Report) {
    let log = node.raft().log();
    let mut before = log.base();
    report.checked(Property::StateOrder);
    for entry in before.index.up_to(log.last_index()).filter_map(|index| log.id_at(index)) {
        if entry.term < before.term {
            let breach = Breach::TermsDecrease { server: node.id(), before, entry };
            return report.breach(breach);
        }
        before = entry;
    }
}

/// One leader has made all entries of a term, one after the other. Log Matching covers two logs that
/// share such an entry.
pub(super) fn beginnings(world: &World, node: &Node, report: &mut Report) {
    let log = node.raft().log();
    for theirs in world.nodes().iter().map(|other| other.raft().log()) {
        let indexes = theirs.first_index().up_to(theirs.last_index());
        let mut others = indexes.filter_map(|index| theirs.id_at(index)).peekable();
        let mut before = log.base();
        for entry in
            before.index.next().up_to(log.last_index()).filter_map(|index| log.id_at(index))
        {
            let is_first = before.term < entry.term;
            before = entry;
            while others.next_if(|it| it.term < entry.term).is_some() {}
            if let Some(&other) = others.peek().filter(|it| is_first && it.term == entry.term)
                && other.index < entry.index
                && !theirs.contains(entry)
            {
                return report.breach(Breach::TwoBeginnings { server: node.id(), entry, other });
            }
        }
    }
}

/// A given commit is on a majority, and on the leader of the server's term. Events show the later leaders.
pub(super) fn commit(world: &World, node: &Node, index: LogIndex, report: &mut Report) {
    let Some(entry) = node.raft().log().id_at(index) else { return };
    let (term, mut holders) = (node.raft().current_term(), Vec::new());
    for other in world.nodes() {
        let (leader, raft) = (other.id(), other.raft());
        if raft.log().covers(entry) {
            holders.push(other.id());
        } else if world.setup().start_of(leader).memory.is_leader && raft.current_term() == term {
            report.breach(Breach::CommittedMissing {
                leader,
                term,
                committed: entry,
                committed_in: term,
            });
        }
    }
    report.checked(Property::CommittedOnQuorum);
    if !world.setup().founders().is_majority(&holders) {
        report.breach(Breach::CommittedByTooFew { leader: node.id(), term, entry, holders });
    }
}

/// A given leader has made all entries of its term, and still has them. Returns the servers whose terms,
/// votes and logs allow that they have elected it.
pub(super) fn leader(world: &World, node: &Node, report: &mut Report) -> Vec<NodeId> {
    let (leader, term, mut voters) = (node.id(), node.raft().current_term(), Vec::new());
    let log = node.raft().log();
    let entries = log.base().index.up_to(log.last_index()).filter_map(|index| log.id_at(index));
    let as_candidate = entries.take_while(|entry| entry.term < term).last().unwrap_or(log.base());
    for other in world.nodes() {
        let raft = other.raft();
        let last @ EntryId { index, .. } = raft.log().last();
        if last.term == term && !node.raft().log().covers(last) {
            let from = index.min(node.raft().log().last_index().next());
            report.breach(Breach::LeaderRemoved { leader, term, from, last: index });
        }
        let has_vote =
            raft.current_term() == term && raft.voted_for().is_none_or(|it| it == leader);
        // Only the leader has changed a voter's log since the vote.
        let has_fitting_log =
            last.term == term || log.covers(last) || raft.would_vote_for(as_candidate);
        if (has_vote && has_fitting_log) || raft.current_term() > term {
            voters.push(other.id());
        }
    }
    voters
}
