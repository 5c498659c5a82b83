//! Every round that a leader considers acknowledged was heard by that follower, in that leader's
//! term (diss. §6.4). Reads outside the log and leases rely on this alone. This judge reports
//! earlier, and with more detail, than a stale read would.

use super::breach::Breach;
use super::facts::PerServer;
use super::property::Property;
use super::report::Report;
use crate::sim::Node;
use kvraft_engine::canon::{Canonical, Writer};
use kvraft_engine::raft::Progress;
use kvraft_engine::types::Term;

/// The number of latest terms for which a server's acknowledgements are remembered.
const TERMS_KEPT: usize = 4;

/// History variable: for each server, the latest terms in which it responded to a leader, in
/// ascending order, each with the latest round it acknowledged. The server itself forgets them when
/// its term changes or when it crashes.
#[derive(Clone, Debug, Default)]
pub(super) struct TrueRounds {
    answered: PerServer<Vec<(Term, u64)>>,
}

impl TrueRounds {
    /// `node` sends a response to an AppendEntries that it wrote in `term`. The response may have
    /// waited for the disk. If the server has entered a later term since, or `is_fallen` because it
    /// crashed in the middle of the step, its state no longer shows which round it acknowledged.
    #[inline]
    pub(super) fn answers(&mut self, node: &Node, term: Term, is_fallen: bool) {
        let raft = node.raft();
        let is_seen = raft.current_term() == term && !is_fallen;
        let round = if is_seen { raft.answered_round() } else { u64::MAX };
        let answered = self.answered.of(node.id());
        match answered.last_mut() {
            Some((last, heard)) if *last == term => *heard = round.max(*heard),
            Some(_) | None => Self::note_other_term(answered, term, round),
        }
    }

    #[cold]
    fn note_other_term(answered: &mut Vec<(Term, u64)>, term: Term, round: u64) {
        if let Some((_, heard)) = answered.iter_mut().rev().find(|(other, _)| *other == term) {
            *heard = round.max(*heard);
            return;
        }
        if answered.len() == TERMS_KEPT {
            answered.remove(0);
        }
        let at = answered.partition_point(|(other, _)| *other < term);
        answered.insert(at, (term, round));
    }

    /// A leader received a message from the follower that `progress` describes.
    #[inline]
    pub(super) fn delivered(&self, node: &Node, progress: &Progress, report: &mut Report) {
        let (leader, raft, follower) = (node.id(), node.raft(), progress.server);
        let answered = self.answered.get(follower).map_or_default(Vec::as_slice);
        let term = raft.current_term();
        let is_forgotten = answered.len() == TERMS_KEPT && term < answered[0].0;
        if is_forgotten {
            return;
        }
        let heard = answered.iter().rev().find(|(other, _)| *other == term);
        let heard = heard.map_or(0, |(_, round)| *round);
        let round = progress.round;
        report.checked(Property::LeaderKnowledge);
        if round > heard {
            report.breach(Breach::RoundUnheard { leader, server: follower, round, heard });
        }
    }
}

impl Canonical for TrueRounds {
    fn write(&self, out: &mut Writer<'_>) {
        if out.has_rounds {
            for &server in out.servers() {
                let answered = self.answered.get(server).map_or_default(Vec::as_slice);
                out.list(answered, |out, (term, round)| {
                    term.write(out);
                    out.number(*round);
                });
            }
        }
    }
}
