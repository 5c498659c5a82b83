//! Random clusters with random faults. A seed determines everything: the size and the options of
//! the cluster, its network, disks and clocks, the work of its clients, the faults and their times.
//!
//! First come the faults. Whatever happens, no judge may report a violation. Then everything is
//! repaired, and the cluster must come to rest: one leader, a reply for every call, equal replicas,
//! no more elections, and no messages but heartbeats. Some seeds have disks that lie, which Raft
//! does not claim to survive: there, the only demand is that no program panics.
//!
//! Each seed has only some of the faults (Groce et al., "Swarm Testing", 2012): states that a
//! cluster with all faults never reaches are reached with seeds that lack some of them.
//!
//! The search has versions, and a [`Seed`] names one. From version 2 on (`swarm`, `play`) it finds
//! far more, and also demands progress under load. Version 1 (`setup`, `fault`, `trouble`) stays as it
//! is, so that the seeds that people have noted keep their runs.
//!
//! The [`Session`] records every action, so that the run of a seed can be exported and examined.

mod fault;

mod finding;

mod rest;

mod seed;

mod setup;

mod swarm;

mod play;

mod trouble;

mod repeat;

mod catalogue;

#[doc(hidden)]
pub use catalogue::rules;
pub use fault::{Fault, LinkFault};
pub use finding::{Finding, Kind, Objection};
pub(crate) use repeat::{Repeated, Repeater};
pub use seed::{Seed, SeedError, Version};
pub use swarm::situations::Situations;

use crate::check::Property;
use crate::check::linearizability::{self, Standing, Verdict};
use crate::scenario::{Scenario, Texts};
use crate::session::Session;
use crate::sim::{Action, ActionError, Status};
use kvraft_engine::hash::fingerprint;
use kvraft_engine::raft::BugSet;
use kvraft_engine::rng::Rng;
use kvraft_engine::types::{ClientId, NodeId};
use std::ops::Range;
use swarm::Swarm;

/// The random streams, by purpose. The world has its own.
const SETUP_STREAM: u64 = 1;
const TROUBLE_STREAM: u64 = 2;
const LATER_FAULTS_STREAM: u64 = 3;

/// The maximum number of configurations that the search for a linearization visits. The verdict
/// Unknown is a finding, so a limit that is too low is noticed.
const LINEARIZABILITY_STEPS: u64 = 20_000_000;

/// A cluster with faults.
#[derive(Clone, Debug)]
pub struct Nemesis {
    version: Version,
    seed: u64,
    session: Session,
    rng: Rng,
    faults: Vec<Fault>,
    /// How long the faults of this seed last, in ticks.
    length: u64,
    /// The maximum pause between two of its actions, in ticks.
    pause: u64,
    /// Whether its own calls are Puts at versions. Then there are no Deletes, and the network does
    /// not duplicate messages, because the protocol of versions is not made for either: see
    /// [`kvraft_engine::kv::Command::PutAt`].
    versions: bool,
    /// The number of the last value in these calls. It makes each value unique.
    values: u64,
    /// The judges whose violations do not count.
    skipped: Vec<Property>,
    /// The state of the later versions; none in version 1.
    swarm: Option<Box<Swarm>>,
    /// The finding of the whole run, once that is over.
    finding: Option<Finding>,
}

/// The result of a seed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outcome {
    /// The seed.
    pub seed: u64,
    /// The trace hash of the whole run.
    pub hash: u64,
    /// The length of the run, in ticks.
    pub ticks: u64,
    /// The number of events.
    pub events: u64,
    /// The first finding, if any.
    pub finding: Option<Finding>,
}

impl Version {
    /// The trace hashes of a range of seeds as one number, which is equal if all runs are equal. It is
    /// the sum of the seeds' own digests, so that the digest of a range is the sum of those of its
    /// parts.
    pub fn digest(self, seeds: Range<u64>) -> u64 {
        let outcomes = seeds.map(|number| Seed::new(self, number).explore());
        outcomes.fold(0, |digest, outcome| digest.wrapping_add(outcome.digest()))
    }
}

impl Seed {
    /// Plays the run of this seed.
    pub fn explore(self) -> Outcome {
        Nemesis::of(self, BugSet::NONE).run()
    }
}

impl Outcome {
    /// The seed and its trace hash as one number.
    pub fn digest(&self) -> u64 {
        fingerprint(&(self.seed, self.hash))
    }
}

impl Nemesis {
    /// The cluster of a seed. Its servers have these bugs.
    pub fn of(seed: Seed, bugs: BugSet) -> Self {
        match seed.version {
            Version::V1 => Self::first_version(seed.number, bugs),
            Version::V2 | Version::V3 | Version::V4 | Version::V5 => Self::swarm(seed, bugs),
        }
    }

    /// The cluster of a seed of version 1. Its servers have these bugs.
    fn first_version(seed: u64, bugs: BugSet) -> Self {
        let root = Rng::new(seed);
        let mut rng = root.fork(SETUP_STREAM);
        let setup = setup::random(seed, bugs, &mut rng);
        let works = setup::random_works(&setup, &mut rng);
        let mut faults = fault::some_faults(&setup, &mut rng, &mut root.fork(LATER_FAULTS_STREAM));
        let mut session = Session::new(setup);
        session.keep_events(0);
        session.keep_memory(0);
        let length = rng.between(3, 9) * 1000;
        let pause = *rng.pick(&[50, 200, 400, 800]).expect("there are four");
        let versions = rng.chance(500);
        if versions {
            faults.retain(|fault| *fault != Fault::Link(LinkFault::Duplicate));
        }
        let rng = root.fork(TROUBLE_STREAM);
        let mut nemesis = Self {
            version: Version::V1,
            seed,
            session,
            rng,
            faults,
            length,
            pause,
            versions,
            values: 0,
            skipped: Vec::new(),
            swarm: None,
            finding: None,
        };
        for (client, work) in (1..).map(ClientId).zip(works) {
            nemesis.attempt(Action::Work { client: Some(client), work });
        }
        nemesis
    }

    /// The same cluster, in which the violations of these judges are no findings.
    #[must_use]
    pub fn skipping(self, judges: &[Property]) -> Self {
        Self { skipped: judges.to_vec(), ..self }
    }

    /// The run so far.
    pub fn session(&self) -> &Session {
        &self.session
    }

    /// The seed of this run.
    pub fn seed(&self) -> Seed {
        Seed::new(self.version, self.seed)
    }

    /// The situations of this run so far; none in version 1, which does not count them.
    pub fn situations(&self) -> Option<&Situations> {
        self.swarm.as_ref().map(|swarm| swarm.situations())
    }

    /// The faults of this run.
    pub fn faults(&self) -> &[Fault] {
        &self.faults
    }

    /// Whether no disk of this run lies. Only then is safety demanded.
    pub fn is_honest(&self) -> bool {
        !self.faults.contains(&Fault::LIE)
    }

    /// The whole run: faults for as long as the seed says, then rest.
    pub fn run(&mut self) -> Outcome {
        self.run_for(self.length)
    }

    /// The whole run, with faults for about `ticks`.
    pub fn run_for(&mut self, ticks: u64) -> Outcome {
        self.inject_faults(ticks);
        self.finding = self.finish().err();
        let world = self.session.world();
        Outcome {
            seed: self.seed,
            hash: world.trace_hash(),
            ticks: world.now().0,
            events: self.session.event_count(),
            finding: self.finding.clone(),
        }
    }

    fn inject_faults(&mut self, ticks: u64) {
        let end = self.session.world().now().plus(ticks);
        // What happens after a violation does not help to explain it.
        while self.session.world().now() < end && !self.has_objection() && !self.is_spent() {
            self.inject_next();
            self.session.world().nodes().iter().for_each(crate::sim::Node::assert_invariants);
        }
    }

    /// Ends the faults, and makes the demands on a repaired cluster.
    fn finish(&mut self) -> Result<(), Finding> {
        self.judge()?;
        if !self.is_honest() {
            self.mend()?;
            self.pass(3_000);
        } else if self.swarm.is_some() {
            // A violation on the way explains more than the demand that fails because of it.
            self.recover().or_else(|finding| self.judge().and(Err(finding)))?;
        } else {
            self.rest()?;
        }
        self.judge()
    }

    fn has_objection(&self) -> bool {
        self.is_honest()
            && (self.session.report().first_except(&self.skipped).is_some()
                || self.broken_rule().is_some())
    }

    /// The actions and their results as a scenario. It ends with the same trace hash, unless the run has
    /// stopped within a tick: the scenario plays the rest of that tick. A finding that no checker reports
    /// is a caption at its moment.
    pub fn export(&self) -> Scenario {
        let title = Texts::from([("en".to_owned(), format!("Seed {}", self.seed()))]);
        let mut scenario = Scenario { title, ..self.session.export() };
        if let Some(finding) = &self.finding {
            let before =
                self.session.recording().filter(|action| action.tick <= finding.at).count();
            scenario.steps.splice(before..before, finding.caption());
        }
        scenario
    }

    /// The verdict of the judges.
    fn judge(&self) -> Result<(), Finding> {
        if !self.is_honest() {
            return Ok(());
        }
        if let Some(violation) = self.session.report().first_except(&self.skipped) {
            return Err(Finding::of_judge(self.seed, violation));
        }
        if let Some(finding) = self.broken_rule() {
            return Err(finding.clone());
        }
        // The judge that watched during the run nearly always knows the answer already.
        if self.session.linearizability() == Standing::Linearizable
            || self.skipped.contains(&Property::Linearizability)
        {
            return Ok(());
        }
        match linearizability::check(self.session.world().history(), LINEARIZABILITY_STEPS) {
            Verdict::Linearizable => Ok(()),
            Verdict::Illegal { key } => self.object(&Objection::NotLinearizable { key }),
            Verdict::Unknown { key, steps } => self.object(&Objection::Undecided { key, steps }),
        }
    }

    fn object(&self, objection: &Objection) -> Result<(), Finding> {
        let (kind, at) = (objection.kind(), self.session.world().now());
        let (code, sentence) = (objection.code(), objection.sentence());
        Err(Finding { seed: self.seed, kind, at, code, sentence })
    }

    /// Lets `ticks` pass without a fault.
    fn pass(&mut self, ticks: u64) {
        match &mut self.swarm {
            Some(swarm) => swarm.pass(&mut self.session, ticks),
            None => _ = self.session.advance(ticks, u64::MAX),
        }
    }

    fn act(&mut self, action: Action) -> Result<(), ActionError> {
        match &mut self.swarm {
            Some(swarm) => swarm.act(&mut self.session, action),
            None => self.session.act(action).map(drop),
        }
    }

    /// Does an action that may be impossible at the moment.
    fn attempt(&mut self, action: Action) {
        let before = (self.session.world().trace_hash(), self.session.event_count());
        let line = if cfg!(debug_assertions) { action.to_string() } else { String::new() };
        // A refusal is correct here: a change while another is under way, for example, or a restart
        // of a server that runs.
        if self.act(action).is_err() {
            let after = (self.session.world().trace_hash(), self.session.event_count());
            debug_assert_eq!(before, after, "`{line}` was refused, and changed something");
        }
    }

    /// Does an action that must be possible.
    fn must(&mut self, action: &Action) -> Result<(), Finding> {
        match self.act(action.clone()) {
            Ok(()) => Ok(()),
            Err(reason) => self.object(&Objection::Refused { line: action.to_string(), reason }),
        }
    }

    /// Restarts crashed servers, resumes paused ones, and repairs links, disks and clocks.
    pub fn mend(&mut self) -> Result<(), Finding> {
        self.must(&Action::Heal)?;
        self.must(&Action::Calm)?;
        for server in self.servers() {
            match self.status(server) {
                Status::Up => {}
                Status::Crashed => self.must(&Action::Restart(server))?,
                Status::Paused => self.must(&Action::Resume(server))?,
            }
        }
        Ok(())
    }

    fn servers(&self) -> Vec<NodeId> {
        self.session.world().nodes().iter().map(crate::sim::Node::id).collect()
    }

    fn clients(&self) -> impl Iterator<Item = ClientId> + use<> {
        (1..=self.session.world().setup().clients).map(ClientId)
    }

    fn status(&self, server: NodeId) -> Status {
        self.session.world().node(server).expect("the servers are the world's").status()
    }
}
