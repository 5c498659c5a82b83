//! Decides on the next order, and keeps the list of what was done.

use super::answer::{Abilities, Answer};
use super::error::{LiveError, Result, ensure};
use super::offer;
use super::orders::{self, Order};
use super::plan::{ACTIONS_MAX, Deed, Origin, Plan, TIME_MAX};
use super::refit::{PATIENCE, Refit};
use super::scenarios::Director;
use super::scene::Scene;
use super::words;
use crate::evidence::{GrowingRun, Statement};
use kvraft_engine::types::NodeId;
use kvraft_sim::console;
use kvraft_sim::sim::Action;
use serde_json::json;
use std::collections::VecDeque;

/// The most time that one order lets pass, in ms. It bounds the size of an answer.
const STRIDE: u64 = 1000;

/// The driver of one live run. Give each order of [`Live::next`] to the cluster, its answer to
/// [`Live::answer`], and the lines that come back to the run.
#[derive(Clone, Debug)]
pub struct Live {
    /// The plan that it began with.
    pub(super) plan: Plan,
    /// The hash of the program that plays.
    pub(super) module: u32,
    /// The recorded actions that are still to come.
    pub(super) planned: VecDeque<Deed>,
    /// The lines that a person has given, until the orders before them are done.
    typed: VecDeque<String>,
    pub(super) done: Vec<Done>,
    refit: Refit,
    /// The time by which recorded actions are late, because some have waited.
    pub(super) lag: u64,
    /// Whether the first of `planned` waits for its leader or its message.
    is_waiting: bool,
    pub(super) director: Option<Director>,
    queue: VecDeque<(Order, Giver)>,
    /// The order whose answer is to come.
    sent: Option<(Order, Giver)>,
    pub(super) goal: Goal,
    pub(super) now: u64,
    pub(super) abilities: Option<Abilities>,
    pub(super) has_ended: bool,
    /// Whether it has ended before all recorded actions had their turn.
    pub(super) is_cut_short: bool,
}

/// An action that was done, or could not be.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Done {
    /// Why it could not be done. Then it is no part of a file or a link.
    pub refusal: Option<Statement>,
    pub(super) deed: Deed,
}

impl Done {
    /// Its time in ms.
    pub fn at(&self) -> u64 {
        self.deed.at
    }

    /// Its line, with the servers and the message that it has meant in this run.
    pub fn line(&self) -> &str {
        &self.deed.line
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Goal {
    Until(u64),
    /// The next instant with a line, or this time.
    Step(u64),
    /// The end of the plan, and the outcome of its scenario.
    End,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Giver {
    Beginning,
    Time,
    /// The last of `done`.
    Action,
    Director,
}

impl Live {
    pub(super) fn of(plan: Plan, module: u32, goal: Goal) -> Self {
        let director = match plan.origin {
            Origin::Scenario(scenario) => Some(Director::new(scenario)),
            Origin::New { .. } | Origin::Run { .. } => None,
        };
        Self {
            module,
            planned: plan.deeds.iter().cloned().collect(),
            typed: VecDeque::new(),
            done: Vec::new(),
            refit: Refit::default(),
            lag: 0,
            is_waiting: false,
            director,
            queue: VecDeque::from([(plan.beginning(), Giver::Beginning)]),
            sent: None,
            goal,
            now: 0,
            abilities: None,
            has_ended: false,
            is_cut_short: false,
            plan,
        }
    }

    /// Lets time pass up to this ms.
    pub fn run_until(&mut self, ms: u64) {
        self.goal = Goal::Until(ms.min(TIME_MAX));
    }

    /// Lets time pass up to the next instant with a line of trace, and at most up to this ms.
    pub fn step(&mut self, ms: u64) {
        self.goal = Goal::Step(ms.min(TIME_MAX));
    }

    /// Lets time pass until all recorded actions are done, and a scenario has its outcome.
    pub fn run_to_end(&mut self) {
        self.goal = Goal::End;
    }

    /// Does a line of the action language at the present time. Recorded actions that were still to
    /// come are dropped, and once it is done, a scenario is no longer steered. What only the cluster
    /// can refuse, such as the crash of a server that is down, is told by [`Live::actions`].
    pub fn act(&mut self, line: &str, run: &GrowingRun) -> Result {
        ensure(!self.has_ended, || LiveError::new(words::ENDED))?;
        ensure(self.done.len() + self.typed.len() < ACTIONS_MAX, || {
            LiveError::new(words::MANY_ACTIONS).with("most", &ACTIONS_MAX)
        })?;
        if self.queue.is_empty() && self.sent.is_none() && self.typed.is_empty() {
            let scene = self.scene(run);
            self.orders_of(&parse(line, scene.leader())?, scene)?;
        } else {
            offer::check_line(line)?;
        }
        self.planned.clear();
        self.is_waiting = false;
        self.typed.push_back(line.to_owned());
        Ok(())
    }

    /// The next order; none when the goal is reached, or while an answer is missing.
    pub fn next(&mut self, run: &mut GrowingRun) -> Option<String> {
        if self.sent.is_some() {
            return None;
        }
        if self.has_ended {
            self.close(run);
            return None;
        }
        while self.queue.is_empty() && (self.direct(run) || self.take_action(run)) {}
        let sent = self.queue.pop_front().or_else(|| Some((self.pass_time()?, Giver::Time)))?;
        Some(self.sent.insert(sent).0.to_string())
    }

    /// Takes the answer to the last order, and returns its lines of trace. After an error, the run
    /// has ended.
    pub fn answer<'a>(&mut self, text: &'a str) -> Result<&'a str> {
        let result = self.hear(text);
        self.has_ended |= result.is_err();
        result
    }

    /// Passes orders and answers to and fro until the goal is reached.
    pub fn pump(
        &mut self,
        run: &mut GrowingRun,
        mut cluster: impl FnMut(&str) -> String,
    ) -> Result {
        while let Some(order) = self.next(run) {
            let pushed = run.push(self.answer(&cluster(&order))?);
            pushed.map_err(|error| LiveError::new(words::BAD_TRACE).with("reason", &error))?;
        }
        Ok(())
    }

    /// Whether [`Live::next`] may have another order.
    pub fn is_busy(&self) -> bool {
        let has_work = !self.queue.is_empty() || !self.typed.is_empty() || self.sent.is_some();
        let is_due = !self.is_waiting && self.due().is_some_and(|due| due <= self.now);
        !self.has_ended && (has_work || is_due || self.pass_time().is_some())
    }

    fn scene<'a>(&self, run: &'a GrowingRun) -> Scene<'a> {
        Scene { run, servers: self.abilities.map_or(0, |abilities| abilities.servers) }
    }

    fn orders_of(&self, action: &Action, scene: Scene<'_>) -> Result<Vec<Order>> {
        let has = |ability: fn(Abilities) -> bool| self.abilities.is_some_and(ability);
        let may_compact = !matches!(action, Action::Compact(_)) || has(|one| one.has_snapshots);
        ensure(may_compact, || LiveError::new(words::NO_COMPACT))?;
        orders::of(action, scene, has(|one| one.has_service))
    }

    /// Lets a scenario look at what is new. Returns whether it has given orders.
    fn direct(&mut self, run: &mut GrowingRun) -> bool {
        let (Some(director), Some(abilities)) = (&mut self.director, self.abilities) else {
            return false;
        };
        let orders = director.look(run, abilities.has_service);
        self.queue.extend(orders.into_iter().map(|order| (order, Giver::Director)));
        !self.queue.is_empty()
    }

    /// The time of the next recorded action.
    fn due(&self) -> Option<u64> {
        self.planned.front().map(|deed| deed.at + self.lag)
    }

    /// Turns the next action that is due into orders. Returns whether there was one.
    fn take_action(&mut self, run: &GrowingRun) -> bool {
        let scene = self.scene(run);
        let due = self.due().filter(|due| *due <= self.now);
        let (line, action) = if let Some(line) = self.typed.pop_front() {
            let action = parse(&line, scene.leader());
            (line, action)
        } else if let Some((due, deed)) = due.zip(self.planned.front()) {
            let is_late = self.now >= due + PATIENCE;
            let action = fit(&mut self.refit, deed, scene, is_late);
            let result = action.clone().and_then(|action| self.orders_of(&action, scene));
            let may_come =
                |error: LiveError| error.is(words::NO_LEADER) || error.is(words::NO_SUCH_MESSAGE);
            let line = deed.line.clone();
            if !is_late && result.is_err_and(may_come) {
                self.is_waiting = true;
                return false;
            }
            if std::mem::take(&mut self.is_waiting) {
                self.lag += self.now - due;
            }
            self.planned.pop_front();
            (line, action)
        } else {
            return false;
        };
        self.carry_out(line, action, scene);
        true
    }

    fn carry_out(&mut self, line: String, action: Result<Action>, scene: Scene<'_>) {
        let mut deed = Deed { at: self.now, line, leader: scene.leader(), message: None };
        let orders = action.and_then(|action| {
            deed.line = action.to_string();
            if let Action::Message { message, .. } = action {
                deed.message = scene.message(message.0).map(|message| message.route);
            }
            self.orders_of(&action, scene)
        });
        if orders.as_ref().is_ok_and(Vec::is_empty) {
            self.take_over();
        }
        let refusal = orders.as_ref().err().map(|error| error.statement.clone());
        self.done.push(Done { refusal, deed });
        self.queue.extend(orders.into_iter().flatten().map(|order| (order, Giver::Action)));
    }

    /// Ends a scenario, after an action that was done. A refused one is not saved, so it must change
    /// nothing.
    fn take_over(&mut self) {
        if let Some(director) = &mut self.director {
            director.leave();
        }
    }

    /// The order that lets time pass; none at the goal.
    fn pass_time(&self) -> Option<Order> {
        let wake = self.director.as_ref().and_then(Director::wake);
        let due = self.due().map(|due| if self.is_waiting { due + PATIENCE } else { due });
        let goal = match self.goal {
            Goal::Until(time) | Goal::Step(time) => time,
            Goal::End => due.or(wake).unwrap_or_default().max(self.plan.end + self.lag),
        };
        let until = [due, wake].into_iter().flatten().fold(goal.min(self.now + STRIDE), u64::min);
        let is_step = matches!(self.goal, Goal::Step(_)) || self.is_waiting || wake.is_some();
        (until > self.now).then(|| json!({ "do": "run", "until": until * 1000, "step": is_step }))
    }

    fn hear<'a>(&mut self, text: &'a str) -> Result<&'a str> {
        let wrong = || LiveError::new(words::BAD_ANSWER);
        let (order, giver) = self.sent.take().ok_or_else(wrong)?;
        let answer = Answer::read(text)?;
        let refusal = answer.refusal(&order);
        self.has_ended = answer.has_ended;
        match giver {
            Giver::Beginning => {
                refusal.map_or(Ok(()), Err)?;
                self.abilities = answer.abilities();
                ensure(self.abilities.is_some() || self.has_ended, wrong)?;
            }
            Giver::Time => {
                ensure(answer.now > self.now || self.has_ended, wrong)?;
                if matches!(self.goal, Goal::Step(_)) && !answer.lines.is_empty() {
                    self.goal = Goal::Until(answer.now);
                }
            }
            Giver::Action if refusal.is_none() => self.take_over(),
            Giver::Action => {
                if let Some((done, refusal)) = self.done.last_mut().zip(refusal) {
                    done.refusal = Some(refusal.statement);
                }
            }
            Giver::Director => {}
        }
        ensure(answer.now <= 2 * TIME_MAX, wrong)?;
        self.now = self.now.max(answer.now);
        if let Some(director) = &mut self.director {
            director.hear(self.now, !answer.lines.is_empty(), answer.has_finding());
        }
        Ok(answer.lines)
    }

    /// After the end of the cluster, tells of all that can no longer be done.
    fn close(&mut self, run: &mut GrowingRun) {
        let at = self.now;
        self.is_cut_short |= !self.planned.is_empty();
        let lines = self.typed.drain(..).chain(self.planned.drain(..).map(|deed| deed.line));
        self.done.extend(lines.map(|line| Done {
            refusal: Some(LiveError::new(words::ENDED).statement),
            deed: Deed { at, line, leader: None, message: None },
        }));
        if let Some(director) = &mut self.director {
            director.close(run);
        }
    }
}

/// Reads a line that foreign code can do.
fn parse(line: &str, leader: Option<u32>) -> Result<Action> {
    // A verb that is not offered is refused for that, also while nobody leads.
    offer::check_line(line)?;
    Ok(console::parse(line, leader.map(NodeId))?)
}

/// Reads a recorded line. In a file that was written by hand, `leader` is the one of this run.
fn fit(refit: &mut Refit, deed: &Deed, scene: Scene<'_>, is_late: bool) -> Result<Action> {
    let leader = scene.leader().map(|leader| refit.recorded(leader));
    refit.fit(parse(&deed.line, deed.leader.or(leader))?, deed, scene, is_late)
}
