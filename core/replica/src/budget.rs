//! The shares of a server's memory. Every buffer that clients or peers can fill has one.
//!
//! | share | of the memory | holds |
//! | --- | --- | --- |
//! | data | 1/4 | the service's state |
//! | log | 1/8 | entries since the snapshot, with the values that they have replaced |
//! | kept | 1/16 | compacted entries for followers that catch up |
//! | transit | 1/16 | requests that arrive, and responses that leave |
//! | results | 1/32 | the long results that sessions keep for retries |
//! | waiting | 1/32 | calls without a result; entries that wait for the disk or for a majority |
//!
//! The store has two more shares. The rest is for sessions, the program itself, a snapshot that is
//! being received or sent, and the gaps that the allocator leaves.

/// With this much memory, each share has its greatest size.
pub const MEMORY_USUAL: u64 = 8 << 30;

#[derive(Clone, Copy, Debug)]
pub struct Budget(pub u64);

impl Default for Budget {
    fn default() -> Self {
        Self(MEMORY_USUAL)
    }
}

impl Budget {
    /// The budget for the log of data of this size. The data may have grown beyond its share,
    /// and a short log would then have all that data written again and again.
    pub fn for_data(self, bytes: u64) -> Self {
        Self(self.0.max(bytes.saturating_mul(4)))
    }

    /// The growth of the log after which a snapshot begins at the latest.
    pub fn compaction(self) -> u64 {
        self.0 / 16
    }

    /// The size of the log at which new entries wait until that snapshot is written.
    pub fn log(self) -> u64 {
        self.0 / 8
    }

    /// The largest state that stays in memory while the leader's snapshot is decoded.
    pub fn old_state(self) -> u64 {
        self.0 / 8
    }

    pub fn kept(self) -> u64 {
        self.0 / 16
    }

    /// The largest response fits.
    pub fn transit(self) -> usize {
        self.share(16, 256 << 20).max(8 << 20)
    }

    pub fn waiting(self) -> usize {
        self.share(32, 64 << 20)
    }

    pub fn results(self) -> usize {
        self.share(32, 64 << 20).max(2 << 20)
    }

    /// The frames that wait for one peer. They share their values with the log and the calls.
    pub fn queue(self) -> usize {
        self.share(32, 32 << 20)
    }

    /// The chunks of a snapshot that are under way to one follower.
    pub fn window(self, chunk_bytes: u64) -> u64 {
        (self.0 / 128 / chunk_bytes).clamp(4, 32)
    }

    fn share(self, parts: u64, most: usize) -> usize {
        usize::try_from(self.0 / parts).map_or(most, |bytes| bytes.min(most))
    }
}
