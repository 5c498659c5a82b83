//! The smallest set of operations that contradict each other.

use super::blocks;
use super::budget::Budget;
use super::history::{Saw, View};
use super::search::{Found, search};
use super::segments::Obstacle;
use super::state::text_in;
use super::table::Table;
use super::values::Values;
use kvraft_engine::hash::fingerprint;
use kvraft_engine::kv::{Answer, Command, ReadMode};
use kvraft_engine::sorted::sort_by_number;

/// The number of operations that fit on a screen.
const FEW: usize = 12;

/// What the operations outside a set may do.
#[derive(Clone, Copy)]
pub(super) enum Others {
    /// Take effect at any time and any number of times, or never.
    Free,
    /// Take effect once between their call and their return, or never. Only for distinct values.
    InTime,
}

/// The operations of a key that cannot be ordered.
pub(super) struct Illegal<'a> {
    views: &'a [View<'a>],
    writers: Values<'a>,
}

/// Finds operations that contradict each other, and whether each of them is needed for that.
pub(super) fn find(
    views: &[View<'_>],
    suspects: &[u32],
    budget: &mut Budget<'_>,
) -> (Vec<u32>, bool) {
    let illegal = Illegal::new(views);
    let mut all: Vec<u32> = (0..).take(views.len()).collect();
    if suspects.is_empty() {
        return illegal.least(all, Others::Free, budget);
    }
    let set = sorted(suspects.to_vec());
    let is_small = set.len() <= FEW || views.len() <= FEW;
    if is_small && illegal.contradict(&set, Others::Free, budget) == Some(true) {
        return illegal.least(set, Others::Free, budget);
    }
    if views.len() <= FEW {
        return illegal.least(all, Others::Free, budget);
    }
    // The contradiction is among the suspects and the operations that returned last.
    all.retain(|&at| views[at as usize].is_known());
    sort_by_number(&mut all, |&at| !views[at as usize].end);
    let mut count = 4;
    loop {
        let some = if is_small { suspects } else { &[] };
        let set = sorted([some, &all[..count.min(all.len())]].concat());
        if count >= all.len() || illegal.contradict(&set, Others::InTime, budget) == Some(true) {
            return illegal.least(set, Others::InTime, budget);
        }
        count *= 4;
    }
}

fn sorted(mut set: Vec<u32>) -> Vec<u32> {
    sort_by_number(&mut set, |&at| at.into());
    set.dedup();
    set
}

impl<'a> Illegal<'a> {
    pub(super) fn new(views: &'a [View<'a>]) -> Self {
        Self { views, writers: Values::new(&mut views.iter().map(|it| it.forgotten().written())) }
    }

    /// Leaves out smaller and smaller pieces of a set as long as the contradiction remains. Also
    /// returns whether each remaining operation is known to be needed.
    fn least(
        &self,
        mut set: Vec<u32>,
        others: Others,
        budget: &mut Budget<'_>,
    ) -> (Vec<u32>, bool) {
        let (mut piece, mut is_minimal) = (set.len().div_ceil(2), true);
        while piece > 0 {
            let mut at = 0;
            while at < set.len() {
                let end = set.len().min(at + piece);
                let rest = [&set[..at], &set[end..]].concat();
                match self.contradict(&rest, others, budget) {
                    Some(true) => set = rest,
                    Some(false) => at = end,
                    // Each further try would fail as well.
                    None if budget.left() < set.len() as u64 => return (set, false),
                    None => (at, is_minimal) = (end, false),
                }
            }
            piece /= 2;
        }
        (set, is_minimal)
    }

    /// Whether the operations of `set` cannot be ordered, whatever the others do. None if that is
    /// not known after a quarter of the remaining steps.
    pub(super) fn contradict(
        &self,
        set: &[u32],
        others: Others,
        budget: &mut Budget<'_>,
    ) -> Option<bool> {
        let views = self.views;
        budget.spend(views.len() / 32 + set.len())?;
        let culprits: Vec<View<'a>> = set.iter().map(|&at| views[at as usize]).collect();
        let mut is_in = vec![false; views.len()];
        for &at in set {
            is_in[at as usize] = true;
        }
        let mut helps = self.writers_of_texts(&culprits, budget)?;
        // Of the writes that only make the key exist, one is enough.
        let start = culprits.iter().map(|view| view.call).min().unwrap_or(0);
        let creates = |&at: &usize| {
            let is_blind =
                matches!(views[at].command, Command::Put { .. } | Command::Append { .. });
            is_blind && !is_in[at] && (matches!(others, Others::Free) || views[at].end < start)
        };
        if let Some(at) = (0..views.len()).find(creates) {
            helps[at] = true;
        }
        // A versioned Put can create the key, and any write can bring about the version that it needs.
        let has_versions = views.iter().any(|view| matches!(view.command, Command::PutAt { .. }));
        let is_vague = has_versions || culprits.iter().any(is_vague);
        let mut kept = Vec::new();
        for (at, view) in views.iter().enumerate() {
            let is_write = !matches!(view.command, Command::Get { .. });
            let is_delete = matches!(view.command, Command::Delete { .. });
            kept.extend(match others {
                Others::Free => (!is_in[at] && is_write && (helps[at] || is_vague || is_delete))
                    .then(|| View { call: 0, ..view.forgotten() }),
                Others::InTime if is_in[at] => Some(*view),
                Others::InTime => (is_write && (helps[at] || start <= view.end)).then_some(View {
                    saw: Saw::Nothing,
                    turn: None,
                    ..*view
                }),
            });
        }
        budget.spend(kept.len() / if matches!(others, Others::Free) { 8 } else { 1 })?;
        budget.part(budget.left() / 4, |budget| match others {
            Others::Free => match search(&culprits, &each_command_once(&kept), budget) {
                Found::Order(_) => Some(false),
                Found::Nothing(_) => Some(true),
                Found::RanOut => None,
            },
            Others::InTime => match blocks::order(&kept, budget) {
                Ok(_) => Some(false),
                Err(Obstacle::Conflict(_)) => Some(true),
                Err(Obstacle::Unfit | Obstacle::RanOut) => None,
            },
        })
    }

    /// For each operation, whether it can write a piece of a text that the culprits mention.
    fn writers_of_texts(
        &self,
        culprits: &[View<'a>],
        budget: &mut Budget<'_>,
    ) -> Option<Vec<bool>> {
        let mut helps = vec![false; self.views.len()];
        let mut texts: Vec<&str> = culprits.iter().flat_map(observed).collect();
        while let Some(text) = texts.pop() {
            let (mut starts, mut is_start) = (vec![0], vec![false; text.len() + 1]);
            let mut steps = text.len() / 1024;
            while let Some(start) = starts.pop() {
                for (writer, length) in self.writers.prefixes_of(&text.as_bytes()[start..]) {
                    steps += 1;
                    let view = &self.views[writer as usize];
                    if start > 0 && !view.is_append() {
                        continue;
                    }
                    if !std::mem::replace(&mut is_start[start + length], true) {
                        starts.push(start + length);
                    }
                    // What a Cas needs may in turn need other operations.
                    if !std::mem::replace(&mut helps[writer as usize], true)
                        && let Command::Cas { expected, .. } = view.command
                    {
                        texts.push(expected);
                    }
                }
            }
            budget.spend(steps / 4)?;
        }
        Some(helps)
    }
}

/// Whether any write may matter for the answer to an operation.
fn is_vague(view: &View<'_>) -> bool {
    matches!(view.command, Command::PutAt { .. } | Command::Get { via: ReadMode::Version, .. })
        || matches!(view.saw, Saw::Refused | Saw::Answer(Answer::ValueTooLong))
}

fn each_command_once<'a>(views: &[View<'a>]) -> Vec<View<'a>> {
    let mut table = Table::new(views.len());
    let is_first = |&(at, view): &(u32, &View<'_>)| {
        let same = |other: u32| views[other as usize].command == view.command;
        table.find_or_put(fingerprint(view.command), at, same).is_none()
    };
    (0..).zip(views).filter(is_first).map(|(_, view)| *view).collect()
}

/// The texts that an operation mentions.
fn observed<'a>(view: &View<'a>) -> impl Iterator<Item = &'a str> {
    let expected =
        if let Command::Cas { expected, .. } = view.command { Some(&**expected) } else { None };
    let answered = match view.saw {
        Saw::Answer(answer) => text_in(answer),
        Saw::Empty => Some(""),
        Saw::Held(text) => Some(text),
        Saw::Refused | Saw::Nothing | Saw::NoneOf(_) => None,
    };
    expected.into_iter().chain(answered)
}
