//! Joins the records of a run to the program's [source](super::source): the section and the changes
//! of each record, and files that come without their trace.

mod changes;

mod joining;

mod outline;

mod sections;

mod words;

pub(crate) use changes::Variables;
pub use changes::{Change, Value, Write};
pub use joining::SOURCE_MAX;
pub(crate) use joining::text_of;
pub use words::SOURCE_WORDS;
pub(crate) use words::refusal;
