//! One word of a label: a key or a value.

use kvraft_engine::kv::Text;

/// The words for an empty key.
pub(super) const EMPTY: &str = "nil null none empty errnokey ⊥ ∅ 空 \"\" ''";

/// A key or a value, without its quotes.
pub(super) fn value(word: &str) -> Option<Text> {
    let quoted = word.strip_prefix(['"', '\'']).and_then(|it| it.strip_suffix(['"', '\'']));
    let digits = word.strip_prefix('-').unwrap_or(word);
    let is_plain =
        !digits.is_empty() && digits.chars().all(|it| it.is_alphanumeric() || "_.".contains(it));
    let is_lost = word.contains(char::REPLACEMENT_CHARACTER);
    let text = quoted.or(is_plain.then_some(word))?;
    (!is_among(word, EMPTY) && !is_lost).then(|| text.into())
}

pub(super) fn is_among(word: &str, words: &str) -> bool {
    words.split(' ').any(|it| it.eq_ignore_ascii_case(word))
}
