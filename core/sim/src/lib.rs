#![doc = include_str!("../README.md")]
// On docs.rs, each item shows the feature it needs.
#![cfg_attr(docsrs, feature(doc_cfg))]

// A run, and its judges.
pub mod check;
pub mod observed;
pub mod session;
pub mod sim;

// Texts that describe or record a run.
#[cfg(feature = "json")]
pub mod challenge;
pub mod console;
#[cfg(feature = "json")]
pub mod document;
pub mod export;
pub mod history;
pub mod scenario;
#[cfg(feature = "json")]
pub mod sniff;
pub mod trace;

// Searches for a run that fails.
#[cfg(feature = "course")]
pub mod course;
pub mod model;
pub mod nemesis;
pub mod shrink;
