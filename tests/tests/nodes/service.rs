//! Nodes with a key/value service of their own.

use crate::{complaints, run};
use kvraft_core::node::{Failure, Nodes, Witness};
use serde_json::{Value, json};
use std::collections::BTreeMap;

#[derive(Clone, Copy, PartialEq)]
enum Flaw {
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
        if line["start"].is_string() && output["index"].take().is_null() {
            replies.push(
                json!({ "client": request["client"], "number": request["number"], "ok": false }),
            );
        }
        for entry in output["apply"].as_array().into_iter().flatten() {
            replies.extend(
                entry["command"].as_str().map(|command| self.execute(&parse(command), flaw)),
            );
        }
        output["reply"] = replies.into();
        output["service"] = true.into();
        Ok(output.to_string())
    }
}

fn services(flaw: Option<Flaw>) -> impl Nodes {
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
