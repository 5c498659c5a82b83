//! The result of a check: a sentence, and the few steps that lead to it.

use super::disturbance::rpc_name;
use super::rules::{Breach, Breaches, is_of_later_check};
use super::steering::{Moment, Stopped};
use super::table::Check;
use super::words::{self, sentence};
use crate::evidence::{self, Analysis, Evidence, Explanation, Rpc, Statement, TestRun, What};
use crate::hunt::needed_steps;
use crate::node::failure::{self, Failure};
use crate::node::message::RpcKind;
use crate::node::run::Run;
use std::ops::Range;

/// The number of messages that are shown before a server has thrown an error.
const LAST_MESSAGES: usize = 3;

/// How a check has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ending {
    /// The servers did what it demands.
    Passed,
    /// They did not.
    Failed,
    /// It did not reach its situation, or the code lacks what the checks need. That is no failure of Raft.
    NotReached,
    /// It is about Raft, and the program has ours beneath its service.
    Given,
}

impl Ending {
    /// Its name for programs.
    pub fn name(self) -> &'static str {
        match self {
            Self::Passed => "passed",
            Self::Failed => "failed",
            Self::NotReached => "not-reached",
            Self::Given => "given",
        }
    }
}

/// A check that was run.
#[derive(Clone, Debug)]
pub struct Checked {
    /// How it has ended.
    pub ending: Ending,
    /// Its last run. The fields below are empty unless that has a failure.
    pub run: Run,
    /// What repeats that run: its seed, and the disturbance of a script or the decisions of a hunt.
    pub seed: u64,
    /// See `seed`.
    pub only: Option<Vec<u64>>,
    /// What went wrong.
    pub headline: Option<Statement>,
    /// The step against the paper that has probably led to it.
    pub cause: Option<Statement>,
    /// What a check that has not reached its situation was waiting for.
    pub expected: Option<Statement>,
    /// The breaches of rules that can do no harm. A run that passes may have them too.
    pub notes: Vec<Statement>,
    /// In the order of the run.
    pub steps: Vec<Step>,
    /// The position of the step to look at first.
    pub first: usize,
    /// The line that is the best guess for the cause, such as `raft.mjs:69`.
    pub place: Option<String>,
}

/// One step on the way to a failure.
#[derive(Clone, Debug)]
pub struct Step {
    /// The position in the run's records after which it is done.
    pub record: usize,
    /// The numbers of the inputs that nodes got in it.
    pub inputs: Range<u64>,
    /// The server that got them.
    pub server: Option<u32>,
    /// What happens.
    pub statement: Statement,
}

pub fn statement(failure: &Failure) -> Statement {
    Statement { code: failure.code, sentence: failure.sentence.clone() }
}

/// Why a script's run has failed, and how it came about.
pub struct Story {
    pub failure: Failure,
    expected: Option<Statement>,
    steps: Vec<Step>,
    first: usize,
    place: Option<String>,
}

/// A trace that the checkers have read, with the inputs that nodes got in its run.
pub struct Judged<'a> {
    file: Evidence,
    analysis: Analysis,
    breaches: Breaches,
    /// The offset of each line after the first.
    starts: Vec<usize>,
    inputs: &'a [(usize, u32)],
}

impl<'a> Judged<'a> {
    pub fn new(trace: &str, source: &str, inputs: &'a [(usize, u32)]) -> Self {
        let mut file = evidence::read(&format!("{trace}{source}")).unwrap_or_default();
        file.runs.resize_with(1, TestRun::default);
        let analysis = Analysis::new(&file, &file.runs[0]);
        let breaches = Breaches::of(&file, &file.runs[0], &analysis);
        let body = trace.split_once('\n').map_or("", |(_, body)| body);
        let starts =
            [0].into_iter().chain(body.match_indices('\n').map(|(at, _)| at + 1)).collect();
        Self { file, analysis, breaches, starts, inputs }
    }

    fn test(&self) -> &TestRun {
        &self.file.runs[0]
    }

    pub fn notes(&self, check: &Check) -> impl Iterator<Item = Statement> {
        self.breaches.harmless(check).map(|it| it.finding.headline.clone())
    }

    fn offset(&self, record: usize) -> usize {
        let line = self.test().records[record].line as usize;
        self.starts.get(line.saturating_sub(2)).copied().unwrap_or(usize::MAX)
    }

    fn server(&self, input: u64) -> Option<u32> {
        Some(self.inputs.get(usize::try_from(input).ok()?.checked_sub(1)?)?.1)
    }

    fn at_moment(&self, at: &Moment, statement: Statement) -> Step {
        let records = 0..self.test().records.len();
        let count = records.take_while(|it| self.offset(*it) < at.offset).count();
        let server = at.inputs.clone().next().and_then(|input| self.server(input));
        Step { record: count.saturating_sub(1), inputs: at.inputs.clone(), server, statement }
    }

    /// The arrival of a message is traced before its input, and all else after.
    fn at_record(&self, record: usize, own: Option<u32>, statement: Statement) -> Step {
        let is_arrival = matches!(
            self.test().records[record].what,
            What::Received { .. } | What::Returned { .. }
        );
        let offset = self.offset(record);
        let input = self.inputs.partition_point(|(start, _)| *start <= offset) as u64
            + u64::from(is_arrival);
        let server = self.server(input).filter(|server| own == Some(*server));
        Step { record, inputs: input..input + u64::from(server.is_some()), server, statement }
    }

    fn of_step(&self, step: &evidence::Step) -> Step {
        self.at_record(step.record, step.server.map(|it| it.0), step.statement.clone())
    }

    fn of_breach(&self, Breach { finding, record, .. }: &Breach) -> Step {
        self.at_record(*record, finding.server.map(|it| it.0), finding.headline.clone())
    }

    fn explain(&self, breach: &Breach) -> Option<Explanation> {
        self.analysis.explain_found(&self.file, self.test(), &breach.finding)
    }

    /// The last messages that a server has got before a step, and in it.
    fn last_messages(&self, step: &Step) -> Vec<Step> {
        let run = self.analysis.reporter(&self.file, self.test()).run;
        let arrival = |record| {
            let one = run.exchange(record)?;
            let (word, server, peer) = if one.received == Some(record) {
                (sentence!(GETS_REQUEST), one.to, one.from)
            } else if one.returned == Some(record) {
                (sentence!(GETS_RESPONSE), one.from, one.to)
            } else {
                return None;
            };
            let kind = match one.request.rpc? {
                Rpc::Vote => RpcKind::Vote,
                Rpc::PreVote => RpcKind::PreVote,
                Rpc::Append => RpcKind::Append,
                Rpc::Snapshot => RpcKind::Snapshot,
                Rpc::Other => return None,
            };
            let said = word.with("server", &server).with("peer", &peer);
            let said = said.with("rpc", &rpc_name(Some(kind))).with("term", &one.request.term?);
            Some(self.at_record(record, Some(server.0), statement(&said)))
        };
        let all = (0..run.records.len().min(step.record + 1)).rev().filter_map(arrival);
        all.filter(|it| it.server.is_some() && it.server == step.server)
            .take(LAST_MESSAGES)
            .collect()
    }

    /// What has gone wrong in the run of a script; none if the run passes. The first broken rule chooses
    /// the sentence, unless the script has failed before that, or in the same event.
    pub fn story(
        &self,
        check: &Check,
        said: &[(Moment, Failure)],
        stopped: Option<Stopped>,
        is_certain: bool,
        is_disturbed: bool,
    ) -> Option<Story> {
        let excused = self.breaches.excused_from(check).filter(|_| is_disturbed);
        let counts = |record| excused.is_none_or(|from| record < from);
        let breach = self.breaches.first(check).filter(|it| counts(it.finding.record));
        let stopped = stopped.map(|it| {
            let failure = told_plainly(*it.failure);
            let step =
                self.at_moment(&it.at, statement(it.expected.as_deref().unwrap_or(&failure)));
            (failure, it.expected.map(|it| statement(&it)), step)
        });
        let rule = breach.map(|breach| (breach, self.of_breach(breach)));
        let is_first = |(failure, _, own): &(Failure, _, Step)| match &rule {
            Some(_) if failure.code == words::NOT_REACHED.code => false,
            // An error says less than the rule that was broken just before it.
            Some((_, step)) if own.inputs.contains(&step.inputs.start) => !is_gone(failure),
            // The history shows a wrong value later than the script, and says less.
            Some((breach, step)) => {
                own.record <= step.record && (is_certain || breach.finding.server.is_none())
            }
            None => is_certain && counts(own.record),
        };
        let mut steps: Vec<_> =
            said.iter().map(|(at, step)| self.at_moment(at, statement(step))).collect();
        if let Some((failure, expected, shown)) = stopped.clone().filter(is_first) {
            let same = rule.filter(|(_, step)| shown.inputs.contains(&step.inputs.start));
            let place = same.and_then(|(breach, _)| self.explain(breach)).and_then(first_place);
            if is_gone(&failure) {
                steps.extend(self.last_messages(&shown));
            }
            let (steps, first) = around(steps, shown);
            return Some(Story { failure, expected, steps, first, place });
        }
        let (breach, shown) = rule?;
        let explanation = self.explain(breach);
        steps.retain(|it| it.record <= breach.finding.record);
        steps.extend(explanation.iter().flat_map(|it| &it.steps).map(|it| self.of_step(it)));
        let effect = stopped.filter(|(_, expected, _)| is_certain && expected.is_none());
        steps.extend(effect.map(|(.., step)| step));
        let Statement { code, sentence } = shown.statement.clone();
        let failure =
            Failure { code, sentence, server: shown.server, input: None, output: None, call: None };
        let (steps, first) = around(steps, shown);
        Some(Story {
            failure,
            expected: None,
            steps,
            first,
            place: explanation.and_then(first_place),
        })
    }
}

fn first_place(explanation: Explanation) -> Option<String> {
    explanation.places.into_iter().next().map(|place| place.at)
}

/// The steps in the order of the run, with one for each event and each sentence, and the position of
/// `shown` among them. Of two steps, that which comes first in `all` stays.
fn around(all: Vec<Step>, shown: Step) -> (Vec<Step>, usize) {
    let mut steps: Vec<Step> = Vec::new();
    for new in all {
        let is_same = |known: &Step| {
            new.inputs.contains(&known.inputs.start) && !known.inputs.is_empty()
                || new.statement == known.statement
                    && (new.record == known.record || known.statement == shown.statement)
        };
        let is_arrival = [words::GETS_REQUEST, words::GETS_RESPONSE].map(|it| it.code);
        let is_arrival = is_arrival.contains(&new.statement.code);
        if (is_arrival || !is_same(&shown)) && !steps.iter().any(is_same) {
            steps.push(new);
        }
    }
    steps.sort_by_key(|step| step.record);
    let first = steps.partition_point(|step| step.record <= shown.record);
    steps.insert(first, shown);
    (steps, first)
}

/// The world has one sentence for an entry and for a snapshot that are applied out of order.
fn told_plainly(failure: Failure) -> Failure {
    let is_snapshot = failure.names().any(|(name, _)| name == "snapshot");
    if failure.code != failure::APPLY_ORDER.code || !is_snapshot {
        return failure;
    }
    let Failure { code, mut sentence, .. } = sentence!(SNAPSHOT_BACK);
    sentence.facts = failure.sentence.facts;
    Failure { code, sentence, ..failure }
}

impl Checked {
    pub(super) fn new(ending: Ending, run: Run, seed: u64) -> Self {
        let headline = run.failure.as_ref().map(statement);
        Self {
            ending,
            run,
            seed,
            only: None,
            headline,
            cause: None,
            expected: None,
            notes: Vec::new(),
            steps: Vec::new(),
            first: 0,
            place: None,
        }
    }

    pub(super) fn with_story(self, story: Option<Story>) -> Self {
        let Some(Story { expected, steps, first, place, .. }) = story else { return self };
        Self { expected, steps, first, place, ..self }
    }

    /// Adds the steps of a hunt's first breach of a rule, or else of its finding with this sentence.
    pub(super) fn with_finding(mut self, check: &Check, code: &str, source: &str) -> Self {
        let judged = Judged::new(&self.run.trace, source, &self.run.inputs);
        let (file, test, breach) =
            (&judged.file, judged.test(), judged.breaches.first_unexcused(check));
        let worst = || {
            let mut all = judged.analysis.report(file, test).explanations;
            let own = all.iter().position(|it| it.headline.code == code);
            let taught = || all.iter().position(|it| !is_of_later_check(it.headline.code, check));
            own.or_else(taught).map(|at| all.swap_remove(at))
        };
        let Some(worst) = breach.and_then(|it| judged.explain(it)).or_else(worst) else {
            self.headline.get_or_insert_with(|| statement(&sentence!(HUNTED)));
            return self;
        };
        let needed = worst.steps.iter().zip(needed_steps(file, test, &worst.steps));
        let mut steps: Vec<_> = needed.filter(|it| it.1).map(|it| judged.of_step(it.0)).collect();
        if let (Some(failure), Some(last)) = (&self.run.failure, steps.last_mut())
            && failure.input.is_some()
            && last.statement.code == failure.code
        {
            (last.inputs, last.server) = (self.run.lines..self.run.lines + 1, failure.server);
        }
        let cause = worst.steps.iter().find(|step| step.is_cause).map(|it| judged.of_step(it));
        let shown = breach.map(|it| judged.of_breach(it)).or(cause).or_else(|| steps.pop());
        if let Some(shown) = shown {
            if breach.is_none() && self.run.failure.as_ref().is_some_and(is_gone) {
                steps.extend(judged.last_messages(&shown));
            }
            (self.steps, self.first) = around(steps, shown);
        }
        self.cause = worst.earlier_cause().filter(|_| breach.is_none()).cloned();
        self.headline = Some(breach.map_or(&worst.headline, |it| &it.finding.headline).clone());
        self.place = first_place(worst);
        self
    }
}

/// Whether a node has ended or hangs.
pub fn is_gone(failure: &Failure) -> bool {
    failure.input.is_some() && failure.output.is_none()
}

pub fn ending_of(failure: Option<&Failure>) -> Ending {
    let is_open = |code| {
        [words::NOT_REACHED, words::UNMARKED, failure::LACKS].map(|it| it.code).contains(&code)
    };
    match failure {
        None => Ending::Passed,
        Some(failure) if is_open(failure.code) => Ending::NotReached,
        Some(_) => Ending::Failed,
    }
}
