//! The texts for violations: a code, and an English sentence with its facts.

use super::breach::Breach;
use kvraft_engine::kv::{self, Text};
use kvraft_engine::sentence::{Fact, Facts, Sentence, Word, listed};
use kvraft_engine::types::{ClientId, EntryId, LogIndex, NodeId, RequestNumber, Term, Tick};
use std::fmt;

/// The servers, the clients and the log entry that a violation is about.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Subjects {
    /// The servers, each once, in the order of the sentence.
    pub servers: Vec<NodeId>,
    /// The client.
    pub client: Option<ClientId>,
    /// The index of the entry, or of the first of several entries.
    pub index: Option<LogIndex>,
    /// The term of that entry, if the sentence has it.
    pub term: Option<Term>,
    /// The facts of the sentence that are entries, by name.
    pub entries: Vec<(&'static str, EntryId)>,
}

/// A value of a violation that its sentence can mention.
trait ToFact {
    fn to_fact(&self) -> Fact;

    /// Adds the servers or the client that it names.
    fn add_to(&self, _: &mut Subjects) {}

    fn entry(&self) -> Option<EntryId> {
        None
    }
}

macro_rules! to_fact {
    ($($quantity:ty)*, $($name:ty)*) => {
        $(impl ToFact for $quantity {
            fn to_fact(&self) -> Fact {
                Fact::Number(self.0)
            }
        })*
        $(impl ToFact for $name {
            fn to_fact(&self) -> Fact {
                Fact::name(self)
            }
        })*
    };
}
to_fact!(Term LogIndex Tick, RequestNumber String);

impl ToFact for EntryId {
    fn to_fact(&self) -> Fact {
        Fact::name(self)
    }

    fn entry(&self) -> Option<EntryId> {
        Some(*self)
    }
}

impl ToFact for NodeId {
    fn to_fact(&self) -> Fact {
        Fact::name(self)
    }

    fn add_to(&self, subjects: &mut Subjects) {
        if !subjects.servers.contains(self) {
            subjects.servers.push(*self);
        }
    }
}

impl ToFact for ClientId {
    fn to_fact(&self) -> Fact {
        Fact::name(self)
    }

    fn add_to(&self, subjects: &mut Subjects) {
        subjects.client = Some(*self);
    }
}

impl ToFact for u32 {
    fn to_fact(&self) -> Fact {
        Fact::Number((*self).into())
    }
}

impl ToFact for u64 {
    fn to_fact(&self) -> Fact {
        Fact::Number(*self)
    }
}

impl ToFact for Text {
    fn to_fact(&self) -> Fact {
        Fact::name(&kv::Word(self))
    }
}

listed!(
    pub(super) const WORDS: &[&Word];

    const NOBODY: &Word = &Word::new("nobody", "nobody");
);

/// Several servers, or "nobody".
impl ToFact for Vec<NodeId> {
    fn to_fact(&self) -> Fact {
        if self.is_empty() { NOBODY.into() } else { Fact::name(&List(self)) }
    }

    fn add_to(&self, subjects: &mut Subjects) {
        for server in self {
            server.add_to(subjects);
        }
    }
}

struct List<'a>(&'a [NodeId]);

impl fmt::Display for List<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0
            .iter()
            .enumerate()
            .try_for_each(|(at, server)| write!(f, "{}{server}", if at > 0 { ", " } else { "" }))
    }
}

/// Pairs each value with the name of its place in the template. A name that occurs twice is one
/// fact.
fn facts_of(template: &'static str, values: &[&dyn ToFact]) -> Facts {
    let mut facts = Facts::new();
    for (at, name) in template.split(['{', '}']).enumerate() {
        let is_new = at % 2 == 1 && facts.iter().all(|(known, _)| *known != name);
        if is_new && let Some(value) = values.get(facts.len()) {
            facts.push((name, value.to_fact()));
        }
    }
    facts
}

impl Breach {
    /// A stable code, for translations and programs.
    pub fn code(&self) -> &'static str {
        self.told().0
    }

    /// What happened, as a sentence with its facts. Servers and clients are the facts `server`,
    /// `leader`, `first`, `second`, `candidate` and `client`. `voters` and `holders` are lists
    /// separated by commas.
    pub fn sentence(&self) -> Sentence {
        self.told().1
    }

    /// The servers, the clients and the log entry that its sentence names.
    #[expect(clippy::wildcard_enum_match_arm, reason = "the other breaches name no entry")]
    #[doc(hidden)]
    pub fn subjects(&self) -> Subjects {
        let (index, term) = match *self {
            Self::LogsDiffer { id, .. }
            | Self::EntriesDiffer { id, .. }
            | Self::CommittedMissing { committed: id, .. }
            | Self::AppliedDifferent { id, .. }
            | Self::CommittedByTooFew { entry: id, .. }
            | Self::CommittedDifferent { id, .. }
            | Self::MatchUntrue { last: id, .. }
            | Self::TermsDecrease { entry: id, .. }
            | Self::TwoBeginnings { entry: id, .. }
            | Self::HopelessPreVote { candidates: id, .. } => (Some(id.index), Some(id.term)),
            Self::LeaderRemoved { from: index, .. }
            | Self::CommittedRemoved { from: index, .. }
            | Self::StoresDiffer { index, .. }
            | Self::ExecutedAgain { again: index, .. }
            | Self::EntriesNotDurable { index, .. }
            | Self::TwoChanges { index, .. }
            | Self::ChangeTooEarly { index, .. }
            | Self::StaleRead { needed: index, .. } => (Some(index), None),
            _ => (None, None),
        };
        Subjects { index, term, ..self.told().2 }
    }

    #[expect(clippy::too_many_lines, reason = "a few lines for each breach")]
    fn told(&self) -> (&'static str, Sentence, Subjects) {
        let (code, template, values): (_, _, &[&dyn ToFact]) = match self {
            Self::TwoLeaders { term, first, second } => (
                "two-leaders",
                "{second} became leader of term {term}, which {first} already led.",
                &[second, term, first],
            ),
            Self::LeaderRemoved { leader, term, from, last } => (
                "leader-removed",
                "{leader}, leader of term {term}, removed entries {from} to {last} of its own log.",
                &[leader, term, from, last],
            ),
            Self::LogsDiffer { server, id, prev, other_prev } => (
                "logs-differ",
                "{server} put entry {entry} behind an entry of term {term}; another log has it behind one of term {other}.",
                &[server, id, prev, other_prev],
            ),
            Self::EntriesDiffer { server, id } => (
                "entries-differ",
                "{server}'s entry {entry} holds another command than the {entry} of another log.",
                &[server, id],
            ),
            Self::CommittedMissing { leader, term, committed, committed_in } => (
                "committed-missing",
                "{leader} leads term {term} without entry {entry}, which was committed in term {before}.",
                &[leader, term, committed, committed_in],
            ),
            Self::AppliedDifferent { server, id, first, first_id } => (
                "applied-different",
                "{server} applied {entry} where {first} had applied {other}, another entry at index {index}.",
                &[server, id, first, first_id, &id.index],
            ),
            Self::StoresDiffer { server, first, index } => (
                "stores-differ",
                "{server}'s store differs from the one {first} had after applying index {index}.",
                &[server, first, index],
            ),
            Self::ExecutedAgain { client, number, first, again } => (
                "executed-again",
                "{client}'s request {number} ran again at index {index}: the client was already served at index {before}.",
                &[client, number, again, first],
            ),
            Self::AnsweredUnexecuted { client, number } => (
                "answered-unexecuted",
                "{client} got an answer to request {number}, which nobody has executed.",
                &[client, number],
            ),
            Self::NotLinearizable { key } => (
                "not-linearizable",
                "no order of the operations on {key} explains their answers.",
                &[key],
            ),
            Self::VotedTwice { server, term, first, second } => (
                "voted-twice",
                "{server} voted for {second} in term {term}, and had voted for {first}.",
                &[server, second, term, first],
            ),
            Self::ElectedByTooFew { leader, term, voters } => (
                "elected-by-too-few",
                "{leader} leads term {term} with the votes of {voters}: no majority.",
                &[leader, term, voters],
            ),
            Self::LeadsWithoutVote { leader, term } => (
                "leads-without-vote",
                "{leader} leads term {term} and has no vote itself.",
                &[leader, term],
            ),
            Self::TermNotDurable { server, term, durable } => (
                "term-not-durable",
                "{server} named term {term} in a message; its disk knows term {durable}.",
                &[server, term, durable],
            ),
            Self::VoteNotDurable { server, term, candidate } => (
                "vote-not-durable",
                "{server} sent {candidate} its vote of term {term} before it was on its disk.",
                &[server, candidate, term],
            ),
            Self::EntriesNotDurable { server, term, index, durable } => (
                "entries-not-durable",
                "{server} acknowledged entries up to {index} in term {term}; its disk has {durable}.",
                &[server, index, term, durable],
            ),
            Self::CommittedByTooFew { leader, term, entry, holders } => (
                "committed-by-too-few",
                "{leader} committed {entry} in term {term}; on disk it is with {holders}: no majority.",
                &[leader, entry, term, holders],
            ),
            Self::CommittedRemoved { server, from, last, committed } => (
                "committed-removed",
                "{server} removed entries {from} to {last}; up to {committed} it knew them committed.",
                &[server, from, last, committed],
            ),
            Self::CommittedDifferent { server, id, first, first_id } => (
                "committed-different",
                "{server} takes {entry} for committed; {first} took {other} for it.",
                &[server, id, first, first_id],
            ),
            Self::StateDisordered { server, base, applied, committed, last } => (
                "state-disordered",
                "{server}: snapshot up to {base}, applied {applied}, committed {committed}, last entry {last}: out of order.",
                &[server, base, applied, committed, last],
            ),
            Self::TermsDecrease { server, before, entry } => (
                "terms-decrease",
                "{server} has entry {index} of term {term} after an entry of term {before}. The terms of a log never decrease.",
                &[server, &entry.index, &entry.term, &before.term],
            ),
            Self::TwoBeginnings { server, entry, other } => (
                "two-beginnings",
                "Term {term} begins at index {index} on {server}, and at index {other} in another log. A term has one leader, so it begins at one index.",
                &[&entry.term, &entry.index, server, &other.index],
            ),
            Self::StateWentBack { server, before, now } => (
                "state-went-back",
                "{server} went back from term {oldterm}, committed {oldcommitted}, applied {oldapplied} to term {term}, committed {committed}, applied {applied}.",
                &[server, &before.0, &before.1, &before.2, &now.0, &now.1, &now.2],
            ),
            Self::NextNotBehindMatch { leader, server, match_index, next_index } => (
                "next-not-behind-match",
                "{leader} would send {server} entry {next} next, which has all up to {match}.",
                &[leader, server, next_index, match_index],
            ),
            Self::MatchUntrue { leader, server, match_index, last } => (
                "match-untrue",
                "{leader} believes that {server} has its log up to {match}; that log ends with {entry}, or differs.",
                &[leader, server, match_index, last],
            ),
            Self::RoundUnheard { leader, server, round, heard } => (
                "round-unheard",
                "{leader} believes that {server} heard its round {round} of heartbeats; it heard none after {heard}.",
                &[leader, server, round, heard],
            ),
            Self::WrongConfiguration { server, expected, found } => (
                "wrong-configuration",
                "{server} uses the members {found}; its log says {expected}.",
                &[server, found, expected],
            ),
            Self::TwoChanges { leader, term, pending, index } => (
                "two-changes",
                "{leader}, leader of term {term}, changed the members at {index}; the change at {pending} is not committed.",
                &[leader, term, index, pending],
            ),
            Self::ChangeTooEarly { leader, term, index } => (
                "change-too-early",
                "{leader} changed the members at {index}, with nothing of its term {term} committed.",
                &[leader, index, term],
            ),
            Self::HopelessPreVote { server, candidate, term, candidates, own } => (
                "hopeless-pre-vote",
                "{server} promised {candidate} its vote after term {term}, whose log ends with {entry}, its own with {own}.",
                &[server, candidate, term, candidates, own],
            ),
            Self::EmptyPromise { server, candidate, term } => (
                "empty-promise",
                "{server} promised {candidate} its vote after term {term}, and ignores candidates: it protects a leader.",
                &[server, candidate, term],
            ),
            Self::SessionMissing { server, client, number, last } => (
                "session-missing",
                "{server}'s state up to {last} knows nothing of {client}'s request {number}, which it holds the effect of.",
                &[server, last, client, number],
            ),
            Self::StaleRead { server, client, number, applied, needed } => (
                "stale-read",
                "{server} answered {client}'s read {number} from the state after {applied}; a write at {needed} was acknowledged before.",
                &[server, client, number, applied, needed],
            ),
            Self::NoLeader { since } => {
                ("no-leader", "nobody has led since {since} ms, with nothing in the way.", &[since])
            }
            Self::ElectionsWithoutEnd { since, elections } => (
                "elections-without-end",
                "{elections} elections since {since} ms, with nothing in the way.",
                &[elections, since],
            ),
            Self::MajorityLost { leader, when } => (
                "majority-lost",
                "{leader} missed its majority at {when} ms, with nothing in the way.",
                &[leader, when],
            ),
            Self::StuckBehind { server, applied, committed } => (
                "stuck-behind",
                "{server} has applied {applied} of {committed} entries and gets no nearer, with nothing in the way.",
                &[server, applied, committed],
            ),
            Self::Unanswered { client, number, since } => (
                "unanswered",
                "{client}'s request {number} waits since {since} ms, with nothing in the way.",
                &[client, number, since],
            ),
        };
        let mut subjects = Subjects::default();
        let facts = facts_of(template, values);
        for (value, (name, _)) in values.iter().zip(&facts) {
            value.add_to(&mut subjects);
            subjects.entries.extend(value.entry().map(|entry| (*name, entry)));
        }
        (code, Sentence::new(template, facts), subjects)
    }
}

/// The English sentence.
impl fmt::Display for Breach {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.sentence().fmt(f)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_with_the_name_of_a_server_is_not_a_server() {
        assert_eq!(Breach::NotLinearizable { key: "S1".into() }.subjects(), Subjects::default());
    }
}
