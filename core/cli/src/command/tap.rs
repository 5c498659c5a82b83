//! `kvraft-lab tap`: the tap as one file of Go.

use super::{say_verbatim, unreadable};
use std::fs;
use std::path::PathBuf;
use std::process::ExitCode;

/// Joined by `tap/join.rs`.
pub const TAP: &str = include_str!(concat!(env!("OUT_DIR"), "/kvraft-tap.go"));

/// Print the tap, which traces the Go tests of your 6.824 or 6.5840 lab.
///
/// `kvraft-lab hunt` and `test` start it by themselves. For a machine that has only Go, or to build a
/// `.wasm` file, run `kvraft-lab tap > kvraft-tap.go`, then `go run kvraft-tap.go -help`.
///
/// Exits with 65 if the file of `--out` cannot be written.
#[derive(clap::Args)]
#[command(after_help = "Example:\n  kvraft-lab tap --out kvraft-tap.go")]
pub struct Arguments {
    /// Write it to this file. Use this in Windows PowerShell, whose `>` writes UTF-16, which Go
    /// cannot read.
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
}

/// Prints or writes the file.
pub fn run(arguments: &Arguments) -> ExitCode {
    match &arguments.out {
        None => say_verbatim(TAP),
        Some(path) => {
            if let Err(error) = fs::write(path, TAP) {
                return unreadable(&format!("{}: {error}", path.display()));
            }
        }
    }
    ExitCode::SUCCESS
}
