//! The lines that a hunt adds to a trace: its decisions, their ends, its steps and its findings.

use super::faults::{Class, Fault};
use crate::evidence::{TestRun, What};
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
        let said = run.records.iter().filter(|record| matches!(record.what, What::Said { .. }));
        said.filter_map(|record| {
            let line = lines.get((record.line as usize).checked_sub(1)?)?;
            texts.iter().any(|text| line.contains(text)).then_some(())?;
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
