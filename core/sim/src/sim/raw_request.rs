//! The actions of a client without a Clerk. With `request` it chooses its request number, and with
//! `propose` its command.
//!
//! Such a client may break every rule for numbers, so it is in no history, and gets no reply. It
//! writes the empty key, which no other client can use.

use super::action::RawRequest;
use super::action_error::{ActionError, quantity};
use super::node::Status;
use super::setup::CLIENTS_MAX;
use super::world::World;
use kvraft_engine::kv::{Command, KvInput, Request, Text, VALUE_MAX};
use kvraft_engine::types::{ClientId, NodeId, RequestNumber};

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

    pub(super) fn propose(&mut self, server: NodeId, command: &Text) -> Result<(), ActionError> {
        let at = self.server_at(server)?;
        let node = &self.nodes[at];
        if command.len() > VALUE_MAX {
            return Err(ActionError::ValueTooLong { bytes: command.len() });
        }
        if node.status != Status::Up {
            return Err(ActionError::NotRunning(server));
        }
        if !node.raft().is_leader() {
            return Err(ActionError::NotLeading(server));
        }
        // The numbers ascend in each log, so no command is taken for a duplicate.
        self.last_proposal += 1;
        let number = RequestNumber(self.last_proposal);
        let command = Command::Put { key: "".into(), value: command.clone() };
        let request = Request { client: ClientId(LAST_RAW_CLIENT), number, command };
        self.step_server(at, KvInput::Request(request.into()));
        Ok(())
    }
}
