//! A request as serde's data. The entry with a session rule is a Get with a read mode of its own, so
//! that an earlier release cannot decode it. See `session_rule.rs`.

use super::command::{Request, WireMode};
use crate::types::{ClientId, RequestNumber};
use serde::{Serialize, Serializer};

/// The first variant of `Command`.
#[derive(Serialize)]
#[serde(rename = "Command")]
enum RuleCommand<'a> {
    Get { key: &'a str, via: WireMode },
}

#[derive(Serialize)]
#[serde(rename = "Request")]
struct WireRequest<C> {
    client: ClientId,
    number: RequestNumber,
    command: C,
}

impl Serialize for Request {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Self { client, number, ref command } = *self;
        if self.session_rule().is_none() {
            return WireRequest { client, number, command }.serialize(serializer);
        }
        let command = RuleCommand::Get { key: command.key(), via: WireMode::SessionRule };
        WireRequest { client, number, command }.serialize(serializer)
    }
}
