//! One Raft server, as a pure step function.
//!
//! A Raft cluster keeps the same log on several servers, so that it survives the crash of any
//! minority of them (paper: Ongaro and Ousterhout, *In Search of an Understandable Consensus
//! Algorithm*, extended version; "diss." is Ongaro's dissertation). One server is a [`Server`]. It has
//! no socket, disk, clock or source of randomness of its own. Its driver gives it [`Input`]s through
//! [`Server::step`] and carries out the resulting [`Effect`]s in order, either from a list
//! ([`Effects`]) or as each one arises ([`Sink`]).
//!
//! The commands it replicates are opaque to it. In this example, a cluster of one server adds numbers:
//!
//! ```
//! use kvraft_engine::raft::{Config, Durable, Effect, Effects, Input, Membership, Payload, Server};
//! use kvraft_engine::types::NodeId;
//!
//! let members = Membership::new([NodeId(1)]);
//! let mut server = Server::start(NodeId(1), members, Config::production(), Durable::default(), 7)?;
//! let (mut effects, mut sum) = (Effects::new(), 0);
//! for input in [Input::ElectionTimeout, Input::Propose(40), Input::Propose(2)] {
//!     let mut inputs = vec![input];
//!     while let Some(input) = inputs.pop() {
//!         server.step(input, &mut effects);
//!         for effect in effects.drain() {
//!             match effect {
//!                 Effect::Persist { id, .. } => inputs.push(Input::Persisted(id)),
//!                 Effect::Apply { payload: Payload::Command(number), .. } => sum += number,
//!                 _ => {} // no other server, no read, no change
//!             }
//!         }
//!     }
//! }
//! assert_eq!(sum, 42);
//! # Ok::<(), kvraft_engine::raft::StartError>(())
//! ```
//!
//! # A term in the life of a cluster
//!
//! Time is divided into *terms*, and each term begins with an election (§5.1). A *follower* that does
//! not hear a leader for an election timeout becomes a *candidate* in the next term and asks for votes
//! ([`Message::RequestVote`]). Each server has one vote per term, and only votes for a candidate whose
//! log is at least as up-to-date as its own (§5.2, §5.4.1; `rules.rs`). A candidate that wins a
//! majority becomes *leader*. There is at most one leader per term, because any two majorities have a
//! server in common. The new leader appends a no-op. Once that is committed, so is everything that
//! earlier leaders left in its log (§5.4.2).
//!
//! The leader appends the commands of clients to its log and sends them to the followers
//! ([`Message::AppendEntries`]), each batch with the id of the entry before it. A follower that does
//! not have that entry refuses, and says where its log begins to differ. The leader then tries again
//! from an earlier entry ([`Progress`]). So two logs that agree on one entry also agree on everything
//! before it (§5.3, Log Matching). Once a majority holds an entry of the leader's own term, the entry
//! is *committed*: it is applied, together with all entries before it, and every later leader has it
//! (§5.4.3).
//!
//! The paper has no *rounds*. A leader numbers its heartbeats, each AppendEntries has the latest number,
//! and the response repeats it. So the leader knows that a response is newer than a read (diss. §6.4).
//! The `round` of a pre-vote is another number: the id of that attempt.
//!
//! # Durability
//!
//! `current_term`, `voted_for`, the log, and the cluster's first members (its *founders*) must survive a
//! crash. Each change is emitted as an [`Effect::Persist`] with a number, and each [`Effect::Send`] names
//! the write it relies on. The driver must not send the message before that write is durable:
//! otherwise a crash could take back a vote or an acknowledgement that another server already counts.
//! Only a leader may send entries while it is still writing them. In return, its own copy counts
//! towards a majority only after [`Input::Persisted`] (diss. §10.2.1). A disk that takes no time may
//! report a write immediately ([`Sink::persist`]).
//!
//! # Figure 2 in our names
//!
//! | paper | here |
//! | --- | --- |
//! | currentTerm, votedFor, log\[\] | [`Server::current_term`], [`Server::voted_for`], [`Server::log`] |
//! | commitIndex, lastApplied | [`Server::commit_index`], [`Server::last_applied`] |
//! | nextIndex\[\], matchIndex\[\] | [`Progress::next_index`], [`Progress::match_index`] |
//! | prevLogIndex, prevLogTerm | `prev`, an [`EntryId`](crate::types::EntryId) |
//! | lastLogIndex, lastLogTerm | `last`, an [`EntryId`](crate::types::EntryId) |
//!
//! # From each rule to its function
//!
//! `election::time_out` is the function `time_out` in `election.rs`.
//!
//! | in the paper | rule | function |
//! | --- | --- | --- |
//! | **Figure 2, State** | Write term, vote and log before responding | `durability::send` |
//! | | Initialise nextIndex and matchIndex after an election | `election::new_leader`, `progress::new` |
//! | **AppendEntries** 1 | Refuse an earlier term | `receive::receive_old` |
//! | 2 | Refuse if no entry matches prevLogIndex and prevLogTerm | `replication::append_entries`, `rules::prev_matches` |
//! | 3 | Remove a conflicting entry and all after it | `replication::append_missing`, `rules::conflicts` |
//! | 4 | Append the new entries | `replication::append_missing` |
//! | 5 | Advance commitIndex to leaderCommit, at most to the last new entry | `replication::append_entries`, `rules::commit_limit` |
//! | **RequestVote** 1 | Refuse an earlier term | `election::refusal_of` |
//! | 2 | Vote once per term, for a log that is at least as up-to-date | `election::handle_request_vote`, `rules::has_vote_for`, `rules::is_up_to_date` |
//! | **All servers** | Apply committed entries in order | `replication::commit_up_to` |
//! | | On a later term, adopt it and become a follower | `receive::receive`, `state::enter_term` |
//! | **Followers** | Respond to candidates and leaders | `receive::receive_current` |
//! | | On an election timeout, become a candidate | `server::tick`, `election::time_out` |
//! | **Candidates** | Increment the term, vote for itself, restart the timer, ask for votes | `election::start_election`, `election::count_own_vote` |
//! | | With a majority of votes, become leader | `election::handle_request_vote_response`, `rules::has_won` |
//! | | On AppendEntries from a new leader, become a follower | `replication::follow` |
//! | | On an election timeout, start a new election | `election::time_out` |
//! | **Leaders** | Send heartbeats after the election, and repeat them | `election::become_leader`, `replication::send_heartbeats` |
//! | | Append a client's command; the service replies once it is applied | `replication::propose`, `replication::append_own` |
//! | | Send each follower the entries from its nextIndex on | `replication::replicate`, `sending::send_append` |
//! | | On success, update nextIndex and matchIndex | `replication::handle_success`, `progress::accepted` |
//! | | On a mismatch, decrease nextIndex and retry | `replication::handle_mismatch`, `progress::refused` |
//! | | Commit an entry of the current term that a majority has | `replication::advance_commit_index`, `rules::commits_by_counting` |
//! | **Figure 13, InstallSnapshot** 1 | Refuse an earlier term | `receive::receive_old` |
//! | 2 | Begin a new snapshot when a chunk of another one arrives | `snapshot::handle_install_snapshot` |
//! | 3 | Write the data at its offset | `snapshot::handle_install_snapshot` |
//! | 4 | Respond, and wait for the next chunk | `snapshot::handle_install_snapshot` |
//! | 5 | Save the snapshot, and discard earlier ones | `rules::is_news`, `durability::keep_snapshot` |
//! | 6 | Keep the later entries if the log has the snapshot's last entry | `snapshot::install`, `rules::keeps_tail` |
//! | 7 | Otherwise discard the whole log | `snapshot::install` |
//! | 8 | Reset the state machine and the members | `snapshot::install` |
//!
//! # While a snapshot is written
//!
//! A snapshot may take longer to write than an election timeout. Meanwhile a follower keeps its
//! leader by responses that acknowledge no entry. Those responses end when its disk has reported no
//! write for ten times `election_timeout_max`. With [`Config::check_quorum`], a leader whose majority
//! needs that follower then steps down within twice `election_timeout_min`.
//!
//! A driver may send all messages in order, because the server itself keeps back those that wait for
//! a snapshot, until [`Input::Persisted`]. Such a driver must finish the writes before a snapshot
//! without waiting for the snapshot. Otherwise their messages hold up the later ones.
//!
//! # Options beyond the paper's basic form
//!
//! [`Config`] has switches for PreVote (diss. §9.6), CheckQuorum (§6.2), leader stickiness (§4.2.3),
//! leases (§6.4.1), and for joint consensus (paper §6) instead of single-server membership changes
//! (diss. §4.1). Leadership transfer (§3.10), snapshots (paper §7) and reads outside the log (§6.4)
//! are an [`Input`] each.
//!
//! # How to read a handler
//!
//! A [`Server`] is a `State`, which it has in every role, and a [`Role`]. The rules for leaders are
//! methods of [`Leader`], and get the `State` as an argument. Rules that need no role are methods of
//! `State`. The methods of `Server` choose between them, and change the role.
//!
//! You can skip two things. Each `bugs.…()` switches a teaching bug, and is false in a correct
//! server. Each `effects.reason(…)` only explains a decision, for the simulator's web page.
//!
//! # Where to find what
//!
//! Types come first: `log`, `message`, `membership`, `progress`, `config`, `revision`, `limits`,
//! `effects`, `role`, `stored`, `state`. `rules` has the conditions that decide safety, and `switches`
//! the switches of teaching bugs. [`Server`] and its `step` are in `server`. Then there is one file per
//! subject: `receive` (what each message means), `election`, `pre_vote`, `replication`, `sending`
//! (batches of entries), `leadership` (CheckQuorum, transfer), `change` (of members), `reads`, `ids`
//! (of requests, across restarts), `snapshot`, `chunks` (sending a snapshot), `kept` (compacted
//! entries for followers), `durability` and `slow_write` (of a snapshot). `reasons` collects the values
//! that explain a decision. `invariants` has what holds between steps, and `impossible` the messages
//! that would break it. `cluster` keeps the messages of other clusters out.

#![expect(clippy::inline_always, reason = "each saves instructions, see `core/benches/README.md`")]

pub mod log;

mod message;

mod membership;

mod progress;

mod bug;

mod switches;

// Public for tests and tools. A driver does not need single rules.
#[doc(hidden)]
pub mod rules;

mod config;

mod revision;

mod limits;

mod effects;

mod role;

mod text;

#[cfg(feature = "serde")]
mod bytes;

#[cfg(feature = "lab")]
mod canonical;

mod stored;

#[cfg(feature = "serde")]
mod stored_form;

#[cfg(feature = "serde")]
mod envelope_form;

mod state;

mod server;

mod start;

mod invariants;

mod impossible;

mod cluster;
mod cluster_id;

mod receive;

mod election;

mod pre_vote;

mod replication;

mod sending;

mod leadership;

mod change;

mod reads;

mod ids;

mod reasons;

mod event_reason;

mod snapshot;

mod chunks;

mod kept;

mod durability;

mod slow_write;

mod operations;

mod exercises;

mod getters;

mod quiet;

pub use bug::{BugId, BugSet};
pub use cluster_id::ClusterId;
pub use config::{Config, ConfigError};
pub use effects::{
    Change, ChangeRefused, Effect, Effects, Event, Ignored, Input, NotLeader, ReadKind, Sink,
    VoteRefusal, Write, WriteId,
};
#[doc(hidden)]
pub use ids::{counted_start, without_count, without_start_id};
pub use limits::Limits;
pub use log::{Conflict, Entries, Entry, Log, Payload, Snapshot};
pub use membership::Membership;
pub use message::{Campaign, Envelope, Message, Mismatch, ReadId};
pub use progress::{Pace, Progress};
pub use revision::Revision;
pub use role::{Leader, Role};
pub use server::Server;
pub use start::StartError;
pub use stored::{BadState, Durable};
