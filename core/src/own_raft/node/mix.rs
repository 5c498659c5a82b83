//! The mix of faults that a seed of the hunt has. A fault that is always on hides the bugs that
//! need its absence, so each seed takes about half of the kinds, each at a rate of its own.

use crate::hunt::{Fault, Faults};
use crate::rng::Rng;

/// All rates are chances in a thousand.
#[derive(Clone, Default)]
pub struct Mix {
    /// For each of [`Fault::ALL`], its rate: for each message, applied entry or write, or else for
    /// each slot of time.
    rates: [u32; Fault::ALL.len()],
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

/// The rates from which a seed chooses. There are none for a fault that nodes cannot have.
fn rates_of(fault: Fault) -> &'static [u32] {
    match fault {
        Fault::Loss => &[20, 100, 300],
        Fault::Delay => &[50, 300],
        Fault::LateResponse => &[30, 200, 667],
        Fault::Partition => &[30, 80, 200],
        Fault::OneWayCut | Fault::Crash => &[20, 60, 150],
        Fault::Snapshot => &[100, 300, 1000],
        Fault::CrashAtWrite => &[10, 50],
        Fault::LateRequest | Fault::Duplicate => &[30, 150, 400],
        Fault::SlowReader | Fault::Pause | Fault::Stall => &[],
    }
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
            let (fault, is_on) = (Fault::ALL[at], rng.chance(500));
            let rate = rng.pick(rates_of(fault)).filter(|_| is_on && allowed.contains(fault));
            rate.copied().unwrap_or_default()
        });
        Self {
            rates,
            aim: one_of(&mut rng, &[0, 50, 200, 500]),
            work: one_of(&mut rng, &[100, 300, 700]),
            longest: one_of(&mut rng, &[300, 1000, 1000, 2500]),
            length: rng.between(2000, 9000),
            latency: rng.between(1, 5),
        }
    }

    pub fn rate(&self, fault: Fault) -> u32 {
        self.rates[fault as usize]
    }
}

pub fn one_of<T: Copy>(rng: &mut Rng, choices: &[T]) -> T {
    *rng.pick(choices).expect("there are some")
}
