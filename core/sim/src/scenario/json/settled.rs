//! Finds the times of the steps that wait until the step before has had its effect.
//!
//! It plays the scenario in advance. An effect is a change of a log, a store or the leader, or a call that
//! returns. A step is taken at the last effect after which all servers agree and no call waits, or none
//! follows for [`QUIET`] ticks. Stored stories depend on this rule, so it must not change.

use super::error::Problem;
use crate::console;
use crate::scenario::{Scenario, Step, Trigger};
use crate::sim::{Action, Event, Node, Status, World};
use kvraft_engine::raft;
use kvraft_engine::types::{NodeId, Tick};

/// Long enough for an election that needs three rounds of a story's timeouts.
const QUIET: u64 = 6_000;
/// The same while a call waits, unless a later step has a `timeout`. It is two rounds of the long timeouts
/// that a story with `timeout` has.
const QUIET_IN_CALL: u64 = 20_000;
/// The least, while a leader reaches a majority and no call waits. A server that cannot hear that leader
/// would soon start an election, which is no effect of the step.
const QUIET_IF_LED: u64 = 500;
/// Votes count only so soon after a step, because a minority votes for ever.
const VOTING: u64 = 100;
/// Effects that still occur after this many ticks do not end, as with a workload.
const ENDLESS: u64 = 30_000;
/// Then the next step is taken after this many, or, without a workload, when the servers first agreed.
const GLANCE: u64 = 3_000;
/// The most events for one scenario. A line of five servers needs about 2,000.
const EVENTS_MAX: u64 = 5_000_000;

/// The scenario has needed too many events before the step at this position.
pub(super) struct TooLong(pub usize);

/// The position of the first step with a line that is impossible when its turn comes, and the reason.
pub(super) type Impossible = Option<(usize, Problem)>;

/// Gives each step a fixed time. Without an end, the scenario ends at its last step. It must have no
/// conditions and no rules.
pub(super) fn fix_times(scenario: &mut Scenario, waits: &[bool]) -> Result<Impossible, TooLong> {
    let world = World::new(scenario.setup.clone());
    let mut play = Play { world, taken: 0, events_left: EVENTS_MAX, has_work: false };
    // `play` looks ahead without a clone, whose cost would grow with the store. If it has gone too far,
    // it starts again from `behind`, which first repeats the steps that it has missed.
    let (mut behind, mut repeated) = (play.clone(), 0);
    let (mut impossible, mut has_acted, mut slide) = (None, false, None);
    let is_timeout =
        |line: &String| matches!(console::parse(line, Some(NodeId(1))), Ok(Action::Timeout(_)));
    let last_timeout = scenario.steps.iter().rposition(|step| step.lines.iter().any(is_timeout));
    for (at, &waits) in waits.iter().enumerate() {
        let (earlier, [step, ..]) = scenario.steps.split_at_mut(at) else { break };
        let (mut tick, mut after) = (play.world.now(), None);
        if let Trigger::At { tick: wanted, after: place } = step.trigger {
            (tick, after) = (tick.max(wanted), place);
        } else if waits && std::mem::take(&mut has_acted) {
            let in_call = if last_timeout < Some(at) { QUIET_IN_CALL } else { QUIET };
            tick = play.last_effect(in_call).ok_or(TooLong(at))?;
        }
        tick = tick.plus(std::mem::take(&mut step.wait));
        // A slide shows the end of its tick, and must not show the next action.
        if step.trigger == Trigger::Then && slide == Some(tick) && !step.lines.is_empty() {
            tick = tick.plus(1);
        }
        step.trigger = Trigger::At { tick, after };
        if tick < play.world.now() {
            for missed in &earlier[std::mem::replace(&mut repeated, at)..] {
                // Its result is known already.
                _ = behind.take(missed).ok_or(TooLong(at))?;
            }
            play = Play { events_left: play.events_left, ..behind.clone() };
        }
        let problem = play.take(step).ok_or(TooLong(at))?.err();
        impossible = impossible.or(problem.map(|problem| (at, problem)));
        has_acted |= !step.lines.is_empty();
        if !step.say.is_empty() {
            slide = Some(tick);
        }
    }
    scenario.until.get_or_insert(play.world.now());
    scenario.steps.retain(|Step { lines, say, .. }| !lines.is_empty() || !say.is_empty());
    Ok(impossible)
}

/// Its methods return none when the events are used up.
#[derive(Clone)]
struct Play {
    world: World,
    /// The number of things that the world has done at its present tick.
    taken: u64,
    events_left: u64,
    has_work: bool,
}

impl Play {
    /// Goes to the time of a step, and does all its lines. The error is that of the first impossible one.
    fn take(&mut self, step: &Step) -> Option<Result<(), Problem>> {
        if let Trigger::At { tick, after } = step.trigger {
            self.go_to(tick, after)?;
        }
        let mut result = Ok(());
        for line in &step.lines {
            result = result.and(self.act(line));
        }
        Some(result)
    }

    fn act(&mut self, line: &str) -> Result<(), Problem> {
        let action = console::parse(line, self.world.leader()).map_err(Problem::Line)?;
        self.has_work |= matches!(action, Action::Work { .. });
        self.world.act(&action).map(drop).map_err(Problem::Action)
    }

    fn go_to(&mut self, tick: Tick, after: Option<u64>) -> Option<()> {
        let has_arrived =
            |play: &Self| play.world.now() == tick && after.is_some_and(|it| it <= play.taken);
        while let Some(due) = self.world.next_due().filter(|&due| due <= tick) {
            self.pass_time_until(due);
            if has_arrived(self) {
                break;
            }
            self.step()?;
        }
        self.pass_time_until(tick);
        Some(())
    }

    /// Afterwards the world has only the events of this step.
    fn step(&mut self) -> Option<()> {
        self.world.clear_events();
        self.world.step();
        self.taken += 1;
        self.events_left = self.events_left.checked_sub(self.world.events().len().max(1) as u64)?;
        Some(())
    }

    fn pass_time_until(&mut self, tick: Tick) {
        if self.world.now() < tick {
            self.world.pass_time_until(tick);
            self.taken = 0;
        }
    }

    /// Plays on until the tick of the last effect is known. The world may then be past that tick.
    fn last_effect(&mut self, quiet_in_call: u64) -> Option<Tick> {
        let start = self.world.now();
        let (mut last, mut unsaved, mut agreed) = (start, Vec::new(), None);
        let quiet = |world: &World| {
            if has_calls(world) { quiet_in_call } else { quiet_if_led(world).unwrap_or(QUIET) }
        };
        let is_soon = |world: &World, last: Tick, due: Tick| {
            due <= last.plus(QUIET_IF_LED) || due <= last.plus(quiet(world))
        };
        while let Some(due) = self.world.next_due().filter(|&due| is_soon(&self.world, last, due)) {
            self.pass_time_until(due);
            self.step()?;
            let ahead = &self.world;
            for event in ahead.events() {
                if is_effect(event, &mut unsaved)
                    || is_vote(event) && ahead.now() <= start.plus(VOTING)
                {
                    last = ahead.now();
                }
            }
            // What a lossy network causes later is no effect of this step.
            if last == ahead.now() && start < last && do_servers_agree(ahead) {
                if !has_calls(ahead) {
                    break;
                }
                agreed.get_or_insert(last);
            }
            if last.since(start) > ENDLESS {
                // A server that forgets duplicates executes each retry of a call whose reply is lost.
                return Some(agreed.filter(|_| !self.has_work).unwrap_or(start.plus(GLANCE)));
            }
        }
        Some(last)
    }
}

fn is_vote(event: &Event) -> bool {
    use raft::Event::{VoteGranted, VoteRefused};
    matches!(event, Event::Raft { event: VoteGranted { .. } | VoteRefused { .. }, .. })
}

fn has_calls(world: &World) -> bool {
    !world.clients().iter().all(|client| client.is_done(world.now()))
}

/// Also on their term, so that no election is under way.
fn do_servers_agree(world: &World) -> bool {
    let Some(leader) = world.leader().and_then(|id| world.node(id)) else { return false };
    let has_its_term = |node: &Node| node.raft().current_term() == leader.raft().current_term();
    world.digests_agree() && world.nodes().iter().all(has_its_term)
}

/// None unless a leader reaches a majority.
fn quiet_if_led(world: &World) -> Option<u64> {
    let id = world.leader()?;
    let is_cut = |from: NodeId, to: NodeId| world.network().is_cut(from.into(), to.into());
    let running = (1..).map(NodeId).zip(world.nodes()).filter(|(_, it)| it.status() == Status::Up);
    let reached: Vec<NodeId> =
        running.map(|(it, _)| it).filter(|&it| !is_cut(id, it) && !is_cut(it, id)).collect();
    let raft = world.node(id)?.raft();
    raft.membership().is_majority(&reached).then(|| raft.config().election_timeout_min / 2)
}

/// `unsaved` has the servers whose new entries are not yet on their disks. Terms do not count, because a
/// server that is cut off raises its term for ever.
#[expect(
    clippy::wildcard_enum_match_arm,
    reason = "a new kind of event must not change stored stories"
)]
fn is_effect(event: &Event, unsaved: &mut Vec<NodeId>) -> bool {
    use raft::Event::{Appended, BecameLeader, Committed, Compacted, SteppedDown, Truncated};
    match event {
        Event::Raft { server, event: Appended { .. } } => {
            unsaved.push(*server);
            true
        }
        Event::Persisted { server, .. } => {
            let before = unsaved.len();
            unsaved.retain(|it| it != server);
            unsaved.len() < before
        }
        Event::Raft { event, .. } => matches!(
            event,
            BecameLeader { .. }
                | SteppedDown { was_leader: true, .. }
                | Truncated { .. }
                | Committed { .. }
                | Compacted { .. }
        ),
        Event::Restored { .. } | Event::Returned { .. } | Event::Crashed { .. } => true,
        _ => false,
    }
}
