//! Ranks the places in the source for the origin of a finding.

use super::code::Code;
use super::leads::Origin;
use super::picker::Picker;
use super::{Inquiry, words as why};
use crate::evidence::catalogue::{Pick, Topic, causes, lines_of, picks, steps};
use crate::evidence::finding::{Cause, Finding};
use crate::evidence::judges::docket::say;
use crate::evidence::judges::steps::WrongStep;
use crate::evidence::judges::words as judged;
use crate::evidence::record::{Rpc, StallReason, What};
use crate::evidence::report::Place;
use crate::evidence::source::Variable;
use kvraft_sim::check::Property;
use std::cell::OnceCell;

impl<'a> Inquiry<'a> {
    /// The places, and the record whose code they are in.
    pub(super) fn places(&self, found: &Finding, origin: Origin<'a>) -> (Vec<Place>, usize) {
        let (mut picker, at) = match origin {
            Origin::Step(wrong) => (self.of_step(wrong), wrong.finding(self.case).at),
            Origin::Finding(first) => (self.of_finding(first), first.at.clone()),
        };
        if picker.places.is_empty() {
            let at = at.or_else(|| self.handler_of(picker.record)).or_else(|| found.at.clone());
            picker.places.extend(at.map(|at| self.as_named(at, picker.record, origin)));
        }
        (picker.places, picker.record)
    }

    pub(super) fn picker(&self, record: usize, variable: Variable) -> Picker<'a> {
        let (case, what) = (self.case, &self.case.run.records[record].what);
        let section = case.section(record).unwrap_or_default();
        #[expect(clippy::wildcard_enum_match_arm, reason = "the others name no statement")]
        let word = match what {
            What::Sent { .. } => Some(why::SENDS),
            What::Applied { .. } | What::Restored { .. } => Some(why::APPLIES),
            What::Stalled(stall) if stall.why == StallReason::Panic => Some(why::PANICS),
            What::Stalled(_) => Some(why::STANDS),
            _ => None,
        };
        let named = word.and(case.sent_at(record));
        let mut code = Code::of(case.sources(), &section);
        // Of a send, an apply or a panic, only a line is known, and perhaps the calls that led there.
        if let Some(place) = named.filter(|_| section.function.is_none()) {
            code.widen(place);
        }
        let step = self.step_in(record);
        Picker {
            named: named.and_then(|place| code.at(place)).zip(word),
            code,
            section,
            record,
            variable,
            names: &case.run.names,
            paths: self.paths,
            removes: step.is_some_and(|step| step.removed.is_some()),
            anchor: OnceCell::new(),
            places: Vec::new(),
        }
    }

    pub(super) fn picked(&self, record: usize, variable: Variable, picks: &[Pick]) -> Picker<'a> {
        let mut picker = self.picker(record, variable);
        for pick in self.by_message(record, variable).unwrap_or(picks).iter().chain(&[Pick::Write])
        {
            picker.pick(*pick);
        }
        picker
    }

    /// The picks for a write that the message of its step explains.
    fn by_message(&self, record: usize, variable: Variable) -> Option<&'static [Pick]> {
        let step = self.step_in(record)?;
        if variable == Variable::Vote {
            let request =
                self.case.handling(record, step.server).filter(|one| one.is(Rpc::Vote))?;
            let is_second = step.before.term == step.now.term
                && step.now.vote == Some(request.from.0.into())
                && step.before.vote.and_then(|vote| self.case.run.server(vote)).is_some()
                && self.case.section(record)?.wrote(Variable::Vote).len() == 1;
            return is_second.then_some(picks::SECOND_VOTE);
        }
        let is_counted = matches!(variable, Variable::Role | Variable::Match);
        let response = self.case.response_in(record).filter(|_| is_counted)?;
        if response.request.term < step.before.term {
            Some(picks::OLD_RESPONSE)
        } else {
            response.is_refused().then_some(picks::REFUSAL_COUNTED)
        }
    }

    fn of_step(&self, wrong: &WrongStep) -> Picker<'a> {
        let (usual, picks) = lines_of(wrong.statement.code).unzip();
        let picks = picks.unwrap_or(picks::USUAL);
        let varies =
            matches!(picks, [Pick::Unsaved, ..]) || wrong.kind.has(steps::OLD_RESPONSE_USED);
        let variable = usual.filter(|_| !varies).or(wrong.variable);
        self.picked(wrong.record, variable.unwrap_or(Variable::Reply), picks)
    }

    fn of_finding(&self, found: &Finding) -> Picker<'a> {
        let what = &self.case.run.records[found.record].what;
        let cause = found.causes.iter().find(|one| one.ruled_out.is_none()).map(|one| one.cause);
        if let What::Stalled(stall) = what {
            return self.of_stall(found.record, stall);
        } else if found.topic() == Topic::Exit {
            return self.of_exit(found);
        }
        if let (What::Applied { server, .. } | What::Restored { server, .. }, true) =
            (what, found.topic() == Topic::Apply)
        {
            return self.of_apply(found, *server);
        }
        let is = |usual| cause.is_some_and(|cause| cause.is(usual));
        let lines = if is(causes::HALF) && found.topic() == Topic::Commit {
            lines_of(steps::COMMIT_WITHOUT_MAJORITY.code)
        } else {
            cause.and_then(Cause::lines)
        };
        let (mut usual, picks) = lines.unzip();
        let picks = picks.unwrap_or(picks::USUAL);
        if found.topic() == Topic::Persist {
            let durable = found.kind().focus.unwrap_or(Variable::Log);
            if let Some(change) = self.unsaved_change(found, durable) {
                return self.picked(change, durable, picks::UNSAVED);
            } else if !is(causes::NO_PERSIST) && !is(causes::LOG_NOT_SAVED) {
                return self.of_restart(found.record, durable);
            }
            usual = Some(durable);
        }
        match self.blamed(found, usual) {
            Some((at, variable)) if Some(variable) == usual => self.picked(at, variable, picks),
            Some((at, variable)) => self.picked(at, variable, picks::USUAL),
            None => (found.property == Some(Property::LeaderCompleteness))
                .then(|| self.of_lost_entry(found))
                .flatten()
                .unwrap_or_else(|| self.picker(found.record, Variable::Reply)),
        }
    }

    /// The last change of a variable before the restart in a proof, if no write has followed it.
    fn unsaved_change(&self, found: &Finding, variable: Variable) -> Option<usize> {
        let (restart, _) = found.proof.iter().find(|(_, shows)| *shows == judged::RESTART)?;
        let server = super::subject::actor(self.case, *restart)?;
        let change = self.timeline.last_change(server, *restart, variable)?.now.at;
        self.case.written_at(change, variable)?;
        (self.case.has_saved(server, change, *restart) == Some(false)).then_some(change)
    }

    /// The record of a finding's proof that has written a variable, or else the one of its place.
    fn blamed(&self, found: &Finding, variable: Option<Variable>) -> Option<(usize, Variable)> {
        let case = self.case;
        let records = || found.proof.iter().map(|(at, _)| *at).chain([found.record]);
        let is_named = |record, variable| {
            found.at.is_some() && case.written_at(record, variable) == found.at.as_deref()
        };
        let any_named = || {
            let named = |at| Some((at, *Variable::ALL.iter().find(|one| is_named(at, **one))?));
            records().rev().find_map(named)
        };
        let Some(variable) = variable else { return any_named() };
        let is_sent = matches!(case.run.records[found.record].what, What::Sent { .. });
        let wrote = |at: &usize| case.written_at(*at, variable).is_some();
        // Of two votes, it is the second that is not checked, and the first that is not stored.
        let is_first = found.clue.as_ref().is_some_and(|clue| clue.is(judged::VOTE_STILL))
            || found.topic() == Topic::Persist;
        let own = if is_first { records().find(wrote) } else { records().rfind(wrote) };
        let own = records().rfind(|at| is_named(*at, variable)).or(own);
        let sent = (is_sent && variable == Variable::Reply).then_some(found.record);
        let last =
            || Some(self.timeline.last_change(found.server?, found.record, variable)?.now.at);
        let own = sent.or(own).map(|record| (record, variable));
        own.or_else(any_named).or_else(|| Some((last().filter(wrote)?, variable)))
    }

    /// The place of the handler that returns in a record.
    fn handler_of(&self, record: usize) -> Option<String> {
        let (exchange, names) = (self.case.handled(record)?, &self.case.run.names);
        let all = [(Rpc::Vote, &names.request_vote), (Rpc::Append, &names.append_entries)];
        let (_, place) = all.into_iter().find(|(rpc, at)| exchange.is(*rpc) && !at.is_empty())?;
        Some(place.clone())
    }

    /// The place that a judge has named, with what it means.
    fn as_named(&self, at: String, record: usize, origin: Origin<'_>) -> Place {
        let (case, names) = (self.case, &self.case.run.names);
        let records = origin.proof().iter().map(|(at, _)| *at).chain([record]);
        let unlocks = records.rev().find(|record| case.place(*record) == at);
        let lock = unlocks.and_then(|record| case.section(record)?.lock);
        let why = match (unlocks, lock) {
            (Some(_), Some(lock)) => say(why::SECTION, &[("lock", &lock)]),
            (Some(_), None) if !self.file.is_of_nodes(case.run) => say(why::UNLOCKS, &[]),
            _ if at == names.request_vote || at == names.append_entries => say(why::HANDLER, &[]),
            _ => say(why::NAMED, &[]),
        };
        let code = Code { sources: case.sources(), ran: Vec::new() };
        let function = code.at(&at).and_then(|line| Some(line.function?.name.clone()));
        Place { at, function, record: unlocks.unwrap_or(record), why, is_missing: false }
    }
}
