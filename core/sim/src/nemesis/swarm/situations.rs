//! The table of situations: how often a message of each kind arrived after something had changed on
//! its way. Most faults of a distributed system are in one of its cells, so a search can find those
//! only in the cells that it reaches.

use crate::sim::Summary;
use std::fmt;

/// The kinds of messages: the rows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    RequestVote,
    RequestVoteResponse,
    RequestPreVote,
    RequestPreVoteResponse,
    TimeoutNow,
    AppendEntries,
    AppendEntriesResponse,
    InstallSnapshot,
    InstallSnapshotResponse,
    ReadIndex,
    ReadIndexResponse,
    Request,
    Reply,
}

impl Kind {
    pub(super) const ALL: [Self; 13] = [
        Self::RequestVote,
        Self::RequestVoteResponse,
        Self::RequestPreVote,
        Self::RequestPreVoteResponse,
        Self::TimeoutNow,
        Self::AppendEntries,
        Self::AppendEntriesResponse,
        Self::InstallSnapshot,
        Self::InstallSnapshotResponse,
        Self::ReadIndex,
        Self::ReadIndexResponse,
        Self::Request,
        Self::Reply,
    ];

    /// The kind to which this one responds; none for a request.
    pub(super) fn request(self) -> Option<Self> {
        match self {
            Self::RequestVoteResponse => Some(Self::RequestVote),
            Self::RequestPreVoteResponse => Some(Self::RequestPreVote),
            Self::AppendEntriesResponse => Some(Self::AppendEntries),
            Self::InstallSnapshotResponse => Some(Self::InstallSnapshot),
            Self::ReadIndexResponse => Some(Self::ReadIndex),
            Self::Reply => Some(Self::Request),
            Self::RequestVote
            | Self::RequestPreVote
            | Self::TimeoutNow
            | Self::AppendEntries
            | Self::InstallSnapshot
            | Self::ReadIndex
            | Self::Request => None,
        }
    }

    #[inline]
    pub(super) fn of(summary: &Summary) -> Self {
        match summary {
            Summary::RequestVote { .. } => Self::RequestVote,
            Summary::RequestVoteResponse { .. } => Self::RequestVoteResponse,
            Summary::RequestPreVote { .. } => Self::RequestPreVote,
            Summary::RequestPreVoteResponse { .. } => Self::RequestPreVoteResponse,
            Summary::TimeoutNow { .. } => Self::TimeoutNow,
            Summary::AppendEntries { .. } => Self::AppendEntries,
            Summary::AppendEntriesResponse { .. } => Self::AppendEntriesResponse,
            Summary::InstallSnapshot { .. } => Self::InstallSnapshot,
            Summary::InstallSnapshotResponse { .. } => Self::InstallSnapshotResponse,
            Summary::ReadIndex { .. } => Self::ReadIndex,
            Summary::ReadIndexResponse { .. } => Self::ReadIndexResponse,
            Summary::Request { .. } => Self::Request,
            Summary::Reply { .. } => Self::Reply,
        }
    }
}

/// What a message can outlive: the columns.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Outlived {
    /// Its sender has restarted.
    Sender,
    /// Its receiver has restarted.
    Receiver,
    /// A server at one of its ends has entered another term.
    Term,
    /// Such a server uses another membership.
    Membership,
    /// The session of its client was removed; between servers, that of any client.
    Session,
    /// A server at one of its ends has compacted its log, or installed a snapshot.
    Compaction,
}

const COLUMNS: [&str; 6] =
    ["sender-restart", "receiver-restart", "term", "membership", "session", "compaction"];

/// For each kind of message, how many arrived after they had outlived a restart of their sender or
/// receiver, a term, a membership, a session, or a compaction. It prints as a table.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Situations {
    counts: [[u64; COLUMNS.len()]; Kind::ALL.len()],
}

impl Situations {
    #[inline]
    pub(super) fn count(&mut self, kind: Kind, outlived: Outlived) {
        self.counts[kind as usize][outlived as usize] += 1;
    }

    /// Adds the counts of other runs.
    pub fn add(&mut self, other: &Self) {
        let pairs = self.counts.as_flattened_mut().iter_mut().zip(other.counts.as_flattened());
        pairs.for_each(|(count, more)| *count += more);
    }

    /// The possible cells: the kind of message, what it outlived, and the count.
    pub fn cells(&self) -> impl Iterator<Item = (String, &'static str, u64)> + '_ {
        let row = |kind| {
            self.row(kind)
                .filter_map(move |(name, count)| Some((format!("{kind:?}"), name, count?)))
        };
        Kind::ALL.into_iter().flat_map(row)
    }

    /// The name and count of each column. Clients do not restart, so two cells have no count.
    fn row(&self, kind: Kind) -> impl Iterator<Item = (&'static str, Option<u64>)> {
        let impossible = [(Kind::Request, Outlived::Sender), (Kind::Reply, Outlived::Receiver)];
        let mut counts = self.counts[kind as usize].map(Some);
        for (_, outlived) in impossible.into_iter().filter(|(row, _)| *row == kind) {
            counts[outlived as usize] = None;
        }
        COLUMNS.into_iter().zip(counts)
    }
}

impl fmt::Display for Situations {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let width = |column: &str| column.len().max(9) + 2;
        write!(f, "{:23}", "message outlived")?;
        for column in COLUMNS {
            write!(f, "{column:>0$}", width(column))?;
        }
        for kind in Kind::ALL {
            write!(f, "\n{:23}", format!("{kind:?}"))?;
            for (column, count) in self.row(kind) {
                let cell = count.map_or("-".to_owned(), |count| count.to_string());
                write!(f, "{cell:>0$}", width(column))?;
            }
        }
        Ok(())
    }
}
