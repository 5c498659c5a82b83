//! Runs the sixteen tests of Lab 3A through the library. It needs no system around it, so
//! `www/scripts/bench/bench-lab.mjs` can measure it as WebAssembly in a browser.

use kvraft_lab::lab::{Failure, ROWS};

fn main() -> Result<(), Failure> {
    ROWS.iter().try_for_each(|row| row.run(1).map(drop))
}
