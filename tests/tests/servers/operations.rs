//! What an operator needs: lists, the quota, health, private files, and room that is freed.

use crate::harness::{CALM, Ran, Servers, wait_until};
use crate::wire::{ask, try_ask};
use serde_json::{Value, json};
use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::thread;

#[test]
fn keys_are_listed_by_prefix_in_order_and_in_pages() {
    let servers = Servers::started("list", 1, CALM);
    let port = servers.port(1);
    let many: Vec<String> = (100..401).map(|number| format!("n{number}")).collect();
    let input = format!("put {} 1\n", many.join(" 1\nput "));
    let mut client = servers.folder.command("client --config cluster.toml --timeout 100000");
    Ran::of(&mut client, input).ok();
    for key in ["b", "a/颜色", "a/1", "a", "a/gone", "a/x%20y", "a0"] {
        ask(port, &format!("PUT /kv/{key}"), &[], "value");
    }
    ask(port, "DELETE /kv/a/gone", &[], "");
    let list = |query: &str| ask(port, &format!("GET /kv?{query}"), &[], "");
    for (query, expected) in [
        ("prefix=a/", json!([["a/1", "a/x y", "a/颜色"], null])),
        ("prefix=a/&limit=2", json!([["a/1", "a/x y"], "a/x y"])),
        ("prefix=a/&limit=1&after=a%2Fx+y", json!([["a/颜色"], null])),
        ("prefix=b&after=a", json!([["b"], null])),
        ("prefix=a&after=b", json!([[], null])),
        ("limit=1", json!([["a"], "a"])),
    ] {
        let page = list(query).json();
        let keys = page["keys"].as_array().expect("it is a list").iter().map(|it| &it["key"]);
        assert_eq!(json!([keys.collect::<Vec<&Value>>(), page["next"]]), expected, "{query}");
    }
    let (one, read) = (list("prefix=b").json()["keys"][0].take(), ask(port, "GET /kv/b", &[], ""));
    assert_eq!(
        (read.header("etag"), &one["bytes"]),
        (Some(&*format!("\"{}\"", one["version"])), &json!(5))
    );
    for query in
        ["limit=0", "limit=1001", "limit=x", "prefx=a", "values=1", "prefix=%FF", "after=a&after=b"]
    {
        assert_eq!(list(query).gist(), "400 bad-parameter", "{query}");
    }
    assert_eq!(ask(port, "DELETE /kv?prefix=a", &[], "").gist(), "405 wrong-method");
    assert_eq!(servers.client("list a/").ok(), "a/1\n\"a/x y\"\na/颜色\n");
    assert_eq!(servers.client("list n").ok().lines().collect::<Vec<_>>(), many);
}

#[test]
fn a_page_has_the_values_on_request_and_ends_after_a_megabyte() {
    let servers = Servers::started("values", 1, CALM);
    let (port, large) = (servers.port(1), "v".repeat(1 << 20));
    for (key, value) in [("a", "值\"\n"), ("b", ""), ("c", &large), ("d", "1")] {
        ask(port, &format!("PUT /kv/{key}"), &[], value);
    }
    for (query, expected) in [
        ("values=true", json!([["值\"\n", ""], "b"])),
        ("values=true&after=b", json!([[large], "c"])),
        ("values=true&after=c", json!([["1"], null])),
        ("values=false&after=b", json!([[null, null], null])),
    ] {
        let page = ask(port, &format!("GET /kv?{query}"), &[], "").json();
        let values = page["keys"].as_array().expect("it is a list").iter().map(|it| &it["value"]);
        assert!(json!([values.collect::<Vec<&Value>>(), page["next"]]) == expected, "{query}");
    }
}

/// The first holder never releases the lock. Then two others contend for it.
#[test]
fn the_lock_of_the_guide_has_one_holder_and_outlasts_a_dead_one() {
    let servers = Servers::started("lock", 1, CALM);
    let guide = include_str!("../../../www/docs/en/servers.md");
    let recipe = guide
        .split("```sh\n")
        .find(|it| it.starts_with("lock()"))
        .and_then(|it| it.split_once("```"));
    let recipe = recipe.expect("the guide has it").0;
    let run = |work: &str| {
        let program = r#"kv() { "$0" "$1" --config cluster.toml --timeout 100000 "${@:2}"; }"#;
        let script = format!("{program}\n{}\n{work}", recipe.replace("kvraft-lab ", "kv "));
        let mut shell = servers.folder.program("bash");
        shell.args(["-c", &script, env!("CARGO_BIN_EXE_kvraft-lab")]);
        Ran::of(shell.env("LEASE", "5"), "").ok()
    };
    run("lock job");
    let work = "for i in 1 2; do lock job; echo in >> turns; sleep 0.1; echo out >> turns; unlock job; done";
    thread::scope(|scope| _ = [(); 2].map(|()| scope.spawn(|| run(work))));
    assert_eq!(servers.folder.read("turns"), "in\nout\n".repeat(4));
}

#[test]
fn beyond_the_quota_only_growth_is_refused() {
    let mut servers = Servers::started("quota", 1, &format!("{CALM}quota_bytes = 3000\n"));
    let port = servers.port(1);
    let call = |line: &str, bytes| ask(port, line, &[], "v".repeat(bytes)).gist();
    let named =
        || ask(port, "POST /kv/b", &["Kvraft-Client: 7", "Kvraft-Number: 1"], "v".repeat(1000));
    assert_eq!([call("PUT /kv/a", 1000), named().gist(), named().gist()], ["204"; 3]);
    assert_eq!([call("PUT /kv/c", 230), call("POST /kv/a", 487)], ["507 over-quota"; 2]);
    assert_eq!(call("PUT /kv/c", 229), "204");
    servers.client("put d 1").fails(1, "The store is full");
    servers.kill(1);
    servers.configure(&format!("{CALM}quota_bytes = 1000\n"));
    servers.start(1);
    assert_eq!(call("POST /kv/a", 1), "507 over-quota");
    assert_eq!(servers.status(1)["bytes"], 3000);
    assert_eq!([call("PUT /kv/a", 1000), call("PUT /kv/a", 1)], ["204"; 2]);
    assert_eq!(call("GET /kv/a", 0), "200 v");
    assert_eq!([call("DELETE /kv/b", 0), call("POST /kv/a", 1)], ["204"; 2]);
}

#[test]
fn the_usual_quota_is_a_quarter_of_a_small_memory() {
    let mut servers = Servers::listed("memory", 1, CALM);
    let mut limited = servers.folder.program("sh");
    let line = "ulimit -d 204800; exec \"$0\" serve --config cluster.toml --id 1";
    limited.args(["-c", line, env!("CARGO_BIN_EXE_kvraft-lab")]);
    servers.start_as(1, limited);
    assert_eq!(servers.status(1)["quota"], 50 << 20);
}

#[test]
fn a_follower_reads_by_itself_and_is_healthy_only_with_a_leader() {
    let mut servers = Servers::started("health", 2, CALM);
    let (leader, follower) = (servers.leader(), 3 - servers.leader());
    let port = servers.port(follower);
    let health = || try_ask(port, "GET /health", &[], b"").expect("it responds").status;
    wait_until("it is healthy", || health() == 200);
    servers.client("put x 1").ok();
    let forwarded = || {
        let text = ask(port, "GET /metrics", &[], "").body;
        text.lines()
            .find(|it| it.starts_with("kvraft_calls_forwarded"))
            .expect("it is counted")
            .to_owned()
    };
    wait_until("a read is not passed on", || {
        let before = forwarded();
        assert_eq!(ask(port, "GET /kv/x", &[], "").gist(), "200 1");
        forwarded() == before
    });
    servers.kill(leader);
    assert_eq!(health(), 503);
}

#[test]
fn a_folder_is_private_shrinks_after_deletes_and_is_missed_when_gone() {
    let mut servers = Servers::started("folder", 1, &format!("{CALM}snapshot_bytes = 100000\n"));
    let folder = servers.folder.0.join("1");
    let files =
        || fs::read_dir(&folder).expect("it is there").flatten().flat_map(|it| it.metadata());
    ask(servers.port(1), "PUT /kv/x", &[], "v".repeat(1 << 20));
    wait_until("a snapshot", || servers.status(1)["snapshot"] != 0);
    assert!(
        files().chain(folder.metadata()).all(|it| it.permissions().mode().trailing_zeros() >= 6)
    );
    ask(servers.port(1), "DELETE /kv/x", &[], "");
    wait_until("the room is freed", || files().map(|it| it.len()).sum::<u64>() < 100_000);
    fs::rename(&folder, folder.with_extension("gone")).expect("it is there");
    // Either the log or the snapshot is missed first.
    let (code, words) = servers.end_of(1);
    assert!(code == Some(65) && words.contains("was deleted or moved"), "{code:?}: {words}");
}

#[test]
fn a_server_whose_folder_is_deleted_stops() {
    let mut servers = Servers::started("deleted", 1, CALM);
    ask(servers.port(1), "PUT /kv/x", &[], "1");
    fs::remove_dir_all(servers.folder.0.join("1")).expect("it is there");
    let (code, words) = servers.end_of(1);
    assert!(code == Some(65) && words.contains("was deleted or moved"), "{code:?}: {words}");
}

#[test]
fn servers_that_all_wait_to_join_say_so() {
    let mut servers = Servers::listed("waiting", 3, CALM);
    servers.start(1);
    for id in [2, 3] {
        let line = format!("serve --config cluster.toml --id {id} --join");
        servers.start_as(id, servers.folder.command(&line));
    }
    let status = servers.client("status");
    assert!(
        status.err.contains("S2, S3. To found a cluster, start them without --join"),
        "{status:?}"
    );
    wait_until("it says why", || servers.log(2).contains("because of `--join`"));
}
