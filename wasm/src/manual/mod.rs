//! A server, a Clerk and a disk that do nothing by themselves. The caller is their clock and their
//! network.
//!
//! All that crosses is plain data, which the caller can keep, copy, reorder or drop. Every argument
//! is `read` strictly before anything changes.
#![expect(
    clippy::needless_pass_by_value,
    reason = "the frequent calls own their arguments, because borrowing one from JavaScript is slower"
)]

mod bytes;
mod clerk;
mod clock;
mod data;
mod durable;
mod effect;
mod message;
mod options;
mod read;
mod reply;
mod server;
mod service;
mod session_rule;
mod state;
mod typescript;

pub use self::clerk::Clerk;
pub use self::durable::Durable;
pub use self::server::Server;
