//! Traces of other people's Raft: how they are read, and what the judges say of them.

mod accounts;
mod advice;
mod catalogue;
mod command;
mod findings;
mod flawed;
mod gaps;
mod growing;
mod hunts;
mod joining;
mod live;
mod logs;
mod mistakes;
mod parts;
mod printed;
mod reading;
mod reports;
mod sending;
mod slices;
mod source;
mod steps;
mod tracer;
mod verdicts;
mod waits;
mod witness;
mod written;
