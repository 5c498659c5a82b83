//! A violation as plain data.

use crate::error::by_name;
use kvraft_engine::sentence::{Fact, Sentence};
use kvraft_sim::check;
use serde::Serialize;
use tsify::Tsify;

/// A violation that a judge has found, with the facts that are needed to translate it.
#[derive(Debug, Clone, Serialize, Tsify)]
pub struct ViolationView {
    /// The id of the property.
    pub judge: &'static str,
    /// When it was violated.
    pub tick: u64,
    /// One sentence with all facts (English).
    pub text: String,
    /// The stable code of the sentence: `two-leaders`, `voted-twice`, …
    pub code: &'static str,
    /// The facts in the sentence, by name, as in an error. Servers and clients are `server`,
    /// `leader`, `first`, `second`, `candidate`, `client`, and, with commas between them, `voters`
    /// and `holders`.
    #[serde(serialize_with = "by_name")]
    #[tsify(type = "Record<string, string | string[]>")]
    pub facts: Sentence,
    /// The servers in the sentence, each once, in its order.
    #[tsify(optional)]
    pub servers: Vec<u32>,
    /// The same for its clients.
    #[tsify(optional)]
    pub clients: Vec<u32>,
    /// The index of the entry that it is about, or of the first of several entries.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub index: Option<u64>,
    /// The term of that entry, if the sentence has it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub term: Option<u64>,
    /// The facts that are entries: the fact's name, the index and the term.
    #[tsify(optional)]
    pub entries: Vec<(&'static str, u64, u64)>,
    /// `text` with `2 (term 1)` in place of `2@1`.
    #[tsify(optional)]
    pub long_text: String,
}

/// One violation.
pub fn violation(violation: &check::Violation) -> ViolationView {
    let check::Violation { tick, breach } = violation;
    let facts = breach.sentence();
    let (judge, text) = (breach.property().id(), facts.to_string());
    let subjects = breach.subjects();
    let entries: Vec<_> =
        subjects.entries.iter().map(|(name, id)| (*name, id.index.0, id.term.0)).collect();
    let mut long = breach.sentence();
    for (name, fact) in &mut long.facts {
        if let Some((_, index, term)) = entries.iter().find(|(entry, ..)| entry == name) {
            *fact = Fact::name(&format_args!("{index} (term {term})"));
        }
    }
    ViolationView {
        judge,
        tick: tick.0,
        text,
        code: breach.code(),
        facts,
        servers: subjects.servers.iter().map(|server| server.0).collect(),
        clients: subjects.client.map_or(Vec::new(), |client| vec![client.0]),
        index: subjects.index.map(|index| index.0),
        term: subjects.term.map(|term| term.0),
        entries,
        long_text: long.to_string(),
    }
}
