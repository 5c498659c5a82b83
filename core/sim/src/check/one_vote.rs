//! One vote per term (Figure 2, `votedFor`; §5.2): a server gives its vote to at most one candidate
//! per term, itself included, no matter how often it crashes. A second vote does not always lead to
//! a second leader.

use super::breach::Breach;
use super::property::Property;
use super::report::Report;
use crate::sim::Summary;
use kvraft_engine::canon::{Canonical, Writer};
use kvraft_engine::sorted::SortedMap;
use kvraft_engine::types::{NodeId, Term};

/// History variable: the last vote that each server has sent.
#[derive(Clone, Debug, Default)]
pub(super) struct OneVote {
    votes: SortedMap<NodeId, (Term, NodeId)>,
}

impl OneVote {
    /// `from` sent a message to the server `to`.
    #[inline]
    pub(super) fn sent(
        &mut self,
        from: NodeId,
        to: NodeId,
        summary: &Summary,
        report: &mut Report,
    ) {
        if let Summary::RequestVoteResponse { term, granted: true } = *summary {
            self.vote(from, term, to, report);
        } else if let Summary::RequestVote { term, .. } = *summary {
            self.vote(from, term, from, report);
        }
    }

    pub(super) fn vote(
        &mut self,
        server: NodeId,
        term: Term,
        candidate: NodeId,
        report: &mut Report,
    ) {
        report.checked(Property::OneVote);
        let (known, first) = *self.votes.get(&server).unwrap_or(&(Term(0), candidate));
        if term == known && candidate != first {
            report.breach(Breach::VotedTwice { server, term, first, second: candidate });
        } else if term >= known {
            self.votes.insert(server, (term, candidate));
        }
    }
}

impl Canonical for OneVote {
    fn write(&self, out: &mut Writer<'_>) {
        out.set(&self.votes, |out, (voter, (term, candidate))| {
            voter.write(out);
            term.write(out);
            candidate.write(out);
        });
    }
}
