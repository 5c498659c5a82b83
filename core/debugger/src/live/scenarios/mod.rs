//! The paper's situations, staged on somebody else's Raft.
//!
//! Its timers are its own, so a scenario never says who wins an election. It lets only those talk
//! of whom any winner suits it, and gives the parts to the servers afterwards. It learns what has
//! happened from messages and applied commands, which every Raft shows in the same way.

mod words;

mod seen;

mod play;

mod moves;

mod figure_7;

mod figure_8;

mod late_snapshot;

mod lost_reply;

mod split_vote;

mod table;

mod director;

pub use director::{Caption, Director, Outcome};
pub use play::Ending;
pub use table::Scenario;
pub use words::SCENARIO_WORDS;
