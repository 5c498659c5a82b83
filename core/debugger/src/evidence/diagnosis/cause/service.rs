//! Trails for what a service is told wrongly: the index of a command, and the content of a snapshot.

use super::code::{Line, mentions};
use super::picker::Picker;
use super::timeline::{changes, creates};
use super::{Inquiry, Trail, words as why};
use crate::evidence::catalogue::{Pick, picks};
use crate::evidence::entries::EntryNumber;
use crate::evidence::judges::docket::say;
use crate::evidence::judges::servers::Step;
use crate::evidence::record::What;
use crate::evidence::source::Variable;
use kvraft_engine::types::NodeId;

impl<'a> Inquiry<'a> {
    /// The trail of a command that its leader has put at another index than `Start` has returned.
    pub(super) fn start_trail(
        &self,
        record: usize,
        index: i64,
        command: EntryNumber,
    ) -> Option<Trail<'a>> {
        let case = self.case;
        let text = &Some(case.entries.get(command)).filter(|it| it.has_command())?.text;
        let mut offers = case.facts().filter_map(|(at, what)| {
            let What::Proposed { server, index, entry } = *what else { return None };
            (at < record && case.entries.get(entry).text == *text).then_some((at, server, index?))
        });
        let (offer, server, returned) = offers.next().filter(|_| offers.next().is_none())?;
        let added = self.timeline.of(server, offer).iter().rfind(|step| creates(step, index))?;
        let held = case.replay(offer).0.get(server).log.get(index)?;
        if returned == index || case.entries.get(held).text != *text {
            return None;
        }

        let mut picker = self.picker(added.now.at, Variable::Log);
        let named = case.sent_at(offer).and_then(|at| picker.code.at(at)?.function);
        let start = named.or_else(|| picker.code.ran.first()?.function);
        let body = start.map_or_else(Vec::new, |function| picker.code.body(function));
        let accepts = |line: &&Line<'a>| {
            line.text.starts_with("return") && !mentions(line.text, "false|return-1")
        };
        if let Some(last) = body.iter().rfind(accepts).copied() {
            let value = last.text.split(',').next().unwrap_or_default();
            let definition = picker.code.definitions(&last, value).first().copied();
            picker.add(last, why::RETURNS_INDEX, Variable::Log);
            if let Some(line) = definition {
                picker.add(line, why::COMPUTES, Variable::Log);
            }
        }
        picker.pick(Pick::Written);
        let proven = say(
            why::OTHER_INDEX,
            &[("server", &server), ("command", text), ("index", &index), ("other", &returned)],
        );
        let steps = vec![(added.now.at, None), (offer, None)];
        Some(Trail { cause: Some(proven), blamed: offer, steps, picker })
    }

    /// The trail of a snapshot that does not fit its index, back to the server that has made it.
    pub(super) fn content_trail(&self, server: NodeId, record: usize, index: i64) -> Trail<'a> {
        let install = self.installs(server, record).into_iter().find(|one| one.index == index);
        let (owner, until) =
            install.map_or((server, record), |one| (one.request.from, one.request.sent));
        let compacts = |step: &&Step| step.before.first.is_some() && changes(step, Variable::Base);
        let made = self.timeline.of(owner, until).iter().rfind(compacts).map(|step| step.now.at);
        let restart = self
            .timeline
            .start(owner, until)
            .filter(|start| made < Some(*start) && !self.timeline.of(owner, *start).is_empty());

        let mut picker = self.picker(made.unwrap_or(record), Variable::Log);
        if let Some(restart) = restart {
            self.add_saves(&mut picker, owner, restart);
        }
        if install.is_some() {
            let mut request = self.picker(until, Variable::Reply);
            request.places = std::mem::take(&mut picker.places);
            request.pick(Pick::Fills(picks::SNAPSHOT_INDEX));
            picker.places = request.places;
        }
        picker.pick(Pick::Written);
        if let Some(line) = self.sender(&picker.code, Some(record), true) {
            picker.add_in(record, line, why::GIVES_SNAPSHOT, Variable::Log);
        }

        let base = made.and_then(|at| Some(self.step_in(at)?.now.first? - 1));
        let told = base.map(|base| say(why::COMPACTS, &[("server", &owner), ("index", &base)]));
        let mut steps: Vec<_> = made.map(|at| (at, told)).into_iter().collect();
        steps.extend(restart.map(|at| (at, Some(say(why::RESTARTS, &[("server", &owner)])))));
        if let Some(install) = install {
            steps.extend([(until, None), (install.record, Some(self.tell_install(&install)))]);
        }
        Trail { cause: None, blamed: record, steps, picker }
    }

    /// Adds the writes to disk of the step that has made a snapshot, and the last before a restart.
    fn add_saves(&self, picker: &mut Picker<'a>, server: NodeId, restart: usize) {
        let saves = picker.code.ran.iter().filter(|line| mentions(line.text, "persister.save"));
        let calls: Vec<_> = saves.take(2).filter_map(|it| picker.code.chain(*it).pop()).collect();
        let word = if calls.len() > 1 { why::SAVES_APART } else { why::SAVES };
        for call in calls {
            picker.add(call, word, Variable::Log);
        }
        let last = self.timeline.last_write(server, restart);
        if let Some((at, line)) =
            last.zip(last.and_then(|at| picker.code.at(self.case.sent_at(at)?)))
        {
            picker.add_in(at, line, why::SAVES_LAST, Variable::Log);
        }
    }
}
