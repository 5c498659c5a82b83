//! A server's reply and the result of a call, as plain data.

use crate::write::SAFE_MAX;
use kvraft_engine::kv::{Answer, Reply};
use kvraft_engine::types::{ClientId, NodeId, RequestNumber};
use serde::{Deserialize, Serialize};
use tsify::Tsify;

/// What has become of a command:
///
/// - `ok`: the write is done.
/// - `value`: `text` is the value that was read.
/// - `failed`: the store has refused it, and nothing has changed. After a retry of a `putat`,
///   `ErrVersion` may come from your own first attempt; a `Clerk` reports that as `unknown`.
/// - `retry`: send the same request to another server. It may still be executed.
/// - `unknown`: it may or may not have been executed, and no retry will tell.
#[derive(Debug, Clone, Copy, Deserialize, Serialize, Tsify)]
#[serde(rename_all = "kebab-case")]
pub enum ReplyOutcome {
    Ok,
    Value,
    Failed,
    Retry,
    Unknown,
}

/// Why a command has neither the outcome `ok` nor `value`.
#[derive(Debug, Clone, Copy, Deserialize, Serialize, Tsify)]
#[expect(clippy::enum_variant_names, reason = "the names of the course")]
pub enum ReplyError {
    ErrNoKey,
    ErrCasFailed,
    ErrVersion,
    ErrValueTooLong,
    ErrWrongLeader,
    ErrOutdated,
    ErrNoSession,
    ErrMaybe,
    ErrTimeout,
}

/// The result of a call of a `Clerk`. Its outcome is never `retry`.
#[derive(Debug, Serialize, Tsify)]
pub struct CallResult {
    pub outcome: ReplyOutcome,
    /// Empty for `ok`, the value for `value`, and otherwise the error for people.
    pub text: String,
    #[tsify(optional)]
    pub error: Option<ReplyError>,
    /// The value that a `cas` has found instead of the expected one.
    #[tsify(optional)]
    pub actual: Option<String>,
    /// The version of the key, for a Get with `via: 'version'` and for `ErrVersion`.
    #[tsify(optional)]
    pub version: Option<u64>,
}

/// Send this to the client, and pass it unchanged to `receive` of its `Clerk`. The last five fields
/// are those of a `CallResult`.
#[derive(Debug, Deserialize, Serialize, Tsify)]
pub struct ServerReply {
    /// The server that replies.
    pub from: u32,
    pub client: u32,
    pub number: u64,
    /// With `retry`: the leader, if this server knows it.
    #[tsify(optional)]
    pub hint: Option<u32>,
    pub outcome: ReplyOutcome,
    pub text: String,
    #[tsify(optional)]
    pub error: Option<ReplyError>,
    #[tsify(optional)]
    pub actual: Option<String>,
    #[tsify(optional)]
    pub version: Option<u64>,
}

impl CallResult {
    fn new(outcome: ReplyOutcome, text: String, error: Option<ReplyError>) -> Self {
        Self { outcome, text, error, actual: None, version: None }
    }

    /// The result of a call that the Clerk has given up.
    pub fn timeout() -> Self {
        Self::new(ReplyOutcome::Unknown, "ErrTimeout".to_owned(), Some(ReplyError::ErrTimeout))
    }

    pub fn of(reply: &Reply) -> Self {
        use self::ReplyOutcome::{Failed, Ok, Retry, Unknown, Value};
        // Only a damaged snapshot has a higher version. It must not make `take_effects` fail.
        let safe = |version: u64| Some(version.min(SAFE_MAX));
        let error = |outcome, error| Self::new(outcome, reply.to_string(), Some(error));
        match reply {
            Reply::Executed(Answer::Ok) => Self::new(Ok, String::new(), None),
            Reply::Executed(Answer::Value(value)) => Self::new(Value, value.to_string(), None),
            Reply::Executed(Answer::Versioned { value, version }) => {
                Self { version: safe(*version), ..Self::new(Value, value.to_string(), None) }
            }
            Reply::Executed(Answer::NoKey) => error(Failed, ReplyError::ErrNoKey),
            Reply::Executed(Answer::CasFailed { actual }) => {
                Self { actual: Some(actual.to_string()), ..error(Failed, ReplyError::ErrCasFailed) }
            }
            Reply::Executed(Answer::WrongVersion { actual }) => {
                Self { version: safe(*actual), ..error(Failed, ReplyError::ErrVersion) }
            }
            Reply::Executed(Answer::ValueTooLong) => error(Failed, ReplyError::ErrValueTooLong),
            Reply::Executed(Answer::Maybe) => error(Unknown, ReplyError::ErrMaybe),
            Reply::WrongLeader { .. } => error(Retry, ReplyError::ErrWrongLeader),
            Reply::Timeout => error(Retry, ReplyError::ErrTimeout),
            Reply::Outdated => error(Unknown, ReplyError::ErrOutdated),
            Reply::NoSession => error(Unknown, ReplyError::ErrNoSession),
        }
    }
}

impl ServerReply {
    pub fn new(from: NodeId, client: ClientId, number: RequestNumber, reply: &Reply) -> Self {
        let CallResult { outcome, text, error, actual, version } = CallResult::of(reply);
        let hint = if let Reply::WrongLeader { hint } = reply { hint.map(|it| it.0) } else { None };
        let (from, client, number) = (from.0, client.0, number.0);
        Self { from, client, number, hint, outcome, text, error, actual, version }
    }

    /// The reply from which this was made; none if its fields contradict each other.
    pub fn reply(&self) -> Option<Reply> {
        use self::ReplyOutcome::{Failed, Ok, Retry, Unknown, Value};
        let value = || self.text.as_str().into();
        Some(Reply::Executed(match (self.outcome, self.error, self.version) {
            (Ok, None, None) => Answer::Ok,
            (Value, None, None) => Answer::Value(value()),
            (Value, None, Some(version)) => Answer::Versioned { value: value(), version },
            (Failed, Some(ReplyError::ErrNoKey), None) => Answer::NoKey,
            (Failed, Some(ReplyError::ErrCasFailed), None) => {
                Answer::CasFailed { actual: self.actual.as_deref()?.into() }
            }
            (Failed, Some(ReplyError::ErrVersion), Some(actual)) => Answer::WrongVersion { actual },
            (Failed, Some(ReplyError::ErrValueTooLong), None) => Answer::ValueTooLong,
            (Retry, Some(ReplyError::ErrWrongLeader), None) => {
                return Some(Reply::WrongLeader { hint: self.hint.map(NodeId) });
            }
            (Retry, Some(ReplyError::ErrTimeout), None) => return Some(Reply::Timeout),
            (Unknown, Some(ReplyError::ErrOutdated), None) => return Some(Reply::Outdated),
            (Unknown, Some(ReplyError::ErrNoSession), None) => return Some(Reply::NoSession),
            _ => return None,
        }))
    }
}
