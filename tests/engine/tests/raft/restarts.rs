//! A response from before a restart confirms nothing after it, although every start has the same
//! seed, and the driver uses the same ids.

use kvraft_engine::raft::{
    Campaign, Config, Durable, Effect, Effects, Envelope, Input, Membership, Message, ReadId,
    ReadKind, Server,
};
use kvraft_engine::types::{LogIndex, NodeId, Term};
use kvraft_engine_tests::hand::{Number, append, durable, id, sent};

/// S3 of three servers, with its disk.
struct Machine {
    server: Server<Number>,
    disk: Durable<Number>,
    start_ids: Option<u64>,
}

impl Machine {
    fn start(disk: Durable<Number>, start_ids: Option<u64>) -> Self {
        let members = Membership::new([1, 2, 3].map(NodeId));
        let config = Config { pre_vote: true, ..Config::default() };
        let server = Server::start(NodeId(3), members, config, disk.clone(), 1).expect("valid");
        let server = start_ids.into_iter().fold(server, Server::with_start_id);
        Self { server, disk, start_ids }
    }

    fn restart(&mut self) {
        *self = Self::start(self.disk.clone(), self.start_ids.map(|last| last + 1));
    }

    fn step(&mut self, input: Input<Number>) -> Vec<Effect<Number>> {
        let mut effects = Effects::new();
        self.server.step(input, &mut effects);
        let mut written = 0;
        for effect in effects.as_slice() {
            if let Effect::Persist { id, write } = effect {
                self.disk.apply(write);
                written = id.0;
            } else if let Effect::Send { after, .. } = effect {
                assert!(written <= after.0, "a message must wait for the writes before it");
            }
        }
        effects.drain().collect()
    }

    fn receive(&mut self, from: u32, term: u64, message: Message<Number>) -> Vec<Effect<Number>> {
        let (from, to, term) = (NodeId(from), NodeId(3), Term(term));
        let cluster = self.server.cluster();
        self.step(Input::Receive(Envelope { cluster, from, to, term, message }))
    }

    /// Follows S1 in term 2, forwards read 1, and returns the leader's response.
    fn forward_read(&mut self) -> Message<Number> {
        self.receive(1, 2, append(id(1, 1), &[], 1));
        let effects = self.step(Input::Read { id: ReadId(1), kind: ReadKind::Index });
        let Message::ReadIndex { id } = sent(&effects)[0].message else { panic!("{effects:?}") };
        assert!(id.0 < 1 << 53);
        Message::ReadIndexResponse { id, index: LogIndex(1) }
    }

    /// Times out, and returns a grant of the pre-vote.
    fn ask_for_pre_vote(&mut self) -> Message<Number> {
        let effects = self.step(Input::ElectionTimeout);
        let Message::RequestPreVote { round, .. } = sent(&effects)[0].message else { panic!() };
        assert!(round < 1 << 53);
        Message::RequestPreVoteResponse { round, granted: true }
    }
}

/// With and without start ids from the driver, and in the term of the start or a later one.
fn machines() -> impl Iterator<Item = Machine> {
    let start_ids = [None, Some(0), Some(0xfedc_ba98_7654_3210)];
    start_ids
        .into_iter()
        .flat_map(|ids| [1, 2].map(|term| Machine::start(durable(term, &[1]), ids)))
}

#[test]
fn only_the_response_to_this_start_confirms_a_read() {
    let ready = Effect::ReadReady { id: ReadId(1), index: LogIndex(1) };
    for mut machine in machines() {
        let mut earlier = Vec::new();
        for _ in 0..4 {
            let response = machine.forward_read();
            for old in earlier.clone() {
                assert!(!machine.receive(1, 2, old).contains(&ready));
            }
            assert!(machine.receive(1, 2, response.clone()).contains(&ready));
            earlier.push(response);
            machine.restart();
        }
    }
}

#[test]
fn only_the_grant_to_this_start_wins_a_pre_vote() {
    for mut machine in machines() {
        machine.receive(1, 2, append(id(1, 1), &[], 1));
        let mut earlier = vec![machine.ask_for_pre_vote()];
        for _ in 0..3 {
            machine.restart();
            let grant = machine.ask_for_pre_vote();
            for old in earlier.clone() {
                machine.receive(2, 2, old);
                assert_eq!(machine.server.current_term(), Term(2));
            }
            earlier.push(grant);
        }
        machine.receive(2, 2, earlier.pop().expect("there is one"));
        assert_eq!(machine.server.current_term(), Term(3));
    }
}

#[test]
fn a_server_that_has_counted_a_start_votes_only_in_later_terms() {
    let mut machine = Machine::start(durable(2, &[1]), None);
    machine.ask_for_pre_vote();
    machine.restart();
    let counted = machine.disk.voted_for.expect("it has counted its start").0;
    let mut is_granted = |candidate, term| {
        let request = Message::RequestVote { last: id(1, 1), campaign: Campaign::Timeout };
        let effects = machine.receive(candidate, term, request);
        sent(&effects)[0].message == Message::RequestVoteResponse { granted: true }
    };
    assert!(!is_granted(1, 2) && !is_granted(counted, 2));
    assert!(is_granted(1, 3));
}

#[test]
fn a_start_id_from_the_driver_costs_no_write() {
    let mut machine = Machine::start(durable(2, &[1]), Some(7));
    machine.forward_read();
    machine.ask_for_pre_vote();
    assert_eq!(Durable { founders: None, ..machine.disk }, durable(2, &[1]));
}

#[test]
fn a_driver_may_begin_to_give_start_ids_on_a_disk_that_has_counted_starts() {
    let (mut machine, mut responses) = (Machine::start(durable(1, &[1]), None), Vec::new());
    for start_id in [None, None, None, Some(0), Some(1), Some(2)] {
        machine = Machine::start(machine.disk, start_id);
        let response = machine.forward_read();
        assert!(!responses.contains(&response), "{start_id:?}");
        responses.push(response);
    }
}

#[test]
fn no_event_names_the_count_of_starts_as_a_server() {
    let mut machine = Machine::start(durable(2, &[1]), None);
    machine.ask_for_pre_vote();
    let request = Message::RequestVote { last: id(1, 1), campaign: Campaign::Timeout };
    let Effect::Event(event) = machine.receive(1, 2, request).remove(0) else { panic!() };
    assert_eq!(event.to_string(), "refuses vote to S1 t2: restarted in this term");
}
