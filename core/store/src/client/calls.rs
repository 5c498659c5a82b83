//! Makes calls and changes, and retries them at one server after the other. Every write names its
//! client and number, so it takes effect once.

use super::remote::{self, Remote};
use crate::config::Config;
use crate::http::list::{self, Page};
use crate::http::{conditions, kv, members};
use bytes::Bytes;
use hyper::body::Incoming;
use hyper::header::{self, HeaderValue};
use hyper::{Method, Request, Response, StatusCode};
use kvraft_engine::kv::{Answer, Command, ReadMode, Text};
use kvraft_replica::{Change, Member};
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use serde_json::json;
use std::hash::{BuildHasher, RandomState};
use std::time::Duration;
use tokio::time::{self, Instant};

/// How long the first attempts of a call wait. It doubles after each round of the servers.
const PATIENCE: Duration = Duration::from_secs(1);

/// The pause after a round in which no server could help.
const PAUSE: Duration = Duration::from_millis(50);

/// A little more than a server takes to give up a change.
const CHANGE_TIMEOUT: Duration = Duration::from_secs(70);

/// Why a call or a change has no answer, with a sentence for the user.
#[derive(Debug)]
pub enum Failure {
    /// Not done, because it is not allowed.
    Refused(String),
    /// Not done, because the secret is missing or wrong.
    Denied(String),
    /// Not done, because no server with a leader was reached.
    Unavailable(String),
    /// It may have been done, or may be done later.
    Unknown(String),
}

pub struct Client {
    servers: Vec<Remote>,
    /// The position of the server that is asked first.
    at: usize,
    timeout: Duration,
    /// Whether it also keeps trying while no server runs.
    pub waits_for_start: bool,
    id: u64,
    /// The number of the latest write.
    number: u64,
}

impl Client {
    /// A client that gives up a call after `timeout`.
    pub fn new(config: &Config, timeout: Duration) -> Self {
        let servers = config.servers.iter().map(|it| Remote::new(config, &it.http)).collect();
        Self { servers, at: 0, timeout, waits_for_start: false, id: new_id(), number: 0 }
    }

    pub fn use_servers_of(&mut self, config: &Config) {
        *self = Self { waits_for_start: self.waits_for_start, ..Self::new(config, self.timeout) };
    }

    pub async fn call(&mut self, command: &Command) -> Result<Answer, Failure> {
        let deadline = Instant::now() + self.timeout;
        let (method, value, version) = match command {
            Command::OpenSession => return Ok(Answer::Ok),
            Command::Get { key, via } => {
                return Ok(match self.read(key, deadline).await? {
                    None => Answer::NoKey,
                    Some((value, version)) if *via == ReadMode::Version => {
                        Answer::Versioned { value, version }
                    }
                    Some((value, _)) => Answer::Value(value),
                });
            }
            Command::Cas { key, expected, new } => {
                return self.swap(key, expected, new, deadline).await;
            }
            Command::Put { value, .. } => (Method::PUT, &**value, None),
            Command::PutAt { value, version, .. } => (Method::PUT, &**value, Some(*version)),
            Command::Append { value, .. } => (Method::POST, &**value, None),
            Command::Delete { .. } => (Method::DELETE, "", None),
        };
        self.write(on_key(method, command.key(), value, version), deadline).await
    }

    pub async fn change(&mut self, change: &Change) -> Result<(), Failure> {
        let path = |id: u32| format!("{}{id}", members::PREFIX);
        let add = |Member { id, raft, http, .. }: &Member, old: Option<u32>| {
            let body = json!({ "raft": raft, "http": http, "replaces": old });
            request(Method::PUT, &path(id.0), &body.to_string())
        };
        let request = match change {
            Change::Add(new) => add(new, None),
            Change::Replace { old, new } => add(new, Some(old.0)),
            Change::Remove(id) => request(Method::DELETE, &path(id.0), ""),
            Change::Transfer(id) => request(Method::PUT, "/leader", &id.0.to_string()),
            _ => return Err(Failure::Refused(format!("HTTP has no request for {change:?}."))),
        };
        // A change may take long, so a read first finds a server that is in touch with a leader.
        self.read("-", Instant::now() + self.timeout).await?;
        let deadline = Instant::now() + self.timeout.max(CHANGE_TIMEOUT);
        let response = self.retry(&request, deadline, CHANGE_TIMEOUT).await?;
        if response.status().is_success() { Ok(()) } else { Err(refused(&response)) }
    }

    /// A page whose keys fit into a response, even if all their bytes are escaped.
    pub async fn list(&mut self, prefix: &str, after: Option<&str>) -> Result<Page, Failure> {
        let encoded = |text| utf8_percent_encode(text, NON_ALPHANUMERIC);
        let after = after.map_or_default(|key| format!("&after={}", encoded(key)));
        let request = remote::get(&format!("/kv?limit=300&prefix={}{after}", encoded(prefix)));
        let response = self.retry(&request, Instant::now() + self.timeout, PATIENCE).await?;
        serde_json::from_slice(response.body()).map_err(|_| refused(&response))
    }

    /// The bytes of a backup, as they arrive.
    pub async fn backup(&mut self) -> Result<Incoming, Failure> {
        // A list finds a server whose own store is up to date.
        self.list("-", None).await?;
        let server = &mut self.servers[self.at];
        let why = match server.open(&remote::get("/backup"), Instant::now() + self.timeout).await {
            Ok(response) if response.status().is_success() => return Ok(response.into_body()),
            Ok(response) => format!("HTTP status {}", response.status()),
            Err(silence) => silence.why,
        };
        Err(Failure::Unavailable(format!(
            "Nothing was saved; try again. {}: {why}.",
            server.address
        )))
    }

    /// The value and its version, if the key exists.
    async fn read(&mut self, key: &str, deadline: Instant) -> Result<Option<(Text, u64)>, Failure> {
        let response = self.retry(&on_key(Method::GET, key, "", None), deadline, PATIENCE).await?;
        match (response.status(), std::str::from_utf8(response.body())) {
            (StatusCode::OK, Ok(value)) => Ok(Some((value.into(), version_of(&response)))),
            (StatusCode::NOT_FOUND, _) => Ok(None),
            _ => Err(refused(&response)),
        }
    }

    /// Compare-and-set by value. Versions never repeat, so a key that still has the version of the
    /// read still has its value.
    async fn swap(
        &mut self,
        key: &str,
        expected: &str,
        new: &str,
        deadline: Instant,
    ) -> Result<Answer, Failure> {
        loop {
            let Some((actual, version)) = self.read(key, deadline).await? else {
                return Ok(Answer::NoKey);
            };
            if *actual != *expected {
                return Ok(Answer::CasFailed { actual });
            }
            let answer = self.write(on_key(Method::PUT, key, new, Some(version)), deadline).await?;
            if !matches!(answer, Answer::WrongVersion { .. } | Answer::NoKey) {
                return Ok(answer);
            }
        }
    }

    async fn write(
        &mut self,
        mut request: Request<Bytes>,
        deadline: Instant,
    ) -> Result<Answer, Failure> {
        loop {
            self.number += 1;
            request.headers_mut().insert(&kv::CLIENT, self.id.into());
            request.headers_mut().insert(&kv::NUMBER, self.number.into());
            let response = self.retry(&request, deadline, PATIENCE).await?;
            return match response.status() {
                StatusCode::NO_CONTENT => Ok(Answer::Ok),
                StatusCode::NOT_FOUND => Ok(Answer::NoKey),
                StatusCode::PAYLOAD_TOO_LARGE => Ok(Answer::ValueTooLong),
                StatusCode::PRECONDITION_FAILED => match version_of(&response) {
                    0 => Ok(Answer::NoKey),
                    actual => Ok(Answer::WrongVersion { actual }),
                },
                _ if remote::refusal(&response).is_some_and(|(code, _)| code == "no-session") => {
                    (self.id, self.number) = (new_id(), 0);
                    continue;
                }
                _ => Err(refused(&response)),
            };
        }
    }

    /// The first response that settles the request.
    async fn retry(
        &mut self,
        request: &Request<Bytes>,
        deadline: Instant,
        mut patience: Duration,
    ) -> Result<Response<Bytes>, Failure> {
        let is_write = request.method() != Method::GET;
        let (mut may_be_done, mut is_any_running) = (false, false);
        let mut reasons = vec![String::new(); self.servers.len()];
        'rounds: loop {
            for _ in 0..self.servers.len() {
                let left = deadline.saturating_duration_since(Instant::now());
                if left.is_zero() {
                    break 'rounds;
                }
                let server = &mut self.servers[self.at];
                let why = match judge(server.ask(request, patience.min(left)).await) {
                    Attempt::Settled(response) => return Ok(response),
                    Attempt::Rejected(response) if !may_be_done => return Ok(response),
                    Attempt::Rejected(response) => remote::refusal(&response).unwrap_or_default().1,
                    Attempt::Absent(why) => why,
                    Attempt::Failed { why, is_open } => {
                        is_any_running = true;
                        may_be_done |= is_open && is_write;
                        why
                    }
                };
                reasons[self.at] = format!("{}: {}", server.address, why.trim_end_matches('.'));
                self.at = (self.at + 1) % self.servers.len();
            }
            if !is_any_running && !self.waits_for_start {
                break;
            }
            if is_any_running {
                patience = (patience * 2).min(CHANGE_TIMEOUT);
            }
            time::sleep(PAUSE).await;
        }
        reasons.retain(|reason| !reason.is_empty());
        let reasons = reasons.join("; ");
        Err(if may_be_done {
            Failure::Unknown(format!(
                "The outcome is unknown: it may still take effect. {reasons}."
            ))
        } else if is_any_running {
            Failure::Unavailable(format!("No leader was reached; nothing was done. {reasons}."))
        } else {
            Failure::Unavailable(format!("No server was reached; nothing was done. {reasons}."))
        })
    }
}

/// What one attempt has shown.
enum Attempt {
    /// The store has answered. The answer is the same for all attempts.
    Settled(Response<Bytes>),
    /// This attempt was refused for good, which says nothing about earlier ones.
    Rejected(Response<Bytes>),
    /// No server of the cluster is at the address.
    Absent(String),
    /// Another attempt may succeed. This one `is_open` if it may still take effect.
    Failed { why: String, is_open: bool },
}

fn judge(outcome: Result<Response<Bytes>, remote::Silence>) -> Attempt {
    let response = match outcome {
        Ok(response) => response,
        Err(silence) if !silence.was_sent => return Attempt::Absent(silence.why),
        Err(silence) => return Attempt::Failed { why: silence.why, is_open: true },
    };
    let status = response.status();
    let is_ours = version_of(&response) > 0 || response.headers().contains_key(&list::INDEX);
    if status == StatusCode::NO_CONTENT || (status.is_success() && is_ours) {
        return Attempt::Settled(response);
    }
    let Some((code, _)) = remote::refusal(&response) else {
        let why = format!("HTTP status {status}, not from a server of kvraft-lab");
        // A proxy may fail after it has passed the request on.
        let is_open = status.is_server_error();
        return if is_open { Attempt::Failed { why, is_open } } else { Attempt::Absent(why) };
    };
    match code.as_str() {
        "no-key" | "wrong-version" | "value-too-long" | "not-allowed" | "not-caught-up" => {
            Attempt::Settled(response)
        }
        "over-quota" => Attempt::Rejected(response),
        "other-cluster" => Attempt::Absent("a server of another cluster".to_owned()),
        _ if status.is_server_error() || status == StatusCode::REQUEST_TIMEOUT => {
            Attempt::Failed { why: code.replace('-', " "), is_open: code == "unknown-outcome" }
        }
        _ => Attempt::Rejected(response),
    }
}

fn refused(response: &Response<Bytes>) -> Failure {
    if response.status() == StatusCode::UNAUTHORIZED {
        return Failure::Denied(DENIED.to_owned());
    }
    let unexpected = || format!("Unexpected HTTP status {}.", response.status());
    Failure::Refused(remote::refusal(response).map_or_else(unexpected, |(_, message)| message))
}

pub const DENIED: &str =
    "The secret is missing or wrong. Name its file as `secret_file`, or set KVRAFT_STORE_SECRET.";

fn request(method: Method, path: &str, body: &str) -> Request<Bytes> {
    let body = Bytes::copy_from_slice(body.as_bytes());
    Request::builder().method(method).uri(path).body(body).expect("the path is encoded")
}

/// A request for a key. `version` is the one that it must have; 0 if it must be missing.
fn on_key(method: Method, key: &str, value: &str, version: Option<u64>) -> Request<Bytes> {
    let path = format!("{}{}", kv::PREFIX, utf8_percent_encode(key, NON_ALPHANUMERIC));
    let mut request = request(method, &path, value);
    request.headers_mut().extend(version.map(|version| match version {
        0 => (header::IF_NONE_MATCH, HeaderValue::from_static("*")),
        _ => (header::IF_MATCH, format!("\"{version}\"").try_into().expect("it is ASCII")),
    }));
    request
}

fn version_of(response: &Response<Bytes>) -> u64 {
    response
        .headers()
        .get(header::ETAG)
        .and_then(|tag| conditions::version(tag.as_bytes()))
        .unwrap_or(0)
}

fn new_id() -> u64 {
    RandomState::new().hash_one(std::process::id())
}
