//! The sentences below the headline.

use super::halts::is_of_safety;
use super::hint::{SECOND, seconds};
use super::story::Story;
use super::words;
use crate::check::Review;
use crate::check::words as judged;
use crate::diagnose::account::Account;
use crate::finding::Standing;
use crate::finding::catalogue::Complaint;
use crate::run::indexed::Run;
use crate::run::test_run::{Clock, TestRun};
use crate::statement::Statement;
use crate::statement::say;
use kvraft_sim::check::Property;

/// The tester's complaint.
pub(super) fn failure(run: &TestRun, complaint: &str) -> Statement {
    match (run.name.as_str(), complaint) {
        ("", "") => say(words::FAILED, &[]),
        ("", _) => say(words::FAILED_WITH, &[("complaint", &complaint)]),
        (name, "") => say(words::TEST_FAILED, &[("test", &name)]),
        (name, _) => say(words::TEST_FAILED_WITH, &[("test", &name), ("complaint", &complaint)]),
    }
}

/// Since when nothing was committed or applied; without shares, the last things that are known.
pub(super) fn standstill(
    run: &Run<'_>,
    story: &Story<'_>,
    account: &Account,
    kind: Complaint,
) -> Vec<Statement> {
    let end = run.records.last().map_or(0, |last| last.time);
    let is_of_commands = matches!(
        kind,
        Complaint::NoAgreement | Complaint::NoReply | Complaint::Endless | Complaint::Unknown
    );
    let is_timed = run.test.clock != Clock::Lines;
    let long = account.window.as_ref().map_or(0, |window| (end - window.from) / 2).max(SECOND);
    let mut known = Vec::new();
    if account.window.is_none()
        && (is_of_commands || matches!(kind, Complaint::NoLeader | Complaint::TermChanged))
    {
        let last = story.leaderships.iter().max_by_key(|leadership| leadership.term);
        let later = story
            .campaigns
            .iter()
            .filter(|one| last.is_none_or(|leadership| leadership.term < one.term))
            .count();
        known.extend(last.map(|leadership| {
            say(words::LAST_LEADER, &[("leader", &leadership.leader), ("term", &leadership.term)])
        }));
        known.extend((later > 1).then(|| say(words::LATER_ELECTIONS, &[("count", &later)])));
    }
    let (word, last) = match (story.committed, story.applied) {
        (Some(committed), applied) if end - committed.micros >= long || applied.is_none() => {
            (words::LAST_COMMIT, Some(committed))
        }
        (_, applied) => (words::LAST_APPLY, applied),
    };
    if let Some(last) = last.filter(|last| is_of_commands && is_timed && end - last.micros >= long)
    {
        known.push(say(word, &[("index", &last.value), ("time", &seconds(last.micros))]));
    } else if last.is_none()
        && is_of_commands
        && run.shows(|state| state.commit.is_some())
        && !run.shows(|state| state.commit > Some(0))
    {
        known.push(say(words::NO_COMMIT, &[]));
    }
    known
}

/// Why no judge can confirm a wrong result, although the run has calls.
pub(super) fn unjudged(checked: &Review, kind: Complaint) -> Option<Statement> {
    let (_, standing) =
        checked.standings.iter().find(|(it, _)| *it == Property::Linearizability)?;
    let Standing::Untold(why) = *standing else { return None };
    let is_wanted = matches!(kind, Complaint::Damage(_)) && why != judged::NO_CALLS;
    Statement::filled(words::UNJUDGED, |_| is_wanted.then(|| why.into()))
}

/// What the broken promises have to do with the failure.
pub(super) fn promises(run: &Run<'_>, checked: &Review, account: &Account) -> Option<Statement> {
    let is_judged = checked.standings.iter().any(|(_, one)| matches!(one, Standing::Holds(_)));
    let mut broken = checked.violations.iter().filter(|found| is_of_safety(found));
    Some(match broken.clone().find(|found| !account.is_unrelated_to(found)).or(broken.next()) {
        Some(found) if account.is_unrelated_to(found) => {
            say(words::SEPARATE, &[("time", &seconds(run.records[found.record].time))])
        }
        Some(_) => say(words::PERHAPS_BROKEN, &[]),
        None if checked.violations.is_empty() && is_judged => say(words::NONE_BROKEN, &[]),
        None => return None,
    })
}
