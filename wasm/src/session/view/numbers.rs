//! The core's ids and counts as plain numbers.

use kvraft_engine::types::{NodeId, RequestNumber};
use kvraft_sim::sim::Address;

pub(super) fn ids(servers: &[NodeId]) -> Vec<u32> {
    servers.iter().map(|server| server.0).collect()
}

pub(crate) fn id(server: Option<NodeId>) -> Option<u32> {
    server.map(|server| server.0)
}

/// A server's id as a positive number, or a client's id as a negative number.
pub(crate) fn party(address: Address) -> f64 {
    match address {
        Address::Server(server) => server.0.into(),
        Address::Client(client) => -f64::from(client.0),
    }
}

/// The number of a request; none for an entry that was in the log at the start, because it has no
/// client.
pub(crate) fn asked(number: RequestNumber) -> Option<u64> {
    Some(number.call().0).filter(|&number| number != u64::MAX)
}

pub(super) fn small(count: usize) -> u32 {
    u32::try_from(count).unwrap_or(u32::MAX)
}
