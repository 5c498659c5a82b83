//! An acknowledged result stays when a release applies a command differently.

use crate::ledger::{execute, start, total};
use crate::queue::{Cluster, eventually, in_time, status_with};
use kvraft_replica::{Replica, StateMachine};
use std::fs;
use std::time::Duration;

const THREE: [u32; 3] = [1, 2, 3];

/// Each deposit costs `FEE`. Its snapshot also has `HOST`, which no command changes.
#[derive(Debug, Default)]
struct Account<const FEE: i64, const HOST: u8 = 0>(i64);

impl<const FEE: i64, const HOST: u8> StateMachine for Account<FEE, HOST> {
    const NAME: &'static str = "account";
    type Command = i64;
    type Output = ();
    type Query = ();
    type Answer = i64;
    type Snapshot = (i64, u8);

    fn apply(&mut self, deposit: i64) {
        self.0 += deposit - FEE;
    }

    fn query(&self, (): ()) -> i64 {
        self.0
    }

    fn snapshot(&self) -> (i64, u8) {
        (self.0, HOST)
    }

    fn restore((balance, _): (i64, u8)) -> Self {
        Self(balance)
    }
}

/// Servers whose logs have five deposits, and no snapshot of them.
async fn with_deposits(cluster: &Cluster, ids: &[u32]) -> Vec<Replica<Account<1>>> {
    let start = |&id| {
        let mut options = cluster.options(id, ids);
        options.snapshot_bytes = 1 << 20;
        cluster.start_with(options).expect("it starts")
    };
    let servers: Vec<_> = ids.iter().map(start).collect();
    for server in &servers {
        status_with(&server.handle(), |it| (it.snapshot.0 > 0).then_some(())).await;
    }
    for _ in 0..5 {
        execute(&servers[0], 100).await;
    }
    servers
}

/// Leaves the folder of a single server as a crash would, after its deposits were compared.
async fn crash_after_deposits(cluster: &Cluster) {
    let server = with_deposits(cluster, &[1]).await.remove(0);
    let (folder, copy) = (cluster.folder.join("1"), cluster.folder.join("copy"));
    // The digest that is under way now may be from before the last deposit.
    let digest = || fs::read(folder.join("state-digest")).ok();
    for _ in 0..2 {
        let before = digest();
        execute(&server, 1).await;
        in_time(async {
            while digest() == before {
                tokio::time::sleep(Duration::from_millis(20)).await;
            }
        })
        .await;
    }
    fs::create_dir(&copy).expect("there is room");
    for file in fs::read_dir(&folder).expect("it is there").flatten() {
        let _ = fs::copy(file.path(), copy.join(file.file_name()));
    }
    server.stop().await;
    fs::remove_dir_all(&folder).and_then(|()| fs::rename(copy, folder)).expect("they are there");
}

#[tokio::test]
async fn after_a_clean_stop_of_all_servers_no_command_is_applied_again() {
    let cluster = Cluster::new("program-all");
    let old = with_deposits(&cluster, &THREE).await;
    tokio::join!(old[0].stop(), old[1].stop(), old[2].stop());
    for server in &THREE.map(|id| start::<Account<5>>(&cluster, id, &THREE)) {
        assert_eq!(total(server).await, 495);
    }
}

#[tokio::test]
async fn a_rolling_upgrade_keeps_the_results_and_makes_no_server_unfit() {
    let cluster = Cluster::new("program-rolling");
    let (old, mut new) = (with_deposits(&cluster, &THREE).await, Vec::new());
    for (id, server) in (1..).zip(&old) {
        assert_eq!(server.watch().unfit(), None);
        server.stop().await;
        new.push(start::<Account<5>>(&cluster, id, &THREE));
        assert_eq!(total(&new[new.len() - 1]).await, 495);
    }
    execute(&new[0], 100).await;
    assert_eq!(total(&new[2]).await, 590);
}

#[tokio::test]
async fn a_server_that_catches_up_with_another_program_answers_nothing_of_its_own() {
    let cluster = Cluster::new("program-behind");
    let old = with_deposits(&cluster, &THREE).await;
    old[2].stop().await;
    execute(&old[0], 100).await;
    let new = start::<Account<5>>(&cluster, 3, &THREE);
    let handle = new.handle();
    in_time(async {
        while new.watch().unfit().is_none() {
            assert_eq!(eventually(|| handle.query(())).await, 594);
        }
    })
    .await;
}

#[tokio::test]
async fn after_a_crash_another_program_is_refused_until_the_earlier_one_has_stopped_cleanly() {
    let cluster = Cluster::new("program-crash");
    crash_after_deposits(&cluster).await;
    let refusal = cluster.try_start::<Account<5>>(1, &[1]).expect_err("it reaches 467");
    assert!(refusal.to_string().contains("Start the program that ran before"), "{refusal}");
    let restored =
        Replica::<Account<5>>::restore(&[cluster.folder.join("1")], &cluster.options(2, &[2]));
    assert!(restored.is_err_and(|why| why.to_string().contains("had another state")));
    start::<Account<1>>(&cluster, 1, &[1]).stop().await;
    assert_eq!(total(&start::<Account<5>>(&cluster, 1, &[1])).await, 495);
}

#[tokio::test]
async fn after_a_crash_a_field_that_depends_on_the_process_is_no_difference() {
    let cluster = Cluster::new("program-host");
    crash_after_deposits(&cluster).await;
    assert_eq!(total(&start::<Account<1, 7>>(&cluster, 1, &[1])).await, 495);
}
