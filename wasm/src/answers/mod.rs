//! Questions about typed logs and histories. A function about logs takes typed logs such as `S1: 5 6 7; S2: 5 8`,
//! or a scenario file with `logs`. It throws a `LabError` that names the line if it cannot read them.

mod arising;
mod fates;
mod given;
mod history;
pub(crate) mod history_error;
mod premises;

#[cfg(feature = "session")]
pub(crate) use fates::{FatesView, fates_at};

use crate::error::LabError;
use kvraft_sim::logs::Logs;
use kvraft_sim::premises::Premises;

fn read(logs: &str) -> Result<(Logs, Premises), LabError> {
    Ok(kvraft_sim::scenario::logs_with_premises(logs)?)
}
