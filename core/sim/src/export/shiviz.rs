//! A log for [ShiViz](https://bestchai.bitbucket.io/shiviz/), which draws which events could
//! influence each other.
//!
//! Each event has two lines. The first has the tick and the event, in the words of
//! [`trace`](crate::trace). The second has the host where it happened, and the vector clock of that
//! host (Mattern 1989), with an entry for each host whose events could influence this one. A host's
//! own entry is 1 at its first event and grows by one with each.
//!
//! ```text
//! (?<tick>\d+) (?<event>.*)\n(?<host>\S+) (?<clock>{.*})
//!
//! 164 S3 → S1 RequestVote t1 last=0@0 (m1)
//! S3 {"S3":3}
//! 171 S1 receives m1 from S3
//! S1 {"S1":1,"S3":3}
//! ```
//!
//! The first line is the regular expression that ShiViz uses to parse the rest. The second line is
//! empty; it would separate several runs. The hosts are the servers `S1` … and clients `C1` …,
//! because only they have a state that events can influence. A message carries the clock of its
//! sender, and so does a copy that the network made of it. Events of the network itself have no
//! line: [`Event::Duplicated`], [`Event::Dropped`], [`Event::Held`], [`Event::Released`],
//! [`Event::Cut`], [`Event::Mended`], [`Event::Partitioned`], [`Event::Bridged`],
//! [`Event::CutOneWay`], [`Event::Healed`], [`Event::Calmed`], [`Event::Tuned`].

use super::on_the_way::OnTheWay;
use crate::sim::{Address, Event, World};
use kvraft_engine::types::{ClientId, NodeId, Tick};
use std::collections::VecDeque;
use std::fmt::Write;

/// The regular expression that ShiViz uses to parse the log. It is the first line.
pub const PARSER: &str = r"(?<tick>\d+) (?<event>.*)\n(?<host>\S+) (?<clock>{.*})";

/// For each host, the number of its events that could influence an event: first the servers, then
/// the clients.
type Clock = Vec<u64>;

/// Writes the log, one step of the world after another.
#[derive(Debug)]
pub(super) struct ShiViz {
    hosts: Vec<Address>,
    servers: usize,
    /// Each host's clock.
    clocks: Vec<Clock>,
    /// The clocks that messages on their way carry.
    carried: OnTheWay<Clock>,
}

impl ShiViz {
    /// Writes the lines before the first event. `world` is that at the end, which has all servers.
    pub(super) fn new(world: &World, lines: &mut VecDeque<String>) -> Self {
        lines.extend([PARSER.to_owned(), String::new()]);
        let (servers, clients) = (world.server_count(), world.setup().clients);
        let hosts = (1..=servers).map(|id| Address::Server(NodeId(id)));
        let hosts = hosts.chain((1..=clients).map(|id| Address::Client(ClientId(id))));
        let hosts: Vec<Address> = hosts.collect();
        let clocks = vec![vec![0; hosts.len()]; hosts.len()];
        Self { hosts, servers: servers as usize, clocks, carried: OnTheWay::new() }
    }

    /// Writes the events of one step.
    pub(super) fn write(&mut self, now: Tick, events: &[&Event], lines: &mut VecDeque<String>) {
        for event in events {
            if let Some(host) = host(event) {
                let at = self.position(host);
                self.take_part(at, event);
                lines.push_back(self.lines(now, at, event));
            } else if let Event::Duplicated { message, copy } = event {
                if let Some(clock) = self.carried.get(*message).cloned() {
                    self.carried.insert(*copy, clock);
                }
            } else if let Event::Dropped { message, .. } = event {
                self.carried.remove(*message);
            }
        }
    }

    fn position(&self, host: Address) -> usize {
        match host {
            Address::Server(server) => server.0 as usize - 1,
            Address::Client(client) => self.servers + client.0 as usize - 1,
        }
    }

    /// Advances the clock of the host where the event happens.
    fn take_part(&mut self, host: usize, event: &Event) {
        let clock = &mut self.clocks[host];
        if let Event::Delivered { message, .. } = event
            && let Some(carried) = self.carried.remove(*message)
        {
            for (known, count) in clock.iter_mut().zip(carried) {
                *known = count.max(*known);
            }
        }
        clock[host] += 1;
        if let Event::Sent { message, .. } = event {
            self.carried.insert(*message, clock.clone());
        }
    }

    fn lines(&self, now: Tick, host: usize, event: &Event) -> String {
        let mut text = format!("{now} ");
        // Keys and values may contain any character, but an event must be one line.
        for c in event.to_string().chars() {
            if c.is_control() { text.extend(c.escape_default()) } else { text.push(c) }
        }
        // Writing to a text cannot fail.
        let _ = write!(text, "\n{} ", self.hosts[host]);
        let known = self.hosts.iter().zip(&self.clocks[host]).filter(|(_, count)| **count > 0);
        for (at, (other, count)) in known.enumerate() {
            let _ = write!(text, "{}\"{other}\":{count}", if at > 0 { ',' } else { '{' });
        }
        text.push('}');
        text
    }
}

/// The host where an event happens; none for an event of the network.
fn host(event: &Event) -> Option<Address> {
    match *event {
        Event::Sent { from, .. } => Some(from),
        Event::Delivered { to, .. } => Some(to),
        Event::Raft { server, .. }
        | Event::Applied { server, .. }
        | Event::Restored { server, .. }
        | Event::Persisted { server, .. }
        | Event::Crashed { server }
        | Event::Restarted { server }
        | Event::Paused { server }
        | Event::Resumed { server }
        | Event::Written { server, .. }
        | Event::DiskFull { server, .. }
        | Event::WritesLost { server, .. } => Some(server.into()),
        Event::Called { client, .. } | Event::Returned { client, .. } => Some(client.into()),
        Event::Duplicated { .. }
        | Event::Dropped { .. }
        | Event::Cut { .. }
        | Event::Mended { .. }
        | Event::Partitioned { .. }
        | Event::Healed
        | Event::Tuned { .. }
        | Event::Bridged { .. }
        | Event::CutOneWay { .. }
        | Event::Calmed
        | Event::Held { .. }
        | Event::Released { .. } => None,
    }
}
