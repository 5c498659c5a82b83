//! The state at one moment as a flat array of numbers, which an animation reads sixty times a
//! second. The layout is documented at [`Session::frame`](crate::session::Session::frame).

use crate::convert::number;
use crate::session::view::{call_of, party};
use kvraft_engine::hash::fingerprint;
use kvraft_engine::kv::Reply;
use kvraft_engine::raft::{Membership, Message, Role, without_count, without_start_id};
use kvraft_engine::types::{NodeId, Tick};
use kvraft_sim::session::Session;
use kvraft_sim::sim::{Address, Client, InFlight, Node, Packet, Status, World};

include!(concat!(env!("OUT_DIR"), "/frame_layout.rs"));

/// The state at the current moment.
pub fn frame(session: &Session) -> Vec<f64> {
    let world = session.world();
    let messages = world.messages().count();
    let cuts = cuts(world);
    let (nodes, clients) = (world.nodes(), world.clients());
    let size = HEADER
        + SERVER * nodes.len()
        + CLIENT * clients.len()
        + MESSAGE * messages
        + CUT * cuts.len();
    let mut out = Vec::with_capacity(size);
    let mut words = [0.0; HEADER];
    words[HEADER_NOW] = number(world.now().0);
    words[HEADER_SERVERS] = count(nodes.len());
    words[HEADER_CLIENTS] = count(clients.len());
    words[HEADER_MESSAGES] = count(messages);
    words[HEADER_CUTS] = count(cuts.len());
    words[HEADER_EVENTS] = number(session.event_count());
    words[HEADER_NEXT_DUE] = world.next_due().map_or(-1.0, |Tick(due)| number(due));
    words[HEADER_LOGS_VERSION] = logs_version(world);
    words[HEADER_CLIENTS_VERSION] = clients_version(world);
    words[HEADER_VIOLATIONS] = count(session.report().violations().len());
    out.extend(words);
    for node in nodes {
        push_server(&mut out, node);
    }
    for client in clients {
        push_client(&mut out, world, client);
    }
    for message in world.messages() {
        push_message(&mut out, message, world.now());
    }
    for (from, to) in cuts {
        let mut words = [0.0; CUT];
        words[CUT_FROM] = party(from);
        words[CUT_TO] = party(to);
        out.extend(words);
    }
    debug_assert_eq!(out.len(), size, "the layout is as documented");
    out
}

/// For each server, the voters of which it needs a majority, as bits, and during a change the old
/// voters of which it needs another one, else 0.
pub fn majorities(world: &World) -> Vec<u32> {
    let of = |node: &Node| {
        let membership = node.raft().membership();
        [bits(membership.voters()), bits(membership.outgoing())]
    };
    world.nodes().iter().flat_map(of).collect()
}

/// All directions that are cut: first between servers, then to and from clients.
fn cuts(world: &World) -> Vec<(Address, Address)> {
    let network = world.network();
    let between = network.cuts().map(|(from, to)| (Address::Server(from), Address::Server(to)));
    let outside = world.clients().iter().flat_map(|client| {
        let client = Address::Client(client.clerk().id());
        let servers = world.nodes().iter().map(|node| Address::Server(node.id()));
        servers.flat_map(move |server| [(client, server), (server, client)])
    });
    between.chain(outside.filter(|&(from, to)| network.is_cut(from, to))).collect()
}

fn push_server(out: &mut Vec<f64>, node: &Node) {
    let server = node.server();
    let raft = server.raft();
    let (role, votes) = match raft.role() {
        Role::Follower { .. } => (0.0, 0),
        Role::PreCandidate { votes, .. } => (3.0, bits(votes)),
        Role::Candidate { votes } => (1.0, bits(votes)),
        Role::Leader(_) => (2.0, 0),
    };
    let status = match node.status() {
        Status::Up => 0.0,
        Status::Crashed => 1.0,
        Status::Paused => 2.0,
    };
    let (from, due) =
        node.timer().map_or((-1.0, -1.0), |(from, due)| (number(from.0), number(due.0)));
    let mut words = [0.0; SERVER];
    words[SERVER_ID] = f64::from(node.id().0);
    words[SERVER_ROLE] = role;
    words[SERVER_STATUS] = status;
    words[SERVER_TERM] = number(raft.current_term().0);
    words[SERVER_VOTED_FOR] = server_or_zero(without_count(raft.voted_for()));
    words[SERVER_LEADER] = server_or_zero(raft.leader());
    words[SERVER_COMMIT_INDEX] = number(raft.commit_index().0);
    words[SERVER_LAST_APPLIED] = number(raft.last_applied().0);
    words[SERVER_LAST_INDEX] = number(raft.log().last_index().0);
    words[SERVER_TIMER_FROM] = from;
    words[SERVER_TIMER_DUE] = due;
    words[SERVER_VOTES] = f64::from(votes);
    words[SERVER_DURABLE_INDEX] = number(node.disk().last_index().0);
    words[SERVER_PENDING_WRITES] = count(node.disk().pending());
    words[SERVER_STORE_KEYS] = count(server.store().len());
    words[SERVER_WAITING] = count(server.waiting().len());
    words[SERVER_VOTERS] = f64::from(voters(raft.membership()));
    words[SERVER_LEARNERS] = f64::from(bits(raft.membership().learners()));
    words[SERVER_CLOCK] = f64::from(node.clock_percent());
    words[SERVER_DISK] = f64::from(disk_faults(node));
    out.extend(words);
}

/// The servers whose votes count; during a change, also the old voters.
fn voters(membership: &Membership) -> u32 {
    bits(membership.voters()) | bits(membership.outgoing())
}

/// A set of servers as bits. Bit 0 is server 1.
fn bits<'a>(servers: impl IntoIterator<Item = &'a NodeId>) -> u32 {
    servers.into_iter().fold(0, |bits, server| bits | 1 << ((server.0 - 1) & 31))
}

fn disk_faults(node: &Node) -> u32 {
    let mode = node.disk().mode();
    u32::from(mode.lies) | u32::from(mode.disorder) << 1 | u32::from(mode.full) << 2
}

fn push_client(out: &mut Vec<f64>, world: &World, client: &Client) {
    let clerk = client.clerk();
    let since = clerk.request().and_then(|_| call_of(world, client)).unwrap_or(Tick(0));
    let mut words = [0.0; CLIENT];
    words[CLIENT_ID] = f64::from(clerk.id().0);
    words[CLIENT_WAITING] = f64::from(u8::from(clerk.request().is_some()));
    words[CLIENT_TARGET] = f64::from(clerk.target().0);
    words[CLIENT_NUMBER] = number(clerk.last_number().0);
    words[CLIENT_SINCE] = number(since.0);
    words[CLIENT_ATTEMPTS] = f64::from(clerk.attempts());
    out.extend(words);
}

fn push_message(out: &mut Vec<f64>, message: &InFlight, now: Tick) {
    let (sent, due) = message.journey(now);
    let (kind, term, a, b) = match &message.parcel {
        Packet::Raft(envelope) => {
            let (kind, a, b) = match &envelope.message {
                Message::RequestVote { last, .. } => {
                    (0.0, number(last.index.0), number(last.term.0))
                }
                Message::RequestVoteResponse { granted } => (1.0, flag(*granted), 0.0),
                Message::RequestPreVote { last, .. } => {
                    (11.0, number(last.index.0), number(last.term.0))
                }
                Message::RequestPreVoteResponse { granted, .. } => (12.0, flag(*granted), 0.0),
                Message::TimeoutNow => (6.0, 0.0, 0.0),
                Message::InstallSnapshot { last, offset, .. } => {
                    (7.0, number(*offset), number(last.index.0))
                }
                Message::InstallSnapshotResponse { last, next_offset } => {
                    (8.0, number(*next_offset), number(last.index.0))
                }
                Message::ReadIndex { id } => (9.0, number(without_start_id(id.0)), 0.0),
                Message::ReadIndexResponse { id, index } => {
                    (10.0, number(without_start_id(id.0)), number(index.0))
                }
                Message::AppendEntries { prev, entries, .. } => {
                    (2.0, count(entries.len()), number(prev.index.0))
                }
                Message::AppendEntriesResponse { outcome: Ok(index), .. } => {
                    (3.0, 1.0, number(index.0))
                }
                Message::AppendEntriesResponse { outcome: Err(mismatch), .. } => {
                    (3.0, 0.0, number(mismatch.conflict.index.0))
                }
            };
            (kind, number(envelope.term.0), a, b)
        }
        Packet::Request(request) => (4.0, 0.0, number(request.call().0), 0.0),
        Packet::Reply { number: of, reply } => {
            (5.0, 0.0, number(of.call().0), flag(matches!(reply, Reply::Executed(_))))
        }
    };
    let mut words = [0.0; MESSAGE];
    words[MESSAGE_ID] = number(message.id.0);
    words[MESSAGE_KIND] = kind;
    words[MESSAGE_FROM] = party(message.from);
    words[MESSAGE_TO] = party(message.to);
    words[MESSAGE_TERM] = term;
    words[MESSAGE_SENT] = number(sent.0);
    words[MESSAGE_DUE] = number(due.0);
    words[MESSAGE_LOST] = flag(message.loss.is_some());
    words[MESSAGE_A] = a;
    words[MESSAGE_B] = b;
    words[MESSAGE_DUPLICATE] = flag(message.is_copy);
    words[MESSAGE_HELD] = flag(message.held.is_some());
    out.extend(words);
}

/// A number that changes whenever a log changes, or its committed, applied or durable part.
fn logs_version(world: &World) -> f64 {
    let facts: Vec<_> = world
        .nodes()
        .iter()
        .map(|node| {
            let raft = node.raft();
            let (first, last) = (raft.log().first_index(), raft.log().last());
            let ends = (first, last, raft.commit_index(), raft.last_applied());
            (ends, node.disk().last_index(), node.status(), raft.current_term(), raft.is_leader())
        })
        .collect();
    version(fingerprint(&facts))
}

/// A number that changes whenever a client's calls do.
fn clients_version(world: &World) -> f64 {
    let facts: Vec<_> = world
        .clients()
        .iter()
        .map(|client| {
            let clerk = client.clerk();
            let busy = clerk.request().is_some();
            (clerk.last_number(), busy, clerk.attempts(), client.queue().len(), clerk.target())
        })
        .collect();
    version(fingerprint(&facts))
}

/// The part of a fingerprint that a JavaScript number can hold exactly.
fn version(fingerprint: u64) -> f64 {
    number(fingerprint >> 11)
}

fn server_or_zero(server: Option<NodeId>) -> f64 {
    server.map_or(0.0, |NodeId(id)| f64::from(id))
}

fn flag(flag: bool) -> f64 {
    f64::from(u8::from(flag))
}

fn count(count: usize) -> f64 {
    number(count as u64)
}
