//! The kinds of findings in the run of a seed.

use crate::check::{Breach, Property, Violation};
use crate::scenario::{Step, narration};
use crate::sim::ActionError;
use kvraft_engine::kv::{Text, Word};
use kvraft_engine::sentence::{Fact, Facts, Sentence};
use kvraft_engine::types::{ClientId, Tick};
use std::fmt;

/// A problem found in the run of a seed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// The seed.
    pub seed: u64,
    /// The kind of finding.
    pub kind: Kind,
    /// When it was noticed.
    pub at: Tick,
    /// The stable code of the sentence, for translations and programs: [`Breach::code`] or
    /// [`Objection::code`].
    pub code: &'static str,
    /// The details, in words.
    pub sentence: Sentence,
}

impl Finding {
    /// The finding for a violation that a judge reported.
    pub fn of_judge(seed: u64, violation: &Violation) -> Self {
        let Violation { tick, breach } = violation;
        let kind = Kind::Violation(breach.property());
        Self { seed, kind, at: *tick, code: breach.code(), sentence: breach.sentence() }
    }

    /// A step of a scenario that says the sentence at its moment. None for a violation, which the
    /// checkers report in any run.
    pub(crate) fn caption(&self) -> Option<Step> {
        let say = narration::of_finding(self.kind.id(), self.sentence.to_string());
        (!matches!(self.kind, Kind::Violation(_))).then(|| Step { say, ..Step::at(self.at, None) })
    }
}

impl fmt::Display for Finding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "seed {}, {} at {} ms: {}", self.seed, self.kind, self.at, self.sentence)
    }
}

/// A kind of finding.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Kind {
    /// A judge reported a violation.
    Violation(Property),
    /// The history of the calls is not linearizable.
    NotLinearizable,
    /// The search did not find out whether the history is linearizable.
    Undecided,
    /// An action that must be possible was refused.
    Refused,
    /// After all faults were repaired, no server became leader.
    NoLeader,
    /// Not all servers could be made members.
    NotMembers,
    /// A call got no reply.
    NoAnswer,
    /// The replicas did not become equal.
    Diverged,
    /// The cluster was at rest, and yet there was an election.
    Restless,
    /// The cluster was at rest, and yet it sent more messages than heartbeats.
    Chatter,
    /// A read was answered without proof that the leader still leads.
    UnconfirmedRead,
    /// A reply does not fit its call.
    WrongReply,
    /// An election was started or asked for before its condition held.
    EarlyElection,
    /// A message is too large, or has a wrong hint.
    WrongMessage,
    /// A write does not continue the log on the disk.
    WrongWrite,
    /// A server accepted a damaged snapshot, or only a part of a snapshot.
    WrongSnapshot,
    /// A server has more sessions than its limit.
    TooManySessions,
    /// A server has stopped with an error.
    Stopped,
    /// A running member did not catch up with the leader.
    Behind,
    /// An option or an action does not have its effect.
    BrokenFeature,
    /// The program panicked.
    Panic,
}

impl Kind {
    /// The stable id of the kind.
    pub fn id(self) -> &'static str {
        match self {
            Self::Violation(property) => property.id(),
            Self::NotLinearizable => "not-linearizable",
            Self::Undecided => "undecided",
            Self::Refused => "refused",
            Self::NoLeader => "no-leader",
            Self::NotMembers => "not-members",
            Self::NoAnswer => "no-answer",
            Self::Diverged => "diverged",
            Self::Restless => "restless",
            Self::Chatter => "chatter",
            Self::UnconfirmedRead => "unconfirmed-read",
            Self::WrongReply => "wrong-reply",
            Self::EarlyElection => "early-election",
            Self::WrongMessage => "wrong-message",
            Self::WrongWrite => "wrong-write",
            Self::WrongSnapshot => "wrong-snapshot",
            Self::TooManySessions => "too-many-sessions",
            Self::Stopped => "stopped",
            Self::Behind => "behind",
            Self::BrokenFeature => "broken-feature",
            Self::Panic => "panic",
        }
    }
}

impl fmt::Display for Kind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.id())
    }
}

/// A problem of a run that no judge reported while it watched.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Objection {
    /// The calls on a key have no order that explains their replies.
    NotLinearizable {
        /// The key.
        key: Text,
    },
    /// The search did not find out whether they have such an order.
    Undecided {
        /// The key.
        key: Text,
        /// The number of steps that the search took.
        steps: u64,
    },
    /// An action that must be possible was refused.
    Refused {
        /// The action, in the action language.
        line: String,
        /// The reason.
        reason: ActionError,
    },
    /// After all faults were repaired, no server became leader.
    NoLeader {
        /// How many ticks were allowed for it.
        patience: u64,
    },
    /// The cluster was at rest, and has no leader.
    NoLeaderAtRest,
    /// Not all servers could be made members.
    NotMembers {
        /// How many ticks were allowed for it.
        patience: u64,
    },
    /// A call got no reply.
    NoAnswer {
        /// The client that made it.
        client: ClientId,
        /// How many ticks were allowed for it.
        patience: u64,
    },
    /// The replicas did not become equal.
    NotEqual {
        /// How many ticks were allowed for it.
        patience: u64,
    },
    /// The replicas were equal, and no longer are.
    NoLongerEqual,
    /// The cluster was at rest, and yet there was an election.
    Restless {
        /// When all faults were repaired.
        stop: Tick,
    },
    /// The cluster was at rest, and yet it sent more messages than heartbeats.
    Chatter {
        /// The number of requests between servers.
        requests: u64,
        /// The number of ticks in which they were sent.
        ticks: u64,
        /// The number of requests that heartbeats need at most.
        most: u64,
    },
}

impl Objection {
    /// The kind of finding.
    pub fn kind(&self) -> Kind {
        match self {
            Self::NotLinearizable { .. } => Kind::NotLinearizable,
            Self::Undecided { .. } => Kind::Undecided,
            Self::Refused { .. } => Kind::Refused,
            Self::NoLeader { .. } | Self::NoLeaderAtRest => Kind::NoLeader,
            Self::NotMembers { .. } => Kind::NotMembers,
            Self::NoAnswer { .. } => Kind::NoAnswer,
            Self::NotEqual { .. } | Self::NoLongerEqual => Kind::Diverged,
            Self::Restless { .. } => Kind::Restless,
            Self::Chatter { .. } => Kind::Chatter,
        }
    }

    /// The stable code of the sentence, for translations and programs.
    pub fn code(&self) -> &'static str {
        self.told().0
    }

    /// The sentence, with separate facts.
    pub fn sentence(&self) -> Sentence {
        let (_, template, facts) = self.told();
        Sentence::new(template, facts)
    }

    fn told(&self) -> (&'static str, &'static str, Facts) {
        let patience = |ticks: u64| vec![("patience", Fact::Number(ticks))];
        let of_key = |key| ("key", Fact::name(&Word(key)));
        match self {
            // It is the sentence of a judge that watches the history during the run.
            Self::NotLinearizable { key } => {
                let breach = Breach::NotLinearizable { key: key.clone() };
                let Sentence { template, facts } = breach.sentence();
                (breach.code(), template, facts)
            }
            Self::Undecided { key, steps } => (
                "order-undecided",
                "After {steps} steps it is open whether the calls on {key} have an order.",
                vec![("steps", Fact::Number(*steps)), of_key(key)],
            ),
            Self::Refused { line, reason } => {
                let mut facts = reason.as_reason();
                facts.push(("tried", Fact::name(line)));
                ("action-refused", "`{tried}` is impossible: {why}", facts)
            }
            Self::NoLeader { patience: ticks } => (
                "nobody-leads",
                "Everything was mended {patience} ms ago, and nobody leads.",
                patience(*ticks),
            ),
            Self::NoLeaderAtRest => {
                ("nobody-leads-at-rest", "The cluster was at rest, and nobody leads.", Facts::new())
            }
            Self::NotMembers { patience: ticks } => (
                "not-all-members",
                "Not all servers are members after {patience} ms.",
                patience(*ticks),
            ),
            Self::NoAnswer { client, patience: ticks } => {
                let mut facts = patience(*ticks);
                facts.push(("client", Fact::name(client)));
                ("no-answer", "{client} still waits for its answer after {patience} ms.", facts)
            }
            Self::NotEqual { patience: ticks } => (
                "not-equal",
                "The servers do not hold the same after {patience} ms.",
                patience(*ticks),
            ),
            Self::NoLongerEqual => {
                ("no-longer-equal", "The servers were equal and no longer are.", Facts::new())
            }
            Self::Restless { stop } => (
                "election-at-rest",
                "An election without a reason; all was mended at {stop} ms.",
                vec![("stop", Fact::Number(stop.0))],
            ),
            Self::Chatter { requests, ticks, most } => (
                "too-many-messages",
                "{requests} requests in {ticks} ms at rest, where {most} would do.",
                [("requests", requests), ("ticks", ticks), ("most", most)]
                    .map(|(name, number)| (name, Fact::Number(*number)))
                    .into(),
            ),
        }
    }
}
