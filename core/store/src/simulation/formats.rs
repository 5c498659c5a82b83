//! Stored folders and backups of every format. Each server was ended by `kill -9`.

use crate::service::KeyValue;
use kvraft_engine::raft::BugSet;
use kvraft_engine::types::NodeId;
use kvraft_replica::Member;
use kvraft_replica::Options;
use kvraft_replica::disk::LOG;
use kvraft_replica::disk::load::load;
use kvraft_replica::disk::log_file::Content;
use kvraft_replica::driver::Driver;
use kvraft_replica::failure::{Cause, Failure};
use kvraft_replica::restore::Source;
use kvraft_replica::world::SimulatedHost;
use kvraft_replica::world::files::MemoryFolder;
use std::path::{Path, PathBuf};
use std::sync::{Arc, mpsc};
use std::{fs, io};

/// A folder or a single log, its server, and the size of its cluster.
type Sample = (&'static str, u32, u32);

const SAMPLES: [Sample; 5] = [
    ("format2/S1.bin", 1, 3),
    ("format2/S2.bin", 2, 3),
    ("format3", 1, 1),
    ("format4", 1, 1),
    ("format5", 1, 1),
];

fn path_of(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/engine").join(name)
}

fn folder_of((name, ..): Sample, seed: u64) -> MemoryFolder {
    let path = path_of(name);
    let folder = MemoryFolder::new(seed);
    let add = |name: &str, path: &Path| {
        folder.edit(name, |it| *it = fs::read(path).expect("it is there"));
    };
    match fs::read_dir(&path) {
        Ok(files) => files.flatten().for_each(|file| {
            add(file.file_name().to_string_lossy().trim_end_matches(".bin"), &file.path());
        }),
        Err(_) => add(LOG, &path),
    }
    folder
}

fn start(sample: Sample, folder: &MemoryFolder) -> io::Result<Driver<KeyValue>> {
    start_in("", sample, folder)
}

fn start_in(
    cluster: &str,
    (_, id, count): Sample,
    folder: &MemoryFolder,
) -> io::Result<Driver<KeyValue>> {
    let members = (1..=count).map(|id| Member::new(NodeId(id), "", "")).collect();
    let mut options = Options::new(NodeId(id), members, "");
    options.cluster = cluster.into();
    let host = Box::new(SimulatedHost(mpsc::channel().0, BugSet::NONE, 0, None));
    Driver::open(KeyValue::default(), options, Arc::new(folder.clone()), host, 1)
}

#[test]
fn a_migration_survives_a_power_loss_at_every_operation() {
    for sample in SAMPLES {
        let before =
            load::<KeyValue>(&folder_of(sample, 0), Vec::new(), None).expect("it is whole");
        let mut is_done = false;
        for seed in 0..200 {
            let folder = folder_of(sample, seed);
            folder.state().operations_left = Some(seed / 4);
            is_done = start(sample, &folder).is_ok();
            folder.lose_power();
            start(sample, &folder).unwrap_or_else(|why| panic!("{sample:?}, seed {seed}: {why}"));
            let after = load::<KeyValue>(&folder, Vec::new(), None).expect("it is whole");
            assert_eq!(after.format, Some((5, NodeId(sample.1))));
            assert!(
                Content { ties: before.content.ties, ..after.content } == before.content
                    && after.machine == before.machine,
                "seed {seed}"
            );
            if is_done {
                break;
            }
        }
        assert!(is_done, "{sample:?}");
    }
}

#[test]
fn every_sample_has_its_values() {
    let backup =
        fs::File::open(path_of("backup1.bin")).and_then(|it| Source::<KeyValue>::of_backup(&it));
    let folders = SAMPLES.map(|sample| Source::of_folders(&[&folder_of(sample, 0)], None));
    for (sample, source) in folders.into_iter().chain([backup]).enumerate() {
        let machine = source.expect("it is whole").machine;
        let stores = machine.data.stores.iter().flat_map(|store| store.iter());
        let mut pairs: Vec<_> = stores.map(|(key, value)| format!("{key}={value}")).collect();
        pairs.sort();
        assert_eq!(pairs, ["all=abcdef", "color=green", "last=1", "键=值"], "{sample:?}");
    }
}

#[test]
fn an_earlier_log_is_cut_off_if_torn_and_refused_unchanged_if_damaged() {
    // Format 2 cannot tell damage in its last record from a crash. The other sample ends with zeros.
    for (sample, zeros, unchecked) in [(SAMPLES[0], 0, 60), (SAMPLES[2], 100, 0)] {
        let last = |folder| start(sample, &folder).expect("it starts").status().last.index;
        let torn = folder_of(sample, 0);
        let end = torn.bytes(LOG).len() - zeros;
        torn.edit(LOG, |bytes| bytes.truncate(end - 1));
        assert_eq!(last(torn).next(), last(folder_of(sample, 0)));
        for at in 0..end - unchecked {
            let folder = folder_of(sample, 0);
            folder.edit(LOG, |bytes| bytes[at] ^= 1 << (at % 8));
            let damaged = folder.bytes(LOG);
            assert!(start(sample, &folder).is_err(), "{sample:?}, byte {at}");
            assert_eq!(folder.bytes(LOG), damaged);
        }
    }
}

#[test]
fn the_log_of_another_server_is_refused() {
    let refusal = start(SAMPLES[1], &folder_of(SAMPLES[0], 0)).err().expect("it is S1's");
    assert_eq!(Failure::of(&refusal).map(|it| it.cause), Some(Cause::OtherServer), "{refusal}");
}

/// The library takes any text as a name, although a configuration file does not.
#[test]
fn the_name_of_a_cluster_may_contain_a_nul() {
    // A log of format 2 has no name yet, and gets this one.
    let folder = folder_of(SAMPLES[0], 0);
    for _ in 0..2 {
        start_in("east\0west", SAMPLES[0], &folder).expect("it is the store's");
    }
    Source::<KeyValue>::of_folders(&[&folder], None).expect("it is the store's");
}

#[test]
fn zeros_amid_a_log_of_format_3_are_damage() {
    // The last record stays whole.
    let end = folder_of(SAMPLES[2], 0).bytes(LOG).len() - 150;
    for at in 20..end - 16 {
        let folder = folder_of(SAMPLES[2], 0);
        folder.edit(LOG, |bytes| bytes[at..end].fill(0));
        assert!(start(SAMPLES[2], &folder).is_err(), "from byte {at}");
    }
}
