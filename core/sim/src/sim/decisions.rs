//! Collects the reasons of servers and Clerks. A world does so only while a step is repeated to
//! explain it, so other runs pay one check for each reason.

use super::message::{Address, Loss, MessageId, Packet};
use kvraft_engine::kv::{Answer, ClerkEffect, KvInput, Reply};
use kvraft_engine::raft::Input;
use kvraft_engine::reason::Reason;
use kvraft_engine::types::{ClientId, RequestNumber};

/// What a server or a client has decided, and why.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Decision {
    /// The server or client that decided. For a lost message, this is its receiver.
    pub party: Address,
    /// The decision with its values.
    pub reason: Reason,
    /// The sender of the message that it is about.
    pub peer: Option<Address>,
    /// The call that it is about. The number is 0 for the opening of a session.
    pub call: Option<(ClientId, RequestNumber)>,
    /// The server that a Clerk asks.
    pub to: Option<Address>,
    /// The message with which a server replies.
    pub reply: Option<MessageId>,
    /// The answer in that reply, or that a Clerk returns.
    pub answer: Option<Answer>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Decisions {
    pub list: Vec<Decision>,
    /// The sender of the message that is being handled.
    pub peer: Option<Address>,
}

impl Decisions {
    #[cold]
    #[inline(never)]
    pub fn add(
        &mut self,
        party: Address,
        request: Option<(ClientId, RequestNumber)>,
        reason: Reason,
    ) {
        // A lease confirms its read at once, and no majority is asked.
        let has_lease =
            matches!(self.list.last(), Some(Decision { reason: Reason::LeaseHeld { .. }, .. }));
        if !(has_lease && matches!(reason, Reason::ReadConfirmed { .. })) {
            let (peer, call) = (self.peer, request.map(|(client, number)| (client, number.call())));
            self.list.push(Decision {
                party,
                reason,
                peer,
                call,
                to: None,
                reply: None,
                answer: None,
            });
        }
    }

    #[cold]
    pub fn begin_input(&mut self, input: &KvInput) {
        self.peer = match input {
            KvInput::Raft(Input::Receive(envelope)) => Some(envelope.from.into()),
            KvInput::Request(request) => Some(request.client.into()),
            KvInput::Raft(_) | KvInput::Compact => None,
        };
    }

    /// Adds a reply to the decision that has led to it. Without a `message` the server has crashed
    /// first, so that decision was never carried out.
    #[cold]
    pub fn add_reply(
        &mut self,
        call: (ClientId, RequestNumber),
        reply: &Reply,
        message: Option<MessageId>,
    ) {
        let is_open = |one: &Decision| one.call == Some(call) && one.reply.is_none();
        // A displaced request gets its reply last, perhaps after the entry of its retry was applied.
        let is_refusal = matches!(reply, Reply::WrongLeader { .. });
        let is_displaced = |one: &Decision| matches!(one.reason, Reason::Displaced { .. });
        let displaced =
            self.list.iter().rposition(|one| is_refusal && is_open(one) && is_displaced(one));
        let Some(at) = displaced.or_else(|| self.list.iter().rposition(is_open)) else { return };
        self.list[at].reply = message;
        if message.is_none() {
            self.list.remove(at);
        } else if let Reply::Executed(answer) = reply {
            self.list[at].answer = Some(answer.clone());
        }
    }

    #[cold]
    pub fn add_of_clerk(
        &mut self,
        call: (ClientId, RequestNumber),
        reason: Reason,
        effect: Option<&ClerkEffect>,
    ) {
        self.add(call.0.into(), Some(call), reason);
        match (self.list.last_mut(), effect) {
            (Some(last), Some(ClerkEffect::Send { to, .. })) => last.to = Some((*to).into()),
            (Some(last), Some(ClerkEffect::Return { answer, .. })) => {
                last.answer.clone_from(answer);
            }
            _ => {}
        }
    }

    /// A message is not handled: it is lost or, without a `loss`, waits for a paused server.
    #[cold]
    pub fn add_unhandled(
        &mut self,
        (from, to): (Address, Address),
        packet: &Packet,
        loss: Option<Loss>,
    ) {
        let request = match (packet, to) {
            (Packet::Request(request), _) => Some((request.client, request.number)),
            (Packet::Reply { number, .. }, Address::Client(client)) => Some((client, *number)),
            _ => None,
        };
        let reason = match loss {
            None => Reason::Queued,
            Some(Loss::Cut) => Reason::LostAtCut,
            Some(Loss::Down) => Reason::LostWhenDown,
            Some(Loss::Chance | Loss::Full | Loss::Hand) => Reason::Lost,
        };
        self.peer = Some(from);
        self.add(to, request, reason);
    }
}
