//! The terms and votes that given logs leave out.

use crate::questions::FIGURE_7;
use crate::witnesses::random_state;
use crate::{typed, verdict};
use kvraft_engine::rng::Rng;
use kvraft_sim::scenario::Scenario;
use kvraft_sim::session::Session;
use serde_json::{Value, json};

fn opened(file: &Value) -> Session {
    let mut session =
        Session::play(Scenario::from_json(&file.to_string()).expect("it is valid").into());
    session.advance(0, u64::MAX);
    session
}

fn starts(logs: &str) -> Vec<(u64, u32)> {
    typed(logs).starts().iter().map(|start| (start.term, start.voted_for.unwrap_or(0))).collect()
}

#[test]
fn no_vote_is_invented() {
    assert_eq!(starts(FIGURE_7), [(8, 0), (8, 1), (8, 1), (8, 0), (8, 0), (8, 1), (8, 1)]);
}

#[test]
fn a_given_term_stays_with_its_server() {
    let terms = starts("S1: 17 term 50; S2: 17 term 50; S3: 17 18; S4: 17 18; S5: 17 18");
    assert_eq!(terms, [(50, 0), (50, 0), (18, 0), (18, 0), (18, 0)]);
}

#[test]
fn an_old_and_a_new_leader_get_terms_that_fit() {
    assert_eq!(starts("S1: 1 1 leader; S2: 1 leader; S3: 1"), [(1, 0), (2, 0), (2, 2)]);
}

#[test]
fn a_state_of_0_1_5_that_raft_can_produce_stays() {
    assert_eq!(starts("S1: 5 6 7; S2: 5 8; S3: 5 8"), [(8, 0); 3]);
    assert_eq!(starts("S1: 1 1 leader; S2: 1 1 2; S3: 1"), [(3, 0), (3, 0), (3, 1)]);
    assert_eq!(starts("S1: leader; S2: 2 4; S3: 2 4"), [(1, 0), (4, 0), (4, 0)]);
}

#[test]
fn text_and_object_open_the_same_state() {
    let text = json!({ "format": 1, "logs": "S1: 1 1 2 leader; S2: 1 1; S3: 1 1" });
    let logs =
        json!({ "S1": { "entries": [1, 1, 2], "leader": true }, "S2": [1, 1], "S3": [1, 1] });
    let object = json!({ "format": 1, "servers": 3, "logs": logs });
    assert_eq!(opened(&text).world().setup(), opened(&object).world().setup());
}

#[test]
fn a_possible_state_stays_possible_with_its_defaults_and_is_not_accused() {
    let mut rng = Rng::new(96);
    for _ in 0..1500 {
        let mut logs = random_state(&mut rng);
        let mut file = json!({ "format": 1, "servers": logs.servers.len() });
        let mut rows = Vec::new();
        for (id, log) in (1..).zip(&mut logs.servers) {
            log.term = log.term.filter(|_| rng.below(2) == 0);
            let term = log.term.map_or_default(|term| format!("term {term}"));
            rows.push(format!(
                "S{id}: {:?} {term} {}",
                log.terms,
                if log.is_leader { "leader" } else { "" }
            ));
        }
        file["logs"] = rows.join("\n").into();
        let session = opened(&file);
        assert!(
            session.report().violations().is_empty(),
            "{file}: {:?}",
            session.report().violations()
        );
        for (log, node) in logs.servers.iter_mut().zip(session.world().nodes()) {
            log.term = Some(node.raft().current_term().0);
        }
        assert_eq!(verdict(&logs), "yes", "{file}");
    }
}
