//! The class of the faults that a person or a scenario has made in a live run.

use super::faults::Class;
use crate::evidence::TestRun;
use crate::evidence::picture::Exchanges;
use serde_json::Value;

/// The longest time that a request takes on the course's network, in µs.
const DELAY_MAX: u64 = 27_000;

/// For each class beyond the course's network that the run needs, the first line that does.
pub fn classes(trace: &str, run: &TestRun) -> Vec<(u32, Class)> {
    // The text only spares the parsing of most lines: a message may have it among its own fields.
    let first = |text: &str, fits: fn(Value) -> bool| {
        let is_it = |line: &str| line.contains(text) && serde_json::from_str(line).is_ok_and(fits);
        Some((1..).zip(trace.lines()).find(|(_, line)| is_it(line))?.0)
    };
    let exchanges = Exchanges::new(run);
    let late = exchanges.until(usize::MAX).iter().filter_map(|exchange| {
        let (sent, received) = (&run.records[exchange.sent], &run.records[exchange.received?]);
        (received.time.saturating_sub(sent.time) > DELAY_MAX).then_some(received.line)
    });
    let lines = [
        (first("pause", |line| line["e"] == "pause"), Class::Schedule),
        (late.min(), Class::Late),
        (first("copy", |line| line["e"] == "send" && line["copy"].is_u64()), Class::Duplicate),
    ];
    lines.into_iter().filter_map(|(line, class)| Some((line?, class))).collect()
}
