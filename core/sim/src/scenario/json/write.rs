//! Converts a scenario to a file. Only values that differ from the defaults are written.

use super::shape::{Kind, Place, SETTINGS};
use crate::scenario::{
    CallPattern, Condition, Deadline, Expectation, Rule, Scenario, Step, Texts, Trigger,
};
use crate::sim::{self, Address, GivenMemory, ServerStart, Setup};
use kvraft_engine::kv::{Command, Op};
use kvraft_engine::raft::{Config, Durable, Payload, Revision};
use serde_json::{Map, Value, json};
use std::fmt;

pub(super) fn write(scenario: &Scenario) -> Value {
    let mut file = Map::new();
    put(&mut file, "format", json!(super::format::VERSION));
    put_if(&mut file, "id", !scenario.id.is_empty(), || json!(scenario.id));
    put_if(&mut file, "title", !scenario.title.is_empty(), || texts(&scenario.title));
    put_if(&mut file, "caption", !scenario.caption.is_empty(), || texts(&scenario.caption));
    put_if(&mut file, "source", !scenario.source.is_empty(), || json!(scenario.source));
    put_if(&mut file, "names", !scenario.names.is_empty(), || {
        list(&scenario.names, |name| name.as_str().into())
    });
    write_setup(&scenario.setup, &mut file);
    put_if(&mut file, "steps", !scenario.steps.is_empty(), || list(&scenario.steps, step));
    put_if(&mut file, "rules", !scenario.rules.is_empty(), || list(&scenario.rules, rule));
    let expectations = &scenario.expectations;
    put_if(&mut file, "expect", !expectations.is_empty(), || list(expectations, expectation));
    if let Some(until) = scenario.until {
        put(&mut file, "until", json!(until.0));
    }
    Value::Object(file)
}

fn write_setup(setup: &Setup, file: &mut Map<String, Value>) {
    let default = Setup::default();
    put_if(file, "servers", setup.servers != default.servers, || json!(setup.servers));
    if let Some(members) = setup.members {
        put(file, "members", json!(members));
    }
    put_if(file, "clients", setup.clients != default.clients, || json!(setup.clients));
    put_if(file, "seed", setup.seed != default.seed, || seed(setup.seed));
    let revision = setup.revision_of_servers;
    put_if(file, "revision", revision != Revision::R1, || json!(revision.number()));
    let production = Config::production();
    let from = |base: &Config| config(&setup.raft, base);
    let (plain, other) = (from(&default.raft), from(&production));
    let is_production = other.len() < plain.len();
    put_if(file, "preset", is_production, || json!("production"));
    let differs = if is_production { other } else { plain };
    put_if(file, "config", !differs.is_empty(), || Value::Object(differs));
    let mut deviations = Map::new();
    for (server, deviation) in &setup.deviations {
        put(&mut deviations, &server.to_string(), Value::Object(config(deviation, &setup.raft)));
    }
    put_if(file, "deviations", !deviations.is_empty(), || Value::Object(deviations));
    let mut service = Map::new();
    let (kv, base) = (&setup.kv, &default.kv);
    let differs = kv.max_raft_state != base.max_raft_state;
    put_if(&mut service, "max_raft_state", differs, || json!(kv.max_raft_state));
    let differs = kv.sessions_max != base.sessions_max;
    put_if(&mut service, "sessions_max", differs, || json!(kv.sessions_max));
    let differs = kv.handler_timeout != base.handler_timeout;
    put_if(&mut service, "handler_timeout", differs, || json!(kv.handler_timeout));
    put_if(file, "service", !service.is_empty(), || Value::Object(service));
    write_surroundings(setup, &default, file);
    let mut logs = Map::new();
    for start in setup.starts() {
        let Some(durable) = start.disk else { continue };
        put(&mut logs, &start.server.to_string(), log(durable, start));
        if let Some(snapshot) = &durable.snapshot {
            put(file, "first_index", json!(snapshot.last.index.next().0));
        }
    }
    put_if(file, "logs", !logs.is_empty(), || Value::Object(logs));
    let bugs: Vec<&str> = setup.bugs.ids().collect();
    put_if(file, "bugs", !bugs.is_empty(), || json!(bugs));
}

/// Clients, network and disks.
fn write_surroundings(setup: &Setup, default: &Setup, file: &mut Map<String, Value>) {
    let mut clerk = Map::new();
    let (patience, base) = (&setup.clerk, &default.clerk);
    let differs = patience.retry_after != base.retry_after;
    put_if(&mut clerk, "retry_after", differs, || json!(patience.retry_after));
    put_if(&mut clerk, "pause", patience.pause != base.pause, || json!(patience.pause));
    let differs = patience.give_up_after != base.give_up_after;
    put_if(&mut clerk, "give_up_after", differs, || json!(patience.give_up_after));
    let revision = setup.revision_of_clerks;
    put_if(&mut clerk, "revision", setup.revision().is_none(), || json!(revision.number()));
    put_if(file, "clerk", !clerk.is_empty(), || Value::Object(clerk));
    let mut network = Map::new();
    let (link, base) = (&setup.link, &default.link);
    let delay = (link.delay_min, link.delay_max);
    let differs = delay != (base.delay_min, base.delay_max);
    put_if(&mut network, "delay", differs, || range(delay.0, delay.1));
    put_if(&mut network, "loss", link.loss != base.loss, || share(link.loss));
    let differs = link.duplicate != base.duplicate;
    put_if(&mut network, "duplicate", differs, || share(link.duplicate));
    put_if(&mut network, "late", link.late != base.late, || share(link.late));
    let differs = link.reorder != base.reorder;
    put_if(&mut network, "reorder", differs, || share(link.reorder));
    put_if(&mut network, "spread", link.shape == sim::Shape::Tail, || json!("tail"));
    put_if(&mut network, "order", link.order == sim::Order::Fifo, || json!("fifo"));
    put_if(&mut network, "bandwidth", link.bandwidth != base.bandwidth, || json!(link.bandwidth));
    put_if(file, "network", !network.is_empty(), || Value::Object(network));
    let disk = setup.disk;
    put_if(file, "disks", disk != default.disk, || object([("sync", range(disk.0, disk.1))]));
}

/// The settings in which `config` differs from `base`.
fn config(config: &Config, base: &Config) -> Map<String, Value> {
    let mut differs = Map::new();
    for setting in SETTINGS {
        let (value, usual) = (value_of(&setting.kind, config), value_of(&setting.kind, base));
        put_if(&mut differs, setting.name, value != usual, || value);
    }
    differs
}

/// A setting's value in a configuration.
pub(super) fn value_of(kind: &Kind, config: &Config) -> Value {
    let mut config = config.clone();
    match kind {
        Kind::Number { place, .. } => match place(&mut config) {
            Place::Ticks(ticks) => json!(*ticks),
            Place::Count(count) => json!(*count),
        },
        Kind::Range { places, .. } => {
            let (min, max) = places(&mut config);
            range(*min, *max)
        }
        Kind::Switch(place) => json!(*place(&mut config)),
        Kind::Optional { place, .. } => json!(*place(&mut config)),
    }
}

fn log(durable: &Durable<Op>, start: ServerStart<'_>) -> Value {
    let GivenMemory { commit_index: commit, is_leader, is_down } = start.memory;
    let entries = durable.log.iter().map(|entry| match &entry.payload {
        Payload::Command(request) if let Command::PutAt { key, value, .. } = &request.command => {
            object([
                ("term", json!(entry.term.0)),
                ("key", json!(&**key)),
                ("value", json!(&**value)),
            ])
        }
        Payload::Command(_) | Payload::Noop | Payload::Membership(_) => json!(entry.term.0),
    });
    let mut log = Map::new();
    put(&mut log, "term", json!(durable.current_term.0));
    if let Some(server) = durable.voted_for {
        put(&mut log, "voted_for", name(&server));
    }
    put_if(&mut log, "leader", is_leader, || json!(true));
    put_if(&mut log, "down", is_down, || json!(true));
    put_if(&mut log, "commit", commit.0 > 0, || json!(commit.0));
    put(&mut log, "entries", entries.collect());
    Value::Object(log)
}

fn step(step: &Step) -> Value {
    let mut value = Map::new();
    match &step.trigger {
        Trigger::Then => {}
        Trigger::At { tick, after } => {
            put(&mut value, "at", json!(tick.0));
            if let Some(after) = after {
                put(&mut value, "after", json!(after));
            }
        }
        Trigger::When(when) => put(&mut value, "when", condition(when)),
    }
    put_if(&mut value, "wait", step.wait > 0, || json!(step.wait));
    put_if(&mut value, "do", !step.lines.is_empty(), || lines(&step.lines));
    put_if(&mut value, "say", !step.say.is_empty(), || texts(&step.say));
    if let Some(show) = step.show.as_ref().and_then(|json| serde_json::from_str(json).ok()) {
        put(&mut value, "show", show);
    }
    Value::Object(value)
}

fn rule(rule: &Rule) -> Value {
    object([
        ("whenever", condition(&rule.whenever)),
        ("do", lines(&rule.lines)),
        ("times", json!(rule.times)),
    ])
}

fn expectation(expectation: &Expectation) -> Value {
    let that = condition(&expectation.that);
    match expectation.deadline {
        Deadline::At(tick) => object([("at", json!(tick.0)), ("that", that)]),
        Deadline::By(tick) => object([("by", json!(tick.0)), ("that", that)]),
        Deadline::Always => object([("always", that)]),
        Deadline::Never => object([("never", that)]),
        Deadline::End => object([("end", that)]),
    }
}

fn condition(it: &Condition) -> Value {
    let mut value = Map::new();
    let mut set = |key: &str, part: Value| put(&mut value, key, part);
    match it {
        Condition::Leader { server, term } => {
            set("leader", name_or_any(*server));
            if let Some(term) = term {
                set("term", json!(term.0));
            }
        }
        Condition::Role { server, role } => {
            set("role", json!(role.word()));
            set("server", name(&server));
        }
        Condition::Truncated(server) => set("truncated", name_or_any(*server)),
        Condition::Installed(server) => set("installed", name_or_any(*server)),
        Condition::Waiting { client, ticks } => {
            set("waiting", name(&client));
            set("for", json!(ticks));
        }
        Condition::Logged { client, times } => {
            set("logged", name(&client));
            set("times", json!(times));
        }
        Condition::Term { .. }
        | Condition::Roles { .. }
        | Condition::Held { .. }
        | Condition::Compacted { .. }
        | Condition::Members { .. }
        | Condition::Committed { .. }
        | Condition::Applied { .. } => counted(it, &mut set),
        Condition::Running { server, running } => {
            set(if *running { "up" } else { "down" }, name(&server));
        }
        Condition::Log { server, terms } => {
            set("log", terms.iter().map(|term| term.0).collect());
            set("server", name(&server));
        }
        Condition::Store { server, key, value } => {
            set("store", json!(key));
            set("value", json!(value));
            if let Some(server) = server {
                set("server", name(&server));
            }
        }
        Condition::Converged => set("converged", json!(true)),
        Condition::Sent { message, from, to } => {
            set("sent", json!(message));
            ends(*from, *to, &mut set);
        }
        Condition::Delivered { from, to } => {
            set("delivered", json!(true));
            ends(*from, *to, &mut set);
        }
        Condition::Lost { from, to } => {
            set("lost", json!(true));
            ends(*from, *to, &mut set);
        }
        Condition::Returned { call, answer, is_now } => {
            returned(call, answer.as_deref(), *is_now, &mut set);
        }
        Condition::Executed(call) => call_pattern("executed", call, &mut set),
        Condition::Violation(property) => {
            set("violation", json!(property.map_or("any", crate::check::Property::id)));
        }
        Condition::Linearizable(expected) => set("linearizable", json!(expected)),
        Condition::All(all) => set("all", list(all, condition)),
        Condition::Any(any) => set("any", list(any, condition)),
        Condition::Not(inner) => set("not", condition(inner)),
    }
    Value::Object(value)
}

fn name_or_any(server: Option<impl fmt::Display>) -> Value {
    json!(server.map_or("any".to_owned(), |server| server.to_string()))
}

/// Writes a condition that concerns a number of servers.
fn counted(it: &Condition, set: &mut impl FnMut(&str, Value)) {
    if let Condition::Term { term, on } = it {
        set("term", json!(term.0));
        if *on > 1 {
            set("on", json!(on));
        }
    }
    if let Condition::Roles { role, on } = it {
        set("roles", json!(role.word()));
        set("on", json!(on));
    }
    if let Condition::Held { index, term, on } = it {
        set("held", json!(index.0));
        set("on", json!(on));
        if let Some(term) = term {
            set("term", json!(term.0));
        }
    }
    if let Condition::Compacted { index, on } = it {
        set("compacted", json!(index.0));
        set("on", json!(on));
    }
    if let Condition::Members { voters, on } = it {
        set("members", voters.iter().map(ToString::to_string).collect());
        set("on", json!(on));
    }
    if let Condition::Committed { index, on } = it {
        set("committed", json!(index.0));
        set("on", json!(on));
    }
    if let Condition::Applied { index, on } = it {
        set("applied", json!(index.0));
        set("on", json!(on));
    }
}

fn returned(
    call: &CallPattern,
    answer: Option<&str>,
    is_now: bool,
    set: &mut impl FnMut(&str, Value),
) {
    call_pattern("returned", call, set);
    if let Some(answer) = answer {
        set("answer", json!(answer));
    }
    if is_now {
        set("now", json!(true));
    }
}

fn call_pattern(kind: &str, call: &CallPattern, set: &mut impl FnMut(&str, Value)) {
    set(kind, name(&call.client));
    if let Some(number) = call.number {
        set("number", json!(number.0));
    }
    let texts =
        [("call", call.verb), ("key", call.key.as_deref()), ("value", call.value.as_deref())];
    for (key, text) in texts {
        if let Some(text) = text {
            set(key, json!(text));
        }
    }
}

fn ends(from: Option<Address>, to: Option<Address>, set: &mut impl FnMut(&str, Value)) {
    for (key, end) in [("from", from), ("to", to)] {
        if let Some(end) = end {
            set(key, name(&end));
        }
    }
}

fn lines(lines: &[String]) -> Value {
    match lines {
        [line] => json!(line),
        lines => json!(lines),
    }
}

fn texts(texts: &Texts) -> Value {
    let mut map = Map::new();
    for (tag, text) in texts {
        put(&mut map, tag, json!(text));
    }
    Value::Object(map)
}

/// Converts permille to a percentage. It has at most one decimal place.
fn share(permille: u32) -> Value {
    if permille.is_multiple_of(10) {
        json!(permille / 10)
    } else {
        let text = format!("{}.{}", permille / 10, permille % 10);
        serde_json::from_str(&text).unwrap_or_default()
    }
}

/// JavaScript reads numbers exactly only up to 2^53.
fn seed(seed: u64) -> Value {
    if seed < 1 << 53 { json!(seed) } else { name(&seed) }
}

fn list<T>(items: &[T], write: impl Fn(&T) -> Value) -> Value {
    items.iter().map(write).collect()
}

fn range(min: u64, max: u64) -> Value {
    Value::Array(vec![min.into(), max.into()])
}

fn name(named: &dyn fmt::Display) -> Value {
    Value::String(named.to_string())
}

/// Unlike `json!`, this moves the values instead of copying them.
pub(super) fn object<const N: usize>(fields: [(&str, Value); N]) -> Value {
    let mut map = Map::new();
    for (key, value) in fields {
        put(&mut map, key, value);
    }
    Value::Object(map)
}

fn put(map: &mut Map<String, Value>, key: &str, value: Value) {
    map.insert(key.to_owned(), value);
}

fn put_if(map: &mut Map<String, Value>, key: &str, there: bool, value: impl FnOnce() -> Value) {
    if there {
        put(map, key, value());
    }
}
