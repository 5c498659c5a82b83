//! Follows an acknowledged value from group to group, to the step in which its shard has lost it.

use super::journey::Journey;
use super::{Diagnoser, Trail, words as why};
use crate::diagnose::explanation::Place;
use crate::finding::catalogue::Operand::Error;
use crate::finding::catalogue::criterion::{USUAL, check};
use crate::finding::catalogue::{missing, steps};
use crate::run::mark::{Config, Holding, Layer, Mark};
use crate::run::picture::Exchange;
use crate::run::record::What;
use crate::run::source::Form;
use crate::statement::Statement;
use crate::statement::say;
use kvraft_engine::kv::{Answer, Command};
use kvraft_engine::sentence::Word;
use kvraft_engine::types::NodeId;
use kvraft_sim::check::linearizability::{Call, Outcome};

/// The number of a call's last requests that must go to the wrong group before its Clerk is blamed.
const STRAY_MIN: usize = 20;

/// A line `holds`, with the record of the apply, the snapshot or the start that has brought it about.
type Change<'a> = (usize, &'a Holding);

impl<'a> Diagnoser<'a> {
    /// The part in which a cause is.
    pub(super) fn layer_of(cause: &Statement) -> Option<Layer> {
        let of_group = [
            why::REPLACED,
            why::REMOVED,
            why::WRITTEN_AFTER,
            why::NOT_OWNER,
            why::SERVED_EARLY,
            why::EXECUTED_TWICE,
            why::SKIPPED,
            why::DISPLACED,
        ];
        if [why::DENIED, why::PASSED_ON, why::ASKS_OTHER].iter().any(|word| cause.is(word)) {
            Some(Layer::Clerk)
        } else if cause.is(why::PUBLISHED_EARLY) || cause.is(steps::FROZEN_ELSEWHERE) {
            Some(Layer::Controller)
        } else {
            of_group.iter().any(|word| cause.is(word)).then_some(Layer::Group)
        }
    }

    /// The changes of a key's value on all servers.
    fn changes(&self, key: &str) -> Vec<Change<'a>> {
        let change = |(at, mark): (usize, &'a Mark)| {
            let Mark::Holds(held) = mark else { return None };
            let start = self.timeline.start(held.server, at).filter(|_| held.key == key)?;
            let mut given = self.given(held.server, at);
            let own = given.find(|it| Some(it.index) == held.index).map(|it| it.record);
            Some((own.unwrap_or(start), held))
        };
        self.run.marks().filter_map(change).collect()
    }

    /// The statements with which an apply has put the value of a call into a shard. None unless the
    /// trace shows that it has.
    pub(super) fn stored_in_shard(
        &self,
        journey: &Journey<'_>,
        apply: usize,
    ) -> Option<Vec<usize>> {
        let changes = self.changes(journey.call.command.key());
        let (_, held) = changes.iter().find(|(at, _)| *at == apply)?;
        Some(self.setters_in(apply, &held.fields.iter().map(|it| &**it).collect::<Vec<_>>()))
    }

    /// Whether the trace tells what the services hold.
    pub(super) fn sees_shards(&self) -> bool {
        self.run.marks().any(|(_, mark)| matches!(mark, Mark::Holds(_)))
    }

    /// The statements of a record that assign one of these fields.
    fn setters_in(&self, record: usize, fields: &[&str]) -> Vec<usize> {
        let sets = |at: &usize| self.program.nodes[*at].sets.iter().any(|it| fields.contains(it));
        self.statements(record).into_iter().filter(sets).collect()
    }

    /// The first statement of a record that names the innermost of these fields.
    fn access(&self, record: usize, fields: &[&str]) -> Option<usize> {
        let (ran, nodes) = (self.statements(record), &self.program.nodes);
        fields.iter().rev().find_map(|field| {
            let names =
                |it: usize| nodes[it].uses.contains(field) || nodes[it].sets.contains(field);
            let mut all = ran
                .iter()
                .copied()
                .filter(|it| nodes[*it].form == Form::Other || nodes[*it].form == Form::Exit);
            all.find(|it| self.program.children(*it).chain([*it]).any(names))
        })
    }

    /// The server that has answered a call, and the record in which it has executed it, or else replied.
    fn server_of(&self, journey: &Journey<'_>) -> Option<(NodeId, usize)> {
        let request = journey.requests.last()?;
        let (server, answer) = (request.to?, request.answered?);
        let own =
            |at: &usize| self.actor(*at) == Some(server) && (request.sent..answer).contains(at);
        Some((server, journey.applies.iter().copied().rfind(own).unwrap_or(answer)))
    }

    /// Whether a write was acknowledged, or was read, before a later call began.
    fn is_owed(&self, write: &Call, later: &Call) -> bool {
        let is_earlier = |call: &&Call| call.returned.is_some_and(|end| end <= later.call);
        self.run.test.history.calls.iter().filter(is_earlier).any(|call| {
            if let Outcome::Answered(Answer::Value(value) | Answer::Versioned { value, .. }) =
                &call.outcome
            {
                write.command.values().any(|own| value.contains(&**own))
            } else {
                call == write && call.outcome == Outcome::Answered(Answer::Ok)
            }
        })
    }

    /// Whether a server's group has had a shard during a call, or no move of the shard has begun.
    fn may_serve(
        &self,
        journey: &Journey<'_>,
        server: NodeId,
        (shard, at): (usize, usize),
    ) -> bool {
        let first = journey.requests.iter().map(|it| it.sent).min().unwrap_or(at);
        let during =
            self.sharding.configs.iter().map(|it| it.0).filter(|it| (first..at).contains(it));
        let since = self.handover(shard, at).map_or(at, |(_, _, before)| before);
        during
            .chain([first])
            .any(|at| self.sharding.owner(shard, at) == self.sharding.group_of(server))
            || !self.moves(shard).any(|it| (since..at).contains(&it.record))
    }

    /// The trail of a call that has missed a write. `writes` has those on its key, the latest first.
    ///
    /// For example, C1 puts `x` at G1, the shard moves to G2, and C2 does not find `x` there. The
    /// first case that fits is the cause:
    /// 1. G2 served the Get, or G1 the Put, while the shard was another group's.
    /// 2. G2 had the value, and a later step replaced or removed it.
    /// 3. G2 installed a copy from before the Put.
    /// 4. G1 executed the Put after G2 had its copy.
    /// 5. G2 never had a copy: the configuration came too early, or G2 served without waiting.
    pub(super) fn loss_trail(
        &self,
        wrong: &Journey<'_>,
        writes: &[Journey<'_>],
        shard: usize,
    ) -> Option<Trail> {
        let (reader, read) = self.server_of(wrong)?;
        let mut changes = self.changes(wrong.call.command.key());
        changes.retain(|(at, _)| *at < read);
        let mut at_reader = changes.iter().rev().filter(|(_, held)| held.server == reader);
        let (last, before) = (at_reader.next(), at_reader.next());
        // A later Put may have replaced a value.
        let has = |held: &Holding, write: usize| {
            let is_put = |it: &&Journey<'_>| {
                matches!(it.call.command, Command::Put { .. } | Command::PutAt { .. })
            };
            let later = writes[..write].iter().filter(is_put).filter(|it| it.call != wrong.call);
            let mut values = later.chain([&writes[write]]).flat_map(|it| it.call.command.values());
            values.any(|value| held.values.iter().any(|it| it.contains(&**value)))
        };
        let missed = (0..writes.len()).find(|at| {
            self.is_owed(writes[*at].call, wrong.call)
                && last.is_none_or(|(_, held)| !has(held, *at))
        })?;
        let (write, has) = (&writes[missed], |held: &Holding| has(held, missed));
        // After ErrMaybe, the last request is not the one that has taken effect.
        let first = changes
            .iter()
            .find(|(_, held)| write.call.outcome != Outcome::Answered(Answer::Ok) && has(held));
        let (author, written) =
            first.map(|(at, held)| (held.server, *at)).or_else(|| self.server_of(write))?;
        let group = |server| self.sharding.group_of(server);
        let is_copied = |until: usize| {
            let mut others = changes.iter().filter(|(_, held)| group(held.server) != group(reader));
            others.any(|(at, held)| *at < until && has(held))
        };
        let fields = changes.iter().flat_map(|(_, held)| &held.fields);
        let fields: Vec<&str> = fields.map(|it| &**it).collect();

        let mut trail = match (last, before) {
            _ if !self.may_serve(wrong, reader, (shard, read)) => {
                self.served(wrong, why::NOT_OWNER, (shard, read), &fields)
            }
            _ if !self.may_serve(write, author, (shard, written)) => {
                self.served(write, why::NOT_OWNER, (shard, written), &fields)
            }
            (Some(&change @ (at, held)), Some((_, before)))
                if has(before) && (!held.values.is_empty() || !is_copied(at)) =>
            {
                let word = if held.values.is_empty() && !self.is_install(at, shard) {
                    why::REMOVED
                } else {
                    why::REPLACED
                };
                Some(self.changed(write, word, change, &fields))
            }
            (Some(&change @ (at, held)), _) if !held.values.is_empty() && at > written => {
                Some(self.changed(write, why::OLD_COPY, change, &fields))
            }
            _ if group(author) != group(reader)
                && self.arrival(shard, read).is_some_and(|at| at < written) =>
            {
                self.served(write, why::WRITTEN_AFTER, (shard, written), &fields)
            }
            _ if changes.is_empty() => None,
            _ => (self.published(shard, read))
                .or_else(|| self.served(wrong, why::SERVED_EARLY, (shard, read), &fields)),
        }?;
        trail.steps.extend([write, wrong].into_iter().filter_map(Self::end_of_call));
        Some(trail)
    }

    /// The request that has led to the command which a record applies.
    fn request_of(&self, apply: usize) -> Option<&'a Exchange> {
        let command = |at: usize| self.command(at).map(|(_, index, text)| (index, text));
        let is_it = |one: &&Exchange| {
            self.file.other_request(self.run.test, one.sent).is_some()
                && self.proposals_during(one).next().is_some_and(|at| command(at) == command(apply))
        };
        self.run.messages.until(apply).iter().rev().filter(|one| one.received.is_some()).find(is_it)
    }

    /// Whether the shard stays with the group that applies a record, so that it has not meant to delete it.
    fn is_install(&self, apply: usize, shard: usize) -> bool {
        let last = self.run.records.len();
        let group = self.actor(apply).and_then(|server| self.sharding.group_of(server));
        [apply, last].into_iter().all(|at| self.sharding.owner(shard, at) == group)
    }

    /// A step has changed the value of a key for the worse.
    fn changed(
        &self,
        write: &Journey<'_>,
        word: &'static Word,
        (at, held): Change<'_>,
        fields: &[&str],
    ) -> Trail {
        let slice = self.service_slice(check(&[], &[]));
        let mut setters = self.setters_in(at, fields);
        // A decoder writes through a pointer.
        setters.extend(self.access(at, fields).filter(|_| setters.is_empty()));
        let slice = slice.nodes(at, setters, why::CHANGES_SHARD);
        let (server, index) = (held.server, held.index.unwrap_or(0));
        let cause = write.tell(word, server, index);
        let word = if held.values.is_empty() { why::HOLDS_NOTHING } else { why::HOLDS_VALUE };
        let value = held.values.join("`, `");
        let told = say(
            word,
            &[("server", &server), ("index", &index), ("key", &held.key), ("value", &value)],
        );
        let request =
            self.request_of(at).and_then(|one| Some((one.received?, self.tell_move(one))));
        let steps = [(at, Some(told))].into_iter().chain(request).collect();
        // What a snapshot or a restart has brought is no index's doing.
        let cause = self.command(at).is_some().then_some(cause);
        Trail { cause, blamed: at, steps, places: slice.places() }
    }

    /// A server has executed a call that it should have refused.
    fn served(
        &self,
        journey: &Journey<'_>,
        word: &'static Word,
        (shard, at): (usize, usize),
        fields: &[&str],
    ) -> Option<Trail> {
        let (server, nodes) = (self.actor(at)?, &self.program.nodes);
        let access = self.access(at, fields);
        let is_of_group = |other| self.sharding.group_of(other) == self.sharding.group_of(server);
        let has_restored = |record: usize| {
            let what = &self.run.records[record].what;
            matches!(*what, What::Restored { server: other, .. } if is_of_group(other))
                || matches!(*what, What::Crashed { server: other } if other == server)
        };
        // An earlier snapshot cannot have undone the last move.
        let moves = self.moves(shard).filter(|it| it.server.is_some_and(is_of_group));
        let since = moves.map(|it| it.record).filter(|it| *it < at).max().unwrap_or(0);
        let restored = (since..at).rfind(|it| word != why::SERVED_EARLY && has_restored(*it));
        let decodes = (0..nodes.len()).filter(|node| {
            let function = &nodes[nodes[*node].function];
            let is_restore = function
                .sets
                .iter()
                .any(|it| it.to_lowercase().contains("restore") || it.contains("napshot"));
            restored.is_some() && is_restore && nodes[*node].uses.contains(&"Decode()")
        });
        let decodes = self.nearest_to(at, decodes.filter(|it| !self.program.is_of_raft(*it)));
        let slice = self.service_slice(check(&[], &[])).nodes(at, decodes, missing::NEEDS_OWNERS);
        let places = slice.nodes(at, access, why::EXECUTES).places();
        let more: Vec<_> = restored
            .filter(|it| self.command(*it).is_none() && self.actor(*it) == Some(server))
            .into_iter()
            .chain([at])
            .collect();
        self.told(journey, Some(word), &more, places)
    }

    /// The configuration that has given a shard to the group which has it at a record, with its own
    /// record and that of the one before.
    fn handover(&self, shard: usize, record: usize) -> Option<(usize, &'a Config, usize)> {
        let owner = self.sharding.owner(shard, record);
        let known = || self.sharding.configs.iter().filter(|(at, _)| *at <= record);
        let &(before, _) = known().rfind(|(_, it)| it.owners.get(shard).copied() != owner)?;
        let &(at, config) = known().find(|(at, _)| *at > before)?;
        Some((at, config, before))
    }

    /// The first record since then in which that group has accepted a request for the shard.
    fn arrival(&self, shard: usize, record: usize) -> Option<usize> {
        let (_, _, before) = self.handover(shard, record)?;
        let owner = self.sharding.owner(shard, record);
        let own = self
            .moves(shard)
            .filter(|it| it.server.and_then(|it| self.sharding.group_of(it)) == owner);
        own.map(|it| it.record).find(|at| (before..record).contains(at))
    }

    /// A controller has given a shard to a group that has accepted nothing for it.
    fn published(&self, shard: usize, record: usize) -> Option<Trail> {
        let (at, config, _) = self.handover(shard, record)?;
        // In another form, the requests would not be seen.
        self.moves(shard).next()?;
        let put = self.publication(at).filter(|_| self.arrival(shard, record).is_none())?;
        let group = format!("G{}", config.owners.get(shard)?);
        let cause = say(
            why::PUBLISHED_EARLY,
            &[("number", &config.number), ("shard", &shard), ("group", &group)],
        );
        let (blamed, places) = (put.received?, self.in_controller(put.sent));
        Some(Trail {
            cause: Some(cause),
            blamed,
            steps: vec![(blamed, self.tell_move(put))],
            places,
        })
    }

    /// The last write of a controller to its single server before a record.
    pub(super) fn publication(&self, record: usize) -> Option<&'a Exchange> {
        self.run.messages.until(record).iter().rfind(|one| {
            let request = self.file.other_request(self.run.test, one.sent);
            request.is_some_and(|it| it.rpc == "Put") && one.received.is_some_and(|at| at < record)
        })
    }

    /// The lines of the controller that have led to a request. A loop's earlier turn may have sent
    /// other requests, so a statement that names this one goes before the last statement.
    pub(super) fn in_controller(&self, sent: usize) -> Vec<Place> {
        let rpc = self.file.other_request(self.run.test, sent).map(|it| it.rpc);
        let own = self.statements_in("ShardCtrler.", sent);
        let names_it = |at: &&usize| {
            let node = &self.program.nodes[**at];
            let line = self.run.sources().line(node.file, node.line);
            line.zip(rpc.as_deref()).is_some_and(|(line, rpc)| line.contains(rpc))
        };
        let seed = own.iter().rfind(names_it).or(own.last()).copied();
        self.service_slice(USUAL).nodes(sent, seed, why::SENDS).places()
    }

    /// The statements of a record that are in a method of a type.
    pub(super) fn statements_in(&self, owner: &str, record: usize) -> Vec<usize> {
        let nodes = &self.program.nodes;
        let is_own =
            |at: &usize| nodes[nodes[*at].function].sets.iter().any(|it| it.starts_with(owner));
        self.statements(record).into_iter().filter(is_own).collect()
    }

    /// The trail of a call that has not returned, if its shard explains that.
    pub(super) fn refusal_trail(
        &self,
        journey: &Journey<'_>,
        shard: usize,
        record: usize,
    ) -> Option<Trail> {
        let (run, owner) = (self.run.test, self.sharding.owner(shard, record));
        let is_of_owner =
            |one: &&Exchange| one.to.and_then(|to| self.sharding.group_of(to)) == owner;
        let is_own = |one: &&Exchange| {
            let mut texts =
                journey.call.command.values().map(|it| &**it).chain([journey.call.command.key()]);
            run.records[one.sent].time >= journey.call.call
                && texts.all(|text| self.file.carries(run, one.sent, text))
        };
        let last: Vec<_> =
            self.run.messages.until(record).iter().rev().filter(is_own).take(STRAY_MIN).collect();
        let is_stray = |one: &&Exchange| {
            let group = one.to.and_then(|to| self.sharding.group_of(to));
            group != owner && group != self.sharding.owner(shard, one.sent)
        };
        if last.len() == STRAY_MIN && last.iter().all(is_stray) {
            let (sent, to) = (last[0].sent, last[0].to?);
            let cause = journey.tell(why::ASKS_OTHER, to, 0);
            let places = self.service_slice(check(&[], &[])).step(sent).places();
            let steps = vec![(sent, Some(journey.tell(why::SENDS_CALL, to, 0)))];
            return Some(Trail { cause: Some(cause), blamed: sent, steps, places });
        }
        if let Some(trail) = self.published(shard, record) {
            return Some(trail);
        }
        let refusal = |one: &&&Exchange| {
            let fields = one.answered.map(|at| self.file.other_fields(run, at));
            is_of_owner(one)
                && fields.is_some_and(|all| {
                    all.iter().any(|(_, value)| value.contains("Group") || value.contains("Shard"))
                })
        };
        let since = self.sharding.latest(record)?.0;
        let request = journey.requests.iter().filter(|it| it.sent > since).find(refusal)?;
        let answer = request.answered?;
        let own = |at: &usize| self.actor(*at) == request.to && (request.sent..answer).contains(at);
        let at = journey.applies.iter().copied().rfind(own).unwrap_or(answer);
        let places = self.service_slice(check(&[Error], &[])).step(at).places();
        let cause = journey.tell(why::REFUSES_OWN, request.to?, 0);
        Some(Trail { cause: Some(cause), blamed: answer, steps: vec![(answer, None)], places })
    }
}
