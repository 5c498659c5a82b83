//! The client's side of HTTP.

pub mod calls;
pub mod line;
pub mod remote;
pub mod survey;
