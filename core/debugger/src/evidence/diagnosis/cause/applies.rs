//! Follows a snapshot from its request to the service, where it and the commands are out of order.

use super::code::{Code, Line, mentions};
use super::picker::Picker;
use super::timeline::changes;
use super::{Inquiry, Trail, words as why};
use crate::evidence::catalogue::{Pick, picks};
use crate::evidence::finding::Statement;
use crate::evidence::judges::case::Exchange;
use crate::evidence::judges::docket::say;
use crate::evidence::judges::servers::Step;
use crate::evidence::record::{Rpc, What};
use crate::evidence::source::Variable;
use kvraft_engine::sentence::Word;
use kvraft_engine::types::NodeId;

/// The maximum number of a server's snapshots that are looked at.
const SNAPSHOTS_MAX: usize = 50;

const OF_SNAPSHOT: &str = "snapshotvalid:true|snapshotvalid=true";
const OF_COMMAND: &str = "commandvalid:true|commandvalid=true";

/// What a server gives its service.
#[derive(Clone, Copy)]
struct Given {
    record: usize,
    index: i64,
    is_snapshot: bool,
}

/// A step that takes over the snapshot of a request.
#[derive(Clone, Copy)]
pub(super) struct Install<'a> {
    pub(super) record: usize,
    pub(super) index: i64,
    pub(super) request: &'a Exchange,
}

impl<'a> Inquiry<'a> {
    /// The installs of a server in its life up to a record, the last first.
    pub(super) fn installs(&self, server: NodeId, record: usize) -> Vec<Install<'a>> {
        let (case, start) = (self.case, self.timeline.start(server, record));
        let steps = self.timeline.of(server, record).iter().rev();
        let moves = |step: &&Step| {
            changes(step, Variable::Base) || case.written_at(step.now.at, Variable::Base).is_some()
        };
        let install = |step: &Step| {
            let request = case.handling(step.now.at, server).filter(|one| one.is(Rpc::Snapshot))?;
            Some(Install { record: step.now.at, index: request.request.index?, request })
        };
        let in_life = steps.take_while(|step| Some(step.now.at) > start);
        in_life.filter(moves).take(SNAPSHOTS_MAX).filter_map(install).collect()
    }

    pub(super) fn tell_install(&self, install: &Install<'_>) -> Statement {
        let (server, index) = (&install.request.to, &install.index);
        let name = Variable::Applied.name(&self.case.run.names);
        let What::Shown { state, .. } = &self.case.run.records[install.record].what else {
            return say(why::TAKES_SNAPSHOT, &[("server", server), ("index", index)]);
        };
        let is_written = self.case.written_at(install.record, Variable::Applied).is_some();
        if is_written && state.applied == Some(*index) {
            say(why::SKIPS_TO_SNAPSHOT, &[("server", server), ("index", index), ("name", &name)])
        } else {
            say(why::TAKES_SNAPSHOT, &[("server", server), ("index", index)])
        }
    }

    /// What a server has given its service in its life up to a record, the last first.
    fn given(&self, server: NodeId, record: usize) -> impl Iterator<Item = Given> {
        let start = self.timeline.start(server, record).unwrap_or(0);
        (start..=record).rev().filter_map(move |at| {
            let what = &self.case.run.records[at].what;
            let (What::Applied { server: own, index, .. } | What::Restored { server: own, index }) =
                *what
            else {
                return None;
            };
            let is_snapshot = matches!(what, What::Restored { .. });
            (own == server).then_some(Given { record: at, index, is_snapshot })
        })
    }

    /// The trail of an apply that is out of order, if a snapshot has a part in it.
    pub(super) fn snapshot_trail(&self, server: NodeId, record: usize) -> Option<Trail<'a>> {
        let given: Vec<_> = self.given(server, record).take(3).collect();
        let (now, before) = (*given.first()?, given.get(1).copied());
        let installs = self.installs(server, record);
        let install_of = |snapshot: Given| {
            let mut all = installs.iter().copied();
            all.find(|one| one.index == snapshot.index && one.record < snapshot.record)
        };
        let cause = |word: &'static Word, base: i64, index: i64| {
            say(word, &[("server", &server), ("base", &base), ("index", &index)])
        };
        let is_traced = self.case.run.is_hunt() || self.case.traits.has_restores;
        let skipped = installs.iter().copied().find(|one| {
            before.map(|it| it.index) < Some(one.index) && one.index < now.index && !now.is_snapshot
        });
        let covering = before.filter(|it| it.is_snapshot && !now.is_snapshot);
        let (cause, install, pair) = if let Some(install) = skipped.filter(|_| is_traced) {
            (cause(why::SNAPSHOT_SKIPPED, install.index, now.index), Some(install), (None, now))
        } else if let Some(snapshot) = covering.filter(|it| now.index <= it.index) {
            let cause = cause(why::SNAPSHOT_EARLY, snapshot.index, now.index);
            (cause, install_of(snapshot), (Some(snapshot), now))
        } else {
            let mut pairs = given.iter().copied().zip(given.iter().copied().skip(1));
            let (snapshot, newer) =
                pairs.find(|(late, newer)| late.is_snapshot && late.index < newer.index)?;
            let install = install_of(snapshot)?;
            let word =
                if newer.record < install.record { why::SNAPSHOT_OLD } else { why::SNAPSHOT_LATE };
            (cause(word, snapshot.index, newer.index), Some(install), (Some(snapshot), newer))
        };

        let mut picker = self.picker(install.map_or(record, |it| it.record), Variable::Log);
        let is_old = cause.code == why::SNAPSHOT_OLD.code;
        if is_old {
            picker.pick(Pick::Check(picks::SNAPSHOT_INDEX));
        }
        self.add_senders(&mut picker, server, pair);
        picker.pick(Pick::Written);
        let installed = install.into_iter().flat_map(|install| {
            [(install.record, Some(self.tell_install(&install))), (install.request.sent, None)]
        });
        let steps = installed.chain(given.iter().map(|one| (one.record, None))).collect();
        let blamed = if is_old { picker.record } else { record };
        Some(Trail { cause: Some(cause), blamed, steps, picker })
    }

    /// Adds the sends of a snapshot and of a command, and the writes of `lastApplied` between them.
    fn add_senders(
        &self,
        picker: &mut Picker<'a>,
        server: NodeId,
        (snapshot, other): (Option<Given>, Given),
    ) {
        let (case, install) = (self.case, picker.record);
        let of_snapshot = self.sender(&picker.code, snapshot.map(|it| it.record), true);
        let of_command = self.sender(&picker.code, Some(other.record), other.is_snapshot);
        let write =
            |at: usize| Some((at, picker.code.at(case.written_at(at, Variable::Applied)?)?));
        // Where one function sends both, they cannot overtake each other, and it has lost count.
        let own = of_snapshot.zip(of_command).filter(|(one, two)| one.is_beside(two));
        let moved = own.and_then(|(send, _)| {
            let steps = self.timeline.of(server, other.record).iter().rev().take(SNAPSHOTS_MAX);
            steps.filter_map(|step| write(step.now.at)).find(|(_, line)| line.is_beside(&send))
        });
        let handed = snapshot.map_or(install, |it| it.record);
        let word = if other.is_snapshot { why::GIVES_SNAPSHOT } else { why::APPLIES };
        let all = [
            (of_snapshot.map(|line| (handed, line)), why::GIVES_SNAPSHOT),
            (moved, why::MOVES),
            (write(install), why::WRITES),
            (of_command.map(|line| (other.record, line)), word),
        ];
        for (place, word) in all {
            if let Some((record, line)) = place {
                picker.add_in(record, line, word, Variable::Applied);
            }
        }
    }

    /// The line that gives the service a snapshot, or a command. A send that had to wait has no
    /// place in its record; then it is one in the step's own code, or that of other records.
    pub(super) fn sender(
        &self,
        code: &Code<'a>,
        record: Option<usize>,
        is_snapshot: bool,
    ) -> Option<Line<'a>> {
        let named = |at: usize| code.at(self.case.sent_at(at)?);
        let is_alike = |what: &What| {
            matches!(
                (what, is_snapshot),
                (What::Restored { .. }, true) | (What::Applied { .. }, false)
            )
        };
        record.and_then(named).or_else(|| {
            let all: Vec<_> =
                code.functions().flat_map(|it| sends(&code.body(it), is_snapshot)).collect();
            let own = all.iter().find(|send| code.ran.iter().any(|line| line.is_beside(send)));
            let mut alike = self.case.facts().filter(|(_, what)| is_alike(what));
            own.copied().or_else(|| alike.find_map(|(at, _)| named(at))).or(all.first().copied())
        })
    }
}

/// The sends on `applyCh` in a function that have a snapshot, or those that have none.
fn sends<'a>(body: &[Line<'a>], is_snapshot: bool) -> Vec<Line<'a>> {
    let is_send = |line: &Line<'_>| {
        let channel = line.text.split_once("<-").and_then(|it| it.0.split_whitespace().next_back());
        channel.is_some_and(|channel| mentions(channel, "apply"))
    };
    let tells =
        |line: &&Line<'a>| mentions(line.text, OF_SNAPSHOT) || mentions(line.text, OF_COMMAND);
    let has_snapshot = |at: usize, send: &Line<'a>| {
        let message = if send.text.ends_with('{') {
            body[at..].iter().find(tells)
        } else {
            body[..=at].iter().rfind(tells)
        };
        message.map_or_else(
            || send.function.is_some_and(|function| mentions(&function.name, "snapshot")),
            |line| mentions(line.text, OF_SNAPSHOT),
        )
    };
    let all = body.iter().enumerate().filter(|(_, line)| is_send(line)).take(8);
    all.filter(|(at, line)| has_snapshot(*at, line) == is_snapshot).map(|(_, line)| *line).collect()
}
