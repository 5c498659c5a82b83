//! Places for findings that no single locked section explains: stalls, applies, and restarts.

use super::code::{Line, mentions};
use super::mistakes::Pick;
use super::picker::{PLACES_MAX, Picker};
use super::timeline::changes;
use super::{Inquiry, words as why};
use crate::evidence::finding::Finding;
use crate::evidence::judges::causes;
use crate::evidence::judges::docket::say;
use crate::evidence::judges::servers::Step;
use crate::evidence::record::{Stall, StallReason, What};
use crate::evidence::source::{Variable, Wait};
use crate::sentence::Word;
use crate::sorted::sort_few;
use crate::types::NodeId;

impl<'a> Inquiry<'a> {
    /// The name of a variable, as [`mentions`] takes it.
    fn spelling(&self, variable: Variable) -> String {
        variable.name(&self.case.run.names).replace('_', "").to_ascii_lowercase()
    }

    /// The record in which a leader has moved a `nextIndex` out of its log, where it still is.
    fn stray_next(&self, record: usize) -> Option<usize> {
        let is_stray = |step: &Step| {
            let What::Shown { state, .. } = &self.case.run.records[step.now.at].what else {
                return None;
            };
            let mut all = self.case.run.ids().zip(state.next.as_deref()?);
            let inside = 1..=step.now.last? + 1;
            Some(
                step.now.leads().is_some()
                    && all.any(|(id, next)| id != step.server && !inside.contains(next)),
            )
        };
        self.timeline.latest(record).find_map(|last| {
            let steps = self.timeline.of(last.server, record).iter().rev();
            let shown = steps.filter_map(|step| Some((step.now.at, is_stray(step)?)));
            shown.take_while(|(_, is_stray)| *is_stray).last().map(|(at, _)| at)
        })
    }

    pub(super) fn of_stall(&self, record: usize, stall: &Stall) -> Picker<'a> {
        let (mut picker, cycle) = (self.picker(record, Variable::Reply), self.case.cycle(record));
        // A lock may be held while waiting for another lock, but not for a channel or a call.
        let waits_for_lock = |wait: &&Wait| cycle.iter().any(|other| other.holds == wait.waits);
        let links = cycle.iter().filter(|wait| !waits_for_lock(wait)).chain(cycle);
        for Wait { at, holds, waits, .. } in links {
            let (Some(line), Some(waits)) =
                (at.as_deref().and_then(|at| picker.code.at(at)), waits)
            else {
                continue;
            };
            let count = picker.places.len();
            picker.add(line, why::STANDS, Variable::Reply);
            if let Some(new) = picker.places.get_mut(count) {
                new.why = match holds {
                    Some(holds) => say(why::WAITS_HOLDING, &[("waits", waits), ("holds", holds)]),
                    None => say(why::WAITS, &[("waits", waits)]),
                };
            }
        }
        let last = picker.code.ran.iter().rfind(|line| line.text.starts_with("return")).copied();
        let is_outer =
            |line: &Line<'_>| line.function.map(|it| &*it.name) == picker.section.function;
        if let Some(last) = last.filter(|last| stall.why == StallReason::Lock && is_outer(last)) {
            picker.add(last, why::NEEDS_UNLOCK, Variable::Reply);
        }
        let stray = self.stray_next(record).filter(|_| stall.text.contains("out of range"));
        let write =
            stray.and_then(|at| picker.code.at(self.case.written_at(at, Variable::Next)?));
        if let Some((at, line)) = stray.zip(write) {
            picker.add_in(at, line, why::STRAYS, Variable::Next);
        }
        if stall.why == StallReason::Panic && self.only_applies(&picker) {
            let is_behind = |step: &&Step| {
                matches!(&self.case.run.records[step.now.at].what, What::Shown { state, .. }
                    if state.applied.is_some() && state.applied.map(|it| it + 1) < step.now.first)
            };
            if let Some(step) = self.timeline.latest(record).find(is_behind) {
                self.add_applied(&mut picker, step.server, 0);
            }
        }
        picker.pick(Pick::Write);
        picker.pick(Pick::Inner);
        if stall.why == StallReason::Panic {
            picker.pick(Pick::Guard);
            picker.pick(Pick::Value);
        }
        picker
    }

    /// Whether the code applies entries, and leaves snapshots to another function.
    fn only_applies(&self, picker: &Picker<'a>) -> bool {
        let has = |words: &str| picker.code.ran.iter().any(|line| mentions(line.text, words));
        has(&self.spelling(Variable::Applied)) && !has("snapshot")
    }

    /// Adds the line outside the applier that has moved `lastApplied` since a record, or had to.
    fn add_applied(&self, picker: &mut Picker<'a>, server: NodeId, since: usize) {
        let only_applies = self.only_applies(picker);
        let steps = self.timeline.of(server, picker.record).iter().rev();
        let found = steps.take_while(|step| step.now.at > since).take(2000).find_map(|step| {
            let line = |variable| picker.code.at(self.case.written_at(step.now.at, variable)?);
            let installs = changes(step, Variable::Base)
                && step.now.first > step.before.commit.map(|it| it + 1);
            let installed =
                [Variable::Commit, Variable::Base, Variable::Log].into_iter().find_map(line);
            let missing = installed
                .filter(|_| installs && only_applies)
                .map(|line| (line, why::NEEDS_APPLIED));
            let (line, word) =
                line(Variable::Applied).map(|line| (line, why::WRITES)).or(missing)?;
            (!picker.code.ran.contains(&line)).then_some((step.now.at, line, word))
        });
        if let Some((record, line, word)) = found {
            picker.add_in(record, line, word, Variable::Applied);
        }
    }

    /// The places for entries that are applied out of order.
    pub(super) fn of_apply(&self, found: &Finding, server: NodeId) -> Picker<'a> {
        let mut picker = self.picker(found.record, Variable::Applied);
        let Some((send, _)) = picker.named else { return picker };
        let applied = format!("{}|commandindex", self.spelling(Variable::Applied));
        let moves =
            |line: &Line<'a>| line.assignment().is_some_and(|(name, _)| mentions(name, &applied));
        let mut own: Vec<_> = picker.code.ran.iter().copied().filter(moves).collect();
        sort_few(&mut own, |one, other| {
            one.number.abs_diff(send.number) < other.number.abs_diff(send.number)
        });
        self.add_applied(&mut picker, server, found.proof.first().map_or(0, |(at, _)| *at));
        let is_overtaken =
            found.causes.first().is_some_and(|first| first.cause == causes::TWO_APPLIERS);
        if is_overtaken || own.is_empty() {
            picker.pick(Pick::Write);
        }
        let room = PLACES_MAX.saturating_sub(picker.places.len() + usize::from(!is_overtaken));
        own.into_iter().take(room).for_each(|line| picker.add(line, why::MOVES, Variable::Applied));
        picker.pick(Pick::Write);
        picker
    }

    /// The places for a variable that was persisted, and is lost in a restart all the same.
    pub(super) fn of_restart(&self, record: usize, variable: Variable) -> Picker<'a> {
        let mut picker = self.picker(record, variable);
        let name = |variable| format!(".{}", self.spelling(variable));
        let own = name(variable);
        let any = [Variable::Term, Variable::Vote, Variable::Log].map(name).join("|");
        let code = &picker.code;
        let body_with = |call: &str| {
            let has =
                |body: &Vec<Line<'a>>, words| body.iter().any(|line| mentions(line.text, words));
            code.functions().map(|it| code.body(it)).find(|body| has(body, call) && has(body, &any))
        };
        let (writer, reader) =
            (body_with("encode(").unwrap_or_default(), body_with("decode(").unwrap_or_default());
        let encodes = |words: &str| {
            let is_print =
                |line: &Line<'_>| line.text.contains('%') || !mentions(line.text, "encode|{|:");
            writer.iter().rfind(|line| mentions(line.text, words) && !is_print(line)).copied()
        };
        let sets = |line: &&Line<'a>, words: &str| {
            line.assignment().is_some_and(|(name, _)| mentions(name, words))
                || mentions(line.text, words) && mentions(line.text, "decode(")
        };
        let restores = |words: &str| reader.iter().rfind(|line| sets(line, words)).copied();
        let reads = |line: &Line<'a>| {
            reader.first().and_then(|it| it.function).is_some_and(|it| line.calls(it))
        };
        let reset = code.functions().find_map(|function| {
            let body = code.body(function);
            body.iter()
                .skip_while(|line| !reads(line))
                .skip(1)
                .find(|line| sets(line, &own))
                .copied()
        });
        let missing =
            |find: &dyn Fn(&str) -> Option<Line<'a>>| find(&any).filter(|_| find(&own).is_none());
        let lines: [(_, &'static Word); 5] = [
            (missing(&encodes), why::NEEDS_ENCODING),
            (missing(&restores), why::NEEDS_RESTORING),
            (reset, why::RESETS),
            (restores(&own), why::RESTORES),
            (encodes(&own), why::ENCODES),
        ];
        for (line, word) in lines {
            if let Some(line) = line {
                picker.add(line, word, variable);
            }
        }
        picker
    }
}
