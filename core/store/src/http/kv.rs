//! `/kv/KEY`: a request becomes a call, and its answer a response.

use super::bodies::{self, Bodies};
use super::conditions::Conditions;
use super::metrics::Counters;
use super::reply::{self, Refusal, Reply};
use crate::call::{Call, Caller, Condition, Done, Trouble};
use crate::handle::Handle;
use hyper::body::Incoming;
use hyper::header::{self, HeaderName, HeaderValue};
use hyper::{HeaderMap, Method, Request, StatusCode, Uri};
use kvraft_engine::kv::{Answer, Command, KEY_MAX, Text};
use kvraft_replica::transit::Transit;
use percent_encoding::percent_decode_str;
use sha2::{Digest, Sha256};
use std::sync::Arc;
use std::time::Instant;

/// The path up to the key.
pub const PREFIX: &str = "/kv/";

/// The headers with which a write takes effect once, however often it is retried.
pub static CLIENT: HeaderName = HeaderName::from_static("kvraft-client");
pub static NUMBER: HeaderName = HeaderName::from_static("kvraft-number");

/// How often a write with a list of tags is tried while its key keeps changing.
const ATTEMPTS_MAX: usize = 100;

pub async fn answer(
    handle: &Handle,
    bodies: &Bodies,
    counters: &Counters,
    request: &mut Request<Incoming>,
) -> Result<Reply, Refusal> {
    let key = key(request.uri())?;
    let (command, _room) = match *request.method() {
        Method::GET | Method::HEAD => (Command::get(key), None),
        Method::DELETE => (Command::Delete { key }, None),
        Method::PUT => {
            let (value, room) = bodies.text(request).await?;
            (Command::Put { key, value }, Some(room))
        }
        Method::POST => {
            let (value, room) = bodies.text(request).await?;
            (Command::Append { key, value }, Some(room))
        }
        _ => return Err(Refusal::method("GET, HEAD, PUT, POST, DELETE")),
    };
    let (headers, verb) = (request.headers(), command.verb());
    let (call, conditions) = (Call::new(command), Conditions::of(headers));
    let began = Instant::now();
    let done = if call.is_read() {
        handle.call(call).await
    } else {
        conditions.validate()?;
        write(handle, call.by(caller(headers)?), &conditions).await
    };
    counters.count_call(verb, began.elapsed());
    response(done?, &conditions, &handle.server.transit)
}

/// Conditions that the store does not have are tested on the key's version, and the write then
/// requires that version.
async fn write(handle: &Handle, call: Call, conditions: &Conditions) -> Result<Done, Trouble> {
    if conditions.are_missing() || conditions.as_one().is_some() {
        return handle.call(call.only_if(conditions.as_one())).await;
    }
    let mut version = handle.call(Call::new(Command::get(call.command.key()))).await?.version;
    // A caller's number is used up by its first attempt.
    for _ in 0..if call.caller.is_some() { 1 } else { ATTEMPTS_MAX } {
        let condition = match version {
            // No key has version 0. The call is still made, so that a retry gets its first answer.
            _ if !conditions.hold(version) => Condition::Version(0),
            0 => Condition::Missing,
            _ => Condition::Version(version),
        };
        let done = handle.call(call.clone().only_if(Some(condition))).await?;
        if !matches!(done.answer, Answer::WrongVersion { actual } if conditions.hold(actual)) {
            return Ok(done);
        }
        version = done.version;
    }
    let why = "the key changed while the condition was tested; nothing was done, make a new write";
    Err(Trouble::Invalid(why.into()))
}

fn key(uri: &Uri) -> Result<Text, Refusal> {
    if uri.query().is_some() {
        return Err(Refusal::bad("bad-key", "There are no parameters; write ? in a key as %3F."));
    }
    let key = percent_decode_str(uri.path().strip_prefix(PREFIX).unwrap_or_default());
    let key = key.decode_utf8().map_err(|_| Refusal::bad("bad-key", "The key is not UTF-8."))?;
    match key.len() {
        0 => Err(Refusal::bad("bad-key", "The key is empty; the path is /kv/KEY.")),
        1..=KEY_MAX => Ok(key.into()),
        bytes => {
            let message = format!("The key has {bytes} bytes; at most {KEY_MAX} are allowed.");
            Err(Refusal::new(StatusCode::URI_TOO_LONG, "key-too-long", message))
        }
    }
}

/// The value of a header that may be there once.
fn one<'a>(headers: &'a HeaderMap, name: &HeaderName) -> Result<Option<&'a [u8]>, Refusal> {
    let mut values = headers.get_all(name).iter();
    match (values.next(), values.next()) {
        (value, None) => Ok(value.map(HeaderValue::as_bytes)),
        (_, Some(_)) => Err(Refusal::bad("bad-header", format!("Send `{name}` only once."))),
    }
}

fn number(digits: &[u8]) -> Option<u64> {
    std::str::from_utf8(digits).ok()?.parse().ok()
}

fn caller(headers: &HeaderMap) -> Result<Option<Caller>, Refusal> {
    match (one(headers, &CLIENT)?, one(headers, &NUMBER)?.map(number)) {
        (None, None) => Ok(None),
        (Some(name @ [_, ..]), Some(Some(write @ 1..))) => {
            Ok(Some(Caller { client: client(name), number: write }))
        }
        _ => Err(Refusal::bad(
            "bad-header",
            "Send both `Kvraft-Client`, a name of your choice, and `Kvraft-Number`, from 1.",
        )),
    }
}

/// The id for a name. Only the plain spelling of a number is that number: `07` is not `7`.
fn client(name: &[u8]) -> u64 {
    let plain = number(name).filter(|_| matches!(name, [b'0'] | [b'1'..=b'9', ..]));
    plain
        .unwrap_or_else(|| Sha256::digest(name).iter().fold(0, |all, it| all << 8 | u64::from(*it)))
}

fn response(done: Done, conditions: &Conditions, transit: &Transit) -> Result<Reply, Refusal> {
    let Done { answer, version: actual, .. } = done;
    let mut reply = match answer {
        Answer::Ok => reply::empty(StatusCode::NO_CONTENT),
        Answer::Value(_) if !conditions.is_matched(actual) => wrong_version(actual),
        Answer::Value(_) if conditions.is_excluded(actual) => reply::not_modified(),
        Answer::Value(value) | Answer::Versioned { value, .. } => {
            let room = transit.share(&value).ok_or_else(bodies::no_room)?;
            reply::content(
                "text/plain; charset=utf-8",
                reply::within(room, Arc::<[u8]>::from(Arc::<str>::from(value))),
            )
        }
        Answer::NoKey => {
            return Err(Refusal::new(StatusCode::NOT_FOUND, "no-key", "The key does not exist."));
        }
        Answer::ValueTooLong => return Err(bodies::too_long()),
        Answer::WrongVersion { .. } | Answer::CasFailed { .. } | Answer::Maybe => {
            wrong_version(actual)
        }
    };
    if actual > 0 {
        let tag = HeaderValue::try_from(format!("\"{actual}\"")).expect("it is ASCII");
        reply.headers_mut().insert(header::ETAG, tag);
    }
    Ok(reply)
}

fn wrong_version(actual: u64) -> Reply {
    let message = match actual {
        0 => "The key does not exist; nothing was done.".to_owned(),
        _ => format!("The key has version {actual}; nothing was done."),
    };
    Refusal::new(StatusCode::PRECONDITION_FAILED, "wrong-version", message).reply()
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    #[test]
    fn each_spelling_of_a_number_is_another_client() {
        let id = |name| {
            let headers = [(&CLIENT, name), (&NUMBER, "1")]
                .map(|(header, value)| (header.clone(), HeaderValue::from_static(value)));
            caller(&headers.into_iter().collect()).expect("it is allowed").expect("a name").client
        };
        let names = ["7", "07", "007", "+7", "+07", "0", "00", "+0", "7a", "18446744073709551623"];
        assert_eq!(BTreeSet::from(names.map(id)).len(), names.len());
        assert_eq!(["0", "7", "18446744073709551615"].map(id), [0, 7, u64::MAX]);
    }
}
