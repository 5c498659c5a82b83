//! What servers do, as a trace that the page shows and `kvraft-lab check` judges.
//!
//! A [`Recorder`] is a watcher that puts records into a [`Queue`] of limited size. A [`Merger`]
//! makes one run of the records of several servers. Whatever is missing, because watching began
//! late, a watcher was slow or a server was killed, is a `gap` line in that run.

mod record;

mod queue;

mod commands;

mod requests;

mod recorder;

mod lines;

mod history;

mod merger;

mod file;

pub(crate) use file::{TraceFile, trace_server};
pub use merger::Merger;
pub(crate) use merger::PATIENCE;
pub(crate) use queue::INTERVAL;
pub use queue::Queue;
pub(crate) use record::now;
pub use record::{Record, Told, decode};
pub(crate) use recorder::ID_MAX;
pub use recorder::Recorder;
