//! The bindings that few visits need: exploring, shrinking, histories from files and the debugger.
//! The page fetches their module on demand.

pub mod catalogue;
mod checked_history;
pub mod evidence;
pub mod explore;
pub mod history_file;
pub mod hunt;
pub mod live;
pub mod node;
pub mod search;
pub mod shrink;
pub mod stages;
