//! One link: how it treats messages, and its queue.

use super::message::Loss;
use kvraft_engine::rng::Rng;
use kvraft_engine::types::Tick;

/// How a link treats messages. Times are in ticks, probabilities in permille.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Link {
    /// Minimum delay.
    pub delay_min: u64,
    /// Maximum delay. Messages with different delays can overtake each other.
    pub delay_max: u64,
    /// How delays are distributed between minimum and maximum.
    pub shape: Shape,
    /// Permille of messages that are lost.
    pub loss: u32,
    /// Permille of messages that arrive twice.
    pub duplicate: u32,
    /// Permille of responses and replies that are delayed by [`HELD_UP`] more ticks, so that many
    /// others overtake them.
    pub late: u32,
    /// Permille of messages that are delayed by one to three more times the maximum delay (counted
    /// as at least 10 ticks), so that the next ones overtake them.
    pub reorder: u32,
    /// Whether messages may overtake each other.
    pub order: Order,
    /// Bytes it carries per tick; none: any amount. Further messages queue, for at most
    /// [`QUEUE_TICKS`].
    pub bandwidth: Option<u32>,
}

/// Minimum and maximum additional delay of late responses (the lab's "long reordering").
pub const HELD_UP: (u64, u64) = (200, 2200);
/// The capacity of a link's queue, in ticks of transmission. Further messages are lost.
pub const QUEUE_TICKS: u64 = 10_000;

impl Default for Link {
    fn default() -> Self {
        Self {
            delay_min: 8,
            delay_max: 20,
            shape: Shape::Even,
            loss: 0,
            duplicate: 0,
            late: 0,
            reorder: 0,
            order: Order::Any,
            bandwidth: None,
        }
    }
}

impl Link {
    /// Whether it does nothing to a message but delay it evenly.
    #[inline]
    pub(super) fn is_plain(&self) -> bool {
        self.loss | self.duplicate | self.late | self.reorder == 0
            && self.shape == Shape::Even
            && self.order == Order::Any
            && self.bandwidth.is_none()
    }

    /// The unit of the delay that [`Link::reorder`] adds.
    pub(super) fn held_back(self) -> u64 {
        self.delay_max.max(10)
    }
}

/// How delays are distributed between minimum and maximum.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Shape {
    /// All delays are equally likely.
    #[default]
    Even,
    /// Most delays are short and few are very long (a Pareto distribution with exponent 1).
    /// Measured from minimum to maximum, half of them take at most 1 % of the range, nine of ten at
    /// most 10 %, and one of a hundred all of it.
    Tail,
}

impl Shape {
    pub(super) fn tail(rng: &mut Rng, min: u64, max: u64) -> u64 {
        const DIE: u64 = 1_000_000;
        let span = max.saturating_sub(min);
        let die = rng.between(1, DIE);
        min + (span * (DIE - die) / (99 * die)).min(span)
    }
}

/// Whether messages may overtake each other.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Order {
    /// They may, like datagrams.
    #[default]
    Any,
    /// They arrive in the order in which they were sent, as on a TCP connection. A delayed message
    /// also delays all messages after it.
    Fifo,
}

impl Order {
    /// The word used in the action language.
    pub fn word(self) -> &'static str {
        match self {
            Self::Any => "any",
            Self::Fifo => "fifo",
        }
    }
}

/// What will happen to one message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Fate {
    /// Ticks until it arrives, or would arrive if it were not lost.
    pub delay: u64,
    /// Why it is lost; none if it arrives.
    pub loss: Option<Loss>,
    /// The delay of a second copy; none if there is no copy.
    pub copy: Option<u64>,
}

/// Whether a message is a request or a response.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageKind {
    /// It starts a remote procedure call.
    Request,
    /// It responds to one.
    Answer,
}

/// The state of a link's queue.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Traffic {
    /// Bytes that were waiting at tick `as_of`.
    backlog: u64,
    as_of: Tick,
    /// When the last message will arrive. Only used by links that keep the order.
    last_arrival: Tick,
}

impl Traffic {
    /// Adds a message of `size` bytes to the queue. Returns its fate, which may have changed: a
    /// longer delay, or a loss.
    pub(super) fn admit(&mut self, now: Tick, link: Link, size: u64, mut fate: Fate) -> Fate {
        if let Some(bandwidth) = link.bandwidth
            && fate.loss != Some(Loss::Cut)
        {
            let bandwidth = u64::from(bandwidth.max(1));
            self.backlog =
                self.backlog.saturating_sub(now.since(self.as_of).saturating_mul(bandwidth));
            self.as_of = now;
            if self.backlog / bandwidth >= QUEUE_TICKS {
                return Fate { loss: Some(Loss::Full), copy: None, ..fate };
            }
            self.backlog += size;
            let wait = self.backlog / bandwidth;
            fate.delay += wait;
            fate.copy = fate.copy.map(|delay| delay + wait);
        }
        if link.order == Order::Fifo && fate.loss.is_none() {
            fate.delay = self.behind_the_last(now, fate.delay);
            fate.copy = fate.copy.map(|delay| self.behind_the_last(now, delay));
        }
        fate
    }

    fn behind_the_last(&mut self, now: Tick, delay: u64) -> u64 {
        self.last_arrival = self.last_arrival.max(now.plus(delay));
        self.last_arrival.since(now)
    }
}
