//! The command `kvraft-lab` with its data: the scenarios and challenges of the page.
//! It is a library, so that tests and benchmarks in the browser use the same code.

pub mod gallery;

pub mod challenges;

#[doc(inline)]
pub use kvraft_sim::observed;

// The tests in the browser use only the other modules.
#[cfg(not(target_family = "wasm"))]
pub mod command;
