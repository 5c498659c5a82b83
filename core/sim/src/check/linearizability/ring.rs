//! Lists from which items are removed and restored (Knuth's dancing links), so that a step of the
//! search takes the same time however long the history is.

use super::history::View;
use super::turns;
use kvraft_engine::sorted::sort_numbers;

/// A doubly linked list of places, closed to a ring by one additional place at the end. A removed
/// place keeps its links, so that places can be restored in reverse order.
pub(super) struct Ring {
    next: Vec<u32>,
    previous: Vec<u32>,
}

impl Ring {
    pub(super) fn new(places: u32) -> Self {
        let ring = places + 1;
        Self {
            next: (1..ring).chain([0]).collect(),
            previous: std::iter::once(places).chain(0..places).collect(),
        }
    }

    /// The first place in the ring; the additional one if the ring is empty.
    pub(super) fn first(&self) -> u32 {
        self.next.last().copied().unwrap_or_default()
    }

    pub(super) fn after(&self, at: u32) -> u32 {
        self.next[at as usize]
    }

    pub(super) fn take_out(&mut self, at: u32) {
        let (previous, next) = (self.previous[at as usize], self.next[at as usize]);
        self.next[previous as usize] = next;
        self.previous[next as usize] = previous;
    }

    pub(super) fn put_back(&mut self, at: u32) {
        let (previous, next) = (self.previous[at as usize], self.next[at as usize]);
        self.next[previous as usize] = at;
        self.previous[next as usize] = at;
    }
}

/// The calls and returns of all operations that are not placed yet, in time order.
pub(super) struct Moments {
    list: Vec<Moment>,
    ring: Ring,
    /// The places of each operation's call and return. The call of an operation that waits for its turn is not in the list.
    calls: Vec<Option<u32>>,
    ends: Vec<Option<u32>>,
    /// For each operation, the one that waits for it, with the time of its call. Empty if none waits.
    next_in_turn: Vec<Option<(u64, u32)>>,
    /// The operations that have waited, and whose turn it is.
    in_turn: Vec<(u64, u32)>,
    /// The number of returns in the ring.
    returns: u32,
}

#[derive(Clone, Copy)]
pub(super) enum Moment {
    Call(u32),
    /// A return, at this time.
    Return(u64),
}

/// Marks the return of an operation. Returns have higher numbers than calls, so calls come first at
/// the same moment: the intervals are closed.
const RETURN: u32 = 1 << 31;

impl Moments {
    pub(super) fn new(views: &[View<'_>]) -> Self {
        let (mut next_in_turn, mut waits) = (Vec::new(), vec![false; views.len()]);
        for (first, second) in turns::pairs(views) {
            next_in_turn.resize(views.len(), None);
            next_in_turn[first as usize] = Some((views[second as usize].call, second));
            waits[second as usize] = true;
        }
        let mut timed = Vec::with_capacity(2 * views.len());
        let mut returns = 0;
        for (operation, view) in (0u32..).zip(views) {
            if !waits[operation as usize] {
                timed.push((view.call, operation));
            }
            if view.is_known() {
                timed.push((view.end, RETURN | operation));
                returns += 1;
            }
        }
        sort_numbers(&mut timed);
        let (mut calls, mut ends) = (vec![None; views.len()], vec![None; views.len()]);
        for (at, &(_, what)) in (0u32..).zip(&timed) {
            if what & RETURN == 0 {
                calls[what as usize] = Some(at);
            } else {
                ends[(what & !RETURN) as usize] = Some(at);
            }
        }
        let moment = |&(time, what): &(u64, u32)| {
            if what & RETURN == 0 { Moment::Call(what) } else { Moment::Return(time) }
        };
        let list: Vec<Moment> = timed.iter().map(moment).collect();
        let places = u32::try_from(list.len()).expect("fewer than 2^31 operations");
        Self {
            ring: Ring::new(places),
            list,
            calls,
            ends,
            next_in_turn,
            in_turn: Vec::new(),
            returns,
        }
    }

    /// The operations that may be placed next: those called before the first of the remaining
    /// returns, unless they wait for their turn.
    pub(super) fn open(&self) -> impl Iterator<Item = u32> {
        let (mut at, mut in_turn) = (self.ring.first(), self.in_turn.iter());
        std::iter::from_fn(move || match self.list.get(at as usize) {
            Some(Moment::Call(operation)) => {
                at = self.ring.after(at);
                Some(*operation)
            }
            Some(Moment::Return(time)) => {
                in_turn.find(|(call, _)| call <= time).map(|(_, operation)| *operation)
            }
            None => None,
        })
    }

    /// The operation that waits for this one, with the time of its call.
    pub(super) fn next_in_turn(&self, operation: u32) -> Option<(u64, u32)> {
        self.next_in_turn.get(operation as usize).copied().flatten()
    }

    /// Whether all operations that returned are placed. The others may be left out.
    pub(super) fn is_done(&self) -> bool {
        self.returns == 0
    }

    pub(super) fn take_out(&mut self, operation: u32) {
        match self.calls[operation as usize] {
            Some(call) => self.ring.take_out(call),
            None => self.in_turn.retain(|(_, other)| *other != operation),
        }
        self.in_turn.extend(self.next_in_turn(operation));
        if let Some(end) = self.ends[operation as usize] {
            self.ring.take_out(end);
            self.returns -= 1;
        }
    }

    /// Undoes the latest [`Moments::take_out`] that has not been undone. `called` is the time of the
    /// operation's call.
    pub(super) fn put_back(&mut self, operation: u32, called: u64) {
        if let Some(end) = self.ends[operation as usize] {
            self.ring.put_back(end);
            self.returns += 1;
        }
        if let Some(next) = self.next_in_turn(operation) {
            self.in_turn.retain(|other| *other != next);
        }
        match self.calls[operation as usize] {
            Some(call) => self.ring.put_back(call),
            None => self.in_turn.push((called, operation)),
        }
    }
}

/// Some of the operations, in an order of their own, without those that are already placed.
pub(super) struct Unplaced {
    list: Vec<u32>,
    ring: Ring,
    /// The place of each operation in the list, if it is in it.
    places: Vec<Option<u32>>,
}

impl Unplaced {
    pub(super) fn new(list: Vec<u32>, count: usize) -> Self {
        let mut places = vec![None; count];
        for (place, &operation) in (0u32..).zip(&list) {
            places[operation as usize] = Some(place);
        }
        let length = u32::try_from(list.len()).expect("fewer than 2^31 operations");
        Self { ring: Ring::new(length), places, list }
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = u32> {
        let places =
            std::iter::successors(Some(self.ring.first()), |&at| Some(self.ring.after(at)));
        // The ring is closed by the place after the last one of the list.
        places.map_while(|place| self.list.get(place as usize).copied())
    }

    pub(super) fn take_out(&mut self, operation: u32) {
        if let Some(place) = self.places[operation as usize] {
            self.ring.take_out(place);
        }
    }

    /// Undoes the latest [`Unplaced::take_out`] that has not been undone.
    pub(super) fn put_back(&mut self, operation: u32) {
        if let Some(place) = self.places[operation as usize] {
            self.ring.put_back(place);
        }
    }
}
