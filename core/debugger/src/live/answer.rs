//! What a cluster answers to an order.

use super::error::{LiveError, Result};
use super::orders::Order;
use super::words;
use crate::evidence::SERVERS_MAX;
use serde_json::Value;

/// What a cluster has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Abilities {
    /// The number of its servers, which count from 0.
    pub servers: u32,
    /// Whether calls go through a key/value service. Otherwise they are commands for the leader.
    pub has_service: bool,
    /// Whether `compact` may work.
    pub has_snapshots: bool,
}

pub struct Answer<'a> {
    /// The new lines of the trace.
    pub lines: &'a str,
    /// The cluster's time in ms.
    pub now: u64,
    pub has_ended: bool,
    last: Value,
}

impl<'a> Answer<'a> {
    pub fn read(text: &'a str) -> Result<Self> {
        let (lines, last) = text.split_at(text.trim_end().rfind('\n').map_or(0, |end| end + 1));
        let last: Value = serde_json::from_str(last).unwrap_or_default();
        let now = last["now"].as_u64().ok_or_else(|| LiveError::new(words::BAD_ANSWER))?;
        Ok(Self { lines, now: now / 1000, has_ended: last["ended"] == true, last })
    }

    /// What the answer to `begin` says of the cluster.
    pub fn abilities(&self) -> Option<Abilities> {
        let servers = u32::try_from(self.last["servers"].as_u64()?).ok();
        Some(Abilities {
            servers: servers.filter(|servers| (1..=SERVERS_MAX).contains(servers))?,
            has_service: self.last["service"] == true,
            has_snapshots: self.last["snapshots"] == true,
        })
    }

    /// Whether the cluster itself has found something wrong, as a hunt would.
    pub fn has_finding(&self) -> bool {
        let lines = self.lines.lines();
        let marked =
            lines.filter(|line| line.contains("\"finding\"") || line.contains("\"stall\""));
        marked
            .filter_map(|line| serde_json::from_str::<Value>(line).ok())
            .any(|line| line["e"] == "stall" || line["e"] == "say" && line["finding"].is_string())
    }

    /// Why the order was not done.
    pub fn refusal(&self, order: &Order) -> Option<LiveError> {
        let code = self.last["refused"].as_str()?;
        let word = match (code, order["do"].as_str().unwrap_or_default()) {
            (_, "begin") if order["test"].is_string() => words::NO_TAKE_OVER,
            ("down", _) => words::DOWN,
            ("up", _) => words::UP,
            ("paused", "deliver") => words::RECEIVER_PAUSED,
            ("paused", _) => words::PAUSED,
            ("not-paused", _) => words::NOT_PAUSED,
            ("nothing-new", _) => words::NOTHING_NEW,
            ("not-leader", _) => words::NOT_LEADER,
            ("no-message", _) => words::NO_MESSAGE,
            ("held", _) => words::HELD,
            ("not-held", _) => words::NOT_HELD,
            ("busy", _) => words::BUSY,
            ("cannot", "copy") => words::NO_COPY,
            ("cannot", "compact") => words::NO_COMPACT,
            _ => return Some(LiveError::new(words::REFUSED).with("reason", &code)),
        };
        let mut error = LiveError::new(word);
        for (fact, sign, member) in
            [("server", 'S', "s"), ("message", 'm', "m"), ("client", 'C', "client")]
        {
            if let Some(number) = order[member].as_u64() {
                error = error.with(fact, &format_args!("{sign}{number}"));
            }
        }
        Some(order["test"].as_str().iter().fold(error, |error, test| error.with("test", test)))
    }
}
