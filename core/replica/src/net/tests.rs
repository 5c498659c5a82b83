use super::frames::{Frames, put};
use super::handshake::{answer, dial};
use crate::call::Caller;
use crate::own::calls::{Call, Proposal};
use crate::sample::{self, Sample};
use crate::wire::{self, Ask};
use kvraft_engine::raft::{Entry, Envelope, Message, Payload};
use kvraft_engine::rng::Rng;
use kvraft_engine::types::{EntryId, LogIndex, NodeId, Term};
use std::future::ready;
use std::io;
use std::sync::Arc;
use tokio::io::{AsyncReadExt, AsyncWriteExt, copy_bidirectional, duplex};

type Frame = wire::Frame<Sample>;

fn below(rng: &mut Rng, bound: usize) -> usize {
    usize::try_from(rng.below(bound as u64)).expect("below a length that fits")
}

fn call(bytes: usize) -> Arc<Call> {
    sample::call(&"v".repeat(bytes), Some(Caller { client: u64::MAX, number: u64::MAX }))
}

/// Entries with values of these lengths, each of another term.
fn append(lengths: &[usize]) -> Envelope<Proposal> {
    let entry = |(term, &bytes)| Entry {
        term: Term(term),
        payload: Payload::Command(Proposal::Write(call(bytes))),
    };
    let message = Message::AppendEntries {
        prev: EntryId::new(LogIndex(7), Term(1)),
        entries: (2..).zip(lengths).map(entry).collect(),
        leader_commit: LogIndex(2),
        round: 8,
    };
    Envelope { cluster: None, from: NodeId(1), to: NodeId(2), term: Term(99), message }
}

/// Random frames, and their bytes.
fn stream(rng: &mut Rng) -> (Vec<Frame>, Vec<u8>) {
    let frame = |_| match rng.below(3) {
        0 => Frame::Tell(rng.draw(), None),
        1 => Frame::Ask(rng.draw(), Ask::Call(call(below(rng, 200)))),
        _ => Frame::Message(append(&[below(rng, 50), below(rng, 200)])),
    };
    let (frames, mut bytes): (Vec<Frame>, _) = ((0..5).map(frame).collect(), Vec::new());
    for frame in &frames {
        put(&mut bytes, frame);
    }
    (frames, bytes)
}

/// The frames in these bytes, which arrive in pieces, and the error after the last one.
async fn receive(bytes: Vec<u8>, piece: usize) -> (Vec<Frame>, io::Error) {
    let (mut here, there) = duplex(piece);
    tokio::spawn(async move { here.write_all(&bytes).await });
    let (mut reader, mut frames) = (Frames::new(there), Vec::new());
    loop {
        match reader.next().await {
            Ok(frame) => frames.push(frame),
            Err(error) => return (frames, error),
        }
    }
}

#[tokio::test]
async fn frames_arrive_as_they_were_sent_however_the_stream_is_cut() {
    for seed in 0..100 {
        let mut rng = Rng::new(seed);
        let (frames, bytes) = stream(&mut rng);
        assert_eq!(receive(bytes, 1 + below(&mut rng, 99)).await.0, frames, "seed {seed}");
    }
}

#[tokio::test]
async fn a_damaged_or_short_stream_gives_only_frames_that_were_sent() {
    for seed in 0..1000 {
        let mut rng = Rng::new(seed);
        let (frames, mut bytes) = stream(&mut rng);
        let at = below(&mut rng, bytes.len());
        match rng.below(3) {
            0 => bytes.truncate(at),
            1 => bytes[at] ^= 1 << rng.below(8),
            _ => drop(bytes.remove(at)),
        }
        let (found, _) = receive(bytes, 4096).await;
        assert!(found.len() < frames.len() && frames.starts_with(&found), "seed {seed}");
    }
    let (_, error) = receive(u32::MAX.to_le_bytes().to_vec(), 4).await;
    assert_eq!(error.to_string(), "a frame is too long");
}

#[tokio::test]
async fn both_sides_must_have_the_same_secret() {
    for (one, other) in [("", ""), ("a", "a"), ("a", "b"), ("", "a"), ("a", "")] {
        let (mut here, mut there) = duplex(64);
        let (dialled, answered) = tokio::join!(
            dial(&mut here, NodeId(1), Some(NodeId(2)), one.as_bytes()),
            answer(&mut there, NodeId(2), other.as_bytes(), ready(false))
        );
        assert_eq!(dialled.is_ok(), one == other, "{one:?} and {other:?}");
        assert_eq!(answered.is_ok(), one == other, "{one:?} and {other:?}");
    }
}

#[tokio::test]
async fn a_trusted_process_needs_no_secret_but_must_not_show_a_wrong_one() {
    for (shown, is_admitted) in [("", true), ("a", true), ("b", false)] {
        let (mut here, mut there) = duplex(64);
        let (dialled, answered) = tokio::join!(
            dial(&mut here, NodeId(1), None, shown.as_bytes()),
            answer(&mut there, NodeId(2), b"a", ready(true))
        );
        assert_eq!([dialled.is_ok(), answered.is_ok()], [is_admitted; 2], "{shown:?}");
    }
}

#[tokio::test]
async fn a_proof_is_of_no_use_at_another_server() {
    // What listens in place of S2 passes everything on to S3, and shows S3's id or that of S2.
    for (shown, words) in [(3, "S3 is there instead"), (2, "the same secret")] {
        let ((mut one, mut near), (mut far, mut three)) = (duplex(64), duplex(64));
        let (dialled, answered, _) = tokio::join!(
            async move { dial(&mut one, NodeId(1), Some(NodeId(2)), b"a").await },
            async move { answer(&mut three, NodeId(3), b"a", ready(false)).await },
            async move {
                let mut opening = [0; 24];
                near.read_exact(&mut opening).await?;
                far.write_all(&opening).await?;
                far.read_exact(&mut opening).await?;
                opening[4] = shown;
                near.write_all(&opening).await?;
                copy_bidirectional(&mut near, &mut far).await
            }
        );
        assert!(answered.is_err(), "S3 has taken the proof");
        let error = dialled.expect_err("S2 is not there");
        assert!(error.to_string().contains(words), "{error}");
    }
}

#[tokio::test]
async fn another_protocol_is_refused() {
    let (mut here, mut there) = duplex(64);
    here.write_all(b"GET / HTTP/1.1\r\n").await.expect("there is room");
    let error = answer(&mut there, NodeId(2), b"", ready(false)).await.expect_err("it is no peer");
    assert!(error.to_string().contains("another protocol"), "{error}");
}

#[tokio::test]
async fn a_peer_of_an_old_release_is_refused_with_the_way_to_upgrade() {
    let (mut here, mut there) = duplex(99);
    there.write_all(&[&b"KVT3"[..], &[7; 20]].concat()).await.expect("there is room");
    let error = dial(&mut here, NodeId(1), None, b"").await.expect_err("its opening has no mark");
    assert!(error.to_string().contains("Stop all servers"), "{error}");
}
