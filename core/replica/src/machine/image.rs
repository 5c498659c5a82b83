//! The state as bytes, for snapshots and backups. It has two [`sections`]: the state, and the
//! checksums of the sessions' commands. A file of format 3 has only the first. The service may add
//! further sections.

use super::Machine;
use crate::codec::{invalid, put, to_bytes};
use crate::members::Member;
use crate::reader::Reader;
use crate::sections;
use crate::service::{self, Data, Encoder, Extent, Purpose, Service};
use crate::sessions::Sessions;
use kvraft_engine::types::NodeId;
use std::collections::{BTreeMap, BTreeSet};
use std::io;

const STATE: [u8; 8] = *b"KVSNAP-3";
const COMMANDS: [u8; 8] = *b"KVCMDS-4";

/// The beginning of the state: that of the store, or that of another service, whose name follows.
/// Then come sessions, addresses and removed servers, and the service's data.
const UNNAMED: &[u8] = b"KV3";
const NAMED: &[u8] = b"SM1";

/// The state of one moment.
pub struct Image<S: Service> {
    data: Encoder,
    sessions: Sessions<S::Done>,
    addresses: BTreeMap<NodeId, Member>,
    removed: BTreeSet<NodeId>,
}

impl<S: Service> Image<S> {
    /// Its bytes, part by part.
    pub fn encode(
        self,
        purpose: Purpose,
    ) -> io::Result<impl Iterator<Item = Vec<u8>> + Send + use<S>> {
        let (parts, own) = (self.data)(purpose)?;
        let commands = sections::to_bytes(COMMANDS, to_bytes(&self.sessions.commands));
        let mut head =
            if S::NAME.is_empty() { UNNAMED.into() } else { [NAMED, &to_bytes(&S::NAME)].concat() };
        put(&mut head, &(self.sessions, self.addresses, self.removed));
        Ok(sections::encode(STATE, std::iter::once(head).chain(parts)).chain([commands]).chain(own))
    }
}

impl<S: Service> Machine<S> {
    pub fn image(&self) -> Image<S> {
        Image {
            data: self.data.encoder(),
            sessions: self.sessions.clone(),
            addresses: self.addresses.clone(),
            removed: self.removed.clone(),
        }
    }

    /// Takes the rest of a file.
    pub fn decode(
        members: Vec<NodeId>,
        reader: &mut Reader<'_>,
        extent: Extent,
    ) -> io::Result<Self> {
        let mut machine =
            sections::decode(reader, STATE, |it| Self::decode_state(members, it, extent))?;
        machine.sessions.recount();
        if !reader.is_at_end()? {
            machine.sessions.commands = sections::decode(reader, COMMANDS, Reader::value)?;
        }
        machine.data.decode_later(reader, extent)?;
        if reader.is_at_end()? { Ok(machine) } else { Err(invalid("it is too long")) }
    }

    fn decode_state(
        members: Vec<NodeId>,
        reader: &mut Reader<'_>,
        extent: Extent,
    ) -> io::Result<Self> {
        if ![UNNAMED, NAMED].contains(&reader.peek(NAMED.len())?) {
            let length = reader.peek(usize::MAX)?.len().saturating_sub(sections::END);
            return Self::decode_format2(members, reader.take(length)?);
        }
        let name = if reader.take(NAMED.len())? == NAMED { reader.value()? } else { String::new() };
        if name != S::NAME {
            let (found, own) = (service::spell(&name), service::spell(S::NAME));
            return Err(invalid(format!("it belongs to {found}, not to {own}")));
        }
        let (sessions, addresses, removed) = reader.value()?;
        Ok(Self { data: S::Data::decode(reader, extent)?, sessions, members, addresses, removed })
    }

    pub fn decode_format2(members: Vec<NodeId>, bytes: &[u8]) -> io::Result<Self> {
        S::Data::decode_format2(bytes).map(|(data, sessions)| Self::of(data, sessions, members))
    }
}
