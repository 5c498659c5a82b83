//! Why servers and Clerks have acted: in one step, or on the way of one call.

use crate::convert::list;
use crate::session::Session;
use crate::session::argument::Number;
use crate::session::view::{AnswerView, asked, party};
use kvraft_engine::types::{ClientId, RequestNumber};
use kvraft_sim::sim::Decision;
use serde::Serialize;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

/// A decision of a server or a Clerk. A client is negative: C2 is -2. 0 means none.
#[derive(Debug, Serialize, Tsify)]
pub struct DecisionView {
    /// The code of the reason, such as `old-request`, and the names of its `values`, with spaces
    /// between them. New codes and names may be added.
    shape: &'static str,
    values: Vec<u64>,
    /// The server or client that decided. For a lost message, this is its receiver.
    party: f64,
    /// The sender of the message that it is about.
    peer: f64,
    /// The server that a Clerk asks.
    to: f64,
    /// The call that it is about. The opening of a session has the number 0.
    client: u32,
    number: u64,
    /// The id of the message with which a server replies.
    reply: u64,
    /// The answer in that reply, or that a Clerk returns.
    answer: Option<AnswerView>,
    /// For a station: the tick of its step, and the numbers of events before and after that step.
    step: Option<[u64; 3]>,
}

#[wasm_bindgen]
impl Session {
    /// The decisions in the step that has the event at this position. With `is_correct`, those that
    /// servers without bugs would have made in the same state.
    #[wasm_bindgen(unchecked_return_type = "ExactDecision[]")]
    pub fn decisions(
        &self,
        event: &Number,
        is_correct: Option<bool>,
    ) -> Result<Vec<Ts<DecisionView>>, JsValue> {
        let event = event.position("event")?;
        let is_correct = is_correct.unwrap_or(false);
        list(self.core.decisions(event, is_correct).iter().map(|one| view(one, None)))
    }

    /// The decisions about one call, from its start to its return. Those in the future, at most
    /// about 200, are what happens unless somebody acts. `with_followers` adds the decisions in which
    /// a follower appends, writes or executes the call's entry, and in which the leader counts that
    /// copy. These may go on after the return.
    #[wasm_bindgen(unchecked_return_type = "ExactDecision[]")]
    pub fn stations(
        &self,
        client: &Number,
        number: &Number,
        with_followers: Option<bool>,
    ) -> Result<Vec<Ts<DecisionView>>, JsValue> {
        let client = ClientId(client.whole("client")?);
        let number = RequestNumber(number.amount("number")?);
        let stations = if with_followers.unwrap_or(false) {
            self.core.stations_with_followers(client, number)
        } else {
            self.core.stations(client, number)
        };
        list(
            stations.iter().map(|one| {
                view(&one.decision, Some([one.after.tick.0, one.before, one.after.events]))
            }),
        )
    }
}

fn view(decision: &Decision, step: Option<[u64; 3]>) -> DecisionView {
    let mut values = Vec::new();
    DecisionView {
        shape: decision.reason.read(&mut |value| values.push(value)),
        values,
        party: party(decision.party),
        peer: decision.peer.map_or(0.0, party),
        to: decision.to.map_or(0.0, party),
        client: decision.call.map_or(0, |(client, _)| client.0),
        number: decision.call.and_then(|(_, number)| asked(number)).unwrap_or(0),
        reply: decision.reply.map_or(0, |message| message.0),
        answer: decision.answer.as_ref().map(AnswerView::from),
        step,
    }
}
