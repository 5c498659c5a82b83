//! What a tester can complain of: our own, and those of the labs of 2018 to 2026.

use kvraft_engine::sentence::Word;
use kvraft_sim::check::Property::{
    self, CommittedImmutable, CommittedOnQuorum, ElectionSafety, LeaderCompleteness,
    Linearizability, LogMatching, MajorityElects, OneVote, StateMachineSafety, StateOrder,
};
use kvraft_sim::course::failure;

words! {
    WORDS:
    NEVER_ENDS "tap-never-ends" "The test has not ended after 10 minutes of virtual time."
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Complaint {
    /// It has seen damage. These promises can explain it, the closest first.
    Damage(&'static [Property]),
    Race,
    NoLeader,
    TermChanged,
    NoAgreement,
    NoReply,
    /// The test has not ended.
    Endless,
    /// It has ended, but late.
    Slow,
    IdleRequests,
    Requests,
    Bytes,
    LargeLog,
    Index,
    Unknown,
}

const LEADERS: Complaint = Complaint::Damage(&[ElectionSafety, MajorityElects, OneVote]);
const APPLIES: Complaint = Complaint::Damage(&[
    StateMachineSafety,
    StateOrder,
    CommittedImmutable,
    LeaderCompleteness,
    LogMatching,
]);
const ORDER: Complaint = Complaint::Damage(&[StateOrder, StateMachineSafety]);
const MINORITY: Complaint =
    Complaint::Damage(&[CommittedOnQuorum, MajorityElects, Linearizability]);
pub(crate) const VALUES: Complaint = Complaint::Damage(&[
    Linearizability,
    StateMachineSafety,
    CommittedImmutable,
    LeaderCompleteness,
]);

/// Each complaint, with our sentences for it, and with parts of the labs' messages in lower case
/// between bars. The first part that occurs decides.
const COMPLAINTS: [(Complaint, &[&Word], &str); 17] = [
    (ORDER, &[failure::APPLY_ORDER], "apply out of order"),
    (
        APPLIES,
        &[failure::APPLY_DIFFERS],
        "apply error|!= server=|values do not match|do not match (|committed for index|didn't find a value|index decreased",
    ),
    (
        LEADERS,
        &[failure::TWO_LEADERS, failure::MINORITY_LEADER],
        "(>1) leaders|two leaders|claims to be leader",
    ),
    (
        MINORITY,
        &[failure::MINORITY_COMMIT, failure::MINORITY_REPLY],
        "but no majority|in minority|unexpected agreement",
    ),
    (
        VALUES,
        &[failure::WRONG_VALUE],
        "not linearizable|wrong value|missing element|duplicate element|wrong order for|): expected:|wrong number of puts",
    ),
    (
        Complaint::LargeLog,
        &[failure::NO_SNAPSHOT, failure::LONG_LOG],
        "log size too large|not trimmed|raft size too large",
    ),
    (Complaint::Bytes, &[failure::MANY_BYTES], "rpc bytes"),
    (Complaint::IdleRequests, &[], "of idleness|idle second"),
    (
        Complaint::Requests,
        &[failure::NETWORK_FULL, failure::MANY_RPCS],
        "too many rpcs|too many or few",
    ),
    (
        Complaint::Slow,
        &[failure::SLOW],
        "too slowly|took longer than|an operation takes|too few ops",
    ),
    (Complaint::Endless, &[NEVER_ENDS], "test timed out|goroutines are asleep|sigquit"),
    (
        Complaint::TermChanged,
        &[failure::TERMS],
        "term changed|disagree on term|the term went from|rejected start|start() failed",
    ),
    (
        Complaint::NoLeader,
        &[failure::SILENT, failure::NO_LEADER],
        "expected one leader|no leader|find a leader|should be at least 1",
    ),
    (
        Complaint::Index,
        &[failure::WRONG_INDEX],
        "got index|expected index|unexpected index|committed before start",
    ),
    (
        Complaint::NoAgreement,
        &[failure::NO_AGREEMENT, failure::REFUSED, failure::NO_COMMIT, failure::LEFT_BEHIND],
        "agreement|decided for index|srvs have",
    ),
    (Complaint::NoReply, &[failure::NO_REPLY], "did not complete|has not finished"),
    (Complaint::Race, &[], "data race|race detected"),
];

impl Complaint {
    /// The complaint of the sentence of ours that has this code.
    pub(crate) fn of_ours(code: &str) -> Option<Self> {
        let fits = |ours: &[&Word]| ours.iter().any(|word| word.code == code);
        COMPLAINTS.iter().find(|(_, ours, _)| fits(ours)).map(|(complaint, ..)| *complaint)
    }

    /// The complaint in a line of a lab's tester.
    pub(crate) fn of_lab(line: &str) -> Option<Self> {
        let line = line.to_ascii_lowercase();
        let fits = |parts: &str| parts.split('|').any(|part| line.contains(part));
        COMPLAINTS.iter().find(|(.., parts)| fits(parts)).map(|(complaint, ..)| *complaint)
    }
}
