//! Checks whether a recording solves a challenge. Its actions are repeated in the run that the
//! challenge begins with, and only the allowed ones are accepted: nothing that the recording says
//! about itself is trusted.

use crate::scenario::{Challenge, Scenario, Verdict, verb_of};
use crate::session::Session;
use crate::sim::{Action, ActionError};
use kvraft_engine::sentence::{Fact, Sentence, Vocabulary};
use kvraft_engine::types::Tick;
use std::fmt;
use std::sync::Arc;

/// The result of an attempt that did nothing forbidden.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Attempt {
    /// When each goal was reached; none for a goal that was not.
    pub goals: Vec<Option<Tick>>,
    /// The first forbidden condition that came true, by its position, and when.
    pub spoiled: Option<(usize, Tick)>,
    /// The number of actions.
    pub moves: u32,
    /// When the attempt ended.
    pub end: Tick,
    /// The trace hash at the end.
    pub hash: u64,
}

impl Attempt {
    /// Whether all goals were reached and no forbidden condition came true.
    pub fn is_solution(&self) -> bool {
        self.spoiled.is_none() && self.goals.iter().all(Option::is_some)
    }
}

/// Why a recording does not count as an attempt.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Refusal {
    /// Its start differs from that of the challenge.
    OtherStart {
        /// The key of the scenario format that differs.
        key: String,
    },
    /// It contains an action that is not allowed.
    Forbidden {
        /// When the action was done.
        tick: Tick,
        /// The action.
        action: Action,
        /// The allowed verbs.
        allowed: Vec<&'static str>,
    },
    /// It contains more actions than allowed.
    TooManyMoves {
        /// When the first action beyond the limit was done.
        tick: Tick,
        /// The maximum number of actions.
        most: u32,
    },
    /// It contains an action that is impossible at that moment.
    Impossible {
        /// When the action was attempted.
        tick: Tick,
        /// The action.
        action: Action,
        /// Why it is impossible.
        reason: ActionError,
    },
    /// Its run stops before the end, at the limit of memory. The result is not known.
    Stopped(ActionError),
}

codes! {
    Refusal;
    own {
        Self::OtherStart { .. } => "other-start",
        Self::Forbidden { .. } => "forbidden",
        Self::TooManyMoves { .. } => "too-many-moves",
        Self::Impossible { .. } => "impossible",
    }
    nested {
        Self::Stopped(reason) => reason.code(),
    }
}

impl Refusal {
    /// The reason as a sentence with separate facts. If an action was refused, `{why}` has the code
    /// of the action's error.
    pub fn sentence(&self) -> Sentence {
        let (template, mut facts) = match self {
            Self::OtherStart { key } => (
                "It does not begin as the challenge does: `{key}` differs.",
                vec![("key", Fact::name(key))],
            ),
            Self::Forbidden { action, allowed, .. } => (
                "`{action}` at {tick} ms: `{verb}` is not allowed, only {allowed}.",
                vec![("verb", Fact::Name(verb_of(action))), ("allowed", Fact::names(allowed))],
            ),
            Self::TooManyMoves { most, .. } => (
                "It does more than {max} things: one too many at {tick} ms.",
                vec![("max", Fact::Number((*most).into()))],
            ),
            Self::Impossible { reason, .. } => {
                ("`{action}` at {tick} ms cannot be done: {why}", reason.as_reason())
            }
            Self::Stopped(reason) => return reason.sentence(),
        };
        if let Self::Forbidden { action, .. } | Self::Impossible { action, .. } = self {
            facts.push(("action", Fact::name(action)));
        }
        if let Self::Forbidden { tick, .. }
        | Self::TooManyMoves { tick, .. }
        | Self::Impossible { tick, .. } = self
        {
            facts.push(("tick", Fact::Number(tick.0)));
        }
        Sentence::new(template, facts)
    }
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.sentence().fmt(f)
    }
}

impl std::error::Error for Refusal {}

/// Judges a recording: the result of [`Session::export`], or any scenario with actions.
pub fn judge(challenge: &Challenge, recording: &Scenario) -> Result<Attempt, Refusal> {
    if let Some(key) = other_key(&challenge.start, recording) {
        return Err(Refusal::OtherStart { key });
    }
    let until = challenge.start.until.unwrap_or_default();
    let end = recording.until.unwrap_or(until).min(until);
    // Actions after the end do not count.
    let mut done = Session::play_unseen(Arc::new(recording.clone()));
    play_to(&mut done, end)?;
    let mut session = Session::play_unseen(challenge.scenario());
    session.seek(Tick(0));
    let (mut moves, mut own) = (0, 0);
    for recorded in done.recording() {
        session.go_to(recorded);
        // The recording also contains the actions of the challenge's own script.
        let scripted = session.recording().filter(|one| one.is_scripted());
        if scripted.skip(own).any(|one| one.action == recorded.action) {
            own += 1;
            continue;
        }
        let (tick, action) = (recorded.tick, recorded.action.clone());
        if !challenge.allows(&action) {
            return Err(Refusal::Forbidden { tick, action, allowed: challenge.allow.clone() });
        }
        moves += 1;
        if let Some(most) = challenge.moves.filter(|most| moves > *most) {
            return Err(Refusal::TooManyMoves { tick, most });
        }
        if let Err(reason) = session.act(action.clone()) {
            return Err(Refusal::Impossible { tick, action, reason });
        }
    }
    play_to(&mut session, end)?;
    Ok(standing(challenge, &session, moves))
}

fn play_to(session: &mut Session, end: Tick) -> Result<(), Refusal> {
    session.seek(end.max(session.world().now()));
    if session.world().now() < end {
        session.ensure_room().map_err(Refusal::Stopped)?;
    }
    Ok(())
}

/// How far a session that plays a challenge's scenario has come.
fn standing(challenge: &Challenge, session: &Session, moves: u32) -> Attempt {
    let first = challenge.start.steps.len();
    let reached = |goal: usize| {
        session.told().iter().find(|told| told.step == first + goal).map(|told| told.tick)
    };
    let first = challenge.start.expectations.len();
    let verdicts = session.verdicts().iter().skip(first).enumerate();
    let spoiled = verdicts.filter_map(|(at, verdict)| match verdict {
        Verdict::Failed(tick) => Some((at, *tick)),
        Verdict::Open | Verdict::Met(_) => None,
    });
    Attempt {
        goals: (0..challenge.goals.len()).map(reached).collect(),
        spoiled: spoiled.min_by_key(|(_, tick)| *tick),
        moves,
        end: session.world().now(),
        hash: session.world().trace_hash(),
    }
}

/// The first key in which the starts of two scenarios differ.
fn other_key(one: &Scenario, other: &Scenario) -> Option<String> {
    if one.setup == other.setup {
        return None;
    }
    let bare = |scenario: &Scenario| {
        let setup = scenario.setup.clone();
        Scenario { setup, ..Scenario::default() }.to_json()
    };
    let (one, other) = (bare(one), bare(other));
    let keys = [&one, &other].into_iter().filter_map(|value| value.as_object());
    let mut keys = keys.flat_map(|map| map.keys());
    let key = keys.find(|key| one.get(key) != other.get(key));
    Some(key.map_or("start".to_owned(), ToString::to_string))
}

#[doc(hidden)]
pub const VOCABULARY: Vocabulary = Vocabulary { codes: &[CODES], words: &[] };
