use crate::logged;
use crate::queue::{Cluster, Counter, Op, Queue, eventually, push, texts};
use kvraft_replica::{Change, Error, Handle, NodeId, Replica, Stop};
use std::net::TcpListener;
use std::time::Duration;
use tokio::task::JoinSet;

const THREE: [u32; 3] = [1, 2, 3];

#[tokio::test]
async fn concurrent_commands_at_all_servers_take_effect_once_and_survive_a_restart() {
    let mut cluster = Cluster::new("once");
    let handles = THREE.map(|id| cluster.start(id, &THREE));
    let mut calls = JoinSet::new();
    for (number, handle) in (0..90).zip(handles.iter().cycle().cloned()) {
        calls.spawn(async move { push(&handle, &format!("{number:02}")).await });
    }
    eventually(|| handles[0].change(Change::Transfer(NodeId(3)))).await;
    calls.join_all().await;
    let mut found = texts(&handles[1]).await;
    cluster.stop_all().await;
    assert_eq!(handles[0].query(()).await, Err(Error::NotDone("the server has stopped".into())));
    assert_eq!(texts(&THREE.map(|id| cluster.start(id, &THREE))[2]).await, found);
    found.sort();
    assert_eq!(found, (0..90).map(|number| format!("{number:02}")).collect::<Vec<_>>());
}

#[tokio::test]
async fn a_new_server_gets_the_snapshot_and_replaces_an_old_one() {
    let mut cluster = Cluster::new("members");
    let old = cluster.start(1, &[1]);
    while old.status().await.expect("it runs").snapshot.0 < 5 {
        push(&old, "text").await;
    }
    let (before, new) = (texts(&old).await, cluster.start(2, &[1, 2]));
    eventually(|| old.change(Change::Add(cluster.member(2)))).await;
    eventually(|| new.change(Change::Remove(NodeId(1)))).await;
    assert_eq!(cluster.servers[&1].stopped().await, Stop::Removed);
    assert_eq!(texts(&new).await, before);
}

#[tokio::test]
async fn errors_tell_a_call_that_was_not_done_from_an_unknown_outcome() {
    logged::begin();
    let mut cluster = Cluster::new("errors");
    cluster.call_timeout = Duration::from_millis(100);
    let alone = cluster.start(1, &[1, 2]);
    assert!(matches!(alone.execute(Op::Pop).await, Err(Error::NotDone(_))));
    cluster.stop_all().await;

    let mut cluster = Cluster::new("errors-of-one");
    let handle = cluster.start(1, &[1]);
    push(&handle, "kept").await;
    let told = handle.execute(Op::Push("x".repeat(1 << 20))).await;
    assert!(matches!(&told, Err(Error::NotDone(why)) if why.contains("the limit")), "{told:?}");
    let told = handle.execute(Op::Repeat(1 << 20)).await;
    assert!(matches!(&told, Err(Error::Unknown(why)) if why.contains("was done")), "{told:?}");
    assert!(matches!(handle.execute(Op::Panic).await, Err(Error::Unknown(_))));
    let stop = cluster.servers[&1].stopped().await;
    assert!(matches!(&stop, Stop::Failed(why) if why.ends_with("`apply` panicked: as asked")));
    assert!(logged::has("S1 stops: entry"));
}

#[tokio::test]
async fn a_remote_handle_passes_over_a_server_that_is_down() {
    let mut cluster = Cluster::new("remote");
    push(&THREE.map(|id| cluster.start(id, &THREE))[1], "a").await;
    cluster.servers[&1].stop().await;
    let addresses = THREE.map(|id| cluster.member(id).raft);
    let remote = Handle::<Queue>::remote(&addresses, None);
    assert_eq!(eventually(|| remote.execute(Op::Pop)).await, Some("a".into()));
    let told = Handle::<Counter<true>>::remote(&addresses[1..], None).execute(99).await;
    assert!(matches!(&told, Err(Error::NotDone(why)) if why.contains("cannot decode")), "{told:?}");
    let told = Handle::<Counter<false>>::remote(&addresses[1..], None).execute(1).await;
    assert!(
        matches!(&told, Err(Error::NotDone(why)) if why.contains("runs the state")),
        "{told:?}"
    );
    assert!(matches!(
        Handle::<Queue>::remote([""; 0], None).query(()).await,
        Err(Error::NotDone(_))
    ));
}

#[tokio::test]
async fn a_cluster_is_restored_from_a_backup_or_from_its_folders() {
    let mut old = Cluster::new("old");
    let (handle, backup) = (old.start(1, &[1]), old.folder.join("backup"));
    push(&handle, "a").await;
    old.servers[&1].backup(&backup).await.expect("it is written");
    push(&handle, "b").await;
    let again = old.servers[&1].backup(&backup).await.expect_err("it exists");
    assert!(again.to_string().contains("not overwritten"), "{again}");
    old.stop_all().await;
    for (source, expected) in [(backup, &["a"][..]), (old.folder.join("1"), &["a", "b"])] {
        let (mut new, sources) = (Cluster::new("new"), [source]);
        let other = Replica::<Counter<false>>::restore(&sources, &new.options(1, &THREE));
        assert!(other.is_err_and(|why| why.to_string().contains(r#"the state machine "queue""#)));
        for id in THREE {
            Replica::<Queue>::restore(&sources, &new.options(id, &THREE)).expect("it is whole");
        }
        let again = Replica::<Queue>::restore(&sources, &new.options(1, &THREE));
        assert!(again.is_err_and(|why| why.to_string().contains("is not empty")));
        assert_eq!(texts(&THREE.map(|id| new.start(id, &THREE))[1]).await, expected);
        new.stop_all().await;
    }
}

#[tokio::test]
async fn servers_agree_on_a_restore_whatever_the_order_of_the_folders() {
    let mut old = Cluster::new("ordered-old");
    // Only the first takes further snapshots, so the folders have the same state in different bytes.
    let (handle, mut options) = (old.start(1, &[1, 2]), old.options(2, &[1, 2]));
    options.snapshot_bytes = u64::MAX;
    old.servers.insert(2, old.start_with(options).expect("it starts"));
    while handle.status().await.expect("it runs").snapshot.0 < 5 {
        push(&handle, "text").await;
    }
    let before = texts(&handle).await;
    old.stop_all().await;
    let (mut new, mut sources) =
        (Cluster::new("ordered-new"), ["1", "2"].map(|id| old.folder.join(id)));
    for id in [1, 2] {
        Replica::<Queue>::restore(&sources, &new.options(id, &[1, 2])).expect("they are whole");
        sources.reverse();
    }
    assert_eq!(texts(&[1, 2].map(|id| new.start(id, &[1, 2]))[0]).await, before);
}

#[tokio::test]
async fn a_folder_without_its_identity_is_restored_only_beside_folders_that_know_it() {
    let (mut own, mut other) = (Cluster::new("known"), Cluster::new("unknown"));
    push(&own.start(1, &[1]), "own").await;
    let handles = THREE.map(|id| other.start(id, &THREE));
    push(&handles[0], "other").await;
    other.servers[&1].stop().await;
    // Only S3 is left beside it, so S2 stores each of these.
    for _ in 0..20 {
        push(&handles[1], "other").await;
    }
    own.stop_all().await;
    other.stop_all().await;
    std::fs::write(other.folder.join("2/identity"), "damaged").expect("it is there");
    let new = Cluster::new("known-new");
    let restore = |first: &Cluster| {
        let sources = [first.folder.join("1"), other.folder.join("2")];
        Replica::<Queue>::restore(&sources, &new.options(1, &[1]))
    };
    let refusal = restore(&own).expect_err("the longer log is of another cluster");
    assert!(refusal.to_string().contains("may be of another cluster"), "{refusal}");
    restore(&other).expect("S1 knows the folder of S2");
}

#[tokio::test]
async fn a_burst_of_one_remote_handle_leaves_room_for_another() {
    // Without a majority, calls keep their connections.
    let mut cluster = Cluster::new("burst");
    push(&[1, 2].map(|id| cluster.start(id, &[1, 2]))[0], "a").await;
    cluster.servers[&2].stop().await;
    let [busy, other] = [(); 2].map(|()| Handle::<Queue>::remote([cluster.member(1).raft], None));
    let mut calls = JoinSet::new();
    for handle in std::iter::repeat_n(busy, 200) {
        calls.spawn(async move { handle.query(()).await });
        tokio::time::sleep(Duration::from_millis(1)).await;
    }
    let status = other.status().await.expect("it has room");
    assert!(status.metrics.waiting < 192, "{status:?}");
}

#[tokio::test]
async fn a_listener_beyond_loopback_needs_a_secret() {
    let cluster = Cluster::new("open");
    let start = |secret: Option<&str>| {
        let mut options = cluster.options(1, &[1]);
        options.secret = secret.map(Vec::from);
        let listener = TcpListener::bind("0.0.0.0:0").expect("a port is free");
        Replica::<Queue>::start(options, listener)
    };
    for secret in [None, Some("")] {
        assert!(start(secret).is_err_and(|why| why.to_string().contains("is not on loopback")));
    }
    start(Some("known only here")).expect("it has a secret").stop().await;
}
