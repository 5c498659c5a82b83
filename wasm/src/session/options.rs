//! Converts the options of a session from JavaScript, and checks every number.

use crate::convert::{from_number, seed};
use crate::error::{LabError, code};
use crate::session::view::SessionOptions;
use js_sys::Reflect;
use kvraft_engine::kv::{ClerkConfig, KvConfig};
use kvraft_engine::raft::{Config, Revision};
use kvraft_engine::sentence::{Fact, Facts, Sentence, Word, listed};
use kvraft_sim::sim::Setup;
use wasm_bindgen::{JsCast, JsValue};

const SERVERS: std::ops::RangeInclusive<u32> = 1..=9;
const CLIENTS: std::ops::RangeInclusive<u32> = 0..=50;
/// The valid timeouts. More than an hour is a mistake.
const TIMEOUT: std::ops::RangeInclusive<u32> = 1..=3_600_000;

/// The fields of [`SessionOptions`]. Any other name is an error, because a misspelt one would be
/// ignored without notice.
const NAMES: [&str; 9] = [
    "servers",
    "clients",
    "seed",
    "request_timeout",
    "members",
    "production",
    "max_raft_state",
    "handler_timeout",
    "revision",
];

listed!(
    pub(crate) const WORDS: &[&Word];

    const NO_OBJECT: &Word = &Word::new("no-object", "they are no object");
    const STRANGE: &Word = &Word::new("strange-option", "`{found}` is none of {known}");
    const WRONG: &Word = &Word::new("wrong-option", "`{key}` must be {expected}");
    pub(super) const WHOLE: &Word =
        &Word::new("between", "a whole number from {least} to {greatest}");
    pub(super) const TEXT: &Word = &Word::new("some-text", "a text");
    const SWITCH: &Word = &Word::new("switch", "true or false");
    const SERVER_COUNT: &Word = &Word::new("server-count", "number of servers");
    const CLIENT_COUNT: &Word = &Word::new("client-count", "number of clients");
    const MEMBER_COUNT: &Word = &Word::new("member-count", "number of members");
    const REVISION: &Word = &Word::new("revision", "revision");
    const TIMEOUT_IN_MS: &Word = &Word::new("timeout", "request timeout in ms");
);

fn unreadable(reason: &'static Word, mut facts: Facts) -> LabError {
    facts.push(("reason", reason.into()));
    LabError::new(code::BAD_OPTIONS, Sentence::new("The options cannot be read: {reason}.", facts))
}

/// Reads the options field by field instead of with serde. This is the only record that the page
/// passes, and serde would add the printing of floats for its messages, which nothing else here
/// needs and which takes a twentieth of the module.
pub fn read(options: &JsValue) -> Result<SessionOptions, LabError> {
    if !options.is_object() {
        return Err(unreadable(NO_OBJECT, Facts::new()));
    }
    let names = js_sys::Object::keys(options.unchecked_ref::<js_sys::Object>());
    if let Some(strange) = names
        .iter()
        .filter_map(|name| name.as_string())
        .find(|name| !NAMES.contains(&name.as_str()))
    {
        let facts = vec![("found", Fact::Name(strange)), ("known", Fact::names(&NAMES))];
        return Err(unreadable(STRANGE, facts));
    }
    let whole = |name| field(options, name, WHOLE, |value| whole(value.as_f64()?));
    Ok(SessionOptions {
        servers: whole("servers")?,
        clients: whole("clients")?,
        seed: field(options, "seed", TEXT, JsValue::as_string)?,
        request_timeout: whole("request_timeout")?,
        members: whole("members")?,
        production: field(options, "production", SWITCH, JsValue::as_bool)?,
        max_raft_state: whole("max_raft_state")?,
        handler_timeout: whole("handler_timeout")?,
        revision: whole("revision")?,
    })
}

/// The value of a field; none if it is missing, `undefined` or `null`.
fn field<T>(
    options: &JsValue,
    name: &str,
    expected: &'static Word,
    convert: fn(&JsValue) -> Option<T>,
) -> Result<Option<T>, LabError> {
    let value = Reflect::get(options, &name.into()).ok();
    if value.as_ref().is_some_and(|value| value.is_undefined() || value.is_null()) {
        return Ok(None);
    }
    let refused = || unreadable(WRONG, expecting("key", name, expected));
    value.and_then(|value| convert(&value)).map(Some).ok_or_else(refused)
}

/// The facts about a wrong value. `role` is the fact that has its name: `key` or `argument`.
pub(super) fn expecting(role: &'static str, name: &str, expected: &'static Word) -> Facts {
    let mut facts = vec![(role, Fact::name(&name)), ("expected", expected.into())];
    if expected == WHOLE {
        facts.extend([("least", Fact::Number(0)), ("greatest", Fact::Number(u32::MAX.into()))]);
    }
    facts
}

pub(super) fn whole(number: f64) -> Option<u32> {
    let number = Some(number).filter(|number| number.fract() == 0.0 && 0.0 <= *number)?;
    u32::try_from(from_number(number)).ok()
}

/// The setup of a new run with these options.
pub fn setup(options: &SessionOptions) -> Result<Setup, LabError> {
    let default = Setup::default();
    let servers = options.servers.unwrap_or(default.servers);
    check(code::BAD_SERVERS, SERVER_COUNT, servers, SERVERS)?;
    let clients = options.clients.unwrap_or(default.clients);
    check(code::BAD_CLIENTS, CLIENT_COUNT, clients, CLIENTS)?;
    let timeout = options.request_timeout.unwrap_or(8000);
    check(code::BAD_OPTIONS, TIMEOUT_IN_MS, timeout, TIMEOUT)?;
    let members = options.members.unwrap_or(servers);
    check(code::BAD_SERVERS, MEMBER_COUNT, members, 1..=servers)?;
    let raft = if options.production.unwrap_or(false) {
        Config::production()
    } else {
        default.raft.clone()
    };
    let max_raft_state = options.max_raft_state.map(u64::from);
    let handler_timeout = options.handler_timeout.filter(|&ticks| ticks > 0).map(u64::from);
    let kv = KvConfig { max_raft_state, handler_timeout, ..default.kv.clone() };
    let seed = options.seed.as_deref().map_or(Ok(default.seed), seed)?;
    let clerk = ClerkConfig { give_up_after: Some(timeout.into()), ..default.clerk };
    let members = Some(members);
    let mut setup = Setup { servers, members, clients, seed, raft, kv, clerk, ..default };
    if options.seed.is_some() && options.revision.is_none() {
        // The run that this seed had in release 0.1.6.
        (setup.revision_of_servers, setup.revision_of_clerks) = (Revision::R1, Revision::R2);
        return Ok(setup);
    }
    let number = options.revision.unwrap_or(Revision::LATEST.number());
    check(code::BAD_OPTIONS, REVISION, number, 1..=Revision::LATEST.number())?;
    Ok(setup.with_revision(Revision::from_number(number.into()).unwrap_or(Revision::LATEST)))
}

fn check(
    code: &'static str,
    what: &'static Word,
    value: u32,
    range: std::ops::RangeInclusive<u32>,
) -> Result<(), LabError> {
    if range.contains(&value) {
        return Ok(());
    }
    let (least, most) = range.into_inner();
    let facts = vec![
        ("what", what.into()),
        ("value", Fact::Number(value.into())),
        ("least", Fact::Number(least.into())),
        ("greatest", Fact::Number(most.into())),
    ];
    let template = "The {what} cannot be {value}; from {least} to {greatest}.";
    Err(LabError::new(code, Sentence::new(template, facts)))
}
