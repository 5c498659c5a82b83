//! The order of lines in any trace. The tests of real processes use this file, too.

use serde_json::Value;
use std::collections::BTreeMap;

/// Times never go back, and each step of a request follows the one before it.
pub fn assert_in_order(trace: &str) {
    let (mut time, mut steps) = (0, BTreeMap::new());
    for line in trace.lines().skip(1) {
        let json: Value = serde_json::from_str(line).expect("it is JSON");
        let now = json["t"].as_u64().expect("it has a time");
        assert!(std::mem::replace(&mut time, now) <= now, "{line}");
        let Some(number) = json["m"].as_u64() else { continue };
        let step = json["e"].as_str().expect("it has a kind").to_owned();
        let allowed: &[&str] = match step.as_str() {
            "send" => &[""],
            "receive" => &["send"],
            "answer" => &["receive", "answer"],
            _ => &["send", "receive", "answer"],
        };
        let before = steps.insert(number, step).unwrap_or_default();
        assert!(allowed.contains(&before.as_str()), "after `{before}`: {line}");
    }
}
