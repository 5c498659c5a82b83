//! Questions as people ask them.

use crate::{typed, verdict};
use kvraft_sim::logs::{Arising, Logs, Moment, STEPS};

pub const FIGURE_7: &str =
    "leader 1 1 1 4 4 5 5 6 6 6; (a) 1 1 1 4 4 5 5 6 6; (b) 1 1 1 4; (c) 1 1 1 4 4 5 5 6 6 6 6;
    (d) 1 1 1 4 4 5 5 6 6 6 7 7; (e) 1 1 1 4 4 4 4; (f) 1 1 1 2 2 2 3 3 3 3 3";

#[test]
fn each_no_has_its_reason() {
    for (logs, expected) in [
        (FIGURE_7, "yes"),
        ("1 2 4; 1 2; 1 2; 1; 1 3", "yes"),
        ("1 3 2; 1; 1", "terms-decrease"),
        ("1 3 3; 1 2 3; 1", "log-matching"),
        ("1 2; 1 1 2; 1", "two-beginnings"),
        ("S1: 1 leader term 2; S2: 1 leader term 2; S3: 1", "two-leaders"),
        ("1 1 1; 1 1 2 2 2; 1 1 3", "no-winner"),
        ("1; 2; 3", "no-first-winner"),
        ("4 5 5; 4 6 6 6", "no-winner"),
        ("4 5 5; 4 6 6 6; 4", "yes"),
        ("1 2; 1 2; 1 3", "yes"),
        ("S1: 1 2 term 3; S2: 1 2 term 3; S3: 1 3 term 3", "terms"),
        ("S1: 1 leader term 3; S2: 1 term 1; S3: 1 term 1", "leader"),
        ("S1: 1 2 commit 2; S2: 1 2; S3: 1 2; S4: 1; S5: 1 3", "commit"),
        ("S1: 1 1 leader term 1 commit 1; S2: 1 1 term 1 commit 2; S3: 1 1 term 1", "commits"),
        ("S1: 1 1 leader term 1 commit 2; S2: 1 1 term 1 commit 1; S3: 1 1 term 1", "yes"),
        // A later leader may have committed entry 2, and S1 may not know of that leader yet.
        ("S1: 1 1 leader commit 1; S2: 1 1 2 commit 2; S3: 1 1 2", "yes"),
        // Only S1 can have committed entry 2, and it would have committed entry 3 with it.
        ("1 2 4 leader term 4 commit 2; 1 2 4; 1 2 4; 1; 1 3", "commit"),
        // S1 can have learnt of entry 2 only in a term after its own.
        ("1 2 leader commit 2; 1 2 4; 1 2 4; 1 2 4; 1 3", "commit"),
        // Entry 2 was committed only in term 4, which S4 has not reached.
        ("1 2 4 commit 3; 1 2 4; 1 2 4; 1 2 term 2 commit 2; 1 3", "commit"),
        ("S1: 1(x=3); S2: 1(x = 3); S3: 1(x←3)", "yes"),
        ("S1: 1(Put x 3); S2: 1(Put  x 3); S3: 1", "yes"),
        ("S1: 1(x=3); S2: 1(x←4)", "two-commands"),
        (r#"{"S1": [1, 2], "S2": [1], "S3": [1]}"#, "yes"),
        (
            r#"{ "format": 1, "servers": 2, "logs": { "S1": [{ "term": 1, "key": "x", "value": "1" }], "S2": [{ "term": 1, "key": "x", "value": "2" }] } }"#,
            "two-commands",
        ),
    ] {
        assert_eq!(verdict(&typed(logs)), expected, "{logs}");
    }
}

#[test]
fn a_reason_has_the_indexes_and_names_of_the_question() {
    for (text, expected) in [
        ("10 11 12 13 14\nS1: 1 1 1\nS2: 1 1 2 2 2\nS3: 1 1 3", "ended with entry 11 of term 1."),
        ("S0: 1 1 commit 2; S1: 1; S2: 1", "but S0 cannot know"),
        ("(a) 1 3 3; (b) 1 2 3; (c) 1", "(a) and (b) both have"),
        ("A: 1; B: 2 1", "The terms of B decrease"),
    ] {
        let logs = typed(text);
        let Arising::No(reason) = logs.can_arise(STEPS) else { panic!("{text} is possible") };
        let sentence = reason.sentence(&logs).1.to_string();
        assert!(sentence.contains(expected), "{sentence}");
    }
}

#[test]
fn a_search_without_steps_left_does_not_say_no() {
    let logs = typed("1 1 1; 1 1 2 2 2; 1 1 3");
    let answers: Vec<_> = (0..300).map(|steps| logs.can_arise(steps * 50)).collect();
    assert_eq!(answers[0], Arising::Unknown);
    let possible = typed(FIGURE_7);
    assert!((0..300).all(|steps| !matches!(possible.can_arise(steps * 50), Arising::No(_))));
    assert!(answers.iter().all(|answer| !matches!(answer, Arising::Yes(_))));
    let wide = Logs::of_terms((1..=31).map(|term| vec![1, term + 1]));
    assert!(!matches!(wide.can_arise(STEPS), Arising::Yes(_)));
}

#[test]
fn logs_with_very_many_terms_get_an_answer() {
    let logs = Logs::of_terms([(1..=1500).collect(), Vec::new(), Vec::new()]);
    assert_eq!(logs.can_arise(STEPS), Arising::Unknown);
    let fates = Moment::of_logs(&logs).fates(STEPS).expect("they obey Log Matching");
    assert!(fates.len() == 1500 && fates.iter().all(|it| it.fate.word() == "unknown"));
}

#[test]
fn a_safe_entry_without_a_majority_does_not_count_as_committed() {
    assert_eq!(Moment::of_logs(&typed("1 2; 1 2; 1; 1")).safe_entries(), [1]);
    assert_eq!(Moment::of_logs(&typed("5 6 7; 5 8; 5 8")).safe_entries(), [5, 8]);
}

#[test]
fn a_default_term_proves_no_fate() {
    for (without_terms, with_terms) in [
        (
            "S1: 2 4 leader; S2: leader; S3: 2",
            "S1: 2 4 leader term 4; S2: leader term 3; S3: 2 term 4",
        ),
        ("3; 1; 3 leader; 1 leader; 3", "3; 1; 3 leader term 3; 1 leader term 4; 3"),
    ] {
        let fates = |text| Moment::of_logs(&typed(text)).fates(STEPS).expect("they are a tree");
        assert_eq!(verdict(&typed(with_terms)), "yes");
        for (guessed, known) in fates(without_terms).iter().zip(fates(with_terms)) {
            let word = guessed.fate.word();
            let is_claim = ["safe", "lost"].contains(&word);
            assert!(!is_claim || word == known.fate.word(), "{without_terms}: {guessed:?}");
        }
    }
}

#[test]
fn the_fates_of_figure_7_and_figure_8() {
    let fates = |logs: &str| -> String {
        let all = Moment::of_logs(&typed(logs)).fates(STEPS).expect("they obey Log Matching");
        let lines: Vec<_> = all
            .iter()
            .map(|it| format!("{}-{}/{} {}", it.first, it.last, it.term, it.fate.word()))
            .collect();
        lines.join(", ")
    };
    assert_eq!(fates("5 6 7; 5 8; 5 8"), "1-1/5 safe, 2-2/6 lost, 2-2/8 safe, 3-3/7 lost");
    assert_eq!(fates("1 2 4; 1 2; 1 2; 1; 1 3"), "1-1/1 safe, 2-2/2 open, 2-2/3 open, 3-3/4 open");
    assert_eq!(
        fates("1 2 4; 1 2 4; 1 2 4; 1; 1 3"),
        "1-1/1 safe, 2-2/2 safe, 2-2/3 lost, 3-3/4 safe"
    );
    let figure_7 = "1-3/1 safe, 4-6/2 lost, 4-4/4 safe, 5-5/4 safe, 6-7/4 lost, 6-7/5 safe, 7-11/3 lost, 8-9/6 safe, \
        10-10/6 open, 11-11/6 open, 11-12/7 open";
    assert_eq!(fates(FIGURE_7), figure_7);
    assert_eq!(typed(FIGURE_7).electable(), [1, 2, 4, 5]);
}

/// Any work that grows with the square of the terms would take minutes, or all memory.
#[test]
fn very_many_terms_get_an_answer() {
    let same = Logs::of_terms([0, 0, 0].map(|_| (1..=200_000).collect()));
    let apart = Logs::of_terms([1, 2, 3].map(|first| (first..=200_000).step_by(3).collect()));
    for logs in [same, apart] {
        assert_eq!(verdict(&logs), "unknown");
        assert_eq!(Moment::of_logs(&logs).fates(STEPS).map(|fates| fates.len()), Some(200_000));
    }
}
