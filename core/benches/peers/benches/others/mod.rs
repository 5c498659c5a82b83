//! The other libraries. They are not in `src`, so that `cargo build --workspace` does not compile them.

pub mod omni;

pub mod raft_rs;
