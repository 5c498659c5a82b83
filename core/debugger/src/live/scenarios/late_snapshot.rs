//! A late snapshot: `C` falls behind, and gets the same snapshot twice.

use super::play::{A, B, C, Ending, Part, Play, Progress, Stage};
use super::words::{self, NO_APPLY, OWES_APPLY};
use crate::evidence::Rpc;
use crate::live::orders;
use kvraft_sim::sim::MessageAction;

const ALL: &[Part] = &[A, B, C];
/// The maximum number of further tries after an election has come in between.
const TRIES: u32 = 5;

pub const STAGES: &[Stage] = &[
    Stage::new(&[words::SETTLE], NO_APPLY, |play| play.commit(Some(A), ALL)),
    Stage::new(&[words::LATE_CUT], NO_APPLY, |play| play.commit(None, &[A, B])),
    Stage::new(&[], NO_APPLY, |play| play.commit(None, &[A, B])),
    Stage::new(&[], words::NO_SNAPSHOT, |play| {
        if play.is_new() {
            let orders = [A, B].map(|part| orders::at_server("compact", play.server(part)));
            play.orders.extend(orders);
        }
        // Requests that still carry the entries are lost meanwhile.
        play.linger(100)
    }),
    Stage::new(&[words::LATE_SEND], words::NO_SNAPSHOT, install),
    Stage::owed(&[words::LATE_MORE], OWES_APPLY, |play| play.commit(None, ALL)),
    Stage::new(&[words::LATE_ARRIVES], words::UNTOLD, deliver),
    Stage::owed(&[], OWES_APPLY, |play| play.commit(None, ALL)),
    Stage::new(&[], words::UNTOLD, |_| Progress::End(Ending::AsThePaperSays, words::LATE_KEPT)),
];

/// Holds a copy of the snapshot that `C` installs. Its return may cause an election, so that can be
/// the snapshot of a later term.
fn install(play: &mut Play<'_>) -> Progress {
    play.connect(ALL);
    let follower = play.server(C);
    if play.is_new() {
        play.memo.level = play.seen.times_restored(follower);
    }
    if play.seen.times_restored(follower) > play.memo.level && play.cast.held.is_some() {
        return Progress::Next;
    }
    if play.seen.applied(follower) >= play.seen.last_applied() {
        return Progress::missed(words::NO_SNAPSHOT);
    }
    let held = play.cast.held.and_then(|number| play.scene.message(number));
    let (held_term, term) = (held.and_then(|held| held.request.term), play.scene.term(follower));
    play.hold_copy(|message| {
        let is_snapshot = message.route.kind == Rpc::Snapshot && message.route.callee == follower;
        is_snapshot && message.request.term >= Some(term) && message.request.term > held_term
    });
    Progress::Wait
}

/// A snapshot of a past term proves nothing, so `C` is then cut off once more.
fn deliver(play: &mut Play<'_>) -> Progress {
    let progress = play.deliver_held();
    if progress != Progress::missed(words::DEPOSED) || play.cast.tries == TRIES {
        return progress;
    }
    if let Some(held) = play.cast.held.take().and_then(|number| play.scene.message(number)) {
        play.handle(MessageAction::Drop, &held);
    }
    play.cast.tries += 1;
    Progress::Again(1)
}
