//! Calls at any server, their retries, and their limits.

use crate::cluster::{Cluster, append, eventually};
use kvraft_engine::kv::{Command, VALUE_MAX};
use kvraft_store::{Call, Trouble};
use std::time::Duration;
use tokio::task::JoinSet;

#[tokio::test]
async fn a_retry_takes_effect_once_after_snapshots_and_restarts() {
    let mut cluster = Cluster::of_three("once").await;
    let mut last = append("", "");
    for turn in 0..30 {
        last = cluster.append(turn % 3 + 1, "x", "a").await;
        let expected = "a".repeat(turn as usize + 1);
        assert_eq!(cluster.get((turn + 1) % 3 + 1, "x").await, Some(expected));
    }
    let first = cluster.call(1, &last).await;
    // Writes without a caller push that one into the snapshots, and open no session.
    for id in 1..=3 {
        eventually(async || {
            cluster.call(id, &append("y", "b")).await;
            let status = cluster.status(id).await;
            assert!(status.metrics.sessions <= 1);
            if status.snapshot > first.index { Ok(()) } else { Err(status) }
        })
        .await;
    }
    for id in 1..=3 {
        cluster.stop(id).await;
    }
    (1..=3).for_each(|id| cluster.start(id, &[1, 2, 3]));
    for id in 1..=3 {
        assert_eq!(cluster.call(id, &last).await, first);
    }
    assert_eq!(cluster.get(2, "x").await, Some("a".repeat(30)));
}

#[tokio::test]
async fn an_unknown_outcome_is_told_apart_from_a_refusal() {
    let mut cluster = Cluster::of_three("unknown").await;
    let (leader, unknown) = eventually(async || {
        let leader = cluster.agree().await;
        let others: Vec<u32> = (1..=3).filter(|&id| id != leader).collect();
        for id in &others {
            cluster.servers[id].stop();
        }
        let result = cluster.servers[&leader].call(append("x", "a")).await;
        for &id in &others {
            cluster.stopped(id).await;
        }
        if result == Err(Trouble::NoLeader) {
            // On a busy machine, it had stepped down before.
            for id in others {
                cluster.start(id, &[1, 2, 3]);
            }
            return Err(result);
        }
        Ok((leader, result))
    })
    .await;
    assert_eq!(unknown, Err(Trouble::Unknown));
    eventually(async || cluster.status(leader).await.leader.map_or(Ok(()), Err)).await;
    assert_eq!(cluster.servers[&leader].call(append("x", "b")).await, Err(Trouble::NoLeader));
    // Only the server with the longer log can win, so the unknown write takes effect after all.
    cluster.start(leader % 3 + 1, &[1, 2, 3]);
    assert_eq!(cluster.get(leader, "x").await.as_deref(), Some("a"));
}

#[tokio::test]
async fn calls_past_the_limits_are_refused_at_once() {
    // Large values may fill seven eighths of the 64 MiB.
    for (count, bytes, waiting) in [(10_005, 1, 10_000), (69, VALUE_MAX, 56)] {
        let mut cluster = Cluster::new("limits");
        let mut options = cluster.options(1, &[1, 2, 3]);
        options.call_timeout = Duration::from_hours(1);
        cluster.start_with(options).expect("it starts");
        let (call, mut calls) = (append("x", &"v".repeat(bytes)), JoinSet::new());
        for _ in 0..count {
            let (server, call) = (cluster.servers[&1].clone(), call.clone());
            calls.spawn(async move { server.call(call).await });
        }
        for _ in waiting..count {
            assert_eq!(calls.join_next().await.and_then(Result::ok), Some(Err(Trouble::Busy)));
        }
        assert_eq!(cluster.status(1).await.metrics.waiting, waiting);
        let long = Call::new(Command::get("k".repeat(2000)));
        assert!(matches!(cluster.servers[&1].call(long).await, Err(Trouble::Invalid(_))));
        cluster.stop(1).await;
        assert!(calls.join_all().await.iter().all(|result| *result == Err(Trouble::Stopped)));
    }
}

#[tokio::test]
async fn a_server_catches_up_on_more_than_a_frame_of_entries_or_of_snapshot() {
    for snapshot_bytes in [u64::MAX, 1000] {
        let mut cluster = Cluster::new("long");
        let start = |cluster: &mut Cluster, id| {
            let mut options = cluster.options(id, &[1, 2, 3]);
            options.snapshot_bytes = snapshot_bytes;
            cluster.start_with(options).expect("it starts");
        };
        (1..=3).for_each(|id| start(&mut cluster, id));
        cluster.agree().await;
        cluster.stop(3).await;
        for key in ["a", "b", "c", "d", "e"] {
            cluster.append(1, key, &key.repeat(VALUE_MAX)).await;
        }
        start(&mut cluster, 3);
        cluster.agree().await;
        assert_eq!(cluster.status(3).await.keys, 5);
        for id in 1..=3 {
            cluster.stop(id).await;
        }
    }
}

#[tokio::test]
async fn a_remote_client_hears_that_the_store_is_full() {
    let mut cluster = Cluster::new("quota");
    let mut options = cluster.options(1, &[1]);
    options.quota_bytes = 1 << 20;
    let address = cluster.member(1).raft;
    cluster.start_with(options).expect("it starts");
    let mut remote =
        kvraft_store::Remote::connect(&address, Some(b"sesame")).await.expect("it listens");
    let large = "v".repeat(600_000);
    eventually(async || remote.call(append("a", &large)).await.expect("it is connected")).await;
    assert_eq!(
        remote.call(append("b", &large)).await.expect("it is connected"),
        Err(Trouble::Full)
    );
}
