//! How the world runs its clients. Each makes one call at a time, from its queue or its workload.

use super::client::Operation;
use super::event::Event;
use super::message::{Address, Packet};
use super::world::{Due, World};
use kvraft_engine::kv::{ClerkEffect, ClerkInput, Command};
use kvraft_engine::types::Tick;

impl World {
    pub(super) fn look_at_client(&mut self, at: usize) {
        if self.clients[at].alarm != Some(self.now) {
            return;
        }
        self.clients[at].alarm = None;
        let elapsed = self.now.since(self.clients[at].clock);
        self.step_client(at, ClerkInput::Tick { elapsed });
    }

    pub(super) fn step_client(&mut self, at: usize, input: ClerkInput) {
        let client = &mut self.clients[at];
        // The Clerk is told the time first, unless the input itself does that.
        let elapsed = self.now.since(client.clock);
        client.clock = self.now;
        if elapsed > 0 && !matches!(input, ClerkInput::Tick { .. }) {
            self.step_clerk(at, ClerkInput::Tick { elapsed });
        }
        self.step_clerk(at, input);
        self.carry_out_clerk_effects(at);
        if self.clients[at].clerk.request().is_none() {
            self.call_next(at);
        }
        self.set_client_alarm(at);
    }

    #[inline]
    fn step_clerk(&mut self, at: usize, input: ClerkInput) {
        let (clerk, known) = (&mut self.clients[at].clerk, self.clerk_effects.len());
        let reply = if let ClerkInput::Reply { from, number, .. } = input {
            Some((from, number))
        } else {
            None
        };
        let reason = clerk.step_with_reason(input, &mut self.clerk_effects);
        if let (Some(decisions), Some(reason)) = (&mut self.decisions, reason) {
            decisions.peer = reply.map(|(from, _)| from.into());
            let number = reply.map_or(clerk.last_number(), |(_, number)| number);
            decisions.add_of_clerk((clerk.id(), number), reason, self.clerk_effects.get(known));
        }
    }

    #[inline]
    fn carry_out_clerk_effects(&mut self, at: usize) {
        self.clerk_effects.reverse();
        while let Some(effect) = self.clerk_effects.pop() {
            self.carry_out_for_client(at, effect);
        }
    }

    fn carry_out_for_client(&mut self, at: usize, effect: ClerkEffect) {
        let client = self.clients[at].clerk.id();
        match effect {
            ClerkEffect::Send { to, request } => {
                if let Some(attempts) = &mut self.clients[at].attempts {
                    *attempts = attempts.saturating_add(1);
                }
                let from = Address::Client(client);
                self.transmit(from, Address::Server(to), Packet::Request(request));
            }
            ClerkEffect::Return { number, answer } => {
                self.clients[at].keep_attempts(number);
                let mut called = None;
                let place = self.clients[at].operation.take();
                if let Some(operation) = place.and_then(|place| self.history.get_mut(place)) {
                    operation.returned = Some(self.now);
                    operation.answer.clone_from(&answer);
                    called = Some(operation.call);
                }
                let mut think = match &mut self.clients[at].workload {
                    Some(workload) => workload.rng.between(workload.think.0, workload.think.1),
                    None => 0,
                };
                // If messages and disks take no time, an endless series of calls would otherwise
                // keep the clock from advancing.
                if called == Some(self.now) {
                    think = think.max(1);
                }
                self.clients[at].free_from = self.now.plus(think);
                self.emit(Event::Returned { client, number, answer });
            }
        }
    }

    /// Makes the client's next call if it is free and has one to make.
    pub(super) fn call_next(&mut self, at: usize) {
        let now = self.now;
        let client = &mut self.clients[at];
        if client.clerk.request().is_some() {
            return;
        }
        let id = client.clerk.id();
        client.attempts = client.queue.front().map(|_| 0);
        let command = client.queue.pop_front().or_else(|| {
            if now < client.free_from {
                return None;
            }
            client.workload.as_mut()?.next_with(client.values, id, now)
        });
        if let Some(command) = command {
            self.call(at, command);
        }
    }

    fn call(&mut self, at: usize, command: Command) {
        self.clients[at].clock = self.now;
        self.step_clerk(at, ClerkInput::Call(command.clone()));
        let client = &mut self.clients[at];
        client.operation = Some(self.history.len());
        let (id, number) = (client.clerk.id(), client.clerk.last_number());
        let operation = Operation {
            client: id,
            number,
            command: command.clone(),
            call: self.now,
            returned: None,
            answer: None,
        };
        self.history.push(operation);
        self.count_call();
        self.emit(Event::Called { client: id, number, command });
        self.carry_out_clerk_effects(at);
    }

    pub(super) fn set_client_alarm(&mut self, at: usize) {
        let client = &self.clients[at];
        let due = match client.clerk.timer() {
            Some(ticks) => client.clock.plus(ticks),
            None if client.is_done(self.now) => return,
            None => client.free_from.max(self.now),
        };
        self.wake_client(at, due);
    }

    pub(super) fn wake_client(&mut self, at: usize, due: Tick) {
        let client = &mut self.clients[at];
        if client.alarm.is_none_or(|alarm| due < alarm) {
            client.alarm = Some(due);
            self.schedule(due, Due::Client(at));
        }
    }
}
