//! Gives a node a line, and carries out the line that it prints.

use super::chain::Chain;
use super::decisions::Topic;
use super::failure::{self, Failure, Result, at_most, clipped, ensure};
use super::json::{OrNull, Quoted};
use super::member::{self, Member};
use super::message::RpcResponse;
use super::network::{Cargo, Flight, RpcCall};
use super::nodes::LINE_MAX;
use super::output::{Application, Expected, Outgoing, Output, Shown};
use super::words;
use super::world::{Machine, NodeWorld};
use crate::hunt::Fault;
use kvraft_engine::kv::Op;
use serde_json::json;
use std::fmt::{self, Write};

/// The maximum number of lines that nodes are given in one run.
const LINES_MAX: u64 = 2_000_000;
/// The maximum size of a run's trace.
const TRACE_MAX: usize = 128 << 20;
/// The number of characters that a failure shows of a line, and the trace of a `say`.
const SHOWN: usize = 1000;

/// The input of a node, as far as the meaning of its output depends on it.
#[derive(Clone, Copy)]
enum Occasion<'a> {
    Init { offers_service: bool },
    Message(u64, &'a RpcCall),
    Response(u64, &'a RpcCall),
    Start(&'a str, Option<&'a Op>),
    Other,
}

impl Occasion<'_> {
    /// The members that name places, and with them the message that was handled there.
    fn with(self, places: &str) -> String {
        match self {
            _ if places.is_empty() => String::new(),
            Self::Message(id, _) => format!(r#"{places},"m":{id}"#),
            Self::Response(id, _) => format!(r#"{places},"m":{id},"response":true"#),
            Self::Init { .. } | Self::Start(..) | Self::Other => places.to_owned(),
        }
    }
}

/// Adds the server and its lines to a failure.
fn blame<'a>(
    server: u32,
    input: &'a str,
    output: Option<&'a str>,
) -> impl FnOnce(Failure) -> Failure + 'a {
    move |failure| Failure {
        input: Some(clipped(input, SHOWN)),
        output: output.map(|output| clipped(output, SHOWN)),
        ..failure.of(server)
    }
}

impl NodeWorld<'_> {
    /// Begins a new life of a server that is down.
    pub fn begin_life(&mut self, server: u32) -> Result {
        self.trace.server(self.now, "start", server);
        let machine = self.machine_mut(server);
        machine.life += 1;
        machine.memory.is_up = true;
        // The service starts from the saved snapshot.
        machine.memory.applied = machine.saved.base();
        let saved = machine.saved.to_json();
        let offers_service = !self.callers.is_empty() && !self.nodes.are_mixed();
        let (servers, every) = (self.servers, OrNull(self.snapshot_every));
        let clients = offers_service.then(|| format!(r#","clients":{{"snapshotEvery":{every}}}"#));
        let clients = clients.unwrap_or_default();
        let init = format_args!(
            r#""init":{{"version":1,"me":{server},"servers":{servers},"saved":{saved}{clients}}}"#
        );
        self.converse(server, init, Occasion::Init { offers_service }).map(drop)
    }

    pub fn expire_timer(&mut self, server: u32) -> Result {
        self.memory_mut(server).timer = None;
        self.tell(server, format_args!(r#""timer":true"#))
    }

    pub fn deliver_message(&mut self, id: u64, call: &RpcCall) -> Result {
        self.see_request(call);
        let input = format_args!(r#""from":{},"message":{}"#, call.from, call.json);
        self.converse(call.to, input, Occasion::Message(id, call)).map(drop)
    }

    pub fn deliver_response(&mut self, id: u64, call: &RpcCall, response: &str) -> Result {
        self.traffic.responses += 1;
        self.see_response(call);
        self.check_storm(call, response)?;
        let input =
            format_args!(r#""from":{},"response":{response},"sent":{}"#, call.to, call.json);
        self.converse(call.from, input, Occasion::Response(id, call)).map(drop)
    }

    /// The lab's `Start`. Returns the index of the command, if the server accepts it.
    pub fn offer(
        &mut self,
        server: u32,
        command: &str,
        request: Option<&Op>,
    ) -> Result<Option<u64>> {
        if !self.memory(server).is_up {
            return Ok(None);
        }
        let input = format_args!(r#""start":{}"#, Quoted(command));
        self.converse(server, input, Occasion::Start(command, request))
    }

    /// Gives a node an input, as JSON without its braces.
    pub fn tell(&mut self, server: u32, input: fmt::Arguments<'_>) -> Result {
        self.converse(server, input, Occasion::Other).map(drop)
    }

    /// Gives a node an input, and then the snapshot that the service makes because of its output.
    fn converse(
        &mut self,
        server: u32,
        input: fmt::Arguments<'_>,
        occasion: Occasion<'_>,
    ) -> Result<Option<u64>> {
        let accepted = self.exchange(server, input, occasion)?;
        while let Some(index) = self.memory_mut(server).snapshot_due.take() {
            let input = self.ledger.snapshot_input(index);
            self.exchange(server, format_args!("{input}"), Occasion::Other)?;
        }
        self.give_applied(server)?;
        Ok(accepted)
    }

    fn exchange(
        &mut self,
        server: u32,
        input: fmt::Arguments<'_>,
        occasion: Occasion<'_>,
    ) -> Result<Option<u64>> {
        let input = self.next_line(server, input, occasion)?;
        let mut output = match &mut self.memory_mut(server).our_raft {
            Some(ours) => ours.raft.step(&input),
            None => self.nodes.exchange(server, &input),
        }
        .map_err(blame(server, &input, None))?;
        if let Occasion::Init { offers_service } = occasion {
            let ours = self.put_ours_beneath(server, &input, &output, offers_service);
            output = ours.map_err(blame(server, &input, Some(&output)))?.unwrap_or(output);
        }
        self.carry_out(server, &output, occasion).map_err(blame(server, &input, Some(&output)))
    }

    /// Gives an input to a node that is only a service, and reads its output.
    pub fn ask_service<T>(
        &mut self,
        server: u32,
        input: fmt::Arguments<'_>,
        read: impl FnOnce(&mut Self, Member<'_, '_>) -> Result<T>,
    ) -> Result<T> {
        let input = self.next_line(server, input, Occasion::Other)?;
        let output = self.nodes.exchange(server, &input).map_err(blame(server, &input, None))?;
        at_most(output.len(), LINE_MAX, failure::LONG_LINE)
            .and_then(|()| read(self, Member::line(&member::parse(&output)?)))
            .map_err(blame(server, &input, Some(&output)))
    }

    /// The whole line for an input.
    fn next_line(
        &mut self,
        server: u32,
        input: fmt::Arguments<'_>,
        occasion: Occasion<'_>,
    ) -> Result<String> {
        // A live run ends when its reader wants, and gives its trace away after each order.
        ensure(
            (self.lines < LINES_MAX || self.is_live()) && self.trace.text.len() <= TRACE_MAX,
            || {
                Failure::new(failure::RUN_TOO_LONG)
                    .with("most", &LINES_MAX)
                    .with("bytes", &TRACE_MAX)
            },
        )?;
        self.lines += 1;
        let (line, now, random) = (self.lines, self.now, self.random(server, occasion));
        let mut text = String::with_capacity(1000);
        let _ = write!(text, r#"{{"line":{line},"now":{now},"random":{random},{input}}}"#);
        if !self.is_live() {
            self.trace.inputs.push((self.trace.text.len(), server));
        }
        Ok(text)
    }

    /// The `random` of a line. In a hunt it depends on few other lines, so that timers stay as they
    /// are when a decision is switched off.
    fn random(&mut self, server: u32, occasion: Occasion<'_>) -> u64 {
        let Some(decisions) = self.decisions.as_mut().filter(|_| self.mix.is_some()) else {
            return self.dice.below(1 << 31);
        };
        let number = match occasion {
            Occasion::Init { .. } => decisions.next(Topic::Random, server, 0),
            Occasion::Message(..) => decisions.next(Topic::Random, 8 + server, self.now),
            Occasion::Response(..) | Occasion::Start(..) | Occasion::Other => {
                decisions.next(Topic::Random, 16 + server, self.now)
            }
        };
        decisions.dice(number).below(1 << 31)
    }

    fn carry_out(
        &mut self,
        server: u32,
        line: &str,
        occasion: Occasion<'_>,
    ) -> Result<Option<u64>> {
        at_most(line.len(), LINE_MAX, failure::LONG_LINE)?;
        let value = member::parse(line)?;
        let line = Member::line(&value);
        let (now, servers, allows_own_kinds) = (self.now, self.servers, !self.nodes.are_mixed());
        let output =
            Output::read(line, Expected { line: self.lines, server, servers, allows_own_kinds })?;
        for (member, input, is_asked) in [
            ("response", "message", matches!(occasion, Occasion::Message(..))),
            ("index", "start", matches!(occasion, Occasion::Start(..))),
        ] {
            let member = line.get(member);
            ensure(is_asked || member.is_null(), || {
                member.wrong(failure::UNASKED).with("input", &input)
            })?;
        }
        self.say(server, output.say.as_deref());
        if let Some(timer) = output.timer {
            self.memory_mut(server).timer = Some(now + timer);
        }
        let is_init = matches!(occasion, Occasion::Init { .. });
        let places = self.trace.begin_output(now, output.places);
        let has_written = self.save_and_show(server, line, output.state, &places, occasion)?;
        // The write is durable before the messages leave, so a crash can come between them.
        let crash = (has_written && !is_init).then(|| self.roll_next(Fault::CrashAtWrite, server));
        let crash = crash.flatten();
        match (occasion, output.index) {
            (Occasion::Init { offers_service }, _) => {
                self.ledger.is_foreign |= offers_service && output.has_service;
                let index = self.memory(server).applied;
                if index > 0 {
                    self.trace_restore(server, index);
                }
            }
            (Occasion::Message(id, _), _) if crash.is_some() => self.trace.message(now, "lost", id),
            (Occasion::Message(id, call), _) => {
                self.respond(id, call, line.get("response"), &places)?;
            }
            (Occasion::Start(command, request), Some(index)) => {
                self.accept(server, index, command, request);
            }
            (Occasion::Response(..) | Occasion::Start(..) | Occasion::Other, _) => {}
        }
        output.apply.into_iter().try_for_each(|application| self.apply(server, application))?;
        if let Some(snapshot) = self.machine(server).saved.snapshot.as_ref().filter(|_| has_written)
        {
            self.ledger.check_snapshot(snapshot.index, &snapshot.data)?;
        }
        if let Some((number, dice)) = crash {
            self.trace.decision(now, number, Fault::CrashAtWrite.name(), json!({ "s": server }));
            self.end_life(server);
            self.crashed_at_write.push((server, number, dice));
            return Ok(output.index);
        }
        output.send.into_iter().try_for_each(|message| self.send(server, message, occasion))?;
        if self.ledger.is_foreign {
            output.replies.into_iter().for_each(|reply| self.reply(server, reply));
        }
        Ok(output.index)
    }

    pub fn say(&mut self, server: u32, text: Option<&str>) {
        if let Some(text) = text.filter(|text| !text.is_empty()) {
            let line = json!({ "s": server, "text": clipped(text, SHOWN) });
            self.trace.object(self.now, "say", &line);
        }
    }

    /// Carries out a `save` and a `memory`, and traces the variables and entries that have changed. Returns whether
    /// there was a `save`.
    fn save_and_show(
        &mut self,
        server: u32,
        line: Member<'_, '_>,
        shown: Option<Shown>,
        places: &str,
        occasion: Occasion<'_>,
    ) -> Result<bool> {
        let Machine { saved, memory, .. } = &mut self.machines[server as usize];
        let (base, length, vote) = (saved.base(), saved.entries().len(), (saved.term, saved.vote));
        let written = line.get("save").optional(|save| saved.write(save, self.servers))?;
        let in_memory = (line.get("memory"))
            .optional(|log| memory.log.get_or_insert_default().write(log, self.servers))?;
        self.trace.shows_memory |= in_memory.is_some();
        let kept = if memory.log.is_some() { in_memory } else { written }.flatten();
        let kept = if matches!(occasion, Occasion::Init { .. }) { Some(0) } else { kept };
        let led = |shown: &Shown| (shown.role == "leader").then_some(shown.term);
        let before = memory.state.as_ref().and_then(led);
        let changed = shown.filter(|shown| Some(shown) != memory.state.as_ref());
        let changed = changed.map(|shown| &*memory.state.insert(shown));
        let is_elected = changed.and_then(led).is_some_and(|term| Some(term) != before);
        let log = memory.log.as_ref().unwrap_or(saved);
        self.trace.state(self.now, server, changed, log, kept, &occasion.with(places));
        if let (Occasion::Response(id, _), None, None, Some(path)) =
            (occasion, changed, kept, self.trace.path)
        {
            self.trace.line(self.now, "ran", format_args!(r#""m":{id},"path":{path}"#));
        }
        let has_voted = saved.vote.is_some() && vote != (saved.term, saved.vote);
        let kept = written.flatten().filter(|_| base == saved.base());
        if has_voted || kept.is_some_and(|kept| kept < saved.entries().len()) {
            self.expose(server);
        }
        self.reach(words::REPLACED, kept.is_some_and(|kept| kept < length));
        if written.is_some() {
            self.trace.server(self.now, "persist", server);
            self.see_write(server);
        }
        if is_elected {
            self.see_election(server);
        }
        Ok(written.is_some())
    }

    fn respond(
        &mut self,
        id: u64,
        call: &RpcCall,
        response: Member<'_, '_>,
        places: &str,
    ) -> Result {
        let Some(json) = response.optional(Member::compact)? else {
            self.trace.message(self.now, "answer", id);
            self.trace.message(self.now, "lost", id);
            return Ok(());
        };
        if let Some(kind) = call.kind {
            let reply = RpcResponse::read(kind, response)?.to_json(kind);
            self.trace.line(
                self.now,
                "answer",
                format_args!(r#""m":{id},"reply":{reply}{places}"#),
            );
        } else {
            self.trace.message(self.now, "answer", id);
        }
        self.traffic.bytes += json.len();
        self.post(id, Cargo::Response(call.clone(), json));
        self.network.check_load()
    }

    fn send(
        &mut self,
        from: u32,
        Outgoing { to, request, json }: Outgoing<'_>,
        occasion: Occasion<'_>,
    ) -> Result {
        let id = self.trace.send(self.now, Some(from), to, request.as_ref());
        self.trace.add_path();
        self.traffic.requests += 1;
        self.traffic.bytes += json.len();
        let (life, kind) = (self.machine(from).life, request.as_ref().map(|request| request.kind));
        let (term, last) = request.as_ref().map_or((0, 0), |one| (one.term, one.entry.index.0));
        let has_entries = request.as_ref().is_some_and(|one| !one.entries.is_empty());
        let (json, chain) = (json.into(), Chain::default());
        let mut call =
            RpcCall { from, life, to, kind, sent: id, term, last, has_entries, json, chain };
        if let Occasion::Message(_, cause) | Occasion::Response(_, cause) = occasion {
            call.follow(cause.chain);
        }
        self.post(id, Cargo::Message(call.clone()));
        if let Some(fate) = self.duplicate(&call) {
            let id = self.trace.send(self.now, Some(from), to, request.as_ref());
            self.trace.add_path();
            self.network.send(self.now, Flight { id, cargo: Cargo::Message(call), fate });
        }
        self.network.check_load()
    }

    fn accept(&mut self, server: u32, index: u64, command: &str, request: Option<&Op>) {
        self.ledger.accept(command, request);
        // A node's own service starts each retry as the same command.
        if self.mix.is_some() && !self.ledger.is_foreign {
            self.ledger.promise(command, index);
        }
        let text = self.trace.naming.text_of(Some(command));
        let mut line = json!({ "s": server, "index": index, "text": text });
        let memory = self.memory_mut(server);
        if let Some(shown) = &memory.state {
            line["term"] = shown.term.into();
        }
        memory.started.extend(request.map(|request| (index, request.clone())));
        self.trace.object(self.now, "propose", &line);
    }

    /// Whether the world's service takes a snapshot after an entry.
    fn takes_snapshot(&mut self, server: u32, index: u64) -> bool {
        let Some((number, _)) = self.roll_next(Fault::Snapshot, server) else {
            return self.snapshot_every.is_some_and(|every| index.is_multiple_of(every));
        };
        let members = json!({ "s": server, "index": index });
        self.trace.decision(self.now, number, Fault::Snapshot.name(), members);
        true
    }

    fn trace_restore(&mut self, server: u32, index: u64) {
        self.trace.object(
            self.now,
            "apply",
            &json!({ "s": server, "index": index, "snapshot": true }),
        );
        self.trace.add_path();
    }

    fn apply(&mut self, server: u32, application: Application<'_>) -> Result {
        self.keep_for_service(server, &application);
        let applied = self.memory(server).applied;
        let disorder = |index: u64| {
            Failure::new(failure::APPLY_ORDER).with("index", &index).with("applied", &applied)
        };
        match application {
            Application::Entry { index, command } => {
                let text = self.trace.naming.text_of(command.as_deref());
                self.trace.line(
                    self.now,
                    "apply",
                    format_args!(r#""s":{server},"index":{index},"text":{}"#, Quoted(&text)),
                );
                self.trace.add_path();
                ensure(index == applied + 1, || disorder(index))?;
                self.ledger.apply(index, command.as_deref(), self.trace.naming)?;
                self.memory_mut(server).applied = index;
                if !self.ledger.is_foreign && self.takes_snapshot(server, index) {
                    self.memory_mut(server).snapshot_due = Some(index);
                }
                self.serve(server, index);
            }
            Application::Snapshot { index, data } => {
                self.trace_restore(server, index);
                ensure(index >= applied, || disorder(index).with("snapshot", &index))?;
                self.ledger.check_snapshot(index, &data)?;
                let memory = self.memory_mut(server);
                (memory.applied, memory.snapshot_due) = (index, None);
            }
        }
        Ok(())
    }
}
