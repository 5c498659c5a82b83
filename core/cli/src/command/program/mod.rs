//! Somebody's own Raft, as a thing that plays runs: a node in any language, or a module of Go tests.
//! A Go folder is played by the tap.

mod cluster;
pub mod go;
mod module;
mod module_shrink;
mod nodes;
mod played;
mod player;
mod process;
mod ticket;
mod wasi_node;

pub use module::{FUEL, Module};
pub use nodes::{NodeProgram, waiting_time};
pub use played::{Played, Shrunk, Trial};
pub use player::{Player, SECRET_VARIABLES, Target};
pub use ticket::Ticket;
