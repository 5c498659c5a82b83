//! Events as they are passed to JavaScript.

#![expect(missing_docs, reason = "fields are named as in Figure 2; others have their line")]

use crate::session::event_kind as kind;
use crate::session::view::{TuningView, VALUE_SHOWN, beginning, cut, id, tuning};
use kvraft_engine::kv::Execution;
use kvraft_engine::raft::{self, Conflict, Ignored, VoteRefusal};
use kvraft_engine::types::NodeId;
use kvraft_sim::session::Happened;
use kvraft_sim::sim::{Action, Address, DiskFault, Event, Loss, MessageId, Summary};
use serde::Serialize;
use tsify::Tsify;

/// An event of a run, for the narrator, the event list and scripts. `kind` is one of the names
/// listed at that field; facts that do not apply are undefined.
#[derive(Debug, Clone, Default, Serialize, Tsify)]
pub struct EventView {
    /// Position in the run, from 0.
    pub sequence: u64,
    pub tick: u64,
    /// sent duplicated delivered dropped | election-started vote-granted vote-refused became-leader
    /// stepped-down appended truncated append-refused committed ignored applied skipped persisted |
    /// pre-vote-started pre-vote-granted pre-vote-refused transfer-started transfer-abandoned quorum-lost
    /// membership-entered change-abandoned follower-lost-entries compacted snapshot-installed restored |
    /// crashed restarted paused resumed cut mended partitioned bridged cut-one-way healed calmed tuned |
    /// held released written disk-full writes-lost | called returned gave-up
    pub kind: String,
    /// The server where it happened; for events of clients, the client.
    pub server: Option<u32>,
    pub client: Option<u32>,
    /// The other party: candidate, leader, sender, receiver.
    pub peer: Option<u32>,
    pub term: Option<u64>,
    pub index: Option<u64>,
    /// The number of the message, and that of the copy that the network made of it.
    #[tsify(optional)]
    pub message: Option<u64>,
    #[tsify(optional)]
    pub copy: Option<u64>,
    /// Further details, written as in the action language: the members of a new configuration, the
    /// sides of a partition, the servers that can still be heard in a one-way partition, a setting,
    /// the command of a call, the reply of a return.
    #[tsify(optional)]
    pub about: Option<String>,
    /// The servers that cannot be heard in a one-way partition.
    #[tsify(optional)]
    pub unheard: Option<String>,
    /// The reason, as a stable word: vote refused: `old-term` `already-voted` `log-behind`; append
    /// refused: `prev-missing` `prev-conflict`; dropped: `lost` `cut` `down` `full` `hand`; cut,
    /// mended: `request` `reply` (of a client); tuned: `link` `all-links` `disk` `all-disks` `lie`
    /// `honest` `disorder` `ordered` `full` `room` `clock` `option` `client` `all-clients`; stepped
    /// down: `leader` `candidate` (what it was); ignored: `misdirected` `stranger` `old-answer`
    /// `rival-leader` `impossible`; membership entered: `joint` while both the old and the new one
    /// are in force; sent: the message's name, `request-vote` … `reply`.
    pub reason: Option<String>,
    /// The whole event in the trace's text form (English; golden tests use the same).
    pub text: String,
    /// The setting of an event of the kind `tuned`, as typed data.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tuning: Option<TuningView>,
}

/// The event at this position in the run.
pub fn event(sequence: u64, happened: &Happened) -> EventView {
    let text = beginning(&happened.event, VALUE_SHOWN);
    let mut view = EventView { sequence, tick: happened.tick.0, text, ..EventView::default() };
    let (kind, reason) = describe(&mut view, &happened.event);
    kind.clone_into(&mut view.kind);
    name_more(&mut view, &happened.event);
    view.reason = reason.map(str::to_owned);
    view
}

/// The `kind` of an event.
pub fn kind(happened: &Happened) -> &'static str {
    describe(&mut EventView::default(), &happened.event).0
}

/// Fills in the further details of an event.
#[expect(clippy::wildcard_enum_match_arm, reason = "most events name no more")]
fn name_more(view: &mut EventView, event: &Event) {
    view.message = message(event).map(|message| message.0);
    let about = match event {
        Event::Duplicated { copy, .. } => {
            view.copy = Some(copy.0);
            return;
        }
        Event::Partitioned { sides } | Event::Bridged { sides } => {
            sides.iter().map(|side| names(side)).collect::<Vec<_>>().join(" | ")
        }
        Event::CutOneWay { from, to } => {
            view.unheard = Some(names(to));
            names(from)
        }
        Event::Tuned { by } => {
            view.tuning = Some(tuning(by));
            by.to_string()
        }
        Event::Called { command, .. } => beginning(command, VALUE_SHOWN),
        Event::Returned { answer: Some(answer), .. } => beginning(answer, VALUE_SHOWN),
        Event::Raft { event: raft::Event::MembershipEntered { membership, .. }, .. } => {
            membership.to_string()
        }
        _ => return,
    };
    view.about = Some(cut(&about, VALUE_SHOWN));
}

#[expect(clippy::wildcard_enum_match_arm, reason = "most events are about none")]
fn message(event: &Event) -> Option<MessageId> {
    match event {
        Event::Sent { message, .. }
        | Event::Duplicated { message, .. }
        | Event::Delivered { message, .. }
        | Event::Dropped { message, .. }
        | Event::Held { message, .. }
        | Event::Released { message, .. } => Some(*message),
        _ => None,
    }
}

fn names(servers: &[NodeId]) -> String {
    servers.iter().map(NodeId::to_string).collect::<Vec<_>>().join(" ")
}

/// Fills in the place, the parties and the numbers of an event. Returns its kind and the reason.
#[inline(never)]
fn describe(view: &mut EventView, event: &Event) -> (&'static str, Option<&'static str>) {
    match event {
        Event::Sent { from, to, summary, .. } => {
            set_ends(view, *from, *to);
            return (kind::SENT, Some(name(summary)));
        }
        Event::Delivered { from, to, .. } => set_ends(view, *to, *from),
        Event::Dropped { from, to, loss, .. } => {
            set_ends(view, *from, *to);
            let reason = match loss {
                Loss::Chance => "lost",
                Loss::Cut => "cut",
                Loss::Down => "down",
                Loss::Full => "full",
                Loss::Hand => "hand",
            };
            return (kind::DROPPED, Some(reason));
        }
        Event::Raft { server, event } => {
            view.server = Some(server.0);
            return describe_raft(view, event);
        }
        Event::Applied { server, applied } => {
            view.server = Some(server.0);
            view.index = Some(applied.id.index.0);
            view.term = Some(applied.id.term.0);
            view.client = applied.request.as_ref().map(|request| request.client.0);
            return match applied.outcome {
                Execution::Nothing | Execution::Executed => (kind::APPLIED, None),
                Execution::Duplicate => (kind::SKIPPED, None),
            };
        }
        Event::Cut { from, to } | Event::Mended { from, to } => {
            set_ends(view, *from, *to);
            return (kind_of(event), way(*from, *to));
        }
        Event::Held { from, to, .. } | Event::Released { from, to, .. } => {
            set_ends(view, *from, *to);
        }
        Event::Tuned { by } => return (kind::TUNED, Some(setting(view, by))),
        Event::Restored { server, last, .. } => {
            view.server = Some(server.0);
            view.index = Some(last.index.0);
        }
        Event::WritesLost { server, count } => {
            view.server = Some(server.0);
            view.index = Some(*count);
        }
        Event::Persisted { server, .. }
        | Event::Written { server, .. }
        | Event::DiskFull { server, .. }
        | Event::Crashed { server }
        | Event::Restarted { server }
        | Event::Paused { server }
        | Event::Resumed { server } => view.server = Some(server.0),
        Event::Called { client, number, .. } | Event::Returned { client, number, .. } => {
            view.client = Some(client.0);
            view.index = Some(number.0);
        }
        Event::Duplicated { .. }
        | Event::Partitioned { .. }
        | Event::Bridged { .. }
        | Event::CutOneWay { .. }
        | Event::Healed
        | Event::Calmed => {}
    }
    (kind_of(event), None)
}

/// The kind of an event that needs no reason.
fn kind_of(event: &Event) -> &'static str {
    match event {
        Event::Sent { .. } => kind::SENT,
        Event::Duplicated { .. } => kind::DUPLICATED,
        Event::Delivered { .. } => kind::DELIVERED,
        Event::Dropped { .. } => kind::DROPPED,
        Event::Raft { .. } => "raft",
        Event::Applied { .. } => kind::APPLIED,
        Event::Restored { .. } => kind::RESTORED,
        Event::Persisted { .. } => kind::PERSISTED,
        Event::Crashed { .. } => kind::CRASHED,
        Event::Restarted { .. } => kind::RESTARTED,
        Event::Paused { .. } => kind::PAUSED,
        Event::Resumed { .. } => kind::RESUMED,
        Event::Cut { .. } => kind::CUT,
        Event::Mended { .. } => kind::MENDED,
        Event::Partitioned { .. } => kind::PARTITIONED,
        Event::Healed => kind::HEALED,
        Event::Bridged { .. } => kind::BRIDGED,
        Event::CutOneWay { .. } => kind::CUT_ONE_WAY,
        Event::Calmed => kind::CALMED,
        Event::Held { .. } => kind::HELD,
        Event::Released { .. } => kind::RELEASED,
        Event::Written { .. } => kind::WRITTEN,
        Event::DiskFull { .. } => kind::DISK_FULL,
        Event::WritesLost { .. } => kind::WRITES_LOST,
        Event::Tuned { .. } => kind::TUNED,
        Event::Called { .. } => kind::CALLED,
        Event::Returned { answer: Some(_), .. } => kind::RETURNED,
        Event::Returned { answer: None, .. } => kind::GAVE_UP,
    }
}

#[expect(clippy::too_many_lines, reason = "a few lines for each event")]
fn describe_raft(
    view: &mut EventView,
    event: &raft::Event,
) -> (&'static str, Option<&'static str>) {
    match *event {
        raft::Event::ElectionStarted { term } => {
            view.term = Some(term.0);
            (kind::ELECTION_STARTED, None)
        }
        raft::Event::PreVoteStarted { term } => {
            view.term = Some(term.0);
            (kind::PRE_VOTE_STARTED, None)
        }
        raft::Event::PreVoteGranted { candidate, term } => {
            view.peer = Some(candidate.0);
            view.term = Some(term.0);
            (kind::PRE_VOTE_GRANTED, None)
        }
        raft::Event::PreVoteRefused { candidate, term, reason } => {
            view.peer = Some(candidate.0);
            view.term = Some(term.0);
            (kind::PRE_VOTE_REFUSED, Some(refusal(reason)))
        }
        raft::Event::TransferStarted { to } => {
            view.peer = Some(to.0);
            (kind::TRANSFER_STARTED, None)
        }
        raft::Event::TransferAbandoned { to } => {
            view.peer = Some(to.0);
            (kind::TRANSFER_ABANDONED, None)
        }
        raft::Event::MembershipEntered { index, ref membership } => {
            view.index = Some(index.0);
            (kind::MEMBERSHIP_ENTERED, membership.is_joint().then_some("joint"))
        }
        raft::Event::FollowerLostEntries { follower, acknowledged } => {
            (view.peer, view.index) = (Some(follower.0), Some(acknowledged.0));
            (kind::FOLLOWER_LOST_ENTRIES, None)
        }
        raft::Event::ChangeAbandoned => (kind::CHANGE_ABANDONED, None),
        raft::Event::Compacted { last } => {
            view.index = Some(last.index.0);
            (kind::COMPACTED, None)
        }
        raft::Event::SnapshotInstalled { last } => {
            view.index = Some(last.index.0);
            (kind::SNAPSHOT_INSTALLED, None)
        }
        raft::Event::QuorumLost { term } => {
            view.term = Some(term.0);
            (kind::QUORUM_LOST, None)
        }
        raft::Event::VoteGranted { candidate, term } => {
            view.peer = Some(candidate.0);
            view.term = Some(term.0);
            (kind::VOTE_GRANTED, None)
        }
        raft::Event::VoteRefused { candidate, term, reason } => {
            view.peer = Some(candidate.0);
            view.term = Some(term.0);
            (kind::VOTE_REFUSED, Some(refusal(reason)))
        }
        raft::Event::BecameLeader { term } => {
            view.term = Some(term.0);
            (kind::BECAME_LEADER, None)
        }
        raft::Event::SteppedDown { term, was_leader } => {
            view.term = Some(term.0);
            (kind::STEPPED_DOWN, Some(if was_leader { "leader" } else { "candidate" }))
        }
        raft::Event::Appended { last, .. } => {
            view.index = Some(last.index.0);
            view.term = Some(last.term.0);
            (kind::APPENDED, None)
        }
        raft::Event::Truncated { from, .. } => {
            view.index = Some(from.0);
            (kind::TRUNCATED, None)
        }
        raft::Event::AppendRefused { leader, prev, conflict: Conflict { term, .. } } => {
            view.peer = Some(leader.0);
            view.index = Some(prev.index.0);
            (
                kind::APPEND_REFUSED,
                Some(if term.is_some() { "prev-conflict" } else { "prev-missing" }),
            )
        }
        raft::Event::Committed { to, .. } => {
            view.index = Some(to.0);
            (kind::COMMITTED, None)
        }
        raft::Event::Ignored { from, reason } => {
            view.peer = Some(from.0);
            let reason = match reason {
                Ignored::Misdirected => "misdirected",
                Ignored::Stranger | Ignored::OtherCluster | Ignored::UnknownCluster => "stranger",
                Ignored::OldAnswer => "old-answer",
                Ignored::OldRequest => "old-request",
                Ignored::NoVote => "no-vote",
                Ignored::LeaderAlive => "leader-alive",
                Ignored::RivalLeader => "rival-leader",
                Ignored::Impossible => "impossible",
            };
            (kind::IGNORED, Some(reason))
        }
    }
}

fn refusal(reason: VoteRefusal) -> &'static str {
    match reason {
        VoteRefusal::OldTerm => "old-term",
        VoteRefusal::AlreadyVoted(_) => "already-voted",
        VoteRefusal::LeaderAlive(_) => "leader-alive",
        VoteRefusal::LogBehind { .. } => "log-behind",
    }
}

fn name(summary: &Summary) -> &'static str {
    match summary {
        Summary::RequestVote { .. } => "request-vote",
        Summary::RequestVoteResponse { .. } => "request-vote-response",
        Summary::RequestPreVote { .. } => "request-pre-vote",
        Summary::RequestPreVoteResponse { .. } => "request-pre-vote-response",
        Summary::TimeoutNow { .. } => "timeout-now",
        Summary::InstallSnapshot { .. } => "install-snapshot",
        Summary::InstallSnapshotResponse { .. } => "install-snapshot-response",
        Summary::ReadIndex { .. } => "read-index",
        Summary::ReadIndexResponse { .. } => "read-index-response",
        Summary::AppendEntries { .. } => "append-entries",
        Summary::AppendEntriesResponse { .. } => "append-entries-response",
        Summary::Request { .. } => "request",
        Summary::Reply { .. } => "reply",
    }
}

/// Which direction of a client's link it is; none between servers.
fn way(from: Address, to: Address) -> Option<&'static str> {
    match (from, to) {
        (Address::Client(_), _) => Some("request"),
        (_, Address::Client(_)) => Some("reply"),
        (Address::Server(_), Address::Server(_)) => None,
    }
}

/// Fills in the target of a setting, and returns its kind.
fn setting(view: &mut EventView, action: &Action) -> &'static str {
    match action {
        Action::Delay { link, .. }
        | Action::Loss { link, .. }
        | Action::Duplicate { link, .. }
        | Action::Late { link, .. }
        | Action::Reorder { link, .. }
        | Action::Order { link, .. }
        | Action::Bandwidth { link, .. } => {
            let Some((from, to)) = *link else { return "all-links" };
            set_ends(view, from, to);
            "link"
        }
        Action::SetOption(_)
        | Action::RawRequest(_)
        | Action::ProposeRule { .. }
        | Action::Add(_)
        | Action::Timers(_) => {
            view.server = id(action.server());
            action.verb()
        }
        Action::DiskLatency { server, .. } => {
            view.server = id(*server);
            if server.is_some() { "disk" } else { "all-disks" }
        }
        Action::Disk { server, fault, on } => {
            view.server = Some(server.0);
            match (fault, *on) {
                (DiskFault::Lie, true) => "lie",
                (DiskFault::Lie, false) => "honest",
                (DiskFault::Disorder, true) => "disorder",
                (DiskFault::Disorder, false) => "ordered",
                (DiskFault::Full, true) => "full",
                (DiskFault::Full, false) => "room",
            }
        }
        Action::Clock { server, percent } => {
            view.server = Some(server.0);
            view.index = Some((*percent).into());
            "clock"
        }
        Action::Reach { client, .. }
        | Action::Work { client, .. }
        | Action::Rest(client)
        | Action::Patience { client, .. }
        | Action::Retry { client, .. } => {
            view.client = client.map(|client| client.0);
            if client.is_some() { "client" } else { "all-clients" }
        }
        // These actions have events of their own.
        Action::Submit { .. }
        | Action::Propose { .. }
        | Action::Crash(_)
        | Action::CrashAfter { .. }
        | Action::Restart(_)
        | Action::Pause(_)
        | Action::Resume(_)
        | Action::Timeout(_)
        | Action::Heartbeat(_)
        | Action::Wipe(_)
        | Action::AskAgain { .. }
        | Action::Members { .. }
        | Action::Remove(_)
        | Action::Compact(_)
        | Action::CompactAuto
        | Action::Transfer(_)
        | Action::Isolate(_)
        | Action::Cut(..)
        | Action::Mend(..)
        | Action::Partition(_)
        | Action::Bridge(_)
        | Action::OneWay { .. }
        | Action::Heal
        | Action::Calm
        | Action::Message { .. } => "other",
    }
}

/// Fills in where something happened, and the other end.
fn set_ends(view: &mut EventView, at: Address, other: Address) {
    for (address, is_here) in [(at, true), (other, false)] {
        match address {
            Address::Server(server) if is_here => view.server = Some(server.0),
            Address::Server(server) => view.peer = Some(server.0),
            Address::Client(client) => view.client = Some(client.0),
        }
    }
}
