//! The possible states of one key, as far as any operation can tell them apart. A text only matters
//! if it is the beginning of one that was found or expected; all others count as one state. So a
//! state consists of three numbers, equal texts are equal states whatever led to them, and an
//! Append only compares the text it adds.

use super::history::{Saw, View};
use kvraft_engine::kv::{Answer, Command, ReadMode, VALUE_MAX};
use kvraft_engine::sorted::sort_by_order;

/// What the key holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct State {
    /// The first of the sorted observed texts that begins with this text, or [`MISSING`] or
    /// [`OTHER`].
    text: u32,
    /// The length of the text. Not kept for [`OTHER`] texts if no text can become too long.
    length: u32,
    /// How often the key was written since it was created, if any operation depends on it. All
    /// versions above the highest one observed count as one.
    version: u64,
}

/// The key does not exist.
const MISSING: u32 = u32::MAX;

/// A text that is not the beginning of any observed one.
const OTHER: u32 = u32::MAX - 1;

impl State {
    pub(super) const START: Self = Self { text: MISSING, length: 0, version: 0 };

    /// Whether no operation finds this text.
    pub(super) fn is_other(self) -> bool {
        self.text == OTHER
    }

    /// Its numbers, for hashing.
    pub(super) fn words(self) -> [u64; 2] {
        [u64::from(self.text) << 32 | u64::from(self.length), self.version]
    }
}

/// A command with its answer, prepared to be tried in any state.
#[derive(Clone, Debug)]
pub(super) struct Step<'a> {
    effect: Effect<'a>,
    answer: Found<'a>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Effect<'a> {
    Read,
    /// Writes this text.
    Put(State),
    PutAt(State, u64),
    /// Appends this text; the state is the one of the appended text alone.
    Append(&'a str, State),
    Delete,
    /// Replaces this observed text by that one.
    Cas(u32, State),
}

/// What the answer says about the key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Found<'a> {
    Anything,
    Done,
    NoKey,
    Text(u32),
    Versioned(u32, u64),
    WrongVersion(u64),
    /// A Cas found this text.
    Differs(u32),
    /// A Cas or a Put at a version found something other than it expected.
    Refused,
    /// The key did not exist, or held this empty text.
    Empty(u32),
    TooLong,
    NoneOf(&'a [Answer]),
    /// The store never gives such an answer.
    Impossible,
}

/// The observed texts of one key, and what follows from all its commands together.
#[expect(clippy::struct_excessive_bools, reason = "each is a fact of its own")]
pub(super) struct Model<'a> {
    /// Sorted, each once.
    texts: Vec<&'a str>,
    /// Whether an answer contains a version, so that versions matter.
    versions: bool,
    /// One more than the highest version in any answer or command.
    version_max: u64,
    /// Whether all Appends together may exceed the maximum length, so that lengths matter.
    lengths: bool,
    /// Whether some answer fits several texts.
    vague: bool,
    /// Whether some answer only says that the key has a text.
    existence: bool,
    /// Whether texts can grow.
    appends: bool,
    /// Whether the key can be deleted, so that its version can fall.
    deletes: bool,
}

impl<'a> Model<'a> {
    pub(super) fn new(views: impl Iterator<Item = View<'a>> + Clone) -> Self {
        let mut texts: Vec<&str> = Vec::new();
        let (mut versions, mut vague, mut appends) = (false, false, false);
        let (mut bytes, mut highest, mut deletes, mut existence) = (0, 0, false, false);
        for view in views {
            match view.command {
                Command::Append { value, .. } => {
                    appends = true;
                    bytes += value.len();
                }
                Command::Cas { expected, new, .. } => {
                    texts.push(expected);
                    bytes += new.len();
                }
                Command::Put { value, .. } => bytes += value.len(),
                Command::PutAt { value, version, .. } => {
                    versions = true;
                    highest = highest.max(*version);
                    bytes += value.len();
                }
                Command::Delete { .. } => {
                    deletes = true;
                    existence |= view.is_known();
                }
                Command::Get { via, .. } => versions |= *via == ReadMode::Version,
                Command::OpenSession => {}
            }
            vague |= matches!(view.saw, Saw::Refused | Saw::Empty | Saw::NoneOf(_));
            let answers = match view.saw {
                Saw::Answer(answer) => std::slice::from_ref(answer),
                Saw::NoneOf(answers) => answers,
                Saw::Refused | Saw::Empty | Saw::Held(_) | Saw::Nothing => &[],
            };
            texts.extend(match view.saw {
                Saw::Empty => Some(""),
                Saw::Held(text) => Some(text),
                Saw::Answer(_) | Saw::Refused | Saw::Nothing | Saw::NoneOf(_) => None,
            });
            texts.extend(answers.iter().filter_map(text_in));
            highest = answers.iter().filter_map(version_in).fold(highest, u64::max);
        }
        sort_by_order(&mut texts, Ord::cmp);
        texts.dedup();
        let lengths = appends && bytes > VALUE_MAX;
        let version_max = highest.saturating_add(1);
        let vague = vague || versions || lengths;
        Self { texts, versions, version_max, lengths, vague, existence, appends, deletes }
    }

    /// Whether all observations are exact texts, so that a text that no operation finds need not be
    /// written.
    pub(super) fn is_exact(&self) -> bool {
        !self.vague && !self.existence
    }

    /// What the observed texts have after the length of this state's text. An Append whose value
    /// begins none of them only matters because it creates the key. None if it may matter otherwise.
    pub(super) fn rests(&self, state: State) -> Option<impl Iterator<Item = &'a [u8]>> {
        let rest = move |text: &&'a str| text.as_bytes().get(state.length as usize..);
        (!self.vague).then(|| self.texts.iter().filter_map(rest))
    }

    /// The steps that trying an operation in this state takes. Long texts are slow to compare.
    pub(super) fn steps_in(&self, state: State) -> usize {
        1 + if self.appends && !state.is_other() { state.length as usize >> 14 } else { 0 }
    }

    /// Whether texts can grow.
    pub(super) fn has_appends(&self) -> bool {
        self.appends
    }

    /// Prepares a command and its answer.
    pub(super) fn step(&self, view: &View<'a>) -> Step<'a> {
        let effect = match view.command {
            Command::Get { .. } | Command::OpenSession => Effect::Read,
            Command::Put { value, .. } => Effect::Put(self.of(value)),
            Command::PutAt { value, version, .. } => Effect::PutAt(self.of(value), *version),
            Command::Append { value, .. } => Effect::Append(value, self.of(value)),
            Command::Delete { .. } => Effect::Delete,
            Command::Cas { expected, new, .. } => {
                Effect::Cas(self.observed(expected), self.of(new))
            }
        };
        let answer = match view.saw {
            Saw::Nothing => Found::Anything,
            Saw::Refused if matches!(effect, Effect::Cas(..) | Effect::PutAt(..)) => Found::Refused,
            Saw::Empty if matches!(effect, Effect::Read | Effect::Append(..)) => {
                Found::Empty(self.observed(""))
            }
            Saw::Held(text) if matches!(effect, Effect::Read | Effect::Append(..)) => {
                Found::Text(self.observed(text))
            }
            Saw::Refused | Saw::Empty | Saw::Held(_) => Found::Impossible,
            Saw::NoneOf(answers) => Found::NoneOf(answers),
            Saw::Answer(answer) => self.found(view.command, answer),
        };
        Step { effect, answer }
    }

    /// What the answer to this command says.
    fn found(&self, command: &Command, answer: &Answer) -> Found<'a> {
        let is_read = matches!(command, Command::Get { .. });
        let is_versioned = command.read_mode() == ReadMode::Version;
        match answer {
            Answer::Ok if !is_read => Found::Done,
            Answer::NoKey => Found::NoKey,
            Answer::Value(text) if is_read && !is_versioned => Found::Text(self.observed(text)),
            Answer::Versioned { value, version } if is_versioned => {
                Found::Versioned(self.observed(value), *version)
            }
            Answer::WrongVersion { actual } => Found::WrongVersion(*actual),
            Answer::CasFailed { actual } => Found::Differs(self.observed(actual)),
            Answer::ValueTooLong => Found::TooLong,
            Answer::Maybe => Found::Anything,
            Answer::Ok | Answer::Value(_) | Answer::Versioned { .. } => Found::Impossible,
        }
    }

    /// What the key holds after `step`; none if its answer would have been different.
    pub(super) fn apply(&self, state: State, step: &Step<'_>) -> Option<State> {
        let exists = state.text != MISSING;
        let (next, answer) = match step.effect {
            Effect::Read => (state, Found::Done),
            Effect::Put(new) => (self.written(state, new), Found::Done),
            Effect::PutAt(new, version) if state.version == version => {
                (self.written(state, new), Found::Done)
            }
            Effect::PutAt(..) if exists => (state, Found::WrongVersion(state.version)),
            Effect::Append(added, alone) => match self.appended(state, added, alone) {
                Some(next) => (next, Found::Done),
                None => (state, Found::TooLong),
            },
            Effect::Delete if exists => (State::START, Found::Done),
            Effect::Cas(expected, new) if self.is_text(state, expected) => {
                (self.written(state, new), Found::Done)
            }
            Effect::Cas(..) if exists => (state, Found::Refused),
            Effect::Delete | Effect::PutAt(..) | Effect::Cas(..) => (state, Found::NoKey),
        };
        let fits = match step.answer {
            Found::Anything => true,
            Found::NoKey if step.effect == Effect::Read => !exists,
            Found::Text(text) => self.is_text(state, text),
            Found::Versioned(text, version) => {
                state.version == version && self.is_text(state, text)
            }
            Found::Differs(text) => answer == Found::Refused && self.is_text(state, text),
            Found::Refused => {
                matches!(answer, Found::Refused | Found::NoKey | Found::WrongVersion(_))
            }
            Found::Empty(text) => !exists || self.is_text(state, text),
            Found::NoneOf(answers) => {
                !answers.iter().any(|other| self.would_be(state, step.effect, answer, other))
            }
            Found::Impossible => false,
            Found::Done | Found::NoKey | Found::WrongVersion(_) | Found::TooLong => {
                answer == step.answer
            }
        };
        fits.then_some(next)
    }

    /// Whether the store would have answered `other`.
    fn would_be(&self, state: State, effect: Effect, answer: Found, other: &Answer) -> bool {
        let is_read = effect == Effect::Read;
        let holds = |text: &str| self.is_text(state, self.observed(text));
        match other {
            Answer::Ok => !is_read && answer == Found::Done,
            Answer::NoKey if is_read => state.text == MISSING,
            Answer::NoKey => answer == Found::NoKey,
            Answer::Value(text) => holds(text),
            Answer::Versioned { value, version } => state.version == *version && holds(value),
            Answer::WrongVersion { actual } => answer == Found::WrongVersion(*actual),
            Answer::CasFailed { actual } => answer == Found::Refused && holds(actual),
            Answer::ValueTooLong => answer == Found::TooLong,
            Answer::Maybe => false,
        }
    }

    /// Whether `step` writes without reading, so that its answer says nothing about the previous
    /// text.
    pub(super) fn is_blind(&self, step: &Step<'_>) -> bool {
        match step.effect {
            Effect::Put(_) => !self.versions,
            Effect::Delete => step.answer == Found::Anything,
            Effect::Read | Effect::PutAt(..) | Effect::Append(..) | Effect::Cas(..) => false,
        }
    }

    /// Whether a step changes nothing in any state in which it receives its answer.
    pub(super) fn only_looks(step: &Step<'_>) -> bool {
        let refused = matches!(
            step.answer,
            Found::NoKey
                | Found::WrongVersion(_)
                | Found::Differs(_)
                | Found::Refused
                | Found::TooLong
        );
        refused || step.effect == Effect::Read
    }

    /// Whether a step is a Put at a version that the key has passed for ever.
    pub(super) fn is_outdated(&self, state: State, step: &Step<'_>) -> bool {
        !self.deletes && matches!(step.effect, Effect::PutAt(_, version) if version < state.version)
    }

    /// Whether two steps that are both possible now can be exchanged.
    pub(super) fn is_same(one: &Step<'_>, other: &Step<'_>) -> bool {
        let is_open = |step: &Step<'_>| match (step.effect, step.answer) {
            // If its answer says what was there before, it can only be the first of the two.
            (Effect::Append(..), Found::Text(_) | Found::Empty(_)) => true,
            (_, answer) => matches!(answer, Found::NoneOf(_)),
        };
        one.effect == other.effect && !is_open(one) && !is_open(other)
    }

    /// The text that a read found, for [`Model::leads_to`].
    pub(super) fn text_read(step: &Step<'_>) -> Option<Goal> {
        match (step.effect, step.answer) {
            (Effect::Read, Found::Text(text) | Found::Versioned(text, _)) => Some(Goal::Text(text)),
            (Effect::Read, Found::NoKey) => Some(Goal::Missing),
            _ => None,
        }
    }

    /// Whether Appends alone can turn this state into the goal.
    pub(super) fn leads_to(&self, state: State, goal: Goal) -> bool {
        match goal {
            Goal::Missing => state.text == MISSING,
            Goal::Text(_) if state.text == MISSING => true,
            Goal::Text(goal) => self.begins(state, goal),
        }
    }

    /// Whether `step` replaces the text by one that can become the goal.
    pub(super) fn may_begin(&self, step: &Step<'_>, goal: Goal) -> bool {
        match step.effect {
            Effect::Put(new) | Effect::PutAt(new, _) | Effect::Cas(_, new) => match goal {
                Goal::Missing => false,
                Goal::Text(goal) => self.begins(new, goal),
            },
            Effect::Delete => true,
            Effect::Read | Effect::Append(..) => false,
        }
    }

    /// Whether it can replace the text of the key.
    pub(super) fn replaces(step: &Step<'_>) -> bool {
        match step.effect {
            Effect::Put(_) | Effect::PutAt(..) | Effect::Cas(..) | Effect::Delete => true,
            Effect::Read | Effect::Append(..) => false,
        }
    }

    fn begins(&self, state: State, text: u32) -> bool {
        let prefix = self.prefix(state).filter(|_| state.text <= text);
        prefix.is_some_and(|prefix| self.text(text).as_bytes().starts_with(prefix))
    }

    fn text(&self, text: u32) -> &'a str {
        self.texts[text as usize]
    }

    /// The text of a state, if it is known.
    fn prefix(&self, state: State) -> Option<&'a [u8]> {
        let text = self.texts.get(state.text as usize)?;
        Some(&text.as_bytes()[..state.length as usize])
    }

    fn is_text(&self, state: State, text: u32) -> bool {
        state.text == text && state.length as usize == self.text(text).len()
    }

    /// The position of an observed text.
    fn observed(&self, text: &str) -> u32 {
        let at = self.texts.binary_search(&text).expect("all that is observed was collected");
        u32::try_from(at).expect("fewer than 2^32 operations")
    }

    /// The state of a text, without a version.
    fn of(&self, text: &str) -> State {
        let at = self.texts.partition_point(|other| *other < text);
        let found = self.texts.get(at).is_some_and(|other| other.starts_with(text));
        self.state(found.then_some(at), text.len(), 0)
    }

    fn state(&self, text: Option<usize>, length: usize, version: u64) -> State {
        let text = text.map_or(OTHER, |at| u32::try_from(at).expect("fewer than 2^32 operations"));
        let counts = text != OTHER || self.lengths;
        let length = if counts { u32::try_from(length).unwrap_or(u32::MAX) } else { 0 };
        State { text, length, version }
    }

    fn written(&self, before: State, new: State) -> State {
        let next = before.version.saturating_add(1).min(self.version_max);
        State { version: if self.versions { next } else { 0 }, ..new }
    }

    /// The state after something was appended; none if the text would become too long.
    fn appended(&self, state: State, added: &str, alone: State) -> Option<State> {
        let (length, more) = (state.length as usize, added.len());
        if state.text != MISSING && self.lengths && length + more > VALUE_MAX {
            return None;
        }
        let new = if state.text == MISSING {
            alone
        } else if let Some(prefix) = self.prefix(state) {
            let first = state.text as usize;
            let at = if self.continues(first, length, added) {
                Some(first)
            } else {
                let before = |other: &&str| {
                    let (start, rest) = other.as_bytes().split_at(length.min(other.len()));
                    start == prefix && rest < added.as_bytes()
                };
                let skipped = self.texts[first..].partition_point(before);
                let at = first + skipped;
                let same =
                    self.texts.get(at).is_some_and(|text| text.as_bytes().starts_with(prefix));
                (same && self.continues(at, length, added)).then_some(at)
            };
            self.state(at, length + more, 0)
        } else {
            self.state(None, length + more, 0)
        };
        Some(self.written(state, new))
    }

    /// Whether an observed text continues with `added` after `length` bytes.
    fn continues(&self, text: usize, length: usize, added: &str) -> bool {
        let rest = self.texts[text].as_bytes().get(length..);
        rest.is_some_and(|rest| rest.starts_with(added.as_bytes()))
    }
}

/// What a later read will find.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Goal {
    Missing,
    Text(u32),
}

/// The text in an answer.
pub(super) fn text_in(answer: &Answer) -> Option<&str> {
    match answer {
        Answer::Value(text)
        | Answer::Versioned { value: text, .. }
        | Answer::CasFailed { actual: text } => Some(text),
        Answer::Ok
        | Answer::WrongVersion { .. }
        | Answer::Maybe
        | Answer::NoKey
        | Answer::ValueTooLong => None,
    }
}

/// The version in an answer.
fn version_in(answer: &Answer) -> Option<u64> {
    match answer {
        Answer::Versioned { version, .. } | Answer::WrongVersion { actual: version } => {
            Some(*version)
        }
        Answer::Ok
        | Answer::Value(_)
        | Answer::CasFailed { .. }
        | Answer::Maybe
        | Answer::NoKey
        | Answer::ValueTooLong => None,
    }
}
