//! Calls to a replicated state machine.

use crate::call::Caller;
use crate::error::Error;
use crate::members::Change;
use crate::own::calls::Call;
use crate::own::guarded::{decode, encode};
use crate::route::{Route, Servers};
use crate::state_machine::StateMachine;
use crate::status::Status;
use crate::wire::Ask;
use crate::{locked, random};
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::fmt;
use std::sync::{Arc, Mutex};

/// Makes calls to a cluster. Clones are cheap, and any number of calls may be under way at once.
///
/// [`Replica::handle`](crate::Replica::handle) gives one for a server in this process, and
/// [`Handle::remote`] one for servers elsewhere.
pub struct Handle<M: StateMachine>(Arc<Shared<M>>);

struct Shared<M: StateMachine> {
    route: Route<M>,
    /// The sessions without a call, each with the number of its next command.
    sessions: Mutex<Vec<Caller>>,
}

impl<M: StateMachine> Handle<M> {
    pub(crate) fn new(route: Route<M>) -> Self {
        Self(Arc::new(Shared { route, sessions: Mutex::default() }))
    }

    /// A handle for the servers with these [`raft`](crate::Member::raft) addresses, and their
    /// [`secret`](crate::Options::secret). It connects at its first call. If a server does not answer
    /// within 2 s, the call goes to the next one, for 10 s in all.
    pub fn remote(
        addresses: impl IntoIterator<Item = impl Into<String>>,
        secret: Option<&[u8]>,
    ) -> Self {
        let addresses = addresses.into_iter().map(Into::into).collect();
        Self::new(Route::Remote(Servers::new(addresses, secret.map(Vec::from))))
    }

    /// Replicates a command, and returns its output. It takes effect exactly once, although it may be
    /// retried after a lost reply or a new leader. If you drop the future, the outcome is unknown.
    pub async fn execute(&self, command: M::Command) -> Result<M::Output, Error> {
        let (bytes, caller) = (encoded(command)?, self.take_session()?);
        let output = self.call(Call::Command(Some(caller), bytes)).await;
        // A session that the servers may not have is given up: with a full table, they refuse it.
        let is_open =
            output.is_ok() || (caller.number > 1 && matches!(output, Err(Error::NotDone(_))));
        let next = Caller { number: caller.number + 1, ..caller };
        locked(&self.0.sessions).extend(is_open.then_some(next));
        output?.map_err(|why| Error::Unknown(format!("it was done, but its output is lost: {why}")))
    }

    /// Answers a query linearizably: it sees every command that has returned before it began. It
    /// makes no entry in the log.
    pub async fn query(&self, query: M::Query) -> Result<M::Answer, Error> {
        let call = Call::Query(encoded(query)?);
        self.call(call).await?.map_err(|why| Error::NotDone(format!("its answer is lost: {why}")))
    }

    /// Changes the members or the leader, and returns when that is committed: within about a minute.
    /// After an error, it is safe to ask for the same change again. A server that was to be added may
    /// then be a learner, which has no vote.
    pub async fn change(&self, change: Change) -> Result<(), Error> {
        self.0.route.ask(Ask::Change(Box::new(change))).await?.changed().map_err(Error::of)
    }

    /// What one server knows: the one in this process, or the one that a remote handle uses now.
    pub async fn status(&self) -> Result<Status, Error> {
        let (_, status) = self.0.route.ask(Ask::Status).await?.status().map_err(Error::of)?;
        Ok(status)
    }

    /// The inner error says why the result of a call that was executed cannot be had.
    async fn call<T: DeserializeOwned>(&self, call: Call) -> Result<Result<T, String>, Error> {
        // A frame beyond its limit would only close the connection.
        call.excess().map_or(Ok(()), |why| Err(Error::NotDone(why)))?;
        let done = self.0.route.ask(Ask::Call(call.into())).await?.done().map_err(Error::of)?;
        Ok(done.result.and_then(|bytes| decode(&bytes)))
    }

    fn take_session(&self) -> Result<Caller, Error> {
        if let Some(caller) = locked(&self.0.sessions).pop() {
            return Ok(caller);
        }
        let client = random::number().map_err(|error| Error::NotDone(error.to_string()))?;
        Ok(Caller { client, number: 1 })
    }
}

fn encoded(value: impl Serialize) -> Result<Vec<u8>, Error> {
    encode(&value).map_err(|why| Error::NotDone(format!("it cannot be encoded: {why}")))
}

impl<M: StateMachine> Clone for Handle<M> {
    fn clone(&self) -> Self {
        Self(self.0.clone())
    }
}

impl<M: StateMachine> fmt::Debug for Handle<M> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Handle").field(&M::NAME).finish()
    }
}
