//! Figure 7. `A` to `F` become its followers (a) to (f), and `G` its leader. The terms are the
//! program's own, so the logs have the figure's kinds of differences, not its numbers.

use super::play::{A, B, C, D, E, Ending, F, G, Part, Play, Progress, Stage};
use super::words::{self, NO_APPLY, NO_COPY, NO_LEADER, NO_START};

const ALL: &[Part] = &[A, B, C, D, E, F, G];
/// Among the proposals, the one that the last leader has. All others are extra entries.
const SHARED: usize = 5;

pub const STAGES: &[Stage] = &[
    Stage::new(&[words::SETTLE], NO_APPLY, |play| play.commit(Some(F), ALL)),
    Stage::new(&[words::SEVEN_F], NO_START, |play| play.propose(F, 3, &[])),
    Stage::new(&[words::SEVEN_E], NO_APPLY, |play| play.commit(Some(E), &[A, B, C, D, E, G])),
    Stage::new(&[], NO_START, |play| play.propose(E, 2, &[])),
    Stage::new(&[words::SEVEN_B], NO_APPLY, |play| play.commit(Some(C), &[A, C, D, G])),
    Stage::new(&[words::SEVEN_A], NO_START, |play| play.propose(C, 1, &[D, G])),
    Stage::new(&[], NO_COPY, |play| play.copy_to(C, &[D, G])),
    Stage::new(&[], NO_START, |play| play.propose(C, 1, &[])),
    Stage::new(&[words::SEVEN_D], NO_LEADER, |play| play.elect(&[D, G], &[A, B, D, G])),
    Stage::new(&[], NO_START, |play| play.propose(D, 2, &[])),
    Stage::new(&[words::SEVEN_VOTE], NO_LEADER, |play| play.elect(&[G], &[A, B, E, G])),
    Stage::new(&[words::SEVEN_REPAIR], NO_APPLY, |play| play.commit(None, &[A, B, E, G])),
    Stage::owed(&[words::SEVEN_HEAL], words::OWES_APPLY, |play| play.commit(None, ALL)),
    Stage::new(&[], words::UNTOLD, check),
];

fn check(play: &mut Play<'_>) -> Progress {
    let is_right = |proposal| play.times_applied(proposal) == usize::from(proposal == SHARED);
    if (0..play.cast.proposals.len()).all(is_right) {
        Progress::End(Ending::AsThePaperSays, words::SEVEN_KEPT)
    } else {
        Progress::missed(words::UNTOLD)
    }
}
