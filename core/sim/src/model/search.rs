//! The search itself, breadth first. For each state found, it keeps a fingerprint, the state it was
//! found from, and the step that led from there. The states themselves are made again by repeating
//! those steps.
//!
//! ```text
//! level 0   level 1   level 2            The states of a level are in the order of those they were found
//!    0 ──┬── 1 ──┬─── 3                  from. So the path to the next state is nearly always known in
//!        │       └─── 4  ◀─ now          its greater part already: a Path keeps the states on it.
//!        └── 2 ────── 5  ◀─ next: make 2 from 0, then 5
//! ```
//!
//! Work is handed out in ranges of a level, and its results are taken in the same order, so that
//! several threads find exactly what a single one would.

use super::fingerprints::Fingerprints;
use super::orders::{Choice, choices};
use super::scope::Scope;
use super::state::{Bound, State};
use super::step::Step;
use crate::check::Property;
use crate::sim::Spare;
use kvraft_engine::canon::Naming;
use kvraft_engine::hash::Fingerprint;
use kvraft_engine::types::NodeId;
use std::hash::Hasher;
use std::ops::Range;

/// An exhaustive search.
#[derive(Debug)]
pub struct Search {
    scope: Scope,
    namings: Vec<Naming>,
    has_rounds: bool,
    /// Whether equivalent orders are recognised, see [`orders`](super::orders).
    reduces: bool,
    /// The property to look for. None: any.
    wanted: Option<Property>,
    /// The properties whose violations do not end the search.
    skipped: Vec<Property>,
    fingerprints: Fingerprints,
    /// For each state, the state it was found from. The first state has itself.
    parents: Vec<u32>,
    /// For each state, the position of the step that led to it, among the steps of its parent.
    choices: Vec<u16>,
    /// The end of each level, up to the one that is being expanded.
    levels: Vec<usize>,
    /// All states before this one are expanded or handed out.
    next: usize,
    transitions: u64,
    cuts: Cuts,
    finding: Option<Finding>,
}

/// The number of transitions that led beyond each bound. They were not followed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[expect(missing_docs, reason = "as in `Bounds`")]
pub struct Cuts {
    pub term: u64,
    pub log: u64,
    pub messages: u64,
    pub steps: u64,
}

/// A violation that the search found.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// The broken property.
    pub property: Property,
    /// How it is broken, in words.
    pub sentence: String,
    /// The steps that lead to the violation, from the beginning.
    pub steps: Vec<Step>,
}

/// A state found by expanding another one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Found {
    fingerprint: u128,
    parent: u32,
    choice: u16,
}

/// The result of expanding a range of states.
#[derive(Clone, Debug, Default)]
pub struct Batch {
    found: Vec<Found>,
    transitions: u64,
    cuts: Cuts,
    finding: Option<Finding>,
}

/// The path to a state, with those states on it from which later paths may branch off.
#[derive(Clone, Debug, Default)]
pub struct Path {
    states: Vec<(u32, State, Vec<Choice>)>,
    bytes: [Vec<u8>; 2],
    spare: Spare,
}

impl Search {
    /// A search for a violation of `wanted`, or of any property if none. Only the first state has
    /// been found so far.
    pub fn new(scope: Scope, wanted: Option<Property>) -> Self {
        let (namings, has_rounds) = (scope.namings(), scope.has_rounds());
        let mut search = Self {
            scope,
            namings,
            has_rounds,
            reduces: true,
            wanted,
            skipped: Vec::new(),
            fingerprints: Fingerprints::default(),
            parents: vec![0],
            choices: vec![0],
            levels: vec![1],
            next: 0,
            transitions: 0,
            cuts: Cuts::default(),
            finding: None,
        };
        let first = State::first(&search.scope);
        let fingerprint = search.fingerprint(&first, &mut Default::default());
        search.fingerprints.insert(fingerprint);
        search
    }

    /// The same search, but it computes a fingerprint even where an equivalent order of the steps
    /// has led before. It is slower and has the same results: tests compare the two.
    pub fn unreduced(self) -> Self {
        Self { reduces: false, ..self }
    }

    /// The scope of the search.
    pub fn scope(&self) -> &Scope {
        &self.scope
    }

    /// The number of states found.
    pub fn states(&self) -> usize {
        self.fingerprints.len()
    }

    /// The number of steps taken from them.
    pub fn transitions(&self) -> u64 {
        self.transitions
    }

    /// The number of steps from the first state to the states that are being expanded.
    pub fn depth(&self) -> usize {
        self.levels.len() - 1
    }

    /// The transitions that led beyond the bounds.
    pub fn cuts(&self) -> Cuts {
        self.cuts
    }

    /// The number of namings that are tried for each state.
    pub fn namings(&self) -> usize {
        self.namings.len()
    }

    /// The memory that the states take, in bytes.
    pub fn bytes(&self) -> u64 {
        let parents = self.parents.capacity() * size_of::<u32>();
        let choices = self.choices.capacity() * size_of::<u16>();
        self.fingerprints.bytes() + (parents + choices) as u64
    }

    /// The shortest way to break the property, once it is found.
    pub fn finding(&self) -> Option<&Finding> {
        self.finding.as_ref()
    }

    /// Whether the search is over: every state was visited, or a violation was found.
    pub fn is_done(&self) -> bool {
        self.finding.is_some() || self.next == self.parents.len()
    }

    /// Whether every state within the bounds was visited.
    pub fn is_exhausted(&self) -> bool {
        self.finding.is_none() && self.next == self.parents.len()
    }

    /// Hands out up to `count` states of the current level, for the caller to expand. None if the
    /// level has no more: then the results of those handed out must be taken first.
    pub fn hand_out(&mut self, count: usize) -> Option<Range<usize>> {
        let range = self.next..self.level_end().min(self.next.saturating_add(count));
        self.next = range.end;
        (!range.is_empty()).then_some(range)
    }

    fn level_end(&self) -> usize {
        self.levels[self.depth()]
    }

    /// Expands states that were handed out.
    pub fn expand(&self, range: Range<usize>, path: &mut Path) -> Batch {
        let mut batch = Batch::default();
        for node in range {
            if batch.finding.is_some() {
                break;
            }
            self.go_to(u32::try_from(node).expect("states are counted in 32 bits"), path);
            self.expand_last(path, &mut batch);
        }
        batch
    }

    /// Makes room for the states of a batch, so that [`Search::take`] needs no further memory. False
    /// if the search would need about `bytes_max`, or if the system refuses the memory.
    pub fn make_room(&mut self, batch: &Batch, bytes_max: u64) -> bool {
        let more = batch.found.len();
        // The other half is for the old table while it grows, and for the paths.
        self.fingerprints.make_room(more, bytes_max / 2)
            && self.parents.try_reserve(more).is_ok()
            && self.choices.try_reserve(more).is_ok()
    }

    /// Takes the result of a range. Ranges must be taken in the order in which they were handed
    /// out.
    pub fn take(&mut self, batch: Batch) {
        if self.finding.is_some() {
            return;
        }
        self.transitions += batch.transitions;
        self.cuts.term += batch.cuts.term;
        self.cuts.log += batch.cuts.log;
        self.cuts.messages += batch.cuts.messages;
        self.cuts.steps += batch.cuts.steps;
        for Found { fingerprint, parent, choice } in batch.found {
            if self.fingerprints.insert(fingerprint) {
                self.parents.push(parent);
                self.choices.push(choice);
            }
        }
        self.finding = batch.finding;
    }

    /// Begins the next level. Call it once all results of the current one are taken. False if there
    /// is no next level.
    pub fn begin_level(&mut self) -> bool {
        assert!(self.next == self.level_end(), "the level before is expanded");
        let goes_on = !self.is_done();
        if goes_on {
            self.levels.push(self.parents.len());
        }
        goes_on
    }

    /// Continues until the search is over or `goes_on` returns false. For callers with one thread.
    pub fn run(&mut self, mut goes_on: impl FnMut(&Self) -> bool) {
        let mut path = Path::default();
        loop {
            while let Some(range) = self.hand_out(256) {
                let batch = self.expand(range, &mut path);
                self.take(batch);
                if self.finding.is_some() || !goes_on(self) {
                    return;
                }
            }
            if !self.begin_level() {
                return;
            }
        }
    }

    /// Makes the state of a node and puts it at the end of the path.
    fn go_to(&self, node: u32, path: &mut Path) {
        let mut way = vec![node];
        loop {
            let last = way[way.len() - 1];
            // Levels are stored in order, so the numbers of the nodes on a path ascend.
            match path.states.binary_search_by_key(&last, |(at, ..)| *at) {
                Ok(at) => {
                    path.states.truncate(at + 1);
                    way.pop();
                    break;
                }
                Err(_) if last == 0 => {
                    path.states.clear();
                    break;
                }
                Err(_) => way.push(self.parents[last as usize]),
            }
        }
        while let Some(node) = way.pop() {
            self.descend(node, path);
        }
    }

    /// Continues a path to `node`: a child of its last state, or the first state if it is empty.
    fn descend(&self, node: u32, Path { states, .. }: &mut Path) {
        let Some((parent, state, before)) = states.last_mut() else {
            let first = State::first(&self.scope);
            let choices = choices(&self.scope, &first, &[], 0);
            return states.push((node, first, choices));
        };
        let taken = usize::from(self.choices[node as usize]);
        let advance = |state: &mut State| {
            assert!(
                state.take(&self.scope, &before[taken].step),
                "what was possible once is again"
            );
            choices(&self.scope, state, before, taken)
        };
        if self.parents.get(node as usize + 1) == Some(parent) {
            let mut child = state.clone();
            let choices = advance(&mut child);
            states.push((node, child, choices));
        } else {
            // The parent has no later child, so its state need not be kept.
            (*parent, *before) = (node, advance(state));
        }
    }

    fn expand_last(&self, path: &mut Path, batch: &mut Batch) {
        let Path { states, bytes, spare } = path;
        let Some((node, state, choices)) = states.last_mut() else { return };
        let known = self.broken(state);
        for (choice, one) in (0u16..).zip(choices) {
            let progress = one.progress(state);
            state.peek(&self.scope, &one.step, spare, |next| {
                batch.transitions += 1;
                if self.broken(next) > known {
                    batch.finding = Some(self.finding_of(next, *node, one.step.clone()));
                } else if let Some(bound) = next.beyond(&self.scope) {
                    match bound {
                        Bound::Term => batch.cuts.term += 1,
                        Bound::Log => batch.cuts.log += 1,
                        Bound::Messages => batch.cuts.messages += 1,
                        Bound::Steps => batch.cuts.steps += 1,
                    }
                } else if !(self.reduces && one.repeats(progress, next)) {
                    let fingerprint = self.fingerprint(next, bytes);
                    if !self.fingerprints.contains(fingerprint) {
                        batch.found.push(Found { fingerprint, parent: *node, choice });
                    }
                }
            });
            if batch.finding.is_some() {
                return;
            }
        }
    }

    /// Lets the search go past the violations of these properties. Call it before the search begins.
    pub fn skip(&mut self, properties: &[Property]) {
        self.skipped = properties.to_vec();
    }

    fn is_wanted(&self, property: Property) -> bool {
        self.wanted.is_none_or(|wanted| wanted == property) && !self.skipped.contains(&property)
    }

    /// How often the properties that are looked for were broken.
    fn broken(&self, state: &State) -> u64 {
        let report = state.report();
        if report.violations().is_empty() {
            return 0;
        }
        let wanted = Property::ALL.into_iter().filter(|&property| self.is_wanted(property));
        wanted.map(|property| report.breaches(property)).sum()
    }

    fn finding_of(&self, state: &State, parent: u32, last: Step) -> Finding {
        let violations = state.report().violations();
        let breach = violations.iter().map(|one| &one.breach);
        let breach = breach.rev().find(|breach| self.is_wanted(breach.property()));
        let breach = breach.expect("it was counted");
        let mut state = State::first(&self.scope);
        let mut steps = Vec::new();
        let way = std::iter::successors(Some(parent), |&node| Some(self.parents[node as usize]));
        let way: Vec<u32> = way.take_while(|&node| node != 0).collect();
        for &node in way.iter().rev() {
            let choice = usize::from(self.choices[node as usize]);
            let step = state.steps(&self.scope).swap_remove(choice);
            state = state.after(&self.scope, &step).expect("what was possible once is again");
            steps.push(step);
        }
        steps.push(last);
        Finding { property: breach.property(), sentence: breach.to_string(), steps }
    }

    /// The fingerprint of a state: that of the least of its canonical forms, among the namings that
    /// sort the servers' signatures. States that differ only by names have the same fingerprint.
    pub(super) fn fingerprint(&self, state: &State, [least, other]: &mut [Vec<u8>; 2]) -> u128 {
        let signatures = state.signatures(&self.scope);
        let of = |server: &NodeId| signatures[server.0 as usize - 1];
        let order =
            |a: &&Naming, b: &&Naming| a.bearers().iter().map(of).cmp(b.bearers().iter().map(of));
        let first = self.namings.iter().min_by(order).expect("one naming changes nothing");
        let best = self.namings.iter().filter(|naming| order(naming, &first).is_eq());
        let form = |naming: &Naming, bytes: &mut Vec<u8>| {
            *bytes = state.form(&self.scope, naming, self.has_rounds, std::mem::take(bytes));
        };
        for (at, naming) in best.enumerate() {
            if at == 0 {
                form(naming, least);
                continue;
            }
            form(naming, other);
            if other < least {
                std::mem::swap(least, other);
            }
        }
        let half = |salt| {
            let mut hasher = Fingerprint::default();
            hasher.write_u64(salt);
            hasher.write(least);
            u128::from(hasher.finish())
        };
        // The first digits of e and of the square root of 2.
        half(0xB7E1_5162_8AED_2A6A) << 64 | half(0x6A09_E667_F3BC_C908)
    }
}
