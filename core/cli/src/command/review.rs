//! Prints what the judges say of a trace or a log of somebody's own Raft.

use super::FOUND;
use super::findings::{Reported, common, is_plain};
use super::notes::NotUnderstood;
use super::output::{Line, cut};
use super::rows::Rows;
use kvraft_debugger::evidence::{
    Analysis, Class, Clock, Evidence, Finding, Review, Standing, TestRun,
};
use serde_json::{Value, json};

/// The exit code if there are no grounds to call a file clean.
pub const UNTOLD: u8 = 2;

/// Judges each run of a file.
pub fn analyses(evidence: &Evidence) -> Vec<Analysis> {
    evidence.runs.iter().map(|run| Analysis::new(evidence, run)).collect()
}

/// Whether no judge could check anything.
fn is_untold(runs: &[Reported<'_>]) -> bool {
    let mut promises = runs.iter().flat_map(|one| &one.review.standings);
    promises.all(|(_, standing)| matches!(standing, Standing::Untold(_)))
}

fn has_contradiction(runs: &[Reported<'_>]) -> bool {
    runs.iter().flat_map(|one| &one.review.notes).any(Finding::supposes_one_cluster)
}

fn is_broken(one: &Reported<'_>) -> bool {
    !one.review.violations.is_empty()
}

/// 1 if a promise is broken, a test has failed or a hunt has a finding; else 2 if a test has no
/// result, nothing could be checked, or lines contradict each other; else 0.
pub fn exit_code(runs: &[Reported<'_>]) -> u8 {
    let lacks_result = runs.iter().any(|one| one.run.lacks_result());
    if runs.iter().any(Reported::has_gone_wrong) {
        FOUND
    } else if lacks_result || is_untold(runs) || has_contradiction(runs) {
        UNTOLD
    } else {
        0
    }
}

/// What the file was taken for, and how much it gave.
pub fn headline(evidence: &Evidence, runs: &[Reported<'_>]) -> String {
    let reading = &evidence.reading;
    let share = |part: u32| u64::from(part) * 100 / u64::from(reading.lines.max(1));
    let guessed = match evidence.lines.guessed() {
        0 => String::new(),
        guessed => format!(", {} % guessed", share(guessed)),
    };
    let untold = if is_untold(runs) { "no property could be checked; " } else { "" };
    let (style, understood, lines) = (reading.style, share(reading.understood), reading.lines);
    format!("{untold}read as `{style}`; {understood} % of {lines} lines understood{guessed}")
}

/// The first line that has lost bytes, and what to do.
pub fn lost_bytes(evidence: &Evidence) -> Option<String> {
    let is_lossy = |(_, line): &(u32, &str)| line.contains(char::REPLACEMENT_CHARACTER);
    let (number, _) = evidence.lines.iter().find(is_lossy)?;
    Some(format!(
        "line {number} has `\u{fffd}`; if the file is not UTF-8, save it as UTF-8, or a finding may be missed"
    ))
}

/// What the file calls the servers, for each run in which that is not their number.
pub fn ids(evidence: &Evidence) -> impl Iterator<Item = String> {
    let mut lists: Vec<_> = evidence.runs.iter().map(|run| evidence.ids(run)).collect();
    lists.dedup();
    lists.into_iter().filter(|ids| ids.iter().any(|id| !id.is_empty())).map(|ids| {
        let named = (1..).zip(ids).map(|(number, id)| format!("S{number} is {}", cut(id)));
        named.collect::<Vec<_>>().join(", ")
    })
}

/// Each request and each field of a message that some run has not understood, once.
pub fn not_understood(evidence: &Evidence) -> NotUnderstood {
    let mut all = NotUnderstood::default();
    evidence.runs.iter().for_each(|run| all.add(evidence.not_understood(run)));
    all
}

/// The tests that went wrong, the blocks of the findings, the other tests, and the sums. A log
/// has many reasons for unchecked properties, which are printed only if it `is_explained`.
pub fn in_words(runs: &[Reported<'_>], blocks: Vec<Line>, is_explained: bool) -> Vec<Line> {
    let is_log = runs.iter().all(|one| one.evidence.reading.style != "trace");
    let rows = Rows::of(runs);
    let mut lines = rows.troubled();
    let gap = (!blocks.is_empty()).then(Line::default);
    lines.extend(blocks.into_iter().chain(gap).chain(rows.passed()));
    // Where something is wrong, nobody can take the silence of a judge for its consent.
    if exit_code(runs) != FOUND || is_untold(runs) || has_contradiction(runs) {
        lines.extend(never_told(runs, is_log && !is_explained).iter().map(Line::from));
    }
    if has_contradiction(runs) {
        lines.push("if each run is one cluster, `--one-cluster` says so".into());
    }
    lines.extend(is_log.then(|| next_command(runs).into()));
    lines.push(sums(runs).into());
    lines
}

/// How to get a trace instead of a log: of the first test that has not passed, or else of all tests.
fn next_command(runs: &[Reported<'_>]) -> String {
    let troubled = runs.iter().filter(|one| one.has_gone_wrong() || one.run.lacks_result());
    let test = troubled.map(Reported::test).find(|name| name.starts_with("Test") && is_plain(name));
    let flags = test.map_or(String::new(), |name| format!(" --test '^{name}$' --seeds 100"));
    format!("to check every step of a Go lab, run in its folder: kvraft-lab test{flags}")
}

fn sums(runs: &[Reported<'_>]) -> String {
    let count = |is: fn(&Reported<'_>) -> bool| runs.iter().filter(|one| is(one)).count();
    let failed = if !runs.is_empty() && runs.iter().all(|one| one.run.is_hunt()) {
        format!("with a finding: {}", count(|one| one.story.is_some()))
    } else {
        format!("failed: {}", count(|one| one.run.has_failed()))
    };
    let if_any = |label: &str, count: usize| match count {
        0 => String::new(),
        count => format!(", {label}: {count}"),
    };
    let open = if_any("without a result", count(|one| one.run.lacks_result()));
    let has_step =
        |one: &Reported<'_>| one.report.explanations.iter().any(|it| it.class == Class::WrongStep);
    let (broken, steps) = (count(is_broken), if_any("with a deviation", count(has_step)));
    format!("runs: {}, {failed}, with a violated property: {broken}{open}{steps}", runs.len())
}

/// The promises that no run could tell, a line for each reason unless it `folds` them.
fn never_told(runs: &[Reported<'_>], folds: bool) -> Vec<String> {
    let mut reasons: Vec<(&str, Vec<&str>)> = Vec::new();
    for (at, (property, standing)) in
        runs.last().iter().flat_map(|last| &last.review.standings).enumerate()
    {
        if let Standing::Untold(reason) = standing
            && runs.iter().all(|one| matches!(one.review.standings[at].1, Standing::Untold(_)))
        {
            match reasons.iter_mut().find(|(known, _)| *known == reason.english) {
                Some((_, ids)) => ids.push(property.id()),
                None => reasons.push((reason.english, vec![property.id()])),
            }
        }
    }
    if folds && reasons.len() > 1 {
        let count: usize = reasons.iter().map(|(_, ids)| ids.len()).sum();
        return vec![format!(
            "{count} properties could not be checked, because the log shows too little; `--explain` lists them"
        )];
    }
    reasons
        .iter()
        .map(|(reason, ids)| format!("could not be checked, because {reason}: {}", ids.join(", ")))
        .collect()
}

/// The same for programs.
pub fn in_json(name: &str, evidence: &Evidence, runs: &[Reported<'_>]) -> Value {
    let verdict = match exit_code(runs) {
        0 => "clean",
        UNTOLD => "unknown",
        _ if runs.iter().any(is_broken) => "broken",
        _ => "failed",
    };
    let common = common::in_json(runs);
    let runs = runs.iter().map(|one| {
        let mut object = run_in_json(one.run, one.review);
        one.add_to(&mut object);
        if let ids @ [_, ..] = evidence.ids(one.run) {
            object["ids"] = ids.into();
        }
        if let Some(id) = evidence.group_of(one.run) {
            object["group"] = id.into();
        }
        if let Some(story) = &one.story {
            object["hunt"] = story.in_json();
        }
        object
    });
    json!({
        "file": name,
        "verdict": verdict,
        "style": evidence.reading.style,
        "lines": evidence.reading.lines,
        "understood": evidence.reading.understood,
        "guessed": evidence.lines.guessed(),
        "commonLine": common,
        "notUnderstood": not_understood(evidence).in_json(),
        "runs": runs.collect::<Value>(),
    })
}

fn run_in_json(run: &TestRun, review: &Review) -> Value {
    let promises = review.standings.iter().map(|(property, standing)| {
        let standing = match standing {
            Standing::Holds(checks) => json!({ "holds": checks }),
            Standing::Broken(times) => json!({ "broken": times }),
            Standing::Untold(reason) => json!({ "untold": reason.english }),
        };
        (property.id(), standing)
    });
    json!({
        "test": run.name,
        "seed": run.seed,
        "servers": run.servers,
        "passed": run.result.as_ref().map(|result| result.is_passed),
        "complaint": run.result.as_ref().map(|result| &result.text),
        "promises": promises.collect::<Value>(),
        "violations": findings_in_json(run, &review.violations),
        "notes": findings_in_json(run, &review.notes),
    })
}

/// Violations or notes of a run, as a list.
pub fn findings_in_json(run: &TestRun, findings: &[Finding]) -> Value {
    let finding = |finding: &Finding| {
        let record = &run.records[finding.record];
        json!({
            "property": finding.property.map(kvraft_sim::check::Property::id),
            "code": finding.headline.code,
            "text": finding.headline.sentence.to_string(),
            "clue": finding.clue.as_ref().map(|clue| clue.sentence.to_string()),
            "server": finding.server.map(|server| server.0),
            "line": record.line,
            "ms": (run.clock != Clock::Lines).then_some(record.time / 1000),
            "at": finding.at,
            "proof": finding.proof.iter().map(|(at, _)| run.records[*at].line).collect::<Value>(),
        })
    };
    findings.iter().map(finding).collect()
}
