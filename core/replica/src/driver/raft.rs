//! The settings with which the driver runs the core.

use crate::clock::ticks;
use crate::host::Host;
use crate::identity::Identity;
use crate::members::ids;
use crate::options::Options;
use crate::proposal::Logged;
use crate::service::Service;
use crate::wire::ENTRIES_BYTES;
use kvraft_engine::raft::{Config, Durable, Limits, Membership, Server};
use kvraft_engine::rng::Rng;
use std::io;

pub fn start_raft<S: Service>(
    options: &Options,
    identity: &Identity,
    host: &dyn Host<S>,
    durable: Durable<S::Proposal>,
    seed: u64,
) -> io::Result<Server<S::Proposal>> {
    let config = Config {
        election_timeout_min: ticks(options.election_timeout),
        election_timeout_max: ticks(options.election_timeout).saturating_mul(2),
        heartbeat_interval: ticks(options.heartbeat),
        batch_max: 1024,
        coalesce: true,
        // Without leases, nothing but progress depends on a clock.
        lease_drift: None,
        ..Config::production()
    };
    config.validate().map_err(|why| io::Error::new(io::ErrorKind::InvalidInput, why))?;
    let founders = Membership::new(ids(&identity.founders));
    let mut limits = Limits::default();
    (limits.message_bytes, limits.lag_entries) = (Some(ENTRIES_BYTES), usize::MAX);
    // Watchers look for a response in the step of its request.
    limits.driver_reorders = true;
    let raft = Server::new(options.id, founders, config, host.bugs(), durable, Rng::new(seed));
    // The server cannot count its starts itself, because its folder may be damaged or an old copy.
    Ok(raft.with_limits(limits, Logged::size).with_start_id(seed))
}
