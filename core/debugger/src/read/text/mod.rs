//! Reads what people's own programs print: the output of `go test`, with their lines in it.
//!
//! The `frame` divides the `printed` lines into tests, by the `marks`, `complaint`s and `stacks`
//! among them. The `style` of the log gives each other line a `meaning`, mostly in the `general`
//! way, from the `tokens` of a `dictionary`. Then `trust` holds the lines of a test against each
//! other, and only what is left beyond doubt reaches the judges.

mod beside;
mod calendar;
mod complaint;
mod dictionary;
mod etcd;
mod frame;
mod general;
mod hashicorp;
mod headings;
mod ids;
mod joined;
mod library;
mod marks;
mod meaning;
mod printed;
mod records;
mod stacks;
mod style;
mod time;
mod tokens;
mod trust;
mod wrapped;

pub(crate) use beside::add_results;
pub(crate) use complaint::{NO_PROGRAM, NOT_BUILT, UNKNOWN_RPC, is_compile_error, messages};
pub(crate) use joined::{join, place_of};
pub(crate) use stacks::RACE;
pub(crate) use trust::Cluster;
pub(crate) use wrapped::Unwrapper;

use super::apply_error::ApplyError;
use crate::run::asides::Origin;
use crate::run::entries::Entries;
use crate::run::file::{Evidence, SERVERS_MAX};
use crate::run::lines::Lines;
use crate::run::record::What;
use crate::run::test_run::TestRun;
use crate::run::usage::{Doubt, Use};
use frame::{Frame, Section};
use kvraft_engine::hash::fingerprint;
use meaning::{Event, Meaning};
use printed::Printed;
use records::Recorder;
use std::ops::RangeInclusive;
use style::Style;
use time::Stamp;

/// Reads a log. Each line that is not empty becomes a record. `told` is what the user says of the
/// servers of each test.
pub(crate) fn read(mut lines: Lines, told: Cluster) -> Evidence {
    let printed = Printed::new(&lines, |_| false);
    let frame = Frame::of(&printed);
    let own = (1..=printed.count()).filter(|line| !frame.is_testers(*line));
    let style = Style::of(own.map(|line| printed.get(line)).filter(|text| !text.is_empty()));
    let mut log = Evidence::default();
    log.reading.style = style.name();
    let mut uses = vec![Use::Text; printed.count() as usize];
    for (place, section) in frame.sections.iter().enumerate() {
        let last = frame.sections.get(place + 1).map_or(printed.count(), |next| next.after);
        let mut test = Test::read(&printed, section.after + 1..=last, style, &frame);
        let mut run = test.cluster(section);
        test.learn_terms();
        test.doubt(section, frame.is_mixed, told);
        test.record(section, &mut run, &mut log.entries);
        for (line, meaning) in test.numbers.iter().zip(&test.meanings) {
            let purpose =
                if frame.is_testers(*line) { Use::Tester } else { use_of(&run, *line, meaning) };
            uses[*line as usize - 1] = purpose;
            log.reading.lines += 1;
            log.reading.with_term += u32::from(meaning.term.is_some());
            log.reading.understood += u32::from(matches!(purpose, Use::Tester | Use::Fact));
            if purpose == Use::Text {
                log.reading.first_unread.get_or_insert(*line);
            }
        }
        let names_course =
            |line: &u32| frame.is_testers(*line) && printed.get(*line).contains(COURSE);
        test.origin.is_of_course = section.title.is_some() || test.numbers.iter().any(names_course);
        log.entries.asides.add_origin(run.first_line(), test.origin);
        log.runs.push(run);
    }
    lines.set_uses(uses);
    Evidence { lines, ..log }
}

/// The beginning of the names of the course's Go packages.
const COURSE: &str = "6.5840/";

/// What has become of a line of the program's own.
fn use_of(run: &TestRun, line: u32, meaning: &Meaning) -> Use {
    let records = &run.records[run.records.partition_point(|record| record.line < line)..];
    let mut own = records.iter().take_while(|record| record.line == line);
    match own.find(|record| !matches!(record.what, What::Said { .. })) {
        None => Use::Text,
        Some(record) if record.is_guess => Use::Guess(meaning.why_guessed()),
        Some(_) => Use::Fact,
    }
}

/// The lines of one test that are not empty. The three lists have the same length.
#[derive(Default)]
struct Test {
    numbers: Vec<u32>,
    stamps: Vec<Option<Stamp>>,
    meanings: Vec<Meaning>,
    origin: Origin,
}

impl Test {
    fn read(
        printed: &Printed<'_>,
        numbers: RangeInclusive<u32>,
        style: Style,
        frame: &Frame,
    ) -> Self {
        let mut library = style.library();
        if let Some(library) = &mut library {
            numbers.clone().for_each(|at| library.learn(&printed.get(at), &printed.source(at)));
        }
        let mut test = Self::default();
        for number in numbers {
            let line = printed.get(number);
            if line.is_empty() {
                continue;
            }
            let (stamp, meaning) = if frame.is_testers(number) {
                (None, ApplyError::of(&line).map_or_default(Meaning::from))
            } else {
                let (stamp, words) = time::split(&line);
                let source = library.as_ref().map_or_default(|_| printed.source(number));
                let mut meaning = style.read(words, &source, library.as_mut());
                // Text in a code page is lost, and with it perhaps a "not".
                meaning.require(!line.contains("\u{fffd}\u{fffd}"), Doubt::Wording);
                match printed.joined(number) {
                    Some(joined) => {
                        (joined.stamp, Meaning { file: fingerprint(&joined.file), ..meaning })
                    }
                    None => (stamp.or_else(|| printed.stamp(number)), meaning),
                }
            };
            test.numbers.push(number);
            test.stamps.push(stamp);
            test.meanings.push(meaning);
        }
        if let Some(library) = library {
            (test.origin.ids, test.origin.speakers) =
                (library.labels(), library.ids().speakers().to_vec());
        }
        test
    }

    /// The run without its records. Lines lose a server whose number is far from all others.
    fn cluster(&mut self, section: &Section) -> TestRun {
        /// The size of the largest cluster of the course. A higher number needs more than a
        /// mention.
        const USUAL: u32 = 7;
        let counts = |line: &&Meaning| {
            line.server < Some(USUAL.into())
                || matches!(line.event, Some(Event::Role(_) | Event::Vote(_)))
        };
        let named =
            self.meanings.iter().filter(counts).filter_map(|line| u32::try_from(line.server?).ok());
        let seen = named.fold(0, |seen, server| seen | 1_u64.checked_shl(server).unwrap_or(0));
        let seen = (0..SERVERS_MAX).filter(|server| seen >> server & 1 == 1);
        let end =
            seen.clone().fold(0, |end, server| if server < end + USUAL { server + 1 } else { end });
        let told = section.servers.filter(|servers| *servers <= SERVERS_MAX);
        let may_count_from_1 = section.title.is_none() || told.is_some_and(|told| end == told + 1);
        let first = u32::from(may_count_from_1 && end > 0 && seen.min() != Some(0));
        let run = TestRun {
            name: section.name().to_owned(),
            result: section.result(),
            servers: told.unwrap_or(end - first),
            first,
            ..TestRun::default()
        };
        for line in &mut self.meanings {
            line.server = line.server.filter(|server| run.server(*server).is_some());
        }
        run
    }

    /// Takes the 3 of `[3] S1` for the term, if it mostly is the term that the same line names.
    fn learn_terms(&mut self) {
        let both = self.meanings.iter().filter_map(|line| Some(line.unlabelled? == line.term?));
        let (compared, equal) = (both.clone().count(), both.filter(|is_equal| *is_equal).count());
        let numbers = self.meanings.iter().filter_map(|line| line.unlabelled);
        let could_be = numbers.clone().min() <= Some(1)
            && numbers.max() < Some(1000)
            && self
                .meanings
                .iter()
                .any(|line| line.unlabelled.is_some() && line.unlabelled != line.server);
        let is_term = if compared == 0 { could_be } else { equal * 4 >= compared * 3 };
        for line in &mut self.meanings {
            let Some(number) = line.unlabelled else { continue };
            // A number that is not the term may be that of a group.
            line.names_group |= !is_term && line.is_sure && line.unlabelled != line.server;
            if is_term && line.term.is_none() && (0..1_000_000).contains(&number) {
                line.term = Some(number);
                line.require(equal >= 10, Doubt::Wording);
            }
        }
    }

    fn doubt(&mut self, section: &Section, is_mixed: bool, told: Cluster) {
        let occurs = |event| self.meanings.iter().any(|line| line.event == Some(event));
        let (has_starts, has_connects) = (occurs(Event::Start), occurs(Event::Link(true)));
        // Before the title and after the result, servers of another test may speak.
        let own =
            section.title.as_ref().map_or(0, |(_, line)| *line)..section.end.unwrap_or(u32::MAX);
        for (number, line) in self.numbers.iter().zip(&mut self.meanings) {
            line.require(own.contains(number), Doubt::OutsideTest);
            // A log that never tells of a server's return would show it as gone for ever.
            line.event.take_if(|event| {
                *event == Event::Crash && !has_starts
                    || *event == Event::Link(false) && !has_connects
            });
        }
        let title = section.title.as_ref().filter(|_| !is_mixed);
        let known = title.map_or(Cluster::Unknown, |(title, _)| Cluster::of(title));
        // To join files is to say that they come from one cluster.
        let is_joined = self.meanings.iter().any(|line| line.file != 0);
        let known = if is_joined { known.max(Cluster::One) } else { known };
        trust::doubt(&mut self.meanings, known, told);
    }

    fn record(&self, section: &Section, run: &mut TestRun, entries: &mut Entries) {
        let spoken = self.meanings.iter().filter(|line| line.server.is_some()).count();
        let (clock, times) = time::times(&self.stamps, section.duration, spoken);
        run.clock = clock;
        let mut recorder = Recorder::new(run, entries);
        for ((time, line), meaning) in times.into_iter().zip(&self.numbers).zip(&self.meanings) {
            recorder.add(time, *line, meaning);
        }
        if let Some((stall, line)) = &section.panic
            && let Some(record) = run.records.iter_mut().rfind(|record| record.line == *line)
        {
            record.what = What::Stalled(Box::new(stall.clone()));
        }
    }
}

#[cfg(test)]
mod tests;
