//! Compares the reasons of random runs with the state, without bugs and with each bug.

use super::step::{Claim, Step, server};
use super::{elections, outside, replication, service};
use crate::nemesis::{Nemesis, Seed, Version};
use crate::session::Session;
use crate::session::reader::Walk;
use crate::session::stations::Station;
use crate::sim::{Decision, Event, Setup, World, has_clerk};
use kvraft_engine::raft::{BugId, BugSet, Durable, Entry, Membership, Payload, Revision, Snapshot};
use kvraft_engine::reason::Reason;
use kvraft_engine::types::{ClientId, EntryId, LogIndex, NodeId, RequestNumber, Term, Tick};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// Each returns none for the reasons of the others, and if the state does not tell.
const CHECKS: [fn(&Step<'_>) -> Option<Claim>; 13] = [
    elections::of_message,
    elections::of_role,
    elections::of_voter,
    elections::of_candidate,
    replication::of_follower,
    replication::of_response,
    replication::of_leader,
    replication::of_snapshot,
    service::of_request,
    service::of_entry,
    service::of_state,
    outside::of_clerk,
    outside::of_world,
];

/// The most steps of one run that are checked.
const STEPS_MAX: usize = 4000;

fn code(shape: &'static str) -> &'static str {
    shape.split(' ').next().unwrap_or_default()
}

#[derive(Default)]
struct Findings {
    /// The codes whose claims were checked.
    checked: BTreeSet<&'static str>,
    /// For each code and sentence: how often it was false, and the first example.
    untrue: BTreeMap<(&'static str, &'static str), (usize, String)>,
}

impl Findings {
    fn check_random(&mut self, seed: Seed, bugs: BugSet) {
        let mut nemesis = Nemesis::of(seed, bugs);
        nemesis.run();
        let mut session = Session::play(Arc::new(nemesis.export()));
        session.keep_moments(200);
        session.seek(nemesis.session().world().now());
        self.check(&session, &format!("seed {seed} with {bugs:?}"));
    }

    fn check_script(&mut self, setup: Setup, lines: &str) {
        self.check(&scripted(setup, lines), lines);
    }

    /// Random runs seldom have these reasons, or never.
    fn check_rare(&mut self) {
        let with =
            |bugs: &[BugId]| Setup { bugs: BugSet::of(bugs.iter().copied()), ..Setup::default() };
        let disk = |length| Durable {
            current_term: Term(1),
            log: vec![Entry { term: Term(1), payload: Payload::Noop }; length].into(),
            ..Durable::default()
        };
        // read-at-once
        self.check_script(
            with(&[BugId::ReadUnconfirmed]),
            "timeout 1; 200; get x via index @1; 300",
        );
        // vote-repeated
        let lines = "crash 3; crash 4; crash 5; duplicate 100; timeout 1; 100";
        self.check_script(Setup { servers: 5, ..with(&[]) }, lines);
        // displaced; the retry is applied in the same step
        let lines = "timeout 1; 200; isolate 1; put x 1 @1; 1200; heal; 1600";
        self.check_script(with(&[BugId::AnswerByIndex]), lines);
        // skips-hint
        let mut setup = with(&[]);
        setup.revision_of_clerks = Revision::LATEST;
        self.check_script(setup, "timeout 1; 200; partition 1 2; put x 1 @1; 1000");
        // timed-out and leaves-timed-out
        let lines = "timeout 1; 200; isolate 1; option 1 handler_timeout 50; put x 1 @1; 400";
        self.check_script(with(&[]), lines);
        // rival-leader
        self.check_script(with(&[BugId::VoteTwice]), "timeout 1; timeout 2; 500");
        // impossible
        let disks = [(NodeId(1), disk(1)), (NodeId(2), disk(5))].into();
        let setup = Setup { disks, ..with(&[BugId::AcknowledgeAll, BugId::NoNoop]) };
        self.check_script(setup, "timeout 1; 500");
        // may-have-voted: S3 has counted a restart in `votedFor`.
        let counted = Durable { voted_for: Some(NodeId(2_000_000_001)), ..disk(0) };
        let disks = [(NodeId(3), counted)].into();
        self.check_script(Setup { disks, ..with(&[]) }, "timeout 1; 500");
        // stopped: the snapshot of S3 cannot be decoded.
        let (last, data) = (EntryId::new(LogIndex(1), Term(1)), [255; 3].into());
        let membership = Membership::new([1, 2, 3].map(NodeId)).into();
        let snapshot = Some(Arc::new(Snapshot { last, membership, data }));
        let disks = [(NodeId(3), Durable { snapshot, ..disk(0) })].into();
        self.check_script(Setup { disks, ..with(&[]) }, "timeout 1; 100");
    }

    /// Only the stations of a call have the reason `index-reused`.
    fn check_reused_index(&mut self) {
        let session = scripted(Setup::default(), "timeout 1; 200; isolate 1; put x 1 @1; 2000");
        let stations = session.stations(ClientId(1), RequestNumber(1));
        for (at, Station { decision, .. }) in stations.iter().enumerate() {
            let Reason::IndexReused { index, term, own } = decision.reason else { continue };
            let started = Reason::Started { index, term: own };
            assert!(stations[..at].iter().any(|it| it.decision.reason == started));
            assert!(term != own && session.committed_term(index) == Some(term));
            self.checked.insert("index-reused");
        }
    }

    fn check(&mut self, session: &Session, name: &str) {
        let run = Session::play(session.origin.clone()).run;
        let mut walk = Walk { branch: session.current, run };
        walk.run.world.take_decisions();
        for _ in 0..STEPS_MAX {
            let (before, event) = (walk.run.world.clone(), walk.run.place().events);
            let Some(happened) = walk.step(&session.branches, session.place()) else { break };
            let events: Vec<Event> = happened.map(|it| it.event).collect();
            let decisions = walk.run.world.take_decisions();
            for (at, decision) in decisions.iter().enumerate() {
                // The simulator sends no reply to a client with arbitrary numbers.
                if decision.call.is_some_and(|(client, _)| !has_clerk(client)) {
                    continue;
                }
                let step = step_of(&decisions, at, &events, &before, &walk.run.world);
                let Some(claim) = CHECKS.iter().find_map(|check| check(&step)) else { continue };
                let code = code(decision.reason.read(&mut |_| {}));
                self.checked.insert(code);
                // As the page does, which then names the bug instead of the reason.
                let is_of_bug = || {
                    let is_same =
                        |it: &Decision| (it.party, it.reason) == (decision.party, decision.reason);
                    before.setup().bugs != BugSet::NONE
                        && !session.decisions(event, true).iter().any(is_same)
                };
                if !claim.did || (!claim.why && !is_of_bug()) {
                    let sentence = if claim.did { "why" } else { "did" };
                    let example = || {
                        let Step { earlier, later, packet, .. } = &step;
                        let reason = decision.reason;
                        format!(
                            "{name}, event {event}: {reason:?} after {earlier:?} before {later:?} on {packet:?}"
                        )
                    };
                    self.untrue.entry((code, sentence)).or_insert_with(|| (0, example())).0 += 1;
                }
            }
        }
    }
}

fn step_of<'a>(
    decisions: &'a [Decision],
    at: usize,
    events: &[Event],
    before: &'a World,
    after: &'a World,
) -> Step<'a> {
    let decision = &decisions[at];
    let own = |some: &'a [Decision]| some.iter().filter(|it| it.party == decision.party);
    let is_about = |from, to| (Some(from), to) == (decision.peer, decision.party);
    let delivered = events.iter().find_map(|event| match *event {
        Event::Delivered { message, from, to } if is_about(from, to) => Some(message),
        _ => None,
    });
    let dropped = events.iter().find_map(|event| match *event {
        Event::Dropped { message, from, to, .. } if is_about(from, to) => Some(message),
        _ => None,
    });
    let message = delivered.and_then(|id| before.messages().find(|it| it.id == id));
    let is_first_input = own(&decisions[..at]).all(|it| it.peer == decision.peer);
    Step {
        decision,
        earlier: own(&decisions[..at]).map(|it| it.reason).collect(),
        later: own(&decisions[at + 1..]).map(|it| it.reason).collect(),
        before,
        after,
        packet: message.filter(|_| is_first_input).map(|it| &it.parcel),
        sender: own(decisions).find_map(|it| server(it.peer?)),
        dropped: dropped.and_then(|id| before.messages().find(|it| it.id == id)),
    }
}

fn seed(number: u16) -> Seed {
    let versions = [Version::V1, Version::V2, Version::V3, Version::V4, Version::V5];
    Seed::new(versions[usize::from(number) % versions.len()], number.into())
}

/// A number among the lines is a later tick.
fn scripted(setup: Setup, lines: &str) -> Session {
    let mut session = Session::new(setup);
    for line in lines.split("; ") {
        match line.parse() {
            Ok(tick) => session.seek(Tick(tick)),
            Err(_) => drop(session.run_line(line).expect(line)),
        }
    }
    session
}

#[test]
fn each_kind_of_reason_claims_only_what_is_true() {
    let mut findings = Findings::default();
    for number in 0..60 {
        findings.check_random(seed(number), BugSet::NONE);
    }
    for (number, bug) in (1000..).zip(BugId::ALL) {
        findings.check_random(seed(number), BugSet::of([*bug]));
    }
    findings.check_rare();
    findings.check_reused_index();
    let codes = Reason::SHAPES.iter().copied().map(code);
    let unchecked: Vec<_> = codes.filter(|code| !findings.checked.contains(code)).collect();
    assert!(
        findings.untrue.is_empty() && unchecked.is_empty(),
        "untrue: {:#?}\nwithout a check, or not reached: {unchecked:?}",
        findings.untrue
    );
}

#[test]
fn a_leader_counts_old_and_new_voters_apart() {
    // S4 replaces S3. S1 and S2 are a majority of each side; S1 and S3 only of the old voters.
    for (slow, expected) in [(3, "committed-jointly"), (2, "no-joint-majority")] {
        let mut findings = Findings::default();
        let delays = format!("delay 40 40 on 1 {slow}; delay 40 40 on 1 4");
        let setup = Setup { servers: 4, members: Some(3), ..Setup::default() };
        findings.check_script(setup, &format!("timeout 1; 200; {delays}; members 1 2 4; 1000"));
        assert!(findings.untrue.is_empty(), "{:#?}", findings.untrue);
        assert!(findings.checked.contains(expected), "{expected}");
    }
}
