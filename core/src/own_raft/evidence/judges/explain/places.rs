//! Ranks the places in the source for the origin of a finding.

use super::code::{Code, Line, mentions};
use super::leads::Origin;
use super::mistakes::{self, Pick};
use super::picker::{PLACES_MAX, Picker};
use super::timeline::changes;
use super::{Inquiry, words as why};
use crate::evidence::finding::Finding;
use crate::evidence::judges::Advice;
use crate::evidence::judges::docket::say;
use crate::evidence::judges::steps::WrongStep;
use crate::evidence::judges::{causes, words as judged};
use crate::evidence::record::{Rpc, Stall, StallReason, What};
use crate::evidence::report::Place;
use crate::evidence::source::{Sources, Variable, Wait};
use crate::sentence::Word;
use crate::types::NodeId;

impl<'a> Inquiry<'a> {
    /// The places, and the record whose code they are in.
    pub(super) fn places(&self, origin: Origin<'a>) -> (Vec<Place>, usize) {
        let (mut picker, at) = match origin {
            Origin::Step(wrong) => (self.of_step(wrong), wrong.finding(self.case).at),
            Origin::Finding(found) => (self.of_finding(found), found.at.clone()),
        };
        if picker.places.is_empty() {
            picker.places.extend(at.map(|at| self.as_named(at, picker.record, origin)));
        }
        (picker.places, picker.record)
    }

    pub(super) fn picker(&self, record: usize, variable: Variable) -> Picker<'a> {
        let (case, what) = (self.case, &self.case.run.records[record].what);
        let section = case.section(record).unwrap_or_default();
        let word = match what {
            What::Sent { .. } => Some(why::SENDS),
            What::Applied { .. } | What::Restored { .. } => Some(why::APPLIES),
            What::Stalled(stall) if stall.why == StallReason::Panic => Some(why::PANICS),
            What::Stalled(_) => Some(why::STANDS),
            _ => None,
        };
        let named = word.and(case.sent_at(record));
        let code = match named.filter(|_| section.ran.is_empty()) {
            Some(place) => Code::around(case.sources(), place),
            None => Code::of(case.sources(), &section),
        };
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
            places: Vec::new(),
        }
    }

    fn picked(&self, record: usize, variable: Variable, picks: &[Pick]) -> Picker<'a> {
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
            return is_second.then_some(mistakes::SECOND_VOTE);
        }
        let is_counted = matches!(variable, Variable::Role | Variable::Match);
        let response = self.case.response_in(record).filter(|_| is_counted)?;
        if response.request.term < step.before.term {
            Some(mistakes::OLD_RESPONSE)
        } else {
            response.is_refused().then_some(mistakes::REFUSAL_COUNTED)
        }
    }

    fn of_step(&self, wrong: &WrongStep) -> Picker<'a> {
        let (usual, picks) = mistakes::picks_for(&[wrong.statement.code, wrong.duty.code]);
        let is_own = matches!(picks.first(), Some(Pick::Unsaved | Pick::Seek(_)));
        let variable = wrong.variable.filter(|_| is_own).or(usual).or(wrong.variable);
        // The section that a response is named in begins after it has arrived.
        self.picked(wrong.record, variable.unwrap_or(Variable::Reply), picks)
    }

    fn of_finding(&self, found: &Finding) -> Picker<'a> {
        let what = &self.case.run.records[found.record].what;
        let cause = found.causes.iter().find(|one| one.ruled_out.is_none()).map(|one| one.cause);
        if let What::Stalled(stall) = what {
            return self.of_stall(found.record, stall);
        }
        if let (What::Applied { server, .. } | What::Restored { server, .. }, true) =
            (what, found.look == judged::LOOK_APPLY)
        {
            return self.of_apply(found, *server);
        }
        let durable = durable_in(found);
        if cause.is_some_and(|cause| [causes::NOT_RESTORED, causes::CRASH_FORGETS].contains(&cause))
        {
            return self.of_restart(found.record, durable);
        }
        let code = cause.map_or("", |cause| cause.title.code);
        let is_commit = found.look == judged::LOOK_COMMIT;
        let code = if code == causes::HALF.title.code && is_commit {
            "commit-without-majority"
        } else {
            code
        };
        let (usual, picks) = mistakes::picks_for(&[code]);
        let variable = if cause == Some(causes::NO_PERSIST) { Some(durable) } else { usual };
        let Some((record, variable)) = self.blamed(found, variable) else {
            return self.picker(found.record, Variable::Reply);
        };
        self.picked(
            record,
            variable,
            if Some(variable) == usual || cause == Some(causes::NO_PERSIST) {
                picks
            } else {
                mistakes::picks_for(&[]).1
            },
        )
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
        let is_first = found.clue.as_ref().is_some_and(|clue| clue.code == judged::VOTE_STILL.code)
            || found.look == judged::LOOK_PERSIST;
        let own = if is_first { records().find(wrote) } else { records().rfind(wrote) };
        let own = records().rfind(|at| is_named(*at, variable)).or(own);
        let sent = (is_sent && variable == Variable::Reply).then_some(found.record);
        let last =
            || Some(self.timeline.last_change(found.server?, found.record, variable)?.now.at);
        let own = sent.or(own).map(|record| (record, variable));
        own.or_else(any_named).or_else(|| Some((last().filter(wrote)?, variable)))
    }

    /// The place that a judge has named, with what it means.
    fn as_named(&self, at: String, record: usize, origin: Origin<'_>) -> Place {
        let (case, names) = (self.case, &self.case.run.names);
        let records = origin.proof().iter().map(|(at, _)| *at).chain([record]);
        let unlocks = records.rev().find(|record| case.place(*record) == at);
        let lock = unlocks.and_then(|record| case.section(record)?.lock);
        let why = match (unlocks, lock) {
            (Some(_), Some(lock)) => say(why::SECTION, &[("lock", &lock)]),
            (Some(_), None) => say(why::UNLOCKS, &[]),
            _ if at == names.request_vote || at == names.append_entries => say(why::HANDLER, &[]),
            _ => say(why::NAMED, &[]),
        };
        let code = Code { sources: case.sources(), ran: Vec::new() };
        let function = code.at(&at).and_then(|line| Some(line.function?.name.clone()));
        Place { at, function, record: unlocks.unwrap_or(record), why, is_missing: false }
    }

    fn of_stall(&self, record: usize, stall: &Stall) -> Picker<'a> {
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
        picker.pick(Pick::Write);
        picker.pick(Pick::Inner);
        if stall.why == StallReason::Panic {
            picker.pick(Pick::Guard);
            picker.pick(Pick::Value);
        }
        picker
    }

    /// The places for entries that are applied out of order.
    fn of_apply(&self, found: &Finding, server: NodeId) -> Picker<'a> {
        let (case, mut picker) = (self.case, self.picker(found.record, Variable::Applied));
        let Some((send, _)) = picker.named else { return picker };
        let applied = Variable::Applied.name(&case.run.names).replace('_', "").to_ascii_lowercase();
        let moves =
            |line: &Line<'a>| line.assignment().is_some_and(|(name, _)| mentions(name, &applied));
        let mut own: Vec<_> = picker.code.ran.iter().copied().filter(moves).collect();
        crate::sorted::sort_few(&mut own, |one, other| {
            one.number.abs_diff(send.number) < other.number.abs_diff(send.number)
        });
        let since = found.proof.first().map_or(0, |(at, _)| *at);
        let mut steps =
            self.timeline.of(server, found.record).iter().rev().take_while(|it| it.now.at > since);
        let knows_snapshots = own.iter().any(|line| mentions(line.text, "include|snapshot|base"));
        let elsewhere = steps.find_map(|step| {
            let other = self.picker(step.now.at, Variable::Applied);
            let line = |variable| other.code.at(case.written_at(step.now.at, variable)?);
            let installs = changes(step, Variable::Base)
                && step.now.first > step.before.commit.map(|it| it + 1);
            let (line, word) = match line(Variable::Applied) {
                Some(line) => (line, why::WRITES),
                None => {
                    let line = [Variable::Commit, Variable::Base, Variable::Log]
                        .into_iter()
                        .find_map(line);
                    (line.filter(|_| installs && !knows_snapshots)?, why::NEEDS_APPLIED)
                }
            };
            (!line.is_beside(&send)).then_some((step.now.at, line, word))
        });
        if let Some((record, line, word)) = elsewhere {
            picker.record = record;
            picker.add(line, word, Variable::Applied);
            picker.record = found.record;
        }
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
    fn of_restart(&self, record: usize, variable: Variable) -> Picker<'a> {
        let mut picker = self.picker(record, variable);
        let name = |variable: Variable| {
            format!(
                ".{}",
                variable.name(&self.case.run.names).replace('_', "").to_ascii_lowercase()
            )
        };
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
            line.into_iter().for_each(|line| picker.add(line, word, variable));
        }
        picker
    }
}

/// The places of an account's advice.
pub(super) fn of_advice(sources: Sources<'_>, advice: &[Advice]) -> Vec<Place> {
    let place = |advice: &Advice| {
        let at = advice.at.clone()?;
        let function = sources.function_at(&at).map(|function| function.name.clone());
        Some(Place {
            at,
            function,
            record: advice.record,
            why: advice.evidence.clone(),
            is_missing: false,
        })
    };
    advice.iter().filter_map(place).take(PLACES_MAX).collect()
}

/// The durable variable that a finding is about.
fn durable_in(found: &Finding) -> Variable {
    match found.headline.code.split('-').next() {
        Some("term") => Variable::Term,
        Some("vote" | "voted" | "asked") => Variable::Vote,
        _ => Variable::Log,
    }
}
