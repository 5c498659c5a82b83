//! Prints what the judges say of a trace or a log of somebody's own Raft.

use super::FOUND;
use kvraft_core::evidence::{Clock, Evidence, Finding, Review, Standing, TestRun, review};
use serde_json::{Value, json};

/// The exit code if no promise could be checked.
const UNTOLD: u8 = 2;

/// The number of characters of a line that are printed.
const WIDTH: usize = 200;

/// Judges each run of a file.
pub fn reviews(evidence: &Evidence) -> Vec<Review> {
    evidence.runs.iter().map(|run| review(run, &evidence.entries)).collect()
}

fn has_failed(run: &TestRun) -> bool {
    run.result.as_ref().is_some_and(|result| !result.is_passed) || run.is_stalled()
}

fn holding(review: &Review) -> usize {
    review.promises.iter().filter(|(_, standing)| matches!(standing, Standing::Holds(_))).count()
}

/// 1 if a promise is broken or a test has failed; else 2 if nothing could be checked; else 0.
pub fn exit_code(evidence: &Evidence, reviews: &[Review]) -> u8 {
    if evidence.runs.iter().any(has_failed) || reviews.iter().any(|one| !one.violations.is_empty())
    {
        FOUND
    } else if reviews.iter().all(|review| holding(review) == 0) {
        UNTOLD
    } else {
        0
    }
}

/// The tests and their findings, as lines for a terminal.
pub fn in_words(evidence: &Evidence, reviews: &[Review]) -> Vec<String> {
    let reading = &evidence.reading;
    let share = u64::from(reading.understood) * 100 / u64::from(reading.lines.max(1));
    let mut lines = vec![format!(
        "read as `{}`; {share} % of {} lines understood",
        reading.style, reading.lines
    )];
    for (run, review) in evidence.runs.iter().zip(reviews) {
        lines.push(summary(run, review));
        let complaint = run.result.iter().filter(|result| !result.is_passed);
        lines.extend(
            complaint
                .flat_map(|result| result.text.lines().take(3))
                .map(|text| format!("      {}", cut(text))),
        );
        // Later violations are mostly consequences of the first, so only that one is explained.
        let mut told = Vec::new();
        for finding in review.violations.iter().chain(&review.notes) {
            if !told.contains(&finding.headline.code) {
                let kind = finding.property.map_or("note", |property| property.id());
                lines.push(format!(
                    "      {kind}, {}: {}",
                    moment(run, finding.record),
                    finding.headline.sentence
                ));
                if told.is_empty() && (finding.property.is_some() || has_failed(run)) {
                    lines.extend(
                        explanation(evidence, run, finding)
                            .iter()
                            .map(|line| format!("        {line}")),
                    );
                }
                told.push(finding.headline.code);
            }
        }
    }
    lines.extend(never_told(reviews));
    let broken = reviews.iter().filter(|review| !review.violations.is_empty()).count();
    let failed = evidence.runs.iter().filter(|run| has_failed(run)).count();
    lines.push(format!(
        "runs: {}, failed: {failed}, with a broken promise: {broken}",
        reviews.len()
    ));
    lines
}

fn summary(run: &TestRun, review: &Review) -> String {
    let result = if has_failed(run) { "FAIL" } else { run.result.as_ref().map_or("?", |_| "ok") };
    let name = if run.name.is_empty() { "a run without a name" } else { &run.name };
    let seed = run.seed.map_or(String::new(), |seed| format!(", seed {seed}"));
    let broken =
        review.promises.iter().filter(|(_, one)| matches!(one, Standing::Broken(_))).count();
    let (holding, untold) = (holding(review), review.promises.len() - holding(review) - broken);
    let broken = if broken > 0 { format!("{broken} BROKEN, ") } else { String::new() };
    format!("{result:5} {name}{seed} (promises: {broken}{holding} kept, {untold} cannot be told)")
}

fn moment(run: &TestRun, record: usize) -> String {
    let record = &run.records[record];
    if run.clock == Clock::Lines {
        format!("line {}", record.line)
    } else {
        format!("line {}, {} ms", record.line, record.time / 1000)
    }
}

fn explanation(evidence: &Evidence, run: &TestRun, finding: &Finding) -> Vec<String> {
    let mut lines: Vec<String> =
        finding.clue.iter().map(|clue| clue.sentence.to_string()).collect();
    let place = finding.at.as_ref().map_or(String::new(), |at| format!(" ({at})"));
    lines.push(format!("{}{place}", finding.look.english));
    for (record, label) in &finding.proof {
        let line = run.records[*record].line;
        lines.push(format!("line {line}, {}: {}", label.english, cut(evidence.lines.get(line))));
    }
    let possible = finding.causes.iter().filter(|suspect| suspect.ruled_out.is_none());
    lines
        .extend(possible.map(|suspect| format!("possible cause: {}", suspect.cause.title.english)));
    lines
}

/// The promises that no run could tell, a line for each reason.
fn never_told(reviews: &[Review]) -> Vec<String> {
    let mut reasons: Vec<(&str, Vec<&str>)> = Vec::new();
    for (at, (property, standing)) in
        reviews.last().iter().flat_map(|last| &last.promises).enumerate()
    {
        if let Standing::Untold(reason) = standing
            && reviews.iter().all(|review| matches!(review.promises[at].1, Standing::Untold(_)))
        {
            match reasons.iter_mut().find(|(known, _)| *known == reason.english) {
                Some((_, ids)) => ids.push(property.id()),
                None => reasons.push((reason.english, vec![property.id()])),
            }
        }
    }
    reasons
        .iter()
        .map(|(reason, ids)| format!("cannot be told, because {reason}: {}", ids.join(", ")))
        .collect()
}

fn cut(text: &str) -> String {
    let text = text.trim();
    text.char_indices().nth(WIDTH).map_or(text.to_owned(), |(end, _)| format!("{}…", &text[..end]))
}

/// The same for programs.
pub fn in_json(name: &str, evidence: &Evidence, reviews: &[Review]) -> Value {
    let verdict = match exit_code(evidence, reviews) {
        0 => "clean",
        UNTOLD => "unknown",
        _ if reviews.iter().all(|review| review.violations.is_empty()) => "failed",
        _ => "broken",
    };
    let runs = evidence.runs.iter().zip(reviews).map(|(run, review)| run_in_json(run, review));
    json!({
        "file": name,
        "verdict": verdict,
        "style": evidence.reading.style,
        "lines": evidence.reading.lines,
        "understood": evidence.reading.understood,
        "runs": runs.collect::<Value>(),
    })
}

fn run_in_json(run: &TestRun, review: &Review) -> Value {
    let promises = review.promises.iter().map(|(property, standing)| {
        let standing = match standing {
            Standing::Holds(checks) => json!({ "holds": checks }),
            Standing::Broken(times) => json!({ "broken": times }),
            Standing::Untold(reason) => json!({ "untold": reason.english }),
        };
        (property.id(), standing)
    });
    let finding = |finding: &Finding| {
        let record = &run.records[finding.record];
        json!({
            "property": finding.property.map(kvraft_core::check::Property::id),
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
    json!({
        "test": run.name,
        "seed": run.seed,
        "servers": run.servers,
        "passed": run.result.as_ref().map(|result| result.is_passed),
        "complaint": run.result.as_ref().map(|result| &result.text),
        "promises": promises.collect::<Value>(),
        "violations": review.violations.iter().map(finding).collect::<Value>(),
        "notes": review.notes.iter().map(finding).collect::<Value>(),
    })
}
