//! The search of a hunt, on made-up runs in made-up time.

use kvraft_debugger::hunt::search::{
    Conclusion, Coverage, Kept, KeptRun, Next, Order, Outcome, Part, Plan, Run, Scope, Search,
    Sighting, Strength, Summary,
};
use kvraft_debugger::hunt::{Class, Fault, Faults};
use std::collections::BTreeSet;
use std::time::Duration;

const SECOND: Duration = Duration::from_secs(1);

fn seeds(count: u64) -> Plan {
    Plan { seeds: Some(0..count), tries: Some(100), ..Plan::default() }
}

/// A finding in a run that has the decisions 1 to 9 at first, and needs 2 and 7.
fn found(kind: &str, at: &str, run: &Run) -> Option<Sighting> {
    let decisions = run.only.clone().unwrap_or_else(|| (1..10).collect());
    (decisions.contains(&2) && decisions.contains(&7)).then(|| Sighting {
        kind: kind.into(),
        at: Some(at.into()),
        code: None,
        text: String::new(),
        is_damage: kind == "gap",
        severity: 0,
        class: Class::Network,
        decisions,
        topics: Vec::new(),
        faults: [Fault::Crash].into_iter().collect(),
        bytes: 0,
    })
}

fn ended(finding: Option<Sighting>) -> Outcome {
    Outcome::new(finding.into_iter().collect(), Coverage::default())
}

/// One player, for which each run takes a second. Also returns the time at the end.
fn play(
    plan: Plan,
    kept: Kept,
    mut outcome_of: impl FnMut(&Order) -> Outcome,
) -> (Search<()>, Duration) {
    let (mut search, mut now) = (Search::new(plan, kept), Duration::ZERO);
    while let Next::Play(order) = search.next(now) {
        let outcome = outcome_of(&order);
        now += SECOND;
        search.take(order, outcome, (), now);
    }
    (search, now)
}

fn conclude(search: &mut Search<()>, unwritten: &[Part], required: &[Part]) -> Summary {
    search.conclude(
        &Scope { faults: Faults::default(), unwritten: unwritten.into(), untried: Vec::new() },
        required,
        "",
    )
}

fn hunt(plan: Plan, kept: &str, find: impl Fn(&Run) -> Option<Sighting>) -> Summary {
    let kept = Kept::read(kept).unwrap_or_default();
    conclude(&mut play(plan, kept, |order| ended(find(&order.run))).0, &[], &[])
}

#[test]
fn findings_are_grouped_by_kind_and_place_and_shrunk_with_the_mildest_faults() {
    let (search, _) = play(seeds(30), Kept::default(), |Order { run, .. }| {
        let (kind, at) =
            [("storm", "a:1"), ("gap", "a:1"), ("gap", "a:2")][(run.seed % 3) as usize];
        let class = if run.seed < 27 { Class::Late } else { Class::Network };
        // A try with another finding must not take the place of the first.
        let other = found("panic", "", &Run { only: None, ..*run });
        ended(found(kind, at, run).map(|it| Sighting { class, ..it }).or(other))
    });
    let groups = search.groups();
    assert_eq!(groups.iter().map(|it| it.best.run.seed).collect::<Vec<_>>(), [28, 29, 27]);
    for group in groups {
        assert_eq!((group.runs(), group.best.run.only.as_deref()), (10, Some(&[2, 7][..])));
        assert!(group.is_minimal() && group.repeats == Some(true));
    }
}

#[test]
fn a_slow_program_gets_harsh_faults_and_a_short_hunt_says_that_it_had_none() {
    let mut played = Vec::new();
    let plan = Plan { time: Some(4 * SECOND), ..Plan::default() };
    let (mut search, _) = play(plan, Kept::default(), |order| {
        played.push(order.run.seed);
        ended(None)
    });
    assert_eq!(played, [0, 1, 201, 202]);
    assert_eq!(conclude(&mut search, &[], &[]).faults, Faults::default());
    let short = hunt(seeds(3), "", |_| None);
    assert_eq!(
        [short.faults, short.left_out].map(|it| it.to_string()),
        ["network", "schedule,late"]
    );
}

#[test]
fn shrinking_shares_its_time_and_ends_at_twice_that_of_the_search() {
    let plan = Plan { time: Some(20 * SECOND), ..Plan::default() };
    let (search, end) = play(plan, Kept::default(), |Order { run, deadline, .. }| {
        assert!(deadline.is_some_and(|deadline| deadline <= 42 * SECOND));
        let run = Run { only: run.only.clone().or(Some((0..10_000).collect())), ..*run };
        ended(found("gap", &(run.seed % 2).to_string(), &run))
    });
    assert_eq!(end, 42 * SECOND);
    assert!(
        search.groups().iter().all(|it| !it.is_minimal() && it.best.found.decisions.len() < 1000)
    );
}

#[test]
fn a_verdict_needs_nine_of_ten_runs_and_the_required_parts() {
    for (given_up, expected) in [(1, Conclusion::Clean), (2, Conclusion::None)] {
        let (mut search, _) = play(seeds(10), Kept::default(), |order| {
            if order.run.seed < given_up { Outcome::GivenUp("why".into()) } else { ended(None) }
        });
        let summary = conclude(&mut search, &[Part::Persistence], &[Part::Commands]);
        assert!(summary.conclusion == expected && summary.left_out.contains(Fault::Crash));
        let required = conclude(&mut search, &[Part::Persistence], &[Part::Persistence]);
        assert_eq!(required.conclusion, Conclusion::Incomplete);
        search.interrupt();
        assert_eq!(conclude(&mut search, &[], &[]).conclusion, Conclusion::None);
    }
    let (mut search, _) = play(Plan::default(), Kept::default(), |_| Outcome::Abandoned);
    assert_eq!(search.tally().runs_given_up(), 15);
    assert_eq!(conclude(&mut search, &[], &[]).conclusion, Conclusion::None);
}

#[test]
fn a_kept_finding_is_still_there_on_another_line_or_gone_with_its_evidence() {
    let rare = |at| move |run: &Run| found("gap", at, run).filter(|_| run.seed % 10 == 9);
    let kept = hunt(seeds(40), "", rare("a:1")).kept.to_string();
    let moved = hunt(seeds(1), &kept, rare("a:5"));
    assert!(moved.numbers == [(1, true)] && moved.gone.is_empty());
    for (runs, strength) in [(44, Strength::Weak), (45, Strength::Fair), (190, Strength::Strong)] {
        assert_eq!(hunt(seeds(runs), &kept, |_| None).gone[0].strength, strength);
    }
    let weak = hunt(seeds(1), &kept, |_| None).gone[0].statement.sentence.to_string();
    assert!(weak.contains("needs 45 such runs"), "{weak}");
    let gentle = Plan { faults: "-crash".parse().expect("it is a list"), ..seeds(190) };
    assert_eq!(hunt(gentle, &kept, |_| None).gone[0].strength, Strength::None);
    let other = hunt(seeds(190), &kept, |run| found("gap", "b:1", run).filter(|_| run.seed == 0));
    assert!(other.numbers == [(2, false)] && other.gone[0].strength == Strength::None);
}

#[test]
fn its_kept_runs_tell_a_finding_from_another_with_its_symptom() {
    let kept = hunt(seeds(4), "", |run| found("gap", "a:1", run)).kept.to_string();
    let from = |first| move |run: &Run| found("gap", "a:1", run).filter(|_| run.seed >= first);
    let half_fixed = hunt(seeds(9), &kept, from(1));
    assert!(half_fixed.numbers == [(1, true)] && half_fixed.gone.is_empty());
    let other = hunt(seeds(9), &kept, from(4));
    assert!(other.numbers == [(2, false)] && other.gone[0].kept_run == KeptRun::Passes);

    let kept = hunt(seeds(1), "", |run| found("panic", "a:1", run)).kept.to_string();
    let next = |run: &Run| Some(Sighting { text: "nil".into(), ..found("panic", "a:9", run)? });
    assert_eq!(hunt(seeds(1), &kept, next).gone[0].kept_run, KeptRun::FailsOtherwise);

    // Without seeds, only the kept runs show the worse finding.
    for count in [0, 1] {
        let kept = Kept::read(&kept).expect("it is ours");
        let (mut behind_worse, _) = play(seeds(count), kept, |order| {
            let both = ["gap", "panic"].iter().filter_map(|kind| found(kind, "a:1", &order.run));
            Outcome::new(both.collect(), Coverage::default())
        });
        assert_eq!(conclude(&mut behind_worse, &[], &[]).numbers, [(2, false), (1, true)]);
    }
}

#[test]
fn secret_seeds_have_the_faults_of_their_numbers() {
    let secret = Box::new(|number: u64| number.wrapping_mul(0x9E37_79B9_7F4A_7C15));
    let (all, mut played) = (Faults::default(), BTreeSet::new());
    play(Plan { secret: Some(secret), ..seeds(300) }, Kept::default(), |order| {
        assert_eq!(all.of_seed(order.run.seed), all.of_seed(played.len() as u64));
        assert!(order.run.seed < 1 << 53 && played.insert(order.run.seed));
        ended(None)
    });
    assert_eq!(played.range(300..).count(), 299);
}

#[test]
fn a_part_of_a_module_is_unwritten_only_if_it_had_its_chance_and_never_worked() {
    let (mut search, _) = play(seeds(2), Kept::default(), |order| {
        let mut unwritten = vec!["commands".to_owned(), "persistence".to_owned()];
        let written = unwritten.drain(..usize::from(order.run.seed == 0)).collect();
        Outcome::new(Vec::new(), Coverage { written, unwritten, ..Coverage::default() })
    });
    let scope = Scope::of_module(search.tally());
    let parts = [Part::Commands, Part::Persistence, Part::Snapshots];
    let conclusions = parts.map(|part| search.conclude(&scope, &[part], "").conclusion);
    assert_eq!(conclusions, [Conclusion::Clean, Conclusion::Incomplete, Conclusion::None]);
}

#[test]
fn damage_hides_an_unwritten_part_only_if_it_has_stopped_the_program_at_a_line() {
    for (at, expected) in [(None, &[Part::Persistence][..]), (Some("a:1"), &[])] {
        let (search, _) = play(seeds(2), Kept::default(), |Order { run, .. }| {
            let found = found("gap", "", run).map(|it| Sighting { at: at.map(Into::into), ..it });
            let unwritten = vec!["persistence".to_owned()];
            Outcome::new(found.into_iter().collect(), Coverage { unwritten, ..Coverage::default() })
        });
        assert_eq!(Scope::of_module(search.tally()).unwritten, expected);
    }
}

#[test]
fn hunts_go_on_with_new_seeds_and_add_up_on_the_same_code() {
    let on = |code: Option<&str>| Plan { continues: true, code: code.map(Into::into), ..seeds(40) };
    let rare = |run: &Run| found("gap", "a:1", run).filter(|_| [1, 2, 3, 4].contains(&run.seed));
    let kept = hunt(on(Some("a")), "", rare).kept.to_string();
    for (first, second, runs, strength) in [
        (Some("b"), Some("b"), 80, Strength::Fair),
        (Some("b"), Some("c"), 40, Strength::Weak),
        (None, None, 40, Strength::Weak),
    ] {
        let kept = hunt(on(first), &kept, |_| None).kept.to_string();
        let last = hunt(on(second), &kept, |run| {
            assert!(!(5..80).contains(&run.seed));
            None
        });
        assert_eq!((last.total_runs, last.gone[0].strength), (runs, strength));
    }
}

#[test]
fn a_finding_with_another_cause_keeps_its_number() {
    let trace = include_str!("../../../www/public/sample-hunt.jsonl");
    let hunt = |kept: &str| {
        let (mut search, _) =
            play(seeds(20), Kept::read(kept).unwrap_or_default(), |Order { run, .. }| {
                let found = found("conflict", "", run)
                    .filter(|_| run.seed == 0)
                    .map(|it| Sighting { at: None, ..it });
                Outcome::new(found.into_iter().collect(), Coverage::default())
            });
        search.explain(0, trace);
        conclude(&mut search, &[], &[])
    };
    let moved = hunt("").kept.to_string().replace("follower.go:", "follower.go:1");
    assert_eq!(hunt(&moved).numbers, [(1, true)]);
    assert_eq!(hunt(&moved.replace("Raft.AppendEntries", "Raft.Start")).numbers, [(1, true)]);

    // No kept run fails, so only the cause is left to tell.
    let cured = moved.replace(r#""seed": 0"#, r#""seed": 1"#);
    assert_eq!(hunt(&cured).numbers, [(1, true)]);
    assert_eq!(hunt(&cured.replace("Raft.AppendEntries", "Raft.Start")).numbers, [(2, false)]);
    assert_eq!(hunt(&cured.replace("causeKnown", "unknown")).numbers, [(2, false)]);

    let (mut clean, _) = play(seeds(400), Kept::read(&cured).expect("it is ours"), |_| ended(None));
    // Without the commit and the crash, the removed entry is only a deviation.
    let harmless = trace.lines().take_while(|line| !line.contains(r#""what":"crash""#));
    let harmless: Vec<_> = harmless.filter(|line| !line.contains(r#""e":"apply""#)).collect();
    let harmless = harmless.join("\n").replace(r#""commit":2"#, r#""commit":1"#);
    clean.explain_deviations(&harmless.replace(r#""applied":2"#, r#""applied":1"#));
    let gone = &conclude(&mut clean, &[], &[]).gone[0];
    assert!(gone.has_cause_left && gone.strength == Strength::None, "{cured}");
}
