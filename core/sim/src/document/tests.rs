use super::*;
use crate::scenario::{LinkError, Scenario};

const SCENARIO: &str =
    r#"{"format":1,"until":1000,"caption":{"en":"A link begins with #r= and can be long."}}"#;

/// A run that is long enough for mail to wrap it, and the bookmarks after it.
fn link() -> (String, &'static str) {
    let scenario = Scenario::from_json(SCENARIO).expect("it is one");
    (scenario.to_link(), "&at=1200&b=1200:first%20leader")
}

fn opened(text: &str) -> Document {
    recognize(text).unwrap_or_else(|error| panic!("{error}: {text}"))
}

#[test]
fn a_link_is_found_wherever_it_stands() {
    let (run, page) = link();
    assert!(run.len() > 80);
    let address = format!("https://example.org/lab/?lang=en#r={run}{page}");
    let wrapped: Vec<&str> = address
        .as_bytes()
        .chunks(76)
        .map(|line| std::str::from_utf8(line).expect("ASCII"))
        .collect();
    let escaped = address.replace('&', "&amp;");
    let texts = [
        address.clone(),
        format!("{run}{page}"),
        format!("#r={run}{page}"),
        format!("\u{feff}  {address}.\n"),
        format!("Look at {address}, please.\n\nBest wishes"),
        format!("<{address}>"),
        format!("[The run](<{address}>)"),
        format!("[The run]({address})"),
        format!("```\n{address}\n```"),
        wrapped.join("\n"),
        wrapped.join("\r\n> "),
        escaped.clone(),
        format!(
            "<script src=\"x.js\"></script>\n<kvraft-lab scenario=\"#r={run}{}\" view=\"log\">\n</kvraft-lab>",
            page.replace('&', "&amp;")
        ),
        format!("<iframe src=\"{escaped}\" title=\"A run\"></iframe>"),
    ];
    for text in texts {
        let Document::Link { run: found, page: behind } = opened(&text) else { panic!("{text}") };
        assert_eq!((&found, behind.as_str()), (&run, page), "{text}");
    }
    let plain = Document::Link { run: run.clone(), page: String::new() };
    assert_eq!(opened(&format!("https://example.org/#r={run}")), plain);
    for cut in ["#r=AbC", "#r=", "https://example.org/?scenario=figure-8#r="] {
        assert_eq!(recognize(cut), Err(Unknown::Link(LinkError::Damaged)), "{cut}");
    }
    assert_eq!(recognize("#r=AbC!").map_err(|error| error.code()), Err("link-bad-character"));
    let short = format!("https://example.org/#r={}", &run[..run.len() - 9]);
    assert_eq!(recognize(&short), Err(Unknown::Link(LinkError::Damaged)));
}

#[test]
fn an_address_names_a_scenario_of_the_page() {
    let figure = |at| Document::Address { scenario: "figure-8".to_owned(), at };
    assert_eq!(
        opened("https://example.org/lab/?lang=en&scenario=figure-8&at=9000"),
        figure(Some(9000))
    );
    assert_eq!(opened("[Figure 8](<https://example.org/lab/?scenario=figure-8>)"), figure(None));
    assert_eq!(
        opened("<kvraft-lab scenario=\"figure-8\" at=\"20\"></kvraft-lab>"),
        figure(Some(20))
    );
    assert_eq!(
        opened("https://example.org/?scenario=bugs/vote-twice&at=22#h=2000.338.8b917dd8"),
        Document::Address { scenario: "bugs/vote-twice".to_owned(), at: Some(22) }
    );
}

#[test]
fn what_begins_with_a_brace_is_a_scenario_or_a_history() {
    let scenario = Document::Scenario(SCENARIO.to_owned());
    for text in [
        SCENARIO.to_owned(),
        format!("\u{feff}{SCENARIO}\r\n"),
        format!("```json\n{SCENARIO}\n```\n"),
    ] {
        assert_eq!(opened(&text), scenario);
    }
    let put = r#"{"client":1,"call":0,"return":9,"op":"put","key":"x","value":"a","answer":"ok"}"#;
    let histories = [
        format!("{put}\n{put}"),
        format!("[{put}]"),
        r#"{"process":1,"type":"invoke","f":"read","value":null}"#.to_owned(),
        "{:process 1, :type :invoke, :f :read, :value nil}".to_owned(),
        "[{:process 1, :type :invoke, :f :read, :value nil}]".to_owned(),
        "1\t:invoke\t:write\t4".to_owned(),
        "$ lein run test\n\nINFO  jepsen.util - 1\t:invoke\t:write\t4".to_owned(),
        "<!DOCTYPE html>\n<script>\nconst data = {\"Partitions\":[{\"History\":[]}]}".to_owned(),
    ];
    for text in histories {
        assert_eq!(opened(&text), Document::History, "{text}");
    }
}

#[test]
fn what_nobody_knows_is_told_with_what_it_seems_to_be() {
    let refusal = |text: &str| recognize(text).expect_err("it is nothing known").to_string();
    assert_eq!(refusal(" \n"), "The file is empty.");
    let begins = |found: &str| {
        format!(
            "This is neither a scenario file nor a link, and no trace, log or history. A scenario file begins with a brace; this one begins with `{found}`."
        )
    };
    assert_eq!(refusal(&format!("// my first\n{SCENARIO}")), begins("//"));
    assert_eq!(refusal(&format!("[{SCENARIO}]")), begins("["));
    assert_eq!(refusal("figure-9"), begins("figure-9"));
    assert!(
        refusal(r#"{"tag":"trace","ts":0.000,"event":{"name":"InitState"}}"#)
            .starts_with("This trace")
    );
    let without_mark: String = SCENARIO.chars().flat_map(|c| [c, '\0']).collect();
    for binary in [&*without_mark, "PK\u{3}\u{4}\u{14}\0\0\0a.json{}", "\0asm\u{1}\0\0\0"] {
        assert_eq!(recognize(binary), Err(Unknown::NotText), "{binary:?}");
    }
    assert_eq!(recognize("\0\0\0\n--- FAIL: TestBasic (1.00s)\n"), Ok(Document::Evidence));
}

#[test]
fn typed_bars_are_a_history_and_other_drawings_are_not() {
    for text in ["C1: |-Wx1-| |-Wx2-|", "Example:\n  ├─Put(x,1)─┤", "[--Wx1--]", "|-Wx1---"]
    {
        assert_eq!(recognize(text), Ok(Document::History), "{text}");
    }
    for text in ["| a | b |\n|---|---|", "src\n|-- read-me.md\n├── a.rs", "usage: x [--all] [-v]"]
    {
        assert!(recognize(text).is_err(), "{text}");
    }
}

#[test]
fn no_word_makes_a_typed_history_a_log() {
    for key in ["leader", "term", "vote", "commit", "follower", "heartbeat", "CMIT", "S1", "任期"]
    {
        for call in ["Get(KEY)->a", "Get(KEY)->ErrWrongLeader", "Get(KEY)->ErrFoo", "Frob(KEY)"] {
            let text = format!("T1: |-{call}-|\nT2:   |-{call}-|").replace("KEY", key);
            assert_eq!(recognize(&text), Ok(Document::History), "{text}");
        }
    }
    for text in [
        "P1: W(leader)a\nP2:   R(leader)a",
        "1. The leader of term 2 crashes.\n2. S3 is elected.\nC1: |-Wx1-|",
        "C1: |-Put(x,\"panic: 1\")-|",
        "C1: |-Wx1-| # 12:00:01\nC2: |-Rx1-| # 12:00:02",
    ] {
        assert_eq!(recognize(text), Ok(Document::History), "{text}");
    }
    for line in [
        "S1 [--leader--] term 2",
        "S1 [-vote(2)-]",
        "12:00:01 S1 |-read-| term 2",
        "S1 |-- vote --|",
    ] {
        assert_eq!(recognize(&format!("{line}\n{line}")), Ok(Document::Evidence), "{line}");
    }
    assert_eq!(recognize("C1: |-Wx1-|\n--- FAIL: TestA (1.00s)"), Ok(Document::Evidence));
}
