//! Live runs and scenarios on nodes.

use super::Arguments;
use super::cluster::{Cluster, Launcher};
use super::report::Aftermath;
use crate::command::input;
use crate::command::live::{Played, Task};
use crate::command::wasi::MODULE_MAX;
use crate::command::wasm::hash;
use kvraft_debugger::node::{LiveNodes, Nodes};
use std::path::Path;
use std::process::ExitCode;

pub fn run(arguments: &Arguments, launch: &Launcher) -> Result<ExitCode, String> {
    // The page knows a program by its file, which is the last one in `python3 raft.py`.
    let mut files = arguments.program.iter().rev().map(Path::new).filter(|path| path.is_file());
    let bytes = files.next().and_then(|path| input::read(path, MODULE_MAX).ok());
    let task = Task {
        module: bytes.map_or(0, |bytes| hash(&bytes)),
        seeds: arguments.seeds.clone().unwrap_or(0..1),
        skip: &arguments.skip,
        out: Some(&arguments.out),
        is_json: arguments.json,
    };
    let mut idle = None;
    arguments.by_hand.run(&task, &mut |live| {
        let mut cluster = idle.take().map_or_else(|| Cluster::start(launch, false), Ok)?;
        let mut has_failed = false;
        let mut nodes = LiveNodes::new(|server: u32, line: &str| {
            // Only a rehearsal goes on after a failure, and the real run needs new nodes then.
            if has_failed {
                cluster.clear();
            }
            let output = cluster.exchange(server, line);
            has_failed = output.is_err();
            output
        });
        let mut played = Played::new(live, |order| nodes.order(order))?;
        let failure = nodes.failure().cloned();
        drop(nodes);
        if let Some(failure) = failure {
            // Any other failure is told as a finding.
            if !played.trace.contains(r#""e":"test""#) {
                played.remarks.push(failure.to_string());
            }
            let aftermath = Aftermath { stderr: cluster.end(), repeats: None };
            played.remarks.extend(aftermath.in_words(Some(&failure)));
        } else {
            idle = Some(cluster);
        }
        Ok(played)
    })
}
