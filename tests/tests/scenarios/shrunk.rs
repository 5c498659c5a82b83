//! The narration of a shrunk run.

use kvraft_core::scenario::{Scenario, Texts};
use kvraft_core::session::Session;
use kvraft_sim::shrink::Shrinker;
use std::collections::BTreeSet;
use std::sync::Arc;

/// Each form of each action, in an order in which all are possible. `m*` is a message on its way.
const LINES: &str = "put x 1; c2 get x @3; get x via index; get x via lease; get x via version; \
    append x 2; cas x 1 2; put x 2 at 1; delete x; c1 again @3; c1 again; heartbeat 1; \
    hold m*; release m*; copy m*; drop m*; deliver m*; compact 1; compact auto; sessions 1 0; \
    sessions 1 5; request 1 101 7; request 1 102 7 open; option 3 pre_vote on; option 3 batch_max 8; \
    members 1 2 3 4; transfer 2; crash 5; restart 5; crash 5 after 0; crash 4 after 1; \
    crash 3 after 400; pause 3; resume 3; timeout 3; clock 3 50; partition 1 2 | 3 4 5; \
    bridge 1 2 3 | 3 4 5; oneway 1 2 > 3; isolate 3; cut 1 c2; mend 1 c2; heal; delay 5 30; \
    delay 5 900 tail; delay 9 9 on 1 2; loss 0.5; loss 0; duplicate 5; reorder 10; late 10; \
    order fifo; order any; bandwidth 100; bandwidth unlimited; disk 1 20; disk 1 20 on 3; lie 3 on; \
    lie 3 off; disorder 3 on; disorder 3 off; full 3 on; full 3 off; c1 work 5 50; all rest; \
    c1 detach 3; all attach 3; c1 patience 500; all patience forever; c1 retry 100; wipe 5; calm";

/// A run with these actions at one moment, which fails afterwards.
fn with_every_action() -> Scenario {
    let file = r#"{"format": 1, "clients": 2, "bugs": ["vote-twice"],
        "steps": [{"at": 0, "do": "timeout 1"}]}"#;
    let mut session = Session::play(Arc::new(Scenario::from_json(file).expect("it is valid")));
    session.advance(500, u64::MAX);
    let mut messages = Vec::new();
    for line in LINES.split("; ") {
        if line.starts_with("hold") {
            messages = session.world().messages().map(|it| it.id).collect();
        } else if line.starts_with("deliver") {
            messages.pop();
        }
        let line = line.replace("m*", &messages.last().map_or(String::new(), ToString::to_string));
        session.run_line(&line).unwrap_or_else(|error| panic!("{line}: {error}"));
    }
    for _ in 0..20 {
        session.advance(400, u64::MAX);
        for line in ["timeout 1", "timeout 2", "timeout 3"] {
            _ = session.run_line(line);
        }
    }
    session.export()
}

fn is_chinese(text: &str) -> bool {
    text.ends_with('。') && text.chars().any(|c| ('一'..='鿿').contains(&c))
}

#[test]
fn every_action_has_its_own_sentence_in_both_languages() {
    let story = Shrinker::new(&with_every_action()).expect("a server votes twice").story();
    let steps: Vec<_> = story.steps.iter().filter(|step| !step.lines.is_empty()).collect();
    assert!(LINES.split("; ").count() < steps.len(), "it fails after the last action");
    for step in &steps {
        let (line, english, chinese) = (&step.lines[0], &step.say["en"], &step.say["zh-CN"]);
        assert!(english.ends_with('.') && !english.ends_with(&format!(": {line}.")), "{english}");
        assert!(is_chinese(chinese) && !chinese.contains(line), "{chinese}");
    }
    let lines: BTreeSet<_> = steps.iter().map(|step| &step.lines).collect();
    for language in ["en", "zh-CN"] {
        let sentences: BTreeSet<_> = steps.iter().map(|step| &step.say[language]).collect();
        assert_eq!(sentences.len(), lines.len(), "{language}");
    }
}

#[test]
fn a_shrunk_run_has_no_words_about_the_run_that_it_came_from() {
    let file = include_str!("../../../core/cli/gallery/scenarios/bugs/vote-twice.json");
    let large = Scenario::from_json(file).expect("it is valid");
    assert!(!large.caption.is_empty() && !large.source.is_empty());
    let story = Shrinker::new(&large).expect("it fails").story();
    assert_eq!((&story.caption, &*story.source), (&Texts::new(), ""));
    let last = &story.steps.last().expect("it has the violation").say;
    assert!(is_chinese(&last["zh-CN"]) && !last["zh-CN"].contains(&last["en"]), "{last:?}");
}
