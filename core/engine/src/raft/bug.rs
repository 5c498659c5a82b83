//! The catalogue of teaching bugs. Each is a mistake that real implementations made, and can be
//! switched on. Only files named `rules.rs` or `switches.rs` act on them; an architecture test
//! checks this.

use std::fmt;

/// Declares [`BugId`], with the id of each bug.
macro_rules! catalogue {
    ($($(#[doc = $doc:literal])* $name:ident = $id:literal,)*) => {
        /// One bug of the catalogue. The documentation of each variant says which rule it breaks and
        /// which checker reports it.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        #[non_exhaustive]
        pub enum BugId {
            $($(#[doc = $doc])* $name,)*
        }

        impl BugId {
            /// All bugs.
            pub const ALL: &[Self] = &[$(Self::$name,)*];

            /// The name in scenarios and on the page.
            pub fn id(self) -> &'static str {
                match self {
                    $(Self::$name => $id,)*
                }
            }

            /// The id of the checker that its documentation names, for the tests of the museum.
            #[doc(hidden)]
            pub fn documented_judge(self) -> Option<&'static str> {
                let documentation = match self {
                    $(Self::$name => concat!($($doc),*),)*
                };
                documentation.split_once("Judge:")?.1.split('`').nth(1)
            }
        }
    };
}

// A new bug goes at the end.
catalogue! {
    /// Votes again in a term in which it has voted (paper §5.2). Judge: `one-vote`.
    VoteTwice = "vote-twice",
    /// Grants votes without comparing logs (paper §5.4.1). Judge: `leader-completeness`.
    IgnoreCandidateLog = "ignore-candidate-log",
    /// Commits entries of earlier terms by counting replicas (paper §5.4.2, Figure 8). The leader's
    /// no-op hides this bug, because it soon makes the same count valid. Judge:
    /// `leader-completeness`.
    CommitOldTerms = "commit-old-terms",
    /// A new leader removes its uncommitted entries before it appends its no-op (Figure 3). Judge:
    /// `leader-append-only`.
    LeaderDropsTail = "leader-drops-tail",
    /// Accepts entries if it has an entry at `prev`, whatever its term (paper §5.3). Judge:
    /// `log-matching`.
    IgnorePrevTerm = "ignore-prev-term",
    /// Removes all entries after `prev` before it appends, even if they match (Figure 2,
    /// AppendEntries rule 3; hashicorp/raft 0f31a01). Judge: `committed-immutable`.
    TruncateAlways = "truncate-always",
    /// Commits up to `leaderCommit` or its own last entry, whether the request verified that entry
    /// or not (Figure 2, AppendEntries rule 5; scylladb#9965). Judge: `committed-immutable`.
    CommitUnverified = "commit-unverified",
    /// Sends messages before the state they rely on is durable (paper §5, Figure 2 "updated on stable storage
    /// before responding"). Judge: `durable-promises`.
    SendBeforePersist = "send-before-persist",
    /// Changes the membership before an entry of its own term is committed (the 2015 bug of single-server
    /// changes; diss. §4.1 and its erratum). Judge: `one-change`.
    ChangeBeforeCommit = "change-before-commit",
    /// Answers reads before an entry of its own term is committed (diss. §6.4; etcd#7331). Judge:
    /// `fresh-reads`.
    ReadBeforeNoop = "read-before-noop",
    /// Answers reads from its own store as soon as it believes to be leader (diss. §6.4; the first
    /// finding of Jepsen's etcd analysis, 2014). Judge: `fresh-reads`.
    ReadUnconfirmed = "read-unconfirmed",
    /// Executes a retried request again (paper §8). Judge: `exactly-once`.
    ForgetDuplicates = "forget-duplicates",
    /// Recognises duplicates only on the server that received the request. Judge: `replicas-equal`.
    DeduplicateWhereAsked = "deduplicate-where-asked",
    /// Replies to the client that waits at an index, no matter which command was committed there
    /// (diss. §6.3). Judge: `exactly-once`.
    AnswerByIndex = "answer-by-index",
    /// Counts responses instead of voters, so a vote that the network duplicates counts twice
    /// (akka-raft#45). Judge: `majority-elects`.
    CountAnswers = "count-answers",
    /// Counts votes from an earlier term (akka-raft#46, found by fuzzing). Judge:
    /// `majority-elects`.
    CountOldVotes = "count-old-votes",
    /// Forgets its vote when it steps down within the term (microsoft/CCF#5891). Judge: `one-vote`.
    ForgetVote = "forget-vote",
    /// Accepts half of an even number of servers as a majority (hashicorp/raft 163a55f, openraft
    /// d60f1e85). Judge: `majority-elects`.
    HalfIsEnough = "half-is-enough",
    /// Counts the old and new voters of a joint membership together, as one large cluster (openraft
    /// 6c0ccaf3; paper §6). Judge: `majority-elects`.
    JointAsOne = "joint-as-one",
    /// Asks learners for votes and counts them (hashicorp/raft#477). Judge: `majority-elects`.
    CountLearners = "count-learners",
    /// A learner starts elections (etcd-io/etcd db54973). Judge: `majority-elects`.
    LearnerStands = "learner-stands",
    /// Compares logs only by their lengths (paper §5.4.1). Judge: `leader-completeness`.
    CompareLengths = "compare-lengths",
    /// Grants a pre-vote without comparing logs (ClickHouse/NuRaft#134). Judge: `honest-pre-vote`.
    PreVoteWithoutLog = "pre-vote-without-log",
    /// Acknowledges its whole log instead of what the request verified (etcd 5fac53b,
    /// microsoft/CCF#6016). Judge: `leader-knowledge`.
    AcknowledgeAll = "acknowledge-all",
    /// Reacts to refusals that arrive late (etcd-io/raft#149, microsoft/CCF#5991). Judge:
    /// `leader-knowledge`.
    HeedLateRefusals = "heed-late-refusals",
    /// Treats a missing entry as one that matches (etcd-io/raft#31). Judge: `durable-promises`.
    MissingMatches = "missing-matches",
    /// Leaves a gap between `prev` and the entries of a full batch (logcabin#160). Judge: `log-matching`.
    GapInBatch = "gap-in-batch",
    /// The leader counts its own entries before they are durable (openraft a9f696a9; diss. §10.2.1). Judge:
    /// `committed-on-quorum`.
    CountUndurable = "count-undurable",
    /// Takes the median of a list that is not sorted (openraft#1802). Judge: `committed-on-quorum`.
    UnsortedQuorum = "unsorted-quorum",
    /// Installs a snapshot that is older than the entries it has applied (etcd#1837). Judge:
    /// `state-order`.
    InstallOldSnapshot = "install-old-snapshot",
    /// Treats a `prev` that is already compacted as a conflict (openraft#511). Judge:
    /// `committed-immutable`.
    CompactedPrevConflicts = "compacted-prev-conflicts",
    /// Keeps the entries after a snapshot although its log conflicts with the snapshot (openraft
    /// 674e78aa). Judge: `log-matching`.
    SnapshotKeepsTail = "snapshot-keeps-tail",
    /// Removes the entries after a snapshot although its log matches the snapshot (Figure 13, rule
    /// 6; openraft#1892). Judge: `leader-knowledge`.
    SnapshotCutsTail = "snapshot-cuts-tail",
    /// Keeps using a membership whose entry was removed (scylladb/scylladb#30984). Judge:
    /// `configuration-in-force`.
    OutlivedConfiguration = "outlived-configuration",
    /// Installs a snapshot but not its membership (openraft#1808). Judge: `configuration-in-force`.
    ConfigurationNotInSnapshot = "configuration-not-in-snapshot",
    /// Leaves the session table out of the snapshot (RedisLabs/redisraft#568). Judge: `session-table`.
    SessionsNotInSnapshot = "sessions-not-in-snapshot",
    /// A leader that is being removed counts itself towards the majority (camunda#15232,
    /// RedisLabs/raft#13). Judge: `committed-on-quorum`.
    RemovedLeaderCounts = "removed-leader-counts",
    /// Leaves the joint membership before it is committed (etcd bd3c759; Figure 11). Judge:
    /// `one-change`.
    LeaveJointEarly = "leave-joint-early",
    /// A removed leader does not step down (openraft 0023cff1, etcd-io/raft#83). Judge:
    /// `majority-elects`.
    RemovedLeaderStays = "removed-leader-stays",
    /// Confirms a read with acknowledgements of a round that began before the read (etcd#20418,
    /// found by Antithesis after ten years). Judge: `fresh-reads`.
    ReuseRound = "reuse-round",
    /// Relies on its lease for longer than the followers protect it (tikv#964, sofa-jraft#25).
    /// Judge: `fresh-reads`.
    LeaseTooLong = "lease-too-long",
    /// Keeps its lease while it transfers leadership (openraft#1747). Judge: `fresh-reads`.
    LeaseOverTransfer = "lease-over-transfer",
    /// Compares index and term of the last entries separately and requires both, so each of two
    /// servers can refuse the other (hashicorp/raft#94). Judge: `quiet-terms`.
    CompareAsVectors = "compare-as-vectors",
    /// Does not adopt the term of a pre-vote and responds with its own, older one, so the sender
    /// ignores the response (etcd d4471b2, openraft#1796). Judge: `leader-elected`.
    PreVoteOwnTerm = "pre-vote-own-term",
    /// Protects a leader that it has not heard for a long time (etcd-io/etcd#8334, raft-rs#84).
    /// Judge: `quiet-terms`.
    StickForEver = "stick-for-ever",
    /// Does not respond to pre-votes while its own PreVote option is off (etcd 3c7359d: the option
    /// is switched on one server at a time). Judge: `quiet-terms`.
    PreVoteUnanswered = "pre-vote-unanswered",
    /// A request for a pre-vote restarts the election timer (hashicorp/raft#609). Judge:
    /// `leader-elected`.
    PreVoteRestartsTimer = "pre-vote-restarts-timer",
    /// A server that does not know yet that it became a voter refuses to vote (etcd-io/etcd#10998).
    /// Judge: `leader-elected`.
    LearnerRefuses = "learner-refuses",
    /// A server that is being removed does not count its own vote (scylladb#10618). Judge:
    /// `leader-elected`.
    LeavingForgetsOwnVote = "leaving-forgets-own-vote",
    /// Goes back only a few entries after a refusal, and otherwise repeats the same request
    /// (openraft 6d53aa12). Judge: `followers-catch-up`.
    BackUpWindow = "back-up-window",
    /// Heartbeats name the last matching entry instead of the last one sent. The follower never
    /// reports lost entries, and the window stays full (etcd#14633). Judge: `followers-catch-up`.
    HeartbeatFromMatch = "heartbeat-from-match",
    /// Applies one page of the committed entries and forgets the rest (etcd 8ecce32). Judge:
    /// `followers-catch-up`.
    ForgetNextPage = "forget-next-page",
    /// Heartbeats do not carry the commit index (hashicorp/raft 6124bf6). Judge:
    /// `followers-catch-up`.
    SilentHeartbeats = "silent-heartbeats",
    /// A leader that has compacted its whole log sends no snapshots (openraft#1828). Judge:
    /// `followers-catch-up`.
    NoSnapshotWhenEmpty = "no-snapshot-when-empty",
    /// Sends each chunk of a snapshot only once (raft-rs#417). Judge: `followers-catch-up`.
    SnapshotSentOnce = "snapshot-sent-once",
    /// A new leader does not append a no-op (redisraft#22; diss. §6.4). Judge:
    /// `followers-catch-up`.
    NoNoop = "no-noop",
    /// The write that was reported last counts, not the furthest one (openraft#1960, found by its
    /// Jepsen suite). Judge: `followers-catch-up`.
    LastCompletionCounts = "last-completion-counts",
    /// A leadership transfer that does not succeed is never abandoned (hashicorp/raft#581). Judge:
    /// `requests-finish`.
    TransferForEver = "transfer-for-ever",
    /// Repeats the round of a request from an earlier term in its response. Each term counts its
    /// rounds from 1, so if the same server leads again, the response confirms a round that nobody
    /// has heard. Judge: `leader-knowledge`.
    EchoOldRound = "echo-old-round",
    /// Restarts the election timer when it refuses a vote, so a candidate that cannot win delays
    /// those that can (Figure 2, Followers). Judge: `quiet-terms`.
    RefusalRestartsTimer = "refusal-restarts-timer",
    /// Keeps `votedFor` when it enters a later term, and so refuses all other candidates (Figure 2,
    /// `votedFor`). Judge: `quiet-terms`.
    KeepOldVote = "keep-old-vote",
    /// Counts the ids of forwarded reads from 1 at every start, so the response to a read from before
    /// a restart confirms a read after it (diss. §6.4; this project had it). Judge: `fresh-reads`.
    ReuseReadIds = "reuse-read-ids",
    /// Knows a session only by its client, so a session that is opened again accepts the requests of
    /// one that was removed (diss. §6.3; this project had it). Judge: `exactly-once`.
    ReopenSession = "reopen-session",
    /// Skips a duplicate, and does not reply to it. So a client whose first reply was lost retries for
    /// ever (paper §8). Judge: `requests-finish`.
    SilentDuplicate = "silent-duplicate",
    /// Takes a request for a duplicate only if its number equals the session's last one. So a late copy
    /// of an earlier request is executed again (paper §8). Judge: `exactly-once`.
    EqualNumberOnly = "equal-number-only",
}

impl fmt::Display for BugId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.id())
    }
}

impl BugId {
    /// The bug with this name in scenarios and on the page.
    pub fn named(id: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|bug| bug.id() == id)
    }

    fn bit(self) -> u128 {
        1 << self as u128
    }
}

/// The bugs of a server; none by default. Only the laboratory can add one: without the feature
/// `lab`, every set is empty and no bug is compiled in.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct BugSet {
    bits: u128,
}

impl BugSet {
    /// No bug.
    pub const NONE: Self = Self { bits: 0 };

    /// The set of these bugs.
    #[cfg(feature = "lab")]
    pub fn of(bugs: impl IntoIterator<Item = BugId>) -> Self {
        bugs.into_iter().fold(Self::NONE, Self::plus)
    }

    /// This set with `bug` added.
    #[cfg(feature = "lab")]
    pub fn plus(self, bug: BugId) -> Self {
        Self { bits: self.bits | bug.bit() }
    }

    /// Whether the set contains `bug`. In a server, only `rules.rs` and `switches.rs` may ask.
    pub fn contains(self, bug: BugId) -> bool {
        cfg!(feature = "lab") && self.bits & bug.bit() != 0
    }

    /// All bugs in the set, in the order of the catalogue.
    pub fn members(self) -> impl Iterator<Item = BugId> {
        BugId::ALL.iter().copied().filter(move |&bug| self.contains(bug))
    }

    /// The ids of the whole catalogue.
    pub fn catalogue() -> impl Iterator<Item = &'static str> {
        BugId::ALL.iter().map(|bug| bug.id())
    }

    /// This set with the bug `id` added; none if the catalogue has no such bug.
    #[cfg(feature = "lab")]
    pub fn with_id(self, id: &str) -> Option<Self> {
        BugId::named(id).map(|bug| self.plus(bug))
    }

    /// The ids of all bugs in the set.
    pub fn ids(self) -> impl Iterator<Item = &'static str> {
        self.members().map(BugId::id)
    }
}
