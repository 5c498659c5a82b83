//! A judged history as plain data, which a Web Worker can hand to the page as bytes.

use kvraft_engine::kv::{Answer, Command, Text};
use kvraft_sim::check::linearizability::{JudgedKey, Judgement, Outcome, Semantics};
use kvraft_sim::history::{Doubt, History, Parsed};
use serde::{Deserialize, Serialize};

#[derive(Debug, Default, Serialize, Deserialize)]
pub(super) struct Checked {
    /// In the order of their times.
    pub calls: Vec<Row>,
    /// All times in the file, in ascending order.
    pub moments: Vec<u64>,
    /// The name of each client.
    pub names: Vec<String>,
    /// In the order of their first calls.
    pub keys: Vec<Key>,
    pub missing_reads_empty: bool,
    pub has_course_model: bool,
    pub lacks_reply: bool,
    /// A key that needs a first value, and a first value that fits all keys.
    pub needs_first: Option<(Text, Option<Text>)>,
}

/// A call. Its times are those of the file.
#[derive(Debug, Serialize, Deserialize)]
pub(super) struct Row {
    /// Counts from 1.
    pub client: u32,
    pub line: u64,
    pub command: Command,
    /// The position of its key.
    pub key: u32,
    pub call: u64,
    pub returned: Option<u64>,
    #[serde(with = "SameOutcome")]
    pub outcome: Outcome,
    /// When it takes effect.
    pub point: Option<u64>,
}

#[derive(Serialize, Deserialize)]
#[serde(remote = "Outcome")]
enum SameOutcome {
    Answered(Answer),
    Refused,
    Unknown,
}

#[derive(Debug, Serialize, Deserialize)]
pub(super) struct Key {
    pub name: Text,
    pub ruling: Ruling,
}

#[derive(Debug, Serialize, Deserialize)]
pub(super) enum Ruling {
    Linearizable,
    Illegal(Found),
    Unknown,
}

/// The calls of a key that contradict each other.
#[derive(Debug, Serialize, Deserialize)]
pub(super) struct Found {
    pub stuck: usize,
    pub is_minimal: bool,
    /// The position of each, and the answers that it could have had.
    pub culprits: Vec<(usize, Vec<Answer>)>,
}

impl Checked {
    pub fn new(history: &History, mut keys: Vec<JudgedKey>, semantics: Semantics) -> Self {
        let mut order: Vec<usize> = (0..history.calls.len()).collect();
        order.sort_by_key(|&at| history.calls[at].call);
        let times = history.calls.iter().flat_map(|call| [Some(call.call), call.returned]);
        let processes = distinct(history.calls.iter().map(|call| call.process));
        let row = |&at: &usize| {
            let call = &history.calls[at];
            let client = processes.partition_point(|&process| process <= call.process);
            Row {
                client: u32::try_from(client).unwrap_or(u32::MAX),
                line: history.lines[at],
                command: call.command.clone(),
                key: 0,
                call: call.call,
                returned: call.returned,
                outcome: call.outcome.clone(),
                point: None,
            }
        };
        let mut checked = Self {
            calls: order.iter().map(row).collect(),
            moments: distinct(times.flatten()),
            names: processes.iter().map(|process| format!("C{process}")).collect(),
            has_course_model: semantics == Semantics::Course,
            ..Self::default()
        };
        let mut places = vec![0; order.len()];
        for (place, &at) in order.iter().enumerate() {
            places[at] = place;
        }
        for key in &mut keys {
            key.renumber(|at| places[at]);
        }
        keys.sort_by_key(|key| key.operations.iter().min().copied());
        for (position, key) in (0..).zip(keys) {
            checked.add_key(position, key);
        }
        checked
    }

    fn add_key(&mut self, position: u32, JudgedKey { key, operations, judged, .. }: JudgedKey) {
        for at in operations {
            self.calls[at].key = position;
        }
        let (ruling, points) = match judged.judgement {
            Judgement::Linearizable(points) => (Ruling::Linearizable, points),
            Judgement::Illegal(found) => {
                let culprits = found.culprits.into_iter();
                let culprits = culprits.map(|one| (one.operation, one.could_have_seen)).collect();
                let (stuck, is_minimal) = (found.stuck, found.is_minimal);
                (Ruling::Illegal(Found { stuck, is_minimal, culprits }), found.prefix)
            }
            Judgement::Unknown { .. } => (Ruling::Unknown, Vec::new()),
        };
        for point in points {
            self.calls[point.operation].point = Some(point.at);
        }
        self.missing_reads_empty |= judged.missing_reads_empty;
        self.keys.push(Key { name: key, ruling });
    }

    /// Adds why the history has no verdict.
    pub fn with_doubt(self, doubt: Option<Doubt>) -> Self {
        match doubt {
            None => self,
            Some(Doubt::NoReply) => Self { lacks_reply: true, ..self },
            Some(Doubt::FirstValue(needed)) => {
                let value = needed.value.filter(|_| needed.fits_all_keys);
                Self { needs_first: Some((needed.key, value)), ..self }
            }
        }
    }

    /// Takes the clients' names from the file: Porcupine's page has negative numbers, and bars have
    /// any names.
    pub fn named_as(mut self, parsed: &Parsed) -> Self {
        let processes = distinct(parsed.history.calls.iter().map(|call| call.process));
        // A first value has no bar, and comes after the calls of the client that it is given to.
        for (at, call) in parsed.history.calls.iter().enumerate().rev() {
            let Ok(row) = processes.binary_search(&call.process) else { continue };
            self.names[row] = match parsed.bars().get(at) {
                Some(bar) if !bar.client.is_empty() => bar.client.clone(),
                Some(_) | None => format!("C{}", parsed.client(call)),
            };
        }
        self
    }
}

/// In ascending order.
fn distinct(numbers: impl Iterator<Item = u64>) -> Vec<u64> {
    let mut all: Vec<u64> = numbers.collect();
    all.sort_unstable();
    all.dedup();
    all
}
