//! The mix of faults that a seed of the hunt has. A fault that is always on hides the bugs that
//! need its absence, so each seed takes about half of the kinds, each at a rate of its own.

use super::message::RpcKind;
use crate::hunt::{Fault, Faults};
use kvraft_engine::rng::Rng;

/// All rates are chances in a thousand.
#[derive(Clone, Default)]
pub struct Mix {
    /// For each of [`Fault::ALL`], its rate: for each message, applied entry or write, or else for
    /// each slot of time.
    rates: [u32; Fault::ALL.len()],
    /// For each of [`Fault::ALL`], the only kind of request whose messages it hits, if there is one.
    targets: [Option<RpcKind>; Fault::ALL.len()],
    /// The rate of each kind of cut and crash right after an election, a vote or a write to a log.
    pub aim: u32,
    /// The rate of commands or calls, for each slot of time.
    pub work: u32,
    /// The longest time that a cut or a crash lasts, in ms.
    pub longest: u64,
    /// The time at which the calm begins, in ms.
    pub length: u64,
    /// The time that any message takes without a fault, in ms. It is the same for all, so that they
    /// keep their order.
    pub latency: u64,
}

/// Votes and snapshots are rare, and a rate that suits heartbeats would seldom hit them.
const TARGETS: [Option<RpcKind>; 4] = [None, None, Some(RpcKind::Vote), Some(RpcKind::Snapshot)];
/// The rate of a fault that hits only one kind of request.
const TARGETED: u32 = 600;

/// The rates from which a seed chooses. There are none for a fault that nodes cannot have.
fn rates_of(fault: Fault) -> &'static [u32] {
    match fault {
        Fault::Loss => &[20, 100, 300],
        Fault::Delay => &[50, 300],
        Fault::LateResponse => &[30, 200, 667],
        Fault::Partition => &[30, 80, 150],
        Fault::OneWayCut | Fault::Crash => &[20, 50, 100],
        Fault::Snapshot => &[100, 300, 1000],
        Fault::CrashAtWrite => &[10, 50],
        Fault::LateRequest | Fault::Duplicate => &[30, 150, 400],
        Fault::SlowReader | Fault::Pause | Fault::Stall => &[],
    }
}

/// The share of seeds that have a fault, in a thousand. Most bugs need logs that differ, or a snapshot.
fn share_of(fault: Fault) -> u32 {
    if fault == Fault::Partition || fault == Fault::Snapshot { 700 } else { 450 }
}

/// Whether the node protocol can express a fault. A node has no threads, locks or channels.
pub fn applies(fault: Fault) -> bool {
    !rates_of(fault).is_empty()
}

impl Mix {
    /// No faults and no work.
    pub fn calm(latency: u64) -> Self {
        Self { latency, ..Self::default() }
    }

    /// The mix of a seed. A kind that is not allowed changes nothing of the others.
    pub fn new(seed: u64, allowed: Faults) -> Self {
        let mut rng = Rng::new(seed).fork(5);
        let rates = std::array::from_fn(|at| {
            let (fault, is_on) = (Fault::ALL[at], rng.chance(share_of(Fault::ALL[at])));
            let rate = rng.pick(rates_of(fault)).filter(|_| is_on && allowed.contains(fault));
            rate.copied().unwrap_or_default()
        });
        Self {
            rates,
            targets: std::array::from_fn(|_| one_of(&mut rng, &TARGETS)),
            aim: one_of(&mut rng, &[0, 30, 100, 400]),
            work: one_of(&mut rng, &[100, 300, 700]),
            longest: one_of(&mut rng, &[300, 1000, 1000, 2500]),
            length: rng.between(2000, 10_000),
            latency: rng.between(1, 5),
        }
    }

    pub fn rate(&self, fault: Fault) -> u32 {
        self.rates[fault as usize]
    }

    /// The rate of a fault for the messages of one kind of request.
    pub fn rate_for(&self, fault: Fault, kind: Option<RpcKind>) -> u32 {
        match self.targets[fault as usize].filter(|_| self.rate(fault) > 0) {
            None => self.rate(fault),
            target if target == kind => TARGETED,
            Some(_) => 0,
        }
    }
}

pub fn one_of<T: Copy>(rng: &mut Rng, choices: &[T]) -> T {
    *rng.pick(choices).expect("there are some")
}

#[cfg(test)]
mod tests {
    use super::*;
    use kvraft_engine::hash::fingerprint;

    /// A stored run has only its seed. So `Mix::new` must draw for a later fault after all else.
    #[test]
    fn the_seeds_of_release_015_keep_their_mixes() {
        const RELEASED_FAULTS: usize = 13;
        let all: Faults = Fault::ALL.iter().copied().collect();
        let mut numbers = Vec::new();
        for mix in (0..100).map(|seed| Mix::new(seed, all)) {
            for fault in &Fault::ALL[..RELEASED_FAULTS] {
                numbers.extend(TARGETS.map(|kind| u64::from(mix.rate_for(*fault, kind))));
            }
            numbers.extend([mix.aim.into(), mix.work.into(), mix.longest, mix.length, mix.latency]);
        }
        assert_eq!(format!("{:016x}", fingerprint(&numbers)), "c2176b6fec992edc");
    }
}
