//! Compares the answers with searches over all interleavings, which share no code with them.

use crate::{seeds, verdict};
use kvraft_sim::logs::{Fate, Log, Logs, Moment, STEPS};
use std::collections::{BTreeMap, BTreeSet};

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Server {
    log: Vec<u64>,
    term: u64,
    leads: bool,
    commit: usize,
}

/// The servers in sorted order, and the longest log that a leader has committed.
type State = (Vec<Server>, Vec<u64>);

fn last(log: &[u64]) -> (u64, usize) {
    (log.last().copied().unwrap_or(0), log.len())
}

/// One AppendEntries with one entry, if it passes the consistency check and changes the log.
fn with_entry(own: &[u64], leader: &[u64], at: usize) -> Option<Vec<u64>> {
    let fits = at == 0 || own.get(at - 1) == leader.get(at - 1);
    (fits && own.get(at) != leader.get(at)).then(|| [&own[..at], &leader[at..=at]].concat())
}

fn moves((servers, committed): &State, terms: u64, length: usize) -> Vec<State> {
    let mut all = Vec::new();
    let mut add = |change: &dyn Fn(&mut Vec<Server>), committed: &[u64]| {
        let mut next = servers.clone();
        change(&mut next);
        next.sort();
        all.push((next, committed.to_vec()));
    };
    for (at, own) in servers.iter().enumerate() {
        for term in own.term + 1..=terms {
            add(&|next| (next[at].term, next[at].leads) = (term, false), committed);
            for set in (0..1u32 << servers.len()).filter(|set| set >> at & 1 == 1) {
                let voters = || (0..servers.len()).filter(move |it| set >> it & 1 == 1);
                let grants =
                    |it: usize| servers[it].term < term && last(&servers[it].log) <= last(&own.log);
                if voters().count() == servers.len() / 2 + 1 && voters().all(grants) {
                    add(
                        &|next| {
                            voters()
                                .for_each(|it| (next[it].term, next[it].leads) = (term, it == at));
                        },
                        committed,
                    );
                }
            }
        }
        if !own.leads {
            continue;
        }
        if own.log.len() < length {
            add(&|next| next[at].log.push(own.term), committed);
        }
        for index in 0..own.log.len() {
            let has = |it: &&Server| it.term == own.term && it.log.get(index) == Some(&own.term);
            if index >= committed.len() && 2 * servers.iter().filter(has).count() > servers.len() {
                add(&|_| {}, &own.log[..=index]);
            }
            for (other, follower) in
                servers.iter().enumerate().filter(|(_, it)| it.term <= own.term)
            {
                if let Some(log) = with_entry(&follower.log, &own.log, index) {
                    add(
                        &|next| {
                            next[other].log.clone_from(&log);
                            (next[other].term, next[other].leads) = (own.term, false);
                        },
                        committed,
                    );
                }
            }
        }
    }
    all
}

/// A leader commits, a follower hears of it, or a server restarts with an earlier commit index.
fn commit_moves(servers: &[Server]) -> Vec<Vec<Server>> {
    let mut all = Vec::new();
    let mut add = |at: usize, term: u64, leads: bool, commit: usize| {
        let mut next = servers.to_vec();
        next[at] = Server { term, leads, commit, ..next[at].clone() };
        next.sort();
        all.push(next);
    };
    for (at, own) in servers.iter().enumerate() {
        (0..=own.commit).for_each(|commit| add(at, own.term, false, commit));
        if !own.leads {
            continue;
        }
        for index in own.commit..own.log.len() {
            let has = |it: &&Server| it.term == own.term && it.log.get(index) == Some(&own.term);
            if 2 * servers.iter().filter(has).count() > servers.len() {
                add(at, own.term, true, index + 1);
            }
        }
        for (other, follower) in servers.iter().enumerate() {
            for commit in follower.commit + 1..=own.commit {
                if follower.term <= own.term && follower.log.starts_with(&own.log[..commit]) {
                    add(other, own.term, false, commit);
                }
            }
        }
    }
    all
}

fn reachable<S: Ord + Clone>(first: S, moves: impl Fn(&S) -> Vec<S>) -> BTreeSet<S> {
    let (mut seen, mut open) = (BTreeSet::from([first.clone()]), vec![first]);
    while let Some(state) = open.pop() {
        open.extend(moves(&state).into_iter().filter(|next| seen.insert(next.clone())));
    }
    seen
}

/// All sorted lists of `count` items.
fn multisets<T: Clone>(items: &[T], count: usize) -> Vec<Vec<T>> {
    if count == 0 {
        return vec![Vec::new()];
    }
    let with_first = |at: usize| {
        multisets(&items[at..], count - 1)
            .into_iter()
            .map(move |rest| [&items[at..=at], &rest].concat())
    };
    (0..items.len()).flat_map(with_first).collect()
}

fn all_logs(terms: u64, length: usize) -> Vec<Vec<u64>> {
    let terms: Vec<u64> = (1..=terms).collect();
    let logs: BTreeSet<_> = (0..=length).flat_map(|len| multisets(&terms, len)).collect();
    logs.into_iter().collect()
}

fn states(servers: usize, terms: u64, length: usize) -> BTreeSet<State> {
    reachable((vec![Server::default(); servers], Vec::new()), |state| moves(state, terms, length))
}

fn assert_verdict(logs: &Logs, is_possible: bool) {
    let verdict = verdict(logs);
    assert!(
        !["unknown", "no-run"].contains(&verdict) && (verdict == "yes") == is_possible,
        "{verdict}: {logs:?}"
    );
}

/// The plain search may make logs that are one entry longer than those in the question.
#[test]
fn logs_and_commit_indexes_can_arise_exactly_if_a_plain_search_reaches_them() {
    for (servers, terms, shown, possible) in
        [(2, 4, 3, 119), (3, 4, 3, 1592), (4, 3, 2, 207), (5, 3, 2, 570)]
    {
        let mut reached = BTreeMap::<Vec<Vec<u64>>, Vec<u64>>::new();
        for (all, committed) in states(servers, terms, shown + usize::from(servers < 5)) {
            let longest = reached.entry(all.into_iter().map(|it| it.log).collect()).or_default();
            *longest = committed.max(longest.clone());
        }
        let mut count = 0;
        for case in multisets(&all_logs(terms, shown), servers) {
            let mut logs = Logs::of_terms(case.clone());
            logs.servers.iter_mut().for_each(|log| log.term = Some(terms));
            assert_verdict(&logs, reached.contains_key(&case));
            let Some(committed) = reached.get(&case) else { continue };
            count += 1;
            for (at, log) in case.iter().enumerate() {
                for len in 1..=log.len() {
                    let mut logs = logs.clone();
                    logs.servers[at].commit = Some(len as u64);
                    assert_verdict(&logs, committed.starts_with(&log[..len]));
                }
            }
        }
        assert_eq!(count, possible);
    }
}

#[test]
fn given_terms_leaders_and_commit_indexes_can_arise_exactly_if_a_plain_search_reaches_them() {
    let (terms, shown) = (3, 2);
    let reached = reachable(vec![Server::default(); 3], |servers| {
        let others = moves(&(servers.clone(), Vec::new()), terms, shown + 1);
        others.into_iter().map(|state| state.0).chain(commit_moves(servers)).collect()
    });
    let mut servers = Vec::new();
    for log in all_logs(terms, shown) {
        for (term, commit) in (last(&log).0.max(1)..=terms)
            .flat_map(|term| (0..=log.len()).map(move |commit| (term, commit)))
        {
            let server = |leads| Server { log: log.clone(), term, leads, commit };
            servers.extend([false, true].map(server));
        }
    }
    servers.sort();
    let cases = multisets(&servers, 3);
    assert!(cases.len() > 50_000);
    for case in cases {
        let given = |it: &Server| Log {
            terms: it.log.clone(),
            term: Some(it.term),
            is_leader: it.leads,
            commit: Some(it.commit as u64),
            ..Log::default()
        };
        let mut logs = Logs { base: 0, servers: case.iter().map(given).collect() };
        assert_verdict(&logs, reached.contains(&case));
        if case.iter().all(|it| it.commit == 0) {
            logs.servers.iter_mut().for_each(|log| log.commit = None);
            assert_verdict(&logs, reached.contains(&case));
        }
    }
}

/// The logs with which a leader can begin, if at most two leaders append an entry.
fn future_leaders(logs: &[Vec<u64>]) -> BTreeSet<Vec<u64>> {
    const NEW: u64 = 100;
    // The logs with a mark on the leader's, and the term of the next new entry.
    let first: (Vec<(Vec<u64>, bool)>, u64) =
        (logs.iter().map(|log| (log.clone(), false)).collect(), NEW);
    let states = reachable(first, |(all, term)| {
        let mut moves = Vec::new();
        for (at, (own, leads)) in all.iter().enumerate() {
            if 2 * all.iter().filter(|it| last(&it.0) <= last(own)).count() > all.len() {
                let mut next: Vec<_> =
                    all.iter().enumerate().map(|(other, it)| (it.0.clone(), other == at)).collect();
                moves.push((next.clone(), *term));
                next[at].0.push(*term);
                moves.extend((*term < NEW + 2).then_some((next, term + 1)));
            }
            for (other, index) in (0..all.len())
                .filter(|_| *leads)
                .flat_map(|it| (0..own.len()).map(move |index| (it, index)))
            {
                let Some(log) = with_entry(&all[other].0, own, index) else { continue };
                let mut next = all.clone();
                next[other].0 = log;
                moves.push((next, *term));
            }
        }
        for state in &mut moves {
            state.0.sort();
        }
        moves
    });
    states.into_iter().flat_map(|state| state.0).filter(|it| it.1).map(|it| it.0).collect()
}

#[test]
fn fates_are_those_of_a_plain_search() {
    let mut counts = [0; 3];
    let several_elections = vec![vec![1, 1, 4], vec![1, 2], vec![1], vec![1, 5], vec![1, 5]];
    let small = [(2, 4, 3), (3, 4, 3), (4, 3, 2), (5, 3, 2)].into_iter();
    let small =
        small.flat_map(|(servers, terms, length)| multisets(&all_logs(terms, length), servers));
    for case in seeds::sample(small).chain([several_elections]) {
        let Some(fates) = Moment::of_logs(&Logs::of_terms(case.clone())).fates(STEPS) else {
            continue;
        };
        let leaders = future_leaders(&case);
        let mut named = BTreeSet::new();
        for entries in fates {
            for index in entries.first..=entries.last {
                let at = usize::try_from(index - 1).expect("it is small");
                let having =
                    leaders.iter().filter(|log| log.get(at) == Some(&entries.term)).count();
                let (kind, is_right) = match entries.fate {
                    Fate::Safe => (0, having == leaders.len()),
                    Fate::Lost => (1, having == 0),
                    Fate::Open { .. } => (2, 0 < having && having < leaders.len()),
                    Fate::Unknown => (0, false),
                };
                assert!(is_right, "entry {index} of {case:?}: {:?}", entries.fate);
                counts[kind] += 1;
                named.extend(entries.servers.iter().map(|&server| (server, index)));
            }
        }
        assert_eq!(named.len(), case.iter().map(Vec::len).sum::<usize>(), "{case:?}");
    }
    assert!(counts.iter().all(|count| *count > seeds::scaled(100)), "{counts:?}");
}
