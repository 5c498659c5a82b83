//! Why a test has failed.
//!
//! The tester's complaint tells what it waited for. One [`sweep`] through the run notes what was in
//! the way at each moment, and the stage with the largest share of the wait is searched for the
//! mistakes that students make there. An account says only what the trace shows: without a known
//! mistake it names the share, and without shares the last things that are known.

mod commands;
mod commits;
mod complaint;
mod excess;
mod halts;
mod hint;
mod mistakes;
mod replication;
mod scene;
mod shares;
mod stages;
mod story;
mod sweep;
mod types;
mod unrest;
mod voting;
mod waits;
mod words;

pub use mistakes::ADVICE_WORDS;
pub use types::{Account, Advice, Curve, Share, Span, Window};
pub use words::ACCOUNT_WORDS;

use super::case::Case;
use super::docket::say;
use crate::evidence::file::Evidence;
use crate::evidence::finding::{Finding, Review, Statement};
use crate::evidence::record::{Rpc, What};
use crate::evidence::run::{Clock, TestRun};
use complaint::Kind;
use hint::{Hint, SECOND, seconds};
use scene::Scene;
use stages::Goal;
use story::Story;
use sweep::Sweep;

impl Evidence {
    /// Why one of its runs has failed; none if it has not. `review` must be that of the run.
    pub fn account(&self, run: &TestRun, review: &Review) -> Option<Account> {
        if !run.has_failed() {
            return None;
        }
        let (case, (kind, complaint)) = (Case::new(run, &self.entries), complaint::of(run));
        let mut account = Account {
            headline: say(if kind == Kind::Race { words::RACE } else { words::UNKNOWN }, &[]),
            summary: vec![failure(run, &complaint)],
            complaint,
            window: None,
            shares: Vec::new(),
            advice: Vec::new(),
            ruled_out: Vec::new(),
            moment: run.records.len().saturating_sub(1),
            moment_note: None,
            curve: None,
            explained_by: None,
        };
        if let Some(found) = halts::stall(&case, review).or(halts::damage(kind, review)) {
            account.explain_by(found);
            account.take(halts::deadlock(&case, found.record));
            return Some(account);
        }
        let is_damage = matches!(kind, Kind::Damage(_) | Kind::Unknown | Kind::Index);
        if let Some(at) = self.mark(run, "\"damage\":true").filter(|_| is_damage) {
            account.headline = say(words::DAMAGE, &[("complaint", &account.complaint)]);
            (account.moment, account.explained_by) = (at, Some(at));
            account.summary.clear();
            return Some(account);
        }
        let story = Sweep::story(&case, goal(&case, kind));
        self.search(&Scene::since(&case, &story, 0), kind, &mut account);
        account.summary.extend(standstill(&case, &story, &account, kind));
        account.summary.push(promises(&case, review, &account));
        Some(account)
    }

    /// Looks for the reason in the whole of a run.
    fn search(&self, all: &Scene<'_>, kind: Kind, account: &mut Account) -> Option<()> {
        let (case, story, run) = (all.case, all.story, all.case.run);
        // In a text log, what is missing may only not have been printed.
        let shows_roles = run.has_all_messages
            || case.shows(|state| state.role.is_some())
            || !story.reigns.is_empty();
        if self.reading.style != "trace" || !shows_roles {
            account.advice.push(Hint::new(mistakes::UNTRACED, account.moment, &[]).advice());
            return None;
        }
        let since = |from| Scene::since(case, story, from);
        let first_command = case
            .facts()
            .find(|(_, what)| matches!(what, What::Proposed { .. }))
            .map_or(0, |(at, _)| all.time(at));
        let patience = if run.is_hunt() { 30 * SECOND } else { 10 * SECOND };
        let beginning =
            shares::beginning(case, story, patience, self.mark(run, "\"step\":\"calm\""));
        let is_stuck = shares::stuck_since(story).is_some();
        let is_moving = story.applied.is_some_and(|last| all.to - last.micros < 3 * SECOND)
            && !is_stuck
            && commands::unanswered(all).is_none();
        let (kind, from) = match kind {
            Kind::IdleRequests => {
                return account
                    .take(excess::requests(&since(all.to.saturating_sub(SECOND)), |_| 1));
            }
            Kind::Requests => {
                return account.take(excess::requests(&since(first_command.max(beginning)), |_| 1));
            }
            Kind::Bytes => {
                return account.take(excess::requests(&since(first_command), |trip| {
                    1 + 50 * u64::from(trip.one.request.count.unwrap_or(0))
                }));
            }
            Kind::LargeLog => return account.take(excess::log(all)),
            Kind::Index => {
                return account.take(
                    commands::first_index(all)
                        .or(commands::misplaced(all))
                        .or(unrest::find(all).map(|one| one.hint)),
                );
            }
            Kind::Damage(_) | Kind::Race => return None,
            Kind::Unknown if !is_stuck => return None,
            Kind::Slow if !is_stuck => (kind, first_command),
            Kind::Endless if is_moving && commands::clerks(&since(beginning), false).is_none() => {
                (Kind::Slow, first_command)
            }
            Kind::NoLeader
            | Kind::TermChanged
            | Kind::NoAgreement
            | Kind::NoReply
            | Kind::Endless
            | Kind::Slow
            | Kind::Unknown => (kind, beginning),
        };
        (run.clock != Clock::Lines).then_some(())?;
        waits::tell(&since(from), kind, account)
    }

    /// The first line of a hunt's own that has this member.
    fn mark(&self, run: &TestRun, member: &str) -> Option<usize> {
        run.records.iter().take_while(|_| run.is_hunt()).position(|record| {
            matches!(record.what, What::Said { .. }) && self.lines.get(record.line).contains(member)
        })
    }
}

impl Account {
    /// Whether a finding is known not to be the reason. One that comes late, one of progress and a
    /// note may be a part of it.
    pub fn is_separate(&self, finding: &Finding) -> bool {
        let is_of_safety = finding.property.is_some_and(|one| !halts::PROGRESS.contains(&one));
        let is_earlier = self.window.as_ref().is_some_and(|window| finding.record < window.record);
        is_of_safety && self.explained_by.is_none() && !self.advice.is_empty() && is_earlier
    }

    fn explain_by(&mut self, found: &Finding) {
        self.headline = found.headline.clone();
        (self.moment, self.explained_by) = (found.record, Some(found.record));
    }

    /// Takes its headline from the first hint, and its advice from all. Returns none if there is none.
    fn take(&mut self, hints: impl IntoIterator<Item = Hint>) -> Option<()> {
        let hints: Vec<_> = hints.into_iter().collect();
        let first = hints.first()?;
        (self.headline, self.moment) = (first.say(&first.mistake.headline), first.record);
        self.advice = hints.iter().map(Hint::advice).collect();
        Some(())
    }
}

fn goal(case: &Case<'_>, kind: Kind) -> Goal {
    let is_request = |what: &What| matches!(what, What::Sent { from: None, content, .. } if content.rpc == Some(Rpc::Other));
    if matches!(kind, Kind::NoLeader | Kind::TermChanged) {
        Goal::Leader
    } else if kind != Kind::NoAgreement && case.tells(is_request) {
        Goal::Service
    } else {
        Goal::Agreement
    }
}

/// The tester's complaint.
fn failure(run: &TestRun, complaint: &str) -> Statement {
    match (run.name.as_str(), complaint) {
        ("", "") => say(words::FAILED, &[]),
        ("", _) => say(words::FAILED_WITH, &[("complaint", &complaint)]),
        (name, "") => say(words::TEST_FAILED, &[("test", &name)]),
        (name, _) => say(words::TEST_FAILED_WITH, &[("test", &name), ("complaint", &complaint)]),
    }
}

/// Since when nothing was committed or applied; without shares, the last things that are known.
fn standstill(case: &Case<'_>, story: &Story<'_>, account: &Account, kind: Kind) -> Vec<Statement> {
    let end = case.run.records.last().map_or(0, |last| last.time);
    let is_of_commands =
        matches!(kind, Kind::NoAgreement | Kind::NoReply | Kind::Endless | Kind::Unknown);
    let is_timed = case.run.clock != Clock::Lines;
    let mut known = Vec::new();
    if account.window.is_none()
        && (is_of_commands || matches!(kind, Kind::NoLeader | Kind::TermChanged))
    {
        let last = story.reigns.iter().max_by_key(|reign| reign.term);
        let later = story
            .campaigns
            .iter()
            .filter(|one| last.is_none_or(|reign| reign.term < one.term))
            .count();
        known.extend(last.map(|reign| {
            say(words::LAST_LEADER, &[("leader", &reign.leader), ("term", &reign.term)])
        }));
        known.extend((later > 1).then(|| say(words::LATER_ELECTIONS, &[("count", &later)])));
    }
    let (word, last) = match (story.committed, story.applied) {
        (Some(committed), applied) if end - committed.micros >= SECOND || applied.is_none() => {
            (words::LAST_COMMIT, Some(committed))
        }
        (_, applied) => (words::LAST_APPLY, applied),
    };
    if let Some(last) =
        last.filter(|last| is_of_commands && is_timed && end - last.micros >= SECOND)
    {
        known.push(say(
            word,
            &[
                ("index", &last.value),
                ("time", &seconds(last.micros)),
                ("wait", &seconds(end - last.micros)),
            ],
        ));
    } else if last.is_none()
        && is_of_commands
        && case.shows(|state| state.commit.is_some())
        && !case.shows(|state| state.commit > Some(0))
    {
        known.push(say(words::NO_COMMIT, &[]));
    }
    known
}

/// What the broken promises have to do with the failure.
fn promises(case: &Case<'_>, review: &Review, account: &Account) -> Statement {
    let is_of_safety =
        |found: &&Finding| found.property.is_some_and(|one| !halts::PROGRESS.contains(&one));
    let mut broken = review.violations.iter().filter(is_of_safety);
    match broken.clone().find(|found| !account.is_separate(found)).or(broken.next()) {
        Some(found) if account.is_separate(found) => {
            say(words::SEPARATE, &[("time", &seconds(case.run.records[found.record].time))])
        }
        Some(_) => say(words::PERHAPS_BROKEN, &[]),
        None if review.violations.is_empty() => say(words::NONE_BROKEN, &[]),
        None => say(words::ONLY_PROGRESS, &[]),
    }
}
