//! Pre-votes are honest (diss. §9.6): a server that grants a pre-vote could also grant the vote.
//! Its log is not ahead of the candidate's, and it does not ignore candidates to protect a leader.
//! Otherwise a candidate that cannot win would make a working leader step down again and again.

use super::breach::Breach;
use super::property::Property;
use super::report::Report;
use crate::sim::{Node, Summary, World};
use kvraft_engine::canon::{Canonical, Writer};
use kvraft_engine::raft::Event;
use kvraft_engine::sorted::SortedMap;
use kvraft_engine::types::{EntryId, NodeId, Term};

/// History variable: for each server, the last entry it named when it asked for pre-votes, in the
/// latest term in which it did.
#[derive(Clone, Debug, Default)]
pub(super) struct HonestPreVote {
    asked: SortedMap<NodeId, (Term, EntryId)>,
}

impl HonestPreVote {
    #[inline]
    pub(super) fn sent(&mut self, from: NodeId, summary: &Summary) {
        if let Summary::RequestPreVote { term, last } = *summary {
            let asked = self.asked.get_or_insert(from, (term, last));
            *asked = if asked.0 == term { (term, asked.1.max(last)) } else { (term, last) };
        }
    }

    pub(super) fn observe(
        &self,
        world: &World,
        server: NodeId,
        event: &Event,
        report: &mut Report,
    ) {
        let Event::PreVoteGranted { candidate, term } = *event else { return };
        let raft = world.node(server).map(Node::raft);
        if raft.is_some_and(|raft| raft.config().leader_stickiness && raft.protects_leader()) {
            report.breach(Breach::EmptyPromise { server, candidate, term });
        }
        let (Some(&(asked_in, candidates)), Some(node)) =
            (self.asked.get(&candidate), world.node(server))
        else {
            return;
        };
        let own = node.raft().log().last();
        report.checked(Property::HonestPreVote);
        if asked_in == term && candidates < own {
            report.breach(Breach::HopelessPreVote { server, candidate, term, candidates, own });
        }
    }
}

impl Canonical for HonestPreVote {
    fn write(&self, out: &mut Writer<'_>) {
        out.set(&self.asked, |out, (candidate, (term, last))| {
            candidate.write(out);
            term.write(out);
            last.write(out);
        });
    }
}
