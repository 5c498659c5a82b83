//! Small random histories: the search, the blocks and the witness against trying every order.

use super::blocks;
use super::budget::Budget;
use super::culprits::{Illegal, Others};
use super::history::{Call, NEVER, Outcome, Saw, View};
use super::search::{Found, order, search};
use super::segments::Obstacle;
use super::turns;
use super::witness::{points, verify};
use super::{Judgement, MissingKey, Semantics, judge_calls_as};
use kvraft_engine::kv::{Answer, Command, ReadMode, Store, Text};
use kvraft_engine::rng::Rng;

/// A history and the answers it was given.
struct Made {
    command: Command,
    call: u64,
    end: u64,
    answer: Option<Answer>,
    is_refused: bool,
    /// A missing key reads as "".
    is_soft: bool,
}

impl Made {
    fn view(&self) -> View<'_> {
        let is_get = matches!(self.command, Command::Get { .. });
        let is_append = matches!(self.command, Command::Append { .. });
        let saw = match &self.answer {
            _ if self.end == NEVER => Saw::Nothing,
            // Some stores tell what an Append found.
            Some(Answer::Value(text)) if is_append && self.is_soft && text.is_empty() => Saw::Empty,
            Some(Answer::Value(text)) if is_append => Saw::Held(text),
            Some(_) if self.is_refused => Saw::Refused,
            Some(Answer::NoKey) if self.is_soft && is_get => Saw::Empty,
            Some(Answer::Value(text)) if self.is_soft && is_get && text.is_empty() => Saw::Empty,
            Some(answer) => Saw::Answer(answer),
            None => Saw::Nothing,
        };
        View { command: &self.command, call: self.call, end: self.end, saw, turn: None }
    }
}

/// Any of the commands, on one key, with so few values and versions that they meet.
fn any_command(rng: &mut Rng, _: usize) -> Command {
    let key: Text = "x".into();
    let mut value = || -> Text { ["a", "b", ""][usize::try_from(rng.below(3)).expect("3")].into() };
    let (value, other) = (value(), value());
    match rng.below(11) {
        0..3 => Command::get(key),
        8 => Command::Get { key, via: ReadMode::Version },
        9 | 10 => Command::PutAt { key, value, version: rng.below(3) },
        3 => Command::Put { key, value },
        4..6 => Command::Append { key, value },
        6 => Command::Delete { key },
        _ => Command::Cas { key, expected: value, new: other },
    }
}

/// A register as Jepsen's: few values, no Appends.
fn register_command(rng: &mut Rng, _: usize) -> Command {
    let key: Text = "x".into();
    let mut value =
        || -> Text { ["0", "1", "2"][usize::try_from(rng.below(3)).expect("3")].into() };
    let (value, other) = (value(), value());
    match rng.below(4) {
        0 => Command::get(key),
        1 => Command::Put { key, value },
        _ => Command::Cas { key, expected: value, new: other },
    }
}

/// Each value written once.
fn distinct_command(rng: &mut Rng, number: usize) -> Command {
    let key: Text = "x".into();
    let value: Text = format!("{number};").into();
    match rng.below(10) {
        0..4 => Command::get(key),
        4..6 => Command::Put { key, value },
        6..8 => Command::Append { key, value },
        // Rarely right; see below.
        _ => Command::Cas { key, expected: "".into(), new: value },
    }
}

/// Each value written once, between Deletes.
fn deleting_command(rng: &mut Rng, number: usize) -> Command {
    if rng.chance(300) {
        Command::Delete { key: "x".into() }
    } else {
        distinct_command(rng, number)
    }
}

/// Values that differ, but begin with each other and can be composed of each other.
fn nested_command(rng: &mut Rng, number: usize) -> Command {
    let key: Text = "x".into();
    let value: Text = ["a", "ab", "b", "abc", "ca", "", "c"][number].into();
    match rng.below(10) {
        0..4 => Command::get(key),
        4 => Command::Delete { key },
        5 | 6 => Command::Put { key, value },
        _ => Command::Append { key, value },
    }
}

/// A store answers at a random moment of each call; then answers may be exchanged, and some are lost.
fn made(rng: &mut Rng, command: impl Fn(&mut Rng, usize) -> Command, most: u64) -> Vec<Made> {
    let length = rng.between(1, most);
    let (span, width) = (rng.between(3, 30), rng.between(1, 14));
    let mut timed: Vec<(u64, u64, u64, Command)> = (0..usize::try_from(length).expect("small"))
        .map(|number| {
            let call = rng.below(span);
            let effect = call + rng.below(width);
            (effect, call, effect + rng.below(width), command(rng, number))
        })
        .collect();
    timed.sort_by_key(|&(effect, ..)| effect);
    let mut store = Store::default();
    let is_soft = rng.chance(200);
    let losses = if rng.chance(500) { 250 } else { 0 };
    let mut history = Vec::new();
    for (_, call, end, mut command) in timed {
        if let (Command::Cas { expected, .. }, Some(held)) = (&mut command, store.get("x"))
            && rng.chance(700)
        {
            *expected = held.into();
        }
        let is_append = matches!(command, Command::Append { .. });
        let held = store.get("x").or(is_soft.then_some(""));
        let held: Option<Text> = held.filter(|_| is_append).map(Into::into);
        let answer = store.execute(&command);
        let end = if rng.chance(losses) { NEVER } else { end };
        let is_refused = matches!(answer, Answer::CasFailed { .. } | Answer::WrongVersion { .. })
            && rng.chance(300);
        let answer = held.filter(|_| rng.chance(300)).map_or(answer, Answer::Value);
        history.push(Made { command, call, end, answer: Some(answer), is_refused, is_soft });
    }
    if rng.chance(600) {
        let at = |rng: &mut Rng| usize::try_from(rng.below(length)).expect("small");
        let (one, other) = (at(rng), at(rng));
        let text = ["", "a", "b", "ab", "0", "1;", "0;1;", "2;0;"];
        let lie = match rng.below(4) {
            0 => Some(Answer::NoKey),
            1 => Some(Answer::Value(text[usize::try_from(rng.below(8)).expect("8")].into())),
            _ => history[other].answer.clone(),
        };
        history[one].answer = lie;
    }
    if rng.chance(300) {
        // Files may hold the operations of different clients in any order.
        let at = |rng: &mut Rng| usize::try_from(rng.below(length)).expect("small");
        let (one, other) = (at(rng), at(rng));
        history.swap(one, other);
    }
    history
}

/// Whether some order of the operations explains all answers, by trying every one. Those with an
/// answer and the same client stay in their order.
fn is_legal(history: &[View<'_>], clients: &[u64], left: &[usize], store: &Store) -> bool {
    if left.iter().all(|&at| !history[at].is_known()) {
        return true;
    }
    left.iter().enumerate().any(|(position, &at)| {
        let one = &history[at];
        // Nothing that has returned before its call may still be waiting.
        let in_time = left.iter().all(|&other| one.call <= history[other].end);
        let is_own = |&other: &usize| {
            history[other].is_known() && clients.get(other).is_some_and(|own| *own == clients[at])
        };
        let in_time = in_time && !left[..position].iter().any(is_own);
        let mut after = store.clone();
        let is_held = one.is_held_before(store);
        let found = after.execute(one.command);
        let mut rest = left.to_vec();
        rest.remove(position);
        in_time
            && is_held.unwrap_or_else(|| one.saw.is(&found))
            && is_legal(history, clients, &rest, &after)
    })
}

/// How many were found legal, illegal, and judged by blocks.
fn compare(seed: u64, count: u32, command: impl Fn(&mut Rng, usize) -> Command) -> [u32; 3] {
    let mut rng = Rng::new(seed);
    let mut counts = [0; 3];
    for round in 0..count {
        let made = made(&mut rng, &command, 7);
        let views: Vec<View<'_>> =
            made.iter().map(Made::view).filter(|view| !view.says_nothing()).collect();
        let all: Vec<usize> = (0..views.len()).collect();
        let expected = is_legal(&views, &[], &all, &Store::default());
        counts[usize::from(!expected)] += 1;
        let found = search(&views, &[], &mut Budget::new(1_000_000));
        assert_eq!(
            matches!(found, Found::Order(_)),
            expected,
            "{round} {} {found:?}",
            show(&views)
        );
        let mut orders = Vec::new();
        if let Found::Order(order) = found {
            orders.push(order);
        }
        match blocks::order(&views, &mut Budget::new(1_000_000)) {
            Err(Obstacle::Unfit | Obstacle::RanOut) => {}
            Ok(order) => {
                assert!(expected, "{round} {}", show(&views));
                counts[2] += 1;
                orders.push(order);
            }
            Err(Obstacle::Conflict(operations)) => {
                assert!(!expected, "{round} {}", show(&views));
                counts[2] += 1;
                assert!(!operations.is_empty());
            }
        }
        for order in orders {
            let order = order.iter().map(|&at| at as usize);
            let verified = verify(&views, order.clone()).unwrap_or_else(|flaw| {
                panic!(
                    "{round} {} {flaw:?} {:?}",
                    show(&views),
                    order.clone().collect::<Vec<usize>>()
                )
            });
            let points = points(&views, order);
            assert_eq!(points, verified);
            assert!(points.is_sorted_by_key(|point| point.at));
            for point in points {
                let View { call, end, .. } = views[point.operation];
                assert!((call..=end).contains(&point.at));
            }
        }
    }
    counts
}

#[test]
fn all_commands_are_judged_as_by_brute_force() {
    let counts = compare(1, 50_000, any_command);
    assert!(counts[0] > 2000 && counts[1] > 2000, "{counts:?}");
}

#[test]
fn registers_are_judged_as_by_brute_force() {
    let counts = compare(2, 50_000, register_command);
    assert!(counts[0] > 2000 && counts[1] > 2000, "{counts:?}");
}

#[test]
fn distinct_values_are_judged_as_by_brute_force() {
    let counts = compare(3, 100_000, distinct_command);
    assert!(counts.iter().all(|&count| count > 2000), "{counts:?}");
}

#[test]
fn deletes_are_judged_as_by_brute_force() {
    let counts = compare(5, 100_000, deleting_command);
    assert!(counts[1] > 2000 && counts[2] > 60_000, "{counts:?}");
}

#[test]
fn values_that_begin_with_others_are_judged_as_by_brute_force() {
    let counts = compare(6, 50_000, nested_command);
    assert!(counts[1] > 2000 && counts[2] > 20_000, "{counts:?}");
}

/// Whether the key exists matters most where few texts are read. Such histories need to be longer
/// than brute force allows.
#[test]
fn longer_histories_with_deletes_are_judged_as_by_the_search() {
    let (mut rng, mut counts) = (Rng::new(7), [0; 2]);
    for _ in 0..30_000 {
        let mut made = made(&mut rng, deleting_command, 16);
        for one in made.iter_mut().filter(|one| matches!(one.command, Command::Delete { .. })) {
            one.answer = if rng.chance(300) { Some(Answer::Ok) } else { one.answer.take() };
        }
        let views: Vec<View<'_>> =
            made.iter().map(Made::view).filter(|view| !view.says_nothing()).collect();
        let found = blocks::order(&views, &mut Budget::new(1_000_000));
        if matches!(found, Err(Obstacle::Unfit)) {
            continue;
        }
        let expected = matches!(search(&views, &[], &mut Budget::new(u64::MAX)), Found::Order(_));
        assert_eq!(found.is_ok(), expected, "{}", show(&views));
        counts[usize::from(expected)] += 1;
        let order = found.unwrap_or_default();
        assert!(!expected || verify(&views, order.iter().map(|&at| at as usize)).is_ok());
    }
    assert!(counts.iter().all(|&count| count > 3000), "{counts:?}");
}

/// Whether the operations of `set` can be ordered, with any of the others in their own times.
fn is_legal_in_time(views: &[View<'_>], set: &[u32]) -> bool {
    (0..1u32 << views.len()).any(|chosen| {
        let take = |(at, view): (u32, &View<'_>)| {
            set.contains(&at)
                || chosen >> at & 1 == 1 && !matches!(view.command, Command::Get { .. })
        };
        let relax =
            |(at, &view)| if set.contains(&at) { view } else { View { saw: Saw::Nothing, ..view } };
        let some: Vec<View<'_>> = (0..).zip(views).filter(|&it| take(it)).map(relax).collect();
        is_legal(&some, &[], &Vec::from_iter(0..some.len()), &Store::default())
    })
}

#[test]
fn contradictions_within_the_times_are_found_as_by_brute_force() {
    let (mut rng, mut counts) = (Rng::new(8), [0; 2]);
    for _ in 0..30_000 {
        let made = made(&mut rng, deleting_command, 6);
        let views: Vec<View<'_>> =
            made.iter().map(Made::view).filter(|view| !view.says_nothing()).collect();
        let set: Vec<u32> = (0..).take(views.len()).filter(|_| rng.chance(600)).collect();
        let found = Illegal::new(&views).contradict(&set, Others::InTime, &mut Budget::new(9999));
        let Some(found) = found else { continue };
        assert_eq!(found, !is_legal_in_time(&views, &set), "{set:?} {}", show(&views));
        counts[usize::from(found)] += 1;
    }
    assert!(counts.iter().all(|&count| count > 1000), "{counts:?}");
}

#[test]
fn calls_in_turn_are_judged_as_by_brute_force() {
    let (mut rng, mut by_turns) = (Rng::new(4), 0);
    for round in 0..120_000 {
        let command =
            [any_command, register_command, distinct_command, deleting_command][round % 4];
        let mut made = made(&mut rng, command, 7);
        // A coarse clock makes calls touch. Each goes to a client that is free.
        let (step, mut free) = (rng.between(2, 20), Vec::new());
        for one in &mut made {
            (one.call, one.end) =
                (one.call / step, if one.end == NEVER { NEVER } else { one.end / step });
        }
        made.sort_by_key(|one| (one.call, one.end));
        let mut call = |one: &Made| {
            let found = free.iter().position(|&end| end <= one.call && rng.chance(700));
            let process = found.unwrap_or(free.len());
            free.resize(free.len().max(process + 1), 0);
            free[process] = one.end;
            let (command, call, returned) = (one.command.clone(), one.call, Some(one.end));
            Call { process: process as u64, command, call, returned, outcome: Outcome::Unknown }
        };
        let calls: Vec<Call> = made.iter().map(&mut call).collect();
        let views =
            made.iter().zip(turns::of(&calls)).map(|(one, turn)| View { turn, ..one.view() });
        let (views, clients): (Vec<_>, Vec<_>) = views
            .zip(calls.iter().map(|call| call.process))
            .filter(|(view, _)| !view.says_nothing())
            .unzip();
        let all: Vec<usize> = (0..views.len()).collect();
        let expected = is_legal(&views, &clients, &all, &Store::default());
        by_turns += u32::from(expected != is_legal(&views, &[], &all, &Store::default()));
        let found = search(&views, &[], &mut Budget::new(1_000_000));
        assert_eq!(matches!(found, Found::Order(_)), expected, "{clients:?} {}", show(&views));
        let found = order(&views, &mut Budget::new(1_000_000));
        let is_right = found != Found::RanOut && matches!(found, Found::Order(_)) == expected;
        assert!(is_right, "{clients:?} {}", show(&views));
        if let Found::Order(order) = found {
            let order: Vec<usize> = order.iter().map(|&at| at as usize).collect();
            let is_valid = verify(&views, order.iter().copied()).is_ok();
            assert!(is_valid, "{order:?} {clients:?} {}", show(&views));
        }
    }
    assert!(by_turns > 1000, "{by_turns}");
}

#[test]
fn a_client_does_not_read_its_own_later_write_that_has_no_answer() {
    let call =
        |command, call, returned, outcome| Call { process: 1, command, call, returned, outcome };
    let put = |value: &str| Command::Put { key: "x".into(), value: value.into() };
    let read = call(Command::get("x"), 0, Some(10), Outcome::Answered(Answer::Value("a".into())));
    let judged = |calls: &[Call]| {
        judge_calls_as(calls, 100_000, Semantics::InTurn(MissingKey::Told)).judgement
    };
    let lost = call(put("a"), 10, None, Outcome::Unknown);
    assert!(matches!(judged(&[read.clone(), lost]), Judgement::Illegal(_)));
    let at_once = call(put("a"), 10, Some(10), Outcome::Unknown);
    let next = call(put("b"), 10, Some(20), Outcome::Answered(Answer::Ok));
    assert!(!matches!(judged(&[read, at_once, next]), Judgement::Linearizable(_)));
}

fn show(views: &[View<'_>]) -> String {
    let line = |view: &View<'_>| {
        let end = if view.is_known() { view.end.to_string() } else { "-".to_owned() };
        format!("\n  {}..{end} {}: {:?}", view.call, view.command, view.saw)
    };
    views.iter().map(line).collect()
}
