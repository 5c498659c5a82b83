//! The user's state machine with the list of the commands that it has applied. The list is part of the
//! replicated state, so it is right after any snapshot or restore.

use crate::state_machine::StateMachine;
use std::cell::Cell;

thread_local! {
    /// The release of the program in this thread's run. Each applies commands in its own way.
    pub static RELEASE: Cell<u64> = const { Cell::new(0) };
}

#[derive(Default)]
pub struct Recorded<M> {
    pub machine: M,
    /// The numbers of the commands.
    pub applied: Vec<usize>,
    /// The sum of the releases that have applied them.
    pub releases: u64,
}

impl<M: StateMachine> StateMachine for Recorded<M> {
    const NAME: &'static str = M::NAME;
    const COMPARES_SNAPSHOTS: bool = M::COMPARES_SNAPSHOTS;

    type Command = (usize, M::Command);
    type Output = M::Output;
    type Query = M::Query;
    /// With the count of the commands before it.
    type Answer = (usize, M::Answer);
    type Snapshot = (Vec<usize>, u64, M::Snapshot);

    fn apply(&mut self, (number, command): Self::Command) -> M::Output {
        self.applied.push(number);
        self.releases += RELEASE.get();
        self.machine.apply(command)
    }

    fn query(&self, query: M::Query) -> Self::Answer {
        (self.applied.len(), self.machine.query(query))
    }

    fn snapshot(&self) -> Self::Snapshot {
        (self.applied.clone(), self.releases, self.machine.snapshot())
    }

    fn restore((applied, releases, snapshot): Self::Snapshot) -> Self {
        Self { machine: M::restore(snapshot), applied, releases }
    }
}
