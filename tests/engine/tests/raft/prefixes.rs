//! A server may crash between any two effects. A run is played repeatedly. Each time, one server
//! crashes after one more effect than the time before, so that every prefix of the effects of every
//! step ends in a crash once.

use kvraft_engine::kv::KvConfig;
use kvraft_engine::raft::Config;
use kvraft_engine::types::{NodeId, Tick};
use kvraft_engine_tests::script::latest;
use kvraft_sim::sim::{Action, Setup, Status};

/// The actions of the run: an election, writes, a membership change, snapshots, a partition,
/// another election.
const SCRIPT: [(u64, &str); 16] = [
    (0, "timeout 1"),
    (60, "c1 work 0 5"),
    (70, "c2 work 0 5"),
    (200, "isolate 3"),
    (400, "members 1 2 3 4"),
    (600, "heal"),
    (800, "transfer 2"),
    (1000, "compact 1"),
    (1100, "partition 1 | 2 3 4"),
    (1300, "heal"),
    (1400, "timeout 3"),
    (1600, "members 2 3 4"),
    (1800, "crash 1"),
    (1900, "restart 1"),
    (2000, "c1 rest"),
    (2000, "c2 rest"),
];
const END: u64 = 2400;
/// The time after which the crashed server restarts, in ms.
const DOWN: u64 = 70;

fn setup(disk: u64) -> Setup {
    Setup {
        servers: 4,
        members: Some(3),
        seed: 11,
        disk: (disk, disk),
        raft: Config {
            batch_max: 4,
            chunk_max: 64,
            // With the slow disk, the options that delay writes and messages are switched on, too.
            commit_notice: disk > 0,
            coalesce: disk > 0,
            ..Config::production()
        },
        kv: KvConfig { max_raft_state: Some(300), ..KvConfig::default() },
        ..Setup::default()
    }
}

/// Plays the script. `server` crashes after this number of effects. Returns whether it had that
/// many.
fn play(disk: u64, server: NodeId, effects: u64) -> bool {
    let mut session = latest(setup(disk));
    session.keep_events(0);
    session.act(Action::CrashAfter { server, effects }).expect("it runs");
    let (mut down_since, mut crashed) = (None::<Tick>, false);
    let mut script = SCRIPT.iter().peekable();
    for now in 0..END {
        while let Some((_, line)) = script.next_if(|(tick, _)| *tick <= now) {
            // Lines that the crash has made impossible are skipped, such as a crash of a server
            // that is already down.
            let _ = session.run_line(line);
        }
        session.advance(1, u64::MAX);
        let status = session.world().node(server).expect("it exists").status();
        if status == Status::Crashed && now < 1800 {
            crashed = true;
            let since = *down_since.get_or_insert(session.world().now());
            if session.world().now().since(since) >= DOWN {
                session.act(Action::Restart(server)).expect("it is down");
            }
        }
    }
    for id in 1..=4 {
        let _ = session.run_line(&format!("restart {id}"));
    }
    session.advance(4000, u64::MAX);
    let report = session.report();
    assert!(report.is_clean(), "{server} after {effects}: {:?}", report.violations());
    for operation in session.world().history() {
        assert!(operation.answer.is_some(), "{server} after {effects}: {operation:?} hangs");
    }
    crashed
}

/// Crashes every server of the run after every prefix of its effects. With a `stride` above 1, some
/// prefixes are skipped.
fn crash_everywhere(disk: u64, stride: u64) -> u64 {
    let mut runs = 0;
    for server in (1..=4).map(NodeId) {
        let mut effects = 0;
        while play(disk, server, effects) {
            effects += stride;
            runs += 1;
        }
    }
    runs
}

#[test]
fn a_crash_after_any_effect_is_survived_on_a_disk_that_takes_no_time() {
    let runs = crash_everywhere(0, 1);
    assert!(runs > 500, "{runs} crash points");
}

#[test]
fn a_crash_after_any_effect_is_survived_on_a_slow_disk() {
    let runs = crash_everywhere(7, 3);
    assert!(runs > 150, "{runs} crash points");
}
