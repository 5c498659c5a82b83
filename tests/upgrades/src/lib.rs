//! Upgrades as faults. The real engines of earlier releases and today's run in one cluster.
#![cfg(test)]

mod release;

mod cluster;

mod random;

mod cases;

mod rule;

mod jobs;

mod replicas;

#[path = "../../engine/src/seeds.rs"]
pub mod seeds;
