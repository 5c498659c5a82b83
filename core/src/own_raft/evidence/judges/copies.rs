//! Which servers may have an entry. In doubt a server has it, so that no leader is accused for
//! what the trace leaves out.

use super::case::Case;
use super::servers::{Servers, Step};
use crate::evidence::entries::EntryNumber;
use crate::evidence::record::Rpc;
use crate::types::NodeId;
use std::collections::{BTreeMap, BTreeSet};

/// All that the servers have held or were sent so far.
pub(super) struct Copies {
    /// Whether no copy can be made without a record of it.
    pub(super) is_complete: bool,
    /// Each server with the index and term of each entry that it has ever shown.
    held: BTreeSet<(NodeId, i64, Option<i64>)>,
    /// For a server and a term, the highest index in a request that it has sent or may have
    /// accepted.
    accepted: BTreeMap<(NodeId, Option<i64>), i64>,
}

impl Copies {
    pub(super) fn new(case: &Case<'_>) -> Self {
        // A trace of states alone comes from the servers' locks, and shows every change.
        let has_only_states = case.exchanges.is_empty() && case.has_lives && case.run.servers >= 3;
        let is_complete = case.has_all(Rpc::Append) || has_only_states;
        Self { is_complete, held: BTreeSet::new(), accepted: BTreeMap::new() }
    }

    pub(super) fn see_message(&mut self, case: &Case<'_>, at: usize) {
        let Some(exchange) = case.exchange(at) else { return };
        let arrives = exchange.received.or(exchange.answered).or(exchange.returned) == Some(at);
        if arrives && exchange.is_from_leader() && !exchange.is_refused() {
            for server in [exchange.from, exchange.to] {
                let highest = self.accepted.entry((server, exchange.request.term)).or_default();
                *highest = exchange.end().unwrap_or(i64::MAX).max(*highest);
            }
        }
    }

    pub(super) fn see_step(&mut self, case: &Case<'_>, step: &Step, servers: &Servers) {
        let new = servers.get(step.server).log.since(step.changed_from.unwrap_or(i64::MAX));
        self.held.extend(new.map(|(index, entry)| (step.server, index, case.term_of(entry))));
    }

    /// The servers that may have an entry of the leader of `term`.
    pub(super) fn holders(
        &self,
        case: &Case<'_>,
        servers: &Servers,
        term: i64,
        (index, entry): (i64, EntryNumber),
    ) -> Vec<NodeId> {
        let may_hold = |server: &NodeId| {
            self.held.contains(&(*server, index, case.term_of(entry)))
                || self.accepted.get(&(*server, Some(term))) >= Some(&index)
                || servers.get(*server).log.first().is_none_or(|first| first > index)
        };
        case.run.ids().filter(may_hold).collect()
    }
}
