//! The checkers.

use kvraft_sim::check::{Property, Report};
use serde::Serialize;
use tsify::Tsify;

/// A judge: it checks one property all the time.
#[derive(Debug, Clone, Serialize, Tsify)]
pub struct JudgeView {
    /// Stable id, one of `Property::ALL`: `election-safety`, `leader-append-only`, ..., `requests-finish`.
    pub id: String,
    /// The number of checks so far.
    pub checks: u64,
    pub violations: u32,
}

/// One judge.
pub fn judge(report: &Report, property: Property) -> JudgeView {
    JudgeView {
        id: property.id().to_owned(),
        checks: report.checks(property),
        violations: u32::try_from(report.breaches(property)).unwrap_or(u32::MAX),
    }
}
