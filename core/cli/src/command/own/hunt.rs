//! `kvraft-lab hunt`.

use super::hunt_report::{self, Saved};
use super::hunting::{self, Hunted, Task, faults};
use super::kept::{self, FOLDER, LIST, trace_in};
use super::schema;
use super::subject::{Opened, Refusal, Subject};
use crate::command::explore::seeds;
use crate::command::program::go::Tap;
use crate::command::program::{SECRET_VARIABLES, Target};
use crate::command::skip::Skip;
use crate::command::source::{replace, write_trace};
use clap::builder::PossibleValuesParser;
use kvraft_debugger::hunt::Faults;
use kvraft_debugger::hunt::search::{Part, Plan};
use serde_json::json;
use sha2::{Digest, Sha256};
use std::env;
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::time::Duration;

const FORGET: &str = "Delete the file to forget its findings, or give --out another folder.";

/// Fuzz your Raft: search for a run that breaks it, with faults that the course's tests do not have.
///
/// Each finding is shrunk to a few steps, and kept. The next hunt plays it first, and reports whether
/// it is fixed. If KVRAFT_SEED_SECRET is set, the seeds are derived from it.
///
/// Exits with 0 if nothing was found, 1 after a finding, 2 without a verdict, 64 for wrong arguments.
#[derive(clap::Args)]
#[command(after_help = "Examples:\n  \
    kvraft-lab hunt                        your Go lab, in or above its folder\n  \
    kvraft-lab hunt src/kvraft1 --for 5m\n  \
    kvraft-lab hunt -- python3 raft.py     a Raft in any language")]
pub struct Arguments {
    /// The time of the search, such as 90s or 5m; by default 30s. Shrinking may take as long again.
    #[arg(long = "for", value_name = "TIME", value_parser = kvraft_store::time::with_unit)]
    time: Option<Duration>,
    /// Instead, play N new seeds, or those from A to before B.
    #[arg(long, value_name = "N|A..B", value_parser = Seeds::parse)]
    seeds: Option<Seeds>,
    /// Kinds or classes of faults, such as `network,late` or `all,duplicate,-crash`.
    #[arg(long, value_name = "LIST", value_parser = faults, allow_hyphen_values = true)]
    faults: Option<Faults>,
    /// Fail if one of these parts is not written, instead of leaving it out.
    #[arg(long, value_name = "PARTS", value_delimiter = ',', value_parser = parts())]
    require: Vec<String>,
    /// Stop the search at the first visible failure.
    #[arg(long)]
    failfast: bool,
    /// The maximum number of runs for shrinking one finding; by default 1200.
    #[arg(long, value_name = "N")]
    tries: Option<u32>,
    /// The number of runs at one time; by default one for each core.
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(1..=256))]
    jobs: Option<u16>,
    /// The folder for the findings and their traces; by default kvraft-hunt.
    #[arg(long, value_name = "FOLDER")]
    out: Option<PathBuf>,
    #[command(flatten)]
    skip: Skip,
    /// Print a line of JSON for each finding, and a summary.
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    subject: Subject,
}

#[derive(Clone)]
struct Seeds {
    range: Range<u64>,
    /// Whether only their number is given.
    are_new: bool,
}

impl Seeds {
    fn parse(text: &str) -> Result<Self, String> {
        Ok(Self { range: seeds(text)?, are_new: !text.contains("..") })
    }

    fn text(&self) -> String {
        if self.are_new { self.range.end.to_string() } else { format!("{:?}", self.range) }
    }
}

/// The parts that only a Go folder can have.
const SHARD_PARTS: [&str; 3] = ["moves", "recovery", "competition"];

fn parts() -> PossibleValuesParser {
    PossibleValuesParser::new(
        Part::ALL.map(Part::name).into_iter().chain(SHARD_PARTS).chain(["all"]),
    )
}

pub fn run(arguments: &Arguments) -> ExitCode {
    let result = arguments.subject.open(&arguments.skip).and_then(|opened| match opened {
        Opened::Go(mut tap) => Ok(arguments.by_tap(&mut tap)?),
        Opened::Other(mut target) => arguments.hunt(&mut *target).map_err(Refusal::from),
    });
    arguments.subject.exit(result, arguments.json)
}

impl Arguments {
    fn continues(&self) -> bool {
        self.seeds.as_ref().is_none_or(|seeds| seeds.are_new) && matches!(secret(), Ok(None))
    }

    fn by_tap(&self, tap: &mut Tap) -> Result<u8, String> {
        tap.switch("-hunt", true).switch("-failfast", self.failfast).switch("-json", self.json);
        tap.flag("-for", self.time.map(|time| format!("{}s", time.as_secs_f64())));
        tap.flag("-seeds", self.seeds.as_ref().map(Seeds::text));
        tap.flag("-faults", self.faults.map(|faults| faults.to_string()));
        tap.flag("-require", Some(self.require.join(",")).filter(|parts| !parts.is_empty()));
        tap.flag("-tries", self.tries.map(|tries| tries.to_string()));
        tap.flag("-jobs", self.jobs.map(|jobs| jobs.to_string())).flag("-o", self.out.as_ref());
        tap.run()
    }

    fn hunt(&self, target: &mut dyn Target) -> Result<u8, String> {
        if let Some(part) = self.require.iter().find(|it| SHARD_PARTS.contains(&it.as_str())) {
            return Err(format!("--require {part}: only a Go folder can have shards"));
        }
        let folder = self.out.as_deref().unwrap_or(Path::new(FOLDER));
        let is_meant = |part: Part, name: &str| {
            name == part.name() || (name == "all" && part != Part::Service)
        };
        let required =
            Part::ALL.into_iter().filter(|part| self.require.iter().any(|it| is_meant(*part, it)));
        let plan = Plan {
            faults: self.faults.unwrap_or_default(),
            seeds: self.seeds.clone().map(|seeds| seeds.range),
            continues: self.continues(),
            code: self.subject.is_module().then(|| target.hash().to_string()),
            time: self.time,
            tries: self.tries,
            stops_at_damage: self.failfast,
            secret: secret()?,
            ..Plan::default()
        };
        let task = Task {
            plan,
            kept: kept::read(folder).map_err(|why| format!("{why} {FORGET}"))?,
            required: required.collect(),
            skip: self.skip.clone(),
            setting: format!("among ours {}", self.subject.among_ours),
            jobs: self.jobs,
            is_json: self.json,
        };
        let hunted = hunting::run(target, task)?;
        self.report(&hunted, folder).map(|()| hunted.exit_code())
    }

    /// The findings are printed even if their files cannot be written.
    fn report(&self, hunted: &Hunted, folder: &Path) -> Result<(), String> {
        let (mut files, mut saved) = (Vec::new(), Vec::new());
        for ((group, trial), (number, _)) in hunted.findings().zip(&hunted.summary.numbers) {
            let found = &group.best.found;
            let path = trace_in(
                folder,
                &format!("{number}-{}", found.code.as_ref().unwrap_or(&found.kind)),
            );
            saved.push(Saved {
                again: self.subject.replay(&path, &self.skip),
                trace: Some(path.clone()),
            });
            files.push((path, &*trial.played.trace));
        }
        let list = folder.join(LIST);
        let keep = || replace(&list, &hunted.summary.kept.to_string(), false);
        let mut written = files.drain(..).try_for_each(|(path, text)| write_trace(&path, text));
        if !saved.is_empty() {
            written =
                written.and_then(|()| keep().map_err(|why| format!("{}: {why}", list.display())));
        } else if self.continues() && hunted.search.tally().runs() > 0 {
            // A clean hunt has its verdict in a read-only folder, too.
            let _ = keep();
        }
        let (mut wrong_steps, mut places) = (Vec::new(), Vec::new());
        for (note, runs, trace, cause) in hunted.sums.notes.wrong_steps() {
            let (code, text) = (note.headline.code, note.headline.sentence.to_string());
            let path = trace_in(folder, &format!("wrong-step-{code}"));
            let name = path.display().to_string();
            places.push(format!("A trace with the deviation `{code}` is in {name}."));
            let mut step =
                json!({ "code": code, "text": text, "at": note.at, "hits": runs, "trace": name });
            if let Some(report) = hunted.report_of(cause) {
                step["report"] = report.into();
            }
            wrong_steps.push(step);
            files.push((path, trace));
        }
        written = written
            .and_then(|()| files.iter().try_for_each(|(path, text)| write_trace(path, text)));
        if self.json {
            schema::print_hunt(hunted, &self.subject.name(), &saved, &wrong_steps);
        } else {
            hunt_report::print(hunted, &saved, &places, Some(folder));
        }
        written
    }
}

type SecretSeeds = Box<dyn Fn(u64) -> u64 + Send>;

/// The earlier variable is refused, because a class would otherwise be graded with public seeds.
fn secret() -> Result<Option<SecretSeeds>, String> {
    let [name, earlier] = SECRET_VARIABLES;
    let read = |name| env::var_os(name).filter(|text| !text.is_empty());
    match read(name) {
        Some(secret) => Ok(Some(Box::new(move |number| {
            let hash = Sha256::digest(format!("{number} {}", secret.display()));
            u64::from_le_bytes(*hash.first_chunk().expect("it has 32 bytes"))
        }))),
        None if read(earlier).is_some() => {
            Err(format!("{earlier} is no longer read. Rename it to {name}, or unset it."))
        }
        None => Ok(None),
    }
}
