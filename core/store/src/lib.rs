//! A small replicated key/value store: the Raft of `kvraft-engine` with a real clock, files and
//! sockets. [`start`] starts a server, and its [`Handle`] takes calls.

mod call;

mod address;

mod members;

mod options;

mod proposal;

mod status;

mod machine;

mod watcher;

mod codec;

mod random;

mod disk;

mod identity;

mod wire;

mod inbox;

mod net;

mod handle;

mod driver;

mod start;

// Public for tests, which record simulated servers.
#[doc(hidden)]
pub mod watch;

mod spelling;

mod secret;

mod config;

mod http;

mod client;

mod hub;

mod command;

pub use call::{Call, Caller, Condition, Done, Trouble};
pub use command::Commands;
pub use handle::{Handle, Stop};
pub use members::{Change, Member};
pub use net::Remote;
pub use options::Options;
pub use proposal::Proposal;
pub use start::start;
pub use status::{Metrics, Seat, Status};
pub use watcher::{View, Watcher};
