//! Plays the orders of a search on several threads, and keeps its time.

use crate::command::notes::{NotUnderstood, Notes};
use crate::command::program::{Played, Player, Shrunk, Target, Trial};
use crate::command::review::UNTOLD;
use crate::command::skip::Skip;
use crate::command::{FOUND, printable, say_lines};
use indicatif::{ProgressBar, ProgressFinish, ProgressStyle};
use kvraft_debugger::evidence::CauseKeys;
use kvraft_debugger::hunt::search::{
    Conclusion, Coverage, Group, Kept, Next, Order, Outcome, Part, Plan, Search, Sighting, Summary,
    Tally, USUAL_TIME,
};
use kvraft_debugger::hunt::{Faults, NAME, Verdict};
use std::sync::atomic::{AtomicBool, Ordering::Relaxed};
use std::sync::{Condvar, Mutex};
use std::thread;
use std::time::Instant;

/// Set by Ctrl-C, or by a thread that has an error.
static IS_STOPPED: AtomicBool = AtomicBool::new(false);

pub fn faults(list: &str) -> Result<Faults, String> {
    list.parse::<Faults>().map_err(|wrong| wrong.sentence.to_string())
}

#[derive(Default)]
pub struct Task {
    pub plan: Plan,
    pub kept: Kept,
    pub required: Vec<Part>,
    pub skip: Skip,
    /// What else decides the runs, for the comparison with earlier hunts.
    pub setting: String,
    pub jobs: Option<u16>,
    pub is_json: bool,
}

/// What the runs of a search add up to, beyond what the search itself counts.
#[derive(Default)]
pub struct Sums {
    pub lines: u64,
    /// The number of runs that a limit has stopped.
    pub stopped: u64,
    /// The notes of the runs without a finding, and the trace of the last of them.
    pub notes: Notes,
    pub last: String,
    pub not_understood: NotUnderstood,
}

pub struct Hunted {
    pub search: Search<Played>,
    pub summary: Summary,
    pub sums: Sums,
    /// The run that is shown for each group.
    pub trials: Vec<Trial>,
}

impl Hunted {
    pub fn findings(&self) -> impl Iterator<Item = (&Group<Played>, &Trial)> {
        self.search.groups().into_iter().zip(&self.trials)
    }

    /// The number of the finding under which this cause is reported.
    pub fn report_of(&self, cause: &CauseKeys) -> Option<u64> {
        let groups = self.search.groups();
        let reports = CauseKeys::reports(groups.iter().map(|group| &group.cause).chain([cause]));
        Some(self.summary.numbers.get(*reports.last()?)?.0)
    }

    pub fn exit_code(&self) -> u8 {
        match self.summary.conclusion {
            Conclusion::Damage | Conclusion::Rule | Conclusion::Incomplete => FOUND,
            Conclusion::Clean => 0,
            Conclusion::None => UNTOLD,
        }
    }
}

pub fn run(target: &mut dyn Target, task: Task) -> Result<Hunted, String> {
    let Task { plan, kept, required, skip, setting, jobs, is_json } = task;
    let (start, limit) = (Instant::now(), plan.time_limit().map(|time| time.max(USUAL_TIME)));
    let remarks = target.survey(plan.faults, &|| limit.is_some_and(|it| start.elapsed() > it))?;
    if !is_json {
        say_lines(skip.in_words());
        say_lines(remarks.iter().map(|remark| remark.sentence.to_string()));
    }
    // If the signal cannot be caught, it ends the program as usual.
    let _ = ctrlc::set_handler(|| IS_STOPPED.store(true, Relaxed));
    let style =
        ProgressStyle::with_template("{elapsed:>4}  {wide_msg}").expect("the template is right");
    let bar = if is_json { ProgressBar::hidden() } else { ProgressBar::no_length() };
    let shared = Shared {
        target,
        skip: &skip,
        start: Instant::now(),
        state: Mutex::new((Search::new(plan, kept), Sums::default())),
        changed: Condvar::new(),
        bar: bar.with_style(style).with_finish(ProgressFinish::AndClear),
    };
    if !target.scope(&Tally::default()).unwritten.contains(&Part::Elections) {
        let jobs = jobs.map_or_else(|| target.jobs(), usize::from);
        thread::scope(|scope| {
            let threads: Vec<_> = (0..jobs).map(|_| scope.spawn(|| shared.work())).collect();
            threads.into_iter().try_for_each(|thread| thread.join().expect("a run does not panic"))
        })?;
    }
    let (mut search, sums) = shared.state.into_inner().expect("no holder panics");
    let setting = format!("{setting}, skipped {:?}", skip.ids());
    let traces: Vec<_> = search.groups().iter().map(|group| group.payload.trace.clone()).collect();
    (0..).zip(&traces).for_each(|(at, trace)| search.explain(at, trace));
    sums.notes.wrong_steps().for_each(|(_, _, trace, _)| search.explain_deviations(trace));
    let summary = search.conclude(&target.scope(search.tally()), &required, &setting);
    let trials =
        search.groups().into_iter().zip(traces).map(|(group, trace)| trial_of(group, trace, &skip));
    Ok(Hunted { trials: trials.collect::<Result<_, _>>()?, search, summary, sums })
}

fn trial_of(group: &Group<Played>, trace: String, skip: &Skip) -> Result<Trial, String> {
    let (best, played) =
        (&group.best, Played { trace, repeats: group.repeats, ..group.payload.clone() });
    let mut findings = played.verdict(skip)?.findings.into_iter();
    let found = findings.find(|it| best.found.is(it));
    let decisions = [best.decisions_at_first, best.found.decisions.len()];
    let shrunk = Shrunk { decisions, is_minimal: group.is_minimal(), steps: Vec::new() };
    Ok(Trial { found, shrunk: Some(shrunk), ..played.judge(skip)? })
}

struct Shared<'a> {
    target: &'a dyn Target,
    skip: &'a Skip,
    start: Instant,
    state: Mutex<(Search<Played>, Sums)>,
    /// Wakes the threads that wait for an outcome.
    changed: Condvar,
    bar: ProgressBar,
}

impl Shared<'_> {
    fn work(&self) -> Result<(), String> {
        let mut player = self.target.player().inspect_err(|_| IS_STOPPED.store(true, Relaxed))?;
        while let Some(order) = self.next() {
            match self.play(&mut *player, &order) {
                Ok(run) => self.take(order, run),
                Err(why) => {
                    IS_STOPPED.store(true, Relaxed);
                    self.take(order, None);
                    return Err(why);
                }
            }
        }
        Ok(())
    }

    fn next(&self) -> Option<Order> {
        let mut state = self.state.lock().expect("no holder panics");
        loop {
            match state.0.next(self.start.elapsed()) {
                Next::Play(order) => return Some(order),
                Next::Wait => state = self.changed.wait(state).expect("no holder panics"),
                Next::Done => return None,
            }
        }
    }

    fn play(
        &self,
        player: &mut dyn Player,
        order: &Order,
    ) -> Result<Option<(Played, Verdict)>, String> {
        let is_over = || {
            IS_STOPPED.load(Relaxed) || order.deadline.is_some_and(|it| self.start.elapsed() > it)
        };
        if order.is_final {
            player.end();
        }
        let Some(mut run) = player.hunt(order, &is_over)? else { return Ok(None) };
        if order.is_final {
            run.stderr = player.end();
        }
        run.verdict(self.skip).map(|verdict| Some((run, verdict)))
    }

    fn take(&self, order: Order, run: Option<(Played, Verdict)>) {
        let outcome =
            run.as_ref().map_or(Outcome::Abandoned, |(played, it)| outcome_of(played, it));
        let (played, verdict) = run.unwrap_or_default();
        let (search, sums) = &mut *self.state.lock().expect("no holder panics");
        if IS_STOPPED.load(Relaxed) {
            search.interrupt();
        }
        if order.is_search() && !matches!(outcome, Outcome::Abandoned) {
            sums.add(&played, &verdict);
        }
        search.take(order, outcome, played, self.start.elapsed());
        let kinds: Vec<_> = search.groups().iter().map(|group| &*group.best.found.kind).collect();
        let phase = if search.has_searched() { "shrinking" } else { "symptoms so far" };
        let kinds = if kinds.is_empty() { "nothing".to_owned() } else { kinds.join(", ") };
        let message = format!("runs: {}; {phase}: {kinds}", search.tally().runs());
        self.bar.set_message(printable(&message).into_owned());
        self.changed.notify_all();
    }
}

fn outcome_of(played: &Played, Verdict { findings, summary, .. }: &Verdict) -> Outcome {
    let why = played.stopped.as_deref().or(summary.given_up.as_deref());
    let given_up = played
        .is_given_up
        .then(|| why.unwrap_or("it has no result").trim_end_matches('.').to_owned());
    let coverage =
        played.coverage.clone().unwrap_or_else(|| Coverage { given_up, ..summary.clone() });
    Outcome::new(
        findings.iter().map(|found| Sighting::new(found, &played.trace)).collect(),
        Coverage { wrong_steps: summary.wrong_steps.clone(), ..coverage },
    )
}

impl Sums {
    fn add(&mut self, played: &Played, verdict: &Verdict) {
        self.lines += played.lines;
        self.not_understood.add(&verdict.not_understood);
        if verdict.findings.is_empty() {
            self.stopped += u64::from(played.stopped.is_some());
            for (line, note) in &verdict.notes {
                self.notes.add_one((NAME, played.ticket.seed), &played.trace, *line, note);
            }
            self.last.clone_from(&played.trace);
        }
    }
}
