//! A generated history of any length and number of clients, which an order explains.

use kvraft_engine::kv::{Answer, Command, Store, Text};
use kvraft_engine::rng::Rng;
use kvraft_sim::check::linearizability::{Call, Outcome};

/// Clients that make their next call as soon as they have the answer, and a store that executes
/// each call in between. Of ten calls, four are Appends, two are Puts and four are Gets. All values
/// are different.
pub fn synthetic(operations: usize, clients: u64, keys: u64) -> Vec<Call> {
    let mut rng = Rng::new(7);
    let mut free_from = vec![0u64; usize::try_from(clients).expect("few")];
    let mut timed: Vec<(u64, Call)> = Vec::new();
    for number in 0..operations {
        let process = usize::try_from(rng.below(clients)).expect("few");
        let call = free_from[process] + rng.below(20);
        let effect = call + 1 + rng.below(100);
        let returned = effect + rng.below(100);
        free_from[process] = returned + 1;
        let key: Text = format!("k{}", rng.below(keys)).into();
        let value: Text = format!("x {process} {number} y").into();
        let command = match rng.below(10) {
            0..4 => Command::Append { key, value },
            4..6 => Command::Put { key, value },
            _ => Command::get(key),
        };
        let (process, returned, outcome) = (process as u64, Some(returned), Outcome::Unknown);
        timed.push((effect, Call { process, command, call, returned, outcome }));
    }
    timed.sort_by_key(|(effect, _)| *effect);
    let mut store = Store::default();
    for (_, call) in &mut timed {
        let answer: Answer = store.execute(&call.command);
        call.outcome = Outcome::Answered(answer);
    }
    let mut calls: Vec<Call> = timed.into_iter().map(|(_, call)| call).collect();
    calls.sort_by_key(|call| call.call);
    calls
}
