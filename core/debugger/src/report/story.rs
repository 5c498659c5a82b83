//! Tells the marks of a trace as steps in plain words.

use super::hunt_words as words;
use crate::diagnose;
use crate::diagnose::explanation::{self, Explanation};
use crate::run::file::Evidence;
use crate::run::mark::{Event, Mark};
use crate::run::record::Record;
use crate::run::test_run::TestRun;
use crate::statement::Statement;
use kvraft_engine::sentence::{Fact, Word};
use serde_json::Value;
use std::collections::BTreeMap;

/// One step of the story of a finding.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Step {
    /// Its line in the trace, counted from 1.
    pub line: u32,
    /// Its time since the run began.
    pub micros: u64,
    /// What happens. Its code is that of one of [`WORDS`](crate::hunt::WORDS).
    pub statement: Statement,
}

/// The steps of a run before a line.
pub fn before(file: &Evidence, run: &TestRun, line: u32) -> Vec<Step> {
    let (mut events, mut ends) = (Vec::new(), BTreeMap::new());
    let marks = file.entries.marks(run).map(|(at, mark)| (&run.records[at], mark));
    for (record, mark) in marks.take_while(|(record, _)| record.line < line) {
        if let Mark::Ends(decision) = mark {
            ends.entry(Some(*decision)).or_insert(record.time);
        }
        events.extend(mark.event().filter(|it| !it.name.is_empty()).map(|event| (record, event)));
    }
    let step = |at: &Record, statement| Step { line: at.line, micros: at.time, statement };
    let alone = |&(record, event): &(&Record, &Event)| {
        step(record, tell(event, ends.get(&event.decision).copied()))
    };
    let mut steps = Vec::new();
    for row in events.chunk_by(|(_, one), (_, next)| are_one_row(one, next)) {
        let ((begins, first), (ends, last)) = (row[0], row[row.len() - 1]);
        let together =
            |word, count: usize| filled(word, last, "count", Some(&Fact::Number(count as u64)));
        let are_accepted = row.iter().all(|(_, event)| event.fact("index").is_some());
        let commands = if are_accepted { words::COMMANDS } else { words::OFFERS };
        match (&*first.name, row.len()) {
            ("command", count @ 2..) if let Some(all) = together(commands, count) => {
                steps.push(step(begins, all));
            }
            ("leader", count @ 3..) if let Some(rest) = together(words::LEADERS, count - 1) => {
                steps.extend([alone(&row[0]), step(ends, rest)]);
            }
            _ => steps.extend(row.iter().map(alone)),
        }
    }
    steps
}

/// The English sentence of a decision or a step, for its field `text`.
pub fn text_of_mark(fields: &Value) -> String {
    tell(&Event::read(&fields.to_string()), None).sentence.to_string()
}

/// Whether two events are elections in a row, or commands in a row for one server.
fn are_one_row(one: &Event, next: &Event) -> bool {
    match (&*one.name, &*next.name) {
        ("command", "command") => one.fact("server") == next.fact("server"),
        names => names == ("leader", "leader"),
    }
}

/// The first sentence for which an event has all the facts, or else its own text.
fn tell(event: &Event, until: Option<u64>) -> Statement {
    if let Some(wrong) = &event.wrong {
        return wrong.headline.clone();
    }
    let does = |what: &str| event.fact("does") == Some(&Fact::name(&what));
    let sentences: &[&Word] = match (&*event.name, event.is_response) {
        ("five-servers", _) => &[words::FIVE_SERVERS],
        ("long-log", _) => &[words::OFFERS],
        ("large-snapshots", _) => &[words::LARGE_SNAPSHOTS],
        ("many-calls", _) => &[words::CALLS],
        ("long-value", _) => &[words::LONG_VALUE],
        ("leader", _) => &[words::LEADER],
        ("calm", _) => &[words::CALM],
        ("command", _) => &[words::COMMAND, words::OFFER],
        ("call", _) => &[words::CALL],
        ("loss", false) => &[words::LOSS],
        ("loss", true) => &[words::RESPONSE_LOSS],
        ("delay" | "late-request", false) => &[words::HELD_UNTIL, words::HELD, words::LAG],
        ("delay", true) | ("late-response", _) => {
            &[words::RESPONSE_HELD_UNTIL, words::RESPONSE_HELD]
        }
        ("duplicate", false) => &[words::TWICE_UNTIL, words::TWICE],
        ("partition", _) => &[words::PARTITION_UNTIL, words::PARTITION],
        ("one-way-cut", _) => {
            &[words::CUT_UNTIL, words::CUT, words::CONTROLLER_CUT_UNTIL, words::CONTROLLER_CUT]
        }
        ("crash", _) => &[
            words::CRASH_UNTIL,
            words::CRASH,
            words::GROUP_CRASH_UNTIL,
            words::GROUP_CRASH,
            words::CONTROLLER_CRASH,
        ],
        ("change", _) if does("start") => &[words::CONTROLLER_STARTS],
        ("change", _) if does("join") => &[words::JOINS],
        ("change", _) if does("leave") => &[words::LEAVES],
        ("change", _) if does("repeat") => &[words::CHANGES_AGAIN],
        ("switch-off", _) => &[words::SWITCHED_OFF],
        ("crash-at-write", _) => &[
            words::WRITE_CRASH_AT_UNTIL,
            words::WRITE_CRASH_AT,
            words::WRITE_CRASH_UNTIL,
            words::WRITE_CRASH,
        ],
        ("snapshot", _) => &[words::SNAPSHOT, words::SNAPSHOTS, words::LIMIT],
        ("slow-reader", _) => &[words::SLOW_READER],
        ("pause", _) => &[words::PAUSE],
        ("stall", _) => &[words::STALL],
        _ => &[],
    };
    let seconds =
        |micros| Fact::Name(format!("{}.{:03}", micros / 1_000_000, micros / 1000 % 1000));
    let until = until.map(seconds);
    let told = sentences.iter().find_map(|word| filled(word, event, "until", until.as_ref()));
    told.unwrap_or_else(|| Statement::quoting(event.text.as_ref().unwrap_or(&event.name)))
}

/// A sentence with the facts of an event, and one more.
fn filled(
    word: &'static Word,
    event: &Event,
    name: &str,
    fact: Option<&Fact>,
) -> Option<Statement> {
    Statement::filled(word, |wanted| {
        if wanted == name { fact } else { event.fact(wanted) }.cloned()
    })
}

/// Merges the decisions before a finding with its steps. An election or a command is told once.
pub(super) fn add_to(explanation: &mut Explanation, file: &Evidence, run: &TestRun) {
    let Some(last) = explanation.steps.last().map(|step| run.records[step.record].line) else {
        return;
    };
    let mut story = before(file, run, last);
    let sharding = file.sharding(run);
    // A wrong delivery is a step of the story, and may be the cause as well.
    story.retain(|told| {
        let mut told = told.statement.clone();
        sharding.name_servers(&mut told);
        !explanation.steps.iter().any(|own| own.is_cause && own.statement == told)
    });
    let fact = |statement: &Statement, name: &str| {
        let (_, fact) = statement.sentence.facts.iter().find(|(own, _)| *own == name)?;
        Some(if let Fact::Number(number) = fact { Fact::name(number) } else { fact.clone() })
    };
    let is_told = |step: &explanation::Step| {
        let (same, own, theirs) = if step.statement.is(diagnose::LEADS) {
            ([words::LEADER, words::LEADERS], "term", "term")
        } else if step.statement.is(diagnose::ADDS_ENTRY) {
            ([words::COMMAND, words::COMMANDS], "first", "index")
        } else {
            return false;
        };
        story.iter().any(|Step { statement, .. }| {
            same.iter().any(|word| statement.is(word))
                && fact(statement, "server") == fact(&step.statement, "server")
                && fact(statement, theirs) == fact(&step.statement, own)
        })
    };
    explanation.steps.retain(|step| step.is_cause || !is_told(step));
    let decisions = story.into_iter().map(|mut step| {
        let server = fact(&step.statement, "server");
        let server = run.ids().find(|id| Some(Fact::name(id)) == server);
        sharding.name_servers(&mut step.statement);
        explanation::Step {
            record: run.record_of(step.line),
            server,
            statement: step.statement,
            is_cause: false,
        }
    });
    let mut own = std::mem::take(&mut explanation.steps).into_iter().peekable();
    for decision in decisions {
        explanation
            .steps
            .extend(std::iter::from_fn(|| own.next_if(|step| step.record < decision.record)));
        explanation.steps.push(decision);
    }
    explanation.steps.extend(own);
}
