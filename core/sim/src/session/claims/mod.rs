//! For tests: what each reason claims, as a condition on the simulated state. The conditions follow the
//! sentences in `www/src/i18n/en/reasons.ts`.
#![expect(clippy::wildcard_enum_match_arm, reason = "each file knows some reasons")]

mod step;

mod elections;

mod replication;

mod service;

mod outside;

mod tests;
