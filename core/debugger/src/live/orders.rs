//! The orders for a cluster, and those that an action needs.

use super::error::{LiveError, Result, ensure};
use super::offer::servers_in;
use super::scene::{Message, Scene};
use super::words;
use kvraft_engine::kv::Command;
use kvraft_engine::types::NodeId;
use kvraft_sim::sim::{Action, MessageAction};
use serde_json::{Value, json};

pub type Order = Value;

/// The least and the most time that a message takes at first, in ms.
const DELAY: (u64, u64) = (10, 15);

pub fn at_server(verb: &str, server: u32) -> Order {
    json!({ "do": verb, "s": server })
}

pub fn at_message(deed: MessageAction, message: &Message<'_>) -> Order {
    json!({ "do": deed.word(), "m": message.number, "response": message.route.is_response })
}

/// The orders after which exactly these directions carry requests.
pub fn connect(scene: Scene<'_>, is_open: impl Fn(u32, u32) -> bool) -> Vec<Order> {
    let changes = scene.links().filter(|&(from, to)| scene.is_cut(from, to) == is_open(from, to));
    changes
        .map(|(from, to)| link(if is_open(from, to) { "mend" } else { "cut" }, from, to))
        .collect()
}

fn link(verb: &str, from: u32, to: u32) -> Order {
    json!({ "do": verb, "from": from, "to": to })
}

/// A call of a client; without a service, a command for this server.
pub fn call(client: u32, command: &Command, server: Option<u32>) -> Order {
    let (op, key) = (command.verb(), command.key());
    let mut order = json!({ "do": "call", "client": client, "op": op, "key": key });
    if let Some(value) = command.values().next() {
        order["value"] = (**value).into();
    }
    if let Some(server) = server {
        (order["s"], order["text"]) = (server.into(), text_of(command).into());
    }
    order
}

/// A command as a Raft without a service gets it: `put x=1`.
pub fn text_of(command: &Command) -> String {
    let word = |text: &str| {
        let is_odd = |c: char| c.is_whitespace() || c.is_control() || c == '=' || c == '"';
        if text.is_empty() || text.contains(is_odd) { json!(text).to_string() } else { text.into() }
    };
    let value = command.values().next().map(|value| format!("={}", word(value)));
    format!("{} {}{}", command.verb(), word(command.key()), value.unwrap_or_default())
}

/// The orders for an action that is offered.
#[expect(clippy::wildcard_enum_match_arm, reason = "the others are not offered")]
pub fn of(action: &Action, scene: Scene<'_>, has_service: bool) -> Result<Vec<Order>> {
    let named = named_servers(action, scene)?;
    let tuned = |mut order: Order| {
        if let [from, to] = named[..] {
            (order["from"], order["to"]) = (from.into(), to.into());
        }
        order
    };
    let delay = |min: u64, max: u64| json!({ "do": "delay", "min": min * 1000, "max": max * 1000 });
    let loss = |permille: u32| json!({ "do": "loss", "permille": permille });
    Ok(match action {
        Action::Submit { client, command, first } if has_service => {
            ensure(first.is_none(), || LiveError::new(words::NO_FIRST))?;
            vec![call(client.0, command, None)]
        }
        Action::Submit { client, command, first } => {
            let server = first.map(|first| first.0).or_else(|| scene.leader());
            let server = server.ok_or_else(|| LiveError::new(words::NO_LEADER))?;
            vec![call(client.0, command, Some(server))]
        }
        Action::Crash(server) => vec![at_server("crash", server.0)],
        Action::Restart(server) => vec![at_server("restart", server.0)],
        Action::Pause(server) => vec![at_server("pause", server.0)],
        Action::Resume(server) => vec![at_server("resume", server.0)],
        Action::Compact(server) => vec![at_server("compact", server.0)],
        Action::Cut(..) => vec![link("cut", named[0], named[1])],
        Action::Mend(..) => vec![link("mend", named[0], named[1])],
        Action::Isolate(server) => connect(scene, |from, to| from != server.0 && to != server.0),
        Action::Partition(sides) | Action::Bridge(sides) => connect(scene, |from, to| {
            let has_both =
                |side: &Vec<NodeId>| side.contains(&NodeId(from)) && side.contains(&NodeId(to));
            sides.iter().any(has_both) || !named.contains(&from) && !named.contains(&to)
        }),
        Action::OneWay { from: heard, to: unheard } => connect(scene, |from, to| {
            !unheard.contains(&NodeId(from)) || !heard.contains(&NodeId(to))
        }),
        Action::Heal => connect(scene, |_, _| true),
        Action::Calm => {
            let held = scene.messages().into_iter().filter(|message| message.is_held);
            let released = held.map(|message| at_message(MessageAction::Release, &message));
            [loss(0), delay(DELAY.0, DELAY.1)].into_iter().chain(released).collect()
        }
        Action::Delay { min, max, .. } => vec![tuned(delay(*min, *max))],
        Action::Loss { permille, .. } => vec![tuned(loss(*permille))],
        Action::Message { message, deed } => {
            let missing = || LiveError::new(words::NO_MESSAGE).with("message", message);
            vec![at_message(*deed, &scene.message(message.0).ok_or_else(missing)?)]
        }
        _ => unreachable!("`{action}` is not offered"),
    })
}

/// The servers in an action. Each must exist, and only a bridge may name one twice.
fn named_servers(action: &Action, scene: Scene<'_>) -> Result<Vec<u32>> {
    let mut named = Vec::new();
    for server in servers_in(&mut action.clone()) {
        ensure(server.0 < scene.servers, || {
            let last = NodeId(scene.servers - 1);
            LiveError::new(words::NO_SERVER).with("server", server).with("last", &last)
        })?;
        if !named.contains(&server.0) {
            named.push(server.0);
        } else if !matches!(action, Action::Bridge(_)) {
            return Err(LiveError::new(words::SAME_SERVER).with("server", server));
        }
    }
    Ok(named)
}
