//! Makes one history of the calls that the servers tell.
//!
//! A history accuses the store if a write is missing from it. So each applied write must have a
//! call. One without, whose server was killed before it could tell, is added as a call that never
//! returned. Where not even the entries are known, the trace says that there are other writers.

use super::lines::{Lines, quoted};
use super::record::{Contents, Extent, Operation, Outcome};
use kvraft_engine::hash::fingerprint;
use kvraft_engine::types::NodeId;
use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::{self, Display};

/// The maximum number of writes that are remembered.
const REMEMBERED: usize = 100_000;
/// With more keys whose values are unknown, all count as unknown.
const UNKNOWN_MAX: usize = 200;

#[derive(Debug, Default)]
pub(super) struct History {
    /// By server and ticket.
    open: BTreeMap<(NodeId, u64), Call>,
    /// A history's client makes one call at a time. These are free, each since its last return.
    free: BTreeSet<(u64, u64)>,
    clients: u64,
    /// All entries up to this one are accounted for.
    applied: u64,
    /// For the fingerprint of a write, the number of its calls that no entry has followed.
    unapplied: BTreeMap<u64, u32>,
    /// The latest entries whose writes were answered.
    answered: BTreeSet<u64>,
    /// The keys whose values are unknown, and whether the trace has said so.
    unknown: BTreeMap<String, bool>,
    is_all_unknown: bool,
}

#[derive(Debug)]
struct Call {
    operation: Operation,
    time: u64,
    /// That of a write. A read gets one when it returns.
    client: Option<u64>,
    /// The last entry that was applied when it was made.
    applied: u64,
}

impl History {
    pub(super) fn called(
        &mut self,
        at: (NodeId, u64),
        operation: Operation,
        time: u64,
        out: &mut Lines,
    ) {
        if !self.admits(&operation, out) {
            return;
        }
        let client = (operation.verb != "get").then(|| self.client(time));
        if let Some(client) = client {
            out.line("calling", members(client, &operation, time));
            *self.unapplied.entry(fingerprint(&operation)).or_default() += 1;
            if self.unapplied.len() > REMEMBERED {
                self.unapplied.clear();
                self.doubt_all(out);
            }
        }
        self.open.insert(at, Call { operation, time, client, applied: self.applied });
    }

    pub(super) fn replied(
        &mut self,
        at: (NodeId, u64),
        outcome: Option<Outcome>,
        time: u64,
        out: &mut Lines,
    ) {
        let Some(call) = self.open.remove(&at) else { return };
        let outcome = outcome.filter(|Outcome { index, .. }| match call.client {
            // A retry gets the answer of an earlier call, and took no effect of its own.
            Some(_) => *index > call.applied && self.answered.insert(*index),
            // A read may have seen an entry that no server has told yet.
            None => *index <= self.applied,
        });
        if self.answered.len() > REMEMBERED {
            self.answered.pop_first();
        }
        match outcome {
            Some(Outcome { answer, .. }) => {
                let client = call.client.unwrap_or_else(|| self.client(call.time));
                let members = members(client, &call.operation, call.time);
                out.line("call", format_args!(r#"{members},"return":{time},"answer":{answer}"#));
                self.free.insert((client, time));
            }
            None => call.never_returns(out),
        }
    }

    /// Ends the calls at a server whose replies will not be told.
    pub(super) fn abandon(&mut self, server: NodeId, out: &mut Lines) {
        let calls = self.open.extract_if((server, 0)..=(server, u64::MAX), |_, _| true);
        calls.for_each(|(_, call)| call.never_returns(out));
    }

    pub(super) fn applied(&mut self, index: u64, write: Option<&Operation>, out: &mut Lines) {
        if index <= self.applied {
            return;
        }
        if std::mem::replace(&mut self.applied, index) + 1 < index {
            self.doubt_all(out);
        }
        let Some(write) = write.filter(|write| self.admits(write, out)) else { return };
        match self.unapplied.entry(fingerprint(write)) {
            Entry::Occupied(calls) if *calls.get() == 1 => drop(calls.remove()),
            Entry::Occupied(mut calls) => *calls.get_mut() -= 1,
            Entry::Vacant(_) if self.is_all_unknown => {}
            Entry::Vacant(_) => {
                self.clients += 1;
                out.line("call", members(self.clients, write, 0));
            }
        }
    }

    /// Takes in a store, which may be the result of entries that no server has told.
    pub(super) fn store(&mut self, store: &Contents, out: &mut Lines) {
        if store.index <= self.applied {
            return;
        }
        self.applied = store.index;
        // A read that is open has no client yet, and may return one of these values.
        if store.extent == Extent::All && self.clients == 0 && self.open.is_empty() {
            self.unknown.extend(store.values.iter().map(|(key, _)| (key.clone(), false)));
        } else {
            self.doubt_all(out);
        }
    }

    /// Says that the calls prove nothing.
    pub(super) fn doubt_all(&mut self, out: &mut Lines) {
        if !std::mem::replace(&mut self.is_all_unknown, true) {
            out.line("unseen", "");
        }
    }

    /// Whether an operation can be written. Says so if the value of its key is unknown.
    fn admits(&mut self, operation: &Operation, out: &mut Lines) -> bool {
        if self.unknown.len() > UNKNOWN_MAX {
            self.doubt_all(out);
        } else if operation.is_too_long {
            self.unknown.entry(operation.key.clone()).or_default();
        }
        if let Some(is_said @ false) = self.unknown.get_mut(&operation.key) {
            *is_said = true;
            out.line("unseen", format_args!(r#","key":{}"#, quoted(&operation.key)));
        }
        !operation.is_too_long
    }

    /// The first client that was free before this time.
    fn client(&mut self, time: u64) -> u64 {
        if let Some(free) = self.free.iter().copied().find(|(_, since)| *since < time) {
            self.free.remove(&free);
            return free.0;
        }
        self.clients += 1;
        self.clients
    }
}

impl Call {
    fn never_returns(&self, out: &mut Lines) {
        if let Some(client) = self.client {
            out.line("call", members(client, &self.operation, self.time));
        }
    }
}

fn members(client: u64, operation: &Operation, time: u64) -> impl Display {
    fmt::from_fn(move |f| {
        let Operation { verb, key, value, expected, .. } = operation;
        write!(
            f,
            r#","client":{client},"call":{time},"op":{},"key":{}"#,
            quoted(verb),
            quoted(key)
        )?;
        [("value", value), ("expected", expected)].into_iter().try_for_each(|(name, text)| {
            text.iter().try_for_each(|text| write!(f, r#","{name}":{}"#, quoted(text)))
        })
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_open_read_of_a_value_that_no_call_wrote_accuses_nobody() {
        let (mut history, mut out, at) = (History::default(), Lines::default(), (NodeId(1), 1));
        let (verb, key) = ("get".into(), "x".into());
        let get = Operation { verb, key, value: None, expected: None, is_too_long: false };
        history.called(at, get, 1, &mut out);
        let store = serde_json::from_str(r#"{"index":5,"values":[["x","1"]],"extent":"All"}"#);
        history.store(&store.expect("it is a store"), &mut out);
        let outcome = Outcome { index: 5, answer: r#"{"value":"1"}"#.into() };
        history.replied(at, Some(outcome), 2, &mut out);
        let (before, _) = out.text.split_once(r#""e":"call""#).expect("the read is written");
        assert!(before.contains(r#""e":"unseen""#), "{}", out.text);
    }
}
