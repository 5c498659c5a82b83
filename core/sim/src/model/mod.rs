//! Exhaustive search in a small scope: it visits every state that a small cluster can reach within
//! bounds. It uses the same servers, disks and judges as every other run, not a model of them.
//!
//! A [`Scope`] says how the cluster begins, and sets the bounds. Time stands still: no timer
//! expires and no message arrives by itself. Instead, any timer may fire and any message may arrive
//! at any moment, and each of these is a [`Step`]. A message that is never delivered is lost, and
//! one that is delivered late is reordered. A message can be delivered twice. Servers crash and
//! restart from their disks. A disk may stall, and then whatever is written from that moment on is
//! lost with the next crash.
//!
//! ```text
//!                 timeout 1          deliver m1        deliver m2
//!     state 0 ─────────────▶ state 1 ──────────▶ … ──────────▶ …        breadth first: what breaks a
//!        │ timeout 2            ╱ the same but for names:                property is found by as few
//!        └──────────▶ state 2 ─┘  counted once                          steps as possible
//! ```
//!
//! States are compared by 128 bits of their canonical form ([`canon`](kvraft_engine::canon)): everything
//! that matters of servers, disks, messages, clients and the judges' history variables. Where the
//! scope treats servers alike, the least of the forms under other names for the servers is taken
//! (Ip and Dill 1996). Only the fingerprint is kept, with the state and the step from which it was
//! first found. To expand a state, the search makes it again from the beginning, which costs little
//! because neighbours share nearly all of their path ([`Search`]).
//!
//! A search that ends without a finding has visited every state within its bounds, except for
//! states whose 128 bits are equal by chance. For each bound, the transitions that it cut off are
//! counted ([`Cuts`]).

mod bugs;

mod fingerprints;

mod moves;

mod orders;

mod scope;

mod search;

mod state;

mod step;

mod story;

pub use bugs::{Reach, reach_of};
pub use scope::{Bounds, Call, Scope};
pub use search::{Batch, Cuts, Finding, Found, Path, Search};
pub use state::State;
pub use step::Step;

#[cfg(test)]
mod tests;
