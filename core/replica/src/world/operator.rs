//! An operator who keeps one list of servers, and asks for a change until it is done.

use super::files::MemoryFolder;
use super::{Workload, World};
use crate::inbox::Incoming;
use crate::members::{Change, Member};
use crate::service::Service;
use crate::wire::{Ask, Tell};
use kvraft_engine::types::NodeId;
use tokio::sync::oneshot::{self, Receiver, error::TryRecvError};

pub struct Request<S: Service> {
    change: Change,
    reply: Receiver<Tell<S>>,
}

impl<W: Workload> World<W> {
    pub fn list_new_server(&mut self) -> Member {
        let id = NodeId(u32::try_from(self.sites.len() + 1).expect("there are few"));
        let folder = MemoryFolder::new(self.rng.draw());
        let site = self.add_site(id, folder);
        self.listed.push(site);
        self.member(site)
    }

    pub fn ask(&mut self, site: usize, ask: Ask<W::Service>) -> Receiver<Tell<W::Service>> {
        let (reply, told) = oneshot::channel();
        self.send(site, Incoming::Asked(ask, reply));
        told
    }

    pub fn ask_and_wait(&mut self, site: usize, ask: Ask<W::Service>) -> Option<Tell<W::Service>> {
        let mut reply = self.ask(site, ask);
        self.run_until("a server replies", |_| !reply.is_empty());
        reply.try_recv().ok()
    }

    pub fn change(&mut self, change: Change) {
        let site = self.any_server();
        let reply = self.ask(site, Ask::Change(Box::new(change.clone())));
        self.request = Some(Request { change, reply });
    }

    pub fn operate(&mut self) {
        let Some(Request { change, reply }) = &mut self.request else { return };
        match reply.try_recv() {
            Ok(Tell::Changed) => {
                let stays = |site: &usize| !self.is_leaving(*site);
                self.listed = self.listed.iter().copied().filter(stays).collect();
                self.request = None;
            }
            // The server that was asked may be cut off, and would wait for a minute.
            Err(TryRecvError::Empty) if !self.now.is_multiple_of(2_000) => {}
            told => {
                let change = change.clone();
                log::trace!("{change:?}: {told:?}");
                self.change(change);
            }
        }
    }

    /// Whether a site is no member, or is being removed.
    pub fn is_leaving(&self, site: usize) -> bool {
        let change = self.request.as_ref().map(|request| &request.change);
        !self.listed.contains(&site)
            || matches!(change, Some(Change::Remove(old) | Change::Replace { old, .. })
                if *old == self.sites[site].id)
    }
}
