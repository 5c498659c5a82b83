//! Live runs and scenarios on a module.

use super::Arguments;
use super::suite::Suite;
use crate::command::live::{Played, Task};
use crate::command::wasi::{Limits, LiveModule};
use std::process::ExitCode;

pub fn run(arguments: &Arguments, suite: &Suite, limits: Limits) -> Result<ExitCode, String> {
    let seed = arguments.seed.map(|seed| seed..seed.saturating_add(1));
    let task = Task {
        module: suite.hash,
        seeds: seed.or(arguments.seeds.clone()).unwrap_or(0..1),
        skip: &arguments.skip,
        out: arguments.out.as_deref(),
        is_json: arguments.json,
    };
    arguments.by_hand.run(&task, &mut |live| {
        let mut module = LiveModule::open(&suite.program, limits)
            .map_err(|error| format!("{}: {error}", arguments.module.display()))?;
        let mut played = Played::new(live, |order| module.order(order))?;
        played.remarks.extend(module.stop().map(ToString::to_string));
        Ok(played)
    })
}
