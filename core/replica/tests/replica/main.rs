//! The crate as its users see it.

mod cluster;
mod mistakes;
mod queue;
mod stored;
