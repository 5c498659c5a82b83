//! The members of a `run` line that say how a run that was sent is shown: what comes first, and the
//! places of its explanations. Those were chosen with the whole source, which the file lacks.
//!
//! Both name a line by `after`, its distance from the `run` line.

use super::Report;
use crate::diagnose::explanation::{Explanation, Place, Step};
use crate::diagnose::{ACCOUNT_WORDS, PLACES_MAX, REPORT_WORDS};
use crate::finding::catalogue::Topic;
use crate::read::trace::marks;
use crate::read::trace::object::{Member, Object};
use crate::run::file::Evidence;
use crate::run::test_run::TestRun;
use crate::statement::Statement;
use kvraft_engine::sentence::Fact;
use kvraft_engine::types::NodeId;
use serde_json::{Map, Value, json};

/// The `kind` in `opens` that means the account.
const ACCOUNT: &str = "account";

/// The maximum number of explanations whose places are read.
const EXPLAINED_MAX: usize = 200;

/// What a run that was sent shows first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Opening {
    /// The account of its failure.
    Account,
    /// The explanation at this position in its report.
    Explanation(usize),
}

/// The member `opens`. `after` gives the distance of a record's line.
pub(crate) fn opens(report: &Report, opening: Opening, after: &dyn Fn(usize) -> usize) -> Value {
    match opening {
        Opening::Explanation(at) if let Some(one) = report.explanations.get(at) => {
            json!({ "kind": one.kind, "after": after(one.finding.record) })
        }
        Opening::Explanation(_) | Opening::Account => json!({ "kind": ACCOUNT }),
    }
}

/// The member `explained`.
pub(crate) fn explained(report: &Report, after: &dyn Fn(usize) -> usize) -> Value {
    let place = |Place { at, function, record, why, is_missing }: &Place| {
        coded(
            why,
            json!({ "at": at, "in": function, "after": after(*record), "missing": is_missing }),
        )
    };
    let step = |Step { record, server, statement, is_cause }: &Step| {
        coded(
            statement,
            json!({ "after": after(*record), "server": server.map(|id| id.0), "cause": is_cause }),
        )
    };
    let explanation = |one: &Explanation| {
        let places: Value = one.places.iter().map(place).collect();
        let mut item =
            json!({ "kind": one.kind, "after": after(one.finding.record), "places": places });
        // Only the source shows what a service has done with a command.
        let is_of_source = one.finding.topic == Topic::Service && !one.is_line_unknown;
        if let Some(cause) = one.cause.as_ref().filter(|it| is_of_source && is_of_report(it)) {
            item["cause"] = coded(cause, json!({}));
            item["steps"] =
                one.steps.iter().filter(|it| is_of_report(&it.statement)).map(step).collect();
        }
        item
    };
    report.explanations.iter().map(explanation).collect()
}

fn is_of_report(statement: &Statement) -> bool {
    REPORT_WORDS.iter().any(|word| statement.is(word))
}

/// Adds the `code` and the `facts` of a statement to an object.
fn coded(statement: &Statement, mut object: Value) -> Value {
    let fact = |(name, fact): &(&str, Fact)| {
        let value = match fact {
            Fact::Name(text) => Value::from(text.as_str()),
            Fact::Number(number) => Value::from(*number),
            Fact::Words(_) | Fact::Other { .. } | Fact::Said(_) => return None,
        };
        Some(((*name).to_owned(), value))
    };
    object["code"] = statement.code.into();
    object["facts"] =
        statement.sentence.facts.iter().filter_map(fact).collect::<Map<_, _>>().into();
    object
}

/// The statement of an object with `code` and `facts`.
fn decoded(object: &Object<'_>) -> Option<Statement> {
    let (code, facts) = (object.text(&["code"]).ok()?, object.get(&["facts"])?.object().ok()?);
    marks::statement(
        REPORT_WORDS.iter().chain(ACCOUNT_WORDS).find(|word| word.code == code)?,
        &facts,
    )
}

impl Evidence {
    /// What a run asks to show first, if its report has that.
    pub fn opening(&self, run: &TestRun, report: &Report) -> Option<Opening> {
        let opens = self.run_member(run, "opens")?.object().ok()?;
        let kind = opens.get(&["kind"])?.text().ok()?;
        if kind == ACCOUNT {
            return report.account.as_ref().map(|_| Opening::Account);
        }
        let record = self.record_in(run, &opens).unwrap_or(0);
        let all = report.explanations.iter().enumerate().filter(|(_, one)| one.kind == kind);
        let nearest = all.min_by_key(|(_, one)| one.finding.record.abs_diff(record));
        nearest.map(|(at, _)| Opening::Explanation(at))
    }

    /// Gives each explanation of a run that was sent the places and the cause that the sender saw: those of the
    /// nearest one of its kind.
    pub(crate) fn restore_places(&self, run: &TestRun, explanations: &mut [Explanation]) {
        // With the whole source, they have been chosen again.
        if self.sources(run).files().iter().any(|file| !file.flow.is_empty()) {
            return;
        }
        let read = |item: Member<'_>| {
            let item = item.object().ok()?;
            let cause = self.sent_cause(run, &item);
            let places = item.get(&["places"])?.list(Ok).ok()?.into_iter().take(PLACES_MAX);
            let places: Option<Vec<_>> = places.map(|place| self.sent_place(run, place)).collect();
            Some((item.text(&["kind"]).ok()?, self.record_in(run, &item)?, places?, cause))
        };
        let items = self.run_member(run, "explained").and_then(|list| list.list(Ok).ok());
        let sent: Vec<_> =
            items.into_iter().flatten().take(EXPLAINED_MAX).filter_map(read).collect();
        for one in explanations {
            let like = sent.iter().filter(|(kind, ..)| *kind == one.kind);
            if let Some((.., places, cause)) =
                like.min_by_key(|it| it.1.abs_diff(one.finding.record))
            {
                one.places.clone_from(places);
                if let Some((cause, steps)) = cause.clone() {
                    one.steps.retain(|step| !is_of_report(&step.statement));
                    one.steps.splice(..0, steps);
                    one.steps.sort_by_key(|step| step.record);
                    (one.cause, one.is_line_unknown) = (Some(cause), false);
                    (one.suspects, one.handlers) = (Vec::new(), Vec::new());
                }
            }
        }
    }

    fn sent_cause(&self, run: &TestRun, item: &Object<'_>) -> Option<(Statement, Vec<Step>)> {
        let step = |step: Member<'_>| {
            let step = step.object().ok()?;
            let record = self.record_in(run, &step)?;
            let is_cause = step.get(&["cause"])?.json == "true";
            let server = step.get(&["server"]).and_then(|id| id.count().ok()).map(NodeId);
            Some(Step { record, server, statement: decoded(&step)?, is_cause })
        };
        let steps: Vec<_> =
            item.get(&["steps"])?.list(Ok).ok()?.into_iter().filter_map(step).collect();
        Some((decoded(&item.get(&["cause"])?.object().ok()?)?, steps)).filter(|it| !it.1.is_empty())
    }

    fn sent_place(&self, run: &TestRun, place: Member<'_>) -> Option<Place> {
        let place = place.object().ok()?;
        let text = |name| Some(place.get(&[name])?.text().ok()?.into_owned());
        Some(Place {
            at: text("at")?,
            function: text("in"),
            record: self.record_in(run, &place)?,
            why: decoded(&place)?,
            is_missing: place.get(&["missing"]).is_some_and(|missing| missing.json == "true"),
        })
    }

    fn run_member(&self, run: &TestRun, name: &str) -> Option<Member<'_>> {
        self.object(self.entries.origin(run).header)?.get(&[name])
    }

    /// The last record up to the line that an object names.
    fn record_in(&self, run: &TestRun, object: &Object<'_>) -> Option<usize> {
        let header = self.entries.origin(run).header;
        let line = header.saturating_add(object.get(&["after"])?.count().ok()?);
        run.records.partition_point(|record| record.line <= line).checked_sub(1)
    }
}
