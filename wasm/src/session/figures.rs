//! What the page needs to make a figure, and to say who can be elected.

use super::Session;
use crate::convert::{number, to_js};
use crate::session::argument::Number;
use kvraft_engine::types::NodeId;
use kvraft_sim::sim::{Ballot, Chance};
use serde::Serialize;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

/// What would happen if a server asked for votes in a new term.
#[derive(Debug, Serialize, Tsify)]
pub struct BallotView {
    /// The term of its last entry.
    last_term: u64,
    /// The other servers that it would ask, and those whose logs let them vote for it.
    asked: Vec<u32>,
    votes: Vec<u32>,
    /// Those whose votes do not count, because they do not run or cannot be reached.
    absent: Vec<u32>,
    wins: bool,
    /// `cut-off`: it would win with the votes of the absent servers.
    #[tsify(type = r#""wins" | "cut-off" | "loses" | "no-voter" | "down""#)]
    verdict: &'static str,
}

/// A name such as `S4:7`, and the position of its step in the scenario.
#[derive(Debug, Serialize, Tsify)]
pub struct MissingView {
    step: usize,
    name: String,
}

#[wasm_bindgen]
impl Session {
    /// The votes for a candidate by the present logs. A server that is down neither votes nor wins, and
    /// the `absent` servers do not vote either.
    pub fn ballot(
        &self,
        candidate: &Number,
        absent: Option<Vec<u32>>,
    ) -> Result<Option<Ts<BallotView>>, JsValue> {
        let candidate = candidate.whole("candidate")?;
        let also_absent: Vec<NodeId> = absent.into_iter().flatten().map(NodeId).collect();
        let ballot = self.core.world().ballot(NodeId(candidate), &also_absent);
        let Some(Ballot { last, asked, votes, absent, chance }) = ballot else { return Ok(None) };
        let numbers = |ids: Vec<NodeId>| ids.into_iter().map(|id| id.0).collect();
        let view = BallotView {
            last_term: last.term.0,
            asked: numbers(asked),
            votes: numbers(votes),
            absent: numbers(absent),
            wins: chance == Chance::Wins,
            verdict: match chance {
                Chance::Wins => "wins",
                Chance::CutOff => "cut-off",
                Chance::Loses => "loses",
                Chance::NoVoter => "no-voter",
                Chance::Down => "down",
            },
        };
        to_js(&view).map(Some)
    }

    /// The fate of each entry now. Undefined after a change of members, a violation or a faulty disk, and with a bug.
    #[cfg(feature = "answers")]
    pub fn fates(&self) -> Result<Option<Ts<crate::answers::FatesView>>, JsValue> {
        self.core.moment().map_or(Ok(None), |moment| crate::answers::fates_at(&moment))
    }

    /// The same moment for `fates_of_moment`, because the page's own module has no answers.
    #[cfg(not(feature = "answers"))]
    pub fn moment(&self) -> Option<Vec<f64>> {
        Some(self.core.moment()?.to_numbers().into_iter().map(number).collect())
    }

    /// The entries that no leader can remove: the number of entries that every server has committed, then the terms of the others.
    #[cfg(not(feature = "answers"))]
    pub fn safe_entries(&self) -> Option<Vec<f64>> {
        let moment = self.core.moment()?;
        Some([moment.logs.base].into_iter().chain(moment.safe_entries()).map(number).collect())
    }

    /// The position of the scenario's next step; undefined after the last one.
    pub fn next_step(&self) -> Option<usize> {
        self.core.next_step()
    }

    /// The tick at which that step is due; undefined while it waits for its condition.
    pub fn next_step_due(&self) -> Option<f64> {
        self.core.next_step_due().map(|tick| number(tick.0))
    }

    /// The labels and subjects so far that name something that does not exist. The session moves in time.
    pub fn missing_things(&mut self) -> Result<Vec<Ts<MissingView>>, JsValue> {
        let mut views = Vec::new();
        for (step, name) in self.core.missing_things() {
            views.push(to_js(&MissingView { step, name })?);
        }
        Ok(views)
    }
}
