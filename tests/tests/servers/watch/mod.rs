//! Watching servers: `--trace`, and the port for the page.

mod page;
mod simulated;
mod traces;
mod world;
