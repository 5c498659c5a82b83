//! The field `show` of a step.

use kvraft_core::scenario::Scenario;
use kvraft_core::session::Session;
use serde_json::{Value, json};

fn with_steps(steps: &Value) -> Result<Scenario, String> {
    let file = json!({ "format": 1, "servers": 3, "clients": 1, "steps": steps, "until": 100 });
    Scenario::from_json(&file.to_string()).map_err(|error| error.to_string())
}

#[test]
fn a_picture_stays_with_its_caption_in_files_links_and_exports() {
    let show = json!({ "panel": "terms", "labels": [{ "on": "S2:1-3", "say": "here" }] });
    let first = json!({ "at": 5, "say": "One.", "show": show });
    let scenario =
        with_steps(&json!([first, { "do": "timeout 1", "say": "Two." }])).expect("valid");
    assert_eq!(scenario.steps[0].say.len(), 1);
    let mut session = Session::play(scenario.clone().into());
    session.advance(100, u64::MAX);
    let linked = Scenario::from_link(&scenario.to_link()).expect("it is a link");
    for steps in [scenario, linked, session.export()].map(|it| it.to_json()["steps"].clone()) {
        assert_eq!((&steps[0]["show"], &steps[0]["say"]), (&show, &json!({ "en": "One." })));
        assert_eq!(steps[1]["say"], json!({ "en": "Two." }));
    }
}

#[test]
fn a_wrong_picture_is_refused_with_its_place() {
    for name in ["C1:1", "S1:0", "S1:3-2", "S1:", "leader"] {
        let error = with_steps(&json!([{ "say": "x", "show": { "subject": [name] } }]));
        assert!(error.is_err_and(|it| it.contains("steps[0].show.subject[0]")), "{name}");
    }
    let error = with_steps(&json!([{ "say": "x", "show": { "panel": "servers" } }]));
    assert!(error.is_err_and(|it| it.contains("`server`")));
    assert!(with_steps(&json!([{ "show": {} }])).is_err_and(|it| it.contains("needs `say`")));
}

#[test]
fn a_label_on_something_that_does_not_exist_is_only_reported() {
    let labels =
        ["S3", "S4", "C1", "C2", "S1:1", "S1:1-2"].map(|on| json!({ "on": on, "say": "here" }));
    let steps = json!([
        { "do": "timeout 1", "say": "Too early.", "show": { "subject": "S1:1" } },
        { "at": 90, "say": "S1 leads.", "show": { "labels": labels } },
    ]);
    let mut session = Session::play(with_steps(&steps).expect("it opens").into());
    session.advance(100, u64::MAX);
    let missing = [(0, "S1:1"), (1, "S4"), (1, "C2"), (1, "S1:1-2")];
    assert_eq!(session.missing_things(), missing.map(|(step, name)| (step, name.to_owned())));
}
