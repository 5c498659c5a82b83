//! The program's side of a run: its source, the lines of it that ran, and what they wrote.
//!
//! A place is a text such as `raft.go:212`.

mod changes;

mod files;

mod joining;

mod outline;

mod places;

mod section;

mod variable;

mod words;

pub use changes::{Change, Value, Write};
pub use files::{Excerpt, Function, SourceFile, Sources};
pub(super) use files::{FUNCTIONS_MAX, Shelf};
pub use joining::SOURCE_MAX;
pub(super) use places::{Handled, Places, Written};
pub(super) use section::Path;
pub use section::{Persisted, Section, Wait};
pub use variable::Variable;
pub use words::SOURCE_WORDS;
pub(super) use words::refusal;

/// The file and the line of a place. A column after the line is left out.
pub fn split_place(place: &str) -> Option<(&str, u32)> {
    fn split(place: &str) -> Option<(&str, u32)> {
        let (file, line) = place.rsplit_once(':')?;
        Some((file, line.parse().ok()?))
    }
    let (file, last) = split(place)?;
    Some(split(file).unwrap_or((file, last)))
}
