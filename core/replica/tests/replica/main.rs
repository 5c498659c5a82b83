//! The crate as its users see it.

mod cluster;
mod jobs;
mod mistakes;
mod queue;
mod stored;
