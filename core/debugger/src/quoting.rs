//! Takes a student's source out of a trace, so that the trace can be shared. It then quotes only the lines
//! that its findings show. Each line of the trace keeps its number.

use crate::read::reader::read;
use crate::read::source_file::{SOURCE_ENDING, source_in};
use crate::read::trace::object::with_members;
use crate::report::{Opening, explained};
use crate::run::file::Evidence;
use crate::run::source::{Function, SourceFile};
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// A trace and its source.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Separated {
    /// With only the source that its findings show.
    pub trace: String,
    /// The content of the file with the [`SOURCE_ENDING`]. Empty if there is no source.
    pub source: String,
}

/// By file and number.
type Quoted<'a> = BTreeMap<&'a str, BTreeMap<u32, &'a str>>;

/// `source` has what was taken out of the trace before, if anything. A trace that cannot be read quotes nothing.
pub fn separate_source(trace: &str, source: &str) -> Separated {
    let files: Vec<_> = trace.split_inclusive('\n').map(|line| (line, source_in(line))).collect();
    let whole = files.iter().filter(|(_, file)| file.as_ref().is_some_and(|it| it.is_whole));
    let source = whole.fold(source.to_owned(), |all, (line, _)| all + line);
    if source.is_empty() {
        return Separated { trace: trace.to_owned(), source };
    }
    let mut evidence = read(trace).unwrap_or_default();
    let _ = evidence.add_source(SOURCE_ENDING, &source);
    let (quoted, mut explanations) = shown_by_findings(&evidence);
    let rewritten = |(number, (line, file)): (u32, &(&str, Option<SourceFile>))| match file {
        Some(file) => quotation(line, file, quoted.get(&*file.name)) + "\n",
        None => match explanations.remove(&number) {
            Some(explained) => with_members(line, &json!({ "explained": explained })) + "\n",
            None => (*line).to_owned(),
        },
    };
    Separated { trace: (1..).zip(&files).map(rewritten).collect(), source }
}

/// The source, and the member `explained` of each `run` line that needs one, by the number of that line.
fn shown_by_findings(evidence: &Evidence) -> (Quoted<'_>, BTreeMap<u32, Value>) {
    let (mut quoted, mut explanations) = (Quoted::new(), BTreeMap::new());
    for run in &evidence.runs {
        let (report, header) = (evidence.report(run), evidence.entries.origin(run).header);
        let openings = (0..report.explanations.len()).map(Opening::Explanation);
        for opening in openings.chain([Opening::Account]) {
            for excerpt in evidence.excerpts_to_send(run, &report, opening) {
                quoted.entry(excerpt.file).or_default().extend(excerpt.lines);
            }
        }
        if !report.explanations.is_empty() {
            let line = |record: usize| run.records.get(record).map_or(0, |it| it.line);
            let after = |record| line(record).saturating_sub(header) as usize;
            explanations.insert(header, explained(&report, &after));
        }
    }
    (quoted, explanations)
}

/// The `source` line in place of `old`, with the bounds of a file's functions, and with these lines of it.
fn quotation(old: &str, file: &SourceFile, lines: Option<&BTreeMap<u32, &str>>) -> String {
    let lines: Vec<_> = lines.into_iter().flatten().collect();
    let part = |row: &[(&u32, &&str)]| {
        json!([row[0].0, row.iter().flat_map(|(_, text)| [**text, "\n"]).collect::<String>()])
    };
    let parts: Value = lines.chunk_by(|one, next| one.0 + 1 == *next.0).map(part).collect();
    let bounds = |Function { name, first, last, .. }: &Function| json!([name, first, last]);
    let functions: Value = file.functions.iter().map(bounds).collect();
    let name = Value::from(&*file.name);
    let time = old.split_inclusive(',').next().and_then(|first| first.strip_prefix('{'));
    let time = time.filter(|it| it.starts_with(r#""t":"#)).unwrap_or_default();
    format!(
        r#"{{{time}"e":"source","file":{name},"from":1,"text":"","functions":{functions},"parts":{parts}}}"#
    )
}
