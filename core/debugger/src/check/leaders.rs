//! A term has at most one leader, and a majority has elected it (§5.2).

use super::findings::{self, Findings};
use super::servers::{Servers, Step};
use super::words;
use crate::finding::Finding;
use crate::finding::catalogue::{Topic, causes, kinds};
use crate::run::indexed::{Exchange, Run};
use crate::run::record::{Role, Rpc, What};
use crate::run::source::Variable;
use crate::statement::Statement;
use crate::statement::say;
use kvraft_engine::sorted::SortedMap;
use kvraft_engine::types::NodeId;
use kvraft_sim::check::{Breach, Property};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

/// A sign that a server takes itself for the leader of a term.
#[derive(Clone, Copy)]
struct Claim {
    server: NodeId,
    term: i64,
    at: usize,
    by: Sign,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Sign {
    Role,
    Request,
    GetState,
}

/// The servers that may have voted for a candidate, each with the record of its response.
type Voters = SortedMap<NodeId, usize>;

#[derive(Default)]
pub(super) struct Judge {
    servers: Servers,
    voters: BTreeMap<(NodeId, Option<i64>), Voters>,
    seen: BTreeSet<(NodeId, i64)>,
    leaders: BTreeMap<i64, Claim>,
}

impl Judge {
    pub(super) fn resume(
        &mut self,
        run: &Run<'_>,
        records: &Range<usize>,
        findings: &mut Findings,
    ) {
        let Self { servers, voters, seen, leaders } = self;
        for at in records.clone() {
            if let Some(vote) = run.handled(at).filter(|one| one.is(Rpc::Vote) && !one.is_refused())
            {
                voters
                    .entry((vote.from, vote.request.term))
                    .or_default()
                    .get_or_insert(vote.to, at);
            }
        }
        // Where responses travel as requests of their own, none is joined to its request.
        let counts_votes = run.has_all(Rpc::Vote) && run.traits.has_vote_responses;
        for (at, what) in run.facts_in(records) {
            let Some(claim) = claim(run, at, what, servers) else { continue };
            if claim.term <= 0 || !seen.insert((claim.server, claim.term)) {
                continue;
            }
            if counts_votes && !run.predates_term(Some(claim.term)) {
                findings.checked(Property::MajorityElects);
                let mut voters =
                    voters.remove(&(claim.server, Some(claim.term))).unwrap_or_default();
                voters.retain(|_, answered| *answered < at);
                voters.insert(claim.server, at);
                if voters.len() < run.majority() {
                    let shown = servers.get(claim.server).now;
                    let shown = shown.term.map(|_| shown.at);
                    findings.violation(Property::MajorityElects, || {
                        unelected(run, claim, &voters, shown)
                    });
                }
            }
            findings.checked(Property::ElectionSafety);
            let first = *leaders.entry(claim.term).or_insert(claim);
            if first.server != claim.server {
                findings.violation(Property::ElectionSafety, || two_leaders(run, first, claim));
            }
        }
    }
}

/// For each server and term, the first record in which it takes itself for the leader.
#[derive(Default)]
pub(super) struct FirstClaims {
    servers: Servers,
    first: BTreeMap<(NodeId, i64), usize>,
}

impl FirstClaims {
    /// Takes in the next records, and returns all claims so far.
    pub(super) fn extend(
        &mut self,
        run: &Run<'_>,
        records: &Range<usize>,
    ) -> &BTreeMap<(NodeId, i64), usize> {
        for (at, what) in run.facts_in(records) {
            if let Some(claim) = claim(run, at, what, &mut self.servers) {
                self.first.entry((claim.server, claim.term)).or_insert(at);
            }
        }
        &self.first
    }
}

fn claim(run: &Run<'_>, at: usize, what: &What, servers: &mut Servers) -> Option<Claim> {
    let (server, term, by) = if let Some(step) = servers.step(run, at, what) {
        (step.server, step.begins_leading()?, Sign::Role)
    } else if let What::Role { server, role: Role::Leader, term } = *what {
        (server, term?, Sign::Role)
    } else if let What::Told { server, term, is_leader: true } = *what {
        (server, term, Sign::GetState)
    } else {
        let exchange = run.sent(at).filter(|exchange| exchange.is_from_leader())?;
        (exchange.from, exchange.request.term?, Sign::Request)
    };
    Some(Claim { server, term, at, by })
}

fn finding(run: &Run<'_>, claim: Claim, headline: Statement) -> Finding {
    let Claim { server, term, at, by } = claim;
    let (servers, step) = run.replay(at);
    let now = servers.get(server).now;
    let new = |look| {
        Finding::new(at, server, headline, look)
            .in_term(term)
            .in_source(run.assigned(at, Variable::Role))
    };
    let leads = (now.leads() == Some(term)).then_some(words::IT_LED);
    let follows = now.role.filter(|role| *role != Role::Leader).map(|_| words::IT_FOLLOWED);
    match by {
        Sign::Role => {
            let has_asked = step.is_some_and(|Step { before, .. }| {
                (before.role, before.term) == (Some(Role::Candidate), Some(term))
            });
            let has_old = has_old_vote(run, claim);
            let no_old = (run.has_all(Rpc::Vote) && !has_old).then_some(words::NO_OLD_VOTE);
            new(Topic::Count)
                .or_by(causes::OLD_VOTES, no_old)
                .caused_by(&[causes::HALF, causes::MISCOUNTED])
                .or_by(causes::TWO_STEPS, has_asked.then_some(words::IT_ASKED))
        }
        Sign::Request => {
            new(Topic::Send).or_by(causes::LATE_ARGUMENTS, leads).or_by(causes::TWO_STEPS, follows)
        }
        Sign::GetState => new(Topic::GetState)
            .or_by(causes::UNLOCKED_READ, leads)
            .or_by(causes::TWO_STEPS, follows),
    }
}

/// Whether a vote of an earlier term has reached a server since it first asked for that of a claim.
fn has_old_vote(run: &Run<'_>, Claim { server, term, at, .. }: Claim) -> bool {
    let own = || run.exchanges.iter().filter(|one| one.is(Rpc::Vote) && one.from == server);
    let since = own().find(|one| one.request.term == Some(term)).map_or(0, |one| one.sent);
    // A counter that is not reset also holds the votes that came in time.
    own().any(|one| {
        one.request.term < Some(term)
            && !one.is_refused()
            && one.returned.is_some_and(|back| back < at)
            && (one.returned > Some(since) || one.request.term == Some(term - 1))
    })
}

fn unelected(run: &Run<'_>, claim: Claim, voters: &Voters, shown: Option<usize>) -> Finding {
    let Claim { server, term, at, by } = claim;
    let headline = match by {
        Sign::Role => {
            let voters = voters.keys().copied().collect();
            Breach::ElectedByTooFew { leader: server, term: findings::term(term), voters }.into()
        }
        Sign::Request => say(kinds::SENT_UNELECTED, &[("server", &server), ("term", &term)]),
        Sign::GetState => say(kinds::TOLD_UNELECTED, &[("server", &server), ("term", &term)]),
    };
    let clue = say(words::VOTES_WERE, &[("count", &voters.len()), ("needed", &run.majority())]);
    let found = finding(run, claim, headline)
        .with_clue((by == Sign::Role).then_some(clue))
        .shown_by(at, words::LEADS)
        .shown_by(shown.unwrap_or(at), words::ITS_STATE);
    voters.values().fold(found, |found, at| found.shown_by(*at, words::A_VOTE))
}

fn two_leaders(run: &Run<'_>, one: Claim, other: Claim) -> Finding {
    let (term, first, second) = (one.term, one.server, other.server);
    let headline = if (one.by, other.by) == (Sign::Role, Sign::Role) {
        Breach::TwoLeaders { term: findings::term(term), first, second }.into()
    } else {
        say(kinds::SENT_AS_SECOND, &[("first", &first), ("second", &second), ("term", &term)])
    };
    let has_majority = |claim: &Claim| {
        let is_for = |one: &&Exchange| {
            (one.from, one.request.term) == (claim.server, Some(term))
                && one.is(Rpc::Vote)
                && one.is_granted()
                && one.shown() < claim.at
        };
        let voters: BTreeSet<_> = run.exchanges.iter().filter(is_for).map(|one| one.to).collect();
        voters.len() + 1 >= run.majority()
    };
    let found = match [one, other].iter().find(|claim| !has_majority(claim)) {
        None => Finding::new(other.at, second, headline, Topic::VoteWrite)
            .in_term(term)
            .with_clue(say(words::BOTH_WON, &[]))
            .in_source(run.assigned(other.at, Variable::Role))
            .caused_by(&[causes::VOTE_CLEARED, causes::VOTE_NOT_STORED, causes::VOTE_NOT_CHECKED]),
        Some(unelected) if run.has_all(Rpc::Vote) => {
            Finding { record: other.at, ..finding(run, *unelected, headline) }
        }
        Some(_) => finding(run, other, headline).caused_by(&[causes::VOTE_CLEARED]),
    };
    found.shown_by(one.at, words::LEADS).shown_by(other.at, words::LEADS_TOO)
}
