//! Parses the words of a line into an action.

#![expect(clippy::unnecessary_box_returns, reason = "see `Parsed`")]

use super::complete::nearest;
use super::error::{ParseError, ParseErrorKind};
use super::expected;
use super::verbs::{VERBS, verb_for};
use super::words::{Token, client_of, server_called, split};
use crate::sim::options::{OFF, OPTIONS, OptionChange, Values};
use crate::sim::{
    Action, Address, Direction, DiskFault, KeyChoice, MessageAction, MessageId, Order, RawRequest,
    Shape, Work,
};
use kvraft_engine::kv::{Command, ReadMode, Text};
use kvraft_engine::sentence::Word;
use kvraft_engine::types::{ClientId, NodeId, RequestNumber};

/// Parses one line without correcting anything.
pub(super) fn strict(line: &str, leader: Option<NodeId>) -> Result<Action, ParseError> {
    let words = split(line)?;
    let end = line.trim_end().chars().count() + 1;
    Reader::new(&words, end, leader).action().map_err(|error| *error)
}

/// The error is boxed, because each `?` would otherwise have code that copies it.
type Parsed<T> = Result<T, Box<ParseError>>;

/// The parser for the words of one line.
pub(super) struct Reader<'a> {
    words: &'a [Token],
    at: usize,
    /// The column at which a missing word would begin.
    end: usize,
    /// The server that the word `leader` means.
    leader: Option<NodeId>,
    usage: String,
    /// The servers' own names, if they have such; S1 is the first.
    pub(super) names: &'a [String],
    /// For each server in the line: its column, the length of its word in characters, and its id.
    pub(super) servers: Option<Vec<(usize, usize, NodeId)>>,
}

/// The clients that a line addresses.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Caller {
    /// None is named, which means the first client.
    Unsaid,
    One(ClientId),
    All,
}

impl Caller {
    fn chosen(self) -> Option<ClientId> {
        match self {
            Self::Unsaid => Some(ClientId(1)),
            Self::One(client) => Some(client),
            Self::All => None,
        }
    }
}

impl<'a> Reader<'a> {
    pub(super) fn new(words: &'a [Token], end: usize, leader: Option<NodeId>) -> Self {
        Self { words, at: 0, end, leader, usage: String::new(), names: &[], servers: None }
    }

    pub(super) fn action(&mut self) -> Parsed<Action> {
        let caller = self.caller();
        let Some(verb) = self.words.get(self.at) else {
            return Err(error(ParseErrorKind::Empty, 1));
        };
        self.at += 1;
        let name = verb.text.to_ascii_lowercase();
        let Some((name, arguments)) = VERBS.iter().find(|(known, _)| *known == name) else {
            let kind = ParseErrorKind::UnknownVerb {
                found: shortened(&verb.text),
                suggestion: verb_for(&name)
                    .or_else(|| nearest(&name, VERBS.iter().map(|(verb, _)| verb))),
            };
            return Err(error(kind, verb.column));
        };
        format!("{name} {arguments}").trim_end().clone_into(&mut self.usage);
        let action = match *name {
            "put" | "append" | "get" | "delete" | "cas" => self.submit(name, caller)?,
            "again" => {
                let client = self.one_client(caller)?;
                Action::AskAgain { client, server: self.asked_server()? }
            }
            "attach" | "detach" | "work" | "rest" | "patience" | "retry" => {
                self.client(name, caller.chosen())?
            }
            "delay" | "loss" | "duplicate" | "late" | "reorder" | "order" | "bandwidth" => {
                self.tuning(name)?
            }
            "cut" | "mend" | "partition" | "bridge" | "oneway" | "heal" | "calm" => {
                self.network(name)?
            }
            "deliver" | "drop" | "copy" | "hold" | "release" => self.message(name)?,
            "add" => Action::Add(self.member()?),
            "remove" => Action::Remove(self.member()?),
            "disk" => self.disk()?,
            "timers" => Action::Timers(self.ticks()?),
            "clock" => Action::Clock { server: self.server()?, percent: self.percent_of_time()? },
            _ => self.server_action(name)?,
        };
        match self.words.get(self.at) {
            None => Ok(action),
            Some(word) => {
                let kind = ParseErrorKind::Extra {
                    found: shortened(&word.text),
                    usage: self.usage.clone(),
                };
                Err(error(kind, word.column))
            }
        }
    }

    fn caller(&mut self) -> Caller {
        let Some(word) = self.words.first().filter(|word| !word.quoted) else {
            return Caller::Unsaid;
        };
        let caller = match client_of(&word.text) {
            Some(client) => Caller::One(client),
            None if word.text.eq_ignore_ascii_case("all") => Caller::All,
            None => return Caller::Unsaid,
        };
        self.at += 1;
        caller
    }

    /// Parses an action on one server; for `members`, on the leader.
    fn server_action(&mut self, verb: &str) -> Parsed<Action> {
        if verb == "members" {
            return self.members();
        }
        if verb == "compact" && self.takes("auto") {
            return Ok(Action::CompactAuto);
        }
        if let Some(fault) = DiskFault::ALL.into_iter().find(|fault| fault.word() == verb) {
            let server = self.server()?;
            let on = self.one_of(expected::ON_OFF, &[("on", true), ("off", false)])?;
            return Ok(Action::Disk { server, fault, on });
        }
        let server = self.server()?;
        Ok(match verb {
            "crash" => return self.crash(server),
            "option" => return self.option(server),
            "request" => return self.raw_request(server),
            "sessions" => Action::ProposeRule { server, limit: self.number(expected::SESSIONS)? },
            "propose" => Action::Propose { server, command: self.text(expected::VALUE)? },
            "restart" => Action::Restart(server),
            "wipe" => Action::Wipe(server),
            "pause" => Action::Pause(server),
            "resume" => Action::Resume(server),
            "timeout" => Action::Timeout(server),
            "heartbeat" => Action::Heartbeat(server),
            "compact" => Action::Compact(server),
            "transfer" => Action::Transfer(server),
            _ => Action::Isolate(server),
        })
    }

    fn option(&mut self, server: NodeId) -> Parsed<Action> {
        let names: Vec<_> = OPTIONS.iter().map(|option| option.name).zip(0..).collect();
        let option = self.one_of(expected::OPTION, &names)?;
        let value = match OPTIONS[option].values {
            Values::Switch => self.one_of(expected::ON_OFF, &[("on", 1), ("off", OFF)])?,
            Values::NumberOrOff(..) if self.takes("off") => OFF,
            Values::Number(..) | Values::NumberOrOff(..) => self.number(expected::OPTION_NUMBER)?,
        };
        Ok(Action::SetOption(OptionChange { server, option, value }))
    }

    fn raw_request(&mut self, server: NodeId) -> Parsed<Action> {
        let client = u32::try_from(self.number(expected::RAW_CLIENT)?).unwrap_or(u32::MAX);
        let number = RequestNumber(self.number(expected::REQUEST_NUMBER)?);
        let is_opening = self.takes("open");
        let request = RawRequest { server, client: ClientId(client), number, is_opening };
        Ok(Action::RawRequest(request))
    }

    fn crash(&mut self, server: NodeId) -> Parsed<Action> {
        if !self.takes("after") {
            return Ok(Action::Crash(server));
        }
        let effects = self.number(expected::EFFECTS)?;
        Ok(Action::CrashAfter { server, effects })
    }

    fn members(&mut self) -> Parsed<Action> {
        let mut voters = vec![self.server()?];
        let mut learners = Vec::new();
        while self.at < self.words.len() {
            if learners.is_empty() && self.takes("learners") {
                learners.push(self.server()?);
            } else if learners.is_empty() {
                voters.push(self.server()?);
            } else {
                learners.push(self.server()?);
            }
        }
        Ok(Action::Members { voters, learners })
    }

    /// The server of `add` or `remove`. Other stores use these verbs for keys.
    fn member(&mut self) -> Parsed<NodeId> {
        self.server().map_err(|mut error| {
            if let ParseErrorKind::NotANumber { expected, .. } = &mut error.kind
                && self.names.is_empty()
            {
                *expected = expected::MEMBER;
            }
            error
        })
    }

    fn submit(&mut self, verb: &str, caller: Caller) -> Parsed<Action> {
        let client = self.one_client(caller)?;
        let key = self.text(expected::KEY)?;
        let command = match verb {
            "get" => Command::Get { key, via: self.read_mode()?.unwrap_or_default() },
            "delete" => Command::Delete { key },
            "put" => {
                let value = self.text(expected::VALUE)?;
                if self.takes("at") {
                    let version = self.number(expected::VERSION)?;
                    Command::PutAt { key, value, version }
                } else {
                    Command::Put { key, value }
                }
            }
            "append" => Command::Append { key, value: self.text(expected::VALUE)? },
            _ => {
                let expected = self.text(expected::EXPECTED_VALUE)?;
                Command::Cas { key, expected, new: self.text(expected::NEW_VALUE)? }
            }
        };
        Ok(Action::Submit { client, command, first: self.asked_server()? })
    }

    fn one_client(&self, caller: Caller) -> Parsed<ClientId> {
        caller.chosen().ok_or_else(|| {
            let (found, expected) = (self.words[0].text.clone(), expected::ONE_CLIENT);
            let kind = ParseErrorKind::Unexpected { found, expected };
            error(kind, self.words[0].column)
        })
    }

    /// Parses the server that a client should ask, if there is one: `@3`.
    fn asked_server(&mut self) -> Parsed<Option<NodeId>> {
        match self.words.get(self.at) {
            Some(word) if !word.quoted && word.text.starts_with('@') => {
                self.at += 1;
                self.server_named(&word.text[1..], word.column + 1).map(Some)
            }
            _ => Ok(None),
        }
    }

    fn read_mode(&mut self) -> Parsed<Option<ReadMode>> {
        if !self.takes("via") {
            return Ok(None);
        }
        let modes = [ReadMode::Log, ReadMode::Index, ReadMode::Lease, ReadMode::Version];
        self.one_of(expected::READ_MODE, &modes.map(|mode| (mode.word(), mode))).map(Some)
    }
}

/// Actions of clients.
impl Reader<'_> {
    fn client(&mut self, verb: &str, client: Option<ClientId>) -> Parsed<Action> {
        Ok(match verb {
            "attach" => Action::Reach { client, server: self.server()?, reachable: true },
            "detach" => Action::Reach { client, server: self.server()?, reachable: false },
            "work" => Action::Work { client, work: self.work()? },
            "rest" => Action::Rest(client),
            "patience" if self.takes("forever") => Action::Patience { client, ticks: None },
            "patience" => Action::Patience { client, ticks: Some(self.ticks()?) },
            _ => Action::Retry { client, ticks: self.ticks()? },
        })
    }

    fn work(&mut self) -> Parsed<Work> {
        let mut work = Work { think: (self.ticks()?, self.ticks()?), ..Work::default() };
        loop {
            if self.takes("keys") {
                work.keys = Some(self.keys()?);
            } else if self.takes("gets") {
                work.shares.get_or_insert_default().gets = self.permille()?;
            } else if self.takes("puts") {
                work.shares.get_or_insert_default().puts = self.permille()?;
            } else if self.takes("appends") {
                work.shares.get_or_insert_default().appends = self.permille()?;
            } else if let Some(mode) = self.read_mode()? {
                work.via = Some(mode);
            } else {
                return Ok(work);
            }
        }
    }

    fn keys(&mut self) -> Parsed<KeyChoice> {
        if self.takes("words") {
            return Ok(KeyChoice::Words);
        }
        self.small(expected::KEY_COUNT).map(KeyChoice::Count)
    }
}

/// Actions on the network, the disks and the clocks.
impl Reader<'_> {
    fn network(&mut self, verb: &str) -> Parsed<Action> {
        Ok(match verb {
            "cut" => Action::Cut(self.link_end()?, self.link_end()?),
            "mend" => Action::Mend(self.link_end()?, self.link_end()?),
            "partition" => Action::Partition(self.sides()?),
            "bridge" => Action::Bridge(self.sides()?),
            "heal" => Action::Heal,
            "calm" => Action::Calm,
            _ => {
                let from = self.servers_until(">")?;
                self.must_take(">", expected::ARROW)?;
                Action::OneWay { from, to: self.servers_until(">")? }
            }
        })
    }

    fn sides(&mut self) -> Parsed<Vec<Vec<NodeId>>> {
        let mut sides = vec![self.servers_until("|")?];
        while self.takes("|") {
            sides.push(self.servers_until("|")?);
        }
        Ok(sides)
    }

    /// Parses servers, at least one, up to the end or up to the word `end`.
    fn servers_until(&mut self, end: &str) -> Parsed<Vec<NodeId>> {
        let mut servers = vec![self.server()?];
        while self.words.get(self.at).is_some_and(|word| word.quoted || word.text != end) {
            servers.push(self.server()?);
        }
        Ok(servers)
    }

    fn tuning(&mut self, verb: &str) -> Parsed<Action> {
        Ok(match verb {
            "delay" => {
                let (min, max) = (self.ticks()?, self.ticks()?);
                let shape = if self.takes("tail") { Shape::Tail } else { Shape::Even };
                Action::Delay { min, max, shape, link: self.link()? }
            }
            "order" => {
                let orders = [Order::Any, Order::Fifo].map(|order| (order.word(), order));
                let order = self.one_of(expected::ORDER, &orders)?;
                Action::Order { order, link: self.link()? }
            }
            "bandwidth" => {
                let bytes = if self.takes("unlimited") {
                    None
                } else {
                    Some(self.small(expected::BYTES_EACH_MS)?)
                };
                Action::Bandwidth { bytes, link: self.link()? }
            }
            _ => {
                let (permille, link) = (self.permille()?, self.link()?);
                match verb {
                    "loss" => Action::Loss { permille, link },
                    "late" => Action::Late { permille, link },
                    "reorder" => Action::Reorder { permille, link },
                    _ => Action::Duplicate { permille, link },
                }
            }
        })
    }

    fn link(&mut self) -> Parsed<Direction> {
        if !self.takes("on") {
            return Ok(None);
        }
        Ok(Some((self.link_end()?, self.link_end()?)))
    }

    fn link_end(&mut self) -> Parsed<Address> {
        let word = self.word(expected::LINK_END)?;
        match client_of(&word.text).filter(|_| !word.quoted) {
            Some(client) => Ok(client.into()),
            None => self.server_named(&word.text, word.column).map(Address::Server),
        }
    }

    fn disk(&mut self) -> Parsed<Action> {
        let (min, max) = (self.ticks()?, self.ticks()?);
        let server = if self.takes("on") { Some(self.server()?) } else { None };
        Ok(Action::DiskLatency { server, min, max })
    }

    fn percent_of_time(&mut self) -> Parsed<u32> {
        self.small(expected::PERCENT_OF_TIME)
    }

    fn message(&mut self, verb: &str) -> Parsed<Action> {
        let deed = MessageAction::ALL
            .into_iter()
            .find(|deed| deed.word() == verb)
            .unwrap_or(MessageAction::Release);
        let word = self.word(expected::MESSAGE)?;
        let digits = word.text.strip_prefix(['m', 'M']).unwrap_or(&word.text);
        let message = number(digits, &word.text, expected::MESSAGE_ID, word.column)?;
        Ok(Action::Message { message: MessageId(message), deed })
    }
}

/// Parsing of single words.
impl<'a> Reader<'a> {
    /// Skips this word if it is the next one, and returns whether it was.
    fn takes(&mut self, name: &str) -> bool {
        let stands = self.words.get(self.at).is_some_and(|word| !word.quoted && word.text == name);
        self.at += usize::from(stands);
        stands
    }

    fn must_take(&mut self, sign: &str, expected: &'static Word) -> Parsed<()> {
        if self.takes(sign) { Ok(()) } else { Err(self.missing(expected)) }
    }

    fn missing(&self, expected: &'static Word) -> Box<ParseError> {
        let column = self.words.get(self.at).map_or(self.end, |word| word.column);
        error(ParseErrorKind::Missing { expected, usage: self.usage.clone() }, column)
    }

    fn word(&mut self, expected: &'static Word) -> Parsed<&'a Token> {
        match self.words.get(self.at) {
            Some(word) if word.quoted || !["|", ">"].contains(&word.text.as_str()) => {
                self.at += 1;
                Ok(word)
            }
            _ => Err(self.missing(expected)),
        }
    }

    /// Parses any word, because a key may have any form.
    fn text(&mut self, expected: &'static Word) -> Parsed<Text> {
        match self.words.get(self.at) {
            Some(word) if word.quoted || word.text != "|" => {
                self.at += 1;
                Ok(word.text.as_str().into())
            }
            _ => Err(self.missing(expected)),
        }
    }

    fn one_of<T: Copy>(&mut self, expected: &'static Word, choices: &[(&str, T)]) -> Parsed<T> {
        let word = self.word(expected)?;
        choices.iter().find(|(name, _)| *name == word.text).map(|&(_, choice)| choice).ok_or_else(
            || {
                let kind = ParseErrorKind::Unexpected { found: shortened(&word.text), expected };
                error(kind, word.column)
            },
        )
    }

    fn server(&mut self) -> Parsed<NodeId> {
        let word = self.word(expected::SERVER)?;
        self.server_named(&word.text, word.column)
    }

    fn server_named(&mut self, name: &str, column: usize) -> Parsed<NodeId> {
        if name.eq_ignore_ascii_case("leader") {
            return self.leader.ok_or_else(|| error(ParseErrorKind::NoLeader, column));
        }
        let server = if self.names.is_empty() {
            let digits = name.strip_prefix(['s', 'S']).unwrap_or(name);
            let expected = expected::SERVER_NAME;
            NodeId(small(number(digits, name, expected, column)?, name, expected, column)?)
        } else {
            let unknown = || not_a_number(name, expected::TYPED_NAME, column);
            server_called(name, self.names).ok_or_else(unknown)?
        };
        if let Some(servers) = &mut self.servers {
            servers.push((column, name.chars().count(), server));
        }
        Ok(server)
    }

    fn ticks(&mut self) -> Parsed<u64> {
        self.number(expected::MS)
    }

    fn number(&mut self, expected: &'static Word) -> Parsed<u64> {
        let word = self.word(expected)?;
        number(&word.text, &word.text, expected, word.column)
    }

    fn small(&mut self, expected: &'static Word) -> Parsed<u32> {
        let word = self.word(expected)?;
        let value = number(&word.text, &word.text, expected, word.column)?;
        small(value, &word.text, expected, word.column)
    }

    /// A percentage with at most one decimal, as permille.
    fn permille(&mut self) -> Parsed<u32> {
        let word = self.word(expected::SHARE)?;
        let text = word.text.strip_suffix('%').unwrap_or(&word.text);
        let (whole, tenths) = text.split_once('.').unwrap_or((text, "0"));
        let expected = expected::SHARE;
        let whole = number(whole, &word.text, expected, word.column)?;
        let tenths = match number(tenths, &word.text, expected, word.column)? {
            tenths @ 0..=9 if text.split_once('.').is_none_or(|(_, t)| t.len() == 1) => tenths,
            _ => return Err(not_a_number(&word.text, expected, word.column)),
        };
        let permille = whole.saturating_mul(10).saturating_add(tenths);
        small(permille, &word.text, expected, word.column)
    }
}

fn error(kind: ParseErrorKind, column: usize) -> Box<ParseError> {
    Box::new(ParseError { kind, column })
}

fn not_a_number(found: &str, expected: &'static Word, column: usize) -> Box<ParseError> {
    error(ParseErrorKind::NotANumber { found: shortened(found), expected }, column)
}

fn number(digits: &str, found: &str, expected: &'static Word, column: usize) -> Parsed<u64> {
    let plain = !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit());
    digits.parse().ok().filter(|_| plain).ok_or_else(|| not_a_number(found, expected, column))
}

fn small(value: u64, found: &str, expected: &'static Word, column: usize) -> Parsed<u32> {
    u32::try_from(value).map_err(|_| not_a_number(found, expected, column))
}

/// The first letters of a word, enough to recognise it in a message, because a pasted word may be a
/// megabyte long.
pub fn shortened(word: &str) -> String {
    match word.char_indices().nth(40) {
        Some((end, _)) => format!("{}…", &word[..end]),
        None => word.to_owned(),
    }
}
