//! "Can these logs arise?"

use super::flaws::first_flaw;
use super::reason::Reason;
use super::search::{Found, Kind, Question, Servers, Terms};
use super::space::{Set, Space};
use super::story::Story;
use super::tree::Tree;
use super::{Log, Logs, members};

/// Whether a run from empty logs can end in given logs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Arising {
    /// This run does.
    Yes(Story),
    /// No run does.
    No(Reason),
    /// The logs have too many branches, or the search has used up its steps.
    Unknown,
}

/// The runs that a search tries.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Runs {
    All,
    /// Each leader appends an entry, as in our engine.
    WithNoOp,
    /// Each entry that was ever appended is in a given log.
    WithoutLostEntries,
}

enum Searched {
    /// No story if the search has found a run that Raft does not allow.
    Run(Option<Story>),
    Nothing,
    Unknown,
}

impl Logs {
    /// Whether a run can end in these logs, with the given terms, leaders and commit indexes.
    pub fn can_arise(&self, mut steps: u64) -> Arising {
        if let Some(flaw) = first_flaw(self) {
            return Arising::No(flaw);
        }
        match self.story(&mut steps) {
            Searched::Run(Some(story)) => Arising::Yes(story),
            Searched::Nothing => Arising::No(self.reason(&mut steps).unwrap_or(Reason::NoRun)),
            Searched::Run(None) | Searched::Unknown => Arising::Unknown,
        }
    }

    /// Some run that ends in this state, if one is found within the steps.
    pub(super) fn any_story(&self, steps: &mut u64) -> Option<Story> {
        if first_flaw(self).is_some() {
            return None;
        }
        match self.search(Runs::WithoutLostEntries, None, steps) {
            Searched::Run(story) => story,
            Searched::Nothing | Searched::Unknown => None,
        }
    }

    /// The search without lost entries is much smaller, and finds nearly every possible state.
    fn story(&self, steps: &mut u64) -> Searched {
        let Some(story) = self.any_story(steps) else { return self.search(Runs::All, None, steps) };
        if story.has_silent_leader()
            && let Searched::Run(Some(better)) =
                self.search(Runs::WithNoOp, None, &mut (*steps / 16))
        {
            return Searched::Run(Some(better));
        }
        Searched::Run(Some(story))
    }

    /// Adds what is given bit by bit, until no run is left.
    fn reason(&self, steps: &mut u64) -> Option<Reason> {
        let mut part = Self::of_terms(self.servers.iter().map(|log| log.terms.clone()));
        part.base = self.base;
        if part == self.without_commands() || part.is_impossible(None, steps)? {
            return part.reason_in_logs(steps);
        }
        for (own, log) in part.servers.iter_mut().zip(&self.servers) {
            own.term = log.term;
        }
        if part.is_impossible(None, steps)? {
            return Some(Reason::Terms);
        }
        for (server, at) in
            (1..).zip(0..self.servers.len()).filter(|(_, at)| self.servers[*at].is_leader)
        {
            let mut alone = part.clone();
            alone.servers[at].is_leader = true;
            if alone.is_impossible(None, steps)? {
                return Some(Reason::Leader { server });
            }
        }
        for (own, log) in part.servers.iter_mut().zip(&self.servers) {
            own.is_leader = log.is_leader;
        }
        if part.is_impossible(None, steps)? {
            return Some(Reason::Leaders);
        }
        for (server, (at, log)) in (1..).zip(self.servers.iter().enumerate()) {
            let Some(index) = log.commit else { continue };
            let mut alone = part.clone();
            alone.servers[at].commit = log.commit;
            if alone.is_impossible(None, steps)? {
                return Some(Reason::Commit { server, index });
            }
        }
        Some(Reason::Commits)
    }

    fn without_commands(&self) -> Self {
        let bare =
            |log: &Log| Log { commands: Vec::new(), name: None, is_down: false, ..log.clone() };
        Self { base: self.base, servers: self.servers.iter().map(bare).collect() }
    }

    /// The first term that nobody can win, whatever logs the run ends in.
    fn reason_in_logs(&self, steps: &mut u64) -> Option<Reason> {
        let tree = self.tree();
        let (needed, mut has_winners) = (self.majority() as u64, true);
        for first in (1..tree.len()).filter(|&node| tree.ranks[node - 1].0 != tree.ranks[node].0) {
            let (term, (last, len)) = (tree.ranks[first].0, tree.ranks[tree.parents[first]]);
            let is_impossible = self.is_impossible(Some(term), steps);
            has_winners = is_impossible == Some(false);
            if is_impossible == Some(true) {
                return Some(match len {
                    0 => Reason::NoFirstWinner { term, needed },
                    _ => Reason::NoWinner { term, index: self.index(len), last, needed },
                });
            }
        }
        has_winners.then_some(Reason::NotTogether)
    }

    /// None if that is not known.
    pub(super) fn is_impossible(&self, until: Option<u64>, steps: &mut u64) -> Option<bool> {
        if matches!(self.search(Runs::WithoutLostEntries, until, steps), Searched::Run(Some(_))) {
            return Some(false);
        }
        match self.search(Runs::All, until, steps) {
            Searched::Nothing => Some(true),
            Searched::Run(story) => story.map(|_| false),
            Searched::Unknown => None,
        }
    }

    /// The entries that a server is given to know as committed.
    fn committed<'a>(&self, log: &'a Log) -> &'a [u64] {
        let len = log.commit.unwrap_or(0).saturating_sub(self.base);
        &log.terms[..usize::try_from(len).unwrap_or(usize::MAX).min(log.terms.len())]
    }

    fn tree(&self) -> Tree {
        let both = self.servers.iter().flat_map(|log| [&log.terms[..], self.committed(log)]);
        Tree::new(&both.collect::<Vec<_>>())
    }

    /// With `until`, the run ends in that term, and with any logs that keep all shown entries so far.
    fn search(&self, runs: Runs, until: Option<u64>, steps: &mut u64) -> Searched {
        let tree = self.tree();
        let mut eras: Vec<u64> = tree.ranks.iter().map(|rank| rank.0).collect();
        eras.dedup();
        let lost_eras = if runs == Runs::WithoutLostEntries { &[][..] } else { &eras };
        let Some(space) = Space::new(tree, lost_eras) else { return Searched::Unknown };
        let mut terms = self.terms(&space, &eras);
        terms.retain(|it| it.first <= until.unwrap_or(u64::MAX));

        let tree = &space.tree;
        let committed = |log: &Log| log.commit.map(|_| tree.node(self.committed(log)));
        let commits: Vec<_> = self.servers.iter().map(committed).collect();
        let last = commits.iter().flatten().copied().max().unwrap_or(0);
        if commits.iter().flatten().any(|&commit| !tree.is_prefix(commit, last)) {
            return Searched::Nothing;
        }
        let last_logs = match until {
            Some(term) => holders(&space, term, self.servers.len()),
            None => self.servers.iter().map(|log| 1 << tree.node(&log.terms)).collect(),
        };
        let question = Question {
            space: &space,
            terms: &terms,
            first_logs: vec![0; self.servers.len()],
            last_logs,
            leaders: self.those(|log| log.is_leader),
            commits,
            allows_silent: runs != Runs::WithNoOp,
        };
        match question.search(steps) {
            Found::Run(elections) => Searched::Run(Story::new(&question, &elections)),
            Found::Nothing => Searched::Nothing,
            Found::OutOfSteps => Searched::Unknown,
        }
    }

    fn those(&self, test: impl Fn(&Log) -> bool) -> Servers {
        self.servers.iter().enumerate().filter(|(_, log)| test(log)).map(|(at, _)| 1 << at).sum()
    }

    /// All terms from the last to the first. A term with shown entries or a given leader stands alone.
    fn terms(&self, space: &Space, eras: &[u64]) -> Vec<Terms> {
        let mut firsts = vec![1];
        firsts.extend(eras.iter().flat_map(|&term| [term, term.saturating_add(1)]));
        for log in &self.servers {
            firsts.extend(log.term.map(|term| term.saturating_add(1)));
            firsts.extend(log.term.filter(|_| log.is_leader));
        }
        let (tree, mut all, mut next) = (&space.tree, Vec::new(), None);
        while let Some(&first) =
            firsts.iter().filter(|&&it| it > 0 && next.is_none_or(|next| it < next)).max()
        {
            let era = eras[eras.partition_point(|&it| it <= first) - 1];
            let kind = if era == first {
                let start = tree.parents[tree.ranks.partition_point(|rank| rank.0 < era)];
                Kind::Shown { start, end: tree.ranks.partition_point(|rank| rank.0 <= era) - 1 }
            } else {
                Kind::Spare
            };
            all.push(Terms {
                first,
                count: next.map_or(u64::MAX, |next| next - first),
                era,
                kind,
                awake: self.those(|log| log.term.is_none_or(|term| first <= term)),
                leader: members(self.those(|log| log.is_leader && log.term == Some(first))).next(),
                existing_before: space.those(|bit| bit.rank.0 < first),
            });
            next = Some(first);
        }
        all
    }
}

/// One server for each branch of the entries up to a term. The other servers may have any log.
fn holders(space: &Space, term: u64, servers: usize) -> Vec<Set> {
    let (tree, existing) = (&space.tree, space.those(|bit| bit.rank.0 <= term));
    let count = tree.ranks.partition_point(|rank| rank.0 <= term);
    let ends = (1..count).filter(|node| !tree.parents[..count].contains(node));
    let mut logs: Vec<Set> = ends.map(|end| space.logs[end].extensions & existing).collect();
    logs.resize(servers, existing);
    logs
}
