//! The world of nodes as a [live](crate::live) cluster: an order goes in, and lines of trace come out.

mod refusal;

mod orders;

mod begin;

use super::failure::{self, Failure};
use super::member::{self, Member};
use super::nodes::Nodes;
use super::world::NodeWorld;
use begin::{Beginning, Begun};
use refusal::{BAD_ORDER, Done, NotDone, valid};
use serde_json::json;

/// A cluster of nodes that takes orders. Its trace depends on the nodes, the seed and the timed
/// orders, and not on how `run` divides the time.
///
/// ```
/// use kvraft_debugger::node::{LiveNodes, Witnesses};
///
/// let mut cluster = LiveNodes::new(Witnesses::default());
/// cluster.order(r#"{"do":"begin","seed":7,"servers":3}"#);
/// let answer = cluster.order(r#"{"do":"run","until":2000000}"#);
/// assert!(answer.contains(r#""role":"leader""#));
/// assert!(answer.ends_with(r#"{"now":2000000}"#));
/// ```
pub struct LiveNodes<'a> {
    /// The nodes, until the run begins.
    waiting: Option<Box<dyn Nodes + 'a>>,
    running: Option<Running<'a>>,
}

struct Running<'a> {
    world: NodeWorld<'a>,
    name: &'static str,
    omits_writes: bool,
    failure: Option<Failure>,
}

impl<'a> LiveNodes<'a> {
    /// A cluster that waits for its `begin`. Calm runs come before the real one, and a node may end
    /// in them, so an `init` should start it again.
    pub fn new(nodes: impl Nodes + 'a) -> Self {
        Self { waiting: Some(Box::new(nodes)), running: None }
    }

    /// Does an order. Returns the new lines of the trace, and then a line with the time.
    pub fn order(&mut self, order: &str) -> String {
        let was_waiting = self.waiting.is_some();
        let result = if self.failure().is_some() { Ok(()) } else { self.carry_out(order) };
        let now = self.running.as_ref().map_or(0, |running| running.world.now);
        let mut last = json!({ "now": now * 1000 });
        if let Err(NotDone::Refused(code)) = result {
            last["refused"] = code.into();
        }
        let Some(running) = &mut self.running else { return last.to_string() };
        if let Err(NotDone::Failed(failure)) = result {
            running.end(failure);
        }
        let world = &mut running.world;
        if was_waiting {
            last["servers"] = world.servers.into();
            last["service"] = (!world.callers.is_empty()).into();
            last["snapshots"] = (!world.ledger.is_foreign).into();
        }
        if running.failure.is_some() {
            last["ended"] = true.into();
        }
        if running.omits_writes {
            world.trace.omit_writes();
        }
        std::mem::take(&mut world.trace.text) + &last.to_string()
    }

    /// What has ended the run.
    pub fn failure(&self) -> Option<&Failure> {
        self.running.as_ref()?.failure.as_ref()
    }

    fn carry_out(&mut self, order: &str) -> Done {
        let order = valid(member::parse(order))?;
        let order = Member::line(&order);
        let verb = valid(order.get("do").text())?;
        if verb != "begin" {
            let running = self.running.as_mut().ok_or(BAD_ORDER)?;
            return orders::carry_out(&mut running.world, &verb, order);
        }
        let beginning = Beginning::read(order)?;
        let Begun { mut world, result, omits_writes } =
            beginning.play(self.waiting.take().ok_or(BAD_ORDER)?);
        let name = beginning.name();
        let mut head = world.head(name, beginning.seed);
        head["live"] = true.into();
        world.trace.text.insert_str(0, &format!("{head}\n"));
        self.running = Some(Running { world, name, omits_writes, failure: None });
        Ok(result?)
    }
}

impl Running<'_> {
    fn end(&mut self, failure: Failure) {
        let world = &mut self.world;
        // Long delays and losses fill the network of a correct Raft, too.
        if [failure::NETWORK_FULL, failure::STORAGE_FULL, failure::RUN_TOO_LONG]
            .iter()
            .any(|limit| limit.code == failure.code)
        {
            world.trace.object(world.now, "say", &json!({ "text": failure.to_string() }));
        } else {
            world.trace_result(self.name, Some(&failure));
        }
        self.failure = Some(failure);
    }
}
