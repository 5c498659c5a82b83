use super::label;
use crate::check::linearizability::{Budget, Judgement, MissingKey, Outcome};
use crate::history::{LineError, Parsed, Reader};
use crate::premises::FirstValue;
use kvraft_engine::rng::Rng;

fn parsed(text: &str) -> Result<Parsed, LineError> {
    let mut reader = Reader::default();
    reader.text(text)?;
    reader.parsed()
}

fn is_linearizable(text: &str) -> bool {
    let parsed = parsed(text).unwrap_or_else(|error| panic!("{text}\n{error}"));
    let decision = parsed.decide(&mut Budget::new(100_000), MissingKey::AsShown);
    match decision.judged.judgement {
        Judgement::Linearizable(_) => true,
        Judgement::Illegal(_) => decision.doubt.is_some(),
        Judgement::Unknown { .. } => panic!("{text}"),
    }
}

#[test]
fn names_labels_and_columns_are_kept() {
    let parsed = parsed("  C1: |-Wx1-| |-W(x, 2)---\n  客户： |-Rx?-|\n |-Rx1-|").expect("valid");
    let bars = parsed.bars().iter().zip(&parsed.history.calls);
    let found: Vec<_> =
        bars.map(|(bar, it)| (&*bar.client, &*bar.label, it.call, it.returned)).collect();
    let expected = [
        ("C1", "Wx1", 7, Some(13)),
        ("C1", "W(x, 2)", 15, None),
        ("客户", "Rx?", 10, Some(16)),
        ("", "Rx1", 2, Some(8)),
    ];
    assert_eq!(found, expected);
    assert_eq!(parsed.history.lines, [1, 1, 2, 3]);
    assert_eq!(parsed.history.calls[1].outcome, Outcome::Unknown);
}

#[test]
fn each_notation_means_the_same() {
    let meaning = |label: &str| {
        let operation = label::operation(label).unwrap_or_else(|_| panic!("{label}"));
        (operation.command, operation.outcome)
    };
    for labels in [
        "Wx1|W(x,1)|w(x)1|W(x=1)|Wx=1|Wx(1)|Wx←1|Put(\"x\", \"1\")|put(x,1) -> OK|Wx1 ok|write x 1|\
         x.write(1)|write(1)|W1|写（x，1）|W(x:=1)|W x<-1",
        "Rx2|R(x)=2|Rx:2|R(x)2|R(x,2)|Get(x)->2|Rx->2|get(x) → '2'|x.read(2)|read() => 2|R(2)|\
         Get(x) returns 2|读x=2",
        "Rx?|Rx|R(x)|Get(x)->?|R(x=?)|R(x)???|read()",
        "Rxnil|R(x)=⊥|Get(x)->\"\"|Get(x)->ErrNoKey",
        "Axa|Append(x,a)|A(x,\"a\")",
        "Wk1=-5|W(k1,-5)",
        "CAS(x,0,1)->ok|cas(0,1)=true",
    ] {
        let first = labels.split('|').next().map(meaning);
        for label in labels.split('|') {
            assert_eq!(Some(meaning(label)), first, "{label}");
        }
    }
}

#[test]
fn the_checker_gives_the_verdict() {
    for (text, expected) in [
        ("C1: |-Wx1-| |-Wx2-|\nC2:   |---Rx2---|\nC3:     |-Rx1-|", true),
        ("|-Wx1-| |----Wx2----|\n  |---Rx2---|\n              |-Rx1-|", false),
        (
            "Example 1:\r\n```\r\n├─Wx1─┤ ├─Wx2─┤\r\n\r\n                ├─Rx1─┤\r\n```\r\nWhy?",
            false,
        ),
        ("[--Wx1--]\n     [--Rx1--] (sent twice)\ntime ------>", true),
        ("C1: |-Wx1---\nC2:           |-Rx0-| |-Rx1-|\nC3:", true),
        ("C1: |-Wx1--->\nC2:           |-Rx1-| |-Rx0-|", false),
        ("|-Axa-| |-Axb-| |-Get(x)-| -> ba", false),
        ("|-Wx1-| |-Rx?-|", true),
        ("C1:\t|-Wx1-|\nC2:\t\t\t\t|-Rx0-|", false),
        // Letters as the values of the only key.
        ("|-Ax-|\n |-Ay-| |-Ryx-|", true),
        ("                |-Ryx-|\n|-Ax-| |-Ay-|", false),
        ("|-Aa-| |-Ra-| |-Ab-| |-Rab-| |-R(ab)-| |-R?-|", true),
        ("|-W(a)-| |-W(b)-| |-R(a)-|", false),
        // Bars that touch.
        ("|-Wx1-|\n      |-Rx0-|", true),
        ("|-Wx1-|\n       |-Rx0-|", false),
        ("|-Wx1-|-Rx0-|", false),
        // First values.
        ("|-Rx0-| |-Rynil-| |-Wx1-|", true),
        ("|-Rx0-| |-Wx0-|", true),
        ("|-Ax0-| |-Rx0-|", true),
        ("|-CAS(x,0,1)->ok-| |-Rx1-|", true),
        ("|-Rx7-| |-Wx1-|", true),
        ("Initially x = 5, y = 1.\n|-Rx5-| |-Ry1-|", true),
        ("x=5\n|-Rx0-|", false),
        ("|-Rx1-| |-Wx1-|", false),
        ("|-Wx1-| |-Rxnil-|", false),
    ] {
        assert_eq!(is_linearizable(text), expected, "{text}");
    }
}

#[test]
fn what_is_ambiguous_is_refused_at_its_line() {
    for (text, line, expected) in [
        ("|-Wx1-|\n|-Wx?-|", 2, "an operation such as"),
        ("|-Wait-|", 1, "an operation such as"),
        ("|-Wx-1-|", 1, "an operation such as"),
        ("|-W1(x)-|", 1, "an operation such as"),
        ("|-Rx1-Rx2-|", 1, "an operation such as"),
        ("|-Rx1 Rx2-|", 1, "an operation such as"),
        ("|-Rx1 (old)-|", 1, "an operation such as"),
        ("|-Put(x,1,0)-|", 1, "an operation such as"),
        ("|-Put(x,1)->ErrMaybe---", 1, "`-|` at the end"),
        ("|-CAS(x,0,1)-|", 1, "an operation such as"),
        ("|-Get(x)-| (returns 1)", 1, "an operation such as"),
        ("|-Wx1-|\n|-Rx1---", 2, "`-|` at the end"),
        ("|-Wx1--- |-Wx2-|", 1, "`-|` at the end"),
        ("C1: |-Wx1-|; C2: |-Rx1-|", 1, "bars such as"),
        ("C1: |-Wx1-|\nC2: Rx1", 2, "bars such as"),
        ("-Wx1-|\n|-Rx1-|", 1, "bars such as"),
        ("-Wx1-| |-Wx2-|", 1, "bars such as"),
        ("C1: -Wx1-| |-Wx2-|", 1, "bars such as"),
        ("|-Wx1-|\n  |Rx1|", 2, "bars such as"),
        ("&nbsp;|-Wx1-|", 1, "bars such as"),
        ("C1: |-Wx1-|\nC1: |-Rx1-|", 2, "one history"),
        ("|-Wx1-|\nexample 2:\n|-Rx1-|", 3, "one history"),
        ("|-Wx1-|\n|-Rx1-|\n\n|-Wx1-|", 4, "one history"),
        ("```\n|-Wx1-|\n```\nor\n```\n|-Rx1-|\n```", 6, "one history"),
        ("|-Wx1-|\n\t|-Rx0-|", 2, "spaces in place of tabs"),
        ("|-Wx1-|\n|-RX1-|", 2, "one spelling"),
        ("|-Wx1-| (timed out)", 1, "an open bar"),
        ("A: |-Wx1-|\nB: Rx1", 2, "bars such as"),
        ("|-W(a)-|\n|-R(x)=a-|", 2, "a key in every bar"),
        ("|-Wx1-|\n|-Reply-|", 2, "a key in every bar"),
        ("|-Add-|", 1, "an operation such as"),
    ] {
        let error = parsed(text).expect_err(text);
        assert!(error.line == line && error.to_string().contains(expected), "{text}\n{error}");
    }
}

fn unused(text: &str) -> Vec<(u64, String)> {
    let unused = parsed(text).expect(text).premises().unused.clone();
    unused.into_iter().map(|it| (it.line, it.text)).collect()
}

#[test]
fn first_values_hold_across_other_text_and_are_part_of_the_premises() {
    let first = |text| {
        let values = parsed(text).expect(text).premises().first_values.clone();
        let named = |it: FirstValue| format!("{} {:?} {}", it.key, it.value, it.is_stated);
        values.into_iter().map(named).collect::<Vec<_>>().join(", ")
    };
    let text = "initially x = 1\ny = 2\nIs this linearizable?\n|-Rx1-| |-Ry2-| |-Wz1-|";
    assert_eq!(first(text), r#"x Some("1") true, y Some("2") true, z None false"#);
    assert_eq!(unused(text), [(3, "Is this linearizable?".to_owned())]);
    assert_eq!(first("|-Rx0-|\n        |-Wx0-|"), r#"x Some("0") false"#);
    assert_eq!(unused("x = 1\nx = 2, n = 3\n|-Rx2-|"), [(1, "x = 1".into()), (2, "n = 3".into())]);
}

#[test]
fn letters_that_were_divided_are_part_of_the_premises() {
    let divided = |text| parsed(text).expect(text).premises().divided_label.clone();
    let found = divided("|--Axy--| |--Axz--| |--Rxyxz--|").expect("Axy has two readings");
    assert_eq!((&*found.label, &*found.key, &*found.value), ("Axy", "x", "y"));
    for text in ["|-Wx1-| |-Rxnil-|", "|-Ax-| |-Ay-| |-Rxy-|", "|-A(x,a)-|", "|-append(a)-|"] {
        assert_eq!(divided(text), None, "{text}");
    }
}

#[test]
fn a_further_word_or_line_is_used_named_or_refused() {
    let text = "initially x = 1\nC1: |-Wx2-| |-Rx2-|\n```\nC2:";
    let facts = |text: &str| parsed(text).ok();
    for text in [text, "```\n|-Wx1-|\n   |-Rx?-|\n```", "|-Ax-| |-Ay---"] {
        let said = |it: Parsed| {
            let calls: Vec<_> = it.history.calls.iter().map(|it| it.command.clone()).collect();
            (
                calls,
                it.bars().to_vec(),
                it.premises().first_values.clone(),
                it.premises().unused.len(),
            )
        };
        let before = facts(text).map(said).expect("it is valid");
        let words = [" banana ", " (slow) ", " # old ", " 很慢 "].map(|it| (it, &[' ', '\n'][..]));
        let lines = ["\nx is initially 7\n", "\n# y = 7\n", "\nx = 7\n", "\n1 2 3\n"];
        for (added, signs) in words.into_iter().chain(lines.map(|it| (it, &['\n'][..]))) {
            for at in text.match_indices(signs).map(|(at, _)| at).chain([0, text.len()]) {
                let text = [&text[..at], added, &text[at..]].concat();
                assert!(facts(&text).map(said).as_ref() != Some(&before), "{added:?} in\n{text}");
            }
        }
    }
}

#[test]
fn a_read_has_all_its_replies_or_says_that_the_list_is_cut() {
    let replies = |keys: &str| {
        let appends: String =
            keys.chars().flat_map(|it| ['|', '-', 'A', it, '-', '|', '\n']).collect();
        let (_, replies) = parsed(&(appends + "|-R?-|")).expect("valid").asked_reads().remove(0);
        (replies.answers.len(), replies.is_cut)
    };
    assert_eq!(
        [replies("xyz"), replies("wxyz"), replies("vwxyz")],
        [(16, false), (65, false), (100, true)]
    );
    let many = parsed(&"|-Rx?-| ".repeat(11)).expect("valid").asked_reads();
    assert_eq!([many[9].1.is_cut, many[10].1.is_cut], [false, true]);
}

#[test]
fn a_drawing_before_another_format_is_skipped() {
    let parsed = parsed("|--setup--|\n0 :invoke :write 1\n0 :ok :write 1").expect("valid");
    assert_eq!((parsed.history.calls.len(), parsed.bars().len()), (1, 0));
}

#[test]
fn no_damaged_text_causes_a_panic() {
    let text = "客户1：|-Wx1-|\t├─Get(\"x\")→2─┤ (a)\nC2: \\|-x.write(-1)-\\| -> ok [-Rk1:?--…";
    let mut rng = Rng::new(1);
    for _ in 0..5000 {
        let mut signs: Vec<char> = text.chars().collect();
        let positions: Vec<usize> = (0..signs.len()).collect();
        let mut position = || *rng.pick(&positions).expect("a text");
        for _ in 0..3 {
            signs.swap(position(), position());
        }
        let _ = parsed(&signs.into_iter().collect::<String>());
    }
}

#[test]
fn too_many_bars_are_refused_with_the_limit() {
    let error = crate::history::parse(&format!("C1: {}", "|-Wx1-| ".repeat(1001))).map(|_| ());
    let words = error.expect_err("it is one bar too many").to_string();
    assert_eq!(words, "line 1: the history is too long; the limit is 1000 bars");
}
