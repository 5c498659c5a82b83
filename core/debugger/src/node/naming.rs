//! How traces and failures name commands.

use super::failure::text_of;
use std::borrow::Cow;

#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub enum Naming {
    #[default]
    AsGiven,
    /// `c1`, `c2`, … read as `a` to `zz`, which look like no index or term. A node still gets
    /// `c1`: it may cut batches by bytes, and stored runs must stay the same.
    Letters,
}

impl Naming {
    pub fn text_of(self, command: Option<&str>) -> Cow<'_, str> {
        let digits = command.filter(|_| self == Self::Letters).and_then(|it| it.strip_prefix('c'));
        let letter = |at: usize| &"abcdefghijklmnopqrstuvwxyz"[at..=at];
        match digits.filter(|it| !it.starts_with(['0', '+'])).map(str::parse::<usize>) {
            Some(Ok(n @ 1..=26)) => letter(n - 1).into(),
            Some(Ok(n @ 27..=702)) => [letter((n - 27) / 26), letter((n - 1) % 26)].concat().into(),
            _ => text_of(command),
        }
    }
}
