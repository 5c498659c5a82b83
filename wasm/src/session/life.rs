//! The history of an entry, and the content, cause and effects of a message, for the inspector.

use crate::convert::{list, number};
use crate::session::Session;
use crate::session::argument::{Number, position_or_zero, saturated};
use crate::session::event::{self, EventView};
use crate::session::view::{VALUE_SHOWN, beginning, command};
use kvraft_engine::kv::Op;
use kvraft_engine::raft::{Entry, Envelope, Message, Payload, without_start_id};
use kvraft_engine::types::{EntryId, LogIndex, Term, Tick};
use kvraft_sim::session::{EntryStage, Life as Core, Story};
use kvraft_sim::sim::{MessageId, Packet};
use std::fmt::Display;
use tsify::Ts;
use wasm_bindgen::prelude::*;

/// The maximum number of entries that are listed for a message.
const ENTRIES_SHOWN: usize = 20;

/// The life of an entry, which is read piece by piece.
#[wasm_bindgen]
#[derive(Debug)]
pub struct Life(Core);

#[wasm_bindgen]
impl Life {
    /// Reads about this many further events, up to the current moment of the session. Returns
    /// whether there are new moments.
    pub fn read(&mut self, session: &Session, events: &Number) -> Result<bool, JsValue> {
        let events = events.amount("events")?;
        Ok(self.0.read(&session.core, events))
    }

    /// The moments in the life of the entry from position `since` on, oldest first, with five
    /// numbers for each: the tick; the position of the step's first event; the server; 0 held, 1
    /// durable, 2 known to be committed, 3 applied, 4 compacted, 5 lost; the message that brought
    /// the entry, 0 none.
    pub fn moments(&self, since: Option<Number>) -> Result<Vec<f64>, JsValue> {
        let since = saturated(position_or_zero(since, "since")?);
        let new = self.0.moments().iter().skip(since);
        let words = new.flat_map(|moment| {
            let turn = match moment.turn {
                EntryStage::Held => 0.0,
                EntryStage::Durable => 1.0,
                EntryStage::Known => 2.0,
                EntryStage::Applied => 3.0,
                EntryStage::Compacted => 4.0,
                EntryStage::Lost => 5.0,
            };
            let message = moment.message.map_or(0, |message| message.0);
            let server = f64::from(moment.server.0);
            [number(moment.tick.0), number(moment.event), server, turn, number(message)]
        });
        Ok(words.collect())
    }
}

#[wasm_bindgen]
impl Session {
    /// The life of the entry with this index and term; none if the past can no longer be reached.
    pub fn life(&self, index: &Number, term: &Number) -> Result<Option<Life>, JsValue> {
        let index = index.position("index")?;
        let term = term.amount("term")?;
        let entry = EntryId { index: LogIndex(index), term: Term(term) };
        Ok(self.core.life(entry).map(Life))
    }

    /// Every field of a message on its way, names and values alternately, with the names of the
    /// paper; entries are called `entry`. Empty once the message has arrived.
    pub fn fields(&self, message: &Number) -> Result<Vec<String>, JsValue> {
        let message = message.amount("message")?;
        let id = MessageId(message);
        let found = self.core.world().messages().find(|each| each.id == id);
        let mut out = Vec::new();
        if let Some(each) = found {
            tell(&mut out, &each.parcel);
            push(&mut out, "bytes", &each.parcel.size());
        }
        Ok(out)
    }

    /// The index and the term of an entry in a message on its way. `position` counts the message's
    /// entries from 0. Empty if there is no such entry.
    pub fn carried_entry(&self, message: &Number, position: &Number) -> Result<Vec<f64>, JsValue> {
        let message = message.amount("message")?;
        let position = position.item("position")?;
        let id = MessageId(message);
        let found = self.core.world().messages().find(|each| each.id == id);
        let Some(Packet::Raft(Envelope {
            message: Message::AppendEntries { prev, entries, .. },
            ..
        })) = found.map(|each| &each.parcel)
        else {
            return Ok(Vec::new());
        };
        let index = prev.index.next().plus(position).0;
        let entry = entries.get(position);
        Ok(entry.map_or_else(Vec::new, |entry| vec![number(index), number(entry.term.0)]))
    }

    /// The events that caused the message sent at tick `sent`, oldest first, then its arrival or
    /// loss, if the branch has been seen that far, and the immediate consequences. None if the past
    /// can no longer be reached.
    #[wasm_bindgen(unchecked_return_type = "ExactEvent[] | undefined")]
    pub fn story(
        &self,
        message: &Number,
        sent: &Number,
    ) -> Result<Option<Vec<Ts<EventView>>>, JsValue> {
        let message = message.amount("message")?;
        let sent = sent.position("sent")?;
        let story = self.core.story(MessageId(message), Tick(sent));
        let Some(Story { cause, effects }) = story else { return Ok(None) };
        let events = cause.iter().chain(&effects);
        list(events.map(|(at, happened)| event::event(*at, happened))).map(Some)
    }
}

fn push(out: &mut Vec<String>, name: &str, value: &dyn Display) {
    out.push(name.to_owned());
    out.push(beginning(&value, VALUE_SHOWN));
}

fn tell(out: &mut Vec<String>, parcel: &Packet) {
    match parcel {
        Packet::Raft(Envelope { term, message, .. }) => {
            push(out, "term", &term.0);
            raft(out, message);
        }
        Packet::Request(request) => {
            push(out, "clientId", &request.client);
            push(out, "requestNumber", &request.call().0);
            push(out, "command", &command(&request.command));
        }
        Packet::Reply { number, reply } => {
            push(out, "requestNumber", &number.call().0);
            push(out, "reply", reply);
        }
    }
}

fn raft(out: &mut Vec<String>, message: &Message<Op>) {
    let id = |out: &mut Vec<String>, names: [&str; 2], id: EntryId| {
        push(out, names[0], &id.index.0);
        push(out, names[1], &id.term.0);
    };
    match message {
        Message::RequestVote { last, .. } => id(out, ["lastLogIndex", "lastLogTerm"], *last),
        Message::RequestVoteResponse { granted } => push(out, "voteGranted", granted),
        Message::RequestPreVote { last, round } => {
            id(out, ["lastLogIndex", "lastLogTerm"], *last);
            push(out, "round", &without_start_id(*round));
        }
        Message::RequestPreVoteResponse { round, granted } => {
            push(out, "voteGranted", granted);
            push(out, "round", &without_start_id(*round));
        }
        Message::TimeoutNow => {}
        Message::AppendEntries { prev, entries, leader_commit, round } => {
            id(out, ["prevLogIndex", "prevLogTerm"], *prev);
            push(out, "leaderCommit", &leader_commit.0);
            push(out, "round", round);
            push(out, "entries", &entries.len());
            let indexes = prev.index.0 + 1..;
            for (index, entry) in indexes.zip(entries.iter()).take(ENTRIES_SHOWN) {
                push(out, "entry", &format_args!("{index}@{} {}", entry.term.0, content(entry)));
            }
        }
        Message::AppendEntriesResponse { outcome, round } => {
            push(out, "success", &outcome.is_ok());
            match outcome {
                Ok(matched) => push(out, "matchIndex", &matched.0),
                Err(mismatch) => {
                    push(out, "prevLogIndex", &mismatch.prev_index.0);
                    push(out, "conflictIndex", &mismatch.conflict.index.0);
                    if let Some(term) = mismatch.conflict.term {
                        push(out, "conflictTerm", &term.0);
                    }
                }
            }
            push(out, "round", round);
        }
        Message::InstallSnapshot { last, offset, chunk, done, membership } => {
            id(out, ["lastIncludedIndex", "lastIncludedTerm"], *last);
            push(out, "members", membership);
            push(out, "offset", offset);
            push(out, "data", &chunk.len());
            push(out, "done", done);
        }
        Message::InstallSnapshotResponse { last, next_offset } => {
            id(out, ["lastIncludedIndex", "lastIncludedTerm"], *last);
            push(out, "nextOffset", next_offset);
        }
        Message::ReadIndex { id } => push(out, "read", &without_start_id(id.0)),
        Message::ReadIndexResponse { id, index } => {
            push(out, "read", &without_start_id(id.0));
            push(out, "readIndex", &index.0);
        }
    }
}

fn content(entry: &Entry<Op>) -> String {
    match &entry.payload {
        Payload::Noop => "no-op".to_owned(),
        Payload::Membership(membership) => format!("members {membership}"),
        Payload::Command(request) => command(&request.command),
    }
}
