//! Real servers of `kvraft-replica` go from the last release to today's one at a time, and back.

use crate::jobs::{Jobs, address, new, old, port};
use std::time::Duration;

enum Server {
    Old(old::Replica<Jobs>),
    New(new::Replica<Jobs>),
}

impl Server {
    async fn stop(&self) {
        match self {
            Self::Old(server) => assert_eq!(server.stop().await, old::Stop::Asked),
            Self::New(server) => assert_eq!(server.stop().await, new::Stop::Asked),
        }
    }

    async fn writes(&self) -> u64 {
        match self {
            Self::Old(server) => {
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
async fn servers_and_handles_of_both_releases_work_together() {
    let folder = std::env::temp_dir().join(format!("kvraft-mixed-{}", std::process::id()));
    let ports = [(); 3].map(|()| port());
    let start = |at, is_new| match is_new {
        true => Server::New(new::start(at, &ports, &folder, 1_000)),
        false => Server::Old(old::start(at, &ports, &folder, 1_000)),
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

/// Release 0.1.4 wrote `folder-0.1.4`. Its log has one write, and no first state before it.
#[tokio::test]
async fn a_log_without_a_first_state_opens_and_is_kept() {
    let folder = std::env::temp_dir().join(format!("kvraft-first-{}", std::process::id()));
    std::fs::create_dir_all(folder.join("0")).expect("it is new");
    for file in std::fs::read_dir("folder-0.1.4").expect("it is there").flatten() {
        let name = folder.join("0").join(file.file_name()).with_extension("");
        std::fs::copy(file.path(), name).expect("there is room");
    }
    let upgraded = new::start(0, &[port()], &folder, u64::MAX);
    assert_eq!(upgraded.handle().execute((0, "b".into())).await, Ok(2));
    upgraded.stop().await;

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
