//! One history in several files, such as one for each client. No file alone can be judged: it lacks the
//! writes of the others.

use super::events::Parsed;
use kvraft_engine::kv::Command;
use kvraft_engine::sorted::SortedMap;

/// A clock that each run begins at 0 is taken to stay below this.
const RELATIVE_MAX: u64 = 1_000_000_000;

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

/// For each history, whether it seems to be a part of one with some of the others.
///
/// Two parts have a key in common. They are taken for two runs of one test only if both write, both have
/// the same clients, and no absolute clock could relate them. Jepsen gives a client a new number after a
/// timeout, so its runs only begin with the same client.
pub fn partial_histories(all: &[&Parsed]) -> Vec<bool> {
    let outlines: Vec<Outline<'_>> = all.iter().map(|it| Outline::of(it)).collect();
    let are_parts = |one: &Outline<'_>, other: &Outline<'_>| {
        let (own, theirs) = (one.parsed, other.parsed);
        let are_apart = if !(own.has_clock && theirs.has_clock) {
            !one.shares_client(other)
        } else if own.history == theirs.history {
            false
        } else if one.clients.len() == 1 && other.clients.len() == 1 {
            true
        } else if own.has_registers && theirs.has_registers {
            one.clients().next() != other.clients().next()
        } else {
            let is_absolute = one.start.max(other.start) > RELATIVE_MAX;
            is_absolute || !one.writes || !other.writes || one.clients().ne(other.clients())
        };
        // The course's tester writes all calls into its page.
        are_apart
            && !(one.parsed.is_page || other.parsed.is_page)
            && one.keys.iter().any(|(key, ())| other.keys.contains_key(key))
    };
    let is_part = |(at, one): (usize, &Outline<'_>)| {
        let mut others = outlines[..at].iter().chain(&outlines[at + 1..]);
        others.any(|other| are_parts(one, other))
    };
    outlines.iter().enumerate().map(is_part).collect()
}

struct Outline<'a> {
    parsed: &'a Parsed,
    clients: SortedMap<u64, ()>,
    keys: SortedMap<&'a str, ()>,
    /// The time of its first call.
    start: u64,
    writes: bool,
}

impl<'a> Outline<'a> {
    fn of(parsed: &'a Parsed) -> Self {
        let (mut clients, mut keys) = (SortedMap::new(), SortedMap::new());
        let (mut start, mut writes) = (u64::MAX, false);
        for call in &parsed.history.calls {
            clients.insert(call.process, ());
            keys.insert(call.command.key(), ());
            start = start.min(call.call);
            writes |= !matches!(call.command, Command::Get { .. });
        }
        Self { parsed, clients, keys, start, writes }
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

    fn clients(&self) -> impl Iterator<Item = u64> {
        self.clients.iter().map(|(client, ())| *client)
    }
}

fn pairs<T>(all: &[T]) -> impl Iterator<Item = (&T, &T)> {
    all.iter().enumerate().flat_map(|(at, one)| all[..at].iter().map(move |other| (one, other)))
}
