//! What every connection of a server needs.

use super::key::Key;
use crate::budget::Budget;
use crate::inbox::Inbox;
use crate::service::Service;
use crate::transit::Transit;
use kvraft_engine::types::NodeId;
use std::sync::Arc;

/// This side of a connection.
#[derive(Clone)]
pub struct Local<S: Service> {
    pub id: NodeId,
    pub incarnation: u64,
    pub key: Key,
    pub inbox: Inbox<S>,
    pub budget: Budget,
    /// The maximum number of connections that peers and clients may open.
    pub connections_max: usize,
    pub transit: Arc<Transit>,
}
