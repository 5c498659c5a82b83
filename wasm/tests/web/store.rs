//! The store in a browser: `Server`s that JavaScript drives.

use js_sys::{JSON, Object, Reflect};
use kvraft_sim::check::linearizability::{Verdict, check_calls};
use kvraft_sim::history;
use kvraft_wasm::manual::{Clerk, Durable, Server};
use tsify::Ts;
use wasm_bindgen::prelude::*;
use wasm_bindgen_test::wasm_bindgen_test;

#[wasm_bindgen(module = "/tests/web/by-hand.js")]
extern "C" {
    #[wasm_bindgen(js_name = failuresByHand)]
    fn failures_by_hand(classes: &Object, released_state: &str) -> Vec<String>;
}

#[wasm_bindgen(module = "/tests/web/random-run.js")]
extern "C" {
    #[wasm_bindgen(js_name = randomRun, catch)]
    fn random_run(classes: &Object, seed: u32, mistake: &str) -> Result<String, JsValue>;

    #[wasm_bindgen(js_name = rareEvents)]
    fn rare_events() -> Vec<String>;
}

/// The classes as a JavaScript program imports them.
fn classes() -> Object {
    let json = |text| JSON::parse(text).expect("it is JSON");
    let server = Server::new(&Ts::new_unchecked(json(r#"{"id":1,"servers":[1]}"#)));
    let clerk = Clerk::new(&Ts::new_unchecked(json(r#"{"servers":[1]}"#)));
    let durable = Durable::new(&JsValue::UNDEFINED);
    let instances = [
        ("Server", server.map(JsValue::from)),
        ("Clerk", clerk.map(JsValue::from)),
        ("Durable", durable.map(JsValue::from)),
    ];
    let classes = Object::new();
    for (name, instance) in instances {
        let instance: Object = instance.expect("the options are right").unchecked_into();
        Reflect::set(&classes, &name.into(), &instance.constructor()).expect("it is an object");
    }
    classes
}

/// The verdict on the history of a random run, in which the driver makes this mistake.
fn verdict(seed: u32, mistake: &str) -> Verdict {
    let lines = random_run(&classes(), seed, mistake);
    let lines = lines.unwrap_or_else(|error| panic!("seed {seed}: {error:?}"));
    check_calls(&history::parse(&lines).expect("it is a history").calls, 10_000_000)
}

#[wasm_bindgen_test]
fn servers_and_clerks_work_by_hand_and_refuse_wrong_arguments() {
    let failures = failures_by_hand(&classes(), include_str!("durable-0.1.4.json"));
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[wasm_bindgen_test]
fn histories_under_random_faults_are_linearizable() {
    for seed in 1..=30 {
        assert_eq!(verdict(seed, ""), Verdict::Linearizable, "seed {seed}");
    }
    assert_eq!(rare_events(), [""; 0], "the runs test too little");
}

#[wasm_bindgen_test]
fn the_random_runs_catch_a_wrong_driver() {
    for mistake in ["reads-locally", "repeats-calls"] {
        let is_caught = |seed| matches!(verdict(seed, mistake), Verdict::Illegal { .. });
        assert!((1..=30).any(is_caught), "{mistake}");
    }
}
