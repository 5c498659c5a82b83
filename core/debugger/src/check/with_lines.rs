//! The checks that need the text of a file's lines, beside the records of its run.

use super::{Review, check, clusters, steps};
use crate::run::file::Evidence;
use crate::run::indexed::Run;

/// Checks a run, also for what only the text of its lines tells.
pub(crate) fn check_in(file: &Evidence, run: &Run<'_>) -> Review {
    let mut checked = check(run);
    clusters::add_doubts(run, &file.lines, &mut checked);
    let moves = steps::moves::wrong(file, run);
    if let Some(note) = moves.first().map(|first| first.finding(run)) {
        let at = checked.notes.partition_point(|other| other.record < note.record);
        checked.notes.insert(at, note);
    }
    checked.wrong_steps.extend(moves);
    checked
}
