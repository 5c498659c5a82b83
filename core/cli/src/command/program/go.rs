//! A folder with a lab in Go. The tap plays it, and this program is its judge.

use crate::command::output::colour_choice;
use crate::command::tap::TAP;
use kvraft_store::output::note;
use std::env::{self, consts::EXE_SUFFIX};
use std::ffi::OsString;
use std::fs;
use std::io::{self, BufRead, BufReader, ErrorKind, IsTerminal, Read, Write};
use std::path::{Path, PathBuf};
use std::process::{ChildStdout, Command, Stdio};
use tempfile::TempDir;

/// The tap, built by the user's Go.
pub struct Tap {
    scratch: TempDir,
    command: Command,
}

impl Tap {
    /// `flags` are the tap's own, or those of `go test`.
    pub fn build(folder: &Path, flags: &[String]) -> Result<Self, String> {
        let failed = |error: io::Error| format!("The tap cannot be built: {error}.");
        let scratch = TempDir::with_prefix("kvraft-lab-").map_err(failed)?;
        let program = scratch.path().join(format!("kvraft-tap{EXE_SUFFIX}"));
        fs::write(scratch.path().join("kvraft-tap.go"), TAP).map_err(failed)?;
        let mut go = Command::new("go");
        // Without its folder in the program, Go finds it in its cache.
        go.current_dir(&scratch)
            .args(["build", "-trimpath", "-o"])
            .arg(&program)
            .arg("kvraft-tap.go");
        // These settings are meant for the lab.
        match go.env_remove("GOFLAGS").env("GOWORK", "off").stdout(io::stderr()).status() {
            Ok(status) if status.success() => {}
            Ok(_) => return Err("Go cannot build the tap. It needs Go 1.18 or later.".to_owned()),
            Err(error) if error.kind() == ErrorKind::NotFound => {
                return Err(
                    "`go` is not on the PATH. For a lab in Go, install it from https://go.dev/dl; \
                    for another language, add your program: `-- python3 raft.py`."
                        .to_owned(),
                );
            }
            Err(error) => return Err(failed(error)),
        }
        let mut command = Command::new(program);
        command.env("KVRAFT_COMMAND", env::current_exe().map_err(failed)?);
        command.arg(folder).args(["-color", colour_choice()]).args(flags);
        Ok(Self { scratch, command })
    }

    pub fn switch(&mut self, name: &str, is_on: bool) -> &mut Self {
        self.command.args(is_on.then_some(name));
        self
    }

    pub fn flag(&mut self, name: &str, value: Option<impl Into<OsString>>) -> &mut Self {
        if let Some(value) = value {
            self.command.arg(name).arg(value.into());
        }
        self
    }

    /// Lets it print, and returns its exit code.
    pub fn run(&mut self) -> Result<u8, String> {
        let output = if io::stdout().is_terminal() { Stdio::inherit() } else { Stdio::piped() };
        self.play(output, pass_on)
    }

    /// Returns its exit code and its output.
    pub fn read(&mut self) -> Result<(u8, Vec<u8>), String> {
        let mut printed = Vec::new();
        let code = self.play(Stdio::piped(), |mut pipe| _ = pipe.read_to_end(&mut printed))?;
        Ok((code, printed))
    }

    fn play(&mut self, output: Stdio, read: impl FnOnce(ChildStdout)) -> Result<u8, String> {
        // The tap gets Ctrl-C too, and then reports what it has found.
        let _ = ctrlc::set_handler(|| {});
        self.wait(output, read)
    }

    fn wait(&mut self, output: Stdio, read: impl FnOnce(ChildStdout)) -> Result<u8, String> {
        let failed = |it| format!("The tap cannot be started: {it}.");
        let mut tap = self.command.stdin(Stdio::null()).stdout(output).spawn().map_err(failed)?;
        if let Some(pipe) = tap.stdout.take() {
            read(pipe);
        }
        let status = tap.wait().map_err(failed)?;
        let code = status.code().and_then(|code| u8::try_from(code).ok());
        code.ok_or_else(|| format!("The tap has ended: {status}."))
    }

    /// Builds the lab as a module, whose file exists as long as this does.
    pub fn module(&mut self) -> Result<PathBuf, String> {
        let path = self.scratch.path().join("raft.test.wasm");
        match self.switch("-wasm", true).flag("-o", Some(&path)).wait(Stdio::null(), drop)? {
            0 if path.is_file() => Ok(path),
            0 => Err("This needs the folder of one lab, such as src/raft1.".to_owned()),
            _ => Err("The lab cannot be built as WebAssembly.".to_owned()),
        }
    }
}

/// Go ignores a full disk, and ends at a closed pipe. So the tap's lines pass through this program.
fn pass_on(pipe: ChildStdout) {
    for line in BufReader::new(pipe).split(b'\n').map_while(Result::ok) {
        note(io::stdout().write_all(&[&line[..], b"\n"].concat()));
    }
}
