//! The variables and fields of Figure 2, by the names that programs give them.

use super::object::{Member, Object};
use crate::evidence::entries::{Entries, EntryNumber};
use crate::evidence::error::ReadError;
use crate::evidence::record::{Content, Role, RoleMark, Rpc, State};
use crate::hash::fingerprint;

pub(super) const TERM: &[&str] = &["term", "currentterm", "curterm", "currterm"];
pub(super) const VOTE: &[&str] = &["vote", "votedfor", "votefor"];
pub(super) const COMMIT: &[&str] = &["commit", "commitindex", "commitidx"];
pub(super) const APPLIED: &[&str] = &["applied", "lastapplied"];
pub(super) const LOG: &[&str] = &["log", "logs"];

const SENDERS_TERM: &[&str] = &["term", "leaderterm", "candidateterm", "currentterm", "curterm"];
const GRANTED: &[&str] = &["votegranted", "success", "granted", "succeed", "issuccess", "ok"];
const PREV_INDEX: &[&str] = &["prevlogindex", "prelogindex", "prevlogidx", "previndex"];
const PREV_TERM: &[&str] = &["prevlogterm", "prelogterm", "prevterm"];
const LAST_INDEX: &[&str] = &["lastlogindex", "lastlogidx", "lastindex"];
const LAST_TERM: &[&str] = &["lastlogterm", "lastterm"];
const BASE_INDEX: &[&str] = &["base", "lastincludedindex", "lastincludeindex", "snapshotindex"];
const BASE_TERM: &[&str] = &["lastincludedterm", "lastincludeterm", "snapshotterm"];
const LEADER_COMMIT: &[&str] = &["leadercommit", "leadercommitindex", "commitindex", "commit"];

/// The variables of a `state` line, except the log.
pub(super) fn state(line: &Object<'_>) -> Result<State, ReadError> {
    let numbers = |names| line.read(names, |list| Ok(list.list(Member::number)?.into()));
    let vote = line.nullable(VOTE).map(|vote| if vote.is_null() { Ok(-1) } else { vote.number() });
    Ok(State {
        term: line.number(TERM)?,
        vote: vote.transpose()?,
        role: line.read(&["role", "state", "status"], role)?,
        commit: line.number(COMMIT)?,
        applied: line.number(APPLIED)?,
        last: line.number(&["last"])?,
        base: line.number(BASE_INDEX)?,
        log: None,
        next: numbers(&["next", "nextindex"])?,
        matched: numbers(&["match", "matchindex"])?,
        at: line.read(&["at"], Member::text)?.map(Into::into),
    })
}

fn role(member: Member<'_>) -> Result<RoleMark, ReadError> {
    if !member.json.starts_with('"') {
        return member.number().map(RoleMark::Numbered);
    }
    let name = member.text()?.to_ascii_lowercase();
    // A pre-candidate has neither raised its term nor voted.
    let known = [
        ("follow", Role::Follower),
        ("pre", Role::Follower),
        ("candidate", Role::Candidate),
        ("lead", Role::Leader),
    ];
    Ok(match known.iter().find(|(part, _)| name.contains(part)) {
        Some((_, role)) => RoleMark::Named(*role),
        // The meaning of any other name is learned like that of a number.
        None => RoleMark::Numbered((fingerprint(&name) >> 40).cast_signed()),
    })
}

/// An item of a log: a term, `"TERM:TEXT"`, or an object.
pub(super) fn entry(item: Member<'_>, entries: &mut Entries) -> Result<EntryNumber, ReadError> {
    match item.json.as_bytes().first() {
        Some(b'"') => {
            let both = item.text()?;
            let (term, text) = both.split_once(':').unwrap_or((&both, ""));
            Ok(entries.number(term.parse().ok(), text))
        }
        Some(b'{') => command(&item.object()?, entries),
        Some(b'n') => Ok(entries.number(None, "")),
        _ => Ok(entries.number(Some(item.number()?), "")),
    }
}

/// The entry that an object names by its term and its command.
pub(super) fn command(
    object: &Object<'_>,
    entries: &mut Entries,
) -> Result<EntryNumber, ReadError> {
    let text = object.get(&["text", "command", "cmd"]).map(Member::printed);
    Ok(entries.number(object.number(&["term"])?, &text.unwrap_or_default()))
}

/// The request with this name, such as `Raft.AppendEntries`.
pub(super) fn rpc(name: &str) -> Rpc {
    let name = name.to_ascii_lowercase().replace(['-', '_'], "");
    let known = [
        ("kv", Rpc::Other),
        ("put", Rpc::Other),
        ("reply", Rpc::Other),
        ("resp", Rpc::Other),
        ("prevote", Rpc::PreVote),
        ("vote", Rpc::Vote),
        ("snapshot", Rpc::Snapshot),
        ("append", Rpc::Append),
        ("heartbeat", Rpc::Append),
    ];
    known.iter().find(|(part, _)| name.contains(part)).map_or(Rpc::Other, |(_, rpc)| *rpc)
}

/// A field of a message. Its type is the program's choice, so another type is unknown, not wrong.
fn field(fields: &Object<'_>, names: &[&str]) -> Option<i64> {
    fields.get(names)?.number().ok()
}

/// The fields of a request.
pub(super) fn request(rpc: Rpc, fields: &Object<'_>, entries: &mut Entries) -> Content {
    let asks_first =
        |field: Member<'_>| field.json == "true" && field.name.to_ascii_lowercase().contains("pre");
    let rpc = if rpc == Rpc::Vote && fields.members().any(asks_first) { Rpc::PreVote } else { rpc };
    let (index, index_term) = match rpc {
        Rpc::Vote | Rpc::PreVote => (LAST_INDEX, LAST_TERM),
        Rpc::Append | Rpc::Other => (PREV_INDEX, PREV_TERM),
        Rpc::Snapshot => (BASE_INDEX, BASE_TERM),
    };
    let list = fields.nullable(&["entries", "logentries", "logs", "log"]).and_then(|list| {
        if list.is_null() { Some(Vec::new()) } else { list.list(|item| entry(item, entries)).ok() }
    });
    Content {
        rpc: Some(rpc),
        term: field(fields, SENDERS_TERM),
        is_granted: None,
        sender: field(fields, &["candidateid", "leaderid"]),
        index: field(fields, index),
        index_term: field(fields, index_term),
        commit: field(fields, LEADER_COMMIT),
        count: list.as_ref().and_then(|list| u32::try_from(list.len()).ok()),
        entries: list.map(Into::into),
        print: print(fields),
    }
}

/// The fields of a response.
pub(super) fn response(fields: &Object<'_>) -> Content {
    Content {
        term: field(fields, TERM),
        is_granted: fields.get(GRANTED).and_then(|granted| granted.truth().ok()),
        print: print(fields),
        ..Content::default()
    }
}

fn print(fields: &Object<'_>) -> u64 {
    let own = fields.members().filter(|field| !matches!(field.name, "t" | "m" | "e" | "to"));
    own.fold(0, |sum, field| sum.wrapping_add(fingerprint(&(field.name, field.json))))
}
