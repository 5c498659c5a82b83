//! Nodes that read a line and print a line: their world, its tests, and the command.

mod command;
mod course;
mod hunt;
mod hunt_command;
mod live;
mod protocol;
mod search;
mod service;
mod stages;
#[cfg(unix)]
mod starters;
mod story;
mod verbs;
mod witness;

use kvraft_core::node::{Nodes, OnNodes, Run, Test};
use kvraft_debugger::evidence;

fn run(test: &str, seed: u64, nodes: &mut dyn Nodes) -> Run {
    let [test] = Test::named(test)[..] else { panic!("{test} is not one test") };
    test.run(seed, nodes)
}

/// The code of a run's failure, and the ids of the judges that report a violation in its trace.
fn complaints(run: &Run) -> Vec<&'static str> {
    let read = evidence::read(&run.trace).expect("the world writes traces that can be read");
    let review = evidence::review(&read.runs[0], &read.entries);
    let judges = review.violations.iter().filter_map(|finding| Some(finding.property?.id()));
    run.failure.iter().map(|failure| failure.code).chain(judges).collect()
}
