//! The search for the first difference between two branches.

use super::Session;
use super::reader::Reader;
use super::record::Happened;
use super::run::Place;
use super::timeline::BranchId;

/// The first difference between two branches.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Difference {
    /// The position of the first event that differs.
    pub event: u64,
    /// The event in the first branch; none if that branch has not been seen so far.
    pub one: Option<Happened>,
    /// The event in the second branch.
    pub other: Option<Happened>,
}

/// A search that can be done in portions. It repeats the run from a keyframe before the branches
/// part, which takes long in a long run.
#[derive(Clone, Debug)]
pub struct Comparison {
    /// None when the search has ended.
    one: Option<Reader>,
    /// None until `one` has read the events that both branches share.
    other: Option<Reader>,
    other_branch: BranchId,
    shared_events: u64,
    found: Option<Difference>,
}

impl Comparison {
    /// Reads at most `budget` events of the session that it came from. Returns whether the search
    /// has ended.
    pub fn read(&mut self, session: &Session, budget: u64) -> bool {
        for _ in 0..budget {
            let Some(reader) = &mut self.one else { break };
            let event = reader.position();
            if self.other.is_none() && self.shared_events <= event {
                self.other = Some(reader.on_branch(self.other_branch));
            }
            let one = session.read(reader);
            let other = self.other.as_mut().map(|reader| session.read(reader));
            if one.is_none() || other.as_ref().is_some_and(|other| *other != one) {
                let other = other.flatten();
                self.found = (one != other).then_some(Difference { event, one, other });
                (self.one, self.other) = (None, None);
            }
        }
        self.one.is_none()
    }

    /// The result after the end; none if the branches agree as far as both have been seen.
    pub fn difference(&self) -> Option<&Difference> {
        self.found.as_ref()
    }
}

impl Session {
    /// Begins a search for the first difference between two branches.
    pub fn comparison(&self, one: BranchId, other: BranchId) -> Comparison {
        let common = self.parting(one, other).filter(|_| one != other);
        let reader = common.and_then(|common| {
            let run = self.keyframes.last_before(&self.branches, one, |place| place <= common)?;
            Some(Reader::new(run.clone(), &self.branches, one, Place::default()))
        });
        let shared_events = common.map_or(0, |place| place.events);
        Comparison { one: reader, other: None, other_branch: other, shared_events, found: None }
    }

    /// The first difference between two branches; none if they agree as far as both have been seen.
    pub fn compare(&self, one: BranchId, other: BranchId) -> Option<Difference> {
        let mut comparison = self.comparison(one, other);
        comparison.read(self, u64::MAX);
        comparison.found
    }
}
