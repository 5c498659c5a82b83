//! A doubt about the state of one server costs a warning, and never a server or a wrong answer.

use crate::ledger::{First, Op, Second, Uncompared, execute, start, total};
use crate::queue::{Cluster, eventually, in_time, status_with};
use kvraft_replica::{Change, Error, NodeId, Replica, StateMachine};
use serde::{Deserialize, Serialize};
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, UNIX_EPOCH};

const THREE: [u32; 3] = [1, 2, 3];

/// Writes until the leader has asked for so many comparisons.
pub async fn compare<M>(server: &Replica<M>, command: M::Command, count: usize)
where
    M: StateMachine<Command: Copy>,
{
    let handle = server.handle();
    for _ in 0..count {
        execute(server, command).await;
        let before = status_with(&handle, Some).await.applied;
        // The no-op may have come right after the command.
        let noop = status_with(&handle, |it| (it.applied > before).then_some(()));
        let _ = tokio::time::timeout(Duration::from_secs(3), noop).await;
    }
}

#[tokio::test]
async fn a_server_that_differs_keeps_its_vote_and_gives_no_answer_of_its_own() {
    let cluster = Cluster::new("differs");
    let old = THREE.map(|id| start::<First>(&cluster, id, &THREE));
    for _ in 0..30 {
        execute(&old[0], Op::Add(1)).await;
    }
    old[2].stop().await;
    let new = start::<Second>(&cluster, 3, &THREE);
    let (mut watch, handle) = (new.watch(), new.handle());
    eventually(|| handle.change(Change::Transfer(NodeId(3)))).await;
    compare(&old[0], Op::Add(0), 2).await;
    assert_eq!((total(&new).await, watch.unfit()), (130, None));

    execute(&old[0], Op::Fee).await;
    let words = "S3 has another state than S1, S2 after entry ";
    while !watch.unfit().is_some_and(|why| why.starts_with(words)) {
        in_time(watch.fitness_changed()).await.expect("it runs");
    }
    assert_eq!([total(&old[0]).await, total(&new).await], [129; 2]);
    let refusal = new.backup(cluster.folder.join("backup")).await.expect_err("it is unfit");
    assert!(refusal.to_string().contains(words), "{refusal}");

    new.stop().await;
    let notes = Replica::<Second>::restore(&[cluster.folder.join("3")], &cluster.options(4, &[4]));
    assert!(notes.expect("it was asked for").concat().contains(words));
    old[1].stop().await;
    let new = start::<Second>(&cluster, 3, &THREE);
    execute(&new, Op::Add(1)).await;
    compare(&old[0], Op::Add(0), 3).await;
    assert_eq!([total(&old[0]).await, total(&new).await], [130; 2]);
    assert!(new.watch().unfit().is_some_and(|why| why.starts_with(words)));
    assert_eq!(old[0].watch().unfit(), None);

    new.stop().await;
    let mut options = cluster.options(3, &THREE);
    cluster.start_with::<Uncompared>(options.clone()).expect_err("nothing would check its state");
    options.is_apply_unchanged = true;
    let unchecked = cluster.start_with::<Uncompared>(options).expect("it starts");
    execute(&unchecked, Op::Add(0)).await;
    assert!(
        unchecked.watch().unfit().is_none() && !cluster.folder.join("3/state-differs").exists()
    );
}

#[tokio::test]
async fn a_folder_with_a_note_opens_and_its_server_becomes_fit() {
    let cluster = Cluster::new("noted");
    let servers = THREE.map(|id| start::<First>(&cluster, id, &THREE));
    execute(&servers[2], Op::Add(1)).await;
    servers[2].stop().await;
    let note = cluster.folder.join("3/state-differs");
    std::fs::write(&note, "S3 has another state than S1, S2 after entry 4").expect("it is written");
    let again = start::<First>(&cluster, 3, &THREE);
    let mut watch = again.watch();
    assert!(in_time(watch.fitness_changed()).await.is_ok_and(|it| it.is_some()));
    assert_eq!(in_time(watch.fitness_changed()).await, Ok(None));
    again.stop().await;
    assert!(!note.exists());
}

#[tokio::test]
async fn a_new_server_that_differs_is_not_added() {
    let cluster = Cluster::new("add-differs");
    let (old, new) = (start::<First>(&cluster, 1, &[1]), start::<Second>(&cluster, 2, &[1, 2]));
    // The learner applies this entry itself, because no further snapshot is due.
    execute(&old, Op::Add(1)).await;
    execute(&old, Op::Fee).await;
    let told = old.handle().change(Change::Add(cluster.member(2))).await;
    let words = "S2 has another state than S1";
    assert!(matches!(&told, Err(Error::NotDone(why)) if why.contains(words)), "{told:?}");
    new.stop().await;
    execute(&old, Op::Add(1)).await;
}

/// Its snapshot has the time in seconds, by a clock that differs between the servers, and a sum that
/// `restore` computes again. Its exact time is only written. It counts its snapshots.
#[derive(Default)]
struct Basket<const CLOCK: u64>(Vec<u64>);

#[derive(Serialize, Deserialize)]
struct Saved {
    seconds: u64,
    items: Vec<u64>,
    #[serde(skip_deserializing)]
    sum: u64,
    #[serde(skip_deserializing)]
    nanoseconds: u32,
}

static SNAPSHOTS: [AtomicU64; 4] = [const { AtomicU64::new(0) }; 4];

impl<const CLOCK: u64> StateMachine for Basket<CLOCK> {
    const NAME: &'static str = "basket";
    type Command = u64;
    type Output = ();
    type Query = ();
    type Answer = u64;
    type Snapshot = Saved;

    fn apply(&mut self, item: u64) {
        self.0.push(item);
    }

    fn query(&self, (): ()) -> u64 {
        self.0.iter().sum()
    }

    fn snapshot(&self) -> Saved {
        SNAPSHOTS[usize::try_from(CLOCK).expect("it is small")].fetch_add(1, Ordering::Relaxed);
        let time = UNIX_EPOCH.elapsed().expect("it is after 1970");
        let (seconds, nanoseconds) = (time.as_secs() + 60 * CLOCK, time.subsec_nanos() + 1);
        Saved { seconds, items: self.0.clone(), sum: self.query(()), nanoseconds }
    }

    fn restore(saved: Saved) -> Self {
        Self(saved.items)
    }
}

#[tokio::test]
async fn a_time_and_a_computed_field_in_the_snapshot_make_no_server_unfit() {
    let cluster = Cluster::new("basket");
    let old = [1, 2].map(|id| start::<Basket<1>>(&cluster, id, &[1, 2]));
    execute(&old[0], 5).await;
    let new = start::<Basket<2>>(&cluster, 3, &THREE);
    let (mut watch, handle) = (new.watch(), old[0].handle());
    eventually(|| handle.change(Change::Add(cluster.member(3)))).await;
    compare(&new, 1, 4).await;
    new.backup(cluster.folder.join("backup")).await.expect("it is read back");
    assert!(tokio::time::timeout(Duration::ZERO, watch.fitness_changed()).await.is_err());
}

#[tokio::test]
async fn a_server_with_a_note_finds_that_only_its_clock_differs() {
    let cluster = Cluster::new("noted-clock");
    let old = [1, 2].map(|id| start::<Basket<1>>(&cluster, id, &THREE));
    let noted = start::<Basket<2>>(&cluster, 3, &THREE);
    execute(&noted, 1).await;
    noted.stop().await;
    let note = cluster.folder.join("3/state-differs");
    std::fs::write(&note, "S3 has another state than S1, S2 after entry 4").expect("it is written");
    let noted = start::<Basket<2>>(&cluster, 3, &THREE);
    let mut watch = noted.watch();
    assert!(in_time(watch.fitness_changed()).await.is_ok_and(|it| it.is_some()));
    execute(&old[0], 1).await;
    assert_eq!(in_time(watch.fitness_changed()).await, Ok(None));
}

/// It adds `EXTRA` to each number. Unless it is empty, it needs so many milliseconds to be restored.
#[derive(Default)]
struct Sum<const EXTRA: u64, const MILLISECONDS: u64>(u64);

impl<const EXTRA: u64, const MILLISECONDS: u64> StateMachine for Sum<EXTRA, MILLISECONDS> {
    const NAME: &'static str = "sum";
    type Command = u64;
    type Output = ();
    type Query = ();
    type Answer = u64;
    type Snapshot = u64;

    fn apply(&mut self, number: u64) {
        self.0 += number + EXTRA;
    }

    fn query(&self, (): ()) -> u64 {
        self.0
    }

    fn snapshot(&self) -> u64 {
        self.0
    }

    fn restore(sum: u64) -> Self {
        std::thread::sleep(Duration::from_millis(if sum > 0 { MILLISECONDS } else { 0 }));
        Self(sum)
    }
}

#[tokio::test]
async fn a_slow_digest_still_decides_which_server_differs() {
    let cluster = Cluster::new("slow-digest");
    let quick = start::<Sum<0, 0>>(&cluster, 1, &THREE);
    let _slow = start::<Sum<0, 2_500>>(&cluster, 2, &THREE);
    let wrong = start::<Sum<1, 0>>(&cluster, 3, &THREE);
    let handle = quick.handle();
    eventually(|| handle.change(Change::Transfer(NodeId(1)))).await;
    let write_until_outvoted = async {
        while !wrong.watch().unfit().is_some_and(|why| why.contains("than S1, S2")) {
            execute(&quick, 1).await;
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
    };
    in_time(write_until_outvoted).await;
}

#[tokio::test]
async fn a_slow_learner_that_differs_is_not_added() {
    let cluster = Cluster::new("slow-learner");
    let old = start::<Sum<0, 0>>(&cluster, 1, &[1]);
    let _new = start::<Sum<1, 2_500>>(&cluster, 2, &[1, 2]);
    execute(&old, 1).await;
    let told = old.handle().change(Change::Add(cluster.member(2))).await;
    assert!(matches!(&told, Err(Error::NotDone(why)) if why.contains("another state")), "{told:?}");
}

#[tokio::test]
async fn a_new_leader_does_not_compare_a_state_that_has_not_changed() {
    let cluster = Cluster::new("schedule");
    let servers = THREE.map(|id| start::<Basket<3>>(&cluster, id, &THREE));
    let handle = servers[0].handle();
    eventually(|| handle.change(Change::Transfer(NodeId(1)))).await;
    execute(&servers[0], 1).await;
    let copies_within_seconds = async || {
        let before = SNAPSHOTS[3].load(Ordering::Relaxed);
        tokio::time::sleep(Duration::from_secs(3)).await;
        SNAPSHOTS[3].load(Ordering::Relaxed) - before
    };
    while copies_within_seconds().await > 0 {}
    let before = status_with(&handle, Some).await;
    eventually(|| handle.change(Change::Transfer(NodeId(2)))).await;
    copies_within_seconds().await;
    // Each leader appends one no-op.
    let status = status_with(&handle, Some).await;
    assert!(status.applied.0 - before.applied.0 <= status.term.0 - before.term.0, "{status:?}");
}
