//! Changes of members, and servers that must not take part.

use crate::cluster::{Cluster, eventually};
use kvraft_engine::types::NodeId;
use kvraft_store::{Change, Member, Stop};
use std::fs;

async fn voters(cluster: &Cluster, id: u32) -> Vec<u32> {
    let seats = cluster.status(id).await.members;
    seats.iter().filter(|seat| seat.is_voter).map(|seat| seat.member.id.0).collect()
}

#[tokio::test]
async fn members_come_and_go_and_an_old_list_still_works() {
    let mut cluster = Cluster::of_three("members").await;
    for _ in 0..20 {
        cluster.append(1, "x", "a").await;
    }
    for id in [4, 5] {
        cluster.start(id, &[1, 2, 3, id]);
        cluster.change(2, Change::Add(cluster.member(id))).await;
    }
    cluster.change(1, Change::Transfer(NodeId(2))).await;
    // The leader is removed, and then the server that is asked.
    for (asked, id) in [(1, 2), (3, 3)] {
        cluster.change(asked, Change::Remove(NodeId(id))).await;
        assert_eq!(cluster.stopped(id).await, Stop::Removed);
    }
    cluster.agree().await;
    for id in [1, 4, 5] {
        assert_eq!(voters(&cluster, id).await, [1, 4, 5]);
        cluster.stop(id).await;
    }
    // Neither list has the other server.
    cluster.start(4, &[1, 2, 3, 4]);
    cluster.start(5, &[1, 2, 3, 5]);
    assert_eq!(cluster.get(5, "x").await, Some("a".repeat(20)));
    cluster.start(1, &[1, 2, 3]);
    cluster.agree().await;
    cluster.start(2, &[1, 2, 3]);
    assert_eq!(cluster.stopped(2).await, Stop::Removed);
    cluster.refuses(1, Change::Add(cluster.member(2)), "never used again").await;
}

#[tokio::test]
async fn a_new_server_is_a_learner_until_it_has_caught_up() {
    let mut cluster = Cluster::new("learner");
    cluster.start(1, &[1]);
    cluster.refuses(1, Change::Remove(NodeId(1)), "the last voter").await;
    let (server, add) = (cluster.servers[&1].clone(), Change::Add(cluster.member(2)));
    let adding = tokio::spawn(async move { server.change(add).await });
    eventually(async || cluster.status(1).await.members.get(1).map(drop).ok_or("no learner")).await;
    cluster.append(1, "x", "a").await;
    assert_eq!(voters(&cluster, 1).await, [1]);
    cluster.refuses(1, Change::Add(cluster.member(3)), "another change is under way").await;
    cluster.start(2, &[1, 2]);
    assert_eq!(adding.await.expect("it does not panic"), Ok(()));
    assert_eq!(voters(&cluster, 1).await, [1, 2]);
}

#[tokio::test]
async fn changes_that_would_do_harm_are_refused() {
    let mut cluster = Cluster::of_three("harm").await;
    cluster.stop(3).await;
    let taken = Member::new(NodeId(4), cluster.member(2).raft, "");
    for (change, words) in [
        (Change::Remove(NodeId(9)), "S9 is no member"),
        (Change::Transfer(NodeId(9)), "S9 has no vote"),
        (Change::Transfer(NodeId(3)), "S3 is not connected"),
        (Change::Remove(NodeId(2)), "no majority without S3"),
        (Change::Add(taken), "S2 has the address"),
        (Change::Add(Member::new(NodeId(4), "nowhere", "")), "has no port"),
        (Change::Add(Member::new(NodeId(4), " localhost:1", "")), "as localhost:1"),
        (Change::Add(cluster.member(3)), "S3 is already a member"),
        (Change::Replace { old: NodeId(3), new: cluster.member(3) }, "never used again"),
        (Change::Replace { old: NodeId(3), new: cluster.member(2) }, "S2 is already a member"),
    ] {
        cluster.refuses(1, change, words).await;
    }
    assert_eq!(voters(&cluster, 1).await, [1, 2, 3]);
}

#[tokio::test]
async fn a_server_that_lost_its_folder_is_refused_and_then_replaced() {
    let mut cluster = Cluster::of_three("lost").await;
    cluster.stop(3).await;
    cluster.append(1, "x", "a").await;
    for id in [1, 2] {
        cluster.stop(id).await;
    }
    // S2 and S3 would be a majority without that write.
    fs::remove_dir_all(cluster.folder(2)).expect("it is there");
    for id in [2, 3] {
        cluster.start(id, &[1, 2, 3]);
    }
    let stop = cluster.stopped(2).await;
    assert!(matches!(&stop, Stop::Failed(why) if why.contains("a new id")), "{stop:?}");
    cluster.start(1, &[1, 2, 3]);
    let mut options = cluster.options(4, &[1, 3, 4]);
    options.folder = cluster.folder(2);
    cluster.start_with(options).expect("the folder is empty again");
    // The second time is a retry.
    for asked in [3, 1] {
        cluster.change(asked, Change::Replace { old: NodeId(2), new: cluster.member(4) }).await;
    }
    cluster.agree().await;
    cluster.stop(1).await;
    assert_eq!(cluster.get(4, "x").await.as_deref(), Some("a"));
}

#[tokio::test]
async fn an_empty_server_does_not_vote_for_one_that_has_never_met_it() {
    let mut cluster = Cluster::new("stranger");
    for id in [1, 3] {
        cluster.start(id, &[1, 2, 3]);
    }
    // Release 0.1.7 founded a cluster with a majority. S3 then has an identity like this, without S2.
    cluster.has_no_leader(3).await;
    cluster.stop(3).await;
    let identity = fs::read(cluster.folder(3).join("identity")).expect("it is there");
    for id in [2, 3] {
        cluster.start(id, &[1, 2, 3]);
    }
    cluster.append(1, "x", "a").await;
    cluster.agree().await;
    cluster.stop(3).await;
    cluster.append(1, "x", "b").await;
    for id in [1, 2] {
        cluster.stop(id).await;
    }
    fs::remove_dir_all(cluster.folder(2)).expect("it is there");
    fs::write(cluster.folder(3).join("identity"), identity).expect("it is written");
    for id in [2, 3] {
        cluster.start(id, &[1, 2, 3]);
    }
    cluster.has_no_leader(3).await;
    let heard = async || cluster.status(2).await.metrics.messages_received;
    eventually(async || (heard().await > 0).then_some(()).ok_or("S3 has not asked S2")).await;
    assert_eq!(cluster.status(2).await.last.index.0, 0);
    // S1 and S3 now know different folders of S2.
    cluster.start(1, &[1, 2, 3]);
    assert_eq!(cluster.get(3, "x").await.as_deref(), Some("ab"));
    let stop = cluster.stopped(2).await;
    assert!(matches!(&stop, Stop::Failed(why) if why.contains("a new id")), "{stop:?}");
    cluster.start(4, &[1, 3, 4]);
    cluster.change(3, Change::Replace { old: NodeId(2), new: cluster.member(4) }).await;
    cluster.agree().await;
    cluster.stop(1).await;
    assert_eq!(cluster.get(4, "x").await.as_deref(), Some("ab"));
}

#[tokio::test]
async fn a_peer_of_another_cluster_is_not_heard() {
    let mut cluster = Cluster::new("foreign");
    cluster.start(1, &[1, 2, 3]);
    let (mut secret, mut name) = (cluster.options(2, &[1, 2, 3]), cluster.options(3, &[1, 2, 3]));
    (secret.secret, name.cluster) = (None, "other".into());
    for options in [secret, name] {
        cluster.start_with(options).expect("it starts");
    }
    cluster.has_no_leader(1).await;
    for id in 1..=3 {
        assert_eq!(cluster.status(id).await.metrics.messages_received, 0);
    }
    // The mistakes can be corrected, because these servers have never taken part.
    for id in [2, 3] {
        cluster.stop(id).await;
        cluster.start(id, &[1, 2, 3]);
    }
    cluster.agree().await;
}

#[tokio::test]
async fn new_servers_in_a_longer_list_found_no_second_cluster() {
    let mut cluster = Cluster::new("longer");
    cluster.start(1, &[1]);
    cluster.append(1, "x", "a").await;
    cluster.stop(1).await;
    for id in [2, 3] {
        cluster.start(id, &[1, 2, 3]);
    }
    cluster.has_no_leader(2).await;
    cluster.start(1, &[1, 2, 3]);
    cluster.change(1, Change::Add(cluster.member(2))).await;
    assert_eq!(cluster.get(2, "x").await.as_deref(), Some("a"));
}

#[tokio::test]
async fn a_server_that_was_listed_by_mistake_can_be_taken_out_before_the_founding() {
    let mut cluster = Cluster::new("mistake");
    for id in [1, 2] {
        cluster.start(id, &[1, 2, 3]);
    }
    cluster.has_no_leader(1).await;
    for id in [1, 2] {
        cluster.stop(id).await;
        cluster.start(id, &[1, 2]);
    }
    cluster.append(1, "x", "a").await;
    assert_eq!(voters(&cluster, 1).await, [1, 2]);
}
