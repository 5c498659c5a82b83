//! The variables and fields of Figure 2, by the names that programs give them.

use super::object::{Member, Object};
use crate::read::error::{self, ReadError};
use crate::run::asides::{Aside, means_delete};
use crate::run::entries::{Entries, EntryNumber};
use crate::run::record::{Content, Role, RoleMark, Rpc, State};
use crate::run::source::Variable;
use crate::run::spellings::{
    APPLIED, BASE_INDEX, COMMIT, ENTRIES, GRANTED, TERM, VOTE, of_request, of_variable,
};
use kvraft_engine::hash::fingerprint;

/// Some programs write the largest signed number for "nobody" and for "no limit".
fn is_largest(member: Member<'_>) -> bool {
    member.json.parse() == Ok(i64::MAX)
}

pub(super) fn vote(member: Member<'_>) -> Result<i64, ReadError> {
    if member.is_null() || is_largest(member) { Ok(-1) } else { member.number() }
}

/// The variables of a `state` line, except the log.
pub(super) fn state(line: &Object<'_>) -> Result<State, ReadError> {
    let numbers = |names| -> Result<_, ReadError> {
        let item = |item| (!is_largest(item)).then(|| item.number()).transpose();
        let list = line.read(names, |list| list.list(item))?;
        Ok(list.and_then(|list| list.into_iter().collect()))
    };
    Ok(State {
        term: line.number(TERM)?,
        vote: line.nullable(VOTE).map(vote).transpose()?,
        role: line.read(of_variable(Variable::Role), role)?,
        commit: line.number(COMMIT)?,
        applied: line.number(APPLIED)?,
        last: line.number(&["last"])?,
        base: line.number(BASE_INDEX)?,
        log: None,
        next: numbers(of_variable(Variable::Next))?,
        matched: numbers(of_variable(Variable::Match))?,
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
            let term = Some(Member { json: term, ..item }).filter(|term| term.is_whole());
            Ok(entries.number(term.map(Member::number).transpose()?, text))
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
fn field(fields: &Object<'_>, names: &[&str]) -> Result<Option<i64>, ReadError> {
    fields.get(names).filter(|field| field.is_whole()).map(Member::number).transpose()
}

/// The fields of a request.
pub(super) fn request(
    rpc: Rpc,
    fields: &Object<'_>,
    entries: &mut Entries,
) -> Result<Content, ReadError> {
    // One handler may serve two kinds of request, which a flag tells apart.
    let has_flag = |word| {
        let is_it = |field: Member<'_>| field.name.to_ascii_lowercase().contains(word);
        fields.members().any(|field| field.json == "true" && is_it(field))
    };
    let rpc = if rpc == Rpc::Vote && has_flag("pre") { Rpc::PreVote } else { rpc };
    let rpc = if rpc == Rpc::Append && has_flag("snapshot") { Rpc::Snapshot } else { rpc };
    let [term, sender, commit, index, index_term] = of_request(rpc);
    let list = fields.nullable(ENTRIES).map(|list| {
        if list.is_null() { Ok(Vec::new()) } else { list.list(|item| entry(item, entries)) }
    });
    // Entries of another shape are unknown, too.
    let is_range = |code| [error::TOO_LARGE.code, error::NOT_SERVER.code].contains(&code);
    let list = list.filter(|list| list.as_ref().err().is_none_or(|wrong| is_range(wrong.code())));
    let list = list.transpose()?;
    Ok(Content {
        rpc: Some(rpc),
        term: field(fields, term)?,
        is_granted: None,
        sender: field(fields, sender).unwrap_or_default(),
        index: field(fields, index)?,
        index_term: field(fields, index_term)?,
        commit: field(fields, commit)?,
        count: list.as_ref().and_then(|list| u32::try_from(list.len()).ok()),
        entries: list.map(Into::into),
        print: print(fields),
    })
}

/// The index that the first entry of a request carries.
pub(super) fn first_index(fields: &Object<'_>) -> Option<i64> {
    let list = fields.get(ENTRIES).filter(|list| list.json.contains('{'))?;
    field(&list.list(Ok).ok()?.first()?.object().ok()?, &["index", "idx", "logindex"]).ok()?
}

/// What a client's request with this name writes; none if it names no key, or is a Get.
pub(super) fn write(name: &str, fields: &Object<'_>) -> Option<Aside> {
    let (key, value) = (fields.get(&["key"])?, fields.get(&["value", "val"]));
    let is_other =
        |one: &Member<'_>| one.name != key.name && value.is_none_or(|it| it.name != one.name);
    let method = name.rsplit('.').next().map(Into::into);
    let texts = fields.members().filter(is_other).filter_map(|one| one.text().ok());
    let words: Vec<_> = texts.chain(method).collect();
    words.iter().all(|word| !word.eq_ignore_ascii_case("get")).then(|| Aside::Request {
        key: key.printed().into(),
        value: value.map_or_default(Member::printed).into(),
        deletes: words.iter().any(|word| means_delete(word)),
    })
}

/// The fields of a response.
pub(super) fn response(fields: &Object<'_>) -> Result<Content, ReadError> {
    Ok(Content {
        term: field(fields, TERM)?,
        is_granted: fields.get(GRANTED).and_then(|granted| granted.truth().ok()),
        print: print(fields),
        ..Content::default()
    })
}

fn print(fields: &Object<'_>) -> u64 {
    let own = fields.members().filter(|field| !matches!(field.name, "t" | "m" | "e" | "to"));
    own.fold(0, |sum, field| sum.wrapping_add(fingerprint(&(field.name, field.json))))
}
