//! A text log may hold several clusters whose servers have the same numbers. A contradiction in it
//! then proves nothing, but it is told.

use super::{Review, check, words};
use crate::finding::catalogue::kinds;
use crate::finding::{Finding, Standing};
use crate::run::index::RunIndex;
use crate::run::indexed::Run;
use crate::run::lines::Lines;
use crate::run::record::{Record, What};
use crate::run::usage::{Doubt, Use};
use crate::statement::say;
use kvraft_sim::check::Property;

/// Adds what the reader knows of a run's lines: which properties are unknown because the lines may
/// come from several clusters, and a note if one cluster would have violated a property.
pub(crate) fn add_doubts(run: &Run<'_>, lines: &Lines, found: &mut Review) {
    for (doubt, why) in [(Doubt::Clusters, words::CLUSTERS), (Doubt::Groups, words::GROUPS)] {
        let is_doubted = |record: &Record| lines.use_of(record.line) == Some(Use::Guess(doubt));
        if !run.records.iter().any(is_doubted) {
            continue;
        }
        let mut trusted = run.test.clone();
        trusted.records.iter_mut().for_each(|record| record.is_guess &= !is_doubted(record));
        let as_one = check(&Run::new(&trusted, run.entries, &RunIndex::new(&trusted, run.entries)));
        for ((_, standing), (_, other)) in found.standings.iter_mut().zip(&as_one.standings) {
            if matches!(standing, Standing::Untold(_)) && !matches!(other, Standing::Untold(_)) {
                *standing = Standing::Untold(why);
            }
        }
        let is_new =
            |one: &&Finding| found.violations.iter().all(|known| known.property != one.property);
        let first = as_one.violations.iter().find(is_new).filter(|_| doubt == Doubt::Clusters);
        if let Some(note) = first.map(|first| supposed(run, first)) {
            let at = found.notes.partition_point(|other| other.record < note.record);
            found.notes.insert(at, note);
        }
    }
}

/// A violation as a note that says what it supposes.
fn supposed(run: &Run<'_>, violation: &Finding) -> Finding {
    let last = &run.records[violation.record];
    let first = violation.proof.first().map_or(last, |(at, _)| &run.records[*at]).line;
    let second = last.line;
    let (headline, clue) = if let What::Role { term: Some(term), .. } = last.what
        && violation.property == Some(Property::ElectionSafety)
    {
        let facts = [("first", &first as _), ("second", &second as _), ("term", &term as _)];
        (say(kinds::LEADERS_IF_ONE, &facts), None)
    } else {
        let headline = say(kinds::BROKEN_IF_ONE, &[("first", &first), ("second", &second)]);
        (headline, Some(violation.headline.clone()))
    };
    Finding { property: None, clue, ..violation.clone() }.retitled(headline)
}
