//! The name of one run of a module, as links and traces carry it: `TEST.SEED.MODULE[.FAULTS]`.
//! `www/src/own-raft/program/ticket.ts` reads the same.

use kvraft_debugger::hunt::NAME;
use kvraft_debugger::hunt::search::Run;
use std::fmt;

/// The highest seed: JavaScript's numbers are exact up to here.
pub const SEED_MAX: u64 = (1 << 53) - 1;

/// All that is needed to repeat a run, besides the module itself.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Ticket {
    pub test: String,
    pub seed: u64,
    /// The [`hash`] of the module.
    pub module: u32,
    /// The faults that stay on in a shrunk run: their numbers, and `tester` for all cuts and
    /// crashes.
    pub only: Option<Vec<String>>,
}

/// FNV-1a. It tells one build from another, and is no protection against forgery.
pub fn hash(bytes: &[u8]) -> u32 {
    bytes.iter().fold(0x811C_9DC5, |hash, byte| (hash ^ u32::from(*byte)).wrapping_mul(0x0100_0193))
}

/// Whether this can be the name of a test in Go.
pub fn is_test(name: &str) -> bool {
    !name.is_empty() && name.chars().all(|c| c.is_alphanumeric() || c == '_')
}

impl Ticket {
    pub fn of_hunt(run: &Run, module: u32) -> Self {
        let whole = Self { test: NAME.to_owned(), seed: run.seed, module, only: None };
        whole.with_only(run.only.as_deref())
    }

    pub fn with_only(&self, only: Option<&[u64]>) -> Self {
        Self { only: only.map(|only| only.iter().map(u64::to_string).collect()), ..self.clone() }
    }

    /// The numbers in `only`.
    pub fn decisions(&self) -> Option<Vec<u64>> {
        Some(self.only.as_ref()?.iter().filter_map(|number| number.parse().ok()).collect())
    }

    /// Finds a ticket by itself, in a link, or in the first line of a trace.
    pub fn find(text: &str) -> Option<Self> {
        let marked = ["wasm=", "\"wasm\":\""].iter().find_map(|mark| text.split_once(mark));
        let text = marked.map_or(text, |(_, rest)| rest).split(['#', '&', '"']).next()?;
        let mut parts = text.trim().splitn(4, '.');
        let is_fault = |item: &String| item == "tester" || item.parse::<u64>().is_ok();
        let ticket = Self {
            test: parts.next().filter(|name| is_test(name))?.to_owned(),
            seed: parts.next()?.parse().ok().filter(|seed| *seed <= SEED_MAX)?,
            module: u32::from_str_radix(parts.next().filter(|hash| hash.len() == 8)?, 16).ok()?,
            only: parts.next().map(|list| {
                list.split('-').filter(|_| list != "none").map(str::to_owned).collect()
            }),
        };
        ticket.only.iter().flatten().all(is_fault).then_some(ticket)
    }
}

impl fmt::Display for Ticket {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}.{:08x}", self.test, self.seed, self.module)?;
        match self.only.as_deref() {
            None => Ok(()),
            Some([]) => f.write_str(".none"),
            Some(faults) => write!(f, ".{}", faults.join("-")),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_ticket_is_found_wherever_it_was_written() {
        for name in ["TestA.7.00c0ffee", "TestA.0.00c0ffee.none", "TestA.7.00c0ffee.tester-3-14"] {
            for text in [
                name.to_owned(),
                format!("/#own-raft&wasm={name}"),
                format!("{{\"wasm\":\"{name}\"}}"),
            ] {
                assert_eq!(Ticket::find(&text).expect("it is one").to_string(), name);
            }
        }
        assert_eq!(hash(b"foobar"), 0xBF9C_F968);
    }

    #[test]
    fn a_damaged_ticket_is_none() {
        for text in [
            "raft.jsonl",
            "A.7.00c0",
            "A.7.00c0ffee.3-",
            "A|B.7.00c0ffee",
            "A.9007199254740992.00c0ffee",
        ] {
            assert_eq!(Ticket::find(text), None, "{text}");
        }
    }
}
