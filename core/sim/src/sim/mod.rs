//! The world around the servers, in virtual time: network, disks and clients, and the actions that
//! change them. A run is determined by its setup (which includes the seed) and its actions: the
//! same ones cause the same events on every machine.

// Messages and events are large, and each call on their way copies them. Where inlining repeats much
// code, it is left out of WebAssembly, whose bytes delay the page.
#![expect(clippy::inline_always, reason = "measured on the path of every message")]

mod message;

mod link;

mod network;

mod disk;

mod node;

mod client;

mod action;

mod stored_hash;

mod action_error;

mod action_parts;

mod action_text;

mod event;

// Public for tests and tools. A driver does not need single rules.
#[doc(hidden)]
pub mod rules;

mod setup;

pub(crate) mod options;

mod agenda;

mod journal;

mod decisions;

mod world;

mod trial;

mod ballot;

mod calls;

mod mail;

mod driver;

mod servers;

mod raw_request;

mod act;

mod act_faults;

mod act_members;

mod compaction;

mod size;

mod canonical;

use kvraft_engine::sentence::Vocabulary;

pub use act_faults::DELAY_MAX;
pub use action::{Action, DiskFault, KeyChoice, MessageAction, Outcome, RawRequest, Shares, Work};
pub use action_error::ActionError;
pub(crate) use action_text::Percent;
pub use action_text::quoted;
#[doc(hidden)]
pub use ballot::{Ballot, Chance};
pub use client::{Client, Keys, Operation, Workload};
#[doc(hidden)]
pub use decisions::Decision;
pub use disk::{Disk, DiskMode};
pub use event::Event;
pub use link::{HELD_UP, Link, Order, QUEUE_TICKS, Shape};
pub use message::{Address, Direction, InFlight, Loss, MessageId, Packet, Summary};
pub use network::Network;
pub use node::{Node, Status};
pub use options::OptionChange;
pub(crate) use raw_request::{FIRST_RAW_CLIENT, has_clerk};
pub use setup::{CLIENTS_MAX, GivenMemory, SERVERS_MAX, ServerStart, Setup};
pub(crate) use trial::Spare;
pub use world::{Counts, QUEUE_MAX, World};

#[doc(hidden)]
pub const VOCABULARY: Vocabulary = Vocabulary {
    codes: &[action_error::CODES],
    words: &[action_error::WORDS, action_error::quantity::WORDS],
};
