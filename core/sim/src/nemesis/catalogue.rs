//! The rules of the search as data.

use super::play::{damage, features, load};
use super::swarm::{calls, contract, reads};

/// The code and the sentence of each rule that only the search checks, for the tests of translations.
pub fn rules() -> Vec<(&'static str, &'static str)> {
    let rules =
        [calls::RULES, contract::RULES, reads::RULES, damage::RULES, features::RULES, load::RULES];
    rules.into_iter().flatten().map(|&(_, code, sentence)| (code, sentence)).collect()
}
