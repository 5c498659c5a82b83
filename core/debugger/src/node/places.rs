//! The places in its source that a node names for one input.

use super::failure::{Result, clipped};
use super::json::{List, Quoted};
use super::member::Member;
use crate::evidence::Variable;
use serde_json_borrow::Value as Json;

/// The number of characters that the trace keeps of a place or of the name of a function.
const TEXT_MAX: usize = 300;

/// The number of assignments to one variable that the trace keeps. They are the last ones.
const WRITES_MAX: usize = 16;

/// The number of files, and of lines in each, that the trace keeps of `ran`. They are the first ones.
const RAN_MAX: usize = 1000;

pub struct Places {
    /// The member `at` as JSON after a comma, or nothing.
    pub at: String,
    /// The same for `in` and `wrote`.
    pub path: String,
    pub ran: Ran,
}

/// The lines that ran in each file.
pub type Ran = Vec<(String, Vec<u64>)>;

impl Places {
    pub fn read(line: Member<'_, '_>) -> Result<Self> {
        let named = |name: &str| -> Result<_> {
            let text = line.get(name).optional(text)?;
            Ok(text.map_or_default(|text| format!(r#","{name}":{text}"#)))
        };
        Ok(Self {
            at: named("at")?,
            path: named("in")? + &line.get("wrote").optional(wrote)?.unwrap_or_default(),
            ran: line.get("ran").optional(ran)?.unwrap_or_default(),
        })
    }
}

fn text(member: Member<'_, '_>) -> Result<String> {
    Ok(Quoted(&clipped(&member.text()?, TEXT_MAX)).to_string())
}

fn ran(ran: Member<'_, '_>) -> Result<Ran> {
    let of_file = |file| {
        let mut lines = ran.get(file).list(|line| line.between(1, u32::MAX.into()))?;
        lines.truncate(RAN_MAX);
        Ok((clipped(file, TEXT_MAX), lines))
    };
    ran.object()?.keys().take(RAN_MAX).map(of_file).collect()
}

fn wrote(wrote: Member<'_, '_>) -> Result<String> {
    let keys: Vec<_> = Variable::ALL.iter().map(|variable| variable.key()).collect();
    wrote.only(&keys)?;
    let mut lists = Vec::new();
    for key in keys.into_iter().filter(|key| !wrote.get(key).is_null()) {
        let member = wrote.get(key);
        let places = if member.value.is_some_and(Json::is_string) {
            vec![text(member)?]
        } else {
            member.list(text)?
        };
        let last = &places[places.len().saturating_sub(WRITES_MAX)..];
        lists.push(format!(r#""{key}":{}"#, List(last)));
    }
    Ok(if lists.is_empty() {
        String::new()
    } else {
        format!(r#","wrote":{{{}}}"#, lists.join(","))
    })
}
