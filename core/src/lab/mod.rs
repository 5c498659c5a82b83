//! The laboratory: our servers in a simulated world, its judges, and the files that describe and
//! record a run.

#[cfg(feature = "json")]
pub mod challenge;
pub mod check;
pub mod console;
#[cfg(feature = "json")]
pub mod document;
pub mod event_text;
pub mod export;
pub mod history;
pub mod scenario;
pub mod session;
pub mod sim;
