//! A run as the judges look at it: its facts, with each response joined to its request.

use super::words;
use crate::evidence::asides::Aside;
use crate::evidence::entries::{Entries, EntryNumber};
use crate::evidence::picture::{self, Exchanges};
use crate::evidence::record::{Content, Record, Rpc, State, What};
use crate::evidence::run::TestRun;
use crate::sentence::Word;
use crate::types::NodeId;

/// A run under review.
pub(super) struct Case<'a> {
    pub(super) run: &'a TestRun,
    pub(super) entries: &'a Entries,
    pub(super) exchanges: Vec<Exchange<'a>>,
    /// For each record, the position in `exchanges` of its message.
    of_record: Vec<Option<usize>>,
    pub(super) has_snapshots: bool,
    /// Whether starts are traced. Otherwise a restart looks like a server that goes back.
    pub(super) has_lives: bool,
}

/// A request between two servers, and the positions of the records that tell its way.
pub(super) struct Exchange<'a> {
    pub(super) from: NodeId,
    pub(super) to: NodeId,
    pub(super) request: &'a Content,
    pub(super) sent: usize,
    pub(super) received: Option<usize>,
    pub(super) answered: Option<usize>,
    pub(super) returned: Option<usize>,
    /// The response, with the first record that shows it.
    pub(super) response: Option<(usize, &'a Content)>,
}

impl<'a> Exchange<'a> {
    /// The steps that are no guesses, if the request is certainly one between two servers.
    fn certain(run: &'a TestRun, steps: &picture::Exchange) -> Option<Self> {
        let [sent, received, answered, returned] =
            [Some(steps.sent), steps.received, steps.answered, steps.returned]
                .map(|step| step.filter(|at| !run.records[*at].is_guess));
        let response = picture::Exchange { answered, returned, ..*steps }.shown_reply(run);
        let (from, to, request) = (steps.from?, steps.to?, steps.request(run)?);
        Some(Self { from, to, request, sent: sent?, received, answered, returned, response })
    }

    pub(super) fn is(&self, rpc: Rpc) -> bool {
        self.request.rpc == Some(rpc)
    }

    pub(super) fn is_from_leader(&self) -> bool {
        self.is(Rpc::Append) || self.is(Rpc::Snapshot)
    }

    /// Whether the response certainly says yes. One with a later term is a no, whatever it says.
    pub(super) fn is_granted(&self) -> bool {
        self.response.is_some_and(|(_, response)| {
            response.is_granted == Some(true) && response.term <= self.request.term
        })
    }

    /// Whether the response certainly says no.
    pub(super) fn is_refused(&self) -> bool {
        self.response.is_some_and(|(_, response)| response.is_granted == Some(false))
    }

    /// The record that shows the response.
    pub(super) fn shown(&self) -> usize {
        self.response.map_or(self.sent, |(at, _)| at)
    }

    /// The last index that a leader's request covers.
    pub(super) fn end(&self) -> Option<i64> {
        let count = if self.is(Rpc::Snapshot) { 0 } else { self.request.count? };
        Some(self.request.index? + i64::from(count))
    }
}

impl<'a> Case<'a> {
    pub(super) fn new(run: &'a TestRun, entries: &'a Entries) -> Self {
        let mut case = Self {
            run,
            entries,
            exchanges: Vec::new(),
            of_record: Vec::new(),
            has_snapshots: run.records.iter().any(|record| record.what.tells_of_snapshot()),
            has_lives: false,
        };
        case.has_lives = case.tells(|what| matches!(what, What::Started { .. }));
        let all = Exchanges::new(run);
        for at in 0..run.records.len() {
            let position = match all.of(at) {
                Some(steps) if steps.sent == at => Exchange::certain(run, steps).map(|exchange| {
                    case.exchanges.push(exchange);
                    case.exchanges.len() - 1
                }),
                Some(steps) => case.of_record[steps.sent],
                None => None,
            };
            case.of_record.push(position);
        }
        case
    }

    /// The records that may be judged, with their positions: no guesses, and no ended lives.
    pub(super) fn facts(&self) -> impl Iterator<Item = (usize, &'a What)> + use<'a> {
        let records = self.run.records.iter().enumerate();
        let certain = records.filter(|(_, record)| !record.is_guess && !record.is_after_death);
        certain.map(|(at, record)| (at, &record.what))
    }

    pub(super) fn tells(&self, fits: impl Fn(&What) -> bool) -> bool {
        self.facts().any(|(_, what)| fits(what))
    }

    pub(super) fn shows(&self, fits: impl Fn(&State) -> bool) -> bool {
        self.tells(|what| matches!(what, What::Shown { state, .. } if fits(state)))
    }

    /// The message that a record is about.
    pub(super) fn exchange(&self, at: usize) -> Option<&Exchange<'a>> {
        self.of_record[at].map(|position| &self.exchanges[position])
    }

    /// The request that leaves in a record.
    pub(super) fn sent(&self, at: usize) -> Option<&Exchange<'a>> {
        self.exchange(at).filter(|exchange| exchange.sent == at)
    }

    /// The request that is first known to be handled in a record.
    pub(super) fn handled(&self, at: usize) -> Option<&Exchange<'a>> {
        self.exchange(at).filter(|exchange| exchange.answered.or(exchange.returned) == Some(at))
    }

    /// Whether all requests of this kind are traced and understood.
    pub(super) fn has_all(&self, rpc: Rpc) -> bool {
        let mut requests = self.exchanges.iter().filter(|exchange| exchange.is(rpc)).peekable();
        self.run.has_all_messages
            && requests.peek().is_some()
            && requests.all(|exchange| exchange.request.term.is_some())
    }

    /// The time of a record, in milliseconds.
    pub(super) fn ms(&self, at: usize) -> u64 {
        self.run.records[at].time / 1000
    }

    pub(super) fn majority(&self) -> usize {
        self.run.servers as usize / 2 + 1
    }

    /// Whether the test has passed; none if that is unknown.
    pub(super) fn is_passed(&self) -> Option<bool> {
        self.run.result.as_ref().map(|result| result.is_passed)
    }

    /// The place in the source that a record names; empty if none.
    pub(super) fn place(&self, at: usize) -> &'a str {
        let What::Shown { state, .. } = &self.run.records[at].what else { return "" };
        state.at.as_deref().unwrap_or_default()
    }

    /// The place in the source where a record applies a command: the one that it names, or else
    /// that of the server's last change of `lastApplied`.
    pub(super) fn place_of_apply(&self, at: usize, server: NodeId) -> &'a str {
        if let Some(place) = self.sent_at(at) {
            return place;
        }
        let (mut applied, mut place) = (None, "");
        for (at, what) in self.facts().take_while(|(before, _)| *before < at) {
            if let What::Shown { server: shows, state } = what
                && *shows == server
                && state.applied.is_some()
            {
                let has_risen = applied.is_some() && applied < state.applied;
                (applied, place) = (state.applied, if has_risen { self.place(at) } else { place });
            }
        }
        place
    }

    /// What the lines of the run tell beyond their records.
    pub(super) fn asides(&self) -> impl Iterator<Item = &'a Aside> + use<'a> {
        let line = |record: Option<&Record>| record.map_or(0, |record| record.line);
        self.entries.asides.between(line(self.run.records.first()), line(self.run.records.last()))
    }

    pub(super) fn term_of(&self, entry: EntryNumber) -> Option<i64> {
        self.entries.get(entry).term
    }

    /// Whether two entries certainly differ.
    pub(super) fn differ(&self, one: EntryNumber, other: EntryNumber) -> bool {
        let (one, other) = (self.entries.get(one), self.entries.get(other));
        one.term.zip(other.term).is_some_and(|(one, other)| one != other)
            || one.has_command() && other.has_command() && one.text != other.text
    }

    /// Why a mistake with snapshots is no cause, if it is none.
    pub(super) fn unless_snapshots(&self) -> Option<&'static Word> {
        (self.run.has_all_messages && !self.has_snapshots).then_some(words::NO_SNAPSHOT)
    }
}

/// The program's name for a variable, or that of Figure 2.
pub(super) fn name_or<'a>(name: &'a str, usual: &'a str) -> &'a str {
    if name.is_empty() { usual } else { name }
}
