//! Remote handles while the cluster changes, servers that only join, and waiting for changes.

use crate::queue::{Cluster, Op, Queue, eventually, in_time, push, status_with, texts};
use kvraft_replica::{Change, Error, Handle, NodeId};
use std::time::Duration;
use tokio::runtime::Builder;
use tokio::time::{sleep, timeout};

const THREE: [u32; 3] = [1, 2, 3];

fn remote(cluster: &Cluster, ids: &[u32]) -> Handle<Queue> {
    Handle::remote(ids.iter().map(|&id| cluster.member(id).raft), None)
}

#[tokio::test]
async fn a_handle_refuses_a_second_cluster_even_with_the_same_id_and_address() {
    let mut cluster = Cluster::new("second");
    let handle = remote(&cluster, &THREE);
    push(&cluster.start(1, &[1]), "a").await;
    push(&handle, "b").await;
    cluster.stop_all().await;
    std::fs::remove_dir_all(cluster.folder.join("1")).expect("it is there");
    let others = [cluster.start(1, &[1]), cluster.start(2, &[2, 3]), cluster.start(3, &[2, 3])];
    let told = handle.execute(Op::Push("c".into())).await;
    assert!(
        matches!(&told, Err(Error::NotDone(why)) if why.contains("another cluster")),
        "{told:?}"
    );
    for other in others {
        assert_eq!(texts(&other).await, [""; 0]);
    }
}

#[tokio::test]
async fn servers_that_only_join_found_nothing_and_an_idle_handle_learns_of_them() {
    let mut cluster = Cluster::new("joining");
    let new = [(2, &THREE[..]), (3, &THREE), (4, &[4])].map(|(id, listed)| {
        let mut options = cluster.options(id, listed);
        options.only_joins = true;
        cluster.start_with::<Queue>(options).expect("it starts").handle()
    });
    sleep(Duration::from_secs(1)).await;
    for id in [2, 3, 4] {
        let status = status_with(&remote(&cluster, &[id]), Some).await;
        assert_eq!((&*status.role, status.term.0), ("joining", 0));
    }
    let (first, idle) = (cluster.start(1, &[1]), remote(&cluster, &[1]));
    push(&idle, "a").await;
    for id in [2, 3] {
        eventually(|| first.change(Change::Add(cluster.member(id)))).await;
    }
    eventually(|| new[0].change(Change::Remove(NodeId(1)))).await;
    in_time(cluster.servers[&1].stopped()).await;
    assert_eq!(idle.query(()).await, Ok(vec!["a".into()]));
}

#[tokio::test]
async fn idle_handles_make_room_for_others_and_still_work() {
    let mut cluster = Cluster::new("idle");
    push(&cluster.start(1, &[1]), "a").await;
    let handles: Vec<_> = (0..210).map(|_| remote(&cluster, &[1])).collect();
    for handle in handles.iter().chain(&handles[..20]) {
        assert_eq!(handle.query(()).await, Ok(vec!["a".into()]));
    }
}

#[tokio::test]
async fn a_handle_that_moves_between_runtimes_needs_no_retry() {
    let mut cluster = Cluster::new("runtimes");
    push(&[1, 2].map(|id| cluster.start(id, &[1, 2]))[0], "a").await;
    let handle = remote(&cluster, &[1, 2]);
    let alternate = move || {
        let runtimes = [(); 2]
            .map(|()| Builder::new_current_thread().enable_all().build().expect("it starts"));
        [0, 1, 0, 1].map(|at| runtimes[at].block_on(handle.status()).expect("it answers").id.0)
    };
    // A retry would go to the other server.
    assert_eq!(tokio::task::spawn_blocking(alternate).await.expect("it ends"), [1; 4]);
}

#[tokio::test]
async fn a_watch_wakes_for_commands_for_leaders_and_at_the_end() {
    let mut cluster = Cluster::new("watch");
    let handles = THREE.map(|id| cluster.start(id, &THREE));
    push(&handles[0], "a").await;
    // A query would not show that: a server that has just started passes it to the leader.
    for handle in &handles {
        // The leader, whichever it is, has applied the command.
        let applied = status_with(handle, |it| Some(it.applied)).await;
        status_with(&handles[2], |it| (it.applied >= applied).then_some(())).await;
    }
    let mut watch = cluster.servers[&3].watch();
    for id in [1, 3].map(NodeId) {
        eventually(|| handles[0].change(Change::Transfer(id))).await;
    }
    while in_time(watch.leader_changed()).await.expect("it runs") != Some(NodeId(3)) {}
    texts(&handles[2]).await;
    assert!(timeout(Duration::from_millis(50), watch.state_changed()).await.is_err());
    push(&handles[0], "b").await;
    assert_eq!(in_time(watch.state_changed()).await, Ok(()));
    cluster.stop_all().await;
    assert!(watch.state_changed().await.is_err() && watch.leader().is_none());
}
