//! Who can be elected in a run, by the votes that its servers would really give. Without bugs, cut links
//! or changes of members, that is [`Logs::candidates`](crate::logs::Logs::candidates).

use super::{Address, Status, World};
use kvraft_engine::types::{EntryId, NodeId};

/// What would happen if a server asked for votes in a new term.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ballot {
    /// Its last entry.
    pub last: EntryId,
    /// The other servers that it would ask.
    pub asked: Vec<NodeId>,
    /// Those whose logs let them vote for it.
    pub votes: Vec<NodeId>,
    /// Those whose votes do not count: they do not run, or cannot be reached.
    pub absent: Vec<NodeId>,
    /// Its result.
    pub chance: Chance,
}

/// Whether a server can be elected, or why not.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Chance {
    /// It gets enough votes.
    Wins,
    /// It would with the votes of the absent servers.
    CutOff,
    /// Too few logs let their servers vote for it.
    Loses,
    /// It is no voter, and starts no election.
    NoVoter,
    /// It has crashed.
    Down,
}

impl World {
    /// The votes for a candidate by the present logs. The servers of `also_absent` count as down.
    #[doc(hidden)]
    pub fn ballot(&self, candidate: NodeId, also_absent: &[NodeId]) -> Option<Ballot> {
        let node = self.node(candidate)?;
        let (raft, last) = (node.raft(), node.raft().log().last());
        let asked = raft.would_ask();
        let (mut votes, mut absent, mut counted) = (Vec::new(), Vec::new(), Vec::new());
        for &id in asked.iter().flatten() {
            let (other, ends) = (self.node(id), [candidate, id].map(Address::Server));
            let is_cut =
                self.network().is_cut(ends[0], ends[1]) || self.network().is_cut(ends[1], ends[0]);
            let is_absent = is_cut
                || also_absent.contains(&id)
                || other.is_none_or(|it| it.status() != Status::Up);
            let grants = other.is_some_and(|it| it.raft().would_vote_for(last));
            absent.extend(is_absent.then_some(id));
            votes.extend(grants.then_some(id));
            counted.extend((grants && !is_absent).then_some(id));
        }
        let chance = match () {
            () if node.status() == Status::Crashed => Chance::Down,
            () if asked.is_none() => Chance::NoVoter,
            () if raft.would_win(counted) => Chance::Wins,
            () if raft.would_win(votes.clone()) => Chance::CutOff,
            () => Chance::Loses,
        };
        Some(Ballot { last, asked: asked.unwrap_or_default(), votes, absent, chance })
    }
}
