//! Measures the speed of the core in a browser, as `core/benches` does natively:
//! `wasm-pack test --headless --chrome wasm --profile fast --test speed -- --include-ignored --nocapture`.
#![cfg(target_arch = "wasm32")]
#![expect(clippy::cast_precision_loss, reason = "figures for people to read")]

use kvraft_engine::rng::Rng;
use kvraft_engine::types::Tick;
use kvraft_engine_tests::JEPSEN;
use kvraft_sim::check::linearizability::{Call, check_calls};
use kvraft_sim::history;
use kvraft_sim::session::Session;
use kvraft_sim::sim::Setup;
use synthetic::synthetic;
use wasm_bindgen::JsCast;
use wasm_bindgen_test::{console_log, wasm_bindgen_test, wasm_bindgen_test_configure};

#[path = "../../core/benches/peers/benches/linearizability/synthetic.rs"]
mod synthetic;

wasm_bindgen_test_configure!(run_in_browser);

const STEPS: u64 = 100_000_000;

/// The time of the browser's clock in milliseconds. The browser may round it to a tenth.
fn now() -> f64 {
    let global = js_sys::global().unchecked_into::<web_sys::Window>();
    global.performance().map_or(f64::NAN, |clock| clock.now())
}

fn time(run: impl FnOnce()) -> f64 {
    let start = now();
    run();
    now() - start
}

/// The shortest time of several runs, because the first ones are not yet optimised by the browser.
fn best(run: impl Fn()) -> f64 {
    (0..20).map(|_| time(&run)).fold(f64::INFINITY, f64::min)
}

fn judge(histories: &[Vec<Call>]) -> f64 {
    best(|| {
        for calls in histories {
            check_calls(calls, STEPS);
        }
    })
}

#[wasm_bindgen_test]
#[ignore = "a measurement, to be read"]
fn histories() {
    let read = |text: &str| history::parse(text).expect("they are well-formed").calls;
    let jepsen: Vec<Vec<Call>> = JEPSEN.iter().map(|text| read(text)).collect();
    if jepsen.is_empty() {
        console_log!("skipped the Jepsen histories: build with KVRAFT_HISTORIES set");
    } else {
        console_log!("{} Jepsen histories: {:.1} ms", jepsen.len(), judge(&jepsen));
    }
    for keys in [100, 10] {
        let calls = vec![synthetic(10_000, 50, keys)];
        console_log!("10,000 operations, 50 clients, {keys} keys: {:.1} ms", judge(&calls));
    }
}

#[wasm_bindgen_test]
#[ignore = "a measurement, to be read"]
fn an_hour() {
    let mut session = Session::new(Setup::default());
    for line in ["c1 work 0 0", "c2 work 0 0"] {
        session.run_line(line).expect("both clients exist");
    }
    let mut each = Vec::new();
    for _ in 0..60 {
        let (before, mut after) = (session.event_count(), 0);
        let taken = time(|| {
            session.advance(60_000, u64::MAX);
            after = session.event_count();
        });
        each.push((after - before) as f64 / taken / 1000.0);
    }
    console_log!("an hour, million events a second, by the minute: {each:.1?}");
    let mut rng = Rng::new(1);
    let mut seeks: Vec<f64> = Vec::new();
    for _ in 0..200 {
        let tick = Tick(rng.below(3_600_000));
        seeks.push(time(|| session.seek(tick)));
        assert_eq!(session.world().now(), tick);
    }
    seeks.sort_by(f64::total_cmp);
    console_log!(
        "seeking in it, 200 times: median {:.1} ms, worst {:.1} ms",
        seeks[100],
        seeks[199]
    );
}
