//! The action `request`: a client without a Clerk sends a request with a number of its own choice.
//!
//! Such a client may break every rule for numbers, so it is in no history, and gets no reply. It
//! writes the empty key, which no other client can use.

use super::action::RawRequest;
use super::action_error::{ActionError, quantity};
use super::node::Status;
use super::setup::CLIENTS_MAX;
use super::world::World;
use kvraft_engine::kv::{Command, KvInput, Request};
use kvraft_engine::types::ClientId;

/// The lowest id of a client without a Clerk.
pub(crate) const FIRST_RAW_CLIENT: u32 = CLIENTS_MAX + 1;
const LAST_RAW_CLIENT: u32 = 999;

/// Whether the requests of this client come from a Clerk of the world.
#[inline]
pub(crate) fn has_clerk(client: ClientId) -> bool {
    client.0 < FIRST_RAW_CLIENT
}

impl World {
    pub(super) fn deliver_raw_request(&mut self, raw: RawRequest) -> Result<(), ActionError> {
        let RawRequest { server, client, number, is_opening } = raw;
        let at = self.server_at(server)?;
        let (what, value) = (quantity::RAW_CLIENT, client.0.into());
        if has_clerk(client) {
            return Err(ActionError::TooSmall { what, value, min: FIRST_RAW_CLIENT.into() });
        }
        if client.0 > LAST_RAW_CLIENT {
            return Err(ActionError::OutOfRange { what, value, max: LAST_RAW_CLIENT.into() });
        }
        if self.nodes[at].status != Status::Up {
            return Err(ActionError::NotRunning(server));
        }
        let put = || Command::Put { key: "".into(), value: number.0.to_string().into() };
        let command = if is_opening { Command::OpenSession } else { put() };
        self.step_server(at, KvInput::Request(Request { client, number, command }.into()));
        Ok(())
    }
}
