//! Three runs with known trace hashes, and the digests of a thousand more. Native tests and tests
//! in the browser run the same functions and must get the same numbers, which proves that a run is
//! the same on every platform.

use kvraft_core::kv::ClerkConfig;
use kvraft_core::session::Session;
use kvraft_core::sim::{Link, Setup, Workload};
use kvraft_core::types::{ClientId, Tick};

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

/// The digests of the first thousand seeds: see [`kvraft_core::nemesis::digest`].
/// `kvraft-lab digest` prints them.
pub const DIGESTS: [u64; 20] = [
    0x1CE6_8626_59E8_2032,
    0x4A4A_4C91_52C2_CC37,
    0xCFA3_22D7_CE3B_D8F5,
    0xBA8E_EF59_94C5_E05B,
    0xD206_E7F6_D4F3_F26E,
    0x8431_647E_9A38_E2E7,
    0xCFF3_4ED9_B2DB_00D3,
    0xD952_F9ED_0625_28CE,
    0x80E1_0E94_AC59_60D3,
    0x7C1E_D43E_D578_63A8,
    0xF1AB_CA9A_F74F_14EA,
    0xE72E_B0FC_6DA5_8283,
    0x0653_4772_C19F_A8AC,
    0xA7A8_8876_A43F_B938,
    0x87CB_2647_3EEA_110A,
    0xBB5D_44A4_AC97_3E99,
    0x7175_073A_C0B5_B0EA,
    0x1B09_EB8A_BC32_98AE,
    0x5F14_2F26_E9B0_3BC6,
    0x6714_B23C_2352_F132,
];

/// The digest of `v2:0..50`. If it changes, seeds that people have noted play other runs: a search
/// that draws differently needs a new [`kvraft_core::nemesis::Version`].
pub const DIGEST_V2: u64 = 0x4CD5_48CC_2D43_B629;

/// Ten seconds with an election and no calls.
fn quiet() -> u64 {
    let mut session = Session::new(Setup::default());
    session.advance(10_000, u64::MAX);
    finish(&session)
}

/// All actions of the action language, on a bad network.
fn faults() -> u64 {
    let setup = Setup { seed: u64::MAX, ..Setup::default() };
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
        ..Setup::default()
    };
    let mut session = Session::new(setup.clone());
    let mut world = kvraft_core::sim::World::new(setup);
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
