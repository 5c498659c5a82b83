//! The judges. They watch the events of a run and report violations. To do so, they keep history
//! variables: facts that the current state no longer shows, such as who led which term and what was
//! committed. They never change anything and never panic. Their work is proportional to the number
//! of events.
//!
//! | property | source | module |
//! | --- | --- | --- |
//! | Election Safety | Figure 3, §5.2 | `election_safety` |
//! | Leader Append-Only | Figure 3, §5.3 | `leader_append_only` |
//! | Log Matching | Figure 3, §5.3 | `log_matching` |
//! | Leader Completeness | Figure 3, §5.4 | `leader_completeness` |
//! | State Machine Safety | Figure 3, §5.4.3 | `state_machine_safety` |
//! | replicas equal at equal applied index | §2 | `replicas_equal` |
//! | each request takes effect once, in order, before it is answered | §8, diss. §6.3 | `exactly_once` |
//! | linearizability of the clients' history | §8; Herlihy and Wing 1990 | [`linearizability`] |
//! | one vote a term, over crashes, too | Figure 2, §5.2 | `one_vote` |
//! | a majority of distinct voters elects | §5.2, §6, diss. §4.2 | `majority_elects` |
//! | no promise before it is durable | §5, Figure 2 | `durable_promises` |
//! | what is committed is on a majority's disks | §5.3, §5.4.2, diss. §10.2.1 | `committed_on_quorum` |
//! | what is committed stays | §5.3, §5.4 | `committed_immutable` |
//! | snapshot ≤ applied ≤ committed ≤ last, and none goes back | Figure 2 | `state_order` |
//! | match and next index are true | Figure 2; etcd-io/raft#149 | `leader_knowledge` |
//! | rounds acknowledged were heard | diss. §6.4 | `true_rounds` |
//! | the configuration in force is the last one in log or snapshot | §6, diss. §4.1 | `configuration_in_force` |
//! | one membership change at a time | diss. §4.1, erratum of 2015 | `one_change` |
//! | a pre-vote could be a vote | diss. §9.6 | `honest_pre_vote` |
//! | a snapshot holds the session table | §8, diss. §6.3 | `session_table` |
//! | a read sees every write acknowledged before | diss. §6.4; etcd#20418 | `fresh_reads` |
//! | a leader within some election timeouts | §5.2, §9.3 | `leader_elected` |
//! | elections come to an end | diss. §9.6, §6.2 | `quiet_terms` |
//! | followers catch up, entries become committed | §5.3, diss. §10.2.1 | `followers_catch_up` |
//! | requests finish | §8, diss. §6.3 | `requests_finish` |
//!
//! The last four are limits on liveness. They only apply to a calm cluster (`calm`): nothing has
//! disturbed it for a while, a majority is running, and all running servers have good links, disks
//! and clocks.

mod breach;
mod breach_text;
mod by_index;
mod by_term;
mod facts;
mod property;
mod report;

mod election_safety;

mod leader_append_only;

mod log_matching;

mod leader_completeness;

mod state_machine_safety;

mod replicas_equal;

mod exactly_once;

mod one_vote;

mod majority_elects;

mod durable_promises;

mod committed_on_quorum;

mod committed_immutable;

mod state_order;

mod leader_knowledge;

mod true_rounds;

mod configuration_in_force;

mod one_change;

mod honest_pre_vote;

mod session_table;

mod fresh_reads;

mod start;

mod calm;

mod leader_elected;

mod quiet_terms;

mod followers_catch_up;

mod requests_finish;

pub mod linearizability;

pub use breach::Breach;
#[doc(hidden)]
pub use breach_text::Subjects;
pub use property::Property;
pub use report::{Report, VIOLATIONS_KEPT, Violation};

use crate::sim::{Address, Event, Node, Operation, Summary, World, has_clerk};
use calm::Calm;
use committed_immutable::CommittedImmutable;
use election_safety::ElectionSafety;
use exactly_once::ExactlyOnce;
use facts::Facts;
use followers_catch_up::FollowersCatchUp;
use fresh_reads::FreshReads;
use honest_pre_vote::HonestPreVote;
use kvraft_engine::canon::{Canonical, Writer};
use kvraft_engine::kv::{Applied, Command};
use kvraft_engine::meter::Meter;
use kvraft_engine::raft;
use kvraft_engine::sentence::Vocabulary;
use kvraft_engine::tape::Tape;
use kvraft_engine::types::{EntryId, LogIndex, NodeId, Term};
use leader_append_only::LeaderAppendOnly;
use leader_completeness::LeaderCompleteness;
use leader_elected::LeaderElected;
use linearizability::{Live, Standing};
use log_matching::LogMatching;
use majority_elects::MajorityElects;
use one_vote::OneVote;
use quiet_terms::QuietTerms;
use replicas_equal::ReplicasEqual;
use requests_finish::RequestsFinish;
use state_machine_safety::StateMachineSafety;
use state_order::StateOrder;
use true_rounds::TrueRounds;

/// All judges together.
#[derive(Clone, Debug, Default)]
pub struct Checker {
    facts: Facts,
    /// The server that crashed in the middle of this step, if any. What the world shows of it is
    /// already the state of its next start, not the state in which it did what the events say.
    crashed_mid_step: Option<NodeId>,
    election_safety: ElectionSafety,
    leader_append_only: LeaderAppendOnly,
    log_matching: LogMatching,
    leader_completeness: LeaderCompleteness,
    state_machine_safety: StateMachineSafety,
    replicas_equal: ReplicasEqual,
    exactly_once: ExactlyOnce,
    one_vote: OneVote,
    majority_elects: MajorityElects,
    committed_immutable: CommittedImmutable,
    state_order: StateOrder,
    honest_pre_vote: HonestPreVote,
    fresh_reads: FreshReads,
    true_rounds: TrueRounds,
    calm: Calm,
    leader_elected: LeaderElected,
    quiet_terms: QuietTerms,
    followers_catch_up: FollowersCatchUp,
    requests_finish: RequestsFinish,
    live: Live,
    report: Report,
}

impl Checker {
    /// Judges that have not seen anything. They must then see every event of a world from its
    /// start.
    pub fn new() -> Self {
        Self::default()
    }

    /// The same for a world that has not taken a step. They also check the logs that it begins with.
    pub fn of(world: &World) -> Self {
        let mut checker = Self::new();
        let base = world.nodes().iter().map(|node| node.raft().log().base().index).min();
        if let Ok(len @ 1..) = usize::try_from(base.unwrap_or_default().0) {
            checker.state_machine_safety = StateMachineSafety::after(len);
            checker.replicas_equal = ReplicasEqual::after(len);
        }
        let Self { log_matching, one_vote, majority_elects, report, .. } = &mut checker;
        for given in world.setup().starts() {
            let Some(node) = world.node(given.server) else { continue };
            let (server, raft) = (node.id(), node.raft());
            let appended =
                raft::Event::Appended { prev: raft.log().base(), last: raft.log().last() };
            log_matching.observe(world, server, &appended, report);
            start::terms(node, report);
            start::beginnings(world, node, report);
            start::commit(world, node, given.memory.commit_index, report);
            if let Some(candidate) = raft.voted_for() {
                one_vote.vote(server, raft.current_term(), candidate, report);
            }
            if given.memory.is_leader {
                for voter in start::leader(world, node, report) {
                    majority_elects.vote(raft.current_term(), server, voter);
                }
            }
        }
        checker
    }

    /// What they have found so far.
    pub fn report(&self) -> &Report {
        &self.report
    }

    /// Whether the clients' history is linearizable so far.
    pub fn linearizability(&self) -> Standing {
        self.live.standing()
    }

    pub(crate) fn committed_term(&self, index: LogIndex) -> Option<Term> {
        // That judge does not see an entry that is compacted in the step of its commit.
        self.committed_immutable.term_at(index).or_else(|| self.state_machine_safety.term_at(index))
    }

    pub(crate) fn is_committed_rival(&self, index: LogIndex, term: Term) -> bool {
        self.committed_immutable.has_rival(EntryId { index, term })
    }

    /// Counts their memory.
    pub(crate) fn measure(&self, meter: &mut Meter) {
        self.log_matching.measure(meter);
        self.state_machine_safety.measure(meter);
        self.replicas_equal.measure(meter);
        self.committed_immutable.measure(meter);
        self.election_safety.measure(meter);
        self.leader_completeness.measure(meter);
        self.majority_elects.measure(meter);
        self.live.measure(meter);
    }

    /// Ends a round of `compact auto`: forgets the commands and digests of entries that no longer
    /// exist anywhere. A new entry at such an index is still reported, because the ids of committed
    /// and applied entries and the leaders of all terms stay.
    pub(crate) fn forget(&mut self, world: &World) {
        let needed = by_index::positions(world.index_spans());
        self.log_matching.keep_only(&needed);
        self.replicas_equal.keep_only(&needed);
    }

    /// For each call, whether it is still needed after a round of `compact auto`.
    pub(crate) fn calls_to_keep(&mut self, world: &World) -> Vec<bool> {
        self.live.shorten(world.history(), world.calls_kept(), &mut self.report)
    }

    /// For each call, whether it is among the `recent` latest ones, explains them, or proves a
    /// violation.
    pub(crate) fn needed_calls(&self, history: &Tape<Operation>, recent: usize) -> Vec<bool> {
        self.live.needed(history, recent)
    }

    /// Writes the canonical form of the history variables, except those about the clients' history
    /// ([`linearizability`]) and those about liveness, which depend on time.
    pub fn write_canonical(&self, out: &mut Writer<'_>) {
        self.facts.write(out);
        self.election_safety.write(out);
        self.leader_append_only.write(out);
        self.log_matching.write(out);
        self.leader_completeness.write(out);
        self.state_machine_safety.write(out);
        self.replicas_equal.write(out);
        self.exactly_once.write(out);
        self.one_vote.write(out);
        self.majority_elects.write(out);
        self.committed_immutable.write(out);
        self.state_order.write(out);
        self.honest_pre_vote.write(out);
        self.fresh_reads.write(out);
        self.true_rounds.write(out);
    }

    /// Judges the events of the last step. `world` is the state right after them.
    #[inline]
    pub fn observe(&mut self, world: &World, events: &[Event]) {
        self.report.tick = world.now();
        if !events.is_empty() {
            self.judge_safety(world, events);
        }
        if self.calm.is_due(world) {
            self.judge_liveness(world);
        }
    }

    #[inline(never)]
    fn judge_safety(&mut self, world: &World, events: &[Event]) {
        self.crashed_mid_step = crashed_mid_step(events);
        let mut touched = 0;
        for (at, event) in events.iter().enumerate() {
            // Two of three events are messages that are sent or delivered.
            if let Event::Sent { from, to, summary, .. } = event {
                if let Address::Server(from) = *from
                    && let Some(node) = world.node(from)
                {
                    touched |= bit(from);
                    self.judge_sent(world, node, *to, summary);
                }
            } else if let Event::Delivered { from, to, .. } = *event {
                if let (Address::Server(from), Address::Server(to)) = (from, to) {
                    touched |= bit(to);
                    self.judge_delivered(world, from, to);
                }
            } else {
                touched |= self.judge_other(world, events, at);
            }
        }
        self.state_order.observe(world, touched, &mut self.report);
    }

    /// Judges the event at a position. Returns the bit of the server whose state must be checked,
    /// or 0.
    #[inline]
    fn judge_other(&mut self, world: &World, events: &[Event], at: usize) -> u64 {
        match &events[at] {
            Event::Raft { server, event } => {
                self.judge_raft(world, (*server, event), &events[at + 1..]);
                return bit(*server);
            }
            Event::Applied { server, applied } => {
                self.judge_applied(world, *server, applied);
                return bit(*server);
            }
            Event::Persisted { server, .. } => return bit(*server),
            Event::Restored { server, last, digest } => {
                self.judge_restored(world, *server, *last, *digest);
            }
            event @ (Event::Called { .. } | Event::Returned { .. }) => {
                self.judge_client(world, event);
            }
            Event::Tuned { .. } => self.note_gets_under_way(world),
            Event::Crashed { server } => self.judge_crash(world, *server),
            Event::WritesLost { server, .. } => {
                // If a crash lost them, it has already been judged. But the disk of a crashed
                // server may also be replaced.
                let is_same = |one: &Event| matches!(one, Event::Crashed { server: other } if other == server);
                if !events[..at].iter().any(is_same) {
                    self.judge_crash(world, *server);
                }
            }
            Event::Sent { .. }
            | Event::Duplicated { .. }
            | Event::Delivered { .. }
            | Event::Dropped { .. }
            | Event::Restarted { .. }
            | Event::Paused { .. }
            | Event::Resumed { .. }
            | Event::Cut { .. }
            | Event::Mended { .. }
            | Event::Partitioned { .. }
            | Event::Healed
            | Event::Bridged { .. }
            | Event::CutOneWay { .. }
            | Event::Calmed
            | Event::Held { .. }
            | Event::Released { .. }
            | Event::Written { .. }
            | Event::DiskFull { .. } => {}
        }
        0
    }

    #[cold]
    fn judge_restored(&mut self, world: &World, server: NodeId, last: EntryId, digest: u64) {
        let Self { exactly_once, report, .. } = self;
        self.replicas_equal.restored(server, last, digest, report);
        if self.crashed_mid_step != Some(server) {
            session_table::restored(world, exactly_once, (server, last.index), report);
        }
    }

    /// Checks for progress, if the cluster is calm enough to owe any.
    #[cold]
    fn judge_liveness(&mut self, world: &World) {
        let report = &mut self.report;
        let Some(look) = self.calm.look(world) else {
            self.quiet_terms.forget();
            self.followers_catch_up.forget();
            return;
        };
        self.leader_elected.look(world, look, report);
        self.quiet_terms.look(world, look, report);
        self.followers_catch_up.look(world, look, report);
        self.requests_finish.look(world, look, report);
    }

    /// Judges an event inside a Raft server. `later` are the events after it in the same step.
    #[inline(never)]
    fn judge_raft(
        &mut self,
        world: &World,
        (server, event): (NodeId, &raft::Event),
        later: &[Event],
    ) {
        // Nearly all events are entries that are appended or committed.
        if let raft::Event::Appended { .. } = event {
            self.judge_appended(world, server, event);
        } else if let raft::Event::Committed { .. } = event {
            self.judge_committed(world, (server, event), later);
        } else {
            self.judge_rare(world, (server, event), later);
        }
        self.facts.note(server, event);
    }

    #[inline]
    fn judge_appended(&mut self, world: &World, server: NodeId, event: &raft::Event) {
        self.leader_append_only.observe(server, event, &mut self.report);
        self.log_matching.observe(world, server, event, &mut self.report);
        if self.crashed_mid_step != Some(server) {
            majority_elects::appended(world, &self.facts, server, &mut self.report);
        }
    }

    #[inline]
    fn judge_committed(
        &mut self,
        world: &World,
        (server, event): (NodeId, &raft::Event),
        later: &[Event],
    ) {
        // If the server crashed in the middle of the step, its log no longer shows what it
        // committed.
        if self.crashed_mid_step == Some(server) {
            return;
        }
        let Self { facts, report, .. } = self;
        self.leader_completeness.observe(world, server, event, report);
        self.committed_immutable.observe(world, facts, (server, event), report);
        committed_on_quorum::observe(world, facts, (server, event), later, report);
    }

    #[inline(never)]
    fn judge_rare(
        &mut self,
        world: &World,
        (server, event): (NodeId, &raft::Event),
        later: &[Event],
    ) {
        let Self { facts, report, .. } = self;
        self.election_safety.observe(server, event, report);
        self.leader_append_only.observe(server, event, report);
        self.log_matching.observe(world, server, event, report);
        self.quiet_terms.observe(world, server, event);
        if self.crashed_mid_step == Some(server) {
            return;
        }
        self.leader_completeness.observe(world, server, event, report);
        self.majority_elects.observe(world, (server, event), later, report);
        self.committed_immutable.observe(world, facts, (server, event), report);
        configuration_in_force::observe(world, server, event, report);
        one_change::observe(world, facts, (server, event), report);
        self.honest_pre_vote.observe(world, server, event, report);
        if let raft::Event::Truncated { .. } | raft::Event::SnapshotInstalled { .. } = event {
            leader_knowledge::changed(world, server, report);
        }
    }

    #[inline(never)]
    fn judge_applied(&mut self, world: &World, server: NodeId, applied: &Applied) {
        let news = self.exactly_once.applied(applied, &mut self.report);
        self.state_machine_safety.observe(server, applied, &mut self.report);
        self.replicas_equal.observe(server, applied, news, &mut self.report);
        if let Some(request) = applied.request.as_ref().filter(|it| news && has_clerk(it.client)) {
            let (history, report) = (world.history(), &mut self.report);
            self.live.applied(world.now(), request, applied.outcome, history, report);
        }
    }

    #[inline]
    fn judge_delivered(&mut self, world: &World, from: NodeId, to: NodeId) {
        if let Some(leader) = world.node(to)
            && let Some(progress) = leader_knowledge::progress(leader, from)
            && let Some(follower) = world.node(from)
        {
            leader_knowledge::judge(leader, follower, progress, &mut self.report);
            self.true_rounds.delivered(leader, progress, &mut self.report);
        }
    }

    #[inline]
    fn judge_sent(&mut self, world: &World, node: &Node, to: Address, summary: &Summary) {
        match (to, summary) {
            (Address::Server(to), Summary::AppendEntries { .. }) => {
                durable_promises::sent(node, to, summary, &mut self.report);
            }
            (Address::Server(to), Summary::AppendEntriesResponse { term, .. }) => {
                durable_promises::sent(node, to, summary, &mut self.report);
                self.true_rounds.answers(node, *term, self.crashed_mid_step == Some(node.id()));
            }
            _ => self.judge_other_sent(world, node, to, summary),
        }
    }

    #[inline(never)]
    fn judge_other_sent(&mut self, world: &World, node: &Node, to: Address, summary: &Summary) {
        let from = node.id();
        match to {
            Address::Server(to) => {
                self.one_vote.sent(from, to, summary, &mut self.report);
                self.honest_pre_vote.sent(from, summary);
                durable_promises::sent(node, to, summary, &mut self.report);
            }
            Address::Client(client) => {
                if let Summary::Reply { number, definite: true } = *summary
                    && self.crashed_mid_step != Some(from)
                {
                    let (call, report) = ((client, number), &mut self.report);
                    self.fresh_reads.replied(world, from, call, report);
                }
            }
        }
    }

    /// A limit on sessions may begin while a Get is under way, which may then read again.
    #[cold]
    fn note_gets_under_way(&mut self, world: &World) {
        for request in world.clients().iter().filter_map(|client| client.clerk().request()) {
            if world.removes_sessions() && matches!(request.command, Command::Get { .. }) {
                self.exactly_once.called_freely(request.client, request.number);
            }
        }
    }

    #[inline(never)]
    fn judge_client(&mut self, world: &World, event: &Event) {
        if let Event::Called { client, number, command } = event {
            self.live.called(world.now(), *client, command);
            self.fresh_reads.called(*client, *number, command);
            // A Get whose session was removed reads again without one.
            let may_read_again = matches!(command, Command::Get { .. }) && world.removes_sessions();
            if !command.uses_session() || may_read_again {
                self.exactly_once.called_freely(*client, *number);
            }
        } else if let Event::Returned { client, number, answer } = event {
            if answer.is_some() {
                self.exactly_once.answered(*client, *number, &mut self.report);
                self.fresh_reads.returned(&self.exactly_once, *client, *number);
            }
            let (call, history) = ((*client, *number), world.history());
            let (now, report) = (world.now(), &mut self.report);
            self.live.returned(now, call, answer.as_ref(), history, report);
        }
    }

    #[cold]
    fn judge_crash(&mut self, world: &World, server: NodeId) {
        self.leader_append_only.crashed(server);
        self.state_order.crashed(server);
        self.facts.crashed(world, server);
        configuration_in_force::judge(world, server, &mut self.report);
        leader_knowledge::changed(world, server, &mut self.report);
        let base = self.facts.committed(server);
        let (executed, report) = (&self.exactly_once, &mut self.report);
        session_table::restored(world, executed, (server, base), report);
    }
}

/// The server that crashed in this step, if any. A crash ends the step, except for an event about
/// the writes that the disk lost with it.
fn crashed_mid_step(events: &[Event]) -> Option<NodeId> {
    match events {
        [.., Event::Crashed { server }] | [.., Event::Crashed { server }, _] => Some(*server),
        _ => None,
    }
}

/// The bit of a server in a set of servers. There are at most
/// [`SERVERS_MAX`](crate::sim::SERVERS_MAX).
fn bit(server: NodeId) -> u64 {
    1 << (server.0 & 63)
}

#[doc(hidden)]
pub const VOCABULARY: Vocabulary = Vocabulary { codes: &[], words: &[breach_text::WORDS] };
