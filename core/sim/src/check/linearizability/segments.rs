//! Divides the observed texts of a key into the values that were written, if those all differ. A
//! Put, a Cas or an Append to the missing key wrote the beginning of a text, and each further piece
//! is one Append.

use super::history::{Saw, View};
use super::missing;
use super::prefix::starts_with;
use super::values::Values;
use kvraft_engine::kv::{Answer, Command};

/// Why operations have no order as blocks.
pub(super) enum Obstacle {
    /// No order exists. These operations show it.
    Conflict(Vec<u32>),
    /// Only a search can decide.
    Unfit,
    /// The steps ran out.
    RanOut,
}

/// All texts with the same beginning.
pub(super) struct Segment<'a> {
    /// The operation that wrote the beginning.
    pub(super) head: u32,
    /// The longest text observed, and the operation that observed it.
    text: &'a str,
    pub(super) seen_by: u32,
    /// Its Appends, each with the length of the text after it.
    pub(super) appends: Vec<(usize, u32)>,
    /// The Cas that replaced its last text.
    pub(super) exit: Option<u32>,
    /// The operations that read one of its texts, each with the number of Appends in that text.
    pub(super) readers: Vec<(u64, u32)>,
}

/// The segments of a key. An Append without a reply that shows its place is in none.
pub(super) struct Segments<'a> {
    views: &'a [View<'a>],
    writers: Values<'a>,
    has_appends: bool,
    /// An Append that is called later does not begin a text.
    created: u64,
    pub(super) all: Vec<Segment<'a>>,
    /// The segment that each operation began or extended.
    pub(super) segment_of: Vec<Option<u32>>,
    /// Each Cas known to have taken effect whose expected text has not been examined yet.
    to_do: Vec<u32>,
}

impl<'a> Segments<'a> {
    pub(super) fn of(views: &'a [View<'a>]) -> Result<Self, Obstacle> {
        let writers = Values::new(&mut views.iter().map(View::written));
        let has_appends = views.iter().any(View::is_append);
        // An empty value leaves no trace in a text, and makes the reply "" ambiguous.
        let is_unclear = |(writer, _): (u32, usize)| {
            views[writer as usize].is_append() || views.iter().any(|view| view.saw == Saw::Empty)
        };
        if writers.has_repeats() || writers.prefixes_of(b"").any(is_unclear) {
            return Err(Obstacle::Unfit);
        }
        let (all, segment_of, to_do) = (Vec::new(), vec![None; views.len()], Vec::new());
        let created = missing::created(views);
        let mut segments = Self { views, writers, has_appends, created, all, segment_of, to_do };
        segments.find_all()?;
        Ok(segments)
    }

    fn find_all(&mut self) -> Result<(), Obstacle> {
        let mut held = Vec::new();
        for (at, view) in (0u32..).zip(self.views) {
            match (view.command, view.saw) {
                (Command::Get { .. }, Saw::Answer(Answer::Value(text))) => {
                    self.observe(at, text)?;
                }
                (Command::Cas { expected, .. }, Saw::Answer(Answer::CasFailed { actual })) => {
                    if actual == expected {
                        return Err(Obstacle::Conflict(vec![at]));
                    }
                    self.observe(at, actual)?;
                }
                (Command::Put { .. } | Command::Cas { .. }, Saw::Answer(Answer::Ok))
                | (Command::Append { .. }, Saw::Empty) => {
                    self.begun_by(at, at)?;
                }
                (Command::Append { .. }, Saw::Held(text)) => {
                    held.push((at, text.len(), self.locate(at, text)?));
                }
                _ => {}
            }
        }
        while let Some(cas) = self.to_do.pop() {
            if let Command::Cas { expected, .. } = self.views[cas as usize].command {
                let segment = self.observe(cas, expected)?;
                if let Some(other) = self.all[segment].exit.replace(cas) {
                    return Err(self.conflict(segment, &[cas, other]));
                }
            }
        }
        // An Append that returns the previous value is the next piece after that value.
        for (append, length, (segment, before)) in held {
            let appends = &mut self.all[segment].appends;
            let other = appends.get(before).map(|&(_, other)| other);
            if other.is_none() && self.segment_of[append as usize].is_none() {
                appends.push((length + self.views[append as usize].written_length(), append));
                self.segment_of[append as usize] = self.segment_of[self.all[segment].head as usize];
            } else if other != Some(append) {
                let own = self.segment_of[append as usize].map_or(segment, |own| own as usize);
                let others = [append, other.unwrap_or(append), self.all[segment].seen_by];
                return Err(self.conflict(own, &others));
            }
        }
        Ok(())
    }

    /// Notes a reader of a text, and returns the text's segment.
    fn observe(&mut self, observer: u32, text: &'a str) -> Result<usize, Obstacle> {
        let (segment, appends) = self.locate(observer, text)?;
        self.all[segment].readers.push((appends as u64, observer));
        Ok(segment)
    }

    /// The segment that `head` begins, as the answer to `observer` shows.
    fn begun_by(&mut self, head: u32, observer: u32) -> Result<usize, Obstacle> {
        if let Some(segment) = self.segment_of[head as usize] {
            let segment = segment as usize;
            let is_head = self.all[segment].head == head;
            return if is_head {
                Ok(segment)
            } else {
                Err(self.conflict(segment, &[head, observer]))
            };
        }
        let (view, segment) = (&self.views[head as usize], self.all.len());
        let (text, appends, readers) = (view.written().unwrap_or_default(), Vec::new(), Vec::new());
        self.all.push(Segment { head, text, seen_by: observer, appends, exit: None, readers });
        self.segment_of[head as usize] = u32::try_from(segment).ok();
        if matches!(view.command, Command::Cas { .. }) {
            self.to_do.push(head);
        }
        Ok(segment)
    }

    /// The segment of a text, and the number of Appends after the text's beginning.
    fn locate(&mut self, observer: u32, text: &'a str) -> Result<(usize, usize), Obstacle> {
        let head = self.first_piece(text.as_bytes(), false)?;
        let head = head.ok_or_else(|| Obstacle::Conflict(vec![observer]))?;
        let segment = self.begun_by(head, observer)?;
        let longest = self.all[segment].text;
        if text.len() > longest.len() && starts_with(text, longest) {
            self.extend(segment, observer, text)?;
        } else if !starts_with(longest, text) {
            return Err(self.conflict(segment, &[observer]));
        }
        if text.len() == self.views[head as usize].written_length() {
            return Ok((segment, 0));
        }
        match self.all[segment].appends.binary_search_by_key(&text.len(), |&(length, _)| length) {
            Ok(before) => Ok((segment, before + 1)),
            Err(_) => Err(self.conflict(segment, &[observer])),
        }
    }

    /// Notes that a longer text of this segment was observed.
    fn extend(&mut self, segment: usize, observer: u32, text: &'a str) -> Result<(), Obstacle> {
        let mut length = self.all[segment].text.len();
        while length < text.len() {
            let Some(append) = self.first_piece(&text.as_bytes()[length..], true)? else {
                return Err(self.conflict(segment, &[observer]));
            };
            if let Some(other) = self.segment_of[append as usize] {
                // It took effect twice.
                return Err(self.conflict(other as usize, &[append, observer]));
            }
            self.segment_of[append as usize] = u32::try_from(segment).ok();
            length += self.views[append as usize].written_length();
            self.all[segment].appends.push((length, append));
        }
        (self.all[segment].text, self.all[segment].seen_by) = (text, observer);
        Ok(())
    }

    /// The operation that wrote the first piece of a text. Where one value begins with another, the
    /// next piece decides: `v12v3` begins with `v12`, not with `v1`, if no Append begins with `2`.
    fn first_piece(&self, text: &[u8], only_appends: bool) -> Result<Option<u32>, Obstacle> {
        let is_append = |&(writer, _): &(u32, usize)| self.views[writer as usize].is_append();
        let mut pieces = self.writers.prefixes_of(text).filter(|it| !only_appends || is_append(it));
        let (first, second) = (pieces.next(), pieces.next());
        if second.is_none() || !self.has_appends {
            return Ok(first.map(|(writer, _)| writer));
        }
        let goes_on = |&(_, length): &(u32, usize)| {
            length == text.len()
                || self.writers.prefixes_of(&text[length..]).any(|it| is_append(&it))
        };
        let may_begin = |it: &(u32, usize)| {
            only_appends || !is_append(it) || self.views[it.0 as usize].call <= self.created
        };
        let pieces = first.into_iter().chain(second).chain(pieces);
        let mut pieces = pieces.filter(may_begin).filter(goes_on);
        let found = pieces.next().map(|(writer, _)| writer);
        if pieces.next().is_some() { Err(Obstacle::Unfit) } else { Ok(found) }
    }

    /// Operations that contradict the longest text of a segment.
    fn conflict(&self, segment: usize, operations: &[u32]) -> Obstacle {
        let Segment { head, seen_by, .. } = self.all[segment];
        Obstacle::Conflict([operations, &[head, seen_by]].concat())
    }
}
