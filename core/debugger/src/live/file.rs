//! A live run as a file and as a link. This is version 1.
//!
//! ```text
//! {"live":1,"module":"00c0ffee","seed":7,"servers":5,"end":4000,"actions":[
//! {"at":1200,"do":"hold m12","leader":3,"message":"append 3 0"}
//! ]}
//! ```
//!
//! In place of `servers` it may have `scenario`, or `test` with `from`, `only` and `faults`. A link
//! packs the same as the link of a scenario does.

use super::error::{LiveError, Result, ensure};
use super::offer;
use super::plan::{ACTIONS_MAX, Deed, Origin, Plan, TIME_MAX};
use super::scenarios::Scenario;
use super::scene::Route;
use super::words;
use kvraft_engine::sentence::Fact;
use kvraft_sim::scenario::{pack, unpack};
use serde_json::{Value, json};

const VERSION: u64 = 1;
/// The text before the run in a link.
const MARK: &str = "live=";
/// The maximum size of the file or link of a live run, in bytes.
pub const FILE_MAX: usize = 32 << 20;
/// The time for which a run without `end` goes on after its last action, in ms.
const AFTER_LAST: u64 = 3000;

const FIELDS: &[&str] = &[
    "live", "module", "seed", "servers", "scenario", "test", "only", "faults", "from", "end",
    "actions",
];
const ACTION_FIELDS: &[&str] = &["at", "do", "leader", "message"];

/// A warning about the first field of a file that means nothing. The file opens all the same.
#[doc(hidden)]
pub fn unknown_field(text: &str) -> Option<LiveError> {
    let among = |object: &Value, known: &[&str], path: &str| {
        let name = object.as_object()?.keys().find(|name| !known.contains(&name.as_str()))?;
        let warning = LiveError::new(words::UNKNOWN_FIELD).with("known", &known.join(", "));
        Some(warning.with("place", &format_args!("{path}{name:.40}")))
    };
    let file = unpacked(text).ok()?;
    among(&file, FIELDS, "").or_else(|| {
        let mut actions = file["actions"].as_array()?.iter().enumerate();
        actions.find_map(|(at, action)| among(action, ACTION_FIELDS, &format!("actions[{at}].")))
    })
}

/// The hash of the program that a file or link was made with; none if it is no live run.
pub fn module_of(text: &str) -> Option<u32> {
    hash_in(&unpacked(text).ok()?)
}

fn hash_in(file: &Value) -> Option<u32> {
    let is_hash = |hash: &&str| hash.len() == 8 && hash.bytes().all(|c| c.is_ascii_hexdigit());
    u32::from_str_radix(file["module"].as_str().filter(is_hash)?, 16).ok()
}

impl Plan {
    fn header(&self) -> Value {
        let module = format!("{:08x}", self.module);
        let mut header = json!({ "live": VERSION, "module": module, "seed": self.seed });
        let members = match &self.origin {
            Origin::New { servers } => vec![("servers", json!(servers))],
            Origin::Scenario(scenario) => vec![("scenario", json!(scenario.id))],
            Origin::Run { test, only, faults, from } => vec![
                ("test", json!(test)),
                ("only", json!(only)),
                ("faults", json!(faults)),
                ("from", json!(from)),
            ],
        };
        for (name, value) in members.into_iter().filter(|(_, value)| !value.is_null()) {
            header[name] = value;
        }
        header["end"] = self.end.into();
        header
    }

    /// The file, with a line for each action.
    pub fn to_file(&self) -> String {
        let lines = self.deeds.iter().map(|deed| {
            let mut action = json!({ "at": deed.at, "do": deed.line });
            if let Some(leader) = deed.leader {
                action["leader"] = leader.into();
            }
            if let Some(message) = deed.message {
                action["message"] = message.to_string().into();
            }
            format!("\n{action}")
        });
        let (header, lines) = (self.header().to_string(), lines.collect::<Vec<_>>().join(","));
        format!("{},\"actions\":[{lines}\n]}}\n", &header[..header.len() - 1])
    }

    /// The part of a link after `#own-raft&`. Each step has the line, the leader and the message.
    pub fn to_link(&self) -> String {
        let steps = self.deeds.iter().map(|deed| {
            let leader = deed.leader.map_or(String::new(), |leader| leader.to_string());
            let lines = [deed.line.clone(), leader].into_iter();
            (deed.at, None, lines.chain(deed.message.map(|route| route.to_string())).collect())
        });
        format!("{MARK}{}", pack(&self.header(), steps))
    }

    /// Reads a file, or a text with a link in it.
    pub fn read(text: &str) -> Result<Self> {
        let file = unpacked(text)?;
        let version = file["live"].as_u64().ok_or_else(|| wrong("live"))?;
        ensure(version == VERSION, || {
            LiveError::new(words::OTHER_VERSION).with("found", &version).with("version", &VERSION)
        })?;
        let module = hash_in(&file).ok_or_else(|| wrong("module"))?;
        let seed = file["seed"].as_u64().ok_or_else(|| wrong("seed"))?;
        let mut plan = Self::new(module, seed, origin(&file)?)?;
        let actions = file["actions"].as_array().ok_or_else(|| wrong("actions"))?;
        ensure(actions.len() <= ACTIONS_MAX, || {
            LiveError::new(words::MANY_ACTIONS).with("most", &ACTIONS_MAX)
        })?;
        for (position, action) in actions.iter().enumerate() {
            let earliest = plan.deeds.last().map_or(0, |deed| deed.at);
            plan.deeds.push(deed(action, position, earliest)?);
        }
        let last = plan.deeds.last().map(|deed| deed.at);
        let usual = last.map(|last| TIME_MAX.min(last + AFTER_LAST));
        let end = optional(&file["end"], "end", time)?.or(usual);
        plan.end = [end, last].into_iter().flatten().fold(plan.end, u64::max);
        Ok(plan)
    }
}

/// The content of a file or a link.
fn unpacked(text: &str) -> Result<Value> {
    ensure(text.len() <= FILE_MAX, || LiveError::new(words::LONG_FILE).with("most", &FILE_MAX))?;
    let text = text.trim_end();
    let no_file = || LiveError::new(words::NO_FILE);
    if text.trim_start().starts_with('{') {
        // The first line of a trace has `"live":true`.
        let after = text.split_once("\"live\"").ok_or_else(no_file)?.1;
        ensure(!after.trim_start_matches([':', ' ']).starts_with("true"), no_file)?;
        return serde_json::from_str(text).map_err(|error| {
            LiveError::new(words::NO_JSON)
                .with("line", &error.line())
                .with("column", &error.column())
        });
    }
    let code = text.split_once(MARK).ok_or_else(no_file)?.1;
    let is_end = |c: char| !c.is_ascii_alphanumeric() && c != '-' && c != '_';
    let (mut file, steps) = unpack(code.split(is_end).next().unwrap_or_default())?;
    let actions = steps.iter().map(|step| {
        let lines = &step["do"];
        let leader = lines[1].as_str().and_then(|leader| leader.parse::<u32>().ok());
        json!({ "at": step["at"], "do": lines[0], "leader": leader, "message": lines[2] })
    });
    file.as_object_mut().ok_or_else(no_file)?.insert("actions".to_owned(), actions.collect());
    Ok(file)
}

fn origin(file: &Value) -> Result<Origin> {
    if let Some(id) = optional(&file["scenario"], "scenario", Value::as_str)? {
        return Ok(Origin::Scenario(Scenario::named(id)?));
    }
    let string = |value: &Value| value.as_str().map(str::to_owned);
    let Some(test) = optional(&file["test"], "test", string)? else {
        return Ok(Origin::New {
            servers: small(&file["servers"]).ok_or_else(|| wrong("servers"))?,
        });
    };
    Ok(Origin::Run {
        test,
        only: optional(&file["only"], "only", |only| {
            only.as_array()?.iter().map(string).collect()
        })?,
        faults: optional(&file["faults"], "faults", string)?,
        from: time(&file["from"]).ok_or_else(|| wrong("from"))?,
    })
}

fn deed(action: &Value, position: usize, earliest: u64) -> Result<Deed> {
    let place = |name: &str| format!("actions[{position}].{name}");
    let at = time(&action["at"]).ok_or_else(|| wrong(&place("at")))?;
    ensure(at >= earliest, || {
        LiveError::new(words::OUT_OF_ORDER).with("place", &place("at")).with("before", &earliest)
    })?;
    let line = action["do"].as_str().ok_or_else(|| wrong(&place("do")))?;
    offer::check_line(line).map_err(|reason| {
        let mut error = LiveError::new(words::BAD_ACTION).with("place", &place("do"));
        let (code, sentence) = (reason.statement.code, reason.statement.sentence);
        let facts = &mut error.statement.sentence.facts;
        facts.push(("reason", Fact::Other { code, template: sentence.template }));
        facts.extend(sentence.facts);
        error
    })?;
    let route = |message: &Value| Route::read(message.as_str()?);
    Ok(Deed {
        at,
        line: line.to_owned(),
        leader: optional(&action["leader"], &place("leader"), small)?,
        message: optional(&action["message"], &place("message"), route)?,
    })
}

fn optional<'a, T>(
    value: &'a Value,
    place: &str,
    read: impl FnOnce(&'a Value) -> Option<T>,
) -> Result<Option<T>> {
    if value.is_null() { Ok(None) } else { read(value).map(Some).ok_or_else(|| wrong(place)) }
}

fn time(value: &Value) -> Option<u64> {
    value.as_u64().filter(|time| *time <= TIME_MAX)
}

fn small(value: &Value) -> Option<u32> {
    value.as_u64()?.try_into().ok()
}

fn wrong(place: &str) -> LiveError {
    LiveError::new(words::BAD_MEMBER).with("place", &place)
}
