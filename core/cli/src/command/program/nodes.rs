//! A program that speaks the node protocol: a process, or a module for WASI.

use super::cluster::{Cluster, Node, ended};
use super::played::{Played, Shrunk, Trial};
use super::player::{Player, Target};
use super::process::ProcessNode;
use super::ticket::{self, Ticket};
use super::wasi_node::{self, ModuleNode};
use crate::command::skip::Skip;
use crate::command::wasi::{MODULE_MAX, Program};
use crate::command::{input, live};
use kvraft_debugger::evidence::Statement;
use kvraft_debugger::hunt::search::{Coverage, Order, Scope, Tally};
use kvraft_debugger::hunt::{Faults, Finding, Shrinker};
use kvraft_debugger::live::Live;
use kvraft_debugger::node::stages::{Check, Checked};
use kvraft_debugger::node::{AmongOurs, Hunt, LiveNodes, Nodes, OnNodes, Run, Test, failure};
use kvraft_store::time;
use std::ffi::OsString;
use std::path::Path;
use std::thread;
use std::time::Duration;

/// The usual time for one line.
const WAIT: Duration = Duration::from_secs(5);

/// Parses the value of `--wait`.
pub fn waiting_time(text: &str) -> Result<Duration, String> {
    let wait = time::or_seconds(text).and_then(time::above_zero)?;
    if wait > Duration::from_hours(24) { Err("expected at most 24h".into()) } else { Ok(wait) }
}

pub struct NodeProgram {
    words: Vec<OsString>,
    module: Option<Program>,
    wait: Duration,
    /// Whether the program is only S0.
    is_among_ours: bool,
    /// None until the survey.
    hunt: Option<Hunt>,
}

impl NodeProgram {
    /// `words` are the program and its arguments.
    pub fn new(
        words: &[OsString],
        wait: Option<Duration>,
        is_among_ours: bool,
    ) -> Result<Self, String> {
        let path = Path::new(&words[0]);
        let is_module = path.extension().is_some_and(|extension| extension == "wasm");
        let module = is_module.then(|| wasi_node::load(path)).transpose();
        let module = module.map_err(|error| format!("{}: {error}", path.display()))?;
        let wait = wait.unwrap_or(WAIT);
        Ok(Self { words: words.to_vec(), module, wait, is_among_ours, hunt: None })
    }

    pub fn hunt(&self) -> &Hunt {
        self.hunt.as_ref().expect("a hunt begins with the survey")
    }

    fn launch(&self) -> Result<Box<dyn Node>, String> {
        let name = self.words[0].display();
        if let Some(module) = &self.module {
            let words = self.words.iter().map(|word| word.display().to_string()).collect();
            let node = ModuleNode::start(module, words, self.wait);
            return Ok(Box::new(node.map_err(|stop| format!("{name}: {stop}"))?));
        }
        match ProcessNode::start(&self.words, self.wait, self.hunt.is_some()) {
            Ok(node) => Ok(Box::new(node)),
            Err(error) => Err(format!(
                "{name} cannot be started: {error}. Name it as in a shell: `./raft`, or `python3 raft.py`."
            )),
        }
    }

    fn start(&self) -> Result<NodePlayer<'_>, String> {
        Ok(NodePlayer { program: self, cluster: Cluster::start(Box::new(|| self.launch()))? })
    }

    /// The run with as few decisions as are found; none if it does not fail again.
    fn shrink(&self, ticket: &Ticket, skip: &Skip, tries: u32) -> Result<Option<Trial>, String> {
        let (test, mut player) = (named(&ticket.test)?, self.start()?);
        let mut judge = |only: Option<&[u64]>| {
            player.play(ticket.clone(), |nodes| test.replay(ticket.seed, only, nodes)).verdict(skip)
        };
        // The first violation has the shortest story, and needs fewer of the test's faults than a demand.
        let rank = |found: &Finding| (!found.is_damage && found.judged.is_none(), found.line);
        let findings = judge(ticket.decisions().as_deref())?.findings;
        let Some(goal) = findings.into_iter().min_by_key(rank) else { return Ok(None) };
        let mut shrinker = Shrinker::of(&goal, tries);
        while let Some(only) = shrinker.next_try() {
            shrinker.tell(judge(Some(&only))?.like(&goal).map(|found| found.decisions.clone()));
        }
        player.end();
        let run = player.test(ticket.with_only(Some(shrinker.best())))?;
        let Some(found) = run.verdict(skip)?.like(&goal).cloned() else { return Ok(None) };
        let decisions = [goal.decisions.len(), found.decisions.len()];
        let shrunk = Shrunk { decisions, is_minimal: shrinker.is_minimal(), steps: Vec::new() };
        let trial = Played { stderr: player.end(), ..run }.judge(skip)?;
        Ok(Some(Trial { found: Some(found), shrunk: Some(shrunk), ..trial }))
    }
}

fn named(name: &str) -> Result<&'static Test, String> {
    let test = Test::ALL.iter().find(|test| test.name == name);
    test.ok_or_else(|| {
        format!("Nodes have no test {name}; `kvraft-lab test --list` prints theirs.")
    })
}

impl Target for NodeProgram {
    /// The page knows a program by its file, which is the last one in `python3 raft.py`.
    fn hash(&self) -> u32 {
        let file = self.words.iter().map(Path::new).rfind(|path| path.is_file());
        file.and_then(|path| input::read(path, MODULE_MAX).ok()).map_or(0, |it| ticket::hash(&it))
    }

    fn jobs(&self) -> usize {
        thread::available_parallelism().map_or(1, usize::from)
    }

    fn tests(&self, wanted: &[String]) -> Result<Vec<String>, String> {
        let names = wanted.iter().map(String::as_str).chain(wanted.is_empty().then_some("raft"));
        if let Some(name) = names.clone().find(|name| Test::named(name).is_empty()) {
            let groups = Test::GROUPS.join(", ");
            return Err(format!(
                "No test is named {name:?}; expected {groups}, or a name from --list."
            ));
        }
        Ok(names.flat_map(Test::named).map(|test| test.name.to_owned()).collect())
    }

    fn player(&self) -> Result<Box<dyn Player + '_>, String> {
        Ok(Box::new(self.start()?))
    }

    fn survey(
        &mut self,
        faults: Faults,
        is_over: &dyn Fn() -> bool,
    ) -> Result<Vec<Statement>, String> {
        let hunt = self.start()?.lend(is_over, |nodes| Hunt::new(faults, nodes));
        let late = "The first runs, which have no faults, did not end in time. Give `--for` more.";
        Ok(self.hunt.insert(hunt.ok_or(late)?).remarks())
    }

    fn scope(&self, _: &Tally) -> Scope {
        self.hunt().scope()
    }

    fn examine(&self, failed: Trial, skip: &Skip, tries: Option<u32>) -> Result<Trial, String> {
        let Played { ticket, trace, failure, .. } = &failed.played;
        let is_gone = |code| [failure::WAITS.code, failure::ENDED.code].contains(&code);
        let repeats = match failure {
            Some(failure) if is_gone(failure.code) => None,
            _ => Some(self.start()?.test(ticket.clone())?.trace == *trace),
        };
        let shrunk = match tries.filter(|_| repeats != Some(false)) {
            Some(tries) => self.shrink(ticket, skip, tries)?,
            None => None,
        };
        let mut trial = shrunk.unwrap_or(failed);
        trial.played.repeats = repeats;
        Ok(trial)
    }
}

struct NodePlayer<'a> {
    program: &'a NodeProgram,
    cluster: Cluster<'a>,
}

impl NodePlayer<'_> {
    /// Lends all servers to a run, ours among them. None if the run was abandoned.
    fn lend<T>(
        &mut self,
        is_over: &dyn Fn() -> bool,
        run: impl FnOnce(&mut dyn Nodes) -> T,
    ) -> Option<T> {
        let mut is_abandoned = false;
        let mut nodes = |server, line: &str| {
            is_abandoned |= is_over();
            if is_abandoned {
                Err(ended(&"abandoned"))
            } else {
                self.cluster.exchange(server, line)
            }
        };
        let result = if self.program.is_among_ours {
            run(&mut AmongOurs::new(&mut nodes))
        } else {
            run(&mut nodes)
        };
        (!is_abandoned).then_some(result)
    }

    fn play(&mut self, ticket: Ticket, run: impl FnOnce(&mut dyn Nodes) -> Run) -> Played {
        let run = self.lend(&|| false, run).expect("it is never abandoned");
        self.finish(ticket, run)
    }

    fn finish(&mut self, ticket: Ticket, run: Run) -> Played {
        let Run { failure, trace, virtual_ms, lines, .. } = run;
        self.cluster.note(failure.as_ref());
        Played { ticket, trace, failure, virtual_ms, lines, ..Played::default() }
    }
}

impl Player for NodePlayer<'_> {
    fn test(&mut self, ticket: Ticket) -> Result<Played, String> {
        let (test, seed, only) = (named(&ticket.test)?, ticket.seed, ticket.decisions());
        Ok(self.play(ticket, |nodes| match &only {
            Some(only) => test.replay(seed, Some(only), nodes),
            None => test.run(seed, nodes),
        }))
    }

    fn hunt(
        &mut self,
        order: &Order,
        is_over: &dyn Fn() -> bool,
    ) -> Result<Option<Played>, String> {
        let hunt = self.program.hunt();
        let run = self.lend(is_over, |nodes| hunt.run_until(&order.run, order.bytes_max, nodes));
        Ok(run.map(|run| {
            let situations = hunt.situations().into_iter().map(|word| word.english.to_owned());
            let (reached, missed) =
                situations.partition(|it| run.reached.iter().any(|word| word.english == it));
            let coverage =
                Some(Coverage { requests: run.rpcs, reached, missed, ..Coverage::default() });
            Played { coverage, ..self.finish(Ticket::of_hunt(&order.run, 0), run) }
        }))
    }

    fn live(&mut self, live: Live) -> Result<live::Played, String> {
        let mut nodes = LiveNodes::new(|server: u32, line: &str| {
            let output = self.cluster.exchange(server, line);
            // Only a rehearsal goes on after a failure, and the real run needs new nodes then.
            self.cluster.note(output.as_ref().err());
            output
        });
        let mut played = live::Played::new(live, |order| nodes.order(order))?;
        let failure = nodes.failure().cloned();
        drop(nodes);
        if let Some(failure) = failure {
            played.failure = Some(failure.to_string());
            let ended = Played { failure: Some(failure), stderr: self.end(), ..Played::default() };
            played.remarks.extend(ended.details());
        }
        Ok(played)
    }

    fn check(&mut self, check: &'static Check, seed: u64, part: u64) -> Option<Checked> {
        let mut nodes = |server: u32, line: &str| {
            let output = self.cluster.exchange(server, line);
            // A hunt goes on after its rehearsal has failed, and needs new nodes then.
            self.cluster.note(output.as_ref().err());
            output
        };
        Some(check.run(seed, part, &mut nodes, ""))
    }

    fn end(&mut self) -> Vec<String> {
        self.cluster.end()
    }
}
