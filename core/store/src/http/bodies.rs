//! Reads the bodies of requests, within limits of size, time and memory.

use super::reply::Refusal;
use http_body_util::BodyExt;
use hyper::body::{Body, Incoming};
use hyper::{Request, StatusCode, header};
use kvraft_engine::kv::{Text, VALUE_MAX};
use kvraft_replica::transit::{Room, Transit};
use std::sync::Arc;
use std::time::Duration;

pub struct Bodies {
    pub transit: Arc<Transit>,
    timeout: Duration,
}

impl Bodies {
    /// Each body must arrive within `timeout`.
    pub fn new(transit: Arc<Transit>, timeout: Duration) -> Self {
        Self { transit, timeout }
    }

    /// The body, and its room.
    pub async fn text(&self, request: &mut Request<Incoming>) -> Result<(Text, Room), Refusal> {
        if request.headers().get(header::CONTENT_ENCODING).is_some_and(|it| it != "identity") {
            let message = "Send the value as it is, without a Content-Encoding.";
            return Err(Refusal::new(StatusCode::UNSUPPORTED_MEDIA_TYPE, "not-text", message));
        }
        if request.headers().contains_key(header::CONTENT_RANGE) {
            let message = "Send the whole value, without a Content-Range; nothing was done.";
            return Err(Refusal::bad("bad-header", message));
        }
        let body = request.body_mut();
        let length = usize::try_from(body.size_hint().lower()).ok().filter(|it| *it <= VALUE_MAX);
        let length = length.ok_or_else(too_long)?;
        let room = self.transit.wait_for(length).await.ok_or_else(no_room)?;
        let Ok(whole) = tokio::time::timeout(self.timeout, self.whole(body, length, room)).await
        else {
            let message = format!("The body has not arrived in {} ms.", self.timeout.as_millis());
            return Err(Refusal::new(StatusCode::REQUEST_TIMEOUT, "too-slow", message));
        };
        whole
    }

    /// A body without an announced length gets its room as it arrives.
    async fn whole(
        &self,
        body: &mut Incoming,
        announced: usize,
        mut room: Room,
    ) -> Result<(Text, Room), Refusal> {
        let mut bytes = Vec::new();
        while let Some(frame) = body.frame().await {
            let frame = frame.map_err(|_| Refusal::bad("cut-off", "The body is not complete."))?;
            let Some(piece) = frame.data_ref() else { continue };
            let length = bytes.len() + piece.len();
            if length > VALUE_MAX {
                return Err(too_long());
            }
            // Nearly every body is one piece, which needs no buffer.
            if piece.len() == announced {
                return Ok((utf8(piece)?, room));
            }
            if length > bytes.capacity() {
                let capacity = if announced > 0 { announced } else { length.next_power_of_two() };
                room = self.transit.grow(room, capacity).ok_or_else(no_room)?;
                bytes.reserve_exact(capacity - bytes.len());
            }
            bytes.extend_from_slice(piece);
        }
        Ok((utf8(&bytes)?, room))
    }
}

pub fn no_room() -> Refusal {
    Refusal::later("busy", "Too many values are under way; nothing was done, try again soon.")
}

fn utf8(bytes: &[u8]) -> Result<Text, Refusal> {
    std::str::from_utf8(bytes).map(Text::from).map_err(|error| {
        let at = error.valid_up_to() + 1;
        let message = format!("Byte {at} of the value is not UTF-8; send other data as Base64.");
        Refusal::bad("not-text", message)
    })
}

pub fn too_long() -> Refusal {
    let message = format!("A value has at most {VALUE_MAX} bytes; nothing was done.");
    Refusal::new(StatusCode::PAYLOAD_TOO_LARGE, "value-too-long", message)
}
