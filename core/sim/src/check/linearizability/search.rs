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

use super::blocks;
use super::budget::Budget;
use super::history::View;
use super::ring::{Moments, Unplaced};
use super::segments::Obstacle;
use super::state::{Model, State, Step};
use super::table::Marks;
use super::turns;
use super::values::Values;
use kvraft_engine::hash::Fingerprint;
use kvraft_engine::sorted::{sort_by_number, sort_by_order, sort_few};
use std::hash::Hasher;

/// The result of a search.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Found {
    /// This order explains all answers. Operations without an answer may be missing from it.
    Order(Vec<u32>),
    /// No order exists. Holds the operations that probably show it, if `blocks` has found that.
    Nothing(Vec<u32>),
    /// The steps ran out.
    RanOut,
}

/// Searches for an order of `views`, all of one key. Each operation of `supply` may take effect at
/// any time and any number of times, or never. One step examines one operation.
pub(super) fn search(views: &[View<'_>], supply: &[View<'_>], budget: &mut Budget<'_>) -> Found {
    let mut search = Search::new(views, supply);
    let Some(found) = search.run(budget) else { return Found::RanOut };
    if found {
        let placed = search.frames.iter().filter_map(|frame| frame.placed);
        return Found::Order(placed.filter(|&one| (one as usize) < views.len()).collect());
    }
    Found::Nothing(Vec::new())
}

/// The number of comparisons of two choices that count as one step.
const COMPARISONS_PER_STEP: usize = 64;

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
    /// The Appends of the supply.
    pieces: Values<'a>,
    /// The other operations of the supply, and its first Append.
    always_tried: Vec<u32>,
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
        let piece = |view: &View<'a>| view.written().filter(|_| view.is_append());
        let first_append = supply.iter().position(View::is_append);
        let is_tried = |&at: &usize| !supply[at].is_append() || Some(at) == first_append;
        let always_tried = (0..supply.len()).filter(is_tried).map(|at| number(views.len() + at));
        Self {
            views,
            pieces: Values::new(&mut supply.iter().map(piece)),
            always_tried: always_tried.collect(),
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
    fn run(&mut self, budget: &mut Budget<'_>) -> Option<bool> {
        self.enter(budget)?;
        while !self.moments.is_done() {
            if let Some(choice) = self.next_choice() {
                self.place(choice);
                if self.is_new() {
                    self.enter(budget)?;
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
    fn enter(&mut self, budget: &mut Budget<'_>) -> Option<()> {
        let must_be_noticed = self.must_be_noticed();
        let start = self.choices.len();
        self.frames.push(Frame { start, next: start, state: self.state, placed: None });
        let (mut looked_at, mut compared, mut has_looked) = (0, 0, false);
        for operation in self.moments.open().chain(self.supplied(&mut looked_at)) {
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
                compared += self.choices.len() - start;
                if compared / COMPARISONS_PER_STEP > usize::try_from(budget.left()).unwrap_or(!0) {
                    break;
                }
                add(&mut self.choices, start, choice, &self.steps, &self.moments);
            }
        }
        if !has_looked && self.model.has_appends() {
            self.keep_those_with_prospects(start, &mut compared);
        }
        self.sort_choices(start);
        self.has_branched |= self.choices.len() > start + 1;
        let tried = looked_at.saturating_mul(self.model.steps_in(self.state));
        budget.spend(tried.saturating_add(compared / COMPARISONS_PER_STEP))
    }

    /// The operations of the supply that may matter in the current state. Counts its lookups.
    fn supplied(&self, lookups: &mut usize) -> Vec<u32> {
        let supply = number(self.views.len())..number(self.steps.len());
        let has_pieces = self.always_tried.len() < supply.len();
        let Some(rests) = self.model.rests(self.state).filter(|_| has_pieces) else {
            return supply.collect();
        };
        let mut found = self.always_tried.clone();
        for rest in rests {
            *lookups += 1;
            found.extend(self.pieces.prefixes_of(rest).map(|(at, _)| supply.start + at));
        }
        found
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
    fn keep_those_with_prospects(&mut self, start: usize, compared: &mut usize) {
        let Some(read) = self.reads.iter().next().filter(|_| !self.is_replaceable) else { return };
        let Some(goal) = Model::text_read(&self.steps[read as usize]) else { return };
        let end = self.views[read as usize].end;
        let in_time = |&other: &u32| self.views[other as usize].call <= end;
        let may_begin = |&other: &u32| self.model.may_begin(&self.steps[other as usize], goal);
        let replacing = self.replacements.iter().take_while(in_time).inspect(|_| *compared += 4);
        let mut replacing = replacing.filter(may_begin);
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

fn number(operation: usize) -> u32 {
    u32::try_from(operation).expect("fewer than 2^32 operations")
}

fn mark_of<const N: usize>(words: [u64; N]) -> u64 {
    let mut hasher = Fingerprint::default();
    for word in words {
        hasher.write_u64(word);
    }
    hasher.finish()
}

/// An order of one key's operations, found in the fastest way possible.
pub(super) fn order(views: &[View<'_>], budget: &mut Budget<'_>) -> Found {
    let found = match blocks::order(views, budget) {
        Ok(order) if turns::are_kept(views, &order) => return Found::Order(order),
        Err(Obstacle::Conflict(suspects)) => Found::Nothing(suspects),
        Err(Obstacle::RanOut) => Found::RanOut,
        Ok(_) | Err(Obstacle::Unfit) => search(views, &[], budget),
    };
    // Such an order proves nothing, and another one may exist.
    let is_wrong = matches!(&found, Found::Order(order) if !turns::are_kept(views, order));
    if is_wrong { Found::RanOut } else { found }
}
