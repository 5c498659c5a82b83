//! Turns what happened to a recorded run into a scenario for our own Raft.

use crate::run::entries::Entries;
use crate::run::picture::Replay;
use crate::run::record::{Role, What};
use crate::run::test_run::{Clock, TestRun};
use kvraft_engine::kv::{ClerkConfig, Command};
use kvraft_engine::raft::Config;
use kvraft_engine::types::{ClientId, NodeId, Tick};
use kvraft_sim::scenario::{Scenario, Step};
use kvraft_sim::sim::{Action, Address, Link, SERVERS_MAX, Setup, World};

/// The maximum length of the scenario in ms, and its maximum number of actions.
const TICKS_MAX: u64 = 300_000;
const ACTIONS_MAX: usize = 10_000;
/// The time after the last record, in ms, in which its effects can be seen.
const AFTERMATH: u64 = 100;

/// A scenario with the cuts, crashes, commands and election timeouts of a run, at the same times.
/// Its servers count from 1. Single messages are not lost or delayed as they were in the run. It
/// ends early after five minutes or 10,000 actions.
///
/// None if the run has no times, does not tell what the tester did, or has too many servers.
pub fn same_on_correct_raft(run: &TestRun, entries: &Entries, replay: &Replay) -> Option<Scenario> {
    let is_fault = |what: &What| matches!(what, What::Linked { .. } | What::Crashed { .. });
    let is_told = run.has_all_messages || run.records.iter().any(|record| is_fault(&record.what));
    if !is_told || run.clock == Clock::Lines || !(1..=SERVERS_MAX).contains(&run.servers) {
        return None;
    }
    let setup = setup(run.servers);
    // The run is played here, to leave out actions that would be refused: a second crash, or the
    // timeout of a server that leads.
    let mut world = World::new(setup.clone());
    let mut until = (run.records.last()?.time / 1000 + AFTERMATH).min(TICKS_MAX);
    let mut steps: Vec<Step> = Vec::new();
    let actions =
        (0..run.records.len()).filter_map(|at| Some((at, action(run, entries, replay, at)?)));
    for (count, (at, action)) in actions.enumerate() {
        let tick = run.records[at].time / 1000;
        if tick > until || count == ACTIONS_MAX {
            until = until.min(tick);
            break;
        }
        world.run_until(Tick(tick));
        world.take_events();
        let term = replay.change_at(at).and_then(|change| change.after.term);
        if is_overtaken(&world, &action, term) || world.act(&action).is_err() {
            continue;
        }
        let step = Step { lines: vec![action.to_string()], ..Step::at(Tick(tick), None) };
        match steps.last_mut() {
            Some(last) if last.trigger == step.trigger => last.lines.extend(step.lines),
            _ => steps.push(step),
        }
    }
    Some(Scenario { setup, steps, until: Some(Tick(until)), ..Scenario::default() })
}

/// Whether this is a timeout that starts a term in which the server already is, because a rival's
/// request came a little sooner here. Firing it would put the scenario a term ahead of the run.
fn is_overtaken(world: &World, action: &Action, term: Option<i64>) -> bool {
    let Action::Timeout(server) = action else { return false };
    world.node(*server).is_some_and(|node| node.raft().current_term().0.try_into().ok() == term)
}

/// A network as fast as that of the labs. The servers' own timers are slow, so that the timeouts of
/// the run come first: a tester cuts off the leader, and that must be the same server here.
fn setup(servers: u32) -> Setup {
    let raft =
        Config { election_timeout_min: 1500, election_timeout_max: 2000, ..Config::default() };
    Setup {
        servers,
        clients: 1,
        raft,
        // A tester calls `Start` once and does not wait.
        clerk: ClerkConfig { give_up_after: Some(1), ..ClerkConfig::default() },
        link: Link { delay_min: 1, delay_max: 1, ..Link::default() },
        disk: (0, 0),
        ..Setup::default()
    }
}

fn action(run: &TestRun, entries: &Entries, replay: &Replay, at: usize) -> Option<Action> {
    let ours = |id: NodeId| run.server(id.0.into()).map(|id| NodeId(id.0 - run.first + 1));
    let record = Some(&run.records[at]).filter(|record| !record.is_after_death)?;
    #[expect(clippy::wildcard_enum_match_arm, reason = "many records can show an election")]
    Some(match record.what {
        What::Crashed { server } => Action::Crash(ours(server)?),
        What::Started { server } => Action::Restart(ours(server)?),
        What::Linked { from, to, is_up } => {
            let change = if is_up { Action::Mend } else { Action::Cut };
            change(Address::Server(ours(from)?), Address::Server(ours(to)?))
        }
        What::Proposed { server, entry, .. } => Action::Submit {
            client: ClientId(1),
            command: Command::Put { key: "x".into(), value: (&*entries.get(entry).text).into() },
            first: ours(server),
        },
        _ => {
            let change = replay.change_at(at)?;
            // A server may be seen to lead before it was seen as a candidate.
            let has_won = change.becomes(Role::Leader) && change.before.term != change.after.term;
            let server = ours(change.server).filter(|_| has_won || change.becomes(Role::Candidate));
            Action::Timeout(server?)
        }
    })
}
