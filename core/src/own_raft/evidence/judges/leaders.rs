//! A term has at most one leader, and a majority has elected it (§5.2).

use super::case::Case;
use super::docket::{self, Docket, say};
use super::servers::Servers;
use super::{causes, words};
use crate::check::{Breach, Property};
use crate::evidence::finding::{Finding, Statement};
use crate::evidence::record::{Role, Rpc, What};
use crate::sorted::SortedMap;
use crate::types::NodeId;
use std::collections::{BTreeMap, BTreeSet};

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

pub(super) fn judge(case: &Case<'_>, docket: &mut Docket) {
    let counts_votes = case.has_all(Rpc::Vote);
    let mut voters = BTreeMap::<(NodeId, Option<i64>), Voters>::new();
    for exchange in case.exchanges.iter().filter(|one| one.is(Rpc::Vote) && !one.is_refused()) {
        if let Some(at) = exchange.answered.or(exchange.returned) {
            let voters = voters.entry((exchange.from, exchange.request.term)).or_default();
            let first = voters.get_or_insert(exchange.to, at);
            *first = at.min(*first);
        }
    }
    // Where responses travel as requests of their own, none is joined to its request.
    let counts_votes = counts_votes
        && case.exchanges.iter().any(|one| one.is(Rpc::Vote) && one.response.is_some());
    let (mut servers, mut seen) = (Servers::default(), BTreeSet::new());
    let mut leaders = BTreeMap::<i64, Claim>::new();
    for (at, what) in case.facts() {
        let Some(claim) = claim(case, at, what, &mut servers) else { continue };
        if claim.term <= 0 || !seen.insert((claim.server, claim.term)) {
            continue;
        }
        if counts_votes {
            docket.checked(Property::MajorityElects);
            let mut voters = voters.remove(&(claim.server, Some(claim.term))).unwrap_or_default();
            voters.retain(|_, answered| *answered < at);
            voters.insert(claim.server, at);
            if voters.len() < case.majority() {
                let shown = servers.get(claim.server).now;
                let shown = shown.term.map(|_| shown.at);
                docket
                    .violation(Property::MajorityElects, || unelected(case, claim, &voters, shown));
            }
        }
        docket.checked(Property::ElectionSafety);
        let first = *leaders.entry(claim.term).or_insert(claim);
        if first.server != claim.server {
            docket.violation(Property::ElectionSafety, || two_leaders(case, first, claim));
        }
    }
}

/// For each server and term, the first record in which it takes itself for the leader.
pub(super) fn first_claims(case: &Case<'_>) -> BTreeMap<(NodeId, i64), usize> {
    let (mut servers, mut first) = (Servers::default(), BTreeMap::new());
    for claim in case.facts().filter_map(|(at, what)| claim(case, at, what, &mut servers)) {
        first.entry((claim.server, claim.term)).or_insert(claim.at);
    }
    first
}

fn claim(case: &Case<'_>, at: usize, what: &What, servers: &mut Servers) -> Option<Claim> {
    let (server, term, by) = if let Some(step) = servers.step(case, at, what) {
        (step.server, step.begins_leading()?, Sign::Role)
    } else if let What::Role { server, role: Role::Leader, term } = *what {
        (server, term?, Sign::Role)
    } else if let What::Told { server, term, is_leader: true } = *what {
        (server, term, Sign::GetState)
    } else {
        let exchange = case.sent(at).filter(|exchange| exchange.is_from_leader())?;
        (exchange.from, exchange.request.term?, Sign::Request)
    };
    Some(Claim { server, term, at, by })
}

fn finding(case: &Case<'_>, claim: Claim, headline: Statement) -> Finding {
    let (look, usual): (_, &[_]) = match claim.by {
        Sign::Role => (words::LOOK_COUNT, &[causes::OLD_VOTES, causes::HALF, causes::TWO_STEPS]),
        Sign::Request => {
            (words::LOOK_SEND, &[causes::LATE_ARGUMENTS, causes::TWO_STEPS, causes::OLD_VOTES])
        }
        Sign::GetState => (words::LOOK_GET_STATE, &[causes::UNLOCKED_READ, causes::TWO_STEPS]),
    };
    Finding::new(claim.at, claim.server, headline, look)
        .in_source(case.place(claim.at))
        .caused_by(usual)
}

fn unelected(case: &Case<'_>, claim: Claim, voters: &Voters, shown: Option<usize>) -> Finding {
    let Claim { server, term, at, by } = claim;
    let headline = match by {
        Sign::Role => {
            let voters = voters.keys().copied().collect();
            Breach::ElectedByTooFew { leader: server, term: docket::term(term), voters }.into()
        }
        Sign::Request => say(words::SENT_UNELECTED, &[("server", &server), ("term", &term)]),
        Sign::GetState => say(words::TOLD_UNELECTED, &[("server", &server), ("term", &term)]),
    };
    let clue = say(words::VOTES_WERE, &[("count", &voters.len()), ("needed", &case.majority())]);
    let found = finding(case, claim, headline)
        .with_clue(Some(clue).filter(|_| by == Sign::Role))
        .shown_by(at, words::LEADS)
        .shown_by(shown.unwrap_or(at), words::ITS_STATE);
    voters.values().fold(found, |found, at| found.shown_by(*at, words::A_VOTE))
}

fn two_leaders(case: &Case<'_>, one: Claim, other: Claim) -> Finding {
    let (term, first, second) = (one.term, one.server, other.server);
    let headline = if (one.by, other.by) == (Sign::Role, Sign::Role) {
        Breach::TwoLeaders { term: docket::term(term), first, second }.into()
    } else {
        say(words::SENT_AS_SECOND, &[("first", &first), ("second", &second), ("term", &term)])
    };
    finding(case, other, headline)
        .caused_by(&[causes::VOTE_CLEARED])
        .shown_by(one.at, words::LEADS)
        .shown_by(other.at, words::LEADS_TOO)
}
