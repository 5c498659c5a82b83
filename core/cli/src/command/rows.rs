//! The results of the tests of a file, in few lines: runs with the same result share a row.

use super::findings::{Names, Reported};
use super::output::{Line, paint};
use kvraft_debugger::evidence::{Standing, TestRun};
use std::collections::BTreeMap;

/// The number of columns that a list of names may fill.
const WIDTH: usize = 100;
/// The number of lines of a complaint that are printed, and of bytes in each; `--json` has all.
const COMPLAINT_LINES: usize = 60;
const COMPLAINT_BYTES: usize = 800;
/// The number of characters by which two complaints of one test are told apart.
const GIST: usize = 60;

/// How a run has ended, in the order of the rows.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Outcome {
    /// It has a broken promise or a finding of the hunt, though no test has failed.
    Found,
    Failed,
    Open,
    Passed,
}

struct Row<'a> {
    outcome: Outcome,
    first: &'a Reported<'a>,
    names: Names<'a>,
}

pub struct Rows<'a>(Vec<Row<'a>>);

impl Outcome {
    fn of(one: &Reported<'_>) -> Self {
        match &one.run.result {
            _ if one.story.is_some() => Self::Found,
            _ if one.run.has_failed() => Self::Failed,
            _ if !one.review.violations.is_empty() => Self::Found,
            Some(_) => Self::Passed,
            None => Self::Open,
        }
    }

    fn label(self) -> Line {
        let (style, label) = match self {
            Self::Found => (paint::GRAVE, "FOUND "),
            Self::Failed => (paint::GRAVE, "FAIL  "),
            Self::Open => (paint::WARNING, "?     "),
            Self::Passed => (paint::GOOD, "ok    "),
        };
        Line::default().with(style, label)
    }
}

impl<'a> Rows<'a> {
    pub fn of(runs: &'a [Reported<'a>]) -> Self {
        let (mut rows, mut positions) = (Vec::<Row<'_>>::new(), BTreeMap::new());
        for one in runs {
            let outcome = Outcome::of(one);
            // Each failed test has its own complaint. Its runs mostly differ only in numbers.
            let failure = (outcome == Outcome::Failed).then(|| {
                let words = complaint_of(one.run).chars().filter(|c| !c.is_ascii_digit());
                (one.test(), words.take(GIST).collect::<String>())
            });
            let key = (outcome, failure, one.run.lacks_result());
            let at = *positions.entry(key).or_insert_with(|| {
                rows.push(Row { outcome, first: one, names: Names::default() });
                rows.len() - 1
            });
            rows[at].names.add(one.test());
        }
        rows.sort_by_key(|row| row.outcome);
        Self(rows)
    }

    /// The rows of the runs that have failed, have a finding, or have no result.
    pub fn troubled(&self) -> Vec<Line> {
        self.0.iter().filter(|row| row.outcome != Outcome::Passed).flat_map(Row::lines).collect()
    }

    /// The row of the others.
    pub fn passed(&self) -> Vec<Line> {
        self.0.iter().filter(|row| row.outcome == Outcome::Passed).flat_map(Row::lines).collect()
    }
}

impl Row<'_> {
    fn lines(&self) -> Vec<Line> {
        let mut texts = match self.names.runs() {
            1 => vec![self.summary()],
            runs if self.outcome == Outcome::Failed => {
                vec![format!("{}; of its runs, {runs} fail in this way", self.summary())]
            }
            _ => wrapped(self.names.in_words()),
        };
        if self.first.story.is_none() {
            texts.extend(complaint(self.first.run));
        }
        let labels = [self.outcome.label()].into_iter().chain(std::iter::repeat("      ".into()));
        labels.zip(texts).map(|(label, text)| label.and(&text)).collect()
    }

    fn summary(&self) -> String {
        let promises = &self.first.review.standings;
        let count = |is: fn(&Standing) -> bool| promises.iter().filter(|it| is(&it.1)).count();
        let kept = count(|standing| matches!(standing, Standing::Holds(_)));
        let untold = count(|standing| matches!(standing, Standing::Untold(_)));
        let broken = match promises.len() - kept - untold {
            0 => String::new(),
            broken => format!("{broken} VIOLATED, "),
        };
        let run = self.first.run;
        let has_passed = !run.is_hunt() && run.result.as_ref().is_some_and(|it| it.is_passed);
        let passed = if has_passed && self.outcome == Outcome::Found { "passed; " } else { "" };
        let name = self.first.name();
        format!("{name} ({passed}properties: {broken}{kept} hold, {untold} unknown)")
    }
}

/// Names with commas, as many in a line as fit.
fn wrapped(names: impl Iterator<Item = String>) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for name in names {
        lines.last_mut().into_iter().for_each(|last| last.push(','));
        match lines.last_mut() {
            Some(last) if last.len() + name.len() < WIDTH - 8 => *last = format!("{last} {name}"),
            Some(_) | None => lines.push(name),
        }
    }
    lines
}

fn complaint_of(run: &TestRun) -> &str {
    run.result.as_ref().filter(|result| !result.is_passed).map_or("", |result| &result.text)
}

/// The lines that say why a test has not passed.
fn complaint(run: &TestRun) -> Vec<String> {
    if run.lacks_result() {
        return vec!["no result: the test did not end, or was skipped".to_owned()];
    }
    let mut all = complaint_of(run).lines();
    let mut lines: Vec<String> = all.by_ref().take(COMPLAINT_LINES).map(shortened).collect();
    let more = all.count();
    lines.extend((more > 0).then(|| format!("… and {more} more lines, which `--json` has")));
    lines
}

/// A long line without its middle: two long values mostly differ at their ends.
fn shortened(text: &str) -> String {
    let half = COMPLAINT_BYTES / 2;
    if text.len() <= COMPLAINT_BYTES {
        return text.trim().to_owned();
    }
    let (end, start) = (text.floor_char_boundary(half), text.ceil_char_boundary(text.len() - half));
    format!("{} … {}", &text[..end], &text[start..])
}
