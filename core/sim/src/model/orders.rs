//! Equivalent orders. Two steps at different servers lead to the same state in either order, so the
//! search need not identify that state twice (sleep sets, Godefroid 1996).
//!
//! ```text
//!        ┌─ a ─▶ 1 ─ b ─┐        State 1 is found before state 2, and so it is expanded first.
//!     0 ─┤              ├─▶ 3    In state 2, step a is *asleep*: the state after it is known.
//!        └─ b ─▶ 2 ─ a ─┘        It stays asleep while steps at other servers follow.
//! ```
//!
//! A step that is asleep is still taken and judged, because judges look at several servers: a
//! commit can be wrong before a follower's write and right after it. Only the canonical form is
//! saved. So the search has the same states, transitions and findings as without this reduction.

use super::scope::Scope;
use super::state::State;
use super::step::Step;
use kvraft_engine::types::LogIndex;

/// A step that is possible in a state.
#[derive(Clone, Debug)]
pub(super) struct Choice {
    pub step: Step,
    /// Whether an order that the search tries earlier has the same steps.
    pub is_asleep: bool,
}

/// The choices in `state`, which follows from the choice at position `taken` of `before`. For the
/// first state, `before` is empty.
pub(super) fn choices(
    scope: &Scope,
    state: &State,
    before: &[Choice],
    taken: usize,
) -> Vec<Choice> {
    // With a bound on messages, the earlier order may have been cut off half way.
    let last = before.get(taken).filter(|_| scope.bounds.messages.is_none());
    let last = last.and_then(|choice| choice.step.server());
    let choice = |step: Step| {
        let is_elsewhere = last.zip(step.server()).is_some_and(|(one, other)| one != other);
        let is_earlier =
            |(at, one): (usize, &Choice)| (at < taken || one.is_asleep) && one.step == step;
        Choice { is_asleep: is_elsewhere && before.iter().enumerate().any(is_earlier), step }
    };
    state.steps(scope).into_iter().map(choice).collect()
}

impl Choice {
    /// How far the server of this step has committed and applied its log in `state`.
    pub fn progress(&self, state: &State) -> Option<(LogIndex, LogIndex)> {
        let raft = state.world().node(self.step.server()?)?.raft();
        Some((raft.commit_index(), raft.last_applied()))
    }

    /// Whether an earlier order leads to `next`, the state after this step. `progress` is that
    /// before the step.
    ///
    /// The judges remember the first of two facts that contradict each other, and the first commit
    /// and execution at each index. In those cases the order may matter.
    pub fn repeats(&self, progress: Option<(LogIndex, LogIndex)>, next: &State) -> bool {
        self.is_asleep && next.report().is_clean() && self.progress(next) == progress
    }
}
