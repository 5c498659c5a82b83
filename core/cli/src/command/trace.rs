//! `kvraft-lab trace`: writes a run for other tools.

use super::run::{name_of_run, open_run};
use super::{printable, unreadable};
use kvraft_sim::export::{Export, Format};
use kvraft_sim::session::Session;
use kvraft_store::output;
use std::fs::File;
use std::io::{self, BufWriter, Write};
use std::path::PathBuf;
use std::process::ExitCode;

/// Write a run for other tools: as a trace for a TLA+ specification, in the vocabulary of
/// etcd-io/raft's trace validation, or as a log with vector clocks for ShiViz.
///
/// Exits with 0 when the whole run is written; 64 for wrong arguments, 65 for a file that cannot be
/// read or written.
#[derive(clap::Args)]
#[command(after_help = "Example:\n  kvraft-lab trace figure-8 --format shiviz --out figure-8.log")]
pub struct Arguments {
    /// A scenario file, a name from the gallery, a link, `-`, or a seed of `explore`.
    #[arg(value_parser = name_of_run)]
    what: String,
    /// The format: `etcd` or `shiviz`.
    #[arg(long, value_parser = format)]
    format: Format,
    /// The virtual time at which to stop, if the scenario has no end of its own. A plain number is
    /// in ms.
    #[arg(long, value_name = "TIME", default_value = "60s", value_parser = kvraft_store::time::or_milliseconds)]
    until: u64,
    /// Write to this file instead of printing.
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
}

fn format(word: &str) -> Result<Format, String> {
    Format::of(word).ok_or_else(|| {
        let words: Vec<&str> = Format::ALL.iter().map(|format| format.word()).collect();
        format!("expected {}", words.join(" or "))
    })
}

/// Writes the run.
pub fn run(arguments: &Arguments) -> ExitCode {
    match write(arguments) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => unreadable(&error),
    }
}

fn write(arguments: &Arguments) -> Result<(), String> {
    let Arguments { what, format, until, out } = arguments;
    let scenario = open_run(what)?;
    let until = scenario.until.map_or(*until, |until| until.0);
    let mut session = Session::play(scenario.into());
    session.keep_memory(0);
    session.keep_events(0);
    if session.advance(until, u64::MAX) < until {
        session.ensure_room().map_err(|error| error.to_string())?;
    }
    if let Some(path) = out {
        let written = File::create(path).and_then(|file| pour(&session, *format, file));
        let error = output::error_of(written);
        return error.map_or(Ok(()), |error| Err(format!("{}: {error}", path.display())));
    }
    output::note(pour(&session, *format, io::stdout().lock()));
    Ok(())
}

fn pour(session: &Session, format: Format, to: impl Write) -> io::Result<()> {
    let mut to = BufWriter::new(to);
    for record in Export::new(session, format) {
        record.split('\n').try_for_each(|line| writeln!(to, "{}", printable(line)))?;
    }
    to.flush()
}
