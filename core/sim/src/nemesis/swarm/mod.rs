//! The plan and the state of a run of version 2. `play` carries the plan out.
//!
//! A seed first draws its own distributions, each on a logarithmic `scale`: a `cluster` with its
//! options, and a `plan` with a few kinds of faults, their rates and their durations. So one seed
//! has a restart every few ms, and another has one partition that lasts for seconds. A fault may
//! also follow an event, its `cue`.
//!
//! `watch` sees every event. It counts the `situations`, and checks the engine's `contract` with a
//! driver, which no judge covers.

pub mod scale;

pub mod cluster;

pub mod situations;

pub mod cue;

pub mod plan;

pub mod sessions;

pub mod rule;

pub mod reads;

pub mod calls;

pub mod contract;

pub mod watch;

use crate::session::Session;
use crate::sim::{Action, ActionError};
use cluster::Cluster;
use kvraft_engine::raft::Membership;
use kvraft_engine::types::{NodeId, Tick};
use plan::{Plan, Source};
use sessions::SessionPlan;
use situations::Situations;
use watch::{Held, Watch};

/// The state of a run of version 2.
#[derive(Clone, Debug)]
pub struct Swarm {
    pub cluster: Cluster,
    pub plan: Plan,
    pub sessions: SessionPlan,
    pub watch: Watch,
    /// What is to be done at which tick. The last one is the next.
    pub agenda: Vec<(Tick, Task)>,
    /// The voters of the last change of members that a leader has accepted.
    pub target: Option<Membership>,
    /// The entries that each client may need under load until one of its calls is answered.
    pub entries_per_client: u64,
}

/// Something that is to be done at a later tick.
#[derive(Clone, Debug)]
pub enum Task {
    /// The next fault of the source at this position in the plan.
    Recur(usize),
    /// A fault that follows an event.
    Strike(Source, NodeId),
    /// The end of a fault.
    Act(Action),
    Restart(NodeId),
    /// From now on, a held message arrives as soon as it can be mistaken for a later one.
    AwaitNext(Held),
    /// The next requests of a client with arbitrary numbers.
    RawRequests,
    /// The clients stop, so that `sessions_max` can change.
    StopClients,
    /// The leader proposes a session rule.
    ProposeRule,
}

impl Swarm {
    pub fn situations(&self) -> &Situations {
        self.watch.situations()
    }

    /// Lets `ticks` pass, and reacts to no event.
    pub fn pass(&mut self, session: &mut Session, ticks: u64) {
        let watch = &mut self.watch;
        session.advance_observed(session.world().now().plus(ticks), |world| {
            watch.observe(world, world.events());
            !watch::has_run_away(world)
        });
        watch.cued.clear();
        watch.look(session.world());
    }

    pub fn act(&mut self, session: &mut Session, action: Action) -> Result<(), ActionError> {
        if let Action::AskAgain { client, .. } = action {
            self.watch.redirected(client);
        }
        session.act_observed(action, &mut |world, events| self.watch.observe(world, events))?;
        Ok(())
    }
}
