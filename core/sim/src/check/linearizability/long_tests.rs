//! Long histories of distinct values: the steps grow no faster than the calls, and a counterexample
//! has few calls.

use super::{Budget, Call, Judgement, MissingKey, Outcome, Verdict, check_calls, verify_calls};
use crate::history::{Decision, Doubt, Parsed, Reader};
use kvraft_engine::kv::{Answer, Command, Store, Text};
use kvraft_engine::rng::Rng;

#[derive(Clone, Copy, Debug)]
struct Workload {
    clients: u64,
    /// The shares of Gets, Puts, Appends, Deletes and Cas.
    shares: [u64; 5],
    /// The maximum number of bytes that are added to a value.
    padding: u64,
    /// The calls in a thousand that get no reply.
    timeouts: u32,
}

const DELETES: Workload =
    Workload { clients: 5, shares: [45, 50, 0, 5, 0], padding: 0, timeouts: 0 };
const MIXED: Workload = Workload { shares: [40, 20, 30, 5, 5], ..DELETES };
const WORKLOADS: [Workload; 6] = [
    DELETES,
    MIXED,
    Workload { clients: 50, ..MIXED },
    Workload { clients: 50, padding: 400, shares: [40, 20, 40, 0, 0], ..MIXED },
    Workload { clients: 50, timeouts: 20, ..MIXED },
    Workload { clients: 20, shares: [30, 25, 20, 25, 0], ..MIXED },
];

/// The calls of a correct store, in the order in which they take effect.
fn history(workload: Workload, length: usize) -> Vec<Call> {
    history_of(Store::default(), workload, length, 7)
}

fn history_of(mut store: Store, workload: Workload, length: usize, seed: u64) -> Vec<Call> {
    let mut rng = Rng::new(seed);
    let mut free: Vec<(u64, u64)> = (0..workload.clients).map(|client| (0, client)).collect();
    let mut times = Vec::new();
    for number in (workload.clients..).take(length) {
        let (end, client) = free.iter_mut().min().expect("there is a client");
        let call = *end + rng.between(1, 200);
        *end = call + rng.between(20, 100);
        let returned = (!rng.chance(workload.timeouts)).then_some(*end);
        times.push((rng.between(call, *end), call, returned, *client));
        *client = if returned.is_some() { *client } else { number };
    }
    times.sort_unstable();
    let call = |(number, (_, call, returned, process)): (usize, (u64, u64, Option<u64>, u64))| {
        let padding = usize::try_from(rng.below(workload.padding + 1)).expect("it is small");
        // Some values begin with others.
        let value: Text = format!("v{number}{}", "x".repeat(padding)).into();
        let (key, mut roll) = (Text::from("x"), rng.below(100));
        let is_rolled = |&share: &u64| roll.checked_sub(share).map(|rest| roll = rest).is_none();
        let command = match workload.shares.iter().position(is_rolled) {
            Some(0) => Command::get(key),
            Some(1) => Command::Put { key, value },
            Some(2) => Command::Append { key, value },
            Some(3) => Command::Delete { key },
            _ => Command::Cas { key, expected: store.get("x").unwrap_or("?").into(), new: value },
        };
        let answer = store.execute(&command);
        let outcome = returned.map_or(Outcome::Unknown, |_| Outcome::Answered(answer));
        Call { process, command, call, returned, outcome }
    };
    times.into_iter().enumerate().map(call).collect()
}

/// The calls, as if they came from a file.
fn parsed(calls: &[Call]) -> Parsed {
    let mut reader = Reader::default();
    reader
        .line(r#"{"client":1,"call":0,"op":"get","key":"x"}"#)
        .expect("it is a line of a history");
    let mut parsed = reader.parsed().expect("it has a call");
    parsed.history.calls = calls.to_vec();
    parsed.history.lines = (1..).take(calls.len()).collect();
    parsed
}

/// The decision, and the steps that it took.
fn decide(calls: &[Call], steps: u64) -> (Decision, u64) {
    let mut budget = Budget::new(steps);
    (parsed(calls).decide(&mut budget, MissingKey::AsShown), budget.spent())
}

fn text_read(call: &Call) -> Option<&Text> {
    if let Outcome::Answered(Answer::Value(text)) = &call.outcome { Some(text) } else { None }
}

#[test]
fn a_correct_history_takes_few_steps_for_each_call() {
    for workload in WORKLOADS {
        for length in [2_000, 20_000] {
            let calls = history(workload, length);
            let (Decision { judged, .. }, steps) = decide(&calls, 30 * length as u64);
            let Judgement::Linearizable(points) = judged.judgement else {
                panic!("{workload:?}, {length} calls, {steps} steps");
            };
            let order: Vec<usize> = points.iter().map(|point| point.operation).collect();
            assert!(verify_calls(&calls, &order).is_ok(), "{workload:?}");
        }
    }
}

/// Asserts that the calls are not linearizable, and returns the calls that contradict each other.
fn culprits(calls: &[Call], what: &str) -> Vec<usize> {
    let (Decision { judged, doubt, .. }, steps) = decide(calls, 50_000_000);
    let Judgement::Illegal(found) = judged.judgement else { panic!("{what}: not illegal") };
    assert!(doubt.is_none() && found.is_minimal, "{what}: {doubt:?}");
    assert!(found.culprits.len() <= 6, "{what}: {} calls", found.culprits.len());
    assert!(steps <= 100 * calls.len() as u64, "{what}: {steps} steps");
    for culprit in &found.culprits {
        let Some(answer) = culprit.could_have_seen.last() else { continue };
        let mut calls = calls.to_vec();
        calls[culprit.operation].outcome = Outcome::Answered(answer.clone());
        let stuck = (calls[found.stuck].returned, found.stuck);
        for (at, call) in calls.iter_mut().enumerate() {
            if (call.returned, at) > stuck {
                call.outcome = Outcome::Unknown;
            }
        }
        calls.retain(|call| Some(call.call) <= stuck.0);
        assert_eq!(check_calls(&calls, 50_000_000), Verdict::Linearizable, "{what}: {answer}");
    }
    found.culprits.iter().map(|one| one.operation).collect()
}

#[test]
fn a_wrong_read_is_shown_by_few_calls() {
    for workload in WORKLOADS {
        for (length, percent) in [(2_000, 90), (20_000, 5), (20_000, 90)] {
            let calls = history(workload, length);
            let read = |from: usize| (from..).find_map(|at| Some((at, text_read(&calls[at])?)));
            let (at, own) = read(length * percent / 100).expect("there is a read");
            let text = |from: usize| read(from).expect("there is a read").1.to_string();
            let last_piece = &own[own.rfind('v').expect("a value begins so")..];
            let twice = format!("{own}{last_piece}");
            for (what, text) in
                [("stale", text(at - 150)), ("future", text(at + 150)), ("twice", twice)]
            {
                let mut calls = calls.clone();
                calls[at].outcome = Outcome::Answered(Answer::Value(text.into()));
                culprits(&calls, &format!("{what}, {workload:?}, {length}, {percent} %"));
            }
        }
    }
}

#[test]
fn a_wrong_reply_about_existence_is_shown_without_all_deletes() {
    let (delete, get) = (Command::Delete { key: "x".into() }, Command::get("x"));
    let put = Command::Put { key: "x".into(), value: "last".into() };
    let endings = [
        [(put.clone(), Answer::Ok), (get, Answer::NoKey)],
        [(put, Answer::Ok), (delete.clone(), Answer::NoKey)],
        [(delete.clone(), Answer::Ok), (delete, Answer::Ok)],
    ];
    for workload in WORKLOADS.into_iter().filter(|it| it.timeouts == 0) {
        for ending in &endings {
            let mut calls = history(workload, 10_000);
            for ((command, answer), call) in ending.clone().into_iter().zip([1 << 30, 1 << 31]) {
                let (returned, outcome) = (Some(call + 1), Outcome::Answered(answer));
                calls.push(Call { process: 0, command, call, returned, outcome });
            }
            let found = culprits(&calls, &format!("{ending:?}, {workload:?}"));
            assert!(found.contains(&10_001), "{found:?}");
        }
    }
}

#[test]
fn a_lost_append_is_shown_by_few_calls_however_long_the_value_is() {
    let workload = Workload { clients: 50, shares: [5, 0, 95, 0, 0], ..DELETES };
    for length in [1_000, 10_000] {
        let mut calls = history(workload, length);
        let lost = calls[length / 2..].iter().find_map(|call| call.command.values().next());
        let lost = format!("{}v", &**lost.expect("there is an Append"));
        for call in &mut calls {
            let Some(text) = text_read(call) else { continue };
            call.outcome = Outcome::Answered(Answer::Value(text.replace(&lost, "v").into()));
        }
        culprits(&calls, "a lost Append");
    }
}

#[test]
fn a_correct_store_with_a_first_value_is_never_found_wrong() {
    let (mut store, mut doubts) = (Store::default(), 0);
    store.execute(&Command::Put { key: "x".into(), value: "old".into() });
    for (workload, seed) in WORKLOADS.into_iter().cycle().zip(0..3_000) {
        let length = if seed < 60 { 2_000 } else { 8 };
        let calls = history_of(store.clone(), workload, length, seed);
        let (Decision { judged, doubt, .. }, _) = decide(&calls, 200 * length as u64 + 10_000);
        let needs_value = matches!(doubt, Some(Doubt::FirstValue(_)));
        let is_legal = matches!(judged.judgement, Judgement::Linearizable(_));
        assert!(needs_value || is_legal, "{workload:?}, seed {seed}");
        doubts += u32::from(needs_value);
    }
    assert!(doubts > 500, "{doubts}");
}

#[test]
fn an_append_beyond_the_longest_value_is_illegal() {
    let append = |call: u64, letter: &str| {
        let command = Command::Append { key: "x".into(), value: letter.repeat(600_000).into() };
        let outcome = Outcome::Answered(Answer::Ok);
        Call { process: 1, command, call, returned: Some(call + 1), outcome }
    };
    let verdict = check_calls(&[append(0, "a"), append(2, "b")], 10_000);
    assert_eq!(verdict, Verdict::Illegal { key: "x".into() });
}

#[test]
fn comparisons_of_choices_count_as_steps() {
    // The search needs 80,000 steps to try the Puts, and 10 million comparisons of their effects.
    let put = |at: u64| {
        let command = Command::Put { key: "x".into(), value: (at % 400).to_string().into() };
        let outcome = Outcome::Answered(Answer::Ok);
        Call { process: at, command, call: 0, returned: Some(1), outcome }
    };
    let expect = |at: u64| {
        let (expected, new) = (at.to_string().into(), "never".into());
        let command = Command::Cas { key: "x".into(), expected, new };
        Call { process: 999 + at, command, call: 9, returned: None, outcome: Outcome::Unknown }
    };
    let calls: Vec<Call> = (0..=400).map(put).chain((0..400).map(expect)).collect();
    assert!(matches!(check_calls(&calls, 200_000), Verdict::Unknown { .. }));
    assert_eq!(check_calls(&calls, 2_000_000), Verdict::Linearizable);
}

#[test]
fn all_searches_share_one_budget_and_report_their_progress() {
    let mut calls = history(Workload { clients: 50, ..DELETES }, 2_000);
    // A value that is written twice needs the general search.
    let again = calls.iter().find(|call| matches!(call.command, Command::Put { .. }));
    calls.extend(again.cloned().map(|call| Call { process: 99, ..call }));
    calls[1_000].command = Command::get("x");
    calls[1_000].outcome = Outcome::Answered(Answer::Value("never written".into()));
    let reports = std::cell::Cell::new(0);
    let progress = |_| reports.set(reports.get() + 1);
    let mut budget = Budget::with_progress(1_000_000, &progress);
    let decision = parsed(&calls).decide(&mut budget, MissingKey::AsShown);
    assert!(matches!(decision.judged.judgement, Judgement::Unknown { steps: 1_000_000, .. }));
    assert_eq!((budget.spent(), reports.get()), (1_000_000, 15));
}
