//! Servers driven by hand, and scripts for a simulated cluster.

pub mod hand;

pub mod script;
