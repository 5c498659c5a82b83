//! Judges the history of a running session key by key, in the background. Only keys that have
//! changed are judged, and a long one again only after it has grown considerably.

use super::budget::Budget;
use super::counterexample::{self, Counterexample};
use super::history::{Key, View};
use super::search::{Found, order};
use super::shorten::without_version;
use super::witness::{self, Point};
use crate::sim::Operation;
use kvraft_engine::hash::fingerprint;
use kvraft_engine::kv::Text;
use kvraft_engine::sorted::sort_by_number;
use kvraft_engine::table::Table;
use kvraft_engine::tape::Tape;

/// A history, with what is known about each key. Keys and operations are identified by position:
/// keys in the order of their first calls, operations in the order of their calls.
#[derive(Clone, Debug, Default)]
pub struct Ledger {
    history: Tape<Operation>,
    sheets: Vec<Sheet>,
    /// The positions of the keys, by the fingerprints of their names.
    named: Table<usize>,
    /// A value of `part`, and the keys that are due for it, the most changed one last. None if the
    /// history has grown since.
    due: Option<(usize, Vec<usize>)>,
    /// The key of each operation.
    keys: Vec<usize>,
    /// Operations that had not returned when they were last examined.
    open: Vec<usize>,
    /// For each operation, when it takes effect in the linearization found.
    points: Vec<Option<u64>>,
    is_shortened: bool,
}

/// What is known about a key.
#[derive(Clone, Debug)]
struct Sheet {
    name: Text,
    places: Vec<usize>,
    /// The number of calls and returns since it was judged.
    changes: usize,
    ruling: Ruling,
}

/// The judgement of a key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Ruling {
    /// It has not been judged yet.
    Open,
    /// An order exists that explains every answer.
    Linearizable,
    /// No such order exists.
    Illegal(Box<Counterexample>),
    /// The search was stopped.
    Unknown,
}

impl Ledger {
    /// An empty ledger that judges like [`check_shortened`](super::check_shortened).
    pub fn shortened() -> Self {
        Self { is_shortened: true, ..Self::default() }
    }

    /// Reads the growth of the history. It must be the same history as before, with more calls and
    /// more returns.
    pub fn follow(&mut self, history: &Tape<Operation>) {
        self.history = history.clone();
        self.due = None;
        let returned = |&place: &usize| history.get(place).is_some_and(|it| it.returned.is_some());
        for &place in self.open.iter().filter(|place| returned(place)) {
            self.sheets[self.keys[place]].changes += 1;
        }
        self.open.retain(|place| !returned(place));
        for place in self.keys.len()..history.len() {
            let operation = &history[place];
            let key = self.key_named(operation.command.key());
            self.keys.push(key);
            self.points.push(None);
            self.sheets[key].places.push(place);
            self.sheets[key].changes += 1;
            if operation.returned.is_none() {
                self.open.push(place);
            }
        }
    }

    fn key_named(&mut self, name: &str) -> usize {
        let print = fingerprint(&name);
        if let Some(&key) = self.named.get(print, |&key| *self.sheets[key].name == *name) {
            return key;
        }
        let key = self.sheets.len();
        self.named.insert(print, key);
        let (places, ruling) = (Vec::new(), Ruling::Open);
        self.sheets.push(Sheet { name: name.into(), places, changes: 0, ruling });
        key
    }

    /// Judges the key that has changed most, if the changes amount to at least one `part`-th of its
    /// length (`usize::MAX`: if there is any change). `steps` limits the number of operations
    /// examined. Returns the key; none if no key is due.
    pub fn judge_next(&mut self, part: usize, steps: u64) -> Option<usize> {
        let is_due = |sheet: &Sheet| {
            sheet.changes > 0
                && !matches!(sheet.ruling, Ruling::Illegal(_))
                && sheet.changes.saturating_mul(part) >= sheet.places.len()
        };
        if self.due.as_ref().is_none_or(|due| due.0 != part) {
            let mut keys: Vec<usize> =
                (0..self.sheets.len()).filter(|&key| is_due(&self.sheets[key])).collect();
            sort_by_number(&mut keys, |&key| self.sheets[key].changes as u64);
            self.due = Some((part, keys));
        }
        let key = self.due.as_mut()?.1.pop()?;
        let Sheet { name, places, changes, .. } = &mut self.sheets[key];
        *changes = 0;
        let name = name.clone();
        let mut plain = Vec::new();
        if self.is_shortened {
            plain.extend(places.iter().map(|&place| without_version(&self.history[place])));
        }
        let key_of = |places: &[usize]| {
            let said = |(at, &place): (usize, &usize)| {
                (place, View::from(plain.get(at).unwrap_or(&self.history[place])))
            };
            let heard =
                places.iter().enumerate().map(said).filter(|(_, view)| !view.says_nothing());
            let (places, views) = heard.unzip();
            Key { name: &name, views, places }
        };
        let judged = key_of(places);
        let (ruling, points) = match order(&judged.views, &mut Budget::new(steps)) {
            Found::Order(order) => {
                let order = order.iter().map(|&at| at as usize);
                let in_history =
                    |point: Point| Point { operation: judged.places[point.operation], ..point };
                let points = witness::points(&judged.views, order).into_iter().map(in_history);
                (Ruling::Linearizable, points.collect())
            }
            Found::RanOut => (Ruling::Unknown, Vec::new()),
            Found::Nothing(suspects) => {
                let found = counterexample::find(&judged, &suspects, &mut Budget::new(steps));
                let prefix = found.prefix.clone();
                (Ruling::Illegal(Box::new(found)), prefix)
            }
        };
        for &place in places.iter() {
            self.points[place] = None;
        }
        for point in points {
            self.points[point.operation] = Some(point.at);
        }
        self.sheets[key].ruling = ruling;
        Some(key)
    }

    /// All operations.
    pub fn history(&self) -> &Tape<Operation> {
        &self.history
    }

    /// The first operation about which more may become known than its call.
    pub fn first_open(&self) -> usize {
        self.open.first().copied().unwrap_or(self.keys.len())
    }

    /// The key of an operation.
    pub fn key_of(&self, operation: usize) -> usize {
        self.keys[operation]
    }

    /// When an operation takes effect in the linearization found. For a key that has none, in the
    /// linearization of what precedes the contradiction. None if it was not judged yet or need not
    /// take effect.
    pub fn point(&self, operation: usize) -> Option<u64> {
        self.points.get(operation).copied().flatten()
    }

    /// All keys with their judgements.
    pub fn keys(&self) -> impl ExactSizeIterator<Item = (&str, &Ruling)> {
        self.sheets.iter().map(|sheet| (&*sheet.name, &sheet.ruling))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use kvraft_engine::kv::{Answer, Command, ReadMode};
    use kvraft_engine::types::{ClientId, RequestNumber, Tick};

    fn call(at: u64, command: Command) -> Operation {
        let (client, number) = (ClientId(1), RequestNumber(at));
        Operation { client, number, command, call: Tick(at), returned: None, answer: None }
    }

    fn done(call: Operation, at: u64, answer: Answer) -> Operation {
        Operation { returned: Some(Tick(at)), answer: Some(answer), ..call }
    }

    fn put(key: &str, value: &str) -> Command {
        Command::Put { key: key.into(), value: value.into() }
    }

    fn get(key: &str) -> Command {
        Command::Get { key: key.into(), via: ReadMode::Log }
    }

    fn tape(operations: &[Operation]) -> Tape<Operation> {
        let mut tape = Tape::default();
        tape.extend_from_slice(operations);
        tape
    }

    #[test]
    fn a_key_is_judged_when_it_has_changed() {
        let mut ledger = Ledger::default();
        let first = call(1, put("x", "a"));
        ledger.follow(&tape(std::slice::from_ref(&first)));
        assert_eq!((ledger.first_open(), ledger.point(0)), (0, None));
        assert_eq!(ledger.judge_next(usize::MAX, 1000), Some(0));
        assert_eq!(ledger.judge_next(usize::MAX, 1000), None);

        let other = done(call(2, put("y", "b")), 9, Answer::Ok);
        ledger.follow(&tape(&[done(first, 5, Answer::Ok), other]));
        assert_eq!((ledger.first_open(), ledger.key_of(1)), (2, 1));
        while ledger.judge_next(usize::MAX, 1000).is_some() {}
        let point = |at| ledger.point(at).expect("it took effect");
        assert!((1..=5).contains(&point(0)) && (2..=9).contains(&point(1)));
        let keys: Vec<_> = ledger.keys().collect();
        assert_eq!(keys, [("x", &Ruling::Linearizable), ("y", &Ruling::Linearizable)]);
    }

    #[test]
    fn a_contradiction_names_operations_by_their_places_in_the_whole_history() {
        let operations = [
            done(call(0, put("y", "b")), 1, Answer::Ok),
            done(call(2, put("x", "a")), 3, Answer::Ok),
            done(call(4, get("y")), 5, Answer::Value("b".into())),
            done(call(6, get("x")), 7, Answer::NoKey),
        ];
        let mut ledger = Ledger::default();
        ledger.follow(&tape(&operations));
        while ledger.judge_next(usize::MAX, 10_000).is_some() {}
        let rulings: Vec<&Ruling> = ledger.keys().map(|(_, ruling)| ruling).collect();
        let [Ruling::Linearizable, Ruling::Illegal(found)] = rulings[..] else {
            panic!("{rulings:?}");
        };
        let culprits: Vec<usize> = found.culprits.iter().map(|one| one.operation).collect();
        assert_eq!((found.stuck, culprits), (3, vec![1, 3]));
        assert!(ledger.point(0).is_some() && ledger.point(1).is_some());
        assert_eq!(ledger.point(3), None);
    }

    #[test]
    fn a_long_key_waits_until_it_has_grown_by_a_good_part() {
        let mut operations: Vec<Operation> =
            (0..100).map(|at| done(call(2 * at, put("x", "a")), 2 * at + 1, Answer::Ok)).collect();
        let mut ledger = Ledger::default();
        ledger.follow(&tape(&operations));
        assert_eq!(ledger.judge_next(10, 10_000), Some(0));
        for at in 100..110 {
            operations.push(done(call(2 * at, put("x", "a")), 2 * at + 1, Answer::Ok));
        }
        ledger.follow(&tape(&operations));
        assert_eq!(ledger.judge_next(10, 10_000), None);
        assert_eq!(ledger.judge_next(11, 10_000), Some(0));
    }
}
