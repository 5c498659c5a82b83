//! What some lines of a trace tell beyond their records.

/// A fact of one line that only the judges use.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Aside {
    /// The place in the source where a command is applied.
    Place(Box<str>),
    /// Clients may write this key, or any key, without a `call` line.
    Unseen(Option<Box<str>>),
    /// A client sends a request that is no Get and differs from all before it.
    Request {
        key: Box<str>,
        /// Empty if the request has none.
        value: Box<str>,
        deletes: bool,
    },
}

/// The asides of a file, in the order of their lines.
#[derive(Clone, Debug, Default)]
pub(super) struct Asides(Vec<(u32, Aside)>);

impl Asides {
    pub(super) fn add(&mut self, line: u32, aside: Aside) {
        self.0.push((line, aside));
    }

    /// Those from the first line to the last, both included.
    pub(super) fn between(&self, first: u32, last: u32) -> impl Iterator<Item = &Aside> {
        let rest = &self.0[self.0.partition_point(|(line, _)| *line < first)..];
        rest.iter().take_while(move |(line, _)| *line <= last).map(|(_, aside)| aside)
    }
}

/// Whether a word of a request or a command names the removal of a key.
pub(super) fn means_delete(word: &str) -> bool {
    ["delete", "del", "remove"].iter().any(|name| word.eq_ignore_ascii_case(name))
}
