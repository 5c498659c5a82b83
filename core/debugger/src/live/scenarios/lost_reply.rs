//! A lost reply: of a follower to its leader, or with a service, of the leader to its client.

use super::play::{A, B, C, Ending, Part, Play, Progress, Stage};
use super::seen::reach;
use super::words::{self, NO_APPLY, NO_COPY, NO_REPLY, OWES_APPLY, OWES_RETURN, UNTOLD};
use crate::evidence::SeenCall;
use crate::live::orders;
use crate::live::scene::Message;
use kvraft_engine::kv::Command;

const ALL: &[Part] = &[A, B, C];

pub const OF_RAFT: &[Stage] = &[
    Stage::new(&[words::SETTLE], NO_APPLY, |play| play.commit(Some(A), ALL)),
    Stage::new(&[words::LOST_SEND], words::NO_START, |play| play.propose(A, 1, &[B, C])),
    Stage::new(&[], NO_COPY, |play| {
        drop_responses(play);
        let (follower, index) = (play.server(B), play.position(0));
        let carries = |one: &Message<'_>| {
            let is_new = one.request.index < Some(index) && reach(one.request) >= Some(index);
            one.route.callee == follower && is_new
        };
        if play.hold_copy(carries) { Progress::Next } else { play.wait_for(A) }
    }),
    Stage::new(&[words::LOST_DROP], NO_COPY, |play| {
        drop_responses(play);
        play.copy_to(A, &[B])
    }),
    Stage::new(&[], NO_COPY, await_retry),
    Stage::owed(&[words::LOST_RETRY], OWES_APPLY, |play| {
        play.connect(ALL);
        if play.times_applied(0) > 0 { Progress::Next } else { play.wait_for(A) }
    }),
    Stage::owed(&[words::LOST_MORE], OWES_APPLY, |play| play.commit(None, ALL)),
    Stage::new(&[words::LOST_LATE], UNTOLD, deliver),
    Stage::owed(&[], OWES_APPLY, |play| play.commit(None, ALL)),
    Stage::new(&[], UNTOLD, |play| match play.times_applied(0) {
        1 => Progress::End(Ending::AsThePaperSays, words::LOST_KEPT),
        _ => Progress::End(Ending::Finding, words::TWICE),
    }),
];

fn deliver(play: &mut Play<'_>) -> Progress {
    play.deliver_held()
}

fn drop_responses(play: &mut Play<'_>) {
    play.drop_all(|message| message.route.is_response);
}

/// Loses responses until the leader sends another request to `B`.
fn await_retry(play: &mut Play<'_>) -> Progress {
    drop_responses(play);
    if play.times_applied(0) > 0 {
        return Progress::End(Ending::Finding, words::UNHEARD);
    }
    let (follower, messages) = (play.server(B), play.scene.messages());
    let requests = messages.iter().filter(|message| message.route.callee == follower);
    let newest = requests.filter_map(|request| i64::try_from(request.number).ok()).max();
    if play.is_new() {
        play.memo.level = newest.unwrap_or_default();
    }
    if newest > Some(play.memo.level) { Progress::Next } else { play.wait_for(A) }
}

pub const OF_SERVICE: &[Stage] = &[
    Stage::new(&[words::LOST_PUT], NO_REPLY, |play| {
        call(play, &Command::Put { key: "x".into(), value: "a".into() })
    }),
    Stage::new(&[words::LOST_APPEND], NO_REPLY, lose_reply),
    Stage::owed(&[words::LOST_REPLY], OWES_RETURN, |play| Progress::when(!is_calling(play))),
    Stage::new(&[words::LOST_GET], NO_REPLY, |play| call(play, &Command::get("x"))),
    Stage::new(&[], UNTOLD, |play| {
        // Any other value is for the judge of linearizability.
        if last_call(play).is_some_and(|call| call.answer.as_deref() == Some("ab")) {
            Progress::End(Ending::AsThePaperSays, words::LOST_CALL_KEPT)
        } else {
            Progress::missed(UNTOLD)
        }
    }),
];

fn last_call<'a>(play: &Play<'a>) -> Option<&'a SeenCall> {
    play.scene.run.stage().calls().last()
}

fn is_calling(play: &Play<'_>) -> bool {
    last_call(play).is_some_and(|call| call.ended.is_none())
}

/// Makes a call, and waits until it has returned. The next one begins at a later time.
fn call(play: &mut Play<'_>, command: &Command) -> Progress {
    if play.is_new() {
        play.orders.push(orders::call(1, command, None));
    }
    if play.is_new() || is_calling(play) { Progress::Wait } else { play.linger(1) }
}

/// Loses the leader's reply to the write. A service with versions reads before it writes.
fn lose_reply(play: &mut Play<'_>) -> Progress {
    let is_writing = last_call(play).is_some_and(|call| call.value.is_some()) && is_calling(play);
    if call(play, &Command::Append { key: "x".into(), value: "b".into() }) == Progress::Next {
        return Progress::missed(UNTOLD);
    }
    if !is_writing {
        play.memo.level = play.seen.last_applied();
    }
    let (scene, seen, before) = (play.scene, play.seen, play.memo.level);
    Progress::when(play.drop_all(|Message { route, .. }| {
        let has_applied = scene.leads(route.callee) && seen.applied(route.callee) > before;
        route.caller.is_none() && route.is_response && has_applied
    }))
}
