//! `/status`, and the changes at `/members/ID` and `/leader`.

use super::bodies::Bodies;
use super::reply::{self, Refusal, Reply};
use crate::handle::Handle;
use crate::status::Status;
use hyper::body::Incoming;
use hyper::{Method, Request, StatusCode};
use kvraft_engine::types::NodeId;
use kvraft_replica::Seat;
use kvraft_replica::address::Address;
use kvraft_replica::{Change, Member};
use serde::Deserialize;
use serde_json::json;

/// The path up to the id.
pub const PREFIX: &str = "/members/";

/// The body that adds a server.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Added {
    raft: String,
    http: String,
    replaces: Option<u32>,
}

pub fn status(status: &Status) -> Reply {
    let seat = |Seat { member, is_voter, matched, .. }: &Seat| {
        let Member { id, raft, http, .. } = member;
        json!({ "id": id, "raft": raft, "http": http, "voter": is_voter, "matched": matched })
    };
    reply::json(&json!({
        "id": status.id,
        "cluster": status.cluster,
        "process": std::process::id(),
        "role": status.role,
        "term": status.term,
        "leader": status.leader,
        "last": status.last.index,
        "last_term": status.last.term,
        "commit": status.commit,
        "applied": status.applied,
        "snapshot": status.snapshot,
        "keys": status.keys,
        "bytes": status.bytes,
        "quota": status.quota,
        "problem": status.problem,
        "members": status.members.iter().map(seat).collect::<Vec<_>>(),
    }))
}

/// The change that a request for `/members/ID` asks for.
pub async fn of_member(
    bodies: &Bodies,
    request: &mut Request<Incoming>,
) -> Result<Change, Refusal> {
    let id = server(request.uri().path().strip_prefix(PREFIX).unwrap_or_default())?;
    match *request.method() {
        Method::DELETE => return Ok(Change::Remove(id)),
        Method::PUT => {}
        _ => return Err(Refusal::method("PUT, DELETE")),
    }
    let (body, _) = bodies.text(request).await?;
    let Added { raft, http, replaces } = serde_json::from_str(&body).map_err(|error| {
        let message = format!(r#"Expected {{"raft":"HOST:PORT","http":"HOST:PORT"}}: {error}."#);
        Refusal::bad("bad-member", message)
    })?;
    let address = |text| Address::to_reach(text).map_err(|why| Refusal::bad("bad-member", why));
    let new = Member::new(id, address(&raft)?.to_string(), address(&http)?.to_string());
    Ok(match replaces {
        Some(old) => Change::Replace { old: NodeId(old), new },
        None => Change::Add(new),
    })
}

/// The change that a request for `/leader` asks for.
pub async fn of_leader(
    bodies: &Bodies,
    request: &mut Request<Incoming>,
) -> Result<Change, Refusal> {
    if request.method() != Method::PUT {
        return Err(Refusal::method("PUT"));
    }
    let (body, _) = bodies.text(request).await?;
    server(body.trim()).map(Change::Transfer)
}

pub async fn make(handle: &Handle, change: Change) -> Result<Reply, Refusal> {
    handle.change(change).await?;
    Ok(reply::empty(StatusCode::NO_CONTENT))
}

fn server(id: &str) -> Result<NodeId, Refusal> {
    let id = id.parse().ok().filter(|id| *id > 0).map(NodeId);
    id.ok_or_else(|| Refusal::bad("bad-member", "The id of a server is a whole number from 1."))
}
