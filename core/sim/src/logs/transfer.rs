//! A moment as a list of numbers, so that the page's core can hand it to the module with the answers.

use super::moment::{Moment, Offer};
use super::{Log, Logs};
use crate::sim::SERVERS_MAX;

impl Moment {
    /// The base and the number of servers; each server's term, role, whether it is down, log and disk; then each offer. A log begins with its length.
    pub fn to_numbers(&self) -> Vec<u64> {
        let mut numbers = vec![self.logs.base, self.disks.len() as u64];
        let mut add =
            |head: &[u64], log: &[u64]| numbers.extend([head, &[log.len() as u64], log].concat());
        for (log, disk) in self.logs.servers.iter().zip(&self.disks) {
            add(&[log.term.unwrap_or(0), log.is_leader.into(), log.is_down.into()], &log.terms);
            add(&[], disk);
        }
        for offer in &self.offers {
            add(&[offer.to.into(), offer.led], &offer.log);
        }
        numbers
    }

    /// None unless the numbers have the form that `to_numbers` gives them.
    pub fn from_numbers(numbers: &[u64]) -> Option<Self> {
        let (&[base, count], mut rest) = numbers.split_first_chunk()?;
        let mut moment = Self {
            logs: Logs { base, servers: Vec::new() },
            disks: Vec::new(),
            offers: Vec::new(),
        };
        for _ in 0..count {
            let term = Some(*rest.split_off_first()?);
            let is_leader = *rest.split_off_first()? == 1;
            let is_down = *rest.split_off_first()? == 1;
            moment.logs.servers.push(Log {
                terms: take_log(&mut rest)?,
                term,
                is_leader,
                is_down,
                ..Log::default()
            });
            moment.disks.push(take_log(&mut rest)?);
        }
        while let Some(&to) = rest.split_off_first() {
            let (to, led) = (u32::try_from(to).ok()?, *rest.split_off_first()?);
            moment.offers.push(Offer { to, led, log: take_log(&mut rest)? });
        }
        (1..=SERVERS_MAX.into()).contains(&count).then_some(moment)
    }
}

fn take_log(rest: &mut &[u64]) -> Option<Vec<u64>> {
    let len = usize::try_from(*rest.split_off_first()?).ok()?;
    Some(rest.split_off(..len)?.to_vec())
}
