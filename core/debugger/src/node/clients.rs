//! The clients of the key/value tests. Their requests go to the node's own service if it has one, and
//! otherwise to the world's, which starts them as commands.

use super::failure::Result;
use super::network::Cargo;
use super::output::ClientReply;
use super::world::{Caller, NodeWorld};
use kvraft_engine::kv::{
    Answer, Clerk, ClerkConfig, ClerkEffect, ClerkInput, Command, Op, Reply, Request,
};
use kvraft_engine::raft::Revision;
use kvraft_engine::types::{ClientId, NodeId, RequestNumber};
use serde_json::{Value, json};

/// A request as the protocol and a history name it.
pub fn to_json(Request { client, number, command }: &Request) -> Value {
    let mut request = json!({ "client": client.0, "number": number.0, "op": command.verb(), "key": command.key() });
    if let Some(value) = command.values().next() {
        request["value"] = (**value).into();
    }
    request
}

impl NodeWorld<'_> {
    /// Adds clients until there are this many.
    pub fn add_clients(&mut self, count: u32) {
        for client in (0..count).skip(self.callers.len()).map(ClientId) {
            let config = ClerkConfig { retry_after: 300, pause: 100, give_up_after: None };
            // People keep the seeds and the names of these runs.
            let servers: Vec<_> = self.all().map(NodeId).collect();
            let clerk = Clerk::open(client, &servers, config).simulated(Revision::R1);
            self.callers.push(Caller { clerk, clock: 0, side: None, call: None, read: None });
        }
    }

    pub fn step_clerk(&mut self, client: u32, input: Option<ClerkInput>) {
        let (caller, mut effects) = (&mut self.callers[client as usize], Vec::new());
        let tick = ClerkInput::Tick { elapsed: self.now - caller.clock };
        caller.clock = self.now;
        for input in [tick].into_iter().chain(input) {
            caller.clerk.step(input, &mut effects);
        }
        for effect in effects {
            match effect {
                ClerkEffect::Send { to: NodeId(to), request } => {
                    self.callers[client as usize].call.get_or_insert((request.clone(), self.now));
                    let id = self.trace.send(self.now, None, to, None);
                    if self.is_live() {
                        self.trace.add(format_args!(r#""client":{client}"#));
                    }
                    self.post(id, Cargo::Request { to, request });
                }
                ClerkEffect::Return { answer, .. } => self.end_call(client, answer),
            }
        }
    }

    /// Writes the calls that have not returned to the history.
    pub fn end_calls(&mut self) {
        (0..).take(self.callers.len()).for_each(|client| self.end_call(client, None));
    }

    /// Writes the call under way to the history. Without an answer, it has never returned.
    pub fn end_call(&mut self, client: u32, answer: Option<Answer>) {
        let caller = &mut self.callers[client as usize];
        let Some((request, time)) = caller.call.take() else { return };
        let mut line = to_json(&request);
        line["call"] = time.into();
        if let Some(answer) = answer {
            // As in the course, a missing key reads as an empty value.
            let value = if let Answer::Value(value) = &answer { &**value } else { "" };
            caller.read = matches!(request.command, Command::Get { .. }).then(|| value.into());
            line["return"] = self.now.into();
            line["answer"] = match caller.read.as_deref() {
                None => "ok".into(),
                Some("") => "no-key".into(),
                Some(value) => json!({ "value": value }),
            };
        }
        self.trace.object(self.now, "call", &line);
    }

    pub fn deliver_request(&mut self, id: u64, server: u32, request: &Op) -> Result {
        let (client, number) = (request.client.0, request.number.0);
        if let Some((_, earlier)) = self.memory_mut(server).asked.insert(client, (number, id)) {
            self.trace.message(self.now, "lost", earlier);
        }
        if self.ledger.is_foreign {
            let input = format_args!(r#""request":{}"#, to_json(request));
            let is_only_service = self.memory(server).our_raft.is_some();
            return if is_only_service {
                self.tell_service(server, input)
            } else {
                self.tell(server, input)
            };
        }
        let command = format!("C{client}#{number} {}", request.command);
        if self.offer(server, &command, Some(request))?.is_none() {
            self.reply(
                server,
                ClientReply { client, number, reply: Reply::WrongLeader { hint: None } },
            );
        }
        Ok(())
    }

    /// The world's service replies to the client that waits for an index which the server has applied.
    pub fn serve(&mut self, server: u32, index: u64) {
        let Some(request) = self.memory_mut(server).started.remove(&index) else { return };
        let reply = self
            .ledger
            .answer(index, &request)
            .map_or(Reply::WrongLeader { hint: None }, Reply::Executed);
        self.reply(
            server,
            ClientReply { client: request.client.0, number: request.number.0, reply },
        );
    }

    /// Sends a reply, if its client waits for it at this server.
    pub fn reply(&mut self, from: u32, reply: ClientReply) {
        let asked = &mut self.memory_mut(from).asked;
        if let Some(&(number, id)) = asked.get(&reply.client)
            && number == reply.number
        {
            asked.remove(&reply.client);
            self.trace.message(self.now, "answer", id);
            self.post(id, Cargo::Reply { from, reply });
        }
    }

    pub fn deliver_reply(&mut self, from: u32, ClientReply { client, number, reply }: ClientReply) {
        let (from, number) = (NodeId(from), RequestNumber(number));
        self.step_clerk(client, Some(ClerkInput::Reply { from, number, reply }));
    }
}
