//! An acknowledged result stays when a release applies a command differently.

use crate::ledger::{execute, start, total};
use crate::queue::{Cluster, eventually, in_time, status_with};
use crate::stored::files;
use kvraft_replica::{Replica, StateMachine};
use std::fs;

const THREE: [u32; 3] = [1, 2, 3];

/// Each deposit costs `FEE`. Each type is another program, although all are in one executable.
#[derive(Debug, Default)]
struct Account<const FEE: i64, const VERSION: u32 = 0>(i64);

impl<const FEE: i64, const VERSION: u32> StateMachine for Account<FEE, VERSION> {
    const NAME: &'static str = "account";
    const SNAPSHOT_VERSION: u32 = VERSION;
    type Command = i64;
    type Output = ();
    type Query = ();
    type Answer = i64;
    type Snapshot = i64;

    fn apply(&mut self, deposit: i64) {
        self.0 += deposit - FEE;
    }

    fn query(&self, (): ()) -> i64 {
        self.0
    }

    fn snapshot(&self) -> i64 {
        self.0
    }

    fn restore(balance: i64) -> Self {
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

/// Leaves the folder of an idle server as a crash would.
async fn crash<M: StateMachine>(cluster: &Cluster, server: &Replica<M>) {
    let folder = cluster.folder.join("1");
    let before = files(&folder);
    server.stop().await;
    fs::remove_dir_all(&folder).and_then(|()| fs::create_dir(&folder)).expect("it is there");
    for (name, bytes) in before {
        fs::write(folder.join(name), bytes).expect("there is room");
    }
}

async fn crash_after_deposits(cluster: &Cluster) {
    crash(cluster, &with_deposits(cluster, &[1]).await[0]).await;
}

#[track_caller]
fn assert_refused<M: StateMachine + std::fmt::Debug>(cluster: &Cluster) {
    let before = files(&cluster.folder.join("1"));
    let refusal = cluster.try_start::<M>(1, &[1]).expect_err("it is another program").to_string();
    for way_on in ["Start the earlier program", "`Options::is_apply_unchanged`"] {
        assert!(refusal.contains(way_on), "{refusal}");
    }
    assert_eq!(files(&cluster.folder.join("1")), before);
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
    assert_refused::<Account<5>>(&cluster);
    assert_refused::<Account<5, 1>>(&cluster);
    start::<Account<1>>(&cluster, 1, &[1]).stop().await;
    let new = start::<Account<5>>(&cluster, 1, &[1]);
    assert_eq!(total(&new).await, 495);

    // The clean stop says nothing about a later run.
    execute(&new, 100).await;
    crash(&cluster, &new).await;
    assert_refused::<Account<1>>(&cluster);
    assert_eq!(total(&start::<Account<5>>(&cluster, 1, &[1])).await, 590);
}

#[tokio::test]
async fn after_a_crash_only_the_same_program_restores_from_the_folder() {
    let cluster = Cluster::new("program-restore");
    crash_after_deposits(&cluster).await;
    let (sources, options) = ([cluster.folder.join("1")], cluster.options(2, &[2]));
    let refusal = Replica::<Account<5>>::restore(&sources, &options).expect_err("it reaches 475");
    assert!(refusal.to_string().contains("Restore with the earlier program"), "{refusal}");
    Replica::<Account<1>>::restore(&sources, &options).expect("it is the same program");
    assert_eq!(total(&start::<Account<5>>(&cluster, 2, &[2])).await, 495);
}

#[tokio::test]
async fn after_a_crash_another_program_goes_on_if_it_states_that_apply_is_unchanged() {
    let cluster = Cluster::new("program-stated");
    crash_after_deposits(&cluster).await;
    let [one, two] = [1, 2].map(|id| {
        let mut options = cluster.options(id, &[id]);
        options.is_apply_unchanged = true;
        options
    });
    Replica::<Account<1, 1>>::restore(&[&one.folder], &two).expect("it has stated that");
    let server = cluster.start_with::<Account<1, 1>>(one).expect("it has stated that");
    assert_eq!(total(&server).await, 495);
}
