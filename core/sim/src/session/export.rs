//! Exporting a session as a scenario.

use super::Session;
use crate::scenario::{Scenario, Step, Told};

impl Session {
    /// This session as a scenario that plays by itself: each action at its place, up to the
    /// furthest place of the branch, seen or planned. Played, it has the same trace hash there.
    pub fn export(&self) -> Scenario {
        let branch = self.branch();
        let mut steps: Vec<Step> = Vec::with_capacity(branch.recording.len());
        let mut told = self.told().iter().peekable();
        let narrated = |told: &Told, after| {
            let Step { say, show, .. } = &self.origin.steps[told.step];
            Step { say: say.clone(), show: show.clone(), ..Step::at(told.tick, after) }
        };
        for recorded in &branch.recording {
            let mut with_action = Step::at(recorded.tick, recorded.after);
            while let Some(next) = told.next_if(|told| told.tick <= recorded.tick) {
                let after = recorded.after.filter(|_| next.tick == recorded.tick);
                // Of several captions at the tick of the action, the last one goes with the action.
                if next.tick == recorded.tick && told.peek().is_none_or(|it| it.tick > next.tick) {
                    with_action = narrated(next, after);
                } else {
                    steps.push(narrated(next, after));
                }
            }
            steps.push(Step { lines: vec![recorded.action.to_string()], ..with_action });
        }
        steps.extend(told.map(|told| narrated(told, None)));
        for planned in &branch.planned {
            let lines = vec![planned.line.clone()];
            steps.push(Step { lines, ..Step::at(planned.tick, planned.after) });
        }
        let Scenario { id: _, title, caption, source, names, setup, .. } = &*self.origin;
        Scenario {
            id: String::new(),
            title: title.clone(),
            caption: caption.clone(),
            source: source.clone(),
            names: names.clone(),
            setup: setup.clone(),
            steps,
            rules: Vec::new(),
            expectations: Vec::new(),
            until: Some(branch.end.tick.max(branch.planned_end)),
        }
    }
}
