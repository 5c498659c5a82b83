//! The actions that are no variant of [`Action`].
//!
//! A later action is an [`Action::DiskLatency`]:
//!
//! | field | holds |
//! | --- | --- |
//! | `server` | `u32::MAX` minus the server that the action names, which counts as at most 32 |
//! | `min`, bits 0 to 31 | its subject, such as an option or a client |
//! | `min`, bits 32 to 39 | the kind of action; a new one takes the next number |
//! | `min`, bits 40 to 63 | how far the server is above 32, so that an error can name it |
//! | `max` | its value |
//!
//! Such an action counts as a setting that disturbs the cluster, so it is reported by `Event::Tuned`.
//! `compact auto` and `keys words` are older, and have values of their own.

use crate::sim::options::OPTIONS;
use crate::sim::{Action, DecodedAction, KeyChoice, OptionChange, RawRequest, SERVERS_MAX, Work};
use kvraft_engine::types::{ClientId, NodeId, RequestNumber};

const OPTION: u64 = 0;
const PUT: u64 = 1;
const OPENING: u64 = 2;
const SESSIONS: u64 = 3;
const TIMERS: u64 = 4;

/// The highest server that has a reserved id. No world has it.
const HIGHEST_SERVER: u32 = SERVERS_MAX + 1;
const EXCESS_MAX: u32 = (1 << 24) - 1;

impl Action {
    /// `compact auto`: from now on all servers take snapshots every few hundred calls, and a
    /// session forgets old calls, so that the run needs no more memory as it continues. Its id is
    /// not that of a server.
    pub const COMPACT_AUTO: Self = Self::Compact(NodeId(u32::MAX));

    /// What this action is. Match on this first: a line such as `option 2 pre_vote on` has no variant
    /// of its own, and looks like an action on a server that does not exist.
    #[inline]
    pub fn decoded(&self) -> DecodedAction<'_> {
        if let Self::DiskLatency { server: Some(id), min, max } = *self
            && let Some(later) = decode_later(id, min, max)
        {
            return later;
        }
        if matches!(*self, Self::COMPACT_AUTO) {
            return DecodedAction::CompactAuto;
        }
        DecodedAction::Plain(self)
    }

    /// Whether an action with this server could be taken for another action.
    pub(crate) fn is_reserved_id(server: NodeId) -> bool {
        u32::MAX - server.0 <= HIGHEST_SERVER
    }
}

fn decode_later(id: NodeId, min: u64, value: u64) -> Option<DecodedAction<'static>> {
    let named = Action::is_reserved_id(id).then_some(u32::MAX - id.0)?;
    let server = NodeId(named + u32::try_from(min >> 40).ok()?);
    let subject = u32::try_from(min & u64::from(u32::MAX)).ok()?;
    match (min >> 32) & 0xff {
        OPTION if (subject as usize) < OPTIONS.len() => {
            Some(DecodedAction::Option(OptionChange { server, option: subject as usize, value }))
        }
        kind @ (PUT | OPENING) => Some(DecodedAction::Request(RawRequest {
            server,
            client: ClientId(subject),
            number: RequestNumber(value),
            is_opening: kind == OPENING,
        })),
        SESSIONS if subject == 0 => Some(DecodedAction::Sessions { server, limit: value }),
        TIMERS if subject == 0 => Some(DecodedAction::Timers(value)),
        _ => None,
    }
}

fn encode_later(server: NodeId, kind: u64, subject: u64, value: u64) -> Action {
    let named = server.0.min(HIGHEST_SERVER);
    let excess = u64::from((server.0 - named).min(EXCESS_MAX));
    let min = excess << 40 | kind << 32 | subject;
    Action::DiskLatency { server: Some(NodeId(u32::MAX - named)), min, max: value }
}

impl From<DecodedAction<'_>> for Action {
    fn from(action: DecodedAction<'_>) -> Self {
        match action {
            DecodedAction::Plain(action) => action.clone(),
            DecodedAction::CompactAuto => Self::COMPACT_AUTO,
            DecodedAction::Option(OptionChange { server, option, value }) => {
                encode_later(server, OPTION, option as u64, value)
            }
            DecodedAction::Request(RawRequest { server, client, number, is_opening }) => {
                let kind = if is_opening { OPENING } else { PUT };
                encode_later(server, kind, client.0.into(), number.0)
            }
            DecodedAction::Sessions { server, limit } => encode_later(server, SESSIONS, 0, limit),
            DecodedAction::Timers(least) => encode_later(NodeId(0), TIMERS, 0, least),
        }
    }
}

impl Work {
    /// `keys words`: keys and values are short words, which are easier to read but not unique. No
    /// workload can have this number of keys.
    pub const WORDS: u32 = u32::MAX;

    /// What `keys` means; none if the keys stay as they are.
    pub fn key_choice(&self) -> Option<KeyChoice> {
        let choice =
            |keys| if keys == Self::WORDS { KeyChoice::Words } else { KeyChoice::Count(keys) };
        self.keys.map(choice)
    }

    pub(crate) fn choose_keys(&mut self, choice: KeyChoice) {
        self.keys = Some(match choice {
            // The largest count must stay too large.
            KeyChoice::Count(count) => count.min(Self::WORDS - 1),
            KeyChoice::Words => Self::WORDS,
        });
    }
}
