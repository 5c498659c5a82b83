//! Clients that call any server all the time. The workload chooses their calls, and keeps the history.

use super::{Call, Workload, World};
use crate::call::{Request, Trouble};
use crate::service::Service;
use crate::wire::{Ask, Tell};
use std::sync::Arc;
use tokio::sync::oneshot::{Receiver, error::TryRecvError};

const CLIENTS: usize = 4;

struct Open<S: Service> {
    call: Arc<S::Call>,
    began: u64,
    site: usize,
    reply: Receiver<Tell<S>>,
}

#[derive(Default)]
pub struct Clients<S: Service> {
    pub are_paused: bool,
    open: [Option<Open<S>>; CLIENTS],
    pub writes: u64,
    /// The site of each attempt that has had no result.
    pub failures: Vec<usize>,
}

impl<S: Service> Clients<S> {
    pub fn are_idle(&self) -> bool {
        self.open.iter().all(Option::is_none)
    }
}

impl<W: Workload> World<W> {
    pub fn call(&mut self) {
        for client in 0..CLIENTS {
            self.clients.open[client] = match self.clients.open[client].take() {
                Some(open) => self.continue_call(open),
                None if !self.clients.are_paused && self.rng.chance(50) => {
                    let call = self.workload.next_call(&mut self.rng, client as u64);
                    Some(self.attempt(Arc::new(call), self.now))
                }
                None => None,
            };
        }
    }

    /// Leaves the open calls without a result.
    pub fn give_up_calls(&mut self) {
        for Open { call, began, .. } in std::mem::take(&mut self.clients.open).into_iter().flatten()
        {
            self.workload.record(&call, began..self.now, Err(Trouble::Unknown));
        }
    }

    fn attempt(&mut self, call: Arc<Call<W>>, began: u64) -> Open<W::Service> {
        let site = self.any_server();
        Open { reply: self.ask(site, Ask::Call(call.clone())), call, began, site }
    }

    /// A write with a caller is retried until it is done.
    fn continue_call(&mut self, mut open: Open<W::Service>) -> Option<Open<W::Service>> {
        let result = match open.reply.try_recv() {
            Err(TryRecvError::Empty) => return Some(open),
            told => told.map_or(Err(Trouble::Unknown), Tell::done),
        };
        let Open { call, began, site, .. } = open;
        self.clients.failures.extend(result.is_err().then_some(site));
        if result.is_err() && call.caller().is_some() {
            return Some(self.attempt(call, began));
        }
        self.clients.writes += u64::from(result.is_ok() && !call.is_read());
        self.workload.record(&call, began..self.now, result);
        None
    }
}
