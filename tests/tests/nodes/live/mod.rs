//! Live runs on nodes: the cluster's orders, their driver, the scenarios, and the command.

mod actions;
mod command;
mod orders;
mod replay;
mod scenarios;

use kvraft_core::live::Live;
use kvraft_core::node::{Failure, LiveNodes, Nodes, Witnesses};
use kvraft_core::raft::{BugId, BugSet};
use kvraft_debugger::evidence::GrowingRun;
use serde_json::Value;

/// A driver with its cluster and its run.
struct Desk {
    live: Live,
    cluster: LiveNodes<'static>,
    run: GrowingRun,
}

impl Desk {
    /// Plays up to the driver's goal.
    fn new(live: Live, nodes: impl Nodes + 'static) -> Self {
        let mut desk = Self { live, cluster: LiveNodes::new(nodes), run: GrowingRun::new() };
        desk.pump();
        desk
    }

    /// Five of our servers that have a leader.
    fn settled(seed: u64) -> Self {
        let mut desk = Self::new(Live::new(seed, 5, 1).expect("it is valid"), Witnesses::default());
        desk.wait(2000);
        desk
    }

    fn pump(&mut self) {
        self.live.pump(&mut self.run, |order| self.cluster.order(order)).expect("it answers");
    }

    fn wait(&mut self, ms: u64) {
        self.live.run_until(self.live.now() + ms);
        self.pump();
    }

    fn act(&mut self, line: &str) {
        assert_eq!(self.refusal(line), None, "{line}");
    }

    /// The code with which the driver or the cluster refuses a line.
    fn refusal(&mut self, line: &str) -> Option<&'static str> {
        if let Err(error) = self.live.act(line, &self.run) {
            assert!(!error.to_string().contains('{'), "{error}");
            return Some(error.statement.code);
        }
        self.pump();
        self.live.actions().last()?.refusal.as_ref().map(|refusal| refusal.code)
    }

    fn lines(&self, event: &str) -> Vec<Value> {
        lines(&self.run.text(), event)
    }

    /// The server that was last seen to lead.
    fn leader(&self) -> u64 {
        let leads = self.lines("state").into_iter().rfind(|line| line["role"] == "leader");
        leads.and_then(|line| line["s"].as_u64()).expect("one has led")
    }

    /// Gives the leader a command, and returns the number of a request that carries it.
    fn send(&mut self, line: &str) -> u64 {
        self.act(line);
        self.lines("send").last().and_then(|line| line["m"].as_u64()).expect("it sends at once")
    }
}

/// The lines of a kind in a trace.
fn lines(trace: &str, event: &str) -> Vec<Value> {
    let such = trace.lines().filter(|line| line.contains(&format!(r#""e":"{event}""#)));
    such.map(|line| serde_json::from_str(line).expect("it is JSON")).collect()
}

/// Our servers with bugs, and with timers that take a percentage of their usual time.
fn witnesses(bugs: &[BugId], percent: u64) -> impl Nodes + use<> {
    let mut nodes = Witnesses::new(BugSet::of(bugs.iter().copied()));
    move |server: u32, line: &str| -> Result<String, Failure> {
        if percent == 100 {
            return nodes.exchange(server, line);
        }
        let scaled = |line: &str, member: &str, scale: &dyn Fn(u64) -> u64| {
            let mut line: Value = serde_json::from_str(line).expect("it is JSON");
            if let Some(time) = line[member].as_u64() {
                line[member] = scale(time).into();
            }
            line.to_string()
        };
        let output = nodes.exchange(server, &scaled(line, "now", &|now| now * 100 / percent))?;
        Ok(scaled(&output, "timer", &|timer| (timer * percent).div_ceil(100)))
    }
}
