//! Simulated clients: a Clerk with the commands that wait for it, and a workload that generates
//! more. Their calls and answers are the history by which the service is judged.

use kvraft_engine::kv::{Answer, Clerk, Command, ReadMode, Text};
use kvraft_engine::rng::Rng;
use kvraft_engine::types::{ClientId, RequestNumber, Tick};
use std::collections::VecDeque;
use std::sync::Arc;

/// A client.
#[derive(Clone, Debug)]
pub struct Client {
    /// Its Clerk.
    pub(super) clerk: Clerk,
    /// Commands that wait for the current call to return.
    pub(super) queue: VecDeque<Command>,
    /// Generates more commands while the queue is empty.
    pub(super) workload: Option<Workload>,
    /// The values that the workload writes.
    pub(super) values: Values,
    /// When the Clerk was last told the time.
    pub(super) clock: Tick,
    /// When the world's queue will next wake this client; none if nothing is scheduled.
    pub(super) alarm: Option<Tick>,
    /// The earliest tick at which the workload may make the next call.
    pub(super) free_from: Tick,
    /// The position of the current call in the world's history; none between calls.
    pub(super) operation: Option<usize>,
    /// The requests sent for the current call; none for a call of the workload.
    pub(super) attempts: Option<u32>,
    /// The latest submitted calls that took several attempts, each with their count.
    pub(super) retried: Vec<(RequestNumber, u32)>,
}

/// The most retried calls whose attempts a client remembers. The page's console has fewer lines.
const RETRIED_MAX: usize = 512;

impl Client {
    /// How many requests it sent for a submitted call that has returned. None if 512 later calls
    /// have had a retry.
    pub fn attempts_of(&self, call: RequestNumber) -> Option<u32> {
        let is_forgotten = self.retried.len() == RETRIED_MAX && call < self.retried[0].0;
        let found = self.retried.iter().find(|(number, _)| *number == call);
        (!is_forgotten).then(|| found.map_or(1, |&(_, count)| count))
    }

    /// Remembers the attempts of the call that returns now.
    pub(super) fn keep_attempts(&mut self, call: RequestNumber) {
        let Some(count @ 2..) = self.attempts.take() else { return };
        if self.retried.len() == RETRIED_MAX {
            self.retried.remove(0);
        }
        self.retried.push((call, count));
    }

    /// Its Clerk.
    pub fn clerk(&self) -> &Clerk {
        &self.clerk
    }

    /// The commands that wait for the current call to return.
    pub fn queue(&self) -> &VecDeque<Command> {
        &self.queue
    }

    /// The position of the current call in the world's history; none between calls.
    pub fn operation(&self) -> Option<usize> {
        self.operation
    }

    /// Whether it has no call under way, no command waiting, and no further one from its workload.
    pub fn is_done(&self, now: Tick) -> bool {
        self.clerk.request().is_none() && self.queue.is_empty() && !self.is_working(now)
    }

    /// Whether its workload generates further commands.
    #[doc(hidden)]
    pub fn is_working(&self, now: Tick) -> bool {
        self.workload.as_ref().is_some_and(|workload| workload.has_more(now))
    }
}

/// Commands generated during the run, like those of the generic test in the 6.824 lab.
#[derive(Clone, Debug)]
pub struct Workload {
    /// The keys it uses.
    pub keys: Keys,
    /// How its Gets are prevented from being stale.
    pub reads: ReadMode,
    /// Permille of commands that are Appends.
    pub appends: u32,
    /// Permille of commands that are Puts. The rest are Gets.
    pub puts: u32,
    /// No call starts at this tick or later. None: no limit.
    pub until: Option<Tick>,
    /// Maximum number of calls. None: no limit.
    pub limit: Option<u64>,
    /// Minimum and maximum pause between a return and the next call, in ticks.
    pub think: (u64, u64),
    /// Its random generator.
    pub rng: Rng,
    /// The number of commands generated so far.
    pub made: u64,
    /// The number in the next value it writes, counted from 0.
    pub written: u64,
}

/// The keys that a workload uses.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Keys {
    /// Only this key.
    One(Text),
    /// One of these keys, each equally likely.
    AnyOf(Arc<[Text]>),
}

impl Keys {
    /// The keys k1 to kN.
    pub fn first(count: u32) -> Self {
        Self::AnyOf((1..=count).map(|key| format!("k{key}").into()).collect())
    }

    pub(super) fn words() -> Self {
        Self::AnyOf(["car", "hat", "sky"].map(Text::from).into())
    }
}

/// The kinds of values that a workload can write.
#[derive(Clone, Copy, Debug)]
pub(super) enum Values {
    /// `x CLIENT NUMBER y`.
    Unique,
    /// A Put writes a colour, and an Append adds a digit.
    Words,
}

const COLOURS: [&str; 10] =
    ["red", "blue", "gold", "pink", "tan", "jade", "navy", "lime", "rose", "teal"];

impl Workload {
    /// A mixture without end: 40 % Appends, 20 % Puts and 40 % Gets, on the keys k1 to k5.
    pub fn any_of_five_keys(rng: Rng) -> Self {
        Self {
            keys: Keys::first(5),
            reads: ReadMode::Log,
            appends: 400,
            puts: 200,
            until: None,
            limit: None,
            think: (0, 0),
            rng,
            made: 0,
            written: 0,
        }
    }

    /// Whether another call would be made at `now`.
    pub fn has_more(&self, now: Tick) -> bool {
        self.until.is_none_or(|until| now < until)
            && self.limit.is_none_or(|limit| self.made < limit)
    }

    /// The next command of `client`, if there is one. Values contain the client and a number, so
    /// that each Append can be recognised: `x 3 0 y`, `x 3 1 y`, …
    pub fn next_command(&mut self, client: ClientId, now: Tick) -> Option<Command> {
        self.next_with(Values::Unique, client, now)
    }

    pub(super) fn next_with(
        &mut self,
        values: Values,
        client: ClientId,
        now: Tick,
    ) -> Option<Command> {
        if !self.has_more(now) {
            return None;
        }
        self.made += 1;
        let key = match &self.keys {
            Keys::One(key) => key.clone(),
            Keys::AnyOf(keys) => self.rng.pick(keys).cloned()?,
        };
        let die = self.rng.below(1000);
        let (appends, puts) = (u64::from(self.appends), u64::from(self.puts));
        if die >= appends + puts {
            return Some(Command::Get { key, via: self.reads });
        }
        let value = match values {
            Values::Unique => value_of(client, self.written),
            Values::Words if die < appends => self.rng.below(10).to_string().into(),
            Values::Words => (*self.rng.pick(&COLOURS)?).into(),
        };
        self.written += 1;
        Some(if die < appends {
            Command::Append { key, value }
        } else {
            Command::Put { key, value }
        })
    }
}

/// The text `x CLIENT NUMBER y`. `format!` would take as long as the rest of a call.
fn value_of(client: ClientId, number: u64) -> Text {
    let mut bytes = [b' '; 36];
    let mut at = bytes.len() - 1;
    bytes[at] = b'y';
    for mut rest in [number, client.0.into()] {
        at -= 1;
        loop {
            at -= 1;
            bytes[at] = b'0' + (rest % 10) as u8;
            rest /= 10;
            if rest == 0 {
                break;
            }
        }
    }
    bytes[at - 2] = b'x';
    str::from_utf8(&bytes[at - 2..]).unwrap_or_default().into()
}

/// One call of a client, as the client saw it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Operation {
    /// The client.
    pub client: ClientId,
    /// The call's number.
    pub number: RequestNumber,
    /// The command.
    pub command: Command,
    /// When it was called.
    pub call: Tick,
    /// When it returned; none while it is under way.
    pub returned: Option<Tick>,
    /// The answer. None while the call is under way, or if the Clerk gave up: then the command may
    /// take effect at any time after the call, or never.
    pub answer: Option<Answer>,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_name_client_and_number() {
        for (client, number) in [(1, 0), (10, 9), (100, 1203), (u32::MAX, u64::MAX)] {
            assert_eq!(*value_of(ClientId(client), number), format!("x {client} {number} y"));
        }
    }
}
