//! The random search finds nothing in the engine, reaches every situation, and finds
//! the bugs of the museum. `KVRAFT_SEEDS=5000..90000 cargo test --test search clean` runs other seeds.

use kvraft_engine::raft::{BugId, BugSet, Revision, counted_start};
use kvraft_engine_tests::seeds;
use kvraft_sim::nemesis::{Nemesis, Seed, Situations, Version};

/// For each bug, the number of seeds from 0 up to the first that finds it.
const NOTED: &str = include_str!("../../../core/cli/gallery/scenarios/bugs/seeds.txt");

fn latest(number: u64) -> Seed {
    Seed::new(Version::LATEST, number)
}

/// `bench-mutants.mjs` runs this test alone, and reads the digest.
#[test]
fn every_seed_is_clean() {
    let mut digest = 0u64;
    for seed in seeds::first(1000).map(latest) {
        let outcome = seed.explore();
        if let Some(finding) = &outcome.finding {
            panic!("{finding}\n  run again: cargo run --release -p kvraft-lab -- replay {seed}");
        }
        digest = digest.wrapping_add(outcome.digest());
    }
    println!("digest {digest:016x}");
}

/// A hint that misleads a Clerk, four false findings, a snapshot whose members a new server ignored,
/// and two servers with old members and without PreVote.
#[test]
fn seeds_that_had_findings_have_none() {
    for number in [
        1_025_198, 1_094_159, 1_139_884, 2_618_416, 2_190_443, 2_437_623, 3_072_575, 4_468_666,
        6_108_459, 6_531_844, 6_693_685,
    ] {
        assert_eq!(Seed::new(Version::V2, number).explore().finding, None);
    }
}

#[test]
fn a_get_that_reads_again_is_not_executed_in_a_second_session() {
    for number in [8_033_689, 8_039_218] {
        assert_eq!(Seed::new(Version::V3, number).explore().finding, None);
    }
}

/// A server is behind, with and without a snapshot by hand; an entry is under way.
#[test]
fn the_option_is_switched_only_while_all_servers_have_all_entries() {
    for number in [9_053_360, 9_283_605, 9_246_081] {
        assert_eq!(Seed::new(Version::V4, number).explore().finding, None);
    }
}

/// Five of nine servers are up, without PreVote.
#[test]
fn many_split_votes_in_a_large_cluster_are_no_finding() {
    assert_eq!(Seed::new(Version::V4, 9_015_800).explore().finding, None);
}

/// Without these, the seeds of version 4 would test less than they claim.
#[test]
fn new_seeds_switch_the_option_set_rules_and_send_arbitrary_numbers() {
    let (mut switched, mut refused, mut ruled, mut raw, mut new_clerks) = (0, 0, 0, 0, 0);
    for number in 0..300 {
        let mut nemesis = Nemesis::of(Seed::new(Version::V4, number), BugSet::NONE);
        nemesis.run();
        let (world, steps) = (nemesis.session().world(), nemesis.export().steps);
        assert!(world.nodes().iter().all(|it| it.raft().limits().revision == Revision::R2));
        new_clerks += u32::from(world.setup().revision_of_clerks == Revision::R2);
        let lines = || steps.iter().flat_map(|step| &step.lines);
        raw += u32::from(lines().any(|line| line.starts_with("request")));
        if lines().any(|line| line.starts_with("sessions") || line.contains("session_rule")) {
            ruled += u32::from(world.nodes()[0].server().session_rule().is_some());
            continue;
        }
        let mut is_set = vec![world.setup().kv.sessions_max.is_some()];
        is_set.extend(
            lines()
                .filter_map(|line| line.strip_prefix("option 1 sessions_max "))
                .map(|value| value != "off"),
        );
        is_set.dedup();
        switched += u32::from(is_set.len() == 2);
        refused += u32::from(is_set.len() == 3);
    }
    let counts = [switched, refused, ruled, raw, new_clerks];
    assert!(counts.iter().all(|count| *count >= 5), "{counts:?}");
}

#[test]
fn every_possible_situation_is_reached() {
    let mut situations = Situations::default();
    for number in seeds::chosen().unwrap_or(3000..5000) {
        // Version 2 also has drivers that give no start id.
        let seed = Seed::new(Version::V2, number);
        let mut nemesis = Nemesis::of(seed, BugSet::NONE);
        assert_eq!(nemesis.run().finding, None, "{seed}");
        situations.add(nemesis.situations().expect("version 2 counts them"));
    }
    assert_eq!(situations.cells().count(), 13 * 6 - 2);
    assert!(situations.cells().all(|(_, _, count)| count > 0), "\n{situations}");
}

/// It tries the noted seed first. With `KVRAFT_SEEDS=0..20000` it searches from the start, and with
/// `--nocapture` it then prints the lines of the museum's `seeds.txt`.
#[test]
fn every_bug_of_the_museum_is_found() {
    for &bug in BugId::ALL {
        let finding_of = |number| Nemesis::of(latest(number), BugSet::of([bug])).run().finding;
        let row = NOTED.lines().find_map(|line| line.strip_prefix(&format!("| `{bug}` | ")));
        let noted = row.and_then(|row| row.split(' ').next()?.parse::<u64>().ok());
        if seeds::chosen().is_none() && noted.is_some_and(|count| finding_of(count - 1).is_some()) {
            continue;
        }
        let numbers = seeds::chosen().unwrap_or(0..20_000);
        let found = numbers.zip(1..).find_map(|(number, count)| Some((finding_of(number)?, count)));
        let (finding, count) = found.unwrap_or_else(|| panic!("{bug} is not found"));
        println!("| `{bug}` | {count} | {} |", finding.kind);
    }
}

#[test]
fn new_seeds_have_servers_that_count_starts_in_their_votes_as_by_default() {
    let counts_starts = |version| {
        (0..200).any(|number| {
            let mut nemesis = Nemesis::of(Seed::new(version, number), BugSet::NONE);
            nemesis.run();
            let mut nodes = nemesis.session().world().nodes().iter();
            nodes.any(|node| counted_start(node.raft().voted_for()).is_some())
        })
    };
    assert_eq!([Version::V2, Version::V4, Version::LATEST].map(counts_starts), [true, false, true]);
}

/// Without these, the seeds of version 5 would test less than they claim.
#[test]
fn new_seeds_start_programs_grow_from_one_founder_and_wipe_founders() {
    let (mut wiped, mut sole_wiped, mut late) = (0, 0, 0);
    for number in 0..800 {
        let mut nemesis = Nemesis::of(Seed::new(Version::V5, number), BugSet::NONE);
        nemesis.run();
        let (world, steps) = (nemesis.session().world(), nemesis.export().steps);
        if !nemesis.is_honest() {
            continue;
        }
        for node in world.nodes().iter().filter(|it| it.raft().last_applied().0 > 20) {
            assert!(node.raft().cluster().is_some() && node.server().session_rule().is_some());
        }
        let has = |verb| steps.iter().flat_map(|it| &it.lines).any(|it| it.starts_with(verb));
        wiped += u32::from(has("wipe"));
        sole_wiped += u32::from(has("wipe") && world.setup().members == Some(1));
        late += u32::from(has("heartbeat") && has("deliver"));
    }
    let counts = [wiped, sole_wiped, late];
    assert!(counts.iter().all(|count| *count >= 5), "{counts:?}");
}
