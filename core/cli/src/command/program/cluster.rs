//! The running copies of a program. Each is started when it is first needed, and serves all runs.

use kvraft_debugger::node::{Failure, Nodes, failure};
use std::fmt::Display;

/// The number of bytes that are kept of a node's stderr.
const TAIL: usize = 4096;

/// A running copy of the program.
pub trait Node: Send {
    fn exchange(&mut self, line: &str) -> Result<Vec<u8>, Failure>;

    /// Ends it, and returns the end of its stderr.
    fn end(&mut self) -> Tail;
}

/// Starts a copy of the program, or says why it cannot.
pub type Launcher<'a> = Box<dyn Fn() -> Result<Box<dyn Node>, String> + Send + 'a>;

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

    /// The last line that reports an uncaught error, such as `TypeError: x is undefined` of JavaScript,
    /// `KeyError: 3` of Python or `panic: boom` of Go.
    pub fn error(&self) -> Option<String> {
        let is_error = |line: &&str| {
            let name = line.split_once(": ").map_or("", |(name, _)| name);
            !name.starts_with(' ')
                && ["Error", "Exception", "panic"].iter().any(|it| name.ends_with(it))
        };
        String::from_utf8_lossy(&self.0).lines().rfind(is_error).map(str::to_owned)
    }
}

pub struct Cluster<'a> {
    launch: Launcher<'a>,
    nodes: Vec<Box<dyn Node>>,
    /// Whether a node has ended or lost count of its lines, so that the next run needs new ones.
    is_spoilt: bool,
}

impl<'a> Cluster<'a> {
    /// Starts the first node, so that a program that cannot be started is no failed test.
    pub fn start(launch: Launcher<'a>) -> Result<Self, String> {
        Ok(Self { nodes: vec![launch()?], launch, is_spoilt: false })
    }

    /// Takes note of how a run has ended.
    pub fn note(&mut self, failure: Option<&Failure>) {
        use failure::{ENDED, LONG_LINE, NO_JSON, NO_LINE, OUT_OF_STEP, WAITS};
        let codes = [ENDED, WAITS, NO_LINE, LONG_LINE, NO_JSON, OUT_OF_STEP].map(|text| text.code);
        self.is_spoilt |= failure.is_some_and(|failure| codes.contains(&failure.code));
    }

    /// Ends all nodes, and returns the end of each one's stderr. New ones are started when they are needed.
    pub fn end(&mut self) -> Vec<String> {
        self.nodes
            .drain(..)
            .map(|mut node| String::from_utf8_lossy(&node.end().0).into_owned())
            .collect()
    }
}

impl Nodes for Cluster<'_> {
    fn exchange(&mut self, server: u32, line: &str) -> Result<String, Failure> {
        if std::mem::take(&mut self.is_spoilt) {
            self.nodes.clear();
        }
        while self.nodes.len() <= server as usize {
            self.nodes.push((self.launch)().map_err(|reason| ended(&reason))?);
        }
        let output = String::from_utf8(self.nodes[server as usize].exchange(line)?);
        Ok(output.unwrap_or_else(|wrong| String::from_utf8_lossy(wrong.as_bytes()).into_owned()))
    }
}
