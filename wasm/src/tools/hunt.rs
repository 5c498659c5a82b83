//! Single steps of a hunt, for programs with a search of their own.

use crate::convert::to_js;
use crate::error::LabError;
use crate::session::argument::Number;
use crate::tools::evidence::CatchView;
use kvraft_debugger::hunt::{Finding, Shrinker, Verdict};
use tsify::Ts;
use wasm_bindgen::prelude::*;

/// The worst finding in the trace of a hunt's run; undefined if it has none.
#[wasm_bindgen]
pub fn worst_finding(trace: &str) -> Result<Option<Ts<CatchView>>, JsValue> {
    worst(trace)?.map(|finding| to_js(&CatchView::from(&finding))).transpose()
}

fn worst(trace: &str) -> Result<Option<Finding>, LabError> {
    let verdict = Verdict::read(trace).map_err(|error| LabError::invalid("trace", &error))?;
    Ok(verdict.findings.into_iter().next())
}

/// A search for the fewest decisions with which a run still has its finding. It plays nothing itself.
#[wasm_bindgen]
#[derive(Debug)]
pub struct HuntShrinker(Shrinker);

#[wasm_bindgen]
impl HuntShrinker {
    /// A search for the worst finding in a trace, with a number of tries at most.
    #[wasm_bindgen(constructor)]
    pub fn new(trace: &str, tries: &Number) -> Result<Self, JsValue> {
        let tries = tries.limit("tries")?;
        let finding =
            worst(trace)?.ok_or_else(|| LabError::invalid("trace", &"it has no finding"))?;
        Ok(Self(Shrinker::of(&finding, tries)))
    }

    /// The decisions that stay on in the next run; undefined when the search is over.
    pub fn next_try(&mut self) -> Option<Vec<u64>> {
        self.0.next_try()
    }

    /// Takes the result of that run: the decisions before the finding, if it still has it.
    pub fn tell(&mut self, used: Option<Vec<u64>>) {
        self.0.tell(used);
    }
}
