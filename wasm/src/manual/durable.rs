//! The persistent state of a server, and how its writes change it.

use super::data::{self, DurableState};
use super::effect::{ClusterWrite, FoundersWrite, HardStateWrite, LogWrite, SnapshotWrite};
use super::read::{Wrong, read, read_effect, read_kind};
use crate::convert::{in_form, number};
use crate::error::LabError;
use crate::write::Form;
use kvraft_engine::kv::Op;
use kvraft_engine::raft::{self, BadState, ClusterId, Entry, Write, counted_start};
use kvraft_engine::types::{LogIndex, NodeId, Term};
use std::sync::Arc;
use wasm_bindgen::prelude::*;

/// The persistent state of one server, in memory. Apply each write of the server to it, and store
/// its `state()`. Or store the writes, and apply them again before a restart.
#[wasm_bindgen]
#[derive(Debug)]
pub struct Durable {
    state: raft::Durable<Op>,
    /// The id of the last write that was applied to this object.
    last_write: Option<u64>,
}

#[wasm_bindgen]
impl Durable {
    /// The state that was stored; without one, that of a new server.
    #[wasm_bindgen(constructor)]
    pub fn new(
        #[wasm_bindgen(unchecked_optional_param_type = "AnyBytes<DurableState>")] state: &JsValue,
    ) -> Result<Self, JsValue> {
        let state = read::<Option<DurableState>>("state", state)?.unwrap_or_default();
        let state = checked(state).map_err(|wrong| wrong.in_argument("state"))?;
        Ok(Self { state, last_write: None })
    }

    /// Applies an effect whose kind begins with `persist-`, and returns its `id`. Throws
    /// `write-out-of-order` if the write cannot follow those before it.
    #[wasm_bindgen(skip_typescript)] // declared in typescript.rs
    pub fn apply(&mut self, write: JsValue) -> Result<f64, JsValue> {
        let (id, write, term) = read_write(&write)?;
        if let Some(problem) = self.problem_of(id, &write, term) {
            let why = format!("{problem}. Apply every write of one server once, in order.");
            return Err(LabError::said("write-out-of-order", &why).into());
        }
        self.state.apply(&write);
        self.last_write = Some(id);
        Ok(number(id))
    }

    /// The state as plain data: for your storage, and for the option `durable` of a `Server`.
    #[wasm_bindgen(unchecked_return_type = "DurableState")]
    pub fn state(&self) -> Result<JsValue, JsValue> {
        in_form(&DurableState::from(&self.state), Form::Numbers)
    }

    /// The same as `state`, with the bytes of the snapshot as `Uint8Array`. That is much faster for a
    /// large store. IndexedDB can hold it, but JSON cannot.
    #[wasm_bindgen(unchecked_return_type = "Binary<DurableState>")]
    pub fn binary_state(&self) -> Result<JsValue, JsValue> {
        in_form(&DurableState::from(&self.state), Form::Binary)
    }
}

impl Durable {
    /// Why no server makes this write after the others. A server counts its writes from 1 at every
    /// start, so only the content tells a restart from an old first write.
    fn problem_of(&self, id: u64, write: &Write<Op>, in_term: Option<u64>) -> Option<String> {
        let base = self.state.snapshot.as_ref().map_or(LogIndex::ZERO, |held| held.last.index);
        let (term, last) = (self.state.current_term.0, self.state.last_index());
        if let Some(before) = self.last_write.filter(|before| id != 1 && id != before + 1) {
            return Some(format!("Write {id} cannot follow write {before}"));
        }
        if let Some(written) = in_term.filter(|written| *written < term) {
            return Some(format!("The write has term {written}, but the state has term {term}"));
        }
        Some(match write {
            Write::HardState { voted_for, .. }
                if in_term == Some(term) && self.undoes_vote(*voted_for) =>
            {
                format!("The write would remove the vote of term {term}")
            }
            Write::Log { first, .. } if *first <= base || last < first.previous() => {
                let (from, to) = (base.next(), last.next());
                format!("The write begins at index {first}; expected {from} to {to}")
            }
            // A server removes an entry only to put one of another term in its place.
            Write::Log { first, entries }
                if let Some(held) = self.entry(first.0 - base.0)
                    && entries.first().is_none_or(|entry| entry.term == held.term) =>
            {
                format!("The state already has entry {first}, and the write would remove it")
            }
            Write::Snapshot(snapshot) if snapshot.last.index < base => {
                let index = snapshot.last.index;
                format!("The snapshot ends at index {index}, but the state has one up to {base}")
            }
            Write::Founders(new) if self.state.founders.as_ref().is_some_and(|old| old != new) => {
                "The state has other founders".to_owned()
            }
            Write::Cluster(new) if self.state.cluster.is_some_and(|old| old != *new) => {
                "The state has another cluster".to_owned()
            }
            Write::HardState { .. }
            | Write::Log { .. }
            | Write::Snapshot(_)
            | Write::Founders(_)
            | Write::Cluster(_) => return None,
        })
    }

    /// Within a term, only a later count of starts replaces a vote or a count. Stored writes of
    /// release 0.1.4 have such counts.
    fn undoes_vote(&self, new: Option<NodeId>) -> bool {
        let old = self.state.voted_for;
        old.is_some() && old != new && counted_start(new) <= counted_start(old)
    }

    /// The entry with this number after the snapshot, from 1.
    fn entry(&self, number: u64) -> Option<&Entry<Op>> {
        self.state.log.get(usize::try_from(number - 1).ok()?)
    }
}

/// The id and the content of a write, and the term in which it was made if it names one.
fn read_write(effect: &JsValue) -> Result<(u64, Write<Op>, Option<u64>), LabError> {
    const KINDS: &[&str] = &[
        "persist-hard-state",
        "persist-log",
        "persist-snapshot",
        "persist-founders",
        "persist-cluster",
    ];
    let expected =
        "persist-hard-state, persist-log, persist-snapshot, persist-founders or persist-cluster";
    Ok(match read_kind("write", effect, KINDS, expected)? {
        "persist-hard-state" => {
            let HardStateWrite { id, current_term, voted_for } = read_effect("write", effect)?;
            let voted_for = voted_for.map(NodeId);
            (
                id,
                Write::HardState { current_term: Term(current_term), voted_for },
                Some(current_term),
            )
        }
        "persist-log" => {
            let LogWrite { id, first, entries, in_term } = read_effect("write", effect)?;
            let entries = entries.into_iter().map(Into::into).collect();
            (id, Write::Log { first: LogIndex(first), entries }, in_term)
        }
        "persist-snapshot" => {
            let SnapshotWrite { id, snapshot } = read_effect("write", effect)?;
            (id, Write::Snapshot(Arc::new(snapshot.into())), None)
        }
        "persist-cluster" => {
            let ClusterWrite { id, cluster } = read_effect("write", effect)?;
            (id, Write::Cluster(ClusterId(cluster)), None)
        }
        _ => {
            let FoundersWrite { id, founders } = read_effect("write", effect)?;
            (id, Write::Founders(data::founders(founders)), None)
        }
    })
}

/// Refuses a state that no server has written.
pub fn checked(state: DurableState) -> Result<raft::Durable<Op>, Wrong> {
    let has_both = |entry: &data::LogEntry| entry.request.is_some() && entry.members.is_some();
    if let Some(position) = state.log.iter().position(has_both) {
        let problem = "has both `request` and `members`".to_owned();
        return Err(Wrong::because(problem).in_item(position).in_field("log"));
    }
    let state = raft::Durable::from(state);
    match state.check() {
        Ok(()) => Ok(state),
        Err(BadState::TermDecreases { position, term, before }) => {
            let problem = format!("is {}, after an entry of term {}", term.0, before.0);
            Err(Wrong::because(problem).in_field("term").in_item(position).in_field("log"))
        }
        Err(BadState::IndexTooHigh) => {
            Err(Wrong::because("ends at an impossible index".to_owned()).in_field("snapshot"))
        }
        Err(BadState::TermBehindLog { current, last }) => {
            let problem = format!("is {}, but the last entry has term {}", current.0, last.0);
            Err(Wrong::because(problem).in_field("current_term"))
        }
    }
}
