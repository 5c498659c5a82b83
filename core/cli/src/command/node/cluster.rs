//! The running copies of a program. Each is started when it is first needed, and serves all runs.

use kvraft_core::node::{Failure, Nodes, failure};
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
pub type Launcher = dyn Fn() -> Result<Box<dyn Node>, String>;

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
}

impl<'a> Cluster<'a> {
    /// Starts the first node, so that a program that cannot be started is no failed test.
    pub fn start(launch: &'a Launcher) -> Result<Self, String> {
        Ok(Self { launch, nodes: vec![launch()?] })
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
        Ok(String::from_utf8_lossy(&self.nodes[server as usize].exchange(line)?).into_owned())
    }
}
