//! The memory for requests that arrive and for responses that leave, over all connections.

use crate::budget::Budget;
use crate::locked;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, Weak};
use std::time::Duration;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};

/// So many bytes belong to the share of their connection, so that large values never block small ones.
const SMALL: usize = 4 << 10;

/// How long a request waits for room. Its body stays with the system meanwhile.
const PATIENCE: Duration = Duration::from_secs(1);

#[derive(Debug)]
pub struct Transit {
    /// A permit for each byte.
    free: Arc<Semaphore>,
    /// The room of each value that is being sent, by its address.
    values: Mutex<BTreeMap<usize, Weak<Room>>>,
}

/// Bytes that are free again when this is dropped.
#[derive(Debug, Default)]
pub struct Room(Option<OwnedSemaphorePermit>);

impl Transit {
    pub fn new(budget: Budget) -> Self {
        Self { free: Arc::new(Semaphore::new(budget.transit())), values: Mutex::default() }
    }

    /// Makes `room` hold this many bytes. None if too few are free now.
    pub fn grow(&self, Room(held): Room, bytes: usize) -> Option<Room> {
        let missing =
            bytes.saturating_sub(held.as_ref().map_or(0, OwnedSemaphorePermit::num_permits));
        if bytes <= SMALL {
            return Some(Room(held));
        }
        let mut more = self.free.clone().try_acquire_many_owned(missing.try_into().ok()?).ok()?;
        if let Some(held) = held {
            more.merge(held);
        }
        Some(Room(Some(more)))
    }

    pub fn take(&self, bytes: usize) -> Option<Room> {
        self.grow(Room::default(), bytes)
    }

    pub async fn wait_for(&self, bytes: usize) -> Option<Room> {
        if let Some(room) = self.take(bytes) {
            return Some(room);
        }
        let waiting = self.free.clone().acquire_many_owned(bytes.try_into().ok()?);
        Some(Room(Some(tokio::time::timeout(PATIENCE, waiting).await.ok()?.ok()?)))
    }

    /// Room for a value that is sent without a copy. All readers of one value share it. The caller
    /// keeps the value as long as the room, so its address is not used again meanwhile.
    pub fn share(&self, value: &str) -> Option<Arc<Room>> {
        if value.len() <= SMALL {
            return Some(Arc::default());
        }
        let (mut values, address) = (locked(&self.values), value.as_ptr().addr());
        if let Some(room) = values.get(&address).and_then(Weak::upgrade) {
            return Some(room);
        }
        let room = Arc::new(self.take(value.len())?);
        values.retain(|_, room| room.strong_count() > 0);
        values.insert(address, Arc::downgrade(&room));
        Some(room)
    }
}
