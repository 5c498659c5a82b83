//! The arguments that name a program, and the ways in which `hunt`, `test` and `replay` can end.

use crate::command::program::go::Tap;
use crate::command::program::{FUEL, Module, NodeProgram, Target, waiting_time};
use crate::command::review::UNTOLD;
use crate::command::skip::Skip;
use crate::command::{USAGE, complain, say};
use clap::value_parser;
use serde_json::json;
use std::ffi::{OsStr, OsString};
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::time::Duration;

pub const GO: &str = "For a Go folder";
pub const NODE: &str = "For a program";
const MODULE: &str = "For a .wasm build";

#[derive(clap::Args)]
pub struct Subject {
    /// A folder with your Go lab, or above it; by default the current one. Or a `.wasm` build.
    #[arg(conflicts_with = "program")]
    target: Option<PathBuf>,
    /// Instead, your Raft in any language, such as `-- python3 raft.py`; see `kvraft-lab node --help`.
    #[arg(last = true)]
    program: Vec<OsString>,
    /// Your fields for lock, term, vote, role, log, last, base, commit, applied, next and match.
    #[arg(long, value_name = "NAME=FIELD,…", help_heading = GO)]
    vars: Option<String>,
    /// A flag for `go test` or the tap, such as `--go-flag=-race`. May be repeated.
    #[arg(long, value_name = "FLAG", allow_hyphen_values = true, help_heading = GO)]
    go_flag: Vec<String>,
    /// Run your program only as S0, and our Raft as all other servers.
    #[arg(long, help_heading = NODE)]
    pub among_ours: bool,
    /// How long to wait for each line of your program; by default 5s. The first line may take six
    /// times as long. A plain number is in seconds.
    #[arg(long, value_name = "TIME", value_parser = waiting_time, help_heading = NODE)]
    wait: Option<Duration>,
    /// Stop a run after about this many million instructions; by default 200000.
    #[arg(long, value_name = "MILLIONS", value_parser = value_parser!(u32).range(1..), help_heading = MODULE)]
    fuel: Option<u32>,
}

pub enum Opened {
    Go(Box<Tap>),
    Other(Box<dyn Target>),
}

pub enum Refusal {
    Usage(String),
    /// The program cannot be run, or a file cannot be used.
    NoVerdict(String),
}

impl From<String> for Refusal {
    fn from(why: String) -> Self {
        Self::NoVerdict(why)
    }
}

impl Subject {
    pub fn is_given(&self) -> bool {
        self.target.is_some() || !self.program.is_empty()
    }

    /// Whether it is one file. A program may read any others.
    pub fn is_module(&self) -> bool {
        self.program.is_empty() && !self.is_folder()
    }

    pub fn is_folder(&self) -> bool {
        self.program.is_empty() && self.path().is_dir()
    }

    pub fn path(&self) -> &Path {
        self.target.as_deref().unwrap_or(Path::new("."))
    }

    pub fn name(&self) -> String {
        let words: Vec<_> = self.program.iter().map(quoted).collect();
        if words.is_empty() { self.path().display().to_string() } else { words.join(" ") }
    }

    /// The command that plays the run of a trace again.
    pub fn replay(&self, trace: &Path, skip: &Skip) -> String {
        let company = if self.among_ours { " --among-ours" } else { "" };
        let target = if self.program.is_empty() {
            quoted(self.path())
        } else {
            format!("-- {}", self.name())
        };
        format!("kvraft-lab replay {}{company}{} {target}", quoted(trace), skip.flag())
    }

    pub fn open(&self, skip: &Skip) -> Result<Opened, Refusal> {
        let path = self.path();
        if !self.program.is_empty() {
            return self.node(&self.program);
        } else if path.is_dir() {
            self.allow_only(GO)?;
            let mut tap = Box::new(Tap::build(path, &self.go_flag)?);
            let skipped = Some(skip.ids().join(",")).filter(|ids| !ids.is_empty());
            tap.flag("-vars", self.vars.as_ref()).flag("-skip-checker", skipped);
            return Ok(Opened::Go(tap));
        } else if path.extension().is_none_or(|extension| extension != "wasm") {
            return Err(Refusal::Usage(format!(
                "{} is neither a folder nor a .wasm build. A program goes after `--`, as in \
                 `-- python3 raft.py`.",
                path.display()
            )));
        }
        match self.module(path)? {
            Some(module) => self.allow_only(MODULE).map(|()| Opened::Other(Box::new(module))),
            None => self.node(&[path.into()]),
        }
    }

    /// The same for a run that only a module or a node can play. A folder is built as a module.
    pub fn open_exact(&self, skip: &Skip) -> Result<Box<dyn Target>, Refusal> {
        match self.open(skip)? {
            Opened::Other(target) => Ok(target),
            Opened::Go(mut tap) => {
                Ok(Box::new(self.module(&tap.module()?)?.ok_or(Module::UNKNOWN.to_owned())?))
            }
        }
    }

    fn module(&self, path: &Path) -> Result<Option<Module>, String> {
        Module::open(path, self.fuel.unwrap_or(FUEL))
            .map_err(|why| format!("{}: {why}", path.display()))
    }

    fn node(&self, words: &[OsString]) -> Result<Opened, Refusal> {
        self.allow_only(NODE)?;
        let program = NodeProgram::new(words, self.wait, self.among_ours)?;
        Ok(Opened::Other(Box::new(program)))
    }

    /// Refuses the flags that would have no effect.
    fn allow_only(&self, own: &str) -> Result<(), Refusal> {
        let flags = [
            ("--vars", self.vars.is_some(), GO),
            ("--go-flag", !self.go_flag.is_empty(), GO),
            ("--among-ours", self.among_ours, NODE),
            ("--wait", self.wait.is_some(), NODE),
            ("--fuel", self.fuel.is_some(), MODULE),
        ];
        match flags.into_iter().find(|(_, is_given, kind)| *is_given && *kind != own) {
            Some((flag, _, kind)) => Err(self.unfit(flag, kind)),
            None => Ok(()),
        }
    }

    /// `kind` is the heading of the targets that the flag is for.
    pub fn unfit(&self, flag: &str, kind: &str) -> Refusal {
        let needed = match kind {
            GO => "a folder with a Go lab",
            NODE => "a program: add `-- PROGRAM`, as in `-- node raft.mjs`",
            _ => "a .wasm build",
        };
        Refusal::Usage(format!("{flag} does not apply to `{}`. It needs {needed}.", self.name()))
    }

    /// Even a refusal ends with a summary, so that a script always has one.
    pub fn exit(&self, result: Result<u8, Refusal>, is_json: bool) -> ExitCode {
        let (code, why) = match result {
            Ok(code) => return code.into(),
            Err(Refusal::Usage(why)) => (USAGE, why),
            Err(Refusal::NoVerdict(why)) => (UNTOLD, why),
        };
        complain(&why);
        if is_json {
            let summary = json!({ "type": "summary", "target": self.name(), "verdict": "none", "error": why });
            say(&summary.to_string());
        }
        code.into()
    }
}

/// A word for a shell.
pub fn quoted(word: impl AsRef<OsStr>) -> String {
    let word = word.as_ref().to_string_lossy().replace(std::path::MAIN_SEPARATOR, "/");
    shlex::try_quote(&word).unwrap_or_default().into_owned()
}
