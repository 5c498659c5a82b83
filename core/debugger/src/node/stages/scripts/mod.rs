//! The scripts of the checks. Each may need only what its stage and the earlier ones teach.

pub mod copy;
pub mod lead;
pub mod repair;
pub mod restart;
pub mod store;
pub mod vote;
