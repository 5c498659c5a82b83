//! A stage of a scenario, and what it can see and do.

use super::seen::Seen;
use crate::live::orders::{self, Order};
use crate::live::scene::{Message, Scene};
use kvraft_engine::sentence::Word;
use kvraft_sim::sim::MessageAction;

/// A part in a scenario. Captions name its server as `{a}` to `{g}`.
pub type Part = usize;

pub const A: Part = 0;
pub const B: Part = 1;
pub const C: Part = 2;
pub const D: Part = 3;
pub const E: Part = 4;
pub const F: Part = 5;
pub const G: Part = 6;

/// How a scenario has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Ending {
    /// The situation was reached, its result was checked, and no promise is broken.
    AsThePaperSays,
    /// A promise is broken, or the scenario has seen a mistake.
    Finding,
    /// The situation was not reached. That says nothing for or against the Raft.
    NotReached,
}

impl Ending {
    /// Its name for programs.
    pub fn name(self) -> &'static str {
        match self {
            Self::AsThePaperSays => "as-the-paper-says",
            Self::Finding => "finding",
            Self::NotReached => "not-reached",
        }
    }
}

#[derive(Debug)]
pub struct Stage {
    /// What is said when it begins: nothing, one caption, or one for each of [`Cast::case`].
    pub captions: &'static [&'static Word],
    /// Is called when it begins, and whenever the trace has grown.
    pub play: fn(&mut Play<'_>) -> Progress,
    /// How the scenario ends if the stage takes too long. Only a stage without faults may accuse.
    pub too_long: (Ending, &'static Word),
}

impl Stage {
    /// A stage in which faults may hinder the servers.
    pub const fn new(
        captions: &'static [&'static Word],
        missed: &'static Word,
        play: fn(&mut Play<'_>) -> Progress,
    ) -> Self {
        Self { captions, play, too_long: (Ending::NotReached, missed) }
    }

    /// A stage without faults, in which servers that have worked before owe progress.
    pub const fn owed(
        captions: &'static [&'static Word],
        owed: &'static Word,
        play: fn(&mut Play<'_>) -> Progress,
    ) -> Self {
        Self { captions, play, too_long: (Ending::Finding, owed) }
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Progress {
    Wait,
    Next,
    /// Goes back to the stage at this position.
    Again(usize),
    End(Ending, &'static Word),
}

impl Progress {
    pub fn when(is_done: bool) -> Self {
        if is_done { Self::Next } else { Self::Wait }
    }

    pub fn missed(why: &'static Word) -> Self {
        Self::End(Ending::NotReached, why)
    }
}

/// What stages tell each other.
#[derive(Clone, Debug, Default)]
pub struct Cast {
    /// The server of each part.
    pub servers: Vec<u32>,
    /// The term of the last election that the scenario has waited for.
    pub term: i64,
    /// The proposals that the scenario is about, in their order.
    pub proposals: Vec<usize>,
    /// The number of ordinary commands so far, and of those that it is about.
    pub commands: (u32, u32),
    /// The message that is held back.
    pub held: Option<u64>,
    /// The number of times that it has gone back.
    pub tries: u32,
    /// The way that a scenario with several has taken.
    pub case: usize,
}

/// What one stage keeps.
#[derive(Clone, Debug, Default)]
pub struct Memo {
    /// The number of times that it has looked.
    pub looks: u64,
    /// A time at which it wants to look, even if nothing happens.
    pub alarm: Option<u64>,
    /// The position of the first proposal since it began.
    pub first_proposal: usize,
    /// A term, an index or a count that it compares with.
    pub level: i64,
    /// Whether it has asked for a copy, which it has to hold.
    pub is_copying: bool,
}

pub struct Play<'a> {
    pub scene: Scene<'a>,
    pub seen: &'a Seen,
    pub now: u64,
    pub cast: &'a mut Cast,
    pub memo: &'a mut Memo,
    pub orders: Vec<Order>,
}

impl Play<'_> {
    pub fn is_new(&self) -> bool {
        self.memo.looks == 0
    }

    pub fn server(&self, part: Part) -> u32 {
        self.cast.servers[part]
    }

    pub fn has(&self, parts: &[Part], server: u32) -> bool {
        parts.iter().any(|part| self.server(*part) == server)
    }

    /// Gives a server a part. The one that had it gets the server's old part.
    pub fn give(&mut self, part: Part, server: u32) {
        let old = self.cast.servers.iter().position(|own| *own == server);
        self.cast.servers.swap(part, old.expect("each server has a part"));
    }

    /// Lets these talk to each other, and cuts all other links.
    pub fn connect(&mut self, side: &[Part]) {
        let is_open = |from, to| self.has(side, from) && self.has(side, to);
        self.orders.extend(orders::connect(self.scene, is_open));
    }

    /// Lets only one send requests, and only to these. Nobody else can win an election then.
    pub fn let_speak(&mut self, speaker: Part, hearers: &[Part]) {
        let is_open = |from, to| from == self.server(speaker) && self.has(hearers, to);
        self.orders.extend(orders::connect(self.scene, is_open));
    }

    pub fn handle(&mut self, deed: MessageAction, message: &Message<'_>) {
        self.orders.push(orders::at_message(deed, message));
    }

    /// Loses all such messages that are under way. Returns whether there was one.
    pub fn drop_all(&mut self, is_such: impl Fn(&Message<'_>) -> bool) -> bool {
        let such: Vec<_> = self.scene.messages().into_iter().filter(is_such).collect();
        for message in &such {
            self.handle(MessageAction::Drop, message);
        }
        !such.is_empty()
    }

    /// Waits for some ms from its first call.
    pub fn linger(&mut self, ms: u64) -> Progress {
        Progress::when(*self.memo.alarm.get_or_insert(self.now + ms) <= self.now)
    }
}
