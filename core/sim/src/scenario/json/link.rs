//! The compact form of a scenario, for links: a session of one minute with fifty actions takes a
//! few hundred characters. This is version 1. Links must open forever, so words are only added.
//!
//! The format is base64url without padding. The bytes are: the version; a checksum of two bytes;
//! the file without its timed steps, as JSON, preceded by its length; then each timed step, as the
//! number of ticks since the step before, its place within the tick if it has one, and its line,
//! word by word. Numbers are LEB128.

use super::error::FormatError;
use super::read;
use crate::scenario::{Scenario, Step, Trigger};
use base64::Engine;
use base64::alphabet::URL_SAFE;
use base64::engine::general_purpose::{GeneralPurpose, NO_PAD};
use kvraft_engine::hash::fingerprint;
use kvraft_engine::sentence::{self, Fact, Facts, Sentence};
use serde_json::{Value, json};
use std::fmt;

const VERSION: u8 = 1;

/// Words that have a byte of their own. Only ever add words at the end.
const WORDS: &[&str] = &[
    "put",
    "append",
    "get",
    "delete",
    "cas",
    "crash",
    "restart",
    "pause",
    "resume",
    "timeout",
    "transfer",
    "compact",
    "members",
    "isolate",
    "partition",
    "cut",
    "mend",
    "heal",
    "delay",
    "loss",
    "duplicate",
    "late",
    "disk",
    "detach",
    "attach",
    "work",
    "rest",
    "|",
    "on",
    "at",
    "after",
    "via",
    "index",
    "lease",
    "version",
    "log",
    "learners",
    "leader",
    "x",
    "y",
    ">",
    "bridge",
    "oneway",
    "calm",
    "reorder",
    "order",
    "bandwidth",
    "lie",
    "disorder",
    "full",
    "clock",
    "deliver",
    "drop",
    "copy",
    "hold",
    "release",
    "patience",
    "retry",
    "fifo",
    "any",
    "unlimited",
    "tail",
    "off",
    "keys",
    "gets",
    "puts",
    "appends",
    "all",
    "forever",
    "heartbeat",
    "again",
    "wipe",
    "option",
    "request",
    "sessions",
    "timers",
    "propose",
    "add",
    "remove",
];

const FIRST_WORD: u8 = 128;
const NUMBER: u8 = 240;
const TEXT: u8 = 241;
/// A letter followed by a number: a client, a server to ask, a message, a key, a server.
const LETTERS: &[(u8, char)] = &[(242, 'c'), (243, '@'), (244, 'm'), (245, 'k'), (246, 'S')];

/// Why a link cannot be opened.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LinkError {
    /// It contains a character that cannot occur in a link.
    BadCharacter {
        /// The character.
        found: char,
        /// Its position, from 1.
        column: usize,
    },
    /// It was made by a newer version of this program.
    OtherVersion {
        /// Its version.
        found: u8,
    },
    /// A part of it is missing or was changed.
    Damaged,
    /// Its content is not a valid scenario.
    Format(FormatError),
}

codes! {
    LinkError;
    own {
        Self::BadCharacter { .. } => "link-bad-character",
        Self::OtherVersion { .. } => "link-other-version",
        Self::Damaged => "link-damaged",
    }
    nested {
        Self::Format(error) => error.code(),
    }
}

impl LinkError {
    /// The reason as a sentence with its facts. For an error in the content, the place is left out.
    pub fn into_sentence(self) -> Sentence {
        match self {
            Self::Format(error) => error.problem.into_sentence(),
            Self::BadCharacter { .. } | Self::OtherVersion { .. } | Self::Damaged => {
                Sentence::new(self.template(), self.facts())
            }
        }
    }

    /// The sentences for errors of the link itself.
    fn template(&self) -> &'static str {
        match self {
            Self::BadCharacter { .. } => "The character `{found}` at {column} cannot be in a link.",
            Self::OtherVersion { .. } => {
                "The link has version {found}; this program opens version {version}. Reload the page, perhaps."
            }
            Self::Damaged | Self::Format(_) => {
                "The link is corrupt: a part of it is missing or changed."
            }
        }
    }

    fn facts(&self) -> Facts {
        match self {
            Self::BadCharacter { found, column } => {
                vec![("found", Fact::name(found)), ("column", Fact::Number(*column as u64))]
            }
            Self::OtherVersion { found } => vec![
                ("found", Fact::Number((*found).into())),
                ("version", Fact::Number(VERSION.into())),
            ],
            Self::Damaged | Self::Format(_) => Facts::new(),
        }
    }
}

impl fmt::Display for LinkError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Format(error) => error.fmt(f),
            Self::BadCharacter { .. } | Self::OtherVersion { .. } | Self::Damaged => {
                sentence::fill(self.template(), &self.facts(), f)
            }
        }
    }
}

impl std::error::Error for LinkError {}

pub(super) fn encode(scenario: &Scenario) -> String {
    let mut header = scenario.clone();
    let timed = scenario.steps.iter().all(is_timed);
    if timed {
        header.steps.clear();
    }
    let steps = scenario.steps.iter().filter(|_| timed).filter_map(|step| {
        let Trigger::At { tick, after } = step.trigger else { return None };
        Some((tick.0, after, step.lines.clone()))
    });
    pack(&header.to_json(), steps)
}

/// Writes a header, and steps in the order of their times: each with its time, its place within that
/// time, and its lines.
pub fn pack(
    header: &Value,
    steps: impl Iterator<Item = (u64, Option<u64>, Vec<String>)>,
) -> String {
    let header = header.to_string();
    let mut body = Vec::new();
    number(&mut body, header.len() as u64);
    body.extend(header.as_bytes());
    let mut last = 0;
    for (time, after, lines) in steps {
        number(&mut body, time.saturating_sub(last) << 1 | u64::from(after.is_some()));
        if let Some(after) = after {
            number(&mut body, after);
        }
        last = time;
        number(&mut body, lines.len() as u64);
        for line in &lines {
            write_line(&mut body, line);
        }
    }
    let [low, high, ..] = fingerprint(&body.as_slice()).to_le_bytes();
    let mut bytes = vec![VERSION, low, high];
    bytes.append(&mut body);
    BASE64.encode(&bytes)
}

/// Whether a step consists only of lines at a tick, and so has a short form.
fn is_timed(step: &Step) -> bool {
    matches!(step.trigger, Trigger::At { .. }) && step.wait == 0 && step.say.is_empty()
}

pub(super) fn decode(text: &str) -> Result<Scenario, LinkError> {
    let (mut header, steps) = unpack(text)?;
    if let Value::Object(map) = &mut header
        && !steps.is_empty()
    {
        map.insert("steps".to_owned(), Value::Array(steps));
    }
    read::read_value(&header).map_err(LinkError::Format)
}

/// The header and the steps that were packed. A step has the members `at`, `after` and `do`.
pub fn unpack(text: &str) -> Result<(Value, Vec<Value>), LinkError> {
    let bytes = from_base64(text)?;
    let [version, low, high, body @ ..] = bytes.as_slice() else { return Err(LinkError::Damaged) };
    if *version != VERSION {
        return Err(LinkError::OtherVersion { found: *version });
    }
    if !fingerprint(&body).to_le_bytes().starts_with(&[*low, *high]) {
        return Err(LinkError::Damaged);
    }
    Reader { bytes: body }.file().ok_or(LinkError::Damaged)
}

fn write_line(bytes: &mut Vec<u8>, line: &str) {
    let words: Vec<&str> = line.split(' ').collect();
    number(bytes, words.len() as u64);
    for word in words {
        write_word(bytes, word);
    }
}

fn write_word(bytes: &mut Vec<u8>, word: &str) {
    if let Some(at) = WORDS.iter().position(|known| *known == word) {
        return bytes.push(FIRST_WORD + u8::try_from(at).expect("few words"));
    }
    match plain_number(word) {
        Some(small) if small < FIRST_WORD.into() => {
            return bytes.push(u8::try_from(small).expect("it is small"));
        }
        Some(large) => {
            bytes.push(NUMBER);
            return number(bytes, large);
        }
        None => {}
    }
    for (code, letter) in LETTERS {
        if let Some(value) = word.strip_prefix(*letter).and_then(plain_number) {
            bytes.push(*code);
            return number(bytes, value);
        }
    }
    bytes.push(TEXT);
    number(bytes, word.len() as u64);
    bytes.extend(word.as_bytes());
}

/// The value of a number that would be printed exactly like this word.
fn plain_number(word: &str) -> Option<u64> {
    word.parse().ok().filter(|number: &u64| number.to_string() == word)
}

fn number(bytes: &mut Vec<u8>, mut value: u64) {
    loop {
        let low = u8::try_from(value & 0x7F).expect("seven bits");
        value >>= 7;
        bytes.push(low | if value > 0 { 0x80 } else { 0 });
        if value == 0 {
            return;
        }
    }
}

/// Reads bytes that may come from anyone. It stops at the first that is not valid.
struct Reader<'a> {
    bytes: &'a [u8],
}

impl Reader<'_> {
    fn file(mut self) -> Option<(Value, Vec<Value>)> {
        let header = self.text()?;
        let header: Value = serde_json::from_str(&header).ok()?;
        let mut steps = Vec::new();
        let mut tick: u64 = 0;
        while !self.bytes.is_empty() {
            let distance = self.number()?;
            tick = tick.checked_add(distance >> 1)?;
            let after = if distance & 1 == 1 { Some(self.number()?) } else { None };
            let mut lines = Vec::new();
            for _ in 0..self.number()? {
                lines.push(self.line()?);
            }
            let mut step = super::write::object([("at", tick.into()), ("do", lines.into())]);
            if let Some(after) = after {
                step.as_object_mut()?.insert("after".to_owned(), json!(after));
            }
            steps.push(step);
        }
        Some((header, steps))
    }

    fn line(&mut self) -> Option<String> {
        let mut words = Vec::new();
        for _ in 0..self.number()? {
            words.push(self.word()?);
        }
        Some(words.join(" "))
    }

    fn word(&mut self) -> Option<String> {
        match self.byte()? {
            small if small < FIRST_WORD => Some(small.to_string()),
            NUMBER => Some(self.number()?.to_string()),
            TEXT => self.text(),
            code => match LETTERS.iter().find(|(known, _)| *known == code) {
                Some((_, letter)) => Some(format!("{letter}{}", self.number()?)),
                None => Some((*WORDS.get(usize::from(code - FIRST_WORD))?).to_owned()),
            },
        }
    }

    fn text(&mut self) -> Option<String> {
        let length = usize::try_from(self.number()?).ok()?;
        let (text, rest) = self.bytes.split_at_checked(length)?;
        self.bytes = rest;
        String::from_utf8(text.to_vec()).ok()
    }

    fn number(&mut self) -> Option<u64> {
        let mut value = 0;
        for shift in (0..64).step_by(7) {
            let byte = self.byte()?;
            value |= u64::from(byte & 0x7F).checked_shl(shift)?;
            if byte & 0x80 == 0 {
                return Some(value);
            }
        }
        None
    }

    fn byte(&mut self) -> Option<u8> {
        let (first, rest) = self.bytes.split_first()?;
        self.bytes = rest;
        Some(*first)
    }
}

/// A link that was cut off may end with bits that belong to no byte. Its checksum then finds that.
const BASE64: GeneralPurpose =
    GeneralPurpose::new(&URL_SAFE, NO_PAD.with_decode_allow_trailing_bits(true));

fn from_base64(text: &str) -> Result<Vec<u8>, LinkError> {
    let is_digit = |c: char| c.is_ascii_alphanumeric() || ['-', '_'].contains(&c);
    if let Some((column, found)) = (1..).zip(text.trim().chars()).find(|(_, c)| !is_digit(*c)) {
        return Err(LinkError::BadCharacter { found, column });
    }
    BASE64.decode(text.trim()).map_err(|_| LinkError::Damaged)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_verb_has_a_byte() {
        for (verb, _) in crate::console::VERBS {
            assert!(WORDS.contains(verb), "{verb}: add it at the end");
        }
        assert!(WORDS.len() <= usize::from(NUMBER - FIRST_WORD));
    }

    #[test]
    fn lines_come_back_as_they_were() {
        for line in [
            "put x 1",
            "c2 append k5 \"a  b\" @3",
            "",
            " ",
            "crash 200",
            "crash 007",
            "loss 2.5 on 1 2",
            "get 键 via lease",
            "drop m300000",
            "18446744073709551616",
        ] {
            let mut bytes = Vec::new();
            write_line(&mut bytes, line);
            let mut reader = Reader { bytes: &bytes };
            assert_eq!(reader.line().as_deref(), Some(line));
            assert!(reader.bytes.is_empty());
        }
    }

    #[test]
    fn base64_is_the_standard_one() {
        for (bytes, text) in
            [("", ""), ("f", "Zg"), ("fo", "Zm8"), ("foo", "Zm9v"), ("fooba", "Zm9vYmE")]
        {
            assert_eq!(BASE64.encode(bytes), text);
            assert_eq!(from_base64(text).as_deref(), Ok(bytes.as_bytes()));
        }
    }
}
