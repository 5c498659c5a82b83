//! Sends the log to the standard error, a line for each event. Another thread writes the lines, because
//! a pipe that nobody reads would block the server. Lines beyond a limit are dropped, and counted.

use kvraft_engine::printable::printable;
use std::io::{self, Write};
use std::sync::OnceLock;
use std::sync::mpsc::{Sender, SyncSender, channel, sync_channel};
use std::time::Duration;

/// The maximum number of lines that wait.
const LINES_MAX: usize = 4_096;

/// The time for which the end of the process waits for them.
const PATIENCE: Duration = Duration::from_secs(1);

enum Order {
    Line(Vec<u8>),
    /// Asks for a reply when the earlier lines are written.
    Finish(Sender<()>),
}

static ORDERS: OnceLock<SyncSender<Order>> = OnceLock::new();

/// Takes one line with each write.
struct Lines {
    orders: SyncSender<Order>,
    dropped: u64,
}

impl Write for Lines {
    fn write(&mut self, line: &[u8]) -> io::Result<usize> {
        let mut text = Vec::new();
        if self.dropped > 0 {
            writeln!(text, "{} lines were dropped, because the log was not read", self.dropped)?;
        }
        text.extend_from_slice(line);
        let is_queued = self.orders.try_send(Order::Line(text)).is_ok();
        self.dropped = if is_queued { 0 } else { self.dropped + 1 };
        Ok(line.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

pub fn begin() {
    let orders = ORDERS.get_or_init(start_writer).clone();
    let level = env_logger::Env::new().filter_or("KVRAFT_LOG", "info");
    let _ = env_logger::Builder::from_env(level)
        .target(env_logger::Target::Pipe(Box::new(Lines { orders, dropped: 0 })))
        .format(|line, record| {
            let (time, words) = (line.timestamp_millis(), record.args().to_string());
            writeln!(line, "{time} {:5} {}", record.level(), printable(&words))
        })
        .try_init();
}

fn start_writer() -> SyncSender<Order> {
    let (sender, orders) = sync_channel(LINES_MAX);
    std::thread::spawn(move || {
        for order in orders {
            match order {
                Order::Line(line) => _ = io::stderr().write_all(&line),
                Order::Finish(reply) => _ = reply.send(()),
            }
        }
    });
    sender
}

/// Waits a moment for the lines that are left. Returns whether all were written.
pub fn finish() -> bool {
    let Some(orders) = ORDERS.get() else { return true };
    let (reply, finished) = channel();
    orders.try_send(Order::Finish(reply)).is_ok() && finished.recv_timeout(PATIENCE).is_ok()
}
