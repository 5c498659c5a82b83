//! Sees every event of a run: it counts situations, notes the events that a fault is to follow, and
//! passes events on to the rules.
//!
//! The ids of messages serve as the clock here. A message has outlived a change if its id is not
//! above that of the last message before the change.

use super::contract::Rules;
use super::cue::Cue;
use super::plan::Plan;
use super::situations::{Kind, Outlived, Situations};
use crate::nemesis::finding::Finding;
use crate::sim::{Address, Event, MessageId, Setup, Status, Summary, World};
use kvraft_engine::kv::{Answer, Applied};
use kvraft_engine::raft::{self, Membership};
use kvraft_engine::types::{ClientId, EntryId, LogIndex, NodeId, Term, Tick};
use std::sync::Arc;

/// No correct run has this many events.
const EVENTS_MAX: u64 = 3_000_000;

/// An event that a fault is to follow.
#[derive(Clone, Copy, Debug)]
pub enum Cued {
    Sent(Sent),
    Inside(Cue, NodeId),
    Written,
    /// This server has become leader, and has not applied the entries of earlier terms yet.
    Elected(NodeId),
    /// The message was sent that this one is held for.
    Next(Held),
}

#[derive(Clone, Copy, Debug)]
pub struct Sent {
    pub message: MessageId,
    pub kind: Kind,
    pub link: (Address, Address),
}

/// A message that is held until it can be mistaken for a later one.
#[derive(Clone, Copy, Debug)]
pub struct Held {
    pub sent: Sent,
    /// How many copies of it arrive first, each at one such moment.
    pub copies: u64,
}

impl Held {
    /// A response waits for the next request of its receiver. A request waits for the next one of
    /// its kind on its link.
    fn awaits(&self, kind: Kind, link: (Address, Address)) -> bool {
        let (from, to) = self.sent.link;
        let request = self.sent.kind.request();
        (kind, link) == request.map_or((self.sent.kind, (from, to)), |kind| (kind, (to, from)))
    }
}

/// The id of the last message before each change of a server.
#[derive(Clone, Copy, Debug, Default)]
struct Changes {
    restart: u64,
    term: u64,
    membership: u64,
    compaction: u64,
    /// The latest of these.
    any: u64,
    current_term: Term,
}

#[derive(Clone, Debug)]
pub struct Watch {
    /// For each message by its id: its kind, and the id of the message of which it is a copy.
    messages: Vec<(Kind, u32)>,
    /// By the id of the server. Position 0 is for clients, and never changes.
    servers: Vec<Changes>,
    /// By the id of the client: whether it has a session, and the last message before the latest
    /// removal. Position 0 has the latest removal of any session.
    sessions: Vec<(bool, u64)>,
    /// The last entry that any server has applied.
    applied: LogIndex,
    situations: Situations,
    rules: Rules,
    /// From which tick on each kind of event is a cue.
    pub armed: [Tick; Cue::COUNT],
    /// Whether each election is followed.
    pub follows_elections: bool,
    pub held: Vec<Held>,
    /// The events that have not been followed yet.
    pub cued: Vec<Cued>,
    /// The membership as of that entry.
    in_force: Arc<Membership>,
    /// Each later entry with a membership that has entered a log.
    entered: Vec<(EntryId, Arc<Membership>)>,
    /// By the id of the client: when a call of it was last answered.
    pub served: Vec<Tick>,
}

impl Watch {
    pub fn new(seed: u64, setup: &Setup, plan: &Plan) -> Self {
        let (servers, clients) = (setup.servers as usize + 1, setup.clients as usize + 1);
        Self {
            messages: vec![(Kind::Reply, 0)],
            servers: vec![Changes::default(); servers],
            sessions: vec![(false, 0); clients],
            applied: LogIndex::ZERO,
            situations: Situations::default(),
            rules: Rules::new(seed, setup),
            armed: plan.triggers.map(|trigger| Tick(trigger.map_or(u64::MAX, |_| 0))),
            follows_elections: false,
            held: Vec::new(),
            cued: Vec::new(),
            in_force: setup.founders().into(),
            entered: Vec::new(),
            served: vec![Tick(0); clients],
        }
    }

    pub fn situations(&self) -> &Situations {
        &self.situations
    }

    /// The committed membership, and those that may yet be committed.
    pub fn memberships(&self) -> impl Iterator<Item = &Membership> {
        let later = self.entered.iter().map(|(_, membership)| &**membership);
        later.chain([&*self.in_force])
    }

    pub fn broken_rule(&self) -> Option<&Finding> {
        self.rules.broken()
    }

    /// The search has made a client ask a certain server.
    pub fn redirected(&mut self, client: ClientId) {
        self.rules.redirected(client);
    }

    /// Checks the rules that concern no single event.
    pub fn look(&mut self, world: &World) {
        self.rules.look(world);
        if has_run_away(world) {
            self.rules.run_away(world);
        }
    }

    /// Sees the events of one step. `world` is the state after them.
    pub fn observe(&mut self, world: &World, events: &[Event]) {
        for event in events {
            if let Event::Sent { message, from, to, summary } = event {
                self.sent(world, *message, (*from, *to), summary);
            } else if let Event::Delivered { message, from, to } = *event {
                self.delivered(world, message, (from, to));
            } else if let Event::Raft { server, event } = event {
                self.inside(world, *server, event);
            } else if let Event::Applied { server, applied } = event {
                self.applied(world, *server, applied);
            } else {
                self.other(world, event);
            }
        }
    }

    fn sent(
        &mut self,
        world: &World,
        message: MessageId,
        link: (Address, Address),
        what: &Summary,
    ) {
        let kind = Kind::of(what);
        self.messages.push((kind, self.now() + 1));
        self.rules.sent(world, message, link, what);
        if let Some(at) = self.held.iter().position(|held| held.awaits(kind, link)) {
            self.cued.push(Cued::Next(self.held.remove(at)));
        } else if self.is_cue(Cue::Sent(kind), world) {
            self.cued.push(Cued::Sent(Sent { message, kind, link }));
        }
    }

    /// Whether a fault is to follow this event. None follows the next, until the cue is armed again.
    #[inline]
    fn is_cue(&mut self, cue: Cue, world: &World) -> bool {
        let armed = &mut self.armed[cue.position()];
        let is_armed = *armed <= world.now();
        if is_armed {
            *armed = Tick(u64::MAX);
        }
        is_armed
    }

    fn delivered(&mut self, world: &World, message: MessageId, (from, to): (Address, Address)) {
        let (kind, original) = self.messages[position(message)];
        let sent = u64::from(original);
        let (sender, receiver) = (&self.servers[server_at(from)], &self.servers[server_at(to)]);
        let removal = self.sessions[client_at(from) + client_at(to)].1;
        if sent <= sender.any.max(receiver.any).max(removal) {
            let changes = [
                (Outlived::Sender, sender.restart),
                (Outlived::Receiver, receiver.restart),
                (Outlived::Term, sender.term.max(receiver.term)),
                (Outlived::Membership, sender.membership.max(receiver.membership)),
                (Outlived::Session, removal),
                (Outlived::Compaction, sender.compaction.max(receiver.compaction)),
            ];
            for (outlived, _) in changes.into_iter().filter(|&(_, last)| sent <= last) {
                self.situations.count(kind, outlived);
            }
        }
        self.rules.delivered(world, (kind, MessageId(sent)), to, MessageId(self.now().into()));
        if let Address::Server(server) = to {
            self.note_term(world, server);
            if let Some(node) = world.node(server) {
                node.assert_invariants();
            }
        }
    }

    fn inside(&mut self, world: &World, server: NodeId, event: &raft::Event) {
        if let Some(cue) = Cue::of(event)
            && self.is_cue(cue, world)
        {
            self.cued.push(Cued::Inside(cue, server));
        }
        if matches!(event, raft::Event::Appended { .. } | raft::Event::Committed { .. }) {
            return;
        }
        self.rules.inside(world, server, event, MessageId(self.now().into()));
        self.note_term(world, server);
        if self.follows_elections && matches!(event, raft::Event::BecameLeader { .. }) {
            self.cued.push(Cued::Elected(server));
        }
        if let raft::Event::MembershipEntered { index, membership } = event {
            self.note(server, |changes| &mut changes.membership);
            // The first server to have the entry is the leader that has made it.
            let id = EntryId::new(*index, self.servers[server.0 as usize].current_term);
            let id =
                world.node(server).and_then(|node| node.raft().log().id_at(*index)).unwrap_or(id);
            if self.applied < *index && self.entered.iter().all(|(known, _)| *known != id) {
                self.entered.push((id, membership.clone()));
            }
        } else if let raft::Event::Compacted { .. } | raft::Event::SnapshotInstalled { .. } = event
        {
            self.note(server, |changes| &mut changes.compaction);
        }
    }

    /// Notes the membership in force, and the sessions that are removed. Only a new session removes others.
    fn applied(&mut self, world: &World, server: NodeId, applied: &Applied) {
        if applied.id.index <= self.applied {
            return;
        }
        self.applied = applied.id.index;
        for (id, membership) in self.entered.extract_if(.., |(id, _)| id.index <= applied.id.index)
        {
            if id == applied.id {
                self.in_force = membership;
            }
        }
        let (Some(request), Some(node)) = (&applied.request, world.node(server)) else { return };
        let has_session = self.sessions.get(request.client.0 as usize).is_some_and(|it| it.0);
        if has_session || node.status() == Status::Crashed {
            return;
        }
        self.rules.applied_first_of_client(world, node);
        let now = self.now().into();
        for client in 1..=world.setup().clients {
            let is_open = node.server().sessions().contains(ClientId(client));
            let (was_open, removal) = &mut self.sessions[client as usize];
            if std::mem::replace(was_open, is_open) && !is_open {
                *removal = now;
                self.sessions[0].1 = now;
            }
        }
    }

    fn other(&mut self, world: &World, event: &Event) {
        if let Event::Duplicated { message, .. } = *event {
            self.messages.push(self.messages[position(message)]);
        } else if let Event::Restarted { server } = *event {
            self.note(server, |changes| &mut changes.restart);
            if self.is_cue(Cue::Restarted, world) {
                self.cued.push(Cued::Inside(Cue::Restarted, server));
            }
        } else if let Event::Crashed { server } | Event::Paused { server } = *event {
            self.rules.stopped(server);
        } else if let Event::Returned { client, answer: Some(answer), .. } = event {
            self.served[client.0 as usize] = world.now();
            if *answer == Answer::Ok && self.is_cue(Cue::Written, world) {
                self.cued.push(Cued::Written);
            }
        }
        self.rules.client(world, event);
    }

    #[inline]
    fn note_term(&mut self, world: &World, server: NodeId) {
        let term = world.node(server).map_or_default(|node| node.raft().current_term());
        if std::mem::replace(&mut self.servers[server.0 as usize].current_term, term) != term {
            self.note(server, |changes| &mut changes.term);
        }
    }

    fn note(&mut self, server: NodeId, change: fn(&mut Changes) -> &mut u64) {
        let now = self.now().into();
        let changes = &mut self.servers[server.0 as usize];
        (*change(changes), changes.any) = (now, now);
    }

    /// The id of the last message.
    fn now(&self) -> u32 {
        u32::try_from(self.messages.len() - 1).unwrap_or(u32::MAX)
    }
}

/// Whether the run has far more events than any correct one. Then time no longer passes.
#[inline]
pub fn has_run_away(world: &World) -> bool {
    world.counts().events > EVENTS_MAX
}

fn position(message: MessageId) -> usize {
    usize::try_from(message.0).unwrap_or(usize::MAX)
}

fn server_at(end: Address) -> usize {
    if let Address::Server(server) = end { server.0 as usize } else { 0 }
}

fn client_at(end: Address) -> usize {
    if let Address::Client(client) = end { client.0 as usize } else { 0 }
}
