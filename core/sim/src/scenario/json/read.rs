//! Converts a checked file to a scenario.

use super::check::{self, Limits, join, numbered, range, seed, server_key, share};
use super::error::{FormatError, Problem};
use super::given;
use super::settled;
use super::shape::{Kind, Place, SETTINGS};
use crate::check::Property;
use crate::console;
use crate::logs::command;
use crate::scenario::{
    CALL_VERBS, CallPattern, Condition, Deadline, Expectation, MESSAGES, RoleName, Rule, Scenario,
    Step, Texts, Trigger,
};
use crate::sim::{self, Address, GivenMemory, Setup, World};
use crate::sniff::IS_PAGE_MODULE;
use kvraft_engine::kv::{self, Command, Op, Request};
use kvraft_engine::raft::{BugSet, Config, Durable, Entry, Payload, Revision, Snapshot};
use kvraft_engine::sentence::{Word, listed};
use kvraft_engine::sorted::{SortedMap, sort_by_order};
use kvraft_engine::types::{ClientId, EntryId, LogIndex, NodeId, RequestNumber, Term, Tick};
use serde_json::Value;
use std::sync::Arc;

/// Maximum length of a scenario file, in bytes of UTF-8: 16 MiB.
pub const BYTES_MAX: usize = 16 << 20;

listed!(
    pub(super) const WORDS: &[&Word];

    const MEMBERS_BEYOND_SERVERS: &Word =
        &Word::new("members-beyond-servers", "There cannot be more members than servers.");
    const SHOW_WITHOUT_SAY: &Word = &Word::new("show-without-say", "`show` needs `say`.");
    const AFTER_WITHOUT_AT: &Word =
        &Word::new("after-without-at", "`after` counts within the tick that `at` names.");
    const SETTLED_WITH_CONDITIONS: &Word = &Word::new(
        "settled-with-conditions",
        "A file with `settled` can have neither `when` nor `rules`.",
    );
    const TOO_LONG_TO_SETTLE: &Word = &Word::new(
        "too-long-to-settle",
        "Finding the times of the steps has taken five million events. Give fewer steps, or give them times.",
    );
    const NO_ELECTION_TIMEOUT: &Word = &Word::new(
        "no-election-timeout",
        "An election timeout of 0 would leave no time for anything else.",
    );
    const LOGS_NOT_LOADED: &Word =
        &Word::new("logs-not-loaded", "The part that reads these logs could not be loaded.");
    const TERMS_OF_LOG: &Word = &Word::new("terms-of-log", "The terms of a log begin with 1.");
    const COMMIT_BEYOND_LOG: &Word = &Word::new("commit-beyond-log", "The log has no such index.");
    const TERM_OF_SERVER: &Word = &Word::new(
        "term-of-server",
        "A server's term cannot be smaller than that of its last entry.",
    );
);

/// How often a rule may run by default.
const TIMES: u32 = 1000;

pub(super) fn read(text: &str) -> Result<Scenario, FormatError> {
    read_value(&parse(text)?)
}

/// Parses the text as JSON.
pub(super) fn parse(text: &str) -> Result<Value, FormatError> {
    if text.len() > BYTES_MAX {
        let problem = Problem::TooLong { bytes: text.len(), max: BYTES_MAX };
        return Err(FormatError::new("", problem));
    }
    let mut file = serde_json::from_str(text).map_err(|error| {
        let reason = error.to_string();
        let reason = reason.split(" at line ").next().unwrap_or_default().to_owned();
        let (line, column) = (error.line(), error.column());
        FormatError::new("", Problem::NotJson { line, column, reason })
    })?;
    crate::whole::drop_zero_fractions(&mut file);
    Ok(file)
}

/// The ids that a scenario file may use.
pub(super) fn limits(file: &Value) -> Limits {
    let default = Setup::default();
    let limit = |key: &str, default: u32| number(file, key).map_or(default, small);
    Limits {
        servers: limit("servers", default.servers),
        clients: limit("clients", default.clients),
    }
}

/// Reads a file that is already parsed.
pub(super) fn read_value(file: &Value) -> Result<Scenario, FormatError> {
    played(file).map(|(scenario, _)| scenario)
}

/// The same. A file with `settled` steps is played in advance, so the result also has its first action
/// that is impossible at its moment.
pub(super) fn played(file: &Value) -> Result<(Scenario, Option<FormatError>), FormatError> {
    let whole = completed(file)?;
    let file = whole.as_ref().unwrap_or(file);
    let mut scenario = scenario(file)?;
    rehearse(&scenario)?;
    let steps = file["steps"].as_array().into_iter().flatten();
    let waits: Vec<bool> = steps.map(|step| step.get("settled").is_some()).collect();
    if !waits.contains(&true) {
        return Ok((scenario, None));
    }
    let has_condition = |step: &Step| matches!(step.trigger, Trigger::When(_));
    if !scenario.rules.is_empty() || scenario.steps.iter().any(has_condition) {
        return Err(contradiction("steps", SETTLED_WITH_CONDITIONS));
    }
    let place = |at| format!("steps[{at}]");
    let impossible = settled::fix_times(&mut scenario, &waits)
        .map_err(|settled::TooLong(at)| contradiction(&place(at), TOO_LONG_TO_SETTLE))?;
    Ok((scenario, impossible.map(|(at, problem)| FormatError::new(&place(at), problem))))
}

/// The file with its logs as an object, if they are typed.
pub(super) fn expanded(file: &Value) -> Result<Option<Value>, FormatError> {
    if IS_PAGE_MODULE { Ok(None) } else { super::typed_logs::expanded_for_run(file) }
}

pub(super) fn check_version(file: &Value) -> Result<(), FormatError> {
    if let Some(found) = file.get("format").and_then(Value::as_u64)
        && found != super::format::VERSION
    {
        return Err(FormatError::new("format", Problem::OtherVersion { found }));
    }
    Ok(())
}

/// Checks a file. Returns it with its logs as an object, if they are typed.
pub(super) fn checked(file: &Value) -> Result<Option<Value>, FormatError> {
    check_version(file)?;
    let expanded = expanded(file)?;
    let file = expanded.as_ref().unwrap_or(file);
    check::check(file, &super::format::SCENARIO, "", limits(file))?;
    Ok(expanded)
}

/// Checks a file. Returns it with all terms and votes, if its logs need those.
pub(super) fn completed(file: &Value) -> Result<Option<Value>, FormatError> {
    let expanded = checked(file)?;
    if !file["logs"].is_string() && !given::lacks_terms(file) {
        return Ok(None);
    }
    if IS_PAGE_MODULE {
        return Err(contradiction("logs", LOGS_NOT_LOADED));
    }
    let mut whole = expanded.unwrap_or_else(|| file.clone());
    given::complete(&mut whole);
    Ok(Some(whole))
}

fn scenario(file: &Value) -> Result<Scenario, FormatError> {
    let list = |key: &str| file.get(key).and_then(Value::as_array).map_or(&[][..], Vec::as_slice);
    let steps = list("steps").iter().enumerate();
    let steps = steps.map(|(at, value)| step(value, &format!("steps[{at}]")));
    Ok(Scenario {
        id: text(file, "id"),
        title: texts(file.get("title")),
        caption: texts(file.get("caption")),
        source: text(file, "source"),
        names: list("names").iter().filter_map(Value::as_str).map(String::from).collect(),
        setup: setup(file)?,
        steps: steps.collect::<Result<_, _>>()?,
        rules: list("rules").iter().map(rule).collect(),
        expectations: list("expect").iter().filter_map(expectation).collect(),
        until: number(file, "until").map(Tick),
    })
}

fn setup(file: &Value) -> Result<Setup, FormatError> {
    let revision = |part: &Value| number(part, "revision").and_then(Revision::from_number);
    let mut setup = Setup::default().with_revision(revision(file).unwrap_or(Revision::R1));
    setup.servers = number(file, "servers").map_or(setup.servers, small);
    setup.clients = number(file, "clients").map_or(setup.clients, small);
    setup.members = number(file, "members").map(small);
    if setup.members.is_some_and(|members| members > setup.servers) {
        return Err(contradiction("members", MEMBERS_BEYOND_SERVERS));
    }
    setup.seed = file.get("seed").and_then(seed).unwrap_or(setup.seed);
    if text(file, "preset") == "production" {
        setup.raft = Config::production();
    }
    setup.raft = config(setup.raft, file.get("config"), "config")?;
    if let Some(map) = file.get("deviations").and_then(Value::as_object) {
        for (key, value) in map {
            let config = config(setup.raft.clone(), Some(value), &join("deviations", key))?;
            if let Some(server) = server_key(key) {
                setup.deviations.insert(NodeId(server), config);
            }
        }
    }
    if let Some(service) = file.get("service") {
        setup.kv.max_raft_state = optional(service, "max_raft_state", setup.kv.max_raft_state);
        setup.kv.handler_timeout = optional(service, "handler_timeout", setup.kv.handler_timeout);
        let sessions = setup.kv.sessions_max.map(|most| most as u64);
        let sessions = optional(service, "sessions_max", sessions);
        setup.kv.sessions_max = sessions.map(|most| usize::try_from(most).unwrap_or(usize::MAX));
    }
    if let Some(clerk) = file.get("clerk") {
        let config = &mut setup.clerk;
        config.retry_after = number(clerk, "retry_after").unwrap_or(config.retry_after);
        config.pause = number(clerk, "pause").unwrap_or(config.pause);
        config.give_up_after = optional(clerk, "give_up_after", config.give_up_after);
        if let Some(revision) = revision(clerk) {
            setup.revision_of_clerks = revision;
        }
    }
    if let Some(network) = file.get("network") {
        let link = &mut setup.link;
        if let Some(delay) = network.get("delay").and_then(range) {
            (link.delay_min, link.delay_max) = delay;
        }
        let part = |key: &str, default| network.get(key).and_then(share).unwrap_or(default);
        link.loss = part("loss", link.loss);
        link.duplicate = part("duplicate", link.duplicate);
        link.late = part("late", link.late);
        link.reorder = part("reorder", link.reorder);
        if text(network, "spread") == "tail" {
            link.shape = sim::Shape::Tail;
        }
        if text(network, "order") == "fifo" {
            link.order = sim::Order::Fifo;
        }
        let bandwidth = optional(network, "bandwidth", link.bandwidth.map(u64::from));
        link.bandwidth = bandwidth.map(small);
    }
    let sync = file.get("disks").and_then(|disks| disks.get("sync")).and_then(range);
    setup.disk = sync.unwrap_or(setup.disk);
    read_logs(file, &mut setup)?;
    let bugs = file.get("bugs").and_then(Value::as_array);
    let ids = bugs.into_iter().flatten().filter_map(Value::as_str);
    setup.bugs = ids.fold(BugSet::NONE, |bugs, id| bugs.with_id(id).unwrap_or(bugs));
    Ok(setup)
}

fn config(mut config: Config, values: Option<&Value>, path: &str) -> Result<Config, FormatError> {
    let Some(values) = values else { return Ok(config) };
    for setting in SETTINGS {
        let Some(value) = values.get(setting.name) else { continue };
        match &setting.kind {
            Kind::Number { place, .. } => {
                if let Some(number) = value.as_u64() {
                    match place(&mut config) {
                        Place::Ticks(ticks) => *ticks = number,
                        Place::Count(count) => {
                            *count = usize::try_from(number).unwrap_or(usize::MAX);
                        }
                    }
                }
            }
            Kind::Range { places, .. } => {
                if let Some(range) = range(value) {
                    let (min, max) = places(&mut config);
                    (*min, *max) = range;
                }
            }
            Kind::Switch(place) => *place(&mut config) = value.as_bool().unwrap_or_default(),
            Kind::Optional { place, .. } => *place(&mut config) = value.as_u64().map(small),
        }
    }
    // The shapes of the settings exclude every other error.
    if config.validate_values().is_err() {
        return Err(contradiction(&join(path, "election_timeout"), NO_ELECTION_TIMEOUT));
    }
    Ok(config)
}

/// Refuses a term or a commit index that its own log contradicts.
pub(super) fn check_logs(file: &Value) -> Result<(), FormatError> {
    read_logs(file, &mut Setup { servers: limits(file).servers, ..Setup::default() })
}

fn read_logs(file: &Value, setup: &mut Setup) -> Result<(), FormatError> {
    let base = LogIndex(number(file, "first_index").unwrap_or(1) - 1);
    for (key, value) in file.get("logs").and_then(Value::as_object).into_iter().flatten() {
        let (path, server) = (join("logs", key), NodeId(server_key(key).unwrap_or_default()));
        let mut durable = durable(value, &path)?;
        let commit = LogIndex(number(value, "commit").unwrap_or(0));
        if commit > base.plus(durable.log.len()) {
            return Err(contradiction(&join(&path, "commit"), COMMIT_BEYOND_LOG));
        }
        let is_leader = value.get("leader").and_then(Value::as_bool) == Some(true);
        if is_leader {
            durable.current_term = durable.current_term.max(Term(1));
            durable.voted_for.get_or_insert(server);
        }
        setup.disks.insert(server, durable);
        let memory =
            GivenMemory { commit_index: commit, is_leader, is_down: given::is_down(value) };
        if memory != GivenMemory::default() {
            setup.memories.insert(server, memory);
        }
    }
    if base > LogIndex::ZERO {
        let term = setup
            .starts()
            .filter_map(|start| Some(start.disk?.log.get(0)?.term))
            .min()
            .unwrap_or(Term(1));
        let snapshot = Arc::new(Snapshot {
            last: EntryId::new(base, term),
            membership: Arc::new(setup.founders()),
            data: kv::snapshot::encode(&kv::Store::default(), &kv::Sessions::default()),
        });
        for server in 1..=setup.servers {
            let disk = setup.disks.get_or_default(NodeId(server));
            (disk.current_term, disk.snapshot) =
                (disk.current_term.max(term), Some(snapshot.clone()));
        }
    }
    Ok(())
}

fn durable(value: &Value, path: &str) -> Result<Durable<Op>, FormatError> {
    let entries = value.get("entries").unwrap_or(value).as_array();
    let mut log: Vec<Entry<Op>> = Vec::new();
    // The map is fast if its keys come in order.
    let mut keys: Vec<&str> =
        entries.into_iter().flatten().filter_map(|it| Some(put(it)?.0)).collect();
    sort_by_order(&mut keys, Ord::cmp);
    let mut writes: SortedMap<&str, usize> = keys.into_iter().map(|key| (key, 0)).collect();
    for value in entries.into_iter().flatten() {
        let term = value.as_u64().or_else(|| number(value, "term")).map_or(Term(0), Term);
        let payload = if let Some((key, value)) = put(value) {
            // A Put at a version needs no session. Its version is the number of earlier writes to
            // the key.
            let count = writes.get_or_insert(key, 0);
            let version = std::mem::replace(count, *count + 1) as u64;
            let command = Command::PutAt { key: key.into(), value: value.into(), version };
            let (client, number) = (ClientId(1), RequestNumber(u64::MAX));
            Payload::Command(Arc::new(Request { client, number, command }))
        } else {
            Payload::Noop
        };
        log.push(Entry { term, payload });
    }
    if log.iter().any(|entry| entry.term == Term(0)) {
        return Err(contradiction(&join(path, "entries"), TERMS_OF_LOG));
    }
    let last = log.iter().map(|entry| entry.term).max().unwrap_or_default();
    let current_term = number(value, "term").map_or(last, Term);
    if current_term < last {
        return Err(contradiction(&join(path, "term"), TERM_OF_SERVER));
    }
    let voted_for = value.get("voted_for").and_then(|value| numbered(value, 'S')).map(NodeId);
    Ok(Durable { current_term, voted_for, log: log.into(), ..Durable::default() })
}

/// The key and the value that an entry sets, if it is a Put.
fn put(entry: &Value) -> Option<(&str, &str)> {
    let field = |name: &str| entry.get(name).and_then(Value::as_str);
    let typed = || command::put(field("command")?).filter(|(key, _)| key.len() <= kv::KEY_MAX);
    field("key").zip(field("value")).or_else(typed)
}

fn step(value: &Value, path: &str) -> Result<Step, FormatError> {
    let when = value.get("when").and_then(condition);
    let at = number(value, "at").map(Tick);
    let after = number(value, "after");
    let trigger = match (at, when) {
        (Some(_), Some(_)) => {
            let problem = Problem::TwoChoices { first: "at", second: "when" };
            return Err(FormatError::new(path, problem));
        }
        (Some(_), None) if value.get("settled").is_some() => {
            let problem = Problem::TwoChoices { first: "at", second: "settled" };
            return Err(FormatError::new(path, problem));
        }
        (None, _) if after.is_some() => {
            return Err(contradiction(path, AFTER_WITHOUT_AT));
        }
        (Some(tick), None) => Trigger::At { tick, after },
        (None, Some(condition)) => Trigger::When(condition),
        (None, None) => Trigger::Then,
    };
    let wait = number(value, "wait").unwrap_or_default();
    let (say, show) = (texts(value.get("say")), value.get("show").map(Value::to_string));
    if show.is_some() && say.is_empty() {
        return Err(contradiction(path, SHOW_WITHOUT_SAY));
    }
    Ok(Step { trigger, wait, lines: lines(value), say, show })
}

fn rule(value: &Value) -> Rule {
    let whenever = value.get("whenever").and_then(condition);
    Rule {
        whenever: whenever.unwrap_or(Condition::Any(Vec::new())),
        lines: lines(value),
        times: number(value, "times").map_or(TIMES, small),
    }
}

fn expectation(value: &Value) -> Option<Expectation> {
    let that = |key: &str| value.get(key).and_then(condition);
    let (that, deadline) = if let Some(tick) = number(value, "at") {
        (that("that")?, Deadline::At(Tick(tick)))
    } else if let Some(tick) = number(value, "by") {
        (that("that")?, Deadline::By(Tick(tick)))
    } else if let Some(that) = that("always") {
        (that, Deadline::Always)
    } else if let Some(that) = that("never") {
        (that, Deadline::Never)
    } else {
        (that("end")?, Deadline::End)
    };
    Some(Expectation { that, deadline })
}

pub(super) fn condition(value: &Value) -> Option<Condition> {
    let end = |key: &str| value.get(key).and_then(address);
    let server = |key: &str| value.get(key).and_then(|value| numbered(value, 'S')).map(NodeId);
    let on = number(value, "on").map_or(1, small);
    let has = |key: &str| value.get(key).is_some();
    let role = |key: &str| RoleName::ALL.into_iter().find(|role| value[key] == role.word());
    let many = |key: &str| -> Vec<Condition> {
        let items = value.get(key).and_then(Value::as_array);
        items.into_iter().flatten().filter_map(condition).collect()
    };
    Some(if has("leader") {
        Condition::Leader { server: server("leader"), term: number(value, "term").map(Term) }
    } else if let Some(role) = role("role") {
        Condition::Role { server: server("server")?, role }
    } else if let Some(role) = role("roles") {
        Condition::Roles { role, on }
    } else if let Some(index) = number(value, "held") {
        Condition::Held { index: LogIndex(index), term: number(value, "term").map(Term), on }
    } else if let Some(index) = number(value, "compacted") {
        Condition::Compacted { index: LogIndex(index), on }
    } else if let Some(voters) = value.get("members").and_then(Value::as_array) {
        let voters = voters.iter().filter_map(|voter| numbered(voter, 'S')).map(NodeId).collect();
        Condition::Members { voters, on }
    } else if has("installed") {
        Condition::Installed(server("installed"))
    } else if has("truncated") {
        Condition::Truncated(server("truncated"))
    } else if let Some(client) = value.get("waiting").and_then(|value| numbered(value, 'C')) {
        Condition::Waiting { client: ClientId(client), ticks: number(value, "for")? }
    } else if let Some(client) = value.get("logged").and_then(|value| numbered(value, 'C')) {
        Condition::Logged { client: ClientId(client), times: number(value, "times").map(small)? }
    } else if let Some(term) = number(value, "term") {
        Condition::Term { term: Term(term), on }
    } else if let Some(index) = number(value, "committed") {
        Condition::Committed { index: LogIndex(index), on }
    } else if let Some(index) = number(value, "applied") {
        Condition::Applied { index: LogIndex(index), on }
    } else if let Some(server) = server("up") {
        Condition::Running { server, running: true }
    } else if let Some(server) = server("down") {
        Condition::Running { server, running: false }
    } else if let Some(terms) = value.get("log").and_then(Value::as_array) {
        let terms = terms.iter().filter_map(Value::as_u64).map(Term).collect();
        Condition::Log { server: server("server")?, terms }
    } else if let Some(key) = value.get("store").and_then(Value::as_str) {
        let found = value.get("value").and_then(Value::as_str).map(str::to_owned);
        Condition::Store { server: server("server"), key: key.to_owned(), value: found }
    } else if has("converged") {
        Condition::Converged
    } else if let Some(&message) = MESSAGES.iter().find(|name| value["sent"] == **name) {
        Condition::Sent { message, from: end("from"), to: end("to") }
    } else if has("delivered") {
        Condition::Delivered { from: end("from"), to: end("to") }
    } else if has("lost") {
        Condition::Lost { from: end("from"), to: end("to") }
    } else if let Some(call) = call_pattern(value, "returned") {
        let answer = value.get("answer").and_then(Value::as_str).map(str::to_owned);
        Condition::Returned { call, answer, is_now: has("now") }
    } else if let Some(call) = call_pattern(value, "executed") {
        Condition::Executed(call)
    } else if let Some(word) = value.get("violation").and_then(Value::as_str) {
        Condition::Violation(Property::ALL.into_iter().find(|property| property.id() == word))
    } else if let Some(expected) = value.get("linearizable").and_then(Value::as_bool) {
        Condition::Linearizable(expected)
    } else if has("all") {
        Condition::All(many("all"))
    } else if has("any") {
        Condition::Any(many("any"))
    } else {
        Condition::Not(Box::new(condition(value.get("not")?)?))
    })
}

/// The calls of the client in the field `kind`.
fn call_pattern(value: &Value, kind: &str) -> Option<CallPattern> {
    let text = |key: &str| value.get(key).and_then(Value::as_str);
    Some(CallPattern {
        client: ClientId(numbered(value.get(kind)?, 'C')?),
        number: number(value, "number").map(RequestNumber),
        verb: CALL_VERBS.iter().copied().find(|verb| text("call") == Some(verb)),
        key: text("key").map(str::to_owned),
        value: text("value").map(str::to_owned),
    })
}

/// Checks that no line asks for something that is always impossible, such as a server that does not
/// exist.
fn rehearse(scenario: &Scenario) -> Result<(), FormatError> {
    let steps = scenario.steps.iter().map(|step| &step.lines);
    let rules = scenario.rules.iter().map(|rule| &rule.lines);
    let parts =
        [("steps", steps.enumerate().collect::<Vec<_>>()), ("rules", rules.enumerate().collect())];
    let mut stage = World::new(scenario.setup.clone());
    for (part, lists) in parts {
        for (at, lines) in lists {
            for (line_at, line) in lines.iter().enumerate() {
                let Ok(action) = console::parse(line, Some(NodeId(1))) else { continue };
                if let Err(error) = stage.rehearse(&action) {
                    let place = match lines.len() {
                        1 => format!("{part}[{at}].do"),
                        _ => format!("{part}[{at}].do[{line_at}]"),
                    };
                    return Err(FormatError::new(&place, Problem::Action(error)));
                }
            }
        }
    }
    Ok(())
}

fn lines(value: &Value) -> Vec<String> {
    match value.get("do") {
        Some(Value::String(text)) => split(text),
        Some(Value::Array(texts)) => {
            texts.iter().filter_map(Value::as_str).flat_map(split).collect()
        }
        _ => Vec::new(),
    }
}

fn split(text: &str) -> Vec<String> {
    console::split(text).into_iter().map(str::to_owned).collect()
}

fn address(value: &Value) -> Option<Address> {
    let server = || numbered(value, 'S').map(|id| Address::Server(NodeId(id)));
    server().or_else(|| numbered(value, 'C').map(|id| Address::Client(ClientId(id))))
}

pub(super) fn texts(value: Option<&Value>) -> Texts {
    match value {
        Some(Value::String(text)) => Texts::from([("en".to_owned(), text.clone())]),
        Some(Value::Object(texts)) => texts
            .iter()
            .filter_map(|(tag, text)| Some((tag.clone(), text.as_str()?.to_owned())))
            .collect(),
        _ => Texts::new(),
    }
}

pub(super) fn number(value: &Value, key: &str) -> Option<u64> {
    value.get(key).and_then(Value::as_u64)
}

/// A number that null switches off.
fn optional(value: &Value, key: &str, default: Option<u64>) -> Option<u64> {
    value.get(key).map_or(default, Value::as_u64)
}

pub(super) fn text(value: &Value, key: &str) -> String {
    value.get(key).and_then(Value::as_str).unwrap_or_default().to_owned()
}

pub(super) fn small(number: u64) -> u32 {
    u32::try_from(number).unwrap_or(u32::MAX)
}

pub(super) fn contradiction(path: &str, reason: &'static Word) -> FormatError {
    FormatError::new(path, Problem::Contradiction(reason))
}
