//! The real servers of the last release, for `tests/tests/servers/upgrade.rs`. Its whole command
//! would also compile that release's simulator and debugger.

use clap::Parser;
use std::process::ExitCode;

#[derive(Parser)]
struct Arguments {
    #[command(subcommand)]
    command: last_store::Commands,
}

fn main() -> ExitCode {
    Arguments::parse().command.run()
}
