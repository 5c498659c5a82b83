//! The judges of a run that was read. Each goes through the records once.
//!
//! A false accusation is worse than a missed one. So a judge uses no guesses and nothing from a
//! life that has ended, and it concludes from a missing record only where the trace says that it is
//! complete.

mod account;
mod applies;
mod calls;
mod case;
mod causes;
mod clusters;
mod commits;
mod copies;
mod disks;
mod docket;
mod elections;
mod explain;
mod fate;
mod faults;
mod first_apply;
mod habits;
mod harm;
mod hindsight;
mod leaders;
mod logs;
mod nodes;
mod order;
mod places;
mod progress;
mod restarts;
mod second_vote;
mod servers;
mod steps;
mod tester;
mod votes;
mod words;
mod writers;

pub use account::{ACCOUNT_WORDS, ADVICE_WORDS};
pub use causes::CAUSES;
pub use explain::REPORT_WORDS;
pub use harm::Harm;
pub use steps::{DUTIES, Duty, STEP_WORDS};
pub use words::FINDING_WORDS;

use super::entries::Entries;
use super::finding::{Finding, Review, Standing};
use super::record::What;
use super::run::TestRun;
use crate::check::Property;
use crate::sentence::Word;
use crate::sorted::sort_few;
use case::Case;
use docket::Docket;

/// Judges a run.
pub fn review(run: &TestRun, entries: &Entries) -> Review {
    let (case, mut docket) = (Case::new(run, entries), Docket::default());
    votes::judge(&case, &mut docket);
    leaders::judge(&case, &mut docket);
    logs::judge(&case, &mut docket);
    commits::judge(&case, &mut docket);
    applies::judge(&case, &mut docket);
    order::judge(&case, &mut docket);
    disks::judge(&case, &mut docket);
    // The hunt's faults may hinder any progress. It judges progress itself, once they are over.
    if !run.is_hunt() {
        progress::judge(&case, &mut docket);
    }
    let no_order = calls::judge(&case, &mut docket);
    steps::judge(&case, &mut docket);
    habits::judge(&case, &mut docket);
    tester::judge(&case, &mut docket);
    if entries.asides.origin(run.first_line()).is_of_nodes {
        nodes::judge(&case, &mut docket);
    }

    let Docket { checks, breaches, mut violations, mut notes } = docket;
    let rank = |found: &Finding| (found.harm() == Harm::Harmless, found.record);
    for findings in [&mut violations, &mut notes] {
        sort_few(findings, |one, other| rank(one) < rank(other));
    }
    let promises = promises(&case, no_order).map(|(property, reason)| {
        let standing = match (breaches[property as usize], checks[property as usize]) {
            (0, 0) => Standing::Untold(reason),
            (0, checks) => Standing::Holds(checks),
            (breaches, _) => Standing::Broken(breaches),
        };
        (property, standing)
    });
    Review { promises: promises.into(), violations, notes }
}

impl Review {
    /// Forgets what these judges have found. Their promises then cannot be told.
    pub fn skip(&mut self, judges: &[Property]) {
        self.violations.retain(|found| found.property.is_none_or(|one| !judges.contains(&one)));
        for (property, standing) in &mut self.promises {
            if judges.contains(property) {
                *standing = Standing::Untold(words::SKIPPED);
            }
        }
    }
}

/// Each promise, with the reason to give if its judge has found nothing to check.
fn promises(case: &Case<'_>, no_order: &'static Word) -> [(Property, &'static Word); 16] {
    let is_entry = |entry: &_| case.term_of(*entry).is_none_or(|term| term > 0);
    let no_logs = if !case.shows(|state| state.log.as_ref().is_some_and(|log| log.from.is_some())) {
        Some(words::NO_LOGS)
    } else if case.shows(|state| state.log.iter().flat_map(|log| &log.entries).any(is_entry)) {
        None
    } else {
        Some(words::NO_ENTRIES)
    };
    let no_entries = no_logs.filter(|reason| *reason == words::NO_ENTRIES);
    let no_messages = (!case.run.has_all_messages).then_some(words::NO_MESSAGES);
    let no_progress = case.run.is_hunt().then_some(words::HUNTED).or(no_messages);
    let has_disks = case.tells(|what| matches!(what, What::Persisted { .. }));
    [
        (Property::OneVote, words::NO_VOTES),
        (Property::ElectionSafety, words::NO_LEADERS),
        (Property::MajorityElects, no_messages.unwrap_or(words::NO_LEADERS)),
        (Property::LogMatching, no_logs.unwrap_or(words::NO_LOGS)),
        (Property::LeaderAppendOnly, no_logs.unwrap_or(words::NO_LEADERS)),
        (Property::LeaderCompleteness, no_logs.unwrap_or(words::NO_LATER_LEADER)),
        (Property::CommittedOnQuorum, no_logs.or(no_messages).unwrap_or(words::NO_COMMITS)),
        (Property::CommittedImmutable, no_logs.unwrap_or(words::NO_COMMITS)),
        (Property::LeaderKnowledge, no_logs.or(no_messages).unwrap_or(words::NO_MATCH)),
        (Property::StateMachineSafety, no_entries.unwrap_or(words::NO_APPLIES)),
        (Property::StateOrder, words::NO_LIVES),
        (Property::DurablePromises, if has_disks { words::NO_PROMISES } else { words::NO_DISKS }),
        (Property::LeaderElected, no_progress.unwrap_or(words::NO_CALM)),
        (Property::QuietTerms, no_progress.unwrap_or(words::NO_CALM)),
        (Property::FollowersCatchUp, no_progress.unwrap_or(words::NO_LEADERS)),
        (Property::Linearizability, no_order),
    ]
}
