//! The block of one finding: its headline, its steps, its places, and its rule.

use super::again::is_plain;
use super::excerpt::{AROUND, Mark, remark};
use super::{Reported, Setting, seconds};
use crate::command::output::{Line, cut, paint};
use anstyle::Style;
use kvraft_debugger::evidence::{Class, Explanation, Place, Step, split_place};
use kvraft_debugger::hunt::{Finding, needed_steps};

/// The number of usual mistakes that are named; `--json` has all.
const SUSPECTS: usize = 3;

/// How much a block tells.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Detail {
    Whole,
    /// Of a hunt, only the steps that the finding depends on, and less of the source.
    Usual,
    /// No steps, and one line of source.
    Short,
}

/// A finding or a failed test, in words.
pub struct Block {
    /// In a hunt, the cause comes before the heading.
    cause: Option<Line>,
    heading: Line,
    pub(super) body: Vec<Line>,
}

impl Block {
    pub(super) fn new(style: Style, class: &str, kind: &str, headline: &str) -> Self {
        let heading = Line::default().with(style, &format!("{class} [{kind}]"));
        Self {
            cause: None,
            heading: heading.with(paint::STRONG, &format!(": {headline}")),
            body: Vec::new(),
        }
    }

    /// Its lines after an empty one. Those of `seen` say where and how often it happened.
    pub fn lines(&self, seen: impl IntoIterator<Item = String>) -> Vec<Line> {
        let seen = seen.into_iter().map(|text| Line::from("  ").with(paint::FAINT, &text));
        let top = [Some(Line::default()), self.cause.clone(), Some(self.heading.clone())]
            .into_iter()
            .flatten()
            .chain(seen);
        top.chain(self.body.iter().cloned()).collect()
    }
}

/// The line with the other symptoms of a report; none without any.
pub fn same_cause(symptoms: impl Iterator<Item = String>) -> Option<Line> {
    let symptoms = symptoms.collect::<Vec<_>>().join(", ");
    (!symptoms.is_empty())
        .then(|| format!("  The same cause probably also shows as: {symptoms}.").into())
}

fn style_of(class: Class) -> Style {
    match class {
        Class::BrokenPromise | Class::Stall => paint::GRAVE,
        Class::WrongStep => paint::WARNING,
        Class::Note | _ => paint::NOTE,
    }
}

impl Reported<'_> {
    /// The block of the explanation at a position.
    pub fn block(&self, position: usize, detail: Detail, setting: &Setting) -> Block {
        let explanation = &self.report.explanations[position];
        let Explanation { class, kind, headline, steps, places, .. } = explanation;
        let (style, is_whole) = (style_of(*class), matches!(detail, Detail::Whole | Detail::Usual));
        let text = |statement| self.with_paths(statement, &setting.folders);
        let mut block = Block::new(style, class.word().english, kind, &text(headline));
        let first = explanation.earlier_cause().filter(|_| self.story.is_some());
        block.cause = first.map(|cause| {
            Line::default()
                .with(style, "probable cause")
                .with(paint::STRONG, &format!(": {}", text(cause)))
        });
        let is_brief = detail == Detail::Usual && self.run.is_hunt();
        let has_steps = is_whole && steps.iter().any(|step| step.statement != *headline);
        if has_steps {
            block.body.extend(self.steps(steps, detail, style, setting));
        }
        if explanation.is_line_unknown {
            block.body.push(remark("note", Explanation::LINE_UNKNOWN.english));
        }
        for (rank, place) in places.iter().enumerate().take(if is_whole { usize::MAX } else { 1 }) {
            if is_brief && rank > 0 {
                block.body.push(self.in_one_line(place, setting));
                continue;
            }
            let around = if is_whole && rank == 0 { AROUND - u32::from(is_brief) } else { 0 };
            let mut changes = self.evidence.changes(self.run, place.record);
            changes.retain(|change| rank == 0 || change.at == Some(&place.at));
            let (at, function) = (&place.at, place.function.as_deref());
            let why = Some(text(&place.why));
            let style =
                if rank == 0 && !explanation.is_line_unknown { style } else { paint::FRAME };
            let mark = Mark { at, function, why, changes, around, style };
            block.body.extend(self.draw(&mark, &setting.folders));
            block.body.extend((around == AROUND).then(|| self.lines_that_ran(place)).flatten());
        }
        let is_told = |cause: &&_| {
            first.is_some()
                || *cause == headline
                || has_steps && steps.iter().any(|step| step.statement == **cause)
        };
        let cause = explanation.cause.iter().filter(|cause| !is_told(cause));
        let label = if explanation.is_line_unknown { "seen" } else { "cause" };
        block.body.extend(cause.map(|cause| remark(label, &text(cause))));
        block.body.extend(explanation.rule.map(|rule| remark("rule", rule.english)));
        if places.is_empty() && (is_whole || explanation.rule.is_none()) {
            let is_beneath = self.hunted(explanation).is_some_and(Finding::is_beneath_service);
            let look = explanation.look().filter(|_| !is_beneath);
            block.body.extend(look.map(|look| remark("help", look.english)));
        }
        if is_whole {
            let suspects = explanation.suspects.iter().take(SUSPECTS);
            block.body.extend(suspects.map(|it| remark("possible cause", it.title.english)));
        }
        if explanation.is_separate && self.story.is_none() {
            block.body.push(remark("note", Explanation::SEPARATE.english));
        }
        if is_whole {
            block.body.extend(self.context(position, setting));
        }
        block
    }

    fn in_one_line(&self, place: &Place, setting: &Setting) -> Line {
        let source = split_place(&place.at)
            .and_then(|(file, line)| self.evidence.sources(self.run).line(file, line));
        let source = source.map_or_default(|text| format!(" `{}`", cut(text.trim())));
        self.origin(&place.at, None, &setting.folders)
            .and(&format!(":{source} {}", self.with_paths(&place.why, &setting.folders)))
    }

    pub(super) fn hunted(&self, explanation: &Explanation) -> Option<&Finding> {
        self.story.as_ref()?.findings.iter().find(|found| found.kind == explanation.kind)
    }

    /// How to see all steps of an explanation, if its block leaves some out.
    pub fn all_steps(&self, position: usize, detail: Detail, trace: &str) -> Option<Line> {
        let Explanation { kind, steps, .. } = &self.report.explanations[position];
        let is_cut = detail == Detail::Short && steps.len() > 1
            || needed_steps(self.evidence, self.run, steps).contains(&false);
        (is_cut && is_plain(kind)).then(|| {
            format!("  For all steps of a finding: kvraft-lab check {trace} --only {kind}").into()
        })
    }

    /// What a finding means for its test or its hunt, and how to get it again.
    fn context(&self, position: usize, setting: &Setting) -> Vec<Line> {
        let mut lines = Vec::new();
        let explanation = &self.report.explanations[position];
        if let Some(found) = self.hunted(explanation) {
            lines.push(remark("note", found.class.word().english));
            lines.extend(found.layer_in(explanation).map(|layer| remark("help", layer.english)));
            let is_harmless = |any: &Finding| !any.is_damage && !any.is_unmet_demand();
            if self.story.iter().flat_map(|story| &story.findings).all(is_harmless) {
                lines
                    .push(remark("note", "No service or client has suffered from it in this run."));
            }
        }
        lines.extend(self.why_it_failed(position));
        let is_reason = self.reason() == Some(position)
            || self.reason().is_none() && self.story.is_some() && position == 0;
        // The advice of an account is a guess, which a known cause may contradict.
        let is_known = self.story.is_some() && explanation.earlier_cause().is_some();
        if let Some(account) = self.report.account.as_ref().filter(|_| is_reason && !is_known) {
            lines.extend(self.shares_and_advice(account, &explanation.places, setting));
        }
        lines.extend(self.command(setting));
        lines
    }

    fn why_it_failed(&self, position: usize) -> Option<Line> {
        let is_reason = self.reason() == Some(position) && self.story.is_none();
        is_reason.then(|| remark("note", "This is why the test failed."))
    }

    pub(super) fn command(&self, setting: &Setting) -> Option<Line> {
        Some(remark("repeat", &self.again().filter(|_| setting.tells_command)?))
    }

    fn steps(&self, steps: &[Step], detail: Detail, style: Style, setting: &Setting) -> Vec<Line> {
        let numbered = (1..).zip(steps).zip(needed_steps(self.evidence, self.run, steps));
        let shown = numbered.filter(|(_, is_needed)| *is_needed || detail == Detail::Whole);
        shown.flat_map(|((number, step), _)| self.step(number, step, style, setting)).collect()
    }

    /// A step of a trace has its time. One of a log has its line, and quotes it.
    fn step(&self, number: usize, step: &Step, style: Style, setting: &Setting) -> Vec<Line> {
        let (line, micros) = self.line_and_time(step.record);
        let is_of_log = self.evidence.reading.style != "trace";
        let when = micros.filter(|_| !is_of_log).map_or(format!("line {line}"), seconds);
        let start =
            Line::from(format!("{number:>4}. ")).with(paint::FAINT, &format!("{when:>8}  "));
        let text = self.with_paths(&step.statement, &setting.folders);
        let mut lines = vec![if step.is_cause {
            start.with(paint::STRONG, &text).with(style, "  <- the cause")
        } else {
            start.and(&text)
        }];
        if is_of_log {
            let quoted = format!("{:16}> {}", "", cut(self.evidence.lines.get(line)));
            lines.push(Line::default().with(paint::FAINT, &quoted));
        }
        lines
    }

    /// The lines of a place's function that ran in its step, such as `212-215, 219`, if it has left some out.
    fn lines_that_ran(&self, place: &Place) -> Option<Line> {
        let (file, _) = split_place(&place.at)?;
        let function = self.evidence.sources(self.run).function_at(&place.at)?;
        let mut ran = self.ran(place.record, file);
        ran.retain(|line| (function.first..=function.last).contains(line));
        let row = |row: &[u32]| match row {
            [first, .., last] => format!("{first}-{last}"),
            _ => row[0].to_string(),
        };
        let rows: Vec<String> = ran.chunk_by(|one, next| next - one == 1).map(row).collect();
        (rows.len() > 1).then(|| remark("lines that ran", &cut(&rows.join(", "))))
    }
}
