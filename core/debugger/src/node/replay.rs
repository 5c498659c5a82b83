//! The cuts and crashes of a course's test as decisions, so that a replay can switch them off.

use super::decisions::Topic;
use super::world::{NodeWorld, Outage};
use crate::hunt::Fault;
use serde_json::json;

impl NodeWorld<'_> {
    /// The sides that the servers get when the tester asks for these.
    pub fn decide_sides(&mut self, asked: &[Option<u32>]) -> Vec<Option<u32>> {
        let on_side = |side| self.all().filter(move |server| asked[*server as usize] == side);
        let alone = on_side(None).map(|server| vec![server]);
        let together = Some(on_side(Some(1)).collect::<Vec<_>>()).filter(|side| !side.is_empty());
        let groups: Vec<Vec<u32>> = alone.chain(together).collect();
        self.end_outages(|old| old.fault == Fault::Partition && !groups.contains(&old.servers));

        let mut sides = asked.to_vec();
        for group in groups {
            if !self.decide_outage(Fault::Partition, &group) {
                for server in group {
                    sides[server as usize] = Some(0);
                }
            }
        }
        sides
    }

    /// Whether a partition or a crash of the tester is on. It is decided once, when it begins.
    pub fn decide_outage(&mut self, fault: Fault, servers: &[u32]) -> bool {
        let Some(decisions) = &mut self.decisions else { return true };
        let is_same = |outage: &&Outage| outage.fault == fault && outage.servers == servers;
        if let Some(outage) = self.outages.iter().find(is_same) {
            return outage.is_on;
        }
        // A script keeps the order of its faults, but not their times.
        let number = decisions.next(Topic::Fault(fault), 0, 0);
        let is_on = decisions.is_listed(number).unwrap_or(true);
        if is_on {
            let members = if fault == Fault::Crash {
                json!({ "s": servers[0] })
            } else {
                json!({ "side": servers })
            };
            self.trace.decision(self.now, number, fault.name(), members);
        }
        self.is_off_script |= !is_on;
        // The tester does not start a server again that it finds up.
        if is_on || fault != Fault::Crash {
            self.outages.push(Outage { number, fault, servers: servers.to_vec(), is_on });
        }
        is_on
    }

    pub fn end_outages(&mut self, is_over: impl Fn(&Outage) -> bool) {
        for outage in self.outages.extract_if(.., |outage| is_over(outage)) {
            if outage.is_on {
                self.trace.ends(self.now, outage.number);
            }
        }
    }
}
