//! Which servers the driver talks to, at which addresses, and which of their messages it hears.

use super::calls::Asker;
use super::{Driver, start_raft};
use crate::handle::Stop;
use crate::identity::{self, Card, Identity, Verdict};
use crate::machine::Machine;
use crate::members::{Member, ids};
use crate::net::{Link, Local};
use crate::proposal::Proposal;
use crate::wire::Frame;
use kvraft_engine::raft::{Durable, Entry, Envelope, Input, Membership, Message, Payload, Write};
use kvraft_engine::types::{EntryId, NodeId, Term};
use std::collections::BTreeMap;
use tokio::sync::oneshot;

/// The maximum number of servers whose refusal is remembered, so that it is logged once.
const COMPLAINTS_MAX: usize = 100;

pub struct Peers {
    pub local: Local,
    identity: Identity,
    /// Whether this server has neither voted nor received an entry.
    is_blank: bool,
    /// Whether it has met a cluster to which it has not been added yet.
    pub is_joining: bool,
    /// The addresses in the log or the snapshot, committed or not. After a restart, nothing counts
    /// as committed until these servers have elected a leader.
    pub added: BTreeMap<NodeId, Member>,
    /// For each admitted peer, the address on its card, and what keeps its connection open. The
    /// peer may be a new leader of which this server's log knows nothing yet.
    heard: BTreeMap<NodeId, (String, oneshot::Sender<()>)>,
    links: BTreeMap<NodeId, Link>,
    /// The membership and the number of removed servers for which `links` is right.
    linked_for: Option<(Membership, usize)>,
    complaints: BTreeMap<NodeId, String>,
}

impl Peers {
    pub fn new(
        local: Local,
        identity: Identity,
        is_blank: bool,
        added: BTreeMap<NodeId, Member>,
    ) -> Self {
        Self {
            local,
            identity,
            is_blank,
            is_joining: false,
            added,
            heard: BTreeMap::new(),
            links: BTreeMap::new(),
            linked_for: None,
            complaints: BTreeMap::new(),
        }
    }

    pub fn is_connected(&self, peer: NodeId) -> bool {
        self.links.get(&peer).is_some_and(Link::is_connected)
    }

    /// Returns false if the frame was dropped.
    pub fn send(&self, peer: NodeId, frame: &Frame) -> bool {
        self.links.get(&peer).is_some_and(|link| link.send(frame))
    }

    pub fn note_write(&mut self, write: &Write<Proposal>) {
        self.is_blank &= matches!(write, Write::HardState { voted_for: None, .. });
        self.is_joining &= self.is_blank;
        if let Write::Log { entries, .. } = write {
            self.note_addresses(&**entries);
        }
    }

    pub fn note_addresses<'a>(&mut self, entries: impl IntoIterator<Item = &'a Entry<Proposal>>) {
        for entry in entries {
            if let Payload::Command(Proposal::Addresses(member)) = &entry.payload {
                self.added.insert(member.id, Member::clone(member));
                self.linked_for = None;
            }
        }
    }

    fn complain(&mut self, peer: NodeId, line: String) {
        if self.complaints.len() >= COMPLAINTS_MAX {
            self.complaints.clear();
        }
        if self.complaints.get(&peer) != Some(&line) {
            log::warn!("{line}");
            self.complaints.insert(peer, line);
        }
    }
}

impl Driver {
    /// The addresses of a server. Those that were replicated come first; a founder's may be changed
    /// in the operator's list.
    pub(super) fn member(&self, id: NodeId) -> Member {
        let Peers { added, identity, heard, .. } = &self.peers;
        let mut known = added.values().chain(&self.options.members).chain(&identity.founders);
        known.find(|member| member.id == id).cloned().unwrap_or_else(|| {
            Member::new(id, heard.get(&id).map_or("", |(address, _)| address), "")
        })
    }

    /// Opens and closes connections after the members have changed.
    pub(super) fn update_links(&mut self) -> Result<(), Stop> {
        let (membership, removed) = (self.raft.membership(), &self.machine.removed);
        let linked_for = self.peers.linked_for.as_ref();
        if linked_for.is_some_and(|(known, count)| known == membership && *count == removed.len()) {
            return Ok(());
        }
        if removed.contains(&self.options.id) {
            return Err(Stop::Removed);
        }
        self.peers.linked_for = Some((membership.clone(), removed.len()));
        // A removed server dials again, and learns of its removal from this one's card.
        self.peers.heard.retain(|peer, _| !removed.contains(peer));
        let committed = self.raft.membership_at(self.raft.commit_index()).members();
        let all = membership.members().into_iter().chain(committed);
        let wanted: BTreeMap<NodeId, String> = (all.chain(self.peers.heard.keys().copied()))
            .filter(|&peer| peer != self.options.id && !removed.contains(&peer))
            .map(|peer| (peer, self.member(peer).raft))
            .collect();
        let Peers { links, local, .. } = &mut self.peers;
        links.retain(|peer, link| wanted.get(peer) == Some(&link.address));
        for (peer, address) in wanted {
            links.entry(peer).or_insert_with(|| Link::open(local.clone(), peer, address));
        }
        Ok(())
    }

    pub(super) fn card(&self) -> Card {
        Card {
            identity: self.peers.identity.clone(),
            address: self.member(self.options.id).raft,
            is_blank: self.peers.is_blank,
            members: self.raft.membership().members(),
            removed: self.machine.removed.iter().copied().collect(),
        }
    }

    /// Judges a peer's card, and returns whether the peer is admitted.
    pub(super) fn meet(
        &mut self,
        card: &Card,
        line: Option<oneshot::Sender<()>>,
    ) -> Result<bool, Stop> {
        let (id, peer) = (self.options.id, card.identity.id);
        let before = self.peers.identity.clone();
        let refusal = match self.card().judge(card) {
            Verdict::Admit => None,
            Verdict::Join if self.raft.current_term() > Term(0) => {
                Some(format!("{id} has a term of another cluster: start it with an empty folder"))
            }
            Verdict::Join => self.join(card).map(|()| None)?,
            Verdict::Wait => {
                self.peers.is_joining = true;
                Some(format!("{peer} already has a cluster: {id} waits until it is added"))
            }
            Verdict::Refuse(why) => Some(format!("{peer} is refused: {why}")),
            Verdict::Removed => return Err(Stop::Removed),
            Verdict::FolderLost => {
                identity::give_up(&self.options.folder);
                return Err(Stop::Failed(format!(
                    "{peer} knows {id} with other data than {} has. A server that has lost its \
                     data must not return under its old id: give it a new id, and replace {id} by it",
                    self.options.folder.display()
                )));
            }
        };
        if let Some(refusal) = refusal {
            self.peers.complain(peer, refusal);
            return Ok(false);
        }
        let Peers { identity, heard, is_blank, .. } = &mut self.peers;
        identity.learn(&card.identity, *is_blank);
        heard.retain(|&known, _| !identity.is_disputed(known));
        if self.peers.identity != before {
            self.peers.identity.save(&self.options.folder)?;
            let news = Frame::Card(Box::new(self.card()));
            for link in self.peers.links.values() {
                link.send(&news);
            }
        }
        if let Some(line) = line {
            self.peers.heard.insert(peer, (card.address.clone(), line));
            self.peers.linked_for = None;
            self.peers.links.get(&peer).inspect(|link| link.dial_now());
        }
        Ok(true)
    }

    /// Starts again, before its first write, with the founders of the cluster that has added it.
    fn join(&mut self, card: &Card) -> Result<(), Stop> {
        let (id, peers) = (self.options.id, &mut self.peers);
        peers.identity.founders.clone_from(&card.identity.founders);
        // What it has heard of other servers that wait is not the cluster's knowledge.
        peers.identity.folders.retain(|&known, _| known == id);
        peers.heard.clear();
        peers.links.clear();
        (peers.is_joining, peers.linked_for) = (false, None);
        self.machine = Machine::new(ids(&peers.identity.founders));
        self.raft = start_raft(&self.options, &peers.identity, Durable::default())?;
        log::info!("{id} joins the cluster of {}", card.identity.id);
        Ok(())
    }

    pub(super) fn receive(&mut self, peer: NodeId, frame: Frame) -> Result<(), Stop> {
        if !self.peers.heard.contains_key(&peer) {
            return Ok(());
        }
        match frame {
            Frame::Message(mut envelope) => {
                self.metrics.messages_received += 1;
                if self.may_hear(&envelope) {
                    self.unload_chunk(&mut envelope);
                    self.step(Input::Receive(envelope))?;
                }
            }
            Frame::Ask(ticket, ask) => self.asked(ask, Asker::Peer(peer, ticket)),
            Frame::Tell(ticket, tell) => self.told(peer, ticket, tell),
            Frame::Card(card) => {
                if !self.meet(&card, None)? {
                    self.peers.heard.remove(&peer);
                }
            }
        }
        Ok(())
    }

    /// A blank server votes only in the election that founds a cluster. It may have lost its disk,
    /// and a candidate that has never met it would not notice.
    fn may_hear(&mut self, envelope: &Envelope<Proposal>) -> bool {
        let (Message::RequestVote { last, .. } | Message::RequestPreVote { last, .. }) =
            envelope.message
        else {
            return true;
        };
        if self.peers.is_blank && last != EntryId::ZERO {
            let (id, from) = (self.options.id, envelope.from);
            let line =
                format!("{id} has no data, so it cannot vote for {from} before it hears a leader");
            self.peers.complain(from, line);
            return false;
        }
        !self.peers.is_joining
    }

    pub(super) fn send(&mut self, mut envelope: Envelope<Proposal>) {
        if !self.load_chunk(&mut envelope) {
            return;
        }
        let link = self.peers.links.get(&envelope.to);
        if link.is_some_and(|link| link.send_message(envelope)) {
            self.metrics.messages_sent += 1;
        } else {
            self.metrics.messages_dropped += 1;
        }
    }

    /// Nothing listens at a peer's address. If that is the leader and its own connection has ended,
    /// its process is gone. This server then skips the time for which it would protect the leader;
    /// only the random part of its election timeout is left.
    pub(super) fn miss(&mut self, peer: NodeId) -> Result<(), Stop> {
        let is_gone = self.peers.heard.get(&peer).is_some_and(|(_, line)| line.is_closed());
        if is_gone && self.raft.hears_leader() == Some(peer) {
            self.step(Input::Tick { elapsed: self.raft.config().election_timeout_min })?;
        }
        Ok(())
    }
}
