//! What a seed does to its cluster: which faults, how often, for how long, and after which events.

use super::cluster::Cluster;
use super::cue::Cue;
use super::scale::Scale;
use super::situations::Kind;
use crate::nemesis::fault::{Fault, LinkFault};
use crate::sim::{DiskFault, Setup};
use kvraft_engine::kv::ReadMode;
use kvraft_engine::rng::Rng;

/// The kinds of faults. One that is listed several times is more likely.
const KINDS: [Fault; 39] = [
    Fault::Crash,
    Fault::Crash,
    Fault::Crash,
    Fault::Crash,
    Fault::CrashAmidStep,
    Fault::Pause,
    Fault::Pause,
    Fault::Timeout,
    Fault::Timeout,
    Fault::Cut,
    Fault::Cut,
    Fault::Isolate,
    Fault::Isolate,
    Fault::Isolate,
    Fault::Partition,
    Fault::OneWay,
    Fault::Bridge,
    Fault::Link(LinkFault::Delay),
    Fault::Link(LinkFault::Delay),
    Fault::Link(LinkFault::LongTail),
    Fault::Link(LinkFault::Loss),
    Fault::Link(LinkFault::Duplicate),
    Fault::Link(LinkFault::Late),
    Fault::Link(LinkFault::Reorder),
    Fault::Link(LinkFault::Fifo),
    Fault::Link(LinkFault::Bandwidth),
    Fault::SlowDisk,
    Fault::Disk(DiskFault::Disorder),
    Fault::Disk(DiskFault::Full),
    Fault::Clock,
    Fault::Reach,
    Fault::Members,
    Fault::Members,
    Fault::Members,
    Fault::Transfer,
    Fault::Transfer,
    Fault::Compact,
    Fault::Compact,
    Fault::Work,
];

/// The number of seeds in a thousand whose disks lie.
const LIARS: u32 = 10;

/// The faults that make a message outlive something, or keep a server from hearing of it.
const CHANGES: [Fault; 9] = [
    Fault::Crash,
    Fault::Crash,
    Fault::Crash,
    Fault::Isolate,
    Fault::Isolate,
    Fault::Pause,
    Fault::Transfer,
    Fault::Members,
    Fault::Compact,
];

pub const READ_MODES: [ReadMode; 3] = [ReadMode::Log, ReadMode::Index, ReadMode::Lease];

#[derive(Clone, Debug)]
pub struct Plan {
    /// The faults last for this many ticks, or until the run has `events` events.
    pub length: u64,
    pub events: u64,
    /// The faults that come at random times.
    pub sources: Vec<Source>,
    /// For each kind of event, what follows it, if anything.
    pub triggers: [Option<Trigger>; Cue::COUNT],
    /// The permille of faults at random times that hit the leader.
    pub at_leader: u32,
    /// The longest pause of a client between two calls, in ticks.
    pub think: u64,
    /// The number of clients that call by themselves. The others only call when a fault makes them.
    pub workers: u32,
    pub keys: u32,
    /// The permille of calls that are Gets.
    pub gets: u32,
    /// The mode of all reads; none if each client and each call draws its own.
    pub read_mode: Option<ReadMode>,
    /// Whether some Puts are at versions. Then there are no Deletes, and no message is duplicated:
    /// see `Command::PutAt`.
    pub has_versions: bool,
}

/// A kind of fault with its distributions.
#[derive(Clone, Copy, Debug)]
pub struct Source {
    pub fault: Fault,
    /// The mean ticks between two faults. For a trigger: the most ticks before it acts again.
    pub interval: u64,
    /// The most ticks for which one lasts.
    pub duration: u64,
}

/// What follows an event of one kind.
#[derive(Clone, Copy, Debug)]
pub struct Trigger {
    /// The fault, which hits the server of the event, or one end of the message.
    pub source: Source,
    /// The permille of faults that hit the receiver of the message, and not its sender.
    pub at_receiver: u32,
    /// Whether the fault waits until the message arrives.
    pub is_on_arrival: bool,
    /// The most ticks from then to the fault.
    pub delay: u64,
    /// What happens to the message itself.
    pub treatment: Treatment,
    /// The most ticks for which the message is held.
    pub hold: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Treatment {
    Pass,
    Drop,
    /// It arrives at once, right after a new write at its receiver.
    Crowd,
    Hold,
    /// It is held until it can be mistaken for a later message, see `Held`.
    HoldUntilNext,
    /// The same, but first copies of it arrive, at several such moments.
    Replay,
}

impl Plan {
    pub fn draw(cluster: &Cluster, setup: &Setup, rng: &mut Rng) -> Self {
        let timeout = cluster.timeout;
        let has_versions = rng.chance(200);
        let source = |fault: Fault, rng: &mut Rng| {
            let is_barred = has_versions && fault == Fault::Link(LinkFault::Duplicate);
            let is_call = fault == Fault::Call;
            let (min, max) =
                if is_call { (cluster.hop, 2 * timeout) } else { (timeout / 4, 12 * timeout) };
            Source {
                fault: if is_barred { Fault::Link(LinkFault::Loss) } else { fault },
                interval: rng.scale(min, max),
                duration: rng.scale(timeout / 16, 16 * timeout),
            }
        };
        // Half of the seeds concentrate on one kind of event, and have few other faults.
        let focus = rng.chance(500).then(|| rng.one_of(&Cue::all().collect::<Vec<_>>()));
        let count = if focus.is_some() { rng.between(0, 2) } else { rng.between(1, 5) };
        let mut kinds: Vec<Fault> = (0..count).map(|_| rng.one_of(&KINDS)).collect();
        kinds.extend(focus.map_or(&[][..], Cue::causes));
        kinds.extend(setup.members.map(|_| Fault::Members));
        kinds.extend(rng.chance(LIARS).then_some(Fault::LIE));
        // Calls at any server, besides those that the clients make by themselves.
        kinds.extend(rng.chance(700).then_some(Fault::Call));
        let sources: Vec<Source> = kinds.iter().map(|&fault| source(fault, rng)).collect();
        let share =
            if focus.is_some() { rng.one_of(&[0, 100]) } else { rng.one_of(&[0, 100, 200, 400]) };
        kinds.extend([Fault::Crash, Fault::Isolate, Fault::Call, Fault::Straggler]);
        let mut triggers = [None; Cue::COUNT];
        for (cue, trigger) in Cue::all().zip(&mut triggers) {
            let fault = if Some(cue) == focus {
                Some(rng.one_of(&CHANGES))
            } else if cue == Cue::Written && rng.chance(500) {
                // A stale value shows best right after a write.
                Some(Fault::Call)
            } else {
                rng.chance(share).then(|| rng.one_of(&kinds))
            };
            *trigger = fault.map(|it| Trigger::draw(source(it, rng), timeout, has_versions, rng));
        }
        let read_mode = match focus {
            Some(Cue::Sent(Kind::ReadIndex | Kind::ReadIndexResponse)) => Some(ReadMode::Index),
            _ if cluster.lease_drift.is_some() && rng.chance(600) => Some(ReadMode::Lease),
            _ => rng.chance(600).then(|| rng.one_of(&READ_MODES)),
        };
        Self {
            length: timeout * rng.scale(16, 120),
            events: rng.scale(4_000, 16_000),
            sources,
            triggers,
            at_leader: rng.one_of(&[0, 300, 800]),
            think: rng.scale(cluster.hop / 2, 8 * timeout),
            workers: setup.clients - rng.scale32(0, (setup.clients - 1).into()),
            keys: rng.scale32(1, 8),
            gets: rng.one_of(&[100, 400, 700, 900]),
            read_mode,
            has_versions,
        }
    }

    /// Each kind of fault in the plan, once.
    pub fn kinds(&self) -> Vec<Fault> {
        let triggered = self.triggers.iter().flatten().map(|trigger| &trigger.source);
        let planned: Vec<Fault> = self.sources.iter().chain(triggered).map(|it| it.fault).collect();
        Fault::ALL.into_iter().filter(|fault| planned.contains(fault)).collect()
    }
}

impl Trigger {
    fn draw(source: Source, timeout: u64, has_versions: bool, rng: &mut Rng) -> Self {
        use Treatment::{Crowd, Drop, Hold, HoldUntilNext, Pass, Replay};
        let replay = if has_versions { HoldUntilNext } else { Replay };
        Self {
            source,
            at_receiver: rng.one_of(&[0, 500, 1000]),
            is_on_arrival: rng.chance(400),
            delay: if rng.chance(700) { 0 } else { rng.scale(1, timeout) },
            treatment: rng.one_of(&[
                Pass,
                Pass,
                Pass,
                Drop,
                Crowd,
                Crowd,
                Hold,
                Hold,
                HoldUntilNext,
                replay,
                replay,
            ]),
            hold: rng.scale(timeout / 4, 32 * timeout),
        }
    }
}
