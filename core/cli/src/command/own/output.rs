//! What `test` and `replay` print and write.

use super::hunt_report::Saved;
use super::schema;
use super::subject::Subject;
use super::testing::Task;
use crate::command::live::{self, Wanted};
use crate::command::program::go::Tap;
use crate::command::program::{Played, Target};
use crate::command::say;
use crate::command::skip::Skip;
use crate::command::source::write_trace;
use serde_json::Value;
use std::fs;
use std::ops::Range;
use std::path::Path;
use std::time::Instant;

/// Plays tests or live runs, prints their result, and returns the exit code.
pub struct Output<'a> {
    pub subject: &'a Subject,
    pub skip: &'a Skip,
    pub out: &'a Path,
    pub is_json: bool,
}

impl Output<'_> {
    pub fn saved(&self, trace: &Path) -> Saved {
        Saved { again: self.subject.replay(trace, self.skip), trace: Some(trace.into()) }
    }

    pub fn of_tests(&self, target: &dyn Target, task: &Task<'_>) -> Result<u8, String> {
        let (tested, saved) = (task.run(target, |_| {})?, self.saved(self.out));
        let (code, runs) = (tested.exit_code(), (tested.runs, tested.time));
        if self.is_json {
            schema::print_tests(&self.subject.name(), code, runs, &tested.last, &saved);
        } else {
            tested.print(&saved);
        }
        write_trace(self.out, tested.trace()).map(|()| code)
    }

    pub fn of_live(
        &self,
        target: &dyn Target,
        wanted: &Wanted,
        seeds: Range<u64>,
    ) -> Result<u8, String> {
        let (start, mut player) = (Instant::now(), target.player()?);
        let is_quiet = self.is_json;
        let task = live::Task {
            module: target.hash(),
            seeds,
            skip: self.skip,
            out: Some(self.out),
            is_quiet,
        };
        let (code, runs, kept) = wanted.run(&task, &mut |live| player.live(live))?;
        if self.is_json {
            let saved =
                Saved { trace: Some(self.out.into()), ..self.saved(Path::new(&kept.link())) };
            let trial = Played { trace: kept.trace, ..Played::default() }.judge(self.skip)?;
            schema::print_tests(
                &self.subject.name(),
                code,
                (runs, start.elapsed()),
                &trial,
                &saved,
            );
        }
        Ok(code)
    }

    /// Of tests, the tap prints only summaries. The findings are read from their traces.
    pub fn of_tap(&self, tap: &mut Tap) -> Result<u8, String> {
        if !self.is_json {
            return tap.run();
        }
        let (code, printed) = tap.switch("-json", true).read()?;
        for object in serde_json::Deserializer::from_slice(&printed).into_iter::<Value>() {
            let mut object = object.map_err(|error| format!("The output of the tap: {error}"))?;
            if object["type"] == "summary" && object["findings"].is_null() {
                let failed = object["trace"].as_str().filter(|_| object["verdict"] == "failed");
                object["findings"] = failed.map_or(Ok(0), |it| self.print_failures(it))?.into();
            }
            say(&object.to_string());
        }
        Ok(code)
    }

    fn print_failures(&self, file: &str) -> Result<usize, String> {
        let bytes = fs::read(file).map_err(|error| format!("{file}: {error}"))?;
        let played = Played { trace: String::from_utf8_lossy(&bytes).into(), ..Played::default() };
        Ok(schema::print_failures(&played.judge(self.skip)?, &self.saved(Path::new(file))))
    }
}
