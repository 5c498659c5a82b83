//! `--live` and `--scenario`: repeats what a person did in the page, or stages our scenarios, on a
//! module of Go tests or on nodes.

mod played;

use super::review::UNTOLD;
use super::{FOUND, complain, input, say, say_lines};
use kvraft_debugger::live::{FILE_MAX, Live, Scenario};
use kvraft_engine::encoding;
pub use played::{Played, Task};
use std::path::Path;
use std::process::ExitCode;

/// The live runs to make.
#[derive(clap::Args)]
#[group(id = "by-hand", multiple = false)]
pub struct Wanted {
    /// Repeat a live run of the page, also on a later build: its file or its link. Exits with 2 if
    /// an action no longer fits.
    #[arg(long, value_name = "RUN", conflicts_with = "seeds")]
    live: Option<String>,
    /// Stage a scenario on your code: split-vote, figure-7, figure-8, lost-reply, late-snapshot, or
    /// all. Exits with 2 if its situation is not reached.
    #[arg(long, value_name = "ID", value_parser = scenario, value_delimiter = ',', conflicts_with = "judges")]
    scenario: Vec<String>,
}

/// Plays a run to its end on a new cluster.
pub type Player<'a> = dyn FnMut(Live) -> Result<Played, String> + 'a;

fn scenario(id: &str) -> Result<String, String> {
    let known = if id == "all" { Ok(()) } else { Scenario::named(id).map(drop) };
    known.map(|()| id.to_owned()).map_err(|error| error.to_string())
}

impl Wanted {
    pub fn is_given(&self) -> bool {
        self.live.is_some() || !self.scenario.is_empty()
    }

    /// Stops at the first finding. The trace is of that run, or else of the first that proves
    /// nothing, or else of the last.
    pub fn run(&self, task: &Task<'_>, player: &mut Player<'_>) -> Result<ExitCode, String> {
        if let Some((given, out)) = self.live.as_ref().zip(task.out)
            && input::is_same(Path::new(given), out)
        {
            return Err(format!("{given} has the actions; give `--out` another name."));
        }
        let is_wanted =
            |one: &&Scenario| self.scenario.iter().any(|id| id == "all" || id == one.id);
        let staged = task.seeds.clone().take_while(|_| self.live.is_none()).flat_map(|seed| {
            let scenarios = Scenario::ALL.iter().filter(is_wanted);
            scenarios
                .map(move |one| Live::directed(one, seed, task.module).map_err(|e| e.to_string()))
        });
        let opened = self.live.iter().map(|given| open(given, task.module));
        let is_single = self.live.is_some()
            || task.seeds.end - task.seeds.start == 1
                && Scenario::ALL.iter().filter(is_wanted).count() == 1;
        if !task.is_json {
            say_lines(task.skip.in_words());
        }
        let mut kept: Option<(u8, String)> = None;
        for live in opened.chain(staged) {
            let run = player(live?)?;
            let code = run.report(task, is_single)?;
            if code == FOUND || kept.as_ref().is_none_or(|(worst, _)| *worst != UNTOLD) {
                kept = Some((code, run.trace));
            }
            if code == FOUND {
                break;
            }
        }
        let (code, trace) = kept.unwrap_or_default();
        if let Some(out) = task.out {
            std::fs::write(out, trace).map_err(|error| format!("{}: {error}", out.display()))?;
            if !task.is_json && code != FOUND {
                say(&format!("The trace is in {}.", out.display()));
            }
        }
        Ok(ExitCode::from(code))
    }
}

/// Reads a link, or a file with a live run or a link in it.
fn open(given: &str, module: u32) -> Result<Live, String> {
    let live = if given.contains("live=") && !Path::new(given).is_file() {
        Live::open(given, module).map_err(|error| error.to_string())?
    } else {
        let wrong = |error: &dyn std::fmt::Display| format!("{given}: {error}");
        let bytes = input::read(Path::new(given), FILE_MAX).map_err(|error| wrong(&error))?;
        let text = encoding::decode(&bytes).map_err(|error| wrong(&error))?;
        Live::open(&text, module).map_err(|error| wrong(&error))?
    };
    if let Some(other) = live.made_with() {
        complain(&format!(
            "The run was made with build {other:08x}, and this is {module:08x}. Its actions \
             follow the leader and the messages of this build."
        ));
    }
    Ok(live)
}
