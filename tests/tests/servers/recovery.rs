//! Backups, restored clusters, copies and damaged folders. The simulation has many more faults.

use crate::harness::{CALM, Servers, wait_for, wait_until};
use crate::wire::{ask, try_ask};
use std::fs;
use std::os::unix::fs::symlink;
use std::process::Command;

fn version(servers: &Servers, key: &str) -> u64 {
    let read = servers.client(&format!("get {key} via version")).ok();
    read.trim_end().rsplit(' ').next().and_then(|it| it.parse().ok()).expect("it has a version")
}

fn cut_at(text: &'static str) -> impl Fn(&mut Vec<u8>) {
    move |bytes| {
        let at = bytes.windows(text.len()).position(|it| it == text.as_bytes());
        bytes.truncate(at.expect("it was written"));
    }
}

#[test]
fn a_backup_becomes_a_new_cluster_and_nothing_is_overwritten() {
    let old = Servers::started("backup", 1, CALM);
    let once =
        |port| ask(port, "POST /kv/键", &["Kvraft-Client: 7", "Kvraft-Number: 1"], "值").status;
    assert_eq!(once(old.port(1)), 204);
    assert!(old.client("backup first").ok().starts_with("Saved 1 key"));
    old.client("put later 1").ok();
    old.client("backup first").fails(65, "is not overwritten");
    old.client("backup second").ok();
    old.folder.run("restore first --config cluster.toml").fails(65, "1 is not empty");
    old.folder.run("restore 1 --data new").fails(65, "in use by another process");

    let mut new = Servers::listed("restored", 3, CALM);
    let backup = |name| fs::read(old.folder.0.join(name)).expect("it was saved");
    let restore = |bytes: &[u8], id| {
        new.folder.write("backup", bytes);
        new.folder.run(&format!("restore backup --config cluster.toml --id {id}"))
    };
    let (whole, mut flipped) = (backup("first"), backup("first"));
    flipped[8] ^= 1;
    for bytes in [&flipped, &whole[..whole.len() - 1], &whole[..9]] {
        restore(bytes, 1).fails(65, "backup: the backup is damaged");
    }
    restore(b"", 1).fails(65, "it is no backup");
    for (id, name) in [(1, "first"), (2, "first"), (3, "second")] {
        assert!(restore(&backup(name), id).ok().contains("after the backup began are missing"));
    }
    (1..=3).for_each(|id| new.start(id));
    wait_until("S3 is refused", || new.log(1).contains("not restored from the same data"));
    assert_eq!(once(new.port(2)), 204);
    assert_eq!(
        (new.client("list").ok(), new.client("get 键").ok()),
        ("键\n".into(), "值\n".into())
    );
    assert_eq!(version(&new, "键"), version(&old, "键"));
    new.client("put later 2").ok();
    assert!(version(&new, "later") > version(&old, "later") + 1_000_000);
    new.discard(3);
    new.list(4);
    new.start(4);
    new.client("members replace 3 4").ok();
}

#[test]
fn one_folder_becomes_a_cluster_that_refuses_the_old_servers() {
    let mut servers = Servers::started("survivor", 3, CALM);
    servers.client("put x 1").ok();
    wait_until("S1 has it", || servers.status(1)["keys"] == 1);
    (1..=3).for_each(|id| servers.kill(id));
    let log = fs::read(servers.folder.0.join("1/raft.log")).expect("it is there");
    servers.folder.run("restore 1 --config cluster.toml").fails(65, "name it as a source, too");
    fs::remove_dir_all(servers.folder.0.join("2")).expect("it is there");
    for id in [2, 1] {
        let said = servers.folder.run(&format!("restore 1 --config cluster.toml --id {id}")).ok();
        assert!(said.contains("Writes that had not reached S1 are missing"), "{said}");
    }
    assert_eq!(fs::read(servers.folder.0.join("1/before-restore/raft.log")).ok(), Some(log));
    (1..=3).for_each(|id| servers.start(id));
    assert_eq!(servers.client("get x").ok(), "1\n");
    wait_until("S3 is refused", || servers.log(1).contains("S3 is refused"));
}

#[test]
fn the_newest_of_all_folders_is_restored_in_place_as_often_as_needed() {
    let mut servers = Servers::started("newest", 3, CALM);
    servers.kill(1);
    servers.client("put x 1").ok();
    (2..=3).for_each(|id| servers.kill(id));
    servers.start(1);
    let status = servers.client("status");
    status.fails(69, "kvraft-lab restore --config cluster.toml 1 2 3");
    status.fails(69, "S2 is down. To start it: kvraft-lab serve --config cluster.toml --id 2");
    servers.kill(1);
    let path = |name: &str| servers.folder.0.join(name);
    fs::remove_dir_all(path("3")).expect("it is there");
    fs::rename(path("2"), path("volume")).expect("it is there");
    symlink("volume", path("2")).expect("the name is free");

    let said = servers.folder.run("restore 1 2 --config cluster.toml").ok();
    assert!(
        said.contains("2 is the newest") && said.contains("No acknowledged write is"),
        "{said}"
    );
    servers
        .folder
        .run("restore 1 2/before-restore --data new")
        .fails(65, "not of the same cluster");
    servers.folder.run("restore 1 cluster.toml --data new").fails(64, "is no folder");
    let mut versions = Vec::new();
    for _ in 0..2 {
        servers
            .folder
            .run("restore 1/before-restore 2/before-restore --config cluster.toml")
            .fails(65, "3 is not empty");
        fs::remove_dir_all(servers.folder.0.join("3")).expect("it is there");
        servers.folder.run("restore 1/before-restore 2/before-restore --config cluster.toml").ok();
        (1..=3).for_each(|id| servers.start(id));
        servers.client("cas x 1 2").ok();
        versions.push(version(&servers, "x"));
        (1..=3).for_each(|id| servers.kill(id));
    }
    assert!(versions[0] < versions[1] && versions[1] < 1 << 53, "{versions:?}");
    assert!(servers.folder.0.join("volume/before-restore-3/identity").exists());
}

#[test]
fn empty_servers_wait_beside_a_restored_one_until_they_are_restored_too() {
    let old = Servers::started("partly-old", 1, CALM);
    old.client("put x 1").ok();
    old.client("backup night").ok();
    let mut new = Servers::listed("partly", 3, CALM);
    fs::copy(old.folder.0.join("night"), new.folder.0.join("night")).expect("it is there");
    let said = new.folder.run("restore night --config cluster.toml --id 1").ok();
    assert!(said.contains("  kvraft-lab restore night --config cluster.toml --id 3"), "{said}");
    for id in 1..=3 {
        new.start(id);
        wait_until("it has a problem", || id == 1 || new.status(id)["problem"].is_string());
    }
    new.client("status").fails(69, "S3 has an empty folder, but S1 was restored");
    new.kill(2);
    new.folder.run("restore night --config cluster.toml --id 2").ok();
    new.start(2);
    assert_eq!(new.client("get x").ok(), "1\n");
}

#[test]
fn a_cluster_that_has_shrunk_to_one_server_refuses_to_start_without_its_snapshot() {
    let mut servers = Servers::started("shrunk", 2, &format!("{CALM}snapshot_bytes = 1\n"));
    servers.client("members remove 2").ok();
    servers.discard(2);
    servers.client("put x 1").ok();
    let commit = servers.status(1)["commit"].clone();
    wait_until("a snapshot has the removal", || {
        servers.client("put y 1").ok();
        servers.status(1)["snapshot"].as_u64() > commit.as_u64()
    });
    crate::harness::signal(servers.process(1), "TERM");
    servers.end_of(1);
    let files = fs::read_dir(servers.folder.0.join("1")).expect("it is there").flatten();
    for file in files.filter(|it| it.file_name().to_string_lossy().starts_with("snapshot")) {
        fs::remove_file(file.path()).expect("it is there");
    }
    servers.start(1);
    assert!(servers.end_of(1).1.contains("is missing. If you have the right file, put it back"));
}

#[test]
fn a_single_server_refuses_a_shortened_log_from_which_a_cluster_can_be_restored() {
    let mut servers = Servers::started("single", 1, CALM);
    servers.client("put x kept").ok();
    servers.client("put y lost").ok();
    servers.kill(1);
    servers.folder.edit("1/raft.log", cut_at("lost"));
    servers
        .folder
        .run("serve --config cluster.toml --id 1")
        .fails(65, "raft.log is damaged at byte");
    let said = servers.folder.run("restore 1 --config cluster.toml").ok();
    assert!(said.contains("what follows is missing"), "{said}");
    servers.start(1);
    assert_eq!(servers.client("list").ok(), "x\n");
}

#[test]
fn a_server_with_a_shortened_log_waits_for_the_one_that_has_the_write() {
    let mut servers = Servers::started("shortened", 3, CALM);
    servers.kill(3);
    servers.client("put x acknowledged").ok();
    (1..=2).for_each(|id| servers.kill(id));
    servers.folder.edit("2/raft.log", cut_at("acknowledged"));
    (2..=3).for_each(|id| servers.start(id));
    wait_until("S3 has asked", || servers.log(2).contains("S3 needs more votes"));
    servers.client("status").fails(69, "S2 may have lost entries");
    let health = try_ask(servers.port(2), "GET /health", &[], b"").expect("it responds");
    assert_eq!(health.gist(), "503 unhealthy");
    servers.start(1);
    assert_eq!(servers.client("get x").ok(), "acknowledged\n");
    wait_until("S2 is refilled", || servers.log(2).contains("S2 is refilled"));
}

#[test]
fn an_added_server_can_move_and_a_copy_of_it_is_never_heard() {
    let mut servers = Servers::started("moved", 1, CALM);
    servers.list(2);
    servers.start(2);
    servers.client("members add 2").ok();
    (1..=2).for_each(|id| servers.kill(id));
    let copied =
        Command::new("cp").args(["-r", "2", "copy"]).current_dir(&servers.folder.0).status();
    assert!(copied.is_ok_and(|it| it.success()));
    let mut copy = Servers::listed("moved-copy", 0, "");
    copy.list(2);
    let of_first = servers.configuration(0);
    copy.configure(of_first.split("[[servers]]\nid = 2").next().expect("it has a beginning"));
    fs::rename(servers.folder.0.join("copy"), copy.folder.0.join("2")).expect("it is there");

    servers.list(2);
    (1..=2).for_each(|id| servers.start(id));
    servers.client("put x 1").ok();
    copy.start(2);
    wait_until("S1 ignores it", || {
        servers.log(1).contains("a process is ignored that sends as S2")
    });
    servers.client("put x 2").ok();
    assert_eq!(copy.status(2)["keys"], 0);
}

#[test]
fn servers_that_have_lost_their_disks_wait_for_the_one_with_the_data() {
    let mut servers = Servers::started("lost-disks", 3, CALM);
    servers.client("put x 1").ok();
    (1..=3).for_each(|id| servers.kill(id));
    for id in [2, 3] {
        fs::remove_dir_all(servers.folder.0.join(id.to_string())).expect("it is there");
        servers.start(id);
    }
    wait_until("S2 waits", || {
        let health = ask(servers.port(2), "GET /health", &[], "");
        health.status == 503 && health.body.contains("waits for S1.")
    });
    let status = servers.client("status");
    status.fails(69, "S3 has no data, and waits for S1");
    assert!(!status.err.contains("replace") && !status.err.contains("restore"), "{status:?}");
    // With a list of their own, they found a cluster. It must not take the place of the data.
    let whole = servers.folder.read("cluster.toml");
    let (settings, blocks) = whole.split_once("[[servers]]").expect("it has servers");
    let others = &blocks[blocks.find("[[servers]]").expect("it has three")..];
    servers.folder.write("others.toml", format!("{settings}{others}"));
    for id in [2, 3] {
        servers.kill(id);
        servers
            .start_as(id, servers.folder.command(&format!("serve --config others.toml --id {id}")));
    }
    servers.wait_for_commit(2);
    servers.start(1);
    let status = wait_for("S1 refuses them", || {
        Some(servers.client("status")).filter(|it| it.err.contains("S1 follows no leader"))
    });
    assert!(!status.err.contains("replace"), "{status:?}");
}
