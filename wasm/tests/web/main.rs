//! Tests the bindings in a real browser: `npm --prefix www test -- --only=wasm`.
#![cfg(target_arch = "wasm32")]
#![expect(clippy::float_cmp, reason = "small whole numbers, exact in JavaScript")]

mod lab;
mod store;

use js_sys::{Error, Reflect};
use kvraft_engine_tests::pinned::{DIGEST_V2, DIGESTS, RUNS, SEEDS_EACH};
use kvraft_wasm::session::Session;
use kvraft_wasm::view::SessionOptions;
use tsify::{Ts, Tsify};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_test::{wasm_bindgen_test, wasm_bindgen_test_configure};

wasm_bindgen_test_configure!(run_in_browser);

fn ts<T: Tsify + serde::Serialize>(value: &T) -> Ts<T> {
    value.into_ts().expect("plain data becomes a JavaScript value")
}

/// A number or a string as an argument.
fn js<T: JsCast>(value: impl Into<JsValue>) -> T {
    value.into().unchecked_into()
}

fn thrown<T>(result: Result<T, JsValue>) -> Error {
    match result {
        Ok(_) => panic!("this should have been refused"),
        Err(error) => error.dyn_into().expect("errors are Error objects"),
    }
}

fn fact(error: &Error, name: &str) -> JsValue {
    Reflect::get(error, &name.into()).expect("an object has properties")
}

/// A fact in the sentence of an error.
fn told(error: &Error, name: &str) -> JsValue {
    Reflect::get(&fact(error, "facts"), &name.into()).expect("facts are by name")
}

fn session(options: &SessionOptions) -> Session {
    Session::new(&ts(options)).expect("the options are right")
}

#[wasm_bindgen_test]
fn errors_are_typed_error_objects() {
    let bad = |options: SessionOptions| thrown(Session::new(&ts(&options)));
    let error = bad(SessionOptions { servers: Some(99), ..SessionOptions::default() });
    assert_eq!(error.name(), "LabError");
    assert_eq!(fact(&error, "code"), "bad-servers");
    assert_eq!(error.message(), "The number of servers cannot be 99; from 1 to 9.");
    for seed in ["-1", "1e3", "", "18446744073709551616", "0x10"] {
        let seed = Some(seed.to_owned());
        let error = bad(SessionOptions { seed, ..SessionOptions::default() });
        assert_eq!(fact(&error, "code"), "bad-seed");
    }

    for (json, reason) in [
        ("3", "they are no object"),
        (r#"{"servers":"3"}"#, "`servers` must be a whole number from 0 to 4294967295"),
        (r#"{"clients":-1}"#, "`clients` must be a whole number from 0 to 4294967295"),
        (r#"{"clients":1.5}"#, "`clients` must be a whole number from 0 to 4294967295"),
        (r#"{"members":4294967296}"#, "`members` must be a whole number from 0 to 4294967295"),
        (r#"{"seed":7}"#, "`seed` must be a text"),
        (r#"{"production":1}"#, "`production` must be true or false"),
        (
            r#"{"server":3}"#,
            "`server` is none of servers, clients, seed, request_timeout, members, production, max_raft_state, handler_timeout, revision",
        ),
    ] {
        let strange = Ts::new_unchecked(js_sys::JSON::parse(json).expect("it is JSON"));
        let error = thrown(Session::new(&strange));
        assert_eq!(fact(&error, "code"), "bad-options");
        assert_eq!(error.message(), format!("The options cannot be read: {reason}."));
    }
    let none = js_sys::JSON::parse(r#"{"servers":null,"clients":1}"#).expect("it is JSON");
    assert!(Session::new(&Ts::new_unchecked(none)).is_ok_and(|session| session.servers() == 5));

    let mut session = session(&SessionOptions::default());
    let error = thrown(session.run(&js("crush 3")));
    assert_eq!(fact(&error, "code"), "unknown-command");
    assert_eq!(fact(&error, "column"), 1);
    assert_eq!(told(&error, "suggestion"), "crash");
    let error = thrown(session.run(&js("put x")));
    assert_eq!(fact(&error, "column"), 6);
    assert_eq!(told(&error, "usage"), "put KEY VALUE");
    let expected: js_sys::Array = told(&error, "expected").dyn_into().expect("words are a list");
    assert_eq!((expected.length(), expected.get(0).as_string()), (1, Some("value".to_owned())));
    assert_eq!(fact(&thrown(session.run(&js("crash leader"))), "code"), "no-leader");
    assert_eq!(fact(&thrown(session.run(&js("crash 6"))), "code"), "no-such-server");
    assert_eq!(fact(&thrown(session.inspect(&js(0))), "code"), "no-such-server");
    assert_eq!(fact(&thrown(session.client(&js(3), None)), "code"), "no-such-client");
    let value = "a".repeat((1 << 20) + 1);
    assert_eq!(fact(&thrown(session.run(&js(format!("put x {value}")))), "code"), "value-too-long");
}

#[wasm_bindgen_test]
fn a_session_elects_puts_and_gets() {
    let mut session = session(&SessionOptions::default());
    session.advance(&js(1000.0), None).expect("a duration");
    session.run(&js("put x 1")).expect("a client is there");
    session.run(&js("get x")).expect("calls queue");
    session.advance(&js(1000.0), None).expect("a duration");
    let operations = session.operations(None).expect("operations are plain data");
    let results: Vec<JsValue> = operations
        .iter()
        .map(|one| Reflect::get(&one.js_value(), &"result".into()).expect("an object"))
        .collect();
    assert_eq!(results, ["OK", "1"]);
    assert_eq!(session.frame()[0], 2000.0);
    assert_eq!(session.frame().len(), frame_length(&session.frame()));
}

fn frame_length(frame: &[f64]) -> usize {
    let sizes = [(1, 20), (2, 6), (3, 12), (4, 2)];
    let parts = sizes.iter().map(|&(at, size)| index(frame[at]) * size);
    10 + parts.sum::<usize>()
}

#[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "a small count")]
fn index(number: f64) -> usize {
    number as usize
}

#[wasm_bindgen_test]
fn the_pinned_runs_have_their_native_hashes() {
    for run in RUNS {
        assert_eq!(format!("{:016x}", (run.run)()), format!("{:016x}", run.hash), "{}", run.name);
    }
}

#[wasm_bindgen_test]
fn a_thousand_seeds_have_their_native_hashes() {
    for (first, digest) in (0..).step_by(SEEDS_EACH).zip(DIGESTS.lines()) {
        let count = u32::try_from(SEEDS_EACH).expect("few");
        let found = kvraft_wasm::explore::digest_of_seeds(&first.to_string(), &js(count));
        assert_eq!(found, Ok(digest.to_owned()), "seeds from {first} on");
    }
}

#[wasm_bindgen_test]
fn seeds_of_version_2_have_their_native_hashes() {
    let found = kvraft_wasm::explore::digest_of_seeds("v2:0", &js(50));
    assert_eq!(found, Ok(format!("{DIGEST_V2:016x}")));
}

#[wasm_bindgen_test]
fn seeds_can_be_explored_and_opened() {
    let explored = format!("{:?}", kvraft_wasm::explore::explore("5", &js(3), &js(60_000.0), None));
    assert!(explored.starts_with("Ok"), "{explored}");
    let link = kvraft_wasm::explore::link_of_seed("5", None).expect("a seed");
    let mut session = Session::open_link(&js(link)).expect("a link");
    session.advance(&js(1e6), None).expect("a duration");
    let error = thrown(kvraft_wasm::explore::explore("five", &js(1), &js(1.0), None));
    assert_eq!(fact(&error, "code"), "bad-seed");
}

#[wasm_bindgen_test]
fn fresh_seeds_differ_and_are_seeds() {
    let seed = kvraft_wasm::random_seed().expect("browsers have randomness");
    assert_ne!(seed, kvraft_wasm::random_seed().expect("browsers have randomness"));
    let options = SessionOptions { seed: Some(seed.clone()), ..SessionOptions::default() };
    assert_eq!(session(&options).seed(), seed);
}
