//! The command `kvraft-lab`, as people and scripts use it.

mod arguments;
mod check;
mod exports;
mod findings;
mod installed;
mod limits;
mod logs;
mod others;
#[cfg(target_os = "linux")]
mod output;
#[cfg(unix)]
mod recipes;
mod terminal;
mod wording;
