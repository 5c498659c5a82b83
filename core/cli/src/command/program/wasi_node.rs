//! A node that is a WebAssembly module for WASI. Its export `step` reads one line and prints one.

use super::cluster::{Node, Tail, ended};
use crate::command::input;
use crate::command::wasi::{Limits, MODULE_MAX, Process, Program, Setup, Stop};
use kvraft_debugger::node::{Failure, LINE_MAX, failure};
use std::path::Path;
use std::time::Duration;

/// About the number of instructions that the interpreter runs in a second.
const FUEL_PER_SECOND: u64 = 200_000_000;
const MEMORY_MAX: usize = 256 << 20;

pub fn load(path: &Path) -> Result<Program, String> {
    let bytes = input::read(path, MODULE_MAX).map_err(|error| error.to_string())?;
    Program::load(&bytes).map_err(|stop| stop.to_string())
}

pub struct ModuleNode {
    process: Process,
    stderr: Tail,
}

impl ModuleNode {
    pub fn start(program: &Program, arguments: Vec<String>, wait: Duration) -> Result<Self, Stop> {
        let limits = Limits {
            fuel: u64::try_from(wait.as_millis()).unwrap_or(0) * (FUEL_PER_SECOND / 1_000),
            memory: MEMORY_MAX,
            output: 2 * LINE_MAX,
        };
        let mut process =
            program.start(Setup { arguments, environment: Vec::new(), seed: 0, limits })?;
        match process.call("_initialize", &[]) {
            // A module without a runtime of its own has no such export.
            Ok(()) | Err(Stop::Invalid(_)) => Ok(Self { process, stderr: Tail::default() }),
            Err(stop) => Err(stop),
        }
    }
}

impl Node for ModuleNode {
    fn exchange(&mut self, line: &str) -> Result<Vec<u8>, Failure> {
        let result = self.process.call("step", format!("{line}\n").as_bytes());
        let [mut stdout, stderr] = self.process.take_output();
        self.stderr.add(&stderr);
        result.map_err(|stop| ended(&stop))?;
        stdout.pop_if(|last| *last == b'\n');
        if stdout.is_empty() { Err(Failure::new(failure::NO_LINE)) } else { Ok(stdout) }
    }

    fn end(&mut self) -> Tail {
        std::mem::take(&mut self.stderr)
    }
}
