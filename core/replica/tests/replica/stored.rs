//! The folders and backups of earlier releases open for ever, and only for their machine.

use crate::queue::{Cluster, Counter, Queue, texts};
use kvraft_replica::Replica;
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

fn sample(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/replica").join(name)
}

pub fn files(folder: &Path) -> BTreeMap<String, Vec<u8>> {
    let read = |file: fs::DirEntry| {
        let name = file.file_name().to_string_lossy().trim_end_matches(".bin").to_owned();
        (name, fs::read(file.path()).expect("it is a file"))
    };
    let all = fs::read_dir(folder).expect("it is there").flatten();
    all.filter(|file| file.file_name() != "lock").map(read).collect()
}

/// Server 1 has a snapshot, and entries after it.
fn stored(name: &str, folder: &str) -> Cluster {
    let cluster = Cluster::new(name);
    fs::create_dir_all(cluster.folder.join("1")).expect("it can be made");
    for (name, bytes) in files(&sample(folder)) {
        fs::write(cluster.folder.join("1").join(name), bytes).expect("there is room");
    }
    cluster
}

fn expected() -> Vec<String> {
    (0..12).map(|number| format!("文本 {number}")).collect()
}

#[tokio::test]
async fn the_samples_have_their_values() {
    let mut old = stored("folder", "format5");
    assert_eq!(texts(&old.start(1, &[1])).await, expected());
    let mut cluster = Cluster::new("backup");
    Replica::<Queue>::restore(&[sample("backup1.bin")], &cluster.options(1, &[1]))
        .expect("it is whole");
    assert_eq!(texts(&cluster.start(1, &[1])).await, expected());
}

/// Its process has ended without `stop`. The folder has a digest, and does not name its program.
#[tokio::test]
async fn a_folder_of_0_2_0_opens_whole_after_a_crash() {
    let mut cluster = stored("crashed", "crashed-0.2.0");
    Replica::<Queue>::restore(&[cluster.folder.join("1")], &cluster.options(2, &[2]))
        .expect("it is whole");
    for id in [1, 2] {
        assert_eq!(texts(&cluster.start(id, &[id])).await, expected());
    }
}

#[tokio::test]
async fn a_folder_of_another_machine_or_of_other_types_is_refused_unchanged() {
    let cluster = stored("other", "format5");
    let refusal = cluster.try_start::<Counter<false>>(1, &[1]).expect_err("it is a queue's");
    let words = r#"belongs to the state machine "queue", not to the state machine "counter""#;
    assert!(refusal.to_string().ends_with(words), "{refusal}");
    let refusal = cluster.try_start::<Counter<true>>(1, &[1]).expect_err("it has other types");
    assert!(refusal.to_string().contains("its types may have changed"), "{refusal}");
    assert_eq!(files(&cluster.folder.join("1")), files(&sample("format5")));
}
