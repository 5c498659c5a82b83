//! `--live` and `--scenario`: repeats what a person did in the page, or stages our scenarios, on a
//! module of Go tests or on nodes.

mod played;

use super::review::UNTOLD;
use super::{FOUND, input, say, say_aside, say_lines};
use kvraft_debugger::live::{FILE_MAX, Live, Scenario, unknown_field};
pub use played::{Played, Task};
use std::path::Path;

/// The live runs to make.
#[derive(clap::Args)]
#[group(id = "by-hand", multiple = false)]
pub struct Wanted {
    /// Repeat a live run of the page, also on a later build: its file or its link. Exits with 2 if
    /// an action no longer fits.
    #[arg(long, value_name = "RUN", conflicts_with = "seeds")]
    pub live: Option<String>,
    /// Play a scenario on your code: split-vote, figure-7, figure-8, lost-reply, late-snapshot, or
    /// all. Exits with 2 if its situation is not reached.
    #[arg(long, value_name = "ID", value_parser = scenario, value_delimiter = ',', conflicts_with = "judges")]
    pub scenario: Vec<String>,
}

/// Plays a run to its end on a new cluster.
pub type Player<'a> = dyn FnMut(Live) -> Result<Played, String> + 'a;

pub fn scenario(id: &str) -> Result<String, String> {
    let known = if id == "all" { Ok(()) } else { Scenario::named(id).map(drop) };
    known.map(|()| id.to_owned()).map_err(|error| error.to_string())
}

impl Wanted {
    /// Stops at the first finding. Returns the exit code, the number of runs, and the run whose trace
    /// is kept: that one, or else the first that proves nothing, or else the last.
    pub fn run(
        &self,
        task: &Task<'_>,
        player: &mut Player<'_>,
    ) -> Result<(u8, u64, Played), String> {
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
        if !task.is_quiet {
            say_lines(task.skip.in_words());
        }
        let (mut kept, mut runs): (Option<(u8, Played)>, _) = (None, 0);
        for live in opened.chain(staged) {
            let mut run = player(live?)?;
            runs += 1;
            let code = run.report(task, is_single)?;
            if code == FOUND || kept.as_ref().is_none_or(|(worst, _)| *worst != UNTOLD) {
                kept = Some((code, run));
            }
            if code == FOUND {
                break;
            }
        }
        let (code, kept) = kept.expect("there is a live run, or a scenario and a seed");
        if let Some(out) = task.out {
            super::source::write_trace(out, &kept.trace)?;
            if !task.is_quiet && code != FOUND {
                say(&format!("The trace is in {}.", out.display()));
            }
        }
        Ok((code, runs, kept))
    }
}

/// Reads a link, or a file with a live run or a link in it.
fn open(given: &str, module: u32) -> Result<Live, String> {
    let live = if given.contains("live=") && !Path::new(given).is_file() {
        Live::open(given, module).map_err(|error| error.to_string())?
    } else {
        let wrong = |error: &dyn std::fmt::Display| format!("{given}: {error}");
        let text = input::read_text(Path::new(given), FILE_MAX).map_err(|error| wrong(&error))?;
        if let Some(warning) = unknown_field(&text) {
            say_aside(&wrong(&warning));
        }
        Live::open(&text, module).map_err(|error| wrong(&error))?
    };
    if let Some(other) = live.made_with() {
        say_aside(&format!(
            "The run was made with build {other:08x}, and this is {module:08x}. Its actions \
             follow the leader and the messages of this build."
        ));
    }
    Ok(live)
}
