//! The store's shares of a server's memory, beside those of the replica's [`Budget`].
//!
//! | share | of the memory | holds |
//! | --- | --- | --- |
//! | quota | 1/4 | keys and values |
//! | connections | 1/8 | the buffers of HTTP connections |
//! | backup | 1/16 | values that were replaced while a backup is sent |

pub use kvraft_replica::budget::{Budget, MEMORY_USUAL};

/// What the buffers of one HTTP connection can grow to.
const CONNECTION_BYTES: u64 = 80 << 10;

pub fn quota(Budget(memory): Budget) -> u64 {
    memory.min(MEMORY_USUAL) / 4
}

/// Their number.
pub fn connections(Budget(memory): Budget) -> u64 {
    (memory / 8 / CONNECTION_BYTES).clamp(16, 4096)
}

pub fn backup(Budget(memory): Budget) -> u64 {
    memory / 16
}
