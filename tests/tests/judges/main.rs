//! Judges of runs and of histories: each finds the violations it is made for, and reports them with
//! their facts.

mod breaches;
mod bugs;
mod histories;
mod linearizability;
mod silence;
mod under_way;
