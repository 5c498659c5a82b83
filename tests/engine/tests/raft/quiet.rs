//! The simulation's short way to let time pass.

use kvraft_engine::raft::{BugSet, Effects, Input};
use kvraft_sim::nemesis::{Nemesis, Seed, Version};

#[test]
fn quiet_time_is_a_tick_without_effects() {
    let (mut quiet, mut leaders) = (0, 0);
    for seed in 0..30 {
        let mut nemesis = Nemesis::of(Seed::new(Version::V1, seed), BugSet::NONE);
        for elapsed in [1, 3, 10, 19, 40, 90, 250].repeat(3) {
            nemesis.trouble(1);
            for node in nemesis.session().world().nodes() {
                let (mut quick, mut whole) = (node.raft().clone(), node.raft().clone());
                let mut effects = Effects::default();
                if quick.pass_quietly(elapsed) {
                    whole.step(Input::Tick { elapsed }, &mut effects);
                    quiet += 1;
                    leaders += u32::from(whole.is_leader());
                }
                assert_eq!((quick, effects.drain().count()), (whole, 0), "seed {seed}");
            }
        }
    }
    assert!(quiet > 1000 && leaders > 50, "{quiet} {leaders}");
}
