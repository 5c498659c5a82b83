//! Reads what people's own programs print: the output of `go test`, with their lines in it.
//!
//! The `frame` divides the text into tests. The `style` of the log gives each line a `meaning`,
//! mostly in the `general` way, from the `tokens` of a `dictionary`. Then `trust` holds the lines
//! of a test against each other, and only what is left beyond doubt reaches the judges.

mod dictionary;
mod etcd;
mod frame;
mod general;
mod meaning;
mod records;
mod sniff;
mod style;
mod time;
mod tokens;
mod trust;

pub use sniff::is_log;

use super::entries::Entries;
use super::file::{Reading, SERVERS_MAX};
use super::lines::Lines;
use super::record::What;
use super::run::{TestResult, TestRun};
use frame::{Frame, Section, plain};
use meaning::{Event, Meaning};
use records::Recorder;
use std::ops::RangeInclusive;
use style::Style;
use time::Stamp;
use trust::Cluster;

/// Reads a log. Each line that is not empty becomes a record.
pub(super) fn read(lines: &Lines, entries: &mut Entries) -> (Vec<TestRun>, Reading) {
    let frame = Frame::of(lines);
    let is_testers = |line: u32| frame.is_testers[line as usize - 1];
    let own = lines.iter().filter(|(line, text)| !is_testers(*line) && !text.is_empty());
    let style = Style::of(own.map(|(_, text)| plain(text)));
    let mut reading = Reading { style: style.name(), ..Reading::default() };
    let mut runs = Vec::new();
    for (place, section) in frame.sections.iter().enumerate() {
        let last = frame.sections.get(place + 1).map_or(lines.count(), |next| next.after);
        let mut test = Test::read(lines, section.after + 1..=last, style, &frame);
        let mut run = test.cluster(section);
        test.learn_terms();
        test.doubt(section, frame.is_mixed);
        test.record(section, &mut run, entries);
        for (line, meaning) in test.numbers.iter().zip(&test.meanings) {
            reading.lines += 1;
            reading.with_term += u32::from(meaning.term.is_some());
            if meaning.server.is_some() || is_testers(*line) {
                reading.understood += 1;
            } else {
                reading.first_unread.get_or_insert(*line);
            }
        }
        runs.push(run);
    }
    (runs, reading)
}

/// The lines of one test that are not empty. The lists have the same length.
#[derive(Default)]
struct Test {
    numbers: Vec<u32>,
    stamps: Vec<Option<Stamp>>,
    meanings: Vec<Meaning>,
}

impl Test {
    fn read(lines: &Lines, numbers: RangeInclusive<u32>, style: Style, frame: &Frame) -> Self {
        let (mut test, mut ids) = (Self::default(), etcd::Ids::default());
        for number in numbers {
            let line = plain(lines.get(number));
            if !line.is_empty() {
                let is_testers = frame.is_testers[number as usize - 1];
                let (stamp, words) = time::split(if is_testers { "" } else { &line });
                test.numbers.push(number);
                test.stamps.push(stamp);
                test.meanings.push(style.read(words, &mut ids));
            }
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
        let title = section.title.as_ref().filter(|_| section.name.is_empty());
        let text = |is_passed| if is_passed { String::new() } else { section.complaint.clone() };
        let run = TestRun {
            name: title.map_or(&section.name, |(title, _)| title).clone(),
            result: section
                .is_passed
                .map(|is_passed| TestResult { is_passed, text: text(is_passed) }),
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
                line.is_sure &= equal >= 10;
            }
        }
    }

    fn doubt(&mut self, section: &Section, is_mixed: bool) {
        let occurs = |event| self.meanings.iter().any(|line| line.event == Some(event));
        let (has_starts, has_connects) = (occurs(Event::Start), occurs(Event::Link(true)));
        // Before the title and after the result, servers of another test may speak.
        let own =
            section.title.as_ref().map_or(0, |(_, line)| *line)..section.end.unwrap_or(u32::MAX);
        for (number, line) in self.numbers.iter().zip(&mut self.meanings) {
            line.is_sure &= own.contains(number);
            // A log that never tells of a server's return would show it as gone for ever.
            line.event.take_if(|event| {
                *event == Event::Crash && !has_starts
                    || *event == Event::Link(false) && !has_connects
            });
        }
        let title = section.title.as_ref().filter(|_| !is_mixed);
        trust::doubt(
            &mut self.meanings,
            title.map_or(Cluster::Unknown, |(title, _)| Cluster::of(title)),
        );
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
