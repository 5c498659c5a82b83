//! The logs of all servers.

use super::command::CommandView;
use super::numbers::{asked, ids};
use super::text::{COMMAND_SHOWN, command, cut};
use kvraft_engine::kv::Op;
use kvraft_engine::raft::{Entry, Payload};
use kvraft_engine::types::LogIndex;
use kvraft_sim::sim::{Node, World};
use serde::Serialize;
use tsify::Tsify;

/// A window of all servers' logs, aligned by index.
#[derive(Debug, Clone, Serialize, Tsify)]
pub struct LogsView {
    /// The first index of the window, which includes both ends; for empty logs, `from` is 1 and
    /// `to` is 0.
    pub from: u64,
    pub to: u64,
    pub servers: Vec<LogView>,
}

#[derive(Debug, Clone, Serialize, Tsify)]
pub struct LogView {
    pub server: u32,
    pub first_index: u64,
    pub last_index: u64,
    pub commit_index: u64,
    pub last_applied: u64,
    /// The entries up to this index would survive a crash.
    pub durable_index: u64,
    /// The server's entries in the window. The first has index `max(from, first_index)`.
    pub entries: Vec<EntryView>,
}

#[derive(Debug, Clone, Default, Serialize, Tsify)]
pub struct EntryView {
    pub term: u64,
    /// The command as typed (`put x 1`), `no-op` for a leader's first entry. Cut at 60 characters.
    pub text: String,
    /// The client's id and the number of its request; 0 for a no-op, and for entries that were in
    /// the log at the start.
    pub client: u32,
    pub number: u64,
    /// The command, if the entry has one. An entry without `command` and `members` is a no-op.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub command: Option<CommandView>,
    /// The new members, if the entry changes them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub members: Option<MembersView>,
    /// True if this server has applied the entry without executing it, because it is a duplicate.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub is_skipped: Option<bool>,
}

/// The members of the cluster.
#[derive(Debug, Clone, Serialize, Tsify)]
pub struct MembersView {
    pub voters: Vec<u32>,
    /// The voters before the change; empty except in joint consensus.
    pub outgoing: Vec<u32>,
    pub learners: Vec<u32>,
}

const ENTRIES_SHOWN: u64 = 50;

/// The maximum number of rows, more than any table shows at once.
const ENTRIES_MOST: u64 = 1000;

/// The logs from index `from` to `to`, limited to the entries that exist; with 0 and 0 the last 50.
pub fn logs(world: &World, from: u64, to: u64) -> LogsView {
    let longest = world.nodes().iter().map(|node| node.raft().log().last_index().0).max();
    let longest = longest.unwrap_or(0);
    let to = if to == 0 { longest } else { to.min(longest) };
    let from = if from == 0 { (to + 1).saturating_sub(ENTRIES_SHOWN) } else { from };
    let from = from.max(to.saturating_sub(ENTRIES_MOST)).max(1);
    let servers = world.nodes().iter().map(|node| log(node, from, to)).collect();
    LogsView { from, to, servers }
}

fn log(node: &Node, from: u64, to: u64) -> LogView {
    let raft = node.raft();
    let count = usize::try_from((to + 1).saturating_sub(from)).unwrap_or(0);
    let first = raft.log().first_index();
    let gone = usize::try_from(first.0.saturating_sub(from)).unwrap_or(usize::MAX);
    let start = LogIndex(from).max(first).previous();
    let entries = raft.log().after(start, count.saturating_sub(gone));
    LogView {
        server: node.id().0,
        first_index: first.0,
        last_index: raft.log().last_index().0,
        commit_index: raft.commit_index().0,
        last_applied: raft.last_applied().0,
        durable_index: node.disk().last_index().0.min(raft.log().last_index().0),
        entries: (start.0 + 1..)
            .zip(entries.iter())
            .map(|(index, one)| EntryView {
                is_skipped: node.has_skipped(LogIndex(index)).then_some(true),
                ..entry(one)
            })
            .collect(),
    }
}

fn entry(entry: &Entry<Op>) -> EntryView {
    let mut view = EntryView { term: entry.term.0, ..EntryView::default() };
    view.text = match &entry.payload {
        Payload::Noop => "no-op".to_owned(),
        Payload::Membership(members) => {
            view.members = Some(MembersView {
                voters: ids(members.voters()),
                outgoing: ids(members.outgoing()),
                learners: ids(members.learners()),
            });
            cut(&format!("members {members}"), COMMAND_SHOWN)
        }
        Payload::Command(request) => {
            view.client = asked(request.number).map_or(0, |_| request.client.0);
            view.number = asked(request.call()).unwrap_or(0);
            view.command = Some((&request.command).into());
            command(&request.command)
        }
    };
    view
}
