//! `kvraft-lab test --stage`: the checks of the stages on a node, up to the first that does not pass.

use super::output::Output;
use super::subject::{NODE, Refusal};
use crate::command::program::{Played, Player, Target};
use crate::command::review::UNTOLD;
use crate::command::source::write_trace;
use crate::command::{FOUND, say, say_lines};
use indicatif::{ProgressBar, ProgressFinish};
use kvraft_debugger::node::Failure;
use kvraft_debugger::node::stages::{Check, Checked, Ending};
use serde_json::{Value, json};
use std::ops::Range;
use std::sync::LazyLock;
use std::time::Instant;

/// The texts of the stages and of their checks.
static TABLE: LazyLock<Vec<Value>> = LazyLock::new(|| {
    serde_json::from_str(include_str!("../../../stages/stages.json")).expect("a test reads it")
});

/// The rules of the stages, each with its hints and the codes of the sentences that report its breach.
static HINTS: LazyLock<Vec<Value>> = LazyLock::new(|| {
    serde_json::from_str(include_str!("../../../stages/hints.json")).expect("a test reads it")
});

/// The checks of a stage and of those before it; or the one check that has this id.
pub fn checks_up_to(stage: &str) -> Result<&'static [Check], String> {
    if let Some(check) = Check::named(stage) {
        return Ok(std::slice::from_ref(check));
    }
    let last = Check::ALL.iter().rposition(|check| check.stage() == stage);
    last.map(|last| &Check::ALL[..=last]).ok_or_else(|| {
        let known: Vec<_> = TABLE.iter().filter_map(|stage| stage["id"].as_str()).collect();
        format!("expected one of {}", known.join(", "))
    })
}

fn name_of(check: &Check) -> &'static str {
    let mut all = TABLE.iter().filter_map(|stage| stage["checks"].as_array()).flatten();
    let texts = all.find(|texts| texts["id"] == check.id);
    texts.map_or("A check of an earlier release", |texts| english(&texts["name"]))
}

/// None for a sentence that names no rule, such as that of an exception.
fn hints_of(code: &str) -> Vec<&'static str> {
    let list = |rule: &'static Value, name: &str| rule[name].as_array().into_iter().flatten();
    let rule = HINTS.iter().find(|rule| list(rule, "sentences").any(|own| own == code));
    rule.into_iter().flat_map(|rule| list(rule, "hints")).map(english).collect()
}

fn english(text: &'static Value) -> &'static str {
    text["en"].as_str().unwrap_or_default()
}

pub fn list(checks: &[Check]) {
    say_lines(checks.iter().map(|check| format!("{:20} {}", check.id, name_of(check))));
}

/// Prints the task and the rules of the last stage among the checks.
pub fn print_task(checks: &[Check]) {
    let id = checks[checks.len() - 1].stage();
    let stage =
        TABLE.iter().find(|stage| stage["id"] == id).expect("a test compares the two lists");
    say_lines([&format!("{id}: {}", english(&stage["title"])), "", english(&stage["task"]), ""]);
    let rules = stage["rules"].as_array().into_iter().flatten();
    say_lines(rules.map(|rule| format!("- {}", english(rule))));
}

/// Returns the exit code.
pub fn run(
    target: &dyn Target,
    checks: &'static [Check],
    seeds: &Range<u64>,
    output: &Output<'_>,
) -> Result<u8, Refusal> {
    let (start, mut player) = (Instant::now(), target.player()?);
    let mut results = Vec::new();
    let (mut last, mut noted) = (None, Vec::new());
    for (at, mut check) in checks.iter().enumerate() {
        let mut checked = play(&mut *player, check, seeds, output.is_json)
            .ok_or_else(|| output.subject.unfit("--stage", NODE))?;
        // The page plays all scripts before the searches, so a script that fails comes first here too.
        if check.is_search() && !has_passed(&checked) {
            let mut other = target.player()?;
            if let Some(script) = failing_script(&mut *other, &checks[at + 1..], seeds) {
                ((check, checked), player) = (script, other);
            }
        }
        // Each sort of note is printed once.
        checked.notes.retain(|note| {
            let is_new = !noted.contains(&note.code);
            noted.push(note.code);
            is_new
        });
        results.push((check, checked.ending));
        print(check, &checked, output.is_json);
        if !has_passed(last.insert(checked)) {
            break;
        }
    }
    let (last, stage) = (last.expect("a stage has checks"), checks[checks.len() - 1].stage());
    let (passed, given) =
        (stages_with(&results, Ending::Passed), stages_with(&results, Ending::Given));
    let code = match last.ending {
        Ending::Passed => 0,
        Ending::Failed => FOUND,
        Ending::NotReached | Ending::Given => UNTOLD,
    };
    write_trace(output.out, &last.run.trace)?;
    if output.is_json {
        let summary = json!({
            "type": "summary", "target": output.subject.name(), "verdict": (["clean", "failed", "none"][usize::from(code)]),
            "stage": stage, "passed": passed, "given": given, "findings": u8::from(code == FOUND),
            "runs": results.len(), "seconds": start.elapsed().as_secs_f64(), "trace": output.out.to_string_lossy(),
        });
        say(&summary.to_string());
        return Ok(code);
    }
    say("");
    match last.ending {
        Ending::Passed if checks.len() == 1 => say("The check passes."),
        Ending::Passed => {
            say(&format!("The stage `{stage}` passes, and so do all before it that are yours."));
        }
        Ending::Given => say(&format!(
            "No verdict: the stage `{stage}` is about Raft, and this program has ours."
        )),
        Ending::Failed | Ending::NotReached => {
            say_lines(last.run.failure.as_ref().and_then(|it| last_state(it, &last.run.trace)));
            let end =
                Played { failure: last.run.failure, stderr: player.end(), ..Played::default() };
            say_lines(end.details());
            output.saved(output.out).print();
        }
    }
    Ok(code)
}

fn has_passed(checked: &Checked) -> bool {
    matches!(checked.ending, Ending::Passed | Ending::Given)
}

/// The first of these checks that is no search, and does not pass.
fn failing_script(
    player: &mut dyn Player,
    checks: &'static [Check],
    seeds: &Range<u64>,
) -> Option<(&'static Check, Checked)> {
    let scripts = checks.iter().filter(|check| !check.is_search());
    let mut results = scripts.filter_map(|check| Some((check, play(player, check, seeds, true)?)));
    results.find(|(_, checked)| !has_passed(checked))
}

/// The first part that does not pass, or else the last. None if the target is no node.
fn play(
    player: &mut dyn Player,
    check: &'static Check,
    seeds: &Range<u64>,
    is_json: bool,
) -> Option<Checked> {
    let parts = seeds.clone().flat_map(|seed| (0..check.parts()).map(move |part| (seed, part)));
    let count = (seeds.end - seeds.start).saturating_mul(check.parts());
    let bar = if is_json || count == 1 { ProgressBar::hidden() } else { ProgressBar::new(count) };
    let mut last = None;
    for (seed, part) in bar.with_finish(ProgressFinish::AndClear).wrap_iter(parts) {
        let mut checked = player.check(check, seed, part)?;
        checked.notes.splice(..0, last.into_iter().flat_map(|it: Checked| it.notes));
        last = Some(checked);
        if last.as_ref().is_some_and(|it| !has_passed(it)) {
            break;
        }
    }
    last
}

/// The variables that a node had shown last, if it has ended or printed a wrong line.
fn last_state(failure: &Failure, trace: &str) -> Option<String> {
    let server = failure.server.filter(|_| failure.input.is_some())?;
    let mut lines = trace.lines().rev().filter_map(|line| serde_json::from_str::<Value>(line).ok());
    let state =
        lines.find(|it| it["e"] == "state" && it["s"] == server && it["role"].is_string())?;
    let names = ["role", "term", "vote", "commit", "next", "match"];
    let values = names.iter().filter_map(|name| Some(format!("{name} {}", state.get(name)?)));
    Some(format!("S{server} had last shown: {}", values.collect::<Vec<_>>().join(", ")))
}

/// The stages of which all checks have run, none is worse than given, and the best has this ending.
fn stages_with(results: &[(&Check, Ending)], ending: Ending) -> Vec<&'static str> {
    let is_whole = |own: &[(&Check, Ending)]| {
        own.len() == Check::ALL.iter().filter(|check| check.stage() == own[0].0.stage()).count()
            && own.iter().all(|(_, it)| matches!(it, Ending::Passed | Ending::Given))
    };
    let best = |own: &[(&Check, Ending)]| {
        if own.iter().any(|(_, it)| *it == Ending::Passed) { Ending::Passed } else { Ending::Given }
    };
    let stages = results.chunk_by(|one, next| one.0.stage() == next.0.stage());
    stages.filter(|own| is_whole(own) && best(own) == ending).map(|own| own[0].0.stage()).collect()
}

fn print(check: &Check, checked: &Checked, is_json: bool) {
    let hints = checked.headline.as_ref().map_or_else(Vec::new, |headline| hints_of(headline.code));
    let text = |statement: &kvraft_debugger::evidence::Statement| statement.sentence.to_string();
    let steps = checked.steps.iter().map(|step| text(&step.statement));
    if is_json {
        let mut object = json!({ "type": "check", "check": check.id, "stage": check.stage(), "result": checked.ending.name() });
        if let Some(headline) = &checked.headline {
            object["code"] = headline.code.into();
            object["text"] = text(headline).into();
            object["seed"] = checked.seed.into();
            object["steps"] = steps.collect();
            object["hints"] = hints.into();
        }
        if let Some(expected) = &checked.expected {
            object["expected"] = text(expected).into();
        }
        if !checked.notes.is_empty() {
            object["notes"] = checked.notes.iter().map(text).collect();
        }
        return say(&object.to_string());
    }
    let mark = match checked.ending {
        Ending::Passed => "ok",
        Ending::Failed => "FAILED",
        Ending::NotReached => "unknown",
        Ending::Given => "given",
    };
    say(&format!("{mark:8}{:20} {}", check.id, name_of(check)));
    say_lines(checked.notes.iter().map(|note| format!("        Note: {}", text(note))));
    let Some(headline) = &checked.headline else { return };
    say("");
    say_lines(checked.expected.iter().chain([headline]).map(text));
    say_lines(checked.cause.iter().map(|cause| format!("Probable cause: {}", text(cause))));
    for (at, step) in steps.enumerate() {
        let mark = if at == checked.first { "  <- look here" } else { "" };
        say(&format!("{:4}. {step}{mark}", at + 1));
    }
    // The third hint names methods of the page's starter.
    say_lines(hints.iter().take(2).map(|hint| format!("Hint: {hint}")));
}
