//! What Go and the course's packages have printed about a failure.

use super::hint::{Hint, Spot};
use super::values;
use crate::finding::catalogue::complaint::VALUES;
use crate::finding::catalogue::{Complaint, advice as mistake};
use crate::read::text::{NO_PROGRAM, NOT_BUILT, RACE, UNKNOWN_RPC, is_compile_error, messages};
use crate::run::file::Evidence;
use crate::run::record::What;
use crate::run::test_run::TestRun;

/// The complaint, and the record at which it is shown.
fn end_of(run: &TestRun) -> (&str, usize) {
    (run.result.as_ref().map_or("", |result| &result.text), run.records.len().saturating_sub(1))
}

/// The reason for a failure, if its complaint has it.
pub(super) fn reason(run: &TestRun) -> Option<Hint> {
    let (text, at) = end_of(run);
    not_built(text, at).or_else(|| no_program(text, at)).or_else(|| unknown_rpc(text, at)).or_else(
        || {
            // After a wrong Get, the tester goes on. Another failure has nothing to do with such a message.
            let all = messages(text);
            let of_last = all.first()?.iter().rev().find_map(|line| Complaint::of_lab(line));
            let count = if of_last.is_none_or(|it| it == VALUES) { all.len() } else { 1 };
            all[..count].iter().find_map(|lines| values::wrong(lines, at))
        },
    )
}

/// What else is worth following, whether or not it is the reason.
pub(super) fn warnings(file: &Evidence, run: &TestRun, complaint: Complaint) -> Vec<Hint> {
    let (text, end) = end_of(run);
    let after = |words: &str| {
        let said = run.records.iter().enumerate();
        let mut said = said.filter(|(_, record)| matches!(record.what, What::Said { .. }));
        said.find_map(|(at, record)| Some((at, file.lines.get(record.line).split_once(words)?.1)))
    };
    let field = after("labgob error: lower-case field ").and_then(|(at, rest)| {
        let (field, owner) = rest.split_once(" in ")?.0.split_once(" of ")?;
        Some(Hint::new(mistake::LOWER_CASE, at, &[("field", &field), ("type", &owner)]))
    });
    let page = after(" visualization to ").filter(|_| complaint == VALUES);
    let page = page.and_then(|(at, rest)| {
        let path = rest.split_inclusive(".html").next()?;
        Some(Hint::new(mistake::HISTORY_PAGE, at, &[("path", &path)]))
    });
    [field, race(text, end), page].into_iter().flatten().collect()
}

fn not_built(text: &str, at: usize) -> Option<Hint> {
    let errors = text.strip_prefix(NOT_BUILT)?;
    let first = errors.lines().find(|line| is_compile_error(line));
    let Some((place, error)) = first.and_then(|line| line.split_once(": ")) else {
        return Some(Hint::new(mistake::NOT_BUILT, at, &[]));
    };
    let (place, _column) = place.trim_start_matches("./").rsplit_once(':')?;
    let hint = Hint::new(mistake::COMPILE_ERROR, at, &[("at", &place), ("error", &error)]);
    Some(hint.at(Spot::of(at, Some(place))))
}

/// Reads the name of the program from `/home/me/src/main/raft1d: no such file or directory`.
fn no_program(text: &str, at: usize) -> Option<Hint> {
    let (path, _) = text.strip_prefix(NO_PROGRAM)?.split_once(": no such file")?;
    Some(Hint::new(mistake::NO_PROGRAM, at, &[("name", &path.rsplit('/').next()?)]))
}

/// Reads `unknown method Ping in Raft.Ping; expecting one of [A B]`, or the same of a service.
fn unknown_rpc(text: &str, at: usize) -> Option<Hint> {
    let (_, rest) = text.split_once(UNKNOWN_RPC)?.1.split_once(" in ")?;
    let (name, rest) = rest.split_once(';')?;
    let (_, known) = rest.split_once(']')?.0.split_once('[')?;
    Some(Hint::new(
        mistake::UNKNOWN_RPC,
        at,
        &[("name", &name), ("known", &known.replace(' ', ", "))],
    ))
}

fn race(text: &str, at: usize) -> Option<Hint> {
    let accesses = text.split_once(RACE)?.1.lines().skip(1).take(2);
    let mut places = accesses.map_while(|line| Some(line.split_once(" at ")?.1));
    let (first, second) = (places.next()?, places.next()?);
    let hint = Hint::new(mistake::RACE, at, &[("first", &first), ("second", &second)]);
    Some(hint.at(Spot::of(at, Some(first))))
}
