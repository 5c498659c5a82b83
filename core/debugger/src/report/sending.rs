//! Cuts one run out of a trace, for somebody else to open. Of the source, it keeps only the lines
//! around the places of one explanation, or of the account.

use super::opening::{Opening, explained, opens};
use crate::read::trace::object::{Object, with_members};
use crate::report::Report;
use crate::run::file::Evidence;
use crate::run::program::refusal;
use crate::run::source::{Excerpt, Function};
use crate::run::test_run::TestRun;
use crate::statement::Statement;
use kvraft_engine::sentence::Word;
use kvraft_sim::sniff::{bare, is_event};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};

words! {
    /// Why a run cannot be sent alone, for translations.
    SENDING_WORDS:
    SEND_LOG "source-send-log" "This run was read from a log, not from a trace; send the log itself."
    SEND_WHOLE "source-send-whole" "The lines of this trace are too long to be kept whole; send the trace itself."
}

/// The number of lines that are sent before a place and after it, within its function.
const AROUND: u32 = 8;

impl Evidence {
    /// The source that [`Evidence::to_send`] includes, in order. No line is in two excerpts.
    pub fn excerpts_to_send(
        &self,
        run: &TestRun,
        report: &Report,
        opening: Opening,
    ) -> Vec<Excerpt<'_>> {
        let sources = self.sources(run);
        let mut found = BTreeMap::new();
        for place in self.places_to_send(run, report, opening) {
            let Some(mut excerpt) = sources.excerpt(place, AROUND) else { continue };
            if let Some(Function { first, last, .. }) = sources.function_at(place) {
                excerpt.lines.retain(|(number, _)| (first..=last).contains(&number));
            }
            found.extend(
                excerpt
                    .lines
                    .iter()
                    .map(|&(number, text)| ((excerpt.file, number), (text, excerpt.marked))),
            );
        }
        let lines: Vec<_> = found.into_iter().collect();
        let rows = lines.chunk_by(|((file, one), _), ((other, next), _)| {
            file == other && next.checked_sub(1) == Some(*one)
        });
        rows.map(|row| Excerpt {
            file: row[0].0.0,
            marked: row[0].1.1,
            lines: row.iter().map(|((_, number), (text, _))| (*number, *text)).collect(),
        })
        .collect()
    }

    fn places_to_send<'a>(
        &'a self,
        run: &TestRun,
        report: &'a Report,
        opening: Opening,
    ) -> Vec<&'a str> {
        let account = report.account.as_ref().filter(|_| opening == Opening::Account);
        let reason = account.and_then(|account| account.explained_by);
        let advice = account.iter().flat_map(|account| &account.advice);
        let mut places: Vec<_> = advice.filter_map(|advice| advice.at.as_deref()).collect();
        for (at, one) in report.explanations.iter().enumerate() {
            if opening == Opening::Explanation(at) || reason == Some(one.finding.record) {
                places.extend(one.places.iter().map(|place| &*place.at));
                let cycle = self.cycle(run, one.finding.record);
                places.extend(cycle.iter().filter_map(|wait| wait.at.as_deref()));
            }
        }
        places
    }

    /// A trace of this run alone, which is judged the same and opens at an explanation or at the
    /// account. Of the source it has only [`Evidence::excerpts_to_send`].
    pub fn to_send(
        &self,
        run: &TestRun,
        report: &Report,
        opening: Opening,
    ) -> Result<String, Statement> {
        let origin = self.entries.origin(run);
        let last = run.records.last().filter(|_| origin.first > 0);
        let last = last.ok_or_else(|| refusal(SEND_LOG, &[]))?.line;
        let mut lines = BTreeMap::new();
        for number in origin.first..=last {
            let text = self.lines.whole(number).ok_or_else(|| refusal(SEND_WHOLE, &[]))?;
            lines.extend(Some((number, bare(text))).filter(|(_, text)| !text.is_empty()));
        }
        let excerpts = self.excerpts_to_send(run, report, opening);
        let source = self.source_lines(run, &excerpts);
        let later: Vec<u32> = lines.range(origin.header + 1..).map(|(at, _)| *at).collect();
        let after = |record: usize| {
            let line = run.records.get(record).map_or(0, |record| record.line);
            source.len() + later.partition_point(|at| *at <= line)
        };
        let files: BTreeSet<_> = excerpts.iter().map(|excerpt| excerpt.file).collect();
        let header = lines.remove(&origin.header).unwrap_or(r#"{"e":"run"}"#);
        let members = json!({
            "test": run.name, "excerpts": files,
            "opens": opens(report, opening, &after), "explained": explained(report, &after),
        });
        let header = with_members(header, &members);

        // The result may have come from the output of `go test` beside the trace.
        let result = run.result.as_ref().map(|it| json!({ "ok": it.is_passed, "text": it.text }));
        let mut trace: Vec<String> = Vec::new();
        let (before, after) = (lines.range(..origin.header), lines.range(origin.header..));
        trace.extend(before.map(|(_, text)| as_event(text)));
        trace.extend([header].into_iter().chain(source));
        trace.extend(after.map(|(number, text)| match &result {
            Some(result) if *number == origin.result => with_members(text, result),
            Some(_) | None => as_event(text),
        }));
        let untold = result.filter(|_| origin.result == 0);
        trace.extend(untold.map(|result| with_members(r#"{"e":"test"}"#, &result)));
        Ok(trace.join("\n") + "\n")
    }

    /// The `source` lines of some excerpts, with the bounds of the functions that the run names.
    fn source_lines(&self, run: &TestRun, excerpts: &[Excerpt<'_>]) -> Vec<String> {
        let sources = self.sources(run);
        let mut named = BTreeMap::<&str, BTreeSet<u32>>::new();
        for (name, numbers) in self.named_lines(run) {
            let Some(file) = sources.file(name) else { continue };
            named.entry(&file.name).or_default().extend(numbers);
        }
        let mut lines = Vec::new();
        for Excerpt { file, lines: part, .. } in excerpts {
            named.entry(file).or_default().extend(part.iter().map(|(number, _)| number));
            let text: String = part.iter().flat_map(|(_, line)| [line, "\n"]).collect();
            lines.push(json!({ "e": "source", "file": file, "from": part[0].0, "text": text }));
        }
        for (name, numbers) in named {
            let all = sources.file(name).into_iter().flat_map(|file| &file.functions);
            let used = all.filter(|one| numbers.range(one.first..=one.last).next().is_some());
            let functions: Vec<_> =
                used.map(|one| json!([one.name, one.first, one.last])).collect();
            if !functions.is_empty() {
                lines.push(json!({
                    "e": "source", "file": name, "from": 1, "text": "", "functions": functions,
                }));
            }
        }
        lines.iter().map(Value::to_string).collect()
    }
}

/// A line as it is sent.
fn as_event(line: &str) -> String {
    // The program's own output would be searched for the results of other tests.
    let said = |text: &str| json!({ "e": "say", "text": text }).to_string();
    if !may_be_source(line) {
        return if line.starts_with('{') { line.to_owned() } else { said(line) };
    }
    // A `source` line that was not understood still has its file. One that is cut off has no record.
    let is_other = |line: &Object<'_>| line.kind().is_some_and(|kind| kind != "source");
    match line.starts_with('{').then(|| Object::parse(line.trim_end_matches(','))) {
        Some(Ok(event)) if is_other(&event) => line.to_owned(),
        Some(Err(_)) if is_event(line) => String::new(),
        Some(_) | None => said(line.split_once('{').map_or("", |(before, _)| before)),
    }
}

/// Whether a line has `"e":"source"` anywhere, in any case.
fn may_be_source(line: &str) -> bool {
    let line = line.to_ascii_lowercase();
    line.match_indices("\"source\"").any(|(at, _)| {
        let name = line[..at].trim_end().strip_suffix(':');
        name.is_some_and(|name| name.trim_end().ends_with("\"e\""))
    })
}
