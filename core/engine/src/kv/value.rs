//! A stored value: a text that can be read as a whole and grow at its end, with its fingerprint. An
//! Append costs as much as it adds, however long the value is. The first Get after it copies the
//! text once, for all readers.

use super::command::{Answer, Text};
use super::kept::Kept;
use crate::hash::Fingerprint;
use std::hash::Hasher;
use std::sync::Arc;

/// The size in bytes of the pieces in which a text is fingerprinted, so that the work can continue
/// where it stopped. It is the same for all texts, because a digest must depend on the content
/// alone, not on how it grew.
const PIECE: usize = 256;

/// The most bytes that a kept answer adds to a shared beginning, and the least in that beginning.
const REST_MAX: usize = 512;

#[derive(Clone, Debug)]
pub(super) struct Value {
    form: Form,
    /// The fingerprint of the key and of all complete pieces.
    pieces: Fingerprint,
}

#[derive(Clone, Debug)]
enum Form {
    /// The text as it was written.
    Shared(Text),
    /// The text has grown since.
    Grown {
        /// The text. Clones of the store share it until one of them grows.
        text: Arc<String>,
        /// The text as last given to a reader, or as written. Always a beginning of `text`.
        shared: Text,
    },
}

impl PartialEq for Value {
    fn eq(&self, other: &Self) -> bool {
        self.as_str() == other.as_str()
    }
}

impl Eq for Value {}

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
    #[inline]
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
    #[inline]
    pub(super) fn fingerprint(mut self, version: u64) -> u64 {
        self.whole.write_u64(version);
        self.whole.finish()
    }
}

impl Value {
    /// The value with this text. `hashes` must be those of the text.
    #[inline]
    pub(super) fn new(text: Text, hashes: Hashes) -> Self {
        Self { form: Form::Shared(text), pieces: hashes.pieces }
    }

    pub(super) fn as_str(&self) -> &str {
        match &self.form {
            Form::Shared(text) => text,
            Form::Grown { text, .. } => text,
        }
    }

    /// The text, for a reader to keep.
    pub(super) fn share(&mut self) -> Text {
        match &mut self.form {
            Form::Shared(text) => text.clone(),
            Form::Grown { text, shared } => {
                if shared.len() < text.len() {
                    *shared = text.as_str().into();
                }
                shared.clone()
            }
        }
    }

    /// The text, as an answer that will probably never be sent.
    pub(super) fn keep(&mut self) -> Kept {
        if let Form::Grown { text, shared } = &self.form
            && shared.len() >= REST_MAX
            && let Some(rest) = text.get(shared.len()..)
            && (1..=REST_MAX).contains(&rest.len())
        {
            return Kept::split(shared, rest);
        }
        Kept::Whole(Answer::Value(self.share()))
    }

    /// Appends to the text, and returns its new hashes.
    pub(super) fn push(&mut self, more: &str) -> Hashes {
        let before = self.as_str().len();
        match &mut self.form {
            Form::Shared(text) => {
                // Reserves twice the length, because a value that has grown once will probably grow
                // again.
                let mut grown = String::with_capacity(2 * (text.len() + more.len()));
                grown.push_str(text);
                grown.push_str(more);
                self.form = Form::Grown { text: grown.into(), shared: text.clone() };
            }
            Form::Grown { text, .. } => Arc::make_mut(text).push_str(more),
        }
        let hashes = self.hashes_after(before);
        self.pieces = hashes.pieces;
        hashes
    }

    /// The hashes of the text. This reads less than one piece.
    pub(super) fn hashes(&self) -> Hashes {
        self.hashes_after(self.as_str().len())
    }

    /// The hashes of the text, if `pieces` is the fingerprint for its first `length` bytes.
    fn hashes_after(&self, length: usize) -> Hashes {
        Hashes::new(self.pieces, &self.as_str().as_bytes()[length / PIECE * PIECE..])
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
                    0 => assert_eq!(*value.share(), *model),
                    1 => copies.push((value.clone(), model.clone())),
                    _ => {}
                }
                let whole = Hashes::new(key, model.as_bytes());
                assert_eq!(value, Value::new(model.as_str().into(), whole));
                assert_eq!(hashes.fingerprint(7), whole.fingerprint(7));
            }
            assert!(copies.iter().all(|(value, model)| value.as_str() == model));
        }
    }

    #[test]
    fn kept_answers_stay_as_they_were_and_few_copy_the_text() {
        let mut value = Value::new("".into(), Hashes::new(Fingerprint::default(), b""));
        let mut answers = Vec::new();
        for number in 0..1000 {
            value.push(&format!("木{number}"));
            answers.push((value.keep(), Answer::Value(value.as_str().into())));
        }
        assert!(answers.iter().all(|(kept, answer)| kept.answer() == answer));
        assert!(answers.iter().filter(|(kept, _)| matches!(kept, Kept::Whole(_))).count() < 150);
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
