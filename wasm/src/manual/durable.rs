//! The persistent state of a server, and how its writes change it.

use super::data::DurableState;
use super::effect::{HardStateWrite, LogWrite, ServerEffect, SnapshotWrite};
use super::read::{Wrong, read, read_effect};
use crate::convert::{number, to_js};
use crate::error::LabError;
use js_sys::Reflect;
use kvraft_engine::kv::Op;
use kvraft_engine::raft::{self, Write};
use kvraft_engine::types::{LogIndex, NodeId, Term};
use std::sync::Arc;
use tsify::Ts;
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
        #[wasm_bindgen(unchecked_optional_param_type = "DurableState")] state: &JsValue,
    ) -> Result<Self, JsValue> {
        let state = read::<Option<DurableState>>("state", state)?.unwrap_or_default();
        check_state(&state).map_err(|wrong| wrong.in_argument("state"))?;
        Ok(Self { state: state.into(), last_write: None })
    }

    /// Applies an effect whose kind begins with `persist-`, and returns its `id`. Throws
    /// `write-out-of-order` if the write cannot follow those before it.
    pub fn apply(&mut self, write: &Ts<ServerEffect>) -> Result<f64, JsValue> {
        let (id, write) = read_write(&write.js_value())?;
        self.check_order(id, &write).map_err(|why| LabError::said("write-out-of-order", &why))?;
        self.state.apply(&write);
        self.last_write = Some(id);
        Ok(number(id))
    }

    /// The state as plain data: for your storage, and for the option `durable` of a `Server`.
    pub fn state(&self) -> Result<Ts<DurableState>, JsValue> {
        to_js(&(&self.state).into())
    }
}

impl Durable {
    fn check_order(&self, id: u64, write: &Write<Op>) -> Result<(), String> {
        let base = self.state.snapshot.as_ref().map_or(LogIndex::ZERO, |held| held.last.index);
        let (term, last) = (self.state.current_term.0, self.state.last_index());
        let problem = match write {
            // A server counts its writes from 1 at every start.
            _ if let Some(before) =
                self.last_write.filter(|before| id != 1 && id != before + 1) =>
            {
                format!("Write {id} cannot follow write {before}")
            }
            Write::HardState { current_term: Term(written), voted_for: None }
                if *written == term && self.state.voted_for.is_some() =>
            {
                format!("The write would remove the vote of term {term}")
            }
            Write::HardState { current_term: Term(written), .. } if *written < term => {
                format!("The write has term {written}, but the state has term {term}")
            }
            Write::Log { first, .. } if *first <= base || last < first.previous() => {
                let (from, to) = (base.next(), last.next());
                format!("The write begins at index {first}; expected {from} to {to}")
            }
            Write::Snapshot(snapshot) if snapshot.last.index < base => {
                let index = snapshot.last.index;
                format!("The snapshot ends at index {index}, but the state has one up to {base}")
            }
            Write::HardState { .. } | Write::Log { .. } | Write::Snapshot(_) => return Ok(()),
        };
        Err(format!("{problem}. Apply every write of one server, in order."))
    }
}

/// The id and the content of a write.
fn read_write(effect: &JsValue) -> Result<(u64, Write<Op>), LabError> {
    let kind = Reflect::get(effect, &"kind".into()).unwrap_or_default();
    Ok(match kind.as_string().as_deref() {
        Some("persist-hard-state") => {
            let HardStateWrite { id, current_term, voted_for } = read_effect("write", effect)?;
            let voted_for = voted_for.map(NodeId);
            (id, Write::HardState { current_term: Term(current_term), voted_for })
        }
        Some("persist-log") => {
            let LogWrite { id, first, entries } = read_effect("write", effect)?;
            let entries = entries.into_iter().map(Into::into).collect();
            (id, Write::Log { first: LogIndex(first), entries })
        }
        Some("persist-snapshot") => {
            let SnapshotWrite { id, snapshot } = read_effect("write", effect)?;
            (id, Write::Snapshot(Arc::new(snapshot.into())))
        }
        _ => {
            let expected = "persist-hard-state, persist-log or persist-snapshot";
            return Err(Wrong::instead_of(expected, &kind).in_field("kind").in_argument("write"));
        }
    })
}

/// Refuses a state that no server has written. For example, if an entry has a later term than the
/// current one, the driver has lost a write, and the server could vote twice in a term.
pub fn check_state(state: &DurableState) -> Result<(), Wrong> {
    let mut latest = state.snapshot.as_ref().map_or(0, |snapshot| snapshot.last.term);
    for (position, entry) in state.log.iter().enumerate() {
        if entry.request.is_some() && entry.members.is_some() {
            let problem = "has both `request` and `members`".to_owned();
            return Err(Wrong::because(problem).in_item(position).in_field("log"));
        }
        if entry.term < latest {
            let problem = format!("is {}, after an entry of term {latest}", entry.term);
            return Err(Wrong::because(problem).in_field("term").in_item(position).in_field("log"));
        }
        latest = entry.term;
    }
    if state.current_term < latest {
        let problem = format!("is {}, but the last entry has term {latest}", state.current_term);
        return Err(Wrong::because(problem).in_field("current_term"));
    }
    Ok(())
}
