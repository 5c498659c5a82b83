//! The first difference between two branches.

use crate::convert::{number, to_js};
use crate::error::{LabError, code};
use crate::session::Session;
use crate::session::argument::Number;
use crate::session::event::{self, EventView};
use kvraft_engine::sentence::{Fact, Sentence};
use kvraft_sim::session::{BranchId, Comparison as Core, Difference, Happened};
use serde::Serialize;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

/// The first difference between two branches.
#[derive(Debug, Serialize, Tsify)]
pub struct DifferenceView {
    /// The position of the first event that differs.
    pub event: f64,
    /// The event in the first branch; none if that branch has not been seen further.
    #[tsify(optional)]
    pub one: Option<EventView>,
    /// The event in the other branch.
    #[tsify(optional)]
    pub other: Option<EventView>,
}

/// The search for that difference, which is done in portions.
#[wasm_bindgen]
#[derive(Debug)]
pub struct Comparison(Core);

#[wasm_bindgen]
impl Comparison {
    /// Reads at most this many events of its session. Returns whether the search has ended.
    pub fn read(&mut self, session: &Session, events: &Number) -> Result<bool, JsValue> {
        Ok(self.0.read(&session.core, events.amount("events")?))
    }

    /// The result after the end, as of `Session.compare`.
    pub fn difference(&self) -> Result<Option<Ts<DifferenceView>>, JsValue> {
        let Some(Difference { event, one, other }) = self.0.difference() else { return Ok(None) };
        let show = |it: &Option<Happened>| it.as_ref().map(|it| event::event(*event, it));
        to_js(&DifferenceView { event: number(*event), one: show(one), other: show(other) })
            .map(Some)
    }
}

#[wasm_bindgen]
impl Session {
    /// The first difference between two branches; none if they are equal as far as both have been
    /// seen.
    pub fn compare(
        &self,
        one: &Number,
        other: &Number,
    ) -> Result<Option<Ts<DifferenceView>>, JsValue> {
        let mut comparison = self.comparison(one, other)?;
        comparison.0.read(&self.core, u64::MAX);
        comparison.difference()
    }

    /// The same in portions, so that the search in a long run need not block a page.
    pub fn comparison(&self, one: &Number, other: &Number) -> Result<Comparison, JsValue> {
        let one = one.whole("one")?;
        let other = other.whole("other")?;
        let count = self.core.branches().len();
        if one as usize >= count || other as usize >= count {
            let facts = vec![("max", Fact::Number(count as u64 - 1))];
            let sentence = Sentence::new("There are branches 0 to {max}.", facts);
            return Err(LabError::new(code::NO_SUCH_BRANCH, sentence).into());
        }
        Ok(Comparison(self.core.comparison(BranchId(one), BranchId(other))))
    }
}
