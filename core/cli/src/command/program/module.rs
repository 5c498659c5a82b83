//! A module of tests that the tap has built, and one run of it.
//! `www/src/own-raft/sandbox/inside/test-run.ts` writes the same trace, to the byte.

use super::module_shrink;
use super::played::{Played, Trial};
use super::player::{Player, Target};
use super::ticket::{self, Ticket};
use crate::command::skip::Skip;
use crate::command::wasi::{Limits, LiveModule, MODULE_MAX, Program, Setup, Stop, panic_lines};
use crate::command::{input, live};
use kvraft_debugger::evidence::{self, Statement};
use kvraft_debugger::hunt::Faults;
use kvraft_debugger::hunt::search::{Order, Scope, Tally};
use kvraft_debugger::live::Live;
use serde_json::Value;
use std::path::Path;
use std::thread;

/// The usual limit of a run, in millions of instructions.
pub const FUEL: u32 = 200_000;
const MEMORY_MAX: usize = 1 << 30;
const OUTPUT_MAX: usize = 128 << 20;
/// Each run may use all the memory that a module is allowed.
const JOBS_MAX: usize = 4;

pub struct Module {
    program: Program,
    hash: u32,
    /// The names of the tests, in the order of the source.
    pub tests: Vec<String>,
    has_hunt: bool,
    /// For a ticket of the hunt that is played as a test; none for the module's own choice.
    pub faults: Option<Faults>,
    limits: Limits,
}

impl Module {
    /// None for a module that the tap has not built.
    pub fn open(path: &Path, fuel: u32) -> Result<Option<Self>, String> {
        let bytes = input::read(path, MODULE_MAX).map_err(|error| error.to_string())?;
        let program = Program::load(&bytes).map_err(|stop| stop.to_string())?;
        let Some(section) = program.section("kvraft-tap") else { return Ok(None) };
        let section: Value = serde_json::from_slice(section).unwrap_or_default();
        let names = section["tests"].as_array().into_iter().flatten().filter_map(Value::as_str);
        let tests: Vec<String> =
            names.filter(|name| ticket::is_test(name)).map(str::to_owned).collect();
        let has_hunt = section["hunt"] == true;
        if section["version"] != 1 || tests.is_empty() && !has_hunt {
            return Err(Self::UNKNOWN.to_owned());
        }
        let limits =
            Limits { fuel: u64::from(fuel) * 1_000_000, memory: MEMORY_MAX, output: OUTPUT_MAX };
        Ok(Some(Self {
            program,
            hash: ticket::hash(&bytes),
            tests,
            has_hunt,
            faults: None,
            limits,
        }))
    }

    pub const UNKNOWN: &str = "The `.wasm` build has no list of tests that this version can read. \
        Build it with `go run kvraft-tap.go -wasm`.";

    pub fn require_hunt(&self) -> Result<(), String> {
        let lacks = "The `.wasm` build has no hunt. Get the tap again with `kvraft-lab tap > kvraft-tap.go`, \
            and rebuild with `go run kvraft-tap.go -wasm`.";
        if self.has_hunt { Ok(()) } else { Err(lacks.to_owned()) }
    }

    /// None if the run was abandoned.
    fn run(
        &self,
        ticket: Ticket,
        faults: Option<Faults>,
        bytes_max: Option<usize>,
        is_over: &dyn Fn() -> bool,
    ) -> Result<Option<Played>, String> {
        let Ticket { test, seed, only, .. } = &ticket;
        let limits =
            Limits { output: bytes_max.unwrap_or(OUTPUT_MAX).min(OUTPUT_MAX), ..self.limits };
        let setup = Setup::of_test(test, *seed, only.as_deref(), faults, limits);
        let mut process = self.program.start(setup).map_err(|stop| stop.to_string())?;
        let Some(ended) = process.call_until("_start", &[], is_over) else { return Ok(None) };
        let stop = ended.err().unwrap_or(Stop::Exited(0));
        if matches!(stop, Stop::Invalid(_)) {
            return Err(stop.to_string());
        }
        let [output, errors] = process.take_output();
        drop(process);
        let stopped = Some(format!("{stop} {}", advice(&stop)));
        let mut played = Played { ticket, stopped, ..Played::default() };
        let Some(rest) = output.strip_prefix(b"{") else { return Ok(Some(played)) };
        played.trace =
            format!("{{\"wasm\":\"{}\",{}", played.ticket, String::from_utf8_lossy(rest));
        if played.trace.lines().rev().any(is_result) {
            played.stopped = None;
        } else if let Stop::Exited(_) = stop
            && let Some(lines) = panic_lines(&String::from_utf8_lossy(&errors))
        {
            played.trace += &lines;
            played.stopped = None;
        }
        Ok(Some(played))
    }

    fn run_test(&self, ticket: Ticket, bytes_max: Option<usize>) -> Result<Played, String> {
        Ok(self.run(ticket, self.faults, bytes_max, &|| false)?.expect("it is never abandoned"))
    }
}

fn is_result(line: &str) -> bool {
    serde_json::from_str::<Value>(line).is_ok_and(|line| line["e"] == "test")
}

fn advice(stop: &Stop) -> &'static str {
    match stop {
        Stop::Fuel(_) => "If the test is only long, raise `--fuel`.",
        Stop::Memory(_) => "Look for a list or goroutines that grow without end.",
        Stop::Output(_) => "Switch your debug prints off.",
        Stop::Files => "Print to the standard output instead.",
        Stop::Invalid(_) | Stop::Exited(_) | Stop::Trapped(_) => "The test has no result.",
    }
}

impl Target for Module {
    fn hash(&self) -> u32 {
        self.hash
    }

    fn jobs(&self) -> usize {
        thread::available_parallelism().map_or(1, usize::from).min(JOBS_MAX)
    }

    fn tests(&self, wanted: &[String]) -> Result<Vec<String>, String> {
        if self.tests.is_empty() {
            return Err("The `.wasm` build has no tests; run `kvraft-lab hunt` on it.".to_owned());
        }
        let fits = |name: &String, part: &String| {
            if self.tests.contains(part) { name == part } else { name.contains(part) }
        };
        if let Some(part) =
            wanted.iter().find(|part| !self.tests.iter().any(|name| fits(name, part)))
        {
            let known = self.tests.join(", ");
            return Err(format!(
                "No test has {part:?} in its name; the `.wasm` build has {known}."
            ));
        }
        let mut tests = self.tests.clone();
        tests.retain(|name| wanted.is_empty() || wanted.iter().any(|part| fits(name, part)));
        Ok(tests)
    }

    fn player(&self) -> Result<Box<dyn Player + '_>, String> {
        Ok(Box::new(self))
    }

    /// A module surveys itself before each run.
    fn survey(&mut self, _: Faults, _: &dyn Fn() -> bool) -> Result<Vec<Statement>, String> {
        self.require_hunt().map(|()| Vec::new())
    }

    fn scope(&self, tally: &Tally) -> Scope {
        Scope::of_module(tally)
    }

    fn examine(&self, failed: Trial, skip: &Skip, tries: Option<u32>) -> Result<Trial, String> {
        let Some(tries) = tries.filter(|_| failed.has_failed()) else { return Ok(failed) };
        module_shrink::shrink(failed, tries, |ticket, most| {
            self.run_test(ticket, most)?.judge(skip)
        })
    }
}

impl Player for &Module {
    fn test(&mut self, ticket: Ticket) -> Result<Played, String> {
        self.run_test(ticket, None)
    }

    fn hunt(
        &mut self,
        order: &Order,
        is_over: &dyn Fn() -> bool,
    ) -> Result<Option<Played>, String> {
        // The page repeats a reported run from its ticket alone, to the byte.
        let faults = Some(order.run.faults).filter(|faults| *faults != Faults::default());
        let bytes_max = order.bytes_max.filter(|_| !order.is_final);
        let played =
            self.run(Ticket::of_hunt(&order.run, self.hash), faults, bytes_max, is_over)?;
        Ok(played.map(|played| {
            let run = evidence::read(&played.trace).ok().and_then(|it| it.runs.into_iter().next());
            let is_passed = run.and_then(|run| run.result).is_some_and(|result| result.is_passed);
            Played { is_given_up: !is_passed, ..played }
        }))
    }

    fn live(&mut self, live: Live) -> Result<live::Played, String> {
        let mut module = LiveModule::open(&self.program, self.limits)?;
        let mut played = live::Played::new(live, |order| module.order(order))?;
        played.remarks.extend(module.stop().map(ToString::to_string));
        Ok(played)
    }

    fn end(&mut self) -> Vec<String> {
        Vec::new()
    }
}
