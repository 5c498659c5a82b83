//! Actions are the only influence on a run from outside: what a person, a script or a fault
//! schedule does. Each prints as a line of the action language (see [`console`](crate::console))
//! and is recorded with its tick.

use super::link::{Order, Shape};
use super::message::{Address, Direction, MessageId};
use super::options::OptionChange;
use kvraft_engine::kv::{Command, ReadMode, Text};
use kvraft_engine::types::{ClientId, NodeId, RequestNumber};

/// Something that is done to the world.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Action {
    /// Makes a client call a command, after the calls that it still has to make.
    Submit {
        /// The client.
        client: ClientId,
        /// The command.
        command: Command,
        /// The server to ask first; if none, the one that the Clerk believes to be leader.
        first: Option<NodeId>,
    },
    /// Crashes a server.
    Crash(NodeId),
    /// Crashes a server after some more effects, possibly in the middle of a step.
    CrashAfter {
        /// The server.
        server: NodeId,
        /// The number of writes, messages and replies it still carries out.
        effects: u64,
    },
    /// Restarts a crashed server from its disk.
    Restart(NodeId),
    /// Stops a server's process without losing its state.
    Pause(NodeId),
    /// Lets a paused server continue.
    Resume(NodeId),
    /// Makes a server's election timer expire now.
    Timeout(NodeId),
    /// Changes the members of the cluster.
    Members {
        /// The servers with a vote.
        voters: Vec<NodeId>,
        /// The servers without a vote.
        learners: Vec<NodeId>,
    },
    /// Makes a server take a snapshot now.
    Compact(NodeId),
    /// Transfers leadership to a server.
    Transfer(NodeId),
    /// Cuts all links between a server and the others, in both directions.
    Isolate(NodeId),
    /// Cuts one direction of a link.
    Cut(Address, Address),
    /// Restores one direction of a link.
    Mend(Address, Address),
    /// Splits the cluster into sides that cannot reach each other. Servers not named form one more
    /// side. Replaces earlier cuts.
    Partition(Vec<Vec<NodeId>>),
    /// Splits the cluster into sides, but a server that is named on two of them reaches both.
    /// Servers not named form one more side. Replaces earlier cuts.
    Bridge(Vec<Vec<NodeId>>),
    /// Lets messages pass from some servers to others, but not back. Replaces earlier cuts.
    OneWay {
        /// The servers whose messages arrive.
        from: Vec<NodeId>,
        /// The servers that receive them, and whose own messages do not arrive.
        to: Vec<NodeId>,
    },
    /// Restores all links that are cut.
    Heal,
    /// Sets links, disks and clocks back to how they were at the start: no more losses, lies or
    /// wrong clocks. Also releases held messages and cancels planned crashes. Cuts, crashed servers
    /// and paused servers stay as they are.
    Calm,
    /// Cuts or restores the link between a client and a server, in both directions.
    Reach {
        /// The client; if none, all clients.
        client: Option<ClientId>,
        /// The server.
        server: NodeId,
        /// Whether they reach each other from now on.
        reachable: bool,
    },
    /// Makes a client generate random calls, in addition to those submitted.
    Work {
        /// The client; if none, all clients.
        client: Option<ClientId>,
        /// The kind of calls.
        work: Work,
    },
    /// Makes a client, or all clients, stop generating calls.
    Rest(Option<ClientId>),
    /// Sets how long after a call a client gives up.
    Patience {
        /// The client; if none, all clients.
        client: Option<ClientId>,
        /// The time in ticks. None: it never gives up.
        ticks: Option<u64>,
    },
    /// Sets how long a client waits for a reply before it asks another server.
    Retry {
        /// The client; if none, all clients.
        client: Option<ClientId>,
        /// The time in ticks.
        ticks: u64,
    },
    /// Sets the delay of one direction of a link, or of all links, in ticks.
    Delay {
        /// The direction; if none, all links.
        link: Direction,
        /// The minimum.
        min: u64,
        /// The maximum.
        max: u64,
        /// How delays are distributed between them.
        shape: Shape,
    },
    /// Sets how many messages are lost.
    Loss {
        /// The direction; if none, all links.
        link: Direction,
        /// The share in permille.
        permille: u32,
    },
    /// Sets how many messages arrive twice.
    Duplicate {
        /// The direction; if none, all links.
        link: Direction,
        /// The share in permille.
        permille: u32,
    },
    /// Sets how many responses and replies are late, so that many messages overtake them.
    Late {
        /// The direction; if none, all links.
        link: Direction,
        /// The share in permille.
        permille: u32,
    },
    /// Sets how many messages are held back, so that the next ones overtake them.
    Reorder {
        /// The direction; if none, all links.
        link: Direction,
        /// The share in permille.
        permille: u32,
    },
    /// Sets whether messages may overtake each other.
    Order {
        /// The direction; if none, all links.
        link: Direction,
        /// The order to keep.
        order: Order,
    },
    /// Sets the bandwidth of a link.
    Bandwidth {
        /// The direction; if none, all links.
        link: Direction,
        /// In bytes per tick. None: unlimited.
        bytes: Option<u32>,
    },
    /// Sets how long a sync of a disk takes, in ticks.
    DiskLatency {
        /// The server whose disk it is; if none, all disks.
        server: Option<NodeId>,
        /// The minimum.
        min: u64,
        /// The maximum.
        max: u64,
    },
    /// Switches a fault of a disk on or off.
    Disk {
        /// The server whose disk it is.
        server: NodeId,
        /// The fault.
        fault: DiskFault,
        /// Whether the disk has it from now on.
        on: bool,
    },
    /// Sets the speed of a server's clock.
    Clock {
        /// The server.
        server: NodeId,
        /// The speed in percent of true time.
        percent: u32,
    },
    /// Does something to one message on its way.
    Message {
        /// The message.
        message: MessageId,
        /// What to do.
        deed: MessageAction,
    },
    /// Makes a leader send heartbeats now.
    Heartbeat(NodeId),
    /// Makes a client retry its current call now.
    AskAgain {
        /// The client.
        client: ClientId,
        /// The server to ask; if none, another one than before.
        server: Option<NodeId>,
    },
    /// Replaces a server's disk by an empty one. If the server is running, it crashes.
    Wipe(NodeId),
    /// From now on all servers take snapshots every few hundred calls, and a session forgets old
    /// calls, so that the run needs no more memory as it continues.
    CompactAuto,
    /// Changes an option with which a server starts the next time.
    SetOption(OptionChange),
    /// Gives a server the request of a client without a Clerk.
    RawRequest(RawRequest),
    /// Makes a leader propose a session rule.
    ProposeRule {
        /// The leader.
        server: NodeId,
        /// The most sessions to keep; 0 keeps all.
        limit: u64,
    },
    /// Gives all servers election timeouts from this many ticks to twice as many.
    Timers(u64),
    /// Gives a leader a command for its log, like the lab's `Start`. No client waits for it.
    Propose {
        /// The leader.
        server: NodeId,
        /// The command.
        command: Text,
    },
    /// Makes a server a voter. The server after the last one is first started, with an empty disk.
    Add(NodeId),
    /// Removes a server from the members. It keeps running.
    Remove(NodeId),
    // A new variant goes here, because its position is part of trace hashes.
}

/// A request of a client without a Clerk, which arrives at once.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct RawRequest {
    /// The server at which it arrives.
    pub server: NodeId,
    /// The client.
    pub client: ClientId,
    /// The number that the client has chosen.
    pub number: RequestNumber,
    /// Whether it opens a session. Otherwise it is a Put.
    pub is_opening: bool,
}

impl Action {
    /// Whether it only changes how something behaves from now on.
    pub fn is_setting(&self) -> bool {
        matches!(
            self,
            Self::Reach { .. }
                | Self::Work { .. }
                | Self::Rest(_)
                | Self::Patience { .. }
                | Self::Retry { .. }
                | Self::Delay { .. }
                | Self::Loss { .. }
                | Self::Duplicate { .. }
                | Self::Late { .. }
                | Self::Reorder { .. }
                | Self::Order { .. }
                | Self::Bandwidth { .. }
                | Self::DiskLatency { .. }
                | Self::Disk { .. }
                | Self::Clock { .. }
                | Self::SetOption(_)
                | Self::RawRequest(_)
                | Self::ProposeRule { .. }
                | Self::Timers(_)
        )
    }
}

impl Action {
    /// Whether it may keep servers from working, or gives them work that no client asked for.
    pub fn disturbs(&self) -> bool {
        !matches!(
            self,
            Self::Submit { .. }
                | Self::Propose { .. }
                | Self::CompactAuto
                | Self::Heartbeat(_)
                | Self::AskAgain { .. }
                | Self::Work { .. }
                | Self::Rest(_)
                | Self::Patience { .. }
                | Self::Retry { .. }
        )
    }
}

/// The kind of calls that a client generates. What is not given stays as it was. At first a client
/// uses the keys k1 to k5, and makes 40 % Appends, 20 % Puts and 40 % Gets.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Work {
    /// Minimum and maximum pause between two calls, in ticks.
    pub think: (u64, u64),
    /// The keys.
    pub keys: Option<KeyChoice>,
    /// The shares of Gets, Puts and Appends; together 1000 permille.
    pub shares: Option<Shares>,
    /// How Gets are prevented from being stale.
    pub via: Option<ReadMode>,
}

/// The keys of a workload.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum KeyChoice {
    /// This many keys, starting with k1.
    Count(u32),
    /// Keys and values are short words, which are easier to read but not unique.
    Words,
}

/// The shares of the kinds of calls, in permille.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
#[expect(missing_docs, reason = "the names say it")]
pub struct Shares {
    pub gets: u32,
    pub puts: u32,
    pub appends: u32,
}

/// A fault of a disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum DiskFault {
    /// It reports writes as durable that a crash would lose. When it stops lying, it writes them.
    Lie,
    /// It syncs each write separately, several at the same time, so that they finish out of order.
    Disorder,
    /// It refuses writes. A server that cannot write stops.
    Full,
}

impl DiskFault {
    /// All faults.
    pub const ALL: [Self; 3] = [Self::Lie, Self::Disorder, Self::Full];

    /// The word used in the action language.
    pub fn word(self) -> &'static str {
        match self {
            Self::Lie => "lie",
            Self::Disorder => "disorder",
            Self::Full => "full",
        }
    }
}

/// Something that can be done to a message on its way.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum MessageAction {
    /// It arrives now, even if the network would have lost it, unless the receiver is down.
    Deliver,
    /// It is lost now.
    Drop,
    /// The network makes a copy, which is sent now.
    Copy,
    /// It stops on its way until it is released.
    Hold,
    /// It continues.
    Release,
}

impl MessageAction {
    /// All of them.
    pub const ALL: [Self; 5] = [Self::Deliver, Self::Drop, Self::Copy, Self::Hold, Self::Release];

    /// The word used in the action language.
    pub fn word(self) -> &'static str {
        match self {
            Self::Deliver => "deliver",
            Self::Drop => "drop",
            Self::Copy => "copy",
            Self::Hold => "hold",
            Self::Release => "release",
        }
    }
}

/// The immediate result of an action.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Outcome {
    /// It was done.
    Done,
    /// The client made a call, or will make it, with this number.
    Submitted(ClientId, RequestNumber),
}
