//! One block for each cause, however many runs have it; the gravest first.

use super::block::{Detail, same_cause};
use super::{Reported, Setting, common, seconds};
use crate::command::output::Line;
use kvraft_debugger::evidence::{CauseKeys, Class, Explanation, Harm};
use std::collections::{BTreeMap, BTreeSet};

/// What selects the accounts of failed tests, as the code of a class selects its findings.
const FAILED_TEST: &str = "failed-test";

/// The number of tests that a block names.
const TESTS_NAMED: usize = 6;

/// The findings and the failures of some runs.
pub struct Findings<'a> {
    groups: Vec<Group<'a>>,
    runs: &'a [Reported<'a>],
}

/// One finding, or one reason for failures, with the runs that have it.
struct Group<'a> {
    /// The run that is told.
    example: Example<'a>,
    times: u64,
    names: Names<'a>,
}

/// A finding of a run by its position among the explanations; or, without one, its account.
#[derive(Clone, Copy)]
struct Example<'a>(&'a Reported<'a>, Option<usize>);

/// The names of the tests of some runs, in order, each with its number of runs.
#[derive(Default)]
pub struct Names<'a> {
    counted: Vec<(&'a str, usize)>,
    positions: BTreeMap<&'a str, usize>,
}

impl<'a> Names<'a> {
    pub fn add(&mut self, name: &'a str) {
        let position = *self.positions.entry(name).or_insert_with(|| {
            self.counted.push((name, 0));
            self.counted.len() - 1
        });
        self.counted[position].1 += 1;
    }

    pub fn runs(&self) -> usize {
        self.counted.iter().map(|(_, runs)| runs).sum()
    }

    /// Each name, with its number of runs if that is above 1.
    pub fn in_words(&self) -> impl ExactSizeIterator<Item = String> {
        self.counted.iter().map(|(name, runs)| match runs {
            1 => (*name).to_owned(),
            _ => format!("{name} ({runs} runs)"),
        })
    }
}

impl<'a> Example<'a> {
    fn explanation(self) -> Option<&'a Explanation> {
        Some(&self.0.report.explanations[self.1?])
    }

    /// Equal for the same mistake in two runs: a class, a kind, and a place.
    fn key(self) -> (&'a str, &'a str, Option<&'a str>) {
        if let Some(Explanation { class, kind, places, .. }) = self.explanation() {
            return (class.code(), kind, places.first().map(|place| &*place.at));
        }
        let account = self.0.own_account().expect("it has no explanation, so it has an account");
        // Without advice, nothing shows that two tests have failed for one reason.
        let kind = account.advice.first().map_or(self.0.test(), |advice| advice.title.code);
        (account.headline.code, kind, account.at())
    }

    /// An account has none, because its line is a guess.
    fn cause_keys(self) -> CauseKeys {
        self.explanation().map_or_default(Explanation::cause_keys)
    }

    /// Its name in the report of another finding.
    fn symptom(self) -> Option<String> {
        let Explanation { class, kind, .. } = self.explanation()?;
        let is_reason = self.1 == self.0.reason() && self.0.story.is_none();
        let reason = is_reason.then(|| format!(" (why {} failed)", self.0.test()));
        Some(format!("{} [{kind}]{}", class.word().english, reason.unwrap_or_default()))
    }

    /// Whether its run has an account that says more of the failure.
    fn follows_account(self) -> bool {
        self.0
            .own_account()
            .is_some_and(|account| !account.shares.is_empty() || account.at().is_some())
    }

    /// The first finding of a run is told with its steps, unless it is a mere note or follows an account.
    /// The others mostly follow from it.
    fn detail(self) -> Detail {
        let Some(explanation) = self.explanation() else { return Detail::Usual };
        let is_first = self.1 == Some(0)
            && !self.follows_account()
            && (explanation.class != Class::Note
                || self.0.run.has_failed()
                || explanation.finding.supposes_one_cluster());
        if is_first || self.1 == self.0.reason() { Detail::Usual } else { Detail::Short }
    }

    /// Smaller for what is graver. A failure comes before the findings that are separate from it.
    fn rank(self) -> (u8, Option<(Class, Harm)>) {
        let Some(explanation) = self.explanation() else { return (1, None) };
        let is_grave = explanation.class <= Class::Stall;
        let is_reason = self.1 == self.0.reason();
        let is_separate =
            explanation.is_separate && self.0.story.is_none() || self.follows_account();
        let tier = if is_reason || is_grave && !is_separate { 0 } else { 2 };
        // Whatever the core puts before damage is as grave.
        let later = self.0.report.explanations.iter().skip(self.1.unwrap_or(0));
        let harm = later.map(|one| one.finding.harm()).min().unwrap_or(Harm::Harmless);
        let is_hunted = is_grave && explanation.finding.property.is_none();
        let harm = if is_hunted { Harm::Damage } else { harm };
        (tier, Some((explanation.class.max(Class::Stall), harm)))
    }

    /// The words by which `--only` selects it.
    fn is_named(self, name: &str) -> bool {
        self.explanation().map_or(name == FAILED_TEST || name == self.0.test(), |explanation| {
            [&*explanation.kind, explanation.class.code()].contains(&name)
        })
    }

    fn kind(self) -> &'a str {
        self.explanation().map_or(self.0.test(), |explanation| &explanation.kind)
    }

    /// Its run, and its line in the file.
    fn whereabouts(self) -> String {
        let Some(explanation) = self.explanation() else { return self.0.name() };
        let (line, micros) = self.0.line_and_time(explanation.finding.record);
        let time = micros.map_or(String::new(), |micros| format!(", at {}", seconds(micros)));
        let file = if self.0.evidence.reading.style == "trace" { "trace" } else { "log" };
        let (file, line) = self.0.evidence.place_of(line).unwrap_or((format!("the {file}"), line));
        format!("{}{time}, line {line} of {file}", self.0.name())
    }
}

impl<'a> Findings<'a> {
    pub fn of(runs: &'a [Reported<'a>]) -> Self {
        let (mut groups, mut positions) = (Vec::<Group<'_>>::new(), BTreeMap::new());
        for run in runs {
            let explained = (0..run.report.explanations.len()).map(Some);
            for position in explained.chain(run.own_account().map(|_| None)) {
                let example = Example(run, position);
                let at = *positions.entry(example.key()).or_insert_with(|| {
                    groups.push(Group { example, times: 0, names: Names::default() });
                    groups.len() - 1
                });
                let group = &mut groups[at];
                let times = example.explanation().map_or(1, |explanation| explanation.count);
                group.times = group.times.saturating_add(times);
                group.names.add(run.test());
                let merit = |one: Example<'_>| (one.rank(), one.detail() == Detail::Short);
                if merit(example) < merit(group.example) {
                    group.example = example;
                }
            }
        }
        groups.sort_by_key(|group| group.example.rank());
        Self { groups, runs }
    }

    /// Keeps those of one kind or class. It fails if there are none.
    pub fn keep_only(&mut self, name: &str) -> Result<(), String> {
        let kinds: BTreeSet<&str> = self.groups.iter().map(|group| group.example.kind()).collect();
        let id = match name {
            "violated-property" => Class::BrokenPromise.code(),
            "deviation" => Class::WrongStep.code(),
            _ => name,
        };
        self.groups.retain(|group| group.example.is_named(id));
        match Vec::from_iter(kinds).join(", ") {
            _ if !self.groups.is_empty() => Ok(()),
            kinds if kinds.is_empty() => Err("it has no finding.".to_owned()),
            kinds => Err(format!("no finding is of the kind `{name}`; expected one of: {kinds}.")),
        }
    }

    /// The run of the first block, and the position of its explanation unless it is an account.
    pub fn first(&self) -> Option<(&'a Reported<'a>, Option<usize>)> {
        self.groups.first().map(|group| (group.example.0, group.example.1))
    }

    /// The blocks, and how to see all of a short one. `trace` is the file that has the runs.
    pub fn in_words(&self, setting: &Setting, trace: Option<&str>) -> Vec<Line> {
        let (mut lines, mut help) = (Vec::new(), None);
        let keys: Vec<_> = self.groups.iter().map(|group| group.example.cause_keys()).collect();
        let reports = CauseKeys::reports(&keys);
        for (at, group) in self.groups.iter().enumerate() {
            let example @ Example(run, position) = group.example;
            if reports[at] != at {
                continue;
            }
            lines.extend(self.block(group, example.detail(), setting));
            let others =
                self.groups.iter().zip(&reports).skip(at + 1).filter(|(_, first)| **first == at);
            lines.extend(same_cause(others.filter_map(|(other, _)| other.example.symptom())));
            help = help.or_else(|| run.all_steps(position?, example.detail(), trace?));
        }
        lines.extend(common::in_words(self.runs, setting));
        if self.groups.iter().any(|group| group.example.1.is_some()) {
            let hint = format!("  {}", super::HINT).into();
            lines.extend([Line::default()].into_iter().chain(help).chain([hint]));
        }
        lines
    }

    /// The same for only the first finding. Without `trace`, the caller says how to see all steps.
    pub fn first_in_words(&self, setting: &Setting, trace: Option<&str>) -> Vec<Line> {
        let Some((run, Some(position))) = self.first() else { return Vec::new() };
        let mut lines = run.block(position, Detail::Usual, setting).lines([]);
        lines.extend(trace.and_then(|trace| run.all_steps(position, Detail::Usual, trace)));
        lines
    }

    /// The blocks, none of them short.
    pub fn in_whole(&self, setting: &Setting) -> Vec<Line> {
        self.groups.iter().flat_map(|group| self.block(group, Detail::Whole, setting)).collect()
    }

    fn block(&self, group: &Group<'_>, detail: Detail, setting: &Setting) -> Vec<Line> {
        let Example(run, position) = group.example;
        let block = match (position, run.own_account()) {
            (None, Some(account)) => run.account_block(account, setting),
            (position, _) => run.block(position.unwrap_or(0), detail, setting),
        };
        block.lines(self.seen(group))
    }

    /// How often it happened and in which tests, and which run is told.
    fn seen(&self, group: &Group<'_>) -> Vec<String> {
        let (runs, told) = (group.names.runs(), group.example.whereabouts());
        if runs == 1 {
            return match (group.example.1, group.times) {
                (None, _) => Vec::new(),
                (_, 1) if group.example.0.run.is_hunt() => vec![format!("in {told}")],
                (_, 1) => vec![format!("once, in {told}")],
                (_, times) => vec![format!("{times} times, first in {told}")],
            };
        }
        let names = group.names.in_words();
        let more = match names.len().saturating_sub(TESTS_NAMED) {
            0 => String::new(),
            more => format!(", and {more} more"),
        };
        let names = names.take(TESTS_NAMED).collect::<Vec<_>>().join(", ");
        let times = group.example.1.map_or(String::new(), |_| format!("{} times, ", group.times));
        vec![
            format!("{times}in {runs} of {} runs: {names}{more}", self.runs.len()),
            format!("this one is from {told}"),
        ]
    }
}
