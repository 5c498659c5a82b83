//! One history in several files, such as one for each client or for each hour. No file alone can be
//! judged: it lacks the writes of the others.

use super::events::Parsed;
use kvraft_engine::sorted::SortedMap;

impl Parsed {
    /// Whether it can be [joined](Self::joined) with others: their times come from a clock.
    #[doc(hidden)]
    pub fn can_be_joined(&self) -> bool {
        self.has_clock && !self.is_page
    }

    /// The calls of these files, each with its name, as one history. None without a file.
    #[doc(hidden)]
    pub fn joined(files: Vec<(String, Self)>) -> Option<Self> {
        let outlines: Vec<Outline<'_>> = files.iter().map(|(_, it)| Outline::of(it)).collect();
        let shares_clients = pairs(&outlines).any(|(one, other)| one.shares_client(other));
        let mut files = files.into_iter();
        let (name, first) = files.next()?;
        let mut whole = Self { files: vec![(0, name)], shares_clients, ..first };
        for (name, Self { history, .. }) in files {
            whole.files.push((whole.history.calls.len(), name));
            whole.history.calls.extend(history.calls);
            whole.history.lines.extend(history.lines);
        }
        Some(whole)
    }

    /// The file of a call of a joined history.
    #[doc(hidden)]
    pub fn file_of(&self, operation: usize) -> Option<&str> {
        let file = self.files.iter().rfind(|(first, _)| *first <= operation);
        file.filter(|_| self.history.lines[operation] > 0).map(|(_, name)| &**name)
    }
}

/// How a history is related to the others that were given with it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Relation {
    /// No other history has one of its keys.
    Alone,
    /// It is taken for another run of the same test.
    Rerun,
    /// It may be a part of one history with some of the others.
    Part,
}

/// The relation of each history to the others.
///
/// JSON Lines do not say where a run begins, so such a file is a part if another has one of its keys.
/// Jepsen writes one file for each run, and typed bars are one example. Those are parts only if they
/// have no client in common, or if the first `:index` of one is not 0.
pub fn relations(all: &[&Parsed]) -> Vec<Relation> {
    let outlines: Vec<Outline<'_>> = all.iter().map(|it| Outline::of(it)).collect();
    let between = |one: &Outline<'_>, other: &Outline<'_>| {
        if !one.shares_key(other) {
            Relation::Alone
        } else if [one, other].iter().any(|it| it.parsed.has_clock || it.parsed.begins_late)
            || !one.shares_client(other)
        {
            Relation::Part
        } else {
            Relation::Rerun
        }
    };
    let to_others = |(at, one): (usize, &Outline<'_>)| {
        let others = outlines[..at].iter().chain(&outlines[at + 1..]);
        others.map(|other| between(one, other)).max().unwrap_or(Relation::Alone)
    };
    outlines.iter().enumerate().map(to_others).collect()
}

struct Outline<'a> {
    parsed: &'a Parsed,
    clients: SortedMap<u64, ()>,
    keys: SortedMap<&'a str, ()>,
}

impl<'a> Outline<'a> {
    fn of(parsed: &'a Parsed) -> Self {
        let (mut clients, mut keys) = (SortedMap::new(), SortedMap::new());
        for call in &parsed.history.calls {
            clients.insert(call.process, ());
            keys.insert(call.command.key(), ());
        }
        Self { parsed, clients, keys }
    }

    fn shares_client(&self, other: &Self) -> bool {
        // Typed rows are numbered by their position, so their names tell.
        let names = |it: &Self| -> SortedMap<&'a str, ()> {
            let mut names = SortedMap::new();
            for bar in it.parsed.bars() {
                names.insert(&*bar.client, ());
            }
            names
        };
        let (own, others) = (names(self), names(other));
        if !own.is_empty() && !others.is_empty() {
            return own.iter().any(|(name, ())| others.contains_key(name));
        }
        self.clients.iter().any(|(client, ())| other.clients.contains_key(client))
    }

    /// The course's tester writes all calls into its page, so a page shares nothing.
    fn shares_key(&self, other: &Self) -> bool {
        !(self.parsed.is_page || other.parsed.is_page)
            && self.parsed.history != other.parsed.history
            && self.keys.iter().any(|(key, ())| other.keys.contains_key(key))
    }
}

fn pairs<T>(all: &[T]) -> impl Iterator<Item = (&T, &T)> {
    all.iter().enumerate().flat_map(|(at, one)| all[..at].iter().map(move |other| (one, other)))
}
