//! The memory for outputs, and the time of a turn.

use crate::queue::{Cluster, Op, Queue, eventually, push, status_with};
use std::collections::BTreeSet;
use std::time::Duration;
use tokio::task::JoinSet;

#[tokio::test]
async fn the_outputs_of_abandoned_calls_stay_within_their_share_also_after_a_restart() {
    let cluster = Cluster::new("outputs");
    let mut options = cluster.options(1, &[1]);
    (options.memory_bytes, options.snapshot_bytes) = (64 << 20, u64::MAX);
    for (name, calls) in [("running", 40), ("restarted", 0)] {
        let server = cluster.start_with::<Queue>(options.clone()).expect("it starts");
        let (handle, backup) = (server.handle(), cluster.folder.join(name));
        for _ in 0..calls {
            tokio::select! { biased; _ = handle.execute(Op::Repeat(200_000)) => {}, () = async {} => {} }
        }
        status_with(&handle, |it| (it.metrics.sessions == 40).then_some(())).await;
        server.backup(&backup).await.expect("it is written");
        let bytes = backup.metadata().expect("it is there").len();
        assert!((2_000_000..2_200_000).contains(&bytes), "{name}: {bytes}");
        server.stop().await;
    }
}

#[tokio::test]
async fn a_server_takes_other_input_during_a_burst_of_slow_commands() {
    let mut cluster = Cluster::new("slow");
    let (handle, mut calls) = (cluster.start(1, &[1]), JoinSet::new());
    push(&handle, "a").await;
    for handle in std::iter::repeat_n(handle.clone(), 200) {
        calls.spawn(async move { handle.execute(Op::Sleep(5)).await });
    }
    let mut seen = BTreeSet::new();
    while seen.last() < Some(&203) {
        seen.insert(status_with(&handle, Some).await.applied.0);
        tokio::time::sleep(Duration::from_millis(1)).await;
    }
    assert!(seen.len() > 20, "{seen:?}");
    assert!(calls.join_all().await.iter().all(Result::is_ok));
}

#[tokio::test]
async fn a_follower_that_applies_slowly_does_not_take_the_whole_log() {
    let (cluster, mut calls) = (Cluster::new("backlog"), JoinSet::new());
    let start = |id| {
        let mut options = cluster.options(id, &[1, 2, 3]);
        options.snapshot_bytes = u64::MAX;
        cluster.start_with::<Queue>(options).expect("it starts")
    };
    let [first, _, third] = [1, 2, 3].map(start);
    let handle = first.handle();
    eventually(|| handle.query(())).await;
    third.stop().await;
    for (number, handle) in (0..6_000).zip(std::iter::repeat(handle)) {
        calls.spawn(async move { handle.execute(Op::Sleep(u64::from(number < 500))).await });
        // With all at once, a busy machine would refuse some, and the log would be shorter.
        if number % 200 == 199 {
            assert!(std::mem::take(&mut calls).join_all().await.iter().all(Result::is_ok));
        }
    }
    let status = status_with(&start(3).handle(), |it| (it.applied.0 > 300).then_some(it)).await;
    assert!(status.last.index.0 < status.applied.0 + 3_000, "{status:?}");
}
