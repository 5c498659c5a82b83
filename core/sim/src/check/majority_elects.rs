//! A majority of voters elects (§5.2; §6; diss. §4.2). A new leader has the votes of a majority of
//! distinct servers in its membership (during a change, of the old and of the new voters), and it
//! is itself a voter. A leader whose removal is committed steps down.

use super::breach::Breach;
use super::facts::{Facts, membership_before};
use super::property::Property;
use super::report::Report;
use crate::sim::{self, World};
use kvraft_engine::canon::{Canonical, Writer};
use kvraft_engine::meter::Meter;
use kvraft_engine::raft::Event;
use kvraft_engine::sorted::SortedMap;
use kvraft_engine::types::{NodeId, Term};
use std::sync::Arc;

/// The number of later terms in which a candidate asks for votes after which its earlier votes can no longer
/// elect it. Terms of other servers do not count: an isolated one may be hundreds of terms ahead.
const TERMS_KEPT: usize = 64;

/// History variable: the voters of each candidate, by term.
#[derive(Clone, Debug, Default)]
pub(super) struct MajorityElects {
    /// Shared between clones until the next vote.
    votes: Arc<SortedMap<NodeId, SortedMap<Term, Vec<NodeId>>>>,
}

impl MajorityElects {
    pub(super) fn measure(&self, meter: &mut Meter) {
        let terms: usize = self.votes.values().map(SortedMap::len).sum();
        meter.add_shared(&self.votes, terms * size_of::<(Term, Vec<NodeId>, [NodeId; 4])>());
    }

    pub(super) fn observe(
        &mut self,
        world: &World,
        (server, event): (NodeId, &Event),
        later: &[sim::Event],
        report: &mut Report,
    ) {
        if let Event::ElectionStarted { term } = *event {
            self.vote(term, server, server);
        } else if let Event::VoteGranted { candidate, term } = *event {
            self.vote(term, candidate, server);
        } else if let Event::BecameLeader { term } = *event {
            self.judge(world, server, term, later, report);
        }
    }

    pub(super) fn vote(&mut self, term: Term, candidate: NodeId, voter: NodeId) {
        let terms = Arc::make_mut(&mut self.votes).get_or_default(candidate);
        let voters = terms.get_or_default(term);
        if !voters.contains(&voter) {
            voters.push(voter);
        }
        let oldest = terms.keys().next().copied().filter(|_| terms.len() > TERMS_KEPT);
        if let Some(oldest) = oldest {
            terms.remove(&oldest);
        }
    }

    fn judge(
        &self,
        world: &World,
        leader: NodeId,
        term: Term,
        later: &[sim::Event],
        report: &mut Report,
    ) {
        report.checked(Property::MajorityElects);
        let voters = self.votes.get(&leader).and_then(|terms| terms.get(&term));
        let voters = voters.map_or_default(Vec::as_slice);
        let Some(membership) = membership_before(world, leader, later) else { return };
        if !membership.is_majority(voters) {
            let voters = voters.to_vec();
            return report.breach(Breach::ElectedByTooFew { leader, term, voters });
        }
        judge_right(world, leader, term, report);
    }
}

/// `server` appended entries to its log.
#[inline]
pub(super) fn appended(world: &World, facts: &Facts, server: NodeId, report: &mut Report) {
    if let Some(term) = facts.leads(server) {
        judge_right(world, server, term, report);
    }
}

fn judge_right(world: &World, leader: NodeId, term: Term, report: &mut Report) {
    report.checked(Property::MajorityElects);
    let Some(node) = world.node(leader) else { return };
    let raft = node.raft();
    // A removed leader steps down in the step that commits its removal. Under C-old,new it remains
    // leader even if it has no vote in it, because it may have been elected before it knew of the
    // change (Figure 11).
    let leads_on = raft.membership_at(raft.commit_index()).is_joint();
    if raft.is_leader() && !raft.may_lead() && !leads_on {
        report.breach(Breach::LeadsWithoutVote { leader, term });
    }
}

impl Canonical for MajorityElects {
    fn write(&self, out: &mut Writer<'_>) {
        out.set(&*self.votes, |out, (candidate, terms)| {
            candidate.write(out);
            out.set(terms, |out, (term, voters)| {
                term.write(out);
                out.set(voters, |out, voter| voter.write(out));
            });
        });
    }
}
