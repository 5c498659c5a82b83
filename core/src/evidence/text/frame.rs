//! What `go test` and the course's tester print: it divides a log into tests.

use super::tokens::span;
use crate::evidence::lines::Lines;
use crate::evidence::record::{Stall, StallReason};
use std::borrow::Cow;

/// The part of a log that belongs to one test.
#[derive(Debug, Default)]
pub(super) struct Section {
    /// The number of lines before it. It ends where the next one begins.
    pub after: u32,
    /// Go's name of the test.
    pub name: String,
    /// The course's title of the test, and its line.
    pub title: Option<(String, u32)>,
    pub is_passed: Option<bool>,
    pub complaint: String,
    /// The time that the test took, in microseconds.
    pub duration: Option<u64>,
    /// The number of servers, which the tester prints for a test that passes.
    pub servers: Option<u32>,
    /// The first panic, and its line.
    pub panic: Option<(Stall, u32)>,
    /// The line of the first result.
    pub end: Option<u32>,
    /// Whether Go has given its verdict, or the process has ended.
    is_closed: bool,
}

/// The tests of a log.
#[derive(Debug, Default)]
pub(super) struct Frame {
    pub sections: Vec<Section>,
    /// For each line, whether the tester or Go has printed it.
    pub is_testers: Vec<bool>,
    /// Whether a test began before another had ended, so that their lines may be mixed.
    pub is_mixed: bool,
    current: Section,
    /// The last line that the tester has printed.
    last: u32,
    /// Whether the lines are those of a stack trace or of a report of a race.
    is_in_dump: bool,
}

/// A line without the escape sequences for colours.
pub(super) fn plain(line: &str) -> Cow<'_, str> {
    let line = line.trim_start_matches('\u{feff}').trim_end();
    let Some((first, rest)) = line.split_once('\u{1b}') else { return line.into() };
    let parts = rest.split('\u{1b}');
    let parts =
        parts.filter_map(|part| Some(part.split_once(|c: char| c.is_ascii_alphabetic())?.1));
    [first].into_iter().chain(parts).collect::<String>().into()
}

impl Frame {
    pub(super) fn of(lines: &Lines) -> Self {
        let mut frame = Self::default();
        for (number, line) in lines.iter() {
            let line = plain(line);
            let text = line.trim();
            let is_testers = frame.beginning(number, text)
                || frame.result(number, text)
                || frame.trouble(number, text);
            frame.is_testers.push(is_testers);
            if is_testers {
                frame.last = number;
            }
        }
        frame.begin(lines.count());
        frame
    }

    fn begin(&mut self, after: u32) {
        let next = Section { after, ..Section::default() };
        self.sections.push(std::mem::replace(&mut self.current, next));
        self.is_in_dump = false;
    }

    fn beginning(&mut self, number: u32, text: &str) -> bool {
        let Section { title, end, name: current, .. } = &self.current;
        let is_running = title.is_some() && end.is_none();
        if let Some(name) = text.strip_prefix("=== RUN") {
            if title.is_some() || end.is_some() || !current.is_empty() {
                self.begin(number - 1);
            }
            name.trim().clone_into(&mut self.current.name);
        } else if let Some(next) = title_in(text) {
            if title.is_some() || end.is_some() {
                // The tester starts the servers before it prints the title.
                self.begin(if is_running { number - 1 } else { self.last });
            }
            self.current.title = Some((next.to_owned(), number));
        } else {
            let is_parallel = starts(text, &["=== PAUSE", "=== CONT", "=== NAME"]);
            self.is_mixed |= is_parallel;
            return is_parallel;
        }
        self.is_mixed |= is_running;
        true
    }

    fn result(&mut self, number: u32, text: &str) -> bool {
        if let Some((_, figures)) = text.split_once("... Passed") {
            if self.current.end.is_some() {
                self.begin(self.last);
            }
            let mut figures = figures.split(' ').filter(|word| span(word, u8::is_ascii_digit) > 0);
            self.current.duration = figures.next().and_then(seconds);
            self.current.servers = figures.next().and_then(|word| word.parse().ok());
            self.current.is_passed = Some(true);
        } else if starts(text, &["--- PASS: ", "--- FAIL: ", "--- SKIP: "]) {
            self.verdict(text);
            self.is_in_dump = false;
        } else if text == "PASS" || starts(text, &["ok  ", "ok\t"]) {
            self.close(Some(true));
        } else if text == "FAIL" || starts(text, &["FAIL\t", "FAIL  ", "exit status "]) {
            self.close(Some(false));
        } else if text.trim_start_matches("^C").starts_with("signal: ") {
            self.close(None);
        } else {
            return false;
        }
        self.current.end.get_or_insert(number);
        true
    }

    /// Reads `--- FAIL: TestBackup3B (13.51s)`.
    fn verdict(&mut self, text: &str) {
        let rest = &text["--- PASS: ".len()..];
        let (name, time) = rest.split_once(" (").unwrap_or((rest, ""));
        let is_passed = (!text.starts_with("--- SKIP")).then(|| text.starts_with("--- PASS"));
        // Subtests and parallel tests end long after they began.
        let mut earlier = self.sections.iter_mut().rev().take(100);
        if self.current.name != name
            && let Some(open) = earlier.find(|test| test.name == name && !test.is_closed)
        {
            (open.is_passed, open.is_closed) = (is_passed, true);
            return;
        }
        if self.current.is_closed {
            self.begin(self.last);
        }
        name.clone_into(&mut self.current.name);
        self.current.duration = seconds(time);
        (self.current.is_passed, self.current.is_closed) = (is_passed, true);
    }

    /// The process has ended. Its result is that of a test that has none of its own.
    fn close(&mut self, is_passed: Option<bool>) {
        if self.current.end.is_none() {
            self.current.is_passed = self.current.is_passed.or(is_passed);
        }
        (self.current.is_closed, self.is_in_dump) = (true, false);
    }

    /// Reads complaints, panics and races.
    fn trouble(&mut self, number: u32, text: &str) -> bool {
        let section = &mut self.current;
        if starts(text, &["panic: ", "fatal error: "]) {
            if section.panic.is_none() {
                text.clone_into(&mut section.complaint);
                let stall = Stall {
                    why: StallReason::Panic,
                    server: None,
                    at: String::new(),
                    waiting: Vec::new(),
                    text: text.trim_start_matches("panic: ").to_owned(),
                };
                section.panic = (!text.contains("test timed out")).then_some((stall, number));
            }
            section.end.get_or_insert(number);
            (section.is_passed, self.is_in_dump) = (Some(false), true);
        } else if text == "WARNING: DATA RACE" {
            self.is_in_dump = true;
        } else if text == "==================" {
            self.is_in_dump = false;
        } else if self.is_in_dump {
            if let Some((stall, _)) =
                section.panic.as_mut().filter(|(stall, _)| stall.at.is_empty())
            {
                own_place(text).unwrap_or_default().clone_into(&mut stall.at);
            }
        } else if let Some(complaint) = complaint_in(text) {
            if section.complaint.is_empty() || !complaint.starts_with("testing.go") {
                complaint.clone_into(&mut section.complaint);
            }
        } else {
            // Since 2025 the tester prints its stack with a complaint.
            self.is_in_dump = text.starts_with("goroutine ")
                && text.ends_with("[running]:")
                && !section.complaint.is_empty();
            return self.is_in_dump
                || starts(
                    text,
                    &["info: wrote visualization", "labgob ", "warning: term changed"],
                );
        }
        true
    }
}

fn starts(text: &str, beginnings: &[&str]) -> bool {
    beginnings.iter().any(|beginning| text.starts_with(beginning))
}

/// `Test (3A): initial election ...`, also after a print that lacks its line break.
fn title_in(text: &str) -> Option<&str> {
    let Some(text) = text.strip_suffix("...") else {
        return (text.starts_with("Test (") && text.contains("): ")).then_some(text);
    };
    let at = text.find("Test (").or_else(|| text.find("Test: "));
    Some(text[at.or(text.ends_with("reliable network)").then_some(0))?..].trim_end())
}

fn complaint_in(text: &str) -> Option<&str> {
    let file = &text[..span(text, |byte| byte.is_ascii_alphanumeric() || *byte == b'_')];
    let is_testers = ["config", "testing"].contains(&file) || file.ends_with("test");
    if is_testers && text[file.len()..].starts_with(".go:") || text.starts_with("Fatal: ") {
        return Some(text);
    }
    text.contains("apply error: ").then(|| text.trim_start_matches(|c: char| !c.is_alphabetic()))
}

/// `raft.go:125` from a line of a stack trace, unless the file is one of Go's.
fn own_place(text: &str) -> Option<&str> {
    let is_gos =
        ["/runtime/", "/testing/", "/src/log/", "/sync/"].iter().any(|part| text.contains(part));
    let place = text.rsplit(['/', '\\']).next()?.split(' ').next()?;
    (place.contains(".go:") && !is_gos).then_some(place)
}

/// `13.51s` in microseconds, to a tenth of a second.
fn seconds(text: &str) -> Option<u64> {
    let (whole, fraction) = text.split_once('.')?;
    let tenths = fraction.chars().next()?.to_digit(10)?;
    Some((u64::from(whole.parse::<u32>().ok()?) * 10 + u64::from(tenths)) * 100_000)
}
