//! A sentence of the core for the page.

use crate::error::by_name;
use kvraft_debugger::evidence::Statement;
use kvraft_engine::sentence::{Sentence, Word};
use serde::Serialize;
use tsify::Tsify;

/// An English text, with the code and the facts that translate it.
#[derive(Debug, Serialize, Tsify)]
pub struct PhraseView {
    code: &'static str,
    text: String,
    #[serde(serialize_with = "by_name")]
    #[tsify(type = "Record<string, string | string[]>")]
    facts: Sentence,
}

impl From<&Statement> for PhraseView {
    fn from(Statement { code, sentence }: &Statement) -> Self {
        Self { code, text: sentence.to_string(), facts: sentence.clone() }
    }
}

impl From<&Word> for PhraseView {
    fn from(word: &Word) -> Self {
        Self::from(&Statement { code: word.code, sentence: Sentence::plain(word.english) })
    }
}
