//! How the world transports messages, and the actions on single messages.

use super::action::MessageAction;
use super::action_error::ActionError;
use super::event::Event;
use super::link::{Fate, MessageKind};
use super::message::{Address, InFlight, Loss, MessageId, Packet};
use super::network::{client_position, position};
use super::node::Status;
use super::world::{Due, World};
use crate::kv::{ClerkInput, KvInput};
use crate::raft::Input;
use crate::sorted::sort_by_number;

impl World {
    pub(super) fn transmit(&mut self, from: Address, to: Address, parcel: Packet) {
        let summary = parcel.summary();
        self.counts.rpcs += u64::from(summary.is_rpc());
        let kind = if summary.is_rpc() { MessageKind::Request } else { MessageKind::Answer };
        let Fate { delay, loss, copy } = self.network.fate(self.now, (from, to), &parcel, kind);
        let id = self.next_message_id();
        self.emit(Event::Sent { message: id, from, to, summary });
        // A message that will be lost disappears half way, so that the loss is visible on the page.
        let due = self.now.plus(if loss.is_some() { delay.div_ceil(2) } else { delay });
        let sent = self.now;
        let message =
            InFlight { id, from, to, parcel, sent, due, loss, is_copy: false, held: None };
        if let Some(delay) = copy {
            self.copy(&message, delay);
        }
        self.put_on_wire(message);
    }

    fn copy(&mut self, message: &InFlight, delay: u64) {
        let copy = self.next_message_id();
        self.emit(Event::Duplicated { message: message.id, copy });
        let (sent, due) = (self.now, self.now.plus(delay));
        let message = InFlight { id: copy, sent, due, is_copy: true, ..message.clone() };
        self.put_on_wire(message);
    }

    fn put_on_wire(&mut self, message: InFlight) {
        let (id, due) = (message.id, message.due);
        let slot = if let Some(slot) = self.free_slots.pop() {
            self.messages[slot] = Some(message);
            slot
        } else {
            self.messages.push(Some(message));
            self.messages.len() - 1
        };
        self.schedule(due, Due::Message { slot, id });
    }

    fn next_message_id(&mut self) -> MessageId {
        self.last_message.0 += 1;
        self.last_message
    }

    /// The message in this slot arrives or is lost, if it is still the same one and is due now.
    pub(super) fn arrive(&mut self, slot: usize, id: MessageId) {
        let Some(place @ Some(_)) = self.messages.get_mut(slot) else { return };
        let is_due = |one: &mut InFlight| one.id == id && one.due == self.now && one.held.is_none();
        let Some(message) = place.take_if(is_due) else { return };
        self.free_slots.push(slot);
        let InFlight { from, to, loss, .. } = message;
        // A link that was cut while the message was on its way also loses it.
        let cut = self.network.is_cut(from, to).then_some(Loss::Cut);
        match loss.or(cut) {
            Some(loss) => self.emit(Event::Dropped { message: id, from, to, loss }),
            None => self.deliver(message),
        }
    }

    fn deliver(&mut self, message: InFlight) {
        let InFlight { id, from, to, parcel, .. } = message;
        match to {
            Address::Server(server) if self.nodes[position(server)].status == Status::Crashed => {
                self.emit(Event::Dropped { message: id, from, to, loss: Loss::Down });
            }
            Address::Server(server) => {
                self.emit(Event::Delivered { message: id, from, to });
                self.hand_to_server(position(server), from, parcel);
            }
            Address::Client(client) => {
                self.emit(Event::Delivered { message: id, from, to });
                self.hand_to_client(client_position(client), from, parcel);
            }
        }
    }

    pub(super) fn hand_to_server(&mut self, at: usize, from: Address, parcel: Packet) {
        if self.nodes[at].status == Status::Paused {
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
                    self.copy(&InFlight { loss: None, held: None, ..original }, delay);
                }
                Ok(())
            }
            MessageAction::Deliver | MessageAction::Drop => {
                self.free_slots.push(slot);
                match (self.messages[slot].take(), deed == MessageAction::Drop) {
                    (Some(InFlight { from, to, .. }), true) => {
                        self.emit(Event::Dropped { message, from, to, loss: Loss::Hand });
                    }
                    (Some(taken), false) => self.deliver(taken),
                    (None, _) => {}
                }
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
