//! The first leader of a restored cluster chooses where its versions begin.
//!
//! One backup may be restored many times, and no cluster knows which versions the others have given.
//! So they begin at the time in microseconds, which grows faster than any log. `restore` cannot
//! choose, because it runs on each machine at another time.

use super::keys::Keys;
use kvraft_engine::rng::Rng;
use kvraft_engine::types::LogIndex;

pub fn first(keys: &Keys, commit: LogIndex, microseconds: u64, rng: &mut Rng) -> u64 {
    let highest = keys.list("", None).map(|it| it.version).fold(commit.0, u64::max);
    if microseconds > highest {
        return microseconds;
    }
    log::warn!("the clock is behind the versions of the data, so they begin at random");
    highest + (1 << 30) + rng.below(1 << 44)
}
