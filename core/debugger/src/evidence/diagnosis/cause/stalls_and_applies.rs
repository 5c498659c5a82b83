//! Places for findings that no single locked section explains: stalls, applies, and lost entries.

use super::code::{Line, mentions};
use crate::evidence::catalogue::{Pick, causes, missing, picks};

use super::picker::{PLACES_MAX, Picker};
use super::subject::index_of;
use super::timeline::changes;
use super::{Inquiry, words as why};
use crate::evidence::finding::Finding;
use crate::evidence::judges::docket::say;
use crate::evidence::judges::servers::Step;
use crate::evidence::record::{Rpc, Stall, StallReason, What};
use crate::evidence::source::{Variable, Wait};
use kvraft_engine::sorted::sort_few;
use kvraft_engine::types::NodeId;

impl<'a> Inquiry<'a> {
    /// The name of a variable, as [`mentions`] takes it.
    pub(super) fn spelling(&self, variable: Variable) -> String {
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
        let is_awaited = |line: &&Line<'a>| {
            let mut words = stall.text.split(' ').map(|word| word.trim_end_matches(['.', ',']));
            line.text.contains("<-") && words.any(|word| word == line.place())
        };
        if let Some(send) = picker.code.ran.iter().rfind(is_awaited).copied() {
            picker.add(send, why::STANDS, Variable::Reply);
        }
        let last = picker.code.ran.iter().rfind(|line| line.text.starts_with("return")).copied();
        let is_outer =
            |line: &Line<'_>| line.function.map(|it| &*it.name) == picker.section.function;
        if let Some(last) = last.filter(|last| stall.why == StallReason::Lock && is_outer(last)) {
            picker.add(last, missing::NEEDS_UNLOCK, Variable::Reply);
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

    /// The places of the last AppendEntries after which a log no longer shows a finding's entry.
    pub(super) fn of_lost_entry(&self, found: &Finding) -> Option<Picker<'a>> {
        let index = Some(index_of(found)?);
        let drops = |step: &&Step| step.before.last >= index && step.now.last < index;
        let is_told = |step: &&Step| {
            self.case.written_at(step.now.at, Variable::Log).is_some()
                && self.case.handling(step.now.at, step.server).is_some_and(|it| it.is(Rpc::Append))
        };
        let all = self.timeline.all(found.record).filter(drops).take(200).filter(is_told);
        Some(self.picked(all.map(|step| step.now.at).max()?, Variable::Log, picks::USUAL))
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
                .map(|line| (line, missing::NEEDS_APPLIED));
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
            found.causes.first().is_some_and(|first| first.cause.is(causes::TWO_APPLIERS));
        if is_overtaken || own.is_empty() {
            picker.pick(Pick::Write);
        }
        let room = PLACES_MAX.saturating_sub(picker.places.len() + usize::from(!is_overtaken));
        own.into_iter().take(room).for_each(|line| picker.add(line, why::MOVES, Variable::Applied));
        picker.pick(Pick::Write);
        picker
    }
}
