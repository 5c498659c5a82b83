//! A report for programs.

use super::Reported;
use super::excerpt::AROUND;
use kvraft_debugger::evidence::{
    Account, Advice, CauseKeys, Change, Explanation, Place, Share, Statement, Step, split_place,
};
use serde_json::{Value, json};

fn text(statement: &Statement) -> String {
    statement.sentence.to_string()
}

impl Reported<'_> {
    /// Gives an object the members `explanations` and `account`.
    pub fn add_to(&self, object: &mut Value) {
        let explanations = &self.report.explanations;
        let keys: Vec<_> = explanations.iter().map(Explanation::cause_keys).collect();
        let reports = explanations.iter().zip(CauseKeys::reports(&keys));
        object["explanations"] =
            reports.map(|(one, report)| self.explanation_in_json(one, report)).collect();
        object["account"] =
            self.report.account.as_ref().map(|account| self.account_in_json(account)).into();
    }

    fn explanation_in_json(&self, explanation: &Explanation, report: usize) -> Value {
        let step = |step: &Step| {
            let (line, micros) = self.line_and_time(step.record);
            json!({
                "line": line, "ms": micros.map(|micros| micros / 1000),
                "server": step.server.map(|server| server.0), "code": step.statement.code,
                "text": text(&step.statement), "cause": step.is_cause,
            })
        };
        let Explanation { finding, headline, cause, places, .. } = explanation;
        let (line, micros) = self.line_and_time(finding.record);
        let layer = self.hunted(explanation).and_then(|found| found.layer_in(explanation));
        let suspects = explanation.suspects.iter().map(|suspect| suspect.title.english);
        let mut object = json!({
            "class": explanation.class.code(), "kind": explanation.kind, "code": headline.code,
            "count": explanation.count, "headline": text(headline),
            "server": finding.server.map(|server| server.0),
            "line": line, "ms": micros.map(|micros| micros / 1000),
            "separate": explanation.is_separate, "lineUnknown": explanation.is_line_unknown,
            "steps": explanation.steps.iter().map(step).collect::<Value>(),
            "cause": cause.as_ref().map(text), "causeCode": cause.as_ref().map(|cause| cause.code),
            "rule": explanation.rule.map(|rule| rule.english),
            "look": finding.look().english, "suspects": suspects.collect::<Value>(),
            "places": places.iter().map(|place| self.place_in_json(place)).collect::<Value>(),
            "excerpt": places.first().map(|place| self.excerpt_in_json(&place.at)),
            "again": self.again(), "causeKeys": explanation.cause_keys().0, "report": report,
        });
        if let Some(shard) = explanation.shard {
            object["shard"] = shard.into();
        }
        if explanation.shard.is_some() || layer.is_some() {
            object["layer"] = layer.map(|it| it.code.trim_start_matches("layer-")).into();
        }
        object
    }

    fn place_in_json(&self, place: &Place) -> Value {
        let change = |change: &Change<'_>| {
            json!({
                "variable": change.variable.name(&self.run.names), "at": change.at,
                "before": change.before.as_ref().map(ToString::to_string),
                "after": change.after.to_string(),
            })
        };
        let changes = self.evidence.changes(self.run, place.record);
        let ran = split_place(&place.at).map(|(file, _)| self.ran(place.record, file));
        json!({
            "at": place.at, "function": place.function, "why": text(&place.why),
            "code": place.why.code, "missing": place.is_missing,
            "line": self.line_and_time(place.record).0, "ran": ran.unwrap_or_default(),
            "changes": changes.iter().map(change).collect::<Value>(),
        })
    }

    fn excerpt_in_json(&self, at: &str) -> Value {
        self.excerpt(at, AROUND).map_or(Value::Null, |excerpt| {
            let lines: Value = excerpt.lines.iter().map(|(_, line)| *line).collect();
            let from = excerpt.lines[0].0;
            json!({ "file": excerpt.file, "from": from, "mark": excerpt.marked, "lines": lines })
        })
    }

    fn account_in_json(&self, account: &Account) -> Value {
        let share = |share: &Share| {
            json!({
                "code": share.code, "label": text(&share.label), "ms": share.micros / 1000,
                "largest": share.is_largest,
            })
        };
        let advice = |advice: &Advice| {
            let at = advice.at.as_deref();
            json!({
                "code": advice.title.code, "title": text(&advice.title),
                "evidence": text(&advice.evidence), "at": at,
                "function": at.and_then(|at| self.function_at(at)),
                "line": self.line_and_time(advice.record).0,
                "excerpt": at.map(|at| self.excerpt_in_json(at)),
            })
        };
        let window = account.window.as_ref().map(|window| {
            json!({
                "fromMs": window.from / 1000, "toMs": window.to / 1000,
                "title": text(&window.title), "conditions": window.conditions.as_ref().map(text),
            })
        });
        json!({
            "code": account.headline.code, "headline": text(&account.headline),
            "summary": account.summary.iter().map(text).collect::<Value>(),
            "explainedBy": self.reason(), "window": window,
            "shares": account.shares.iter().map(share).collect::<Value>(),
            "advice": account.advice.iter().map(advice).collect::<Value>(),
            "ruledOut": account.ruled_out.iter().map(text).collect::<Value>(),
            "again": self.again(),
        })
    }
}
