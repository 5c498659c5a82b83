//! The lines that a hunt adds to a trace: its decisions, their ends, its steps and its findings.

use super::faults::{Class, Fault};
use crate::evidence::{Evidence, TestRun, What};
use serde_json::Value;

/// A `decision` or `say` line.
pub struct Mark {
    /// Its line in the trace, counted from 1.
    pub line: u32,
    pub micros: u64,
    pub members: Value,
}

impl Mark {
    /// The marks of a run whose lines contain one of these texts, in order.
    pub fn all(trace: &str, run: &TestRun, texts: &[&str]) -> Vec<Self> {
        if !texts.iter().any(|text| trace.contains(text)) {
            return Vec::new();
        }
        let lines: Vec<&str> = trace.lines().collect();
        let line = |number: u32| lines.get((number as usize).checked_sub(1)?).copied();
        Self::among(run, &line, texts)
    }

    /// The same in a file that was read, whose lines they keep.
    pub fn in_file(file: &Evidence, run: &TestRun, texts: &[&str]) -> Vec<Self> {
        Self::among(run, &|number| Some(file.lines.get(number)), texts)
    }

    fn among<'a>(
        run: &TestRun,
        line: &dyn Fn(u32) -> Option<&'a str>,
        texts: &[&str],
    ) -> Vec<Self> {
        let said = run.records.iter().filter(|record| matches!(record.what, What::Said { .. }));
        said.filter_map(|record| {
            let line =
                line(record.line).filter(|line| texts.iter().any(|text| line.contains(text)))?;
            let members: Value = serde_json::from_str(line).ok()?;
            let is_mark = members["e"] == "decision" || members["e"] == "say";
            is_mark.then_some(Self { line: record.line, micros: record.time, members })
        })
        .collect()
    }

    /// The number of a decision; none for another mark.
    pub fn decision(&self) -> Option<u64> {
        self.members["n"].as_u64().filter(|_| self.members["e"] == "decision")
    }

    /// The class of a fault; none for another mark.
    pub fn class(&self) -> Option<Class> {
        Fault::named(self.members["what"].as_str()?).map(Fault::class)
    }
}
