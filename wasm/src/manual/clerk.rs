//! The client's side of the store.

use super::clock::Clock;
use super::data::{ClientRequest, Command, check_lengths, distinct};
use super::read::{Wrong, read, read_effect};
use super::reply::{CallResult, ServerReply};
use crate::convert::{all_in_form, number};
use crate::error::{LabError, code};
use crate::write::Form;
use kvraft_engine::kv::{self, ClerkConfig, ClerkInput, Reply};
use kvraft_engine::types::{ClientId, NodeId, RequestNumber};
use serde::{Deserialize, Serialize};
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

const OPTIONS: &str = "Clerk's options";

/// How a Clerk starts. Times are in ticks.
#[derive(Debug, Deserialize, Tsify)]
pub struct ClerkOptions {
    /// The servers to ask, at least one. The Clerk learns of others from their hints.
    pub servers: Vec<u32>,
    /// The client's id; a random one by default. A Clerk may have the id of an earlier Clerk, but two
    /// must not use one id at the same time.
    #[tsify(optional)]
    pub id: Option<u32>,
    /// Has no effect: every Clerk opens a session.
    #[tsify(optional)]
    pub opens_session: Option<bool>,
    /// How long it waits for a reply before it asks another server; 150 by default.
    #[tsify(optional)]
    pub retry_after: Option<u32>,
    /// How long it waits after all servers have said that they are not leader; 50 by default.
    #[tsify(optional)]
    pub pause: Option<u32>,
    /// After this time, a call returns with the outcome `unknown`. By default a call waits for ever.
    #[tsify(optional)]
    pub give_up_after: Option<u32>,
}

/// An action that a Clerk asks its driver to carry out.
#[derive(Debug, Serialize, Tsify)]
#[serde(tag = "kind", rename_all = "kebab-case")]
pub enum ClerkEffect {
    /// Pass `request` to `propose` of the server `to`. It may be lost on the way.
    Send { to: u32, request: ClientRequest },
    /// The call has ended.
    Return(CallResult),
}

/// A client. It finds the leader and retries, and each of its writes takes effect at most once. Only a
/// `putat` can take effect again, if its key is deleted before a retry.
///
/// Make one `call` at a time. Call `take_effects()` after each input, until the call returns.
#[wasm_bindgen]
#[derive(Debug)]
pub struct Clerk {
    core: kv::Clerk,
    clock: Clock,
    effects: Vec<ClerkEffect>,
}

#[wasm_bindgen]
impl Clerk {
    /// A new client.
    #[wasm_bindgen(constructor)]
    pub fn new(options: &Ts<ClerkOptions>) -> Result<Self, JsValue> {
        let options: ClerkOptions = read(OPTIONS, &options.js_value())?;
        if options.servers.is_empty() {
            let wrong = Wrong::because("must name at least one server".to_owned());
            return Err(wrong.in_field("servers").in_argument(OPTIONS).into());
        }
        let random =
            || getrandom::u32().map_err(|error| LabError::said(code::NO_RANDOMNESS, &error));
        let id = ClientId(options.id.map_or_else(random, Ok)?);
        let default = ClerkConfig::default();
        let config = ClerkConfig {
            retry_after: options.retry_after.map_or(default.retry_after, u64::from),
            pause: options.pause.map_or(default.pause, u64::from),
            give_up_after: options.give_up_after.map(u64::from),
        };
        let servers = distinct(OPTIONS, &options.servers)?;
        let core = kv::Clerk::open(id, &servers, config);
        Ok(Self { core, clock: Clock::default(), effects: Vec::new() })
    }

    /// Starts a call. Throws `call-under-way` if the last one has not returned.
    #[wasm_bindgen(skip_typescript)] // declared in typescript.rs
    pub fn call(&mut self, command: JsValue) -> Result<(), JsValue> {
        let command: kv::Command = read::<Command>("command", &command)?.into();
        check_lengths(&command)?;
        if self.is_busy() {
            let why =
                "A Clerk makes one call at a time. Wait for its return, or use another Clerk.";
            return Err(LabError::said("call-under-way", &why).into());
        }
        self.step(ClerkInput::Call(command));
        Ok(())
    }

    /// Advances its clock by `elapsed` ticks; fractions add up. It may retry, or give up.
    pub fn tick(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "number")] elapsed: JsValue,
    ) -> Result<(), JsValue> {
        let elapsed = self.clock.advance(&elapsed)?;
        self.step(ClerkInput::Tick { elapsed });
        Ok(())
    }

    /// Delivers a server's effect of the kind `reply`. A reply to another client or to an earlier
    /// call is ignored. Throws `client-id-reused` if the reply shows that another Clerk uses its id.
    /// The call still returns, and later calls are in a new session.
    pub fn receive(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "ServerReply")] reply: JsValue,
    ) -> Result<(), JsValue> {
        let given: ServerReply = read_effect("reply", &reply)?;
        let contradicts = || LabError::invalid("reply", &"its fields do not fit its `outcome`");
        let reply = given.reply().ok_or_else(contradicts)?;
        if given.client != self.id() {
            return Ok(());
        }
        let (from, number) = (NodeId(given.from), RequestNumber(given.number));
        let was_known = self.core.is_id_reused();
        self.step(ClerkInput::Reply { from, number, reply });
        if self.core.is_id_reused() && !was_known {
            let why =
                format!("Another Clerk uses the id {}. Leave out the option `id`.", self.id());
            return Err(LabError::said("client-id-reused", &why).into());
        }
        Ok(())
    }

    /// Adds a server to those that it asks. Call it if all that it knows may be switched off.
    pub fn add_server(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "number")] server: &JsValue,
    ) -> Result<(), JsValue> {
        self.core.add_server(NodeId(read("server", server)?));
        Ok(())
    }

    /// The effects of all inputs since the last call, in order.
    #[wasm_bindgen(unchecked_return_type = "ClerkEffect[]")]
    pub fn take_effects(&mut self) -> Result<JsValue, JsValue> {
        all_in_form(self.effects.drain(..), Form::Numbers)
    }

    /// The client's id.
    pub fn id(&self) -> u32 {
        self.core.id().0
    }

    /// Whether a call is under way.
    pub fn is_busy(&self) -> bool {
        self.core.request().is_some()
    }

    /// Ticks until it retries or gives up; undefined if no call is under way.
    pub fn timer(&self) -> Option<f64> {
        self.core.timer().map(number)
    }
}

impl Clerk {
    fn step(&mut self, input: ClerkInput) {
        // A call ends without an answer when its time is over, or at one of these two replies.
        let is_reply = matches!(input, ClerkInput::Reply { .. });
        let is_outdated = matches!(input, ClerkInput::Reply { reply: Reply::Outdated, .. });
        let mut effects = Vec::new();
        self.core.step(input, &mut effects);
        self.effects.extend(effects.into_iter().map(|effect| match effect {
            kv::ClerkEffect::Send { to, request } => {
                ClerkEffect::Send { to: to.0, request: (&request).into() }
            }
            kv::ClerkEffect::Return { answer, .. } => ClerkEffect::Return(match answer {
                Some(answer) => CallResult::of(&Reply::Executed(answer)),
                None if is_outdated => CallResult::of(&Reply::Outdated),
                None if is_reply => CallResult::of(&Reply::NoSession),
                None => CallResult::timeout(),
            }),
        }));
    }
}
