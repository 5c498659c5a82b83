//! Reads the bodies of requests, within limits of size, time and memory.

use super::reply::Refusal;
use http_body_util::BodyExt;
use hyper::body::{Body, Incoming};
use hyper::{Request, StatusCode, header};
use kvraft_engine::kv::{Text, VALUE_MAX};
use std::time::Duration;
use tokio::sync::{Semaphore, SemaphorePermit};

/// The bytes that the bodies of all unanswered requests may have together.
const TOGETHER_MAX: usize = 256 << 20;

pub struct Bodies {
    /// A permit for each byte.
    room: Semaphore,
    timeout: Duration,
}

impl Bodies {
    /// Each body must arrive within `timeout`.
    pub fn new(timeout: Duration) -> Self {
        Self { room: Semaphore::new(TOGETHER_MAX), timeout }
    }

    /// The body, and its room, which is free again when it is dropped.
    pub async fn text(
        &self,
        request: &mut Request<Incoming>,
    ) -> Result<(Text, SemaphorePermit<'_>), Refusal> {
        if request.headers().get(header::CONTENT_ENCODING).is_some_and(|it| it != "identity") {
            let message = "Send the value as it is, without a Content-Encoding.";
            return Err(Refusal::new(StatusCode::UNSUPPORTED_MEDIA_TYPE, "not-text", message));
        }
        if request.headers().contains_key(header::CONTENT_RANGE) {
            let message = "Send the whole value, without a Content-Range; nothing was done.";
            return Err(Refusal::bad("bad-header", message));
        }
        let body = request.body_mut();
        let most = body.size_hint().exact().unwrap_or(VALUE_MAX as u64);
        let most = u32::try_from(most).ok().filter(|most| *most as usize <= VALUE_MAX);
        let room = self.room.try_acquire_many(most.ok_or_else(too_long)?).map_err(|_| {
            Refusal::later("busy", "Too many values are waiting; nothing was done, try again soon.")
        })?;
        let Ok(text) = tokio::time::timeout(self.timeout, whole(body)).await else {
            let message = format!("The body has not arrived in {} ms.", self.timeout.as_millis());
            return Err(Refusal::new(StatusCode::REQUEST_TIMEOUT, "too-slow", message));
        };
        Ok((text?, room))
    }
}

async fn whole(body: &mut Incoming) -> Result<Text, Refusal> {
    let mut bytes = Vec::new();
    while let Some(frame) = body.frame().await {
        let frame = frame.map_err(|_| Refusal::bad("cut-off", "The body is not complete."))?;
        let Some(piece) = frame.data_ref() else { continue };
        if bytes.len() + piece.len() > VALUE_MAX {
            return Err(too_long());
        }
        // Nearly every body is one piece, which needs no buffer.
        if bytes.is_empty() && body.is_end_stream() {
            return utf8(piece);
        }
        bytes.extend_from_slice(piece);
    }
    utf8(&bytes)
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
