//! What a seed does about sessions, from version 4 on. `play/sessions.rs` carries it out.

use super::cluster::Cluster;
use super::scale::Scale;
use kvraft_engine::kv::SessionRule;
use kvraft_engine::rng::Rng;

/// What happens to the way in which the cluster keeps sessions.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum SessionChange {
    /// `sessions_max` is set on all servers or on none, at every start.
    #[default]
    None,
    /// Once, while no call is under way, all servers restart with `sessions_max` switched on or off.
    Option,
    /// The new cluster gets this rule. Later its leaders propose others.
    FirstRule(SessionRule),
    /// The cluster begins without a rule. Later its leaders propose rules.
    LaterRule,
}

#[derive(Clone, Copy, Debug, Default)]
pub struct SessionPlan {
    pub change: SessionChange,
    /// The mean ticks between the requests of clients with arbitrary numbers; none without those.
    pub raw_interval: Option<u64>,
}

impl SessionPlan {
    pub fn draw(cluster: &Cluster, rng: &mut Rng) -> Self {
        let change = match rng.below(10) {
            0..2 => SessionChange::None,
            2..4 => SessionChange::Option,
            4..7 => SessionChange::FirstRule(draw_rule(cluster, rng)),
            _ => SessionChange::LaterRule,
        };
        // A change of the option needs clients that keep the rules.
        let has_raw_clients = change != SessionChange::Option && rng.chance(500);
        let raw_interval = has_raw_clients.then(|| rng.scale(cluster.hop, 8 * cluster.timeout));
        Self { change, raw_interval }
    }

    /// From version 5 on, each cluster begins with a rule, as a program's does.
    pub fn draw_with_rule(cluster: &Cluster, rng: &mut Rng) -> Self {
        let is_default = rng.chance(300);
        let rule = if is_default { SessionRule::DEFAULT } else { draw_rule(cluster, rng) };
        let raw_interval = rng.chance(400).then(|| rng.scale(cluster.hop, 8 * cluster.timeout));
        Self { change: SessionChange::FirstRule(rule), raw_interval }
    }
}

pub fn draw_rule(cluster: &Cluster, rng: &mut Rng) -> SessionRule {
    SessionRule::from_number(if rng.chance(400) {
        0
    } else {
        rng.scale32(1, cluster.clients.into())
    })
}
