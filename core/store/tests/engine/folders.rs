//! What a folder knows about its cluster, and folders of the earlier format.

use crate::cluster::Cluster;
use kvraft_store::Options;
use std::fs;

fn refusal(cluster: &mut Cluster, options: Options) -> String {
    cluster.start_with(options).expect_err("it is refused").to_string()
}

#[tokio::test]
async fn a_folder_refuses_another_cluster() {
    let mut cluster = Cluster::of_three("refuses").await;
    let usual = cluster.options(1, &[1, 2, 3]);
    assert!(refusal(&mut cluster, usual.clone()).ends_with("in use by another process"));
    cluster.stop(1).await;
    let (mut longer, mut named) = (cluster.options(1, &[1, 2, 3, 4]), usual.clone());
    (longer.has_fixed_members, named.cluster) = (true, "other".into());
    for (options, words) in [
        (cluster.options(1, &[1]), "belongs to a cluster of S1, S2, S3, not of S1."),
        (cluster.options(1, &[1, 4, 5]), "not of S1, S4, S5."),
        (longer, "not of S1, S2, S3, S4."),
        (named, "not to \"other\""),
    ] {
        let why = refusal(&mut cluster, options);
        assert!(why.contains(words), "{why}");
    }
    for name in ["raft.log", "identity"] {
        let (path, aside) = (cluster.folder(1).join(name), cluster.folder(6));
        fs::rename(&path, &aside).expect("it is there");
        let why = refusal(&mut cluster, usual.clone());
        assert!(why.contains(&format!("{name} is missing")), "{why}");
        fs::rename(&aside, &path).expect("it is there");
    }
    // A list that is ahead of the cluster changes nothing.
    cluster.start(1, &[1, 2, 3, 4]);
    cluster.agree().await;
    assert_eq!(cluster.status(1).await.members.len(), 3);
}

/// The example of release 0.1.0 wrote these logs, and was ended by `kill -9`. That of S1 has no
/// snapshot, unlike the others. `format1/store.txt` has the keys that this cluster served last.
#[tokio::test]
async fn folders_of_format_1_open_whole() {
    let logs: [&[u8]; 3] = [
        include_bytes!("format1/S1.bin"),
        include_bytes!("format1/S2.bin"),
        include_bytes!("format1/S3.bin"),
    ];
    let mut cluster = Cluster::new("format1");
    for (id, log) in (1..).zip(logs) {
        fs::create_dir_all(cluster.folder(id)).expect("there is room");
        fs::write(cluster.folder(id).join("raft.log"), log).expect("there is room");
    }
    (1..=3).for_each(|id| cluster.start(id, &[1, 2, 3]));
    let expected = include_str!("format1/store.txt").lines().filter_map(|it| it.split_once('='));
    for id in 1..=3 {
        cluster.stop(id).await;
        cluster.start(id, &[1, 2, 3]);
        cluster.change(id, kvraft_store::Change::Transfer(cluster.member(id).id)).await;
        for (key, value) in expected.clone() {
            assert_eq!(cluster.get(id, key).await.as_deref(), Some(value), "S{id}");
        }
        assert_eq!(cluster.status(id).await.keys, 4);
    }
}

/// The example of commit `e46bb78` wrote these logs, and was ended by `kill -9`. That of S1 has no
/// snapshot, unlike the others. Each client's first entry was not
/// executed, because the client had no session yet.
#[tokio::test]
async fn folders_of_format_2_open_whole() {
    let logs: [&[u8]; 3] = [
        include_bytes!("format2/S1.bin"),
        include_bytes!("format2/S2.bin"),
        include_bytes!("format2/S3.bin"),
    ];
    let mut cluster = Cluster::new("format2");
    for (id, log) in (1..).zip(logs) {
        fs::create_dir_all(cluster.folder(id)).expect("there is room");
        fs::write(cluster.folder(id).join("raft.log"), log).expect("there is room");
    }
    let alone = cluster.options(2, &[2]);
    assert!(refusal(&mut cluster, alone).contains("belongs to a cluster of S1, S2, S3"));
    (1..=3).for_each(|id| cluster.start(id, &[1, 2, 3]));
    cluster.append(1, "all", "g").await;
    let expected = [("color", "green"), ("键", "值"), ("all", "abcdefg"), ("last", "1")];
    for id in 1..=3 {
        cluster.stop(id).await;
        cluster.start(id, &[1, 2, 3]);
        // A follower that is behind would pass reads on.
        cluster.change(id, kvraft_store::Change::Transfer(cluster.member(id).id)).await;
        for (key, value) in expected {
            assert_eq!(cluster.get(id, key).await.as_deref(), Some(value), "S{id}");
        }
        assert_eq!(cluster.status(id).await.keys, 4);
    }
}

#[tokio::test]
async fn the_folder_of_another_state_machine_is_refused() {
    let mut cluster = Cluster::new("foreign");
    fs::create_dir_all(cluster.folder(1)).expect("it can be made");
    let identity = include_bytes!("queue-identity.bin");
    fs::write(cluster.folder(1).join("identity"), identity).expect("there is room");
    let refusal = cluster.start_with(cluster.options(1, &[1])).expect_err("it is a queue's");
    assert!(refusal.to_string().ends_with("not to the key/value store"), "{refusal}");
}
