//! The memory of a session, and its limits.

use crate::convert::number;
use crate::error::LabError;
use crate::session::Session;
use crate::session::argument::Number;
use kvraft_engine::types::Tick;
use wasm_bindgen::prelude::*;

#[wasm_bindgen]
impl Session {
    /// The approximate number of bytes that the session holds: the run, its past and its actions.
    pub fn memory(&self) -> f64 {
        number(self.core.memory())
    }

    /// Limits the memory for going back in time to about this many bytes. The default is 64 MiB.
    pub fn keep_memory(&mut self, bytes: &Number) -> Result<(), JsValue> {
        self.core.keep_memory(bytes.amount("bytes")?);
        Ok(())
    }

    /// Sets the bytes at which the run stops. They include room for a snapshot on each server.
    pub fn limit_memory(&mut self, bytes: &Number) -> Result<(), JsValue> {
        self.core.limit_memory(bytes.amount("bytes")?);
        Ok(())
    }

    /// That limit. The default is 512 MiB.
    pub fn memory_limit(&self) -> f64 {
        number(self.core.memory_limit())
    }

    /// Whether the run has stopped at that limit. Earlier moments and `export` still work.
    pub fn is_full(&self) -> bool {
        self.core.is_full()
    }

    /// Prepares for a run that may last for days: keeps 16 MiB for going back in time, or up to 64 MiB
    /// with a large store. It does `compact auto` after 10,000 calls, though not before the end of a scenario.
    pub fn stay_small(&mut self) {
        self.core.stay_small();
    }

    /// Sets the number of calls after which the session does `compact auto`; `Infinity` is never.
    pub fn compact_after(&mut self, calls: &Number) -> Result<(), JsValue> {
        self.core.compact_after(calls.amount("calls")?);
        Ok(())
    }

    /// Whether this branch contains `compact auto`.
    pub fn compacts(&self) -> bool {
        self.core.compacts()
    }
}

impl Session {
    /// Fails if the run has stopped before `tick` for lack of memory.
    pub(super) fn ensure_reached(&self, tick: Tick) -> Result<(), JsValue> {
        if self.core.world().now() < tick {
            self.core.ensure_room().map_err(LabError::from)?;
        }
        Ok(())
    }
}
