//! What may become of each entry, while the members stay the same and no disk loses a write.
//!
//! # Why a safe entry is never removed
//!
//! `Future` collects the logs that each server may ever have, and the logs with which a leader may
//! begin. It counts only the entries that exist now. It never forgets a log, so it has at least the
//! logs of every real run:
//!
//! - A new entry makes a log more up to date. So that log votes for no candidate for which the log
//!   without the entry would not vote.
//! - A candidate with new entries has the old entries of the leader that appended the first one.
//!   That leader is collected already, unless it leads now: then it counts with a new entry.
//! - A follower may get a prefix of a leader's log unless its own log begins with that prefix. After
//!   a leader's new entry has replaced the end of its log, its own log is that leader's.
//!
//! An entry is safe if all these leaders have it, and lost if none has it. It is open only if a run
//! is found for each outcome.

use super::flaws::first_flaw;
use super::moment::Moment;
use super::search::{Found, Kind, Question, Terms};
use super::space::Space;
use super::story::Story;
use super::tree::Tree;
use super::{Log, Logs, Rank, members};
use kvraft_engine::sorted::sort_by_number;

/// What may become of an entry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Fate {
    /// Every future leader has it.
    Safe,
    /// No future leader has it.
    Lost,
    /// The last leader of each story has the entry, or lacks it.
    #[expect(missing_docs, reason = "the variant says it")]
    Open { kept: Box<Story>, removed: Box<Story> },
    /// Neither is proved, and one of the two runs was not found. It may need a term that is not given.
    Unknown,
}

impl Fate {
    /// Its stable name.
    pub fn word(&self) -> &'static str {
        match self {
            Self::Safe => "safe",
            Self::Lost => "lost",
            Self::Open { .. } => "open",
            Self::Unknown => "unknown",
        }
    }
}

/// Entries of one term in a row, which the same servers have and which share their fate.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entries {
    /// The first index.
    pub first: u64,
    /// The last index.
    pub last: u64,
    /// Their term.
    pub term: u64,
    /// The servers that have them in memory, counted from 1.
    pub servers: Vec<u32>,
    /// What may become of them.
    pub fate: Fate,
}

struct Future<'a> {
    tree: &'a Tree,
    /// For each server and each node, whether the server may ever have that log.
    held: Vec<Vec<bool>>,
    /// The same with a leader's new entry after that log.
    continued: Vec<Vec<bool>>,
    /// The logs with which a leader may begin.
    led: Vec<bool>,
}

impl<'a> Future<'a> {
    fn new(tree: &'a Tree, moment: &Moment) -> Self {
        let empty = vec![false; tree.len()];
        let each = vec![empty.clone(); moment.disks.len()];
        let mut future = Self { tree, held: each.clone(), continued: each, led: empty };
        for (held, (log, disk)) in
            future.held.iter_mut().zip(moment.logs.servers.iter().zip(&moment.disks))
        {
            held[tree.node(&log.terms)] = true;
            held[tree.node(disk)] = true;
        }
        let needed = moment.logs.majority();
        loop {
            let mut has_grown = false;
            for offer in &moment.offers {
                let node = tree.node(&offer.log);
                has_grown |= future.offer(node, offer.to.into(), offer.led > 0);
                if offer.led > 0 {
                    has_grown |= future.voters((offer.led, usize::MAX)) >= needed
                        && set(&mut future.led[node]);
                }
            }
            let first = tree.ranks.partition_point(|&rank| future.voters(rank) < needed);
            for node in first..tree.len() {
                let is_held = future.held.iter().any(|held| held[node]);
                has_grown |= is_held && set(&mut future.led[node]);
            }
            has_grown |= future.led.contains(&true) && future.offer_all_led();
            if !has_grown {
                return future;
            }
        }
    }

    fn voters(&self, candidate: Rank) -> usize {
        let count = self.tree.ranks.partition_point(|it| *it <= candidate);
        self.held.iter().filter(|held| held[..count].contains(&true)).count()
    }

    /// Returns whether a server gets a new log.
    fn offer(&mut self, log: usize, servers: u128, may_append: bool) -> bool {
        let (mut has_grown, common) = (false, self.tree.common_with_each(log));
        for server in members(servers) {
            has_grown |= may_append && set(&mut self.continued[server][log]);
            let own = (0..self.tree.len())
                .filter(|&it| self.held[server][it] || self.continued[server][it]);
            let kept = own.map(|it| common[it]).min().unwrap_or(log);
            for prefix in self.tree.path(log).take_while(|&it| it != kept) {
                has_grown |= set(&mut self.held[server][prefix]);
            }
        }
        has_grown
    }

    /// Like [`Future::offer`] of each leader's log to all servers, in one pass for each server.
    fn offer_all_led(&mut self) -> bool {
        let (mut has_grown, kept, safe) = (false, self.kept(), self.safe());
        for (held, continued) in self.held.iter_mut().zip(&mut self.continued) {
            has_grown |= set(&mut continued[safe]);
            let own = held.iter().zip(&*continued).map(|(held, continued)| held | continued);
            for node in self.tree.common_of(own.collect()) + 1..self.tree.len() {
                has_grown |= kept[node] && set(&mut held[node]);
            }
        }
        has_grown
    }

    /// For each node, whether some leader has its entries.
    fn kept(&self) -> Vec<bool> {
        let mut kept = self.led.clone();
        for node in (1..self.tree.len()).rev() {
            kept[self.tree.parents[node]] |= kept[node];
        }
        kept
    }

    /// The entries that all leaders have.
    fn safe(&self) -> usize {
        self.tree.common_of(self.led.clone())
    }
}

/// Returns whether the flag was not set.
fn set(flag: &mut bool) -> bool {
    !std::mem::replace(flag, true)
}

impl Moment {
    /// None if the logs do not form a tree.
    fn tree(&self) -> Option<Tree> {
        let paths: Vec<&[u64]> = self.paths().collect();
        let mut distinct: Vec<&[u64]> = Vec::new();
        for &path in &paths {
            if !paths.iter().any(|other| other.len() > path.len() && other.starts_with(path))
                && !distinct.contains(&path)
            {
                distinct.push(path);
            }
        }
        let logs = Logs::of_terms(distinct.into_iter().map(<[u64]>::to_vec));
        first_flaw(&logs).is_none().then(|| Tree::with_first_entries(&paths))
    }

    /// The logs with which a run may begin after a restart: those in memory, the same with a new entry of
    /// each leader, or those on the disks.
    pub(super) fn beginnings(&self) -> [Vec<Vec<u64>>; 3] {
        let continued =
            |log: &Log| [&log.terms[..], log.term.filter(|_| log.is_leader).as_slice()].concat();
        let servers = || self.logs.servers.iter();
        [
            servers().map(|log| log.terms.clone()).collect(),
            servers().map(continued).collect(),
            self.disks.clone(),
        ]
    }

    /// The terms of the entries after the base that are safe and on a majority. Only those can be called committed.
    pub fn safe_entries(&self) -> Vec<u64> {
        let Some(tree) = self.tree() else { return Vec::new() };
        let disks: Vec<_> =
            self.disks.iter().map(|it| tree.common_with_each(tree.node(it))).collect();
        let copies = |node: usize| disks.iter().filter(|common| common[node] == node).count();
        let mut safe = tree.path(Future::new(&tree, self).safe());
        tree.log(safe.find(|&node| copies(node) >= self.logs.majority()).unwrap_or(0))
    }

    /// The entries in memory after the base, sorted by index and term. None if the logs violate Log Matching.
    pub fn fates(&self, mut steps: u64) -> Option<Vec<Entries>> {
        let tree = self.tree()?;
        let future = Future::new(&tree, self);
        let (safe, mut all) = (tree.common_with_each(future.safe()), Vec::<Entries>::new());
        let logs = self.logs.servers.iter().map(|log| tree.common_with_each(tree.node(&log.terms)));
        let logs: Vec<_> = logs.collect();
        let mut runs = Runs::new(self, &mut steps);
        for (node, is_kept) in future.kept().into_iter().enumerate().skip(1) {
            let holders = (1..).zip(&logs).filter(|(_, common)| common[node] == node);
            let servers: Vec<u32> = holders.map(|(id, _)| id).collect();
            if servers.is_empty() {
                continue;
            }
            let (term, len) = tree.ranks[node];
            let fate = if safe[node] == node {
                Fate::Safe
            } else if !is_kept {
                Fate::Lost
            } else {
                runs.both((term, len)).unwrap_or(Fate::Unknown)
            };
            let (first, last) =
                (self.logs.index(tree.ranks[tree.parents[node]].1 + 1), self.logs.index(len));
            match all.last_mut() {
                Some(before)
                    if before.term == term && before.servers == servers && before.fate == fate =>
                {
                    before.last = last;
                }
                _ => all.push(Entries { first, last, term, servers, fate }),
            }
        }
        sort_by_number(&mut all, |entries| entries.first);
        Some(all)
    }
}

/// The runs that a search tries: with one election, or with more whose leaders append an entry or do not.
#[derive(Clone, Copy, PartialEq)]
enum Elections {
    One,
    WithNoOp,
    Silent,
}

/// Finds runs whose last leader has an entry, or lacks it.
struct Runs<'a> {
    /// In the order in which they are tried.
    kinds: Vec<RunKind>,
    steps: &'a mut u64,
    found: Vec<Story>,
}

/// The runs with one kind of elections from one set of logs.
struct RunKind {
    elections: Elections,
    space: Space,
    first_logs: Vec<usize>,
    /// The highest term of a server.
    era: u64,
}

impl<'a> Runs<'a> {
    fn new(moment: &Moment, steps: &'a mut u64) -> Self {
        let era = moment.logs.servers.iter().filter_map(|log| log.term).max().unwrap_or(0);
        let beginnings = moment.beginnings();
        let mut kinds = Vec::new();
        for elections in [Elections::One, Elections::WithNoOp, Elections::Silent] {
            let eras = (elections == Elections::WithNoOp).then_some(era);
            for (at, logs) in beginnings.iter().enumerate() {
                if beginnings[..at].contains(logs) {
                    continue;
                }
                let paths: Vec<&[u64]> = logs.iter().map(Vec::as_slice).collect();
                if let Some(space) = Space::new(Tree::with_first_entries(&paths), eras.as_slice()) {
                    let first_logs = logs.iter().map(|log| space.tree.node(log)).collect();
                    kinds.push(RunKind { elections, space, first_logs, era });
                }
            }
        }
        Self { kinds, steps, found: Vec::new() }
    }

    fn both(&mut self, entry: Rank) -> Option<Fate> {
        Some(Fate::Open {
            kept: Box::new(self.one(entry, true)?),
            removed: Box::new(self.one(entry, false)?),
        })
    }

    fn one(&mut self, (term, len): Rank, has_entry: bool) -> Option<Story> {
        let has = |log: &[u64]| log.get(len - 1) == Some(&term);
        let fits = |story: &Story| {
            let leader = story.terms.last().map(|last| &last.logs[last.leader]);
            story.first_logs.iter().any(|log| has(log))
                && leader.is_some_and(|log| has(log) == has_entry)
        };
        if let Some(known) = self.found.iter().find(|story| story.terms.len() == 1 && fits(story)) {
            return Some(known.clone());
        }
        let is_wanted = |log: &[u64]| has(log) == has_entry;
        let story = self.kinds.iter().find_map(|kind| kind.search(&is_wanted, self.steps))?;
        self.found.push(story.clone());
        Some(story)
    }
}

impl RunKind {
    fn search(&self, is_wanted: &dyn Fn(&[u64]) -> bool, steps: &mut u64) -> Option<Story> {
        let Self { elections, ref space, ref first_logs, era } = *self;
        let all = space.those(|_| true);
        let wanted = space.shown & space.those(|bit| is_wanted(&space.tree.log(bit.anchor)));
        let terms = |count, kind| Terms {
            first: era.saturating_add(1),
            count,
            era,
            kind,
            awake: (1 << first_logs.len()) - 1,
            leader: None,
            existing_before: all,
        };
        let all_terms = [terms(1, Kind::Won(wanted)), terms(u64::MAX, Kind::Spare)];
        let last_log = |first: &usize| if elections == Elections::One { 1 << first } else { all };
        let question = Question {
            space,
            terms: &all_terms[..if elections == Elections::One { 1 } else { 2 }],
            last_logs: first_logs.iter().map(last_log).collect(),
            first_logs: first_logs.clone(),
            leaders: 0,
            commits: Vec::new(),
            allows_silent: elections == Elections::Silent,
        };
        // A search without a result must leave steps for the other entries.
        let share = *steps / 8;
        let mut left = share;
        let found = question.search(&mut left);
        *steps -= share - left;
        match found {
            Found::Run(elections) => Story::new(&question, &elections),
            Found::Nothing | Found::OutOfSteps => None,
        }
    }
}
