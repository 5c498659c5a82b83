//! The general search for an order: the algorithm of Wing and Gong, in Lowe's variant that proceeds
//! from return to return, with a memory of the configurations visited (the set of operations
//! placed, and what the key then holds).
//!
//! It is fast for these reasons, none of which loses an order:
//! - An operation that is possible now and can never change anything (a read, a failed Cas) is
//!   placed immediately: it cannot become easier later.
//! - Operations that return first are tried first.
//! - Of several operations with the same effect, the one that returns first is placed first. Those
//!   without an answer come last.
//! - An operation without an answer is only placed if a later one notices it: the next operation
//!   placed must depend on the text, and the text must be the beginning of one that was found.
//! - The search looks ahead: the text must be able to become what the next read found. Otherwise a
//!   series of Appends without a read in between would be tried in every order.

use super::blocks::{self, Blocks};
use super::history::View;
use super::ring::{Moments, Unplaced};
use super::state::{Model, State, Step};
use super::table::Marks;
use kvraft_engine::hash::Fingerprint;
use kvraft_engine::sorted::{sort_by_number, sort_by_order, sort_few};
use std::hash::Hasher;

/// The result of a search.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Found {
    /// This order explains all answers. Operations without an answer may be missing from it.
    Order(Vec<u32>),
    /// No order exists.
    Nothing,
    /// The steps ran out.
    RanOut,
}

/// Searches for an order of `views`, all of one key. Each operation of `supply` may take effect at
/// any time and any number of times, or never. One step examines one operation.
pub(super) fn search(views: &[View<'_>], supply: &[View<'_>], left: &mut u64) -> Found {
    let mut search = Search::new(views, supply);
    let Some(found) = search.run(left) else { return Found::RanOut };
    if found {
        let placed = search.frames.iter().filter_map(|frame| frame.placed);
        return Found::Order(placed.filter(|&one| (one as usize) < views.len()).collect());
    }
    Found::Nothing
}

struct Search<'a> {
    views: &'a [View<'a>],
    model: Model<'a>,
    /// The prepared operations, followed by those of the supply.
    steps: Vec<Step<'a>>,
    moments: Moments,
    /// The reads that are not placed yet, in the order of their returns. Empty if texts cannot
    /// grow.
    reads: Unplaced,
    /// Operations that may replace the text and are not placed yet, in the order of their calls.
    replacements: Unplaced,
    /// Whether the supply can replace the text.
    is_replaceable: bool,
    /// The set of operations placed so far, as the combination of their marks.
    placed: [u64; 2],
    state: State,
    visited: Marks,
    frames: Vec<Frame>,
    /// The operations that may be placed in each frame, frame after frame.
    choices: Vec<Choice>,
    /// Whether there was more than one choice somewhere, so that the search may reach the same
    /// configuration twice.
    has_branched: bool,
}

/// A configuration on the way to the current one.
struct Frame {
    /// The position of its first choice, and of the next one to try.
    start: usize,
    next: usize,
    state: State,
    /// The operation that was placed last in it.
    placed: Option<u32>,
}

/// An operation that can be placed, and what the key then holds.
#[derive(Clone, Copy)]
struct Choice {
    operation: u32,
    end: u64,
    state: State,
}

impl<'a> Search<'a> {
    fn new(views: &'a [View<'a>], supply: &'a [View<'a>]) -> Self {
        let all = views.iter().chain(supply).copied();
        let model = Model::new(all.clone());
        let steps: Vec<Step<'a>> = all.map(|view| model.step(&view)).collect();
        let (mut reads, mut replacements) = (Vec::new(), Vec::new());
        if model.has_appends() {
            for (operation, step) in (0u32..).zip(&steps[..views.len()]) {
                if Model::text_read(step).is_some() {
                    reads.push(operation);
                } else if Model::replaces(step) {
                    replacements.push(operation);
                }
            }
        }
        sort_by_number(&mut reads, |&at| views[at as usize].end);
        sort_by_number(&mut replacements, |&at| views[at as usize].call);
        Self {
            views,
            moments: Moments::new(views),
            reads: Unplaced::new(reads, views.len()),
            replacements: Unplaced::new(replacements, views.len()),
            is_replaceable: steps[views.len()..].iter().any(Model::replaces),
            model,
            steps,
            placed: [0; 2],
            state: State::START,
            visited: Marks::default(),
            frames: Vec::new(),
            choices: Vec::new(),
            // With a supply, the search can go in circles.
            has_branched: !supply.is_empty(),
        }
    }

    /// Searches depth first. None if the steps ran out.
    fn run(&mut self, left: &mut u64) -> Option<bool> {
        self.enter(left)?;
        while !self.moments.is_done() {
            if let Some(choice) = self.next_choice() {
                self.place(choice);
                if self.is_new() {
                    self.enter(left)?;
                } else {
                    self.take_back();
                }
            } else if let Some(frame) = self.frames.pop() {
                self.choices.truncate(frame.start);
                if self.frames.is_empty() {
                    return Some(false);
                }
                self.take_back();
            }
        }
        Some(true)
    }

    /// Takes the next choice of the last frame.
    fn next_choice(&mut self) -> Option<Choice> {
        let frame = self.frames.last_mut()?;
        let choice = self.choices.get(frame.next).copied()?;
        frame.next += 1;
        frame.placed = Some(choice.operation);
        Some(choice)
    }

    fn place(&mut self, choice: Choice) {
        self.state = choice.state;
        if self.is_own(choice.operation) {
            self.toggle(choice.operation);
            self.moments.take_out(choice.operation);
            self.reads.take_out(choice.operation);
            self.replacements.take_out(choice.operation);
        }
    }

    /// Removes the operation that the last frame placed.
    fn take_back(&mut self) {
        let Some(frame) = self.frames.last_mut() else { return };
        self.state = frame.state;
        if let Some(operation) = frame.placed.take()
            && self.is_own(operation)
        {
            self.replacements.put_back(operation);
            self.reads.put_back(operation);
            self.moments.put_back(operation, self.views[operation as usize].call);
            self.toggle(operation);
        }
    }

    /// Whether the operation is one of `views`, not of the supply.
    fn is_own(&self, operation: u32) -> bool {
        (operation as usize) < self.views.len()
    }

    /// Adds an operation to the set of placed ones, or removes it. The order does not matter for
    /// the set's mark.
    fn toggle(&mut self, operation: u32) {
        for (salt, mark) in (0u64..).zip(&mut self.placed) {
            *mark ^= mark_of([salt, operation.into()]);
        }
    }

    /// Whether this configuration is visited for the first time.
    fn is_new(&mut self) -> bool {
        let [text, version] = self.state.words();
        let demands = u64::from(self.must_be_noticed());
        let mark = |placed: u64| mark_of([placed ^ demands, text, version]);
        !self.has_branched || self.visited.insert(self.placed.map(mark))
    }

    /// Whether the last placed operation must be noticed by a later one.
    fn must_be_noticed(&self) -> bool {
        let last = self.frames.last().and_then(|frame| frame.placed);
        last.is_some_and(|last| self.views.get(last as usize).is_none_or(|view| !view.is_known()))
    }

    /// Enters a configuration and collects the operations that may be placed next.
    fn enter(&mut self, left: &mut u64) -> Option<()> {
        let must_be_noticed = self.must_be_noticed();
        let start = self.choices.len();
        self.frames.push(Frame { start, next: start, state: self.state, placed: None });
        let (mut looked_at, mut has_looked) = (0, false);
        let supply = self.views.len()..self.steps.len();
        let supply = supply.map(|at| u32::try_from(at).expect("fewer than 2^32 operations"));
        for operation in self.moments.open().chain(supply) {
            looked_at += 1;
            let step = &self.steps[operation as usize];
            if must_be_noticed && self.model.is_blind(step) {
                continue;
            }
            let Some(state) = self.model.apply(self.state, step) else { continue };
            let view = self.views.get(operation as usize);
            let end = view.map_or(u64::MAX, |view| view.end);
            let is_known = view.is_some_and(View::is_known);
            let choice = Choice { operation, end, state };
            if is_known && (Model::only_looks(step) || self.model.is_outdated(self.state, step)) {
                self.choices.truncate(start);
                self.choices.push(choice);
                has_looked = true;
                break;
            }
            let is_exact = self.model.is_exact();
            if is_known || state != self.state && !(is_exact && state.is_other()) {
                add(&mut self.choices, start, choice, &self.steps, &self.moments);
            }
        }
        if !has_looked && self.model.has_appends() {
            self.keep_those_with_prospects(start);
        }
        self.sort_choices(start);
        self.has_branched |= self.choices.len() > start + 1;
        *left = left.checked_sub(looked_at)?;
        Some(())
    }

    /// Operations that return first are tried first. There are rarely more choices than clients.
    fn sort_choices(&mut self, start: usize) {
        const FEW: usize = 32;
        let key = |choice: &Choice| (choice.end, choice.operation);
        if self.choices.len() - start <= FEW {
            sort_few(&mut self.choices[start..], |a, b| key(a) < key(b));
        } else {
            let mut many = self.choices.split_off(start);
            sort_by_order(&mut many, |a, b| key(a).cmp(&key(b)));
            self.choices.append(&mut many);
        }
    }

    /// Removes choices after which the next read to return could no longer find its text. The
    /// current text must be the beginning of that text, so that it can grow to it, or another
    /// operation must still replace it.
    fn keep_those_with_prospects(&mut self, start: usize) {
        let Some(read) = self.reads.iter().next().filter(|_| !self.is_replaceable) else { return };
        let Some(goal) = Model::text_read(&self.steps[read as usize]) else { return };
        let end = self.views[read as usize].end;
        let in_time = |&other: &u32| self.views[other as usize].call <= end;
        let may_begin = |&other: &u32| self.model.may_begin(&self.steps[other as usize], goal);
        let mut replacing = self.replacements.iter().take_while(in_time).filter(may_begin);
        // Whether there is another one besides the choice itself.
        let (first, second) = (replacing.next(), replacing.next());
        let is_replaced = |by: u32| first.is_some_and(|first| first != by) || second.is_some();
        let mut kept = start;
        for at in start..self.choices.len() {
            let choice = self.choices[at];
            if self.model.leads_to(choice.state, goal) || is_replaced(choice.operation) {
                self.choices[kept] = choice;
                kept += 1;
            }
        }
        self.choices.truncate(kept);
    }
}

/// Adds a choice, unless one with the same effect returns earlier. Of two that return together,
/// one for which another operation waits must be tried.
fn add(
    choices: &mut Vec<Choice>,
    start: usize,
    choice: Choice,
    steps: &[Step<'_>],
    moments: &Moments,
) {
    let step = |one: &Choice| &steps[one.operation as usize];
    let same =
        |one: &&mut Choice| one.state == choice.state && Model::is_same(step(one), step(&choice));
    match choices[start..].iter_mut().find(same) {
        Some(other) if choice.end < other.end => *other = choice,
        Some(other)
            if other.end < choice.end || moments.next_in_turn(choice.operation).is_none() => {}
        Some(_) | None => choices.push(choice),
    }
}

fn mark_of<const N: usize>(words: [u64; N]) -> u64 {
    let mut hasher = Fingerprint::default();
    for word in words {
        hasher.write_u64(word);
    }
    hasher.finish()
}

/// An order of one key's operations, found in the fastest way possible.
pub(super) fn order(views: &[View<'_>], left: &mut u64) -> Found {
    match blocks::order(views) {
        Blocks::Order(order) => Found::Order(order),
        Blocks::Conflict(_) => Found::Nothing,
        Blocks::Unfit => search(views, &[], left),
    }
}
