//! Reads the lines and members that only a live or a joined run has.

use super::header::Header;
use super::object::{Member, Object};
use crate::read::error::ReadError;
use crate::run::cue::{Cue, Members, SeenCall};
use std::collections::BTreeSet;

/// The cue in a line. `origin` is the time at which the run began, and `now` counts from there.
pub(super) fn read(
    (number, kind): (u32, &str),
    line: &Object<'_>,
    header: &mut Header,
    (origin, now): (u64, u64),
) -> Result<Option<Cue>, ReadError> {
    let time = |name| line.read(&[name], |time| Ok(header.time(time)?.saturating_sub(origin)));
    let message = || line.required(&["m"])?.id();
    let truth = |name| line.read(&[name], Member::truth);
    Ok(Some(match kind {
        "send" | "answer" => {
            let (due, client) = (time("due")?, line.read(&["client"], Member::id)?);
            let is_copy = kind == "send" && line.get(&["copy"]).is_some_and(Member::is_whole);
            let says_more = due.is_some() || client.is_some() || is_copy;
            return Ok(says_more.then_some(Cue::Leaves { due, client, is_copy }));
        }
        "hold" => Cue::Holds { message: message()?, is_response: truth("response")? == Some(true) },
        "release" => Cue::Releases {
            message: message()?,
            is_response: truth("response")? == Some(true),
            due: time("due")?,
        },
        "pause" | "resume" => Cue::Pauses {
            server: header.server(line.required(&["s"])?)?,
            is_paused: kind == "pause",
        },
        "calling" | "call" => Cue::Call(Box::new(SeenCall {
            client: line.required(&["client"])?.id()?,
            op: line.text(&["op"])?,
            key: line.text(&["key"])?,
            value: line.get(&["value"]).map(|value| value.printed().into_owned()),
            begun: time("call")?.unwrap_or(now),
            ended: time("return")?.or((kind == "call").then_some(now)),
            answer: line.get(&["answer"]).map(answer),
            is_value: line.get(&["answer"]).and_then(value_in).is_some(),
            line: number,
        })),
        "gap" => Cue::Gap(header.server(line.required(&["s"])?)?),
        "members" => {
            let mut servers = |list: Member<'_>| -> Result<Vec<_>, ReadError> {
                let all = BTreeSet::from_iter(list.list(|one| header.server(one))?);
                Ok(all.into_iter().collect())
            };
            let voters = servers(line.required(&["voters"])?)?;
            let outgoing = line.read(&["outgoing"], &mut servers)?.unwrap_or_default();
            let learners = line.read(&["learners"], servers)?.unwrap_or_default();
            Cue::Members(Box::new(Members { voters, outgoing, learners }))
        }
        "store" => {
            let value =
                |one: Member<'_>| (one.key(), (!one.is_null()).then(|| one.printed().into()));
            Cue::Store {
                index: line.required(&["index"])?.number()?,
                values: line.required(&["values"])?.object()?.members().map(value).collect(),
                is_whole: truth("whole")? != Some(false),
            }
        }
        _ => return Ok(None),
    }))
}

fn answer(member: Member<'_>) -> String {
    value_in(member).unwrap_or(member).printed().into_owned()
}

fn value_in(answer: Member<'_>) -> Option<Member<'_>> {
    answer.object().ok()?.get(&["value"])
}
