//! A clock that counts ticks and never goes back. A tick is a millisecond.

use std::pin::Pin;
use std::time::Duration;
use tokio::time::{Instant, Sleep, sleep_until};

/// A time in ticks.
pub fn ticks(time: Duration) -> u64 {
    u64::try_from(time.as_millis()).unwrap_or(u64::MAX)
}

pub struct Clock {
    started: Instant,
    alarm: Pin<Box<Sleep>>,
}

impl Clock {
    pub fn start() -> Self {
        let started = Instant::now();
        Self { started, alarm: Box::pin(sleep_until(started)) }
    }

    /// The ticks since the start.
    pub fn now(&self) -> u64 {
        ticks(self.started.elapsed())
    }

    /// Waits until this tick at the latest. An alarm that is set for an earlier moment stays:
    /// ringing early now and then costs less than setting it in every turn.
    pub async fn wait_until(&mut self, tick: u64) {
        let due = self.started + Duration::from_millis(tick);
        if self.alarm.is_elapsed() || due < self.alarm.deadline() {
            self.alarm.as_mut().reset(due);
        }
        self.alarm.as_mut().await;
    }
}
