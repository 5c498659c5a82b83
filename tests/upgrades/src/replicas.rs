//! Real servers of `kvraft-replica` go from 0.1.4, 0.1.5 or 0.1.6 to today's release one at a time, and back.

use crate::jobs::{Jobs, address, comparing, new, old, port, with_fitness};
use std::net::TcpListener;
use std::path::Path;
use std::time::Duration;

enum Server {
    Old(old::Replica<Jobs>),
    Comparing(comparing::Replica<Jobs>),
    WithFitness(with_fitness::Replica<Jobs>),
    New(new::Replica<Jobs>),
}

impl Server {
    async fn stop(&self) {
        match self {
            Self::Old(server) => assert_eq!(server.stop().await, old::Stop::Asked),
            Self::Comparing(server) => assert_eq!(server.stop().await, comparing::Stop::Asked),
            Self::WithFitness(server) => assert_eq!(server.stop().await, with_fitness::Stop::Asked),
            Self::New(server) => assert_eq!(server.stop().await, new::Stop::Asked),
        }
    }

    async fn writes(&self) -> u64 {
        match self {
            Self::Old(server) => server.handle().query(0).await.expect("it answers"),
            Self::Comparing(server) => server.handle().query(0).await.expect("it answers"),
            Self::WithFitness(server) => {
                assert_eq!(server.watch().unfit(), None);
                server.handle().query(0).await.expect("it answers")
            }
            Self::New(server) => {
                assert_eq!(server.watch().unfit(), None);
                server.handle().query(0).await.expect("it answers")
            }
        }
    }
}

#[tokio::test]
async fn servers_and_handles_of_0_1_4_and_of_today_work_together() {
    upgrade("0.1.4", |at, ports, folder| Server::Old(old::start(at, ports, folder, 1_000))).await;
}

#[tokio::test]
async fn servers_of_0_1_5_and_of_today_work_together() {
    upgrade("0.1.5", |at, ports, folder| {
        Server::Comparing(comparing::start(at, ports, folder, 1_000))
    })
    .await;
}

#[tokio::test]
async fn servers_of_0_1_6_and_of_today_work_together() {
    upgrade("0.1.6", |at, ports, folder| {
        Server::WithFitness(with_fitness::start(at, ports, folder, 1_000))
    })
    .await;
}

#[tokio::test]
async fn a_server_that_0_1_5_has_stopped_comes_back_and_is_compared_with_that_release() {
    let folder = std::env::temp_dir().join(format!("kvraft-stopped-{}", std::process::id()));
    let ports = [(); 3].map(|()| port());
    let [first, second, third] = [0, 1, 2].map(|at| comparing::start(at, &ports, &folder, 1_000));
    third.handle().execute((0, "a".into())).await.expect("it is done");
    third.stop().await;
    let note = "S3 has another state than S1, S2 after entry 4";
    std::fs::write(folder.join("2/state-differs"), note).expect("it is written");
    let upgraded = new::start(2, &ports, &folder, 1_000);
    let mut watch = upgraded.watch();
    assert!(watch.fitness_changed().await.is_ok_and(|it| it.is_some()));
    let change = tokio::time::timeout(Duration::from_mins(2), watch.fitness_changed());
    assert_eq!(change.await, Ok(Ok(None)));
    for server in [Server::Comparing(first), Server::Comparing(second), Server::New(upgraded)] {
        server.stop().await;
    }
    std::fs::remove_dir_all(folder).expect("it is there");
}

async fn upgrade(release: &str, start_old: fn(usize, &[TcpListener], &Path) -> Server) {
    let folder = std::env::temp_dir().join(format!("kvraft-{release}-{}", std::process::id()));
    let ports = [(); 3].map(|()| port());
    let start = |at, is_new| match is_new {
        true => Server::New(new::start(at, &ports, &folder, 1_000)),
        false => start_old(at, &ports, &folder),
    };
    let mut servers = [0, 1, 2].map(|at| start(at, false));
    let old_handle = old::Handle::<Jobs>::remote(ports.iter().map(address), None);
    let new_handle = new::Handle::<Jobs>::remote(ports.iter().map(address), None);
    let mut count = 0;
    let mut lead_and_write = async |leader: usize| {
        let transfer = new::Change::Transfer(new::NodeId(leader as u32 % 3 + 1));
        let repeat = async { while new_handle.change(transfer.clone()).await.is_err() {} };
        tokio::time::timeout(Duration::from_mins(2), repeat).await.expect("it takes over");
        for _ in 0..15 {
            assert_eq!(old_handle.execute((0, "old".into())).await, Ok(count + 1));
            assert_eq!(new_handle.execute((0, "new".into())).await, Ok(count + 2));
            count += 2;
        }
        count
    };
    lead_and_write(0).await;
    for (at, is_new) in [(0, true), (1, true), (2, true), (0, false)] {
        servers[at].stop().await;
        // The second leader has not kept the entries for the stopped server, so it sends its snapshot.
        lead_and_write(at + 2).await;
        lead_and_write(at + 1).await;
        servers[at] = start(at, is_new);
        let count = lead_and_write(at).await;
        // The new servers compare their states meanwhile.
        tokio::time::sleep(Duration::from_millis(1_500)).await;
        for server in &servers {
            assert_eq!(server.writes().await, count);
        }
    }
    for server in &servers {
        server.stop().await;
    }
    std::fs::remove_dir_all(folder).expect("it is there");
}

#[tokio::test]
async fn both_releases_found_a_cluster_and_a_log_without_a_first_state_is_kept() {
    let folder = std::env::temp_dir().join(format!("kvraft-founders-{}", std::process::id()));
    let ports = [(); 2].map(|()| port());
    let (first, second) =
        (old::start(0, &ports, &folder, u64::MAX), new::start(1, &ports, &folder, u64::MAX));
    let handle = second.handle();
    handle.change(new::Change::Transfer(new::NodeId(2))).await.expect("it takes over");
    assert_eq!(handle.execute((0, "a".into())).await, Ok(1));
    first.stop().await;
    let upgraded = new::start(0, &ports, &folder, u64::MAX);
    assert_eq!(upgraded.handle().execute((0, "b".into())).await, Ok(2));
    upgraded.stop().await;
    second.stop().await;

    let kept = folder.join("kept");
    std::fs::create_dir(&kept).expect("it is new");
    std::fs::rename(folder.join("0/raft.log.first"), kept.join("raft.log")).expect("it was kept");
    let (id, restored) = (new::NodeId(1), folder.join("restored"));
    let options = new::Options::new(id, vec![new::Member::new(id, "", "")], restored.join("0"));
    new::Replica::<Jobs>::restore(&[kept], &options).expect("it is whole");
    let server = Server::New(new::start(0, &[port()], &restored, u64::MAX));
    assert_eq!(server.writes().await, 1);
    server.stop().await;
    std::fs::remove_dir_all(folder).expect("it is there");
}
