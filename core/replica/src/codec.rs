//! Converts values to bytes for both the network and the disk. The core's types implement the
//! traits of serde (with its feature `serde`), and postcard is a compact format for them.

use postcard::{DecodeError, DeserializerError, UnexpectedEnd};
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::convert::Infallible;
use std::fmt::Debug;
use std::io;

/// What goes into frames and files.
pub trait Value: Clone + Debug + Eq + Serialize + DeserializeOwned + Send + Sync + 'static {}

impl<T: Clone + Debug + Eq + Serialize + DeserializeOwned + Send + Sync + 'static> Value for T {}

/// Encodes a value at the end of `bytes`.
pub fn put(bytes: &mut Vec<u8>, value: &impl Serialize) {
    *bytes = postcard::serialize_with_flavor(value, std::mem::take(bytes))
        .expect("every list knows its length");
}

/// Encodes a value.
pub fn to_bytes(value: &impl Serialize) -> Vec<u8> {
    let mut bytes = Vec::new();
    put(&mut bytes, value);
    bytes
}

/// Decodes the value at the beginning of `rest`, and removes its bytes.
pub fn take<T: DeserializeOwned>(rest: &mut &[u8]) -> io::Result<T> {
    let (value, behind) = postcard::take_from_bytes(rest).map_err(|error| unreadable(&error))?;
    *rest = behind;
    Ok(value)
}

/// Decodes a value. All bytes must belong to it.
pub fn from_bytes<T: DeserializeOwned>(mut bytes: &[u8]) -> io::Result<T> {
    let value = take(&mut bytes)?;
    match bytes.len() {
        0 => Ok(value),
        rest => Err(invalid(format!("{rest} bytes too many"))),
    }
}

/// The library's own texts are the names of its variants.
pub fn unreadable(error: &DeserializerError<UnexpectedEnd, Infallible>) -> io::Error {
    if let DeserializerError::Decode(DecodeError::Pop(_)) = error {
        return invalid("a value ends too early");
    }
    invalid(format!("a value is damaged ({error})"))
}

/// An error that means that the bytes are invalid.
pub fn invalid(why: impl Into<Box<dyn std::error::Error + Send + Sync>>) -> io::Error {
    io::Error::new(io::ErrorKind::InvalidData, why)
}

#[cfg(test)]
mod tests {
    use super::*;
    use kvraft_engine::kv::{Command, Op, Request};
    use kvraft_engine::raft::{Entry, Envelope, Message, Payload};
    use kvraft_engine::rng::Rng;
    use kvraft_engine::types::{ClientId, EntryId, LogIndex, NodeId, RequestNumber, Term};

    fn envelope() -> Envelope<Op> {
        let put = |number| Request {
            client: ClientId(u32::MAX),
            number: RequestNumber(number),
            command: Command::Put { key: "键".into(), value: "v".into() },
        };
        let entry = |number| Entry { term: Term(3), payload: Payload::Command(put(number).into()) };
        let message = Message::AppendEntries {
            prev: EntryId::new(LogIndex(u64::MAX), Term(2)),
            entries: (1..9).map(entry).collect(),
            leader_commit: LogIndex(2),
            round: 8,
        };
        Envelope { cluster: None, from: NodeId(1), to: NodeId(2), term: Term(3), message }
    }

    #[test]
    fn a_message_reads_back_whole_or_not_at_all() {
        let bytes = to_bytes(&envelope());
        assert_eq!(from_bytes::<Envelope<Op>>(&bytes).expect("it is whole"), envelope());
        for length in 0..bytes.len() {
            assert!(from_bytes::<Envelope<Op>>(&bytes[..length]).is_err(), "cut at {length}");
        }
        let longer = [bytes.as_slice(), &[0]].concat();
        assert!(from_bytes::<Envelope<Op>>(&longer).is_err());
    }

    #[test]
    fn no_bytes_make_it_panic() {
        let mut rng = Rng::new(1);
        let mut below = |bound: usize| {
            usize::try_from(rng.below(bound as u64)).expect("below a length that fits")
        };
        let good = to_bytes(&envelope());
        for _ in 0..20_000 {
            let mut bytes = good.clone();
            for _ in 0..=below(3) {
                let at = below(bytes.len());
                bytes[at] = u8::try_from(below(256)).expect("a byte");
            }
            let _ = from_bytes::<Envelope<Op>>(&bytes);
        }
        // A list that claims four billion entries but contains none does not allocate memory for
        // them.
        assert!(from_bytes::<Vec<Entry<Op>>>(&[0xFF, 0xFF, 0xFF, 0xFF, 0x0F]).is_err());
    }
}
