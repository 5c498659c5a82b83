//! Judges linearizability during a run. The cluster itself suggests an order: the one in which
//! commands are first applied. As long as every answer agrees with it, it is a linearization: each
//! write takes effect when it is applied, between its call and its return, and each read found what
//! the key held at some moment between its own call and return. This is cheap to check. An answer
//! that does not agree proves nothing yet; the whole history of that key is then judged, and again
//! as it grows.

use super::prefix::is_same;
use super::{Verdict, check, check_shortened, shorten};
use crate::check::breach::Breach;
use crate::check::property::Property;
use crate::check::report::Report;
use crate::sim::Operation;
use kvraft_engine::hash::fingerprint;
use kvraft_engine::kv::{Answer, Command, Execution, Request, Text, VALUE_MAX};
use kvraft_engine::meter::Meter;
use kvraft_engine::sorted::SortedMap;
use kvraft_engine::table::Table;
use kvraft_engine::tape::Tape;
use kvraft_engine::types::{ClientId, RequestNumber, Tick};
use std::collections::VecDeque;

/// What is known about the clients' history of a run so far.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Standing {
    /// It is linearizable.
    Linearizable,
    /// Undecided because of this key: its answers do not agree with the order in which commands
    /// were applied, but another order may explain them.
    Unsettled {
        /// The key.
        key: Text,
    },
    /// It is not linearizable: the operations of this key cannot be ordered.
    Illegal {
        /// The key.
        key: Text,
    },
}

/// History variables: what each key holds in the order of application, and what each client waits
/// for.
#[derive(Clone, Debug, Default)]
pub(in crate::check) struct Live {
    keys: Table<(Text, Held)>,
    clients: SortedMap<ClientId, Client>,
    /// Keys with answers that did not agree.
    doubted: SortedMap<Text, Doubt>,
    /// Whether calls have been removed from the history. It can then prove a violation, but it
    /// cannot dispel a doubt.
    is_shortened: bool,
}

/// What a key holds.
#[derive(Clone, Debug, Default)]
struct Held {
    now: Holding,
    /// Everything it has held since the oldest open call, oldest first.
    before: VecDeque<(Holding, Tick)>,
}

/// What a key holds at a certain time.
#[derive(Clone, Debug, Default)]
struct Holding {
    /// None if the key is missing.
    text: Option<Text>,
    version: u64,
}

/// What is known about a client.
#[derive(Clone, Debug, Default)]
struct Client {
    /// The current call, and when it was made.
    open: Option<(Tick, Command)>,
    /// Its last request that was answered.
    answered: Option<RequestNumber>,
    /// Its last request that changed something.
    effective: Option<RequestNumber>,
    /// Its latest calls that ended without a result and have not changed anything, oldest first.
    /// Each may still take effect, once and at any time.
    abandoned: VecDeque<RequestNumber>,
}

/// What is known about a doubted key.
#[derive(Clone, Copy, Debug, Default)]
struct Doubt {
    /// When its history was found not to be linearizable.
    illegal_at: Option<Tick>,
    is_settled: bool,
    /// The number of its operations when it was judged.
    judged: usize,
    /// The number of returns since.
    returned: usize,
}

/// Maximum number of earlier values remembered for a key, and of abandoned calls for a client. An
/// older one only raises a doubt.
const REMEMBERED_MAX: usize = 1024;

/// The number of steps for judging one operation of a doubted key.
const STEPS_EACH: u64 = 256;

impl Live {
    /// What is known so far.
    pub(in crate::check) fn standing(&self) -> Standing {
        let illegal = self.doubted.iter().find(|(_, doubt)| doubt.illegal_at.is_some());
        let open =
            || self.doubted.iter().find(|(_, doubt)| !doubt.is_settled || doubt.returned > 0);
        match (illegal, open) {
            (Some((key, _)), _) => Standing::Illegal { key: key.clone() },
            (None, open) => match open() {
                Some((key, _)) => Standing::Unsettled { key: key.clone() },
                None => Standing::Linearizable,
            },
        }
    }

    /// Counts its memory.
    pub(in crate::check) fn measure(&self, meter: &mut Meter) {
        meter.add_table(&self.keys, |(_, held), meter| {
            meter.add(held.before.len() * size_of::<(Holding, Tick)>());
            let holdings = held.before.iter().map(|(holding, _)| holding).chain([&held.now]);
            holdings
                .filter_map(|holding| holding.text.as_ref())
                .for_each(|text| text.measure(meter));
        });
    }

    /// Judges the doubted keys while their calls are all there. Returns which calls are needed
    /// afterwards.
    pub(in crate::check) fn shorten(
        &mut self,
        history: &Tape<Operation>,
        recent: usize,
        report: &mut Report,
    ) -> Vec<bool> {
        let due = self.doubted.iter().filter(|(_, doubt)| doubt.returned > 0);
        for key in due.map(|(key, _)| key.clone()).collect::<Vec<_>>() {
            self.doubted.get_or_default(key.clone()).judged = 0;
            self.judge_again(&key, history, report);
        }
        let stays = self.needed(history, recent);
        self.is_shortened |= stays.contains(&false);
        stays
    }

    /// For each call, whether it must stay in the history. The proof of a violation does.
    pub(in crate::check) fn needed(&self, history: &Tape<Operation>, recent: usize) -> Vec<bool> {
        let mut stays = shorten::needed(history, recent);
        for (stays, one) in stays.iter_mut().zip(history) {
            let doubt = self.doubted.get(one.command.key());
            *stays |= doubt.is_some_and(|doubt| Some(one.call) <= doubt.illegal_at);
        }
        stays
    }

    /// A client made a call.
    pub(in crate::check) fn called(&mut self, now: Tick, client: ClientId, command: &Command) {
        self.clients.get_or_default(client).open = Some((now, command.clone()));
    }

    /// A request was applied at an index at which no server had applied anything before.
    pub(in crate::check) fn applied(
        &mut self,
        now: Tick,
        request: &Request,
        outcome: Execution,
        history: &Tape<Operation>,
        report: &mut Report,
    ) {
        let key = request.command.key();
        if outcome != Execution::Executed || matches!(request.command, Command::Get { .. }) {
            return;
        }
        let oldest = self.oldest_call(now);
        let name = fingerprint(&key);
        let has_changed = if let Some((_, held)) = self.keys.get_mut(name, |one| *one.0 == *key) {
            held.execute(&request.command, now, oldest)
        } else {
            let mut held = Held::default();
            let has_changed = held.execute(&request.command, now, oldest);
            self.keys.insert(name, (key.into(), held));
            has_changed
        };
        if !has_changed {
            return;
        }
        let client = self.clients.get_or_default(request.client);
        // It took effect twice, or after its answer, or after a later request. Another order would
        // have to explain that.
        let last = client.effective.max(client.answered);
        client.effective = client.effective.max(Some(request.number));
        if let Ok(at) = client.abandoned.binary_search(&request.number) {
            client.abandoned.remove(at);
        } else if last >= Some(request.number) {
            self.doubt(key, history, report);
        }
    }

    /// A client received its answer, or gave up.
    pub(in crate::check) fn returned(
        &mut self,
        now: Tick,
        (client, number): (ClientId, RequestNumber),
        answer: Option<&Answer>,
        history: &Tape<Operation>,
        report: &mut Report,
    ) {
        let client = self.clients.get_or_default(client);
        let Some((call, command)) = client.open.take() else { return };
        let Some(answer) = answer.filter(|answer| **answer != Answer::Maybe) else {
            if client.effective < Some(number) && !matches!(command, Command::Get { .. }) {
                client.abandoned.push_back(number);
                client.abandoned.drain(..client.abandoned.len().saturating_sub(REMEMBERED_MAX));
            }
            return;
        };
        client.answered = Some(number);
        let took_effect = client.effective == Some(number);
        let key = command.key();
        report.checked(Property::Linearizability);
        let agrees =
            if matches!((&command, answer), (Command::Get { .. }, _)) || *answer != Answer::Ok {
                let held = self.keys.get(fingerprint(&key), |one| *one.0 == *key).map(|one| &one.1);
                let fits = held.map_or_else(
                    || Held::default().fits_since(now, &command, answer),
                    |held| held.fits_since(call, &command, answer),
                );
                fits && !took_effect
            } else {
                took_effect
            };
        if !agrees {
            self.doubt(key, history, report);
        } else if !self.doubted.is_empty() {
            self.judge_again(key, history, report);
        }
    }

    /// The time of the oldest call that may still be answered.
    fn oldest_call(&self, now: Tick) -> Tick {
        let open = self.clients.values().filter_map(|client| client.open.as_ref());
        open.map(|&(call, _)| call).min().unwrap_or(now)
    }

    fn doubt(&mut self, key: &str, history: &Tape<Operation>, report: &mut Report) {
        self.doubted.get_or_default(key.into());
        self.judge_again(key, history, report);
    }

    /// Judges a doubted key, unless that was done recently.
    fn judge_again(&mut self, key: &str, history: &Tape<Operation>, report: &mut Report) {
        let Some(doubt) = self.doubted.get_mut(key) else { return };
        doubt.returned += 1;
        if doubt.illegal_at.is_some() || doubt.returned < doubt.judged / 16 {
            return;
        }
        let same_key = |one: &&Operation| one.command.key() == key;
        let operations: Vec<Operation> = history.iter().filter(same_key).cloned().collect();
        let steps = STEPS_EACH * (operations.len() as u64 + 16);
        let verdict = if self.is_shortened {
            check_shortened(&operations, steps)
        } else {
            check(&operations, steps)
        };
        (doubt.judged, doubt.returned) = (operations.len(), 0);
        doubt.is_settled = verdict == Verdict::Linearizable && !self.is_shortened;
        if let Verdict::Illegal { key } = verdict {
            doubt.illegal_at = Some(report.tick);
            report.breach(Breach::NotLinearizable { key });
        }
    }
}

impl Held {
    /// Executes a command. Returns whether it changed something.
    fn execute(&mut self, command: &Command, now: Tick, oldest: Tick) -> bool {
        let text = self.now.text.as_ref();
        let new = match command {
            Command::Put { value, .. } => Some(value.clone()),
            Command::PutAt { value, version, .. } if self.now.version == *version => {
                Some(value.clone())
            }
            Command::Cas { expected, new, .. } if text == Some(expected) => Some(new.clone()),
            Command::Append { value, .. } if text.is_none() => Some(value.clone()),
            Command::Append { value, .. }
                if text.map_or(0, Text::len) + value.len() <= VALUE_MAX =>
            {
                let mut text = text.cloned().unwrap_or_default();
                text.push_str(value);
                Some(text)
            }
            Command::Delete { .. } if text.is_some() => None,
            Command::Get { .. }
            | Command::PutAt { .. }
            | Command::OpenSession
            | Command::Append { .. }
            | Command::Delete { .. }
            | Command::Cas { .. } => return false,
        };
        let version = if new.is_some() { self.now.version + 1 } else { 0 };
        let next = Holding { text: new, version };
        self.hold(next, now, oldest);
        true
    }

    fn hold(&mut self, next: Holding, now: Tick, oldest: Tick) {
        self.before.push_back((std::mem::replace(&mut self.now, next), now));
        let is_old = |&(_, until): &(Holding, Tick)| until < oldest;
        while self.before.front().is_some_and(is_old) || self.before.len() > REMEMBERED_MAX {
            self.before.pop_front();
        }
    }

    /// Whether a command that changes nothing could have had this answer at some moment since
    /// `call`.
    fn fits_since(&self, call: Tick, command: &Command, answer: &Answer) -> bool {
        let before = self.before.iter().rev().take_while(|&&(_, until)| call <= until);
        let holdings = before.map(|(holding, _)| holding);
        [&self.now].into_iter().chain(holdings).any(|holding| {
            let text = holding.text.as_ref();
            match (command, answer) {
                (Command::Get { .. }, Answer::Value(value)) => {
                    text.is_some_and(|text| text.with(|a| value.with(|b| is_same(a, b))))
                }
                (Command::Get { .. }, Answer::Versioned { value, version }) => {
                    holding.version == *version && text == Some(value)
                }
                (Command::Cas { expected, .. }, Answer::CasFailed { actual }) => {
                    expected != actual && text == Some(actual)
                }
                (Command::PutAt { version, .. }, Answer::WrongVersion { actual }) => {
                    version != actual && holding.version == *actual && text.is_some()
                }
                (Command::PutAt { version, .. }, Answer::NoKey) => *version > 0 && text.is_none(),
                (Command::Append { value, .. }, Answer::ValueTooLong) => {
                    text.is_some_and(|text| text.len() + value.len() > VALUE_MAX)
                }
                (_, Answer::NoKey) => text.is_none(),
                _ => false,
            }
        })
    }
}
