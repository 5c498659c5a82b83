//! What the reference of the engine promises to a driver, beyond the properties that the judges
//! check.

use super::calls::Calls;
use super::reads::{Read, Reads};
use super::rule::{Breach, Rule, finding};
use super::situations::Kind as MessageKind;
use crate::nemesis::finding::{Finding, Kind};
use crate::sim::{Address, Event, MessageId, Node, Packet, Setup, Status, Summary, World};
use kvraft_engine::kv::{KvError, Op};
use kvraft_engine::raft::{self, Campaign, Conflict, Envelope, Message, Payload};
use kvraft_engine::sentence::{Fact, Facts, listed};
use kvraft_engine::sorted::SortedMap;
use kvraft_engine::types::{ClientId, EntryId, NodeId, Term};

/// The bytes that an entry counts for besides its command, see `Limits::message_bytes`.
const ENTRY_BYTES: u64 = 32;

listed!(
    pub const RULES: &[Rule];

    const PRE_VOTE: Rule = (
        Kind::EarlyElection,
        "election-without-pre-votes",
        "{server} starts an election, but no majority has granted its latest pre-vote.",
    );
    const SIZE: Rule = (
        Kind::WrongMessage,
        "message-too-large",
        "{server} sends the message {message}, which is larger than its options allow.",
    );
    const MISFIT: Rule = (
        Kind::WrongWrite,
        "write-outside-log",
        "{server} writes entries that begin outside its log.",
    );
    const STOPPED: Rule = (
        Kind::Stopped,
        "snapshot-undecodable",
        "{server} cannot decode a snapshot, and has stopped.",
    );
    const UNCERTAIN: Rule = (
        Kind::Stopped,
        "entry-uncertain",
        "{server} is not certain what an entry of its log means, and has stopped.",
    );
    const MEMBERS: Rule = (
        Kind::WrongSnapshot,
        "members-not-restored",
        "{server} installs a snapshot, but does not take its members.",
    );
    const HINT: Rule = (
        Kind::WrongMessage,
        "wrong-conflict-hint",
        "{server} refuses entries, and names the wrong index at which its log differs.",
    );
    const TRANSFER: Rule = (
        Kind::EarlyElection,
        "transfer-too-early",
        "{server} asks {target} to start an election before {target} has its log.",
    );
    const RUN_AWAY: Rule =
        (Kind::Chatter, "events-without-end", "The run has {events} events, and does not end.");
);

/// A message that a rule waits for.
#[derive(Clone, Copy, Debug)]
enum Awaited {
    Grant(NodeId),
    Read(Read),
}

/// A server's latest attempt at a pre-vote.
#[derive(Clone, Debug, Default)]
struct Attempt {
    term: Term,
    /// The last message before it. An earlier response belongs to an earlier attempt.
    after: MessageId,
    granted: Vec<NodeId>,
}

#[derive(Clone, Debug)]
pub struct Rules {
    seed: u64,
    broken: Option<Finding>,
    awaited: SortedMap<MessageId, Awaited>,
    /// By the id of the server.
    attempts: Vec<Attempt>,
    reads: Reads,
    calls: Calls,
}

impl Rules {
    pub fn new(seed: u64, setup: &Setup) -> Self {
        Self {
            seed,
            broken: None,
            awaited: SortedMap::new(),
            attempts: vec![Attempt::default(); setup.servers as usize + 1],
            reads: Reads::default(),
            calls: Calls::new(setup),
        }
    }

    /// The first rule that was broken.
    pub fn broken(&self) -> Option<&Finding> {
        self.broken.as_ref()
    }

    #[inline]
    fn note(&mut self, world: &World, breach: Option<Breach>) {
        if let Some(breach) = breach {
            self.broken.get_or_insert_with(|| finding(self.seed, world, breach));
        }
    }

    #[cold]
    fn report(&mut self, world: &World, rule: Rule, server: NodeId, mut facts: Facts) {
        facts.push(("server", Fact::name(&server)));
        self.note(world, Some((rule, facts)));
    }

    #[inline]
    pub fn sent(&mut self, world: &World, id: MessageId, link: (Address, Address), what: &Summary) {
        match (link, *what) {
            (
                (Address::Server(from), _),
                Summary::AppendEntries { count: 2.., .. } | Summary::InstallSnapshot { .. },
            ) => {
                self.check_size(world, from, id, what);
            }
            ((Address::Server(from), _), Summary::RequestPreVoteResponse { granted: true, .. }) => {
                self.awaited.insert(id, Awaited::Grant(from));
            }
            (
                (Address::Server(from), _),
                Summary::RequestVote { term, campaign: Campaign::Timeout, .. },
            ) => {
                self.asks_for_votes(world, from, term);
            }
            ((Address::Server(from), Address::Server(to)), Summary::TimeoutNow { .. })
                if world.node(from).is_some_and(|leader| is_behind(to, leader)) =>
            {
                self.report(world, TRANSFER, from, vec![("target", Fact::name(&to))]);
            }
            ((_, Address::Server(to)), Summary::Request { client, number }) => {
                let breach = self.calls.requested(world, client, to);
                self.note(world, breach);
                let request = world.client(client).and_then(|one| one.clerk().request());
                if let Some(request) =
                    request.filter(|it| it.number == number && it.command.bypasses_log())
                {
                    let mode = request.command.read_mode();
                    self.awaited.insert(id, Awaited::Read(Read { client, number, mode }));
                }
            }
            ((Address::Server(from), Address::Client(to)), Summary::Reply { number, definite }) => {
                self.reads.replied(from, to, number);
                let node = world.node(from).filter(|node| definite && node.status() == Status::Up);
                let breach = node.and_then(|node| self.reads.answered(node, to, number));
                self.note(world, breach);
            }
            _ => {}
        }
    }

    fn check_size(&mut self, world: &World, from: NodeId, id: MessageId, what: &Summary) {
        if world.node(from).is_some_and(|node| is_too_large(world, node, id, what)) {
            self.report(world, SIZE, from, vec![("message", Fact::name(&id))]);
        }
    }

    /// The message `id`, or a copy of it, has arrived after message `last` was sent.
    #[inline]
    pub fn delivered(
        &mut self,
        world: &World,
        (kind, id): (MessageKind, MessageId),
        to: Address,
        last: MessageId,
    ) {
        let Address::Server(server) = to else { return };
        self.reads.delivered(server, kind, id);
        if !matches!(kind, MessageKind::Request | MessageKind::RequestPreVoteResponse) {
            return;
        }
        match (self.awaited.get(&id), world.node(server)) {
            (Some(&Awaited::Grant(voter)), _) => {
                let attempt = &mut self.attempts[server.0 as usize];
                attempt.granted.extend((attempt.after < id).then_some(voter));
            }
            (Some(&Awaited::Read(read)), Some(node)) => self.reads.arrived(world, node, read, last),
            _ => {}
        }
    }

    /// Something rare has happened in a server, after message `last`.
    pub fn inside(&mut self, world: &World, server: NodeId, event: &raft::Event, last: MessageId) {
        if let raft::Event::PreVoteStarted { term } = *event {
            self.attempts[server.0 as usize] = Attempt { term, after: last, granted: vec![server] };
        } else if let raft::Event::BecameLeader { term } = *event {
            self.reads.elected(term);
            world.node(server).inspect(|leader| self.calls.elected(leader));
        } else if let raft::Event::SnapshotInstalled { .. } = *event
            && let Some(raft) = world.node(server).map(Node::raft)
            && raft
                .snapshot()
                .is_some_and(|it| *raft.membership_at(it.last.index) != *it.membership)
        {
            self.report(world, MEMBERS, server, Facts::new());
        } else if let raft::Event::AppendRefused { prev, conflict, .. } = *event
            && let Some(node) = world.node(server).filter(|node| node.status() == Status::Up)
            && !is_true(conflict, prev, node)
        {
            self.report(world, HINT, server, Facts::new());
        }
    }

    /// With PreVote, an election after a timeout needs the grants of a majority (diss. §9.6). The
    /// election for term 1 can disturb no leader, and is exempt.
    fn asks_for_votes(&mut self, world: &World, server: NodeId, term: Term) {
        let Some(raft) = world.node(server).map(Node::raft) else { return };
        let attempt = &self.attempts[server.0 as usize];
        // The request may have waited for the disk, while the server has moved on.
        let is_candidate = matches!(raft.role(), raft::Role::Candidate { .. });
        if raft.config().pre_vote
            && is_candidate
            && raft.current_term() == term
            && term > Term(1)
            && !(attempt.term.next() == Some(term)
                && raft.membership().is_majority(&attempt.granted))
        {
            self.report(world, PRE_VOTE, server, Facts::new());
        }
    }

    /// A server has crashed or is paused, so it owes no reply.
    pub fn stopped(&mut self, server: NodeId) {
        self.reads.stopped(server);
    }

    pub fn redirected(&mut self, client: ClientId) {
        self.calls.redirected(client);
    }

    /// A client has made a call, or a call has returned.
    pub fn client(&mut self, world: &World, event: &Event) {
        if let Event::Called { client, command, .. } = event {
            self.calls.called(*client, command);
        } else if let Event::Returned { client, answer: Some(answer), .. } = event {
            self.note(world, self.calls.answered(*client, answer));
        }
    }

    /// Checks the number of sessions, which only the first entry of a client can raise.
    pub fn applied_first_of_client(&mut self, world: &World, node: &Node) {
        self.note(world, self.calls.sessions_of(node));
    }

    /// Checks the rules that concern no single event.
    pub fn look(&mut self, world: &World) {
        self.note(world, self.reads.overdue(world));
        for node in world.nodes() {
            if node.disk().has_misfit() {
                self.report(world, MISFIT, node.id(), Facts::new());
            }
            if let Some(error) = node.server().error() {
                let is_snapshot = matches!(error, KvError::BadSnapshot { .. });
                let rule = if is_snapshot { STOPPED } else { UNCERTAIN };
                self.report(world, rule, node.id(), Facts::new());
            }
        }
    }

    pub fn run_away(&mut self, world: &World) {
        let facts = vec![("events", Fact::Number(world.counts().events))];
        self.note(world, Some((RUN_AWAY, facts)));
    }
}

/// Whether a leader knows that `follower` lacks a command of its log (diss. §3.10).
fn is_behind(follower: NodeId, leader: &Node) -> bool {
    let raft::Role::Leader(state) = leader.raft().role() else { return false };
    let log = leader.raft().log();
    // An entry with a membership may have been appended later in this step.
    let is_command =
        |index| log.entry(index).is_some_and(|it| matches!(it.payload, Payload::Command(_)));
    let progress = state.progress.iter().find(|one| one.server == follower);
    progress.is_some_and(|one| one.match_index.up_to(log.last_index()).any(is_command))
}

/// Whether a refusal names the end of the log, or the first entry of the term at `prev` (paper §5.3).
fn is_true(conflict: Conflict, prev: EntryId, follower: &Node) -> bool {
    let log = follower.raft().log();
    let Some(term) = log.term_at(prev.index) else {
        return conflict == Conflict { term: None, index: log.last_index().next() };
    };
    let is_of_term = |index| log.entry(index).is_some_and(|entry| entry.term == term);
    let is_first = is_of_term(conflict.index) && !is_of_term(conflict.index.previous());
    conflict.term == Some(term)
        && (is_first || (prev.index == log.base().index && conflict.index == log.first_index()))
}

/// Whether a chunk, or a message with several entries, is beyond the limits of its sender.
fn is_too_large(world: &World, sender: &Node, id: MessageId, what: &Summary) -> bool {
    // A server that has crashed in this step shows the options of its next start.
    if sender.status() == Status::Crashed {
        return false;
    }
    let (config, limit) = (&sender.options().raft, sender.options().limits.message_bytes);
    let exceeds = |bytes: u64| limit.is_some_and(|limit| bytes > limit as u64);
    if let Summary::InstallSnapshot { bytes, .. } = *what {
        return bytes > config.chunk_max as u64 || exceeds(bytes);
    }
    matches!(*what, Summary::AppendEntries { count, .. } if count > config.batch_max as u64)
        || (limit.is_some() && exceeds(entry_bytes(world, id)))
}

fn entry_bytes(world: &World, id: MessageId) -> u64 {
    let packet = world.messages().find(|message| message.id == id).map(|message| &message.parcel);
    let Some(Packet::Raft(Envelope { message: Message::AppendEntries { entries, .. }, .. })) =
        packet
    else {
        return 0;
    };
    let size = |payload: &Payload<Op>| match payload {
        Payload::Command(request) => request.size(),
        Payload::Membership(membership) => 4 * membership.members().len() as u64,
        Payload::Noop => 0,
    };
    entries.iter().map(|entry| ENTRY_BYTES + size(&entry.payload)).sum()
}
