//! All that is needed to repeat a live run, besides the program.

use super::error::{LiveError, Result, ensure};
use super::orders::Order;
use super::scenarios::Scenario;
use super::scene::Route;
use super::words;
use serde_json::json;

/// The highest seed: JavaScript's numbers are exact up to here.
const SEED_MAX: u64 = (1 << 53) - 1;
const SERVERS_MAX: u32 = 7;
/// The maximum number of actions in a run.
pub const ACTIONS_MAX: usize = 10_000;
/// The latest time that a file may name, in ms: a day.
pub const TIME_MAX: u64 = 86_400_000;

#[derive(Clone, Debug)]
pub struct Plan {
    /// The hash of the program that it was made with.
    pub module: u32,
    pub seed: u64,
    pub origin: Origin,
    /// In the order of their times.
    pub deeds: Vec<Deed>,
    /// The time up to which it was played, in ms.
    pub end: u64,
}

#[derive(Clone, Debug)]
pub enum Origin {
    New {
        servers: u32,
    },
    /// A run of the hunt or of a test, up to a time in ms.
    Run {
        test: String,
        only: Option<Vec<String>>,
        faults: Option<String>,
        from: u64,
    },
    Scenario(&'static Scenario),
}

/// An action, with the facts that give it a meaning on another build.
#[derive(Clone, Debug)]
pub struct Deed {
    /// Its time in ms.
    pub at: u64,
    pub line: String,
    /// The server that led then.
    pub leader: Option<u32>,
    /// The message that it names.
    pub message: Option<Route>,
}

impl Plan {
    pub fn new(module: u32, seed: u64, origin: Origin) -> Result<Self> {
        ensure(seed <= SEED_MAX, || LiveError::new(words::BAD_SEED).with("most", &SEED_MAX))?;
        if let Origin::New { servers } = origin {
            let wrong = || LiveError::new(words::BAD_SERVERS).with("most", &SERVERS_MAX);
            ensure((1..=SERVERS_MAX).contains(&servers), wrong)?;
        }
        let end = if let Origin::Run { from, .. } = origin { from } else { 0 };
        ensure(end <= TIME_MAX, || LiveError::new(words::BAD_MEMBER).with("place", &"from"))?;
        Ok(Self { module, seed, origin, deeds: Vec::new(), end })
    }

    /// The first order.
    pub fn beginning(&self) -> Order {
        let mut order = json!({ "do": "begin", "seed": self.seed });
        match &self.origin {
            Origin::New { servers } => order["servers"] = (*servers).into(),
            Origin::Scenario(scenario) => {
                order["servers"] = scenario.servers.into();
                if !scenario.uses_service() {
                    order["service"] = false.into();
                }
            }
            Origin::Run { test, only, faults, from } => {
                (order["test"], order["from"]) = (json!(test), json!(from * 1000));
                for (name, value) in [("only", json!(only)), ("faults", json!(faults))] {
                    if !value.is_null() {
                        order[name] = value;
                    }
                }
            }
        }
        order
    }

    /// Forgets all that comes after a time.
    pub fn cut_after(&mut self, time: u64) {
        self.deeds.retain(|deed| deed.at <= time);
        if let Origin::Run { from, .. } = &mut self.origin {
            *from = time.min(*from);
        }
        self.end = time;
    }
}
