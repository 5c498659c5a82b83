//! Reads the records of one server through all its lives, and tells what its connection shows.

use crate::client::remote::{self, Remote};
use crate::http::watch::PREFIX;
use crate::watch::{self, Record, Told};
use http_body_util::BodyExt;
use hyper::StatusCode;
use hyper::body::Incoming;
use kvraft_engine::types::NodeId;
use std::time::Duration;
use tokio::sync::mpsc::Sender;
use tokio::time::{self, Instant};

/// The pause before the next connection.
const PAUSE: Duration = Duration::from_millis(25);
/// How long a response is awaited. A stopped server gives it when it goes on.
const RESPONSE_TIMEOUT: Duration = Duration::from_mins(1);
/// The maximum size of a record, in bytes.
const RECORD_MAX: usize = 64 << 20;

/// Never ends. A server that is not `expected` is not told to be down before it was seen.
pub(super) async fn follow(
    id: NodeId,
    mut remote: Remote,
    mut is_expected: bool,
    records: Sender<Vec<Record>>,
) {
    let request = remote::get(&format!("{PREFIX}{}", id.0));
    loop {
        let asked = watch::now();
        let is_down = match remote.open(&request, Instant::now() + RESPONSE_TIMEOUT).await {
            Ok(response) if response.status().is_success() => {
                is_expected = true;
                read(response.into_body(), asked, &records).await;
                let _ = records.send(vec![Record { time: 0, told: Told::Broken }]).await;
                false
            }
            // Another server has taken its address.
            Ok(response) => response.status() == StatusCode::NOT_FOUND,
            Err(silence) => silence.why == remote::NOT_RUNNING,
        };
        if is_down && is_expected {
            let _ = records.send(vec![Record { time: asked, told: Told::Down }]).await;
        }
        time::sleep(PAUSE).await;
    }
}

/// Passes on the records of one connection, with the times of this machine.
async fn read(mut body: Incoming, asked: u64, records: &Sender<Vec<Record>>) {
    let (mut bytes, mut shift) = (Vec::new(), 0);
    let answered = watch::now();
    while let Some(Ok(frame)) = body.frame().await {
        bytes.extend_from_slice(frame.data_ref().map_or(&[], |data| &data[..]));
        let Ok(mut read) = watch::decode(&mut bytes) else { return };
        // A server on this machine has begun between the request and the response.
        if let Some(&Record { time, told: Told::Begin { .. } }) = read.first()
            && !(asked..=answered).contains(&time)
        {
            shift = answered.wrapping_sub(time);
            read.insert(1, Record { time, told: Told::OtherClock });
        }
        for record in &mut read {
            record.time = record.time.wrapping_add(shift);
        }
        if records.send(read).await.is_err() || bytes.len() > RECORD_MAX {
            return;
        }
    }
}
