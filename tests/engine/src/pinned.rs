//! Three runs with known trace hashes, and the digests of a thousand more. Native tests and tests
//! in the browser run the same functions and must get the same numbers, which proves that a run is
//! the same on every platform.

use kvraft_engine::kv::ClerkConfig;
use kvraft_engine::types::{ClientId, Tick};
use kvraft_sim::session::Session;
use kvraft_sim::sim::{Link, Setup, Workload};

/// A run with its trace hash.
pub struct Pinned {
    /// Its name.
    pub name: &'static str,
    /// Executes the run, and returns its hash.
    pub run: fn() -> u64,
    /// The expected hash.
    pub hash: u64,
}

/// The three runs.
pub const RUNS: [Pinned; 3] = [
    Pinned { name: "quiet", run: quiet, hash: 0x184b_8801_6496_eec2 },
    Pinned { name: "faults", run: faults, hash: 0x02f5_015b_a200_687f },
    Pinned { name: "load", run: load, hash: 0x11fd_5b9b_5fa9_7992 },
];

/// The number of seeds of the explorer in one digest.
pub const SEEDS_EACH: usize = 50;

/// The digests of the first thousand seeds: see [`kvraft_sim::nemesis::digest`].
/// Each line has one, in hexadecimal. `kvraft-lab digest` prints them.
pub const DIGESTS: &str = include_str!("digests.txt");

/// The digest of `v2:0..50`. If it changes, seeds that people have noted play other runs: a search
/// that draws differently needs a new [`kvraft_sim::nemesis::Version`].
pub const DIGEST_V2: u64 = 0xA975_070A_EB3A_8DD2;

/// The same for `v3:0..50`.
pub const DIGEST_V3: u64 = 0x2FED_6376_2801_6B4D;

/// The same for `v4:0..50`.
pub const DIGEST_V4: u64 = 0x104E_2AEC_8F0D_5FA2;

/// The same for `v5:0..50`.
pub const DIGEST_V5: u64 = 0x1701_8D81_228C_AB0C;

/// Ten seconds with an election and no calls.
fn quiet() -> u64 {
    let mut session = Session::new(first_revision());
    session.advance(10_000, u64::MAX);
    finish(&session)
}

/// All actions of the action language, on a bad network.
fn faults() -> u64 {
    let setup = Setup { seed: u64::MAX, ..first_revision() };
    let mut session = Session::new(setup);
    let script = [
        "delay 3 40",
        "loss 5",
        "duplicate 5",
        "disk 0 25",
        "put x 1",
        "append x 木筏",
        "crash leader",
        "c2 cas x 1 2",
        "restart 1",
        "partition 1 2 | 3 4 5",
        "put y 2",
        "pause 4",
        "heal",
        "cut 1 2",
        "resume 4",
        "c2 get x",
        "isolate 5",
        "timeout 5",
        "mend 1 2",
        "heal",
        "delete y",
        "delay 9 9 on 1 2",
        "c2 detach 1",
        "get x",
        "crash 2",
        "restart 2",
        "get y",
    ];
    for line in script {
        // A line that is impossible in this run (such as restarting a server that is not down) is
        // impossible on every platform.
        let _ = session.run_line(line);
        session.advance(400, u64::MAX);
    }
    finish(&session)
}

/// Nine servers under load from ten clients that use random keys.
fn load() -> u64 {
    let setup = Setup {
        servers: 9,
        clients: 10,
        seed: 42,
        clerk: ClerkConfig { retry_after: 80, ..ClerkConfig::default() },
        link: Link { loss: 20, ..Link::default() },
        ..first_revision()
    };
    let mut session = Session::new(setup.clone());
    let mut world = kvraft_sim::sim::World::new(setup);
    for client in (1..=10).map(ClientId) {
        let rng = world.workload_rng(client);
        let until = Some(Tick(9_000));
        let workload = Workload { until, think: (0, 30), ..Workload::any_of_five_keys(rng) };
        world.set_workload(client, workload.clone());
        session.set_workload(client, workload);
    }
    world.run_until(Tick(10_000));
    session.advance(10_000, u64::MAX);
    assert_eq!(world.trace_hash(), session.world().trace_hash(), "judges change nothing");
    finish(&session)
}

fn finish(session: &Session) -> u64 {
    assert!(session.report().is_clean(), "{:?}", session.report().violations());
    session.world().trace_hash()
}

/// The hashes are those of revision 1.
fn first_revision() -> Setup {
    Setup::default().with_revision(kvraft_engine::raft::Revision::R1)
}
