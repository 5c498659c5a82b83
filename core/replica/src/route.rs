//! The way from a handle to the servers: within the process, or over TCP to any server that answers.

use crate::call::Trouble;
use crate::error::Error;
use crate::inbox::Inbox;
use crate::known_cluster::KnownCluster;
use crate::locked;
use crate::net::Remote;
use crate::own::Own;
use crate::service::{Service, spell};
use crate::state_machine::StateMachine;
use crate::wire::{Ask, Tell};
use std::collections::BTreeMap;
use std::io;
use std::sync::{Arc, Mutex};
use std::time::Duration;
use tokio::sync::Semaphore;
use tokio::time::{Instant, sleep, timeout_at};

/// The time for which a call over TCP is retried, and that for one attempt. A change takes longer.
const PATIENCE: [Duration; 2] = [Duration::from_secs(10), Duration::from_secs(2)];
const CHANGE_PATIENCE: [Duration; 2] = [Duration::from_secs(70), Duration::from_secs(65)];

/// The pause before the next server is asked.
const PAUSE: Duration = Duration::from_millis(50);

/// The connections of a handle: with a call, and without. A server has room for those of several handles.
const BUSY_MAX: usize = 32;
const IDLE_MAX: usize = 8;

pub enum Route<M: StateMachine> {
    /// The server itself retries and forwards.
    Local(Inbox<Own<M>>),
    Remote(Box<Servers>),
}

pub struct Servers {
    cluster: Mutex<KnownCluster>,
    secret: Option<Vec<u8>>,
    /// The connections without a call, each with its address.
    idle: Mutex<Vec<(Arc<str>, Remote)>>,
    free: Semaphore,
}

impl<M: StateMachine> Route<M> {
    /// A write must have a caller, so that it can be retried. The only trouble that is returned as such is
    /// `Forgotten`: the write was not done, and needs a new session.
    pub async fn ask(&self, ask: Ask<Own<M>>) -> Result<Tell<Own<M>>, Error> {
        let has_effect = ask.has_effect();
        let tell = match self {
            Self::Local(inbox) => inbox.ask(ask).await,
            Self::Remote(servers) => servers.ask(&ask).await?,
        };
        let trouble = match tell {
            Tell::Trouble(trouble) if trouble != Trouble::Forgotten => trouble,
            Tell::Trouble(_) | Tell::Done(_) | Tell::Changed | Tell::Status(_) => return Ok(tell),
        };
        match Error::of(trouble) {
            Error::Unknown(why) if !has_effect => Err(Error::NotDone(why)),
            error @ (Error::NotDone(_) | Error::Unknown(_)) => Err(error),
        }
    }
}

impl Servers {
    pub fn new(addresses: Vec<String>, secret: Option<Vec<u8>>) -> Self {
        let cluster = KnownCluster::new(addresses.into_iter().map(Arc::from).collect()).into();
        Self { cluster, secret, idle: Mutex::default(), free: Semaphore::new(BUSY_MAX) }
    }

    async fn ask<M: StateMachine>(&self, ask: &Ask<Own<M>>) -> Result<Tell<Own<M>>, Error> {
        let [all, one] = if matches!(ask, Ask::Change(_)) { CHANGE_PATIENCE } else { PATIENCE };
        let (end, mut is_in_doubt) = (Instant::now() + all, false);
        let Ok(_permit) = timeout_at(end, self.free.acquire()).await else {
            return Err(Error::of(Trouble::Busy));
        };
        let mut reasons = BTreeMap::new();
        let mut next = locked(&self.cluster).current.clone();
        while Instant::now() < end
            && let Some(address) = next
        {
            let mut is_sent = false;
            let attempt = self.attempt(&address, ask, &mut is_sent);
            let outcome = timeout_at(end.min(Instant::now() + one), attempt).await;
            let (words, may_have_worked) = match outcome.unwrap_or_else(|late| Err(late.into())) {
                Err(error) => (error.to_string(), is_sent),
                Ok(Tell::Trouble(
                    trouble @ (Trouble::Busy
                    | Trouble::NoLeader
                    | Trouble::Stopped
                    | Trouble::Unknown),
                )) => match Error::of(trouble) {
                    Error::NotDone(words) => (words, false),
                    Error::Unknown(words) => (words, true),
                },
                Ok(Tell::Trouble(trouble)) if is_in_doubt => {
                    return Err(Error::Unknown(trouble.to_string()));
                }
                Ok(tell) => return Ok(tell),
            };
            // The last attempt is cut short, and would hide the reason of the one before.
            if Instant::now() < end || !reasons.contains_key(&address) {
                reasons.insert(address.clone(), format!("{address}: {words}"));
            }
            locked(&self.idle).retain(|(to, _)| *to != address);
            is_in_doubt |= may_have_worked && ask.has_effect();
            next = locked(&self.cluster).after(&address);
            sleep(PAUSE).await;
        }
        let why = reasons.into_values().reduce(|all, one| format!("{all}; {one}"));
        let why = why.unwrap_or_else(|| "the handle has no addresses".into());
        Err(if is_in_doubt { Error::Unknown(why) } else { Error::NotDone(why) })
    }

    async fn attempt<M: StateMachine>(
        &self,
        address: &Arc<str>,
        ask: &Ask<Own<M>>,
        is_sent: &mut bool,
    ) -> io::Result<Tell<Own<M>>> {
        let mut remote = self.connection::<M>(address).await?;
        // A blank server may still become part of any cluster.
        if remote.cluster.as_ref().is_some_and(|cluster| cluster.is_blank) {
            return if *ask == Ask::Status {
                remote.ask(ask).await
            } else {
                Ok(Tell::Trouble(Trouble::NoLeader))
            };
        }
        self.learn(&mut remote)?;
        locked(&self.cluster).confirm(address);
        *is_sent = true;
        let tell = remote.ask(ask).await;
        self.learn(&mut remote)?;
        if tell.is_ok() {
            let mut idle = locked(&self.idle);
            idle.push((address.clone(), remote));
            idle.truncate(IDLE_MAX);
        }
        tell
    }

    fn learn(&self, remote: &mut Remote) -> io::Result<()> {
        remote.cluster.take().map_or(Ok(()), |cluster| locked(&self.cluster).learn(&cluster))
    }

    /// Closes the connections to other servers, which may have ended meanwhile.
    fn take_idle(&self, address: &str) -> Option<Remote> {
        let mut idle = locked(&self.idle);
        idle.retain(|(to, _)| **to == *address);
        idle.pop().map(|(_, remote)| remote)
    }

    /// An idle connection that is still open, or a new one.
    async fn connection<M: StateMachine>(&self, address: &str) -> io::Result<Remote> {
        while let Some(mut remote) = self.take_idle(address) {
            if remote.resume::<Own<M>>().await.is_ok() {
                return Ok(remote);
            }
            // A server that was replaced has named its successor before it stopped.
            self.learn(&mut remote)?;
        }
        let mut remote = Remote::connect::<Own<M>>(address, self.secret.as_deref()).await?;
        let own = spell(Own::<M>::NAME);
        let name = match &remote.cluster {
            Some(cluster) => cluster.identity.names().1.to_owned(),
            None => match remote.ask::<Own<M>>(&Ask::Status).await {
                Err(error) if error.kind() == io::ErrorKind::InvalidData => {
                    return Err(io::Error::other(format!("it does not run {own}")));
                }
                told => told?.status().map_err(io::Error::other)?.0,
            },
        };
        if name == M::NAME {
            Ok(remote)
        } else {
            Err(io::Error::other(format!("it runs {}, not {own}", spell(&name))))
        }
    }
}
