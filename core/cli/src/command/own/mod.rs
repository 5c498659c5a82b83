//! `kvraft-lab hunt`, `test` and `replay`, for somebody's own Raft in any form.

pub mod hunt;
mod hunt_report;
pub mod hunting;
pub mod kept;
mod output;
pub mod replay;
mod schema;
mod stage;
mod subject;
pub mod test;
pub mod testing;

pub use subject::Subject;
