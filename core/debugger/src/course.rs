//! The tests of MIT 6.5840 (6.824) for Raft and for the key/value service, in virtual time.
//!
//! [`Test::ALL`] is their table, and each has one script. A script runs on two kinds of cluster: on
//! our servers in the simulation, with [`Test::simulate`]; and, with the feature `json`,
//! on a Raft in any language, with `Test::run` (see the module `node`).
//!
//! ```
//! use kvraft_debugger::course::Test;
//! use kvraft_engine::raft::BugId;
//!
//! let test = Test::named("Rejoin")[0];
//! let mut setup = test.setup(7);
//! assert!(test.simulate(setup.clone()).is_ok());
//!
//! setup.bugs = setup.bugs.plus(BugId::IgnorePrevTerm);
//! assert!(test.simulate(setup).is_err());
//! ```

use kvraft_sim::course as scripts;
use kvraft_sim::sim::Setup;

#[doc(inline)]
pub use kvraft_sim::course::{
    Cost, Failure, LINEARIZABILITY_STEPS, MAX_RAFT_STATE, Passed, Stress, failure,
};

/// A test of the course.
// The simulator has the scripts. This type exists because only the crate that defines a type can give
// it methods, and the released methods `run` and `replay` need nodes.
#[derive(Clone, Copy, Debug)]
pub struct Test {
    /// Its name, which ends with its part of the lab: `ReElection3A`.
    pub name: &'static str,
    /// The number of servers.
    pub servers: u32,
    /// The number of clients; 0 in a test of Raft alone.
    pub clients: u32,
    original: scripts::Test,
}

impl Test {
    /// All tests, in the course's order. The first demands only that the servers talk to each other.
    pub const ALL: &[Self] = &{
        let mut all = [Self::of(scripts::Test::ALL[0]); scripts::Test::ALL.len()];
        let mut at = 0;
        while at < all.len() {
            all[at] = Self::of(scripts::Test::ALL[at]);
            at += 1;
        }
        all
    };

    /// The names that stand for several tests.
    pub const GROUPS: &[&str] = scripts::Test::GROUPS;

    /// The course's generic test of the service: three rounds in which clients append and read.
    pub const fn generic(name: &'static str, servers: u32, clients: u32, stress: Stress) -> Self {
        Self::of(scripts::Test::generic(name, servers, clients, stress))
    }

    /// The same test on the unreliable network: messages take up to 26 ms, and one in ten is lost.
    pub const fn unreliable(self) -> Self {
        Self::of(self.script().unreliable())
    }

    /// Whether it begins on the unreliable network.
    pub const fn is_unreliable(&self) -> bool {
        self.script().is_unreliable()
    }

    /// Whether the servers take snapshots, as they do in the parts 3D and 4C.
    pub const fn has_snapshots(&self) -> bool {
        self.script().has_snapshots()
    }

    /// The options of a generic test; none for any other.
    pub const fn stress(&self) -> Option<Stress> {
        self.script().stress()
    }

    /// The tests of a group, or the one with this name, or else those with it in their names. Case
    /// does not matter, and neither does a `Test` in front.
    pub fn named(name: &str) -> Vec<Self> {
        scripts::Test::named(name).into_iter().map(Self::of).collect()
    }

    /// The simulation for this test. Servers send heartbeats every 100 ms and have election timeouts
    /// of 250 to 400 ms. A disk sync takes up to 1 ms, and so does a message on the reliable network.
    pub fn setup(&self, seed: u64) -> Setup {
        self.script().setup(seed)
    }

    /// Runs the test in the simulation of [`Test::setup`], whose bugs and configurations may be changed.
    ///
    /// Beyond the script, no judge may report a violation, the replicas must become equal in the
    /// end, and the clients' history must be linearizable. A script's failure numbers servers and
    /// clients from 0; a judge numbers them from 1.
    pub fn simulate(&self, setup: Setup) -> Result<Passed, Failure> {
        self.script().simulate(setup)
    }

    const fn of(original: scripts::Test) -> Self {
        Self { name: original.name, servers: original.servers, clients: original.clients, original }
    }

    /// The simulator's test, with the public fields, which a program may have changed.
    pub(crate) const fn script(&self) -> scripts::Test {
        let mut test = self.original;
        (test.name, test.servers, test.clients) = (self.name, self.servers, self.clients);
        test
    }
}
