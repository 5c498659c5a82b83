//! A stored value: a text with its fingerprint. An Append costs as much as it adds, however long the
//! value is.

use super::text::Text;
use crate::hash::Fingerprint;
use std::hash::Hasher;

/// The size in bytes of the pieces in which a text is fingerprinted, so that the work can continue
/// where it stopped. It is the same for all texts, because a digest must depend on the content
/// alone, not on how it grew.
const PIECE: usize = 256;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Value {
    text: Text,
    /// The fingerprint of the key and of all complete pieces.
    pieces: Fingerprint,
}

/// The running hashes of a key and its text.
#[derive(Clone, Copy)]
pub(super) struct Hashes {
    /// After the last complete piece.
    pieces: Fingerprint,
    /// After the whole text.
    whole: Fingerprint,
}

impl Hashes {
    /// Continues the hash of a key, or of a key and complete pieces, with the rest of the text.
    pub(super) fn new(mut pieces: Fingerprint, text: &[u8]) -> Self {
        let (complete, rest) = text.as_chunks::<PIECE>();
        for piece in complete {
            pieces.write(piece);
        }
        let mut whole = pieces;
        whole.write(rest);
        Self { pieces, whole }
    }

    /// The fingerprint of key, text and version together.
    pub(super) fn fingerprint(mut self, version: u64) -> u64 {
        self.whole.write_u64(version);
        self.whole.finish()
    }
}

impl Value {
    /// The value with this text. `hashes` must be those of the text.
    pub(super) fn new(text: Text, hashes: Hashes) -> Self {
        Self { text, pieces: hashes.pieces }
    }

    pub(super) fn text(&self) -> &Text {
        &self.text
    }

    /// Appends to the text, and returns its new hashes.
    pub(super) fn push(&mut self, more: &str) -> Hashes {
        let before = self.text.len();
        self.text.push_str(more);
        let hashes = self.hashes_after(before);
        self.pieces = hashes.pieces;
        hashes
    }

    /// The hashes of the text. This reads less than one piece.
    pub(super) fn hashes(&self) -> Hashes {
        self.hashes_after(self.text.len())
    }

    /// The hashes of the text, if `pieces` is the fingerprint for its first `length` bytes.
    fn hashes_after(&self, length: usize) -> Hashes {
        self.text.with(|text| Hashes::new(self.pieces, &text.as_bytes()[length / PIECE * PIECE..]))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rng::Rng;

    #[test]
    fn however_it_grew_it_is_what_it_would_be_at_once() {
        let mut rng = Rng::new(3);
        let key = Fingerprint::default();
        for _ in 0..200 {
            let (mut value, mut model) =
                (Value::new("".into(), Hashes::new(key, b"")), String::new());
            let mut copies = Vec::new();
            while model.len() < 5 * PIECE {
                let more = "ab木c".repeat(usize::try_from(rng.below(60)).expect("small"));
                let hashes = value.push(&more);
                model.push_str(&more);
                match rng.below(4) {
                    0 => assert_eq!(**value.text(), *model),
                    1 => copies.push((value.clone(), model.clone())),
                    _ => {}
                }
                let whole = Hashes::new(key, model.as_bytes());
                assert_eq!(value, Value::new(model.as_str().into(), whole));
                assert_eq!(hashes.fingerprint(7), whole.fingerprint(7));
            }
            assert!(copies.iter().all(|(value, model)| **value.text() == **model));
        }
    }

    #[test]
    fn texts_that_differ_have_other_fingerprints() {
        let of = |text: &str| Hashes::new(Fingerprint::default(), text.as_bytes()).fingerprint(1);
        let long = "x".repeat(3 * PIECE);
        let texts = ["", "x", &long[..PIECE - 1], &long[..PIECE], &long[..=PIECE], &long];
        for (i, one) in texts.iter().enumerate() {
            assert!(texts[..i].iter().all(|other| of(other) != of(one)));
        }
    }
}
