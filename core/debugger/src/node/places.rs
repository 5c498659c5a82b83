//! The places in its source that a node names for one input.

use super::failure::{Result, clipped};
use super::json::{List, Quoted};
use super::member::Member;
use crate::evidence::Variable;
use std::fmt::Write;

/// The number of characters that the trace keeps of a place or of the name of a function.
const TEXT_MAX: usize = 300;

/// The number of assignments to one variable that the trace keeps. They are the last ones.
const WRITES_MAX: usize = 16;

/// The members `at`, `in` and `wrote` of an output as JSON, each after a comma. Empty if it has none.
pub fn read(line: Member<'_, '_>) -> Result<String> {
    let text = |member: Member<'_, '_>| Ok(Quoted(&clipped(&member.text()?, TEXT_MAX)).to_string());
    let mut json = String::new();
    for name in ["at", "in"] {
        if let Some(text) = line.get(name).optional(text)? {
            let _ = write!(json, r#","{name}":{text}"#);
        }
    }
    let wrote = line.get("wrote");
    if wrote.is_null() {
        return Ok(json);
    }
    let keys: Vec<_> = Variable::ALL.iter().map(|variable| variable.key()).collect();
    wrote.only(&keys)?;
    let mut lists = Vec::new();
    for key in keys.into_iter().filter(|key| !wrote.get(key).is_null()) {
        let member = wrote.get(key);
        let places = text(member).map(|place| vec![place]).or_else(|_| member.list(text))?;
        let last = &places[places.len().saturating_sub(WRITES_MAX)..];
        lists.push(format!(r#""{key}":{}"#, List(last)));
    }
    if !lists.is_empty() {
        let _ = write!(json, r#","wrote":{{{}}}"#, lists.join(","));
    }
    Ok(json)
}
