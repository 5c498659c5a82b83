//! What the answer about a typed history says: one legal order, and the possible replies of a read.

use super::Parsed;
use crate::check::linearizability::{Call, Outcome, Point, Replies, possible_replies};
use kvraft_engine::kv::{Answer, Command};

/// The number of reads whose replies are searched, and the steps for each.
const READS_MAX: usize = 10;
const STEPS: u64 = 1_000_000;

impl Parsed {
    /// For a linearizable typed history: each read that has returned without a known reply, as in
    /// `Rx?`, with its position and its possible replies.
    #[doc(hidden)]
    pub fn asked_reads(&self) -> Vec<(usize, Replies)> {
        let calls = &self.history.calls;
        let is_asked = |&at: &usize| {
            let Call { command, outcome, returned, .. } = &calls[at];
            matches!(command, Command::Get { .. })
                && *outcome == Outcome::Unknown
                && returned.is_some()
        };
        let replies = |(earlier, at)| {
            (
                at,
                if earlier < READS_MAX {
                    possible_replies(calls, at, STEPS)
                } else {
                    Replies::UNKNOWN
                },
            )
        };
        (0..self.bars.len()).filter(is_asked).enumerate().map(replies).collect()
    }

    /// The operations of a linearization. Calls on different keys may take effect at one moment, and a
    /// client's own calls then keep their order. For short histories only.
    #[doc(hidden)]
    pub fn in_order(&self, points: &[Point]) -> Vec<usize> {
        let calls = &self.history.calls;
        let mut left: Vec<usize> = points.iter().map(|point| point.operation).collect();
        let mut order = Vec::new();
        while !left.is_empty() {
            let waits = |at: usize| {
                let call = &calls[left[at]];
                // A write that has got `ErrMaybe` may take effect after its client's later calls.
                let is_earlier = |other: &Call| {
                    other.process == call.process
                        && other.call < call.call
                        && other.outcome != Outcome::Answered(Answer::Maybe)
                };
                left[..at].iter().any(|&other| calls[other].command.key() == call.command.key())
                    || left.iter().any(|&other| is_earlier(&calls[other]))
            };
            let next = (0..left.len()).find(|&at| !waits(at)).unwrap_or(0);
            order.push(left.remove(next));
        }
        order
    }
}
