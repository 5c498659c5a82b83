//! Calls to a replicated state machine.

use crate::call::{Caller, Trouble};
use crate::error::Error;
use crate::lossless::{self, decode};
use crate::members::Change;
use crate::own::calls::{Call, Done};
use crate::route::{Route, Servers};
use crate::state_machine::StateMachine;
use crate::status::Status;
use crate::wire::Ask;
use crate::{locked, random, stored};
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
    /// The sessions without a call, each with the number of its next command. One whose call has
    /// failed is not used again.
    sessions: Mutex<Vec<Caller>>,
}

impl<M: StateMachine> Handle<M> {
    pub(crate) fn new(route: Route<M>) -> Self {
        Self(Arc::new(Shared { route, sessions: Mutex::default() }))
    }

    /// A handle for the servers with these [`raft`](crate::Member::raft) addresses, and their
    /// [`secret`](crate::Options::secret). Servers without one let in [the same user](crate#who-may-connect).
    ///
    /// It connects at its first call. If a server does not answer
    /// within 2 s, the call goes to the next one, for 10 s in all. It sends 32 calls at once,
    /// and further ones wait.
    ///
    /// It stays with the first cluster that it reaches, and learns the addresses of that cluster's
    /// members. A restored cluster is another one, and needs a new handle.
    pub fn remote(
        addresses: impl IntoIterator<Item = impl Into<String>>,
        secret: Option<&[u8]>,
    ) -> Self {
        let addresses = addresses.into_iter().map(Into::into).collect();
        Self::new(Route::Remote(Servers::new(addresses, secret.map(Vec::from)).into()))
    }

    /// Replicates a command, and returns its output. It takes effect exactly once, although it may be
    /// retried after a lost reply or a new leader. If you drop the future, the outcome is unknown.
    pub async fn execute(&self, command: M::Command) -> Result<M::Output, Error> {
        let bytes = encoded(command, M::COMMAND_VERSION)?;
        let mut known = locked(&self.0.sessions).pop();
        loop {
            let caller = known.take().map_or_else(new_session, Ok)?;
            let done = self.call(Call::Command(Some(caller), bytes.clone())).await?;
            // The servers have removed a session that was idle for long.
            if done == Err(Trouble::Forgotten) && caller.number > 1 {
                continue;
            }
            let done = done.map_err(Error::of)?;
            locked(&self.0.sessions).push(Caller { number: caller.number + 1, ..caller });
            let lost = |why| Error::Unknown(format!("it was done, but its output is lost: {why}"));
            return done.result.and_then(|bytes| decode(&bytes)).map_err(lost);
        }
    }

    /// Answers a query linearizably: it sees every command that has returned before it began. It
    /// makes no entry in the log.
    pub async fn query(&self, query: M::Query) -> Result<M::Answer, Error> {
        let done = self.call(Call::Query(encoded(query, 0)?)).await?.map_err(Error::of)?;
        let lost = |why| Error::NotDone(format!("its answer is lost: {why}"));
        done.result.and_then(|bytes| decode(&bytes)).map_err(lost)
    }

    /// Changes the members or the leader, and returns when that is committed: within about a minute.
    ///
    /// A change has several steps, so either error may leave some of them done: a new server may be a
    /// learner, for example, which has no vote. It is always safe to ask for the same change again.
    pub async fn change(&self, change: Change) -> Result<(), Error> {
        self.0.route.ask(Ask::Change(Box::new(change))).await?.changed().map_err(Error::of)
    }

    /// What one server knows: the one in this process, or the one that a remote handle uses now.
    pub async fn status(&self) -> Result<Status, Error> {
        let (_, status) = self.0.route.ask(Ask::Status).await?.status().map_err(Error::of)?;
        Ok(status)
    }

    async fn call(&self, call: Call) -> Result<Result<Done, Trouble>, Error> {
        // A frame beyond its limit would only close the connection.
        call.excess().map_or(Ok(()), |why| Err(Error::NotDone(why)))?;
        Ok(self.0.route.ask(Ask::Call(call.into())).await?.done())
    }
}

fn new_session() -> Result<Caller, Error> {
    let client = random::number().map_err(|error| Error::NotDone(error.to_string()))?;
    Ok(Caller { client, number: 1 })
}

#[expect(
    clippy::needless_pass_by_value,
    reason = "a future that keeps the value would need it to be `Sync`"
)]
fn encoded(value: impl Serialize + DeserializeOwned, version: u32) -> Result<Vec<u8>, Error> {
    let bytes = lossless::encode(&value).map(|bytes| stored::with_version(bytes, version));
    bytes.map_err(|why| Error::NotDone(format!("it cannot be sent: {why}")))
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::inbox::{Inbox, Incoming};
    use crate::sample::Texts;
    use crate::wire::Tell;
    use kvraft_engine::types::LogIndex;

    #[tokio::test]
    async fn a_command_in_a_removed_session_is_made_in_a_new_one() {
        let (sender, mut asked) = tokio::sync::mpsc::unbounded_channel();
        let handle = Handle::<Texts>::new(Route::Local(Inbox(sender)));
        tokio::spawn(async move {
            while let Some(Incoming::Asked(Ask::Call(call), reply)) = asked.recv().await {
                let is_first = matches!(*call, Call::Command(Some(Caller { number: 1, .. }), _));
                let done = Tell::Done(Done { index: LogIndex(1), result: Ok([7].into()) });
                let _ = reply.send(if is_first { done } else { Tell::Trouble(Trouble::Forgotten) });
            }
        });
        for _ in 0..2 {
            assert_eq!(handle.execute("text".into()).await, Ok(7));
        }
    }
}
