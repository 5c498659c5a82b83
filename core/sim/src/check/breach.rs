//! The ways in which properties can be violated, with all facts needed to explain each.

use super::property::Property;
use kvraft_engine::kv::Text;
use kvraft_engine::types::{ClientId, EntryId, LogIndex, NodeId, RequestNumber, Term, Tick};

/// A violation of a property.
#[derive(Clone, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "each says itself what it means, see its sentence")]
pub enum Breach {
    TwoLeaders {
        term: Term,
        first: NodeId,
        second: NodeId,
    },
    LeaderRemoved {
        leader: NodeId,
        term: Term,
        from: LogIndex,
        last: LogIndex,
    },
    LogsDiffer {
        server: NodeId,
        id: EntryId,
        prev: Term,
        other_prev: Term,
    },
    EntriesDiffer {
        server: NodeId,
        id: EntryId,
    },
    CommittedMissing {
        leader: NodeId,
        term: Term,
        committed: EntryId,
        committed_in: Term,
    },
    AppliedDifferent {
        server: NodeId,
        id: EntryId,
        first: NodeId,
        first_id: EntryId,
    },
    StoresDiffer {
        server: NodeId,
        first: NodeId,
        index: LogIndex,
    },
    ExecutedAgain {
        client: ClientId,
        number: RequestNumber,
        first: LogIndex,
        again: LogIndex,
    },
    AnsweredUnexecuted {
        client: ClientId,
        number: RequestNumber,
    },
    NotLinearizable {
        key: Text,
    },
    VotedTwice {
        server: NodeId,
        term: Term,
        first: NodeId,
        second: NodeId,
    },
    ElectedByTooFew {
        leader: NodeId,
        term: Term,
        voters: Vec<NodeId>,
    },
    LeadsWithoutVote {
        leader: NodeId,
        term: Term,
    },
    TermNotDurable {
        server: NodeId,
        term: Term,
        durable: Term,
    },
    VoteNotDurable {
        server: NodeId,
        term: Term,
        candidate: NodeId,
    },
    EntriesNotDurable {
        server: NodeId,
        term: Term,
        index: LogIndex,
        durable: LogIndex,
    },
    CommittedByTooFew {
        leader: NodeId,
        term: Term,
        entry: EntryId,
        holders: Vec<NodeId>,
    },
    CommittedRemoved {
        server: NodeId,
        from: LogIndex,
        last: LogIndex,
        committed: LogIndex,
    },
    CommittedDifferent {
        server: NodeId,
        id: EntryId,
        first: NodeId,
        first_id: EntryId,
    },
    StateDisordered {
        server: NodeId,
        base: LogIndex,
        applied: LogIndex,
        committed: LogIndex,
        last: LogIndex,
    },
    /// `before` and `now` hold the term, the commit index and the last applied index.
    StateWentBack {
        server: NodeId,
        before: (Term, LogIndex, LogIndex),
        now: (Term, LogIndex, LogIndex),
    },
    NextNotBehindMatch {
        leader: NodeId,
        server: NodeId,
        match_index: LogIndex,
        next_index: LogIndex,
    },
    MatchUntrue {
        leader: NodeId,
        server: NodeId,
        match_index: LogIndex,
        last: EntryId,
    },
    RoundUnheard {
        leader: NodeId,
        server: NodeId,
        round: u64,
        heard: u64,
    },
    WrongConfiguration {
        server: NodeId,
        expected: String,
        found: String,
    },
    TwoChanges {
        leader: NodeId,
        term: Term,
        pending: LogIndex,
        index: LogIndex,
    },
    ChangeTooEarly {
        leader: NodeId,
        term: Term,
        index: LogIndex,
    },
    HopelessPreVote {
        server: NodeId,
        candidate: NodeId,
        term: Term,
        candidates: EntryId,
        own: EntryId,
    },
    EmptyPromise {
        server: NodeId,
        candidate: NodeId,
        term: Term,
    },
    SessionMissing {
        server: NodeId,
        client: ClientId,
        number: RequestNumber,
        last: LogIndex,
    },
    StaleRead {
        server: NodeId,
        client: ClientId,
        number: RequestNumber,
        applied: LogIndex,
        needed: LogIndex,
    },
    NoLeader {
        since: Tick,
    },
    ElectionsWithoutEnd {
        since: Tick,
        elections: u32,
    },
    MajorityLost {
        leader: NodeId,
        when: Tick,
    },
    StuckBehind {
        server: NodeId,
        applied: LogIndex,
        committed: LogIndex,
    },
    Unanswered {
        client: ClientId,
        number: RequestNumber,
        since: Tick,
    },
    /// In a given log, an entry has a lower term than the one before it.
    TermsDecrease {
        /// The server with that log.
        server: NodeId,
        /// The entry before.
        before: EntryId,
        /// The entry with the lower term.
        entry: EntryId,
    },
    /// A term begins at one index in a given log, and at a lower one in another given log.
    TwoBeginnings {
        /// The server with the first of these logs.
        server: NodeId,
        /// Its first entry of the term.
        entry: EntryId,
        /// The other log's first entry of the term.
        other: EntryId,
    },
}

impl Breach {
    /// The property that is violated.
    pub fn property(&self) -> Property {
        match self {
            Self::TwoLeaders { .. } => Property::ElectionSafety,
            Self::LeaderRemoved { .. } => Property::LeaderAppendOnly,
            Self::LogsDiffer { .. } | Self::EntriesDiffer { .. } | Self::TwoBeginnings { .. } => {
                Property::LogMatching
            }
            Self::CommittedMissing { .. } => Property::LeaderCompleteness,
            Self::AppliedDifferent { .. } => Property::StateMachineSafety,
            Self::StoresDiffer { .. } => Property::ReplicasEqual,
            Self::ExecutedAgain { .. } | Self::AnsweredUnexecuted { .. } => Property::ExactlyOnce,
            Self::NotLinearizable { .. } => Property::Linearizability,
            Self::VotedTwice { .. } => Property::OneVote,
            Self::ElectedByTooFew { .. } | Self::LeadsWithoutVote { .. } => {
                Property::MajorityElects
            }
            Self::TermNotDurable { .. }
            | Self::VoteNotDurable { .. }
            | Self::EntriesNotDurable { .. } => Property::DurablePromises,
            Self::CommittedByTooFew { .. } => Property::CommittedOnQuorum,
            Self::CommittedRemoved { .. } | Self::CommittedDifferent { .. } => {
                Property::CommittedImmutable
            }
            Self::StateDisordered { .. }
            | Self::StateWentBack { .. }
            | Self::TermsDecrease { .. } => Property::StateOrder,
            Self::NextNotBehindMatch { .. }
            | Self::MatchUntrue { .. }
            | Self::RoundUnheard { .. } => Property::LeaderKnowledge,
            Self::WrongConfiguration { .. } => Property::ConfigurationInForce,
            Self::TwoChanges { .. } | Self::ChangeTooEarly { .. } => Property::OneChange,
            Self::HopelessPreVote { .. } | Self::EmptyPromise { .. } => Property::HonestPreVote,
            Self::SessionMissing { .. } => Property::SessionTable,
            Self::StaleRead { .. } => Property::FreshReads,
            Self::NoLeader { .. } => Property::LeaderElected,
            Self::ElectionsWithoutEnd { .. } | Self::MajorityLost { .. } => Property::QuietTerms,
            Self::StuckBehind { .. } => Property::FollowersCatchUp,
            Self::Unanswered { .. } => Property::RequestsFinish,
        }
    }
}
