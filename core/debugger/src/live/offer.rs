//! The actions that can be done to foreign code, and why the others cannot.

use super::error::{LiveError, Result, ensure};
use super::words;
use kvraft_engine::kv::{Command, ReadMode};
use kvraft_engine::types::{ClientId, NodeId};
use kvraft_sim::console;
use kvraft_sim::sim::{Action, Address, Shape};

/// The verbs that some line can use. `compact` is among them only if the cluster has it.
pub const VERBS: [&str; 23] = [
    "put",
    "append",
    "get",
    "crash",
    "restart",
    "pause",
    "resume",
    "compact",
    "isolate",
    "partition",
    "bridge",
    "oneway",
    "cut",
    "mend",
    "heal",
    "calm",
    "delay",
    "loss",
    "deliver",
    "drop",
    "copy",
    "hold",
    "release",
];

/// The highest number of a client.
pub const LAST_CLIENT: u32 = 8;
/// The longest time that a message may take, in ms.
const DELAY_MAX: u64 = 60_000;
/// The maximum length of a key or a value, in bytes.
const TEXT_MAX: usize = 1000;

/// Refuses a line that is no action, or that no live cluster can do, whoever leads.
pub fn check_line(line: &str) -> Result {
    check(&console::parse(line, Some(NodeId(0)))?)
}

fn check(action: &Action) -> Result {
    let is_client = |end: &Address| matches!(end, Address::Client(_));
    let reason = match action {
        Action::Timeout(_) | Action::Heartbeat(_) => words::NO_TIMERS,
        Action::Members { .. } | Action::Add(_) | Action::Remove(_) | Action::Transfer(_) => {
            words::NO_MEMBERS
        }
        Action::DiskLatency { .. } | Action::Disk { .. } | Action::Wipe(_) => words::NO_DISKS,
        Action::Clock { .. } => words::NO_CLOCKS,
        Action::CrashAfter { .. } => words::NO_STEPS,
        Action::Duplicate { .. }
        | Action::Late { .. }
        | Action::Reorder { .. }
        | Action::Order { .. }
        | Action::Bandwidth { .. }
        | Action::Delay { shape: Shape::Tail, .. } => words::NO_NETWORK,
        Action::Work { .. }
        | Action::Rest(_)
        | Action::Patience { .. }
        | Action::Retry { .. }
        | Action::RawRequest(_)
        | Action::Propose { .. }
        | Action::AskAgain { .. } => words::NO_CLERKS,
        Action::CompactAuto => words::NO_AUTO,
        Action::SetOption(_) | Action::ProposeRule { .. } | Action::Timers(_) => words::NO_OPTIONS,
        Action::Reach { .. } => words::NO_CLIENT_LINKS,
        Action::Cut(from, to)
        | Action::Mend(from, to)
        | Action::Delay { link: Some((from, to)), .. }
        | Action::Loss { link: Some((from, to)), .. }
            if is_client(from) || is_client(to) =>
        {
            words::NO_CLIENT_LINKS
        }
        Action::Delay { min, max, .. } => {
            let wrong = || LiveError::new(words::BAD_DELAY).with("most", &DELAY_MAX);
            return ensure((1..=*max).contains(min) && *max <= DELAY_MAX, wrong);
        }
        Action::Loss { permille: 1001.., .. } => words::BAD_LOSS,
        Action::Submit { client, command, .. } => return check_call(*client, command),
        Action::Crash(_)
        | Action::Restart(_)
        | Action::Pause(_)
        | Action::Resume(_)
        | Action::Compact(_)
        | Action::Isolate(_)
        | Action::Cut(..)
        | Action::Mend(..)
        | Action::Partition(_)
        | Action::Bridge(_)
        | Action::OneWay { .. }
        | Action::Heal
        | Action::Calm
        | Action::Loss { .. }
        | Action::Message { .. } => return Ok(()),
    };
    Err(LiveError::new(reason).with("verb", &action.verb()))
}

fn check_call(client: ClientId, command: &Command) -> Result {
    let is_known = matches!(
        command,
        Command::Put { .. } | Command::Append { .. } | Command::Get { via: ReadMode::Log, .. }
    );
    ensure(is_known, || LiveError::new(words::NO_OPERATION))?;
    ensure(client.0 <= LAST_CLIENT, || {
        LiveError::new(words::NO_CLIENT)
            .with("client", &client)
            .with("last", &ClientId(LAST_CLIENT))
    })?;
    let is_short =
        command.key().len() <= TEXT_MAX && command.values().all(|value| value.len() <= TEXT_MAX);
    ensure(is_short, || LiveError::new(words::LONG_TEXT).with("most", &TEXT_MAX))
}

/// The servers that an action names, if [`check_line`] has let it pass.
#[expect(clippy::wildcard_enum_match_arm, reason = "the others name none, or are refused")]
pub fn servers_in(action: &mut Action) -> Vec<&mut NodeId> {
    match action {
        Action::Crash(server)
        | Action::Restart(server)
        | Action::Pause(server)
        | Action::Resume(server)
        | Action::Compact(server)
        | Action::Isolate(server)
        | Action::Submit { first: Some(server), .. } => vec![server],
        Action::Cut(Address::Server(from), Address::Server(to))
        | Action::Mend(Address::Server(from), Address::Server(to))
        | Action::Delay { link: Some((Address::Server(from), Address::Server(to))), .. }
        | Action::Loss { link: Some((Address::Server(from), Address::Server(to))), .. } => {
            vec![from, to]
        }
        Action::Partition(sides) | Action::Bridge(sides) => sides.iter_mut().flatten().collect(),
        Action::OneWay { from, to } => from.iter_mut().chain(to).collect(),
        _ => Vec::new(),
    }
}
