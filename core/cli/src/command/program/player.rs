//! What `hunt`, `test` and `replay` need of a program.

use super::played::{Played, Trial};
use super::ticket::Ticket;
use crate::command::live;
use crate::command::skip::Skip;
use kvraft_debugger::evidence::Statement;
use kvraft_debugger::hunt::Faults;
use kvraft_debugger::hunt::search::{Order, Scope, Tally};
use kvraft_debugger::live::Live;
use kvraft_debugger::node::stages::{Check, Checked};

/// The variable from which secret seeds are derived, and its name before 0.1.3. No program sees them.
pub const SECRET_VARIABLES: [&str; 2] = ["KVRAFT_SEED_SECRET", "KVRAFT_SECRET"];

pub trait Target: Sync {
    /// Tells one build from another.
    fn hash(&self) -> u32;

    /// The usual number of runs at one time.
    fn jobs(&self) -> usize;

    /// The tests that these names mean; without a name, the usual ones.
    fn tests(&self, wanted: &[String]) -> Result<Vec<String>, String>;

    fn player(&self) -> Result<Box<dyn Player + '_>, String>;

    /// Prepares a hunt. Returns what it will leave out or add, and why.
    fn survey(
        &mut self,
        faults: Faults,
        is_over: &dyn Fn() -> bool,
    ) -> Result<Vec<Statement>, String>;

    /// What the survey and these runs show of it.
    fn scope(&self, tally: &Tally) -> Scope;

    /// Finds out more about a failed test. With `tries`, it also shrinks the run.
    fn examine(&self, failed: Trial, skip: &Skip, tries: Option<u32>) -> Result<Trial, String>;
}

/// Plays one run at a time.
pub trait Player: Send {
    fn test(&mut self, ticket: Ticket) -> Result<Played, String>;

    /// None if the run was abandoned, which happens soon after `is_over` holds.
    fn hunt(&mut self, order: &Order, is_over: &dyn Fn() -> bool)
    -> Result<Option<Played>, String>;

    fn live(&mut self, live: Live) -> Result<live::Played, String>;

    /// Runs a part of a check of a stage; none unless it plays nodes.
    fn check(&mut self, _check: &'static Check, _seed: u64, _part: u64) -> Option<Checked> {
        None
    }

    /// Ends its processes, and returns the end of each one's stderr.
    fn end(&mut self) -> Vec<String>;
}
