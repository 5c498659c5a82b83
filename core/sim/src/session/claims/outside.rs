//! The claims of Clerks, and those about disks, crashes and the network.

use super::step::{Claim, Step, claim, server};
use crate::sim::{Address, Loss, Packet, Status};
use kvraft_engine::kv::{Command, Reply};
use kvraft_engine::reason::Reason;

pub(super) fn of_clerk(step: &Step<'_>) -> Option<Claim> {
    let Address::Client(id) = step.decision.party else { return None };
    let (old, new) = (step.before.client(id)?.clerk(), step.after.client(id)?.clerk());
    let (to, (_, number)) = (step.decision.to.and_then(server), step.decision.call?);
    let call = step.after.history().iter().find(|it| (it.client, it.number) == (id, number));
    let has_returned = call.is_some_and(|it| it.returned == Some(step.after.now()));
    let retries = to.is_some() && (!step.earlier.is_empty() || old.request().is_some());
    let reply = || if let Packet::Reply { reply, .. } = step.packet? { Some(reply) } else { None };
    // The leader that a refusal names, unless that is its sender.
    let hint = || match reply()? {
        Reply::WrongLeader { hint } => Some(hint.filter(|it| Some(*it) != step.peer())),
        _ => None,
    };
    Some(match step.decision.reason {
        Reason::Called => {
            claim(to.is_some() && call?.call == step.after.now(), number > old.last_number())
        }
        Reason::NoReply { silent, ticks } => claim(
            retries,
            silent == old.target()
                && ticks.0 == old.config().retry_after
                && number == old.last_number(),
        ),
        Reason::LeavesTimedOut { silent } => {
            claim(retries, silent == old.target() && *reply()? == Reply::Timeout)
        }
        Reason::FollowsHint => claim(retries, hint()? == to),
        Reason::TriesNext => claim(
            retries,
            hint()?.is_none_or(|leader| {
                let mut clerk = old.clone();
                clerk.prefer(leader);
                clerk.target() != leader
            }),
        ),
        Reason::SkipsHint { silent } => {
            claim(retries, hint()? == Some(silent) && old.has_timed_out(silent))
        }
        Reason::Pauses { ticks } => claim(
            to.is_none() && new.timer() <= Some(ticks.0),
            matches!(reply()?, Reply::WrongLeader { .. }),
        ),
        Reason::Retries => claim(retries, number == old.last_number()),
        Reason::OpensSession => claim(retries, *reply()? == Reply::NoSession),
        Reason::SessionOpened => {
            claim(retries, number.0 == 0 && matches!(reply()?, Reply::Executed(_)))
        }
        Reason::ReadsAgain => claim(retries, matches!(old.request()?.command, Command::Get { .. })),
        Reason::LateReply => {
            reply()?;
            claim(to.is_none() && old.attempts() == new.attempts() || !step.later.is_empty(), true)
        }
        Reason::Returned => claim(
            has_returned && call?.answer == step.decision.answer,
            matches!(reply()?, Reply::Executed(_)) && Some(new.target()) == step.peer()
                || !step.later.is_empty(),
        ),
        Reason::SessionLost => {
            claim(has_returned && call?.answer.is_none(), *reply()? == Reply::NoSession)
        }
        Reason::GaveUp { ticks } => claim(
            has_returned && call?.answer.is_none(),
            ticks.0 == step.after.now().since(call?.call),
        ),
        _ => return None,
    })
}

pub(super) fn of_world(step: &Step<'_>) -> Option<Claim> {
    let node = || step.nodes().map(|(_, new)| new);
    let is_last =
        !step.later.iter().any(|it| matches!(it, Reason::Persisted { .. } | Reason::Crashed));
    Some(match step.decision.reason {
        Reason::Persisted { index, term } if is_last => {
            let disk = node()?.disk();
            claim(
                disk.durable_write().0 > 0,
                (index, term) == (disk.last_index(), disk.durable().current_term),
            )
        }
        Reason::Crashed if step.later.is_empty() => {
            let node = node()?;
            claim(node.status() == Status::Crashed, node.server().waiting().len() == 0)
        }
        Reason::Restarted { index, term, commit } if step.later.is_empty() => {
            let (node, disk) = (node()?, node()?.disk().durable());
            let base = disk.snapshot.as_ref().map_or_default(|it| it.last.index);
            let is_read = (index, term, commit) == (disk.last_index(), disk.current_term, base);
            claim(node.status() == Status::Up, is_read)
        }
        Reason::Queued => claim(true, node()?.status() == Status::Paused),
        Reason::Lost => claim(step.dropped.is_some(), true),
        Reason::LostAtCut => {
            let is_cut = step.before.network().is_cut(step.decision.peer?, step.decision.party);
            claim(step.dropped.is_some(), is_cut || step.dropped?.loss == Some(Loss::Cut))
        }
        Reason::LostWhenDown => claim(step.dropped.is_some(), node()?.status() == Status::Crashed),
        _ => return None,
    })
}
