//! `kvraft-lab merge`: combines the results of shards.

use super::results::Results;
use super::{FOUND, say, say_lines, unreadable};
use kvraft_sim::nemesis::Version;
use serde_json::json;
use std::ops::Range;
use std::path::PathBuf;
use std::process::ExitCode;

/// Combine the results of several explorations, and check whether seeds are missing or were run
/// twice.
///
/// Exits with 0 if all seeds were run once and no problem was found, else with 1; 64 for wrong
/// arguments, 65 for a file that cannot be read.
#[derive(clap::Args)]
#[command(after_help = "Example:\n  kvraft-lab merge shard-1.json shard-2.json")]
pub struct Arguments {
    /// The files that `explore --out` has written.
    #[arg(required = true, value_name = "FILE")]
    files: Vec<PathBuf>,
    /// Print the results as JSON.
    #[arg(long)]
    json: bool,
}

/// Combines the results.
pub fn run(arguments: &Arguments) -> ExitCode {
    let mut merged = Results::new(Version::LATEST);
    for (at, file) in arguments.files.iter().enumerate() {
        match Results::read(file) {
            Ok(results) if at > 0 && results.version != merged.version => {
                let (name, first) = (file.display(), arguments.files[0].display());
                return unreadable(&format!(
                    "{name}: its seeds belong to another version of the search than those of \
                     {first}; merge each version by itself"
                ));
            }
            Ok(results) => {
                merged.version = results.version;
                // The whole range covers the ranges of all files, as far as these have one.
                merged.of = match (merged.of.take(), &results.of) {
                    (Some(a), Some(b)) => Some(a.start.min(b.start)..a.end.max(b.end)),
                    (a, b) => a.or_else(|| b.clone()),
                };
                merged.append(results);
            }
            Err(error) => return unreadable(&error),
        }
    }
    let (ranges, overlaps) = joined(std::mem::take(&mut merged.ranges));
    let gaps = merged.of.as_ref().map_or(Vec::new(), |of| gaps(of, &ranges));
    merged.ranges = ranges;
    merged.findings.sort_by_key(|one| one.seed);
    merged.findings.dedup_by_key(|one| one.seed);
    if arguments.json {
        let mut value = merged.to_json();
        let pairs = |ranges: &[Range<u64>]| {
            ranges.iter().map(|range| json!([range.start, range.end])).collect::<Vec<_>>()
        };
        value["missing"] = pairs(&gaps).into();
        value["twice"] = pairs(&overlaps).into();
        say(&value.to_string());
    } else {
        for (what, ranges) in [("were not run", &gaps), ("were run twice", &overlaps)] {
            for range in ranges {
                say(&format!("the seeds {} {what}", merged.name(range)));
            }
        }
        say_lines(merged.in_words());
    }
    let is_fine = merged.findings.is_empty() && gaps.is_empty() && overlaps.is_empty();
    if is_fine { ExitCode::SUCCESS } else { ExitCode::from(FOUND) }
}

/// Joins ranges that touch or overlap. Also returns where they overlapped.
fn joined(mut ranges: Vec<Range<u64>>) -> (Vec<Range<u64>>, Vec<Range<u64>>) {
    ranges.sort_by_key(|range| (range.start, range.end));
    let (mut joined, mut overlaps) = (Vec::<Range<u64>>::new(), Vec::new());
    for range in ranges {
        match joined.last_mut() {
            Some(last) if range.start <= last.end => {
                if range.start < last.end {
                    overlaps.push(range.start..range.end.min(last.end));
                }
                last.end = last.end.max(range.end);
            }
            Some(_) | None => joined.push(range),
        }
    }
    (joined, overlaps)
}

/// The parts of `whole` that are not in `ranges`, which must be joined.
fn gaps(whole: &Range<u64>, ranges: &[Range<u64>]) -> Vec<Range<u64>> {
    let mut gaps = Vec::new();
    let mut reached = whole.start;
    for range in ranges {
        if range.start > reached {
            gaps.push(reached..range.start.min(whole.end));
        }
        reached = reached.max(range.end);
    }
    if reached < whole.end {
        gaps.push(reached..whole.end);
    }
    gaps
}
