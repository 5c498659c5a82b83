//! The way from a handle to the servers: within the process, or over TCP to any server that answers.

use crate::call::Trouble;
use crate::error::Error;
use crate::inbox::Inbox;
use crate::locked;
use crate::net::Remote;
use crate::own::Own;
use crate::service::{Service, spell};
use crate::state_machine::StateMachine;
use crate::wire::{Ask, Tell};
use std::io;
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};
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
    Remote(Servers),
}

pub struct Servers {
    addresses: Vec<String>,
    secret: Option<Vec<u8>>,
    /// The position of the address to try first.
    current: AtomicUsize,
    /// The connections without a call, each with the position of its address.
    idle: Mutex<Vec<(usize, Remote)>>,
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
        let (current, free) = (AtomicUsize::new(0), Semaphore::new(BUSY_MAX));
        Self { addresses, secret, current, idle: Mutex::default(), free }
    }

    async fn ask<M: StateMachine>(&self, ask: &Ask<Own<M>>) -> Result<Tell<Own<M>>, Error> {
        let [all, one] = if matches!(ask, Ask::Change(_)) { CHANGE_PATIENCE } else { PATIENCE };
        let (end, mut is_in_doubt) = (Instant::now() + all, false);
        let Ok(_permit) = timeout_at(end, self.free.acquire()).await else {
            return Err(Error::of(Trouble::Busy));
        };
        let mut why = "the handle has no addresses".to_owned();
        let mut at = self.current.load(Ordering::Relaxed);
        while Instant::now() < end
            && let Some(address) = self.addresses.get(at)
        {
            let mut is_sent = false;
            let attempt = self.attempt(at, ask, &mut is_sent);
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
            why = format!("{address}: {words}");
            locked(&self.idle).retain(|(to, _)| *to != at);
            is_in_doubt |= may_have_worked && ask.has_effect();
            at = (at + 1) % self.addresses.len();
            self.current.store(at, Ordering::Relaxed);
            sleep(PAUSE).await;
        }
        Err(if is_in_doubt { Error::Unknown(why) } else { Error::NotDone(why) })
    }

    async fn attempt<M: StateMachine>(
        &self,
        at: usize,
        ask: &Ask<Own<M>>,
        is_sent: &mut bool,
    ) -> io::Result<Tell<Own<M>>> {
        let mut remote = match self.take_idle(at) {
            Some(remote) => remote,
            None => self.connect::<M>(at).await?,
        };
        *is_sent = true;
        let tell = remote.ask(ask).await?;
        let mut idle = locked(&self.idle);
        idle.push((at, remote));
        idle.truncate(IDLE_MAX);
        Ok(tell)
    }

    /// Closes the connections to other servers, which may have ended meanwhile.
    fn take_idle(&self, at: usize) -> Option<Remote> {
        let mut idle = locked(&self.idle);
        idle.retain(|(to, _)| *to == at);
        idle.pop().map(|(_, remote)| remote)
    }

    async fn connect<M: StateMachine>(&self, at: usize) -> io::Result<Remote> {
        let mut remote = Remote::connect(&self.addresses[at], self.secret.as_deref()).await?;
        let own = spell(Own::<M>::NAME);
        match remote.ask::<Own<M>>(&Ask::Status).await.map(Tell::status) {
            Ok(Ok((name, _))) if name == M::NAME => Ok(remote),
            Ok(Ok((name, _))) => {
                Err(io::Error::other(format!("it runs {}, not {own}", spell(&name))))
            }
            Ok(Err(trouble)) => Err(io::Error::other(trouble)),
            Err(error) if error.kind() == io::ErrorKind::InvalidData => {
                Err(io::Error::other(format!("it does not run {own}")))
            }
            Err(error) => Err(error),
        }
    }
}
