//! Prints what the judges say of a trace or a log of somebody's own Raft.

use super::FOUND;
use super::story::Story;
use kvraft_core::evidence::{Clock, Evidence, Finding, Review, Standing, TestRun};
use serde_json::{Value, json};

/// The exit code if there are no grounds to call a file clean.
const UNTOLD: u8 = 2;

/// The number of characters of a line that are printed.
const WIDTH: usize = 200;
/// The number of lines of a complaint that are printed; `--json` has all.
const COMPLAINT_LINES: usize = 60;

/// Judges each run of a file.
pub fn reviews(evidence: &Evidence) -> Vec<Review> {
    evidence.runs.iter().map(|run| evidence.review(run)).collect()
}

fn holding(review: &Review) -> usize {
    review.promises.iter().filter(|(_, standing)| matches!(standing, Standing::Holds(_))).count()
}

/// Whether no judge could check anything.
fn is_untold(reviews: &[Review]) -> bool {
    let mut promises = reviews.iter().flat_map(|review| &review.promises);
    promises.all(|(_, standing)| matches!(standing, Standing::Untold(_)))
}

fn has_contradiction(reviews: &[Review]) -> bool {
    reviews.iter().flat_map(|review| &review.notes).any(Finding::supposes_one_cluster)
}

/// The number of runs in which a hunt has a finding.
fn found_by_hunt(evidence: &Evidence, reviews: &[Review]) -> usize {
    let runs = evidence.runs.iter().zip(reviews);
    runs.filter(|(run, review)| Story::of(evidence, run, review).is_some()).count()
}

/// 1 if a promise is broken, a test has failed or a hunt has a finding; else 2 if a test has no
/// result, nothing could be checked, or lines contradict each other; else 0.
pub fn exit_code(evidence: &Evidence, reviews: &[Review]) -> u8 {
    let any = |is: fn(&TestRun) -> bool| evidence.runs.iter().any(is);
    let is_broken = reviews.iter().any(|one| !one.violations.is_empty());
    if any(TestRun::has_failed) || is_broken || found_by_hunt(evidence, reviews) > 0 {
        FOUND
    } else if any(TestRun::lacks_result) || is_untold(reviews) || has_contradiction(reviews) {
        UNTOLD
    } else {
        0
    }
}

/// What the file was taken for, and how much it gave.
fn headline(evidence: &Evidence, reviews: &[Review]) -> String {
    let reading = &evidence.reading;
    let share = |part: u32| u64::from(part) * 100 / u64::from(reading.lines.max(1));
    let guessed = match evidence.lines.guessed() {
        0 => String::new(),
        guessed => format!(", {} % guessed", share(guessed)),
    };
    let untold = if is_untold(reviews) { "no promise could be checked; " } else { "" };
    let (style, understood, lines) = (reading.style, share(reading.understood), reading.lines);
    format!("{untold}read as `{style}`; {understood} % of {lines} lines understood{guessed}")
}

/// The lines that say why a test has not passed.
fn complaint(run: &TestRun) -> Vec<String> {
    if run.lacks_result() {
        return vec!["no result: the test did not end, or was skipped".to_owned()];
    }
    let failed = run.result.as_ref().filter(|result| !result.is_passed);
    let mut all = failed.map_or("", |result| &result.text).lines();
    let mut lines: Vec<String> = all.by_ref().take(COMPLAINT_LINES).map(shortened).collect();
    let more = all.count();
    lines.extend((more > 0).then(|| format!("… and {more} more lines, which `--json` has")));
    lines
}

/// A long line without its middle: two long values mostly differ at their ends.
fn shortened(text: &str) -> String {
    let half = 2 * WIDTH;
    if text.len() <= 2 * half {
        return text.trim().to_owned();
    }
    let (end, start) = (text.floor_char_boundary(half), text.ceil_char_boundary(text.len() - half));
    format!("{} … {}", &text[..end], &text[start..])
}

/// The tests and their findings, as lines for a terminal.
pub fn in_words(evidence: &Evidence, reviews: &[Review]) -> Vec<String> {
    let mut lines = vec![headline(evidence, reviews)];
    for (run, review) in evidence.runs.iter().zip(reviews) {
        let (result, told) = match Story::of(evidence, run, review) {
            Some(story) => ("FOUND", story.in_words()),
            None if run.has_failed() => ("FAIL", complaint(run)),
            None => (run.result.as_ref().map_or("?", |_| "ok"), complaint(run)),
        };
        lines.push(format!("{result:5} {}", summary(run, review)));
        let details = told.into_iter().chain(findings_in_words(evidence, run, review));
        lines.extend(details.map(|text| format!("      {text}")));
    }
    lines.extend(never_told(reviews));
    if has_contradiction(reviews) {
        lines.push("if each run is one cluster, `--one-cluster` says so".to_owned());
    }
    let broken = reviews.iter().filter(|review| !review.violations.is_empty()).count();
    let count = |is: fn(&TestRun) -> bool| evidence.runs.iter().filter(|run| is(run)).count();
    let open = match count(TestRun::lacks_result) {
        0 => String::new(),
        open => format!(", without a result: {open}"),
    };
    let runs = reviews.len();
    let failed = if runs > 0 && count(TestRun::is_hunt) == runs {
        format!("with a finding: {}", found_by_hunt(evidence, reviews))
    } else {
        format!("failed: {}", count(TestRun::has_failed))
    };
    lines.push(format!("runs: {runs}, {failed}, with a broken promise: {broken}{open}"));
    lines
}

/// The first violation or note of each kind in a run, as lines for a terminal.
pub fn findings_in_words(evidence: &Evidence, run: &TestRun, review: &Review) -> Vec<String> {
    let (mut lines, mut told) = (Vec::new(), Vec::new());
    for finding in review.violations.iter().chain(&review.notes) {
        if told.contains(&finding.headline.code) {
            continue;
        }
        let kind = finding.property.map_or("note", |property| property.id());
        let is_grave = finding.property.is_some() || finding.supposes_one_cluster();
        // Later violations are mostly consequences of the first, so only that one is explained.
        let is_explained = told.is_empty() && (is_grave || run.has_failed());
        let place = finding.at.as_ref().filter(|_| !is_explained);
        lines.push(format!(
            "{kind}, {}: {}{}",
            moment(run, finding.record),
            finding.headline.sentence,
            place.map_or(String::new(), |at| format!(" ({at})"))
        ));
        if is_explained {
            lines
                .extend(explanation(evidence, run, finding).iter().map(|line| format!("  {line}")));
        }
        told.push(finding.headline.code);
    }
    lines
}

fn summary(run: &TestRun, review: &Review) -> String {
    let name = if run.name.is_empty() { "a run without a name" } else { &run.name };
    let seed = run.seed.map_or(String::new(), |seed| format!(", seed {seed}"));
    let broken =
        review.promises.iter().filter(|(_, one)| matches!(one, Standing::Broken(_))).count();
    let (holding, untold) = (holding(review), review.promises.len() - holding(review) - broken);
    let broken = if broken > 0 { format!("{broken} BROKEN, ") } else { String::new() };
    format!("{name}{seed} (promises: {broken}{holding} kept, {untold} cannot be told)")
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

/// The beginning of a line of a file.
pub fn cut(text: &str) -> String {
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
    let runs = evidence.runs.iter().zip(reviews).map(|(run, review)| {
        let mut object = run_in_json(run, review);
        if let Some(story) = Story::of(evidence, run, review) {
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
    findings.iter().map(finding).collect()
}
