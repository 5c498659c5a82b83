//! Servers that run different releases of a user's program.

use crate::ledger::{First, Op, Second, Third, execute, start, total};
use crate::queue::{Cluster, eventually, status_with};
use crate::unfit::compare;
use kvraft_replica::{Change, Error, NodeId, Replica};

const THREE: [u32; 3] = [1, 2, 3];

/// The answer of a server that has not passed the query to the leader.
async fn own_total(server: &Replica<Second>) -> u128 {
    let forwarded = async || status_with(&server.handle(), Some).await.metrics.forwarded;
    eventually(|| async {
        let (before, found) = (forwarded().await, total(server).await);
        (forwarded().await == before).then_some(found).ok_or(Error::NotDone("passed on".into()))
    })
    .await
}

#[tokio::test]
async fn another_default_changes_neither_a_restarted_nor_a_new_server() {
    let cluster = Cluster::new("default");
    let old = THREE.map(|id| start::<First>(&cluster, id, &THREE));
    execute(&old[1], Op::Add(1)).await;
    old[1].stop().await;
    assert_eq!(own_total(&start::<Second>(&cluster, 2, &THREE)).await, 101);
    let (new, handle) = (start::<Second>(&cluster, 4, &[1, 2, 3, 4]), old[0].handle());
    eventually(|| handle.change(Change::Add(cluster.member(4)))).await;
    assert_eq!(own_total(&new).await, 101);
}

#[tokio::test]
async fn a_snapshot_with_the_time_is_no_difference() {
    let cluster = Cluster::new("stamp");
    let old = THREE.map(|id| start::<First>(&cluster, id, &THREE));
    execute(&old[0], Op::Stamp).await;
    old[2].stop().await;
    let new = start::<Second>(&cluster, 3, &THREE);
    assert_eq!(total(&new).await, 100);
    compare(&old[0], Op::Add(0), 3).await;
    assert_eq!((total(&new).await, new.watch().unfit()), (100, None));
}

#[tokio::test]
async fn without_a_majority_for_either_state_both_say_so_and_the_leader_answers() {
    let cluster = Cluster::new("undecided");
    let (one, two) = (start::<First>(&cluster, 1, &[1, 2]), start::<Second>(&cluster, 2, &[1, 2]));
    execute(&one, Op::Add(1)).await;
    assert_eq!(total(&one).await, total(&two).await, "the founders have one first state");
    execute(&one, Op::Fee).await;
    status_with(&one.handle(), |it| it.problem.filter(|it| it.contains("another state than S2")))
        .await;
    status_with(&two.handle(), |it| it.problem.filter(|it| it.contains("another state than S1")))
        .await;
    assert_eq!(total(&one).await, total(&two).await);
    let backups =
        (one.backup(cluster.folder.join("a")).await, two.backup(cluster.folder.join("b")).await);
    assert_ne!(backups.0.is_ok(), backups.1.is_ok());
}

#[tokio::test]
async fn folders_backups_and_commands_are_migrated_one_server_at_a_time() {
    let cluster = Cluster::new("migrated");
    let (old, backup) =
        (THREE.map(|id| start::<First>(&cluster, id, &THREE)), cluster.folder.join("backup"));
    execute(&old[0], Op::Add(1)).await;
    old[0].backup(&backup).await.expect("it is written");
    old[0].stop().await;
    let mut new = vec![start::<Third>(&cluster, 1, &THREE)];
    let handle = new[0].handle();
    compare(&old[2], Op::Add(0), 2).await;
    for leader in [2, 1] {
        eventually(|| handle.change(Change::Transfer(NodeId(leader)))).await;
        let told = handle.execute(5).await;
        assert!(
            matches!(&told, Err(Error::NotDone(why)) if why.contains("has version 1")),
            "{told:?}"
        );
        execute(&old[2], Op::Add(1)).await;
    }
    for server in &old[1..] {
        server.stop().await;
    }
    new.push(start(&cluster, 2, &THREE));
    execute(&new[0], 5).await;
    assert_eq!([total(&new[0]).await, total(&new[1]).await], [10_305; 2]);
    for server in new {
        server.stop().await;
    }

    // The old release can read only the stale third folder.
    let (folders, options) =
        (["1", "2", "3"].map(|id| cluster.folder.join(id)), cluster.options(4, &[4]));
    let refusal = Replica::<First>::restore(&folders, &options).expect_err("it would lose a write");
    assert!(refusal.to_string().contains("has version 1, and this program has 0"), "{refusal}");
    Replica::<Third>::restore(&[backup], &options).expect("it is migrated");
    assert_eq!(total(&start::<Third>(&cluster, 4, &[4])).await, 10_100);
}
