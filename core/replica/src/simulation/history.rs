//! What the clients of a run saw, and the order in which the servers applied the commands.
//!
//! With that order, linearizability needs no search. It holds if each call has had the result that
//! its place in the order gives it, and no call has its place before one that had already returned.

use super::equality::same;
use super::failure::{Failure, FailureKind, contrasted};
use super::model::{self, Returned, Step, Testable};
use std::collections::BTreeMap;
use std::ops::Range;

pub enum Ended<M: Testable> {
    /// A command, by its number.
    Done(usize, Returned<M>),
    NotDone(usize),
    /// A query, after this many commands.
    Answered(usize, Step, Returned<M>),
}

pub struct History<M: Testable> {
    /// All that were made, by their numbers.
    pub commands: Vec<Step>,
    /// The numbers of the commands, as far as any server has applied them.
    pub order: Vec<usize>,
    /// In the order of their ends, each with its time in ms.
    pub ended: Vec<(Range<u64>, Ended<M>)>,
    /// The query that has failed, if any.
    pub unanswered: Option<Step>,
}

/// A call at its place in the order.
struct Placed<'a, M: Testable> {
    /// Twice the number of commands before it, and one more for a command.
    place: usize,
    step: &'a Step,
    seen: Option<(&'a Range<u64>, &'a Returned<M>)>,
}

fn violation(how: &str, calls: Vec<String>) -> Failure {
    let message = format!("the history is not linearizable in the order of the log: {how}");
    Failure::new(FailureKind::NotLinearizable, message).after(calls)
}

impl<M: Testable> Placed<'_, M> {
    fn spell(&self) -> String {
        let call = self.step.spell::<M>();
        self.seen.map_or(call.clone(), |(Range { start, end }, result)| {
            format!("{call} → {result:?}, from {start} to {end} ms")
        })
    }
}

impl<M: Testable> History<M> {
    pub fn new() -> Self {
        Self { commands: Vec::new(), order: Vec::new(), ended: Vec::new(), unanswered: None }
    }

    fn placed(&self) -> Vec<Placed<'_, M>> {
        let (mut all, mut done) = (Vec::new(), BTreeMap::new());
        for (time, ended) in &self.ended {
            match ended {
                Ended::Done(number, result) => _ = done.insert(number, (time, result)),
                Ended::NotDone(_) => {}
                Ended::Answered(count, step, result) => {
                    all.push(Placed { place: 2 * count, step, seen: Some((time, result)) });
                }
            }
        }
        all.extend(self.order.iter().enumerate().map(|(count, number)| Placed {
            place: 2 * count + 1,
            step: &self.commands[*number],
            seen: done.get(number).copied(),
        }));
        all.sort_by_key(|call| call.place);
        all
    }

    /// The calls in their order. A query that has failed has no place, and so is tried at each.
    pub fn steps(&self) -> Vec<Step> {
        let placed = self.placed();
        let later = placed.iter().flat_map(|call| [call.step].into_iter().chain(&self.unanswered));
        self.unanswered.iter().chain(later).cloned().collect()
    }

    pub fn check(&self) -> Result<(), Failure> {
        self.check_counts()?;
        let (all, mut machine) = (self.placed(), model::new::<M>()?);
        // Of the calls at earlier places, the one that began last.
        let mut latest: Option<(u64, &Placed<'_, M>)> = None;
        for calls in all.chunk_by(|one, next| one.place == next.place) {
            for call in calls {
                let expected = call.step.take(&mut machine)?;
                let Some((time, result)) = call.seen else { continue };
                if !same(result, &expected) {
                    let lines = contrasted(["expected", "received"], [&expected, result]);
                    return Err(violation(
                        &format!("a result is wrong.{lines}"),
                        vec![call.spell()],
                    ));
                }
                if let Some((_, later)) = latest.filter(|(began, _)| time.end < *began) {
                    let how = "the second call comes before the first, which had already returned.";
                    return Err(violation(how, vec![call.spell(), later.spell()]));
                }
            }
            let begun = calls.iter().filter_map(|call| Some((call.seen?.0.start, call)));
            latest = latest.into_iter().chain(begun).max_by_key(|(began, _)| *began);
        }
        Ok(())
    }

    /// A command that was done is applied once, one that was not done never, and any other at most once.
    fn check_counts(&self) -> Result<(), Failure> {
        let mut counts = vec![0; self.commands.len()];
        self.order.iter().for_each(|&number| counts[number] += 1);
        let told = self.ended.iter().filter_map(|(_, ended)| match *ended {
            Ended::Done(number, _) if counts[number] == 0 => {
                Some((number, "a command has returned a result, and is lost."))
            }
            Ended::NotDone(number) if counts[number] > 0 => {
                Some((number, "a command was reported as not done, and has taken effect."))
            }
            Ended::Done(..) | Ended::NotDone(_) | Ended::Answered(..) => None,
        });
        let twice = counts.iter().position(|count| *count > 1);
        let mut all = told.chain(twice.map(|number| (number, "a command has taken effect twice.")));
        all.next().map_or(Ok(()), |(number, how)| {
            Err(violation(how, vec![self.commands[number].spell::<M>()]))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sample::Texts;

    fn push(text: &str) -> Step {
        Step::Command(model::encoded("", &text.to_owned()).expect("it is short").into())
    }

    fn count(after: usize, answer: usize) -> Ended<Texts> {
        let query = Step::Query(model::encoded("", &()).expect("it is short").into());
        Ended::Answered(after, query, Returned::Answer(answer))
    }

    fn done(number: usize, output: usize) -> Ended<Texts> {
        Ended::Done(number, Returned::Output(output))
    }

    fn verdict(order: &[usize], ended: Vec<(Range<u64>, Ended<Texts>)>) -> String {
        let commands = vec![push("a"), push("b")];
        let history = History { commands, order: order.into(), ended, unanswered: None };
        history.check().err().map_or_default(|failure| failure.message)
    }

    #[test]
    fn calls_that_overlap_may_take_effect_in_any_order() {
        let ended = vec![(0..9, done(0, 2)), (5..9, done(1, 1)), (9..12, count(0, 0))];
        assert_eq!(verdict(&[1, 0], ended), "");
        assert_eq!(verdict(&[1], vec![(0..1, count(1, 1)), (2..3, count(1, 1))]), "");
    }

    #[test]
    fn a_query_that_has_failed_is_tried_in_every_state() {
        let query = Step::Query([].into());
        let (commands, unanswered) = (vec![push("a")], Some(query.clone()));
        let history = History::<Texts> { commands, order: vec![0], ended: Vec::new(), unanswered };
        assert_eq!(history.steps(), [query.clone(), push("a"), query]);
    }

    #[test]
    fn each_kind_of_violation_is_named() {
        for (order, ended, words) in [
            (&[0][..], vec![(0..1, done(0, 1)), (2..3, count(0, 0))], "already returned"),
            (&[0], vec![(0..1, count(1, 1)), (2..3, count(0, 0))], "already returned"),
            (&[1, 0], vec![(0..1, done(0, 2)), (2..3, done(1, 1))], "already returned"),
            (&[0], vec![(0..1, count(1, 1)), (2..3, done(0, 1))], "already returned"),
            (&[0], vec![(0..1, done(0, 7))], "a result is wrong"),
            (&[0], vec![(0..1, count(1, 0))], "a result is wrong"),
            (&[], vec![(0..1, done(0, 1))], "is lost"),
            (&[0], vec![(0..1, Ended::NotDone(0))], "has taken effect"),
            (&[0, 0], Vec::new(), "twice"),
        ] {
            assert!(verdict(order, ended).contains(words), "{order:?}: {words}");
        }
    }
}
