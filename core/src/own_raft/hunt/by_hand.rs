//! The class of the faults that a person or a scenario has made in a live run.

use super::faults::Class;
use crate::evidence::TestRun;
use crate::evidence::picture::Exchanges;

/// The longest time that a request takes on the course's network, in µs.
const DELAY_MAX: u64 = 27_000;

/// For each class beyond the course's network that the run needs, the first line that does.
pub fn classes(trace: &str, run: &TestRun) -> Vec<(u32, Class)> {
    let first =
        |text: &str| Some((1..).zip(trace.lines()).find(|(_, line)| line.contains(text))?.0);
    let exchanges = Exchanges::new(run);
    let late = exchanges.until(usize::MAX).iter().filter_map(|exchange| {
        let (sent, received) = (&run.records[exchange.sent], &run.records[exchange.received?]);
        (received.time.saturating_sub(sent.time) > DELAY_MAX).then_some(received.line)
    });
    let lines = [
        (first(r#""e":"pause""#), Class::Schedule),
        (late.min(), Class::Late),
        (first(r#","copy":"#), Class::Duplicate),
    ];
    lines.into_iter().filter_map(|(line, class)| Some((line?, class))).collect()
}
