//! Traces and logs of other people's Raft: reading, reviews, and runs for the views. Servers have
//! the numbers of the source unless a comment says otherwise, and times are in ms.

mod account;
mod catalogue;
mod commits;
mod diagram;
mod file;
mod growing;
mod judged;
mod line;
mod moment;
mod parts;
mod phrase;
mod report;
mod review;
mod run;
mod scene;
mod shards;
mod source;
mod story;

pub use self::catalogue::catalogue_of_findings;
pub use self::file::{EvidenceFile, EvidenceReader};
pub use self::growing::GrowingRun;
pub use self::parts::EvidenceParts;
pub(crate) use self::phrase::PhraseView;
pub use self::run::RecordedRun;
#[cfg(feature = "manual")]
pub(crate) use self::story::CatchView;

/// A number of a trace for JavaScript.
#[expect(clippy::cast_precision_loss, reason = "it is only shown")]
fn signed(number: i64) -> f64 {
    number as f64
}

fn milliseconds(microseconds: u64) -> f64 {
    crate::convert::number(microseconds) / 1000.0
}
