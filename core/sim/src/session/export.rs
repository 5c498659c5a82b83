//! Exporting a session as a scenario.

use super::Session;
use crate::scenario::{Scenario, Step, Texts};

impl Session {
    /// This session as a scenario that plays by itself: each action at its place, up to the
    /// furthest place of the branch, seen or planned. Played, it has the same trace hash there.
    pub fn export(&self) -> Scenario {
        let branch = self.branch();
        let mut steps: Vec<Step> = Vec::with_capacity(branch.recording.len());
        let mut told = self.told().iter().peekable();
        for recorded in &branch.recording {
            let mut say = Texts::new();
            while let Some(next) = told.next_if(|told| told.tick <= recorded.tick) {
                let text = self.origin.steps[next.step].say.clone();
                // Of several captions at the tick of the action, the last one goes with the action.
                if next.tick == recorded.tick && told.peek().is_none_or(|it| it.tick > next.tick) {
                    say = text;
                } else {
                    let after = recorded.after.filter(|_| next.tick == recorded.tick);
                    steps.push(Step { say: text, ..Step::at(next.tick, after) });
                }
            }
            let lines = vec![recorded.action.to_string()];
            steps.push(Step { lines, say, ..Step::at(recorded.tick, recorded.after) });
        }
        for told in told {
            let say = self.origin.steps[told.step].say.clone();
            steps.push(Step { say, ..Step::at(told.tick, None) });
        }
        for planned in &branch.planned {
            let lines = vec![planned.line.clone()];
            steps.push(Step { lines, ..Step::at(planned.tick, planned.after) });
        }
        let Scenario { id: _, title, caption, source, setup, .. } = &*self.origin;
        Scenario {
            id: String::new(),
            title: title.clone(),
            caption: caption.clone(),
            source: source.clone(),
            setup: setup.clone(),
            steps,
            rules: Vec::new(),
            expectations: Vec::new(),
            until: Some(branch.end.tick.max(branch.planned_end)),
        }
    }
}
