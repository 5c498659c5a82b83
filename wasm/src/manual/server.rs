//! One server.

use super::clock::Clock;
use super::data::{ClientRequest, LogEntry, Members, check_lengths, distinct};
use super::effect::ServerEffect;
use super::message::MessageEnvelope;
use super::options::{self, ServerOptions, stopped};
use super::read::{Wrong, read};
use super::service::ServiceState;
use super::session_rule::SessionRule;
use super::state::{ServerState, role_name};
use crate::convert::{all_in_form, number, to_js};
use crate::error::LabError;
use crate::write::Form;
use kvraft_engine::kv::{KvEffect, KvError, KvInput, KvServer, Op, SessionRuleRefused};
use kvraft_engine::raft::{self, Change, Input, Payload, Write, WriteId};
use kvraft_engine::types::{LogIndex, NodeId, Term};
use serde::Serialize;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

/// A KV server with its Raft server inside.
///
/// Call an input, then `take_effects()`, and carry out the effects in order. Make each write
/// durable and then call `persisted(id)`. Send a message once write `after` is durable, by passing
/// its envelope to `receive` of another server. If messages leave in order, finish the writes before
/// a snapshot without waiting for the snapshot.
///
/// A wrong argument throws a `LabError` that names it, and changes nothing.
#[wasm_bindgen]
#[derive(Debug)]
pub struct Server {
    core: KvServer,
    clock: Clock,
    /// The effects that the caller has not taken yet.
    effects: Vec<KvEffect>,
    /// The last write among the effects that it has taken.
    taken_write: WriteId,
    /// The term on the disk after that write.
    taken_term: Term,
}

/// An entry of a server's log, with its index.
#[derive(Debug, Serialize, Tsify)]
pub struct IndexedEntry {
    index: u64,
    term: u64,
    #[tsify(optional)]
    request: Option<ClientRequest>,
    /// The number of the client's call, for people; 0 for the opening of a session. With a limit on
    /// sessions, `request.number` also names the session.
    #[tsify(optional)]
    call: Option<u64>,
    #[tsify(optional)]
    members: Option<Members>,
    /// The rule that this entry sets. Such an entry has no `request`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    session_rule: Option<SessionRule>,
}

#[wasm_bindgen]
impl Server {
    /// Starts or restarts a server with the content of `durable`. Throws `other-founders` if it first
    /// started with other `servers`, `bad-snapshot` for a snapshot that cannot be decoded, and
    /// `sessions-max-changed` if that option does not fit the log.
    #[wasm_bindgen(constructor)]
    pub fn new(
        #[wasm_bindgen(unchecked_param_type = "AnyBytes<ServerOptions>")] options: &Ts<
            ServerOptions,
        >,
    ) -> Result<Self, JsValue> {
        let core = read::<ServerOptions>(options::WHAT, &options.js_value())?.start()?;
        let (clock, taken_term) = (Clock::default(), core.raft().current_term());
        Ok(Self { core, clock, effects: Vec::new(), taken_write: WriteId(0), taken_term })
    }

    /// Advances its clock by `elapsed` ticks; fractions add up. Its timer may fire. Call it before
    /// any other input when time has passed: a leader that does not know the time may trust a lease
    /// that is over.
    pub fn tick(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "number")] elapsed: JsValue,
    ) -> Result<(), JsValue> {
        let elapsed = self.clock.advance(&elapsed)?;
        self.step(Input::Tick { elapsed });
        self.check_log()
    }

    /// Delivers a message. A well-formed message that makes no sense is ignored, with an event that
    /// says why. If the leader's snapshot cannot be decoded, the server stops for good, and this
    /// throws `bad-snapshot` from then on. After an entry that releases read differently, it throws
    /// `ambiguous-log` in the same way, and so do `tick` and `persisted`.
    pub fn receive(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "AnyBytes<MessageEnvelope>")] envelope: JsValue,
    ) -> Result<(), JsValue> {
        let envelope: MessageEnvelope = read("message", &envelope)?;
        let input = KvInput::Raft(Input::Receive(envelope.into()));
        Ok(self.core.try_step(input, &mut self.effects).map_err(|it| stopped(&it))?)
    }

    /// Delivers a client's request. It is proposed to Raft if this server is leader, and refused
    /// otherwise. A key has at most 1,024 bytes, and a value at most 1 MiB.
    #[wasm_bindgen(skip_typescript)] // declared in typescript.rs
    pub fn propose(&mut self, request: JsValue) -> Result<(), JsValue> {
        let request: Op = read::<ClientRequest>("request", &request)?.into();
        check_lengths(&request.command)?;
        self.core.step(KvInput::Request(request), &mut self.effects);
        Ok(())
    }

    /// Fires its election timer now. A leader has none and does nothing. Unless `production` is
    /// false, the election waits until no leader's lease can rely on this server.
    pub fn election_timeout(&mut self) {
        self.step(Input::ElectionTimeout);
    }

    /// Transfers leadership to `server`, and returns whether that has started. It does not start if
    /// this server is not leader, or if `server` is not another voter.
    pub fn transfer_leadership(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "number")] server: &JsValue,
    ) -> Result<bool, JsValue> {
        let (to, before) = (NodeId(read("server", server)?), self.effects.len());
        self.step(Input::TransferLeadership { to });
        let has_started =
            |it| matches!(it, &KvEffect::RaftEvent(raft::Event::TransferStarted { .. }));
        Ok(self.effects[before..].iter().any(has_started))
    }

    /// Changes the members of the cluster. The effect `change-accepted` says whether the change has
    /// started, and `members()` shows its progress. Start each new server with `servers: []`.
    pub fn change_membership(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "number[] | Uint32Array")] voters: &JsValue,
        #[wasm_bindgen(unchecked_param_type = "number[] | Uint32Array")] learners: &JsValue,
    ) -> Result<(), JsValue> {
        let lists: [Vec<u32>; 2] = [read("voters", voters)?, read("learners", learners)?];
        let mut voters = distinct("members", &lists.concat())?;
        let learners = voters.split_off(lists[0].len());
        self.step(Input::ChangeMembership(Change { voters, learners }));
        Ok(())
    }

    /// Proposes a session rule, and returns false if this server is not leader. Repeat the call until
    /// `session_rule()` returns the rule. Throws
    /// `limit-cannot-end` for a rule without a limit in a cluster that has one.
    pub fn propose_session_rule(&mut self, rule: &Ts<SessionRule>) -> Result<bool, JsValue> {
        let what = "session rule";
        let rule = read::<SessionRule>(what, &rule.js_value())?;
        let rule = rule.checked().map_err(|wrong| wrong.in_argument(what))?;
        match self.core.propose_session_rule(rule, &mut self.effects) {
            Err(refusal @ SessionRuleRefused::LimitCannotEnd) => {
                Err(LabError::said("limit-cannot-end", &refusal).into())
            }
            outcome => Ok(outcome.is_ok()),
        }
    }

    /// The session rule that it has applied; `undefined` if no entry has set one yet.
    pub fn session_rule(&self) -> Result<Option<Ts<SessionRule>>, JsValue> {
        self.core.session_rule().map(|rule| to_js(&rule.into())).transpose()
    }

    /// Takes a snapshot of the applied state, and removes the log up to there. The server also does
    /// that by itself, see the option `max_raft_state`.
    pub fn compact(&mut self) {
        self.core.step(KvInput::Compact, &mut self.effects);
    }

    /// Reports that write `id` and all writes before it are durable.
    pub fn persisted(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "number")] id: JsValue,
    ) -> Result<(), JsValue> {
        let (id, WriteId(last)) = (read("id of the write", &id)?, self.last_write());
        if last < id {
            let wrong = Wrong::because(format!("is {id}, but this server's last write is {last}"));
            return Err(wrong.in_argument("id of the write").into());
        }
        self.step(Input::Persisted(WriteId(id)));
        self.check_log()
    }

    /// The effects of all inputs since the last call, in order.
    #[wasm_bindgen(unchecked_return_type = "ServerEffect[]")]
    pub fn take_effects(&mut self) -> Result<JsValue, JsValue> {
        self.take(Form::Numbers)
    }

    /// The same as `take_effects`, with the bytes of snapshots as `Uint8Array`. That is much faster
    /// for a large store, but JSON cannot hold it.
    #[wasm_bindgen(unchecked_return_type = "Binary<ServerEffect>[]")]
    pub fn take_binary_effects(&mut self) -> Result<JsValue, JsValue> {
        self.take(Form::Binary)
    }

    /// The variables of Figure 2, as they are in its memory now.
    pub fn state(&self) -> Result<Ts<ServerState>, JsValue> {
        to_js(&self.core.raft().into())
    }

    /// The three maps of its service: the store, the sessions and the waiting requests.
    pub fn service(&self) -> Result<Ts<ServiceState>, JsValue> {
        to_js(&(&self.core).into())
    }

    /// Its id.
    pub fn id(&self) -> u32 {
        self.core.raft().id().0
    }

    /// Its role.
    #[wasm_bindgen(
        unchecked_return_type = r#""follower" | "pre-candidate" | "candidate" | "leader""#
    )]
    pub fn role(&self) -> String {
        role_name(self.core.raft().role()).to_owned()
    }

    /// The leader of its term, if it knows one.
    pub fn leader(&self) -> Option<u32> {
        self.core.raft().leader().map(|leader| leader.0)
    }

    /// The members that it uses: those of the last change in its log, which may not be committed yet.
    #[wasm_bindgen(unchecked_return_type = "Required<Members>")]
    pub fn members(&self) -> Result<Ts<Members>, JsValue> {
        to_js(&self.core.raft().membership().into())
    }

    /// Its current term.
    pub fn term(&self) -> f64 {
        number(self.core.raft().current_term().0)
    }

    /// Its commit index.
    pub fn commit_index(&self) -> f64 {
        number(self.core.raft().commit_index().0)
    }

    /// Ticks until its timer fires.
    pub fn timer(&self) -> f64 {
        number(self.core.raft().timer())
    }

    /// The ticks with which that timer began: its election timeout, or a leader's heartbeat interval.
    pub fn timer_length(&self) -> f64 {
        number(self.core.raft().timer_length())
    }

    /// The entries of its log after its snapshot; with `from`, only those from that index on.
    #[wasm_bindgen(unchecked_return_type = "IndexedEntry[]")]
    pub fn log(
        &self,
        #[wasm_bindgen(unchecked_optional_param_type = "number")] from: &JsValue,
    ) -> Result<JsValue, JsValue> {
        let (log, from) = (self.core.raft().log(), read::<Option<u64>>("index", from)?);
        let indexes = log.first_index().0.max(from.unwrap_or(0))..=log.last_index().0;
        let entries = indexes.filter_map(|index| {
            let entry = log.entry(LogIndex(index))?;
            let call =
                if let Payload::Command(it) = &entry.payload { Some(it.call().0) } else { None };
            let LogEntry { term, request, members, session_rule } = entry.into();
            let (request, call) =
                if session_rule.is_some() { (None, None) } else { (request, call) };
            Some(IndexedEntry { index, term, request, call, members, session_rule })
        });
        all_in_form(entries, Form::Numbers)
    }

    /// The keys in its own store, in order. Like `read_local`, this may be stale.
    pub fn keys(&self) -> Vec<String> {
        self.core.store().texts().map(|(key, ..)| key.to_string()).collect()
    }

    /// The value of `key` in its own store, without asking other servers: this may be a stale read.
    pub fn read_local(
        &self,
        #[wasm_bindgen(unchecked_param_type = "string")] key: &JsValue,
    ) -> Result<Option<String>, JsValue> {
        Ok(self.core.store().text(&read::<String>("key", key)?).map(ToString::to_string))
    }
}

impl Server {
    fn step(&mut self, input: Input<Op>) {
        self.core.step(KvInput::Raft(input), &mut self.effects);
    }

    /// A server without peers receives no message, so other inputs must report this error too.
    fn check_log(&self) -> Result<(), JsValue> {
        let error = self.core.error().filter(|it| matches!(it, KvError::AmbiguousEntry { .. }));
        error.map_or(Ok(()), |error| Err(stopped(&error).into()))
    }

    fn take(&mut self, form: Form) -> Result<JsValue, JsValue> {
        let (id, mut term) = (self.core.raft().id(), self.taken_term);
        let warnings =
            self.core.take_warnings().into_iter().map(|it| ServerEffect::warning(id, it));
        let effects = self.effects.iter().map(|effect| {
            if let KvEffect::Persist { write: Write::HardState { current_term, .. }, .. } = effect {
                term = *current_term;
            }
            ServerEffect::of(id, term, effect)
        });
        let taken = all_in_form(effects.chain(warnings), form)?;
        (self.taken_write, self.taken_term) = (self.last_write(), term);
        self.effects.clear();
        Ok(taken)
    }

    /// The last write that it has asked for.
    fn last_write(&self) -> WriteId {
        let id =
            |it: &KvEffect| if let KvEffect::Persist { id, .. } = it { Some(*id) } else { None };
        self.effects.iter().rev().find_map(id).unwrap_or(self.taken_write)
    }
}
