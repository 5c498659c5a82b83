//! The judges of progress wait for what has begun under an earlier, slower setting.

use kvraft_core::scenario::Scenario;
use kvraft_core::session::Session;
use kvraft_core::types::Tick;
use serde_json::json;

#[test]
fn a_correct_cluster_is_not_blamed_for_what_is_still_under_way() {
    for (servers, slow, fast) in [
        (5, &["disk 30000 30000", "put k v"][..], "calm"),
        (3, &["disk 30000 30000", "timeout 2"], "disk 0 0"),
        (1, &["disk 30000 30000", "put k v"], "disk 0 1"),
        (3, &["delay 30000 30000", "put k v"], "calm"),
        (3, &["c1 retry 50000", "loss 100", "put k v"], "calm"),
    ] {
        let steps = json!([{ "at": 1500, "do": slow }, { "at": 2500, "do": fast }]);
        let file = json!({ "format": 1, "servers": servers, "clients": 1, "steps": steps });
        let scenario = Scenario::from_json(&file.to_string()).expect("it is valid");
        let mut session = Session::play(scenario.into());
        session.seek(Tick(70_000));
        assert_eq!(session.report().violations(), [], "{slow:?}");
        assert!(session.report().checks(kvraft_core::check::Property::FollowersCatchUp) > 0);
    }
}
