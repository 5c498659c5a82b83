//! Nodes with a key/value service of their own.

use crate::hunt::findings;
use crate::{complaints, run};
use kvraft_core::node::{Failure, Hunt, Nodes, Witness};
use kvraft_debugger::hunt::Faults;
use serde_json::{Value, json};
use std::collections::BTreeMap;

#[derive(Clone, Copy, PartialEq)]
pub enum Flaw {
    ExecutesDuplicates,
    ReadsLocally,
}

#[derive(Default)]
struct Service {
    raft: Witness,
    store: BTreeMap<String, String>,
    last_numbers: BTreeMap<Option<u64>, Option<u64>>,
}

impl Service {
    fn execute(&mut self, request: &Value, flaw: Option<Flaw>) -> Value {
        let value = self.store.entry(request["key"].to_string()).or_default();
        let last = self.last_numbers.entry(request["client"].as_u64()).or_default();
        if let Some(written) = request["value"].as_str()
            && (*last < request["number"].as_u64() || flaw == Some(Flaw::ExecutesDuplicates))
        {
            *last = request["number"].as_u64();
            *value = if request["op"] == "put" {
                written.to_owned()
            } else {
                format!("{value}{written}")
            };
        }
        json!({ "client": request["client"], "number": request["number"], "ok": true, "value": value })
    }

    fn step(&mut self, line: &str, flaw: Option<Flaw>) -> Result<String, Failure> {
        let parse = |text: &str| serde_json::from_str::<Value>(text).expect("it is JSON");
        let (mut line, mut replies) = (parse(line), Vec::new());
        if line["init"].is_object() {
            *self = Self::default();
        }
        let request = line["request"].clone();
        if request["op"] == "get" && flaw == Some(Flaw::ReadsLocally) {
            replies.push(self.execute(&request, flaw));
        } else if request.is_object() {
            line["start"] = request.to_string().into();
        }
        let mut output = parse(&self.raft.step(&line.to_string())?);
        if request.is_object() && line["start"].is_string() && output["index"].take().is_null() {
            replies.push(
                json!({ "client": request["client"], "number": request["number"], "ok": false }),
            );
        }
        for entry in output["apply"].as_array().into_iter().flatten() {
            // A run without clients has commands that are no requests.
            let request = entry["command"].as_str().filter(|command| command.starts_with('{'));
            replies.extend(request.map(|command| self.execute(&parse(command), flaw)));
        }
        output["reply"] = replies.into();
        output["service"] = true.into();
        Ok(output.to_string())
    }
}

pub fn services(flaw: Option<Flaw>) -> impl Nodes {
    let mut services: [Service; 7] = Default::default();
    move |server: u32, line: &str| services[server as usize].step(line, flaw)
}

#[test]
fn a_correct_service_passes_where_a_flawed_one_fails() {
    for (flaw, test, code) in [
        (Flaw::ExecutesDuplicates, "UnreliableOneKey", "wrong-value"),
        (Flaw::ExecutesDuplicates, "UnreliableOneKey", "linearizability"),
        (Flaw::ReadsLocally, "OnePartition", "minority-reply"),
    ] {
        assert_eq!(complaints(&run(test, 0, &mut services(None))), [""; 0], "{test}");
        let found = complaints(&run(test, 0, &mut services(Some(flaw))));
        assert!(found.contains(&code), "{test}: {found:?}");
    }
}

#[test]
fn the_hunt_tells_a_correct_service_from_a_flawed_one() {
    let faults: Faults = "all,-snapshot".parse().expect("they exist");
    let hunt = Hunt::new(faults, &mut services(None));
    assert!(hunt.remarks().iter().any(|remark| remark.code == "hunt-service"));
    let kinds = |flaw: Option<Flaw>| -> Vec<String> {
        let mut nodes = services(flaw);
        let seeds = 190..if flaw.is_some() { 600 } else { 220 };
        findings(&hunt, seeds, &mut nodes).map(|(_, finding)| finding.kind).take(1).collect()
    };
    assert_eq!(kinds(None), [""; 0]);
    assert_eq!(kinds(Some(Flaw::ExecutesDuplicates)), ["linearizability"]);
    assert_eq!(kinds(Some(Flaw::ReadsLocally)), ["linearizability"]);
}

#[test]
fn a_client_makes_a_long_log_for_some_high_seeds() {
    let mut nodes = services(None);
    let hunt = Hunt::new("-all".parse().expect("it exists"), &mut nodes);
    let mut runs = (0..60).map(|seed| hunt.run((14 << 48) + seed, None, &mut nodes));
    let run = runs.find(|run| run.trace.contains("many-calls")).expect("one in 20 has them");
    assert!(run.trace.contains(r#""index":110"#));
    assert_eq!(complaints(&run), [""; 0]);
}
