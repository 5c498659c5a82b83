//! The rules of the search as data.

use super::{play, swarm};

/// The code and the sentence of each rule that only the search checks, for the tests of translations.
pub fn rules() -> Vec<(&'static str, &'static str)> {
    let rules = swarm::RULES.into_iter().chain(play::RULES).flatten();
    rules.map(|&(_, code, sentence)| (code, sentence)).collect()
}
