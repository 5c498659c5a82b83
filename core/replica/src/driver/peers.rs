//! Which servers the driver talks to, at which addresses, and which of them it hears.
//!
//! A copy of a server's folder shows the same card. So a peer is heard only if it is the very
//! process that this server has reached at the peer's address.

use super::Driver;
use super::raft::start_raft;
use crate::disk::lost_folder;
use crate::failure::Cause;
use crate::host::{Link, Worker};
use crate::identity::{self, Card, Identity, Verdict};
use crate::inbox::Connection;
use crate::machine::Machine;
use crate::members::{Member, ids};
use crate::proposal::addresses_in;
use crate::running::Halt;
use crate::service::Service;
use crate::wire::{Frame, Origin};
use kvraft_engine::raft::{Durable, Entry, Membership, Write};
use kvraft_engine::types::{NodeId, Term};
use std::collections::BTreeMap;
use tokio::sync::oneshot;

/// The maximum number of servers whose refusal is remembered, so that it is logged once.
const COMPLAINTS_MAX: usize = 100;

pub struct Peers<S: Service> {
    identity: Identity,
    /// Whether this server has neither voted nor received an entry.
    pub is_blank: bool,
    /// Whether it waits to be added: it was told to, or has met a cluster.
    pub is_joining: bool,
    /// Whether what clients are told about the cluster may have changed.
    pub has_news: bool,
    /// The addresses in the log or the snapshot, committed or not. The next leader may need the
    /// votes of these servers.
    pub added: BTreeMap<NodeId, Member>,
    /// The address on the card of each admitted peer that has dialled. The peer may be a new leader
    /// of which this server's log knows nothing yet.
    shown: BTreeMap<NodeId, String>,
    /// The connections that admitted peers have opened. Dropping the sender closes one.
    lines: BTreeMap<Origin, oneshot::Sender<()>>,
    /// This server's connections, each with its address.
    links: BTreeMap<NodeId, (String, Box<dyn Link<S>>)>,
    /// The process that each link has reached last.
    reached: BTreeMap<NodeId, Origin>,
    /// Whether each admitted peer was blank by its latest card.
    are_blank: BTreeMap<NodeId, bool>,
    /// The version of commands of each process that was reached.
    command_versions: BTreeMap<NodeId, u32>,
    /// The links that wait until this server has durably noted their peer.
    admitted: Vec<oneshot::Sender<bool>>,
    /// The membership and the number of removed servers for which `links` is right.
    linked_for: Option<(Membership, usize)>,
    complaints: BTreeMap<NodeId, String>,
    /// The members that were refused at their last meeting, each with the reason.
    pub refused: BTreeMap<NodeId, String>,
    /// A founder that was restored, unlike this server.
    pub restored: Option<NodeId>,
}

impl<S: Service> Peers<S> {
    pub fn new(identity: Identity, is_blank: bool, added: BTreeMap<NodeId, Member>) -> Self {
        Self {
            identity,
            is_blank,
            is_joining: false,
            has_news: true,
            added,
            shown: BTreeMap::new(),
            lines: BTreeMap::new(),
            links: BTreeMap::new(),
            reached: BTreeMap::new(),
            are_blank: BTreeMap::new(),
            command_versions: BTreeMap::new(),
            admitted: Vec::new(),
            linked_for: None,
            complaints: BTreeMap::new(),
            refused: BTreeMap::new(),
            restored: None,
        }
    }

    pub fn is_connected(&self, peer: NodeId) -> bool {
        self.links.get(&peer).is_some_and(|(_, link)| link.is_connected())
    }

    /// None if the peer is not connected: it may have changed since its last card.
    pub fn is_peer_blank(&self, peer: NodeId) -> Option<bool> {
        self.are_blank.get(&peer).copied().filter(|_| self.is_connected(peer))
    }

    pub fn is_any_connected(&self) -> bool {
        self.links.values().any(|(_, link)| link.is_connected())
    }

    /// The peers that the links have reached at some time.
    pub fn all_reached(&self) -> impl Iterator<Item = NodeId> {
        self.reached.keys().copied()
    }

    /// Why a command of this version must not enter the log: a connected server would stop at it.
    pub fn why_too_new(&self, version: u32) -> Option<String> {
        let mut all = self.command_versions.iter().map(|(&peer, &known)| (peer, known));
        let (peer, old) = all.find(|&(peer, known)| known < version && self.is_connected(peer))?;
        Some(format!(
            "the command has version {version}, and {peer} has {old}: upgrade {peer} first"
        ))
    }

    pub fn hears(&self, origin: Origin) -> bool {
        self.has_reached(origin) && self.lines.contains_key(&origin)
    }

    fn has_reached(&self, origin: Origin) -> bool {
        self.reached.get(&origin.id) == Some(&origin)
    }

    /// Returns false if the frame was dropped.
    pub fn send(&self, peer: NodeId, frame: &Frame<S>) -> bool {
        self.links.get(&peer).is_some_and(|(_, link)| link.send(frame))
    }

    pub fn send_to_all(&self, frame: &Frame<S>) {
        for &peer in self.links.keys() {
            self.send(peer, frame);
        }
    }

    /// Closes the connections that these peers have opened.
    fn hang_up(&mut self, is_unwanted: impl Fn(&Identity, NodeId) -> bool) {
        self.shown.retain(|&peer, _| !is_unwanted(&self.identity, peer));
        self.lines.retain(|origin, _| !is_unwanted(&self.identity, origin.id));
    }

    pub fn note_write(&mut self, write: &Write<S::Proposal>) {
        self.has_news |= self.is_blank;
        self.is_blank &= matches!(write, Write::HardState { voted_for: None, .. });
        self.is_joining &= self.is_blank;
        if let Write::Log { entries, .. } = write {
            self.note_addresses(&**entries);
        }
    }

    pub fn note_addresses<'a>(
        &mut self,
        entries: impl IntoIterator<Item = &'a Entry<S::Proposal>>,
    ) {
        for entry in entries {
            if let Some(member) = addresses_in(&entry.payload) {
                self.added.insert(member.id, member.clone());
                self.linked_for = None;
            }
        }
    }

    pub fn complain(&mut self, peer: NodeId, line: String) {
        if self.complaints.len() >= COMPLAINTS_MAX {
            self.complaints.clear();
        }
        if self.complaints.get(&peer) != Some(&line) {
            log::warn!("{line}");
            self.complaints.insert(peer, line);
        }
    }
}

impl<S: Service> Driver<S> {
    /// The addresses of a server. The operator's list comes first, so that any server can move, and
    /// a copy of a cluster dials only its own servers.
    pub(super) fn member(&self, id: NodeId) -> Member {
        let Peers { added, identity, shown, .. } = &self.peers;
        let mut known = self.options.members.iter().chain(added.values()).chain(&identity.founders);
        let known = known.find(|member| member.id == id).cloned();
        known.unwrap_or_else(|| Member::new(id, shown.get(&id).map_or("", |it| it), ""))
    }

    /// Opens and closes connections after the members have changed.
    pub(super) fn update_links(&mut self) -> Result<(), Halt> {
        let (membership, removed) = (self.raft.membership(), &self.machine.removed);
        let linked_for = self.peers.linked_for.as_ref();
        if linked_for.is_some_and(|(known, count)| known == membership && *count == removed.len()) {
            return Ok(());
        }
        if removed.contains(&self.options.id) {
            return Err(Halt::Removed);
        }
        self.peers.linked_for = Some((membership.clone(), removed.len()));
        self.peers.has_news = true;
        // A removed server dials again, and learns of its removal from this one's card.
        self.peers.hang_up(|_, peer| removed.contains(&peer));
        let committed = self.raft.membership_at(self.raft.commit_index()).members();
        let all = membership.members().into_iter().chain(committed);
        let wanted: BTreeMap<NodeId, String> = (all.chain(self.peers.shown.keys().copied()))
            .filter(|&peer| peer != self.options.id && !removed.contains(&peer))
            .map(|peer| (peer, self.member(peer).raft))
            .collect();
        let links = &mut self.peers.links;
        links.retain(|peer, (address, _)| wanted.get(peer) == Some(address));
        for (peer, address) in wanted {
            links.entry(peer).or_insert_with(|| (address.clone(), self.host.link(peer, address)));
        }
        Ok(())
    }

    pub(super) fn connection(&mut self, event: Connection) -> Result<(), Halt> {
        match event {
            Connection::Show(reply) => drop(reply.send(self.card())),
            Connection::Dialled(card, reply) => {
                if self.meet(&card)? {
                    self.peers.admitted.push(reply);
                    self.admit_when_saved();
                }
            }
            Connection::Reached(origin, command_version) => {
                self.peers.reached.insert(origin.id, origin);
                self.peers.command_versions.insert(origin.id, command_version);
                self.comparison.forget(origin.id);
                self.fitness.reached(origin);
                self.tell_fitness(true);
            }
            Connection::Accepted(card, reply) => drop(reply.send(self.accept(&card)?)),
            Connection::Opened(origin, line) => {
                self.peers.lines.retain(|known, line| known.id != origin.id || !line.is_closed());
                self.peers.lines.insert(origin, line);
                // If the peer's machine has restarted, only a frame shows that the link is broken.
                self.peers.send(origin.id, &Frame::Card(Box::new(self.card())));
                self.tell_fitness(true);
            }
            Connection::Lost(origin) if self.peers.has_reached(origin) => {
                self.doubt_forwarded(origin.id);
            }
            Connection::Lost(_) => {}
            Connection::Absent(peer) => self.miss(peer),
        }
        Ok(())
    }

    pub(super) fn admit_when_saved(&mut self) {
        if self.writer.has_saved_identity() {
            self.peers.admitted.drain(..).for_each(|link| _ = link.send(true));
        }
    }

    /// Whether a peer that has dialled is admitted. It may be a copy, so a server with data learns
    /// nothing from its card.
    fn accept(&mut self, card: &Card) -> Result<bool, Halt> {
        let peer = card.identity.id;
        let is_admitted = match self.card().judge(card) {
            _ if self.peers.is_blank => self.meet(card)?,
            Verdict::Refuse(why) => {
                self.peers.complain(peer, format!("{peer} is refused: {why}"));
                false
            }
            Verdict::Admit => true,
            Verdict::FolderLost => return Err(self.give_up_id(peer)),
            Verdict::Join | Verdict::Wait | Verdict::Unrestored | Verdict::Removed => false,
        };
        if is_admitted {
            self.peers.shown.insert(peer, card.address.clone());
            self.peers.linked_for = None;
            self.peers.links.get(&peer).inspect(|(_, link)| link.dial_now());
        }
        Ok(is_admitted)
    }

    pub(super) fn complain_of_double(&mut self, origin: Origin, frame: &Frame<S>) {
        let peer = origin.id;
        if frame.envelope().is_some()
            && self.peers.is_connected(peer)
            && !self.peers.has_reached(origin)
        {
            let line = format!(
                "a process is ignored that sends as {peer}, but is not the one at {}. It may run on \
                 a copy of that server's folder",
                self.member(peer).raft
            );
            self.peers.complain(peer, line);
        }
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
    pub(super) fn meet(&mut self, card: &Card) -> Result<bool, Halt> {
        let (id, peer) = (self.options.id, card.identity.id);
        let before = self.peers.identity.clone();
        self.peers.refused.remove(&peer);
        self.peers.are_blank.remove(&peer);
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
            Verdict::Unrestored => {
                self.peers.is_joining = true;
                self.peers.restored.get_or_insert(peer);
                Some(format!("{peer} is refused: it was restored, and {id} was not"))
            }
            Verdict::Refuse(why) => {
                let line = format!("{peer} is refused: {why}");
                if self.raft.membership().contains(peer) {
                    self.peers.refused.insert(peer, why);
                }
                Some(line)
            }
            Verdict::Removed => return Err(Halt::Removed),
            Verdict::FolderLost => return Err(self.give_up_id(peer)),
        };
        if let Some(refusal) = refusal {
            self.peers.complain(peer, refusal);
            self.peers.hang_up(|_, known| known == peer);
            return Ok(false);
        }
        self.peers.are_blank.insert(peer, card.is_blank);
        self.peers.identity.learn(&card.identity, self.peers.is_blank);
        self.peers.hang_up(Identity::is_disputed);
        if self.peers.identity != before {
            self.peers.has_news = true;
            self.writer.save(self.peers.identity.clone());
            self.peers.send_to_all(&Frame::Card(Box::new(self.card())));
        }
        Ok(true)
    }

    /// Stops a server that `peer` knows with another folder. What it has acknowledged meanwhile stays.
    fn give_up_id(&self, peer: NodeId) -> Halt {
        let (id, folder) = (self.options.id, self.folder.clone());
        let (is_blank, leads_alone) = (self.peers.is_blank, self.is_only_voter());
        let path = self.options.folder.display();
        let fact = format!("{peer} knows {id} with other data than {path} has");
        let kept = if is_blank {
            ""
        } else {
            ". This server has led alone, so its folder may have writes that the cluster lacks"
        };
        let error = Cause::FolderLost.error(format!("{fact}. {}{kept}", lost_folder::ADVICE));
        let give_up = move || {
            if leads_alone && let Err(error) = lost_folder::write(&*folder, id, &fact) {
                log::error!("{error}");
            }
            if is_blank {
                identity::give_up(&*folder);
            }
            None
        };
        self.host.spawn(Worker::Log, Box::new(give_up));
        Halt::Failed(error)
    }

    /// Starts again, before its first write, with the founders of the cluster that has added it.
    fn join(&mut self, card: &Card) -> Result<(), Halt> {
        let (id, peers) = (self.options.id, &mut self.peers);
        peers.identity.founders.clone_from(&card.identity.founders);
        // What it has heard of other servers that wait is not the cluster's knowledge.
        peers.identity.folders.retain(|&known, _| known == id);
        peers.hang_up(|_, _| true);
        peers.links.clear();
        (peers.is_joining, peers.linked_for) = (false, None);
        self.machine = Machine::new(ids(&peers.identity.founders));
        self.raft = start_raft(
            &self.options,
            &peers.identity,
            &*self.host,
            Durable::default(),
            self.rng.draw(),
        )?;
        log::info!("{id} joins the cluster of {}", card.identity.id);
        Ok(())
    }

    /// Nothing listens at a peer's address. If that is the leader and its own connection has ended,
    /// its process is gone. This server then skips the time for which it would protect the leader;
    /// only the random part of its election timeout is left.
    fn miss(&mut self, peer: NodeId) {
        let line = self.peers.reached.get(&peer).and_then(|origin| self.peers.lines.get(origin));
        let is_gone = line.is_some_and(oneshot::Sender::is_closed);
        if is_gone && self.raft.hears_leader() == Some(peer) {
            self.tick(self.raft.config().election_timeout_min);
        }
    }
}
