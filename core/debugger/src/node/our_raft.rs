//! A node that is only a key/value service, with our Raft beneath it. The service gets the requests
//! of clients and what is applied; all other inputs go to a `Witness`.

use super::failure::Result;
use super::member::{self, Member};
use super::output::{self, Application};
use super::places::Places;
use super::world::{NodeWorld, OurRaft};
use serde_json::{Value, json};
use std::fmt;

/// What a service may print for its `init`, and for other inputs.
const OF_INIT: [&str; 8] = ["line", "raft", "service", "say", "at", "in", "wrote", "ran"];
const OF_OTHERS: [&str; 9] =
    ["line", "start", "reply", "snapshot", "say", "at", "in", "wrote", "ran"];

impl NodeWorld<'_> {
    /// Starts our Raft if the output for an `init` asks for it, and returns the output of that.
    pub fn put_ours_beneath(
        &mut self,
        server: u32,
        input: &str,
        output: &str,
        offers_service: bool,
    ) -> Result<Option<String>> {
        let Ok(output) = member::parse(output) else { return Ok(None) };
        let line = Member::line(&output);
        if line.get("raft").optional(|raft| raft.choice(&["ours"]))?.is_none() {
            return Ok(None);
        }
        output::in_step(line, self.lines)?;
        line.only(&OF_INIT)?;
        self.say(server, line.get("say").optional(Member::text)?.as_deref());
        self.ledger.is_foreign |=
            offers_service && line.get("service").optional(Member::flag)? == Some(true);
        self.memory_mut(server).our_raft.insert(OurRaft::default()).raft.step(input).map(Some)
    }

    pub fn keep_for_service(&mut self, server: u32, application: &Application<'_>) {
        let machine = &mut self.machines[server as usize];
        let Some(ours) = machine.memory.our_raft.as_mut().filter(|_| self.ledger.is_foreign) else {
            return;
        };
        ours.applied.push(match application {
            Application::Entry { index, command } => {
                let term = machine.saved.entry(*index).map(|entry| entry.term);
                json!({ "index": index, "term": term, "command": command })
            }
            Application::Snapshot { index, data } => json!({ "index": index, "snapshot": data }),
        });
    }

    pub fn give_applied(&mut self, server: u32) -> Result {
        let ours = self.memory_mut(server).our_raft.as_mut();
        let Some(ours) = ours.filter(|ours| !ours.applied.is_empty()) else { return Ok(()) };
        let applied = Value::from(std::mem::take(&mut ours.applied));
        self.tell_service(server, format_args!(r#""apply":{applied}"#))
    }

    /// Gives the service an input with the state of its Raft, and passes its output on.
    pub fn tell_service(&mut self, server: u32, input: fmt::Arguments<'_>) -> Result {
        let machine = self.machine(server);
        let role = machine.memory.state.as_ref().map(|shown| shown.role);
        let raft =
            json!({ "role": role, "term": machine.saved.term, "last": machine.saved.last() });
        let input = format_args!(r#"{input},"raft":{raft}"#);
        let (commands, snapshot) = self.ask_service(server, input, |world, line| {
            output::in_step(line, world.lines)?;
            line.only(&OF_OTHERS)?;
            world.say(server, line.get("say").optional(Member::text)?.as_deref());
            world.trace.begin_output(world.now, Places::read(line)?);
            for reply in line.get("reply").list(|one| output::reply(one, world.servers))? {
                world.reply(server, reply);
            }
            let applied = world.memory(server).applied;
            let snapshot = line.get("snapshot").optional(|snapshot| {
                let index = snapshot.get("index").between(1, applied)?;
                Ok(json!({ "index": index, "data": snapshot.get("data").text()? }))
            })?;
            Ok((line.get("start").list(|command| Ok(command.text()?.into_owned()))?, snapshot))
        })?;
        for command in commands {
            self.offer(server, &command, None)?;
        }
        // A hunt may have crashed the server at a write.
        match snapshot.filter(|_| self.memory(server).is_up) {
            Some(snapshot) => self.tell(server, format_args!(r#""snapshot":{snapshot}"#)),
            None => Ok(()),
        }
    }
}
