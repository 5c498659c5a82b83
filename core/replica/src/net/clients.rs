//! The connections of clients. When all seats are taken, the connection that was idle for longest is
//! closed, so neither idle clients nor those whose machines have vanished keep others out.

use super::frames::{self, Frames};
use super::handshake::in_time;
use super::local::Local;
use crate::call::Trouble;
use crate::codec::invalid;
use crate::service::Service;
use crate::wire::{Ask, Cluster, Tell, ToHandle};
use std::io;
use std::sync::Arc;
use std::time::Duration;
use tokio::io::AsyncBufReadExt;
use tokio::net::tcp::{OwnedReadHalf, OwnedWriteHalf};
use tokio::sync::{Notify, Semaphore, watch};
use tokio::time::{Instant, timeout};

/// A connection keeps its seat for this long after a call, and a new one waits as long for a seat.
const GRACE: Duration = Duration::from_millis(100);

/// The time for which a request that is still arriving may keep its seat and its memory.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(30);

pub type ClusterNews = watch::Receiver<Option<Arc<Cluster>>>;

pub struct Clients {
    seats: Semaphore,
    seat_count: usize,
    /// Idle connections wait for it, and it wakes them in that order.
    seat_wanted: Notify,
    cluster: ClusterNews,
}

impl Clients {
    /// Clients get three quarters of the listener's connections. The others are for peers.
    pub fn new(cluster: ClusterNews, connections_max: usize) -> Self {
        let seat_count = connections_max / 4 * 3;
        Self { seats: Semaphore::new(seat_count), seat_count, seat_wanted: Notify::new(), cluster }
    }

    /// Answers one call after the other, and tells the client about the cluster.
    pub async fn serve<S: Service>(
        &self,
        mut reader: Frames<OwnedReadHalf>,
        mut writer: OwnedWriteHalf,
        Local { inbox, transit, .. }: &Local<S>,
    ) -> io::Result<()> {
        let mut send = async |frame: ToHandle<S>| in_time(frames::send(&mut writer, &frame)).await;
        if self.seats.available_permits() == 0 {
            self.seat_wanted.notify_one();
        }
        let Ok(_seat) = timeout(GRACE, self.seats.acquire()).await else {
            let why =
                format!("there are too many clients: {} connections are in use", self.seat_count);
            send(ToHandle::Tell(Tell::Trouble(Trouble::Invalid(why.clone())))).await?;
            return Err(invalid(why));
        };
        // The original has seen no value, so the copy begins with the current one.
        let (mut cluster, mut used) = (self.cluster.clone(), Instant::now());
        loop {
            tokio::select! {
                biased;
                Ok(()) = cluster.changed() => {
                    let Some(news) = cluster.borrow_and_update().clone() else { continue };
                    send(ToHandle::Cluster(news)).await?;
                    continue;
                }
                input = reader.stream.fill_buf() => { input?; }
                () = self.seat_wanted.notified() => {
                    if used.elapsed() < GRACE {
                        continue;
                    }
                    return Ok(());
                }
            }
            let (mut tell, mut room) = (Tell::Trouble(Trouble::Busy), None);
            let request = timeout(REQUEST_TIMEOUT, reader.next_within::<Ask<S>>(transit)).await??;
            if let Some((ask, _room)) = request {
                let has_effect = ask.has_effect();
                let told = inbox.ask(ask).await;
                // The value, and its copy in the frame.
                room = transit.take(2 * told.size());
                if room.is_some() {
                    tell = told;
                } else if has_effect {
                    tell = Tell::Trouble(Trouble::Unknown);
                }
            }
            // The call may have replaced this server, which then stops.
            if let Some(news) = unseen(&mut cluster) {
                send(ToHandle::Cluster(news)).await?;
            }
            send(ToHandle::Tell(tell)).await?;
            drop(room);
            used = Instant::now();
        }
    }
}

fn unseen(cluster: &mut ClusterNews) -> Option<Arc<Cluster>> {
    Some(cluster.borrow_and_update()).filter(watch::Ref::has_changed)?.clone()
}
