use super::*;
use crate::check::Report;
use crate::console;
use crate::sim::{Setup, World};
use kvraft_engine::rng::Rng;
use kvraft_engine::types::{ClientId, LogIndex, NodeId, RequestNumber};

/// Does a line every 100 ticks, and calls `look` after each step with events.
fn play(lines: &[String], mut look: impl FnMut(Scene)) {
    let (mut world, report) = (World::new(Setup::default()), Report::default());
    let mut show = |world: &mut World| {
        let events = world.take_events();
        if !events.is_empty() {
            look(Scene { world, report: &report, events: &events });
        }
    };
    for (line, end) in lines.iter().zip((600..).step_by(100)) {
        while world.next_due().is_some_and(|due| due.0 <= end) {
            world.step();
            show(&mut world);
        }
        let _ = world.act(&console::parse(line, None).expect("a valid line"));
        show(&mut world);
    }
}

fn stored(key: u64, value: Option<u64>, server: Option<NodeId>) -> Condition {
    Condition::Store { server, key: format!("k{key}"), value: value.map(|it| it.to_string()) }
}

fn returned(number: Option<u64>, answer: Option<&str>) -> Condition {
    let (number, answer) = (number.map(RequestNumber), answer.map(String::from));
    let call =
        crate::scenario::CallPattern { number, ..crate::scenario::CallPattern::of(ClientId(1)) };
    Condition::Returned { call, answer, is_now: false }
}

fn any_condition(rng: &mut Rng) -> Condition {
    let (index, on) = (LogIndex(rng.below(30)), u32::try_from(rng.below(4)).expect("small"));
    match rng.below(10) {
        0 | 1 => stored(rng.below(3), Some(rng.below(3)), Some(NodeId(1 + on))),
        2 => stored(rng.below(3), (on > 1).then_some(1), None),
        3 => returned(Some(rng.below(30)), None),
        4 => returned((on > 1).then_some(index.0), Some("2")),
        5 => Condition::Applied { index, on },
        6 => Condition::Held { index, term: None, on },
        7 => Condition::Not(Box::new(any_condition(rng))),
        8 => Condition::All(vec![any_condition(rng), any_condition(rng)]),
        _ => Condition::Any(vec![any_condition(rng), any_condition(rng)]),
    }
}

#[test]
fn verdicts_are_those_of_evaluating_everything_at_each_step() {
    for seed in 0..30 {
        let mut rng = Rng::new(seed);
        let expectations = (0..90).map(|at| {
            let deadline = [Deadline::By(Tick(99_999)), Deadline::Never, Deadline::Always][at % 3];
            Expectation { that: any_condition(&mut rng), deadline }
        });
        let scenario = Scenario { expectations: expectations.collect(), ..Scenario::default() };
        let lines = (0..60).map(|_| {
            let (a, b) = (rng.below(3), rng.below(3));
            match rng.below(9) {
                0 => format!("crash {}", a + 1),
                1 | 2 => format!("restart {}", a + 1),
                3 => format!("compact {}", a + 1),
                4 => format!("delete k{a}"),
                5 => format!("get k{a}"),
                _ => format!("put k{a} {b}"),
            }
        });
        let (mut tested, mut model) = (Expectations::new(&scenario), [Verdict::Open; 90]);
        play(&lines.collect::<Vec<_>>(), |scene| {
            for (one, verdict) in scenario.expectations.iter().zip(&mut model) {
                let now = scene.world.now();
                *verdict = match (*verdict, one.deadline, one.that.holds(scene)) {
                    (Verdict::Open, Deadline::By(_), true) => Verdict::Met(now),
                    (Verdict::Open, Deadline::Never, true)
                    | (Verdict::Open, Deadline::Always, false) => Verdict::Failed(now),
                    (same, ..) => same,
                };
            }
            tested.observe(&scenario, scene);
            assert_eq!(tested.verdicts(), model, "seed {seed}");
        });
    }
}

#[test]
fn ten_times_the_requests_and_expectations_take_about_ten_times_the_work() {
    let evaluated = |count: u64| {
        let conditions = (1..count).flat_map(|at| {
            let committed = Condition::Committed { index: LogIndex(at), on: 3 };
            let led = Condition::Leader { server: None, term: None };
            let all = |first: &Condition| Condition::All(vec![led.clone(), first.clone()]);
            let (own, shared) = (stored(at, Some(1), None), stored(0, Some(at), None));
            [all(&own), all(&committed), own, shared, returned(Some(at), None), committed]
        });
        let by = |that| Expectation { that, deadline: Deadline::By(Tick(u64::MAX)) };
        let scenario =
            Scenario { expectations: conditions.map(by).collect(), ..Scenario::default() };
        let mut tested = Expectations::new(&scenario);
        let lines: Vec<_> = (1..count + 20)
            .flat_map(|at| [format!("put k{at} 1"), format!("put k0 {at}")])
            .collect();
        play(&lines, |scene| tested.observe(&scenario, scene));
        assert!(!tested.has_open());
        tested.evaluated
    };
    assert!(evaluated(300) < 12 * evaluated(30));
}
