//! The cost of `kvraft-replica` beside the last release, on Linux. Each measurement has its own
//! process. Run `npm --prefix www test -- --only=upgrades` once, which fetches it, and then `cargo bench`
//! in this folder. `-- commands` or `-- snapshots` runs one half.

#[path = "../src/jobs.rs"]
mod jobs;

use jobs::{Jobs, address, new, old, port};
use std::path::Path;
use std::process::Command;
use std::time::{Duration, Instant};
use std::{env, fs};
use tokio::task::JoinSet;

const ROUNDS: usize = 7;
const SNAPSHOT_BYTES: u64 = 16 << 20;

/// The CPU time of all threads, in µs.
fn cpu() -> f64 {
    let threads = fs::read_dir("/proc/self/task").expect("this is Linux").flatten();
    let texts = threads.filter_map(|it| fs::read_to_string(it.path().join("schedstat")).ok());
    texts.filter_map(|it| it.split(' ').next()?.parse::<f64>().ok()).sum::<f64>() / 1e3
}

fn mebibytes(field: &str) -> f64 {
    let status = fs::read_to_string("/proc/self/status").expect("this is Linux");
    let value = status.split_whitespace().skip_while(|it| *it != field).nth(1);
    value.and_then(|it| it.parse::<f64>().ok()).expect("it has the field") / 1024.0
}

macro_rules! measure {
    ($name:ident, $release:ident) => {
        async fn $name(kind: &str, number: u64, folder: &Path) -> Vec<f64> {
            let write = async |handle: &$release::Handle<Jobs>,
                               callers: u64,
                               count: u64,
                               jobs: u64| {
                let mut calls = JoinSet::new();
                for (first, handle) in (0..callers).zip(std::iter::repeat(handle.clone())) {
                    calls.spawn(async move {
                        for id in (first..count).step_by(callers as usize) {
                            handle.execute((id % jobs, "x".repeat(100))).await.expect("it is done");
                        }
                    });
                }
                calls.join_all().await;
            };
            let start = |at, ports: &[_]| $release::start(at, ports, folder, SNAPSHOT_BYTES);
            if kind == "state" {
                let mut state = Jobs::default();
                for id in 0..number {
                    $release::StateMachine::apply(&mut state, (id, "x".repeat(100)));
                }
                return vec![mebibytes("VmRSS:")];
            }
            if kind == "snapshots" {
                let server = start(0, &[port()]);
                let handle = server.handle();
                write(&handle, 500, 2 * number, number).await;
                let (peak, began) = (mebibytes("VmHWM:"), Instant::now());
                // A backup is written like a snapshot. The first pause is the user's `snapshot`.
                let backup = tokio::spawn(async move { server.backup(Path::new("backup")).await });
                let mut pauses = Vec::new();
                while !backup.is_finished() {
                    let asked = Instant::now();
                    tokio::time::sleep(Duration::from_millis(1)).await;
                    handle.status().await.expect("it runs");
                    pauses.push(asked.elapsed().as_secs_f64() * 1e3);
                }
                backup.await.expect("it ends").expect("it is written");
                let later = pauses[1..].iter().copied().fold(0.0, f64::max);
                return vec![peak, began.elapsed().as_secs_f64() * 1e3, pauses[0], later];
            }
            let ports = [(); 3].map(|()| port());
            let mut handle = [0, 1, 2].map(|at| start(at, &ports))[0].handle();
            while handle.change($release::Change::Transfer($release::NodeId(1))).await.is_err() {}
            if kind == "remote" {
                handle = $release::Handle::remote(ports.iter().map(address), None);
            }
            let (count, before) = (2_000 * number, cpu());
            write(&handle, number, count, 1_000).await;
            vec![(cpu() - before) / count as f64]
        }
    };
}

measure!(measure_old, old);
measure!(measure_new, new);

/// The medians of the figures of the last release and of today, which take turns.
fn paired(kind: &str, number: u64, rounds: usize) -> [Vec<f64>; 2] {
    let run = |release: &str| -> Vec<f64> {
        let folder = env::temp_dir().join(format!("kvraft-bench-{}", std::process::id()));
        fs::create_dir(&folder).expect("it is new");
        let mut child = Command::new(env::current_exe().expect("it has a path"));
        let output = child
            .args([release, kind, &number.to_string()])
            .current_dir(&folder)
            .output()
            .expect("it runs");
        fs::remove_dir_all(folder).expect("it is there");
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        String::from_utf8_lossy(&output.stdout).lines().flat_map(str::parse).collect()
    };
    let all: Vec<_> = (0..rounds).map(|_| ["old", "new"].map(run)).collect();
    let median = |release: usize, at: usize| {
        let mut figures: Vec<f64> = all.iter().map(|round| round[release][at]).collect();
        figures.sort_by(f64::total_cmp);
        figures[rounds / 2]
    };
    [0, 1].map(|release| (0..all[0][0].len()).map(|at| median(release, at)).collect())
}

#[tokio::main(flavor = "current_thread")]
async fn main() {
    let arguments: Vec<String> = env::args().skip(1).filter(|it| it != "--bench").collect();
    if let [release, kind, number] = &arguments[..] {
        let (number, folder) = (number.parse().expect("it is a number"), Path::new("."));
        let figures = match release.as_str() {
            "old" => measure_old(kind, number, folder).await,
            _ => measure_new(kind, number, folder).await,
        };
        figures.iter().for_each(|figure| println!("{figure}"));
        std::process::exit(0);
    }
    let is_wanted = |half: &str| arguments.iter().all(|it| it == half);
    if is_wanted("commands") {
        for (kind, callers) in [("local", 1), ("local", 32), ("remote", 32)] {
            let [old, new] = paired(kind, callers, ROUNDS).map(|figures| figures[0]);
            println!(
                "{callers} {kind} callers, µs of CPU for a command: {old:.1}, now {new:.1} ({:.2})",
                new / old
            );
        }
    }
    if is_wanted("snapshots") {
        for jobs in [100_000, 1_000_000] {
            println!("{jobs} jobs take {:.0} MiB", paired("state", jobs, 1)[1][0]);
            let [old, new] = paired("snapshots", jobs, 1);
            println!(
                "  peak MiB; ms of a backup, of its copy, of the longest later pause: {old:.0?}, now {new:.0?}"
            );
        }
    }
}
