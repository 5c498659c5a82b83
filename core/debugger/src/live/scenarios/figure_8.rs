//! Figure 8. `A` to `E` are its S1 to S5. Cuts stand for its crashes, so a Raft that saves nothing
//! yet can play it.

use super::moves::REACTION;
use super::play::{A, B, C, D, E, Ending, Part, Play, Progress, Stage};
use super::seen::reach;
use super::words::{self, NO_APPLY, NO_COPY, NO_LEADER, NO_START};

const ALL: &[Part] = &[A, B, C, D, E];
/// The proposals: the entry of the earlier term, and that of `E` at its index.
const OLD: usize = 0;
const RIVAL: usize = 1;
/// The case in which an entry of the leader's own term has come along. The other is (d).
const CASE_E: usize = 1;

pub const STAGES: &[Stage] = &[
    Stage::new(&[words::SETTLE], NO_APPLY, |play| play.commit(Some(A), ALL)),
    Stage::new(&[words::EIGHT_A], NO_START, |play| play.propose(A, 1, &[B])),
    Stage::new(&[], NO_COPY, |play| play.copy_to(A, &[B])),
    Stage::new(&[words::EIGHT_B], NO_LEADER, |play| play.elect(&[E, C, D], &[C, D, E])),
    Stage::new(&[words::EIGHT_RIVAL], NO_START, |play| play.propose(E, 1, &[])),
    Stage::new(&[words::EIGHT_VOTE], NO_LEADER, |play| play.elect(&[A, B], &[A, B, C, D])),
    Stage::new(&[words::EIGHT_C], NO_COPY, copy_old_entry),
    Stage::new(&[words::EIGHT_D, words::EIGHT_E], NO_LEADER, |play| {
        play.elect(&[if play.cast.case == CASE_E { C } else { E }], &[C, D, E])
    }),
    Stage::new(&[words::EIGHT_D_COMMIT, words::EIGHT_E_COMMIT], NO_APPLY, |play| {
        play.commit(None, &[C, D, E])
    }),
    Stage::owed(&[words::HEAL], words::OWES_APPLY, |play| play.commit(None, ALL)),
    Stage::new(&[], words::UNTOLD, check),
];

/// Lets the leader learn that a majority has the old entry. A no-op that follows in a request of its
/// own is kept from `C`.
fn copy_old_entry(play: &mut Play<'_>) -> Progress {
    play.let_speak(A, &[B, C]);
    let (term, index, third) = (play.cast.term, play.position(OLD), play.server(C));
    if play.scene.leads(play.server(A)) && !play.still_leads(A) {
        return Progress::missed(words::DEPOSED);
    }
    if play.seen.has_stored(third, term, index + 1) {
        play.cast.case = CASE_E;
    } else if play.seen.has_stored(third, term, index) {
        play.drop_all(|message| {
            let is_for_third = message.route.callee == third && !message.route.is_response;
            is_for_third && reach(message.request) > Some(index)
        });
    }
    if [B, C].iter().all(|part| play.seen.has_confirmed(play.server(*part), term, index)) {
        play.linger(REACTION)
    } else {
        play.wait_for(A)
    }
}

fn check(play: &mut Play<'_>) -> Progress {
    match (play.cast.case, play.times_applied(OLD), play.times_applied(RIVAL)) {
        (CASE_E, 1, 0) => Progress::End(Ending::AsThePaperSays, words::EIGHT_E_KEPT),
        (0, 0, 1) => Progress::End(Ending::AsThePaperSays, words::EIGHT_D_KEPT),
        _ => Progress::missed(words::UNTOLD),
    }
}
