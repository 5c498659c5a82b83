//! Requests finish (§8; diss. §6.3): in a calm cluster, a call whose Clerk keeps retrying is
//! answered.

use super::breach::Breach;
use super::calm::Look;
use super::property::Property;
use super::report::Report;
use crate::sim::World;
use kvraft_engine::sorted::SortedMap;
use kvraft_engine::types::{ClientId, RequestNumber};

/// Maximum duration of a call, in election timeouts plus rounds of asking all servers.
const PATIENCE: (u64, u64) = (60, 20);

/// History variables: for each client, the call that was reported for taking too long, and the
/// longest wait for a retry in its latest call.
#[derive(Clone, Debug, Default)]
pub(super) struct RequestsFinish {
    told: SortedMap<ClientId, RequestNumber>,
    waits: SortedMap<ClientId, (RequestNumber, u64)>,
}

impl RequestsFinish {
    pub(super) fn look(&mut self, world: &World, look: Look, report: &mut Report) {
        let usual = &world.setup().clerk;
        let servers = u64::from(world.server_count());
        for client in world.clients() {
            let Some(operation) = client.operation().and_then(|at| world.history().get(at)) else {
                continue;
            };
            report.checked(Property::RequestsFinish);
            let wait = client.clerk().timer().unwrap_or_default();
            let (client, number) = (operation.client, operation.number);
            // A client may have been told to wait longer than the setup says.
            let longest = self.waits.get_or_insert(client, (number, wait));
            *longest = (number, wait).max(*longest);
            let round = (usual.retry_after + usual.pause).max(longest.1);
            let patience = PATIENCE
                .0
                .saturating_mul(look.timeout)
                .saturating_add((PATIENCE.1 * servers).saturating_mul(round));
            let since = operation.call.max(look.since);
            let is_overdue = world.now().since(since) > patience;
            if is_overdue && self.told.insert(client, number) != Some(number) {
                report.breach(Breach::Unanswered { client, number, since });
            }
        }
    }
}
