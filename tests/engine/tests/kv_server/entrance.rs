//! `KvServer::open`, `Clerk::open`, and the guards against a driver's usual mistakes.

use crate::program::{FOUNDERS, Program, at_most, with_rule};
use crate::trio::simulated;
use kvraft_engine::kv::{
    Answer, Clerk, ClerkConfig, Command, Compaction, KvError, KvInput, KvOptions, KvServer,
    ReadMode, Request, SessionRule,
};
use kvraft_engine::raft::{
    Change, Config, Durable, Input, Membership, Message, Revision, Server, StartError,
};
use kvraft_engine::types::{ClientId, NodeId, RequestNumber, Term};

const OK: Option<Answer> = Some(Answer::Ok);

fn new_clerk() -> Clerk {
    Clerk::open(ClientId(1), &FOUNDERS, ClerkConfig::default())
}

fn put(value: &str) -> Command {
    Command::Put { key: "color".into(), value: value.into() }
}

/// Clusters under each kind of rule, after a first run with one or two calls and a snapshot. A Clerk of
/// the simulator opens no session unless it must, as Clerks before 0.2.0 could.
fn after_first_runs() -> impl Iterator<Item = (Program, String)> {
    let rules = [None, Some(SessionRule::KEEP_ALL), Some(at_most(1000))];
    let cases = rules.into_iter().flat_map(|rule| [false, true].map(|opens| (rule, opens)));
    cases.flat_map(|(rule, opens)| {
        [1, 2].map(|calls| {
            let mut program = Program::new(with_rule(rule));
            let mut first =
                if opens { new_clerk() } else { new_clerk().simulated(Revision::LATEST) };
            for _ in 0..calls {
                assert_eq!(program.call(&mut first, put("blue")), OK);
            }
            program.pass(100);
            program.all(&KvInput::Compact);
            program.restart_all();
            (program, format!("{rule:?}, {calls} calls, opens: {opens}"))
        })
    })
}

#[test]
fn a_program_that_runs_again_with_its_client_id_gets_true_answers() {
    for (mut program, case) in after_first_runs() {
        for color in ["red", "green", "black"] {
            let mut clerk = new_clerk();
            assert_eq!(program.call(&mut clerk, put(color)), OK, "{case}");
            assert_eq!((program.value("color"), clerk.is_id_reused()), (color, false), "{case}");
            program.restart_all();
        }
    }
}

#[test]
fn the_calls_of_two_clerks_with_one_id_return() {
    for rule in [None, Some(SessionRule::KEEP_ALL)] {
        let (mut program, mut clerks) = (Program::new(with_rule(rule)), [new_clerk(), new_clerk()]);
        for turn in 0..12 {
            let color = turn.to_string();
            let answer = program.call(&mut clerks[turn / 2 % 2], put(&color));
            assert_eq!(answer == OK, program.value("color") == color, "{turn}");
            assert!(answer == OK || turn % 2 == 0, "the second call of a turn has a session");
        }
    }
}

#[test]
fn a_versioned_put_as_the_first_call_is_no_retry() {
    let mut program = Program::new(KvOptions::default());
    assert_eq!(program.call(&mut new_clerk(), put("blue")), OK);
    let command = Command::PutAt { key: "color".into(), value: "red".into(), version: 0 };
    assert_eq!(program.call(&mut new_clerk(), command), Some(Answer::WrongVersion { actual: 1 }));
}

#[test]
fn a_clerk_reaches_a_leader_that_was_added_later() {
    let mut clerk = new_clerk();
    let mut program = Program::new(KvOptions::default());
    assert_eq!(program.call(&mut clerk, put("blue")), OK);
    program.start(NodeId(4));
    let change = Change { voters: (1..=4).map(NodeId).collect(), learners: Vec::new() };
    program.all(&KvInput::Raft(Input::ChangeMembership(change)));
    program.pass(200);
    program.all(&KvInput::Raft(Input::TransferLeadership { to: NodeId(4) }));
    assert_eq!(program.leader(), NodeId(4));
    assert_eq!(program.call(&mut clerk, put("red")), OK);
}

#[test]
fn a_call_that_opens_a_session_returns() {
    let mut clerk = new_clerk();
    let mut program = Program::new(KvOptions::default());
    for command in [Command::OpenSession, Command::OpenSession, put("red")] {
        assert_eq!(program.call(&mut clerk, command), OK);
    }
    assert!(program.disks[&program.leader()].log.len() <= 6);
}

/// The response to a read of the follower's first start arrives after its restart.
#[test]
fn start_id_0_at_a_restart_gives_no_stale_read() {
    let (mut program, mut writer) = (Program::new(KvOptions::default()), new_clerk());
    assert_eq!(program.call(&mut writer, put("blue")), OK);
    let follower = *FOUNDERS.iter().find(|&&id| id != program.leader()).expect("there are two");
    let restart = |program: &mut Program| {
        let (members, disk) = (Membership::new(FOUNDERS), program.disks[&follower].clone());
        let raft = Server::start(follower, members, Config::production(), disk, 7).expect("valid");
        let server = simulated(raft.with_start_id(0), None, None);
        program.servers.insert(follower, server.expect("it can start"));
        program.pass(60);
    };
    let read = |program: &mut Program, number| {
        let command = Command::Get { key: "color".into(), via: ReadMode::Index };
        let request = Request { client: ClientId(2), number: RequestNumber(number), command };
        program.step(follower, KvInput::Request(request.into()));
    };
    restart(&mut program);
    program.delays = Some(|it| matches!(it.message, Message::ReadIndexResponse { .. }));
    read(&mut program, 1);
    restart(&mut program);
    assert_eq!(program.call(&mut writer, put("red")), OK);
    let response = program.late.pop().expect("the leader has responded");
    program.delays = Some(|_| true);
    read(&mut program, 2);
    program.step(follower, KvInput::Raft(Input::Receive(response)));
    assert_eq!(program.replies, []);
}

#[test]
fn a_wrong_start_is_refused_with_the_way_out() {
    let open = |id, term, change: fn(&mut KvOptions)| {
        let (disk, mut options) =
            (Durable { current_term: Term(term), ..Durable::default() }, KvOptions::default());
        change(&mut options);
        KvServer::open(NodeId(id), &FOUNDERS, disk, options).err()
    };
    let stranger = open(4, 0, |_| {}).expect("S4 is no founder").to_string();
    assert!(stranger.contains("empty list of founders"), "{stranger}");
    assert_eq!(open(1, 0, |it| it.start_id = Some(0)), None);
    assert_eq!(open(1, 1, |it| it.start_id = Some(0)), Some(KvError::StartIdReused));
    assert!(matches!(
        open(1, 0, |it| it.raft.batch_max = 0),
        Some(KvError::Start(StartError::Config(_)))
    ));
}

#[test]
fn servers_with_the_same_options_time_out_at_different_moments() {
    let timers = Program::new(KvOptions::default()).servers.into_values();
    let mut timers: Vec<u64> = timers.map(|server| server.raft().timer()).collect();
    timers.sort_unstable();
    timers.dedup();
    assert_eq!(timers.len(), 3);
}

/// The bytes of all snapshots of one server, for each byte that is stored.
fn snapshot_cost(compaction: Option<Compaction>, kilobytes: usize) -> usize {
    let mut options = KvOptions::default();
    options.compaction = compaction.unwrap_or(options.compaction);
    let (mut program, mut clerk) = (Program::new(options), new_clerk());
    for key in 0..kilobytes {
        let put = Command::Put { key: key.to_string().into(), value: "v".repeat(1000).into() };
        assert_eq!(program.call(&mut clerk, put), OK);
        if key % 300 == 0 {
            program.restart_all();
        }
    }
    assert!(program.snapshot_bytes > 0);
    program.snapshot_bytes.div_ceil(3 * 1000 * kilobytes)
}

#[test]
fn by_default_snapshots_cost_at_most_twice_the_data() {
    for kilobytes in [200, 700, 2000] {
        assert!(snapshot_cost(None, kilobytes) <= 2, "{kilobytes} kB");
    }
    assert!(snapshot_cost(Some(Compaction::AfterBytes(64 << 10)), 2000) > 10);
}

/// The warnings of all servers, after a cluster with data has restarted with other options.
fn warnings(before: KvOptions, after: KvOptions) -> Vec<String> {
    let mut program = Program::new(before);
    assert_eq!(program.call(&mut new_clerk(), put("blue")), OK);
    program.pass(100);
    program.all(&KvInput::Compact);
    assert_eq!(program.warnings, []);
    program.options = after;
    program.restart_all();
    program.pass(2000);
    program.warnings.iter().map(|(_, warning)| warning.to_string()).collect()
}

#[test]
fn each_server_reports_once_that_an_option_has_no_effect() {
    let limited = |rule, most| {
        let mut options = with_rule(rule);
        options.log_before_rule.sessions_max = Some(most);
        options
    };
    let of = |most| with_rule(Some(at_most(most)));
    for (before, after, words) in [
        (
            with_rule(None),
            of(5),
            "the log has `session rule: keep at most 10000`. Leave the option out",
        ),
        (of(5), of(6), "the log has `session rule: keep at most 5`"),
        (of(5), with_rule(Some(SessionRule::KEEP_ALL)), "A limit cannot end"),
        (of(5), limited(None, 6), "the options ask for `session rule: keep at most 6`"),
    ] {
        let texts = warnings(before, after);
        let is_right = |it: &String| it.contains(words) && it.contains("`propose_session_rule`");
        assert!(texts.len() == 3 && texts.iter().all(is_right), "{words}: {texts:?}");
    }
    for (before, after) in [
        (of(5), of(5)),
        (of(5), with_rule(None)),
        (with_rule(None), with_rule(None)),
        (limited(None, 5), limited(None, 5)),
        (of(5), limited(Some(at_most(5)), 5)),
    ] {
        assert_eq!(warnings(before, after), [""; 0]);
    }
}

#[test]
fn a_change_of_the_rule_by_a_call_causes_no_warning() {
    let mut program = Program::new(KvOptions::default());
    assert_eq!(program.call(&mut new_clerk(), put("blue")), OK);
    program.pass(100);
    let (leader, mut effects) = (program.leader(), Vec::new());
    let server = program.servers.get_mut(&leader).expect("it runs");
    server.propose_session_rule(at_most(5), &mut effects).expect("it leads");
    program.carry_out(leader, effects);
    program.options = with_rule(Some(at_most(5)));
    program.start(NodeId(4));
    let change = Change { voters: (1..=4).map(NodeId).collect(), learners: Vec::new() };
    program.all(&KvInput::Raft(Input::ChangeMembership(change)));
    program.pass(500);
    assert_eq!(program.servers[&NodeId(4)].session_rule(), Some(at_most(5)));
    assert_eq!(program.warnings, []);
}
