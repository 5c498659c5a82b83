//! The checks in their order. `core/cli/stages/stages.json` has the texts of the same list.

use super::scripts::{copy, lead, repair, restart, store, vote};
use super::steering::{Steered, Steering};
use crate::hunt::FIRST_BULKY_SEED;
use crate::node::taught::Taught;

pub type Script = fn(&mut Steering<'_, '_>) -> Steered;

/// One thing that a stage demands.
#[derive(Debug)]
pub struct Check {
    /// The id of its stage, a hyphen, and its own name.
    pub id: &'static str,
    pub(super) play: Play,
}

#[derive(Debug)]
pub(super) enum Play {
    Steered {
        servers: u32,
        has_clients: bool,
        has_snapshots: bool,
        script: Script,
    },
    /// The scripts of its stage with all rules of that stage, and then with one disturbance each.
    Disturbed,
    /// The scripts of these earlier stages, while each server takes a snapshot after every entry.
    Compacted(&'static [&'static str]),
    /// Some runs of the hunt, with every second seed from the first on. Odd ones may have all faults.
    Hunt {
        first: u64,
        runs: u64,
        /// None in the last stage, which hunts in all that the nodes have.
        taught: Option<Taught>,
    },
}

const fn raft(id: &'static str, servers: u32, script: Script) -> Check {
    Check { id, play: Play::Steered { servers, has_clients: false, has_snapshots: false, script } }
}

const fn service(id: &'static str, script: Script) -> Check {
    Check {
        id,
        play: Play::Steered { servers: 3, has_clients: true, has_snapshots: false, script },
    }
}

const fn compacting(id: &'static str, has_clients: bool, script: Script) -> Check {
    Check { id, play: Play::Steered { servers: 3, has_clients, has_snapshots: true, script } }
}

const fn disturbed(id: &'static str) -> Check {
    Check { id, play: Play::Disturbed }
}

const fn compacted(id: &'static str, stages: &'static [&'static str]) -> Check {
    Check { id, play: Play::Compacted(stages) }
}

const fn hunt(id: &'static str, first: u64, runs: u64) -> Check {
    Check { id, play: Play::Hunt { first, runs, taught: None } }
}

const fn search(id: &'static str, taught: Taught, first: u64, runs: u64) -> Check {
    Check { id, play: Play::Hunt { first, runs, taught: Some(taught) } }
}

impl Check {
    /// The checks of all stages.
    pub const ALL: &[Self] = &[
        raft("vote-ask", 3, vote::ask),
        raft("vote-random", 5, vote::random),
        raft("vote-grant", 3, vote::grant),
        raft("vote-once", 3, vote::once),
        raft("vote-stale", 3, vote::stale),
        search("vote-search", Taught::Votes, 1001, 10),
        raft("lead-majority", 4, lead::majority),
        raft("lead-terms", 5, lead::terms),
        raft("lead-heartbeat", 3, lead::heartbeat),
        raft("lead-candidate", 5, lead::candidate),
        raft("lead-step-down", 3, lead::step_down),
        search("lead-search", Taught::Leaders, 2001, 20),
        raft("copy-accept", 3, copy::accept),
        raft("copy-send", 3, copy::send),
        raft("copy-progress", 3, copy::progress),
        raft("copy-lost", 3, copy::lost),
        raft("copy-twice", 3, copy::twice),
        search("copy-search", Taught::Entries, 3001, 20),
        raft("commit-leader", 3, copy::leader),
        raft("commit-followers", 3, copy::followers),
        raft("commit-minority", 4, copy::minority),
        raft("commit-uneven", 5, copy::uneven),
        raft("commit-late", 3, copy::late),
        search("commit-search", Taught::Entries, 4001, 20),
        raft("repair-refuse", 3, repair::refuse),
        raft("repair-back", 3, repair::back),
        raft("repair-replace", 3, repair::replace),
        raft("repair-late", 3, repair::late),
        raft("repair-refusals", 3, repair::refusals),
        search("repair-search", Taught::Repairs, 5001, 50),
        raft("safe-behind", 3, repair::behind),
        raft("safe-last-term", 3, repair::last_term),
        raft("safe-figure-8", 3, repair::figure_8),
        raft("safe-old-response", 5, repair::old_response),
        search("safe-search", Taught::Safety, 6001, 30),
        raft("restart-vote", 3, restart::vote),
        raft("restart-known-term", 5, restart::vote_in_known_term),
        raft("restart-term", 3, restart::term),
        raft("restart-log", 3, restart::log),
        raft("restart-all", 3, restart::all),
        search("restart-search", Taught::Restarts, 7001, 30),
        service("store-put", store::put_get),
        service("store-append", store::appends),
        service("store-stale-read", store::stale_read),
        service("store-follower", store::follower),
        service("store-displaced", store::displaced),
        service("store-lookalike", store::lookalike),
        search("store-search", Taught::Store, 8001, 20),
        service("once-lost-reply", store::lost_reply),
        service("once-in-flight", store::in_flight),
        service("once-new-leader", store::new_leader),
        service("once-late", store::late),
        service("once-next-call", store::next_call),
        service("once-clients", store::clients),
        search("once-search", Taught::Retries, 9001, 30),
        compacting("snapshots-compact", false, restart::compact),
        compacting("snapshots-install", false, restart::install),
        compacting("snapshots-term", false, restart::later_term),
        compacting("snapshots-late", false, restart::late),
        compacting("snapshots-store", true, store::snapshot),
        compacting("snapshots-once", true, store::snapshot_once),
        compacting("snapshots-known-client", true, store::snapshot_known_client),
        disturbed("snapshots-disturbed"),
        search("snapshots-search", Taught::Snapshots, 10_001, 60),
        hunt("hunt-network", 0, 100),
        hunt("hunt-late", 201, 200),
        hunt("hunt-long", 2 * FIRST_BULKY_SEED + 201, 40),
    ];

    /// No stage has these. Stored runs and commands of 0.1.4 and 0.1.5 name them, so they still play.
    const RETIRED: &[Self] = &[
        disturbed("vote-disturbed"),
        disturbed("lead-disturbed"),
        disturbed("copy-disturbed"),
        disturbed("commit-disturbed"),
        disturbed("repair-disturbed"),
        disturbed("safe-disturbed"),
        disturbed("restart-disturbed"),
        disturbed("store-disturbed"),
        disturbed("once-disturbed"),
        compacted("snapshots-elections", &["vote", "lead"]),
        compacted(
            "snapshots-logs",
            &["copy", "commit", "repair", "safe", "restart", "store", "once"],
        ),
    ];

    /// The check with this id.
    pub fn named(id: &str) -> Option<&'static Self> {
        Self::ALL.iter().chain(Self::RETIRED).find(|check| check.id == id)
    }

    /// Its position in `ALL`. A retired check has that of the last check of its stage.
    pub(super) fn position(&self) -> usize {
        let own = Self::ALL.iter().position(|check| check.id == self.id);
        let last = || Self::ALL.iter().rposition(|check| check.stage() == self.stage());
        own.or_else(last).expect("its stage has checks")
    }

    /// The id of its stage.
    pub fn stage(&self) -> &'static str {
        self.id.split_once('-').map_or(self.id, |(stage, _)| stage)
    }

    /// Whether it plays random runs. The others play scripts.
    pub fn is_search(&self) -> bool {
        matches!(self.play, Play::Hunt { .. })
    }

    /// The checks whose scripts it plays again.
    pub(super) fn scripts(&self) -> impl Iterator<Item = &'static Self> {
        let has_script = |it: &&Self| matches!(it.play, Play::Steered { .. });
        // A stored run names its script by the position among those of 0.1.5.
        let later = ["restart-known-term", "store-lookalike", "snapshots-known-client"];
        let is_old = move |it: &&Self| !later.contains(&it.id);
        Self::ALL.iter().filter(has_script).filter(is_old).filter(|it| match self.play {
            Play::Disturbed => it.stage() == self.stage(),
            Play::Compacted(stages) => stages.contains(&it.stage()),
            Play::Steered { .. } | Play::Hunt { .. } => false,
        })
    }

    /// Whether it belongs to this stage or a later one.
    pub(super) fn is_from(&self, stage: &str) -> bool {
        Self::ALL[..=self.position()].iter().any(|it| it.stage() == stage)
    }
}
