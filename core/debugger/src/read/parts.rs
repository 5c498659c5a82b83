//! The files that the servers of one cluster have written, each by itself.

use super::error::ReadError;
use super::reader::read;
use super::{text, trace};
use crate::run::file::Evidence;
use crate::run::lines::Lines;
use crate::run::record::What;
use crate::run::test_run::TestRun;
use std::collections::BTreeSet;

impl Evidence {
    /// What the file calls the servers of one of its runs, from its first on; empty if it calls
    /// them by their numbers.
    pub fn ids(&self, run: &TestRun) -> &[String] {
        &self.entries.origin(run).ids
    }

    /// The file and the line there that a line of joined [`Parts`] comes from.
    pub fn place_of(&self, line: u32) -> Option<(String, u32)> {
        let line = self.lines.whole(line)?;
        text::place_of(line).or_else(|| trace::place_of(line))
    }

    /// The servers that have lines of their own in one of its runs, by the file's names for them.
    /// The name is empty if the lines have none.
    pub fn speakers(&self, run: &TestRun) -> Vec<String> {
        let told = &self.entries.origin(run).speakers;
        if !told.is_empty() {
            return told.clone();
        }
        #[expect(clippy::wildcard_enum_match_arm, reason = "others may write the rest")]
        let speaker = |what: &What| match what {
            What::Shown { server, .. }
            | What::Role { server, .. }
            | What::Voted { server, .. }
            | What::Committed { server, .. }
            | What::Applied { server, .. }
            | What::Sent { from: Some(server), .. } => Some(server.0),
            _ => None,
        };
        let all: BTreeSet<_> = run.records.iter().filter_map(|it| speaker(&it.what)).collect();
        all.iter().map(ToString::to_string).collect()
    }
}

/// Finds out whether some files are those of single servers, which only together show a run.
#[derive(Clone, Debug, Default)]
pub struct Speakers {
    /// The servers that are alone in a run that is no finished test.
    alone: BTreeSet<String>,
    /// Whether a run has several servers.
    has_cluster: bool,
}

impl Speakers {
    /// Takes in a file.
    pub fn add(&mut self, name: &str, file: &Evidence) {
        for run in &file.runs {
            if self.has_cluster {
                return;
            }
            match &file.speakers(run)[..] {
                [one] if run.result.is_none() => {
                    self.alone.insert(if one.is_empty() { name } else { one }.to_owned());
                }
                all => self.has_cluster |= all.len() > 1,
            }
        }
    }

    /// Whether different servers are each alone in their runs.
    pub fn are_apart(&self) -> bool {
        self.alone.len() > 1 && !self.has_cluster
    }
}

/// Traces or logs of one cluster, which become one text for a [`Reader`](super::reader::Reader).
///
/// ```
/// use kvraft_debugger::evidence::{Parts, read};
///
/// let mut parts = Parts::default();
/// parts.add("s0.jsonl", r#"{"t":90,"e":"leader","s":0,"term":2}"#)?;
/// parts.add("s1.jsonl", r#"{"t":40,"e":"leader","s":1,"term":2}"#)?;
/// let joined = read(&parts.join())?;
/// assert_eq!(joined.review(&joined.runs[0]).violations.len(), 1);
/// # Ok::<(), kvraft_debugger::evidence::ReadError>(())
/// ```
#[derive(Debug, Default)]
pub struct Parts {
    traces: Vec<(String, String)>,
    logs: Vec<(String, Lines)>,
    speakers: Speakers,
}

impl Parts {
    /// Adds a whole file. An error names a line of that file.
    pub fn add(&mut self, name: &str, text: &str) -> Result<(), ReadError> {
        let file = read(text)?;
        let name = self.unique(name);
        self.speakers.add(&name, &file);
        if file.reading.style == "trace" {
            self.traces.push((name, text.to_owned()));
        } else {
            self.logs.push((name, file.lines));
        }
        Ok(())
    }

    /// A name that fits into a line, and that no earlier file has.
    fn unique(&self, name: &str) -> String {
        let name = name.replace(|c: char| c.is_control() || c == '│', "?");
        let known = || self.traces.iter().map(|it| &it.0).chain(self.logs.iter().map(|it| &it.0));
        if known().any(|known| *known == name) {
            format!("{name} ({})", known().count() + 1)
        } else {
            name
        }
    }

    /// Whether each file has one server, and not all the same.
    pub fn are_apart(&self) -> bool {
        self.speakers.are_apart()
    }

    /// The text of the whole cluster. Beside traces, logs give only the results of their tests.
    pub fn join(&self) -> String {
        let logs: Vec<_> = self.logs.iter().map(|(name, lines)| (&**name, lines)).collect();
        if self.traces.is_empty() {
            return text::join(&logs);
        }
        let traces: Vec<_> = self.traces.iter().map(|(name, text)| (&**name, &**text)).collect();
        let mut joined = trace::join(&traces);
        let rest = logs.iter().flat_map(|(_, lines)| lines.iter());
        joined.extend(rest.flat_map(|(_, line)| [line, "\n"]));
        joined
    }
}
