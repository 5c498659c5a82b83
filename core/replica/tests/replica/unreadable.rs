//! A state that serde writes but cannot read costs no data.

use crate::ledger::{First, Op, Uncompared, execute, start, total};
use crate::logged;
use crate::queue::{Cluster, eventually, in_time, status_with};
use kvraft_replica::{Change, Error, NodeId, Replica, StateMachine, Stored};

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
async fn a_state_that_is_not_compared_with_others_is_still_read_back() {
    let cluster = Cluster::new("uncompared");
    let server = start::<Uncompared>(&cluster, 1, &[1]);
    execute(&server, Op::Flag).await;
    let error = server.backup(cluster.folder.join("backup")).await.expect_err("the flag is lost");
    assert!(error.to_string().contains("cannot be read back"), "{error}");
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

/// A sum whose snapshots have this version. With `FAILS`, a command sets a mark that cannot be read back.
#[derive(Default)]
struct Sum<const VERSION: u32, const FAILS: bool>(u64, Option<()>);

impl<const VERSION: u32, const FAILS: bool> StateMachine for Sum<VERSION, FAILS> {
    const NAME: &'static str = "sum";
    const SNAPSHOT_VERSION: u32 = VERSION;
    type Command = u64;
    type Output = ();
    type Query = ();
    type Answer = u64;
    type Snapshot = (u64, Option<()>);

    fn apply(&mut self, number: u64) {
        (self.0, self.1) = (self.0 + number, FAILS.then_some(()));
    }

    fn query(&self, (): ()) -> u64 {
        self.0
    }

    fn snapshot(&self) -> Self::Snapshot {
        (self.0, self.1)
    }

    fn restore((sum, mark): Self::Snapshot) -> Self {
        Self(sum, mark)
    }

    fn migrate_snapshot(old: Stored<'_>) -> Result<Self::Snapshot, String> {
        old.decode()
    }
}

/// One of two servers. Its log is full after about 40 commands.
fn start_small<M: StateMachine>(cluster: &Cluster, id: u32) -> Replica<M> {
    let mut options = cluster.options(id, &[1, 2]);
    options.memory_bytes = 50_000;
    // A server whose snapshots fail leaves its commands to the corrected program.
    options.is_apply_unchanged = true;
    cluster.start_with(options).expect("it starts")
}

#[tokio::test]
async fn a_needed_server_whose_snapshots_fail_uses_those_of_the_leader() {
    let cluster = Cluster::new("borrows");
    let fit = start_small::<Sum<0, false>>(&cluster, 1);
    let failing = start_small::<Sum<0, true>>(&cluster, 2);
    let handle = fit.handle();
    eventually(|| handle.change(Change::Transfer(NodeId(1)))).await;
    execute(&fit, 1).await;
    for _ in 1..300 {
        assert_eq!(handle.execute(1).await, Ok(()));
    }
    let status = status_with(&failing.handle(), Some).await;
    assert!(status.snapshot.0 > 200, "{status:?}");
    assert!(status.problem.is_some_and(|it| it.contains("cannot be read back")));
    failing.stop().await;
    let fixed = start_small::<Sum<0, false>>(&cluster, 2);
    assert_eq!(total(&fixed).await, 300);
}

#[tokio::test]
async fn a_server_that_cannot_decode_the_snapshot_of_the_leader_keeps_its_log() {
    let cluster = Cluster::new("declines");
    let old = [1, 2].map(|id| start_small::<Sum<0, true>>(&cluster, id));
    execute(&old[0], 1).await;
    old[0].stop().await;
    let (new, mut done) = (start_small::<Sum<1, false>>(&cluster, 1), 1);
    let handle = new.handle();
    let write_until_refused = async {
        loop {
            match handle.execute(1).await {
                Ok(()) => done += 1,
                Err(Error::NotDone(why)) if why.contains("the log of S2 is full") => break,
                Err(error) => assert!(matches!(error, Error::NotDone(_)), "{error}"),
            }
        }
    };
    in_time(write_until_refused).await;
    assert_eq!(total(&old[1]).await, done);
}
