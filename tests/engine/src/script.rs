//! Scripts that drive a session. Their lines are those of the action language, and some that let
//! time pass. Golden scripts and the scenarios of the bugs consist of them.
//!
//! ```text
//! run MS                      lets time pass
//! step [N]                    lets the next thing happen, N times
//! until leader [S]            until there is a leader (S is leader), at most 10 s
//! until committed INDEX [S]   until a server (S) knows that it is committed
//! until applied INDEX [S]     until all servers (S) have applied it
//! until answered              until no client waits for a reply
//! try LINE                    a line of the action language that may be impossible
//! ```

use kvraft_engine::raft::Revision;
use kvraft_engine::types::{LogIndex, NodeId};
use kvraft_sim::session::Session;
use kvraft_sim::sim::{Node, Setup, World};

/// How long `until` waits, in ticks.
const PATIENCE: u64 = 10_000;

/// A session whose servers and Clerks are those that programs get.
pub fn latest(setup: Setup) -> Session {
    Session::new(setup.with_revision(Revision::LATEST))
}

/// Runs all lines of a script. Empty lines and comments are ignored.
pub fn run(session: &mut Session, script: &str) -> Result<(), String> {
    for line in script.lines().map(str::trim) {
        if !line.is_empty() && !line.starts_with('#') {
            run_line(session, line).map_err(|error| format!("`{line}`: {error}"))?;
        }
    }
    Ok(())
}

/// Runs one line.
pub fn run_line(session: &mut Session, line: &str) -> Result<(), String> {
    let words: Vec<&str> = line.split_whitespace().collect();
    match *words {
        ["run", ticks] => {
            session.advance(number(ticks)?, u64::MAX);
            Ok(())
        }
        ["step"] => step(session, 1),
        ["step", count] => step(session, number(count)?),
        ["until", ref what @ ..] => until(session, what),
        ["try", ..] => {
            // Such a script tests whether the line is possible, so both results are fine.
            let _ = session.run_line(line.trim_start().trim_start_matches("try"));
            Ok(())
        }
        _ => session.run_line(line).map(|_| ()).map_err(|error| error.to_string()),
    }
}

fn step(session: &mut Session, count: u64) -> Result<(), String> {
    for _ in 0..count {
        if !session.step() {
            return Err("nothing is due".to_owned());
        }
    }
    Ok(())
}

fn until(session: &mut Session, what: &[&str]) -> Result<(), String> {
    let done: Box<dyn Fn(&World) -> bool> = match *what {
        ["leader"] => Box::new(|world| world.leader().is_some()),
        ["leader", id] => {
            let id = server(id)?;
            Box::new(move |world| world.leader() == Some(id))
        }
        ["committed", index] => {
            let index = LogIndex(number(index)?);
            Box::new(move |world| world.nodes().iter().any(|node| committed(node) >= index))
        }
        ["committed", index, id] => {
            let (index, id) = (LogIndex(number(index)?), server(id)?);
            Box::new(move |world| world.node(id).is_some_and(|node| committed(node) >= index))
        }
        ["applied", index] => {
            let index = LogIndex(number(index)?);
            Box::new(move |world| world.nodes().iter().all(|node| applied(node) >= index))
        }
        ["applied", index, id] => {
            let (index, id) = (LogIndex(number(index)?), server(id)?);
            Box::new(move |world| world.node(id).is_some_and(|node| applied(node) >= index))
        }
        ["answered"] => {
            Box::new(|world| world.clients().iter().all(|client| client.is_done(world.now())))
        }
        _ => return Err("until what?".to_owned()),
    };
    let end = session.world().now().plus(PATIENCE);
    while !done(session.world()) {
        if !session.step() || session.world().now() > end {
            return Err(format!("it did not come to that in {PATIENCE} ms"));
        }
    }
    Ok(())
}

fn committed(node: &Node) -> LogIndex {
    node.raft().commit_index()
}

fn applied(node: &Node) -> LogIndex {
    node.raft().last_applied()
}

fn server(word: &str) -> Result<NodeId, String> {
    let digits = word.strip_prefix('S').unwrap_or(word);
    digits.parse().map(NodeId).map_err(|_| format!("{word} is no server"))
}

fn number(word: &str) -> Result<u64, String> {
    word.parse().map_err(|_| format!("{word} is no number"))
}

/// Does the action in a line of the action language. Panics if it is impossible.
pub fn must(session: &mut Session, line: &str) {
    if let Err(error) = session.run_line(line) {
        panic!("`{line}` at {} ms: {error}", session.world().now());
    }
}
