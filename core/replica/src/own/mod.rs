//! The service that runs a user's own [`StateMachine`].

pub mod calls;

pub(crate) mod snapshot;

mod data;

use crate::guarded;
use crate::lossless::decode;
use crate::service::Service;
use crate::state_machine::StateMachine;
use crate::status::Status;
use calls::{Call, Done, Proposal};
pub use data::Hosted;
use std::fmt;
use std::marker::PhantomData;

pub struct Own<M, const IS_SIMULATED: bool = false>(PhantomData<fn() -> M>);

impl<M: StateMachine, const IS_SIMULATED: bool> Service for Own<M, IS_SIMULATED> {
    const NAME: &'static str = {
        assert!(!M::NAME.is_empty(), "a state machine needs a name");
        M::NAME
    };
    const BACKUP: &'static str = "Replica::backup";
    const RESTORE: &'static str = "Replica::restore";
    const JOIN: &'static str = "only_joins";
    const IS_SIMULATED: bool = IS_SIMULATED;
    const COMMAND_VERSION: u32 = M::COMMAND_VERSION;
    const IS_OF_USER: bool = true;
    const STACK_BYTES: usize = guarded::STACK_BYTES;

    type Call = Call;
    type Done = Done;
    type Proposal = Proposal;
    type Data = Hosted<M>;
    /// With the name of the state machine.
    type Status = (String, Status);

    /// A committed command that cannot be decoded would stop all servers.
    fn refusal(call: &Call) -> Option<String> {
        let why = match call {
            Call::Command(_, bytes) => data::command::<M>(bytes).err(),
            Call::Query(bytes) => decode::<M::Query>(bytes).err(),
            Call::Nothing => None,
        };
        call.excess().or(why.map(|why| format!("the server cannot decode it: {why}")))
    }

    fn status(self, status: Status, _: &Hosted<M>) -> (String, Status) {
        (M::NAME.into(), status)
    }
}

// Derived implementations would demand these traits of `M`.

impl<M, const IS_SIMULATED: bool> Clone for Own<M, IS_SIMULATED> {
    fn clone(&self) -> Self {
        *self
    }
}

impl<M, const IS_SIMULATED: bool> Copy for Own<M, IS_SIMULATED> {}

impl<M, const IS_SIMULATED: bool> Default for Own<M, IS_SIMULATED> {
    fn default() -> Self {
        Self(PhantomData)
    }
}

impl<M, const IS_SIMULATED: bool> PartialEq for Own<M, IS_SIMULATED> {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl<M, const IS_SIMULATED: bool> Eq for Own<M, IS_SIMULATED> {}

impl<M, const IS_SIMULATED: bool> fmt::Debug for Own<M, IS_SIMULATED> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(std::any::type_name::<M>())
    }
}
