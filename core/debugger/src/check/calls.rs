//! The calls of the clients are linearizable (§8).

use super::findings::Findings;
use super::repeats::{appended_twice, logged_twice, may_repeat};
use super::{words, writers};
use crate::finding::Finding;
use crate::finding::catalogue::{Topic, causes, kinds};
use crate::run::indexed::Run;
use crate::statement::Statement;
use crate::statement::say;
use kvraft_engine::sentence::Word;
use kvraft_sim::check::linearizability::{
    Call, Counterexample, Judgement, MissingKey, Outcome, Semantics, judge_calls_as,
};
use kvraft_sim::check::{Breach, Property};
use std::collections::BTreeSet;
use std::fmt::Display;

/// The maximum number of operations that the search looks at.
const BUDGET: u64 = 10_000_000;
/// The maximum number of keys that are set aside, one after the other, because of other writers.
const DOUBTED: usize = 20;

/// Returns the reason to give if nothing is checked.
pub(super) fn judge(run: &Run<'_>, findings: &mut Findings) -> &'static Word {
    let (all, origin) = (&run.test.history.calls, run.origin);
    if all.is_empty() {
        return words::NO_CALLS;
    } else if origin.is_joined {
        return words::JOINED;
    } else if origin.has_calls_apart {
        return words::OWN_CLOCKS;
    } else if origin.is_open && !origin.is_live {
        return words::OPEN_CALLS;
    }
    let mut keys: BTreeSet<&str> = all.iter().map(|call| call.command.key()).collect();
    let count = keys.len();
    keys.retain(|key| !writers::is_declared(run, key));
    let mut doubt = (keys.len() < count).then_some(words::UNSEEN_WRITERS);
    if let Some(named) = key_of_complaint(run).filter(|key| keys.contains(key)) {
        keys = BTreeSet::from([named]);
    }
    for _ in 0..DOUBTED {
        let places: Vec<usize> =
            (0..all.len()).filter(|at| keys.contains(all[*at].command.key())).collect();
        let calls: Vec<Call> = places.iter().map(|at| all[*at].clone()).collect();
        let example = match judge_calls_as(&calls, BUDGET, Semantics::InTurn(MissingKey::AsShown))
            .judgement
        {
            Judgement::Illegal(example) => example,
            Judgement::Linearizable(_) if doubt.is_none() => {
                findings.checks[Property::Linearizability as usize] = calls.len() as u64;
                return words::NO_CALLS;
            }
            Judgement::Linearizable(_) | Judgement::Unknown { .. } => break,
        };
        let Some(reason) = writers::doubt(run, &example.key) else {
            let breach = Breach::NotLinearizable { key: example.key.clone() };
            let found = explain(run, &places, &example, breach.into());
            findings.violation(Property::Linearizability, || found);
            break;
        };
        let headline = say(kinds::CALLS_UNEXPLAINED, &[("key", &example.key)]);
        findings.note(explain(run, &places, &example, headline));
        keys.remove(&*example.key);
        doubt = doubt.or(Some(reason));
    }
    doubt.unwrap_or(words::NO_BUDGET)
}

/// The key that the tester complains of, if its calls alone prove a violation.
fn key_of_complaint<'a>(run: &Run<'a>) -> Option<&'a str> {
    let mut words = run.test.result.as_ref()?.text.split(|c: char| !c.is_alphanumeric());
    words.find(|word| ["key", "get"].iter().any(|it| word.eq_ignore_ascii_case(it)))?;
    let all = &run.test.history.calls;
    let key = words.take(8).find(|word| all.iter().any(|call| call.command.key() == *word))?;
    let calls: Vec<Call> = all.iter().filter(|call| call.command.key() == key).cloned().collect();
    let verdict = judge_calls_as(&calls, BUDGET, Semantics::InTurn(MissingKey::AsShown));
    let is_illegal = matches!(verdict.judgement, Judgement::Illegal(_));
    (is_illegal && writers::doubt(run, key).is_none()).then_some(key)
}

/// A command or a reply, without the middle of a long one.
pub(crate) fn short(value: &impl ToString) -> String {
    let text = value.to_string();
    match (text.char_indices().nth(40), text.char_indices().nth_back(40)) {
        (Some((head, _)), Some((tail, _))) if head < tail => {
            format!("{}…{}", &text[..head], &text[tail..])
        }
        _ => text,
    }
}

pub(crate) fn result_of(call: &Call) -> Option<String> {
    match &call.outcome {
        Outcome::Answered(answer) => Some(short(answer)),
        Outcome::Refused => Some("ErrVersion".to_owned()),
        Outcome::Unknown => None,
    }
}

/// The wrong reply, and the last of the calls that it contradicts and that had returned before.
fn contradiction<'a>(wrong: &Call, others: impl Iterator<Item = &'a Call>) -> Option<Statement> {
    let earlier =
        others.filter(|other| *other != wrong && other.returned.is_some_and(|it| it <= wrong.call));
    let earlier = earlier.max_by_key(|other| other.returned);
    let facts = |call: &Call| {
        let ms = call.returned? / 1000;
        let time = format!("{}.{:03}", ms / 1000, ms % 1000);
        Some([format!("C{}", call.process), short(&call.command), result_of(call)?, time])
    };
    let names = ["client", "command", "reply", "time", "client2", "command2", "reply2", "time2"];
    let (own, other) = (facts(wrong)?, earlier.and_then(facts));
    let values = own.iter().chain(other.iter().flatten());
    let facts: Vec<_> = names.into_iter().zip(values.map(|it| it as &dyn Display)).collect();
    Some(say(if other.is_some() { words::CONTRADICTS } else { words::UNEXPLAINED_REPLY }, &facts))
}

/// Adds to the finding of a wrong reply that it has the text of one Append twice, if it has.
fn with_repeated_append<'a>(
    mut found: Finding,
    run: &Run<'a>,
    wrong: &Call,
    suspects: impl Iterator<Item = &'a Call>,
) -> Finding {
    let Some((append, text)) = appended_twice(&run.test.history.calls, wrong, suspects) else {
        return found;
    };
    let logged = logged_twice(run, &[append.command.key(), text]);
    let [(_, index), (_, index2)] = logged.unwrap_or_default();
    let facts: [(_, &dyn Display); _] = [
        ("client", &format!("C{}", wrong.process)),
        ("command", &short(&wrong.command)),
        ("reply", &result_of(wrong).unwrap_or_default()),
        ("client2", &format!("C{}", append.process)),
        ("command2", &short(&append.command)),
        ("index", &index),
        ("index2", &index2),
    ];
    found.clue = Some(match logged {
        Some(_) => say(words::LOGGED_TWICE, &facts),
        None => say(words::APPENDED_TWICE, &facts[..5]),
    });
    let copies = logged.into_iter().flatten().zip([words::FIRST_COPY, words::SECOND_COPY]);
    copies.fold(found, |found, ((record, _), label)| found.shown_by(record, label))
}

/// `places` has the position in the run's history of each call that was judged.
fn explain(
    run: &Run<'_>,
    places: &[usize],
    example: &Counterexample,
    headline: Statement,
) -> Finding {
    let record_of = |operation: usize| {
        let line = run.test.history.lines[places[operation]];
        run.records.partition_point(|record| u64::from(record.line) <= line).saturating_sub(1)
    };
    let call = |operation: usize| &run.test.history.calls[places[operation]];
    let mut found = Finding::new(record_of(example.stuck), None, headline, Topic::Service)
        .caused_by(&[causes::LOCAL_READ, causes::WRONG_WAITER, causes::NO_DEDUPLICATION])
        .mostly_by_if(may_repeat(run, &example.key), causes::NO_DEDUPLICATION);
    let others = || example.culprits.iter().map(|it| call(it.operation));
    found.clue = contradiction(call(example.stuck), others());
    let found = with_repeated_append(found, run, call(example.stuck), others());
    let culprits = example.culprits.iter().take(20).map(|one| record_of(one.operation));
    culprits.fold(found, |found, at| found.shown_by(at, words::OPERATION))
}
