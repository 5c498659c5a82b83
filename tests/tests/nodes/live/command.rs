//! `kvraft-lab replay` of a live run, and `test --scenario`.

use super::replay::by_hand;
use crate::command::{LAB, folder, node};
use std::fs;

const OURS: [&str; 3] = [LAB, "node", "--serve"];

#[test]
fn a_file_or_a_link_gives_the_trace_of_its_run() {
    let (folder, desk) = (folder("live"), by_hand());
    let utf16 =
        "\u{feff}".encode_utf16().chain(desk.live.file().encode_utf16().collect::<Vec<_>>());
    fs::write(folder.join("a.json"), utf16.flat_map(u16::to_le_bytes).collect::<Vec<_>>())
        .expect("it is ours");
    for given in ["a.json", &format!("#own-raft&{}", desk.live.link())] {
        let (code, printed) = node(&folder, &format!("replay {given} --wait 600"), &OURS);
        assert!(code == 0 && printed.contains("2300 ms  crash"), "{printed}");
        assert_eq!(
            fs::read_to_string(folder.join("kvraft-hunt/replay.jsonl")).expect("it was kept"),
            desk.run.text()
        );
    }
    fs::write(folder.join("b.json"), desk.live.file().replace("put x 1", "resume 0"))
        .expect("it is ours");
    let (code, printed) = node(&folder, "replay b.json --wait 600", &OURS);
    assert!(code == 2 && printed.contains("<- not done: S"), "{printed}");
}

#[test]
fn a_scenario_prints_its_captions_and_its_finding() {
    let program = [LAB, "node", "--serve", "--bug", "commit-old-terms", "--bug", "no-noop"];
    let (code, printed) = node(&folder("staged"), "test --wait 600 --scenario figure-8", &program);
    assert!(code == 1 && printed.contains("(b) Both are cut off."), "{printed}");
    assert!(printed.contains("[leader-completeness]"), "{printed}");
}

#[test]
fn a_wrong_step_is_told_and_is_the_finding_of_the_scenario_that_is_about_it() {
    let (folder, correct) = (folder("wrong-step"), include_str!("../../../programs/raft.mjs"));
    let stage = |(from, to): (&str, &str), options: &str| {
        assert!(correct.contains(from));
        fs::write(folder.join("raft.mjs"), correct.replace(from, to)).expect("it is ours");
        node(&folder, &format!("test --wait 600 --scenario {options}"), &["node", "raft.mjs"])
    };
    let goes_back = (
        "if (index <= this.commit) return {};",
        "if (index <= this.commit) return (this.commit = index), {};",
    );
    let (code, printed) = stage(goes_back, "late-snapshot");
    assert!(code == 1 && printed.contains("[commit-went-back]"), "{printed}");
    assert!(!printed.contains("what the paper says"), "{printed}");
    let follows_back = ("Math.max(this.commit, ", "Math.max(0, ");
    let (code, printed) = stage(follows_back, "lost-reply --seeds 0..2");
    assert!(code == 0 && printed.contains("[commit-went-back]"), "{printed}");
}

#[test]
fn scenarios_are_reached_with_pre_votes_and_without_batches() {
    let program = concat!(env!("CARGO_MANIFEST_DIR"), "/programs/raft.mjs");
    let program = ["node", program, "prevote", "single", "no-op", "lazy"];
    let (code, printed) =
        node(&folder("habits"), "test --wait 600 --scenario all --json", &program);
    assert!(printed.contains(r#""verdict":"clean","findings":0,"runs":5"#), "{printed}");
    assert_eq!(code, 0);
}
