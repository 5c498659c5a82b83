//! How a condition names the calls that it is about.

use kvraft_engine::kv::Command;
use kvraft_engine::types::{ClientId, RequestNumber};

/// The verbs of the calls that a client can make.
pub const CALL_VERBS: &[&str] = &["get", "put", "append", "delete", "cas"];

/// The calls of one client that agree with each part that is given.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CallPattern {
    /// The client.
    pub client: ClientId,
    /// The number of the call, from 1.
    pub number: Option<RequestNumber>,
    /// One of [`CALL_VERBS`].
    pub verb: Option<&'static str>,
    /// The key.
    pub key: Option<String>,
    /// The value that the call writes or appends.
    pub value: Option<String>,
}

impl CallPattern {
    /// All calls of a client.
    pub fn of(client: ClientId) -> Self {
        Self { client, number: None, verb: None, key: None, value: None }
    }

    pub(super) fn matches(
        &self,
        client: ClientId,
        number: RequestNumber,
        command: &Command,
    ) -> bool {
        let writes =
            |value: &str| command.values().last().is_some_and(|it| it.with(|it| it == value));
        client == self.client
            && *command != Command::OpenSession
            && self.number.is_none_or(|wanted| wanted == number)
            && self.verb.is_none_or(|verb| verb == command.verb())
            && self.key.as_deref().is_none_or(|key| key == command.key())
            && self.value.as_deref().is_none_or(writes)
    }
}
