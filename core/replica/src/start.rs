//! Starts a server: its folder, its driver with a clock and threads, and the listener for its peers.

use crate::budget::Budget;
use crate::clock::Clock;
use crate::disk::system::SystemFolder;
use crate::driver::Driver;
use crate::host::{Host, Job, Link, Worker};
use crate::inbox::{Inbox, Incoming};
use crate::members::ids;
use crate::net::{self, Key, Local, TcpLink};
use crate::options::Options;
use crate::program::Program;
use crate::random;
use crate::running::{Halt, Running};
use crate::secret::Secret;
use crate::service::Service;
use crate::transit::Transit;
use crate::watch::Watch;
use crate::watcher::Watcher;
use kvraft_engine::types::NodeId;
use std::convert::Infallible;
use std::io;
use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::mpsc::{Sender, channel};
use std::thread::{self, JoinHandle};
use std::time::UNIX_EPOCH;
use tokio::net::TcpListener;
use tokio::sync::{mpsc, watch};

/// The maximum number of inputs in one turn.
const TURN_MAX: usize = 4096;

/// Opens the folder and starts a server on the current runtime. Its peers connect to `listener`,
/// and the watchers see it from its first step on. One thread is the fastest runtime for it.
pub fn start<S: Service>(
    service: S,
    options: Options,
    listener: std::net::TcpListener,
    connections_max: usize,
    watchers: Vec<Box<dyn Watcher<S>>>,
) -> io::Result<Running<S>> {
    check_members(&options)?;
    let key = admission(&options, listener.local_addr()?)?;
    let id = options.id;
    listener.set_nonblocking(true)?;
    let listener = TcpListener::from_std(listener)?;
    let folder = Arc::new(SystemFolder::create(&options.folder)?);
    let (sender, incoming) = mpsc::unbounded_channel();
    let (budget, inbox) = (Budget(options.memory_bytes), Inbox(sender));
    let transit = Arc::new(Transit::new(budget));
    let local =
        Local { id, incarnation: random::number()?, key, inbox, budget, connections_max, transit };
    let workers = Worker::ALL.into_iter().map(|worker| start_worker(worker, local.inbox.clone()));
    let (workers, threads): (_, Vec<_>) = workers.collect::<io::Result<_>>()?;
    let host = Box::new(Process { local: local.clone(), workers });
    let mut driver = Driver::open(service, options, folder, host, random::number()?)?;
    for watcher in watchers {
        driver.add_watcher(watcher);
    }
    let (stopped, stop) = watch::channel(None);
    let (watch, cluster) = (Watch::of(&driver.news), driver.news.cluster.subscribe());
    let handle =
        Running { watch, inbox: local.inbox.clone(), transit: local.transit.clone(), stop };
    tokio::spawn(async move {
        let listening = tokio::spawn(net::listen(listener, local, cluster));
        let Err(stop) = take_turns(&mut driver, incoming).await;
        if let Halt::Failed(error) = &stop {
            log::error!("{id} stops: {error}");
        }
        driver.end(&stop);
        listening.abort();
        let _ = listening.await;
        // The last job releases the folder.
        let finish = move || threads.into_iter().for_each(|thread| drop(thread.join()));
        let _ = tokio::task::spawn_blocking(finish).await;
        stopped.send_replace(Some(stop.into_stop()));
    });
    Ok(handle)
}

pub fn check_members(options: &Options) -> io::Result<()> {
    let (id, listed) = (options.id, ids(&options.members));
    if listed.contains(&id) && listed.is_sorted_by(|one, next| one < next) {
        return Ok(());
    }
    let why = format!("the list of servers must have {id}, and no id twice");
    Err(io::Error::new(io::ErrorKind::InvalidInput, why))
}

/// The key that the server demands.
fn admission(options: &Options, address: SocketAddr) -> io::Result<Key> {
    let given = options.secret.as_deref().unwrap_or_default();
    if !given.is_empty() || options.is_insecure {
        return Ok(Key::Given(given.into()));
    } else if address.ip().to_canonical().is_loopback() {
        // A secret that no other process knows keeps strangers out, too.
        let secret = Secret::made_for_user().or_else(|error| {
            log::warn!("{error}. Set `Options::secret` if other processes cannot connect");
            Secret::random()
        })?;
        return Ok(Key::OfUser(secret));
    }
    let why = format!(
        "{address} is not on loopback, so other machines could read and write: set \
         `Options::secret`, or else `Options::is_insecure`"
    );
    Err(io::Error::new(io::ErrorKind::PermissionDenied, why))
}

async fn take_turns<S: Service>(
    driver: &mut Driver<S>,
    mut inbox: mpsc::UnboundedReceiver<Incoming<S>>,
) -> Result<Infallible, Halt> {
    let (mut clock, mut inputs) = (Clock::start(), Vec::new());
    driver.begin()?;
    loop {
        let has_work_left = driver.has_work_left();
        if has_work_left {
            // The connections may share this thread.
            tokio::task::yield_now().await;
        }
        tokio::select! {
            biased;
            _ = inbox.recv_many(&mut inputs, TURN_MAX) => {}
            () = std::future::ready(()), if has_work_left => {}
            () = clock.wait_until(driver.due()) => {}
        }
        driver.turn(clock.now(), inputs.drain(..))?;
    }
}

/// The thread ends when the sender is dropped and all jobs have run.
fn start_worker<S: Service>(
    worker: Worker,
    inbox: Inbox<S>,
) -> io::Result<(Sender<Job<S>>, JoinHandle<()>)> {
    let (sender, jobs) = channel::<Job<S>>();
    let work = move || jobs.into_iter().filter_map(|job| job()).for_each(|it| _ = inbox.send(it));
    Ok((
        sender,
        thread::Builder::new()
            .name(format!("{worker:?}"))
            .stack_size(S::STACK_BYTES)
            .spawn(work)?,
    ))
}

struct Process<S: Service> {
    local: Local<S>,
    /// In the order of [`Worker::ALL`].
    workers: Vec<Sender<Job<S>>>,
}

impl<S: Service> Host<S> for Process<S> {
    fn spawn(&self, worker: Worker, job: Job<S>) {
        self.workers[worker as usize].send(job).expect("no job panics");
    }

    fn microseconds(&self) -> u64 {
        let since = UNIX_EPOCH.elapsed().unwrap_or_default();
        u64::try_from(since.as_micros()).unwrap_or(0)
    }

    fn program(&self) -> Option<Program> {
        Program::of_process::<S>()
    }

    fn link(&self, peer: NodeId, address: String) -> Box<dyn Link<S>> {
        Box::new(TcpLink::open(self.local.clone(), peer, address))
    }
}
