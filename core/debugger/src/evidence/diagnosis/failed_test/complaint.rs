//! Sorts what a tester says: those of the labs of 2018 to 2026, of the hunt, and of nodes.

use super::words;
use crate::evidence::run::TestRun;
use kvraft_engine::sentence::Word;
use kvraft_sim::check::Property::{
    self, CommittedImmutable, CommittedOnQuorum, ElectionSafety, LeaderCompleteness,
};
use kvraft_sim::check::Property::{
    Linearizability, LogMatching, MajorityElects, OneVote, StateMachineSafety, StateOrder,
};

/// The maximum number of characters of a complaint that are quoted.
const QUOTED: usize = 100;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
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

impl Kind {
    /// The headline as long as no reason is known.
    pub fn headline(self) -> &'static Word {
        if self == Self::Race {
            words::RACE
        } else if matches!(self, Self::Damage(_)) {
            words::UNCONFIRMED
        } else {
            words::UNKNOWN
        }
    }
}

const LEADERS: Kind = Kind::Damage(&[ElectionSafety, MajorityElects, OneVote]);
const APPLIES: Kind = Kind::Damage(&[
    StateMachineSafety,
    StateOrder,
    CommittedImmutable,
    LeaderCompleteness,
    LogMatching,
]);
const ORDER: Kind = Kind::Damage(&[StateOrder, StateMachineSafety]);
const MINORITY: Kind = Kind::Damage(&[CommittedOnQuorum, MajorityElects, Linearizability]);
const VALUES: Kind =
    Kind::Damage(&[Linearizability, StateMachineSafety, CommittedImmutable, LeaderCompleteness]);

/// Parts of complaints, in lower case, between bars. The first that occurs decides.
const PARTS: [(Kind, &str); 17] = [
    (ORDER, "apply out of order|apply each entry once"),
    (
        APPLIES,
        "apply error|!= server=|values do not match|do not match (|was applied before|committed for index|didn't find a value|index decreased",
    ),
    (LEADERS, "(>1) leaders|two leaders|both lead|claims to be leader|leader without a majority"),
    (
        MINORITY,
        "but no majority|without a majority|in minority|from a minority|unexpected agreement",
    ),
    (
        VALUES,
        "not linearizable|wrong value|missing element|duplicate element|wrong order for|): expected:|wrong number of puts|` read `| read `",
    ),
    (
        Kind::LargeLog,
        "log size too large|not trimmed|raft size too large|raft state of|has saved a log of|has saved no snapshot",
    ),
    (Kind::Bytes, "rpc bytes|bytes; expected at most"),
    (Kind::IdleRequests, "idle"),
    (
        Kind::Requests,
        "too many rpcs|too many or few|requests; expected|requests were sent|floods the network",
    ),
    (Kind::Slow, "too slowly|took longer than|an operation t|too few ops"),
    (Kind::Endless, "test timed out|has not ended after|goroutines are asleep|sigquit"),
    (
        Kind::TermChanged,
        "term changed|disagree on term|stay in one term|the term went from|rejected start|start() failed",
    ),
    (
        Kind::NoLeader,
        "expected one leader|no leader|find a leader|has become leader|has been leader|should be at least 1|got a response",
    ),
    (Kind::Index, "got index|expected index|unexpected index|committed before start"),
    (
        Kind::NoAgreement,
        "agreement|decided for index|not applied in time|no new command|no server applied|have reached index|is still at index|gave no `index`|srvs have",
    ),
    (Kind::NoReply, "did not complete|has not returned|got no reply|has not finished"),
    (Kind::Race, "data race|race detected"),
];

/// The kind of a run's complaint, and the line of it to quote.
pub(super) fn of(run: &TestRun) -> (Kind, String) {
    let text = run.result.as_ref().map_or("", |result| result.text.as_str());
    // A test may print much with `t.Log` before the line with which it fails.
    let known = text.lines().rev().find_map(|line| {
        let lower = line.to_ascii_lowercase();
        let fits = |parts: &str| parts.split('|').any(|part| lower.contains(part));
        PARTS.iter().find(|(_, parts)| fits(parts)).map(|(kind, _)| (*kind, line))
    });
    let (kind, line) = known.unwrap_or((Kind::Unknown, text.lines().next().unwrap_or_default()));
    (kind, quoted(line))
}

/// Whether the line of a hunt's finding tells of too little progress, or of too much work for it.
pub(super) fn is_of_progress(line: &str) -> bool {
    let kinds = [
        "no-leader",
        "no-commit",
        "left-behind",
        "never-returns",
        "no-service",
        "log-size",
        "storm",
    ];
    kinds.iter().any(|kind| line.contains(&format!("\"finding\":\"{kind}\"")))
}

/// A line without the tester's own place, and without the tables that some testers add.
fn quoted(line: &str) -> String {
    let line = line.trim().trim_start_matches("Fatal: ");
    let is_place = |word: &str| word.contains(".go:") && !word.contains(' ');
    let line =
        line.split_once(": ").filter(|(first, _)| is_place(first)).map_or(line, |(_, rest)| rest);
    let line = line.split(" [map[").next().unwrap_or(line).trim_end_matches('.');
    line.char_indices()
        .nth(QUOTED)
        .map_or_else(|| line.to_owned(), |(end, _)| format!("{}…", &line[..end]))
}
