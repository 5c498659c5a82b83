//! The JSON of `kvraft-lab node`, which programs read that were written before `hunt` and `test`.

use crate::command::findings::Reported;
use crate::command::own::Saved;
use crate::command::own::hunting::Hunted;
use crate::command::program::{Played, Trial};
use crate::command::skip::Skip;
use crate::command::story::Story;
use crate::command::{review, say};
use kvraft_debugger::hunt::Fault;
use kvraft_debugger::node::{Failure, Hunt};
use serde_json::{Map, Value, json};

fn failure(failure: &Failure) -> Value {
    json!({
        "code": failure.code, "text": failure.to_string(), "server": failure.server,
        "input": failure.input, "output": failure.output,
    })
}

fn shrunk(Trial { played, found, shrunk, .. }: &Trial) -> Option<Value> {
    let (found, shrunk) = found.as_ref().zip(shrunk.as_ref())?;
    Some(json!({
        "finding": found.kind, "damage": found.is_damage,
        "class": found.class.name(), "text": found.headline.sentence.to_string(),
        "seed": played.ticket.seed, "only": played.ticket.decisions(),
        "decisionsAtFirst": shrunk.decisions[0],
        "steps": Story::of_finding(found, &played.trace).in_json()["steps"],
    }))
}

fn add_report(object: &mut Value, trial: &Trial, reported: &Reported<'_>) {
    reported.add_to(object);
    object["stderr"] = json!(trial.played.stderr);
    object["repeats"] = json!(trial.played.repeats);
}

pub fn print_test(trial: &Trial, skip: &Skip) {
    let Played { ticket, virtual_ms, rpcs, lines, .. } = &trial.played;
    let (run, review) = (&trial.evidence.runs[0], trial.analyses[0].review());
    let mut object = json!({
        "test": ticket.test, "seed": ticket.seed, "passed": trial.is_clean(),
        "virtualMs": virtual_ms, "rpcs": rpcs, "lines": lines, "skipped": skip.ids(),
        "notes": review::findings_in_json(run, &review.notes),
    });
    if let Some(one) = &trial.played.failure {
        object["failure"] = failure(one);
    }
    if !trial.is_clean() {
        object["violations"] = review::findings_in_json(run, &review.violations);
        add_report(&mut object, trial, &Reported::new(&trial.evidence, run, &trial.analyses[0]));
    }
    if let Some(shrunk) = shrunk(trial) {
        object["shrunk"] = shrunk;
    }
    say(&object.to_string());
}

/// An object for each finding, and then the summary.
pub fn print_hunt(hunted: &Hunted, hunt: &Hunt, saved: &[Saved], skip: &Skip) {
    for ((group, trial), saved) in hunted.findings().zip(saved) {
        let mut object = shrunk(trial).unwrap_or_default();
        add_report(&mut object, trial, &trial.reported()[0]);
        object["runs"] = group.runs().into();
        object["firstSeconds"] = group.first.as_secs_f64().into();
        object["failure"] = trial.played.failure.as_ref().map(failure).into();
        object["trace"] = json!(saved.trace.as_ref().map(|path| path.to_string_lossy()));
        object["again"] = json!(saved.again);
        say(&object.to_string());
    }
    let tally = hunted.search.tally();
    let reached = hunt.situations().into_iter().map(|word| {
        let runs = tally.situations.get(word.english).unwrap_or(&0);
        (word.code.trim_start_matches("reached-").to_owned(), json!(runs))
    });
    let remarks = hunt.remarks().into_iter();
    let remarks = remarks.map(|one| json!({ "code": one.code, "text": one.sentence.to_string() }));
    let summary = json!({
        "summary": true, "runs": tally.runs(), "lines": hunted.sums.lines,
        "seconds": tally.time.as_secs_f64(), "findings": saved.len(),
        "faults": hunted.summary.faults.iter().map(Fault::name).collect::<Value>(),
        "remarks": remarks.collect::<Value>(), "reached": reached.collect::<Map<_, _>>(),
        "notes": hunted.sums.notes.in_json(), "skipped": skip.ids(),
    });
    say(&summary.to_string());
}
