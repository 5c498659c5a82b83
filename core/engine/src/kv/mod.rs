//! The key/value service on top of Raft: commands and their answers, the store, the sessions that
//! make retries harmless, the server that connects them to the log, and the Clerk, which is the
//! client's side. A program starts them with [`KvServer::open`] and [`Clerk::open`].
//!
//! A Clerk sends a [`Request`] to the server it believes to be leader. A leader proposes the
//! request to Raft and notes that the client waits at this index and term. When Raft commits the
//! entry, every server applies it to its [`Store`], and the server at which the client waits
//! replies. If another entry takes that index, or the leader steps down, the client is told to
//! retry immediately with the same request number. That is harmless: the [`Sessions`] remember the
//! answer to each client's last request (paper §8), so a retry is not executed again.
//!
//! To follow a request, read these functions:
//!
//! | the lab's | here |
//! | --- | --- |
//! | `Clerk.PutAppend` | `start_call` and `handle_reply` in `clerk.rs` |
//! | `KVServer.PutAppend` | `handle_request` in `server.rs` |
//! | the applier | `apply` in `service.rs`, and `apply_request` in `apply.rs` |
//! | the handler's `select` with a timer | `timeout.rs` |
//! | "have I seen this request?" | `verdict` in `rules.rs` |
//!
//! The log also holds a [`SessionRule`], which may limit the number of sessions (`session_rule.rs`).
//! Then a Clerk must open a session before it writes. Each opening has an id that the requests carry
//! (`session_id.rs`), so a request is never executed in two sessions. `legacy/` is only for
//! the entries that earlier releases wrote before that rule.

#![expect(clippy::inline_always, reason = "each saves instructions, see `core/benches/README.md`")]

mod text;

mod command;

// Public for tests and tools. A driver does not need single rules.
#[doc(hidden)]
pub mod rules;

// Public for the command, whose client reads lines as the action language does.
#[doc(hidden)]
pub mod words;

mod store;

mod sessions;

mod session_id;

mod session_rule;

mod session_query;

#[cfg(feature = "serde")]
mod wire;

pub mod snapshot;

mod effects;

mod service;

mod apply;

mod timeout;

mod error;

mod server;

mod options;

mod start;

mod warning;

mod warn;

mod choose_rule;

mod legacy;

#[cfg(feature = "lab")]
mod simulated;

mod clerk_call;

mod clerk;

mod clerk_session;

#[cfg(feature = "lab")]
mod canonical;

mod value;

pub use clerk::{Clerk, ClerkConfig, ClerkEffect, ClerkInput};
pub use command::{
    Answer, Command, CommandError, KEY_MAX, ReadMode, Reply, Request, VALUE_MAX, Word,
};
pub use effects::{Applied, Execution, KvEffect, KvInput, KvSink, Op, Waiting};
pub use error::KvError;
pub use legacy::{OldLog, OldWriter};
pub use options::{Compaction, KvOptions};
pub use server::KvServer;
pub use session_rule::{SessionRule, SessionRuleRefused};
pub use sessions::{Seen, Sessions};
#[cfg(feature = "lab")]
pub use simulated::KvConfig;
pub use store::Store;
pub use text::Text;
pub use warning::KvWarning;
