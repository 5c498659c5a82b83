//! How the world transports messages, and the actions on single messages.

use super::action::MessageAction;
use super::action_error::ActionError;
use super::event::Event;
use super::link::{Fate, MessageKind};
use super::message::{Address, InFlight, Loss, MessageId, Packet};
use super::network::{client_position, position};
use super::node::Status;
use super::world::{Due, World};
use kvraft_engine::kv::{ClerkInput, KvInput, Op};
use kvraft_engine::raft::{Envelope, Input};
use kvraft_engine::sorted::sort_by_number;
use kvraft_engine::types::NodeId;

impl World {
    /// Sends a message from server to server.
    #[inline(never)]
    pub(super) fn transmit_envelope(&mut self, from: NodeId, envelope: Envelope<Op>) {
        self.transmit_inline(from.into(), envelope.to.into(), Packet::Raft(envelope));
    }

    #[inline(never)]
    pub(super) fn transmit(&mut self, from: Address, to: Address, parcel: Packet) {
        self.transmit_inline(from, to, parcel);
    }

    #[cfg_attr(not(target_family = "wasm"), inline(always))]
    fn transmit_inline(&mut self, from: Address, to: Address, parcel: Packet) {
        let id = self.next_message_id();
        let is_rpc = self.journal.sent(self.now, id, (from, to), &parcel);
        self.rpcs += u64::from(is_rpc);
        let kind = if is_rpc { MessageKind::Request } else { MessageKind::Answer };
        let Fate { delay, loss, copy } = self.network.fate(self.now, (from, to), &parcel, kind);
        // A message that will be lost disappears half way, so that the loss is visible on the page.
        let due = self.now.plus(if loss.is_some() { delay.div_ceil(2) } else { delay });
        let sent = self.now;
        if let Some(delay) = copy {
            self.copy(id, (from, to), &parcel, delay);
        }
        let slot = self.free_slot();
        let place = &mut self.messages[slot];
        let message =
            InFlight { id, from, to, parcel, sent, due, loss, is_copy: false, held: None };
        // The slot is empty. Without a call to drop its content, the message is built in its place.
        std::mem::forget(place.replace(message));
        self.schedule(due, Due::Message { slot, id });
    }

    #[cold]
    fn copy(
        &mut self,
        message: MessageId,
        (from, to): (Address, Address),
        parcel: &Packet,
        delay: u64,
    ) {
        let id = self.next_message_id();
        self.emit(Event::Duplicated { message, copy: id });
        let (sent, due, parcel) = (self.now, self.now.plus(delay), parcel.clone());
        let slot = self.free_slot();
        self.messages[slot] = Some(InFlight {
            id,
            from,
            to,
            parcel,
            sent,
            due,
            loss: None,
            is_copy: true,
            held: None,
        });
        self.schedule(due, Due::Message { slot, id });
    }

    /// An empty slot for a message.
    #[inline]
    fn free_slot(&mut self) -> usize {
        self.free_slots.pop().unwrap_or_else(|| self.new_slot())
    }

    #[cold]
    #[inline(never)]
    fn new_slot(&mut self) -> usize {
        self.messages.push(None);
        self.messages.len() - 1
    }

    fn next_message_id(&mut self) -> MessageId {
        self.last_message.0 += 1;
        self.last_message
    }

    /// The message in this slot arrives or is lost, if it is still the same one and is due now.
    pub(super) fn arrive(&mut self, slot: usize, id: MessageId) {
        let Some(Some(message)) = self.messages.get(slot) else { return };
        if message.id != id || message.due != self.now || message.held.is_some() {
            return;
        }
        match message.loss {
            Some(loss) => self.lose(slot, loss),
            // A link that was cut while the message was on its way also loses it.
            None if self.network.has_cuts() && self.network.is_cut(message.from, message.to) => {
                self.lose(slot, Loss::Cut);
            }
            None => self.deliver(slot),
        }
    }

    #[inline(never)]
    fn lose(&mut self, slot: usize, loss: Loss) {
        let Some(InFlight { id, from, to, ref parcel, .. }) = self.messages[slot] else { return };
        if let Some(decisions) = &mut self.decisions {
            decisions.add_unhandled((from, to), parcel, Some(loss));
        }
        self.messages[slot] = None;
        self.free_slots.push(slot);
        self.emit(Event::Dropped { message: id, from, to, loss });
    }

    fn deliver(&mut self, slot: usize) {
        let Some(InFlight { id, from, to, .. }) = self.messages[slot] else { return };
        if let Address::Server(server) = to {
            let at = position(server);
            match self.nodes[at].status() {
                Status::Crashed => return self.lose(slot, Loss::Down),
                Status::Paused if !self.admit_to_inbox(at) => return self.lose(slot, Loss::Full),
                Status::Up | Status::Paused => {}
            }
        }
        self.free_slots.push(slot);
        self.journal.delivered(self.now, id, from, to);
        let Some(InFlight { parcel, .. }) = self.messages[slot].take() else { return };
        match to {
            Address::Server(server) => self.hand_to_server(position(server), from, parcel),
            Address::Client(client) => self.hand_to_client(client_position(client), from, parcel),
        }
    }

    #[cfg_attr(not(target_family = "wasm"), inline(always))]
    pub(super) fn hand_to_server(&mut self, at: usize, from: Address, parcel: Packet) {
        if self.nodes[at].status == Status::Paused {
            if let Some(decisions) = &mut self.decisions {
                decisions.add_unhandled((from, self.nodes[at].id.into()), &parcel, None);
            }
            return self.nodes[at].inbox.push_back((from, parcel));
        }
        match parcel {
            Packet::Raft(envelope) => {
                self.step_server(at, KvInput::Raft(Input::Receive(envelope)));
            }
            Packet::Request(request) => self.step_server(at, KvInput::Request(request)),
            Packet::Reply { .. } => {}
        }
    }

    #[inline]
    fn hand_to_client(&mut self, at: usize, from: Address, parcel: Packet) {
        if let (Address::Server(from), Packet::Reply { number, reply }) = (from, parcel) {
            self.step_client(at, ClerkInput::Reply { from, number, reply });
        }
    }
}

/// Actions on single messages.
impl World {
    pub(super) fn handle_message(
        &mut self,
        message: MessageId,
        deed: MessageAction,
    ) -> Result<(), ActionError> {
        let slot = self.slot_of(message)?;
        match deed {
            MessageAction::Hold => self.hold(slot, message),
            MessageAction::Release => self.release(slot, message),
            MessageAction::Copy => {
                if let Some(original) = self.messages[slot].clone() {
                    let delay = self.network.delay_of(original.from, original.to);
                    self.copy(message, (original.from, original.to), &original.parcel, delay);
                }
                Ok(())
            }
            MessageAction::Deliver => {
                self.deliver(slot);
                Ok(())
            }
            MessageAction::Drop => {
                self.lose(slot, Loss::Hand);
                Ok(())
            }
        }
    }

    fn hold(&mut self, slot: usize, message: MessageId) -> Result<(), ActionError> {
        let now = self.now;
        match &mut self.messages[slot] {
            Some(one) if one.held.is_none() => {
                one.held = Some(now);
                let (from, to) = (one.from, one.to);
                self.emit(Event::Held { message, from, to });
                Ok(())
            }
            Some(_) | None => Err(ActionError::AlreadyHeld(message)),
        }
    }

    fn release(&mut self, slot: usize, message: MessageId) -> Result<(), ActionError> {
        let now = self.now;
        let Some(one) = &mut self.messages[slot] else {
            return Err(ActionError::NotHeld(message));
        };
        let since = one.held.take().ok_or(ActionError::NotHeld(message))?;
        let stood = now.since(since);
        one.sent = one.sent.plus(stood);
        one.due = one.due.plus(stood);
        let (from, to, due) = (one.from, one.to, one.due);
        self.emit(Event::Released { message, from, to });
        self.schedule(due, Due::Message { slot, id: message });
        Ok(())
    }

    /// Releases all held messages.
    pub(super) fn release_all(&mut self) {
        let held = self.messages.iter().enumerate().filter_map(|(slot, one)| {
            let one = one.as_ref().filter(|one| one.held.is_some())?;
            Some((one.id, slot))
        });
        let mut held: Vec<(MessageId, usize)> = held.collect();
        sort_by_number(&mut held, |(message, _)| message.0);
        for (message, slot) in held {
            // This cannot fail, because the message is held.
            let _ = self.release(slot, message);
        }
    }

    fn slot_of(&self, message: MessageId) -> Result<usize, ActionError> {
        let sent = self.last_message.0;
        if !(1..=sent).contains(&message.0) {
            return Err(ActionError::NoSuchMessage { message, sent });
        }
        let is_it = |one: &Option<InFlight>| one.as_ref().is_some_and(|one| one.id == message);
        self.messages.iter().position(is_it).ok_or(ActionError::NotOnItsWay(message))
    }
}
