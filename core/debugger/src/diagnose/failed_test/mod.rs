//! Why a test has failed.
//!
//! The tester's complaint tells what it waited for. One sweep through the run notes what was in
//! the way at each moment, and the stage with the largest share of the wait is searched for the
//! mistakes that students make there. An account says only what the trace shows: without a known
//! mistake it names the share, and without shares the last things that are known.

mod commands;
mod commits;
mod complaint;
mod excess;
mod halts;
mod hint;
mod lead;
mod leaders;
mod messages;
mod needless_elections;
mod passing;
mod printed;
mod replication;
mod scene;
mod shares;
mod spots;
mod stages;
mod story;
mod stuck_follower;
mod summary;
mod sweep;
mod values;
mod voting;
mod waits;
mod words;

pub use words::ACCOUNT_WORDS;

use crate::check::Review;
use crate::diagnose::account::Account;
use crate::finding::Finding;
use crate::finding::catalogue::{Complaint, Effect, Kind, advice};
use crate::run::file::Evidence;
use crate::run::indexed::Run;
use crate::run::record::What;
use crate::run::test_run::Clock;
use crate::statement::say;
use hint::{Hint, SECOND};
use scene::Scene;
use stages::Goal;
use sweep::Sweep;

/// Why a run has failed; none if it has not.
pub(crate) fn account(file: &Evidence, run: &Run<'_>, checked: &Review) -> Option<Account> {
    if !run.test.has_failed() {
        return None;
    }
    let damage = run.finding_lines().find(|(_, found)| found.is_damage);
    let (kind, complaint) = complaint::of(file, run.test, damage.map(|(_, found)| found));
    let mut account = Account {
        headline: say(kind.headline(), &[]),
        summary: vec![summary::failure(run.test, &complaint)],
        complaint,
        window: None,
        shares: Vec::new(),
        advice: Vec::new(),
        ruled_out: Vec::new(),
        moment: run.records.len().saturating_sub(1),
        moment_note: None,
        curve: None,
        explained_by: None,
        is_habit: false,
    };
    if let Some(found) = halts::stall(run, checked).or(halts::damage(run, kind, checked)) {
        account.explain_by(found);
        account.take(halts::deadlock(run, found.record));
        return Some(account);
    }
    if let Some((at, damage)) = damage
        && run.test.is_hunt()
        && !matches!(Kind::of_hunt(&damage.code).effect, Effect::Unmet(_))
    {
        account.headline = say(words::DAMAGE, &[("complaint", &account.complaint)]);
        (account.moment, account.explained_by) = (at, Some(at));
        account.summary.clear();
        return Some(account);
    }
    let story = Sweep::story(run, goal(run, kind));
    if account.take(printed::reason(run.test)).is_none() && !run.origin.has_groups {
        search(file, &Scene::since(run, &story, 0), kind, &mut account);
    }
    let warnings = printed::warnings(file, run.test, kind);
    if let Some(first) = warnings.first() {
        // The tap can hide a race, and the other warnings need no trace.
        account.advice.retain(|one| !one.title.is(&advice::UNTRACED.title));
        account.advice.extend(warnings.iter().map(Hint::advice));
        if account.headline.is(words::UNKNOWN) {
            account.headline = first.say(&first.mistake.headline);
        }
    }
    account.summary.extend(summary::standstill(run, &story, &account, kind));
    account.summary.extend(summary::unjudged(checked, kind));
    account.summary.extend(summary::promises(run, checked, &account));
    Some(account)
}

/// Looks for the reason in the whole of a run.
fn search(file: &Evidence, all: &Scene<'_>, kind: Complaint, account: &mut Account) -> Option<()> {
    let (run, story) = (all.run, all.story);
    // In a text log, what is missing may only not have been printed.
    let shows_roles = run.test.has_all_messages
        || run.shows(|state| state.role.is_some())
        || !story.leaderships.is_empty();
    if file.reading.style != "trace" || !shows_roles {
        account.advice.push(Hint::new(advice::UNTRACED, account.moment, &[]).advice());
        return None;
    }
    let since = |from| Scene::since(run, story, from);
    let first_command = run
        .facts()
        .find(|(_, what)| matches!(what, What::Proposed { .. }))
        .map_or(0, |(at, _)| all.time(at));
    let patience = if run.test.is_hunt() { 30 * SECOND } else { 10 * SECOND };
    let calm = run.marks().find(|(_, mark)| run.test.is_hunt() && mark.is_calm());
    let beginning = shares::beginning(run, story, patience, calm.map(|(at, _)| at));
    let is_stuck = shares::stuck_since(story).is_some();
    let is_moving = story.applied.is_some_and(|last| all.to - last.micros < 3 * SECOND)
        && !is_stuck
        && commands::unanswered(all).is_none();
    // Requests without end that are neither heartbeats nor repeated entries come from a standstill.
    let is_told = |hints: &Vec<Hint>| !hints.is_empty() || kind != Complaint::Requests;
    if let Some(hints) = counted(all, kind, first_command, beginning).filter(is_told) {
        return account.take(hints);
    }
    let is_repeated = || commands::clerks(&since(beginning), false).is_some();
    let is_slow = kind == Complaint::Slow && !is_stuck
        || kind == Complaint::Endless && is_moving && !is_repeated();
    if matches!(kind, Complaint::Damage(_) | Complaint::Race)
        || kind == Complaint::Unknown && !is_stuck
    {
        return None;
    }
    let (kind, from) = if is_slow { (Complaint::Slow, first_command) } else { (kind, beginning) };
    let from = from.max(story.stretches.first()?.from);
    (run.test.clock != Clock::Lines).then_some(())?;
    waits::tell(&since(from), kind, account)
}

impl Account {
    /// Whether a finding is known not to be the reason: a promise of safety that was broken before
    /// the tester's wait, and whose damage cannot have led to the mistake that is found there.
    pub fn is_unrelated_to(&self, finding: &Finding) -> bool {
        let is_earlier = self.window.as_ref().is_some_and(|window| finding.record < window.record);
        let is_unrelated = self.is_habit || !halts::may_last(finding);
        halts::is_of_safety(finding) && is_earlier && is_unrelated && !self.advice.is_empty()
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

/// The reasons for a complaint about a number, not about time; none for another complaint.
fn counted(all: &Scene<'_>, kind: Complaint, first_command: u64, calm: u64) -> Option<Vec<Hint>> {
    let requests = |from, weight| excess::requests(&Scene::since(all.run, all.story, from), weight);
    let one = |hint: Option<Hint>| hint.into_iter().collect();
    Some(match kind {
        Complaint::IdleRequests => requests(all.to.saturating_sub(SECOND), |_| 1),
        Complaint::Requests => requests(first_command.max(calm), |_| 1),
        Complaint::Bytes => {
            requests(first_command, |rpc| 1 + 50 * u64::from(rpc.one.request.count.unwrap_or(0)))
        }
        Complaint::LargeLog => one(excess::log(all)),
        Complaint::Index => {
            let own = commands::usurped(all).or(commands::first_index(all));
            one(own
                .or(commands::misplaced(all))
                .or(needless_elections::find(all).map(|one| one.hint)))
        }
        Complaint::Damage(_)
        | Complaint::Race
        | Complaint::NoLeader
        | Complaint::TermChanged
        | Complaint::NoAgreement
        | Complaint::NoReply
        | Complaint::Endless
        | Complaint::Slow
        | Complaint::Unknown => return None,
    })
}

fn goal(run: &Run<'_>, kind: Complaint) -> Goal {
    let is_request = |what: &What| matches!(what, What::Sent { from: None, .. });
    if matches!(kind, Complaint::NoLeader | Complaint::TermChanged) {
        Goal::Leader
    } else if kind != Complaint::NoAgreement && run.tells(is_request) {
        Goal::Service
    } else {
        Goal::Agreement
    }
}
