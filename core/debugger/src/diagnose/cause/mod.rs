//! Explains findings: from the damage back to the wrong step, and from there to a line.
//!
//! A finding has a `subject`. The `leads` in its `chain` give its origin. The catalogue says where
//! the `slice` for its `places` begins, and its `story` is told in words. Where no lead
//! touches it, its own records may still give a `Trail`.

mod applies;
mod callers;
mod calls;
mod chain;
mod deliveries;
mod ends;
mod halts;
mod journey;
mod leads;
mod moves;
mod operands;
mod places;
mod program;
mod restarts;
mod service;
mod shards;
mod slice;
mod stalls;
mod story;
mod subject;
mod tell;
mod timeline;
mod unknown;
mod waits;
mod words;

pub(crate) use ends::last_place;
pub(super) use program::{Node, Program};
pub use words::REPORT_WORDS;
pub(crate) use words::{ADDS_ENTRY, LEADS};

use crate::check::servers::Step;
use crate::check::{Review, hunt, steps, words as judged};
use crate::diagnose::explanation::{Class, Explanation, Place};
use crate::finding::catalogue::{Harm, Topic, hunted};
use crate::finding::{Cause, Finding, Standing};
use crate::run::file::Evidence;
use crate::run::indexed::Run;
use crate::run::mark::Layer;
use crate::run::record::What;
use crate::run::shards::Sharding;
use crate::run::source::Variable;
use crate::statement::Statement;
use chain::Chain;
use kvraft_engine::sentence::Word;
use kvraft_engine::sorted::sort_few;
use kvraft_engine::types::NodeId;
use kvraft_sim::check::Property;
use leads::{Leads, Origin};
use subject::Subject;
use timeline::Timeline;

/// The clues that say more than the sentence of their wrong step.
const FULL_CLUES: [&Word; 6] = [
    judged::VOTE_CHANGED,
    judged::VOTE_CHANGED_WINNING,
    judged::VOTE_CHANGED_STEPPING_DOWN,
    judged::VOTE_CHANGED_FOLLOWING,
    judged::VOTE_CHANGED_ASKED,
    judged::COUNTED_UNSAVED,
];

/// The clues that are only a value, which the headline or the steps have.
const BARE_CLUES: [&Word; 2] = [judged::VALUE_WAS, judged::LOG_ENDED];

/// The maximum number of places of a finding.
pub(crate) const PLACES_MAX: usize = 3;

/// The maximum number of usual mistakes that are offered.
const SUSPECTS_MAX: usize = 3;

/// A run whose findings are being explained.
struct Diagnoser<'a> {
    file: &'a Evidence,
    run: &'a Run<'a>,
    timeline: &'a Timeline,
    wrong: &'a [steps::WrongStep],
    program: &'a Program<'a>,
    sharding: Sharding<'a>,
}

/// How a finding has come about without a wrong step.
struct Trail {
    /// What its records prove.
    cause: Option<Statement>,
    /// The record in which it goes wrong, which may be that of the finding.
    blamed: usize,
    /// Those records, some with a sentence of their own.
    steps: Vec<(usize, Option<Statement>)>,
    places: Vec<Place>,
}

/// Explains each of these findings. They must include those of `checked`, because an earlier
/// finding may be the cause of a later one.
pub(crate) fn explain(
    file: &Evidence,
    run: &Run<'_>,
    checked: &Review,
    all: &[&Finding],
) -> Vec<Explanation> {
    if all.is_empty() {
        return Vec::new();
    }
    let (timeline, wrong) = (&Timeline::new(run), &checked.wrong_steps);
    let program = &Program::new(run.sources(), file.paths(run.test), &run.origin.verdict_fields);
    let diagnoser =
        Diagnoser { file, run, timeline, wrong, program, sharding: file.sharding(run.test) };
    let deliveries = hunt::wrong_deliveries(run);
    let mut leads = Leads::new(run, timeline, wrong);
    let mut order: Vec<usize> = (0..all.len()).collect();
    // Of two findings in one record, the lesser comes first, because it can cause the graver one.
    sort_few(&mut order, |one, other| (all[*one].record, other) < (all[*other].record, one));
    let (mut earlier, mut explained) = (Vec::new(), vec![None::<Explanation>; all.len()]);
    // A service's failure may come from an entry that Raft has lost or mixed up.
    let mut damage = Vec::<(&Finding, Origin<'_>)>::new();
    for position in order {
        let found = all[position];
        let subject = Subject::of(run, timeline, found, &earlier);
        let chain = Chain::of(run, timeline, found, &subject);
        let mut origin = leads.trace(found, &subject, &chain);
        if found.topic == Topic::Service {
            let own = || damage.iter().filter(|(it, _)| diagnoser.may_have_key_of(it, found));
            let is_apply =
                |it: &Finding| matches!(run.records[it.record].what, What::Applied { .. });
            let of_apply = own().find(|(it, _)| is_apply(it)).map(|(_, origin)| *origin);
            let of_raft = own().next().filter(|_| diagnoser.may_be_of_raft(found)).map(|it| it.1);
            let of_controller = diagnoser.wrong_move(found).map(Origin::Step);
            origin = of_apply.or(of_controller).or(of_raft).unwrap_or(Origin::Finding(found));
        } else if found.property == Some(Property::FollowersCatchUp)
            && diagnoser.stalls_below_snapshot(found.record) == Some(true)
        {
            origin = Origin::Finding(found);
        } else if found.is_of_entries() || found.is_of_apply_order() {
            damage.push((found, origin));
        }
        if let Some(delivery) = diagnoser.delivery_behind(found, origin, &deliveries) {
            let subject = Subject::of(run, timeline, delivery, &earlier);
            origin = leads.trace(delivery, &subject, &Chain::of(run, timeline, delivery, &subject));
        }
        let mut new = diagnoser.explain(found, &subject, &chain, origin);
        if found.topic == Topic::Service && diagnoser.has_raft_failed(found, &earlier, all) {
            new.layer = Some(Layer::Raft);
        }
        if new.layer == Some(Layer::Raft) || (found.is_of_apply_order() && diagnoser.blames_raft())
        {
            // The service has only passed on what Raft gave it.
            new.places.retain(|place| !program.is_beside_raft(&place.at));
        }
        let same = wrong.iter().find(|step| step.kind.code == found.kind.code);
        new.count = same.map_or_else(|| count(checked, found), |step| step.count);
        explained.iter().flatten().for_each(|other| diagnoser.add_rivals(&mut new, other));
        explained[position] = Some(new);
        earlier.push(found);
    }
    explained.into_iter().flatten().collect()
}

fn is_full_clue(clue: &Statement) -> bool {
    FULL_CLUES.iter().any(|full| clue.is(full))
}

/// The number of breaches of a finding. The first finding of a promise includes the unexplained ones.
fn count(checked: &Review, found: &Finding) -> u64 {
    let standing = checked.standings.iter().find(|(property, _)| Some(*property) == found.property);
    let mut kept = checked.violations.iter().filter(|other| other.property == found.property);
    match standing {
        Some((_, Standing::Broken(all))) if kept.next() == Some(found) => {
            all.saturating_sub(kept.count() as u64).max(1)
        }
        _ => 1,
    }
}

impl<'a> Diagnoser<'a> {
    /// The step that a record is, if it shows a state.
    fn step_in(&self, record: usize) -> Option<&'a Step> {
        let server = subject::actor(self.run, record)?;
        self.timeline.of(server, record).last().filter(|step| step.now.at == record)
    }

    /// Whether a hunt has seen Raft fail beneath the service that has a finding.
    fn has_raft_failed(&self, found: &Finding, earlier: &[&Finding], all: &[&Finding]) -> bool {
        // Logs that a service has changed differ without a fault of Raft.
        let is_changed = all.iter().any(|it| it.kind.has(hunted::CHANGED_COMMAND));
        let has_lost_entries = earlier.iter().any(|it| it.is_of_entries()) && !is_changed;
        found.harm() == Harm::Damage
            && self.run.test.is_hunt()
            && (self.blames_raft() || has_lost_entries)
    }

    /// Whether the trace itself says that Raft has failed.
    fn blames_raft(&self) -> bool {
        self.run.finding_lines().any(|(_, line)| line.layer == Some(Layer::Raft))
    }

    /// The server that acts in a record.
    fn actor(&self, record: usize) -> Option<NodeId> {
        subject::actor(self.run, record)
    }

    /// What the records of a finding show beyond the proof of its origin. For example, a stale read
    /// gets the way of its call, and two leaders get the vote that a restart has lost.
    fn trail(&self, found: &Finding, origin: Origin<'_>) -> Option<Trail> {
        let found = match origin {
            Origin::Step(wrong) if wrong.shard.is_some() && found.topic == Topic::Service => {
                let steps = self.call_trail(found)?.steps;
                return Some(Trail {
                    cause: None,
                    blamed: wrong.record,
                    steps,
                    places: Vec::new(),
                });
            }
            Origin::Step(wrong)
                if wrong.kind.topic == Topic::Send && wrong.variable == Some(Variable::Next) =>
            {
                return self.stall_trail(wrong.record);
            }
            Origin::Step(_) => return None,
            Origin::Finding(found) => found,
        };
        let (record, what) = (found.record, &self.run.records[found.record].what);
        if found.property == Some(Property::ElectionSafety) {
            self.vote_trail(found)
        } else if found.property == Some(Property::FollowersCatchUp) {
            self.stall_trail(record)
        } else if found.topic == Topic::Service {
            self.call_trail(found)
        } else if found.topic == Topic::Apply {
            let is_given = matches!(what, What::Applied { .. } | What::Restored { .. });
            self.snapshot_trail(found.server.filter(|_| is_given)?, record)
        } else if let What::Restored { server, index } = *what {
            (found.topic == Topic::Snapshot).then(|| self.content_trail(server, record, index))
        } else if let (What::Applied { index, entry, .. }, None) = (what, found.property) {
            self.start_trail(record, *index, entry.filter(|_| found.topic == Topic::Commit)?)
        } else {
            None
        }
    }

    fn explain(
        &self,
        found: &'a Finding,
        subject: &Subject,
        chain: &Chain<'_>,
        origin: Origin<'a>,
    ) -> Explanation {
        let (proven, mut trail, (mut places, blamed)) = match self.trail(found, origin) {
            Some(Trail { cause, blamed, steps, places }) => {
                let own = Some(places).filter(|places| !places.is_empty());
                (cause, steps, (own.unwrap_or_else(|| self.places(found, origin).0), blamed))
            }
            None => (None, Vec::new(), self.places(found, origin)),
        };
        let (cause, rule, suspects) = self.cause(found, origin, proven.as_ref());
        let is_rule = self.is_known(origin, proven.as_ref());
        let is_delivery = self.is_delivery(found, origin);
        let is_line_unknown = !is_rule && !is_delivery;
        let mut handlers = Vec::new();
        if !is_rule && let Origin::Finding(first) = origin {
            places.iter_mut().for_each(Self::without_blame);
            if is_delivery && first.topic == Topic::Commit {
                places = self.after_its_send(first, places);
            }
            let deciding = self.deciding(first);
            handlers = deciding.map_or_default(|it| self.handlers(it));
            let records = deciding.iter().flat_map(|it| it.records());
            trail.extend(records.filter(|at| *at < found.record).map(|at| (at, None)));
        }
        if trail.is_empty() {
            let votes =
                chain.double_votes.iter().find(|[it, _]| Some(it.voter) == self.actor(blamed));
            trail.extend(votes.into_iter().flatten().map(|vote| (vote.at, None)));
        }
        let mut steps = self.steps(found, subject, origin, blamed, &trail);
        let shard = self.shard_of(found).filter(|_| found.topic == Topic::Service);
        if let Some(shard) = shard {
            self.add_moves(&mut steps, shard);
        }
        // Any reply may be right, and the fault that of the Clerk.
        // Nor is an apply the cause of itself: its entry has gone wrong earlier.
        let is_symptom =
            found.topic == Topic::Service || found.property == Some(Property::StateMachineSafety);
        if is_symptom && cause.is_none() || is_line_unknown {
            for step in &mut steps {
                step.is_cause = false;
            }
        }
        let duty = found.is_wrong_step().then_some(found.kind.code);
        let beneath = self.is_leaderless(found).then_some(Layer::Raft);
        Explanation {
            kind: found.property.map(Property::id).or(duty).unwrap_or(found.headline.code).into(),
            finding: Finding { is_of_nodes: self.run.origin.is_of_nodes, ..found.clone() },
            layer: beneath.or(cause.and_then(Self::layer_of)),
            class: if found.is_doubted() { Class::Note } else { Class::of(found.kind) },
            count: 1,
            headline: found.headline.clone(),
            steps,
            cause: cause.cloned(),
            rule,
            places,
            is_line_unknown,
            handlers,
            suspects,
            is_separate: false,
            shard,
        }
    }

    /// The sentence for the cause of a finding, the rule that the cause violates, and the usual
    /// mistakes. For example, a lost entry has as its cause the wrong step that removed it, or else
    /// what its trail proves, or else an earlier finding. Only the last case needs usual mistakes.
    fn cause<'c>(
        &self,
        found: &'c Finding,
        origin: Origin<'c>,
        proven: Option<&'c Statement>,
    ) -> (Option<&'c Statement>, Option<&'static Word>, Vec<&'static Cause>) {
        match origin {
            Origin::Step(wrong) => {
                let is_proven = found.proof.iter().any(|(at, _)| *at == wrong.record);
                let clue = found.clue.as_ref().filter(|clue| is_proven && is_full_clue(clue));
                let own = Some(&wrong.statement).filter(|own| **own != found.headline);
                (clue.or(own), wrong.kind.rule, Vec::new())
            }
            // The cycle of a deadlock is its cause, and its places tell it.
            Origin::Finding(first) if !self.run.cycle(first.record).is_empty() => {
                (None, None, Vec::new())
            }
            Origin::Finding(_) if proven.is_some() => (proven, None, Vec::new()),
            Origin::Finding(first) => {
                let headline = (first != found).then_some(&first.headline);
                let clue =
                    first.clue.as_ref().filter(|clue| headline.is_none() || is_full_clue(clue));
                let clue = clue.filter(|clue| !BARE_CLUES.iter().any(|bare| clue.is(bare)));
                let headline = headline
                    .filter(|_| self.is_known(origin, None) || self.is_delivery(found, origin));
                (clue.or(headline), None, self.suspects(first))
            }
        }
    }

    fn suspects(&self, found: &Finding) -> Vec<&'static Cause> {
        let has_source = !self.run.sources().files().is_empty();
        let open = found.causes.iter().filter(|one| one.ruled_out.is_none()).map(|one| one.cause);
        let worded = |cause: &'static Cause| match (self.run.origin.is_of_nodes, has_source) {
            (true, _) => cause.in_node(),
            (false, true) => cause.without_shape(),
            (false, false) => cause,
        };
        open.take(SUSPECTS_MAX).map(worded).collect()
    }
}
