//! Learns which of a program's constants means which role, from what the servers do.

use super::tally::Tally;
use crate::evidence::record::{Record, Role, RoleMark, Rpc, What};
use crate::sorted::SortedMap;
use crate::types::NodeId;
use std::collections::BTreeSet;

/// The variables that tell a role.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Seen {
    role: Option<i64>,
    term: Option<i64>,
    has_own_vote: bool,
}

/// Replaces numbered roles by named ones.
pub(super) fn name(records: &mut [Record]) {
    let (steps, senders) = steps(records);
    let most = |fits: &dyn Fn(NodeId, Seen, Seen) -> bool| {
        let mut tally = Tally::default();
        let fitting = steps.iter().filter(|(server, before, now)| fits(*server, *before, *now));
        fitting.filter_map(|(_, _, now)| now.role).for_each(|role| tally.add(role));
        tally.winner()
    };
    // Most servers enter a term as followers; the others raise it themselves, as candidates.
    let follower =
        most(&|_, before, now| before.term != now.term && now.term > Some(0) && !now.has_own_vote);
    let candidate = most(&|_, before, now| {
        before.term != now.term && now.term > Some(0) && now.has_own_vote && now.role != follower
    });
    let leader = most(&|server, before, now| {
        let has_won = candidate.is_some() && before.role == candidate && before.term == now.term;
        let leads =
            if senders.is_empty() { has_won } else { senders.contains(&(server, now.term)) };
        leads && now.has_own_vote && now.role != follower && now.role != candidate
    });
    // Without a candidate, the votes are not shown, and the follower is a guess.
    if candidate.is_none() || follower.is_none() {
        return;
    }
    let known = [(follower, Role::Follower), (candidate, Role::Candidate), (leader, Role::Leader)];
    for record in records {
        if let What::Shown { state, .. } = &mut record.what
            && let Some(RoleMark::Numbered(number)) = state.role
            && let Some((_, role)) = known.iter().find(|(known, _)| *known == Some(number))
        {
            state.role = Some(RoleMark::Named(*role));
        }
    }
}

/// The servers that send AppendEntries, each with a term in which it does.
type Senders = BTreeSet<(NodeId, Option<i64>)>;

/// Each change of a server, with the variables before and after it.
fn steps(records: &[Record]) -> (Vec<(NodeId, Seen, Seen)>, Senders) {
    let (mut steps, mut senders) = (Vec::new(), Senders::new());
    let mut latest = SortedMap::<NodeId, Seen>::new();
    for record in records.iter().filter(|record| !record.is_after_death) {
        if let What::Shown { server, state } = &record.what {
            let now = latest.get_or_default(*server);
            let before = *now;
            if let Some(RoleMark::Numbered(number)) = state.role {
                now.role = Some(number);
            }
            now.term = state.term.or(now.term);
            now.has_own_vote =
                state.vote.map_or(now.has_own_vote, |vote| vote == i64::from(server.0));
            if *now != before {
                steps.push((*server, before, *now));
            }
        } else if let What::Sent { from: Some(from), content, .. } = &record.what
            && content.rpc == Some(Rpc::Append)
        {
            senders.insert((*from, content.term));
        }
    }
    (steps, senders)
}
