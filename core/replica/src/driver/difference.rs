//! What the digests say about this server's state, and about a learner's.
//!
//! Missing evidence is neither agreement nor a difference. A *round* has the servers' digests after one
//! entry. Two digests *differ* only at a place that both have, with the same number of values, and only
//! after the recheck. They *agree* if they have such a place, and differ at none.
//!
//! | evidence | verdict | what the server may then do |
//! | --- | --- | --- |
//! | a majority agrees with it | fit | everything |
//! | too few digests can be compared with its own, and none differs | as before | as before |
//! | a voter that is not outvoted differs, and no state has a majority | undecided | vote; answer only as the leader |
//! | a majority has one other state | outvoted, also after a restart | vote; answer only as the leader of voters that are mostly outvoted |
//! | it is undecided or outvoted, and a majority agrees, also at each place that differed | fit | everything |
//! | the same, but such a place is not compared | as before | as before |
//! | the same, but that place is gone from those states, or changes with a server's clock | fit | everything |
//! | it is undecided, and each voter that differed is outvoted or removed | fit | everything |
//! | a learner agrees with the leader, or cannot be compared with it | passes | get its vote |
//! | a learner differs from the leader, with which a majority agrees | differs | remain a learner |
//! | a learner differs from a leader that is undecided or outvoted | unjudged | get its vote, with a warning |
//! | no round decides about a learner within 20 s | uncompared | get its vote |
//! | a learner remains outvoted for 20 s | differs | remain a learner |
//!
//! `simulation/verdicts.rs` tests these rows, and `simulation/programs.rs` real programs. What the digests
//! cannot see is listed in the crate's README.

use super::Driver;
use super::comparison::Round;
use crate::digest::{Digest, Places};
use crate::disk::differs::{self, Note};
use crate::host::Worker;
use crate::inbox::Incoming;
use crate::members::spell;
use crate::service::Service;
use crate::unfit::Unfit;
use kvraft_engine::types::{LogIndex, NodeId};

#[derive(Clone)]
pub struct Difference {
    /// `Undecided` or `Outvoted`.
    pub unfit: Unfit,
    /// Such as "has another state than S1, S2 after entry 41".
    pub words: String,
    /// The voters with another state. The note in a folder does not have them.
    peers: Vec<NodeId>,
    /// The places that have differed. The note of an earlier release does not have them.
    places: Places,
}

impl Difference {
    fn new(unfit: Unfit, peers: Vec<NodeId>, index: LogIndex, places: Places) -> Self {
        let words = format!("has another state than {} after entry {}", spell(&peers), index.0);
        Self { unfit, words, peers, places }
    }

    /// The difference of a server whose folder has this note.
    pub fn of_note(id: NodeId, Note { sentence, places }: Note) -> Self {
        let words = sentence.strip_prefix(&format!("{id} ")).unwrap_or(&sentence).into();
        Self { unfit: Unfit::Outvoted, words, peers: Vec::new(), places }
    }
}

/// What a comparison has shown about a learner.
pub enum Learner {
    /// It agrees with the leader, or cannot be compared with it.
    Passes,
    /// Its state after this entry is another one.
    Differs(LogIndex),
    /// It differs from a leader whose own state has no majority.
    Unjudged,
    /// Both have made a digest, and one waits for its recheck.
    InDoubt,
    Uncompared,
}

/// The servers of a round whose digests agree with this one, or those whose digests differ.
fn those(round: &Round, digest: &Digest, agree: bool) -> Vec<NodeId> {
    let found = round.iter().filter(|(_, it)| digest.agrees(it) == Some(agree));
    found.map(|(&id, _)| id).collect()
}

impl<S: Service> Driver<S> {
    fn own_round(&self) -> Option<(LogIndex, &Round, &Digest)> {
        let (index, round) = self.comparison.latest()?;
        Some((index, round, round.get(&self.options.id)?))
    }

    pub(super) fn is_outvoted(&self, server: NodeId) -> bool {
        self.unfit_of(server) == Some(Unfit::Outvoted)
    }

    /// Whether each connected peer has sent its digest.
    pub(super) fn is_round_complete(&self) -> bool {
        let Some((_, round)) = self.comparison.latest() else { return true };
        self.peers.all_reached().all(|id| round.contains_key(&id) || !self.peers.is_connected(id))
    }

    fn awaits_digests(&self) -> bool {
        self.now < self.comparison.round_ends && !self.is_round_complete()
    }

    /// Whether the latest round can still lead to a verdict, which the next one would prevent.
    pub(super) fn is_verdict_open(&self) -> bool {
        let Some((index, round, own)) = self.own_round() else { return false };
        let has_majority = self.raft.membership().is_majority(&those(round, own, true));
        let is_for_learner = self.learner_waits_since().is_some_and(|since| index > since);
        self.is_in_doubt() || (self.awaits_digests() && (is_for_learner || !has_majority))
    }

    /// Whether a difference in the latest round could lead to a new verdict.
    pub(super) fn needs_recheck(&self) -> bool {
        let Some((_, round, own)) = self.own_round() else { return false };
        let has_majority = self.raft.membership().is_majority(&those(round, own, true));
        let counts = |id: NodeId| !has_majority || !self.is_outvoted(id);
        !self.comparison.is_rechecked && those(round, own, false).into_iter().any(counts)
    }

    /// The places that have differed, and that some state of the round still has. A time is not among them.
    fn open_places(&self, round: &Round) -> Places {
        let known = self.difference.iter().flat_map(|it| it.places.iter().copied());
        let is_there = |place| round.values().any(|digest| digest.has(place));
        known.filter(|&place| is_there(place) && !self.comparison.varies(place)).collect()
    }

    /// Call it when a digest, a peer's fitness or the members may have changed.
    pub(super) fn judge_state(&mut self) {
        if self.own_round().is_some() && !self.is_verdict_open() {
            self.comparison.is_confirmed = true;
        }
        let membership = self.raft.membership();
        let Some((index, round, own)) = self.own_round() else { return };
        let (mut places, mut alike) = (self.open_places(round), those(round, own, true));
        let confirms = |theirs: &Digest| {
            let is_gone = |place| !own.has(place) && !theirs.has(place);
            let is_compared = |place| own.agrees_at(theirs, place).is_some();
            places.iter().all(|&it| is_compared(it) || is_gone(it) || theirs.varies(it))
        };
        alike.retain(|id| *id == self.options.id || confirms(&round[id]));
        if membership.is_majority(&alike) {
            return self.set_difference(None);
        }
        let mut peers = those(round, own, false);
        peers.retain(|&id| membership.is_voter(id) && self.comparison.is_rechecked);
        let has_majority = |peer: &NodeId| {
            let mut alike = those(round, &round[peer], true);
            alike.retain(|id| peers.contains(id));
            membership.is_majority(&alike)
        };
        let is_outvoted = peers.iter().any(has_majority);
        let counts = |id: &NodeId| membership.is_voter(*id) && !self.is_outvoted(*id);
        peers.retain(|id| is_outvoted || counts(id));
        let differs = |it| peers.iter().any(|id| own.agrees_at(&round[id], it) == Some(false));
        places.extend(own.places().filter(|&place| differs(place)));
        let difference = match &self.difference {
            Some(known) if known.unfit == Unfit::Outvoted && !is_outvoted => return,
            Some(known) if known.unfit == Unfit::Outvoted => {
                Some(Difference { places, ..known.clone() })
            }
            _ if is_outvoted => Some(Difference::new(Unfit::Outvoted, peers, index, places)),
            Some(known) if !known.peers.iter().any(counts) => None,
            _ if peers.is_empty() => return,
            Some(known) => Some(Difference { places, ..known.clone() }),
            None if self.awaits_digests() => return,
            None => Some(Difference::new(Unfit::Undecided, peers, index, places)),
        };
        self.set_difference(difference);
    }

    /// The folder has a note while the server is outvoted.
    fn set_difference(&mut self, difference: Option<Difference>) {
        let (id, folder) = (self.options.id, self.folder.clone());
        let note_of = |it: &Option<Difference>| {
            let outvoted = it.as_ref().filter(|it| it.unfit == Unfit::Outvoted)?;
            let sentence = format!("{id} {}", outvoted.words);
            Some(Note { sentence, places: outvoted.places.clone() })
        };
        let note = note_of(&difference);
        if note != note_of(&self.difference) {
            let write = move || differs::write(&*folder, note.as_ref()).err();
            self.host.spawn(Worker::Log, Box::new(move || Some(Incoming::Synced(Err(write()?)))));
        }
        self.difference = difference;
    }

    /// By a comparison after the entry `since`.
    pub(super) fn judge_learner(&self, learner: NodeId, since: LogIndex) -> Learner {
        if !S::IS_OF_USER || !self.peers.all_reached().any(|id| id == learner) {
            return Learner::Passes;
        }
        let own_round = self.own_round().filter(|(index, ..)| *index > since);
        let latest = own_round.and_then(|(index, round, own)| {
            let has_majority = self.raft.membership().is_majority(&those(round, own, true));
            Some((index, own.agrees(round.get(&learner)?), has_majority))
        });
        let agrees = |round: &Round| round.get(&self.options.id)?.agrees(round.get(&learner)?);
        let has_agreed = self.comparison.rounds_after(since).find_map(agrees) == Some(true);
        // An outvoted learner knows the places that differed. It says when they agree again.
        let is_outvoted = self.is_outvoted(learner);
        match latest {
            _ if has_agreed && !is_outvoted => Learner::Passes,
            Some((_, None, _)) if !is_outvoted => Learner::Passes,
            Some((index, Some(false), true)) if self.comparison.is_rechecked || is_outvoted => {
                Learner::Differs(index)
            }
            Some((_, Some(false), true)) => Learner::InDoubt,
            Some((_, Some(false), false)) if self.difference.is_some() && !is_outvoted => {
                Learner::Unjudged
            }
            Some(_) | None => Learner::Uncompared,
        }
    }
}
