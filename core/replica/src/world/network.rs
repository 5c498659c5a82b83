//! Connections between drivers. They begin and end with the same events as those of `net`.

use super::{Workload, World};
use crate::host::Link;
use crate::identity::Card;
use crate::inbox::{Connection, Incoming};
use crate::locked;
use crate::service::Service;
use crate::wire::{Frame, Origin};
use std::collections::VecDeque;
use std::sync::{Arc, Mutex};
use tokio::sync::oneshot::{self, Receiver, error::TryRecvError};

/// The driver's end of a connection.
#[derive(Default)]
pub struct End<S: Service> {
    /// None while the peer is not connected.
    frames: Option<Vec<Frame<S>>>,
    paused_until: u64,
}

impl<S: Service> Link<S> for Arc<Mutex<End<S>>> {
    fn is_connected(&self) -> bool {
        locked(self).frames.is_some()
    }

    fn dial_now(&self) {
        locked(self).paused_until = 0;
    }

    fn send(&self, frame: &Frame<S>) -> bool {
        locked(self).frames.as_mut().map(|frames| frames.push(frame.clone())).is_some()
    }
}

enum Phase {
    Closed,
    /// This process has admitted the dialler, whose own decision is still to come.
    Admitted(Origin, Receiver<bool>),
    Open(Origin, Receiver<()>),
}

/// A link of one process. An address is the number of a site.
pub struct Wire<S: Service> {
    from: usize,
    dialler: Origin,
    to: usize,
    end: Arc<Mutex<End<S>>>,
    phase: Phase,
    /// Each with the time before which it does not arrive.
    under_way: VecDeque<(u64, Frame<S>)>,
}

impl<S: Service> Wire<S> {
    pub fn new(from: usize, dialler: Origin, to: usize, end: Arc<Mutex<End<S>>>) -> Self {
        Self { from, dialler, to, end, phase: Phase::Closed, under_way: VecDeque::new() }
    }
}

impl<W: Workload> World<W> {
    /// Advances a connection. Returns false when it is gone for good.
    pub fn carry(&mut self, wire: &mut Wire<W::Service>) -> bool {
        let Wire { from, dialler, to, .. } = *wire;
        let is_cut = self.cuts.get(&(from, to)).is_some_and(|until| self.now < *until);
        let is_dropped = Arc::strong_count(&wire.end) == 1;
        match &mut wire.phase {
            Phase::Closed | Phase::Admitted(..) if is_dropped => return false,
            Phase::Closed => {
                let frozen_until = self.sites[from].frozen_until.max(self.sites[to].frozen_until);
                if !is_cut && self.now >= locked(&wire.end).paused_until.max(frozen_until) {
                    locked(&wire.end).paused_until = self.now + 100;
                    wire.phase = self.dial(wire).unwrap_or(Phase::Closed);
                }
            }
            &mut Phase::Admitted(peer, ref mut decision) => match decision.try_recv() {
                Err(TryRecvError::Empty) => {}
                Ok(false) | Err(TryRecvError::Closed) => wire.phase = Phase::Closed,
                Ok(true) => {
                    let (line, closed) = oneshot::channel();
                    self.report(
                        from,
                        dialler,
                        Connection::Reached(peer, W::Service::COMMAND_VERSION),
                    );
                    self.report(to, peer, Connection::Opened(dialler, line));
                    let card = self.card(from).map(Frame::Card);
                    locked(&wire.end).frames = Some(Vec::from_iter(card));
                    wire.phase = Phase::Open(peer, closed);
                }
            },
            &mut Phase::Open(peer, ref mut closed) => {
                let delay = self.sites[from].delay + self.sites[to].delay;
                for frame in locked(&wire.end).frames.replace(Vec::new()).unwrap_or_default() {
                    self.sites[from].promises.note(&frame);
                    wire.under_way.push_back((self.now + delay + self.rng.below(4), frame));
                }
                while let Some((_, frame)) =
                    wire.under_way.pop_front_if(|(at, _)| !is_cut && *at <= self.now)
                {
                    self.deliver(to, peer, Incoming::Frame(dialler, frame));
                }
                let has_ended = closed.try_recv() == Err(TryRecvError::Closed)
                    || (is_dropped && wire.under_way.is_empty());
                // A link that is cut holds its frames, until the connection times out.
                if if is_cut { self.rng.chance(5) } else { has_ended } {
                    (locked(&wire.end).frames, wire.phase) = (None, Phase::Closed);
                    wire.under_way.clear();
                    self.report(from, dialler, Connection::Lost(peer));
                    self.report(to, peer, Connection::Lost(dialler));
                }
            }
        }
        true
    }

    fn dial(&mut self, &Wire { from, dialler, to, .. }: &Wire<W::Service>) -> Option<Phase> {
        let Some(peer) = self.sites[to].process.as_ref().map(|process| process.origin) else {
            self.report(from, dialler, Connection::Absent(self.sites[to].id));
            return None;
        };
        let (card, (reply, mut is_admitted)) = (self.card(from)?, oneshot::channel());
        self.report(to, peer, Connection::Accepted(card, reply));
        let (card, (reply, decision)) = (self.card(to)?, oneshot::channel());
        self.report(from, dialler, Connection::Dialled(card, reply));
        is_admitted.try_recv().ok()?.then_some(Phase::Admitted(peer, decision))
    }

    fn card(&mut self, site: usize) -> Option<Box<Card>> {
        let (reply, mut card) = oneshot::channel();
        self.send(site, Incoming::Connection(Connection::Show(reply)));
        self.turn(site);
        card.try_recv().ok().map(Box::new)
    }

    fn report(&mut self, site: usize, process: Origin, event: Connection) {
        self.deliver(site, process, Incoming::Connection(event));
    }

    fn deliver(&mut self, site: usize, process: Origin, incoming: Incoming<W::Service>) {
        if self.sites[site].process.as_ref().is_some_and(|it| it.origin == process) {
            self.send(site, incoming);
        }
    }
}
