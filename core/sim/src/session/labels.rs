//! Finds the labels and subjects of a scenario that name something that does not exist.

use super::Session;
use crate::scenario::Told;
use serde_json::Value;

impl Session {
    /// Each with the position of its step, for the captions so far. An entry counts if a caption up to
    /// that one has shown it, because a removed entry is still drawn. The session moves in time.
    #[doc(hidden)]
    pub fn missing_things(&mut self) -> Vec<(usize, String)> {
        let (told, end, scenario) = (self.told().to_vec(), self.world().now(), self.origin.clone());
        let (mut missing, mut longest) = (Vec::new(), Vec::new());
        for Told { tick, step } in told {
            let show: Value = scenario.steps[step]
                .show
                .as_ref()
                .and_then(|json| serde_json::from_str(json).ok())
                .unwrap_or_default();
            self.seek(tick.plus(show["wait"].as_u64().unwrap_or(0)).min(end));
            longest.resize(self.world().nodes().len(), 0);
            for (last, node) in longest.iter_mut().zip(self.world().nodes()) {
                *last = node.raft().log().last_index().0.max(*last);
            }
            let list =
                |key| show[key].as_array().map_or(std::slice::from_ref(&show[key]), Vec::as_slice);
            for thing in list("labels").iter().chain(list("subject")) {
                let Some(name) = thing.get("on").unwrap_or(thing).as_str() else { continue };
                let mut numbers =
                    name.split(|it: char| !it.is_ascii_digit()).flat_map(str::parse::<u32>);
                let (id, index) = (numbers.next().unwrap_or(1), numbers.next_back().unwrap_or(0));
                let exists = if name.starts_with(['C', 'c']) {
                    id <= scenario.setup.clients
                } else {
                    longest
                        .get((id as usize).wrapping_sub(1))
                        .is_some_and(|last| u64::from(index) <= *last)
                };
                if !exists {
                    missing.push((step, name.to_owned()));
                }
            }
        }
        missing
    }
}
