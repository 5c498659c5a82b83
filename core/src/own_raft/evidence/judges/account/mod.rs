//! Why a test has failed.

mod types;
mod words;

pub use types::{Account, Advice, Curve, Share, Span, Window};
pub use words::ACCOUNT_WORDS;

use super::docket::say;
use crate::evidence::file::Evidence;
use crate::evidence::finding::Review;
use crate::evidence::run::TestRun;

impl Evidence {
    /// Why one of its runs has failed; none if it has not. `review` must be that of the run.
    pub fn account(&self, run: &TestRun, review: &Review) -> Option<Account> {
        let stall = review.notes.iter().find(|note| note.headline.code.starts_with("stall-"));
        let complaint = run.result.iter().flat_map(|result| result.text.lines()).next();
        run.has_failed().then(|| Account {
            headline: stall.map_or_else(|| say(words::UNTOLD, &[]), |note| note.headline.clone()),
            complaint: complaint.unwrap_or_default().chars().take(80).collect(),
            summary: Vec::new(),
            window: None,
            shares: Vec::new(),
            advice: Vec::new(),
            ruled_out: Vec::new(),
            moment: run.records.len().saturating_sub(1),
            moment_note: None,
            curve: None,
            explained_by: stall.map(|note| note.record),
        })
    }
}
