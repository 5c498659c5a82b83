//! Runs the course's tests, the hunt and a live cluster on nodes that JavaScript provides, for Web Workers.

use crate::convert::{self, to_js};
use crate::error::{LabError, by_name};
use crate::session::argument::Number;
use crate::tools::evidence::PhraseView;
use crate::tools::search::HuntScopeView;
use js_sys::{Function, Reflect};
use kvraft_debugger::evidence;
use kvraft_debugger::hunt::{Faults, search};
use kvraft_debugger::node::{self, AmongOurs, Failure, Hunt, Nodes, OnNodes, Test, failure};
use kvraft_engine::sentence::Sentence;
use serde::Serialize;
use std::cell::RefCell;
use std::rc::Rc;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

/// A test that was run with one seed.
#[derive(Debug, Serialize, Tsify)]
pub struct NodeRunView {
    /// The content of a `raft.jsonl`.
    pub trace: String,
    /// Why the test failed.
    #[tsify(optional)]
    pub failure: Option<NodeFailureView>,
}

/// Why a test of nodes failed.
#[derive(Debug, Serialize, Tsify)]
pub struct NodeFailureView {
    /// The stable code, such as `no-leader`.
    pub code: &'static str,
    /// One English sentence.
    pub message: String,
    /// The facts in the sentence, by name.
    #[serde(serialize_with = "by_name")]
    #[tsify(type = "Record<string, string>")]
    pub facts: Sentence,
    /// The server at fault, if it is a single one.
    #[tsify(optional)]
    pub server: Option<u32>,
    /// The last line that its node was given.
    #[tsify(optional)]
    pub input: Option<String>,
    /// The line that it printed then.
    #[tsify(optional)]
    pub output: Option<String>,
}

impl From<Failure> for NodeFailureView {
    fn from(Failure { code, sentence, server, input, output, .. }: Failure) -> Self {
        Self { code, message: sentence.to_string(), facts: sentence, server, input, output }
    }
}

#[wasm_bindgen(typescript_custom_section)]
const EXCHANGE: &str = "export type NodeExchange = (server: number, line: string) => \
    string | undefined | { reason: string } | { seconds: string };";

/// The names of the tests that match a group such as `raft` or `3A`, or a part of a name.
#[wasm_bindgen]
pub fn node_tests(name: &str) -> Vec<String> {
    Test::named(name).iter().map(|test| test.name.to_owned()).collect()
}

/// Runs a test. `exchange` gives a node a line, and returns the line that it prints; or the `reason` why it has
/// ended, or the `seconds` for which it was stuck. With `among_ours`, it is called only for S0.
#[wasm_bindgen]
pub fn run_node_test(
    test: &str,
    seed: &str,
    among_ours: bool,
    #[wasm_bindgen(unchecked_param_type = "NodeExchange")] exchange: &Function,
) -> Result<Ts<NodeRunView>, JsValue> {
    let [test] = Test::named(test)[..] else {
        return Err(LabError::invalid("test", &"expected one name of `node_tests`").into());
    };
    let seed = convert::seed(seed)?;
    let mut nodes = nodes_of(exchange);
    let run = if among_ours {
        test.run(seed, &mut AmongOurs::new(&mut nodes))
    } else {
        test.run(seed, &mut nodes)
    };
    to_js(&NodeRunView { trace: run.trace, failure: run.failure.map(NodeFailureView::from) })
}

/// A run of the hunt on nodes.
#[derive(Debug, Serialize, Tsify)]
pub struct NodeHuntView {
    trace: String,
    /// What has ended the run.
    #[tsify(optional)]
    failure: Option<NodeFailureView>,
    /// The situations that it has reached, and the others that matter for these nodes.
    reached: Vec<PhraseView>,
    missed: Vec<PhraseView>,
    /// What the hunt leaves out or adds for these nodes, and why.
    remarks: Vec<PhraseView>,
    scope: HuntScopeView,
}

/// A hunt within the parts of Raft that a node has.
#[wasm_bindgen]
#[derive(Debug)]
pub struct NodeHunt(Hunt);

#[wasm_bindgen]
impl NodeHunt {
    /// Plays a few calm runs, to see which parts are written. A node may end in them.
    #[wasm_bindgen(constructor)]
    pub fn new(#[wasm_bindgen(unchecked_param_type = "NodeExchange")] exchange: &Function) -> Self {
        Self(Hunt::new(Faults::default(), &mut nodes_of(exchange)))
    }

    /// Plays the run of a seed; with `only`, without all other decisions. It ends without a
    /// result when its trace has `bytes_max`.
    pub fn run(
        &self,
        seed: &str,
        #[wasm_bindgen(unchecked_param_type = "NodeExchange")] exchange: &Function,
        only: Option<Vec<u64>>,
        bytes_max: Option<Number>,
    ) -> Result<Ts<NodeHuntView>, JsValue> {
        let bytes_max = bytes_max.map(|given| given.count("bytes_max")).transpose()?;
        let run = search::Run { seed: convert::seed(seed)?, only, faults: Faults::default() };
        let run = self.0.run_until(&run, bytes_max, &mut nodes_of(exchange));
        let (reached, missed): (Vec<_>, Vec<_>) =
            self.0.situations().into_iter().partition(|word| run.reached.contains(word));
        to_js(&NodeHuntView {
            trace: run.trace,
            failure: run.failure.map(NodeFailureView::from),
            reached: reached.into_iter().map(PhraseView::from).collect(),
            missed: missed.into_iter().map(PhraseView::from).collect(),
            scope: self.0.scope().into(),
            remarks: self.0.remarks().iter().map(PhraseView::from).collect(),
        })
    }
}

/// A live cluster of nodes.
#[wasm_bindgen]
pub struct LiveNodes {
    cluster: node::LiveNodes<'static>,
    /// The function of the order that is being done.
    exchange: Rc<RefCell<Option<Function>>>,
}

#[wasm_bindgen]
impl LiveNodes {
    /// A cluster that waits for the order `begin`.
    #[wasm_bindgen(constructor)]
    #[expect(clippy::new_without_default, reason = "only JavaScript calls it")]
    pub fn new() -> Self {
        let exchange = Rc::new(RefCell::new(None));
        let current = Rc::clone(&exchange);
        let nodes = move |server: u32, line: &str| {
            let exchange = current.borrow();
            nodes_of(exchange.as_ref().expect("an order is being done")).exchange(server, line)
        };
        Self { cluster: node::LiveNodes::new(nodes), exchange }
    }

    /// Does an order. Returns the new lines of the trace, and then a line with the time.
    pub fn order(
        &mut self,
        order: &str,
        #[wasm_bindgen(unchecked_param_type = "NodeExchange")] exchange: &Function,
    ) -> String {
        self.exchange.replace(Some(exchange.clone()));
        self.cluster.order(order)
    }

    /// What has ended the run.
    pub fn failure(&self) -> Result<Option<Ts<NodeFailureView>>, JsValue> {
        self.cluster.failure().map(|one| to_js(&NodeFailureView::from(one.clone()))).transpose()
    }
}

pub(crate) fn nodes_of(exchange: &Function) -> impl Nodes {
    move |server: u32, line: &str| {
        let result = exchange.call2(&JsValue::NULL, &server.into(), &line.into());
        let result = result.map_err(|thrown| failure_of(&thrown))?;
        result.as_string().ok_or_else(|| failure_of(&result))
    }
}

fn failure_of(result: &JsValue) -> Failure {
    let mut texts = [("reason", failure::ENDED), ("seconds", failure::WAITS)].into_iter();
    let named = texts.find_map(|(name, text)| {
        Some(Failure::new(text).with(name, &Reflect::get(result, &name.into()).ok()?.as_string()?))
    });
    named.unwrap_or_else(|| Failure::new(failure::NO_LINE))
}

/// Whether a trace can be read, and no judge reports a violation in it.
#[wasm_bindgen]
pub fn keeps_promises(trace: &str) -> bool {
    notes_if_clean(trace).is_some()
}

/// The codes of the judges' notes on a trace; none if it cannot be read or has a violation.
#[wasm_bindgen]
pub fn notes_if_clean(trace: &str) -> Option<Vec<String>> {
    let (read, mut codes) = (evidence::read(trace).ok()?, Vec::new());
    for run in &read.runs {
        let review = evidence::review(run, &read.entries);
        review.violations.is_empty().then_some(())?;
        codes.extend(review.notes.iter().map(|note| note.headline.code.to_owned()));
    }
    Some(codes)
}
