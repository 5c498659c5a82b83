//! How a setting enters the trace hash, which links store.
//!
//! The hash is derived, so the order of the variants and fields in `Event`, `Action` and all that they
//! contain is a stored format: add new ones at the end. Releases before 0.2.0 hashed three actions as
//! the latency of a disk that no server has, and words as the largest number of keys.

use super::action::{Action, KeyChoice, RawRequest};
use super::options::OptionChange;
use kvraft_engine::types::NodeId;
use std::hash::{Hash, Hasher};

/// The action whose derived hash stands for this one; none if it has its own.
#[expect(clippy::wildcard_enum_match_arm, reason = "each other action has its own hash")]
pub(super) fn hashed_in_place_of(action: &Action) -> Option<Action> {
    let (server, kind, subject, max) = match *action {
        Action::SetOption(OptionChange { server, option, value }) => {
            (server, 0, option as u64, value)
        }
        Action::RawRequest(RawRequest { server, client, number, is_opening }) => {
            (server, 1 + u64::from(is_opening), client.0.into(), number.0)
        }
        Action::ProposeRule { server, limit } => (server, 3, 0, limit),
        _ => return None,
    };
    let server = Some(NodeId(u32::MAX - server.0));
    Some(Action::DiskLatency { server, min: kind << 32 | subject, max })
}

impl Hash for KeyChoice {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        hasher.write_u32(if let Self::Count(keys) = *self { keys } else { u32::MAX });
    }
}
