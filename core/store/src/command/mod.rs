//! The commands `cluster`, `serve`, `client` and `restore` of `kvraft-lab`.

mod backup;
mod children;
pub(crate) mod client;
mod cluster;
mod diagnosis;
mod exit;
mod folder;
mod listen;
mod logging;
pub mod output;
mod process;
mod prompt;
mod restore;
mod room;
mod serve;
pub mod time;

use clap::Subcommand;
use exit::{Exit, Failed};
use output::say_aside;
use std::process::ExitCode;

/// The commands for real servers.
#[derive(Subcommand)]
#[non_exhaustive]
pub enum Commands {
    /// Start real servers on this machine, and stop them at Ctrl-C.
    Cluster(cluster::Arguments),
    /// Start one real server of a configuration file.
    Serve(serve::Arguments),
    /// Call real servers: put, get, append, delete, cas, list, backup, status, members, transfer.
    Client(client::Arguments),
    /// Make a new cluster from a backup, or from the folders that are left of a cluster.
    Restore(restore::Arguments),
}

impl Commands {
    /// Runs the command. For `cluster`, this program must offer `serve` as its first argument.
    pub fn run(&self) -> ExitCode {
        let outcome = process::runtime().and_then(|runtime| {
            let outcome = match self {
                Self::Cluster(arguments) => runtime.block_on(cluster::run(arguments)),
                Self::Serve(arguments) => runtime.block_on(serve::run(arguments)),
                Self::Client(arguments) => client::run(arguments, &runtime),
                Self::Restore(arguments) => restore::run(arguments),
            };
            // The lookup of a name may still be waiting.
            runtime.shutdown_background();
            outcome
        });
        // With a standard error that blocks, the exit code is all that can be said.
        let may_complain = logging::finish();
        let exit: Exit = outcome.unwrap_or_else(|Failed(exit, words)| {
            // Scripts read the outcome of a call, such as `ErrNoKey`, so it has no prefix.
            let is_of_input = matches!(exit, Exit::Usage | Exit::Unreadable);
            if may_complain {
                say_aside(&if is_of_input { format!("error: {words}") } else { words });
            }
            exit
        });
        output::finish(ExitCode::from(exit.code()))
    }
}
