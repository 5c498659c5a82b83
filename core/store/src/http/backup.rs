//! `/backup`: the state of one moment, encoded while it is sent.

use super::reply::{self, Refusal, Reply};
use crate::backup;
use crate::handle::Handle;
use std::sync::Arc;
use tokio::sync::Semaphore;

/// Each backup keeps the values that are overwritten meanwhile.
pub const AT_ONCE_MAX: usize = 2;

pub async fn answer(handle: &Handle, free: &Arc<Semaphore>) -> Result<Reply, Refusal> {
    let busy = |_| Refusal::later("busy", "Other backups are under way; try again soon.");
    let permit = free.clone().try_acquire_owned().map_err(busy)?;
    let parts = handle.inbox.read(backup::encode).await?;
    let (mut body, reply) = reply::stream("application/octet-stream");
    tokio::spawn(async move {
        for part in parts {
            if body.send_data(part.into()).await.is_err() {
                break;
            }
            tokio::task::yield_now().await;
        }
        drop(permit);
    });
    Ok(reply)
}
