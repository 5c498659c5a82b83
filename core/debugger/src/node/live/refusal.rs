//! Why an order is not done.

use crate::node::failure::Failure;
use crate::node::member::Member;
use crate::node::world::NodeWorld;

pub enum NotDone {
    /// Nothing has changed. The code tells why.
    Refused(&'static str),
    /// The run has ended at it.
    Failed(Failure),
}

pub type Done<T = ()> = Result<T, NotDone>;

pub const BAD_ORDER: NotDone = NotDone::Refused("bad-order");

impl From<Failure> for NotDone {
    fn from(failure: Failure) -> Self {
        Self::Failed(failure)
    }
}

pub fn refuse_if(is_so: bool, code: &'static str) -> Done {
    if is_so { Err(NotDone::Refused(code)) } else { Ok(()) }
}

/// A member of an order, if it could be read.
pub fn valid<T>(read: Result<T, Failure>) -> Done<T> {
    read.map_err(|_| BAD_ORDER)
}

/// The server that a member names.
pub fn server(world: &NodeWorld<'_>, member: Member<'_, '_>) -> Done<u32> {
    valid(member.number())?;
    member.below(world.servers).map_err(|_| NotDone::Refused("no-server"))
}
