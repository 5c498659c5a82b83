//! Step 4: what a reader gets. The explanations of a run are ordered and merged into a [`Report`],
//! which the terminal, `--json` and the page all show.

mod cause;
mod coverage;
pub(crate) mod hunt_words;
mod needed;
mod opening;
pub(crate) mod scenario;
mod sending;
pub(crate) mod story;

pub use cause::CauseKeys;
pub use coverage::{CommonLine, Coverage};
pub use needed::needed_steps;
pub use opening::Opening;
pub(crate) use opening::explained;
pub use sending::SENDING_WORDS;

use crate::check::Review;
use crate::diagnose::account::{Account, Advice};
use crate::diagnose::explanation::{Class, Explanation, Place};
use crate::diagnose::{self, PLACES_MAX};
use crate::finding::catalogue::{Harm, Kind, OF_PROGRESS};
use crate::run::file::Evidence;
use crate::run::indexed::Run;
use crate::run::mark::{FindingLine, Layer};

/// All that is wrong in one run, explained.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Report {
    /// The gravest first, and one for each kind and place. A wrong step that is the cause of
    /// another finding is told only there.
    pub explanations: Vec<Explanation>,
    /// Why the run has failed; none if it has not.
    pub account: Option<Account>,
}

/// A run with what the checkers have found in it.
pub(crate) struct Reporter<'a> {
    pub(crate) file: &'a Evidence,
    pub(crate) run: Run<'a>,
    pub(crate) checked: &'a Review,
}

impl Reporter<'_> {
    /// The report of the checkers' findings, and of those that a hunt has written in `lines`.
    pub(crate) fn report(&self, lines: &[(usize, &FindingLine)]) -> Report {
        let (own, checked) = self.explain(lines);
        let reasons: Vec<_> = own.iter().map(|one| one.finding.record).collect();
        let (own_damage, rules): (Vec<_>, Vec<_>) =
            lines.iter().zip(own).partition(|((_, line), _)| line.is_damage);
        let (damage, others): (Vec<_>, Vec<_>) =
            checked.into_iter().partition(|one| one.finding.harm() == Harm::Damage);
        let [own_damage, rules] = [own_damage, rules].map(|all| all.into_iter().map(|it| it.1));
        let mut report = self.merge(own_damage.chain(damage).chain(rules).chain(others).collect());
        if let Some(account) = &mut report.account
            && let Some(at) = lines.iter().position(|(at, _)| Some(*at) == account.explained_by)
        {
            account.explained_by = Some(reasons[at]);
        }
        report
    }

    /// The explanations of the findings in `lines`, and of the checkers' other findings.
    pub(crate) fn explain(
        &self,
        lines: &[(usize, &FindingLine)],
    ) -> (Vec<Explanation>, Vec<Explanation>) {
        let Self { file, run, checked } = self;
        let own: Vec<_> = lines.iter().map(|(at, line)| checked.of_hunt(run, *at, line)).collect();
        let others = checked.by_harm().into_iter().filter(|found| !own.contains(found));
        let all: Vec<_> = own.iter().chain(others).collect();
        let mut all = diagnose::explain(file, run, checked, &all);
        let mut others = all.split_off(own.len());
        // A finding keeps the hunt's name for it, also where a checker has found the same.
        for (explanation, (_, line)) in all.iter_mut().zip(lines) {
            for same in others.iter_mut().filter(|other| other.is_like(explanation)) {
                same.kind.clone_from(&line.code);
            }
            explanation.kind.clone_from(&line.code);
            explanation.class = Class::of(Kind::of_hunt(&line.code));
        }
        (all, others)
    }

    /// Keeps one explanation for each kind and source line, and no wrong step that is the cause of
    /// another finding. `all` has the gravest first.
    pub(crate) fn merge(&self, mut all: Vec<Explanation>) -> Report {
        let Self { file, run, checked } = self;
        file.restore_places(run.test, &mut all);
        let account = diagnose::account(file, run, checked);
        let mut explanations = Vec::<Explanation>::new();
        for new in all {
            let has_same_cause = |known: &Explanation| {
                new.finding.is_wrong_step() && known.rule == new.rule && known.has_cause_of(&new)
            };
            if let Some(known) = explanations.iter_mut().find(|known| known.is_like(&new)) {
                known.count += new.count;
            } else if !explanations.iter().any(has_same_cause) {
                explanations.push(self.with_account(new, account.as_ref()));
            }
        }
        let sharding = file.sharding(run.test);
        for one in &mut explanations {
            add_handlers(one);
            // The last line that ran may be the service's.
            let is_beneath = one.layer == Some(Layer::Raft);
            if one.places.is_empty()
                && one.class != Class::Note
                && run.test.is_hunt()
                && !is_beneath
            {
                one.places.extend(diagnose::last_place(run, &one.finding));
            }
            let steps = one.steps.iter_mut().map(|step| &mut step.statement);
            let all = steps.chain([&mut one.headline]).chain(&mut one.cause);
            all.for_each(|statement| sharding.name_servers(statement));
            if run.has_hunt_lines() {
                story::add_to(one, file, run.test);
            }
        }
        Report { explanations, account }
    }

    /// A lack of progress has no source line of its own, so it gets those of the account's advice.
    fn with_account(&self, mut new: Explanation, account: Option<&Account>) -> Explanation {
        let Some(account) = account else { return new };
        new.is_separate = account.is_unrelated_to(&new.finding);
        let is_stuck = new.finding.property.is_some_and(|it| OF_PROGRESS.contains(&it))
            || new.layer == Some(Layer::Raft);
        if new.places.is_empty() && is_stuck {
            let place = |it: &Advice| {
                Some(Place::new(self.run.sources(), it.record, it.at.clone()?, it.evidence.clone()))
            };
            new.places = account.advice.iter().filter_map(place).take(PLACES_MAX).collect();
        }
        new
    }
}

/// Puts the code on both sides of the deciding exchange after the first place.
fn add_handlers(one: &mut Explanation) {
    let mut own = std::mem::take(&mut one.places).into_iter();
    for place in own.next().into_iter().chain(one.handlers.drain(..)).chain(own) {
        if one.places.len() < PLACES_MAX && one.places.iter().all(|known| known.at != place.at) {
            one.places.push(place);
        }
    }
}
