//! Removes old calls from a history, so that a linearizable history stays linearizable.
//!
//! A Put hides everything that took effect before it. So each key's history can begin at an old
//! Put, its *anchor*. Calls that returned before the anchor was called are removed. Puts and
//! Appends that overlap it stay, because they may take effect after it, and their answers fit any
//! value. Writes with an unknown outcome stay for ever. A call that changed nothing can always be
//! removed.
//!
//! Versions count the removed writes, so a shortened history is judged [`without_version`].

use super::{Verdict, check};
use crate::sim::Operation;
use kvraft_engine::kv::{Answer, Command};
use kvraft_engine::sorted::SortedMap;
use kvraft_engine::tape::Tape;
use kvraft_engine::types::Tick;

/// For each call, whether it stays. The `recent` latest calls and those under way always do.
pub(super) fn needed(history: &Tape<Operation>, recent: usize) -> Vec<bool> {
    let mut stays = vec![true; history.len()];
    let old = history.len().saturating_sub(recent);
    let Some(first_recent) = history.get(old) else { return stays };
    let mut keys: SortedMap<&str, Vec<(usize, &Operation)>> = SortedMap::new();
    for (at, call) in history.range(0..old).enumerate() {
        keys.get_or_default(call.command.key()).push((at, call));
    }
    for calls in keys.values() {
        let anchor = anchor(calls, first_recent.call);
        let mut has_read = false;
        for &(at, call) in calls.iter().rev() {
            let Some(returned) = call.returned else { continue };
            stays[at] = match call.answer {
                None | Some(Answer::Maybe) => !matches!(call.command, Command::Get { .. }),
                Some(Answer::Ok) => anchor.is_none_or(|(from, _)| from <= returned),
                // The latest read stays, because it shows the order of the writes before it.
                Some(_) => {
                    let is_latest = !std::mem::replace(&mut has_read, true);
                    is_latest && anchor.is_none_or(|(_, to)| to < call.call)
                }
            };
        }
    }
    stays
}

/// The call and return of the latest Put that returned before `before`, and that overlaps no call
/// which must stay and whose answer depends on the value.
fn anchor(calls: &[(usize, &Operation)], before: Tick) -> Option<(Tick, Tick)> {
    let mut obstacles = vec![(before, Tick(u64::MAX))];
    let mut puts = Vec::new();
    for (_, one) in calls {
        match (one.returned, &one.command, &one.answer) {
            (None, ..) => obstacles.push((one.call, Tick(u64::MAX))),
            (Some(end), Command::Put { .. }, Some(Answer::Ok)) => puts.push((one.call, end)),
            (Some(end), command, Some(Answer::Ok))
                if !matches!(command, Command::Append { .. }) =>
            {
                obstacles.push((one.call, end));
            }
            _ => {}
        }
    }
    puts.into_iter().rfind(|put| obstacles.iter().all(|other| put.1 < other.0 || other.1 < put.0))
}

/// The call with what it says about values, and nothing about versions.
pub(super) fn without_version(call: &Operation) -> Operation {
    let (command, answer) = match (&call.command, &call.answer) {
        (Command::Get { key, .. }, Some(Answer::Versioned { value, .. })) => {
            (Command::get(key.clone()), Some(Answer::Value(value.clone())))
        }
        (Command::PutAt { key, value, .. }, None | Some(Answer::Ok | Answer::Maybe)) => {
            let answer = call.answer.clone().filter(|answer| *answer == Answer::Ok);
            (Command::Put { key: key.clone(), value: value.clone() }, answer)
        }
        (Command::PutAt { key, .. }, _) => (Command::get(key.clone()), None),
        _ => return call.clone(),
    };
    Operation { command, answer, ..*call }
}

/// Like [`check`], for a history from which `compact auto` has removed calls. Versions are ignored.
pub fn check_shortened<'a>(
    history: impl IntoIterator<Item = &'a Operation>,
    steps: u64,
) -> Verdict {
    check(&history.into_iter().map(without_version).collect::<Vec<_>>(), steps)
}

#[cfg(test)]
mod tests {
    use super::*;
    use kvraft_engine::kv::{ReadMode, Store, Text};
    use kvraft_engine::rng::Rng;
    use kvraft_engine::types::{ClientId, RequestNumber};

    /// Overlapping calls of all kinds on two keys; the nth takes effect at tick 20 + 4n.
    fn linearizable(rng: &mut Rng) -> Vec<Operation> {
        let mut store = Store::default();
        let mut calls = Vec::new();
        for number in 0..80 {
            let key: Text = rng.below(2).to_string().into();
            let value: Text = rng.below(4).to_string().into();
            let command = match rng.below(10) {
                0..3 => Command::Put { key, value },
                3 => Command::Append { key, value },
                4 => Command::Delete { key },
                5 => Command::Cas { key, expected: "1".into(), new: value },
                6 => Command::PutAt { key, value, version: rng.below(3) },
                7 => Command::Get { key, via: ReadMode::Version },
                _ => Command::get(key),
            };
            let answer = store.execute(&command);
            let answer = (rng.below(30) > 0).then_some(answer);
            let effect = 20 + 4 * number;
            let (call, returned) =
                (Tick(effect - rng.below(12)), Some(Tick(effect + rng.below(12))));
            let (client, number) = (ClientId(1), RequestNumber(number));
            calls.push(Operation { client, number, command, call, returned, answer });
        }
        calls.sort_by_key(|one| one.call);
        calls
    }

    #[test]
    fn a_linearizable_history_stays_so_and_becomes_short() {
        let (mut rng, mut left) = (Rng::new(1), 0);
        for _ in 0..1000 {
            let mut history = Tape::from(linearizable(&mut rng));
            for recent in [60, 30, 10] {
                history.retain_marked(&needed(&history, recent));
                assert_eq!(check_shortened(&history, 10_000_000), Verdict::Linearizable);
            }
            left += history.len();
        }
        assert!(left < 1000 * 25, "{left}");
    }

    #[test]
    fn a_stale_read_of_a_key_written_long_ago_is_still_found() {
        let call = |at: u64, command, answer| Operation {
            client: ClientId(1),
            number: RequestNumber(at),
            command,
            call: Tick(2 * at),
            returned: Some(Tick(2 * at + 1)),
            answer: Some(answer),
        };
        let put = |at: u64| {
            let key = if at < 2 { "x" } else { "y" }.into();
            call(at, Command::Put { key, value: at.to_string().into() }, Answer::Ok)
        };
        let mut history: Tape<Operation> = (0..500).map(put).collect();
        history.retain_marked(&needed(&history, 5));
        assert_eq!(history.len(), 7);
        for answer in [Answer::NoKey, Answer::Value("0".into())] {
            let stale = call(500, Command::get("x"), answer);
            let verdict = check_shortened(history.iter().chain([&stale]), 1000);
            assert_eq!(verdict, Verdict::Illegal { key: "x".into() });
        }
    }
}
