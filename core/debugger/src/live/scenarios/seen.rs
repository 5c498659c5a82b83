//! What a scenario remembers of the run so far.

use crate::evidence::{Content, EntryNumber, GrowingRun, Rpc, What};
use std::collections::BTreeMap;

/// A command that a leader has accepted.
#[derive(Clone, Debug)]
pub struct Proposal {
    text: Box<str>,
    /// The index that `Start` has named.
    index: i64,
    /// Its index in messages, which some programs count differently.
    pub position: i64,
}

#[derive(Clone, Debug, Default)]
pub struct Seen {
    /// The number of records that it includes.
    records: usize,
    pub proposals: Vec<Proposal>,
    /// The command that was first applied at each index.
    chosen: BTreeMap<i64, Box<str>>,
    /// The highest index that each server has applied.
    applied: BTreeMap<u32, i64>,
    /// The number of snapshots that each server has given its service.
    restored: BTreeMap<u32, i64>,
    /// For each follower, the term and the last index of the farthest AppendEntries that it has accepted.
    stored: BTreeMap<u32, (i64, i64)>,
    /// The same for those whose response has arrived.
    confirmed: BTreeMap<u32, (i64, i64)>,
    /// Whether a vote was granted, by term, candidate and voter.
    pub votes: BTreeMap<(i64, u32, u32), bool>,
}

/// The last index that an AppendEntries names or carries.
pub fn reach(request: &Content) -> Option<i64> {
    let shown = request.entries.as_ref().map_or(0, |entries| entries.len());
    let count = request.count.map_or(i64::try_from(shown).ok()?, i64::from);
    request.index.filter(|_| request.rpc == Some(Rpc::Append))?.checked_add(count)
}

impl Seen {
    /// Includes the new records.
    #[expect(clippy::wildcard_enum_match_arm, reason = "the present picture has the others")]
    pub fn follow(&mut self, growing: &GrowingRun) {
        let run = growing.run();
        let text = |entry: EntryNumber| &growing.file().entries.get(entry).text;
        for (at, record) in run.records.iter().enumerate().skip(self.records) {
            match &record.what {
                What::Proposed { index: Some(index), entry, .. } => {
                    let (text, index) = (text(*entry).clone(), *index);
                    self.proposals.push(Proposal { text, index, position: index });
                }
                What::Applied { server, index, entry } => {
                    self.chosen
                        .entry(*index)
                        .or_insert(entry.map(text).cloned().unwrap_or_default());
                    self.applied.insert(server.0, *index);
                }
                What::Restored { server, index } => {
                    *self.restored.entry(server.0).or_default() += 1;
                    self.applied.insert(server.0, self.applied(server.0).max(*index));
                }
                What::Sent { content, .. } => {
                    let Some((last, before)) = self.proposals.last_mut().zip(content.index) else {
                        continue;
                    };
                    let mut carried = (1..).zip(content.entries.iter().flatten());
                    if let Some((offset, _)) = carried.find(|(_, one)| *text(**one) == last.text) {
                        last.position = before.saturating_add(offset);
                    }
                }
                What::Answered { .. } => drop(self.hear(growing, at, false)),
                What::Returned { .. } => drop(self.hear(growing, at, true)),
                _ => {}
            }
        }
        self.records = run.records.len();
    }

    /// Takes note of a response that leaves, or is back.
    fn hear(&mut self, growing: &GrowingRun, at: usize, is_back: bool) -> Option<()> {
        let (run, exchange) = (growing.run(), growing.replay().exchanges().of(at)?);
        let (request, is_granted) = (exchange.request(run)?, exchange.reply(run)?.is_granted?);
        let (term, from, to) = (request.term?, exchange.from?.0, exchange.to?.0);
        if request.rpc == Some(Rpc::Vote) {
            self.votes.insert((term, from, to), is_granted);
        }
        let accepted = (term, reach(request).filter(|_| is_granted)?);
        let farthest = if is_back { &mut self.confirmed } else { &mut self.stored };
        farthest.entry(to).and_modify(|known| *known = accepted.max(*known)).or_insert(accepted);
        Some(())
    }

    pub fn applied(&self, server: u32) -> i64 {
        self.applied.get(&server).copied().unwrap_or_default()
    }

    pub fn times_restored(&self, server: u32) -> i64 {
        self.restored.get(&server).copied().unwrap_or_default()
    }

    /// The highest index that a server has applied.
    pub fn last_applied(&self) -> i64 {
        self.chosen.keys().next_back().copied().unwrap_or_default()
    }

    /// The number of indexes at which a proposal was applied.
    pub fn times_applied(&self, proposal: usize) -> usize {
        let text = self.proposals.get(proposal).map(|proposal| &proposal.text);
        self.chosen.values().filter(|chosen| Some(*chosen) == text).count()
    }

    pub fn has_applied(&self, server: u32, proposal: usize) -> bool {
        self.proposals.get(proposal).is_some_and(|Proposal { text, index, .. }| {
            self.chosen.get(index) == Some(text) && self.applied(server) >= *index
        })
    }

    /// Whether a follower has told the leader of a term that its log matches up to an index.
    pub fn has_stored(&self, follower: u32, term: i64, index: i64) -> bool {
        self.stored.get(&follower).is_some_and(|known| known.0 == term && known.1 >= index)
    }

    /// Whether the leader has heard that.
    pub fn has_confirmed(&self, follower: u32, term: i64, index: i64) -> bool {
        self.confirmed.get(&follower).is_some_and(|known| known.0 == term && known.1 >= index)
    }
}
