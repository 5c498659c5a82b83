//! Takes a run through the stages of a scenario.
//!
//! It looks only when the trace has grown or one of its own times has come. So what it does never
//! depends on how the reader lets the time pass.

use super::play::{Cast, Ending, Memo, Play, Progress};
use super::seen::Seen;
use super::table::Scenario;
use super::words;
use crate::evidence::{GrowingRun, Statement};
use crate::hunt::statement;
use crate::live::orders::Order;
use crate::live::scene::Scene;
use kvraft_engine::sentence::{Fact, Word};
use kvraft_engine::types::NodeId;

/// The longest time of a stage, in ms: three times what the course allows for an agreement.
const PATIENCE: u64 = 30_000;
/// The time between two questions to the judges within a stage, in ms.
const REVIEW: u64 = 250;
/// The maximum number of looks at one instant. A program may answer each order with a new message.
const LOOKS_MAX: u32 = 1000;

/// What a scenario says when a stage begins.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Caption {
    /// The time in ms.
    pub at: u64,
    /// The text.
    pub statement: Statement,
}

/// The end of a scenario.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Outcome {
    /// The time in ms.
    pub at: u64,
    /// Its kind.
    pub ending: Ending,
    /// What was checked, what went wrong, or why the situation was not reached.
    pub statement: Statement,
}

#[derive(Clone, Debug)]
pub struct Director {
    pub scenario: &'static Scenario,
    pub captions: Vec<Caption>,
    pub outcome: Option<Outcome>,
    seen: Seen,
    cast: Cast,
    memo: Memo,
    /// The position of the present stage, and the time at which it has taken too long.
    stage: usize,
    deadline: u64,
    /// The time of the last look, and the number of looks at that time.
    looked: (u64, u32),
    reviewed: u64,
    now: u64,
    /// Whether there is something that the stage has not seen.
    has_news: bool,
    /// Whether the cluster itself has told of a finding.
    has_finding: bool,
}

impl Director {
    pub fn new(scenario: &'static Scenario) -> Self {
        Self {
            scenario,
            captions: Vec::new(),
            outcome: None,
            seen: Seen::default(),
            cast: Cast { servers: (0..scenario.servers).collect(), ..Cast::default() },
            memo: Memo::default(),
            stage: 0,
            deadline: PATIENCE,
            looked: (0, 0),
            reviewed: 0,
            now: 0,
            has_news: true,
            has_finding: false,
        }
    }

    /// Takes note of an answer.
    pub fn hear(&mut self, now: u64, has_lines: bool, has_finding: bool) {
        self.has_news |= has_lines || self.wake().is_some_and(|wake| wake <= now);
        self.has_finding |= has_finding;
        self.now = now;
    }

    /// The time at which it must look, even without news; none when it no longer steers.
    pub fn wake(&self) -> Option<u64> {
        let alarm = self.memo.alarm.filter(|alarm| *alarm > self.looked.0);
        self.outcome
            .is_none()
            .then(|| alarm.map_or(self.deadline, |alarm| alarm.min(self.deadline)))
    }

    /// Plays the stages as far as they get without an answer, and returns their orders.
    pub fn look(&mut self, run: &mut GrowingRun, has_service: bool) -> Vec<Order> {
        while self.outcome.is_none() && std::mem::take(&mut self.has_news) {
            let looks = if self.looked.0 == self.now { self.looked.1 + 1 } else { 0 };
            self.looked = (self.now, looks);
            if run.forgotten() > 0 || looks > LOOKS_MAX {
                self.close(run);
                break;
            }
            let (progress, orders) = self.play(run, has_service);
            // A stage that has its own finding tells it better than a wrong step does.
            let is_mild =
                matches!(progress, Progress::End(Ending::AsThePaperSays | Ending::NotReached, _));
            let asks_judges = progress != Progress::Wait || self.now >= self.reviewed + REVIEW;
            if is_mild && self.has_wrong_step(run) || asks_judges && self.has_gone_wrong(run) {
                self.end(Ending::Finding, words::FOUND);
            } else if let Progress::End(ending, word) = progress {
                self.end(ending, word);
            } else {
                match progress {
                    Progress::Next => self.enter(self.stage + 1),
                    Progress::Again(stage) => self.enter(stage),
                    Progress::Wait | Progress::End(..) => {}
                }
                if !orders.is_empty() {
                    return orders;
                }
            }
        }
        Vec::new()
    }

    fn enter(&mut self, stage: usize) {
        (self.stage, self.memo, self.has_news) = (stage, Memo::default(), true);
    }

    /// The number of captions so far, and of those that are still to come.
    pub fn stages(&self, has_service: bool) -> usize {
        let next = self.stage + usize::from(self.memo.looks > 0);
        let coming = self.scenario.stages(has_service).iter().skip(next);
        self.captions.len() + coming.filter(|stage| !stage.captions.is_empty()).count()
    }

    fn play(&mut self, run: &GrowingRun, has_service: bool) -> (Progress, Vec<Order>) {
        let (stage, now) = (&self.scenario.stages(has_service)[self.stage], self.now);
        self.seen.follow(run);
        if self.memo.looks == 0 {
            (self.deadline, self.memo.first_proposal) = (now + PATIENCE, self.seen.proposals.len());
            let caption = stage.captions.get(self.cast.case).or(stage.captions.first());
            let caption = caption.map(|word| Caption { at: now, statement: self.say(word) });
            self.captions.extend(caption);
        }
        let mut play = Play {
            scene: Scene { run, servers: self.scenario.servers },
            seen: &self.seen,
            now,
            cast: &mut self.cast,
            memo: &mut self.memo,
            orders: Vec::new(),
        };
        let (progress, orders) = ((stage.play)(&mut play), play.orders);
        self.memo.looks += 1;
        let is_too_long = progress == Progress::Wait && now >= self.deadline;
        let (ending, word) = stage.too_long;
        (if is_too_long { Progress::End(ending, word) } else { progress }, orders)
    }

    fn has_gone_wrong(&mut self, run: &mut GrowingRun) -> bool {
        self.reviewed = self.now;
        self.has_finding || !run.review().violations.is_empty()
    }

    /// Asks with hindsight, which also settles each objection that a review has left for later.
    fn has_wrong_step(&self, run: &mut GrowingRun) -> bool {
        let notes = &run.with_hindsight().1.notes;
        notes.iter().any(|note| self.scenario.wrong_steps.contains(&note.headline.code))
    }

    /// Ends because the run cannot go on.
    pub fn close(&mut self, run: &mut GrowingRun) {
        if self.outcome.is_none() && (self.has_wrong_step(run) || self.has_gone_wrong(run)) {
            self.end(Ending::Finding, words::FOUND);
        }
        self.end(Ending::NotReached, words::ENDED);
    }

    /// Ends because a person acts.
    pub fn leave(&mut self) {
        self.end(Ending::NotReached, words::TAKEN_OVER);
    }

    fn end(&mut self, ending: Ending, word: &'static Word) {
        if self.outcome.is_none() {
            self.outcome = Some(Outcome { at: self.now, ending, statement: self.say(word) });
        }
    }

    fn say(&self, word: &'static Word) -> Statement {
        let servers = self.cast.servers.iter().map(|server| Fact::name(&NodeId(*server)));
        let facts = ["a", "b", "c", "d", "e", "f", "g"].into_iter().zip(servers);
        let facts = facts.chain([("seconds", Fact::Number(PATIENCE / 1000))]);
        statement(
            word,
            facts.filter(|(name, _)| word.english.contains(&format!("{{{name}}}"))).collect(),
        )
    }
}
