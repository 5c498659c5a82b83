//! Plays a seed of version 2, by the plan that `swarm` draws.
//!
//! Faults come at random times (`faults`), and after events (`triggers`). For example, a seed may
//! restart the receiver of each InstallSnapshotResponse while that message travels. Then the faults
//! end, some servers stay away for good, and the others must make progress under `load`.
//! At last, the `features` that the options promise must work, and a snapshot with `damage` must be
//! refused. Some seeds end with a fault that only a healthy cluster must survive (`growth`).

mod faults;

mod triggers;

mod sessions;

mod operator;

mod growth;

pub mod load;

pub mod features;

pub mod damage;

use super::seed::{Seed, Version};
use super::swarm::Swarm;
use super::swarm::cluster::Cluster;
use super::swarm::plan::Plan;
use super::swarm::sessions::{SessionChange, SessionPlan};
use super::swarm::watch::{Watch, has_run_away};
use super::{Finding, Nemesis};
use crate::session::Session;
use kvraft_engine::raft::{BugSet, Revision};
use kvraft_engine::rng::Rng;

/// The random streams, by purpose. The world and version 1 have the lower ones.
const CLUSTER_STREAM: u64 = 11;
const PLAN_STREAM: u64 = 12;
const FAULTS_STREAM: u64 = 13;
const DAMAGE_STREAM: u64 = 14;
const SESSIONS_STREAM: u64 = 15;
const PROGRAM_STREAM: u64 = 16;
/// With this stream, the seeds that `tests/search.rs` keeps have the Clerks with which they failed.
const CLERKS_STREAM: u64 = 42;

/// Time for about a hundred calls of a client, which may lose its session again and again.
const ENTRIES_PER_CLIENT: u64 = 4000;

impl Nemesis {
    /// The cluster of a seed of version 2 or later.
    pub(super) fn swarm(Seed { version, number: seed }: Seed, bugs: BugSet) -> Self {
        let root = Rng::new(seed);
        let (mut cluster, mut setup) = Cluster::draw(seed, bugs, &mut root.fork(CLUSTER_STREAM));
        cluster.usual.has_start_id |= matches!(version, Version::V3 | Version::V4);
        let mut sessions = SessionPlan::default();
        if version >= Version::V5 {
            cluster.start_as_programs(&mut setup, &mut root.fork(PROGRAM_STREAM));
            sessions = SessionPlan::draw_with_rule(&cluster, &mut root.fork(SESSIONS_STREAM));
        } else if version == Version::V4 {
            cluster.usual.limits.revision = Revision::R2;
            // Clients may be upgraded long after their servers.
            if root.fork(CLERKS_STREAM).chance(500) {
                setup.revision_of_clerks = Revision::R2;
            }
            sessions = SessionPlan::draw(&cluster, &mut root.fork(SESSIONS_STREAM));
        }
        if let SessionChange::FirstRule(rule) = sessions.change {
            cluster.usual.first_rule = Some(rule);
        }
        let plan = Plan::draw(&cluster, &setup, &mut root.fork(PLAN_STREAM));
        let mut watch = Watch::new(seed, &setup, &plan);
        watch.follows_elections = sessions.raw_interval.is_some();
        let mut session = Session::new(setup);
        session.keep_events(0);
        session.keep_memory(0);
        let mut nemesis = Self {
            version,
            seed,
            session,
            rng: root.fork(FAULTS_STREAM),
            faults: plan.kinds(),
            length: plan.length,
            pause: 0,
            versions: plan.has_versions,
            values: 0,
            skipped: Vec::new(),
            swarm: None,
            finding: None,
        };
        let (agenda, target, entries_per_client) = (Vec::new(), None, ENTRIES_PER_CLIENT);
        nemesis.swarm = Some(Box::new(Swarm {
            cluster,
            plan,
            sessions,
            watch,
            agenda,
            target,
            entries_per_client,
        }));
        nemesis.begin();
        nemesis
    }

    /// The first rule of the `contract` that was broken.
    pub(super) fn broken_rule(&self) -> Option<&Finding> {
        self.swarm.as_ref()?.watch.broken_rule()
    }

    /// Whether the faults have had their share of events. That share keeps all seeds short.
    pub(super) fn is_spent(&self) -> bool {
        self.swarm.as_ref().is_some_and(|swarm| self.session.event_count() >= swarm.plan.events)
    }

    /// Whether the run has far more events than any correct one, so that time no longer passes.
    pub(super) fn has_run_away(&self) -> bool {
        self.swarm.is_some() && has_run_away(self.session.world())
    }

    fn state(&self) -> &Swarm {
        self.swarm.as_ref().expect("only version 2 comes here")
    }

    fn state_mut(&mut self) -> &mut Swarm {
        self.swarm.as_mut().expect("only version 2 comes here")
    }
}
