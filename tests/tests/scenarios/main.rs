//! Scenario files, links and challenges: they are played as written, and errors are reported with
//! their place.

mod challenges;
mod errors;
mod format;
mod gallery;
mod given_logs;
mod later_actions;
mod links;
mod members;
mod pictures;
mod planned;
mod repairs;
mod shrunk;
mod stored_runs;
mod stories;
mod typed_logs;
