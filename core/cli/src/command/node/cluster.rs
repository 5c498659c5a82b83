//! The running copies of a program. Each is started when it is first needed, and serves all runs.

use kvraft_debugger::node::{AmongOurs, Failure, Nodes, Run, failure};
use std::fmt::Display;

/// The number of bytes that are kept of a node's stderr.
const TAIL: usize = 4096;

/// A running copy of the program.
pub trait Node {
    fn exchange(&mut self, line: &str) -> Result<Vec<u8>, Failure>;

    /// Ends it, and returns the end of its stderr.
    fn end(&mut self) -> Tail;
}

/// Starts a copy of the program, or says why it cannot.
pub type Launcher = dyn Fn() -> Result<Box<dyn Node>, String> + Sync;

pub fn ended(reason: &dyn Display) -> Failure {
    Failure::new(failure::ENDED).with("reason", reason)
}

/// The end of a stream.
#[derive(Default)]
pub struct Tail(Vec<u8>);

impl Tail {
    pub fn add(&mut self, bytes: &[u8]) {
        self.0.extend(bytes);
        self.0.drain(..self.0.len().saturating_sub(TAIL));
    }
}

pub struct Cluster<'a> {
    launch: &'a Launcher,
    nodes: Vec<Box<dyn Node>>,
    /// Whether the program is only S0.
    is_among_ours: bool,
}

impl<'a> Cluster<'a> {
    /// Starts the first node, so that a program that cannot be started is no failed test.
    pub fn start(launch: &'a Launcher, is_among_ours: bool) -> Result<Self, String> {
        Ok(Self { launch, nodes: vec![launch()?], is_among_ours })
    }

    /// Lends all servers to a run, ours among them.
    pub fn lend<T>(&mut self, run: impl FnOnce(&mut dyn Nodes) -> T) -> T {
        if self.is_among_ours { run(&mut AmongOurs::new(self)) } else { run(self) }
    }

    /// The same for one of many runs. If a node has ended or lost count of its lines, the next run
    /// gets new ones.
    pub fn play(&mut self, run: impl FnOnce(&mut dyn Nodes) -> Run) -> Run {
        use failure::{ENDED, LONG_LINE, NO_JSON, NO_LINE, OUT_OF_STEP, WAITS};
        let run = self.lend(run);
        let code = run.failure.as_ref().map(|failure| failure.code);
        if [ENDED, WAITS, NO_LINE, LONG_LINE, NO_JSON, OUT_OF_STEP]
            .iter()
            .any(|text| Some(text.code) == code)
        {
            self.clear();
        }
        run
    }

    /// Ends all nodes. New ones are started when they are needed.
    pub fn clear(&mut self) {
        self.nodes.clear();
    }

    /// Ends all nodes, and returns the end of each one's stderr.
    pub fn end(mut self) -> Vec<String> {
        self.nodes
            .iter_mut()
            .map(|node| String::from_utf8_lossy(&node.end().0).into_owned())
            .collect()
    }
}

impl Nodes for Cluster<'_> {
    fn exchange(&mut self, server: u32, line: &str) -> Result<String, Failure> {
        while self.nodes.len() <= server as usize {
            self.nodes.push((self.launch)().map_err(|reason| ended(&reason))?);
        }
        let output = String::from_utf8(self.nodes[server as usize].exchange(line)?);
        Ok(output.unwrap_or_else(|wrong| String::from_utf8_lossy(wrong.as_bytes()).into_owned()))
    }
}
