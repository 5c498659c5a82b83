//! Explains findings: from the damage back to the wrong step, and from there to a line.

mod words;

pub use words::REPORT_WORDS;

use super::docket::say;
use super::harm::Harm;
use crate::evidence::file::Evidence;
use crate::evidence::finding::{Finding, Review, Standing};
use crate::evidence::report::{Class, Explanation, Place, Report, Step};
use crate::evidence::run::TestRun;

impl Evidence {
    /// Explains the findings of one of its runs.
    pub fn report(&self, run: &TestRun, review: &Review) -> Report {
        let mut explanations = Vec::<Explanation>::new();
        for found in review.by_harm() {
            let mut new = self.explain(run, found);
            let standing = review.promises.iter().find(|one| Some(one.0) == found.property);
            if let Some((_, Standing::Broken(count))) = standing {
                new.count = *count;
            }
            if explanations.iter().all(|known| !known.is_like(&new)) {
                explanations.push(new);
            }
        }
        Report { explanations }
    }

    pub(crate) fn explain(&self, run: &TestRun, found: &Finding) -> Explanation {
        let step = |record, statement| Step { record, server: None, statement, is_cause: false };
        let proof = found.proof.iter().filter(|(at, _)| *at < found.record).map(|(at, what)| {
            let mut statement = say(words::PROOF, &[("line", &run.records[*at].line)]);
            statement.sentence.facts.push(("what", (*what).into()));
            step(*at, statement)
        });
        let place = |at: &String| Place {
            at: at.clone(),
            function: None,
            record: found.record,
            why: say(words::NAMED, &[]),
            is_missing: false,
        };
        let suspects = found.causes.iter().filter(|one| one.ruled_out.is_none());
        Explanation {
            kind: found.property.map_or(found.headline.code, |one| one.id()).to_owned(),
            finding: found.clone(),
            class: match (found.property, found.harm()) {
                (Some(_), _) => Class::BrokenPromise,
                (None, Harm::Damage) => Class::Stall,
                (None, _) => Class::Note,
            },
            count: 1,
            headline: found.headline.clone(),
            steps: proof.chain([step(found.record, found.headline.clone())]).collect(),
            cause: found.clue.clone(),
            rule: None,
            places: found.at.iter().map(place).collect(),
            suspects: suspects.map(|one| one.cause).collect(),
            is_separate: false,
        }
    }
}
