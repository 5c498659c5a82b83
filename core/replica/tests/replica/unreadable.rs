//! A state that serde writes but cannot read costs no data.

use crate::ledger::{First, Op, execute, start, total};
use crate::logged;
use crate::queue::{Cluster, status_with};
use kvraft_replica::{Error, Replica};

#[tokio::test]
async fn the_log_stays_and_no_backup_is_named_until_the_state_can_be_read() {
    logged::begin();
    for mistake in [Op::Worker, Op::Flag, Op::Nest(1_100)] {
        let cluster = Cluster::new("unreadable");
        let (server, backup) = (start::<First>(&cluster, 1, &[1]), cluster.folder.join("backup"));
        for op in [mistake].into_iter().chain([Op::Add(1); 20]) {
            execute(&server, op).await;
        }
        let error = server.backup(&backup).await.expect_err("it cannot be restored");
        assert!(error.to_string().contains("cannot be read back") && !backup.exists(), "{error}");
        let problem = status_with(&server.handle(), |it| {
            it.problem.filter(|it| it.contains("keeps its log"))
        })
        .await;
        assert!(problem.contains("cannot be read back") && logged::has(&problem), "{problem}");
        server.stop().await;

        let (sources, new) = ([cluster.folder.join("1")], cluster.options(2, &[2]));
        Replica::<First>::restore(&sources, &new).expect_err("the new folder could not be read");
        let server = start::<First>(&cluster, 1, &[1]);
        assert_eq!(total(&server).await, 120);
        execute(&server, Op::Clear).await;
        status_with(&server.handle(), |it| {
            (it.snapshot.0 > 20 && it.problem.is_none()).then_some(())
        })
        .await;
        server.stop().await;
        Replica::<First>::restore(&sources, &new).expect("the failed attempt has left nothing");
    }
}

#[tokio::test]
async fn the_deepest_state_that_is_read_back_also_opens() {
    let cluster = Cluster::new("deep");
    let (server, backup) = (start::<First>(&cluster, 1, &[1]), cluster.folder.join("backup"));
    execute(&server, Op::Nest(1_000)).await;
    server.backup(&backup).await.expect("it is within the limit");
    Replica::<First>::restore(&[backup], &cluster.options(2, &[2])).expect("it is whole");
    assert_eq!(total(&start::<First>(&cluster, 2, &[2])).await, 100);
}

#[tokio::test]
async fn a_log_that_no_snapshot_replaces_stays_within_the_memory() {
    let cluster = Cluster::new("full-log");
    let mut options = cluster.options(1, &[1]);
    options.memory_bytes = 50_000;
    let server = cluster.start_with::<First>(options).expect("it starts");
    execute(&server, Op::Worker).await;
    let mut told = Vec::new();
    for _ in 0..100 {
        told.push(server.handle().execute(Op::Add(1)).await);
    }
    assert!(
        matches!(&told[99], Err(Error::NotDone(why)) if why.contains("snapshots fail")),
        "{told:?}"
    );
    assert_eq!(total(&server).await, 100 + told.iter().flatten().count() as u128);
}
