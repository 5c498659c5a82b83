//! Searches for a run of the laboratory that fails: at random, through every state, and for the
//! shortest form of one that was found.

pub mod model;
pub mod nemesis;
pub mod shrink;
