//! The orders after `begin`.

use super::refusal::{BAD_ORDER, Done, NotDone, refuse_if, server, valid};
use crate::node::links::Link;
use crate::node::member::{self, Member};
use crate::node::message::RpcRequest;
use crate::node::network::{Cargo, RpcCall, Stop};
use crate::node::world::NodeWorld;
use kvraft_engine::kv::Command;
use kvraft_sim::course::cluster::Cluster;
use serde_json::json;

/// The number of clients of a service.
pub const CLIENTS: u32 = 9;
/// The longest time that a message may take, in µs.
const DELAY_MAX: u64 = 60_000_000;

type Order<'a> = Member<'a, 'a>;

/// Does an order, and all that it causes at this instant.
pub fn carry_out(world: &mut NodeWorld<'_>, verb: &str, order: Order<'_>) -> Done {
    match verb {
        "run" => run(world, order),
        "crash" | "restart" | "pause" | "resume" | "compact" => at_server(world, verb, order),
        "cut" | "mend" => cut(world, verb == "cut", order),
        "loss" | "delay" => tune(world, verb, order),
        "hold" | "release" | "deliver" | "drop" | "copy" => at_message(world, verb, order),
        "call" => call(world, order),
        _ => Err(BAD_ORDER),
    }?;
    while world.handle_next(world.now)? {}
    Ok(())
}

fn run(world: &mut NodeWorld<'_>, order: Order<'_>) -> Done {
    let end = world.now.max(valid(order.get("until").number())? / 1000);
    let is_step = valid(order.get("step").optional(Member::flag))? == Some(true);
    while world.handle_next(end)? && (!is_step || world.trace.text.is_empty()) {}
    Ok(())
}

fn at_server(world: &mut NodeWorld<'_>, verb: &str, order: Order<'_>) -> Done {
    let server = server(world, order.get("s"))?;
    let (is_up, is_paused) = (world.is_up(server), world.memory(server).is_paused);
    if verb == "restart" {
        refuse_if(is_up, "up")?;
        return Ok(world.begin_life(server)?);
    }
    refuse_if(!is_up, "down")?;
    match verb {
        "crash" => world.end_life(server),
        "compact" => {
            refuse_if(is_paused, "paused")?;
            refuse_if(world.ledger.is_foreign, "cannot")?;
            let index = world.applied(server);
            refuse_if(index <= world.machine(server).saved.base(), "nothing-new")?;
            let input = world.ledger.snapshot_input(index);
            return Ok(world.tell(server, format_args!("{input}"))?);
        }
        _ => {
            refuse_if(verb == "pause" && is_paused, "paused")?;
            refuse_if(verb == "resume" && !is_paused, "not-paused")?;
            world.memory_mut(server).is_paused = !is_paused;
            world.trace.server(world.now, verb, server);
        }
    }
    if is_paused {
        world.network.wake(server);
    }
    Ok(())
}

fn ends(world: &NodeWorld<'_>, order: Order<'_>) -> Done<(u32, u32)> {
    let (from, to) = (server(world, order.get("from"))?, server(world, order.get("to"))?);
    if from == to { Err(BAD_ORDER) } else { Ok((from, to)) }
}

fn cut(world: &mut NodeWorld<'_>, is_cut: bool, order: Order<'_>) -> Done {
    let link = ends(world, order)?;
    world.relink(|world| {
        world.cuts.retain(|other| *other != link);
        world.cuts.extend(is_cut.then_some(link));
    });
    Ok(())
}

fn tune(world: &mut NodeWorld<'_>, verb: &str, order: Order<'_>) -> Done {
    let is_single = order.names("from") || order.names("to");
    let ends = is_single.then(|| ends(world, order)).transpose()?;
    let links = world.network.links.get_or_insert_default();
    if verb == "loss" {
        let loss = valid(order.get("permille").below(1001))?;
        links.change(ends, |link: &mut Link| link.loss = loss);
    } else {
        let least = valid(order.get("min").between(1000, DELAY_MAX))?;
        let most = valid(order.get("max").between(least, DELAY_MAX))?;
        links.change(ends, |link: &mut Link| link.delay = (least / 1000, most / 1000));
    }
    Ok(())
}

fn at_message(world: &mut NodeWorld<'_>, verb: &str, order: Order<'_>) -> Done {
    let id = valid(order.get("m").number())?;
    let is_back = valid(order.get("response").optional(Member::flag))? == Some(true);
    let found = world.network.find(id).filter(|(flight, _)| flight.cargo.is_back() == is_back);
    let (flight, is_held) = found.ok_or(NotDone::Refused("no-message"))?;
    refuse_if(verb == "hold" && is_held, "held")?;
    refuse_if(verb == "release" && !is_held, "not-held")?;
    refuse_if(verb == "deliver" && world.must_wait(&flight.cargo), "paused")?;
    if verb == "copy" {
        let Cargo::Message(call) = &flight.cargo else { return Err(NotDone::Refused("cannot")) };
        return copy(world, id, call.clone());
    }
    let now = world.now;
    let (left, flight) = world.network.remove(now, id).expect("it was found");
    match verb {
        "hold" => {
            world.trace.flight(now, "hold", id, is_back, None);
            world.network.stop(Stop::Held(left), flight);
        }
        "release" => {
            let due = now + left.max(1);
            world.trace.flight(now, "release", id, is_back, Some(due));
            world.network.send_for(due, flight);
        }
        "deliver" if world.has_receiver(&flight.cargo) => world.deliver(flight)?,
        _ => world.trace.message(now, "lost", id),
    }
    Ok(())
}

fn copy(world: &mut NodeWorld<'_>, original: u64, call: RpcCall) -> Done {
    let text = call.json.clone();
    let json = member::parse(&text)?;
    let request = call.kind.map(|kind| RpcRequest::read(kind, Member::line(&json))).transpose()?;
    let id = world.trace.send(world.now, Some(call.from), call.to, request.as_ref());
    world.trace.add(format_args!(r#""copy":{original}"#));
    world.post(id, Cargo::Message(call));
    Ok(())
}

fn call(world: &mut NodeWorld<'_>, order: Order<'_>) -> Done {
    if world.callers.is_empty() {
        let (server, text) = (server(world, order.get("s"))?, valid(order.get("text").text())?);
        refuse_if(!world.is_up(server), "down")?;
        refuse_if(world.memory(server).is_paused, "paused")?;
        refuse_if(!world.is_leader(server), "not-leader")?;
        if world.offer(server, &text, None)?.is_none() {
            let text = format!("S{server} is leader, but gave no `index` for the command.");
            world.trace.object(world.now, "say", &json!({ "s": server, "text": text }));
        }
        return Ok(());
    }
    let client = valid(order.get("client").below(CLIENTS))?;
    let op = valid(order.get("op").choice(&["put", "append", "get"]))?;
    let key = valid(order.get("key").text())?;
    let mut line = json!({ "client": client, "op": op, "key": key });
    let command = if op == "get" {
        Command::get(&*key)
    } else {
        let value = valid(order.get("value").text())?;
        line["value"] = (*value).into();
        let (key, value) = ((*key).into(), (*value).into());
        if op == "put" { Command::Put { key, value } } else { Command::Append { key, value } }
    };
    refuse_if(world.is_calling(client), "busy")?;
    world.trace.object(world.now, "calling", &line);
    world.call(client, command);
    Ok(())
}
