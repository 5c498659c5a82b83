//! The connections between servers. Each server dials every other one, and sends only on the
//! connections that it has opened.

pub mod frames;

mod handshake;

mod key;

mod owner;

mod dialling;

mod local;

mod link;

mod clients;

mod listener;

mod remote;

#[cfg(test)]
mod tests;

#[cfg(test)]
mod released_frames;

pub use key::Key;
pub use link::TcpLink;
pub use listener::{CONNECTIONS_MAX, listen};
pub use local::Local;
pub use remote::Remote;
