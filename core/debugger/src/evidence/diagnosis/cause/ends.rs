//! Places for a program that ends itself, and the last resort for a finding without any.

use super::code::{Line, mentions};
use super::picker::{PLACES_MAX, Picker};
use super::{Inquiry, words as why};
use crate::evidence::catalogue::Topic;
use crate::evidence::file::Evidence;
use crate::evidence::finding::Finding;
use crate::evidence::judges::docket::say;
use crate::evidence::record::What;
use crate::evidence::report::{Explanation, Place, Step};
use crate::evidence::run::TestRun;
use crate::evidence::source::Variable;
use kvraft_engine::sorted::sort_few;
use kvraft_sim::check::Property;

/// A shorter text in a line may be part of a message by chance.
const LETTERS_MIN: usize = 8;

impl<'a> Inquiry<'a> {
    /// The line that has worded the last message, rather than the helper that prints it. If that
    /// line only checks how its function is called, the only call comes first.
    pub(super) fn of_exit(&self, found: &Finding) -> Picker<'a> {
        let mut picker = self.picker(found.record, Variable::Reply);
        let (code, message) = (&picker.code, found.headline.sentence.to_string());
        let all: Vec<_> = code.lines().collect();
        let best = all.iter().map(|line| letters_in(line, &message)).max();
        let is_best = |line: &&Line<'a>| Some(letters_in(line, &message)) == best;
        let Some(line) = only(all.iter().filter(is_best)).filter(|_| best >= Some(LETTERS_MIN))
        else {
            return picker;
        };
        let call = line.function.and_then(|function| {
            let mut before = code.body(function).into_iter().take_while(|it| *it != line).skip(1);
            let has_acted =
                before.any(|it| it.assignment().is_some() || mentions(it.text, "lock("));
            only(all.iter().filter(|it| it.calls(function))).filter(|_| !has_acted)
        });
        if let Some(call) = call {
            picker.add(call, why::CALLS, Variable::Reply);
        }
        picker.add(line, why::GIVES_UP, Variable::Reply);
        picker
    }

    /// A program that gives up while a term has two leaders gets their steps and their first places.
    /// That one has led to the other is likely, but not proven, so they are not its cause.
    pub(super) fn add_rivals(&self, end: &mut Explanation, rivals: &Explanation) {
        let record = end.finding.record;
        let term = self.step_in(rivals.finding.record).and_then(|step| step.now.leads());
        let leaders = self.timeline.latest(record).filter(|step| step.now.leads() == term);
        if rivals.finding.property != Some(Property::ElectionSafety)
            || !matches!(end.finding.topic(), Topic::Panic | Topic::Exit)
            || end.finding.headline.sentence.to_string().contains("runtime error")
            || end.cause.is_some()
            || term.is_none()
            || leaders.count() < 2
        {
            return;
        }
        let own = std::mem::take(&mut end.steps);
        let added =
            rivals.steps.iter().filter(|step| own.iter().all(|it| it.record != step.record));
        end.steps =
            added.chain(&own).map(|step| Step { is_cause: false, ..step.clone() }).collect();
        sort_few(&mut end.steps, |one, other| one.record < other.record);
        let theirs = rivals.places.iter().filter(|one| end.places.iter().all(|it| it.at != one.at));
        let theirs = theirs.take(PLACES_MAX - 1).chain(&end.places);
        end.places = theirs.take(PLACES_MAX).cloned().collect();
    }
}

impl Evidence {
    /// The last step of Raft before a finding about Raft.
    pub(super) fn last_place(&self, run: &TestRun, found: &Finding) -> Option<Place> {
        if found.topic() == Topic::Service || found.property == Some(Property::Linearizability) {
            return None;
        }
        let is_own = |record: &usize| {
            matches!(run.records[*record].what, What::Shown { server, .. }
                if Some(server) == found.server)
        };
        let records = || (0..=found.record).rev();
        records().filter(is_own).chain(records()).find_map(|record| {
            let section = self.section(run, record)?;
            let at = section.writes().last().map(|(_, at)| at).or(section.lock)?;
            Some(Place {
                at: at.to_owned(),
                function: self.sources(run).function_at(at).map(|it| it.name.clone()),
                record,
                why: say(why::RAN_LAST, &[]),
                is_missing: false,
            })
        })
    }
}

fn only<'a: 'b, 'b>(mut lines: impl Iterator<Item = &'b Line<'a>>) -> Option<Line<'a>> {
    lines.next().copied().filter(|_| lines.next().is_none())
}

/// The length of the first string in a line without its `%v`, if a message has all of that.
fn letters_in(line: &Line<'_>, message: &str) -> usize {
    let format = line.text.split('"').nth(1).unwrap_or_default().trim_end_matches("\\n");
    let mut pieces = format.split('%');
    let first = pieces.next();
    let rest = pieces.filter_map(|piece| piece.split_once(char::is_alphabetic)).map(|it| it.1);
    let length = |piece: &str| message.contains(piece).then_some(piece.len());
    first.into_iter().chain(rest).map(length).sum::<Option<usize>>().unwrap_or(0)
}
