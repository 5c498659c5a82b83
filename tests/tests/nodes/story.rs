//! What all hunts share: lists of faults, and the findings and steps of a trace as the tap writes it.

use kvraft_debugger::hunt::{Class, Fault, Faults, Verdict};

fn names(list: &str) -> String {
    let faults: Faults = list.parse().expect("they exist");
    assert_eq!(faults.to_string().parse(), Ok(faults));
    faults.iter().map(Fault::name).collect::<Vec<_>>().join(" ")
}

#[test]
fn a_list_has_kinds_and_classes_and_takes_some_away() {
    assert_eq!(names("late, loss,duplicate"), "loss late-request duplicate");
    assert_eq!(names("schedule,-pause"), "slow-reader stall crash-at-write");
    assert_eq!(names("-network,-schedule"), "late-request");
    assert_eq!(names("-all"), "");
    assert_eq!(names("all,duplicate").split(' ').count(), Fault::ALL.len());
    for wrong in ["", "loss,", "los", "-los"] {
        let text = wrong.parse::<Faults>().expect_err("it is wrong").sentence.to_string();
        assert!(text.contains("expected one of: loss, delay,") && text.ends_with("late, all."));
    }
}

const TRACE: &str = r#"{"e":"run","version":1,"test":"Hunt","servers":3,"first":0,"unit":"us"}
{"t":1000,"e":"say","step":"leader","s":0,"term":1}
{"t":2000,"e":"decision","n":1,"what":"command","s":0,"command":"7","index":1}
{"t":3000,"e":"decision","n":2,"what":"command","s":0,"command":"8","index":2}
{"t":3500,"e":"decision","n":7,"what":"command","s":1,"command":"9"}
{"t":3500,"e":"decision","n":7,"what":"command","s":1,"command":"10"}
{"t":4000,"e":"decision","n":3,"what":"partition","side":[0,2]}
{"t":5000,"e":"decision","n":4,"what":"late-response","s":0,"to":1,"rpc":"Raft.AppendEntries","reply":true,"ms":900}
{"t":6000,"e":"say","finding":"two-leaders","damage":false,"text":"Two lead."}
{"t":7000,"e":"decision","n":5,"what":"pause","s":1,"text":"S1 rests somewhere."}
{"t":1204000,"e":"say","ends":3}
{"t":1300000,"e":"stall","why":"panic","s":1,"at":"raft.go:9","text":"panic: oh"}
{"t":1400000,"e":"say","ends":4}
{"t":1500000,"e":"decision","n":6,"what":"late-request","s":0,"to":1,"rpc":"vote","ms":90}"#;

#[test]
fn damage_comes_first_and_each_finding_has_the_class_of_the_faults_before_it() {
    let findings = Verdict::read(TRACE).expect("it is a trace").findings;
    let told =
        findings.iter().map(|one| (&*one.kind, one.is_damage, one.class, one.decisions.len()));
    assert_eq!(
        told.collect::<Vec<_>>(),
        [("panic", true, Class::Schedule, 6), ("two-leaders", false, Class::Network, 5)]
    );
}

#[test]
fn a_story_joins_commands_tells_ends_and_falls_back_to_the_text() {
    let story = Verdict::read(TRACE).expect("it is a trace").findings[0].story(TRACE);
    assert_eq!(
        story.iter().map(|step| step.statement.sentence.to_string()).collect::<Vec<_>>(),
        [
            "S0 becomes leader of term 1.",
            "S0 accepts 2 commands, the last at index 2.",
            "S1 is offered 2 commands.",
            "A partition separates S0, S2 from the others until 1.204 s.",
            "The response of S1 to the AppendEntries of S0 is delayed by 900 ms.",
            "S1 rests somewhere.",
        ]
    );
}
