//! The only founder of a cluster that has grown loses its folder, and starts with its first list.

use crate::queue::{Cluster, Queue, eventually, in_time, push, texts};
use kvraft_replica::{Change, Error, Replica, Stop};
use std::fs;

async fn grown_without_first_folder(name: &str) -> Cluster {
    let mut cluster = Cluster::new(name);
    let founder = cluster.start(1, &[1]);
    push(&founder, "a").await;
    cluster.start(2, &[1, 2]);
    eventually(|| founder.change(Change::Add(cluster.member(2)))).await;
    cluster.servers[&1].stop().await;
    fs::remove_dir_all(cluster.folder.join("1")).expect("it is there");
    cluster
}

async fn assert_stops_for_good(cluster: &Cluster) {
    let words = "S2 knows S1 with other data";
    let stop = in_time(cluster.servers[&1].stopped()).await;
    assert!(matches!(&stop, Stop::Failed(why) if why.contains(words)), "{stop:?}");
    let refusal = cluster.try_start::<Queue>(1, &[1]).expect_err("it remembers");
    assert!(refusal.to_string().contains("knows S1 with other data"), "{refusal}");
}

#[tokio::test]
async fn it_answers_nothing_beside_a_running_member_and_frees_its_folder_for_another_id() {
    let mut cluster = grown_without_first_folder("founder-heard").await;
    let mut options = cluster.options(1, &[1]);
    // However busy the machine is, S2 dials within this time.
    options.election_timeout *= 100;
    let server = cluster.start_with::<Queue>(options).expect("it starts");
    let answer = server.handle().query(()).await;
    assert!(matches!(answer, Err(Error::NotDone(_))), "{answer:?}");
    cluster.servers.insert(1, server);
    assert_stops_for_good(&cluster).await;
    let mut options = cluster.options(3, &[2, 3]);
    options.folder = cluster.folder.join("1");
    cluster.start_with::<Queue>(options).expect("the folder is free");
}

#[tokio::test]
async fn it_stops_when_a_member_starts_later_and_keeps_what_it_has_acknowledged() {
    let mut cluster = grown_without_first_folder("founder-late").await;
    cluster.stop_all().await;
    push(&cluster.start(1, &[1]), "b").await;
    cluster.start(2, &[1, 2]);
    assert_stops_for_good(&cluster).await;
    let report = Replica::<Queue>::restore(&[cluster.folder.join("1")], &cluster.options(3, &[3]));
    let report = report.expect("it is whole").join(" ");
    assert!(report.contains("are missing, even if they were acknowledged"), "{report}");
    assert_eq!(texts(&cluster.start(3, &[3])).await, ["b"]);
}
