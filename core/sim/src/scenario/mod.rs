//! Scenarios: how a run begins, what is done in it (at certain times, or when something becomes
//! true), and what must happen. A scenario is data; a [`Session`](crate::session::Session) plays
//! it.

mod challenge;

mod call_pattern;

mod condition;

pub(crate) mod narration;

pub(crate) mod action_sentence;

mod script;

mod expectations;

#[cfg(feature = "json")]
mod json;

pub use call_pattern::{CALL_VERBS, CallPattern};
pub use challenge::{Challenge, Goal, verb_of};
pub(crate) use condition::Scene;
pub use condition::{Condition, MESSAGES, RoleName};
pub use expectations::Verdict;
#[cfg(feature = "json")]
pub(crate) use json::is_story;
#[cfg(feature = "json")]
pub use json::{
    BYTES_MAX, FormatError, LinkError, Problem, VERSION, challenge_schema, schema, story_file,
};
#[cfg(feature = "json")]
#[doc(hidden)]
pub use json::{
    VOCABULARY, given_logs, logs_with_premises, pack, story_setup, story_with_names, unpack,
    with_complete_logs,
};
pub(crate) use script::Script;
pub use script::{Told, Trouble};

use crate::sim::Setup;
use kvraft_engine::sorted::SortedMap;
use kvraft_engine::types::Tick;

/// The same text in several languages, by BCP 47 tag (`en`, `zh-CN`).
pub type Texts = SortedMap<String, String>;

/// A run to be played.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Scenario {
    /// The name in links: lower-case letters, digits and hyphens. Empty if the scenario has no
    /// name.
    pub id: String,
    /// The title, in one line.
    pub title: Texts,
    /// What the reader will see, in a few sentences.
    pub caption: Texts,
    /// The source of the story: `§5.4.2`, `Fig. 8`.
    pub source: String,
    /// What the page calls the servers, if not S1, S2 and so on. Steps and conditions count from 1 all the same.
    pub names: Vec<String>,
    /// How the run begins.
    pub setup: Setup,
    /// What is done, one step after the other.
    pub steps: Vec<Step>,
    /// What is done whenever a condition becomes true.
    pub rules: Vec<Rule>,
    /// What must happen in the run.
    pub expectations: Vec<Expectation>,
    /// When the scenario ends. None: it does not end.
    pub until: Option<Tick>,
}

impl Scenario {
    /// The lines of a step or rule.
    pub(crate) fn lines(&self, source: Source) -> &[String] {
        match source {
            Source::Step(at) => &self.steps[at].lines,
            Source::Rule(at) => &self.rules[at].lines,
        }
    }
}

/// The step or rule whose lines are to be run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Source {
    /// The step at this position.
    Step(usize),
    /// The rule at this position.
    Rule(usize),
}

/// One step of the story. It waits until all earlier steps are done.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Step {
    /// When the step is done.
    pub trigger: Trigger,
    /// How many ticks later than that.
    pub wait: u64,
    /// What is done: lines of the [action language](crate::console). `leader` means the server that
    /// is leader at that moment.
    pub lines: Vec<String>,
    /// What the narrator says.
    pub say: Texts,
    /// The field `show` of its file, as JSON: the panels, the subject and the labels.
    pub show: Option<String>,
}

impl Step {
    /// A step without lines, at a place in the run.
    #[doc(hidden)]
    pub fn at(tick: Tick, after: Option<u64>) -> Self {
        Self { trigger: Trigger::At { tick, after }, ..Self::default() }
    }
}

/// When a step is done, or an action was done.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Trigger {
    /// Immediately after the previous step.
    #[default]
    Then,
    /// At this tick, or immediately if it has passed.
    At {
        /// The tick.
        tick: Tick,
        /// How many of the things due at that tick happen before it; none if all of them do.
        after: Option<u64>,
    },
    /// When this condition is true.
    When(Condition),
}

/// Something that is done each time a condition becomes true after it was false.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rule {
    /// The condition.
    pub whenever: Condition,
    /// What is done: lines of the [action language](crate::console).
    pub lines: Vec<String>,
    /// Maximum number of times.
    pub times: u32,
}

/// A condition that a run of the scenario must fulfil.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Expectation {
    /// The condition.
    pub that: Condition,
    /// When it must be true.
    pub deadline: Deadline,
}

/// When an expectation must be true.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Deadline {
    /// At this tick, after everything that is due at it.
    At(Tick),
    /// At some moment, no later than this tick.
    By(Tick),
    /// At every moment.
    Always,
    /// At no moment.
    Never,
    /// At the end of the scenario.
    End,
}
