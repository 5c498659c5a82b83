//! The real driver, disk code and state on simulated machines, in virtual time, under faults that a
//! seed decides. A server that ends is started again. What does not hold is reported by a panic.

pub mod files;

mod network;

mod clients;

mod operator;

mod faults;

mod doubts;

mod damage;

mod incidents;

mod restores;

mod restarts;

pub mod judges;

pub mod run;

use crate::call::Trouble;
use crate::digest::Digest;
use crate::driver::Driver;
use crate::failure::{Cause, Failure};
use crate::host::{Host, Job, Link, Worker};
use crate::inbox::Incoming;
use crate::members::Member;
use crate::options::Options;
use crate::program::Program;
use crate::running::Halt;
use crate::service::Service;
use crate::status::Status;
use crate::wire::Origin;
use clients::Clients;
use damage::Original;
use files::{INJECTED, MemoryFolder};
use judges::Promises;
use kvraft_engine::raft::BugSet;
use kvraft_engine::rng::Rng;
use kvraft_engine::types::NodeId;
use network::{End, Wire};
use operator::Request;
use std::collections::{BTreeMap, VecDeque};
use std::io::ErrorKind;
use std::ops::Range;
use std::sync::mpsc::{Receiver, Sender, channel};
use std::sync::{Arc, Mutex};
use std::time::Duration;

/// All times are in ms.
const STEP: u64 = 2;
const PATIENCE: u64 = 30_000;

pub type Call<W> = <<W as Workload>::Service as Service>::Call;
pub type Done<W> = <<W as Workload>::Service as Service>::Done;

/// The calls of a run, and the checks that depend on the service.
pub trait Workload: Sized {
    type Service: Service;

    /// Whether its calls and its state are known to be small. Then the calls fit into the buffers of
    /// a very small memory, and a snapshot is soon due.
    const IS_SMALL: bool;

    /// One of the same kind for a new cluster.
    fn renew(&self, rng: &mut Rng) -> Self;

    /// The settings of a server that starts now.
    fn service(&self) -> Self::Service {
        Self::Service::default()
    }

    /// From now on, all servers apply commands as this release of the program does. The first is 0.
    fn use_release(&mut self, _release: u64) {}

    /// A write should sometimes have a caller with the id `client`.
    fn next_call(&mut self, rng: &mut Rng, client: u64) -> Call<Self>;

    /// A write whose result does not matter, of about this size if that can be chosen.
    fn filler(&mut self, rng: &mut Rng, bytes: usize) -> Call<Self>;

    /// The reads that show the whole state at the end.
    fn last_reads(&mut self, rng: &mut Rng) -> Vec<Call<Self>>;

    /// A call has ended.
    fn record(&mut self, call: &Call<Self>, time: Range<u64>, result: Result<Done<Self>, Trouble>);

    /// Checks the history.
    fn judge(&mut self);

    /// Begins a new history, because writes are about to be lost by design.
    fn forget(&mut self);

    fn before_step(&mut self, _now: u64, _sites: &mut [Site<Self::Service>]) {}

    /// A server in the operator's list has taken a turn.
    fn after_turn(&mut self, _process: &Process<Self::Service>) {}
}

pub enum Order<S: Service> {
    Job(Worker, Job<S>),
    Link(String, Arc<Mutex<End<S>>>),
}

/// Its clock stays at the time of its start, in ms.
pub struct SimulatedHost<S: Service>(
    pub Sender<Order<S>>,
    pub BugSet,
    pub u64,
    pub Option<Program>,
);

impl<S: Service> Host<S> for SimulatedHost<S> {
    fn spawn(&self, worker: Worker, job: Job<S>) {
        let _ = self.0.send(Order::Job(worker, job));
    }

    fn link(&self, _: NodeId, address: String) -> Box<dyn Link<S>> {
        let end = Arc::<Mutex<End<S>>>::default();
        let _ = self.0.send(Order::Link(address, end.clone()));
        Box::new(end)
    }

    fn microseconds(&self) -> u64 {
        1_800_000_000_000_000 + 1_000 * self.2
    }

    fn program(&self) -> Option<Program> {
        self.3.clone()
    }

    fn bugs(&self) -> BugSet {
        self.1
    }
}

pub struct Process<S: Service> {
    pub origin: Origin,
    pub driver: Driver<S>,
    began: u64,
    inbox: Vec<Incoming<S>>,
    orders: Receiver<Order<S>>,
    jobs: [VecDeque<Job<S>>; Worker::ALL.len()],
}

/// A machine.
#[expect(clippy::struct_excessive_bools, reason = "they are independent")]
pub struct Site<S: Service> {
    pub id: NodeId,
    pub folder: MemoryFolder,
    pub process: Option<Process<S>>,
    pub promises: Promises,
    pub down_until: u64,
    pub frozen_until: u64,
    pub hangs_until: u64,
    /// What its links add to the time of a frame.
    pub delay: u64,
    /// Sites with different numbers have different digests of equal states.
    pub representation: u64,
    /// For tests: its digest and that of the recheck, in place of those of `representation`.
    pub digests: Option<[Digest; 2]>,
    /// The time that each digest seems to take.
    pub digest_time: Duration,
    /// Its worker for snapshots and digests ends a job only at the multiples of this time.
    pub snapshot_period: u64,
    /// Whether its next crash also loses what is not synced.
    pub loses_power: bool,
    /// Whether it has refused the list, because its log is several changes behind.
    pub needs_old_list: bool,
    /// Whether it is started with a list that has no other server.
    pub is_listed_alone: bool,
    /// A cause for which its server may end, besides a full or failing disk.
    pub excuse: Option<Cause>,
    /// Whether its server has ended for that cause, or has refused its damaged folder.
    pub has_refused: bool,
    /// Copies of its folder from earlier times.
    pub earlier: Vec<MemoryFolder>,
    /// It is gone once the server has run with the other file.
    pub original: Option<Original>,
}

pub struct World<W: Workload> {
    pub workload: W,
    pub rng: Rng,
    /// For the faults that make servers unfit. None in a run without them.
    pub doubts: Option<Rng>,
    pub bugs: BugSet,
    /// The program of the servers that start now.
    pub program: Option<Program>,
    pub is_apply_unchanged: bool,
    pub now: u64,
    pub sites: Vec<Site<W::Service>>,
    /// The sites in the operator's list. Any other is removed, or runs a copy.
    pub listed: Vec<usize>,
    pub request: Option<Request<W::Service>>,
    /// The site that has had the run's one fault of stored data.
    pub damaged: Option<usize>,
    pub are_all_damaged: bool,
    /// The times until which links are cut.
    pub cuts: BTreeMap<(usize, usize), u64>,
    pub snapshot_bytes: u64,
    pub memory_bytes: u64,
    pub clients: Clients<W::Service>,
    /// The chance that a worker finishes a job in one step, in permille.
    disk_speed: u32,
    wires: Vec<Wire<W::Service>>,
}

fn release<W: Workload>(number: u64) -> Option<Program> {
    W::Service::IS_OF_USER.then(|| Program::Known(format!("release {number}")))
}

impl<W: Workload> World<W> {
    pub fn new(seed: u64, servers: usize, like: &W) -> Self {
        let mut rng = Rng::new(seed);
        let mut world = Self {
            doubts: None,
            bugs: BugSet::NONE,
            program: release::<W>(0),
            is_apply_unchanged: false,
            now: 0,
            sites: Vec::new(),
            listed: Vec::new(),
            request: None,
            damaged: None,
            are_all_damaged: false,
            cuts: BTreeMap::new(),
            snapshot_bytes: if rng.chance(800) { 2_000 } else { 1 << 20 },
            memory_bytes: if rng.chance(300) && W::IS_SMALL { 200_000 } else { 1 << 30 },
            workload: like.renew(&mut rng),
            clients: Clients::default(),
            disk_speed: if rng.chance(500) { 700 } else { 200 },
            wires: Vec::new(),
            rng,
        };
        (0..servers).for_each(|_| _ = world.list_new_server());
        world
    }

    pub fn add_site(&mut self, id: NodeId, folder: MemoryFolder) -> usize {
        self.sites.push(Site {
            id,
            folder,
            process: None,
            promises: Promises::default(),
            down_until: 0,
            frozen_until: 0,
            hangs_until: 0,
            delay: 0,
            representation: 0,
            digests: None,
            digest_time: Duration::ZERO,
            snapshot_period: 1,
            loses_power: false,
            needs_old_list: false,
            is_listed_alone: false,
            excuse: None,
            has_refused: false,
            earlier: Vec::new(),
            original: None,
        });
        self.sites.len() - 1
    }

    pub fn member(&self, site: usize) -> Member {
        Member::new(self.sites[site].id, format!("site{site}:1"), "")
    }

    /// A copy has the id of an earlier site.
    pub fn is_copy(&self, site: usize) -> bool {
        self.sites[site].id.0 as usize <= site
    }

    pub fn any_server(&mut self) -> usize {
        *self.rng.pick(&self.listed).expect("a cluster has servers")
    }

    pub fn status(&self, site: usize) -> Option<Status> {
        self.sites[site].process.as_ref().map(|process| process.driver.status())
    }

    pub fn leader(&self) -> Option<usize> {
        let term = |site| self.status(site).filter(|it| it.role == "leader").map(|it| it.term);
        self.listed.iter().filter_map(|&site| Some((term(site)?, site))).max().map(|it| it.1)
    }

    pub fn send(&mut self, site: usize, incoming: Incoming<W::Service>) {
        if let Some(process) = &mut self.sites[site].process {
            process.inbox.push(incoming);
        }
    }

    pub fn run(&mut self, time: u64) {
        for _ in 0..time.div_ceil(STEP) {
            self.now += STEP;
            self.workload.before_step(self.now, &mut self.sites);
            (0..self.sites.len()).for_each(|site| self.serve(site));
            let mut wires = std::mem::take(&mut self.wires);
            wires.retain_mut(|wire| self.carry(wire));
            wires.append(&mut self.wires);
            self.wires = wires;
            self.call();
            self.operate();
        }
    }

    #[track_caller]
    pub fn run_until(&mut self, what: &str, is_done: impl FnMut(&mut Self) -> bool) {
        assert!(self.reaches(is_done), "waited in vain until {what}: {:#?}", self.summary());
    }

    /// Runs until something is so, or gives up.
    fn reaches(&mut self, mut is_done: impl FnMut(&mut Self) -> bool) -> bool {
        let end = self.now + PATIENCE;
        while !is_done(self) {
            if self.now >= end {
                return false;
            }
            self.run(20);
        }
        true
    }

    fn summary(&self) -> Vec<String> {
        let line = |Status { id, role, term, last, commit, problem, .. }| {
            format!("{id} {role}, {term}, last {last}, commit {commit}, {problem:?}")
        };
        self.listed.iter().map(|&site| self.status(site).map_or("down".into(), line)).collect()
    }

    fn serve(&mut self, at: usize) {
        let site = &mut self.sites[at];
        let Some(process) = &mut site.process else {
            if self.now >= site.down_until {
                self.start(at);
            }
            return;
        };
        if self.now < site.frozen_until {
            return;
        }
        for (worker, jobs) in Worker::ALL.into_iter().zip(&mut process.jobs) {
            let period = if worker == Worker::Snapshot { site.snapshot_period } else { 1 };
            if self.now < site.hangs_until || !self.now.is_multiple_of(period) {
                continue;
            }
            let job = jobs.pop_front_if(|_| self.rng.chance(self.disk_speed));
            let result = job.and_then(|job| job());
            let digests = || site.digests.clone().or_else(|| doubts::digests(site.representation));
            process.inbox.extend(result.map(|it| doubts::as_seen(it, digests, site.digest_time)));
        }
        if site.folder.has_crashed() {
            self.crash(at);
        } else if !process.inbox.is_empty() || process.began + process.driver.due() <= self.now {
            self.turn(at);
        }
    }

    pub fn turn(&mut self, at: usize) {
        let Some(process) = &mut self.sites[at].process else { return };
        let outcome = process.driver.turn(self.now - process.began, process.inbox.drain(..));
        if self.listed.contains(&at) {
            self.workload.after_turn(process);
        }
        for order in process.orders.try_iter() {
            match order {
                Order::Job(worker, job) => process.jobs[worker as usize].push_back(job),
                Order::Link(address, end) => {
                    let to = address
                        .strip_prefix("site")
                        .and_then(|it| it.strip_suffix(":1")?.parse().ok());
                    self.wires.extend(to.map(|to| Wire::new(at, process.origin, to, end)));
                }
            }
        }
        if let Err(stop) = outcome {
            self.end(at, &stop);
        }
    }

    pub fn options(&self, at: usize) -> Options {
        let id = self.sites[at].id;
        let others = (0..self.sites.len()).filter(|&site| {
            let was_listed = self.sites[at].needs_old_list && !self.is_copy(site);
            self.sites[site].id != id && (was_listed || self.listed.contains(&site))
        });
        let others = others.filter(|_| !self.sites[at].is_listed_alone);
        // Copies know each other, and the originals of all other servers.
        let last_with_id =
            |site: usize| self.sites.iter().rposition(|it| it.id == self.sites[site].id);
        let others = others.map(|it| last_with_id(it).filter(|_| self.is_copy(at)).unwrap_or(it));
        let members = others.chain([at]).map(|site| self.member(site)).collect();
        Options {
            heartbeat: Duration::from_millis(40),
            election_timeout: Duration::from_millis(200),
            call_timeout: Duration::from_millis(800),
            snapshot_bytes: self.snapshot_bytes,
            memory_bytes: self.memory_bytes,
            is_apply_unchanged: self.is_apply_unchanged,
            ..Options::new(id, members, "")
        }
    }

    fn start(&mut self, at: usize) {
        let (options, folder) = (self.options(at), Arc::new(self.sites[at].folder.clone()));
        let id = options.id;
        let (sender, orders) = channel();
        let host = Box::new(SimulatedHost(sender, self.bugs, self.now, self.program.clone()));
        log::debug!("{}: {id} starts", self.now);
        let outcome = Driver::open(self.workload.service(), options, folder, host, self.rng.draw())
            .map_err(Halt::from);
        let outcome = outcome.and_then(|mut driver| {
            driver.begin()?;
            self.judge_start(at, &driver.status());
            let origin = Origin { id, incarnation: self.rng.draw() };
            Ok(Process {
                origin,
                driver,
                began: self.now,
                inbox: vec![],
                orders,
                jobs: [const { VecDeque::new() }; _],
            })
        });
        match outcome {
            Ok(process) => {
                (self.sites[at].process, self.sites[at].original) = (Some(process), None);
                self.turn(at);
            }
            Err(stop) => self.end(at, &stop),
        }
    }

    /// A server stops by itself, after its last jobs.
    fn end(&mut self, at: usize, stop: &Halt) {
        let (is_leaving, is_damaged) = (self.is_leaving(at), self.damaged == Some(at));
        let site = &mut self.sites[at];
        log::debug!("{}: {} ends: {stop:?}", self.now, site.id);
        if let Some(Process { driver, orders, jobs, .. }) = site.process.take() {
            driver.end(stop);
            jobs.into_iter().flatten().for_each(|job| drop(job()));
            for order in orders.try_iter() {
                if let Order::Job(_, job) = order {
                    job();
                }
            }
        }
        let (kind, cause) = match stop {
            Halt::Failed(error) => (Some(error.kind()), Failure::of(error).map(|it| it.cause)),
            Halt::Asked | Halt::Removed => (None, None),
        };
        match cause {
            _ if matches!(stop, Halt::Asked) => {}
            _ if matches!(kind, Some(INJECTED | ErrorKind::StorageFull)) => {}
            Some(_) if cause == site.excuse => site.has_refused = true,
            Some(Cause::LogGone) if is_damaged => {}
            Some(Cause::Damage | Cause::OtherServer) if is_damaged => site.has_refused = true,
            Some(Cause::OtherMembers) => site.needs_old_list = true,
            _ if is_leaving => site.down_until = u64::MAX,
            _ => {
                assert!(self.bugs != BugSet::NONE, "{} has stopped: {stop:?}", site.id);
            }
        }
        self.crash(at);
    }

    /// Ends a process at once. The operator makes room on its disk.
    pub fn crash(&mut self, at: usize) {
        let site = &mut self.sites[at];
        log::debug!("{}: {} is down; power lost: {}", self.now, site.id, site.loses_power);
        site.process = None;
        if std::mem::take(&mut site.loses_power) {
            site.folder.lose_power();
        }
        let mut disk = site.folder.state();
        (disk.operations_left, disk.is_full) = (None, false);
        site.down_until = site.down_until.max(self.now + self.rng.below(400));
    }
}
