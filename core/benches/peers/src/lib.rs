//! This implementation of consensus behind a trait, for the benchmarks that compare it with those in
//! `benches/others`.

#![expect(missing_docs, reason = "only the benchmarks of this package use it")]

pub mod cluster;

pub mod workloads;

pub mod ours;

pub mod floors;
