//! Chooses the steps of a hunt's story that a report shows at first.

use crate::diagnose::explanation::Step;
use crate::run::file::Evidence;
use crate::run::mark::{Event, Mark};
use crate::run::record::What;
use crate::run::test_run::TestRun;
use kvraft_engine::sentence::Fact;
use kvraft_engine::sorted::sort_by_number;

/// A story of this length is shown whole, and the decisions of a longer one fill it up to that.
const SHORT: usize = 10;
/// The same with shards, where the configurations and the moves take many steps.
const SHORT_WITH_SHARDS: usize = 18;
/// The number of decisions that fit beside any number of other steps.
const DECISIONS_MIN: usize = 3;
/// Two things within this many microseconds happen at one moment.
const MOMENT: u64 = 1000;

/// For each step of an explanation, whether it is one of its own, or a decision that touches those.
pub fn needed_steps(file: &Evidence, run: &TestRun, steps: &[Step]) -> Vec<bool> {
    let short = if file.sharding(run).configs.is_empty() { SHORT } else { SHORT_WITH_SHARDS };
    if steps.len() <= short {
        return vec![true; steps.len()];
    }
    let marks: Vec<_> = file.entries.marks(run).collect();
    let event = |step: &Step| {
        let at = marks.binary_search_by_key(&step.record, |(at, _)| *at).ok()?;
        marks[at].1.event().filter(|_| !step.is_cause)
    };
    let time = |record: usize| run.records[record].time;
    let own: Vec<_> = steps.iter().filter(|step| event(step).is_none()).collect();
    // Lower for a decision that is nearer to those steps.
    let rank = |step: &Step| {
        let event = event(step)?;
        let is_end = |mark: &Mark| matches!(mark, Mark::Ends(it) if Some(*it) == event.decision);
        let end = marks.iter().find(|(_, mark)| is_end(mark)).map(|(at, _)| time(*at));
        let touched =
            || own.iter().filter(|own| touches(run, event, own)).map(|own| time(own.record));
        let is_at = |moment: u64| touched().any(|time| time.abs_diff(moment) <= MOMENT);
        let is_meanwhile =
            own.len() == 1 || end.is_none_or(|end| own.iter().any(|own| time(own.record) <= end));
        touched().next()?;
        match &*event.name {
            "large-snapshots" | "long-log" | "long-value" | "many-calls" | "raft" => Some(0),
            // Its own steps have the calls that matter.
            "call" if own.len() > 1 => None,
            _ if end.is_some_and(is_at) => Some(0),
            "crash" | "partition" | "one-way-cut" if is_meanwhile => Some(1),
            // The first two name a line of the source.
            "stall" | "crash-at-write" | "change" | "switch-off" => Some(1),
            "leader" | "calm" | "snapshot" | "five-servers" => Some(2),
            _ => is_at(time(step.record)).then_some(3),
        }
    };
    let ranked = steps.iter().enumerate().filter_map(|(at, step)| Some((rank(step)?, at)));
    let mut ranked: Vec<(usize, usize)> = ranked.collect();
    sort_by_number(&mut ranked, |(rank, at)| ((rank + 1) * steps.len() - at) as u64);
    let mut needed: Vec<_> = steps.iter().map(|step| event(step).is_none()).collect();
    for (_, at) in ranked.into_iter().take(short.saturating_sub(own.len()).max(DECISIONS_MIN)) {
        needed[at] = true;
    }
    needed
}

/// Whether a decision may concern the server of a step. One that names no server concerns all.
/// One about a message concerns only the cause, and the steps that are messages.
fn touches(run: &TestRun, event: &Event, step: &Step) -> bool {
    let is_message = matches!(
        run.records[step.record].what,
        What::Sent { .. } | What::Received { .. } | What::Answered { .. } | What::Returned { .. }
    );
    if event.fact("rpc").is_some() && !is_message && !step.is_cause {
        return false;
    }
    let named = [event.fact("server"), event.fact("to")];
    named == [None; 2] || step.server.is_none_or(|own| named.contains(&Some(&Fact::name(&own))))
}
