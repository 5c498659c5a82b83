//! Servers of this version beside those of an earlier one, whose program `KVRAFT_EARLIER` names.

use crate::harness::{CALM, Servers, wait_until};
use crate::wire::{SECRET, ask};
use std::process::Command;

#[test]
#[ignore = "upgrades: it needs the program of an earlier release"]
fn servers_are_upgraded_one_at_a_time() {
    let earlier = std::env::var("KVRAFT_EARLIER").expect("KVRAFT_EARLIER names a program");
    let mut servers = Servers::listed("upgrade", 3, &format!("{CALM}snapshot_bytes = 1000\n"));
    let start = |servers: &mut Servers, id: u32, upgraded: u32| {
        if id <= upgraded {
            return servers.start(id);
        }
        let mut command = Command::new(&earlier);
        command.current_dir(&servers.folder.0).env("KVRAFT_STORE_SECRET", SECRET);
        command.args(["serve", "--config", "cluster.toml", "--id", &id.to_string()]);
        servers.start_as(id, command);
    };
    (1..=3).for_each(|id| start(&mut servers, id, 0));
    (1..=3).for_each(|id| servers.wait_for_commit(id));
    let mut expected = String::new();
    for upgraded in 1..=3 {
        servers.kill(upgraded);
        servers.start(upgraded);
        // Each server leads once, and sends the next one a snapshot of several chunks.
        for (leader, behind) in [(1, 2), (2, 3), (3, 1)] {
            wait_until("it leads", || servers.client(&format!("transfer {leader}")).code == 0);
            let last = servers.status(leader)["last"].as_u64();
            servers.kill(behind);
            servers.client(&format!("append x {leader}")).ok();
            expected += &leader.to_string();
            wait_until("a snapshot", || {
                ask(servers.port(6 - leader - behind), "PUT /kv/big", &[], "v".repeat(700_000));
                servers.status(leader)["snapshot"].as_u64() > last
            });
            start(&mut servers, behind, upgraded);
            wait_until("it catches up", || servers.status(behind)["applied"].as_u64() > last);
            for id in 1..=3 {
                assert_eq!(ask(servers.port(id), "GET /kv/x", &[], "").body, expected);
                // A follower passes this write to the leader.
                assert_eq!(ask(servers.port(id), "PUT /kv/y", &[], "1").status, 204, "at S{id}");
            }
        }
    }
}
