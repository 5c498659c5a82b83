//! Checks of somebody else's Raft. `evidence` judges its traces and logs; `node` runs it as a
//! program. The tap, which traces a Go lab, is in `core/cli/tap`.

pub mod evidence;
pub mod node;
